//go:build nocturne

package nocturne

import (
	"fmt"
	"net/netip"
	"syscall"
	"unsafe"
)

// The package syscall lacks this number.
const sendBatch = 307

// A batchItem is the mmsghdr of recvmmsg(2).
type batchItem struct {
	syscall.Msghdr
	count uint32
}

// joined returns the bytes of all buffers.
func joined(buffers *syscall.Iovec, count int) (all []byte) {
	for _, part := range unsafe.Slice(buffers, count) {
		all = append(all, unsafe.Slice(part.Base, part.Len)...)
	}
	return all
}

// sendMessage is sendmsg(2). It ignores the ancillary data of IP, because a node has one address.
func (n *network) sendMessage(s *socket, m *syscall.Msghdr) (int, syscall.Errno) {
	controls, _ := syscall.ParseSocketControlMessage(append([]byte(nil), unsafe.Slice(m.Control, m.Controllen)...))
	for _, each := range controls {
		if each.Header.Level != syscall.IPPROTO_IP {
			n.ctx.lack(fmt.Sprint("control messages of level ", each.Header.Level))
			return 0, syscall.EINVAL
		}
	}
	return n.write(s, joined(m.Iov, int(m.Iovlen)), unsafe.Pointer(m.Name))
}

// receiveMessage is recvmsg(2). Its only ancillary data is that of IP_PKTINFO.
func (n *network) receiveMessage(s *socket, m *syscall.Msghdr, flags int) (int, syscall.Errno) {
	buffers, room := unsafe.Slice(m.Iov, m.Iovlen), 0
	for _, part := range buffers {
		room += int(part.Len)
	}
	bytes, sender, err := n.read(s, room, flags)
	if err != 0 {
		return 0, err
	}
	count := 0
	for _, part := range buffers {
		count += copy(unsafe.Slice(part.Base, part.Len), bytes[count:])
	}
	m.Namelen, m.Flags = setAddress(unsafe.Pointer(m.Name), sender), 0
	m.Controllen = n.setPacketInfo(s, m, sender)
	if count < len(bytes) {
		m.Flags = syscall.MSG_TRUNC
	}
	return count, 0
}

// setPacketInfo writes the address at which a datagram has arrived, and returns the length of that.
func (n *network) setPacketInfo(s *socket, m *syscall.Msghdr, sender string) uint64 {
	const size = syscall.SizeofInet4Pktinfo
	if !s.wantsPacketInfo || sender == "" || m.Controllen < uint64(syscall.CmsgSpace(size)) {
		return 0
	}
	device, local := int32(2), netip.MustParseAddrPort(Address(n.ctx.Me, 0)).Addr()
	if netip.MustParseAddrPort(sender).Addr().IsLoopback() {
		device, local = 1, netip.MustParseAddr("127.0.0.1")
	}
	header := syscall.Cmsghdr{Len: uint64(syscall.CmsgLen(size)), Level: syscall.IPPROTO_IP, Type: syscall.IP_PKTINFO}
	*(*syscall.Cmsghdr)(unsafe.Pointer(m.Control)) = header
	info := syscall.Inet4Pktinfo{Ifindex: device, Spec_dst: local.As4(), Addr: local.As4()}
	*(*syscall.Inet4Pktinfo)(unsafe.Add(unsafe.Pointer(m.Control), syscall.SizeofCmsghdr)) = info
	return uint64(syscall.CmsgSpace(size))
}

// transferBatch is sendmmsg(2) or recvmmsg(2). An error ends the batch.
func (n *network) transferBatch(s *socket, c call) (int, syscall.Errno) {
	const waitForOne = 0x10000
	items := unsafe.Slice((*batchItem)(c.Pointers[1]), c.int(2))
	for i := range items {
		var count int
		var err syscall.Errno
		if c.Trap == sendBatch {
			count, err = n.sendMessage(s, &items[i].Msghdr)
		} else {
			count, err = n.receiveMessage(s, &items[i].Msghdr, c.int(3)&^waitForOne)
		}
		if err != 0 && i == 0 {
			return 0, err
		} else if err != 0 {
			return i, 0
		}
		items[i].count = uint32(count)
	}
	return len(items), 0
}
