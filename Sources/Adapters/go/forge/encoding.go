package forge

import "encoding/binary"

// The wire types, from https://protobuf.dev/programming-guides/encoding. Groups are deprecated.
const varint, fixed64, delimited, fixed32 = 0, 1, 2, 5

const maxFieldNumber = 1<<29 - 1

// A field has bytes if it is delimited, and else a value.
type field struct {
	number, kind, value uint64
	bytes               []byte
}

// parse returns nil if the bytes are no message. The fields share its bytes.
func parse(rest []byte) (fields []field) {
	for len(rest) > 0 {
		key, size := binary.Uvarint(rest)
		next := field{number: key >> 3, kind: key & 7}
		if size <= 0 || next.number == 0 || next.number > maxFieldNumber {
			return nil
		}
		rest = rest[size:]
		if size = next.read(rest); size <= 0 {
			return nil
		}
		rest = rest[size:]
		fields = append(fields, next)
	}
	return fields
}

// read takes what follows the key, and returns its size. That is not positive for bad bytes.
func (f *field) read(rest []byte) (size int) {
	switch {
	case f.kind == varint:
		f.value, size = binary.Uvarint(rest)
	case f.kind == fixed64 && len(rest) >= 8:
		f.value, size = binary.LittleEndian.Uint64(rest), 8
	case f.kind == fixed32 && len(rest) >= 4:
		f.value, size = uint64(binary.LittleEndian.Uint32(rest)), 4
	case f.kind == delimited:
		if length, start := binary.Uvarint(rest); start > 0 && length <= uint64(len(rest)-start) {
			size = start + int(length)
			f.bytes = rest[start:size]
		}
	}
	return size
}

func encode(fields []field) []byte {
	message := []byte{}
	for _, f := range fields {
		message = binary.AppendUvarint(message, f.number<<3|f.kind)
		switch f.kind {
		case varint:
			message = binary.AppendUvarint(message, f.value)
		case fixed64:
			message = binary.LittleEndian.AppendUint64(message, f.value)
		case fixed32:
			message = binary.LittleEndian.AppendUint32(message, uint32(f.value))
		case delimited:
			message = append(binary.AppendUvarint(message, uint64(len(f.bytes))), f.bytes...)
		}
	}
	return message
}
