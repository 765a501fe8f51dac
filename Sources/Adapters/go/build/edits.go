package main

import "regexp"

// An edit changes Go's standard library. It keeps the numbers of all lines.
type edit struct {
	file string
	// pattern must match exactly once, unless it begins with everywhere.
	pattern     string
	replacement string
}

// everywhere is an empty group that marks a pattern.
const everywhere = `(?:)`

// before puts a statement at the start of a function. A method's name includes its receiver.
func before(file, function, statement string) edit {
	return edit{file, `(?m)^func ` + regexp.QuoteMeta(function) + `\(.*\{$`, "$0 " + statement}
}

// inProgram is like before, for a statement of the runtime that only a node's process runs.
func inProgram(file, function, statement string) edit {
	return before("runtime/"+file, function, "if Sim.IsProgram { "+statement+" }")
}

func systemCall(function, lastValues string) edit {
	return before("syscall/syscall_linux.go", function,
		"if sim.IsSealed { return simCall(trap, a1, a2, a3, "+lastValues+") }")
}

// rawCall begins RawSyscall6, through which the adapter makes its real calls.
const rawCall = "if sim.IsSealed && trap&SimReal == 0 { return simCall(trap, a1, a2, a3, a4, a5, a6) }; " +
	"trap &^= SimReal;"

// simulatedInstruction replaces SYSCALL in assembly.
const simulatedInstruction = "CALL runtime·simInstruction(SB)"

// givingWay lets another goroutine go first, before each function whose name matches.
func givingWay(file, functions, state string) edit {
	return edit{file, everywhere + `(?m)^func ` + functions + `\([^{\n]*\{`, "$0 " + state + ".Yield();"}
}

// givingWayAtFile leaves out the standard streams, so that a new print keeps the schedule.
func givingWayAtFile(file, methods string) edit {
	change := givingWay(file, `\(f \*File\) (?:`+methods+")", "sim")
	change.replacement = "$0 if f != nil && f.file != nil && f.pfd.Sysfd > 2 { sim.Yield() };"
	return change
}

const mapMethods = `\(m \*Map\) [A-Z]\w+`

// atomicNames matches the functions that atomicFunctions changes. The runtime calls some others.
const atomicNames = `Load\w+|(?:Store|Add|Swap|CompareAndSwap)(?:Int|Uint)\d\d`

// atomicFunctions does the same for functions like atomic.LoadInt32. They are written in assembly,
// so the originals get another name. A load gives way afterwards, whatever operation follows it.
func atomicFunctions(file string) (edits []edit) {
	const integer, yield = `(?:Int|Uint)\d\d`, "sim.Yield(); "
	for _, function := range [][2]string{
		{`Load\w+`, "val = real$1(addr); " + yield + "return"},
		{"Store" + integer, yield + "real$1(addr, val)"},
		{"Add" + integer, yield + "return real$1(addr, delta)"},
		{"Swap" + integer, yield + "return real$1(addr, new)"},
		{"CompareAndSwap" + integer, yield + "return real$1(addr, old, new)"},
	} {
		edits = append(edits, edit{
			"sync/atomic/" + file, everywhere + `(?m)^func (` + function[0] + `)(\(.*)$`,
			"func real$1$2; var $1 = func$2 { " + function[1] + " }",
		})
	}
	return edits
}

var commonEdits = append(atomicFunctions("doc.go"), []edit{
	before("runtime/runtime1.go", "args", "argc, argv = c, v; simStart()"),
	// The real environment and the processor's AES instructions would change the order of maps.
	inProgram("runtime1.go", "goenvs_unix", `envs = simWords("NOCTURNE_ENVIRONMENT="); return`),
	inProgram("env_posix.go", "gogetenv", `return ""`),
	// A copy of the real GODEBUG would move the heap's addresses.
	{"runtime/proc.go", `gostring(?:nocopy)?(\(p\)\[len\(prefix\):\])`, "gostringnocopy$1"},
	inProgram("runtime1.go", "goargs", "simArguments(); return"),
	before("runtime/alg.go", "alginit",
		"for i := range hashkey { key := uint64(i); hashkey[i] = uintptr(simNext(&key) | 1) }; return"),
	{"os/tempfile.go", `(return .*)\b(fastrand|runtime_rand)\(\)`, "${1}sim.RandomOr(uint64($2()))"},
	before("hash/maphash/maphash.go", "MakeSeed", "if sim.Seed != 0 { return Seed{sim.RandomOr(0) | 1} }"),

	// One thread, and no work in the background.
	{"runtime/proc.go", `newm\(sysmon, nil, -1\)`, "if !Sim.IsProgram { $0 }"},
	inProgram("debug.go", "GOMAXPROCS", "return 1"),
	inProgram("proc.go", "LockOSThread", "return"),
	inProgram("proc.go", "lockOSThread", "return"),
	inProgram("proc.go", "unlockOSThread", "return"),
	inProgram("sigqueue.go", "signal_recv", "block()"),
	inProgram("sigqueue.go", "signal_enable", "return"),
	inProgram("sigqueue.go", "signal_disable", "return"),
	inProgram("sigqueue.go", "signalWaitUntilIdle", "return"),
	inProgram("mgcscavenge.go", "(s *scavengerState) wake", "return"),
	before("runtime/mgc.go", "GC", "if simDefersCollection() { Sim.wantsCollection = true; return }"),
	before("runtime/mgc.go", "gcStart", "if simDefersCollection() { return }"),

	// The schedule.
	{"runtime/proc.go", `:= beforeIdle\(`, ":= simIdle("},
	inProgram("proc.go", "runqput", "next = false"),
	inProgram("proc.go", "runqget", "simShuffle()"),
	{"runtime/select.go", `\w+randn\((uint32\(norder \+ 1\))\)`, "simBelow($1, $0)"},
	givingWay("runtime/select.go", "selectgo", "Sim"),
	givingWay("runtime/chan.go", `(?:chansend1|chanrecv[12]|selectnb(?:send|recv)|closechan)`, "Sim"),
	givingWay("runtime/proc.go", "Gosched", "Sim"),
	givingWay("sync/mutex.go", `\(m \*Mutex\) (?:TryLock|Lock|Unlock)`, "sim"),
	givingWay("sync/rwmutex.go", `\(rw \*RWMutex\) (?:(?:Try)?R?Lock|R?Unlock)`, "sim"),
	givingWay("sync/cond.go", `\(c \*Cond\) [A-Z]\w+`, "sim"),
	givingWay("sync/waitgroup.go", `\(wg \*WaitGroup\) [A-Z]\w+`, "sim"),
	givingWay("sync/once.go", `\(o \*Once\) Do`, "sim"),
	givingWay("sync/atomic/type.go", `\(x \*[^)]+\) [A-Z]\w+`, "sim"),
	givingWay("sync/atomic/value.go", `\(v \*Value\) \w+`, "sim"),
	givingWay("net/net.go", `\(c \*conn\) (?:Read|Write|Close|Set\w*Deadline)`, "sim"),
	givingWay("net/udpsock.go", `(?:\(c \*UDPConn\) (?:Read|Write)\w+|DialUDP|ListenUDP)`, "sim"),
	givingWay("net/tcpsock.go", `(?:\(\w \*TCP\w+\) (?:Accept|Close)\w*|DialTCP|ListenTCP)`, "sim"),
	givingWay("net/dial.go", `(?:\(d \*Dialer\) DialContext|\(lc \*ListenConfig\) Listen\w*)`, "sim"),
	givingWay("os/file.go", `(?:Mkdir|Open\w*|Create|Rename|ReadFile|WriteFile)`, "sim"),
	givingWay("os/file_unix.go", `(?:Truncate|Remove|Link)`, "sim"),
	givingWay("os/path.go", `\w+All`, "sim"),
	givingWay("os/stat.go", `(?:Stat|Lstat)`, "sim"),
	givingWay("os/dir.go", "ReadDir", "sim"),
	givingWayAtFile("os/file.go", `(?:Read|Write)\w*|Seek`),
	givingWayAtFile("os/file_posix.go", "Close|Sync|Truncate"),
	{"sync/atomic/asm.s", everywhere + `TEXT ·(` + atomicNames + `)`, "TEXT ·real$1"},

	// The clocks.
	inProgram("time_nofake.go", "nanotime", "return Sim.Monotonic"),
	{"time/time.go", `(func Now\(\) Time \{\s+sec, nsec, mono := )(\w+)\(\)`, "${1}sim.Now($2)"},
	{"time/time.go", `(var startNano int64) = .*`, "$1"},
	before("time/time.go", "Since", "if sim.Wall != 0 { return Now().Sub(t) }"),
	before("time/time.go", "Until", "if sim.Wall != 0 { return t.Sub(Now()) }"),

	// The end of the process.
	before("runtime/panic.go", "preprintpanics", "simNoteEnd(p.arg)"),
	{"runtime/panic.go", everywhere + `(?m)^func (?:throw|fatal)\(s string\) \{$`, "$0 if Sim.lastReply != nil { Sim.noteFatal(s) }"},
	{"runtime/panic.go", `return docrash\n`, "simWriteLastLine(); $0"},
	before("runtime/mcache.go", "(c *mcache) allocLarge", "simRefuseHuge(size)"),
	before("syscall/syscall_unix.go", "Write", "if fd == 2 && !sim.IsProgram && SimLog != nil { SimLog(string(p)) }"),

	// The operating system.
	systemCall("Syscall", "0, 0, 0"),
	systemCall("Syscall6", "a4, a5, a6"),
	systemCall("RawSyscall", "0, 0, 0"),
	before("os/proc.go", "Exit", "if sim.IsProgram { syscall.Syscall(syscall.SYS_EXIT_GROUP, uintptr(code), 0, 0) }; sim.Exit(code)"),
	before("os/signal/signal_unix.go", "init",
		"syscall.SimSignal = func(s syscall.Signal) bool { process(s); return handlers.ref[s] > 0 || Ignored(s) }"),
	before("net/interface_linux.go", "interfaceTable", "if sim.IsSealed { return simInterfaces(ifindex), nil }"),
	before("net/interface_linux.go", "interfaceAddrTable", "if sim.IsSealed { return simAddresses(ifi), nil }"),
	before("syscall/exec_unix.go", "forkExec",
		"if sim.IsSealed { simCall(SimFork, 0, 0, 0, 0, 0, 0); return 0, ENOENT }"),
	// A program that is not found would not get that far.
	before("os/exec/exec.go", "(c *Cmd) Start", "if sim.IsProgram { syscall.Syscall(syscall.SimFork, 0, 0, 0) }"),
	{"syscall/asm_linux_amd64.s", everywhere + `(?s)(TEXT ·rawSyscallNoError\(.*?)\bSYSCALL\b`, "${1}" + simulatedInstruction},
	{"syscall/asm_linux_amd64.s", `TEXT ·gettimeofday`, "TEXT ·realGettimeofday"},
	{"syscall/syscall_linux_amd64.go", `func gettimeofday`, "func realGettimeofday"},
	inProgram("os_linux.go", "getHugePageSize", "return 0"),
	before("net/dnsclient_unix.go", "(r *Resolver) tryOneName",
		`if sim.IsSealed && (r == nil || r.Dial == nil) { return dnsmessage.Parser{}, "", simUnknownHost(name) }`),
	inProgram("netpoll_epoll.go", "netpollinit", "return"),
	inProgram("netpoll_epoll.go", "netpollBreak", "return"),
	inProgram("netpoll_epoll.go", "netpollopen", "if simWatch(fd, pd) { return 0 }; return 1"),
	inProgram("netpoll_epoll.go", "netpollclose", "simWatch(fd, nil); return 0"),
}...)
