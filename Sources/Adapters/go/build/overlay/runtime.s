//go:build ignore

#include "go_asm.h"
#include "textflag.h"

TEXT ·simFrame<ABIInternal>(SB), NOSPLIT|NOFRAME, $0
	MOVQ BP, AX
	RET

// simInstruction takes the place of the instruction SYSCALL, for the calls that cannot fail. It is
// no Go, because its caller may have told the scheduler that it is in a system call.
TEXT ·simInstruction(SB), NOSPLIT|NOFRAME, $0
	LEAQ ·Sim(SB), CX
	CMPB SimState_IsSealed(CX), $0
	JNE  simulated
	SYSCALL
	RET

simulated:
	CMPQ AX, $const_simAnswerCount
	JAE  unknown
	MOVQ SimState_Answers(CX)(AX*8), R11
	TESTQ R11, R11
	JZ   unknown
	MOVQ R11, AX
	RET

unknown:
	MOVB $1, SimState_HasUnanswered(CX)
	MOVQ AX, SimState_Unanswered(CX)
	MOVQ DI, (SimState_Unanswered+8)(CX)
	MOVQ $-38, AX // ENOSYS
	RET
