package forge

import (
	"bytes"
	"encoding/hex"
	"testing"
)

// sample is {1: 150, 2: {1: "\xff\xfe", 2: fixed32 7}, 3: fixed64 9}.
const sample = "089601" + "1209" + "0a02fffe" + "1507000000" + "190900000000000000"

// known has some changes, encoded by hand.
var known = map[string]string{
	"1 is 151 (honest: 150)":        "089701" + "12090a02fffe1507000000" + "190900000000000000",
	"1 is left out":                 "12090a02fffe1507000000" + "190900000000000000",
	"2.1 has 1 bytes (honest: 2)":   "089601" + "12080a01ff1507000000" + "190900000000000000",
	"2.1 is repeated":               "089601" + "120d0a02fffe0a02fffe1507000000" + "190900000000000000",
	"2.2 is 4294967295 (honest: 7)": "089601" + "12090a02fffe15ffffffff" + "190900000000000000",
	"3 is -1 (honest: 9)":           "089601" + "12090a02fffe1507000000" + "19ffffffffffffffff",
}

func TestEachChangeIsTheOneThatItNames(t *testing.T) {
	honest, _ := hex.DecodeString(sample)
	seen := map[string]bool{}
	for i := 0; i < 20_000; i++ {
		changed, what := change(parse(honest), 1)
		if bytes.Equal(changed, honest) || parse(changed) == nil || hex.EncodeToString(honest) != sample {
			t.Fatalf("%s gives %x, and leaves %x", what, changed, honest)
		}
		if want, isKnown := known[what]; isKnown {
			if seen[what] = true; hex.EncodeToString(changed) != want {
				t.Fatalf("%s gives %x", what, changed)
			}
		}
	}
	if len(seen) < len(known) {
		t.Fatal("it has made only", seen)
	}
}

func TestOtherBytesStay(t *testing.T) {
	for _, text := range []string{"", "00", "08", "0a05ff", "0b", "0dff", "0affffffffffffffffff01"} {
		other, _ := hex.DecodeString(text)
		if changed := Protobuf(other, 100); !bytes.Equal(changed, other) {
			t.Errorf("%s has become %x", text, changed)
		}
	}
	if honest, _ := hex.DecodeString(sample); !bytes.Equal(Protobuf(honest, 0), honest) {
		t.Error("0 % has changed a message")
	}
}
