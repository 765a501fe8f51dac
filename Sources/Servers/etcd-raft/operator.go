package main

import (
	"encoding/json"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"

	"nocturne"
)

var requestKinds = []nocturne.RequestKind{
	{Name: "add", Member: true}, {Name: "remove", Member: true}, {Name: "transfer", Member: true},
	{Name: "snapshot"},
}

// An image is the data of a snapshot. Prefix exists only for the facts.
type image struct {
	Values  map[string]int64 `json:"values"`
	Results map[uint64]any   `json:"results"`
	Removed map[uint64]bool  `json:"removed"`
	Prefix  uint32           `json:"prefix"`
}

// operate handles a request of the operator. Only a leader changes the cluster.
func (r *replica) operate(request nocturne.OperatorRequest) {
	member := raftID(request.Member)
	switch {
	case request.Name == "snapshot":
		r.takeSnapshot()
		_ = r.storage.Compact(r.store.applied) // It fails if there is nothing to delete.
	case r.raft.BasicStatus().RaftState != raft.StateLeader:
	case request.Name == "transfer":
		r.raft.TransferLeader(member)
	case request.Name == "add":
		_ = r.raft.ProposeConfChange(pb.ConfChange{Type: pb.ConfChangeAddNode, NodeID: member})
	default:
		_ = r.raft.ProposeConfChange(pb.ConfChange{Type: pb.ConfChangeRemoveNode, NodeID: member})
	}
}

// changeMembers applies a committed change. It refuses to remove the last member, and to add a
// removed one: the library allows no ID to be used twice.
func (r *replica) changeMembers(ctx *nocturne.Context, entry pb.Entry) {
	var change pb.ConfChange
	must(change.Unmarshal(entry.Data))
	isRemoval := change.Type == pb.ConfChangeRemoveNode
	if r.removed[change.NodeID] || isRemoval && len(r.members.Voters) == 1 {
		change.NodeID = raft.None
	} else if isRemoval {
		r.removed[change.NodeID] = true
	}
	r.members = *r.raft.ApplyConfChange(change)
	r.store.applied = entry.Index
	ctx.Emit("reconfigured", entry.Index, len(r.members.Voters))
	r.takeSnapshot() // A new member accepts only a snapshot that lists it.
}

// takeSnapshot keeps the snapshot in memory. A restart builds the state from the log again.
func (r *replica) takeSnapshot() {
	data, err := json.Marshal(image{r.store.values, r.store.results, r.removed, r.prefixes[r.store.applied]})
	must(err)
	_, _ = r.storage.CreateSnapshot(r.store.applied, &r.members, data) // It fails if it is not newer.
}

// install replaces the log and the state machine.
func (r *replica) install(snapshot pb.Snapshot) {
	if r.storage.ApplySnapshot(snapshot) == raft.ErrSnapOutOfDate {
		return // A write that was repeated after a failure can be in the log twice.
	}
	state := image{Values: map[string]int64{}, Results: map[uint64]any{}, Removed: map[uint64]bool{}}
	must(json.Unmarshal(snapshot.Data, &state))
	r.store.values, r.store.results, r.store.applied = state.Values, state.Results, snapshot.Metadata.Index
	r.members, r.removed = snapshot.Metadata.ConfState, state.Removed
	r.prefixes = append(make([]uint32, snapshot.Metadata.Index), state.Prefix)
}
