package nocturne

import (
	"bytes"
	"encoding/hex"
	"strconv"
)

// line has the fields of all inputs and answers. The guide "The wire protocol" defines them.
type line struct {
	Seq, ID, Now, Ticket, Key, Of, Request, Number    uint64
	Until                                             uint64
	Monotonic, Round, Slot, Size, Seed, Task, Tickets uint64
	Me, N, F, Quorum, From, Client, Member            int
	In, Type, Name, Mutant, Error, Lacks              string
	Body, Operation, State, Result                    JSON
	Clients                                           *int
	Leaders                                           [][3]uint64
	Neighbours, Spares, Stake                         []int
	Describe, Abstract, Pauses, Waits                 bool
	Drop                                              []uint64
	Parameters                                        map[string]JSON
	Durable                                           []Record
	Machine                                           machineDescription
	Hosts                                             []string
	Seen                                              []Received
	News                                              newsList
}

// A machineDescription has all that a node can learn about its host.
type machineDescription struct {
	// Date is the Unix time at the start of the run, and the time of every file.
	Date       int64
	User, Home string
	UID        uint32
	Cores      int
	Memory     uint64
}

// socketNews is the state of a socket, with the bytes that have arrived.
type socketNews struct {
	number, events, room int
	bytes                []byte
}

type newsList []socketNews

// UnmarshalJSON reads lists of three numbers and a hexadecimal string.
func (list *newsList) UnmarshalJSON(text []byte) (err error) {
	for parts := bytes.Split(text, []byte(",")); len(parts) >= 4 && err == nil; parts = parts[4:] {
		digits := bytes.Trim(parts[3], `"]`)
		news := socketNews{bytes: make([]byte, len(digits)/2)}
		setNumber(&news.number, bytes.TrimLeft(parts[0], "["))
		setNumber(&news.events, parts[1])
		setNumber(&news.room, parts[2])
		_, err = hex.Decode(news.bytes, digits)
		*list = append(*list, news)
	}
	return err
}

// input converts a line after the start.
func (in *line) input() Input {
	switch in.In {
	case "message":
		return Received{From: in.From, Type: in.Type, Body: in.Body}
	case "timer":
		return Timer{in.Name, in.Key}
	case "stored":
		return Stored{in.Of}
	case "storeFailed":
		return StoreFailed{in.Of}
	case "request":
		return Request{in.Client, in.Request, in.Operation}
	case "connected":
		return Connected{in.From}
	case "disconnected":
		return Disconnected{in.From}
	case "operator":
		return OperatorRequest{in.Name, in.Member}
	}
	fail("unknown input %q", in.In)
	return nil
}

// parseLine reads the frequent inputs by hand, because encoding/json takes longer than most steps.
// It leaves all others to encoding/json.
func parseLine(text []byte) (in line) {
	rest := bytes.TrimPrefix(text, []byte("{"))
	for len(rest) < len(text) {
		name, after, _ := bytes.Cut(rest, []byte(":"))
		end := valueEnd(after)
		if end < 1 || !in.set(name, after[:end]) {
			break
		}
		if rest = after[end+1:]; after[end] == '}' && len(rest) == 0 {
			return in
		}
	}
	return decode[line](text)
}

// valueEnd returns the position of the comma or brace that follows a JSON value, or -1.
func valueEnd(text []byte) int {
	depth, inString := 0, false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '\\':
			i++
		case c == '"':
			inString = !inString
		case inString:
		case depth == 0 && (c == ',' || c == '}'):
			return i
		case c == '{', c == '[':
			depth++
		case c == '}', c == ']':
			depth--
		}
	}
	return -1
}

// set reports whether it knows the field, and has read its value.
func (in *line) set(name, value []byte) (ok bool) {
	switch string(name) {
	case `"seq"`:
		return setNumber(&in.Seq, value)
	case `"id"`:
		return setNumber(&in.ID, value)
	case `"now"`:
		return setNumber(&in.Now, value)
	case `"monotonic"`:
		return setNumber(&in.Monotonic, value)
	case `"ticket"`:
		return setNumber(&in.Ticket, value)
	case `"key"`:
		return setNumber(&in.Key, value)
	case `"of"`:
		return setNumber(&in.Of, value)
	case `"until"`:
		return setNumber(&in.Until, value)
	case `"from"`:
		return setNumber(&in.From, value)
	case `"tickets"`:
		return setNumber(&in.Tickets, value)
	case `"news"`:
		return in.News.UnmarshalJSON(value) == nil
	case `"error"`:
		return setName(&in.Error, value)
	case `"waits"`:
		in.Waits = string(value) == "true"
		return true
	case `"result"`:
		in.Result = append(JSON(nil), value...)
		return true
	case `"in"`:
		return setName(&in.In, value)
	case `"type"`:
		return setName(&in.Type, value)
	case `"name"`:
		return setName(&in.Name, value)
	case `"body"`:
		in.Body = append(JSON(nil), value...) // The node may keep it.
		return true
	}
	return false
}

func setNumber[T int | uint64](field *T, value []byte) bool {
	number, err := strconv.ParseUint(string(value), 10, 53)
	*field = T(number)
	return err == nil
}

func setName(field *string, value []byte) bool {
	last := len(value) - 1
	if last < 1 || value[0] != '"' || value[last] != '"' || bytes.IndexByte(value, '\\') >= 0 {
		return false
	}
	*field = string(value[1:last])
	return true
}
