// Build is "go build" with a runtime that Nocturne controls:
//
//	go run nocturne/build -o node .
//
// It makes an overlay from the toolchain on the PATH, and changes none of its files.
package main

import (
	"embed"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
)

//go:embed overlay
var additions embed.FS

// fallback, as the first argument, lets a toolchain that is refused make a plain build. That is enough
// for step functions that need no seeded maps or clock.
const fallback = "-or-plain"

func main() {
	if err := build(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

// A toolchain has the settings of "go env" that decide whether Nocturne can use it.
type toolchain struct{ GOROOT, GOVERSION, GOOS, GOARCH, GOEXPERIMENT string }

func build(arguments []string) error {
	var tool toolchain
	text, err := goCommand("env", "-json", "GOROOT", "GOVERSION", "GOOS", "GOARCH", "GOEXPERIMENT").Output()
	if err != nil || json.Unmarshal(text, &tool) != nil {
		return errors.New("'go env' has failed")
	}
	mayBePlain := len(arguments) > 0 && arguments[0] == fallback
	if mayBePlain {
		arguments = arguments[1:]
	}
	folder, err := os.MkdirTemp("", "nocturne-overlay")
	if err != nil {
		return err
	}
	defer os.RemoveAll(folder)
	files, isTested, err := tool.changedFiles()
	isServer := len(arguments) > 4 && arguments[0] == withAdapter
	if err == nil && isServer {
		tool.GOROOT, err = provideAdapter(arguments[1], tool.GOROOT, folder)
	}
	if err == nil && !isTested {
		err = tool.testItself(files, folder)
	}
	if err != nil && mayBePlain {
		fmt.Fprintf(os.Stderr, "warning: maps and clocks are not simulated, because %v\n", err)
		return goCommand(append([]string{"build"}, arguments...)...).Run()
	} else if err != nil {
		return err
	}
	os.Setenv("CGO_ENABLED", "0")
	arguments = withOwnFlags(arguments)
	if isServer {
		added, err := serverFiles(arguments[4:])
		if err != nil {
			return err
		}
		for name, text := range added {
			files[name] = text
		}
		arguments = append([]string{"-buildvcs=false"}, arguments[2:]...)
	}
	command, err := tool.buildCommand(files, folder, arguments...)
	if err != nil {
		return err
	}
	var messages strings.Builder
	command.Stderr = io.MultiWriter(os.Stderr, &messages)
	if command.Run() == nil {
		return nil
	} else if name := packageWithC(arguments[len(arguments)-1:], messages.String()); name != "" {
		return errors.New("the build has failed, because " + name + " needs cgo; give an ordinary build to '--binary'")
	}
	return errors.New("the build has failed")
}

// buildCommand writes the changed files into a folder, and returns a "go build" that uses them.
func (tool toolchain) buildCommand(files map[string]string, folder string, arguments ...string) (*exec.Cmd, error) {
	overlay, err := writeOverlay(filepath.Join(tool.GOROOT, "src"), folder, files)
	// Without -trimpath, the folder's name would move the program's addresses.
	flags := []string{"build", "-overlay", overlay, "-trimpath", "-tags=nocturne"}
	flags = append(flags, "-gcflags=all="+noIntrinsics, "-gcflags=std=")
	flags = append(flags, "-asmflags=all='-D=SYSCALL="+simulatedInstruction+"'", "-asmflags=std=")
	command := goCommand(append(flags, arguments...)...)
	command.Env = append(os.Environ(), "CGO_ENABLED=0")
	return command, err
}

// packageWithC returns a dependency that uses cgo, and that the compiler's messages name; or "".
func packageWithC(packages []string, messages string) string {
	const format = "{{if and .CgoFiles (not .Standard)}}{{.ImportPath}} {{.Name}}{{end}}"
	command := exec.Command("go", append([]string{"list", "-e", "-deps", "-buildvcs=false", "-f", format}, packages...)...)
	command.Env = append(os.Environ(), "CGO_ENABLED=1")
	text, _ := command.Output()
	for words := strings.Fields(string(text)); len(words) > 1; words = words[2:] {
		if strings.Contains(messages, words[0]) || strings.Contains(messages, "undefined: "+words[1]+".") {
			return words[0]
		}
	}
	return ""
}

func goCommand(arguments ...string) *exec.Cmd {
	command := exec.Command("go", arguments...)
	command.Stderr = os.Stderr
	return command
}

// noIntrinsics keeps an atomic operation a call. The standard library does not need that.
const noIntrinsics = "-d=ssa/intrinsics/off"

// withOwnFlags adds the overlay's flags to the user's own, because only the last of a kind counts.
func withOwnFlags(arguments []string) []string {
	for i, argument := range arguments {
		for flag, addition := range map[string]string{"-tags": ",nocturne", "-gcflags": " " + noIntrinsics} {
			if strings.HasPrefix(argument, flag+"=") || i > 0 && arguments[i-1] == flag {
				arguments[i] += addition
			}
		}
	}
	return arguments
}

// applyEdits returns the texts of all edited and added files, by their paths under source.
func applyEdits(source string, release int) (map[string]string, error) {
	edits, functions := differencesOf(release)
	files := map[string]string{"runtime/nocturne_link.go": "package runtime\n" + functions}
	for name, target := range map[string]string{
		"runtime.go": "runtime/nocturne.go", "runtime.s": "runtime/nocturne.s", "declare.go": "runtime/nocturne_declare.go",
		"syscall.go": "syscall/nocturne.go", "net.go": "net/nocturne.go",
	} {
		text, _ := additions.ReadFile("overlay/" + name)
		files[target] = strings.TrimPrefix(string(text), "//go:build ignore")
	}
	for _, change := range append(commonEdits, edits...) {
		if files[change.file] == "" {
			text, err := os.ReadFile(filepath.Join(source, change.file))
			if errors.Is(err, os.ErrNotExist) {
				return nil, fmt.Errorf("its library has no file %s", change.file)
			} else if err != nil {
				return nil, err
			}
			files[change.file] = string(text)
		}
		text, pattern := files[change.file], regexp.MustCompile(change.pattern)
		count := len(pattern.FindAllStringIndex(text, 2))
		if count == 0 || count > 1 && !strings.HasPrefix(change.pattern, everywhere) {
			return nil, fmt.Errorf("its file %s has no single place like %s", change.file, pattern)
		}
		files[change.file] = pattern.ReplaceAllString(text, change.replacement)
		if folder := path.Dir(change.file); !strings.HasPrefix(folder, "runtime") {
			files[folder+"/nocturne_link.go"] = "package " + path.Base(strings.TrimSuffix(folder, "/v2")) +
				"\nimport \"runtime\"\nvar sim = &runtime.Sim\n"
		}
	}
	return files, nil
}

// writeOverlay puts the changed files into a folder, and returns the path for -overlay.
func writeOverlay(source, folder string, files map[string]string) (string, error) {
	replacements := map[string]string{}
	for name, text := range files {
		target := filepath.Join(folder, fmt.Sprint(len(replacements), "-", filepath.Base(name)))
		if !filepath.IsAbs(name) {
			name = filepath.Join(source, name)
		}
		replacements[name] = target
		if err := os.WriteFile(target, []byte(text), 0o644); err != nil {
			return "", err
		}
	}
	text, _ := json.Marshal(map[string]any{"Replace": replacements})
	overlay := filepath.Join(folder, "overlay.json")
	return overlay, os.WriteFile(overlay, text, 0o644)
}
