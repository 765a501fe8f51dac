//go:build nocturne

package nocturne

import (
	"encoding/hex"
	"fmt"
	"math/bits"
	"net/netip"
	"runtime"
	"strings"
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
	// resolver is about to send a DNS query. That has the name for the refusal.
	resolver *socket
}

// A socket has the latest news, less what the program has read and written since.
type socket socketNews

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
	if answer.Refused != "" {
		n.ctx.refuse("%s", answer.Refused)
	}
	n.take(answer.News)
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
	case family == syscall.AF_INET6, family == syscall.AF_NETLINK:
		return 0, syscall.EAFNOSUPPORT
	case family == syscall.AF_UNIX:
		n.ctx.refuse("a Unix socket")
	case family != syscall.AF_INET, name == "":
		n.ctx.refuse("a socket that is neither TCP nor UDP")
	case protocol > syscall.IPPROTO_UDP:
		return 0, syscall.EPROTONOSUPPORT
	}
	return n.add(func(number int) syscall.Errno {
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
	n.sockets[number] = &socket{number: number, events: canRead | canWrite}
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
		return n.read(s, c)
	case syscall.SYS_WRITE, syscall.SYS_SENDTO:
		if s == n.resolver {
			n.ctx.refuse("DNS for %s, which is neither localhost nor a node", queriedName(c.bytes(1)))
		}
		if c.Pointers[4] == nil {
			return n.write(s, c.bytes(1))
		}
		return n.write(s, c.bytes(1), c.address(4))
	case syscall.SYS_WRITEV:
		var all []byte
		for _, part := range unsafe.Slice((*syscall.Iovec)(c.Pointers[1]), c.int(2)) {
			all = append(all, unsafe.Slice(part.Base, part.Len)...)
		}
		return n.write(s, all)
	case syscall.SYS_BIND:
		return n.do("bind", s.number, c.address(1))
	case syscall.SYS_LISTEN:
		return n.do("listen", s.number)
	case syscall.SYS_ACCEPT4:
		return n.add(func(number int) syscall.Errno { return n.askForAddress(c, "accept", s.number, number) })
	case syscall.SYS_CONNECT:
		if c.address(1) == "127.0.0.1:53" {
			n.resolver = s
		}
		return n.do("connect", s.number, c.address(1))
	case syscall.SYS_GETSOCKNAME:
		return 0, n.askForAddress(c, "getsockname", s.number)
	case syscall.SYS_GETPEERNAME:
		return 0, n.askForAddress(c, "getpeername", s.number)
	case syscall.SYS_GETSOCKOPT:
		if c.int(1) == syscall.SOL_SOCKET && c.int(2) == syscall.SO_ERROR {
			_, err := n.ask("error", s.number)
			*(*int32)(c.Pointers[3]) = int32(err)
		}
		return 0, 0
	case syscall.SYS_SETSOCKOPT:
		return n.setOption(s, c)
	case syscall.SYS_SHUTDOWN:
		return n.do("shutdown", s.number, []string{"read", "write", "both"}[c.int(1)])
	case syscall.SYS_CLOSE:
		n.sockets[s.number] = nil
		n.post("close", s.number)
		return 0, 0
	}
	return n.ctx.refuseCall(c.Trap)
}

// queriedName reads the labels after the header of a query (RFC 1035, §4.1).
func queriedName(query []byte) string {
	var labels []string
	for at := 12; at < len(query) && query[at] > 0 && at+int(query[at]) < len(query); at += 1 + int(query[at]) {
		labels = append(labels, string(query[at+1:][:query[at]]))
	}
	return strings.Join(labels, ".")
}

func (n *network) askForAddress(c call, name string, values ...any) syscall.Errno {
	result, err := n.ask(name, values...)
	if err == 0 {
		c.setAddress(1, decode[string](result))
	}
	return err
}

func (n *network) setOption(s *socket, c call) (int, syscall.Errno) {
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

func (n *network) read(s *socket, c call) (int, syscall.Errno) {
	if flags := c.int(3) &^ syscall.MSG_DONTWAIT; flags != 0 {
		n.ctx.refuse("the flags %#x to read a socket", flags)
	}
	if len(s.bytes) > 0 {
		count := copy(c.bytes(1), s.bytes)
		s.bytes = s.bytes[count:]
		n.post("consume", s.number, count)
		return count, 0
	} else if s.events&canRead == 0 {
		return 0, syscall.EAGAIN
	}
	result, err := n.ask("recv", s.number)
	if err != 0 || string(result) == "null" {
		return 0, err
	}
	datagram := decode[[2]string](result)
	bytes, _ := hex.DecodeString(datagram[0])
	c.setAddress(4, datagram[1])
	return copy(c.bytes(1), bytes), 0
}

func (n *network) write(s *socket, bytes []byte, address ...any) (int, syscall.Errno) {
	if s.events&canWrite == 0 {
		return 0, syscall.EAGAIN
	} else if len(bytes) > maxChunk {
		bytes = bytes[:maxChunk]
	}
	values := append([]any{s.number, hex.EncodeToString(bytes)}, address...)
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

func (c call) address(index int) string {
	raw := *(*syscall.RawSockaddrInet4)(c.Pointers[index])
	return netip.AddrPortFrom(netip.AddrFrom4(raw.Addr), bits.ReverseBytes16(raw.Port)).String()
}

// setAddress writes the address that a call asks for, if it does.
func (c call) setAddress(index int, text string) {
	if address := netip.MustParseAddrPort(text); c.Pointers[index] != nil {
		*(*syscall.RawSockaddrInet4)(c.Pointers[index]) = syscall.RawSockaddrInet4{
			Family: syscall.AF_INET, Port: bits.ReverseBytes16(address.Port()), Addr: address.Addr().As4(),
		}
	}
}
