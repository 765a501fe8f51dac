package nocturne

import (
	"encoding/hex"
	"fmt"
	"io"
	"io/fs"
	"os"
	"syscall"
)

// A Descriptor is an open file or folder. A node can keep it between steps.
type Descriptor int

// A File is a Descriptor during one step. Its methods are those of os.File.
type File struct {
	Descriptor Descriptor
	ctx        *Context
}

// A FileStatus is the result of Stat.
type FileStatus struct {
	Inode, Size, Links int64
	Folder             bool
}

// maxChunk is the most bytes of one read or write on the wire.
const maxChunk = 1 << 20

var errorNumbers = map[string]syscall.Errno{
	"ENOENT": syscall.ENOENT, "EEXIST": syscall.EEXIST, "ENOTDIR": syscall.ENOTDIR,
	"EISDIR": syscall.EISDIR, "ENOTEMPTY": syscall.ENOTEMPTY, "ENAMETOOLONG": syscall.ENAMETOOLONG,
	"EBADF": syscall.EBADF, "EINVAL": syscall.EINVAL, "EBUSY": syscall.EBUSY,
	"EPERM": syscall.EPERM, "EFBIG": syscall.EFBIG, "EAGAIN": syscall.EAGAIN, "EIO": syscall.EIO,
	"EINPROGRESS": syscall.EINPROGRESS, "EALREADY": syscall.EALREADY, "EISCONN": syscall.EISCONN,
	"ENOTCONN": syscall.ENOTCONN, "ECONNREFUSED": syscall.ECONNREFUSED, "ECONNRESET": syscall.ECONNRESET,
	"ETIMEDOUT": syscall.ETIMEDOUT, "EPIPE": syscall.EPIPE, "EADDRINUSE": syscall.EADDRINUSE,
	"EADDRNOTAVAIL": syscall.EADDRNOTAVAIL, "EDESTADDRREQ": syscall.EDESTADDRREQ, "EMSGSIZE": syscall.EMSGSIZE,
	"EOPNOTSUPP": syscall.EOPNOTSUPP, "ENETUNREACH": syscall.ENETUNREACH, "ENOSPC": syscall.ENOSPC,
	"EXDEV": syscall.EXDEV,
}

// OpenFile is os.OpenFile on the node's files. The System must set Files.
func (c *Context) OpenFile(path string, flag int) (File, error) {
	words, unknown := openFlags(flag)
	if unknown != 0 {
		panic(fmt.Sprintf("the files have no flag %#o", unknown))
	}
	descriptor, err := fileResult[Descriptor](c, "open", pathToWire(path), words)
	return c.File(descriptor), err
}

// openFlags returns the names of the flags on the wire, and the flags that have none.
func openFlags(flag int) (words []string, unknown int) {
	if flag&os.O_WRONLY == 0 {
		words = []string{"read"}
	}
	names := []string{"write", "write", "create", "exclusive", "truncate", "append", "sync", "folder"}
	bits := []int{
		os.O_WRONLY, os.O_RDWR, os.O_CREATE, os.O_EXCL, os.O_TRUNC, os.O_APPEND, os.O_SYNC,
		syscall.O_DIRECTORY,
	}
	for i, bit := range bits {
		if flag&bit != 0 {
			words, flag = append(words, names[i]), flag&^bit
		}
	}
	return words, flag
}

// File returns a file that an earlier step has opened.
func (c *Context) File(d Descriptor) File { return File{d, c} }

// Stat returns the kind and the size of a file or a folder.
func (c *Context) Stat(path string) (FileStatus, error) {
	return fileResult[FileStatus](c, "stat", pathToWire(path))
}

// ListDir returns a folder's names, in an order that the seed decides.
func (c *Context) ListDir(path string) ([]string, error) {
	names, err := fileResult[[]string](c, "listdir", pathToWire(path))
	for i, name := range names {
		names[i] = pathFromWire(name)
	}
	return names, err
}

// Mkdir makes a folder.
func (c *Context) Mkdir(path string) error { return c.fileCall("mkdir", pathToWire(path)) }

// Rmdir removes an empty folder.
func (c *Context) Rmdir(path string) error { return c.fileCall("rmdir", pathToWire(path)) }

// Unlink removes a file's name.
func (c *Context) Unlink(path string) error { return c.fileCall("unlink", pathToWire(path)) }

// Rename replaces a name atomically. To make that durable, open the folder and sync it.
func (c *Context) Rename(old, new string) error {
	return c.fileCall("rename", pathToWire(old), pathToWire(new))
}

// Read implements io.Reader.
func (f File) Read(b []byte) (int, error) {
	text, err := fileResult[string](f.ctx, "read", f.Descriptor, len(b))
	if err != nil {
		return 0, err
	} else if text == "" && len(b) > 0 {
		return 0, io.EOF
	}
	return hex.Decode(b, []byte(text))
}

// Write implements io.Writer.
func (f File) Write(b []byte) (n int, err error) {
	for n < len(b) {
		part := b[n:]
		if len(part) > maxChunk {
			part = part[:maxChunk]
		}
		count, err := f.ctx.writeBytes(f.Descriptor, part)
		if n += count; err != nil {
			return n, err
		}
	}
	return n, nil
}

// writeBytes returns the number of bytes that the disk has taken. It takes an optional offset.
func (c *Context) writeBytes(descriptor Descriptor, bytes []byte, offset ...any) (int, error) {
	values := append([]any{descriptor, hex.EncodeToString(bytes)}, offset...)
	count, err := fileResult[int](c, "write", values...)
	if err == nil && count == 0 {
		count = len(bytes)
	}
	return count, err
}

// Seek implements io.Seeker.
func (f File) Seek(offset int64, whence int) (int64, error) {
	origin := []string{"start", "current", "end"}[whence]
	return fileResult[int64](f.ctx, "lseek", f.Descriptor, offset, origin)
}

// Truncate sets the file's length.
func (f File) Truncate(size int64) error { return f.ctx.fileCall("ftruncate", f.Descriptor, size) }

// Sync makes a file's content or a folder's names durable.
func (f File) Sync() error { return f.ctx.fileCall("fsync", f.Descriptor) }

// Close frees the descriptor. It does not sync.
func (f File) Close() error { return f.ctx.fileCall("close", f.Descriptor) }

func (c *Context) fileCall(name string, values ...any) error {
	_, err := fileResult[JSON](c, name, values...)
	return err
}

func fileResult[T any](c *Context, name string, values ...any) (result T, err error) {
	s := c.server
	question := fmt.Appendf(nil, `{"seq":%d,"after":%d,"file":`, s.seq, s.effectCount)
	answer := parseLine(s.ask(append(appendList(question, name, values...), '}')))
	c.ticket += answer.Tickets
	if answer.Waits {
		s.program.awaitWrite(answer.Until)
	}
	if answer.Error != "" {
		failure := &fs.PathError{Op: name, Err: errorNumbers[answer.Error]}
		if len(values) > 0 {
			failure.Path = pathFromWire(fmt.Sprint(values[0]))
		}
		return result, failure
	}
	return decode[T](answer.Result), nil
}
