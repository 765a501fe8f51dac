package nocturne

import (
	"io"
	"os"
	"syscall"
	"unsafe"
)

// A rawPipe makes system calls without the Go scheduler. Otherwise each wait for Nocturne wakes
// another thread, which costs more than a step.
type rawPipe struct {
	file       *os.File
	descriptor uintptr
}

func newPipe(file *os.File) io.ReadWriter { return rawPipe{file, file.Fd()} }

func (p rawPipe) Read(b []byte) (int, error) {
	if n := p.call(syscall.SYS_READ, b); n > 0 {
		return n, nil
	}
	return p.file.Read(b) // It handles the end, errors and signals.
}

func (p rawPipe) Write(b []byte) (int, error) {
	n := p.call(syscall.SYS_WRITE, b)
	if n == len(b) {
		return n, nil
	}
	more, err := p.file.Write(b[n:])
	return n + more, err
}

// call returns the number of bytes moved, which is 0 after an error.
func (p rawPipe) call(trap uintptr, b []byte) int {
	if len(b) == 0 {
		return 0
	}
	n, _, err := syscall.RawSyscall6(
		realCall|trap, p.descriptor, uintptr(unsafe.Pointer(&b[0])), uintptr(len(b)), 0, 0, 0)
	if err != 0 {
		return 0
	}
	return int(n)
}
