// The same as calls.py. It knows nothing of Nocturne, so it also tests "nocturne build".
package main

import (
	"fmt"
	"os"
	"strings"
	. "syscall"
	"time"
)

var hosts = map[string][4]byte{"lo": {127, 0, 0, 1}, "lo2": {127, 0, 0, 2}, "any": {}, "192.0.2.1": {192, 0, 2, 1}}

var numbers = map[string]int{
	"tcp": SOCK_STREAM, "udp": SOCK_DGRAM, "read": SHUT_RD, "write": SHUT_WR, "both": SHUT_RDWR,
	"SO_REUSEADDR": SO_REUSEADDR, "SO_REUSEPORT": 15, "SO_SNDBUF": SO_SNDBUF,
}

var (
	sockets, ports map[string]int
	unread         int
	buffer         = make([]byte, 1<<16)
)

func address(text string) Sockaddr {
	parts := strings.Split(text, ":")
	return &SockaddrInet4{Addr: hosts[parts[0]], Port: ports[parts[1]]}
}

func text(found Sockaddr, err error) (string, error) {
	for host, bytes := range hosts {
		for name, port := range ports {
			if err == nil && found.(*SockaddrInet4).Addr == bytes && found.(*SockaddrInet4).Port == port {
				return host + ":" + name, nil
			}
		}
	}
	return "unknown", err
}

func untilBlocked(call func(int, []byte) (int, error), socket int) (total int) {
	for before := -1; total != before; {
		before = total
		time.Sleep(300 * time.Millisecond)
		for count, _ := call(socket, buffer); count > 0; count, _ = call(socket, buffer) {
			total += count
		}
	}
	return total
}

func perform(name, verb, word, to string) (result string, err error) {
	switch own := sockets[name]; verb {
	case "tcp", "udp":
		sockets[name], err = Socket(AF_INET, numbers[verb]|SOCK_NONBLOCK, 0)
	case "accept":
		sockets[word], _, err = Accept4(own, SOCK_NONBLOCK)
	case "bind", "connect":
		err = map[string]func(int, Sockaddr) error{"bind": Bind, "connect": Connect}[verb](own, address(word))
		local, _ := Getsockname(own)
		ports[name] = local.(*SockaddrInet4).Port
	case "send":
		if to != "" {
			return "ok", Sendto(own, []byte(word), 0, address(to))
		}
		_, err = Write(own, []byte(word))
	case "recv":
		count, err := Read(own, buffer)
		if count <= 0 {
			return "EOF", err
		}
		return string(buffer[:count]), nil
	case "sendmsg":
		if to != "" {
			return "ok", Sendmsg(own, []byte(word), nil, address(to), 0)
		}
		err = Sendmsg(own, []byte(word), nil, nil, 0)
	case "recvmsg":
		count, _, flags, sender, err := Recvmsg(own, buffer[:3], make([]byte, 64), 0)
		if err != nil {
			return "", err
		} else if result = fmt.Sprintf("%s,%d", buffer[:count], flags); sender != nil {
			name, _ := text(sender, nil)
			result += "," + name
		}
		return result, nil
	case "fill":
		unread = untilBlocked(Write, own)
	case "drain":
		if untilBlocked(Read, own) != unread {
			return "lost", nil
		}
	case "shutdown":
		err = Shutdown(own, numbers[word])
	case "option":
		if word == "SO_LINGER" {
			return "ok", SetsockoptLinger(own, SOL_SOCKET, SO_LINGER, &Linger{Onoff: 1})
		}
		err = SetsockoptInt(own, SOL_SOCKET, numbers[word], 1<<16)
	case "error":
		if number, _ := GetsockoptInt(own, SOL_SOCKET, SO_ERROR); number != 0 {
			err = Errno(number)
		}
	case "name":
		return text(Getsockname(own))
	case "peer":
		return text(Getpeername(own))
	case "listen":
		err = Listen(own, 9)
	case "close":
		err = Close(own)
	}
	return "ok", err
}

func main() {
	cases, _ := os.ReadFile(os.Args[1])
	for _, line := range strings.Split(string(cases), "\n") {
		sockets, ports = map[string]int{}, map[string]int{}
		results := "results:"
		for _, call := range strings.Split(line, ";") {
			words := append(strings.Fields(call), "", "")
			result, err := perform(words[0], words[1], words[2], words[3])
			if err != nil {
				result = fmt.Sprint("errno", int(err.(Errno)))
			}
			results += " " + result
			time.Sleep(2 * time.Millisecond)
		}
		fmt.Println(results)
	}
}
