// The server of server.py, in Go.
package main

import (
	"bytes"
	"encoding/json"

	"nocturne"
)

type server struct {
	isMute, hasFailover, refusesWrites bool
	// errorsLeft counts down from the first repeated request. At 0, the server is mute.
	errorsLeft int
	isBroken   bool
	value      any
	results    map[uint64]any
}

func (s *server) Step(ctx *nocturne.Context, input nocturne.Input) {
	switch input := input.(type) {
	case nocturne.Request:
		if ctx.Me != 0 && !s.hasFailover {
			return
		}
		if s.refusesWrites && !bytes.Contains(input.Operation, []byte("read")) {
			ctx.Fail(input.Client, input.Number, nocturne.Unknown)
			return
		}
		if _, isKnown := s.results[input.Number]; !isKnown {
			s.results[input.Number] = s.apply(input.Operation)
			ctx.Broadcast(ctx.Others(), nocturne.Message{Type: "NOTE", Body: input.Number})
		} else if s.errorsLeft > 0 {
			s.isBroken = true
		}
		if s.isBroken && s.errorsLeft > 0 {
			s.errorsLeft--
			ctx.Fail(input.Client, input.Number, nocturne.Unknown)
		} else if !s.isBroken && !s.isMute {
			ctx.Reply(input.Client, input.Number, s.results[input.Number])
		}
	case nocturne.Received:
		if input.Type == "NOTE" {
			ctx.Emit("noted")
			ctx.Send(0, nocturne.Message{Type: "ACK", Body: 0})
		}
	}
}

func (s *server) apply(text nocturne.JSON) any {
	var operation struct {
		Op              string
		Value, Expected any
	}
	if err := json.Unmarshal(text, &operation); err != nil {
		panic(err)
	}
	switch {
	case operation.Op == "read":
		return s.value
	case operation.Op == "write":
		s.value = operation.Value
		return nil
	case s.value != operation.Expected:
		return false
	}
	s.value = operation.Value
	return true
}

func main() {
	nocturne.Main(nocturne.System{
		Name:       "server",
		FaultModel: "crash",
		Messages:   []string{"NOTE", "ACK"},
		Facts:      []nocturne.Fact{{Name: "noted"}},
		Parameters: []nocturne.Parameter{
			{Name: "mute", Default: false}, {Name: "errors", Default: 0},
			{Name: "failover", Default: false}, {Name: "refusesWrites", Default: false},
		},
		Clients: &nocturne.Clients{Model: "register"},
		New: func(ctx *nocturne.Context) nocturne.Node {
			return &server{
				isMute:        ctx.Parameter("mute").(bool),
				hasFailover:   ctx.Parameter("failover").(bool),
				refusesWrites: ctx.Parameter("refusesWrites").(bool),
				errorsLeft:    ctx.Parameter("errors").(int),
				results:       map[uint64]any{},
			}
		},
	})
}
