package main

import (
	"time"

	"go.etcd.io/etcd/clientv3"
)

// deleteAndCompact uses a key of its own, so that the history of the other keys stays complete.
func (c *client) deleteAndCompact() {
	for round := 0; round < 4; round++ {
		time.Sleep(time.Duration(c.Choose(600)) * time.Millisecond)
		c.commit(clientv3.OpPut("scratch", "x"))
		c.commit(clientv3.OpDelete("scratch"))
		if c.Choose(2) == 0 {
			ctx, cancel := c.withTimeout()
			c.compactions[c.revision] = true
			c.anyMember().Compact(ctx, c.revision)
			cancel()
		}
	}
}

func (c *client) keepWatching() {
	const firstRevision = 2
	for next := int64(firstRevision); ; time.Sleep(10 * time.Millisecond) {
		next = c.watch(c.anyMember(), next)
	}
}

// watch follows all keys for a while, and returns the revision that it expects next. Each revision
// changes one key, so the events must count up by one.
func (c *client) watch(member *clientv3.Client, next int64) int64 {
	ctx, cancel := c.withTimeout()
	defer cancel()
	answers := member.Watch(ctx, "a", clientv3.WithRange("z"), clientv3.WithRev(next))
	go member.RequestProgress(ctx)
	var progress int64
	for answer := range answers {
		if answer.CompactRevision > next {
			next = answer.CompactRevision
		} else if answer.IsProgressNotify() {
			progress = answer.Header.Revision
		}
		for _, event := range answer.Events {
			revision := event.Kv.ModRevision
			if revision == next+1 && c.compactions[next] {
				c.Emit("missed", next)
			} else if revision != next {
				c.Emit("skipped", revision, next)
			}
			if revision <= progress {
				c.Emit("late", revision, progress)
			}
			next = revision + 1
		}
	}
	return next
}
