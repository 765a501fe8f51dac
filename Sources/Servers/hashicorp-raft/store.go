package main

import (
	"encoding/json"
	"nocturne"
	"sync"

	"github.com/hashicorp/raft"
)

// A store has the log and the votes. It keeps them in memory, after it has made each change durable.
type store struct {
	*raft.InmemStore
	node *nocturne.Program
	lock sync.Mutex
}

// A change is one atomic write. Only the fields of its kind are set.
type change struct {
	Entries []*raft.Log `json:",omitempty"`
	Deleted []uint64    `json:",omitempty"`
	Key     string      `json:",omitempty"`
	Bytes   []byte      `json:",omitempty"`
	Number  *uint64     `json:",omitempty"`
}

func recoverStore(node *nocturne.Program, first *raft.InmemStore) *store {
	s := &store{InmemStore: first, node: node}
	for _, record := range node.Durable {
		var old change
		must(0, json.Unmarshal(record.Value, &old))
		must(0, s.apply(old))
	}
	return s
}

func (s *store) apply(c change) error {
	switch {
	case c.Entries != nil:
		return s.InmemStore.StoreLogs(c.Entries)
	case c.Deleted != nil:
		return s.InmemStore.DeleteRange(c.Deleted[0], c.Deleted[1])
	case c.Number != nil:
		return s.InmemStore.SetUint64([]byte(c.Key), *c.Number)
	}
	return s.InmemStore.Set([]byte(c.Key), c.Bytes)
}

func (s *store) commit(c change) error {
	s.lock.Lock()
	defer s.lock.Unlock()
	if err := s.node.Persist("log", c); err != nil {
		return err
	}
	return s.apply(c)
}

func (s *store) StoreLog(entry *raft.Log) error { return s.StoreLogs([]*raft.Log{entry}) }

func (s *store) StoreLogs(entries []*raft.Log) error { return s.commit(change{Entries: entries}) }

func (s *store) DeleteRange(first, last uint64) error {
	return s.commit(change{Deleted: []uint64{first, last}})
}

func (s *store) Set(key, value []byte) error { return s.commit(change{Key: string(key), Bytes: value}) }

func (s *store) SetUint64(key []byte, value uint64) error {
	return s.commit(change{Key: string(key), Number: &value})
}
