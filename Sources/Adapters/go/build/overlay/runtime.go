//go:build ignore

package runtime

import "unsafe"

// SimState is the part of the runtime that Nocturne's adapter controls.
type SimState struct {
	// IsProgram is true in the process of one node. It has one thread, which nothing preempts.
	IsProgram bool
	// IsSealed is true if no system call may reach the host: always, unless Main hosts step functions.
	IsSealed bool
	// HasDeclared is true once the program has called Main.
	HasDeclared bool
	// Me is the index of that node.
	Me uint64
	// Host is the name of its machine.
	Host string
	// Wall is the simulated time in nanoseconds. With 0, package time uses the real clocks.
	Wall, Monotonic int64
	HasReadClock    bool
	// Elapsed is the time that has passed within this step, in nanoseconds.
	Elapsed int64
	// Answers has the results of the system calls that cannot fail, by number; 0 for all others.
	Answers [simAnswerCount]uint64
	// Unanswered has the number and the first argument of the last call that assembly code made in vain.
	Unanswered    [2]uintptr
	HasUnanswered bool
	// Lack tells Nocturne that the machine does not have something. It is nil before the start.
	Lack func(thing string)
	// Seed decides the order of maps. It is not a sequence, because caches make maps at moments
	// that a node's inputs do not decide. With 0, the randomness is real.
	Seed uint64
	// Interrupt is called by Yield. It reports whether the goroutine may give way to another there.
	// It may block. The return addresses identify the place.
	Interrupt func(returns [2]uintptr) bool
	// InterruptsAlways is false if Interrupt is needed only while other goroutines are ready.
	InterruptsAlways bool

	// nanoseconds is the part of a program's wall clock below 1 µs. It differs between the nodes,
	// because many seed a generator with the time, and would then draw the same timeouts for ever.
	nanoseconds int64
	// readings counts those of the clock in this step.
	readings int

	// lastReply is the adapter's, and lastLine is its result. See Watch.
	lastReply func(cause any, callers []uintptr) []byte
	lastLine  []byte
	// noteFatal is simNoteFatal. A direct call would have write barriers where the runtime forbids them.
	noteFatal func(message string)

	wantsCollection  bool
	random, schedule uint64
	idler            guintptr
	nextTimer        int64
	isCollecting     bool
	isEnding         bool
	polls            [SimMaxSockets]*pollDesc
}

// Sim is this process's state.
var Sim SimState

const (
	// SimFirstSocket is the lowest descriptor of a simulated socket.
	SimFirstSocket = 1 << 20
	SimMaxSockets  = 8192
	simAnswerCount = 187
	// A loop may wait for the clock. So after this many readings in a step, each takes simReading.
	// The earlier ones are free, so that a new log line does not change a run.
	simFreeReadings = 10_000
	simReading      = 100_000
)

// simVariable returns the value of a real variable, whose name and "=" are given. It needs no heap.
func simVariable(prefix string) string {
	for i := argc + 1; argv_index(argv, i) != nil; i++ {
		if text := gostringnocopy(argv_index(argv, i)); len(text) >= len(prefix) && text[:len(prefix)] == prefix {
			return text[len(prefix):]
		}
	}
	return ""
}

// simStart reads NOCTURNE_NODE: the seed, the node, its two clocks, the date, the process and the user.
func simStart() {
	Sim.SetSeed(1)
	text := simVariable("NOCTURNE_NODE=")
	numbers := [7]uint64{5: 1000, 6: 1000}
	if text != "" {
		numbers = [7]uint64{}
	}
	for at, field := 0, 0; at < len(text); at++ {
		if text[at] == ' ' {
			field++
		} else if field < len(numbers) {
			numbers[field] = numbers[field]*10 + uint64(text[at]-'0')
		}
	}
	Sim.IsSealed, Sim.IsProgram, Sim.Host = true, text != "", "localhost"
	if Sim.IsProgram {
		Sim.Me, Sim.Host = numbers[1], simVariable("NOCTURNE_HOST=")
		Sim.nanoseconds = int64(numbers[0]%62*16 + Sim.Me%16)
		Sim.SetSeed(numbers[0])
		Sim.SetClocks(int64(numbers[4]), numbers[1], numbers[2], numbers[3])
	} else {
		simDeclare()
	}
	const getpid, umask, getuid, getgid, geteuid, getegid, getppid, getpgrp, gettid = 39, 95, 102, 104, 107, 108, 110, 111, 186
	answers, process, user := &Sim.Answers, numbers[5], numbers[6]
	answers[getpid], answers[getpgrp], answers[gettid], answers[getppid] = process, process, process, 1
	answers[getuid], answers[geteuid], answers[getgid], answers[getegid] = user, user, user, user
	answers[umask] = 0o022
}

// simWords decodes a variable with hexadecimal words, each of which ends in a zero byte.
func simWords(prefix string) []string {
	words, word := []string{}, []byte{}
	digit := func(letter byte) byte { return letter&15 + 9*(letter>>6) }
	for text := simVariable(prefix); len(text) > 1; text = text[2:] {
		if next := digit(text[0])<<4 | digit(text[1]); next != 0 {
			word = append(word, next)
		} else {
			words, word = append(words, string(word)), word[:0]
		}
	}
	return words
}

// simArguments gives the program its role's name, the real arguments, and then those of the role.
func simArguments() {
	words := simWords("NOCTURNE_ARGS=")
	if len(words) == 0 {
		words = append(words, "node")
	}
	argslice = []string{words[0]}
	for i := int32(1); i < argc; i++ {
		argslice = append(argslice, gostringnocopy(argv_index(argv, i)))
	}
	argslice = append(argslice, words[1:]...)
}

// SetSeed starts all sequences of random numbers anew.
func (s *SimState) SetSeed(seed uint64) {
	if s.Seed = 0; seed != 0 {
		s.Seed, s.random, s.schedule = simNext(&seed)|1<<63, simNext(&seed), simNext(&seed)
	}
}

// SetClocks takes the machine's date, and the fields "me", "now" and "monotonic" of an input.
func (s *SimState) SetClocks(date int64, me, now, monotonic uint64) {
	if monotonic == 0 {
		monotonic = now + 1e12
	}
	s.Wall = date*1e9 + int64(now)*1000 + s.nanoseconds
	// On a second core, a step can begin before a long one has ended.
	if next := int64(monotonic+me*1e9) * 1000; next > s.Monotonic || !s.IsProgram {
		s.Monotonic = next
	}
	s.HasReadClock, s.readings, s.Elapsed = false, 0, 0
}

// Now replaces a reading of the real clocks. A signal during a real one would get no stack.
func (s *SimState) Now(real func() (int64, int32, int64)) (int64, int32, int64) {
	if s.Wall == 0 {
		return real()
	}
	s.HasReadClock = true
	if s.readings++; s.readings > simFreeReadings && s.maySwitch() {
		// The node's later effects, and its crashes, then have their right times.
		timeSleep(simReading)
		s.readings = simFreeReadings
	} else if s.readings > simFreeReadings {
		s.Wall += simReading
		s.Monotonic += simReading
		s.Elapsed += simReading
	}
	return s.Wall / 1e9, int32(s.Wall % 1e9), s.Monotonic
}

// IsInClockLoop reports whether a goroutine has slept in this step because it kept reading the clock.
func (s *SimState) IsInClockLoop() bool { return s.readings > simFreeReadings }

// Goroutine returns the number of its caller.
func (s *SimState) Goroutine() uint64 { return uint64(getg().goid) }

// RandomOr returns the next random number for a package. Without a seed, it keeps the real one.
func (s *SimState) RandomOr(real uint64) uint64 {
	if s.Seed == 0 {
		return real
	}
	return simNext(&s.random)
}

// simNext is SplitMix64 (Steele, Lea and Flood, OOPSLA 2014).
//
//go:nosplit
func simNext(state *uint64) uint64 {
	*state += 0x9e3779b97f4a7c15
	z := (*state ^ *state>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// simBelow makes a choice of the scheduler or of select. Without a seed, it keeps the real one.
func simBelow(count, real uint32) uint32 {
	if Sim.Seed == 0 || Sim.isCollecting {
		return real
	}
	return uint32(simNext(&Sim.schedule) % uint64(count))
}

// simShuffle moves a random goroutine to the front of the queue.
func simShuffle() {
	p := getg().m.p.ptr()
	if count := p.runqtail - p.runqhead; count > 1 {
		size := uint32(len(p.runq))
		first, other := p.runqhead%size, (p.runqhead+simBelow(count, 0))%size
		p.runq[first], p.runq[other] = p.runq[other], p.runq[first]
	}
}

// maySwitch reports whether the caller is a goroutine of a program that may wait here.
func (s *SimState) maySwitch() bool {
	// A timer sends to its channel from the scheduler's own stack.
	m := getg().m
	return s.Interrupt != nil && !s.isCollecting && m.locks == 0 && getg() == m.curg
}

// Yield sometimes lets another goroutine go first. Selects and the operations of channels, sync,
// sync/atomic, net and os call it.
func (s *SimState) Yield() {
	if !s.maySwitch() {
		return
	}
	m := getg().m
	// The place is tested before the draw. The number of operations inside the standard library
	// depends on addresses, so an unrelated change to the program would change its schedule.
	timer := simNextTimer(m.p.ptr())
	mayGiveWay := !runqempty(m.p.ptr()) || timer != 0 && timer <= s.Monotonic
	if !mayGiveWay && !s.InterruptsAlways {
		return
	}
	frame := simFrame()
	returns := [2]uintptr{frame.returnAddress, frame.caller.returnAddress}
	if s.Interrupt(returns) && mayGiveWay && simBelow(4, 0) == 0 {
		goyield()
	}
}

// A simStackFrame is what a frame pointer points to. Reading it is far faster than a traceback.
type simStackFrame struct {
	caller        *simStackFrame
	returnAddress uintptr
}

// simFrame returns its caller's frame pointer.
func simFrame() *simStackFrame

func simInstruction()

// RunUntilIdle returns when all other goroutines wait, with the time of the next timer or 0.
func (s *SimState) RunUntilIdle() int64 {
	for {
		s.idler.set(getg())
		gopark(nil, nil, waitReasonZero, 0, 1)
		if !s.wantsCollection && simHeapBytes() < 2*gcController.heapMarked+32<<20 {
			return s.nextTimer
		}
		// Here the collector preempts nobody. Its finalizers may have more work.
		s.isCollecting, s.wantsCollection = true, false
		GC()
		s.isCollecting = false
	}
}

// simIdle is called when the scheduler has nothing to run.
func simIdle(now, pollUntil int64) (*g, bool) {
	if !Sim.IsProgram {
		return beforeIdle(now, pollUntil)
	}
	// pollUntil can miss a timer that was shortened, and has not yet moved in the heap.
	nextTimer := simNextTimer(getg().m.p.ptr())
	if nextTimer != 0 && nextTimer <= Sim.Monotonic || Sim.isCollecting {
		return nil, true
	}
	idler := Sim.idler.ptr()
	if idler == nil {
		throw("the program waits before it calls nocturne.Main")
	}
	Sim.idler, Sim.nextTimer = 0, nextTimer
	return idler, false
}

func simDefersCollection() bool {
	if !Sim.IsProgram || Sim.isCollecting {
		return false
	}
	if !Sim.isEnding && simHeapBytes() > 2*gcController.heapMarked+2<<30 {
		throw("the program has allocated 2 GiB without waiting, as in a busy loop")
	}
	return true
}

// SimExit is the code of os.Exit, as the cause of a process's end.
type SimExit int

// Watch sets the function that makes the last line of standard output, if the process ends now.
// For a fatal error, it may run on the scheduler's stack.
func (s *SimState) Watch(lastReply func(cause any, callers []uintptr) []byte) {
	s.lastReply, s.noteFatal = lastReply, simNoteFatal
}

// Exit is called by os.Exit, unless the process is a program.
func (s *SimState) Exit(code int) {
	simNoteEnd(SimExit(code))
	simWriteLastLine()
}

func simNoteFatal(message string) {
	// Inside the allocator, a signal handler or a lock of the runtime, the adapter cannot run.
	if g := getg(); g.m.locks == 0 && g.m.mallocing == 0 && g.m.curg != nil && g != g.m.gsignal {
		simNoteEnd("fatal error: " + message)
	}
}

func simNoteEnd(cause any) {
	lastReply := Sim.lastReply
	if lastReply == nil {
		simExplainEarlyEnd()
		return
	}
	// No other goroutine may go first, and a second failure gets no line. Nor may the heap's size
	// cause one.
	Sim.lastReply, Sim.Interrupt, Sim.isEnding = nil, nil, true
	stack := make([]uintptr, 64)
	if g := getg(); g == g.m.curg {
		stack = stack[:callers(1, stack)]
	} else {
		stack = stack[:gcallers(g.m.curg, 0, stack)]
	}
	Sim.lastLine = lastReply(cause, stack)
}

// simWriteLastLine comes after the stack trace, so that the trace is in the log of the step.
func simWriteLastLine() {
	for rest := Sim.lastLine; len(rest) > 0; {
		count := write(1, unsafe.Pointer(&rest[0]), int32(len(rest)))
		if count <= 0 {
			return
		}
		rest = rest[count:]
	}
}

// simRefuseHuge fails before the allocator takes its locks. A damaged length often leads here.
func simRefuseHuge(size uintptr) {
	if m := getg().m; size > 8<<30 && Sim.lastReply != nil {
		m.mallocing = 0
		m.locks--
		throw("out of memory")
	}
}

// simWatch takes the place of epoll. It refuses files, as epoll does.
func simWatch(descriptor uintptr, poll *pollDesc) bool {
	if descriptor >= SimFirstSocket {
		Sim.polls[descriptor-SimFirstSocket] = poll
	}
	return descriptor >= SimFirstSocket
}

// Wake lets the goroutines that wait for a socket try again.
func (s *SimState) Wake(descriptor int) {
	if poll := s.polls[descriptor-SimFirstSocket]; poll != nil {
		for _, mode := range "rw" {
			if waiting := simUnblock(poll, mode); waiting != nil {
				goready(waiting, 1)
			}
		}
	}
}
