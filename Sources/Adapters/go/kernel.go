//go:build nocturne

package nocturne

import (
	"fmt"
	"os"
	"runtime"
	"runtime/debug"
	"strings"
	"syscall"
	"time"
	"unsafe"
)

// The folder "build" adds runtime.Sim and syscall.SimKernel to the standard library.
const hasOverlay = true

// realCall marks a trap of syscall.RawSyscall6 that is not simulated.
const realCall = syscall.SimReal

// simulateRuntime sets the clocks and the randomness for one step.
func simulateRuntime(ctx *Context, seed uint64, in *line) {
	if seed != 0 {
		seed++ // The packages' initialisation has used the first one.
	}
	runtime.Sim.SetSeed(seed)
	runtime.Sim.SetClocks(ctx.machine.Date, uint64(ctx.Me), in.Now, in.Monotonic)
}

// chargeClockLoops makes the time that has passed within a step its cost.
func chargeClockLoops(ctx *Context) {
	if runtime.Sim.Elapsed > 0 {
		ctx.Work(time.Duration(runtime.Sim.Elapsed))
	}
}

func isStartedByNocturne() bool { return runtime.Sim.IsProgram || os.Getenv("NOCTURNE_WIRE") != "" }

// unseal gives the real machine to the process of step functions.
func unseal() { runtime.Sim.IsSealed = false }

// declare notes the call of Main. The runtime has already answered NOCTURNE_IDENTIFY.
func declare() { runtime.Sim.HasDeclared = true }

func hasReadTime() bool { return runtime.Sim.HasReadClock }

// A kernel performs the system calls of a program. It needs no lock, because a goroutine gives
// way only where it blocks, or in the program's own code.
type kernel struct {
	ctx     *Context
	network network
	files   fileTable
	machine machine
	devices devices
	tasks   tasks
	// wake is the monotonic time for which wakeTimer is set, or 0.
	wake int64
	// isWoken is true in a step of wakeTimer. That fires again no sooner than earliestWake.
	isWoken      bool
	earliestWake int64
}

// pollingPeriod is the least time from a wake without effects to the next one. Linux gives an idle
// Go program about the same, because the runtime's epoll_wait counts in milliseconds.
const pollingPeriod = time.Millisecond

func (k *kernel) start(ctx *Context) {
	k.ctx = ctx
	k.network = network{ctx: ctx}
	k.machine = machine{ctx: ctx}
	k.devices = devices{ctx: ctx, open: map[int]*device{}}
	k.files = fileTable{ctx: ctx, open: map[int]*openFile{}}
	runtime.Sim.Lack = ctx.lack
	syscall.SimKernel = func(c syscall.SimCall) (int, syscall.Errno) { return k.perform(call(c)) }
	k.tasks = tasks{ctx: ctx, places: map[[2]uintptr]*place{}, visits: map[*place]int{}}
	runtime.Sim.Interrupt = k.tasks.interrupt
}

// changePauses reports whether the input has only begun or ended a pause, and woken nobody.
func (k *kernel) changePauses(in *line) bool {
	if in.In == "pause" {
		k.tasks.pause(in.Key, int(in.Task))
	}
	return in.In == "pause" || in.In == "resume" && !k.tasks.resume(in.Key)
}

// take reports whether the input is for the kernel.
func (k *kernel) take(in *line) bool {
	switch {
	case in.In == "timer" && in.Name == wakeTimer.Name:
		k.wake = 0
		k.isWoken = true
	case in.In == "resume":
	case in.In == "sigterm":
		go syscall.Kill(0, syscall.SIGTERM)
	case in.In == "sockets":
		k.network.take(in.News)
	default:
		return false
	}
	return true
}

func (k *kernel) wakeSoon() {
	k.wake = runtime.Sim.Monotonic + int64(time.Microsecond)
	k.ctx.SetTimer(wakeTimer, time.Microsecond)
}

func (k *kernel) runUntilIdle() {
	if len(k.tasks.visits) > 0 {
		k.tasks.visits = map[*place]int{}
	}
	next := runtime.Sim.RunUntilIdle()
	k.noteUnanswered()
	k.network.endStep()
	if k.isWoken && k.ctx.server.effectCount == 0 && !runtime.Sim.IsInClockLoop() {
		k.earliestWake = runtime.Sim.Monotonic + int64(pollingPeriod)
	}
	k.isWoken = false
	if next != 0 && next < k.earliestWake {
		next = k.earliestWake
	}
	if next == 0 && k.wake != 0 {
		k.ctx.CancelTimer(wakeTimer)
	} else if next != k.wake {
		const year = 365 * 24 * time.Hour
		delay := time.Duration(next - runtime.Sim.Monotonic)
		if delay > year { // A timer for "never" does not fit the wire.
			delay = year
		}
		k.ctx.SetTimer(wakeTimer, delay+time.Microsecond-1)
	}
	k.wake = next
}

// A call may point into a stack, so it is always passed by value.
type call syscall.SimCall

func (c call) int(index int) int { return int(c.Values[index]) }

// bytes returns the buffer whose length follows it.
func (c call) bytes(index int) []byte {
	return unsafe.Slice((*byte)(c.Pointers[index]), c.Values[index+1])
}

func (c call) string(index int) string {
	length := 0
	for *(*byte)(unsafe.Add(c.Pointers[index], length)) != 0 {
		length++
	}
	return string(unsafe.Slice((*byte)(c.Pointers[index]), length))
}

func (k *kernel) perform(c call) (int, syscall.Errno) {
	const copyFileRange, openProcess, accessAt2 = 326, 434, 439
	const anotherProgram = "another program"
	k.noteUnanswered()
	if c.Trap == syscall.SYS_STATFS && k.ctx.server.system.Files {
		if _, err := k.files.access(c.string(0), 0); err != 0 {
			return 0, err
		}
	}
	if result, isDone := k.machine.perform(c); isDone {
		return result, 0
	}
	if subject := k.devices.subjectOf(c); subject != nil {
		return k.devices.perform(subject, c)
	}
	switch c.Trap {
	case syscall.SYS_SOCKET:
		return k.network.open(c.int(0), c.int(1)&0xf, c.int(2))
	case syscall.SYS_IOCTL:
		return 0, syscall.ENOTTY
	case syscall.SYS_PIPE2:
		if isCalledBy("os/exec.") {
			k.ctx.lack(anotherProgram)
		} else if !isCalledBy("internal/poll.") { // Package net then copies without splice.
			k.ctx.lack("a pipe")
		}
		return 0, syscall.ENOSYS
	case syscall.SYS_SENDFILE, copyFileRange, openProcess, accessAt2:
		return 0, syscall.ENOSYS // The standard library then takes an older way.
	case syscall.SYS_FCNTL:
		if command := c.int(1); syscall.F_GETFD <= command && command <= syscall.F_SETFL {
			return k.files.flags(c)
		}
	case syscall.SYS_MMAP:
		return k.files.mapFile(c)
	case syscall.SYS_MUNMAP:
		k.files.unmap(c.int(0), c.int(1))
		return 0, 0
	case syscall.SYS_MADVISE, syscall.SYS_MPROTECT:
		return k.files.advise(c)
	case syscall.SYS_GETCWD:
		return k.files.currentFolder(c.bytes(0))
	case syscall.SYS_SYNC:
		k.ctx.refuse("sync, which cannot fail; use fsync")
	case syscall.SYS_EXIT_GROUP:
		k.exit(c.int(0) & 0xff)
	case syscall.SYS_KILL:
		return 0, k.signal(c.int(0), syscall.Signal(c.int(1)))
	case syscall.SimFork:
		k.ctx.lack(anotherProgram)
		return 0, syscall.ENOENT
	}
	if index := c.int(0) - runtime.SimFirstSocket; 0 <= index && index < len(k.network.sockets) {
		return k.network.perform(k.network.sockets[index], c)
	}
	return k.files.perform(c)
}

// noteUnanswered follows up a call from assembly code, which could not reach the kernel. The callers
// of sync and exit_group, as in golang.org/x/sys, do not look for an error.
func (k *kernel) noteUnanswered() {
	if !runtime.Sim.HasUnanswered {
		return
	}
	runtime.Sim.HasUnanswered = false
	trap, argument := runtime.Sim.Unanswered[0], runtime.Sim.Unanswered[1]
	if trap == syscall.SYS_SYNC || trap == syscall.SYS_EXIT_GROUP {
		k.perform(call{Trap: trap, Values: [6]uintptr{argument}})
	} else {
		k.ctx.lack(fmt.Sprintf("the system call %d (from assembly code)", trap))
	}
}

func isCalledBy(prefix string) bool {
	callers := make([]uintptr, 16)
	frames := runtime.CallersFrames(callers[:runtime.Callers(1, callers)])
	for {
		frame, more := frames.Next()
		if found := strings.HasPrefix(frame.Function, prefix); found || !more {
			return found
		}
	}
}

// lastLack is the last thing that the program has asked for in vain, with the number of that input.
var lastLack struct {
	thing string
	seq   uint64
}

// lack tells Nocturne that the machine does not have something. The call must then fail.
func (c *Context) lack(thing string) {
	if thing != lastLack.thing {
		lastLack.thing, lastLack.seq = thing, c.server.seq
		c.do("lacks", thing)
	}
}

// lackCall names a system call by the function that has made it.
func (c *Context) lackCall(trap uintptr) (int, syscall.Errno) {
	callers := make([]uintptr, 32)
	frames := runtime.CallersFrames(callers[:runtime.Callers(1, callers)])
	for {
		frame, more := frames.Next()
		name := frame.Function
		isOwn := strings.HasPrefix(name, "nocturne.") || strings.HasPrefix(name, "syscall.sim")
		if !more || !isOwn && !strings.Contains(name, "Syscall") {
			c.lack(fmt.Sprintf("the system call %d (%s)", trap, name))
			return 0, syscall.ENOSYS
		}
	}
}

// refuse ends the command, because its verdicts would not be those of the real program.
func (c *Context) refuse(format string, values ...any) {
	// A frame has two lines. The caller's begin after those of the adapter and of its hook.
	lines := strings.SplitAfter(string(debug.Stack()), "\n")
	for len(lines) > 3 && (strings.Contains(lines[2], "nocturne") || strings.Contains(lines[2], "runtime/debug")) {
		lines = lines[2:]
	}
	print(strings.Join(lines[1:], ""))
	c.endProcess(appendString([]byte(`"refused":`), fmt.Sprintf(format, values...)))
}

// endProcess writes a last reply with these fields.
func (c *Context) endProcess(fields []byte) {
	c.server.write(fmt.Appendf(nil, `{"seq":%d,%s}`, c.server.seq, fields))
	realSyscall(syscall.SYS_EXIT_GROUP, 1)
}

func realSyscall(trap uintptr, values ...int) (int, syscall.Errno) {
	var v [6]uintptr
	for i, value := range values {
		v[i] = uintptr(value)
	}
	result, _, err := syscall.RawSyscall6(realCall|trap, v[0], v[1], v[2], v[3], v[4], v[5])
	return int(result), err
}
