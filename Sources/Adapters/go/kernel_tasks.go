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
	// places has the locks and selects that have run so far.
	places map[uintptr]place
}

// A place is a lock or a select in the source text.
type place struct {
	name string
	// isInternal is true in the packages that this adapter calls. No goroutine gives way there.
	isInternal bool
}

// A taskPause stops the goroutine that first comes to the nth different place.
type taskPause struct {
	key uint64
	nth int
	// passed has the places so far. It is nil once a goroutine waits.
	passed map[uintptr]bool
	over   chan struct{}
}

func (t *tasks) pause(key uint64, nth int) {
	t.pauses = append(t.pauses, &taskPause{key, nth, map[uintptr]bool{}, make(chan struct{})})
	runtime.Sim.InterruptsAlways = true
}

// resume ignores a pause that began before this process.
func (t *tasks) resume(key uint64) {
	for index, pause := range t.pauses {
		if pause.key == key {
			close(pause.over)
			t.pauses = append(t.pauses[:index], t.pauses[index+1:]...)
			break
		}
	}
	runtime.Sim.InterruptsAlways = len(t.pauses) > 0
}

// interrupt is runtime.Sim.Interrupt.
func (t *tasks) interrupt() bool {
	var callers [1]uintptr
	// Callers, interrupt, Yield, and the lock or the select. The runtime hides the method's wrapper.
	runtime.Callers(4, callers[:])
	here := t.find(callers[0])
	if here.isInternal {
		return false
	}
	var stopping *taskPause
	for _, pause := range t.pauses {
		if pause.passed != nil {
			if pause.passed[callers[0]] = true; len(pause.passed) >= pause.nth && stopping == nil {
				stopping = pause
			}
		}
	}
	if stopping != nil {
		stopping.passed = nil
		t.ctx.do("paused", stopping.key)
		fmt.Fprintln(os.Stderr, "paused: a goroutine in", here.name)
		<-stopping.over
		fmt.Fprintln(os.Stderr, "resumed: the goroutine in", here.name)
	}
	return true
}

func (t *tasks) find(address uintptr) place {
	found, isKnown := t.places[address]
	if isKnown {
		return found
	}
	frame, _ := runtime.CallersFrames([]uintptr{address}).Next()
	found.name = fmt.Sprintf("%s (%s:%d)", filepath.Base(frame.Function), filepath.Base(frame.File), frame.Line)
	for _, prefix := range []string{"sync.", "internal/", "reflect.", "encoding/", "runtime."} {
		found.isInternal = found.isInternal || strings.HasPrefix(frame.Function, prefix)
	}
	t.places[address] = found
	return found
}
