package main

import (
	"net"
	"os"
	"path/filepath"
	. "syscall"
	"time"
	"unsafe"
)

// calls prints the results of plain system calls. They must be those of Linux.
func calls() {
	folders()
	locks()
	memory()
	batches()
	devices()
	status, err := os.Stdout.Stat()
	show("stream")(status.Mode().Type(), err, Fsync(1))
	show("stream's position")(Seek(1, 0, 0))
}

func folders() {
	os.MkdirAll("a/b", 0o755)
	os.WriteFile("a/file", []byte("text"), 0o644)
	for _, path := range []string{"a", "a/file", "none", "a/file/x"} {
		show("access")(path, Access(path, 0), Access(path, 6), Access(path, 1))
		show("attributes")(Chown(path, -1, -1), Statfs(path, new(Statfs_t)), os.Chtimes(path, time.Now(), time.Now()))
	}
	above, _ := os.Open("a")
	for _, path := range []string{"none", "a/file", "a/b", "../b/.."} {
		err := Chdir(path)
		folder, _ := Getwd()
		_, missing := os.Stat("file")
		show("chdir")(path, err, filepath.Base(folder) == "a", missing)
	}
	show("fchdir")(Chdir("b"), above.Chdir(), os.Truncate("file", 2), Fchdir(99))
	here, _ := Getwd()
	show("rename")(os.Rename(here, here+"2"))
	show("file")(os.ReadFile("file"))
}

func locks() {
	for _, access := range []int{O_RDONLY, O_WRONLY, O_RDWR} {
		file, _ := os.OpenFile("file", access, 0)
		flags, _, _ := Syscall(SYS_FCNTL, file.Fd(), F_GETFL, 0)
		show("flags")(flags & O_ACCMODE)
		for _, kind := range []int16{F_RDLCK, F_WRLCK, F_UNLCK} {
			probe := Flock_t{Type: F_WRLCK}
			show("lock")(access, kind, FcntlFlock(file.Fd(), F_SETLK, &Flock_t{Type: kind}),
				FcntlFlock(file.Fd(), F_GETLK, &probe), probe.Type)
		}
	}
	show("lock")(FcntlFlock(99, F_SETLKW, &Flock_t{Type: F_WRLCK}))
}

func memory() {
	pages, err := Mmap(-1, 0, 8192, PROT_NONE, MAP_ANON|MAP_PRIVATE)
	show("mmap")(err, Mprotect(pages, PROT_READ|PROT_WRITE))
	pages[0], pages[4096] = 1, 2
	show("madvise")(Madvise(pages[4096:], MADV_DONTNEED))
	show("pages")(pages[0], pages[4096], pages[1])
	show("munmap")(Munmap(pages))
	start, _, _ := Syscall6(SYS_MMAP, 0, 8192, PROT_READ, MAP_ANON|MAP_PRIVATE, ^uintptr(0), 0)
	Syscall(SYS_MUNMAP, start, 4096, 0)
	show("rest")(*(*byte)(unsafe.Add(nil, start+4096)))
	show("mmap")(Mmap(99, 0, 1, PROT_READ, MAP_SHARED))
}

func batches() {
	const sendBatch = 307
	type item struct {
		Msghdr
		count uint32
	}
	listener, _ := net.ListenUDP("udp4", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
	sender, _ := net.DialUDP("udp4", nil, listener.LocalAddr().(*net.UDPAddr))
	transfer := func(socket *net.UDPConn, trap uintptr, buffers ...[]byte) {
		items := make([]item, len(buffers))
		for i, buffer := range buffers {
			items[i].Iov, items[i].Iovlen = &Iovec{Base: &buffer[0], Len: uint64(len(buffer))}, 1
		}
		raw, _ := socket.SyscallConn()
		raw.Control(func(descriptor uintptr) {
			count, _, err := Syscall6(trap, descriptor, uintptr(unsafe.Pointer(&items[0])), uintptr(len(items)), 0, 0, 0)
			show("batch")(int(count), err, buffers, items[0].count, items[1].count, items[1].Flags)
		})
		time.Sleep(10 * time.Millisecond)
	}
	transfer(sender, sendBatch, []byte("ab"), []byte("cdefg"))
	for range "12" {
		transfer(listener, SYS_RECVMMSG, make([]byte, 3), make([]byte, 3), make([]byte, 3))
	}
	raw, _ := listener.SyscallConn()
	raw.Control(func(descriptor uintptr) {
		for _, option := range []int{SO_DOMAIN, SO_TYPE, SO_PROTOCOL, SO_ERROR} {
			show("option")(GetsockoptInt(int(descriptor), SOL_SOCKET, option))
		}
		SetsockoptInt(int(descriptor), IPPROTO_IP, IP_PKTINFO, 1)
	})
	sender.Write([]byte("x"))
	control := make([]byte, 64)
	_, length, _, _, err := listener.ReadMsgUDP(make([]byte, 1), control)
	show("packet")(control[:length], err)
}
