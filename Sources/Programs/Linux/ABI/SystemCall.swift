/// The system calls of Linux on x86-64, in the order of their numbers.
package enum SystemCall: Int {
  case read, write, open, close, stat, fstat, lstat, poll, lseek, mmap, mprotect, munmap, brk
  case rtSigaction, rtSigprocmask, rtSigreturn, ioctl, pread64, pwrite64, readv, writev, access
  case pipe, select, schedYield, mremap, msync, mincore, madvise, shmget, shmat, shmctl, dup, dup2
  case pause, nanosleep, getitimer, alarm, setitimer, getpid, sendfile, socket, connect, accept
  case sendto, recvfrom, sendmsg, recvmsg, shutdown, bind, listen, getsockname, getpeername
  case socketpair, setsockopt, getsockopt, clone, fork, vfork, execve, exit, wait4, kill, uname
  case semget, semop, semctl, shmdt, msgget, msgsnd, msgrcv, msgctl, fcntl, flock, fsync
  case fdatasync, truncate, ftruncate, getdents, getcwd, chdir, fchdir, rename, mkdir, rmdir
  case creat, link, unlink, symlink, readlink, chmod, fchmod, chown, fchown, lchown, umask
  case gettimeofday, getrlimit, getrusage, sysinfo, times, ptrace, getuid, syslog, getgid, setuid
  case setgid, geteuid, getegid, setpgid, getppid, getpgrp, setsid, setreuid, setregid, getgroups
  case setgroups, setresuid, getresuid, setresgid, getresgid, getpgid, setfsuid, setfsgid, getsid
  case capget, capset, rtSigpending, rtSigtimedwait, rtSigqueueinfo, rtSigsuspend, sigaltstack
  case utime, mknod, uselib, personality, ustat, statfs, fstatfs, sysfs, getpriority, setpriority
  case schedSetparam, schedGetparam, schedSetscheduler, schedGetscheduler, schedGetPriorityMax
  case schedGetPriorityMin, schedRrGetInterval, mlock, munlock, mlockall, munlockall, vhangup
  case modifyLdt, pivotRoot, sysctl, prctl, archPrctl, adjtimex, setrlimit, chroot, sync, acct
  case settimeofday, mount, umount2, swapon, swapoff, reboot, sethostname, setdomainname, iopl
  case ioperm, createModule, initModule, deleteModule, getKernelSyms, queryModule, quotactl
  case nfsservctl, getpmsg, putpmsg, afsSyscall, tuxcall, security, gettid, readahead, setxattr
  case lsetxattr, fsetxattr, getxattr, lgetxattr, fgetxattr, listxattr, llistxattr, flistxattr
  case removexattr, lremovexattr, fremovexattr, tkill, time, futex, schedSetaffinity
  case schedGetaffinity, setThreadArea, ioSetup, ioDestroy, ioGetevents, ioSubmit, ioCancel
  case getThreadArea, lookupDcookie, epollCreate, epollCtlOld, epollWaitOld, remapFilePages
  case getdents64, setTidAddress, restartSyscall, semtimedop, fadvise64, timerCreate, timerSettime
  case timerGettime, timerGetoverrun, timerDelete, clockSettime, clockGettime, clockGetres
  case clockNanosleep, exitGroup, epollWait, epollCtl, tgkill, utimes, vserver, mbind
  case setMempolicy, getMempolicy, mqOpen, mqUnlink, mqTimedsend, mqTimedreceive, mqNotify
  case mqGetsetattr, kexecLoad, waitid, addKey, requestKey, keyctl, ioprioSet, ioprioGet
  case inotifyInit, inotifyAddWatch, inotifyRmWatch, migratePages, openat, mkdirat, mknodat
  case fchownat, futimesat, newfstatat, unlinkat, renameat, linkat, symlinkat, readlinkat
  case fchmodat, faccessat, pselect6, ppoll, unshare, setRobustList, getRobustList, splice, tee
  case syncFileRange, vmsplice, movePages, utimensat, epollPwait, signalfd, timerfdCreate, eventfd
  case fallocate, timerfdSettime, timerfdGettime, accept4, signalfd4, eventfd2, epollCreate1, dup3
  case pipe2, inotifyInit1, preadv, pwritev, rtTgsigqueueinfo, perfEventOpen, recvmmsg
  case fanotifyInit, fanotifyMark, prlimit64, nameToHandleAt, openByHandleAt, clockAdjtime, syncfs
  case sendmmsg, setns, getcpu, processVmReadv, processVmWritev, kcmp, finitModule, schedSetattr
  case schedGetattr, renameat2, seccomp, getrandom, memfdCreate, kexecFileLoad, bpf, execveat
  case userfaultfd, membarrier, mlock2, copyFileRange, preadv2, pwritev2, pkeyMprotect, pkeyAlloc
  case pkeyFree, statx, ioPgetevents, rseq
  case pidfdSendSignal = 424
  case ioUringSetup, ioUringEnter, ioUringRegister, openTree, moveMount, fsopen, fsconfig, fsmount
  case fspick, pidfdOpen, clone3, closeRange, openat2, pidfdGetfd, faccessat2, processMadvise
  case epollPwait2, mountSetattr, quotactlFd, landlockCreateRuleset, landlockAddRule
  case landlockRestrictSelf, memfdSecret, processMrelease, futexWaitv, setMempolicyHomeNode

  /// The name in Linux's manual, such as `epoll_wait`.
  package var name: String {
    "\(self)".map { $0.isUppercase ? "_" + $0.lowercased() : String($0) }.joined()
  }
}
