"""Servers that need 50 ms for each request, so that they can serve 20 a second."""

import math
import textwrap

import test_verdicts
from support import IS_FULL, slow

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


QUEUE = """
    def on_start(self, ctx): self.random = __import__("random").Random(ctx.choose(65536))
    def on_request(self, ctx, client, request, operation):
        ctx.work(round(%s * 10 * MS)); ctx.reply(client, request, None)
"""
DISK = """
    def on_start(self, ctx): self.waiting = []
    def on_request(self, ctx, client, request, operation):
        self.waiting.append((client, request))
        if %(overlaps)s or len(self.waiting) == 1: ctx.write("disk", 0)
    def on_stored(self, ctx, ticket):
        ctx.reply(*self.waiting.pop(0), None)
        if self.waiting and not %(overlaps)s: ctx.write("disk", 0)
"""


class FigureTests(test_verdicts.NodeTest):
    def interval(self, bound, first_seed, *words):
        settings = ["clients.load={pattern: poisson, rate: 45/s}", "duration=10 s"]
        settings += ["links.default.delay=0 ms", f"seeds={first_seed}"]
        words += tuple(word for setting in settings for word in ("--set", setting))
        case = self.json(0, "capacity", "n.yaml", "--latency", bound, *words)["cases"][0]
        return [end / 1000 for end in case["intervalPerSecondMilli"]]

    @slow
    def test_the_interval_holds_the_capacity_of_a_queue(self):
        # M/M/1: the latency is exponential with the rate 100 - λ. M/D/1: Pollaczek-Khinchine.
        for service, bound, capacity in (
            ("self.random.expovariate(1)", "reply.p99=100ms", 100 - math.log(100) / 0.1),
            ("1", "reply.mean=20ms", 200 / 3),
        ):
            self.write(QUEUE % service, FIELDS, 'clients="register"')
            intervals = [self.interval(bound, seed) for seed in range(1, 2000, 100)]
            hits = sum(low <= capacity <= high for low, high in intervals)
            self.assertGreaterEqual(hits, 17, intervals)

    def test_longer_runs_narrow_the_interval(self):
        self.write(QUEUE % "1", FIELDS, 'clients="register"')
        low, high = self.interval("reply.mean=20ms", 1)
        self.assertTrue(40 < low < 200 / 3 < high < 90, (low, high))
        if IS_FULL:
            narrow = self.interval("reply.mean=20ms", 1, "--precision", "4")
            self.assertLess(narrow[1] - narrow[0], min(high - low, 0.08 * 70))

    def test_a_store_limits_only_a_node_that_waits_for_it(self):
        fields = (
            textwrap.dedent(FIELDS)
            + "stores: {disk: {delay: 200 ms}}\nexpect: {reply.max: at most 1 ms}"
        )
        for overlaps, limit in ((False, "store"), (True, None)):
            self.write(DISK % {"overlaps": overlaps}, fields, 'clients="register"')
            self.assertEqual(self.json(1, "run", "n.yaml")["cases"][0]["load"]["limitedBy"], limit)

    def test_error_answers_are_counted(self):
        server = """
    def on_request(self, ctx, client, request, operation):
        ctx._add(f'["fail",{client},{request},"unknown"]'); ctx.reply(client, request, None)
"""
        self.write(server, FIELDS, 'clients="register"')
        load = self.json(0, "run", "n.yaml")["cases"][0]["load"]
        self.assertTrue(load["errors"] == load["completed"] == load["offered"] > 40, load)
