package main

import (
	"errors"
	"fmt"
	"io/fs"
	"log"
	"os"
	"time"
)

// A store has one file for each height, with its messages.
type store struct{ folder string }

// load returns nil if the height has no file.
func (s store) load(height uint64) [][]byte {
	bytes, err := os.ReadFile(fmt.Sprint(s.folder, "/height", height))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		log.Fatal(err)
	}
	_, messages := decodeFields(bytes)
	return messages
}

// save returns when the messages are durable. It writes all of them again after an error, because
// a second fsync would not bring back what the first has lost.
func (s store) save(height uint64, messages [][]byte) {
	for s.replace(fmt.Sprint(s.folder, "/height", height), encodeFields(nil, messages...)) != nil {
		time.Sleep(10 * time.Millisecond)
	}
}

func (s store) replace(path string, bytes []byte) error {
	draft := s.folder + "/draft"
	if err := os.WriteFile(draft, bytes, 0o600); err != nil {
		return err
	}
	if err := syncPath(draft); err != nil {
		return err
	}
	if err := os.Rename(draft, path); err != nil {
		return err
	}
	return syncPath(s.folder)
}

func syncPath(path string) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	return file.Sync()
}
