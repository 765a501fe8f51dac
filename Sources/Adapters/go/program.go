package nocturne

import (
	"fmt"
	"os"
	"syscall"
)

// A Program is a node that runs as a process of its own, with goroutines and global variables.
//
// The packages time, net, os, math/rand and crypto/rand are simulated. Any goroutine can use the
// Context at any time, except for WriteAndWait.
type Program struct {
	*Context
	// Durable has what the stores kept before this start, oldest first.
	Durable []Record

	inputs []Input
	// arrived is closed and replaced at each new input.
	arrived chan struct{}
	// writes has a channel for each ticket that Persist waits for.
	writes map[uint64]chan error
	// written has a channel for each change of a file that a call waits for.
	written  map[uint64]chan struct{}
	kernel   kernel
	hasBegun bool
}

// wakeTimer stands for the first of the runtime's timers.
var wakeTimer = Timer{Name: "wake"}

// Address returns "host:port" for package net. Replica 0 has the host 10.0.0.1.
func Address(replica, port int) string {
	return fmt.Sprintf("10.0.%d.%d:%d", (replica+1)>>8, (replica+1)&255, port)
}

// Hosts returns the host names of the replicas, and then those of the clients that run a program.
func (c *Context) Hosts() []string {
	names := append([]string(nil), c.hosts...)
	for len(names) < c.N {
		names = append(names, fmt.Sprint("replica", len(names)))
	}
	return names
}

// Next waits for the next input, such as a Request, an OperatorRequest or a Received.
func (p *Program) Next() Input {
	for len(p.inputs) == 0 {
		<-p.arrived
	}
	input := p.inputs[0]
	p.inputs = p.inputs[1:]
	return input
}

// Persist appends a record to a store, and blocks this goroutine until the record is durable.
// After an error, a restart may find the record all the same.
func (p *Program) Persist(store string, record any) error {
	done := make(chan error, 1)
	p.writes[p.Write(store, record)] = done
	return <-done
}

func (p *Program) awaitWrite(change uint64) {
	if p.written[change] == nil {
		p.written[change] = make(chan struct{})
	}
	<-p.written[change]
}

// stepProgram hands an input to the program, and lets that run until all its goroutines wait.
// It reports whether the program has run.
func (s *server) stepProgram(ctx *Context, in *line) bool {
	if in.In == "start" {
		s.program = &Program{
			Context: ctx, Durable: in.Durable, arrived: make(chan struct{}),
			writes: map[uint64]chan error{}, written: map[uint64]chan struct{}{},
		}
		s.program.kernel.start(ctx)
	}
	p := s.program
	if in.Pauses {
		// The pauses from this moment come next. They must also be able to stop the start.
		p.kernel.wakeSoon()
		return false
	} else if p.kernel.changePauses(in) {
		return false
	}
	if !p.hasBegun {
		p.hasBegun = true
		go func() {
			s.system.Run(p)
			if hasRole := len(p.hosts) > 0; hasRole {
				os.Exit(0)
			}
		}()
	}
	switch {
	case in.In == "start":
	case p.kernel.take(in):
	case in.In == "written":
		if done := p.written[in.Of]; done != nil {
			close(done)
			delete(p.written, in.Of)
		}
	case (in.In == "stored" || in.In == "storeFailed") && p.writes[in.Of] != nil:
		if in.In == "storeFailed" {
			p.writes[in.Of] <- syscall.EIO
		}
		close(p.writes[in.Of])
		delete(p.writes, in.Of)
	default:
		p.inputs = append(p.inputs, in.input())
		close(p.arrived)
		p.arrived = make(chan struct{})
	}
	p.kernel.runUntilIdle()
	return true
}
