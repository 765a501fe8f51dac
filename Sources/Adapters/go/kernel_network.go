//go:build nocturne

package nocturne

import (
	"encoding/hex"
	"encoding/json"
	"math/bits"
	"runtime"
	"syscall"
	"unsafe"
)

// A network has a program's TCP and UDP sockets. No call blocks, so package net waits as always.
type network struct {
	ctx *Context
	// sockets is indexed by descriptor, from the first one. A closed one leaves nil.
	sockets []*socket
	// streams is indexed by the number on the wire.
	streams           map[int]*socket
	dialled, lastPort int
}

type endpoint struct{ replica, port int }

type socket struct {
	// descriptor is 0 until a connection is accepted.
	descriptor, port, stream         int
	isDatagram, isBound, isListening bool
	// peer has the port 0 until the socket is connected.
	peer                endpoint
	backlog             []*socket
	datagrams           []datagram
	unread              []byte
	isAtEnd, isShutDown bool
	err                 syscall.Errno
}

type datagram struct {
	sender endpoint
	bytes  []byte
}

// datagramBody is a datagram on the wire. From and To are ports.
type datagramBody struct {
	From  int    `json:"from"`
	To    int    `json:"to"`
	Bytes string `json:"bytes"`
}

const firstFreePort, freePorts, maxDatagram = 32768, 28000, 65507

var streamErrors = map[string]syscall.Errno{
	"ECONNREFUSED": syscall.ECONNREFUSED, "ECONNRESET": syscall.ECONNRESET,
	"ETIMEDOUT": syscall.ETIMEDOUT,
}

func (n *network) open(family, kind, protocol int) (int, syscall.Errno) {
	switch {
	case family == syscall.AF_INET6, family == syscall.AF_NETLINK:
		return 0, syscall.EAFNOSUPPORT
	case family != syscall.AF_INET, kind != syscall.SOCK_STREAM && kind != syscall.SOCK_DGRAM:
		n.ctx.refuse("a socket that is neither TCP nor UDP")
	case protocol > syscall.IPPROTO_UDP:
		return 0, syscall.EPROTONOSUPPORT
	}
	return n.add(&socket{isDatagram: kind == syscall.SOCK_DGRAM})
}

func (n *network) add(s *socket) (int, syscall.Errno) {
	index := 0
	for index < len(n.sockets) && n.sockets[index] != nil {
		index++
	}
	if index == runtime.SimMaxSockets {
		return 0, syscall.EMFILE
	} else if index == len(n.sockets) {
		n.sockets = append(n.sockets, nil)
	}
	n.sockets[index], s.descriptor = s, runtime.SimFirstSocket+index
	return s.descriptor, 0
}

func (n *network) perform(s *socket, c call) (int, syscall.Errno) {
	if s == nil {
		return 0, syscall.EBADF
	}
	switch c.Trap {
	case syscall.SYS_READ, syscall.SYS_RECVFROM:
		return s.read(c)
	case syscall.SYS_WRITE:
		return n.write(s, c.bytes(1), s.peer)
	case syscall.SYS_SENDTO:
		return n.write(s, c.bytes(1), n.endpoint(c, 4))
	case syscall.SYS_WRITEV:
		var all []byte
		for _, part := range unsafe.Slice((*syscall.Iovec)(c.Pointers[1]), c.int(2)) {
			all = append(all, unsafe.Slice(part.Base, part.Len)...)
		}
		return n.write(s, all, s.peer)
	case syscall.SYS_BIND:
		return 0, n.bind(s, n.endpoint(c, 1))
	case syscall.SYS_LISTEN:
		s.isListening = true
		n.ctx.do("stream", "listen", s.port)
	case syscall.SYS_ACCEPT4:
		if len(s.backlog) == 0 {
			return 0, syscall.EAGAIN
		}
		accepted := s.backlog[0]
		s.backlog = s.backlog[1:]
		accepted.peer.store(c, 1)
		return n.add(accepted)
	case syscall.SYS_CONNECT:
		return 0, n.connect(s, n.endpoint(c, 1))
	case syscall.SYS_GETSOCKNAME:
		endpoint{n.ctx.Me, s.port}.store(c, 1)
	case syscall.SYS_GETPEERNAME:
		if s.peer.port == 0 {
			return 0, syscall.ENOTCONN
		}
		s.peer.store(c, 1)
	case syscall.SYS_GETSOCKOPT:
		if c.int(1) == syscall.SOL_SOCKET && c.int(2) == syscall.SO_ERROR {
			*(*int32)(c.Pointers[3]) = int32(s.err)
		}
	case syscall.SYS_SETSOCKOPT:
		isKeepAlive := c.int(1) == syscall.SOL_SOCKET && c.int(2) == syscall.SO_KEEPALIVE
		if isKeepAlive && s.stream != 0 && *(*int32)(c.Pointers[3]) != 0 {
			n.ctx.do("stream", "keepalive", s.stream)
		}
	case syscall.SYS_SHUTDOWN:
		n.shutDown(s, c.int(1))
	case syscall.SYS_CLOSE:
		n.sockets[s.descriptor-runtime.SimFirstSocket] = nil
		n.close(s)
	default:
		return n.ctx.refuseCall(c.Trap)
	}
	return 0, 0
}

// endpoint reads an address of a call.
func (n *network) endpoint(c call, index int) endpoint {
	address := *(*syscall.RawSockaddrInet4)(c.Pointers[index])
	ip, port := address.Addr, int(bits.ReverseBytes16(address.Port))
	replica := int(ip[2])<<8 + int(ip[3]) - 1
	switch {
	case ip[0] == 127 && port == 53:
		n.ctx.refuse("DNS; take the addresses from nocturne.Address")
	case ip[0] == 127, ip == [4]byte{}:
		replica = n.ctx.Me
	case ip[0] != 10 || ip[1] != 0 || replica < 0 || replica >= n.ctx.N:
		n.ctx.refuse("the real address %d.%d.%d.%d; use nocturne.Address", ip[0], ip[1], ip[2], ip[3])
	}
	return endpoint{replica, port}
}

// store writes the address that a call asks for, if it does.
func (e endpoint) store(c call, index int) {
	if c.Pointers[index] != nil {
		*(*syscall.RawSockaddrInet4)(c.Pointers[index]) = syscall.RawSockaddrInet4{
			Family: syscall.AF_INET, Port: bits.ReverseBytes16(uint16(e.port)),
			Addr: [4]byte{10, 0, byte((e.replica + 1) >> 8), byte(e.replica + 1)},
		}
	}
}

func (n *network) boundTo(port int, isDatagram bool) *socket {
	for _, s := range n.sockets {
		if s != nil && s.isBound && s.port == port && s.isDatagram == isDatagram {
			return s
		}
	}
	return nil
}

func (n *network) bind(s *socket, at endpoint) syscall.Errno {
	if at.replica != n.ctx.Me {
		return syscall.EADDRNOTAVAIL
	} else if n.boundTo(at.port, s.isDatagram) != nil {
		return syscall.EADDRINUSE
	}
	for at.port == 0 || n.boundTo(at.port, s.isDatagram) != nil {
		n.lastPort++
		at.port = firstFreePort + n.lastPort%freePorts
	}
	s.port, s.isBound = at.port, true
	return 0
}

func (n *network) connect(s *socket, to endpoint) syscall.Errno {
	if !s.isBound {
		n.bind(s, endpoint{n.ctx.Me, 0})
	}
	if s.isDatagram {
		s.peer = to
		return 0
	}
	s.stream = 2*n.dialled + 1
	n.dialled++
	n.streams[s.stream] = s
	n.ctx.do("stream", "dial", s.stream, to.replica, to.port)
	return syscall.EINPROGRESS
}

func (s *socket) read(c call) (int, syscall.Errno) {
	switch {
	case len(s.datagrams) > 0:
		first := s.datagrams[0]
		s.datagrams = s.datagrams[1:]
		first.sender.store(c, 4)
		return copy(c.bytes(1), first.bytes), 0
	case len(s.unread) > 0, s.isAtEnd:
		count := copy(c.bytes(1), s.unread)
		s.unread = s.unread[count:]
		return count, 0
	case s.err != 0:
		return 0, s.err
	}
	return 0, syscall.EAGAIN
}

func (n *network) write(s *socket, bytes []byte, to endpoint) (int, syscall.Errno) {
	switch {
	case s.err != 0, s.isShutDown:
		return 0, syscall.EPIPE
	case to.port == 0:
		return 0, syscall.EDESTADDRREQ
	case !s.isDatagram:
		n.ctx.do("stream", "write", s.stream, hex.EncodeToString(bytes))
	case len(bytes) > maxDatagram:
		return 0, syscall.EMSGSIZE
	default:
		const headerBytes = 28
		body := datagramBody{s.port, to.port, hex.EncodeToString(bytes)}
		n.ctx.Send(to.replica, Message{Type: datagramType, Body: body, Size: uint64(headerBytes + len(bytes))})
	}
	return len(bytes), 0
}

func (n *network) shutDown(s *socket, how int) {
	if how != syscall.SHUT_RD {
		s.isShutDown = true
		n.ctx.do("stream", "shutdown", s.stream)
	}
	if how != syscall.SHUT_WR {
		s.isAtEnd = true
		s.wake()
	}
}

func (n *network) close(s *socket) {
	if s.isListening {
		n.ctx.do("stream", "unlisten", s.port)
	} else if s.stream != 0 {
		n.ctx.do("stream", "close", s.stream)
		delete(n.streams, s.stream)
	}
	for _, waiting := range s.backlog {
		n.close(waiting)
	}
}

func (s *socket) wake() {
	if s.descriptor != 0 {
		runtime.Sim.Wake(s.descriptor)
	}
}

func (n *network) receiveStream(in *line) {
	s := n.streams[in.Stream]
	if s == nil {
		peer := endpoint{in.From, firstFreePort + in.Stream/2%freePorts}
		s = &socket{port: in.Port, stream: in.Stream, peer: peer}
		n.streams[in.Stream] = s
		listener := n.boundTo(in.Port, false)
		listener.backlog = append(listener.backlog, s)
		listener.wake()
	} else if in.Port != 0 {
		s.peer = endpoint{in.From, in.Port}
	}
	bytes, _ := hex.DecodeString(in.Bytes)
	s.unread = append(s.unread, bytes...)
	s.isAtEnd, s.err = s.isAtEnd || in.End == "EOF", streamErrors[in.End]
	s.wake()
}

// receiveDatagram drops a body that a fault has spoiled, as a checksum would.
func (n *network) receiveDatagram(in *line) {
	var body datagramBody
	if json.Unmarshal(in.Body, &body) != nil {
		return
	}
	bytes, err := hex.DecodeString(body.Bytes)
	s, sender := n.boundTo(body.To, true), endpoint{in.From, body.From}
	if err == nil && s != nil && (s.peer.port == 0 || s.peer == sender) {
		s.datagrams = append(s.datagrams, datagram{sender, bytes})
		s.wake()
	}
}
