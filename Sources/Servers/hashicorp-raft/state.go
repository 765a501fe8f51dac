package main

import (
	"encoding/json"
	"fmt"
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

// keyValues is the replicated state machine. A snapshot has its exported fields.
type keyValues struct {
	node   *nocturne.Program
	lock   sync.Mutex
	Values map[string]any
	// Position is the number of commands so far.
	Position int
}

func (s *keyValues) Apply(entry *raft.Log) any {
	s.Position++
	s.node.Emit("applied", s.Position, fmt.Sprintf("%d: %s", entry.Index, entry.Data))
	s.node.Emit("reached", s.Position, s.node.Me)
	var asked operation
	must(0, json.Unmarshal(entry.Data, &asked))
	return s.execute(asked)
}

func (s *keyValues) execute(asked operation) any {
	s.lock.Lock()
	defer s.lock.Unlock()
	switch old := s.Values[asked.Key]; asked.Op {
	case "read":
		return old
	case "cas":
		if old == asked.Expected {
			s.Values[asked.Key] = asked.Value
		}
		return old == asked.Expected
	default:
		s.Values[asked.Key] = asked.Value
		return nil
	}
}

func (s *keyValues) Snapshot() (raft.FSMSnapshot, error) {
	text, err := json.Marshal(s)
	return snapshot(text), err
}

func (s *keyValues) Restore(source io.ReadCloser) error {
	s.lock.Lock()
	defer s.lock.Unlock()
	s.Values = nil
	err := json.NewDecoder(source).Decode(s)
	for position := 1; position <= s.Position; position++ {
		s.node.Emit("reached", position, s.node.Me)
	}
	return err
}

type snapshot []byte

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	_, err := sink.Write(s)
	return err
}

func (snapshot) Release() {}
