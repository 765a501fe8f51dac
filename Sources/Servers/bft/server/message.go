package main

import (
	"crypto/ed25519"
	"encoding/binary"
)

// The kinds of message. A request brings a client's transaction to all validators.
const (
	request = iota + 1
	proposal
	prevote
	precommit
	timeout
)

var kindNames = []string{"", "request", "proposal", "prevote", "precommit", "timeout"}

// A statement is what a validator signs. A block is one transaction.
type statement struct {
	kind, height, round, signer uint64
	block                       string
}

type message struct {
	statement
	signature []byte
}

func (s statement) encode() []byte {
	return encodeFields([]uint64{s.kind, s.height, s.round, s.signer}, []byte(s.block))
}

func (m message) encode() []byte { return encodeFields(nil, m.statement.encode(), m.signature) }

// decodeMessage reports whether the bytes are a message with a valid signature.
func decodeMessage(bytes []byte, k *keys, isKnown func(statement) bool) (m message, ok bool) {
	_, parts := decodeFields(bytes)
	parts = append(parts, nil, nil)
	numbers, blocks := decodeFields(parts[0])
	if len(blocks) != 1 || numbers[0] < request || numbers[0] > timeout || numbers[3] >= uint64(len(k.validators)) {
		return m, false
	}
	if bug != "length" && len(parts[1]) != ed25519.SignatureSize {
		return m, false
	}
	signature := *(*[ed25519.SignatureSize]byte)(parts[1])
	m = message{statement{numbers[0], numbers[1], numbers[2], numbers[3], string(blocks[0])}, signature[:]}
	return m, !isKnown(m.statement) && ed25519.Verify(k.public(int(m.signer)), m.statement.encode(), m.signature)
}

// encodeFields makes a protocol buffer: the numbers are its fields 1 to 4, and field 5 repeats.
func encodeFields(numbers []uint64, parts ...[]byte) (bytes []byte) {
	for index, number := range numbers {
		bytes = binary.AppendUvarint(append(bytes, byte(index+1)<<3), number)
	}
	for _, part := range parts {
		bytes = append(binary.AppendUvarint(append(bytes, partKey), uint64(len(part))), part...)
	}
	return bytes
}

const partKey = 5<<3 | 2

// decodeFields stops at the first field that it cannot read.
func decodeFields(rest []byte) (numbers [4]uint64, parts [][]byte) {
	for len(rest) > 0 {
		key := rest[0]
		value, size := binary.Uvarint(rest[1:])
		if size <= 0 {
			break
		}
		rest = rest[1+size:]
		if index := key>>3 - 1; key&7 == 0 && int(index) < len(numbers) {
			numbers[index] = value
		} else if key == partKey && value <= uint64(len(rest)) {
			parts = append(parts, rest[:value])
			rest = rest[value:]
		} else {
			break
		}
	}
	return numbers, parts
}
