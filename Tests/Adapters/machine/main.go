// A server that knows nothing of Nocturne. Its argument names the part to run.
package main

import (
	"crypto/rand"
	"fmt"
	"log"
	"net"
	"os"
	"os/exec"
	"os/user"
	"runtime"
	"strconv"
	"syscall"
	"time"
	"unsafe"
)

func callWithoutError(trap, argument uintptr) uintptr
func readClock(result *syscall.Timeval) (err syscall.Errno)
func rawCall(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr, err syscall.Errno)

func init() {
	if _, isPlain := os.LookupEnv("PLAIN"); !isPlain {
		fmt.Println("init:", os.WriteFile("real", nil, 0o644))
		go os.WriteFile("real", nil, 0o644)
	}
}

// A package's initialisation comes before the node's start.
var (
	host, _ = os.Hostname()
	early   = fmt.Sprint(os.Getuid(), os.Getpid(), time.Now().Year(), os.Getenv("HOME"), " ", host)
)

func show(name string) func(...any) {
	return func(values ...any) { fmt.Println(append([]any{"=", name}, values...)...) }
}

// ask prints all that the standard library knows of the machine.
func ask() {
	show("early")(early)
	show("now")(time.Now().Truncate(time.Second), time.Local)
	show("process")(os.Getpid(), os.Getppid(), syscall.Gettid(), syscall.Getpgrp(), syscall.Umask(0o22))
	show("ids")(os.Getuid(), os.Geteuid(), os.Getgid(), os.Getegid(), callWithoutError(syscall.SYS_GETUID, 0))
	show("groups")(os.Getgroups())
	show("user")(user.Current())
	show("group")(user.LookupGroupId(fmt.Sprint(os.Getgid())))
	show("home")(os.UserHomeDir())
	show("cache")(os.UserCacheDir())
	show("folder")(os.Getwd())
	show("program")(os.Executable())
	show("start")(os.Args, os.Environ(), os.TempDir())
	show("host")(os.Hostname())
	show("cores")(runtime.NumCPU(), runtime.GOMAXPROCS(0))
	show("interfaces")(net.Interfaces())
	show("addresses")(net.InterfaceAddrs())
	show("zone")(time.LoadLocation("Asia/Tokyo"))
	for _, path := range []string{"/etc/passwd", "/etc/localtime", "/proc/self/status", "/sys/devices/system/cpu/online"} {
		text, err := os.ReadFile(path)
		show(path)(len(text), err)
	}
	file, _ := os.Stat(".")
	show("file")(file.ModTime(), file.Sys().(*syscall.Stat_t).Uid)
	var (
		clock  syscall.Timeval
		name   syscall.Utsname
		memory syscall.Sysinfo_t
		usage  syscall.Rusage
		disk   syscall.Statfs_t
		limit  syscall.Rlimit
		cores  [16]uint64
		random [8]byte
	)
	rand.Read(random[:])
	rawCall(syscall.SYS_PRLIMIT64, 0, syscall.RLIMIT_NOFILE, 0, uintptr(unsafe.Pointer(&limit)), 0, 0)
	rawCall(syscall.SYS_SCHED_GETAFFINITY, 0, 128, uintptr(unsafe.Pointer(&cores)), 0, 0, 0)
	show("errors")(syscall.Gettimeofday(&clock), syscall.Uname(&name), syscall.Sysinfo(&memory),
		syscall.Getrusage(0, &usage), syscall.Statfs(".", &disk))
	show("clock")(clock.Sec)
	for _, size := range []int{16 << 20, 12 << 30} {
		_, err := syscall.Mmap(-1, 0, size, syscall.PROT_WRITE, syscall.MAP_ANON|syscall.MAP_PRIVATE|syscall.MAP_LOCKED)
		show("memory")(size>>20, err)
	}
	show("structures")(name, memory, usage, disk, limit, cores, random)
}

// lack asks for things that the machine does not have, and needs the last one.
func lack() {
	_, err := net.LookupHost("updates.example.org")
	show("name")(err.(*net.DNSError).IsNotFound)
	show("address")(net.Dial("tcp", "192.0.2.1:80"))
	show("IPv6")(net.Dial("tcp", "[::1]:80"))
	show("Unix")(net.Dial("unix", "/dev/log"))
	socket, _ := syscall.Socket(syscall.AF_INET, syscall.SOCK_DGRAM, 0)
	show("option")(syscall.SetsockoptInt(socket, syscall.IPPROTO_UDP, 103, 2))
	show("call")(os.Symlink("a", "b"))
	exec.Command("/bin/true").Run()
	if time.Sleep(time.Millisecond); len(os.Args) > 2 {
		_, err := net.Dial(os.Args[2], "192.0.2.1:80")
		log.Panic(err)
	}
}

func loop() {
	start := time.Now()
	for time.Since(start) < 100*time.Millisecond {
	}
	show("half")()
	for now := (syscall.Timeval{}); now.Usec < 150_000; {
		readClock(&now)
	}
	show("loop")(time.Since(start).Truncate(time.Millisecond))
}

// resend writes heartbeats after a second.
func resend() {
	if host == "s0" {
		listener, _ := net.Listen("tcp", ":80")
		connection, _ := listener.Accept()
		connection.Read(make([]byte, 1))
		show("arrival")(time.Now().Second())
		return
	}
	time.Sleep(100 * time.Millisecond)
	connection, _ := net.Dial("tcp", "s0:80")
	time.Sleep(time.Second)
	for ; ; time.Sleep(100 * time.Millisecond) {
		connection.Write([]byte("x"))
	}
}

// raw makes the system call with the given number, and does not look at its result.
func raw() {
	trap, _ := strconv.Atoi(os.Args[2])
	callWithoutError(uintptr(trap), 3)
	time.Sleep(time.Hour)
}

func main() {
	map[string]func(){
		"ask": ask, "calls": calls, "lack": lack, "loop": loop, "paths": paths, "raw": raw, "resend": resend,
		"space": space, "timers": timers,
	}[os.Args[1]]()
}
