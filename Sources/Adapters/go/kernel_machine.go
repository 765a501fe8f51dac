//go:build nocturne

package nocturne

import (
	"fmt"
	"os"
	"runtime"
	"strings"
	"syscall"
	"time"
	"unsafe"
)

// A machine answers what a server asks about its host, from Nocturne's description of it.
type machine struct {
	ctx *Context
	// devices has the open ones, by descriptor.
	devices map[int]*device
}

// A device is a file that is not on the node's disk.
type device struct {
	unread          string
	isRandom, isLog bool
}

// perform reports whether the call is for the machine. None of those fails.
func (m *machine) perform(c call) (result int, isDone bool) {
	own := m.ctx.machine
	switch c.Trap {
	case syscall.SYS_STATFS, syscall.SYS_FSTATFS:
		const ext4 = 0xEF53
		blocks := own.Memory / 4096 // The disk is as large, and never full.
		*(*syscall.Statfs_t)(c.Pointers[1]) = syscall.Statfs_t{
			Type: ext4, Bsize: 4096, Frsize: 4096, Blocks: blocks, Bfree: blocks, Bavail: blocks, Namelen: 255,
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
	case syscall.SYS_OPENAT:
		return m.open(c.string(1))
	default:
		return m.useDevice(c)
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

func (m *machine) open(path string) (descriptor int, exists bool) {
	var opened device
	switch own := m.ctx.machine; path {
	case "/etc/hosts":
		opened.unread = "127.0.0.1 localhost\n"
		for node, name := range m.ctx.Hosts() {
			opened.unread += fmt.Sprintln(strings.TrimSuffix(Address(node, 0), ":0"), name)
		}
	case "/etc/passwd":
		opened.unread = fmt.Sprintf("root:x:0:0::/root:/bin/sh\n%s:x:%d:%[2]d::%s:/bin/sh\n", own.User, own.UID, own.Home)
	case "/etc/group":
		opened.unread = fmt.Sprintf("root:x:0:\n%s:x:%d:\n", own.User, own.UID)
	case "/dev/random", "/dev/urandom":
		opened.isRandom = true
	case "/dev/stdout", "/dev/stderr":
		opened.isLog = true
	case "/dev/null":
	default:
		return 0, false
	}
	for descriptor = runtime.SimFirstSocket - 1; m.devices[descriptor] != nil; {
		descriptor--
	}
	m.devices[descriptor] = &opened
	return descriptor, true
}

func (m *machine) useDevice(c call) (result int, isOpen bool) {
	d := m.devices[c.int(0)]
	switch {
	case d == nil || c.Trap == syscall.SYS_IOCTL:
		return 0, false
	case c.Trap == syscall.SYS_READ && d.isRandom:
		for ; result < c.int(2); result++ {
			c.bytes(1)[result] = byte(runtime.Sim.RandomOr(0))
		}
	case c.Trap == syscall.SYS_READ:
		result = copy(c.bytes(1), d.unread)
		d.unread = d.unread[result:]
	case c.Trap == syscall.SYS_WRITE && d.isLog:
		result, _ = syscall.Write(syscall.Stderr, c.bytes(1))
	case c.Trap == syscall.SYS_WRITE:
		result = c.int(2)
	case c.Trap == syscall.SYS_CLOSE:
		delete(m.devices, c.int(0))
	}
	return result, true
}
