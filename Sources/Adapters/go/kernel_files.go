//go:build nocturne

package nocturne

import (
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"strings"
	"syscall"
	"time"
)

// A fileTable turns the system calls of package os into calls of Nocturne's files.
type fileTable struct {
	ctx  *Context
	open map[int]*openFile
	// hasMoved is false while the current folder is certainly the home.
	hasMoved bool
	// mappings is in the order of their addresses.
	mappings []*mapping
}

type openFile struct {
	flags int
	// inode is 0 until a mapping needs it.
	inode int64
	// unlisted has the names that a folder's reader has not got yet. It is nil before the first read.
	unlisted []string
}

func errno(err error) (number syscall.Errno) {
	errors.As(err, &number)
	return number
}

func (t *fileTable) do(name string, values ...any) (int, syscall.Errno) {
	result, err := fileResult[int](t.ctx, name, values...)
	return result, errno(err)
}

// path reads a folder's descriptor, and the name that follows it.
func (t *fileTable) path(c call, index int) string {
	const currentFolder = -100
	descriptor, name := int(int32(c.int(index))), c.string(index+1)
	if descriptor == currentFolder || name == "" || strings.HasPrefix(name, "/") {
		return name
	}
	return below(descriptor, name)
}

// below returns a path that leads into an open folder, whatever name that has by then.
func below(descriptor int, name string) string {
	return fmt.Sprintf("/proc/self/fd/%d/%s", descriptor, name)
}

func (t *fileTable) enter(folder string) (int, syscall.Errno) {
	t.hasMoved = true
	return t.do("chdir", pathToWire(folder))
}

// currentFolder is getcwd(2).
func (t *fileTable) currentFolder(buffer []byte) (int, syscall.Errno) {
	folder := []byte(t.ctx.machine.Home)
	if t.hasMoved {
		text, err := fileResult[string](t.ctx, "getcwd")
		if err != nil {
			return 0, errno(err)
		}
		folder, _ = hex.DecodeString(text)
	}
	if len(folder) >= len(buffer) {
		return 0, syscall.ERANGE
	}
	return copy(buffer, append(folder, 0)), 0
}

// access lets the user do anything, except to execute a file.
func (t *fileTable) access(path string, mode int) (int, syscall.Errno) {
	const execute = 1
	status, err := t.ctx.Stat(path)
	if err == nil && mode&execute != 0 && !status.Folder {
		return 0, syscall.EACCES
	}
	return 0, errno(err)
}

// withoutFiles lets packages look for their optional files, such as /etc/localtime.
func (t *fileTable) withoutFiles(c call) (int, syscall.Errno) {
	switch c.Trap {
	case syscall.SYS_OPENAT, syscall.SYS_MKDIRAT:
		if c.Trap == syscall.SYS_MKDIRAT || c.int(2)&(syscall.O_ACCMODE|syscall.O_CREAT) != 0 {
			t.ctx.refuse("a real write to %s; set System.Files", c.string(1))
		}
	case syscall.SYS_NEWFSTATAT:
		if c.string(1) == "." { // os.Getwd needs this.
			*(*syscall.Stat_t)(c.Pointers[2]) = syscall.Stat_t{Mode: syscall.S_IFDIR}
			return 0, 0
		}
	case syscall.SYS_READLINKAT, syscall.SYS_UNLINKAT, syscall.SYS_FACCESSAT, syscall.SYS_CHDIR:
	case syscall.SYS_FSTAT, syscall.SYS_FSYNC:
		return 0, syscall.EBADF
	default:
		return t.ctx.lackCall(c.Trap)
	}
	return 0, syscall.ENOENT
}

func (t *fileTable) perform(c call) (int, syscall.Errno) {
	if !t.ctx.server.system.Files {
		return t.withoutFiles(c)
	}
	switch descriptor := c.int(0); c.Trap {
	case syscall.SYS_OPENAT:
		return t.openPath(t.path(c, 0), c.int(2))
	case syscall.SYS_CLOSE:
		return t.close(descriptor)
	case syscall.SYS_READ, syscall.SYS_PREAD64, syscall.SYS_WRITE, syscall.SYS_PWRITE64:
		return t.transfer(c)
	case syscall.SYS_LSEEK:
		if t.open[descriptor] == nil || c.Values[2] > 2 {
			return 0, syscall.EINVAL
		}
		t.open[descriptor].unlisted = nil
		position, err := t.ctx.File(Descriptor(descriptor)).Seek(int64(c.int(1)), c.int(2))
		return int(position), errno(err)
	case syscall.SYS_FTRUNCATE:
		return t.truncate(descriptor, c.int(1))
	case syscall.SYS_TRUNCATE:
		opened, err := t.openPath(c.string(0), syscall.O_WRONLY)
		if err != 0 {
			return 0, err
		}
		defer t.close(opened)
		return t.truncate(opened, c.int(1))
	case syscall.SYS_FSYNC, syscall.SYS_FDATASYNC:
		return t.do("fsync", descriptor)
	case syscall.SYS_FLOCK:
		return t.lock(descriptor, c.int(1))
	case syscall.SYS_FCNTL:
		return t.control(c)
	case syscall.SYS_CHDIR:
		return t.enter(c.string(0))
	case syscall.SYS_FCHDIR:
		return t.enter(below(descriptor, "."))
	case syscall.SYS_FACCESSAT:
		return t.access(t.path(c, 0), c.int(2))
	case syscall.SYS_FSTAT:
		return t.status("fstat", descriptor, (*syscall.Stat_t)(c.Pointers[1]))
	case syscall.SYS_NEWFSTATAT:
		return t.status("stat", pathToWire(t.path(c, 0)), (*syscall.Stat_t)(c.Pointers[2]))
	case syscall.SYS_GETDENTS64:
		return t.list(descriptor, c.bytes(1))
	case syscall.SYS_MKDIRAT:
		return 0, errno(t.ctx.Mkdir(t.path(c, 0)))
	case syscall.SYS_UNLINKAT:
		if c.int(2) != 0 {
			return 0, errno(t.ctx.Rmdir(t.path(c, 0)))
		}
		return 0, errno(t.ctx.Unlink(t.path(c, 0)))
	case syscall.SYS_RENAMEAT:
		return 0, errno(t.ctx.Rename(t.path(c, 0), t.path(c, 2)))
	case syscall.SYS_LINKAT:
		return t.do("link", pathToWire(t.path(c, 0)), pathToWire(t.path(c, 2)))
	case syscall.SYS_READLINKAT:
		if _, err := t.access(t.path(c, 0), 0); err != 0 {
			return 0, err
		}
		return 0, syscall.EINVAL
	case syscall.SYS_FALLOCATE:
		return t.allocate(descriptor, c.int(1), c.int(2), c.int(3))
	// All files have the same owner, permissions and times.
	case syscall.SYS_FCHMODAT, syscall.SYS_UTIMENSAT, syscall.SYS_FCHOWNAT:
		if c.Pointers[1] != nil {
			return t.access(t.path(c, 0), 0)
		}
		return 0, 0
	case syscall.SYS_FCHMOD, syscall.SYS_FCHOWN, syscall.SYS_FADVISE64:
		return 0, 0
	}
	return t.ctx.lackCall(c.Trap)
}

func (t *fileTable) openPath(path string, flags int) (int, syscall.Errno) {
	const ignored = syscall.O_CLOEXEC | syscall.O_NONBLOCK | syscall.O_NOFOLLOW | syscall.O_DIRECT | syscall.O_NOATIME
	words, unknown := openFlags(flags &^ ignored)
	if unknown != 0 {
		t.ctx.lack(fmt.Sprintf("the flag %#o to open a file", unknown))
		return 0, syscall.EOPNOTSUPP
	}
	descriptor, err := t.do("open", pathToWire(path), words)
	if err == 0 {
		t.open[descriptor] = &openFile{flags: flags}
		if flags&syscall.O_TRUNC != 0 {
			t.follow(descriptor, 0, t.load)
		}
	}
	return descriptor, err
}

func (t *fileTable) close(descriptor int) (int, syscall.Errno) {
	delete(t.open, descriptor)
	return t.do("close", descriptor)
}

func (t *fileTable) truncate(descriptor, length int) (int, syscall.Errno) {
	_, err := t.do("ftruncate", descriptor, length)
	t.follow(descriptor, err, func(m *mapping) { m.truncate(length) })
	return 0, err
}

// allocate is fallocate(2).
func (t *fileTable) allocate(descriptor, mode, offset, length int) (int, syscall.Errno) {
	const keepSize = 1
	file, end := t.open[descriptor], offset+length
	switch {
	case file == nil:
		return 0, syscall.EBADF
	case offset < 0 || length <= 0:
		return 0, syscall.EINVAL
	case file.flags&syscall.O_ACCMODE == syscall.O_RDONLY:
		return 0, syscall.EBADF
	case mode > keepSize:
		return 0, syscall.ENOTSUP
	case end < 0:
		return 0, syscall.EFBIG
	}
	if _, err := t.do("fallocate", descriptor, offset, end); err != 0 || mode == keepSize {
		return 0, err
	}
	status, err := fileResult[FileStatus](t.ctx, "fstat", descriptor)
	if err != nil || int64(end) <= status.Size {
		return 0, errno(err)
	}
	return t.truncate(descriptor, end)
}

func (t *fileTable) transfer(c call) (int, syscall.Errno) {
	buffer := c.bytes(1)
	if len(buffer) > maxChunk {
		buffer = buffer[:maxChunk]
	}
	values := []any{c.int(0), len(buffer)}
	if c.Trap == syscall.SYS_PREAD64 || c.Trap == syscall.SYS_PWRITE64 {
		values = append(values, c.int(3))
	}
	if c.Trap == syscall.SYS_WRITE || c.Trap == syscall.SYS_PWRITE64 {
		count, err := t.ctx.writeBytes(Descriptor(c.int(0)), buffer, values[2:]...)
		t.follow(c.int(0), errno(err), func(m *mapping) { m.write(buffer[:count], t.placeOfWrite(c, count)) })
		return count, errno(err)
	}
	text, err := fileResult[string](t.ctx, "read", values...)
	count, _ := hex.Decode(buffer, []byte(text))
	return count, errno(err)
}

func (t *fileTable) lock(descriptor, how int) (int, syscall.Errno) {
	if how&syscall.LOCK_UN != 0 {
		return t.do("flock", descriptor)
	}
	kind := "shared"
	if how&syscall.LOCK_EX != 0 {
		kind = "exclusive"
	}
	for {
		if _, err := t.do("flock", descriptor, kind); err != syscall.EAGAIN || how&syscall.LOCK_NB != 0 {
			return 0, err
		}
		time.Sleep(time.Millisecond)
	}
}

// flags reads or sets those of a descriptor. Only O_APPEND would have an effect.
func (t *fileTable) flags(c call) (int, syscall.Errno) {
	file := t.open[c.int(0)]
	if file != nil && c.int(1) == syscall.F_GETFL {
		return file.flags & (syscall.O_ACCMODE | syscall.O_APPEND), 0
	} else if file != nil && c.int(1) == syscall.F_SETFL && (c.int(2)^file.flags)&syscall.O_APPEND != 0 {
		t.ctx.lack("a change of O_APPEND")
		return 0, syscall.EINVAL
	}
	return 0, 0
}

// control has the locks of fcntl(2). Those of a process never conflict, because there is no other.
func (t *fileTable) control(c call) (int, syscall.Errno) {
	file, lock := t.open[c.int(0)], (*syscall.Flock_t)(c.Pointers[2])
	switch c.int(1) {
	case syscall.F_GETLK, syscall.F_SETLK, syscall.F_SETLKW:
	default:
		t.ctx.lack(fmt.Sprint("the command ", c.int(1), " of fcntl"))
		return 0, syscall.EINVAL
	}
	forbidden, isLock := map[int16]int{syscall.F_RDLCK: syscall.O_WRONLY, syscall.F_WRLCK: syscall.O_RDONLY}[lock.Type]
	if file != nil && c.int(1) == syscall.F_GETLK {
		lock.Type = syscall.F_UNLCK
	} else if file == nil || isLock && file.flags&syscall.O_ACCMODE == forbidden {
		return 0, syscall.EBADF
	}
	return 0, 0
}

func (t *fileTable) status(name string, subject any, result *syscall.Stat_t) (int, syscall.Errno) {
	status, err := fileResult[FileStatus](t.ctx, name, subject)
	mode := uint32(syscall.S_IFREG | 0o600)
	if status.Folder {
		mode = syscall.S_IFDIR | 0o755
	}
	*result = t.ctx.attributes(status, mode, t.ctx.machine.UID)
	return 0, errno(err)
}

// attributes is the result of stat(2). A file has no holes, so it takes whole blocks of the disk.
func (c *Context) attributes(status FileStatus, mode, owner uint32) syscall.Stat_t {
	const block, sector = 4096, 512
	date := syscall.Timespec{Sec: c.machine.Date}
	return syscall.Stat_t{
		Ino: uint64(status.Inode), Nlink: uint64(status.Links), Size: status.Size,
		Blksize: block, Blocks: (status.Size + block - 1) / block * (block / sector),
		Mode: mode, Uid: owner, Gid: owner, Atim: date, Mtim: date, Ctim: date,
	}
}

// list writes one entry of a folder, as getdents64(2) describes it. Its type stays unknown.
func (t *fileTable) list(descriptor int, buffer []byte) (int, syscall.Errno) {
	folder := t.open[descriptor]
	if folder == nil {
		return 0, syscall.EBADF
	}
	var err error
	if folder.unlisted == nil {
		folder.unlisted, err = t.ctx.ListDir(below(descriptor, "."))
	}
	if len(folder.unlisted) == 0 {
		return 0, errno(err)
	}
	const lengthAt, nameAt = 16, 19
	entry := append(make([]byte, nameAt), folder.unlisted[0]+"\x00"...)
	entry[0] = 1 // Readers skip the inode 0.
	binary.LittleEndian.PutUint16(entry[lengthAt:], uint16(len(entry)))
	folder.unlisted = folder.unlisted[1:]
	return copy(buffer, entry), 0
}
