#include "textflag.h"

// These are the ways in which golang.org/x/sys reaches the kernel.
TEXT ·callWithoutError(SB), NOSPLIT, $0-24
	MOVQ trap+0(FP), AX
	MOVQ argument+8(FP), DI
	SYSCALL
	MOVQ AX, ret+16(FP)
	RET

TEXT ·rawCall(SB), NOSPLIT, $0-80
	JMP syscall·RawSyscall6(SB)

TEXT ·readClock(SB), NOSPLIT, $0-16
	JMP syscall·gettimeofday(SB)
