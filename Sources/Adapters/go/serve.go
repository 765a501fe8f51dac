package nocturne

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"runtime"
	"runtime/debug"
	"strconv"
	"time"
)

// Main hosts the system's nodes until standard input ends. From then on, whatever the program
// prints to os.Stdout goes to standard error, and so into Nocturne's traces.
func Main(system System) {
	if system.Run == nil {
		unseal()
	}
	runtime.GOMAXPROCS(1) // Nocturne and this process take turns, so more threads only cost time.
	declare()
	if system.Run != nil && !isStartedByNocturne() {
		fmt.Fprintln(os.Stderr, "error: this program has a simulated runtime, so only Nocturne can start it, with --node or --role")
		fmt.Fprintln(os.Stderr, "hint: to run it by hand, make another one with 'go build'")
		os.Exit(64)
	}
	if system.Run != nil {
		leaveShell()
	}
	wire := *os.Stdout
	*os.Stdout = *os.Stderr // This also redirects a logger that already holds the pointer.
	if err := serve(system, newPipe(os.Stdin), newPipe(&wire), os.Stderr); err != nil {
		fmt.Fprintln(os.Stderr, "nocturne adapter:", err)
		os.Exit(1)
	}
}

type instance struct {
	node    Node
	context Context
	// seed is that of the next step. It is 0 under "check", which must not see only one order of maps.
	seed uint64
}

type server struct {
	system         System
	in             *bufio.Scanner
	out, log       io.Writer
	instances      map[uint64]*instance
	seq            uint64
	effects, spare []byte
	readClock      bool
	// effectCount is the number of the effects of this step.
	effectCount int
	// program is nil unless this process is one node.
	program *Program
}

// A failure is a panic that ends the process, because the fault is not that of a node's step.
type failure struct{ error }

func fail(format string, values ...any) { panic(failure{fmt.Errorf(format, values...)}) }

func serve(system System, in io.Reader, out, log io.Writer) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("%v", cause)
		}
	}()
	s := &server{system: system, in: bufio.NewScanner(in), out: out, log: log}
	s.instances = map[uint64]*instance{}
	s.in.Buffer(nil, 16<<20+1)
	s.write(hello(system))
	var reply []byte
	for s.in.Scan() {
		input := parseLine(s.in.Bytes())
		s.seq = input.Seq
		for _, id := range input.Drop {
			delete(s.instances, id)
		}
		reply = strconv.AppendUint(append(reply[:0], `{"seq":`...), s.seq, 10)
		reply = append(s.answer(reply, &input), '}')
		s.write(reply)
	}
	return s.in.Err()
}

func hello(system System) []byte {
	kind := ""
	if system.New != nil && system.Run != nil {
		fail("the System cannot have both New and Run")
	} else if system.Run != nil {
		if !hasOverlay {
			fail("a System with Run needs a simulated runtime: build it with 'go run nocturne/build'")
		}
		kind = "spawned"
		system.Timers = append([]string{wakeTimer.Name}, system.Timers...)
		system.Implements = append([]string{"tasks"}, system.Implements...)
	}
	return appendJSON(nil, struct {
		Version int    `json:"nocturne"`
		Release string `json:"release"`
		System
		Program string `json:"program,omitempty"`
		Seeded  bool   `json:"seeded,omitempty"`
	}{1, release, system, kind, hasOverlay})
}

// release is the release of Nocturne that this adapter belongs to.
const release = "0.4.0-dev"

func (s *server) write(text []byte) {
	if _, err := s.out.Write(append(text, '\n')); err != nil {
		fail("%v", err)
	}
}

func (s *server) choose(count int) int {
	question := fmt.Appendf(nil, `{"seq":%d,"choose":%d}`, s.seq, count)
	return decode[struct{ Chosen int }](s.ask(question)).Chosen
}

func (s *server) ask(question []byte) (answer []byte) {
	s.write(question)
	if !s.in.Scan() {
		fail("the input has ended during a choice or a file call")
	}
	return s.in.Bytes()
}

// answer appends the fields of the reply to b.
func (s *server) answer(b []byte, in *line) (reply []byte) {
	watchProcess(s)
	defer func() {
		watchProcess(nil)
		cause := recover()
		if _, isFailure := cause.(failure); isFailure {
			panic(cause)
		} else if reply == nil { // In Go 1.19, the cause of a panic can be nil.
			fmt.Fprintf(s.log, "panic: %v\n%s", cause, debug.Stack())
			delete(s.instances, in.ID)
			text := fmt.Sprint(cause)
			reply = appendPanic(append(b, ','), text, wordsOf(text))
			if in.Describe && !s.readClock && !hasReadTime() {
				reply = append(reply, `,"readClock":false`...)
			}
		}
	}()
	switch in.In {
	case "generate":
		operation := s.system.Clients.Generate(in.Name, in.Number)
		return appendJSON(append(b, `,"operation":`...), operation)
	case "apply":
		state, result := s.system.Clients.Apply(in.State, in.Operation)
		text := appendJSON(append(b, `,"state":`...), state)
		return appendJSON(append(text, `,"result":`...), result)
	}
	s.effects, s.effectCount, s.readClock = s.effects[:0], 0, false
	node := s.step(in)
	text := append(append(append(b, `,"do":[`...), s.effects...), ']')
	if in.Describe || in.In == "forge" || in.In == "resign" {
		text = strconv.AppendBool(append(text, `,"readClock":`...), s.readClock || hasReadTime())
	}
	if in.Abstract {
		mapped, ok := node.(Abstracter)
		if !ok {
			fail("the Spec has a variable without a fact, so %T needs the method Abstraction", node)
		}
		text = appendJSON(append(text, `,"abstraction":`...), mapped.Abstraction())
	}
	if in.Describe {
		text = s.appendState(text, node)
	}
	return text
}

// appendState appends the node's description, and the reason if that is incomplete.
func (s *server) appendState(b []byte, node Node) []byte {
	b, gap := describe(append(b, `,"state":`...), node, s.system.Omit)
	if gap != "" {
		b = appendString(append(b, `,"undescribed":`...), gap)
	}
	return b
}

func (s *server) step(in *line) Node {
	if in.In == "start" {
		s.instances[in.ID] = &instance{seed: in.Seed, context: Context{
			Me: in.Me, N: in.N, F: in.F, Quorum: in.Quorum, parameters: in.Parameters, server: s,
			clients: in.Clients, mutant: in.Mutant, leaders: in.Leaders, neighbours: in.Neighbours,
			spares: in.Spares, stake: in.Stake, hosts: in.Hosts, machine: in.Machine,
		}}
	}
	it := s.instances[in.ID]
	if it == nil {
		fail("there is no instance %d", in.ID)
	}
	ctx := &it.context
	ctx.now, ctx.ticket = time.Duration(in.Now)*time.Microsecond, in.Ticket
	ctx.monotonic = time.Duration(in.Monotonic) * time.Microsecond
	simulateRuntime(ctx, it.seed, in)
	defer chargeClockLoops(ctx)
	if s.system.Run != nil {
		// A pause without effect must not change the later choices, or shrinking could not remove it.
		if s.stepProgram(ctx, in) && it.seed != 0 {
			it.seed++
		}
		return nil
	}
	if it.seed != 0 && in.In != "forge" && in.In != "resign" {
		it.seed++
	}
	switch in.In {
	case "start":
		it.node = s.system.New(ctx)
		it.node.Step(ctx, Start{in.Durable})
	case "forge":
		if forger, ok := it.node.(Forger); ok {
			for _, m := range forger.Forge(ctx, in.Seen) {
				ctx.do("forge", m.appendTo()...)
			}
		}
	case "resign":
		resigner, ok := it.node.(Resigner)
		if !ok {
			fail("the System has Resigns, so %T needs the method Resign", it.node)
		}
		changed := Received{Type: in.Type, Body: in.Body, Round: in.Round, Slot: in.Slot, Size: in.Size}
		if m, ok := resigner.Resign(ctx, changed); ok {
			ctx.do("forge", m.appendTo()...)
		}
	default:
		it.node.Step(ctx, in.input())
	}
	return it.node
}
