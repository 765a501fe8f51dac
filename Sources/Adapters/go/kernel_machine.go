//go:build nocturne

package nocturne

import (
	"fmt"
	"runtime"
	"strings"
	"syscall"
	"unsafe"
)

// A machine answers what a server asks about its host. The answers are the same on all real hosts.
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

// machineBytes is the size of the memory, and of the disk.
const machineBytes = 8 << 30

// perform reports whether the call is for the machine. None of those fails.
func (m *machine) perform(c call) (result int, isDone bool) {
	limit := syscall.Rlimit{Cur: runtime.SimMaxSockets, Max: runtime.SimMaxSockets}
	switch c.Trap {
	case syscall.SYS_STATFS, syscall.SYS_FSTATFS:
		const ext4, blocks = 0xEF53, machineBytes / 4096
		*(*syscall.Statfs_t)(c.Pointers[1]) = syscall.Statfs_t{
			Type: ext4, Bsize: 4096, Frsize: 4096, Blocks: blocks, Bfree: blocks, Bavail: blocks, Namelen: 255,
		}
	case syscall.SYS_SYSINFO:
		*(*syscall.Sysinfo_t)(c.Pointers[0]) = syscall.Sysinfo_t{
			Totalram: machineBytes, Freeram: machineBytes, Unit: 1,
		}
	case syscall.SYS_GETRLIMIT, syscall.SYS_PRLIMIT64:
		resource, answer := c.int(0), c.Pointers[1]
		if c.Trap == syscall.SYS_PRLIMIT64 {
			resource, answer = c.int(1), c.Pointers[3]
		}
		if resource != syscall.RLIMIT_NOFILE {
			limit = syscall.Rlimit{Cur: 1<<64 - 1, Max: 1<<64 - 1}
		}
		if answer != nil {
			*(*syscall.Rlimit)(answer) = limit
		}
	case syscall.SYS_SETRLIMIT, syscall.SYS_GETRUSAGE, syscall.SYS_MADVISE, syscall.SYS_RT_SIGACTION:
	case syscall.SYS_GETCWD:
		return copy(c.bytes(0), "/node\x00"), true
	case syscall.SYS_UNAME:
		name := &(*syscall.Utsname)(c.Pointers[0]).Nodename
		copy((*[64]byte)(unsafe.Pointer(name))[:], m.ctx.Hosts()[m.ctx.Me])
	case syscall.SYS_OPENAT:
		return m.open(c.string(1))
	default:
		return m.useDevice(c)
	}
	return 0, true
}

func (m *machine) open(path string) (descriptor int, exists bool) {
	var opened device
	switch path {
	case "/etc/hosts":
		opened.unread = "127.0.0.1 localhost\n"
		for node, name := range m.ctx.Hosts() {
			opened.unread += fmt.Sprintln(strings.TrimSuffix(Address(node, 0), ":0"), name)
		}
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
