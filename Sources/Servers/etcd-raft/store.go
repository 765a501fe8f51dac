package main

import (
	"encoding/json"
	"fmt"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"

	"nocturne"
)

// A command is a client's operation. Writes go through the log in this form.
type command struct {
	Request  uint64 `json:"request"`
	Op       string `json:"op"`
	Key      string `json:"key"`
	Expected *int64 `json:"expected,omitempty"`
	Value    int64  `json:"value"`
}

// A store is the state machine, and the requests that wait for it.
type store struct {
	applied uint64
	values  map[string]int64
	// results has the result of each applied write, so that a repeated request has no effect.
	results map[uint64]any
	// waiting has the requests that this replica has received and not answered.
	waiting map[uint64]waiter
	// reads wait until the replica has applied their index.
	reads []raft.ReadState
	// attempts counts the calls of readIndex.
	attempts uint64
}

type waiter struct {
	client int
	key    string
}

func newStore() store {
	return store{values: map[string]int64{}, results: map[uint64]any{}, waiting: map[uint64]waiter{}}
}

// request passes a request to the library, which forwards it to the leader.
func (r *replica) request(ctx *nocturne.Context, request nocturne.Request) {
	c := command{Request: request.Number}
	must(json.Unmarshal(request.Operation, &c))
	r.store.waiting[c.Request] = waiter{request.Client, c.Key}
	if result, isApplied := r.store.results[c.Request]; isApplied {
		r.store.reply(ctx, c.Request, result)
	} else if c.Op == "read" {
		context := fmt.Appendf(nil, "%d at %d", c.Request, ctx.Me)
		r.readIndex(pb.Message{Type: pb.MsgReadIndex, Entries: []pb.Entry{{Data: context}}})
	} else {
		data, err := json.Marshal(c)
		must(err)
		_ = r.raft.Propose(data)
	}
}

// readIndex asks for the index that a read must wait for. The message is this replica's own, as
// RawNode.ReadIndex makes it, or a follower has forwarded it.
//
// The leader confirms that it still leads with a round of heartbeats, and matches the responses
// by the read's context. If it sees one context twice, a late response from the first round counts
// for the second, and releases all reads that wait before it. So each attempt gets a number.
// Forwarded reads get one too, because the network may duplicate them.
func (r *replica) readIndex(m pb.Message) {
	if !r.reuseReadContext {
		r.store.attempts++
		m.Entries[0].Data = fmt.Appendf(m.Entries[0].Data, " #%d", r.store.attempts)
	}
	_ = r.raft.Step(m)
}

func (s *store) answerReads(ctx *nocturne.Context, confirmed []raft.ReadState) {
	var later []raft.ReadState
	for _, read := range append(s.reads, confirmed...) {
		if read.Index > s.applied {
			later = append(later, read)
			continue
		}
		var request uint64
		_, err := fmt.Sscan(string(read.RequestCtx), &request)
		must(err)
		if value, exists := s.values[s.waiting[request].key]; exists {
			s.reply(ctx, request, value)
		} else {
			s.reply(ctx, request, nil)
		}
	}
	s.reads = later
}

func (s *store) apply(ctx *nocturne.Context, entry pb.Entry) {
	s.applied = entry.Index
	if len(entry.Data) == 0 { // A new leader's first entry is empty.
		return
	}
	var c command
	must(json.Unmarshal(entry.Data, &c))
	if _, isApplied := s.results[c.Request]; !isApplied {
		s.results[c.Request] = s.execute(c)
	}
	s.reply(ctx, c.Request, s.results[c.Request])
}

func (s *store) execute(c command) (result any) {
	if c.Op == "write" {
		s.values[c.Key] = c.Value
		return nil
	}
	old, exists := s.values[c.Key]
	matches := exists == (c.Expected != nil) && (!exists || old == *c.Expected)
	if matches {
		s.values[c.Key] = c.Value
	}
	return matches
}

// reply answers a request if it waits at this replica.
func (s *store) reply(ctx *nocturne.Context, request uint64, result any) {
	if waiter, waits := s.waiting[request]; waits {
		delete(s.waiting, request)
		ctx.Reply(waiter.client, request, result)
	}
}
