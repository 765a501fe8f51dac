// swift-format-ignore-file: AlwaysUseLowerCamelCase

/// A structure of Linux on x86-64, with the names that its manual pages use.
///
/// Its fields must leave no gap, because the bytes of a gap would differ from run to run.
protocol Structure: BitwiseCopyable { init() }

extension Structure {
  static var size: Int { MemoryLayout<Self>.size }

  /// Missing bytes count as zeros.
  init(bytes: Bytes) {
    // Safe: the buffer has the value's size, and any bits are a value.
    self = unsafe bytes.resized(to: Self.size).withUnsafeBytes {
      unsafe $0.loadUnaligned(as: Self.self)
    }
  }

  // Safe: the bytes are copied at once.
  var bytes: Bytes { unsafe withUnsafeBytes(of: self) { unsafe Bytes($0) } }
}

/// The lowest bits of a number, for a narrower field.
func narrow<Field: FixedWidthInteger>(_ value: Int) -> Field { Field(truncatingIfNeeded: value) }

// MARK: Time

/// With microseconds in its second field, it is a `timeval`.
struct Timespec: Structure {
  var tv_sec: Int = 0
  var tv_nsec: Int = 0
}

/// With `timeval`s, it is an `itimerval`.
struct Itimerspec: Structure {
  var it_interval: Timespec = Timespec()
  var it_value: Timespec = Timespec()
}

struct Sigevent: Structure {
  var sigev_value: Int = 0
  var sigev_signo: Int32 = 0
  var sigev_notify: Int32 = 0
  var sigev_notify_thread_id: Int32 = 0
}

struct Tms: Structure {
  var tms_utime: Int = 0
  var tms_stime: Int = 0
  var tms_cutime: Int = 0
  var tms_cstime: Int = 0
}

struct Timex: Structure {
  var modes: UInt32 = 0
  var padding: UInt32 = 0
  /// From `offset` to `tolerance`.
  var corrections: InlineArray<8, Int> = InlineArray(repeating: 0)
  var time: Timespec = Timespec()
  var tick: Int = 0
  var rest: InlineArray<14, Int> = InlineArray(repeating: 0)
}

// MARK: Files

struct Stat: Structure {
  var st_dev: Int = 0
  var st_ino: Int = 0
  var st_nlink: Int = 0
  var st_mode: UInt32 = 0
  var st_uid: UInt32 = 0
  var st_gid: UInt32 = 0
  var padding: UInt32 = 0
  var st_rdev: Int = 0
  var st_size: Int = 0
  var st_blksize: Int = 0
  var st_blocks: Int = 0
  var st_atim: Timespec = Timespec()
  var st_mtim: Timespec = Timespec()
  var st_ctim: Timespec = Timespec()
  var unused: InlineArray<3, Int> = InlineArray(repeating: 0)
}

struct Statfs: Structure {
  var f_type: Int = 0
  var f_bsize: Int = 0
  var f_blocks: Int = 0
  var f_bfree: Int = 0
  var f_bavail: Int = 0
  var f_files: Int = 0
  var f_ffree: Int = 0
  var f_fsid: Int = 0
  var f_namelen: Int = 0
  var f_frsize: Int = 0
  var f_flags: Int = 0
  var f_spare: InlineArray<4, Int> = InlineArray(repeating: 0)
}

/// The name follows it.
struct Dirent64: Structure {
  var d_ino: Int = 0
  var d_off: Int = 0
  var d_reclen: UInt16 = 0
  var d_type: UInt8 = 0
}

struct Flock: Structure {
  var l_type: Int16 = 0
  var l_whence: Int16 = 0
  var padding: Int32 = 0
  var l_start: Int = 0
  var l_len: Int = 0
  var l_pid: Int32 = 0
}

struct Iovec: Structure {
  var iov_base: Int = 0
  var iov_len: Int = 0
}

struct Pollfd: Structure {
  var fd: Int32 = 0
  var events: UInt16 = 0
  var revents: UInt16 = 0
}

/// Its `data` is not aligned.
struct EpollEvent: Structure {
  var events: UInt32 = 0
  var data: InlineArray<2, UInt32> = InlineArray(repeating: 0)
}

struct Iocb: Structure {
  var aio_data: Int = 0
  var aio_key: UInt32 = 0
  var aio_rw_flags: Int32 = 0
  var aio_lio_opcode: UInt16 = 0
  var aio_reqprio: Int16 = 0
  var aio_fildes: Int32 = 0
  var aio_buf: Int = 0
  var aio_nbytes: Int = 0
  var aio_offset: Int = 0
  var aio_reserved2: Int = 0
  var aio_flags: Int32 = 0
  var aio_resfd: Int32 = 0
}

struct IOEvent: Structure {
  var data: Int = 0
  var obj: Int = 0
  var res: Int = 0
  var res2: Int = 0
}

// MARK: Processes and the machine

struct Rlimit: Structure {
  var rlim_cur: Int = 0
  var rlim_max: Int = 0
}

struct Rusage: Structure {
  var ru_utime: Timespec = Timespec()
  var ru_stime: Timespec = Timespec()
  var ru_maxrss: Int = 0
  var counts: InlineArray<13, Int> = InlineArray(repeating: 0)
}

struct Sysinfo: Structure {
  var uptime: Int = 0
  var loads: InlineArray<3, Int> = InlineArray(repeating: 0)
  var totalram: Int = 0
  var freeram: Int = 0
  var sharedram: Int = 0
  var bufferram: Int = 0
  var totalswap: Int = 0
  var freeswap: Int = 0
  var procs: Int = 0
  var totalhigh: Int = 0
  var freehigh: Int = 0
  var mem_unit: Int = 1
}

/// With its `ipc_perm` at the start.
struct ShmidDs: Structure {
  var key: Int32 = 0
  var uid: UInt32 = 0
  var gid: UInt32 = 0
  var cuid: UInt32 = 0
  var cgid: UInt32 = 0
  var mode: UInt32 = 0
  var unusedInPerm: InlineArray<3, Int> = InlineArray(repeating: 0)
  var shm_segsz: Int = 0
  var shm_atime: Int = 0
  var shm_dtime: Int = 0
  var shm_ctime: Int = 0
  var shm_cpid: Int32 = 0
  var shm_lpid: Int32 = 0
  var shm_nattch: Int = 0
  var unused: InlineArray<2, Int> = InlineArray(repeating: 0)
}

struct CapabilityHeader: Structure {
  var version: UInt32 = 0
  var pid: Int32 = 0
}

// MARK: Signals

/// The kernel's own, which differs from that of the C library.
struct Sigaction: Structure {
  var sa_handler: Int = 0
  var sa_flags: Int = 0
  var sa_restorer: Int = 0
  var sa_mask: Int = 0
}

/// A `stack_t`.
struct SignalStack: Structure {
  var ss_sp: Int = 0
  var ss_flags: Int32 = 0
  var padding: Int32 = 0
  var ss_size: Int = 0
}

/// The start of a `siginfo_t`. For a timer, `si_pid` and `si_uid` are its number and its overruns.
/// For a fault, they are the address. For a child, `si_value` is its status.
struct Siginfo: Structure {
  var si_signo: Int32 = 0
  var si_errno: Int32 = 0
  var si_code: Int32 = 0
  var padding: Int32 = 0
  var si_pid: Int32 = 0
  var si_uid: Int32 = 0
  var si_value: Int = 0
}

/// Its start.
struct SignalfdSiginfo: Structure {
  var ssi_signo: Int32 = 0
  var ssi_errno: Int32 = 0
  var ssi_code: Int32 = 0
  var ssi_pid: Int32 = 0
  var ssi_uid: Int32 = 0
  var ssi_fd: Int32 = 0
  var ssi_tid: Int32 = 0
  var ssi_band: Int32 = 0
  var ssi_overrun: Int32 = 0
  var ssi_trapno: Int32 = 0
  var ssi_status: Int32 = 0
  var ssi_int: Int32 = 0
  var ssi_ptr: Int = 0
}
