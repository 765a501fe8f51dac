package main

import (
	"encoding/json"
	"log"
	"os"
	"time"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"

	"nocturne"
)

// A leader sends a heartbeat at each tick.
const tickInterval = 100 * time.Millisecond

var (
	tick     = nocturne.Timer{Name: "tick"}
	election = nocturne.Timer{Name: "election"}
)

// A replica runs the loop that the library's documentation asks for: take a Ready, persist it,
// send its messages, apply its entries, and advance.
type replica struct {
	options
	raft    *raft.RawNode
	storage *raft.MemoryStorage
	// writing is the Ready whose write is not yet durable.
	writing *raft.Ready
	store   store
	members pb.ConfState
	removed map[uint64]bool
	// awaitsSnapshot is true from a MsgSnap until all writes are durable.
	awaitsSnapshot bool
	// ledTerm and prefixes exist only for the facts.
	ledTerm  uint64
	prefixes []uint32
}

func newReplica(ctx *nocturne.Context) nocturne.Node {
	return &replica{options: readOptions(ctx), storage: raft.NewMemoryStorage(), store: newStore()}
}

// The library reports an error when it drops a message or a proposal. That is safe to ignore,
// because the sender tries again.
func (r *replica) Step(ctx *nocturne.Context, input nocturne.Input) {
	if r.removed[raftID(ctx.Me)] {
		return // As the etcd server does, a replica stops when it has applied its own removal.
	}
	source = timeouts{ctx, r.options}
	switch input := input.(type) {
	case nocturne.Start:
		r.start(ctx, input.Durable)
	case nocturne.Timer:
		if input == tick {
			// This version of the library panics if it starts an election before that write ends.
			if !r.awaitsSnapshot || r.ticksDuringSnapshot {
				r.raft.Tick()
			}
			ctx.SetTimer(tick, tickInterval)
		} else {
			_ = r.raft.Campaign()
			ctx.SetTimer(election, time.Second)
		}
	case nocturne.Received:
		if m := decodeMessage(ctx, input); m.Type == pb.MsgReadIndex {
			r.readIndex(m)
		} else {
			r.awaitsSnapshot = r.awaitsSnapshot || m.Type == pb.MsgSnap
			_ = r.raft.Step(m)
		}
	case nocturne.Request:
		r.request(ctx, input)
	case nocturne.OperatorRequest:
		r.operate(input)
	case nocturne.Stored:
		ready := r.writing
		r.writing = nil
		r.finish(ctx, ready)
	case nocturne.StoreFailed:
		r.write(ctx, r.writing)
	}
	if status := r.raft.BasicStatus(); status.RaftState == raft.StateLeader && status.Term != r.ledTerm {
		r.ledTerm = status.Term
		ctx.Emit("elected", ctx.Me, status.Term)
	}
	for r.writing == nil && r.raft.HasReady() {
		ready := r.raft.Ready()
		if r.sendBeforePersisting {
			r.send(ctx, ready.Messages)
			ready.Messages = nil
		}
		if ready.MustSync || !raft.IsEmptySnap(ready.Snapshot) {
			r.write(ctx, &ready)
		} else {
			r.finish(ctx, &ready)
		}
	}
	r.awaitsSnapshot = r.awaitsSnapshot && r.writing != nil
}

func (r *replica) start(ctx *nocturne.Context, durable []nocturne.Record) {
	// Every log begins after a snapshot that lists the members.
	first := pb.SnapshotMetadata{Index: 1, Term: 1}
	isSpare := map[int]bool{}
	for _, spare := range ctx.Spares() {
		isSpare[spare] = true
	}
	for _, member := range ctx.All() {
		if !isSpare[member] {
			first.ConfState.Voters = append(first.ConfState.Voters, raftID(member))
		}
	}
	r.keep(ctx, pb.Snapshot{Metadata: first, Data: []byte("{}")}, pb.HardState{Term: first.Term, Commit: first.Index}, nil)
	for _, saved := range durable {
		var kept record
		must(json.Unmarshal(saved.Value, &kept))
		r.keep(ctx, decodeSnapshot(kept.Snapshot), kept.HardState, decodeEntries(kept.Entries))
	}

	config := raft.Config{
		ID: raftID(ctx.Me), ElectionTick: r.electionTicks, HeartbeatTick: 1, Storage: r.storage,
		// Without these limits, the retries of a long outage become one step of many megabytes.
		MaxSizePerMsg: 1 << 14, MaxUncommittedEntriesSize: 1 << 14,
		MaxInflightMsgs: 256, PreVote: r.preVote, CheckQuorum: r.checkQuorum,
		Logger: &raft.DefaultLogger{Logger: log.New(os.Stderr, "", 0)},
	}
	if r.leaseReads {
		config.ReadOnlyOption = raft.ReadOnlyLeaseBased
	}
	var err error
	r.raft, err = raft.NewRawNode(&config)
	must(err)

	if !r.untimed {
		ctx.SetTimer(tick, tickInterval/100*time.Duration(1+ctx.Choose(100)))
	} else if ctx.Me < ctx.Parameter("candidates").(int) {
		ctx.SetTimer(election, time.Second)
	}
}

func (r *replica) write(ctx *nocturne.Context, ready *raft.Ready) {
	r.writing = ready
	// A new commit index alone is not written, so it must go with the next write. Otherwise a
	// restarted replica could be two changes of membership behind.
	state := ready.HardState
	if raft.IsEmptyHardState(state) {
		state, _, _ = r.storage.InitialState()
	}
	ctx.Write("wal", record{state, encodeEntries(ready.Entries), encodeSnapshot(ready.Snapshot)})
}

// finish does what must wait until a Ready is durable.
func (r *replica) finish(ctx *nocturne.Context, ready *raft.Ready) {
	r.keep(ctx, ready.Snapshot, ready.HardState, ready.Entries)
	r.send(ctx, ready.Messages)
	for _, entry := range ready.CommittedEntries {
		ctx.Emit("applied", entry.Index, hash(0, entry))
		if entry.Type == pb.EntryConfChange {
			r.changeMembers(ctx, entry)
		} else {
			r.store.apply(ctx, entry)
		}
	}
	r.store.answerReads(ctx, ready.ReadStates)
	r.raft.Advance(*ready)
}

// keep updates the library's view of the disk.
func (r *replica) keep(ctx *nocturne.Context, snapshot pb.Snapshot, state pb.HardState, entries []pb.Entry) {
	if !raft.IsEmptySnap(snapshot) {
		r.install(snapshot)
	}
	must(r.storage.Append(entries))
	if !raft.IsEmptyHardState(state) {
		must(r.storage.SetHardState(state))
	}
	for _, entry := range entries {
		r.prefixes = append(r.prefixes[:entry.Index], hash(r.prefixes[entry.Index-1], entry))
		ctx.Emit("logged", entry.Index, entry.Term, uint64(r.prefixes[entry.Index]))
	}
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
