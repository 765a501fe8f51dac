//go:build !linux

package nocturne

import (
	"io"
	"os"
)

func newPipe(file *os.File) io.ReadWriter { return file }
