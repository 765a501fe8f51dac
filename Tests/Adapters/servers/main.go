// A register in a file, served over TCP. It knows nothing of Nocturne.
package main

import (
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	if os.Args[1] == "mappings" {
		printMappings()
		return
	}
	settings := must(os.ReadFile(os.Args[1]))
	log.Println("given", os.Args, os.Environ(), must(os.Hostname()), must(net.InterfaceAddrs()))
	must(0, os.MkdirAll("data/empty", 0o755))
	file := must(os.OpenFile("data/value", os.O_RDWR|os.O_CREATE, 0o644))
	must(0, syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB))
	must(0, file.Sync())
	go serve(must(net.Listen("tcp", string(settings))), file)
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM)
	log.Println("stopping, because it is", <-stop)
}

// serve stores what a connection sends, if anything, and answers with the value.
func serve(listener net.Listener, file *os.File) {
	log.Printf("listening on port %d.", listener.Addr().(*net.TCPAddr).Port)
	for {
		stream := must(listener.Accept())
		if value, _ := io.ReadAll(stream); len(value) > 0 {
			must(file.WriteAt(fmt.Appendf(nil, "%9s", value), 0))
			if os.Getenv("SYNC") == "yes" {
				must(0, file.Sync())
			}
		}
		fmt.Fprintf(stream, "%s\n", must(os.ReadFile(file.Name())))
		stream.Close()
	}
}

// printMappings shows a mapped file after each kind of change.
func printMappings() {
	debug.SetPanicOnFault(true)
	file := must(os.Create("mapped"))
	file.WriteString("first")
	view := must(syscall.Mmap(int(file.Fd()), 0, 1<<30, syscall.PROT_READ, syscall.MAP_SHARED))
	for _, change := range []func(){
		func() {},
		func() { file.WriteString("next") },
		func() { file.WriteAt([]byte("at"), 1) },
		func() { file.Truncate(3) },
		func() { must(os.OpenFile("mapped", os.O_WRONLY|os.O_APPEND, 0)).WriteString("end") },
		func() { view[0] = 1 },
		func() { os.Truncate("mapped", 0) },
		func() { syscall.Fallocate(int(file.Fd()), 0, 0, 9) },
		func() { file.Close(); os.WriteFile("mapped", []byte("longer"), 0o644) },
		func() { os.WriteFile("mapped", []byte("new"), 0o644) },
		func() { os.Remove("mapped"); os.WriteFile("mapped", []byte("other"), 0o644) },
	} {
		func() {
			defer func() { fmt.Println("view has a fault:", recover() != nil) }()
			change()
			fmt.Printf("view %q\n", string(view[:12]))
		}()
	}
	must(0, syscall.Munmap(view))
}
