// The protocol of node.py.
package main

import (
	"encoding/json"

	"nocturne"
)

type vote struct {
	Value, By int
	Signature nocturne.Signature
}

type replica struct{ voted, decided bool }

func sign(ctx *nocturne.Context, value int) vote {
	return vote{value, ctx.Me, ctx.Sign("vote", value)}
}

func (r *replica) Step(ctx *nocturne.Context, input nocturne.Input) {
	received, _ := input.(nocturne.Received)
	var value int
	var votes []vote
	if received.Type == "PROPOSE" && received.From == 0 && !r.voted && json.Unmarshal(received.Body, &value) == nil {
		r.voted = true
		ctx.Send(0, nocturne.Message{Type: "VOTE", Body: sign(ctx, value)})
	}
	if received.Type == "CERT" && !r.decided && json.Unmarshal(received.Body, &votes) == nil {
		signers := map[int]bool{}
		for _, each := range votes {
			if ctx.Verify(each.Signature, each.By, "vote", votes[0].Value) {
				signers[each.By] = true
			}
		}
		if r.decided = len(signers) >= ctx.Parameter("signers").(int); r.decided {
			ctx.Emit("decided", votes[0].Value)
		}
	}
}

func (r *replica) Forge(ctx *nocturne.Context, seen []nocturne.Received) []nocturne.Message {
	forged := []nocturne.Message{{Type: "PROPOSE", Body: 0}, {Type: "PROPOSE", Body: 1}}
	var votes []vote
	for _, received := range seen {
		var heard vote
		if received.Type == "VOTE" && json.Unmarshal(received.Body, &heard) == nil {
			votes = append(votes, heard)
		}
	}
	for _, one := range votes {
		own := sign(ctx, one.Value)
		forged = append(forged, nocturne.Message{Type: "CERT", Body: []vote{own, one}})
		for _, other := range votes {
			if other.Value == one.Value && other.By < one.By {
				forged = append(forged, nocturne.Message{Type: "CERT", Body: []vote{own, other, one}})
			}
		}
	}
	return forged
}

func main() {
	nocturne.Main(nocturne.System{
		Name:       "certified",
		Messages:   []string{"PROPOSE", "VOTE", "CERT"},
		Facts:      []nocturne.Fact{{Name: "decided", Fields: []string{"value"}}},
		Parameters: []nocturne.Parameter{{Name: "signers", Default: 3}},
		New:        func(*nocturne.Context) nocturne.Node { return &replica{} },
	})
}
