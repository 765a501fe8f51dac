package main

// A height has all valid messages about one place in the chain. The round, the lock and the
// validator's own votes follow from them, so nothing else needs to be saved.
type height struct {
	number   uint64
	messages []message
	quorum   int
}

// find returns the latest round's message among those that fit; its kind is 0 if there is none.
func (h *height) find(fits func(statement) bool) (found statement) {
	for _, m := range h.messages {
		if (found.kind == 0 || m.round > found.round) && fits(m.statement) {
			found = m.statement
		}
	}
	return found
}

func (h *height) has(wanted statement) bool {
	return h.find(func(s statement) bool { return s == wanted }).kind != 0
}

// signed returns what a validator has said in a round.
func (h *height) signed(kind, round, signer uint64) statement {
	return h.find(func(s statement) bool { return s.kind == kind && s.round == round && s.signer == signer })
}

// certified returns a vote of the latest round, up to last, in which a quorum agrees.
func (h *height) certified(kind, last uint64) statement {
	return h.find(func(s statement) bool { return s.kind == kind && s.round <= last && h.hasQuorum(s) })
}

func (h *height) hasQuorum(vote statement) bool {
	count := 0
	for _, m := range h.messages {
		if vote.signer = m.signer; m.statement == vote {
			count++
		}
	}
	return count >= h.quorum
}

const anyRound = 1<<64 - 1

// round returns the first round after all that a quorum has given up.
func (h *height) round() uint64 {
	if last := h.certified(timeout, anyRound); last.kind != 0 {
		return last.round + 1
	}
	return 0
}

// allows reports whether a validator may prevote for a block. A precommit locks it, until a quorum
// prevotes for another block in a later round.
func (h *height) allows(validator uint64, block string) bool {
	lock := h.find(func(s statement) bool { return s.kind == precommit && s.signer == validator })
	release := h.find(func(s statement) bool {
		return s.kind == prevote && s.block == block && s.round >= lock.round && h.hasQuorum(s)
	})
	return lock.kind == 0 || lock.block == block || release.kind != 0
}

func (h *height) encoded() (all [][]byte) {
	for _, m := range h.messages {
		all = append(all, m.encode())
	}
	return all
}
