package main

import (
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
)

// withAdapter, as the first argument, is followed by the adapter's folder, and by -o with its value.
// The last argument is then a main package that need know nothing of Nocturne.
const withAdapter = "-adapter"

// serverStart is added to a package that does not import the adapter. Its file has the last name,
// so that the package's own initialisation comes first.
const serverStart, serverFile = `package main
import nocturneAdapter "nocturne"
import _ "unsafe"
//go:linkname nocturneHello runtime.simServerHello
var nocturneHello = nocturneAdapter.ServerHello
func init() { nocturneAdapter.RunServer(main) }
`, "zzzz_nocturne.go"

// provideAdapter makes the adapter a standard package, unless the user's module has its own copy.
// So no go.mod and no vendor folder must change. It returns the toolchain's root from now on.
func provideAdapter(adapter, root, scratch string) (string, error) {
	if exec.Command("go", "list", "nocturne").Run() == nil {
		return root, nil
	}
	mirror := filepath.Join(scratch, "go")
	links := map[string]string{"src/nocturne": adapter}
	for _, folder := range []string{"", "src/"} {
		entries, _ := os.ReadDir(filepath.Join(root, folder))
		for _, entry := range entries {
			links[folder+entry.Name()] = filepath.Join(root, folder, entry.Name())
		}
	}
	delete(links, "src")
	err := os.MkdirAll(filepath.Join(mirror, "src"), 0o755)
	for name, target := range links {
		if err == nil {
			err = os.Symlink(target, filepath.Join(mirror, name))
		}
	}
	// A toolchain that go.mod has chosen would otherwise return to its own root.
	os.Setenv("PATH", filepath.Join(mirror, "bin")+":"+os.Getenv("PATH"))
	os.Setenv("GOROOT", mirror)
	return mirror, err
}

// serverFiles returns the files to add to a main package, by their paths. It takes the flags of
// the build, and then the package.
func serverFiles(arguments []string) (map[string]string, error) {
	name := arguments[len(arguments)-1]
	var found struct {
		Name, Dir, ImportPath string
		Deps                  []string
		Error                 *struct{ Err string }
	}
	text, err := goCommand(append([]string{"list", "-e", "-json", "-buildvcs=false", "-tags=nocturne"}, arguments...)...).Output()
	if err != nil || json.Unmarshal(text, &found) != nil || found.ImportPath == "command-line-arguments" {
		return nil, errors.New("name one main package, such as . or ./cmd/server")
	} else if found.Error != nil {
		return nil, errors.New(found.Error.Err)
	} else if found.Name != "main" {
		return nil, errors.New(name + " is not a main package")
	}
	for _, each := range found.Deps {
		if each == "nocturne" {
			return nil, nil
		}
	}
	return map[string]string{filepath.Join(found.Dir, serverFile): serverStart}, nil
}
