package main

import (
	"os"
	"runtime"
	"strconv"
	"sync"
	"sync/atomic"
	"time"
	"unsafe"
)

// counters has ways to share a number. Each returns functions that read and write it safely.
var counters = map[string]func() (func() int64, func(int64)){
	"lock": func() (func() int64, func(int64)) {
		var lock sync.Mutex
		var count int64
		return func() int64 { lock.Lock(); defer lock.Unlock(); return count },
			func(value int64) { lock.Lock(); count = value; lock.Unlock() }
	},
	"channel": func() (func() int64, func(int64)) {
		box := make(chan int64, 1)
		box <- 0
		return func() int64 { value := <-box; box <- value; return value },
			func(value int64) { <-box; box <- value }
	},
	"atomicType": func() (func() int64, func(int64)) {
		var count atomic.Int64
		return func() int64 { return count.Load() }, func(value int64) { count.Store(value) }
	},
	"atomicFunction": func() (func() int64, func(int64)) {
		var count int64
		return func() int64 { return atomic.LoadInt64(&count) },
			func(value int64) { atomic.StoreInt64(&count, value) }
	},
	"atomicPointer": func() (func() int64, func(int64)) {
		count := unsafe.Pointer(new(int64))
		return func() int64 { return *(*int64)(atomic.LoadPointer(&count)) },
			func(value int64) { atomic.StorePointer(&count, unsafe.Pointer(&value)) }
	},
	"map": func() (func() int64, func(int64)) {
		var counts sync.Map
		counts.Store(0, int64(0))
		return func() int64 { value, _ := counts.Load(0); return value.(int64) },
			func(value int64) { counts.Store(0, value) }
	},
}

// lostUpdate needs a change of goroutine between a read and a write.
func lostUpdate(n node) {
	read, write := counters[os.Args[2]]()
	for i := 0; i < 2; i++ {
		go func() { write(read() + 1) }()
	}
	if time.Sleep(time.Millisecond); read() != 2 {
		n.Emit("bad")
	}
}

// oversleep takes a sleep for a proof that another goroutine has done its work.
func oversleep(n node) {
	read, write := counters[os.Args[2]]()
	go write(1)
	afterSleep(n, func() bool { return read() == 1 })
}

// afterSleep is the end of such a program.
func afterSleep(n node, isDone func() bool) {
	if time.Sleep(20 * time.Millisecond); !isDone() {
		n.Emit("bad")
	}
	n.Emit("good")
}

func lateClose(n node) {
	done := make(chan bool, 1)
	go close(done)
	afterSleep(n, func() bool {
		select {
		case <-done:
			return true
		default:
			return false
		}
	})
}

func lateFile(n node) {
	go func() { os.Mkdir("data", 0o755) }()
	afterSleep(n, func() bool { _, err := os.Stat("data"); return err == nil })
}

func secondVisit(n node) {
	read, write := counters["atomicType"]()
	write(1)
	go write(2)
	afterSleep(n, func() bool { return read() == 2 })
}

func slowRecovery(n node) {
	if n.Now() > time.Microsecond {
		secondVisit(n)
	}
	time.Sleep(20 * time.Millisecond)
}

// heavySpin is correct, but each round of its loop allocates.
func heavySpin(n node) {
	var isDone atomic.Bool
	go func() { isDone.Store(true) }()
	for size := 1 << 20; !isDone.Load(); runtime.Gosched() {
		runtime.KeepAlive(make([]byte, size))
	}
	n.Emit("good")
}

// busyWait ends if the other goroutine is only late. Its loop has no place at which it could wait.
func busyWait(n node) {
	var isDone bool
	var lock sync.Mutex
	read := func() bool { runtime.KeepAlive(make([]byte, must(strconv.Atoi(os.Args[2])))); return isDone }
	time.AfterFunc(5*time.Millisecond, func() { lock.Lock(); isDone = true })
	time.Sleep(10 * time.Millisecond)
	for time.Sleep(10 * time.Millisecond); !read(); {
	}
	n.Emit("good")
}

// earlyTimer assumes that a timer cannot fire before the next statement.
func earlyTimer(n node) {
	var isReady atomic.Bool
	time.AfterFunc(must(time.ParseDuration(os.Args[2])), func() {
		if !isReady.Load() {
			n.Emit("bad")
		}
	})
	isReady.Store(true)
}

// spinLock is correct: each goroutine spins only until the other one goes on.
func spinLock(n node) {
	var outer, inner sync.Mutex
	var done sync.WaitGroup
	time.Sleep(10 * time.Millisecond)
	for i := 0; i < 2; i++ {
		done.Add(1)
		go func() {
			for !outer.TryLock() {
			}
			inner.Lock()
			inner.Unlock()
			outer.Unlock()
			done.Done()
		}()
	}
	done.Wait()
	n.Emit("good")
}

// busyLock assumes that nobody else holds the lock.
func busyLock(n node) {
	var lock sync.Mutex
	for i := 0; i < 2; i++ {
		go func() {
			if !lock.TryLock() {
				n.Emit("bad")
				return
			}
			lock.Unlock()
		}()
	}
}

// lostWakeUp signals without the lock, so the signal can come between the test and the wait.
func lostWakeUp(n node) {
	var isReady, isDone atomic.Bool
	ready := sync.NewCond(&sync.Mutex{})
	go func() {
		for ready.L.Lock(); !isReady.Load(); {
			ready.Wait()
		}
		isDone.Store(true)
	}()
	go func() { isReady.Store(true); ready.Broadcast() }()
	if time.Sleep(time.Millisecond); !isDone.Load() {
		n.Emit("bad")
	}
}
