// swift-format-ignore-file: AlwaysUseLowerCamelCase

// The flags and numbers of Linux on x86-64, by the names that its manual pages use.

// MARK: open(2)

let O_ACCMODE: Int = 3
let O_RDONLY: Int = 0
let O_WRONLY: Int = 1
let O_RDWR: Int = 2
let O_CREAT: Int = 0x40
let O_EXCL: Int = 0x80
let O_TRUNC: Int = 0x200
let O_APPEND: Int = 0x400
let O_NONBLOCK: Int = 0x800
let O_DSYNC: Int = 0x1000
let O_ASYNC: Int = 0x2000
let O_DIRECT: Int = 0x4000
let O_LARGEFILE: Int = 0x8000
let O_DIRECTORY: Int = 0x1_0000
let O_NOFOLLOW: Int = 0x2_0000
let O_NOATIME: Int = 0x4_0000
let O_CLOEXEC: Int = 0x8_0000
let O_SYNC: Int = 0x10_1000
let O_PATH: Int = 0x20_0000
let O_TMPFILE: Int = 0x40_0000

// MARK: Paths

let AT_FDCWD: Int = -100
let AT_SYMLINK_NOFOLLOW: Int = 0x100
let AT_REMOVEDIR: Int = 0x200
let AT_EACCESS: Int = 0x200
let AT_SYMLINK_FOLLOW: Int = 0x400
let AT_NO_AUTOMOUNT: Int = 0x800
let AT_EMPTY_PATH: Int = 0x1000
let RENAME_NOREPLACE: Int = 1
let R_OK: Int = 4
let W_OK: Int = 2
let X_OK: Int = 1
let S_IFMT: Int = 0o170000
let UTIME_NOW: Int = 0x3FFF_FFFF
let UTIME_OMIT: Int = 0x3FFF_FFFE

// MARK: Descriptors

let FD_CLOEXEC: Int = 1
let CLOSE_RANGE_UNSHARE: Int = 2
let CLOSE_RANGE_CLOEXEC: Int = 4
let EFD_SEMAPHORE: Int = 1
let MFD_CLOEXEC: Int = 1
let MFD_ALLOW_SEALING: Int = 2
let FALLOC_FL_KEEP_SIZE: Int = 1
let RWF_HIPRI: Int = 1
let RWF_DSYNC: Int = 2
let RWF_SYNC: Int = 4
let RWF_APPEND: Int = 0x10
let IOCB_FLAG_RESFD: Int = 1
let LOCK_SH: Int = 1
let LOCK_EX: Int = 2
let LOCK_NB: Int = 4
let LOCK_UN: Int = 8
let PIPE_BUF: Int = 4_096
let IOV_MAX: Int = 1_024

// MARK: poll(2) and epoll(7)

/// With `POLLRDNORM`.
let POLLIN: Int = 0x1 | 0x40
/// With `POLLWRNORM`.
let POLLOUT: Int = 0x4 | 0x100
let POLLPRI: Int = 0x2
let POLLERR: Int = 0x8
let POLLHUP: Int = 0x10
let POLLNVAL: Int = 0x20
let POLLRDHUP: Int = 0x2000
let EPOLLONESHOT: Int = 0x4000_0000
let EPOLLET: Int = 0x8000_0000

// MARK: Memory

let PROT_READ: Int = 1
let PROT_WRITE: Int = 2
let PROT_EXEC: Int = 4
let MAP_SHARED: Int = 1
let MAP_PRIVATE: Int = 2
let MAP_SHARED_VALIDATE: Int = 3
let MAP_TYPE: Int = 0xF
let MAP_FIXED: Int = 0x10
let MAP_ANONYMOUS: Int = 0x20
let MAP_32BIT: Int = 0x40
let MAP_GROWSDOWN: Int = 0x100
let MAP_HUGETLB: Int = 0x4_0000
let MAP_SYNC: Int = 0x8_0000
let MAP_FIXED_NOREPLACE: Int = 0x10_0000
let MREMAP_MAYMOVE: Int = 1
let MREMAP_FIXED: Int = 2
let MS_ASYNC: Int = 1
let MS_INVALIDATE: Int = 2
let MS_SYNC: Int = 4
let IPC_PRIVATE: Int = 0
let IPC_CREAT: Int = 0o1000
let IPC_EXCL: Int = 0o2000
let SHM_DEST: Int = 0o1000
let SHM_HUGETLB: Int = 0o4000
let SHM_RDONLY: Int = 0o10000
let SHM_RND: Int = 0o20000
let SHM_REMAP: Int = 0o40000
let SHM_EXEC: Int = 0o100000

// MARK: Sockets

let SOL_IP: Int = 0
let SOL_SOCKET: Int = 1
let SOL_TCP: Int = 6
let SOL_UDP: Int = 17
let SOL_NETLINK: Int = 270
let MSG_OOB: Int = 0x1
let MSG_PEEK: Int = 0x2
let MSG_CTRUNC: Int = 0x8
let MSG_TRUNC: Int = 0x20
let MSG_DONTWAIT: Int = 0x40
let MSG_WAITALL: Int = 0x100
let MSG_ERRQUEUE: Int = 0x2000
let MSG_NOSIGNAL: Int = 0x4000
let MSG_MORE: Int = 0x8000
let MSG_FASTOPEN: Int = 0x2000_0000
let MSG_CMSG_CLOEXEC: Int = 0x4000_0000
let SCM_RIGHTS: Int = 1
let SCM_CREDENTIALS: Int = 2
let SCM_MAX_FD: Int = 253
let NETLINK_ROUTE: Int = 0
let NETLINK_SOCK_DIAG: Int = 4

// MARK: Processes

let CSIGNAL: Int = 0xFF
let CLONE_VM: Int = 0x100
let CLONE_FS: Int = 0x200
let CLONE_FILES: Int = 0x400
let CLONE_SIGHAND: Int = 0x800
let CLONE_PIDFD: Int = 0x1000
let CLONE_VFORK: Int = 0x4000
let CLONE_PARENT: Int = 0x8000
let CLONE_THREAD: Int = 0x1_0000
let CLONE_SETTLS: Int = 0x8_0000
let CLONE_PARENT_SETTID: Int = 0x10_0000
let CLONE_CHILD_CLEARTID: Int = 0x20_0000
let CLONE_CHILD_SETTID: Int = 0x100_0000
let WNOHANG: Int = 1
let WSTOPPED: Int = 2
let WEXITED: Int = 4
let WCONTINUED: Int = 8
let WNOWAIT: Int = 0x100_0000
let ARCH_SET_FS: Int = 0x1002
let ARCH_GET_FS: Int = 0x1003
let RLIM_INFINITY: Int = -1

// MARK: Signals

let SIGILL: Int = 4
let SIGTRAP: Int = 5
let SIGABRT: Int = 6
let SIGBUS: Int = 7
let SIGFPE: Int = 8
let SIGKILL: Int = 9
let SIGSEGV: Int = 11
let SIGPIPE: Int = 13
let SIGALRM: Int = 14
let SIGTERM: Int = 15
let SIGCHLD: Int = 17
let SIGCONT: Int = 18
let SIGSTOP: Int = 19
let SIGTTOU: Int = 22
let SIGURG: Int = 23
let SIGXFSZ: Int = 25
let SIGVTALRM: Int = 26
let SIGPROF: Int = 27
let SIGWINCH: Int = 28
let SIGIO: Int = 29
let SIGRTMIN: Int = 32
let SIG_DFL: Int = 0
let SIG_IGN: Int = 1
let SA_NOCLDSTOP: Int = 1
let SA_NOCLDWAIT: Int = 2
let SA_ONSTACK: Int = 0x0800_0000
let SA_RESTART: Int = 0x1000_0000
let SA_NODEFER: Int = 0x4000_0000
let SA_RESETHAND: Int = 0x8000_0000
let SS_ONSTACK: Int = 1
let SS_DISABLE: Int = 2
let MINSIGSTKSZ: Int = 2_048
let SI_USER: Int = 0
let SI_TIMER: Int = -2
let SI_TKILL: Int = -6
let SI_KERNEL: Int = 0x80
let SEGV_ACCERR: Int = 2
let CLD_EXITED: Int = 1
let CLD_KILLED: Int = 2
let CLD_STOPPED: Int = 5
let CLD_CONTINUED: Int = 6
let SIGEV_NONE: Int = 1
let SIGEV_THREAD_ID: Int = 4

// MARK: Time

let CLOCK_TAI: Int = 11
let TIMER_ABSTIME: Int = 1
let TFD_TIMER_CANCEL_ON_SET: Int = 2
let FUTEX_CMD_MASK: Int = 0x7F
let FUTEX_CLOCK_REALTIME: Int = 0x100
let FUTEX_TID_MASK: Int = 0x3FFF_FFFF
let FUTEX_OWNER_DIED: Int = 0x4000_0000
let FUTEX_WAITERS: Int = 0x8000_0000
