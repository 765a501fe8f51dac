package main

import (
	"fmt"
	"math/rand"
	"os"
	"sort"
	"strconv"
	"strings"
	"syscall"
)

var names = []string{
	"a", "a", "a", "b", "b", "b", "a/b", "b/a", ".", "\xfe", "\xff", "\ufffd", "\U0010fffe", "\xe2\x82",
	strings.Repeat("\xff", 255), strings.Repeat("\xff", 256),
}

// A walk makes random calls below its top folder. It writes through no "..", which could leave that.
type walk struct {
	dice *rand.Rand
	top  string
	open []*os.File
}

// place returns the current folder or an open one, and a name.
func (w *walk) place() (int, string) {
	const currentFolder = -100
	name := names[w.dice.Intn(len(names))]
	if w.dice.Intn(2) == 0 {
		return currentFolder, name
	}
	return int(w.open[w.dice.Intn(len(w.open))].Fd()), name
}

func (w *walk) isAtTop() bool {
	here, _ := syscall.Getwd()
	return here == w.top
}

func (w *walk) step() []any {
	folder, name := w.place()
	file := w.open[w.dice.Intn(len(w.open))]
	switch w.dice.Intn(14) {
	case 0, 1, 2:
		return []any{"mkdir", name, syscall.Mkdirat(folder, name, 0o755)}
	case 3, 4, 5:
		flags := []int{0, 0, syscall.O_CREAT | syscall.O_EXCL}[w.dice.Intn(3)]
		opened, err := syscall.Openat(folder, name, flags, 0o644)
		if err == nil {
			w.open = append(w.open, os.NewFile(uintptr(opened), ""))
		}
		return []any{"open", name, flags, err}
	case 6, 7:
		other, newName := w.place()
		return []any{"rename", name, newName, syscall.Renameat(folder, name, other, newName)}
	case 8:
		return []any{"remove", name, syscall.Unlinkat(folder, name), syscall.Rmdir(name)}
	case 9:
		_, _ = file.Seek(0, 0)
		listed, err := file.Readdirnames(-1)
		sort.Strings(listed)
		return []any{"list", listed, err}
	case 10:
		return []any{"fchdir", syscall.Fchdir(int(file.Fd()))}
	case 11:
		return []any{"chdir", name, syscall.Chdir(name)}
	case 12:
		here, _ := syscall.Getwd()
		return []any{"remove the current folder", strings.HasPrefix(here, w.top+"/") && syscall.Rmdir(here) == nil}
	}
	return []any{"up", !w.isAtTop() && syscall.Chdir("..") == nil}
}

// paths prints the results of random calls on names and on open folders. They must be those of Linux.
func paths() {
	seeds, _ := strconv.Atoi(os.Args[2])
	home, _ := syscall.Getwd()
	for seed := 0; seed < seeds; seed++ {
		w := walk{dice: rand.New(rand.NewSource(int64(seed))), top: fmt.Sprint(home, "/walk", seed)}
		if os.Mkdir(w.top, 0o755) != nil || os.Chdir(w.top) != nil {
			panic("no folder for the walk")
		}
		top, _ := os.Open(".")
		w.open = []*os.File{top}
		for count := 0; count < 80; count++ {
			result := w.step()
			here, err := syscall.Getwd()
			text := fmt.Sprintf("%+q", fmt.Sprintln(result, strings.TrimPrefix(here, w.top), err))
			show("path")(seed, strings.ReplaceAll(text, strings.Repeat(`\xff`, 255), "(long)"))
		}
		for _, file := range w.open {
			file.Close()
		}
	}
}
