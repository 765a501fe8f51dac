package nocturne

import (
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"unicode"
)

// appendPanic appends the field "panic" for the calling goroutine.
func appendPanic(b []byte, text, kind string) []byte {
	callers := make([]uintptr, 64)
	return appendPanicAt(b, text, kind, callers[:runtime.Callers(1, callers)])
}

// appendPanicAt appends the field "panic" for a stack. It may run on the runtime's own small stack,
// so it cannot use fmt.
func appendPanicAt(b []byte, text, kind string, callers []uintptr) []byte {
	b = appendString(append(b, `"panic":{"type":`...), kind)
	b = append(b, `,"frames":[`...)
	frames := runtime.CallersFrames(callers)
	for count := 0; count < 3; {
		frame, _ := frames.Next()
		if frame.Function == "" || frame.Function == "nocturne.serve" {
			break
		} else if !isUsers(&frame) {
			continue
		}
		if count++; count == 1 {
			text += " (" + filepath.Base(frame.File) + ":" + strconv.Itoa(frame.Line) + ")"
		} else {
			b = append(b, ',')
		}
		b = appendString(append(b, '['), filepath.Base(frame.Function))
		b = append(appendString(append(b, ','), "+"+strconv.Itoa(frame.Line-firstLine(&frame))), ']')
	}
	return append(appendString(append(b, `],"text":`...), text), '}')
}

// wordsOf leaves out the numbers of a message. What remains serves as its type, because an error in
// Go has no stack, and many different ones reach the same panic(err) or log.Fatal(err).
func wordsOf(message string) string {
	var words []string
	isSeparator := func(c rune) bool { return c != '_' && !unicode.IsLetter(c) && !unicode.IsDigit(c) }
	for _, word := range strings.FieldsFunc(message, isSeparator) {
		if !strings.ContainsAny(word, "0123456789") {
			words = append(words, word)
		}
	}
	return strings.Join(words, " ")
}

// firstLine returns the line at which a frame's function begins. Of an inlined function, the program
// knows only the lines that have code.
func firstLine(frame *runtime.Frame) (first int) {
	for pc := frame.Entry; first == 0 || frame.Func == nil; pc++ {
		function := runtime.FuncForPC(pc)
		if function == nil || function.Entry() != frame.Entry {
			break
		} else if function.Name() != frame.Function {
			continue
		}
		if _, line := function.FileLine(pc); line > 0 && (first == 0 || line < first) {
			first = line
		}
	}
	return first
}

// otherPackages are not the user's: the adapter, the standard library and well-known loggers.
// A path without a dot need not be standard, because a module can have such a name too.
var otherPackages = []string{
	"nocturne", "bufio", "bytes", "cmp", "compress", "container", "context", "crypto", "database/sql",
	"encoding", "errors", "flag", "fmt", "hash", "internal", "io", "iter", "log", "maps", "math", "net",
	"os", "path", "reflect", "regexp", "runtime", "slices", "sort", "strconv", "strings", "sync",
	"syscall", "text", "time", "unicode", "vendor",
	"github.com/coreos/pkg/capnslog", "github.com/golang/glog", "github.com/rs/zerolog",
	"github.com/sirupsen/logrus", "go.uber.org/zap", "k8s.io/klog",
}

// loggerFunctions panic or exit for their callers, in any package.
var loggerFunctions = []string{"Panic", "Panicf", "Panicln", "Fatal", "Fatalf", "Fatalln"}

func isUsers(frame *runtime.Frame) bool {
	name := frame.Function
	for _, function := range loggerFunctions {
		if strings.HasSuffix(name, "."+function) || strings.Contains(name, "."+function+".func") {
			return false
		}
	}
	for _, path := range otherPackages {
		// After "net.", a slash means a domain such as net.example.org.
		if rest := strings.TrimPrefix(name, path); rest != name &&
			(strings.HasPrefix(rest, "/") || strings.HasPrefix(rest, ".") && !strings.Contains(rest, "/")) {
			return strings.HasSuffix(frame.File, "_test.go")
		}
	}
	return true
}
