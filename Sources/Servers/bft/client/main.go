// The client of the BFT server, and the properties. Each client submits a few transactions.
package main

import (
	"fmt"
	"net"
	"nocturne"
	"time"
)

func main() {
	nocturne.Main(nocturne.System{
		Name: "bft", FaultModel: "byzantine", Files: true, Run: run,
		Implements: []string{"oneVoteEach"},
		Facts: []nocturne.Fact{
			{Name: "submitted", Fields: []string{"block"}},
			// These come from the logs of the correct validators.
			{Name: "committed", Fields: []string{"replica", "height", "block"}},
			{Name: "accused", Fields: []string{"validator"}},
		},
		Properties: []nocturne.Property{{
			Name: "Agreement", About: "Correct validators commit one block at each height.",
			Formula: "forall h: G (count b: committed(height: h, block: b) <= 1)",
		}, {
			Name: "NoDoubleVote", About: "Only a Byzantine validator signs twice in a round.",
			Formula: "forall v: G (accused(validator: v) -> byzantine(node: v))",
		}, {
			Name: "Progress", About: "Each transaction gets into a block.",
			Formula: "forall b: G (submitted(block: b) -> F committed(block: b))",
		}},
	})
}

const transactions = 3

func run(node *nocturne.Program) {
	for number := 0; number < transactions; number++ {
		transaction := fmt.Sprintf("%c%d", 'a'+node.Me-node.N, number)
		node.Emit("submitted", transaction)
		// Among f + 1 validators, one is correct.
		for confirmed := map[string]bool{}; len(confirmed) <= node.F; {
			if host := node.Hosts()[node.Choose(node.N)]; isCommitted(transaction, host) {
				confirmed[host] = true
			} else {
				time.Sleep(50 * time.Millisecond)
			}
		}
	}
}

// isCommitted asks one validator, which also submits the transaction.
func isCommitted(transaction, host string) (answer bool) {
	const limit = time.Second
	connection, err := net.DialTimeout("tcp", host+":7001", limit)
	if err != nil {
		return false
	}
	defer connection.Close()
	connection.SetDeadline(time.Now().Add(limit))
	fmt.Fprintln(connection, transaction)
	fmt.Fscan(connection, &answer)
	return answer
}
