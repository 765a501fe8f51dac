// Tiny programs whose verdicts are known. The first argument chooses one.
package main

import (
	"bytes"
	secure "crypto/rand"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"io"
	"math/big"
	"math/rand"
	"net"
	"nocturne"
	"os"
	"runtime"
	"sync"
	"syscall"
	"time"
)

type node = *nocturne.Program

var programs = map[string]func(node){
	"chance":     chance,
	"echo":       func(n node) { echo(n, io.ReadFull) },
	"shortRead":  func(n node) { echo(n, io.Reader.Read) },
	"datagrams":  datagrams,
	"spinLock":   spinLock,
	"busyLock":   busyLock,
	"lostWakeUp": lostWakeUp,
	"finalizer": func(n node) {
		runtime.SetFinalizer(new([64]byte), func(*[64]byte) { n.Emit("good") })
		runtime.GC()
	},
	"lostUpdate":   lostUpdate,
	"oversleep":    oversleep,
	"lateClose":    lateClose,
	"lateFile":     lateFile,
	"secondVisit":  secondVisit,
	"slowRecovery": slowRecovery,
	"heavySpin":    heavySpin,
	"busyWait":     busyWait,
	"dice":         dice,
	"earlyTimer":   earlyTimer,
	"lease":        func(n node) { lease(n, false) },
	"lockedLease":  func(n node) { lease(n, true) },
	"files":        func(n node) { files(n, true) },
	"filesNoSync":  func(n node) { files(n, false) },
	"unknown":      func(n node) { register(n, nocturne.Unknown) },
	"failed":       func(n node) { register(n, nocturne.Failed) },
	"panic":        func(node) { go func() { map[int]int(nil)[0]++ }() },
	"failures":     func(n node) { fail(n.Context) },
	"exit":         func(node) { os.Exit(3) },
	"clock":        func(n node) { n.Emit("saw", time.Now().Nanosecond()) },
	"busy":         spin,
	"write":        func(node) { os.WriteFile("escaped", nil, 0o644) },
	"null": func(n node) {
		must(0, os.WriteFile(os.DevNull, []byte("lost"), 0))
		if len(must(os.ReadFile(os.DevNull))) == 0 {
			n.Emit("good")
		}
	},
	"mmap": func(node) { syscall.Mmap(-1, 0, 1, 0, syscall.MAP_FIXED) },
}

func main() {
	name := os.Args[1]
	system := nocturne.System{
		Name: "probe", FaultModel: "crash", Run: programs[name],
		Files: name == "files" || name == "filesNoSync" || name == "lateFile",
		Facts: []nocturne.Fact{{Name: "good"}, {Name: "bad"}, {Name: "saw", Fields: []string{"value"}}},
	}
	if name == "unknown" || name == "failed" {
		system.Clients = &nocturne.Clients{Model: "register", Once: true}
	}
	if name == "failingSteps" {
		system.New = func(*nocturne.Context) nocturne.Node { return failingNode{} }
	}
	nocturne.Main(system)
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func spin(node) {
	for {
	}
}

// chance hashes every source of chance in Go, and makes enough garbage for some collections.
func chance(n node) {
	var lock sync.Mutex
	hash, left, right := fnv.New32(), make(chan int, 1), make(chan int, 1)
	see := func(values ...any) {
		lock.Lock()
		defer lock.Unlock()
		fmt.Fprint(hash, values...)
	}
	see(os.Getpid(), os.Environ(), runtime.NumCPU(), must(os.Getwd()), must(os.Hostname()))
	for worker := 0; worker < 4; worker++ {
		go func(worker int) {
			for range time.Tick(50 * time.Millisecond) {
				blocks := map[*[1 << 16]byte]int{}
				for i := 0; i < 20; i++ {
					blocks[new([1 << 16]byte)] = i
				}
				for block, i := range blocks {
					see(worker, i, time.Now().String(), rand.Int())
					runtime.SetFinalizer(block, func(any) { see("freed") })
				}
				see(must(io.ReadAll(io.LimitReader(secure.Reader, 4))))
				select {
				case left <- worker:
				case right <- worker:
				case other := <-left:
					see(other)
				case other := <-right:
					see(-other)
				}
				n.Emit("saw", int(hash.Sum32()))
			}
		}(worker)
	}
}

// dice shows the random numbers and the order of two goroutines.
func dice(n node) {
	for i := 0; i < 2; i++ {
		go func(i int) {
			for range time.Tick(50 * time.Millisecond) {
				n.Emit("saw", 2*int(must(secure.Int(secure.Reader, big.NewInt(1000))).Int64())+i)
			}
		}(i)
	}
}

// echo sends bytes to the next replica on two streams. They must come back unchanged, or not at all.
func echo(n node, read func(io.Reader, []byte) (int, error)) {
	listener := must(net.Listen("tcp", ":7"))
	for i := 0; i < 2; i++ {
		go func() {
			for !askForEcho(n, read) {
				time.Sleep(100 * time.Millisecond)
			}
			n.Emit("good")
		}()
	}
	for {
		stream := must(listener.Accept())
		go func() {
			io.Copy(stream, stream)
			stream.Close()
		}()
	}
}

func askForEcho(n node, read func(io.Reader, []byte) (int, error)) bool {
	stream, err := net.DialTimeout("tcp", nocturne.Address((n.Me+1)%n.N, 7), time.Second)
	if err != nil {
		return false
	}
	defer stream.Close()
	stream.SetDeadline(time.Now().Add(2 * time.Second))
	sent, back := make([]byte, 60), make([]byte, 20)
	for round := 0; round < 3; round++ {
		secure.Read(sent)
		for at := 0; at < len(sent); at += len(back) {
			stream.Write(sent[at:][:len(back)])
		}
		for at := 0; at < len(sent); at += len(back) {
			if _, err := read(stream, back); err != nil {
				return false
			} else if !bytes.HasPrefix(sent[at:], back) {
				n.Emit("bad")
			}
		}
	}
	stream.(*net.TCPConn).CloseWrite()
	rest, err := io.ReadAll(stream)
	if len(rest) > 0 {
		n.Emit("bad")
	}
	return err == nil
}

func datagrams(n node) {
	socket, buffer := must(net.ListenPacket("udp", ":7")), make([]byte, 9)
	other := nocturne.Address(1-n.Me, 7)
	socket.WriteTo([]byte("hi"), must(net.ResolveUDPAddr("udp", other)))
	if count, from, _ := socket.ReadFrom(buffer); string(buffer[:count]) == "hi" && from.String() == other {
		n.Emit("good")
	}
}

// lease has a worker that may act only while a lease is valid. The lease ends and returns in turn.
//
// The worker tests it half a period before each change, so only a long pause of that one goroutine
// shows the gap between the test and the action.
func lease(n node, testsAgain bool) {
	var lock sync.Mutex
	isValid := true
	go func() {
		for range time.Tick(100 * time.Millisecond) {
			lock.Lock()
			isValid = !isValid
			lock.Unlock()
			n.Emit("good")
		}
	}()
	for time.Sleep(50 * time.Millisecond); ; time.Sleep(100 * time.Millisecond) {
		lock.Lock()
		mayAct := isValid
		lock.Unlock()
		lock.Lock()
		if testsAgain {
			mayAct = isValid
		}
		if mayAct && !isValid {
			n.Emit("bad")
		}
		lock.Unlock()
	}
}

// files replaces a file by renaming. A timer must fire while that waits for the disk.
func files(n node, syncs bool) {
	if old, err := os.ReadFile("data/state"); err == nil && string(old) != "whole" {
		n.Emit("bad")
	}
	timer := time.AfterFunc(time.Microsecond, func() {})
	must(0, os.RemoveAll("data/new"))
	must(0, os.MkdirAll("data/new", 0o755))
	file := must(os.CreateTemp("data/new", ""))
	if file.WriteString("whole"); syncs {
		must(0, file.Sync())
	}
	must(0, os.Rename(file.Name(), "data/state"))
	if names := must(os.ReadDir("data")); len(names) == 2 && names[0].IsDir() && !timer.Stop() {
		n.Emit("good")
	}
}

// register lives on replica 0. It reports an error for some of the writes that it has applied.
func register(n node, outcome nocturne.Outcome) {
	var value any
	for {
		request := n.Next().(nocturne.Request)
		var operation struct{ Value any }
		json.Unmarshal(request.Operation, &operation)
		if n.Me != 0 {
			n.Fail(request.Client, request.Number, nocturne.Failed)
		} else if operation.Value == nil {
			n.Reply(request.Client, request.Number, value)
		} else if value = operation.Value; n.Choose(2) == 0 {
			n.Fail(request.Client, request.Number, outcome)
		} else {
			n.Reply(request.Client, request.Number, nil)
		}
	}
}
