// swift-format-ignore-file: AlwaysUseLowerCamelCase

// The commands and options that the kernel knows, by the names that Linux's manual pages use.
// Any other number is a lack.

/// The second argument of `fcntl`.
enum FileCommand: Int {
  case F_DUPFD, F_GETFD, F_SETFD, F_GETFL, F_SETFL, F_GETLK, F_SETLK, F_SETLKW, F_SETOWN, F_GETOWN
  case F_GETOWN_EX = 16
  case F_OFD_GETLK = 36
  case F_OFD_SETLK, F_OFD_SETLKW
  case F_DUPFD_CLOEXEC = 1_030
  case F_SETPIPE_SZ, F_GETPIPE_SZ
  case F_SET_RW_HINT = 1_036
}

/// The field `l_type` of a lock.
enum LockKind: Int { case F_RDLCK, F_WRLCK, F_UNLCK }

/// The origin of `lseek`.
enum Whence: Int { case SEEK_SET, SEEK_CUR, SEEK_END, SEEK_DATA, SEEK_HOLE }

/// The second argument of `ioctl`.
enum DeviceRequest: Int {
  case SIOCOUTQ = 0x5411
  case FIONREAD = 0x541B
  case FIONBIO = 0x5421
  case FIONCLEX = 0x5450
  case FIOCLEX, FIOASYNC

  static let ofTerminals: Range<Int> = 0x5400..<0x5500
}

/// The requests of `ioctl` about interfaces.
enum InterfaceRequest: Int {
  case SIOCGIFNAME = 0x8910
  case SIOCGIFCONF = 0x8912
  case SIOCGIFFLAGS
  case SIOCGIFADDR = 0x8915
  case SIOCGIFDSTADDR = 0x8917
  case SIOCGIFBRDADDR = 0x8919
  case SIOCGIFNETMASK = 0x891B
  case SIOCGIFMTU = 0x8921
  case SIOCGIFHWADDR = 0x8927
  case SIOCGIFINDEX = 0x8933
  case SIOCGIFTXQLEN = 0x8942
}

enum EpollOperation: Int {
  case EPOLL_CTL_ADD = 1
  case EPOLL_CTL_DEL, EPOLL_CTL_MOD
}

/// The field `aio_lio_opcode`.
enum AsynchronousCommand: Int {
  case IOCB_CMD_PREAD, IOCB_CMD_PWRITE, IOCB_CMD_FSYNC, IOCB_CMD_FDSYNC
  case IOCB_CMD_PREADV = 7
  case IOCB_CMD_PWRITEV
}

/// The last argument of `madvise`.
enum Advice: Int {
  case MADV_NORMAL, MADV_RANDOM, MADV_SEQUENTIAL, MADV_WILLNEED, MADV_DONTNEED
  case MADV_FREE = 8
  case MADV_REMOVE, MADV_DONTFORK, MADV_DOFORK, MADV_MERGEABLE, MADV_UNMERGEABLE, MADV_HUGEPAGE
  case MADV_NOHUGEPAGE, MADV_DONTDUMP, MADV_DODUMP, MADV_WIPEONFORK, MADV_KEEPONFORK, MADV_COLD
  case MADV_PAGEOUT, MADV_POPULATE_READ, MADV_POPULATE_WRITE
}

/// The second argument of `shmctl`.
enum SegmentCommand: Int {
  case IPC_RMID, IPC_SET, IPC_STAT
  case SHM_LOCK = 11
  case SHM_UNLOCK
}

enum FutexOperation: Int {
  case FUTEX_WAIT, FUTEX_WAKE
  case FUTEX_REQUEUE = 3
  case FUTEX_CMP_REQUEUE
  case FUTEX_LOCK_PI = 6
  case FUTEX_UNLOCK_PI, FUTEX_TRYLOCK_PI, FUTEX_WAIT_BITSET, FUTEX_WAKE_BITSET
}

/// The first argument of `getrlimit`.
enum Resource: Int, CaseIterable {
  case RLIMIT_CPU, RLIMIT_FSIZE, RLIMIT_DATA, RLIMIT_STACK, RLIMIT_CORE, RLIMIT_RSS, RLIMIT_NPROC
  case RLIMIT_NOFILE, RLIMIT_MEMLOCK, RLIMIT_AS, RLIMIT_LOCKS, RLIMIT_SIGPENDING, RLIMIT_MSGQUEUE
  case RLIMIT_NICE, RLIMIT_RTPRIO, RLIMIT_RTTIME
}

/// The first argument of `prctl`.
enum ProcessOption: Int {
  case PR_SET_PDEATHSIG = 1
  case PR_GET_PDEATHSIG, PR_GET_DUMPABLE, PR_SET_DUMPABLE
  case PR_GET_KEEPCAPS = 7
  case PR_SET_KEEPCAPS
  case PR_SET_NAME = 15
  case PR_GET_NAME
  case PR_CAPBSET_READ = 23
  case PR_GET_SECUREBITS = 27
  case PR_SET_TIMERSLACK = 29
  case PR_GET_TIMERSLACK
  case PR_SET_CHILD_SUBREAPER = 36
  case PR_GET_CHILD_SUBREAPER, PR_SET_NO_NEW_PRIVS, PR_GET_NO_NEW_PRIVS
  case PR_SET_THP_DISABLE = 41
  case PR_GET_THP_DISABLE
  case PR_CAP_AMBIENT = 47
  case PR_SET_VMA = 0x5356_4D41
}

enum SchedulingPolicy: Int {
  case SCHED_OTHER, SCHED_FIFO, SCHED_RR, SCHED_BATCH
  case SCHED_IDLE = 5

  var isRealTime: Bool { self == .SCHED_FIFO || self == .SCHED_RR }
}

/// The first field of a `sockaddr`.
enum AddressFamily: Int {
  case AF_UNSPEC, AF_UNIX, AF_INET
  case AF_INET6 = 10
  case AF_NETLINK = 16
}

/// The second argument of `socket`, without its flags.
enum SocketKind: Int {
  case SOCK_STREAM = 1
  case SOCK_DGRAM, SOCK_RAW
  case SOCK_SEQPACKET = 5

  static let mask: Int = 0xF
}

/// An option of a socket. Its number is its level times 256, plus its name.
enum SocketOption: Int, CaseIterable {
  case IP_TOS = 1
  case IP_TTL
  case IP_PKTINFO = 8
  case IP_MTU_DISCOVER = 10
  case IP_RECVERR
  case IP_FREEBIND = 15
  case IP_BIND_ADDRESS_NO_PORT = 24
  case IP_MULTICAST_IF = 32
  case IP_MULTICAST_TTL, IP_MULTICAST_LOOP
  case IP_MULTICAST_ALL = 49
  case SO_REUSEADDR = 0x102
  case SO_TYPE, SO_ERROR, SO_DONTROUTE, SO_BROADCAST, SO_SNDBUF, SO_RCVBUF, SO_KEEPALIVE
  case SO_OOBINLINE
  case SO_PRIORITY = 0x10C
  case SO_LINGER
  case SO_REUSEPORT = 0x10F
  case SO_PASSCRED, SO_PEERCRED, SO_RCVLOWAT, SO_SNDLOWAT, SO_RCVTIMEO, SO_SNDTIMEO
  case SO_ACCEPTCONN = 0x11E
  case SO_SNDBUFFORCE = 0x120
  case SO_RCVBUFFORCE
  case SO_PROTOCOL = 0x126
  case SO_DOMAIN
  case TCP_NODELAY = 0x601
  case TCP_MAXSEG, TCP_CORK, TCP_KEEPIDLE, TCP_KEEPINTVL, TCP_KEEPCNT, TCP_SYNCNT, TCP_LINGER2
  case TCP_DEFER_ACCEPT, TCP_WINDOW_CLAMP, TCP_INFO, TCP_QUICKACK, TCP_CONGESTION
  case TCP_USER_TIMEOUT = 0x612
  case TCP_FASTOPEN = 0x617
  case TCP_NOTSENT_LOWAT = 0x619
  case UDP_CORK = 0x1101
  case UDP_GRO = 0x1168
  case NETLINK_EXT_ACK = 0x10E0B
  case NETLINK_GET_STRICT_CHK

  init?(level: Int, name: Int) {
    guard 0..<256 ~= name else { return nil }
    self.init(rawValue: level << 8 | name)
  }

  var level: Int { rawValue >> 8 }
}

/// The field `nlmsg_type`.
enum NetlinkMessage: Int {
  case NLMSG_ERROR = 2
  case NLMSG_DONE
  case RTM_NEWLINK = 16
  case RTM_GETLINK = 18
  case RTM_NEWADDR = 20
  case RTM_GETADDR = 22
  case RTM_NEWROUTE = 24
  case RTM_GETROUTE = 26
}
