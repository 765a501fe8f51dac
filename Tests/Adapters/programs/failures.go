package main

import (
	"errors"
	"fmt"
	"log"
	"nocturne"
	"os"
	"runtime/debug"
	"sync"
)

// fail ends in one of many ways, each with a number that is no part of its identity.
func fail(ctx *nocturne.Context) {
	number := ctx.Choose(1000)
	switch ctx.Choose(10) {
	case 0:
		must(0, errors.New("wal: damaged"))
	case 1:
		must(0, errors.New("wal: damaged"))
	case 2, 3:
		log.Fatal(open(ctx, number))
	case 4:
		logger{}.Panicf("entry %d is missing", number)
	case 5:
		os.Exit(3)
	case 6:
		new(sync.Mutex).Unlock()
	case 7:
		debug.SetMaxStack(1 << 20)
		recurse()
	case 8:
		fmt.Println(len(make([]byte, 1<<40+number)))
	case 9:
		fmt.Println([]int{}[number])
	}
}

func open(ctx *nocturne.Context, number int) error {
	return fmt.Errorf("record %d is %s", number, []string{"short", "damaged"}[ctx.Choose(2)])
}

func recurse() { recurse() }

type logger struct{}

func (logger) Panicf(format string, values ...any) { log.Panicf(format, values...) }

type failingNode struct{}

func (failingNode) Step(ctx *nocturne.Context, _ nocturne.Input) { fail(ctx) }
