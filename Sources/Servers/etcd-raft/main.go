// A key-value store on etcd's Raft library, for Nocturne. The library is not modified.
//
// replica.go drives the library, store.go is the application, operator.go changes members and takes
// snapshots, and wire.go translates between the library and Nocturne. The guide Programs.md shows
// what the scenarios find.
package main

import "nocturne"

// options are the scenario's parameters. The defaults use the library correctly.
type options struct {
	electionTicks                                      int
	preVote, checkQuorum                               bool
	leaseReads, reuseReadContext, sendBeforePersisting bool
	ticksDuringSnapshot, untimed                       bool
}

func readOptions(ctx *nocturne.Context) options {
	is := func(name string) bool { return ctx.Parameter(name).(bool) }
	return options{
		electionTicks: ctx.Parameter("electionTicks").(int),
		preVote:       is("preVote"), checkQuorum: is("checkQuorum"), leaseReads: is("leaseReads"),
		reuseReadContext: is("reuseReadContext"), sendBeforePersisting: is("sendBeforePersisting"),
		ticksDuringSnapshot: is("ticksDuringSnapshot"),
		untimed:             ctx.Parameter("candidates").(int) > 0,
	}
}

var system = nocturne.System{
	Name:       "etcd-raft",
	About:      "A key-value store on etcd's Raft library",
	FaultModel: "crash",
	Clients:    &nocturne.Clients{Model: "kv"},
	Messages: []string{
		"MsgPreVote", "MsgPreVoteResp", "MsgVote", "MsgVoteResp", "MsgProp", "MsgApp", "MsgAppResp",
		"MsgHeartbeat", "MsgHeartbeatResp", "MsgReadIndex", "MsgReadIndexResp", "MsgSnap", "MsgTimeoutNow",
	},
	Operator:   requestKinds,
	Implements: []string{"spares", "oneVoteEach"},
	Timers:     []string{tick.Name, election.Name},
	Stores:     []string{"wal"},
	Facts: []nocturne.Fact{
		{Name: "elected", Fields: []string{"replica", "term"}},
		// "prefix" is a hash of the log up to this entry, and "entry" a hash of the entry alone.
		{Name: "logged", Fields: []string{"index", "term", "prefix"}},
		{Name: "applied", Fields: []string{"index", "entry"}},
		{Name: "reconfigured", Fields: []string{"index", "members"}},
	},
	Parameters: []nocturne.Parameter{
		{Name: "electionTicks", Default: 10, About: "an election starts after 1 to 2 times this many ticks of 100 ms"},
		{Name: "preVote", Default: true, About: "the library's option PreVote"},
		{Name: "checkQuorum", Default: true, About: "the library's option CheckQuorum"},
		{Name: "leaseReads", Default: false, About: "a hazard: the leader answers reads without asking a quorum"},
		{Name: "reuseReadContext", Default: false, About: "a bug: a retried read keeps its context (etcd issue 20418)"},
		{Name: "sendBeforePersisting", Default: false, About: "a bug: messages leave before the write is durable"},
		{Name: "ticksDuringSnapshot", Default: false, About: "shows a bug of the library: an election during a snapshot panics (etcd issue 9079)"},
		{Name: "candidates", Default: 0, About: "for check: if above 0, nothing ticks, and this many replicas have an election timer"},
	},
	New: newReplica,
	// The logger has no effect. The closure "tick" follows from the field "state".
	Omit: []string{"raft.DefaultLogger", "raft.raft.tick"},
}

func main() { nocturne.Main(system) }
