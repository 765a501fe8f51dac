//go:build !nocturne

package nocturne

import (
	"crypto/sha256"
	"fmt"
	"os"
)

// A plain "go build" has the real runtime. It can host step functions, and refuses a program.

const hasOverlay, realCall = false, 0

func simulateRuntime(*Context, uint64, *line) {}
func chargeClockLoops(*Context)               {}
func isStartedByNocturne() bool               { return true }
func unseal()                                 {}
func leaveShell()                             {}
func watchProcess(*server)                    {}
func hasReadTime() bool                       { return false }

// declare ends the process if Nocturne only asks for a hash of this program.
func declare() {
	if os.Getenv("NOCTURNE_IDENTIFY") != "" {
		path, _ := os.Executable()
		code, _ := os.ReadFile(path)
		fmt.Printf("%x\n", sha256.Sum256(code))
		os.Exit(0)
	}
}

type kernel struct{}

func (kernel) start(*Context)          {}
func (kernel) take(*line) bool         { return false }
func (kernel) changePauses(*line) bool { return false }
func (kernel) wakeSoon()               {}
func (kernel) runUntilIdle()           {}
