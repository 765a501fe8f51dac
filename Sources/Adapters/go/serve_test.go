package nocturne

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"reflect"
	"strings"
	"testing"
	"time"
)

const start = `{"seq":1,"id":1,"in":"start","me":1,"n":3,"f":1,"quorum":2,"now":5,"ticket":7}`

type stepFunc func(*Context, Input)

func (f stepFunc) Step(ctx *Context, input Input) { f(ctx, input) }

func systemOf(step stepFunc) System {
	return System{Name: "test", New: func(*Context) Node { return step }}
}

// talk returns the lines after the hello.
func talk(system System, inputs ...string) (replies string, err error) {
	var out bytes.Buffer
	err = serve(system, strings.NewReader(strings.Join(inputs, "\n")), &out, io.Discard)
	_, replies, _ = strings.Cut(out.String(), "\n")
	return strings.TrimSpace(replies), err
}

func expectReplies(t *testing.T, system System, inputs []string, want ...string) {
	t.Helper()
	if got, err := talk(system, inputs...); err != nil || got != strings.Join(want, "\n") {
		t.Errorf("error %v, replies:\n%s\nwant:\n%s", err, got, strings.Join(want, "\n"))
	}
}

func expectError(t *testing.T, system System, want string, inputs ...string) {
	t.Helper()
	if _, err := talk(system, inputs...); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("error %v, want %q", err, want)
	}
}

func TestParameters(t *testing.T) {
	system := systemOf(func(ctx *Context, _ Input) {
		panic(fmt.Sprintf("%v %v %v %v",
			ctx.Parameter("b").(bool), ctx.Parameter("i").(int), ctx.Parameter("d"), ctx.Parameter("w")))
	})
	system.Parameters = []Parameter{
		{Name: "b", Default: true}, {Name: "i", Default: 3}, {Name: "d", Default: time.Millisecond},
		{Name: "w", Default: "x", Words: []string{"x", "y"}},
	}
	var out bytes.Buffer
	input := `{"seq":1,"in":"start","parameters":{"b":false,"i":4,"d":2000,"w":"y"}}`
	want := `{"nocturne":1,"release":"` + release + `","name":"test","parameters":[` +
		`{"about":"","default":true,"name":"b","type":"boolean"},` +
		`{"about":"","default":3,"name":"i","type":"integer"},` +
		`{"about":"","default":1000,"name":"d","type":"duration"},` +
		`{"about":"","default":"x","name":"w","type":["x","y"]}]}` + "\n" +
		`{"seq":1,"panic":{"type":"false y","frames":[["nocturne.TestParameters.func1","+1"],` +
		`["nocturne.stepFunc.Step","+0"]],"text":"false 4 2ms y (serve_test.go:50)"}}` + "\n"
	if err := serve(system, strings.NewReader(input), &out, io.Discard); err != nil || out.String() != want {
		t.Errorf("error %v, output %s", err, &out)
	}
}

func TestEffects(t *testing.T) {
	system := systemOf(func(ctx *Context, _ Input) {
		ctx.Send(2, Message{Type: "A", Body: map[string]int{"b": 1, "a": 2}, Round: 3, Slot: 4})
		ctx.Broadcast(ctx.Others(), Message{Type: "B", Body: "\"\n"})
		ctx.Broadcast(nil, Message{Type: "C"})
		ctx.SetTimer(Timer{"t", 9}, 2*time.Millisecond)
		ctx.CancelTimer(Timer{Name: "t"})
		ctx.Write("s", nil)
		ctx.Truncate("s", ctx.Write("s", ctx.All()))
		ctx.Emit("f", ctx.F, ctx.Quorum, true)
		ctx.Retract("f")
		ctx.Reply(4, 5, false)
		ctx.Work(ctx.Now())
	})
	expectReplies(t, system, []string{start}, `{"seq":1,"do":[["send",2,"A",{"a":2,"b":1},3,4],`+
		`["send",[0,2],"B","\"\n",0,0],["timer","t",2000,9],["cancel","t",0],["write","s",null],`+
		`["write","s",[0,1,2]],["truncate","s",8],["fact","f",1,2,true],["retract","f"],`+
		`["reply",4,5,false],["work",5]]}`)
}

func TestInputs(t *testing.T) {
	var got []string
	system := systemOf(func(_ *Context, input Input) {
		got = append(got, fmt.Sprintf("%T%s", input, appendJSON(nil, input)))
	})
	_, err := talk(system,
		`{"id":1,"in":"start","durable":[{"store":"s","record":[1]}],"unknown":{"a":"}"}}`,
		`{"id":1,"in":"message","from":2,"type":"A","body":{"x":null}}`,
		`{"id":1,"in":"timer","name":"t","key":3}`,
		`{"id":1,"in":"stored","of":4}`,
		`{"id":1,"in":"storeFailed","of":5}`,
		`{"id":1,"in":"request","client":6,"request":7,"operation":{"op":"read"}}`)
	want := `nocturne.Start{"Durable":[{"Store":"s","record":[1]}]} ` +
		`nocturne.Received{"From":2,"Type":"A","Body":{"x":null}} nocturne.Timer{"Name":"t","Key":3} ` +
		`nocturne.Stored{"Ticket":4} nocturne.StoreFailed{"Ticket":5} ` +
		`nocturne.Request{"Client":6,"Number":7,"Operation":{"op":"read"}}`
	if err != nil || strings.Join(got, " ") != want {
		t.Errorf("error %v, inputs %v", err, got)
	}
}

type counter struct{ steps int }

func (c *counter) Step(*Context, Input) { c.steps++ }

func (c *counter) Forge(_ *Context, seen []Received) []Message {
	return []Message{{Type: seen[0].Type, Body: seen[0].Body, Round: seen[0].Round, Slot: seen[0].Slot, Size: seen[0].Size}}
}

var counters = System{New: func(*Context) Node { return &counter{} }}

func TestInstancesAreSeparate(t *testing.T) {
	expectReplies(t, counters, []string{
		start, `{"seq":2,"id":2,"in":"start","me":1,"describe":true}`, `{"seq":3,"id":1,"in":"timer","describe":true}`,
	}, `{"seq":1,"do":[]}`, `{"seq":2,"do":[],"readClock":false,"state":{"steps":1}}`,
		`{"seq":3,"do":[],"readClock":false,"state":{"steps":2}}`)
	expectError(t, counters, "no instance 1", start, `{"id":1,"in":"timer","drop":[1]}`)
}

func TestForge(t *testing.T) {
	inputs := []string{start, `{"seq":2,"id":1,"in":"forge","seen":[{"type":"A","body":[1],"round":2,"slot":3}]}`}
	expectReplies(t, counters, inputs, `{"seq":1,"do":[]}`, `{"seq":2,"do":[["forge","A",[1],2,3]],"readClock":false}`)
	expectReplies(t, systemOf(func(*Context, Input) {}), inputs, `{"seq":1,"do":[]}`, `{"seq":2,"do":[],"readClock":false}`)
}

func TestSize(t *testing.T) {
	sender := systemOf(func(ctx *Context, _ Input) {
		ctx.Send(2, Message{Type: "A", Size: 500})
		ctx.ReplyWithSize(600, 0, 4, 1, nil)
	})
	expectReplies(t, sender, []string{start}, `{"seq":1,"do":[["send",2,"A",null,0,0,500],["reply",4,1,null,0,600]]}`)
	inputs := []string{start, `{"seq":2,"id":1,"in":"forge","seen":[{"type":"A","body":1,"round":2,"slot":3,"size":4}]}`}
	expectReplies(t, counters, inputs, `{"seq":1,"do":[]}`, `{"seq":2,"do":[["forge","A",1,2,3,4]],"readClock":false}`)
}

type clockReader struct{}

func (clockReader) Step(ctx *Context, input Input) {
	if _, isTimer := input.(Timer); isTimer {
		ctx.Now()
	}
}

func TestRepliesReportReadingsOfTheClock(t *testing.T) {
	expectReplies(t, System{New: func(*Context) Node { return clockReader{} }}, []string{
		start, `{"seq":2,"id":1,"in":"timer","describe":true}`, `{"seq":3,"id":1,"in":"stored","describe":true}`,
	}, `{"seq":1,"do":[]}`, `{"seq":2,"do":[],"readClock":true,"state":{}}`,
		`{"seq":3,"do":[],"readClock":false,"state":{}}`)
}

func TestChoiceKeepsTheInput(t *testing.T) {
	system := systemOf(func(ctx *Context, input Input) {
		if received, ok := input.(Received); ok {
			ctx.Reply(ctx.Choose(5), 0, received.Body)
		}
	})
	// The long answer makes the scanner reuse its buffer.
	answer := `{"chosen":3}` + strings.Repeat(" ", 4000)
	inputs := []string{start, `{"seq":2,"id":1,"in":"message","body":"kept"}`, answer}
	expectReplies(t, system, inputs,
		`{"seq":1,"do":[]}`, `{"seq":2,"choose":5}`, `{"seq":2,"do":[["reply",3,0,"kept"]]}`)
	expectError(t, system, "during a choice", inputs[:2]...)
}

func TestPanicDropsTheEffectsAndGoesOn(t *testing.T) {
	system := systemOf(func(ctx *Context, _ Input) {
		ctx.Emit("f")
		ctx.Work(time.Duration(ctx.All()[ctx.Me+2]))
	})
	expectReplies(t, system, []string{start, `{"seq":2,"id":2,"in":"start","n":3}`},
		`{"seq":1,"panic":{"type":"runtime error index out of range with length","frames":[`+
			`["nocturne.TestPanicDropsTheEffectsAndGoesOn.func1","+2"],["nocturne.stepFunc.Step","+0"]],`+
			`"text":"runtime error: index out of range [3] with length 3 (serve_test.go:178)"}}`,
		`{"seq":2,"do":[["fact","f"],["work",0]]}`)
}

func TestBadInput(t *testing.T) {
	for _, input := range []string{`{"seq":`, `[]`, `{"seq":"1"}`, `{"body":[}`, `{"in":"x`} {
		expectError(t, counters, "cannot read", input)
	}
	expectError(t, counters, `unknown input "sing"`, start, `{"id":1,"in":"sing"}`)
}

func TestSignatures(t *testing.T) {
	signer, other := Context{Me: 1}, Context{Me: 2}
	signature := signer.Sign("vote", 7)
	if len(signature) != len("sig:")+16 || !other.Verify(signature, 1, "vote", 7) {
		t.Errorf("%s is not valid", signature)
	}
	if other.Verify(signature, 2, "vote", 7) || other.Verify(signature, 1, "propose", 7) ||
		other.Verify(signature, 1, "vote", 8) {
		t.Error("the signature is valid for another signer, tag or value")
	}
}

func TestOwnModel(t *testing.T) {
	system := System{Clients: &Clients{
		Generate: func(name string, number uint64) any { return []any{name, number} },
		Apply:    func(state, operation JSON) (any, any) { return operation, state },
	}}
	expectReplies(t, system, []string{
		`{"seq":1,"in":"generate","name":"swap","number":7}`, `{"seq":2,"in":"apply","state":1,"operation":2}`,
	}, `{"seq":1,"operation":["swap",7]}`, `{"seq":2,"state":2,"result":1}`)
}

// TestMain lets a test start this program as a child.
func TestMain(m *testing.M) {
	if os.Getenv("BE_A_CHILD") == "" {
		os.Exit(m.Run())
	}
	early := json.NewEncoder(os.Stdout)
	Main(systemOf(func(*Context, Input) {
		fmt.Println("printed")
		_ = early.Encode("logged")
	}))
}

func TestPrintingGoesToStandardError(t *testing.T) {
	var log bytes.Buffer
	child := exec.Command(os.Args[0])
	child.Env, child.Stdin, child.Stderr = []string{"BE_A_CHILD=1"}, strings.NewReader(start), &log
	out, err := child.Output()
	if err != nil || string(out) != `{"nocturne":1,"release":"`+release+`","name":"test"}`+"\n"+`{"seq":1,"do":[]}`+"\n" ||
		log.String() != "printed\n\"logged\"\n" {
		t.Errorf("error %v, output %q, log %q", err, out, &log)
	}
}

func BenchmarkStep(b *testing.B) {
	system := systemOf(func(ctx *Context, input Input) {
		if received, ok := input.(Received); ok {
			ctx.Send(received.From, Message{Type: "PING", Body: decode[struct{ Hops int }](received.Body)})
		}
	})
	input := "\n" + `{"seq":3,"id":1,"in":"message","from":0,"type":"PING","body":{"hops":1},"now":2100,"ticket":0}`
	inputs := strings.NewReader(start + strings.Repeat(input, b.N))
	b.ResetTimer()
	if err := serve(system, inputs, io.Discard, io.Discard); err != nil {
		b.Fatal(err)
	}
}

func TestParseLineAgreesWithEncodingJSON(t *testing.T) {
	for _, text := range []string{
		start,
		`{"seq":3,"id":1,"in":"message","from":2,"type":"A","body":{"a":["},\"",{"\\":1}]},"now":4,"ticket":5}`,
		`{"in":"timer","name":"t","key":6,"of":7,"body":"a:b"}`,
		`{"name":"\u0074"}`, `{"seq": 1, "body": 2}`, `{"seq":1,"drop":[1,2]}`, `{"body":null}`, `{}`,
	} {
		if got, want := parseLine([]byte(text)), decode[line]([]byte(text)); !reflect.DeepEqual(got, want) {
			t.Errorf("%s:\n got %+v\nwant %+v", text, got, want)
		}
	}
}

func TestMonotonicClock(t *testing.T) {
	expectReplies(t, systemOf(func(ctx *Context, _ Input) { ctx.Work(ctx.Monotonic()) }), []string{
		start, `{"seq":2,"id":1,"in":"timer","now":6,"monotonic":9}`, `{"seq":3,"id":1,"in":"timer","now":7}`,
	}, `{"seq":1,"do":[["work",1001000000005]]}`, `{"seq":2,"do":[["work",1000000009]]}`, `{"seq":3,"do":[["work",1001000000007]]}`)
}
