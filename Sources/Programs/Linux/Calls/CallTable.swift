/// Every system call that the kernel answers. The number of a row is that of its ``SystemCall``.
///
/// Any other call fails with `ENOSYS`, and is named as a lack. The limits in `Binaries.md` are
/// generated from the rows, and the oracle test has a case for each.
struct CallTable {
  private typealias K = Kernel

  let rows: [CallRow] = [
    transfers, descriptors, waits, openFiles, paths, names, sockets, memory, signals, processes,
    identities, scheduling, time, lacks,
  ].flatMap(\.self)
  private var byNumber: [CallRow?] = Array(repeating: nil, count: 512)

  init() {
    for row in rows {
      precondition(byNumber[row.call.rawValue] == nil, "\(row.call) has two rows")
      byNumber[row.call.rawValue] = row
    }
  }

  subscript(call: Call) -> CallRow? { call.kind.flatMap { byNumber[$0.rawValue] } }

  private static var transfers: [CallRow] {
    [
      CallRow(.read, K.sysRead, .int, .output, .size),
      CallRow(.write, K.sysWrite, .int, .input, .size),
      CallRow(.pread64, K.sysPread, .int, .output, .size, .long),
      CallRow(.pwrite64, K.sysPwrite, .int, .input, .size, .long),
      CallRow(.readv, K.sysReadv, .int, .address, .int),
      CallRow(.writev, K.sysWritev, .int, .address, .int),
      CallRow(.preadv, K.sysPreadv, .int, .address, .int, .long),
      CallRow(.pwritev, K.sysPwritev, .int, .address, .int, .long),
      CallRow(.preadv2, K.sysPreadv2, .int, .address, .int, .long, .long, .flags)
        .omits("It refuses `RWF_NOWAIT`."),
      CallRow(.pwritev2, K.sysPwritev2, .int, .address, .int, .long, .long, .flags)
        .omits("It refuses `RWF_NOWAIT`."),
      CallRow(.sendfile, K.sysSendfile, .int, .int, .address, .size)
        .omits("It reads no device, and copies at once, so a later write never changes its bytes."),
      CallRow(.ioSetup, K.sysIOSetup, .int, .address),
      CallRow(.ioDestroy, K.sysIODestroy, .address),
      CallRow(.ioSubmit, K.sysIOSubmit, .address, .long, .address)
        .omits("It takes only files, and refuses `IOCB_CMD_POLL`."),
      CallRow(.ioGetevents, K.sysIOGetevents, .address, .long, .long, .address, .address),
    ]
  }

  private static var descriptors: [CallRow] {
    [
      CallRow(.close, K.sysClose, .int),
      CallRow(.closeRange, K.sysCloseRange, .int, .int, .flags),
      CallRow(.dup, K.sysDup, .int),
      CallRow(.dup2, K.sysDup2, .int, .int),
      CallRow(.dup3, K.sysDup3, .int, .int, .flags),
      CallRow(.fcntl, K.sysFcntl, .int, .int, .long)
        .omits(
          "It refuses leases, seals, `F_NOTIFY` and `F_SETSIG`. `SIGIO` comes only for input. "
            + "Hints for writes have no effect."),
      CallRow(.ioctl, K.sysIoctl, .int, .flags, .address)
        .omits("It has the requests for all descriptors, and those that read a network interface."),
      CallRow(.pipe, K.sysPipe, .address),
      CallRow(.pipe2, K.sysPipe2, .address, .flags).omits("It refuses `O_DIRECT`."),
      CallRow(.eventfd, K.sysEventfd, .int),
      CallRow(.eventfd2, K.sysEventfd2, .int, .flags),
      CallRow(.memfdCreate, K.sysMemfdCreate, .text, .flags).omits("It refuses huge pages."),
    ]
  }

  private static var waits: [CallRow] {
    [
      CallRow(.poll, K.sysPoll, .address, .size, .int),
      CallRow(.ppoll, K.sysPpoll, .address, .size, .address, .address),
      CallRow(.select, K.sysSelect, .int, .address, .address, .address, .address),
      CallRow(.pselect6, K.sysPselect, .int, .address, .address, .address, .address, .address),
      CallRow(.epollCreate, K.sysEpollCreate, .int),
      CallRow(.epollCreate1, K.sysEpollCreate1, .flags),
      CallRow(.epollCtl, K.sysEpollCtl, .int, .int, .int, .address),
      CallRow(.epollWait, K.sysEpollWait, .int, .address, .int, .int),
      CallRow(.epollPwait, K.sysEpollPwait, .int, .address, .int, .int, .address),
      CallRow(.epollPwait2, K.sysEpollPwait2, .int, .address, .int, .address, .address),
      CallRow(.futex, K.sysFutex, .address, .flags, .int, .long, .address, .int)
        .omits("It refuses `FUTEX_WAKE_OP`, `FUTEX_LOCK_PI2`, and requeues with priorities."),
    ]
  }

  private static var openFiles: [CallRow] {
    let isHint: String = "It is only a hint."
    return [
      CallRow(.fstat, K.sysFstat, .int, .address)
        .omits("Only a change of data, names, modes or times moves a time, as under `noatime`."),
      CallRow(.fstatfs, K.sysFstatfs, .int, .address),
      CallRow(.lseek, K.sysLseek, .int, .long, .int)
        .omits("`SEEK_HOLE` finds no hole before the end, as Linux allows."),
      CallRow(.getdents64, K.sysGetdents, .int, .address, .int),
      CallRow(.fsync, K.sysFsync, .int),
      CallRow(.fdatasync, K.sysFsync, .int),
      CallRow(.sync, K.sysSync),
      CallRow(.syncfs, K.sysSyncfs, .int),
      CallRow(.ftruncate, K.sysFtruncate, .int, .long),
      CallRow(.fallocate, K.sysFallocate, .int, .flags, .long, .long)
        .omits("It makes no holes, and refuses all modes but `FALLOC_FL_KEEP_SIZE`."),
      CallRow(.flock, K.sysFlock, .int, .flags),
      CallRow(.fchdir, K.sysFchdir, .int),
      CallRow(.fchmod, K.sysFchmod, .int, .mode),
      CallRow(.fchown, K.sysFchown, .int, .int, .int),
      CallRow(.fadvise64, K.sysFadvise, .int, .long, .long, .int).isHarmless(isHint),
      CallRow(.readahead, K.sysReadahead, .int).isHarmless(isHint),
      CallRow(.syncFileRange, K.sysSyncFileRange, .int, .long, .long, .flags)
        .isHarmless("It promises nothing for a power loss."),
    ]
  }

  private static var paths: [CallRow] {
    [
      CallRow(.open, K.sysOpen, .text, .flags, .mode).omits("It refuses `O_TMPFILE`."),
      CallRow(.openat, K.sysOpenat, .int, .text, .flags, .mode).omits("It refuses `O_TMPFILE`."),
      CallRow(.creat, K.sysCreat, .text, .mode),
      CallRow(.stat, K.sysStat, .text, .address),
      CallRow(.lstat, K.sysLstat, .text, .address),
      CallRow(.newfstatat, K.sysFstatat, .int, .text, .address, .flags),
      CallRow(.statfs, K.sysStatfs, .text, .address),
      CallRow(.access, K.sysAccess, .text, .mode),
      CallRow(.faccessat, K.sysFaccessat, .int, .text, .mode),
      CallRow(.faccessat2, K.sysFaccessat2, .int, .text, .mode, .flags),
      CallRow(.readlink, K.sysReadlink, .text, .output, .int),
      CallRow(.readlinkat, K.sysReadlinkat, .int, .text, .output, .int),
      CallRow(.chdir, K.sysChdir, .text),
      CallRow(.getcwd, K.sysGetcwd, .output, .size),
      CallRow(.truncate, K.sysTruncate, .text, .long),
      CallRow(.chmod, K.sysChmod, .text, .mode).omits(
        "The bits setuid and setgid are only stored."),
      CallRow(.fchmodat, K.sysFchmodat, .int, .text, .mode),
      CallRow(.chown, K.sysChown, .text, .int, .int),
      CallRow(.lchown, K.sysLchown, .text, .int, .int),
      CallRow(.fchownat, K.sysFchownat, .int, .text, .int, .int, .flags),
      CallRow(.utime, K.sysUtime, .text, .address),
      CallRow(.utimes, K.sysUtimes, .text, .address),
      CallRow(.utimensat, K.sysUtimensat, .int, .text, .address, .flags),
    ]
  }

  private static var names: [CallRow] {
    let onlyTwo: String = "It makes no devices."
    return [
      CallRow(.mkdir, K.sysMkdir, .text, .mode),
      CallRow(.mkdirat, K.sysMkdirat, .int, .text, .mode),
      CallRow(.mknod, K.sysMknod, .text, .mode).omits(onlyTwo),
      CallRow(.mknodat, K.sysMknodat, .int, .text, .mode).omits(onlyTwo),
      CallRow(.symlink, K.sysSymlink, .text, .text),
      CallRow(.symlinkat, K.sysSymlinkat, .text, .int, .text),
      CallRow(.link, K.sysLink, .text, .text),
      CallRow(.linkat, K.sysLinkat, .int, .text, .int, .text, .flags),
      CallRow(.rmdir, K.sysRmdir, .text),
      CallRow(.unlink, K.sysUnlink, .text),
      CallRow(.unlinkat, K.sysUnlinkat, .int, .text, .flags),
      CallRow(.rename, K.sysRename, .text, .text),
      CallRow(.renameat, K.sysRenameat, .int, .text, .int, .text),
      CallRow(.renameat2, K.sysRenameat2, .int, .text, .int, .text, .flags)
        .omits("It refuses all flags but `RENAME_NOREPLACE`."),
    ]
  }

  private static var sockets: [CallRow] {
    let sending: String = "It refuses `MSG_OOB` and `MSG_FASTOPEN`."
    let receiving: String = "It refuses `MSG_TRUNC` on TCP."
    let controls: String =
      sending + " Its control messages are `SCM_RIGHTS`, `SCM_CREDENTIALS` and `IP_PKTINFO`."
      + " A socket that waits in its own queue is never closed."
    return [
      CallRow(.socket, K.sysSocket, .int, .flags, .int)
        .omits("It has TCP and UDP over IPv4, Unix sockets, and netlink's lists of interfaces."),
      CallRow(.socketpair, K.sysSocketpair, .int, .flags, .int, .address),
      CallRow(.bind, K.sysBind, .int, .socketAddress, .int),
      CallRow(.listen, K.sysListen, .int, .int).omits("Any number of connections may wait."),
      CallRow(.connect, K.sysConnect, .int, .socketAddress, .int),
      CallRow(.accept, K.sysAccept, .int, .address, .address),
      CallRow(.accept4, K.sysAccept4, .int, .address, .address, .flags),
      CallRow(.getsockname, K.sysGetsockname, .int, .address, .address),
      CallRow(.getpeername, K.sysGetpeername, .int, .address, .address),
      CallRow(.shutdown, K.sysShutdown, .int, .int),
      CallRow(.setsockopt, K.sysSetsockopt, .int, .int, .int, .input, .int)
        .omits(SocketOption.limits),
      CallRow(.getsockopt, K.sysGetsockopt, .int, .int, .int, .address, .address),
      CallRow(.sendto, K.sysSendto, .int, .input, .size, .flags, .socketAddress, .int)
        .omits(sending),
      CallRow(.recvfrom, K.sysRecvfrom, .int, .output, .size, .flags, .address, .address).omits(
        receiving),
      CallRow(.sendmsg, K.sysSendmsg, .int, .address, .flags).omits(controls),
      CallRow(.recvmsg, K.sysRecvmsg, .int, .address, .flags).omits(receiving),
      CallRow(.sendmmsg, K.sysSendmmsg, .int, .address, .int, .flags).omits(controls),
      CallRow(.recvmmsg, K.sysRecvmmsg, .int, .address, .int, .flags)
        .omits("It waits only for its first message."),
    ]
  }

  private static var memory: [CallRow] {
    let noSwap: String = "The machine has no swap."
    let segments: String = "A segment ends with the node's first process, as in a container."
    return [
      CallRow(.mmap, K.sysMmap, .address, .size, .flags, .flags, .int, .long)
        .omits("It refuses `MAP_GROWSDOWN` and huge pages. A store never finds the disk full."),
      CallRow(.munmap, K.sysMunmap, .address, .size),
      CallRow(.mprotect, K.sysMprotect, .address, .size, .flags),
      CallRow(.mremap, K.sysMremap, .address, .size, .size, .flags, .address)
        .omits("It refuses `MREMAP_DONTUNMAP`."),
      CallRow(.brk, K.sysBrk, .address),
      CallRow(.madvise, K.sysMadvise, .address, .size, .int)
        .omits("It refuses `MADV_REMOVE` on the disk. Advice about speed has no effect."),
      CallRow(.mincore, K.sysMincore, .address, .size, .address).omits("Every page is resident."),
      CallRow(.msync, K.sysMsync, .address, .size, .flags),
      CallRow(.mlock, K.sysMlock, .address, .size).isHarmless(noSwap),
      CallRow(.mlock2, K.sysMlock, .address, .size).isHarmless(noSwap),
      CallRow(.munlock, K.sysMlock, .address, .size).isHarmless(noSwap),
      CallRow(.mlockall, K.sysMlockall, .flags).isHarmless(noSwap),
      CallRow(.munlockall, K.sysNothing).isHarmless(noSwap),
      CallRow(.membarrier, K.sysMembarrier, .flags).isHarmless("One thread runs at a time."),
      CallRow(.shmget, K.sysShmget, .int, .size, .mode).omits(segments),
      CallRow(.shmat, K.sysShmat, .int, .address, .flags),
      CallRow(.shmdt, K.sysShmdt, .address),
      CallRow(.shmctl, K.sysShmctl, .int, .int, .address).omits(
        "It does not list the segments. `SHM_LOCK` has no effect."),
    ]
  }

  private static var signals: [CallRow] {
    [
      CallRow(.rtSigaction, K.sysSigaction, .int, .address, .address, .size),
      CallRow(.rtSigprocmask, K.sysSigprocmask, .int, .address, .address, .size),
      CallRow(.rtSigreturn, K.sysSigreturn),
      CallRow(.rtSigpending, K.sysSigpending, .address),
      CallRow(.rtSigsuspend, K.sysSigsuspend, .address),
      CallRow(.rtSigtimedwait, K.sysSigtimedwait, .address, .address, .address),
      CallRow(.rtSigqueueinfo, K.sysSigqueueinfo, .int, .int, .address),
      CallRow(.rtTgsigqueueinfo, K.sysTgsigqueueinfo, .int, .int, .int, .address),
      CallRow(.sigaltstack, K.sysSigaltstack, .address, .address)
        .omits("It refuses `SS_AUTODISARM`."),
      CallRow(.kill, K.sysKill, .int, .int),
      CallRow(.tkill, K.sysTkill, .int, .int),
      CallRow(.tgkill, K.sysTgkill, .int, .int, .int),
      CallRow(.signalfd, K.sysSignalfd, .int, .address, .size),
      CallRow(.signalfd4, K.sysSignalfd4, .int, .address, .size, .flags),
      CallRow(.pause, K.sysPause),
    ]
  }

  private static var processes: [CallRow] {
    let limits: String =
      "The limits on time, cores, locks and queues have no effect, because nothing reaches them."
    return [
      CallRow(.clone, K.sysClone, .flags, .address, .address, .address, .address)
        .omits(
          "It makes threads and ordinary children, up to 4,096 and 256. It refuses namespaces."),
      CallRow(.fork, K.sysFork),
      CallRow(.vfork, K.sysVfork),
      CallRow(.execve, K.sysExecve, .text, .address, .address),
      CallRow(.execveat, K.sysExecveat, .int, .text, .address, .address, .flags),
      CallRow(.exit, K.sysExit, .int),
      CallRow(.exitGroup, K.sysExitGroup, .int),
      CallRow(.wait4, K.sysWait4, .int, .address, .flags, .address),
      CallRow(.waitid, K.sysWaitid, .int, .int, .address, .flags, .address),
      CallRow(.setTidAddress, K.sysSetTidAddress, .address),
      CallRow(.setRobustList, K.sysSetRobustList, .address, .size),
      CallRow(.archPrctl, K.sysArchPrctl, .flags, .address).omits("It has only the segment FS."),
      CallRow(.prctl, K.sysPrctl, .int, .long)
        .omits("It has names, subreapers, the signal at a parent's end, and a few settings."),
      CallRow(.personality, K.sysPersonality, .flags).omits("It refuses all but the usual one."),
      CallRow(.getrlimit, K.sysGetrlimit, .int, .address),
      CallRow(.setrlimit, K.sysSetrlimit, .int, .address).omits(limits),
      CallRow(.prlimit64, K.sysPrlimit, .int, .int, .address, .address).omits(limits),
      CallRow(.getrusage, K.sysGetrusage, .int, .address)
        .omits("Its time follows from the number of system calls, and its memory is an estimate."),
      CallRow(.umask, K.sysUmask, .mode),
    ]
  }

  private static var identities: [CallRow] {
    [
      CallRow(.getpid, K.sysGetpid), CallRow(.gettid, K.sysGettid), CallRow(.getppid, K.sysGetppid),
      CallRow(.getpgrp, K.sysGetpgrp), CallRow(.getpgid, K.sysGetpgid, .int),
      CallRow(.getsid, K.sysGetsid, .int), CallRow(.setpgid, K.sysSetpgid, .int, .int),
      CallRow(.setsid, K.sysSetsid), CallRow(.getuid, K.sysGetuid), CallRow(.geteuid, K.sysGetuid),
      CallRow(.getgid, K.sysGetuid), CallRow(.getegid, K.sysGetuid),
      CallRow(.getresuid, K.sysGetresuid, .address, .address, .address),
      CallRow(.getresgid, K.sysGetresuid, .address, .address, .address),
      CallRow(.setuid, K.sysSetuid, .int), CallRow(.setgid, K.sysSetuid, .int),
      CallRow(.setreuid, K.sysSetreuid, .int, .int), CallRow(.setregid, K.sysSetreuid, .int, .int),
      CallRow(.setresuid, K.sysSetresuid, .int, .int, .int),
      CallRow(.setresgid, K.sysSetresuid, .int, .int, .int),
      CallRow(.getgroups, K.sysGetgroups, .int),
      CallRow(.capget, K.sysCapget, .address, .address),
      CallRow(.capset, K.sysCapset, .address, .address),
      CallRow(.uname, K.sysUname, .address),
      CallRow(.sysinfo, K.sysSysinfo, .address),
      CallRow(.getrandom, K.sysGetrandom, .address, .size, .flags),
    ]
  }

  private static var scheduling: [CallRow] {
    let bySeed: String = "The seed alone decides which thread runs."
    return [
      CallRow(.schedYield, K.sysNothing),
      CallRow(.getcpu, K.sysGetcpu, .address, .address),
      CallRow(.schedGetaffinity, K.sysGetaffinity, .int, .int, .address),
      CallRow(.schedSetaffinity, K.sysSetaffinity, .int, .int, .address),
      CallRow(.schedGetparam, K.sysGetparam, .int, .address),
      CallRow(.schedSetparam, K.sysSetparam, .int, .address),
      CallRow(.schedGetscheduler, K.sysGetscheduler, .int),
      CallRow(.schedSetscheduler, K.sysSetscheduler, .int, .int, .address).isHarmless(bySeed),
      CallRow(.schedGetPriorityMin, K.sysGetPriorityMin, .int),
      CallRow(.schedGetPriorityMax, K.sysGetPriorityMax, .int),
      CallRow(.schedRrGetInterval, K.sysGetInterval, .int, .address),
      CallRow(.getpriority, K.sysGetpriority, .int, .int),
      CallRow(.setpriority, K.sysSetpriority, .int, .int, .int).isHarmless(bySeed),
      CallRow(.ioprioGet, K.sysIoprioGet, .int, .int),
      CallRow(.ioprioSet, K.sysIoprioSet, .int, .int, .flags).isHarmless("It is only a hint."),
    ]
  }

  private static var time: [CallRow] {
    [
      CallRow(.clockGettime, K.sysClockGettime, .int, .address)
        .omits("All threads and processes of a node share one clock of CPU time."),
      CallRow(.clockGetres, K.sysClockGetres, .int, .address),
      CallRow(.gettimeofday, K.sysGettimeofday, .address, .address),
      CallRow(.time, K.sysTime, .address),
      CallRow(.times, K.sysTimes, .address),
      CallRow(.adjtimex, K.sysAdjtimex, .address),
      CallRow(.clockAdjtime, K.sysClockAdjtime, .int, .address),
      CallRow(.nanosleep, K.sysNanosleep, .address, .address),
      CallRow(.clockNanosleep, K.sysClockNanosleep, .int, .flags, .address, .address)
        .omits("It refuses the clocks of CPU time."),
      CallRow(.alarm, K.sysAlarm, .int),
      CallRow(.getitimer, K.sysGetitimer, .int, .address),
      CallRow(.setitimer, K.sysSetitimer, .int, .address, .address),
      CallRow(.timerCreate, K.sysTimerCreate, .int, .address, .address),
      CallRow(.timerSettime, K.sysTimerSettime, .int, .flags, .address, .address),
      CallRow(.timerGettime, K.sysTimerGettime, .int, .address),
      CallRow(.timerGetoverrun, K.sysTimerGetoverrun, .int),
      CallRow(.timerDelete, K.sysTimerDelete, .int),
      CallRow(.timerfdCreate, K.sysTimerfdCreate, .int, .flags),
      CallRow(.timerfdSettime, K.sysTimerfdSettime, .int, .flags, .address, .address),
      CallRow(.timerfdGettime, K.sysTimerfdGettime, .int, .address),
    ]
  }

  private static var lacks: [CallRow] {
    [
      CallRow.lacking(
        "the rights of root", .eperm, .setgroups, .chroot, .mount, .umount2, .ptrace, .sethostname,
        .settimeofday, .clockSettime),
      CallRow.lacking("namespaces", .eperm, .unshare, .setns),
      CallRow.lacking("io_uring", .enosys, .ioUringSetup),
      CallRow.lacking("watches on files", .enosys, .inotifyInit, .inotifyInit1, .fanotifyInit),
      CallRow.lacking("System V semaphores and queues", .enosys, .semget, .msgget, .mqOpen),
      // Programs have another way for this error, because many files give it.
      CallRow.lacking("splicing", .einval, isRoutine: true, .splice, .tee),
      CallRow.lacking(
        "extended attributes", .eopnotsupp, isRoutine: true, .getxattr, .lgetxattr, .fgetxattr,
        .listxattr, .llistxattr, .flistxattr),
      CallRow.lacking(
        "extended attributes", .eopnotsupp, .setxattr, .lsetxattr, .fsetxattr, .removexattr,
        .lremovexattr, .fremovexattr),
      CallRow.lacking(
        "a newer call", .enosys, isRoutine: true, .clone3, .rseq, .statx, .openat2, .copyFileRange,
        .pidfdOpen, .pkeyAlloc, .schedGetattr),
      CallRow.lacking("NUMA", .enosys, isRoutine: true, .getMempolicy, .setMempolicy, .mbind),
    ].flatMap(\.self)
  }
}
