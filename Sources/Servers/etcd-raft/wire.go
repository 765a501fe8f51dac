package main

import (
	"encoding/binary"
	"encoding/json"
	"hash/crc32"
	"math/rand"
	"sync"
	"unsafe"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"

	"nocturne"
)

// The library numbers its nodes from 1.
func raftID(replica int) uint64 { return uint64(replica) + 1 }

// A body is a message of the library, as JSON that is easy to read in a trace.
type body struct {
	Term       uint64    `json:"term,omitempty"`
	Index      uint64    `json:"index,omitempty"`
	LogTerm    uint64    `json:"logTerm,omitempty"`
	Commit     uint64    `json:"commit,omitempty"`
	Reject     bool      `json:"reject,omitempty"`
	RejectHint uint64    `json:"rejectHint,omitempty"`
	Context    string    `json:"context,omitempty"`
	Entries    []entry   `json:"entries,omitempty"`
	Snapshot   *snapshot `json:"snapshot,omitempty"`
}

type snapshot struct {
	Index  uint64        `json:"index"`
	Term   uint64        `json:"term"`
	Voters []uint64      `json:"voters"`
	Data   nocturne.JSON `json:"data"`
}

// An entry holds a command, a member to add or remove, the context of a read, or nothing.
type entry struct {
	Index   uint64        `json:"index,omitempty"`
	Term    uint64        `json:"term,omitempty"`
	Command nocturne.JSON `json:"command,omitempty"`
	Context string        `json:"context,omitempty"`
	Add     uint64        `json:"add,omitempty"`
	Remove  uint64        `json:"remove,omitempty"`
}

// A record is one write to the store. So its parts become durable together.
type record struct {
	HardState pb.HardState `json:"hardState"`
	Entries   []entry      `json:"entries,omitempty"`
	Snapshot  *snapshot    `json:"snapshot,omitempty"`
}

// After a long pause, thousands of queued inputs can each ask for the same entries. A real
// transport has a bounded queue for each peer, and drops the rest.
const maxQueuedMessages = 64

func (r *replica) send(ctx *nocturne.Context, messages []pb.Message) {
	queued := map[uint64]int{}
	for _, m := range messages {
		if queued[m.To]++; queued[m.To] > maxQueuedMessages && m.Type != pb.MsgSnap {
			continue
		}
		ctx.Send(int(m.To-1), nocturne.Message{Type: m.Type.String(), Round: m.Term, Body: body{
			m.Term, m.Index, m.LogTerm, m.Commit, m.Reject, m.RejectHint, string(m.Context),
			encodeEntries(m.Entries), encodeSnapshot(m.Snapshot),
		}})
		// The leader waits for this. If the snapshot is lost, the follower rejects the next entries.
		if m.Type == pb.MsgSnap {
			r.raft.ReportSnapshot(m.To, raft.SnapshotFinish)
		}
	}
}

func decodeMessage(ctx *nocturne.Context, received nocturne.Received) pb.Message {
	var b body
	must(json.Unmarshal(received.Body, &b))
	return pb.Message{
		Type: pb.MessageType(pb.MessageType_value[received.Type]),
		From: raftID(received.From), To: raftID(ctx.Me),
		Term: b.Term, Index: b.Index, LogTerm: b.LogTerm, Commit: b.Commit,
		Reject: b.Reject, RejectHint: b.RejectHint,
		Context: append([]byte(nil), b.Context...), Entries: decodeEntries(b.Entries),
		Snapshot: decodeSnapshot(b.Snapshot),
	}
}

func encodeSnapshot(s pb.Snapshot) *snapshot {
	if raft.IsEmptySnap(s) {
		return nil
	}
	return &snapshot{s.Metadata.Index, s.Metadata.Term, s.Metadata.ConfState.Voters, s.Data}
}

func decodeSnapshot(s *snapshot) (decoded pb.Snapshot) {
	if s != nil {
		decoded.Data = s.Data
		decoded.Metadata = pb.SnapshotMetadata{Index: s.Index, Term: s.Term, ConfState: pb.ConfState{Voters: s.Voters}}
	}
	return decoded
}

func encodeEntries(entries []pb.Entry) (encoded []entry) {
	for _, e := range entries {
		if e.Type == pb.EntryConfChange {
			var change pb.ConfChange
			must(change.Unmarshal(e.Data))
			next := entry{Index: e.Index, Term: e.Term, Add: change.NodeID}
			if change.Type == pb.ConfChangeRemoveNode {
				next.Add, next.Remove = 0, change.NodeID
			}
			encoded = append(encoded, next)
		} else if len(e.Data) > 0 && e.Data[0] == '{' {
			encoded = append(encoded, entry{Index: e.Index, Term: e.Term, Command: e.Data})
		} else {
			encoded = append(encoded, entry{Index: e.Index, Term: e.Term, Context: string(e.Data)})
		}
	}
	return encoded
}

func decodeEntries(encoded []entry) (entries []pb.Entry) {
	for _, e := range encoded {
		next := pb.Entry{Index: e.Index, Term: e.Term, Data: append(e.Command, e.Context...)}
		if member := e.Add + e.Remove; member != raft.None {
			change := pb.ConfChange{Type: pb.ConfChangeAddNode, NodeID: member}
			if e.Remove != raft.None {
				change.Type = pb.ConfChangeRemoveNode
			}
			next.Type = pb.EntryConfChange
			next.Data, _ = change.Marshal()
		}
		entries = append(entries, next)
	}
	return entries
}

func hash(previous uint32, e pb.Entry) uint32 {
	return crc32.Update(previous, crc32.IEEETable, append(binary.AppendUvarint(nil, e.Term), e.Data...))
}

// The library draws its election timeouts from a private generator, which it seeds from the clock.
// There is no option to replace it, so the linker gives us its address.
//
//go:linkname globalRand go.etcd.io/etcd/raft.globalRand
var globalRand unsafe.Pointer

// lockedRand repeats the layout of the library's type.
type lockedRand struct {
	_    sync.Mutex
	rand *rand.Rand
}

// timeouts is a source of random numbers for the library's only draw, Intn(electionTicks).
type timeouts struct {
	ctx *nocturne.Context
	options
}

func (*timeouts) Seed(int64) {}

// Intn uses the bits from 32 upwards, so it returns exactly the chosen number.
func (t *timeouts) Int63() int64 {
	if t.untimed {
		return 0 // Nothing ticks, so a choice would only add states.
	}
	return int64(t.ctx.Choose(t.electionTicks)) << 32
}

// source is set at the start of each step.
var source timeouts

func init() { (*lockedRand)(globalRand).rand = rand.New(&source) }
