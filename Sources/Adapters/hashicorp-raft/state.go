package main

import (
	"encoding/json"
	"io"
	"nocturne"
	"sync"

	"github.com/hashicorp/raft"
)

// An operation is a request of Nocturne's "kv" clients.
type operation struct {
	Op, Key         string
	Value, Expected any
}

// keyValues is the replicated state machine.
type keyValues struct {
	node   *nocturne.Program
	lock   sync.Mutex
	values map[string]any
}

func (s *keyValues) Apply(entry *raft.Log) any {
	s.node.Emit("applied", entry.Index, string(entry.Data))
	var asked operation
	must(0, json.Unmarshal(entry.Data, &asked))
	return s.execute(asked)
}

func (s *keyValues) execute(asked operation) any {
	s.lock.Lock()
	defer s.lock.Unlock()
	switch old := s.values[asked.Key]; asked.Op {
	case "read":
		return old
	case "cas":
		if old == asked.Expected {
			s.values[asked.Key] = asked.Value
		}
		return old == asked.Expected
	default:
		s.values[asked.Key] = asked.Value
		return nil
	}
}

func (s *keyValues) Snapshot() (raft.FSMSnapshot, error) {
	text, err := json.Marshal(s.values)
	return snapshot(text), err
}

func (s *keyValues) Restore(source io.ReadCloser) error {
	s.lock.Lock()
	defer s.lock.Unlock()
	s.values = nil
	return json.NewDecoder(source).Decode(&s.values)
}

type snapshot []byte

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	_, err := sink.Write(s)
	return err
}

func (snapshot) Release() {}
