//go:build nocturne

// Probe is the self-test of a changed runtime. It takes the adapter's place in a node's process.
// Its report is a failure, or "passed" and a line for each thing that the seed must decide.
package main

import (
	secure "crypto/rand"
	"crypto/subtle"
	"fmt"
	"hash/maphash"
	"math/bits"
	"math/rand"
	"net"
	"os"
	"runtime"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

// date is that of the machine; see runProbe.
const date = 1893456000

func main() {
	runtime.Sim.Watch(func(cause any, _ []uintptr) []byte { return []byte(fmt.Sprint(cause)) })
	checkMachine()
	checkTimers()
	checkWaiting()
	checkInterrupts()
	checkIntrinsics()
	// This also tests that a panic reaches the adapter.
	panic("passed\n" + drawChances())
}

func demand(holds bool, failure string) {
	if !holds {
		panic(failure)
	}
}

func checkMachine() {
	demand(time.Now().Unix() == date, "a program sees the real clock")
	demand(len(os.Environ()) == 0, "a program sees the real variables")
	demand(os.Getpid() == 1000 && os.Getuid() == 1000, "a program sees the real process")
	demand(runtime.NumCPU() == 1 && runtime.GOMAXPROCS(0) == 1, "a program sees the real processors")
	traps := map[uintptr]bool{}
	syscall.SimKernel = func(call syscall.SimCall) (int, syscall.Errno) {
		traps[call.Trap] = true
		return 0, syscall.EPERM
	}
	_, openError := os.Open("/")
	_, statError := os.Stat("/")
	demand(openError != nil && statError != nil, "a program reaches the real files")
	demand(traps[syscall.SYS_OPENAT] && traps[syscall.SYS_NEWFSTATAT], "package os makes unknown system calls")
	_, err := net.Listen("tcp4", "127.0.0.1:0")
	demand(err != nil && traps[syscall.SYS_SOCKET], "a program reaches the real network")
}

func checkTimers() {
	var rings []time.Duration
	start, monotonic := time.Now(), runtime.Sim.Monotonic
	ring := func() { rings = append(rings, time.Since(start)) }
	shortened, stopped := time.AfterFunc(3*time.Hour, ring), time.AfterFunc(time.Minute, ring)
	go func() { time.Sleep(time.Hour); ring() }()
	go func() { <-time.After(2 * time.Hour); ring() }()
	runtime.Sim.RunUntilIdle()
	shortened.Reset(time.Second)
	stopped.Stop()
	// The runtime may also wake for a timer that has changed.
	for turn := 0; turn < 10; turn++ {
		if next := runtime.Sim.RunUntilIdle(); next != 0 {
			runtime.Sim.SetClocks(date, 0, uint64(next-monotonic)/1000, 0)
		}
	}
	demand(fmt.Sprint(rings) == "[1s 1h0m0s 2h0m0s]", fmt.Sprint("timers of 1s, 1h and 2h fire after ", rings))
}

func checkWaiting() {
	hasByte, count := false, 0
	syscall.SimKernel = func(call syscall.SimCall) (int, syscall.Errno) {
		if call.Trap == syscall.SYS_FCNTL {
			return syscall.O_NONBLOCK, 0
		} else if call.Trap == syscall.SYS_READ && hasByte {
			return 1, 0
		}
		return 0, syscall.EAGAIN
	}
	go func() { count, _ = os.NewFile(runtime.SimFirstSocket, "socket").Read(make([]byte, 1)) }()
	runtime.Sim.RunUntilIdle()
	hasByte = true
	runtime.Sim.Wake(runtime.SimFirstSocket)
	runtime.Sim.RunUntilIdle()
	demand(count == 1, "a socket does not wake its reader")
}

func checkInterrupts() {
	var (
		calls, number int64
		lock          sync.Mutex
		table         sync.Map
		typed         atomic.Int32
	)
	runtime.Sim.InterruptsAlways = true
	runtime.Sim.Interrupt = func([2]uintptr) bool { calls++; return false }
	for name, operation := range map[string]func(){
		"a lock":             lock.Lock,
		"a channel":          func() { make(chan int, 1) <- 1 },
		"a sync.Map":         func() { table.Load(1) },
		"an atomic type":     func() { typed.Add(1) },
		"an atomic function": func() { atomic.AddInt64(&number, 1) },
	} {
		calls = 0
		operation()
		demand(calls > 0, "a goroutine cannot give way at "+name)
	}
	runtime.Sim.Interrupt = func([2]uintptr) bool { return true }
}

// checkIntrinsics uses functions that the compiler replaces, except in a build for Nocturne.
func checkIntrinsics() {
	text := []byte(os.Args[0])
	demand(subtle.ConstantTimeCompare(text, text) == 1, "crypto/subtle gives a wrong result")
	demand(subtle.ConstantTimeSelect(1, len(text), 0) == len(text), "crypto/subtle gives a wrong result")
	demand(bits.OnesCount(1<<len(text)) == 1, "math/bits gives a wrong result")
}

// garbage makes the collector run between the rounds.
var garbage []byte

func drawChances() string {
	var schedule, choices, keys []int
	var lock sync.Mutex
	ready := make(chan int)
	close(ready)
	for round := 0; round < 3; round++ {
		table := map[int]bool{}
		for worker := 0; worker < 32; worker++ {
			table[worker] = true
			go func(worker int) {
				garbage = make([]byte, 1<<20)
				lock.Lock()
				defer lock.Unlock()
				schedule = append(schedule, worker)
			}(worker)
			select {
			case <-ready:
				choices = append(choices, 0)
			case <-ready:
				choices = append(choices, 1)
			}
		}
		for key := range table {
			keys = append(keys, key)
		}
		runtime.GC()
		runtime.Sim.RunUntilIdle()
	}
	demand(len(schedule) == len(keys), "a step ends before all goroutines wait")
	first, second := rand.Int(), rand.Int()
	demand(first != second, "math/rand gives a constant")
	var secret [16]byte
	_, _ = secure.Read(secret[:])
	return fmt.Sprintf("the order of goroutines: %v\nthe choices of select: %v\nthe order of maps: %v\n"+
		"random numbers: %v %x\nhash/maphash: %v\n",
		schedule, choices, keys, first, secret, maphash.String(maphash.MakeSeed(), "text"))
}
