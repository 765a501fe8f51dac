// A client of etcd. It performs Nocturne's requests with etcd's own library, and checks what etcd's
// page "API guarantees" promises about revisions and watches.
package main

import (
	"context"
	"encoding/json"
	"nocturne"
	"time"

	"go.etcd.io/etcd/clientv3"
)

func main() {
	nocturne.Main(nocturne.System{
		Name: "etcd", FaultModel: "crash", Files: true, Run: run,
		Implements: []string{"oneVoteEach"},
		Clients:    &nocturne.Clients{Model: "kv"},
		Facts: []nocturne.Fact{
			{Name: "ready"},
			{Name: "elected", Fields: []string{"replica", "term"}},
			{Name: "fell", Fields: []string{"revision", "earlier"}},
			{Name: "skipped", Fields: []string{"revision", "expected"}},
			{Name: "missed", Fields: []string{"compacted"}},
			{Name: "late", Fields: []string{"revision", "progress"}},
		},
		Properties: []nocturne.Property{
			{Name: "OneLeader", Formula: "forall t: G (count r: elected(replica: r, term: t) <= 1)", About: "A term has at most one leader."},
			{Name: "RevisionNeverFalls", Formula: "forall r: G !fell(revision: r)", About: "No answer has a lower revision than an earlier one."},
			{Name: "WatchReliable", Formula: "forall r: G !skipped(expected: r)", About: "A watch gets each event once, in order."},
			{Name: "WatchResumable", Formula: "forall r: G !missed(compacted: r)", About: "A watch can begin at the revision of a compaction."},
			{Name: "WatchBookmarks", Formula: "forall r: G !late(revision: r)", About: "A progress notice comes after all events up to its revision."},
		},
		Parameters: []nocturne.Parameter{
			{Name: "timeout", Default: time.Second, About: "of a call"},
			{Name: "watches", Default: false, About: "also watch, delete and compact"},
			{Name: "serializable", Default: false, About: "a mistake: read without the leader"},
		},
	})
}

type client struct {
	*nocturne.Program
	// members has one connection to each server.
	members []*clientv3.Client
	// revision is the highest one in an answer so far.
	revision int64
	// compactions has each revision up to which this client has asked to compact.
	compactions map[int64]bool
}

func run(node *nocturne.Program) {
	c := &client{Program: node, compactions: map[int64]bool{}}
	for _, host := range node.Hosts()[:node.N] {
		member, err := clientv3.NewFromURL(host + ":2379")
		if err != nil {
			panic(err)
		}
		c.members = append(c.members, member)
	}
	if node.Parameter("watches").(bool) {
		go c.deleteAndCompact()
		for range c.members {
			go c.keepWatching()
		}
	}
	for {
		go c.perform(node.Next().(nocturne.Request))
	}
}

func (c *client) anyMember() *clientv3.Client { return c.members[c.Choose(len(c.members))] }

func (c *client) withTimeout() (context.Context, func()) {
	return context.WithTimeout(context.Background(), c.Parameter("timeout").(time.Duration))
}

func (c *client) commit(operation clientv3.Op, conditions ...clientv3.Cmp) (*clientv3.TxnResponse, error) {
	ctx, cancel := c.withTimeout()
	defer cancel()
	earlier := c.revision
	answer, err := c.anyMember().Txn(ctx).If(conditions...).Then(operation).Commit()
	if err != nil || operation.IsSerializable() {
		return answer, err
	}
	if now := answer.Header.Revision; now < earlier {
		c.Emit("fell", now, earlier)
	} else if now > c.revision {
		c.revision = now
	}
	return answer, nil
}

func (c *client) perform(request nocturne.Request) {
	var asked struct {
		Op, Key         string
		Value, Expected nocturne.JSON
	}
	json.Unmarshal(request.Operation, &asked)
	var conditions []clientv3.Cmp
	operation := clientv3.OpPut(asked.Key, string(asked.Value))
	switch {
	case asked.Op == "read" && c.Parameter("serializable").(bool):
		operation = clientv3.OpGet(asked.Key, clientv3.WithSerializable())
	case asked.Op == "read":
		operation = clientv3.OpGet(asked.Key)
	case asked.Op == "cas" && string(asked.Expected) == "null":
		conditions = append(conditions, clientv3.Compare(clientv3.Version(asked.Key), "=", 0))
	case asked.Op == "cas":
		conditions = append(conditions, clientv3.Compare(clientv3.Value(asked.Key), "=", string(asked.Expected)))
	}
	answer, err := c.commit(operation, conditions...)
	if err != nil {
		c.Fail(request.Client, request.Number, nocturne.Unknown)
		return
	}
	var result any
	if asked.Op == "cas" {
		result = answer.Succeeded
	} else if found := answer.Responses[0].GetResponseRange().GetKvs(); len(found) > 0 {
		result = nocturne.JSON(found[0].Value)
	}
	c.Reply(request.Client, request.Number, result)
}
