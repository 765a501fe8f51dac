//go:build ignore

package runtime

import "unsafe"

// simServerHello is empty, unless the build has defined it in a server's main package.
//
//go:linkname simServerHello
var simServerHello string

// simDeclare answers in a process that is no node, before any package's initialisation. That may
// need the variables or the arguments of a role, and would get those of the user's shell.
func simDeclare() {
	if simVariable("NOCTURNE_IDENTIFY=") != "" {
		simIdentify()
		exit(0)
	}
	if simServerHello != "" && simVariable("NOCTURNE_WIRE=") != "" {
		write(1, unsafe.Pointer(stringStructOf(&simServerHello).str), int32(len(simServerHello)))
		for read(0, unsafe.Pointer(&simBuffer), int32(len(simBuffer))) > 0 {
		}
		exit(0)
	}
}

// There is no heap yet.
var (
	simBuffer     [1 << 16]byte
	simExecutable = []byte("/proc/self/exe\x00")
)

// simIdentify writes a hash of this program, with one letter for each four bits.
func simIdentify() {
	file, hash := open(&simExecutable[0], 0, 0), uint64(0)
	for count := int32(0); count >= 0; {
		for _, each := range simBuffer[:count] {
			hash ^= uint64(each)
			hash = simNext(&hash)
		}
		if count = read(file, unsafe.Pointer(&simBuffer), int32(len(simBuffer))); count == 0 {
			break
		}
	}
	for i := range simBuffer[:16] {
		simBuffer[i] = 'a' + byte(hash>>(4*i)&15)
	}
	simBuffer[16] = '\n'
	write(1, unsafe.Pointer(&simBuffer), 17)
}

// simExplainEarlyEnd is called when the process ends by an exit or a panic.
func simExplainEarlyEnd() {
	if !Sim.IsProgram && !Sim.HasDeclared && simVariable("NOCTURNE_WIRE=") != "" {
		print("hint: this first process only declares the system, so it has no role's 'args' or ",
			"'environment'; use those in Run, or give the program to '--role'\n")
	}
}
