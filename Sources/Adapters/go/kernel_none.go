//go:build !nocturne

package nocturne

import "os"

// A plain "go build" has the real runtime. It can host step functions, and refuses a program.

const hasOverlay, realCall = false, 0

func simulateRuntime(*Context, uint64, *line) {}
func chargeClockLoops(*Context)               {}
func isStartedByNocturne() bool               { return true }
func unseal()                                 {}
func watchProcess(*server)                    {}
func hasReadTime() bool                       { return false }

func openExecutable() *os.File {
	path, _ := os.Executable()
	file, _ := os.Open(path)
	return file
}

type kernel struct{}

func (kernel) start(*Context)          {}
func (kernel) take(*line) bool         { return false }
func (kernel) changePauses(*line) bool { return false }
func (kernel) wakeSoon()               {}
func (kernel) runUntilIdle()           {}
