//go:build nocturne

package nocturne

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
)

// tasks pauses single goroutines, as a busy or unlucky scheduler does.
type tasks struct {
	ctx *Context
	// pauses has those that have not ended, oldest first.
	pauses []*taskPause
	// places has those that have run so far.
	places map[[2]uintptr]*place
	// operations counts those of this step, while a goroutine is paused.
	operations int
}

// spinning is the number of operations in one step from which goroutines seem to wait in a loop.
const spinning = 1 << 17

// A place is a lock, a select or another operation at which a goroutine can give way.
type place struct {
	frame    runtime.Frame
	isSelect bool
	// isInternal is true in this adapter and the packages that it calls. No goroutine gives way there.
	isInternal bool
}

func (p place) String() string {
	return fmt.Sprintf("%s (%s:%d)", filepath.Base(p.frame.Function), filepath.Base(p.frame.File), p.frame.Line)
}

// A taskPause stops the goroutine that first comes to the nth different place of one kind.
// The other operations are far more frequent, so they would otherwise hide the selects.
type taskPause struct {
	key uint64
	// task is 1, 3, 5, … for the selects, and 2, 4, 6, … for the other operations.
	task int
	// passed has the places so far. It is nil once a goroutine waits.
	passed map[uintptr]bool
	over   chan struct{}
}

func (t *tasks) pause(key uint64, task int) {
	t.pauses = append(t.pauses, &taskPause{key, task, map[uintptr]bool{}, make(chan struct{})})
	runtime.Sim.InterruptsAlways = true
}

// resume reports whether a goroutine has been waiting. It ignores an unknown pause.
func (t *tasks) resume(key uint64) (hasWaited bool) {
	for index, pause := range t.pauses {
		if pause.key == key {
			close(pause.over)
			hasWaited = pause.passed == nil
			t.pauses = append(t.pauses[:index], t.pauses[index+1:]...)
			break
		}
	}
	runtime.Sim.InterruptsAlways = len(t.pauses) > 0
	return hasWaited
}

// interrupt is runtime.Sim.Interrupt.
func (t *tasks) interrupt(returns [2]uintptr) bool {
	here, isKnown := t.places[returns]
	if !isKnown {
		here = findPlace()
		t.places[returns] = here
	}
	if here.isInternal {
		return false
	}
	var stopping, holding *taskPause
	for _, pause := range t.pauses {
		if pause.passed == nil {
			holding = pause
		} else if (pause.task%2 == 1) == here.isSelect {
			if pause.passed[here.frame.PC] = true; 2*len(pause.passed) >= pause.task && stopping == nil {
				stopping = pause
			}
		}
	}
	if stopping != nil {
		stopping.passed = nil
		t.ctx.do("paused", stopping.task)
		stopping.wait("goroutine", here)
	} else if holding != nil {
		// Time cannot pass while a goroutine spins, and it may be waiting for the paused one.
		if t.operations++; t.operations > spinning {
			holding.wait("spinning goroutine", here)
		}
	}
	return true
}

func (p *taskPause) wait(who string, here *place) {
	fmt.Fprintln(os.Stderr, "paused: a", who, "in", here)
	<-p.over
	fmt.Fprintln(os.Stderr, "resumed: the", who, "in", here)
}

var internalPackages = []string{
	"nocturne.", "runtime.", "sync.", "sync/", "internal/", "reflect.", "encoding/", "os.", "syscall.",
}

// findPlace returns the place that has called Yield. It must take no lock, so it cannot use fmt.
func findPlace() *place {
	callers := make([]uintptr, 2)
	runtime.Callers(4, callers) // It skips itself, findPlace, interrupt and Yield.
	frames := runtime.CallersFrames(callers)
	operation, _ := frames.Next()
	found := &place{isSelect: operation.Function == "runtime.selectgo"}
	found.frame, _ = frames.Next()
	for _, prefix := range internalPackages {
		found.isInternal = found.isInternal || strings.HasPrefix(found.frame.Function, prefix)
	}
	return found
}
