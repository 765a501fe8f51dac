package main

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strconv"
)

// The tests cover the releases from Go 1.oldest to 1.newest.
const oldest, newest = 19, 26

// changedFiles returns the overlay for this toolchain, and whether the tests cover its release.
func (tool toolchain) changedFiles() (files map[string]string, isTested bool, err error) {
	if platform := tool.GOOS + "/" + tool.GOARCH; platform != "linux/amd64" {
		return nil, false, fmt.Errorf("the simulated runtime needs linux/amd64, and this Go builds for %s", platform)
	}
	release := newest + 1 // A development build may have no number.
	if number := regexp.MustCompile(`go1\.(\d+)`).FindStringSubmatch(tool.GOVERSION); number != nil {
		release, _ = strconv.Atoi(number[1])
	}
	source := filepath.Join(tool.GOROOT, "src")
	if release < oldest {
		return nil, false, tool.refusal("it is too old")
	} else if release <= newest {
		if files, err = applyEdits(source, release); err != nil {
			return nil, false, fmt.Errorf("%s has a changed library: %w", tool.GOVERSION, err)
		}
		return files, true, nil
	}
	// The sources decide, and not the name. The cause is the one for the nearest release.
	for release = newest; release >= oldest; release-- {
		files, failure := applyEdits(source, release)
		if failure == nil {
			return files, false, nil
		} else if err == nil {
			err = tool.refusal(failure.Error())
		}
	}
	return nil, false, err
}

func (tool toolchain) refusal(cause string) error {
	return fmt.Errorf("%s cannot be simulated: %s\nhint: use a release from Go 1.%d to 1.%d",
		tool.GOVERSION, cause, oldest, newest)
}

// differencesOf returns the edits that not all releases have, and further text for package runtime.
func differencesOf(release int) (edits []edit, functions string) {
	for _, each := range differences {
		if each.first <= release && release <= each.last {
			edits = append(edits, each.edits...)
			functions += each.function + "\n"
		}
	}
	return edits, functions
}

// A difference is what the releases from first to last need.
type difference struct {
	first, last int
	edits       []edit
	function    string
}

func editing(first, last int, edits ...edit) difference { return difference{first, last, edits, ""} }

func adding(first, last int, function string) difference {
	return difference{first, last, nil, function}
}

var differences = []difference{
	// The processors.
	editing(19, 24, inProgram("os_linux.go", "getproccount", "return 1")),
	editing(25, newest,
		inProgram("os_linux.go", "getCPUCount", "return 1"),
		inProgram("cgroup_linux.go", "defaultGOMAXPROCSInit", "return")),

	// The system calls.
	editing(19, 22,
		edit{"runtime/internal/syscall/syscall_linux.go", ` syscall.RawSyscall6\n`, " syscall.realSyscall6\n"},
		edit{
			"syscall/syscall_linux.go", `// definition.\n\nfunc RawSyscall6(.*)`,
			"//go:uintptrkeepalive\n//go:nosplit\nfunc RawSyscall6$1 { " + rawCall +
				" return realSyscall6(trap, a1, a2, a3, a4, a5, a6) }; func realSyscall6$1",
		},
		// The assembly of golang.org/x/sys calls it.
		edit{"syscall/syscall_linux.go", `\z`, "\n//go:linkname RawSyscall6\n"}),
	editing(23, newest, before("syscall/syscall_linux.go", "RawSyscall6", rawCall)),
	// The runtime's own fcntl would reach the real descriptors.
	editing(21, newest, before("internal/syscall/unix/fcntl_unix.go", "Fcntl",
		"if sim.IsSealed { result, _, err := syscall.Syscall(syscall.SYS_FCNTL, uintptr(fd), uintptr(cmd), uintptr(arg)); "+
			"if err != 0 { return -1, err }; return int(result), nil }")),

	// The schedule.
	editing(19, 23, givingWay("sync/map.go", mapMethods, "sim")),
	editing(24, 25, givingWay("sync/hashtriemap.go", mapMethods, "sim")),
	editing(26, newest, givingWay("sync/map.go", mapMethods, "sim")),
	editing(24, newest, atomicFunctions("doc_64.go")...),
	// With noIntrinsics, the user's packages call this function, whose own body only panics.
	editing(26, newest,
		before("crypto/internal/constanttime/constant_time.go", "boolToUint8", "if b { return 1 }; return 0;")),

	// The random numbers.
	editing(19, 21,
		before("runtime/stubs.go", "fastrand", "if Sim.Seed != 0 { return uint32(Sim.Seed) }"),
		before("runtime/stubs.go", "fastrand64", "if Sim.Seed != 0 { return Sim.Seed }")),
	editing(20, 21,
		edit{"math/rand/rand.go", everywhere + `(return |int64\()(fastrand64\(\))`, "${1}sim.RandomOr($2)"}),
	editing(22, newest,
		inProgram("rand.go", "bootstrapRand", "return 1"),
		before("runtime/rand.go", "rand", "if Sim.Seed != 0 { return Sim.Seed }"),
		seededSource("math/rand/rand.go"),
		seededSource("math/rand/v2/rand.go")),
	editing(24, newest, inProgram("vgetrandom_linux.go", "vgetrandomInit", "return")),

	// What overlay/runtime.go asks of the runtime.
	adding(19, 19, "func simHeapBytes() uint64 { return gcController.heapLive }"),
	adding(20, newest, "func simHeapBytes() uint64 { return gcController.heapLive.Load() }"),
	adding(19, 22, "func simNextTimer(p *p) int64 { return nobarrierWakeTime(p) }"),
	adding(23, newest, "func simNextTimer(p *p) int64 { return p.timers.wakeTime() }"),
	adding(19, 21, "func simUnblock(poll *pollDesc, mode int32) *g { return netpollunblock(poll, mode, true) }"),
	adding(22, newest, `func simUnblock(poll *pollDesc, mode int32) *g {
		var change int32
		return netpollunblock(poll, mode, true, &change)
	}`),
}

// seededSource gives a package a sequence in place of the runtime's constant.
func seededSource(file string) edit {
	return edit{
		file, `//go:linkname runtime_rand runtime.rand\nfunc runtime_rand\(\) uint64`,
		"//go:linkname realRandom runtime.rand\nfunc realRandom() uint64; " +
			"func runtime_rand() uint64 { return sim.RandomOr(realRandom()) }",
	}
}
