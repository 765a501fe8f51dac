package main

import (
	"fmt"
	"io"
	"math/rand"
	"os"
	"strconv"
	"syscall"
)

// devices uses the files that are not on a node's disk, in the ways that are equal for all users.
func devices() {
	for _, path := range []string{"/dev/null", "/dev/urandom", "/etc/hosts", "/etc/passwd", "/etc/group", "none"} {
		status, err := os.Stat(path)
		_, linkError := os.Readlink(path + "-missing")
		show("device")(path, err, linkError, syscall.Access(path, 4))
		if err != nil {
			continue
		}
		file, _ := os.Open(path)
		opened, _ := file.Stat()
		_, writeError := file.Write([]byte("x"))
		show("opened")(status.Mode().Type(), os.SameFile(status, opened), writeError)
		if status.Mode().IsRegular() {
			text, _ := io.ReadAll(file)
			part := make([]byte, 3)
			count, err := file.ReadAt(part, 1)
			position, _ := file.Seek(-2, io.SeekEnd)
			rest, _ := io.ReadAll(file)
			show("text")(int64(len(text)) == status.Size(), count, err, string(part) == string(text[1:4]),
				status.Size()-position, len(rest))
		}
	}
	null, _ := os.OpenFile("/dev/null", os.O_WRONLY, 0)
	_, readError := null.Read(make([]byte, 1))
	show("null")(readError, null.Sync(), null.Truncate(0))
	// From Go 1.21 on, NewFile asks for the descriptor's flags in another way than package syscall.
	descriptor, _ := syscall.Open("appended", syscall.O_WRONLY|syscall.O_CREAT|syscall.O_APPEND, 0o644)
	show("appended")(os.NewFile(uintptr(descriptor), "appended").WriteAt([]byte("x"), 0))
}

// space prints the results of random calls that change a file's size. They must be those of Linux.
// The files get no holes and no space beyond their ends, because file systems differ in those.
func space() {
	seeds, _ := strconv.Atoi(os.Args[2])
	for seed := 0; seed < seeds; seed++ {
		dice, name := rand.New(rand.NewSource(int64(seed))), fmt.Sprint("space", seed)
		writer, _ := syscall.Open(name, syscall.O_WRONLY|syscall.O_CREAT|syscall.O_APPEND, 0o644)
		reader, _ := syscall.Open(name, syscall.O_RDONLY, 0)
		folder, _ := syscall.Open(".", syscall.O_RDONLY, 0)
		var status syscall.Stat_t
		for count := 0; count < 12; count++ {
			descriptor := []int{writer, writer, writer, reader, folder, 999}[dice.Intn(6)]
			inside := dice.Int63n(status.Size + 1)
			length := []int64{-1, 0, 1, 512, 4096, 4097}[dice.Intn(6)]
			var err error
			switch dice.Intn(5) {
			case 0:
				_, err = syscall.Write(descriptor, make([]byte, length+2))
			case 1:
				err = syscall.Ftruncate(descriptor, inside)
			case 2:
				err = syscall.Fallocate(descriptor, 0, -1, length)
			default:
				err = syscall.Fallocate(descriptor, 0, inside, length)
			}
			_ = syscall.Stat(name, &status)
			show("space")(seed, count, err, status.Size, status.Blocks)
		}
		for _, descriptor := range []int{writer, reader, folder} {
			syscall.Close(descriptor)
		}
	}
}
