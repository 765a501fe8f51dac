// A client of NATS JetStream. It publishes unique values with the library nats.go, and reads them back.
package main

import (
	"fmt"
	"log"
	"nocturne"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
)

func main() {
	entry := []string{"sequence", "value"}
	nocturne.Main(nocturne.System{
		Name: "nats", FaultModel: "crash", Files: true, Run: run,
		Implements: []string{"oneVoteEach"},
		Facts: []nocturne.Fact{
			{Name: "ready"}, {Name: "elected", Fields: []string{"replica"}, Lifetime: "pulsed"},
			{Name: "acknowledged", Fields: entry}, {Name: "read", Fields: entry}, {Name: "vanished"},
		},
		Properties: []nocturne.Property{{
			Name: "NoLostWrite", About: "A stream with acknowledged writes does not vanish.",
			Formula: "G (acknowledged -> !vanished)",
		}, {
			Name: "OneValue", About: "A sequence number is acknowledged for only one value.",
			Formula: "forall s: G (count v: acknowledged(sequence: s, value: v) <= 1)",
		}, {
			Name: "ReadsAgree", About: "A read gives the value that was acknowledged.",
			Formula: "forall s, v: G (read(sequence: s, value: v) & acknowledged(sequence: s) -> acknowledged(sequence: s, value: v))",
		}},
	})
}

const stream, writes = "log", 20

func run(node *nocturne.Program) {
	js := connect(node.Hosts()[:node.N])
	for count, denials := 0, 0; count < writes; time.Sleep(time.Duration(node.Choose(800)) * time.Millisecond) {
		value := fmt.Sprint("v", node.Choose(1<<30))
		ack, err := js.Publish(stream, []byte(value))
		if err != nil {
			_, why := js.StreamInfo(stream)
			log.Printf("publish: %v; stream info: %v", err, why)
			// A new leader may be behind for a moment, so one such answer is not enough.
			if why != nats.ErrStreamNotFound {
				denials = 0
			} else if denials++; denials == 3 {
				node.Emit("vanished")
			}
			continue
		}
		count, denials = count+1, 0
		node.Emit("acknowledged", ack.Sequence, value)
		if message, err := js.GetMsg(stream, uint64(1+node.Choose(int(ack.Sequence)))); err == nil {
			node.Emit("read", message.Sequence, string(message.Data))
		}
	}
}

// connect returns when the stream exists, with a replica on each server.
func connect(servers []string) nats.JetStreamContext {
	connection, err := nats.Connect(strings.Join(servers, ","), nats.RetryOnFailedConnect(true),
		nats.MaxReconnects(-1), nats.ReconnectWait(200*time.Millisecond), nats.PingInterval(time.Second))
	if err != nil {
		log.Fatal(err)
	}
	js, _ := connection.JetStream(nats.MaxWait(time.Second))
	for ; ; time.Sleep(200 * time.Millisecond) {
		if _, err := js.AddStream(&nats.StreamConfig{Name: stream, Replicas: len(servers)}); err == nil {
			return js
		}
	}
}
