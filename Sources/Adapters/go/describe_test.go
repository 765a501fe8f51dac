package nocturne

import (
	"encoding/json"
	"fmt"
	"log"
	"math"
	"strings"
	"testing"
	"unsafe"
)

type link struct {
	value int
	next  *link
}

type box struct{ content any }

// The compiler inlines this, and gives the closure another name.
func makeCounter() func() int { n := 0; return func() int { n++; return n } }

// The closure consists of an inlined plain function.
func makeLeaf(n *int) func() { return func() { increment(n) } }

func increment(n *int) { *n++ }

func text(value any, omit ...string) string {
	text, gap := describe(nil, value, omit)
	if gap != "" {
		return gap
	}
	return string(text)
}

func TestDescriptionIsReadable(t *testing.T) {
	ring := &link{value: 1}
	ring.next = &link{2, ring}
	got := text(struct {
		ring  *link
		votes map[int][]bool
		data  []byte
		boxed any
		cache int `nocturne:"-"`
		log   *log.Logger
		inner link
	}{ring, map[int][]bool{2: {true}, 1: nil}, []byte("é"), uint8(3), 4, log.Default(), link{}},
		"log.Logger", "nocturne.link.value")
	want := `{"ring":{"next":{"next":"$ref 0"}},"votes":{"1":null,"2":[true]},"data":"é",` +
		`"boxed":{"uint8":3},"log":null,"inner":{"next":null}}`
	if got != want {
		t.Errorf("got %s", got)
	}
}

// values makes new values on each call. A program can distinguish any two of them.
func values() []any {
	one, another, same := 1, 1, map[int]int{}
	var none *int
	loop, large := &link{}, map[[2]int]*int{}
	loop.next = loop
	for i := 0; i < 50; i++ {
		large[[2]int{i % 7, i}] = []*int{&one, &another}[i%2]
	}
	return []any{
		nil, 1, uint(1), "1", 1.0, 1i, math.NaN(), math.Inf(1), true, false, uint64(1 << 63), uint64(1<<63 + 1),
		"\xff", "\xfe", "$ff", "\ufffd", `"`, []byte(nil), []byte{}, []byte{0}, [1]byte{}, [1]byte{1},
		[]string{"a", "b"}, []string{`a","b`}, [][]int{{1}, {}}, [][]int{{}, {1}},
		[]*int{&one, &one}, []*int{&one, &another}, (**int)(nil), &none,
		[]map[int]int{same, same}, []map[int]int{{}, {}}, loop, &link{}, &link{next: &link{}}, large,
		map[any]int{1: 0}, map[any]int{"1": 0}, map[string]int{"a": 1}, map[string]int{"a": 2},
		strings.ToUpper, strings.ToLower,
	}
}

func TestDescriptionsAreEqualOnlyForEqualValues(t *testing.T) {
	seen, again := map[string]int{}, values()
	for i, value := range values() {
		got := text(box{value})
		if other, ok := seen[got]; ok {
			t.Errorf("values %d and %d are both %s", other, i, got)
		}
		if seen[got] = i; !json.Valid([]byte(got)) || got != text(box{again[i]}) {
			t.Errorf("value %d is %s, and then %s", i, got, text(box{again[i]}))
		}
	}
}

func TestHiddenStateIsRefused(t *testing.T) {
	count, endless := 0, make([]any, 1)
	endless[0] = endless
	for i, value := range []any{
		func() { count++ }, (&counter{}).Step, make(chan int), unsafe.Pointer(&count),
		map[*int]bool{&count: true}, endless, func() any { return makeCounter() }(), makeLeaf(&count),
	} {
		if got := text(box{value}); !strings.HasPrefix(got, "cannot describe the state: nocturne.box.content") {
			t.Errorf("value %d is %.80s", i, got)
		}
	}
	if got, _ := describe(nil, []any{make(chan int), 7}, nil); string(got) != `[{"chan int":"(a chan int)"},{"int":7}]` {
		t.Errorf("the other values are %s", got)
	}
	// It must not pass for a bug of the protocol.
	replies, err := talk(systemOf(func(*Context, Input) { count++ }), `{"in":"start","describe":true}`)
	if got := fmt.Sprint(replies); err != nil || !strings.Contains(got, `"undescribed":"cannot describe`) {
		t.Errorf("error %v, replies %s", err, got)
	}
}
