//go:build nocturne

package nocturne

import (
	"os"
	"runtime"
	"syscall"
	"time"
	"unsafe"
)

// A machine answers what a server asks about its host, from Nocturne's description of it.
type machine struct{ ctx *Context }

// perform reports whether the call is for the machine. None of those fails.
func (m *machine) perform(c call) (result int, isDone bool) {
	own := m.ctx.machine
	switch c.Trap {
	case syscall.SYS_STATFS, syscall.SYS_FSTATFS:
		const ext4 = 0xEF53
		all, free := own.Memory/4096, own.Memory/4096
		if m.ctx.server.system.Files {
			blocks, _ := fileResult[[]uint64](m.ctx, "statfs")
			all, free = blocks[0], blocks[1]
		}
		*(*syscall.Statfs_t)(c.Pointers[1]) = syscall.Statfs_t{
			Type: ext4, Bsize: 4096, Frsize: 4096, Blocks: all, Bfree: free, Bavail: free, Namelen: 255,
		}
	case syscall.SYS_SYSINFO:
		*(*syscall.Sysinfo_t)(c.Pointers[0]) = syscall.Sysinfo_t{Totalram: own.Memory, Freeram: own.Memory, Unit: 1}
	case syscall.SYS_GETRLIMIT:
		writeLimit(c.int(0), c.Pointers[1])
	case syscall.SYS_PRLIMIT64:
		writeLimit(c.int(1), c.Pointers[3])
	case syscall.SYS_GETRUSAGE:
		*(*syscall.Rusage)(c.Pointers[1]) = syscall.Rusage{}
	case syscall.SYS_SCHED_GETAFFINITY:
		*(*uint64)(c.Pointers[2]) = 1<<own.Cores - 1
		return 8, true
	case syscall.SYS_GETGROUPS:
		if c.int(0) > 0 {
			*(*uint32)(c.Pointers[1]) = own.UID
		}
		return 1, true
	case syscall.SYS_CLOCK_GETTIME:
		const realTime, coarseRealTime = 0, 5
		now := time.Now().UnixNano()
		if c.int(0) != realTime && c.int(0) != coarseRealTime {
			now = runtime.Sim.Monotonic
		}
		*(*syscall.Timespec)(c.Pointers[1]) = syscall.NsecToTimespec(now)
	case syscall.SYS_NANOSLEEP:
		time.Sleep(time.Duration((*syscall.Timespec)(c.Pointers[0]).Nano()))
	case syscall.SYS_SETRLIMIT, syscall.SYS_RT_SIGACTION, syscall.SYS_MLOCK, syscall.SYS_MUNLOCK:
	case syscall.SYS_READLINKAT:
		if c.string(1) != "/proc/self/exe" {
			return 0, false
		}
		return copy(c.bytes(2), "/usr/bin/"+os.Args[0]), true
	default:
		return 0, false
	}
	return 0, true
}

func writeLimit(resource int, answer unsafe.Pointer) {
	limit := uint64(1<<64 - 1)
	if resource == syscall.RLIMIT_NOFILE {
		limit = runtime.SimMaxSockets
	}
	if answer != nil {
		*(*syscall.Rlimit)(answer) = syscall.Rlimit{Cur: limit, Max: limit}
	}
}
