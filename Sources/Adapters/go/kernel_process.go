//go:build nocturne

package nocturne

import (
	"fmt"
	"os"
	"runtime"
	"strconv"
	"strings"
	"syscall"
)

// ServerHello is the hello of RunServer. The runtime writes it, if the process is no node.
const ServerHello = `{"nocturne":1,"release":"` + release + `","name":"server","faultModel":"crash",` +
	`"timers":["wake"],"files":true,"implements":["tasks"],"program":"spawned","seeded":true}` + "\n"

// RunServer makes a node of a program that knows nothing of Nocturne. The build adds this call
// to a main package that does not import the adapter.
func RunServer(main func()) {
	Main(System{Name: "server", FaultModel: "crash", Files: true, Run: func(*Program) {
		main()
		os.Exit(0)
	}})
	realSyscall(syscall.SYS_EXIT_GROUP, 0)
}

// leaveShell starts the first process of a program again, with only the variables of a node's machine.
// That process runs Generate and Apply, and the packages may already have read the shell's variables.
// It cannot begin without those, because step functions get them, and only Main knows the system's kind.
func leaveShell() {
	const mark = "without-shell"
	if runtime.Sim.IsProgram || os.Getenv("NOCTURNE_WIRE") == mark {
		return
	}
	unseal()
	variables := []string{"HOME=/node", "USER=node", "TZ=UTC", "NOCTURNE_WIRE=" + mark}
	err := syscall.Exec("/proc/self/exe", firstArguments, variables)
	fmt.Fprintln(os.Stderr, "error: the program cannot start again without the shell's variables:", err)
	os.Exit(1)
}

// firstArguments is a copy, because main may change os.Args.
var firstArguments = append([]string(nil), os.Args...)

// signal is kill(2). The program is the only process of its machine.
func (k *kernel) signal(process int, number syscall.Signal) syscall.Errno {
	if process != os.Getpid() && process != 0 {
		return syscall.ESRCH
	}
	isHandled := number != syscall.SIGKILL && syscall.SimSignal != nil && syscall.SimSignal(number)
	switch number {
	case syscall.SIGHUP, syscall.SIGINT, syscall.SIGQUIT, syscall.SIGABRT, syscall.SIGKILL, syscall.SIGTERM:
		if !isHandled {
			k.exit(128 + int(number))
		}
	}
	return 0
}

// exit ends a program. Nocturne decides whether that is a panic.
func (k *kernel) exit(code int) {
	k.network.endStep()
	fields := fmt.Appendf(nil, `"do":[%s],`, k.ctx.server.effects)
	k.ctx.endProcess(appendExit(fields, code))
}

// appendExit quotes its caller's last message, as that of log.Fatal.
func appendExit(b []byte, code int) []byte {
	text := fmt.Sprint("the program exited with code ", code)
	kind := fmt.Sprint("exit ", code)
	message, _, _ := strings.Cut(lastOutput[runtime.Sim.Goroutine()], "\n")
	if code != 0 && message != "" {
		text += ": " + message
		kind += ": " + wordsOf(message)
	}
	return appendPanic(fmt.Appendf(b, `"exit":%d,`, code), text, kind)
}

// lastOutput has each goroutine's latest write to the standard streams.
var lastOutput map[uint64]string

// answering is the server that owes a reply, or nil.
var answering *server

// watchProcess lets an end of the process become this server's reply.
func watchProcess(s *server) {
	answering = s
	if s == nil {
		runtime.Sim.Watch(nil)
		return
	}
	// Step functions share their process, so an earlier message may be that of another node.
	if !runtime.Sim.IsProgram {
		lastOutput = nil
	}
	syscall.SimLog = noteOutput
	runtime.Sim.Watch(lastReply)
}

func noteOutput(text string) {
	if text = strings.TrimSpace(text); text != "" {
		if lastOutput == nil {
			lastOutput = map[uint64]string{}
		}
		lastOutput[runtime.Sim.Goroutine()] = text
	}
}

// lastReply returns the line for a fatal error, a panic that nobody recovers, or a step function's exit.
func lastReply(cause any, callers []uintptr) []byte {
	b := append(strconv.AppendUint([]byte(`{"seq":`), answering.seq, 10), ',')
	if code, isExit := cause.(runtime.SimExit); isExit {
		return append(appendExit(b, int(code)&0xff), "}\n"...)
	}
	// A role may be allowed to exit with code 2, but never to panic.
	if !runtime.Sim.IsProgram {
		b = append(b, `"exit":2,`...)
	} else if lastLack.seq == answering.seq {
		b = append(appendList(append(b, `"do":[`...), "lacks", lastLack.thing), "],"...)
	}
	text, isText := cause.(string)
	if !isText {
		text = fmt.Sprint(cause)
	}
	return append(appendPanicAt(b, text, wordsOf(text), callers), "}\n"...)
}
