//go:build nocturne

package nocturne

import (
	"encoding/hex"
	"fmt"
	"math/bits"
	"net/netip"
	"runtime"
	"syscall"
	"unsafe"
)

// A network turns the system calls of package net into calls of Nocturne's sockets. No call
// blocks, so package net waits as always.
type network struct {
	ctx *Context
	// sockets is indexed by number. A closed one leaves nil.
	sockets []*socket
	// unanswered has the calls that Nocturne has not got yet, each with a comma before it.
	unanswered []byte
}

// A socket has the latest news, less what the program has read and written since.
type socket struct {
	socketNews
	isDatagram bool
	// wantsPacketInfo is the option IP_PKTINFO.
	wantsPacketInfo bool
}

// The bits of socketNews.events.
const canRead, canWrite = 1, 2

// socketOptions has those with an effect, by level and number.
var socketOptions = map[[2]int]string{
	{syscall.SOL_SOCKET, syscall.SO_REUSEADDR}:   "SO_REUSEADDR",
	{syscall.SOL_SOCKET, 15}:                     "SO_REUSEPORT",
	{syscall.SOL_SOCKET, syscall.SO_KEEPALIVE}:   "SO_KEEPALIVE",
	{syscall.SOL_SOCKET, syscall.SO_LINGER}:      "SO_LINGER",
	{syscall.SOL_SOCKET, syscall.SO_SNDBUF}:      "SO_SNDBUF",
	{syscall.SOL_SOCKET, syscall.SO_RCVBUF}:      "SO_RCVBUF",
	{syscall.IPPROTO_TCP, syscall.TCP_KEEPIDLE}:  "TCP_KEEPIDLE",
	{syscall.IPPROTO_TCP, syscall.TCP_KEEPINTVL}: "TCP_KEEPINTVL",
	{syscall.IPPROTO_TCP, syscall.TCP_KEEPCNT}:   "TCP_KEEPCNT",
	{syscall.IPPROTO_TCP, 18}:                    "TCP_USER_TIMEOUT",
}

// post makes a call that cannot fail, and does not wait for it.
func (n *network) post(name string, values ...any) {
	n.unanswered = appendList(append(n.unanswered, ','), name, values...)
}

func (n *network) endStep() {
	if len(n.unanswered) > 0 {
		n.ctx.do("sockets", n.takeCalls())
	}
}

func (n *network) takeCalls() verbatim {
	list := append(n.unanswered, ']')
	list[0], n.unanswered = '[', list[:0]
	return list
}

// ask makes a call, and returns its result.
func (n *network) ask(name string, values ...any) (JSON, syscall.Errno) {
	n.post(name, values...)
	s := n.ctx.server
	answer := parseLine(s.ask(fmt.Appendf(nil, `{"seq":%d,"sockets":%s}`, s.seq, n.takeCalls())))
	n.take(answer.News)
	if answer.Lacks != "" {
		n.ctx.lack(answer.Lacks)
	}
	return answer.Result, errorNumbers[answer.Error]
}

func (n *network) do(name string, values ...any) (int, syscall.Errno) {
	_, err := n.ask(name, values...)
	return 0, err
}

func (n *network) take(list newsList) {
	for _, news := range list {
		s := n.sockets[news.number]
		if news.events&^s.events != 0 || len(news.bytes) > 0 {
			runtime.Sim.Wake(runtime.SimFirstSocket + s.number)
		}
		s.events, s.room, s.bytes = news.events, news.room, append(s.bytes, news.bytes...)
	}
}

func (n *network) open(family, kind, protocol int) (int, syscall.Errno) {
	name := map[int]string{syscall.SOCK_STREAM: "tcp", syscall.SOCK_DGRAM: "udp"}[kind]
	switch {
	case family == syscall.AF_INET6:
		// Package net asks this once, whatever the program wants.
		if !isCalledBy("net.(*ipStackCapabilities).probe") {
			n.ctx.lack("IPv6")
		}
		return 0, syscall.EAFNOSUPPORT
	case family == syscall.AF_UNIX:
		n.ctx.lack("a Unix socket")
		return 0, syscall.EAFNOSUPPORT
	case family != syscall.AF_INET, name == "":
		n.ctx.lack("a socket that is neither TCP nor UDP")
		return 0, syscall.EAFNOSUPPORT
	case protocol > syscall.IPPROTO_UDP:
		return 0, syscall.EPROTONOSUPPORT
	}
	return n.add(func(number int) syscall.Errno {
		n.sockets[number].isDatagram = kind == syscall.SOCK_DGRAM
		n.post("open", number, name)
		return 0
	})
}

// add gives a new socket the lowest free number, and returns its descriptor.
func (n *network) add(create func(number int) syscall.Errno) (int, syscall.Errno) {
	number := 0
	for number < len(n.sockets) && n.sockets[number] != nil {
		number++
	}
	if number == runtime.SimMaxSockets {
		return 0, syscall.EMFILE
	} else if number == len(n.sockets) {
		n.sockets = append(n.sockets, nil)
	}
	n.sockets[number] = &socket{socketNews: socketNews{number: number, events: canRead | canWrite}}
	err := create(number)
	if err != 0 {
		n.sockets[number] = nil
	}
	return runtime.SimFirstSocket + number, err
}

func (n *network) perform(s *socket, c call) (int, syscall.Errno) {
	if s == nil {
		return 0, syscall.EBADF
	}
	switch c.Trap {
	case syscall.SYS_READ, syscall.SYS_RECVFROM:
		bytes, sender, err := n.read(s, c.int(2), c.int(3))
		setAddress(c.Pointers[4], sender)
		return copy(c.bytes(1), bytes), err
	case syscall.SYS_WRITE, syscall.SYS_SENDTO:
		return n.write(s, c.bytes(1), c.Pointers[4])
	case syscall.SYS_WRITEV:
		return n.write(s, joined((*syscall.Iovec)(c.Pointers[1]), c.int(2)), nil)
	case syscall.SYS_RECVMSG:
		return n.receiveMessage(s, (*syscall.Msghdr)(c.Pointers[1]), c.int(2))
	case syscall.SYS_SENDMSG:
		return n.sendMessage(s, (*syscall.Msghdr)(c.Pointers[1]))
	case syscall.SYS_RECVMMSG, sendBatch:
		return n.transferBatch(s, c)
	case syscall.SYS_BIND:
		return n.do("bind", s.number, addressAt(c.Pointers[1]))
	case syscall.SYS_LISTEN:
		return n.do("listen", s.number)
	case syscall.SYS_ACCEPT4:
		return n.add(func(number int) syscall.Errno { return n.askForAddress(c, "accept", s.number, number) })
	case syscall.SYS_CONNECT:
		return n.do("connect", s.number, addressAt(c.Pointers[1]))
	case syscall.SYS_GETSOCKNAME:
		return 0, n.askForAddress(c, "getsockname", s.number)
	case syscall.SYS_GETPEERNAME:
		return 0, n.askForAddress(c, "getpeername", s.number)
	case syscall.SYS_GETSOCKOPT:
		return n.getOption(s, c)
	case syscall.SYS_SETSOCKOPT:
		return n.setOption(s, c)
	case syscall.SYS_SHUTDOWN:
		return n.do("shutdown", s.number, []string{"read", "write", "both"}[c.int(1)])
	case syscall.SYS_CLOSE:
		n.sockets[s.number] = nil
		n.post("close", s.number)
		return 0, 0
	}
	return n.ctx.lackCall(c.Trap)
}

func (n *network) askForAddress(c call, name string, values ...any) syscall.Errno {
	result, err := n.ask(name, values...)
	if err == 0 {
		setAddress(c.Pointers[1], decode[string](result))
	}
	return err
}

func (n *network) lackOption(c call) (int, syscall.Errno) {
	n.ctx.lack(fmt.Sprintf("the socket option %d of level %d", c.int(2), c.int(1)))
	return 0, syscall.ENOPROTOOPT
}

// getOption has the error, and the kind of the socket, which golang.org/x/sys asks for each address.
func (n *network) getOption(s *socket, c call) (int, syscall.Errno) {
	kind, protocol := syscall.SOCK_STREAM, syscall.IPPROTO_TCP
	if s.isDatagram {
		kind, protocol = syscall.SOCK_DGRAM, syscall.IPPROTO_UDP
	}
	known := map[int]int{
		syscall.SO_ERROR: 0, syscall.SO_DOMAIN: syscall.AF_INET, syscall.SO_TYPE: kind, syscall.SO_PROTOCOL: protocol,
	}
	value, isKnown := known[c.int(2)]
	if c.int(1) != syscall.SOL_SOCKET || !isKnown {
		return n.lackOption(c)
	} else if c.int(2) == syscall.SO_ERROR {
		_, err := n.ask("error", s.number)
		value = int(err)
	}
	*(*int32)(c.Pointers[3]) = int32(value)
	return 0, 0
}

func (n *network) setOption(s *socket, c call) (int, syscall.Errno) {
	if c.int(1) == syscall.IPPROTO_IP && c.int(2) == syscall.IP_PKTINFO {
		s.wantsPacketInfo = *(*byte)(c.Pointers[3]) != 0
	}
	// These would change what a peer or the program reads.
	isTimestamp := c.int(2) == syscall.SO_TIMESTAMP || c.int(2) == syscall.SO_TIMESTAMPNS
	if c.int(1) == syscall.IPPROTO_UDP || c.int(1) == syscall.SOL_SOCKET && isTimestamp {
		return n.lackOption(c)
	}
	name := socketOptions[[2]int{c.int(1), c.int(2)}]
	if name == "" {
		return 0, 0
	}
	value := int(*(*uint32)(c.Pointers[3]))
	if name == "SO_LINGER" && *(*syscall.Linger)(c.Pointers[3]) == (syscall.Linger{Onoff: 1}) {
		value = 0
	} else if name == "SO_LINGER" {
		value = 1
	}
	return n.do("setsockopt", s.number, name, value)
}

// read returns at most so many bytes of a stream, or a whole datagram with its sender.
func (n *network) read(s *socket, room, flags int) (bytes []byte, sender string, err syscall.Errno) {
	if flags &^= syscall.MSG_DONTWAIT | syscall.MSG_CMSG_CLOEXEC; flags != 0 {
		n.ctx.lack(fmt.Sprintf("the flags %#x to read a socket", flags))
		return nil, "", syscall.EOPNOTSUPP
	}
	if len(s.bytes) > 0 {
		if room > len(s.bytes) {
			room = len(s.bytes)
		}
		bytes, s.bytes = s.bytes[:room], s.bytes[room:]
		n.post("consume", s.number, room)
		return bytes, "", 0
	} else if s.events&canRead == 0 {
		return nil, "", syscall.EAGAIN
	}
	result, err := n.ask("recv", s.number)
	if err != 0 || string(result) == "null" {
		return nil, "", err
	}
	datagram := decode[[2]string](result)
	bytes, _ = hex.DecodeString(datagram[0])
	return bytes, datagram[1], 0
}

func (n *network) write(s *socket, bytes []byte, address unsafe.Pointer) (int, syscall.Errno) {
	if s.events&canWrite == 0 {
		return 0, syscall.EAGAIN
	} else if len(bytes) > maxChunk {
		bytes = bytes[:maxChunk]
	}
	values := []any{s.number, hex.EncodeToString(bytes)}
	if address != nil {
		values = append(values, addressAt(address))
	}
	if len(bytes) < s.room && len(n.unanswered) < maxChunk {
		s.room -= len(bytes)
		n.post("send", values...)
		return len(bytes), 0
	}
	result, err := n.ask("send", values...)
	if err != 0 {
		return 0, err
	}
	return decode[int](result), 0
}

func addressAt(place unsafe.Pointer) string {
	raw := *(*syscall.RawSockaddrInet4)(place)
	return netip.AddrPortFrom(netip.AddrFrom4(raw.Addr), bits.ReverseBytes16(raw.Port)).String()
}

// setAddress writes an address if there is one and a call asks for it. It returns the length.
func setAddress(place unsafe.Pointer, text string) uint32 {
	if place == nil || text == "" {
		return 0
	}
	address := netip.MustParseAddrPort(text)
	*(*syscall.RawSockaddrInet4)(place) = syscall.RawSockaddrInet4{
		Family: syscall.AF_INET, Port: bits.ReverseBytes16(address.Port()), Addr: address.Addr().As4(),
	}
	return syscall.SizeofSockaddrInet4
}
