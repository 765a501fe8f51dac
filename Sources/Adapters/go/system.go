// Package nocturne lets Nocturne simulate and model-check nodes that are written in Go.
//
// Describe your protocol as a System, call Main, and run the program with
// "nocturne --node PROGRAM". Nocturne keeps the time, the network, the stores and the randomness.
// A node is either a step function (System.New), which uses no goroutine, real file or global
// variable, or an ordinary program (System.Run). Build it with "go run nocturne/build".
package nocturne

import (
	"encoding/json"
	"time"
)

// A Node is one replica. It changes only in Step, and acts only through the Context.
// A panic in Step violates the property NoPanic.
type Node interface {
	Step(ctx *Context, input Input)
}

// A Resigner is a Node that signs the messages that "mutate" has changed. Set System.Resigns too.
type Resigner interface {
	// Resign replaces the node's own outer signature, and leaves the rest as it is. It returns
	// false if it cannot decode the message. It must not change the node.
	Resign(ctx *Context, changed Received) (Message, bool)
}

// A Forger is a Node that can be Byzantine under "equivocate", "mutate" and "check.byzantine".
type Forger interface {
	// Forge lists the messages that the node could send. It may reuse parts of those that it has
	// seen, whose From is not set. More of them must never give fewer forgeries. It must not
	// change the node, and must not choose.
	Forge(ctx *Context, seen []Received) []Message
}

// A System declares a protocol. Nocturne refuses the names that are not declared here.
type System struct {
	// Name is the name in a scenario's "system:".
	Name  string `json:"name"`
	About string `json:"about,omitempty"`
	// FaultModel is "byzantine" (the default) or "crash".
	FaultModel string      `json:"faultModel,omitempty"`
	Messages   []string    `json:"messages,omitempty"`
	Timers     []string    `json:"timers,omitempty"`
	Stores     []string    `json:"stores,omitempty"`
	Facts      []Fact      `json:"facts,omitempty"`
	Parameters []Parameter `json:"parameters,omitempty"`
	Clients    *Clients    `json:"clients,omitempty"`
	// Assumes is the rest of the fault model, as in a scenario: {"links": "reliable"}.
	Assumes map[string]any `json:"assumes,omitempty"`
	// Resigns says that the nodes are Resigners.
	Resigns bool `json:"resigns,omitempty"`
	// Connections makes the links between replicas connections; see Connected.
	Connections bool `json:"connections,omitempty"`
	// Files gives each node a file system, and adds the store "files"; see Context.OpenFile.
	Files bool `json:"files,omitempty"`
	// Operator lists the requests that an operator can make; see OperatorRequest.
	Operator []RequestKind `json:"operator,omitempty"`
	// Properties are checked in every scenario that does not list its own.
	Properties []Property `json:"properties,omitempty"`
	// Deadline is the default of "liveness.within". A property must use "within".
	Deadline Micros   `json:"deadline,omitempty"`
	Mutants  []Mutant `json:"mutants,omitempty"`
	Spec     *Spec    `json:"spec,omitempty"`
	Tuning   *Tuning  `json:"tuning,omitempty"`
	// Implements lists the scenario's fields that the nodes obey: "leaders", "topology", "payload",
	// "spares". With "oneVoteEach", a scenario cannot have "stake".
	Implements []string `json:"implements,omitempty"`
	Costs      []Cost   `json:"costs,omitempty"`
	// Counters, Gauges and Stages are the names for Count, Gauge and Latency.
	Counters []string `json:"counters,omitempty"`
	Gauges   []string `json:"gauges,omitempty"`
	Stages   []string `json:"stages,omitempty"`
	// Phases are the parts of a client's latency; see EndPhase. The last one is the reply.
	Phases []string `json:"phases,omitempty"`

	// New makes a node, at the start and after each crash. Its first input is Start.
	New func(ctx *Context) Node `json:"-"`
	// Run takes the place of New, and makes each node a process. It is that node's main function,
	// at the start and after each crash. If it returns, a role exits; other nodes go on.
	Run func(node *Program) `json:"-"`

	// Omit leaves types ("log.Logger") and fields ("raft.raft.tick") out of the description of a
	// node's state. In your own types, use the field tag `nocturne:"-"`. Omit only what cannot
	// affect a later step, or follows from the rest: otherwise "check" misses runs.
	Omit []string `json:"-"`
}

// A Fact declares an event that formulas can name.
type Fact struct {
	Name   string   `json:"name"`
	Fields []string `json:"fields,omitempty"`
	// Lifetime is "latched" (the default), "pulsed", "revocable" or "durable".
	// Retract ends the last two, and a crash ends a revocable fact too.
	Lifetime string `json:"lifetime,omitempty"`
}

// A Parameter declares a value under a scenario's "parameters:".
type Parameter struct {
	Name string
	// Default also gives the type: a bool, an int, a time.Duration, or a string from Words.
	Default any
	Words   []string
	About   string
}

// MarshalJSON writes the parameter as the hello declares it.
func (p Parameter) MarshalJSON() ([]byte, error) {
	fields := map[string]any{"name": p.Name, "type": p.Words, "default": p.Default, "about": p.About}
	switch value := p.Default.(type) {
	case bool:
		fields["type"] = "boolean"
	case int:
		fields["type"] = "integer"
	case time.Duration:
		fields["type"], fields["default"] = "duration", value.Microseconds()
	}
	return json.Marshal(fields)
}

// Clients adds Nocturne's clients, and the property Linearizable.
type Clients struct {
	// Model is "register", "kv" or "own". Only "own" uses Operations, Initial and the functions.
	Model      string   `json:"model"`
	Operations []string `json:"operations,omitempty"`
	Initial    any      `json:"initial,omitempty"`
	// AskAll makes the clients send new requests to all replicas by default.
	AskAll bool `json:"askAll,omitempty"`
	// Once is for a program that cannot recognise a repeated request. Each attempt then has a new
	// number, and reaches one replica at most once; see Context.Fail.
	Once bool `json:"once,omitempty"`
	// Generate makes an operation with this name. The number is unique in a run.
	Generate func(name string, number uint64) (operation any) `json:"-"`
	// Apply gives the sequential meaning of an operation.
	Apply func(state, operation JSON) (next, result any) `json:"-"`
}

// JSON is an encoded value. Read it with json.Unmarshal.
type JSON = json.RawMessage

// A Message is a message to send.
type Message struct {
	Type string
	// Body is encoded with encoding/json, so only its exported fields travel.
	Body any
	// Round and Slot are for traces, "rounds:" and the bounds of "check".
	Round, Slot uint64
	// Size is the number of bytes on a link, at most 1<<30. With 0, it follows from Body.
	Size uint64
}

// appendTo adds the message to the values of an effect.
func (m Message) appendTo(values ...any) []any {
	values = append(values, m.Type, m.Body, m.Round, m.Slot)
	if m.Size > 0 {
		values = append(values, m.Size)
	}
	return values
}

// An Input is a Start, Received, Timer, Stored, StoreFailed, Request, Connected, Disconnected or
// OperatorRequest.
type Input interface{ input() }

// Start is a node's first input. After a crash, Durable has what the stores kept, oldest first.
type Start struct{ Durable []Record }

// A Record is one value that was written to a store.
type Record struct {
	Store string
	Value JSON `json:"record"`
}

// Received is a message that has arrived. From is the sender on the link.
type Received struct {
	From int
	Type string
	Body JSON
	// Round, Slot and Size are set only for Forge and Resign, so that they can send the message again.
	Round, Slot, Size uint64 `json:",omitempty"`
}

// A Timer has a declared name. Its key distinguishes timers with the same name.
// As an input, it has fired.
type Timer struct {
	Name string
	Key  uint64
}

// Stored reports that a write is durable.
type Stored struct{ Ticket uint64 }

// StoreFailed reports that a write has failed.
type StoreFailed struct{ Ticket uint64 }

// A Request is a client's operation. Its number is unique in a run, but a client that gets no
// reply sends it again.
type Request struct {
	Client    int
	Number    uint64
	Operation JSON
}

// Connected reports that a connection to a peer is open. Until then, messages to it are lost.
type Connected struct{ Peer int }

// Disconnected reports that a connection is reset. Its last messages may be lost.
type Disconnected struct{ Peer int }

// A RequestKind declares a request of the operator. With Member, each is about one replica.
type RequestKind struct {
	Name   string `json:"name"`
	Member bool   `json:"member"`
}

// An OperatorRequest is an instruction of a declared kind, such as to add a member.
type OperatorRequest struct {
	Name   string
	Member int
}

func (Connected) input()       {}
func (Disconnected) input()    {}
func (OperatorRequest) input() {}
func (Start) input()           {}
func (Received) input()        {}
func (Timer) input()           {}
func (Stored) input()          {}
func (StoreFailed) input()     {}
func (Request) input()         {}
