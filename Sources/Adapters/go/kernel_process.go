//go:build nocturne

package nocturne

import (
	"fmt"
	"os"
	"runtime"
	"strings"
	"syscall"
)

// RunServer makes a node of a program that knows nothing of Nocturne. The build adds this call
// to a main package that does not import the adapter.
func RunServer(main func()) {
	Main(System{Name: "server", FaultModel: "crash", Files: true, Run: func(*Program) {
		main()
		os.Exit(0)
	}})
	realSyscall(syscall.SYS_EXIT_GROUP, 0)
}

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

// exit quotes its caller's last message, as that of log.Fatal. Nocturne decides whether it is a panic.
func (k *kernel) exit(code int) {
	text := fmt.Sprint("the program exited with code ", code)
	message, _, _ := strings.Cut(k.lastOutput[runtime.Sim.Goroutine()], "\n")
	if code != 0 && message != "" {
		text += ": " + message
	}
	k.network.endStep()
	fields := fmt.Appendf(nil, `"exit":%d,"do":[%s],"panic":`, code, k.ctx.server.effects)
	k.ctx.endProcess(appendString(fields, text))
}
