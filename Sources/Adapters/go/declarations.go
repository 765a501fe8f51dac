package nocturne

import (
	"encoding/json"
	"time"
)

// Micros is a time in a declaration, in microseconds.
type Micros uint64

// A Property is a formula over the system's facts.
type Property struct {
	Name    string `json:"name"`
	Formula string `json:"formula"`
	About   string `json:"about,omitempty"`
}

// A Mutant is a planted bug, with the property that it violates. See Context.Mutant.
type Mutant struct {
	Name   string `json:"name"`
	Breaks string `json:"breaks"`
}

// A Cost is an operation that takes virtual CPU time. Its name has at most 8 characters.
// A scenario sets it as "costs.work.NAME". See Context.Charge.
type Cost struct {
	Name    string `json:"name"`
	Default Micros `json:"default"`
	About   string `json:"about,omitempty"`
}

// Tuning says what "hunt" may change. A correct system must work with every such change.
type Tuning struct {
	// Ranges has the lowest and highest value of integer parameters.
	Ranges map[string][2]int `json:"ranges,omitempty"`
	// ResendTimeouts are the durations that a run without faults does not need.
	ResendTimeouts []string `json:"resendTimeouts,omitempty"`
	// PrimaryTimeouts are the durations after which the nodes replace replica 0 as their primary.
	PrimaryTimeouts []string `json:"primaryTimeouts,omitempty"`
	// Lemmas are the properties that only a hunt checks by default.
	Lemmas []string `json:"lemmas,omitempty"`
	// ClientsNeedOnlyWeakQuorum says that a client needs to reach only f + 1 correct replicas.
	ClientsNeedOnlyWeakQuorum bool `json:"clientsNeedOnlyWeakQuorum,omitempty"`
	// Integers has the lowest and highest integer that a Byzantine node can send; by default 0 and 2^30.
	Integers []int64 `json:"integers,omitempty"`
}

// A Spec is a TLA+ module with Init and Next, against which "--spec" checks every step.
//
// A value becomes TLA+ through JSON: a slice is a sequence, a struct or map is a record, and nil is
// the model value Nil. See also Set.
type Spec struct {
	// Modules has the module, and then those that it extends. Use go:embed for their texts.
	Modules    []Module            `json:"modules"`
	Invariants []string            `json:"invariants,omitempty"`
	Constants  map[string]any      `json:"constants,omitempty"`
	Variables  map[string]Variable `json:"variables"`
}

// A Module is a TLA+ file.
type Module struct {
	File string `json:"file"`
	Text string `json:"text"`
}

// A Variable is the set of a fact's tuples. Without a Fact, it is a function from the correct
// replicas to what their Abstraction returns, and to Initial before their start.
type Variable struct {
	Fact    string
	Initial any
}

// MarshalJSON writes the variable as the hello declares it.
func (v Variable) MarshalJSON() ([]byte, error) {
	if v.Fact != "" {
		return json.Marshal(map[string]any{"fact": v.Fact})
	}
	return json.Marshal(map[string]any{"initial": v.Initial})
}

// An Abstracter is a Node that reports its part of the variables of the Spec, by name.
type Abstracter interface {
	Abstraction() map[string]any
}

// Set is a set in TLA+. Give its members in a deterministic order.
func Set[T any](members ...T) any { return map[string]any{"$set": append([]T{}, members...)} }

// FromScenario is a constant that the scenario decides: "replicas", "correct", "byzantine", "n",
// "f", "quorum", "stake" or "parameters.NAME". "stake" maps each replica to its weight.
func FromScenario(name string) any { return map[string]string{"$scenario": name} }

// Mutant reports whether the scenario has chosen this planted bug.
func (c *Context) Mutant(name string) bool {
	for _, declared := range c.server.system.Mutants {
		if declared.Name == name {
			return c.mutant == name
		}
	}
	panic("the system declares no mutant " + name)
}

// Leader returns the leader that the scenario's "rounds:" gives to a round, or else usual.
// The system must implement "leaders".
func (c *Context) Leader(round uint64, usual int) int {
	for _, term := range c.leaders {
		if term[0] <= round && round <= term[1] {
			return int(term[2])
		}
	}
	return usual
}

// Neighbours returns this replica's neighbours. The system must implement "topology".
func (c *Context) Neighbours() []int {
	if c.neighbours == nil {
		panic(`the system does not implement "topology"`)
	}
	return append([]int{}, c.neighbours...)
}

// Spares returns the replicas that are no members at first. The system must implement "spares".
func (c *Context) Spares() []int { return append([]int{}, c.spares...) }

// Charge charges a declared Cost so many times.
func (c *Context) Charge(cost string, times int) { c.do("work", cost, times) }

// Count increments a counter of the report.
func (c *Context) Count(counter string, by int) { c.do("count", counter, by) }

// Gauge sets a gauge of the report, such as the length of a queue.
func (c *Context) Gauge(gauge string, value int) { c.do("gauge", gauge, value) }

// Latency adds a sample to a latency of the report. The sample ends now.
func (c *Context) Latency(stage string, took time.Duration) {
	c.do("latency", stage, int(took.Microseconds()))
}

// EndPhase reports that a slot has completed a phase. The first phase ends with the proposal.
func (c *Context) EndPhase(phase string, slot uint64) { c.do("phase", phase, slot) }

// ReplyInSlot is Reply for a request that this slot has ordered. The report needs it for EndPhase.
func (c *Context) ReplyInSlot(slot uint64, client int, request uint64, result any) {
	c.do("reply", c.client(client), request, result, slot)
}

// ReplyWithSize is ReplyInSlot for a reply that takes size bytes on a link. The slot may be 0.
func (c *Context) ReplyWithSize(size, slot uint64, client int, request uint64, result any) {
	c.do("reply", c.client(client), request, result, slot, size)
}
