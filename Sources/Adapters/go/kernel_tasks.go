//go:build nocturne

package nocturne

import (
	"fmt"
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
	// visits counts those of each place in this step, while a goroutine is paused.
	visits map[*place]int
}

// A place is a lock, a select or another operation at which a goroutine can give way.
type place struct {
	frame    runtime.Frame
	isSelect bool
	// spinLimit is the number of visits in one step from which a goroutine seems to spin here.
	spinLimit int
	// isInternal is true in this adapter and the packages that it calls. No goroutine gives way there.
	isInternal bool
}

func (p place) String() string {
	return fmt.Sprintf("%s (%s:%d)", filepath.Base(p.frame.Function), filepath.Base(p.frame.File), p.frame.Line)
}

// A taskPause stops the goroutine that comes to the nth operation of one kind. A select counts
// once, and another place four times: a loop would otherwise hide all later places.
type taskPause struct {
	key uint64
	// task is 1, 3, 5, … for the selects, and 2, 4, 6, … for the other operations.
	task int
	// passed counts the visits of each place so far. It is nil once a goroutine waits.
	passed map[uintptr]int
	count  int
	over   chan struct{}
}

// isReachedAt counts a visit, and reports whether the goroutine must wait.
func (p *taskPause) isReachedAt(here *place) bool {
	if (p.task%2 == 1) != here.isSelect {
		return false
	}
	if visits := p.passed[here.frame.PC]; visits == 0 || visits < 4 && !here.isSelect {
		p.passed[here.frame.PC]++
		p.count++
	}
	return 2*p.count >= p.task
}

func (t *tasks) pause(key uint64, task int) {
	t.pauses = append(t.pauses, &taskPause{key, task, map[uintptr]int{}, 0, make(chan struct{})})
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
		} else if pause.isReachedAt(here) && stopping == nil {
			stopping = pause
		}
	}
	if stopping != nil {
		stopping.passed = nil
		t.ctx.do("paused", stopping.task)
		stopping.wait("goroutine", here)
	} else if holding != nil {
		// Time cannot pass while a goroutine spins, and it may be waiting for the paused one.
		if t.visits[here]++; t.visits[here] > here.spinLimit {
			t.ctx.do("spinning", here.String())
			holding.wait("spinning goroutine", here)
		}
	}
	return true
}

// wait uses println, because the program may have redirected os.Stderr.
func (p *taskPause) wait(who string, here *place) {
	println("paused: a", who, "in", here.String())
	<-p.over
	println("resumed: the", who, "in", here.String())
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
	found := &place{isSelect: operation.Function == "runtime.selectgo", spinLimit: 256}
	if operation.Function == "runtime.Gosched" {
		found.spinLimit = 16
	}
	if found.frame, _ = frames.Next(); found.frame.Function == "runtime.goexit" {
		found.frame = operation // It is the whole goroutine, as in "go close(done)".
		return found
	}
	for _, prefix := range internalPackages {
		found.isInternal = found.isInternal || strings.HasPrefix(found.frame.Function, prefix)
	}
	return found
}
