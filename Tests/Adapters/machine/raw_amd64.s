#include "textflag.h"

// These two are the ways in which golang.org/x/sys reaches the kernel.
TEXT ·callWithoutError(SB), NOSPLIT, $0-16
	MOVQ trap+0(FP), AX
	SYSCALL
	MOVQ AX, ret+8(FP)
	RET

TEXT ·rawCall(SB), NOSPLIT, $0-80
	JMP syscall·RawSyscall6(SB)
