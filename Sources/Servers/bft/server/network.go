package main

import (
	"bufio"
	"crypto/tls"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"time"
)

const peerPort, clientPort = ":7000", ":7001"

// pollTime is the longest time for which a validator holds back an empty answer.
const pollTime = 200 * time.Millisecond

// listen uses TLS if it gets keys.
func listen(k *keys, port string, serve func(net.Conn)) {
	listener, err := net.Listen("tcp", port)
	if err == nil && k != nil {
		listener = tls.NewListener(listener, k.tls())
	}
	for err == nil {
		var connection net.Conn
		if connection, err = listener.Accept(); err == nil {
			go serve(connection)
		}
	}
	log.Fatal(err)
}

// follow keeps asking a peer for its messages. Each validator passes on those of all others.
func (v *validator) follow(peer int) {
	for limit := 2 * pollTime; ; time.Sleep(50 * time.Millisecond) {
		address := v.keys.validators[peer].DNSNames[0] + peerPort
		connection, err := tls.DialWithDialer(&net.Dialer{Timeout: limit}, "tcp", address, v.keys.tls())
		if err == nil {
			err = v.poll(connection, limit)
			connection.Close()
		}
		// The network may be slower than we think.
		if failure, ok := err.(net.Error); ok && failure.Timeout() {
			limit += pollTime
		}
	}
}

// poll sends its height, and the number of that height's messages which the peer has sent so far.
func (v *validator) poll(connection net.Conn, limit time.Duration) error {
	for height, count := uint64(0), 0; ; {
		v.Lock()
		if now := v.current().number; now != height {
			height = now
			count = 0
		}
		v.Unlock()
		connection.SetDeadline(time.Now().Add(limit))
		send(connection, encodeFields([]uint64{height, uint64(count)}))
		answer, err := read(connection)
		if err != nil {
			return err
		}
		_, messages := decodeFields(answer)
		count += len(messages)
		v.Lock()
		for _, bytes := range messages {
			v.receive(bytes)
		}
		v.act()
		v.Unlock()
	}
}

func (v *validator) serveGossip(connection net.Conn) {
	defer connection.Close()
	for {
		question, err := read(connection)
		if err != nil {
			return
		}
		numbers, _ := decodeFields(question)
		messages := v.awaitMessages(numbers[0], numbers[1])
		send(connection, encodeFields(nil, messages...))
	}
}

// awaitMessages returns a height's messages after the first count; none if pollTime passes first.
func (v *validator) awaitMessages(height, count uint64) [][]byte {
	for end := time.After(pollTime); ; {
		v.Lock()
		changed := v.changed
		if height < uint64(len(v.chain)) && count < uint64(len(v.chain[height].messages)) {
			defer v.Unlock()
			return v.chain[height].encoded()[count:]
		}
		v.Unlock()
		select {
		case <-changed:
			time.Sleep(5 * time.Millisecond) // More messages will follow soon.
		case <-end:
			return nil
		}
	}
}

// serveClient reads a line with a transaction, and answers whether that is committed.
func (v *validator) serveClient(connection net.Conn) {
	defer connection.Close()
	for lines := bufio.NewScanner(connection); lines.Scan(); {
		v.Lock()
		isCommitted := v.committed[lines.Text()]
		if !isCommitted {
			v.sign(request, lines.Text())
			v.act()
		}
		v.Unlock()
		fmt.Fprintln(connection, isCommitted)
	}
}

// send ignores errors, because the next read has them too.
func send(connection net.Conn, bytes []byte) {
	connection.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(bytes))), bytes...))
}

func read(connection net.Conn) ([]byte, error) {
	var length uint32
	if err := binary.Read(connection, binary.BigEndian, &length); err != nil {
		return nil, err
	} else if length > 1<<20 {
		return nil, errors.New("the message is too long")
	}
	bytes := make([]byte, length)
	_, err := io.ReadFull(connection, bytes)
	return bytes, err
}
