// Package forge turns a server into a Byzantine one. Add one line where it has encoded a protocol
// buffer, and has not yet framed or encrypted it:
//
//	bytes = forge.Protobuf(bytes, 20)
//
// Then give that build to a role with "byzantine: true".
package forge

import (
	"crypto/rand"
	"encoding/binary"
	"fmt"
	"math"
	"time"
)

// After this line, Nocturne does not let a run pass in which the program has forged nothing.
// It must wait for the run, because a run's log begins after the packages' initialisation.
func init() { time.AfterFunc(time.Microsecond, func() { println("can forge messages") }) }

// Protobuf returns the message, or in so many percent of the calls a copy with one changed field.
//
// It needs no schema, and the result is well formed. The run's seed decides the change, and
// Nocturne shows it with the fields' numbers. Bytes that are no protocol buffer stay as they are.
func Protobuf(message []byte, percent int) []byte {
	fields := parse(message)
	if len(fields) == 0 || below(100) >= percent {
		return message
	}
	changed, what := change(fields, 1)
	// The program may have redirected os.Stderr.
	println("forges a message: field", what)
	return changed
}

// below uses crypto/rand, which the run's seed decides even if the program seeds math/rand.
func below(count int) int {
	var bytes [8]byte
	rand.Read(bytes[:])
	return int(binary.LittleEndian.Uint64(bytes[:]) % uint64(count))
}

// maxDepth ends the descent into bytes that only look like nested messages.
const maxDepth = 16

// change goes down into nested messages, and changes one field. It says which one, and how.
func change(fields []field, depth int) (message []byte, what string) {
	at := below(len(fields))
	chosen := &fields[at]
	number, how := chosen.number, ""
	var nested []field
	if chosen.kind == delimited && depth < maxDepth {
		nested = parse(chosen.bytes)
	}
	switch draw := below(8); {
	case len(nested) > 0 && (len(fields) == 1 || below(8) > 0):
		chosen.bytes, how = change(nested, depth+1)
		return encode(fields), fmt.Sprintf("%d.%s", number, how)
	case draw < 2:
		fields = append(fields[:at], fields[at+1:]...)
		how = "is left out"
	case chosen.kind == delimited && draw == 2:
		fields = append(fields[:at+1], fields[at:]...)
		how = "is repeated"
	case chosen.kind == delimited:
		how = chosen.changeBytes()
	default:
		how = chosen.changeValue()
	}
	return encode(fields), fmt.Sprintf("%d %s", number, how)
}

func (f *field) changeValue() string {
	honest := f.value
	for f.value == honest {
		values := []uint64{honest + 1, honest - 1, 0, 100, math.MaxInt32, math.MaxUint64}
		if f.value = values[below(len(values))]; f.kind == fixed32 {
			f.value &= math.MaxUint32
		}
	}
	return fmt.Sprintf("is %d (honest: %d)", int64(f.value), int64(honest))
}

func (f *field) changeBytes() string {
	honest := len(f.bytes)
	f.bytes = append([]byte(nil), f.bytes...)
	switch draw := below(3); {
	case honest == 0 || draw == 0:
		f.bytes = append(f.bytes, 0)
	case draw == 1:
		f.bytes = f.bytes[:below(honest)]
	default:
		at := below(honest)
		f.bytes[at] ^= 1
		return fmt.Sprint("has a flipped bit in byte ", at)
	}
	return fmt.Sprintf("has %d bytes (honest: %d)", len(f.bytes), honest)
}
