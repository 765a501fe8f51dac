package nocturne

import (
	"io"
	"os"
	"testing"
)

func TestFileCallsCountEffectsAndTickets(t *testing.T) {
	system := systemOf(func(ctx *Context, _ Input) {
		file, _ := ctx.OpenFile("log", os.O_RDWR|os.O_CREATE)
		ctx.Emit("f")
		file.Write([]byte("a"))
		_, end := file.Read(make([]byte, 2))
		ctx.Emit("f", end == io.EOF, os.IsNotExist(ctx.Unlink("none")), ctx.Write("disk", 0))
	})
	inputs := []string{
		`{"seq":1,"id":1,"in":"start"}`, `{"result":3,"tickets":1}`, `{"result":null,"tickets":1}`,
		`{"result":"","tickets":0}`, `{"error":"ENOENT","tickets":0}`,
	}
	expectReplies(t, system, inputs,
		`{"seq":1,"after":0,"file":["open","log",["read","write","create"]]}`,
		`{"seq":1,"after":1,"file":["write",3,"61"]}`, `{"seq":1,"after":1,"file":["read",3,2]}`,
		`{"seq":1,"after":1,"file":["unlink","none"]}`,
		`{"seq":1,"do":[["fact","f"],["write","disk",0],["fact","f",true,true,2]]}`)
}
