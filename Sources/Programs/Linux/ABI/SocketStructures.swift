// swift-format-ignore-file: AlwaysUseLowerCamelCase

// The structures of sockets and of netlink; see ``Structure``.

struct Msghdr: Structure {
  var msg_name: Int = 0
  var msg_namelen: Int32 = 0
  var padding: Int32 = 0
  var msg_iov: Int = 0
  var msg_iovlen: Int = 0
  var msg_control: Int = 0
  var msg_controllen: Int = 0
  var msg_flags: Int32 = 0
  var lastPadding: Int32 = 0
}

struct Cmsghdr: Structure {
  var cmsg_len: Int = 0
  var cmsg_level: Int32 = 0
  var cmsg_type: Int32 = 0
}

struct Ucred: Structure {
  var pid: Int32 = 0
  var uid: Int32 = -1
  var gid: Int32 = -1
}

struct InPktinfo: Structure {
  var ipi_ifindex: Int32 = 0
  var ipi_spec_dst: UInt32 = 0
  var ipi_addr: UInt32 = 0
}

struct SockExtendedErr: Structure {
  var ee_errno: UInt32 = 0
  var ee_origin: UInt8 = 0
  var ee_type: UInt8 = 0
  var ee_code: UInt8 = 0
  var ee_pad: UInt8 = 0
  var ee_info: UInt32 = 0
  var ee_data: UInt32 = 0
}

/// The fields that the C library declares.
struct TCPInfo: Structure {
  var tcpi_state: UInt8 = 0
  var tcpi_ca_state: UInt8 = 0
  var tcpi_retransmits: UInt8 = 0
  var tcpi_probes: UInt8 = 0
  var tcpi_backoff: UInt8 = 0
  var tcpi_options: UInt8 = 0
  var scales: UInt16 = 0
  var tcpi_rto: UInt32 = 0
  var tcpi_ato: UInt32 = 0
  var tcpi_snd_mss: UInt32 = 0
  var tcpi_rcv_mss: UInt32 = 0
  var tcpi_unacked: UInt32 = 0
  /// From `tcpi_sacked` to `tcpi_last_ack_recv`.
  var history: InlineArray<8, UInt32> = InlineArray(repeating: 0)
  var tcpi_pmtu: UInt32 = 0
  var tcpi_rcv_ssthresh: UInt32 = 0
  var tcpi_rtt: UInt32 = 0
  var tcpi_rttvar: UInt32 = 0
  var tcpi_snd_ssthresh: UInt32 = 0
  var tcpi_snd_cwnd: UInt32 = 0
  var rest: InlineArray<5, UInt32> = InlineArray(repeating: 0)
}

struct Nlmsghdr: Structure {
  var nlmsg_len: UInt32 = 0
  var nlmsg_type: UInt16 = 0
  var nlmsg_flags: UInt16 = 0
  var nlmsg_seq: UInt32 = 0
  var nlmsg_pid: UInt32 = 0
}

struct Ifinfomsg: Structure {
  var ifi_family: UInt16 = 0
  var ifi_type: UInt16 = 0
  var ifi_index: Int32 = 0
  var ifi_flags: UInt32 = 0
  var ifi_change: UInt32 = 0
}

struct Ifaddrmsg: Structure {
  var ifa_family: UInt8 = 0
  var ifa_prefixlen: UInt8 = 0
  var ifa_flags: UInt8 = 0
  var ifa_scope: UInt8 = 0
  var ifa_index: UInt32 = 0
}

struct Rtmsg: Structure {
  var rtm_family: UInt8 = 0
  var rtm_dst_len: UInt8 = 0
  var rtm_src_len: UInt8 = 0
  var rtm_tos: UInt8 = 0
  var rtm_table: UInt8 = 0
  var rtm_protocol: UInt8 = 0
  var rtm_scope: UInt8 = 0
  var rtm_type: UInt8 = 0
  var rtm_flags: UInt32 = 0
}

/// The numbers of netlink's flags, attributes and values.
enum Netlink {
  static let NLM_F_MULTI: UInt16 = 2
  static let NLM_F_ACK: UInt16 = 4
  static let NLM_F_DUMP: UInt16 = 0x300
  static let IFLA_ADDRESS: Int = 1
  static let IFLA_IFNAME: Int = 3
  static let IFLA_MTU: Int = 4
  static let IFLA_TXQLEN: Int = 13
  static let IFLA_OPERSTATE: Int = 16
  static let IF_OPER_UP: UInt8 = 6
  static let IFF_LOWER_UP: Int = 0x1_0000
  static let IFA_ADDRESS: Int = 1
  static let IFA_LOCAL: Int = 2
  static let IFA_LABEL: Int = 3
  static let IFA_F_PERMANENT: UInt8 = 0x80
  static let RTA_DST: Int = 1
  static let RTA_OIF: Int = 4
  static let RTA_PREFSRC: Int = 7
  static let RT_TABLE_MAIN: UInt8 = 254
  static let RTPROT_KERNEL: UInt8 = 2
  static let RT_SCOPE_LINK: UInt8 = 253
  static let RT_SCOPE_HOST: UInt8 = 254
  static let RTN_UNICAST: UInt8 = 1
}
