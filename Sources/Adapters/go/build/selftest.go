package main

import (
	"context"
	"crypto/sha256"
	_ "embed"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

//go:embed probe/main.go
var probeSource []byte

// testItself shows that the edits have their effect on a release that the tests do not cover.
// A file in the user's cache records a pass.
func (tool toolchain) testItself(files map[string]string, folder string) error {
	cache, cacheError := os.UserCacheDir()
	// Package fmt sorts the keys of a map.
	key := sha256.Sum256([]byte(fmt.Sprint(tool.GOVERSION, tool.GOEXPERIMENT, files, string(probeSource))))
	record := filepath.Join(cache, "nocturne", "go-self-test-"+hex.EncodeToString(key[:16]))
	if _, err := os.Stat(record); cacheError == nil && err == nil {
		return nil
	}
	source, probe := filepath.Join(folder, "probe.go"), filepath.Join(folder, "probe")
	if err := os.WriteFile(source, probeSource, 0o644); err != nil {
		return err
	}
	command, err := tool.buildCommand(files, folder, "-buildvcs=false", "-o", probe, source)
	if err != nil {
		return err
	} else if command.Run() != nil {
		return tool.refusal("its library does not compile with Nocturne's edits")
	} else if err := compareRuns(probe); err != nil {
		return tool.refusal("in the self-test, " + err.Error())
	}
	fmt.Fprintf(os.Stderr, "note: %s is newer than Go 1.%d, and has passed the self-test\n", tool.GOVERSION, newest)
	// Without the record, the next build only takes longer.
	if cacheError == nil && os.MkdirAll(filepath.Dir(record), 0o755) == nil {
		_ = os.WriteFile(record, []byte(tool.GOVERSION+"\n"), 0o644)
	}
	return nil
}

// compareRuns demands that the seed, and nothing else, decides each line of the probe.
func compareRuns(probe string) error {
	var first []string
	for turn, seed := range []int{1, 1, 1, 1, 2} {
		lines, err := runProbe(probe, seed, "PADDING="+strings.Repeat("x", 99*turn))
		if err != nil {
			return err
		} else if turn == 0 {
			first = lines
			continue
		}
		for i, line := range lines {
			subject, _, _ := strings.Cut(line, ":")
			if seed == 1 && line != first[i] {
				return errors.New("two runs with one seed differ in " + subject)
			} else if seed != 1 && line == first[i] {
				return errors.New("the seed has no effect on " + subject)
			}
		}
	}
	return nil
}

// runProbe starts the probe as Nocturne starts a node, and returns its lines.
func runProbe(probe string, seed int, variable string) ([]string, error) {
	deadline, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	command := exec.CommandContext(deadline, probe)
	command.Env = []string{variable, fmt.Sprint("NOCTURNE_NODE=", seed, " 0 0 0 1893456000 1000 1000")}
	var log strings.Builder
	command.Stderr = &log
	output, err := command.Output()
	if report := string(output); strings.HasPrefix(report, "passed\n") {
		return strings.Split(strings.TrimSpace(report), "\n")[1:], nil
	} else if report != "" {
		return nil, errors.New(report)
	} else if deadline.Err() != nil {
		return nil, errors.New("a program does not end")
	}
	message, _, _ := strings.Cut(log.String(), "\n")
	return nil, fmt.Errorf("a program has ended without its report (%v): %s", err, message)
}
