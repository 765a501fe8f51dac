// Agreement on one value: the leader proposes, each replica votes once, and a quorum decides.
package main

import (
	"encoding/json"

	"nocturne"
)

const leader = 0

// signed is the body of both messages.
type signed struct {
	Value     uint8              `json:"value"`
	Signature nocturne.Signature `json:"signature"`
}

// A replica changes only in Step. So it can be simulated, replayed and explored.
type replica struct {
	// votesOnce is false in the scenario's case "broken", where a replica votes for every proposal.
	votesOnce bool

	hasVoted, hasDecided bool
	// votes has the replicas that have voted, by value (0 or 1).
	votes [2]map[int]bool
}

func newReplica(ctx *nocturne.Context) nocturne.Node {
	return &replica{votesOnce: ctx.Parameter("votesOnce").(bool), votes: [2]map[int]bool{{}, {}}}
}

func (r *replica) Step(ctx *nocturne.Context, input nocturne.Input) {
	switch input := input.(type) {
	case nocturne.Start:
		if ctx.Me == leader {
			ctx.Broadcast(ctx.All(), sign(ctx, "PROPOSE", 0))
		}

	case nocturne.Received:
		var body signed
		if json.Unmarshal(input.Body, &body) != nil || body.Value > 1 ||
			!ctx.Verify(body.Signature, input.From, input.Type, body.Value) {
			return
		}
		if input.Type == "PROPOSE" && input.From == leader {
			r.vote(ctx, body.Value)
		} else if input.Type == "VOTE" && !r.hasDecided {
			r.countVote(ctx, body.Value, input.From)
		}
	}
}

func (r *replica) vote(ctx *nocturne.Context, value uint8) {
	if r.votesOnce && r.hasVoted || r.votes[value][ctx.Me] {
		return
	}
	r.hasVoted = true
	ctx.Broadcast(ctx.Others(), sign(ctx, "VOTE", value))
	r.countVote(ctx, value, ctx.Me)
}

func (r *replica) countVote(ctx *nocturne.Context, value uint8, voter int) {
	r.votes[value][voter] = true
	stake := 0
	for each := range r.votes[value] {
		stake += ctx.StakeOf(each)
	}
	if !r.hasDecided && stake >= ctx.Quorum {
		r.hasDecided = true
		ctx.Emit("decided", value)
	}
}

// The type is signed too. That keeps a signed proposal from passing for a signed vote.
func sign(ctx *nocturne.Context, messageType string, value uint8) nocturne.Message {
	return nocturne.Message{Type: messageType, Body: signed{value, ctx.Sign(messageType, value)}}
}

// Forge lists the messages that a Byzantine replica can sign. "run" samples them; "check" tries
// them all.
func (r *replica) Forge(ctx *nocturne.Context, _ []nocturne.Received) []nocturne.Message {
	return []nocturne.Message{
		sign(ctx, "PROPOSE", 0), sign(ctx, "VOTE", 0), sign(ctx, "PROPOSE", 1), sign(ctx, "VOTE", 1),
	}
}

// Resign signs a message that "hunt" has changed, so that it passes the check of signatures.
func (r *replica) Resign(ctx *nocturne.Context, changed nocturne.Received) (nocturne.Message, bool) {
	var body signed
	err := json.Unmarshal(changed.Body, &body)
	return sign(ctx, changed.Type, body.Value), err == nil
}

func main() {
	nocturne.Main(nocturne.System{
		Name:     "signed-vote",
		About:    "One round of signed votes on a leader's proposal",
		Messages: []string{"PROPOSE", "VOTE"},
		Resigns:  true,
		// The events that formulas can name.
		Facts: []nocturne.Fact{{Name: "decided", Fields: []string{"value"}}},
		Parameters: []nocturne.Parameter{
			{Name: "votesOnce", Default: true, About: "whether a replica votes only once"},
		},
		New: newReplica,
	})
}
