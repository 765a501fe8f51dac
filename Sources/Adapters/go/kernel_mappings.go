//go:build nocturne

package nocturne

import (
	"encoding/hex"
	"io"
	"syscall"
	"unsafe"
)

// A mapping is plain memory, or a read-only view of a file. Linux then maps a copy of the file, which
// gets each change. So a store, or a load beyond the file's end, is a fault as it really is.
type mapping struct {
	address, length int
	// inode is 0 for plain memory.
	inode int64
	// source is a descriptor of the node's file. mirror is a real one, of the copy.
	source, mirror int
}

// firstMapping is far from Go's heap. Addresses decide the order of some maps, so Linux must not
// choose them.
const firstMapping = 0x5000 << 32

func (t *fileTable) freeAddress() int {
	const page = 4096
	if len(t.mappings) == 0 {
		return firstMapping
	}
	last := t.mappings[len(t.mappings)-1]
	return (last.address + last.length + 2*page) &^ (page - 1)
}

// mapMemory passes on no flag that would ask the real machine for memory or for a right.
func (t *fileTable) mapMemory(c call) (int, syscall.Errno) {
	const addressSpace = 1 << 44
	m := &mapping{address: t.freeAddress(), length: c.int(1)}
	isReserved := c.int(2)&syscall.PROT_WRITE != 0 && c.int(3)&syscall.MAP_NORESERVE == 0
	if size := uint64(m.length); isReserved && size > t.ctx.machine.Memory || size > uint64(firstMapping+addressSpace-m.address) {
		return 0, syscall.ENOMEM
	}
	flags := c.int(3)&(syscall.MAP_SHARED|syscall.MAP_PRIVATE) | syscall.MAP_ANONYMOUS | syscall.MAP_NORESERVE
	_, err := realSyscall(syscall.SYS_MMAP, m.address, m.length, c.int(2), flags|syscall.MAP_FIXED, -1, 0)
	if err == 0 {
		t.mappings = append(t.mappings, m)
	}
	return m.address, err
}

// advise is madvise(2) or mprotect(2). Both can change plain memory.
func (t *fileTable) advise(c call) (int, syscall.Errno) {
	for _, m := range t.mappings {
		if m.inode == 0 && m.address <= c.int(0) && c.int(0)+c.int(1) <= m.address+m.length {
			return realSyscall(c.Trap, c.int(0), c.int(1), c.int(2))
		}
	}
	if c.Trap == syscall.SYS_MPROTECT {
		return t.ctx.lackCall(c.Trap)
	}
	return 0, 0
}

func (t *fileTable) mapFile(c call) (int, syscall.Errno) {
	const createMemoryFile = 319
	descriptor := c.int(4)
	if c.int(3)&syscall.MAP_FIXED != 0 {
		t.ctx.refuse("an mmap at a fixed address")
	} else if c.int(3)&syscall.MAP_ANONYMOUS != 0 {
		return t.mapMemory(c)
	} else if t.open[descriptor] == nil {
		return 0, syscall.EBADF
	} else if c.int(2) != syscall.PROT_READ {
		t.ctx.refuse("a writable mmap of a file")
	} else if t.open[descriptor].flags&syscall.O_WRONLY != 0 {
		return 0, syscall.EACCES
	}
	m := &mapping{address: t.freeAddress(), length: c.int(1), inode: t.inode(descriptor)}
	m.source, _ = t.do("dup", descriptor)
	mirror, _, err := syscall.RawSyscall6(realCall|createMemoryFile, uintptr(unsafe.Pointer(new(byte))), 0, 0, 0, 0, 0)
	if err != 0 {
		t.ctx.refuse("a further mmap: %v", err)
	}
	m.mirror, t.mappings = int(mirror), append(t.mappings, m)
	const flags = syscall.MAP_SHARED | syscall.MAP_FIXED
	if _, err = realSyscall(syscall.SYS_MMAP, m.address, m.length, syscall.PROT_READ, flags, m.mirror, c.int(5)); err != 0 {
		t.unmap(m.address, m.length)
		return 0, err
	}
	t.load(m)
	return m.address, 0
}

// unmap forgets only a whole mapping. An allocator may trim one, to align it.
func (t *fileTable) unmap(address, length int) {
	if address >= firstMapping && address+length <= t.freeAddress() {
		realSyscall(syscall.SYS_MUNMAP, address, length)
	}
	for i, m := range t.mappings {
		if m.address == address && length >= m.length {
			t.mappings = append(t.mappings[:i:i], t.mappings[i+1:]...)
			if m.inode != 0 {
				realSyscall(syscall.SYS_CLOSE, m.mirror)
				m.mirror = -1
				t.do("close", m.source)
			}
			return
		}
	}
}

// load copies the whole file.
func (t *fileTable) load(m *mapping) {
	for at := 0; ; at += maxChunk {
		text, _ := fileResult[string](t.ctx, "mread", m.source, maxChunk, at)
		bytes, _ := hex.DecodeString(text)
		if m.write(bytes, at); len(bytes) < maxChunk {
			m.truncate(at + len(bytes))
			return
		}
	}
}

func (m *mapping) truncate(length int) { realSyscall(syscall.SYS_FTRUNCATE, m.mirror, length) }

func (m *mapping) write(bytes []byte, at int) {
	if len(bytes) > 0 {
		syscall.RawSyscall6(realCall|syscall.SYS_PWRITE64, uintptr(m.mirror),
			uintptr(unsafe.Pointer(&bytes[0])), uintptr(len(bytes)), uintptr(at), 0, 0)
	}
}

func (t *fileTable) inode(descriptor int) int64 {
	file := t.open[descriptor]
	if file == nil {
		return -1
	} else if file.inode == 0 {
		status, _ := fileResult[FileStatus](t.ctx, "fstat", descriptor)
		file.inode = status.Inode
	}
	return file.inode
}

// follow repeats a change in the mappings of its file. After an error, its effect is not known.
func (t *fileTable) follow(descriptor int, err syscall.Errno, change func(*mapping)) {
	for _, m := range t.mappings {
		if m.inode == 0 || m.inode != t.inode(descriptor) {
			continue
		} else if err != 0 {
			t.load(m)
		} else {
			change(m)
		}
	}
}

// placeOfWrite returns the offset at which a call has just written so many bytes.
func (t *fileTable) placeOfWrite(c call, count int) int {
	if t.open[c.int(0)].flags&syscall.O_APPEND != 0 {
		status, _ := fileResult[FileStatus](t.ctx, "fstat", c.int(0))
		return int(status.Size) - count
	} else if c.Trap == syscall.SYS_PWRITE64 {
		return c.int(3)
	}
	end, _ := t.ctx.File(Descriptor(c.int(0))).Seek(0, io.SeekCurrent)
	return int(end) - count
}
