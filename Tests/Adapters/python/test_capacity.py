"""Servers that need 50 ms for each request, so that they can serve 20 a second."""

import test_verdicts
from support import slow

SERVER = """
    def on_start(self, ctx): self.queue, self.batch = [], []
    def on_request(self, ctx, client, request, operation):
        self.queue.append((client, request)); self.begin(ctx)
    def begin(self, ctx):
        if self.queue and not self.batch:
            self.batch, self.queue = self.queue[%(first)d:], self.queue[:%(first)d]
            ctx.set_timer("done", (50 * len(self.batch) + %(overhead)d) * MS)
    @timer("done")
    def done(self, ctx, key):
        for client, request in self.batch: ctx.reply(client, request, None)
        self.batch = []; self.begin(ctx)
"""
FIELDS = """
    n: 1
    clients: {lanes: 1000, mix: {read: 1}, load: {rate: 15/s}}
    parameters: {retry: 100 s, retryLimit: 100 s, congestionControl: false}
    properties: [NoPanic]
    duration: 3 s
    """


class CapacityTests(test_verdicts.NodeTest):
    def capacity(self, **server):
        self.write(SERVER % server, FIELDS, 'clients="register"')
        found = self.json(0, "capacity", "n.yaml", "--latency", "reply.p50=15s")
        return found["cases"][0]["perSecondMilli"] / 1000

    @slow
    def test_quick_answers_to_the_newest_requests_hide_no_backlog(self):
        self.assertAlmostEqual(self.capacity(first=-1, overhead=0), 20, delta=1)

    def test_a_short_overload_is_no_reason_to_give_up(self):
        self.write(SERVER % {"first": -1, "overhead": 50}, FIELDS, 'clients="register"')
        words = ["--latency", "reply.p50=1s", "--set", "duration=1 s"]
        found = self.json(0, "capacity", "n.yaml", *words)
        self.assertAlmostEqual(found["cases"][0]["perSecondMilli"] / 1000, 10, delta=0.5)

    @slow
    def test_batches_that_grow_to_a_limit_are_no_backlog(self):
        # At 18/s a batch takes 10 s, and the median request waits for one and a half.
        self.assertAlmostEqual(self.capacity(first=0, overhead=1000), 18, delta=0.9)
