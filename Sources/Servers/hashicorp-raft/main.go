// A key-value store on the unmodified hashicorp/raft, with its own goroutines, timers, TCP
// transport and snapshot files.
package main

import (
	"encoding/json"
	"fmt"
	"nocturne"
	"os"
	"time"

	"github.com/hashicorp/raft"
)

const port = 7000

func main() {
	nocturne.Main(nocturne.System{
		Name:       "hashicorp-raft",
		About:      "A key-value store on hashicorp/raft",
		FaultModel: "crash",
		Clients:    &nocturne.Clients{Model: "kv", Once: true},
		Stores:     []string{"log"},
		Files:      true,
		Implements: []string{"oneVoteEach"},
		Facts: []nocturne.Fact{
			{Name: "elected", Fields: []string{"replica"}, Lifetime: "pulsed"},
			{Name: "applied", Fields: []string{"position", "command"}},
			{Name: "reached", Fields: []string{"position", "replica"}},
		},
		Operator: []nocturne.RequestKind{{Name: "transfer", Member: true}},
		Parameters: []nocturne.Parameter{
			{Name: "timeout", Default: 300 * time.Millisecond, About: "of heartbeats and elections"},
			{Name: "snapshotThreshold", Default: 8192, About: "the entries between two snapshots"},
			{Name: "trailingLogs", Default: 10240, About: "the entries that stay after a snapshot"},
			{Name: "localReads", Default: false, About: "a bug: the leader answers a read from its own state"},
		},
		// A short run reaches a snapshot only with small numbers, so a hunt tries those too.
		Tuning: &nocturne.Tuning{Ranges: map[string][2]int{"snapshotThreshold": {1, 8}, "trailingLogs": {1, 4}}},
		Run:    run,
	})
}

func run(node *nocturne.Program) {
	state := &keyValues{node: node, Values: map[string]any{}}
	server := startRaft(node, state)
	go func() {
		for isLeader := range server.LeaderCh() {
			if isLeader {
				node.Emit("elected", node.Me)
			}
		}
	}()
	for {
		switch input := node.Next().(type) {
		case nocturne.Request:
			go answer(node, server, state, input)
		case nocturne.OperatorRequest:
			target := member(input.Member)
			go server.LeadershipTransferToServer(target.ID, target.Address)
		}
	}
}

func member(replica int) raft.Server {
	return raft.Server{
		ID:      raft.ServerID(fmt.Sprint(replica)),
		Address: raft.ServerAddress(nocturne.Address(replica, port)),
	}
}

func startRaft(node *nocturne.Program, state raft.FSM) *raft.Raft {
	var members raft.Configuration
	for _, replica := range node.All() {
		members.Servers = append(members.Servers, member(replica))
	}
	config, timeout := raft.DefaultConfig(), node.Parameter("timeout").(time.Duration)
	config.LocalID, config.LogLevel = members.Servers[node.Me].ID, "INFO"
	config.HeartbeatTimeout, config.ElectionTimeout = timeout, timeout
	config.LeaderLeaseTimeout, config.CommitTimeout = timeout, timeout
	config.SnapshotThreshold = uint64(node.Parameter("snapshotThreshold").(int))
	config.TrailingLogs = uint64(node.Parameter("trailingLogs").(int))
	config.SnapshotInterval = timeout

	transport := must(raft.NewTCPTransport(nocturne.Address(node.Me, port), nil, 3, 3*time.Second, os.Stderr))
	snapshots := must(raft.NewFileSnapshotStore(".", 2, os.Stderr))
	// Each disk begins with the same first entry, as if an operator had prepared it.
	first := raft.NewInmemStore()
	must(0, raft.BootstrapCluster(config, first, first, raft.NewInmemSnapshotStore(), transport, members))
	log := recoverStore(node, first)
	return must(raft.NewRaft(config, state, log, log, snapshots, transport))
}

func answer(node *nocturne.Program, server *raft.Raft, state *keyValues, request nocturne.Request) {
	var asked operation
	must(0, json.Unmarshal(request.Operation, &asked))
	if node.Parameter("localReads").(bool) && asked.Op == "read" && server.State() == raft.Leader {
		node.Reply(request.Client, request.Number, state.execute(asked))
		return
	}
	switch future := server.Apply(request.Operation, 10*time.Second); future.Error() {
	case nil:
		node.Reply(request.Client, request.Number, future.Response())
	case raft.ErrNotLeader, raft.ErrLeadershipTransferInProgress:
		node.Fail(request.Client, request.Number, nocturne.Failed)
	default:
		node.Fail(request.Client, request.Number, nocturne.Unknown)
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
