// A small Byzantine fault-tolerant server. It knows nothing of Nocturne, and also runs on Linux.
//
//	server init -n 5 testnet   makes a folder with the keys of each validator
//	server run testnet/node0   runs one validator
//
// The variable BUG plants one of three bugs: majority, unsaved or length. Even without one, it is
// only an example: it keeps all messages, so a Byzantine validator could flood it.
package main

import (
	"crypto/rand"
	"flag"
	"io"
	"log"
	mathrand "math/rand"
	"os"
)

var bug = os.Getenv("BUG")

func main() {
	log.SetFlags(0)
	if len(os.Args) < 3 || os.Args[1] != "init" && os.Args[1] != "run" {
		log.Fatal("usage: server init [-n COUNT] [-seed NUMBER] FOLDER, or server run FOLDER")
	}
	count := flag.Int("n", 4, "the number of validators")
	seed := flag.Int64("seed", 0, "makes the same keys each time, so they are not secret")
	flag.CommandLine.Parse(os.Args[2:])
	if os.Args[1] == "run" {
		run(flag.Arg(0))
	}
	var random io.Reader = rand.Reader
	if *seed != 0 {
		random = mathrand.New(mathrand.NewSource(*seed))
	}
	if err := makeTestnet(flag.Arg(0), *count, random); err != nil {
		log.Fatal(err)
	}
}

func run(home string) {
	keys, err := loadKeys(home)
	if err != nil {
		log.Fatal(err)
	}
	v := newValidator(keys, store{home})
	go listen(keys, peerPort, v.serveGossip)
	go listen(nil, clientPort, v.serveClient)
	for peer := range keys.validators {
		if peer != keys.me {
			go v.follow(peer)
		}
	}
	log.Printf("validator %d has started", keys.me)
	v.watchClock()
}
