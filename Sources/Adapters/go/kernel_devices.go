//go:build nocturne

package nocturne

import (
	"fmt"
	"io"
	"runtime"
	"strings"
	"syscall"
)

// devices has the files of a machine that are not on the node's disk. They belong to root.
type devices struct {
	ctx *Context
	// open has the open ones, by descriptor.
	open map[int]*device
}

type device struct {
	inode int64
	mode  uint32
	// text is the content, with the position of its reader.
	text            *strings.Reader
	isRandom, isLog bool
	// access is the mode of open(2).
	access int
}

// find returns nil if the path is not that of a device.
func (d *devices) find(path string) *device {
	const file, character, pipe = syscall.S_IFREG | 0o644, syscall.S_IFCHR | 0o666, syscall.S_IFIFO | 0o666
	var found device
	var text string
	switch own := &d.ctx.machine; path {
	case "/etc/hosts":
		found, text = device{inode: 1, mode: file}, "127.0.0.1 localhost\n"
		for node, name := range d.ctx.Hosts() {
			text += fmt.Sprintln(strings.TrimSuffix(Address(node, 0), ":0"), name)
		}
	case "/etc/passwd":
		found = device{inode: 2, mode: file}
		text = fmt.Sprintf("root:x:0:0::/root:/bin/sh\n%s:x:%d:%[2]d::%s:/bin/sh\n", own.User, own.UID, own.Home)
	case "/etc/group":
		found, text = device{inode: 3, mode: file}, fmt.Sprintf("root:x:0:\n%s:x:%d:\n", own.User, own.UID)
	case "/dev/random", "/dev/urandom":
		found = device{inode: 4, mode: character, isRandom: true}
	case "/dev/stdout", "/dev/stderr":
		found = device{inode: 5, mode: pipe, isLog: true}
	case "/dev/null":
		found = device{inode: 6, mode: character}
	default:
		return nil
	}
	result := found // Only a device reaches the heap.
	result.text = strings.NewReader(text)
	return &result
}

// subjectOf returns the device that a call names by its path or its descriptor, or nil.
func (d *devices) subjectOf(c call) *device {
	switch c.Trap {
	case syscall.SYS_OPENAT, syscall.SYS_NEWFSTATAT, syscall.SYS_FACCESSAT, syscall.SYS_READLINKAT:
		return d.find(c.string(1))
	case syscall.SYS_IOCTL:
		return nil
	}
	return d.open[c.int(0)]
}

func (d *devices) perform(subject *device, c call) (int, syscall.Errno) {
	const execute, write = 1, 2
	isFile := subject.mode&syscall.S_IFMT == syscall.S_IFREG
	switch c.Trap {
	case syscall.SYS_OPENAT:
		if subject.access = c.int(2) & syscall.O_ACCMODE; isFile && subject.access != syscall.O_RDONLY {
			return 0, syscall.EACCES
		}
		descriptor := runtime.SimFirstSocket - 1
		for d.open[descriptor] != nil {
			descriptor--
		}
		d.open[descriptor] = subject
		return descriptor, 0
	case syscall.SYS_CLOSE:
		delete(d.open, c.int(0))
	case syscall.SYS_FACCESSAT:
		if c.int(2)&execute != 0 || isFile && c.int(2)&write != 0 {
			return 0, syscall.EACCES
		}
	case syscall.SYS_READLINKAT, syscall.SYS_FTRUNCATE:
		return 0, syscall.EINVAL
	case syscall.SYS_FSYNC, syscall.SYS_FDATASYNC:
		if !isFile {
			return 0, syscall.EINVAL
		}
	case syscall.SYS_NEWFSTATAT:
		*(*syscall.Stat_t)(c.Pointers[2]) = d.attributes(subject)
	case syscall.SYS_FSTAT:
		*(*syscall.Stat_t)(c.Pointers[1]) = d.attributes(subject)
	case syscall.SYS_LSEEK:
		if isFile {
			return subject.seek(c.int(1), c.int(2))
		}
	case syscall.SYS_READ, syscall.SYS_PREAD64:
		return subject.read(c)
	case syscall.SYS_WRITE, syscall.SYS_PWRITE64:
		return subject.write(c.bytes(1))
	}
	return 0, 0
}

func (d *devices) attributes(subject *device) syscall.Stat_t {
	result := d.ctx.attributes(FileStatus{Inode: subject.inode, Size: subject.text.Size(), Links: 1}, subject.mode, 0)
	result.Dev = 1 // That of the node's disk is 0.
	return result
}

func (d *device) seek(distance, origin int) (int, syscall.Errno) {
	position, err := d.text.Seek(int64(distance), origin)
	if err != nil {
		return 0, syscall.EINVAL
	}
	return int(position), 0
}

func (d *device) read(c call) (count int, _ syscall.Errno) {
	var err error
	switch buffer := c.bytes(1); {
	case d.access == syscall.O_WRONLY:
		return 0, syscall.EBADF
	case d.isRandom:
		for ; count < len(buffer); count++ {
			buffer[count] = byte(runtime.Sim.RandomOr(0))
		}
	case c.Trap == syscall.SYS_READ:
		count, err = d.text.Read(buffer)
	default:
		count, err = d.text.ReadAt(buffer, int64(c.int(3)))
	}
	if err != nil && err != io.EOF {
		return 0, syscall.EINVAL
	}
	return count, 0
}

func (d *device) write(buffer []byte) (int, syscall.Errno) {
	if d.access == syscall.O_RDONLY {
		return 0, syscall.EBADF
	} else if d.isLog {
		count, _ := syscall.Write(syscall.Stderr, buffer)
		return count, 0
	}
	return len(buffer), 0
}
