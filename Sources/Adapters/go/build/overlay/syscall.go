//go:build ignore

package syscall

import "unsafe"

// A SimCall is a system call of a program.
type SimCall struct {
	Trap   uintptr
	Values [6]uintptr
	// Pointers has the values that can be addresses. Unlike those, they follow a stack that moves.
	// So they must never reach the heap.
	Pointers [6]unsafe.Pointer
}

// SimKernel performs the calls, once the node has started.
var SimKernel func(SimCall) (int, Errno)

// SimLog gets each write to the standard streams.
var SimLog func(string)

// SimSignal delivers a signal, and reports whether the program handles it. It is nil in a program
// without package os/signal.
var SimSignal func(Signal) bool

// SimReal marks a trap of RawSyscall6 that is not simulated.
const SimReal = 1 << 29

// SimFork is the trap that stands for the start of another process.
const SimFork = SYS_EXECVE

//go:nosplit
func simCall(trap, a1, a2, a3, a4, a5, a6 uintptr) (uintptr, uintptr, Errno) {
	call := SimCall{Trap: trap, Values: [6]uintptr{a1, a2, a3, a4, a5, a6}}
	for i := range call.Values {
		if call.Values[i] >= 4096 {
			call.Pointers[i] = unsafe.Pointer(call.Values[i])
		}
	}
	result, err := simPerform(call)
	if err != 0 {
		result = -1
	}
	return uintptr(result), 0, err
}

// The assembly of golang.org/x/sys calls it.
//
//go:linkname gettimeofday
func gettimeofday(result *Timeval) Errno {
	if sim.Wall == 0 {
		return realGettimeofday(result)
	}
	seconds, nanoseconds, _ := sim.Now(nil)
	*result = Timeval{Sec: seconds, Usec: int64(nanoseconds / 1000)}
	return 0
}

// simPerform has the calls that packages need during their initialisation.
//
//go:noinline
func simPerform(call SimCall) (int, Errno) {
	const getRandom = 318
	switch first := call.Values[0]; {
	case call.Trap == SYS_WRITE && (first == 1 || first == 2):
		count, _, err := RawSyscall6(SimReal|SYS_WRITE, 2, uintptr(call.Pointers[1]), call.Values[2], 0, 0, 0)
		if SimLog != nil && err == 0 {
			SimLog(string(unsafe.Slice((*byte)(call.Pointers[1]), count)))
		}
		return int(count), err
	case call.Trap == SYS_READ && first == 0:
		return 0, 0
	case call.Trap == SYS_FSTAT && first <= 2:
		*(*Stat_t)(call.Pointers[1]) = Stat_t{Mode: S_IFIFO | 0o600, Nlink: 1, Blksize: 4096}
		return 0, 0
	case call.Trap == SYS_FSYNC && first <= 2:
		return 0, EINVAL
	case call.Trap == SYS_LSEEK && first <= 2:
		return 0, ESPIPE
	case call.Trap < uintptr(len(sim.Answers)) && sim.Answers[call.Trap] != 0:
		return int(sim.Answers[call.Trap]), 0
	case call.Trap == SYS_UNAME:
		fields := (*[6][65]byte)(call.Pointers[0])
		for i, text := range []string{"Linux", sim.Host, "6.1.0", "#1", "x86_64", "(none)"} {
			copy(fields[i][:64], text+"\x00")
		}
		return 0, 0
	case call.Trap == getRandom:
		bytes := unsafe.Slice((*byte)(call.Pointers[0]), call.Values[1])
		for i := range bytes {
			bytes[i] = byte(sim.RandomOr(0))
		}
		return len(bytes), 0
	case SimKernel != nil:
		return SimKernel(call)
	case call.Trap == SYS_OPENAT && call.Values[2]&O_ACCMODE == O_RDONLY:
		return 0, ENOENT
	}
	return 0, ENOSYS
}
