package main

import (
	"crypto/ed25519"
	"log"
	"sync"
	"time"
)

// roundTime is the length of round 0. Each later round is longer by as much.
const roundTime = 150 * time.Millisecond

// A validator agrees with the others on a chain of blocks. It follows Tendermint (Buchman, Kwon and
// Milosevic, 2018), but a round ends by a quorum of timeouts, and not by votes for nil.
type validator struct {
	keys  *keys
	store store

	// The lock is held during a save, so no peer gets a vote before that is durable.
	sync.Mutex
	// changed is closed and replaced at each new message.
	changed chan struct{}
	// chain has the heights from 0. All but the last are committed.
	chain     []*height
	committed map[string]bool
	// deadline ends the current round. It is zero while there is no transaction to order.
	deadline time.Time
	round    uint64
}

func newValidator(k *keys, s store) *validator {
	v := &validator{keys: k, store: s, changed: make(chan struct{}), committed: map[string]bool{}}
	v.beginHeight()
	v.act()
	return v
}

func (v *validator) quorum() int {
	n := len(v.keys.validators)
	if bug == "majority" {
		return n/2 + 1
	}
	f := (n - 1) / 3
	return (n+f)/2 + 1
}

func (v *validator) current() *height { return v.chain[len(v.chain)-1] }

func (v *validator) beginHeight() {
	h := &height{number: uint64(len(v.chain)), quorum: v.quorum()}
	v.chain = append(v.chain, h)
	v.deadline = time.Time{}
	saved := v.store.load(h.number)
	for _, bytes := range saved {
		v.receive(bytes)
	}
	// A crash may have come before the last fsync.
	if len(saved) > 0 {
		v.store.save(h.number, saved)
	}
}

// receive keeps a message of the current height.
func (v *validator) receive(bytes []byte) {
	h := v.current()
	m, ok := decodeMessage(bytes, v.keys, func(s statement) bool { return s.height != h.number || h.has(s) })
	if !ok {
		return
	}
	// It keeps both votes, because a peer may have counted either.
	if m.kind != request && h.signed(m.kind, m.round, m.signer).kind != 0 {
		log.Printf("validator %d has signed twice: %s, height %d, round %d", m.signer, kindNames[m.kind], m.height, m.round)
	}
	v.keep(m)
}

func (v *validator) keep(m message) {
	v.current().messages = append(v.current().messages, m)
	close(v.changed)
	v.changed = make(chan struct{})
}

// sign makes a statement, unless the validator has made one of its kind in this round.
func (v *validator) sign(kind uint64, block string) {
	h := v.current()
	s := statement{kind, h.number, h.round(), uint64(v.keys.me), block}
	if h.has(s) || kind != request && h.signed(kind, s.round, s.signer).kind != 0 {
		return
	}
	v.keep(message{s, ed25519.Sign(v.keys.private, s.encode())})
	if kind != request && bug != "unsaved" {
		v.store.save(h.number, h.encoded())
	}
	log.Printf("signs %s %q, height %d, round %d", kindNames[kind], block, s.height, s.round)
}

// act does all that the messages so far call for.
func (v *validator) act() {
	for {
		h := v.current()
		count := len(h.messages)
		if decision := h.certified(precommit, anyRound); decision.kind != 0 {
			v.store.save(h.number, h.encoded())
			v.committed[decision.block] = true
			log.Printf("commits %q at height %d", decision.block, h.number)
			v.beginHeight()
		} else if v.vote(h); len(h.messages) == count {
			return
		}
	}
}

func (v *validator) vote(h *height) {
	waiting := h.find(func(s statement) bool { return s.kind == request && !v.committed[s.block] })
	if waiting.kind == 0 {
		return
	}
	round, me := h.round(), uint64(v.keys.me)
	if v.deadline.IsZero() || round != v.round {
		v.round = round
		v.deadline = time.Now().Add(roundTime * time.Duration(round+1))
	}
	leader := (h.number + round) % uint64(len(v.keys.validators))
	prepared := h.certified(prevote, round)
	if leader == me && prepared.kind != 0 {
		v.sign(proposal, prepared.block)
	} else if leader == me {
		v.sign(proposal, waiting.block)
	}
	if p := h.signed(proposal, round, leader); p.kind != 0 && !v.committed[p.block] && h.allows(me, p.block) {
		v.sign(prevote, p.block)
	}
	if prepared.kind != 0 && prepared.round == round {
		v.sign(precommit, prepared.block)
	}
}

// watchClock ends rounds. It polls far more often than it needs to, as some real servers do.
func (v *validator) watchClock() {
	for range time.NewTicker(100 * time.Microsecond).C {
		v.Lock()
		if !v.deadline.IsZero() && time.Now().After(v.deadline) {
			v.deadline = time.Now().Add(roundTime)
			v.sign(timeout, "")
			v.act()
		}
		v.Unlock()
	}
}
