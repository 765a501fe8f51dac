"""The adapter against the wire protocol, without Nocturne."""

import contextlib
import io
import json
import sys
import unittest
from unittest import mock

from support import EXAMPLES, run

from nocturne import Fact, Message, Model, Node, Parameter, message, timer
from nocturne._server import Server
from nocturne._system import System

START = {"in": "start", "me": 1, "n": 3, "f": 0, "quorum": 2, "parameters": {"p": 1}, "durable": []}
FACTS = [Fact("got", "a", "b"), Fact("leads", lifetime="revocable")]


class Recorder(Node):
    def __init__(self):
        self.log = []

    @message("PING")
    def on_ping(self, ctx, sender, body):
        self.log.append(["message", sender, body])

    @timer("tick")
    def on_tick(self, ctx, key):
        self.log.append(["timer", key, ctx.now])

    def on_request(self, ctx, client, request, operation):
        self.log.append(["request", client, request, operation])

    def on_stored(self, ctx, ticket):
        self.log.append(["stored", ticket])

    def on_store_failed(self, ctx, ticket):
        self.log.append(["failed", ticket])


def ping(body=None, **fields):
    return {"in": "message", "from": 2, "type": "PING", "body": body, **fields}


def lines(inputs):
    """Numbers the inputs, and addresses them to instance 1 unless they name one."""
    for seq, given in enumerate(inputs, 1):
        if "chosen" not in given and given["in"] not in ("generate", "apply"):
            given = {"id": 1, "now": 0, "ticket": 0, **given}
        yield json.dumps(given if "chosen" in given else {"seq": seq, **given}) + "\n"


def converse(node, *inputs, clients="kv"):
    """Returns the replies, the standard error and the server."""
    source, replies, errors = io.BytesIO("".join(lines(inputs)).encode()), [], io.StringIO()
    system = System(node, FACTS, ["wal", "other"], clients)
    server = Server(system, source.readline, lambda line: replies.append(json.loads(line)))
    # Other tests call `sandbox` in this process, which adds a part to every node's state.
    with (
        contextlib.redirect_stderr(errors),
        mock.patch("nocturne._context.make_surroundings", None),
    ):
        server.run()
    return replies, errors.getvalue(), server


def starting(action):
    return type("Starting", (Recorder,), {"on_start": lambda self, ctx: action(ctx)})


def forging(action):
    return type("Forging", (Recorder,), {"forge": action})


class StepTests(unittest.TestCase):
    def test_each_input_reaches_its_handler(self):
        replies, _, _ = converse(
            Recorder,
            START,
            ping({"a": 1}, unknown="field"),
            {"in": "timer", "name": "tick", "key": 4, "now": 9},
            {"in": "request", "client": 3, "request": 7, "operation": "x"},
            {"in": "stored", "of": 5},
            {"in": "storeFailed", "of": 6, "describe": True},
        )
        log = [["message", 2, {"a": 1}], ["timer", 4, 9], ["request", 3, 7, "x"]]
        log += [["stored", 5], ["failed", 6]]
        self.assertEqual(replies[0], {"seq": 1, "do": []})
        last = {"seq": 6, "do": [], "readClock": False, "state": {"log": log}}
        self.assertEqual(replies[-1], last)

    def test_a_described_step_reports_a_reading_of_the_clock(self):
        tick = {"in": "timer", "name": "tick", "key": 0}
        replies, _, _ = converse(
            Recorder, START, tick, {**tick, "describe": True}, ping(describe=True)
        )
        self.assertEqual([reply.get("readClock") for reply in replies], [None, None, True, False])
        node = forging(lambda self, ctx, seen: [Message("PING", ctx.now)])
        self.assertTrue(converse(node, START, {"in": "forge", "seen": []})[0][1]["readClock"])

    def test_effects_keep_their_order(self):
        def act(ctx):
            ctx.send(0, "PING")
            ctx.send(ctx.others, "PING", (1, "é"), slot=2)
            ctx.broadcast("PING", ctx.durable("wal"), round=3)
            ctx.set_timer("tick", 5, key=6)
            ctx.cancel_timer("tick")
            ctx.truncate("wal", ctx.write("wal", "a") + ctx.write("other", {}))
            ctx.emit("got", ctx.quorum, True)
            ctx.retract("leads")
            ctx.reply(3, 7, ctx.parameters["p"])
            ctx.work(8)

        durable = [{"store": "other", "record": 1}, {"store": "wal", "record": 2}]
        replies, _, _ = converse(starting(act), {**START, "ticket": 10, "durable": durable})
        expected = [
            ["send", [0], "PING", None],
            ["send", [0, 2], "PING", [1, "é"], 0, 2],
            ["send", [0, 1, 2], "PING", [2], 3, 0],
            ["timer", "tick", 5, 6],
            ["cancel", "tick", 0],
            ["write", "wal", "a"],
            ["write", "other", {}],
            ["truncate", "wal", 21],
            ["fact", "got", 2, True],
            ["retract", "leads"],
            ["reply", 3, 7, 1],
            ["work", 8],
        ]
        self.assertEqual(json.dumps(replies[0]["do"]), json.dumps(expected))

    def test_a_body_is_sent_as_it_was_with_sorted_keys(self):
        def act(ctx):
            body = {"b": [1], "a": 0}
            ctx.send(0, "PING", body)
            body["b"].append(2)

        body = converse(starting(act), START)[0][0]["do"][0][3]
        self.assertEqual(list(body.items()), [("a", 0), ("b", [1])])

    def test_instances_are_separate_and_can_be_dropped(self):
        replies, _, server = converse(
            Recorder,
            START,
            {**START, "id": 2},
            ping(describe=True),
            ping(id=2, drop=[1], describe=True),
        )
        self.assertEqual(replies[2]["state"], replies[3]["state"])
        self.assertEqual((list(server.instances), list(server.states)), ([2], [2]))

    def test_a_choice_comes_from_the_host(self):
        replies, _, _ = converse(
            starting(lambda ctx: ctx.work(ctx.choose(5))), START, {"chosen": 3}
        )
        self.assertEqual(replies, [{"seq": 1, "choose": 5}, {"seq": 1, "do": [["work", 3]]}])

    def test_a_signature_binds_signer_tag_and_value(self):
        def act(ctx):
            signature = ctx.sign({"a": 1, "b": (2,)}, "vote")
            self.assertRegex(signature, "^sig:[0-9a-f]{16}$")
            self.assertTrue(ctx.verify(signature, {"b": [2], "a": 1}, "vote", by=1))
            self.assertFalse(ctx.verify(signature, {"b": [2], "a": 1}, "vote", by=0))
            self.assertFalse(ctx.verify(signature, {"b": [2], "a": 1}, "vote", by="1"))
            self.assertFalse(ctx.verify(signature, {"b": [2], "a": 1}, "propose", by=1))
            self.assertFalse(ctx.verify(signature, {"b": [2], "a": True}, "vote", by=1))
            self.assertFalse(ctx.verify(None, 1, "vote", by=1))

        self.assertEqual(converse(starting(act), START)[0], [{"seq": 1, "do": []}])

    def test_a_misuse_panics_at_the_line_of_the_user(self):
        misuses = {
            "'PONG' is not declared": lambda ctx: ctx.send(0, "PONG"),
            "the replicas are 0 to 2": lambda ctx: ctx.send(3, "PING"),
            "cannot send to True": lambda ctx: ctx.send([True], "PING"),
            "set is not JSON": lambda ctx: ctx.send(0, "PING", [{1}]),
            "must be a string, not 1": lambda ctx: ctx.write("wal", [{"a": {1: 2}}]),
            "not JSON compliant": lambda ctx: ctx.reply(3, 1, float("nan")),
            "a delay must be an integer": lambda ctx: ctx.set_timer("tick", 0.5),
            "a round must be an integer": lambda ctx: ctx.broadcast("PING", round=-1),
            "a round must be at most": lambda ctx: ctx.broadcast("PING", round=2**31 + 1),
            "'tock' is not declared": lambda ctx: ctx.cancel_timer("tock"),
            "'log' is not declared": lambda ctx: ctx.durable("log"),
            "one value for each": lambda ctx: ctx.emit("got", 1),
            "b must be an integer": lambda ctx: ctx.emit("got", 1, 2**53),
            'lifetime="revocable"': lambda ctx: ctx.retract("got", 1, 2),
            "among 0 values": lambda ctx: ctx.choose(0),
            "AttributeError": lambda ctx: setattr(ctx, "me", 0),
            "'mappingproxy' object": lambda ctx: ctx.parameters.update(p=2),
        }
        for text, misuse in misuses.items():
            with self.subTest(text):
                (reply,), errors, _ = converse(starting(misuse), START)
                self.assertIn(text, reply["panic"]["text"])
                self.assertIn(
                    f"(test_server.py:{misuse.__code__.co_firstlineno} from ",
                    reply["panic"]["text"],
                )
                self.assertNotIn("nocturne/_", errors)

    def test_only_the_start_can_read_a_store(self):
        class Late(Recorder):
            def on_ping(self, ctx, sender, body):
                ctx.durable("wal")

        self.assertIn("only on_start", converse(Late, START, ping())[0][1]["panic"]["text"])

    def test_a_node_cannot_act_for_another(self):
        contexts = []
        node = starting(lambda ctx: (contexts.append(ctx), contexts[0].work(1)))
        replies, _, _ = converse(node, START, {**START, "id": 2})
        self.assertEqual(replies[0]["do"], [["work", 1]])
        self.assertIn("only this node's handlers", replies[1]["panic"]["text"])

    def test_a_panic_has_a_stable_text_and_the_child_goes_on(self):
        def act(ctx):
            ctx.work(1)
            if ctx.me == 1:
                raise ValueError(object(), {"a", "b"})

        replies, errors, _ = converse(starting(act), START, {**START, "id": 2, "me": 0})
        line = act.__code__.co_firstlineno + 3
        caller = starting(act).on_start.__code__.co_firstlineno
        text = f"ValueError: (<object object>, {{...}} (test_server.py:{line} from test_server.py:{caller})"
        self.assertEqual(replies[0]["panic"]["text"], text)
        self.assertEqual(replies[1], {"seq": 2, "do": [["work", 1]]})
        self.assertIn('raise ValueError(object(), {"a", "b"})', errors)

    def test_forging(self):
        forge = {"in": "forge", "seen": [{"type": "PING", "body": 4, "round": 2, "slot": 3}]}
        node = forging(lambda self, ctx, seen: [seen[0]._replace(body=seen[0].body + 1)])
        self.assertEqual(converse(node, START, forge)[0][1]["do"], [["forge", "PING", 5, 2, 3]])
        for misuse in (
            lambda _, ctx, seen: ctx.choose(2),
            lambda _, ctx, seen: ctx.send(0, "PING"),
        ):
            self.assertIn(
                "RuntimeError", converse(forging(misuse), START, forge)[0][1]["panic"]["text"]
            )
        with self.assertRaisesRegex(SystemExit, "must not change the node"):
            node = forging(lambda self, ctx, seen: self.log.append(1) or [])
            converse(node, {**START, "describe": True}, forge)

    def test_a_model_of_ones_own(self):
        class Sum(Model):
            operations, initial = ["add"], 0

            def generate(self, name, number):
                return [name, number]

            def apply(self, state, operation):
                return state + operation[1], state

        generate = {"in": "generate", "name": "add", "number": 7}
        apply = {"in": "apply", "state": 1, "operation": ["add", 7]}
        replies, _, server = converse(Recorder, generate, apply, clients=Sum())
        self.assertEqual(
            replies, [{"seq": 1, "operation": ["add", 7]}, {"seq": 2, "state": 8, "result": 1}]
        )
        self.assertEqual(
            server.system.hello("a", "", "crash", [])["clients"],
            {"model": "own", "operations": ["add"], "initial": 0},
        )


class DeclarationTests(unittest.TestCase):
    def test_the_hello(self):
        parameters = [Parameter("a", True), Parameter("b", 2), Parameter("c", 3, duration=True)]
        parameters.append(Parameter("d", "x", "about d", words=("x", "y")))
        hello = System(Recorder, FACTS, ["wal"], "kv").hello("a-1", "text", "crash", parameters)
        self.assertEqual(
            [(each["type"], each["default"]) for each in hello.pop("parameters")],
            [("boolean", True), ("integer", 2), ("duration", 3), (["x", "y"], "x")],
        )
        self.assertEqual(
            hello.pop("facts")[1], {"name": "leads", "fields": [], "lifetime": "revocable"}
        )
        self.assertRegex(hello.pop("release"), r"^\d+\.\d+\.\d+")
        expected = {
            "nocturne": 1,
            "name": "a-1",
            "about": "text",
            "faultModel": "crash",
            "notation": "python",
            "messages": ["PING"],
            "timers": ["tick"],
            "stores": ["wal"],
            "clients": {"model": "kv"},
        }
        self.assertEqual(hello, expected)

    def test_mistakes_are_refused(self):
        def system(clients=None, **members):
            return System(type("Bad", (Node,), members), [], [], clients)

        async def waits(self, ctx):
            pass

        mistakes = {
            "all nodes would share Bad.votes": lambda: system(votes=[]),
            "would never run": lambda: system(on_start=waits),
            "did you mean on_start": lambda: system(on_strat=lambda self, ctx: None),
            "both handle": lambda: system(a=timer("t")(lambda: 0), b=timer("t")(lambda: 0)),
            "needs the method on_request": lambda: system("kv"),
            "clients is": lambda: system("queue"),
            "needs a name": lambda: message(waits),
            "a name is a letter": lambda: message('a"b'),
            "the lifetime is": lambda: Fact("a", lifetime="short"),
            "the default of a": lambda: Parameter("a", 0.5),
            "the default of b": lambda: Parameter("b", "x", words=["y"]),
            "subclass of Node": lambda: System(Recorder(), [], [], None),
        }
        for text, mistake in mistakes.items():
            with self.subTest(text), self.assertRaisesRegex((TypeError, ValueError), text):
                mistake()


class ProcessTests(unittest.TestCase):
    def serve(self, body, *inputs):
        program = "import os, sys, nocturne\nprint('early')\nclass N(nocturne.Node):\n"
        program += f"  def on_start(self, ctx): {body}\nnocturne.serve(N, 'n')"
        command = [sys.executable, "-c", program]
        return run(command, "".join(lines(inputs)), PYTHONUNBUFFERED=None)

    def test_the_user_cannot_reach_the_pipes(self):
        body = "print('a', end=''); sys.stdout.flush(); os.write(1, b'b'); os.system('echo c; cat')"
        result = self.serve(body + "; assert not sys.stdin.read()", START, START)
        self.assertEqual(result.stdout.splitlines()[1:], ['{"seq":1,"do":[]}', '{"seq":2,"do":[]}'])
        self.assertEqual((result.returncode, result.stderr), (0, "early\nabc\nabc\n"))

    def test_hidden_state_is_reported_only_if_it_is_asked_for(self):
        result = self.serve("self.a = iter([])", START, {**START, "describe": True})
        _, plain, described = result.stdout.splitlines()
        self.assertEqual((plain, result.returncode), ('{"seq":1,"do":[]}', 0))
        self.assertIn('"undescribed":"cannot describe self.a', described)
        self.assertEqual(json.loads(described)["state"], {"a": {"$class": "list_iterator"}})

    def test_a_node_may_keep_its_context(self):
        result = self.serve("self.ctx = ctx", {**START, "describe": True})
        self.assertIn('"state":{"ctx":{"$context":true}}', result.stdout)

    def test_the_end_of_input_during_a_choice_is_quiet(self):
        result = self.serve("ctx.choose(2)", START)
        self.assertEqual((result.returncode, result.stderr), (0, "early\n"))

    def test_the_examples_say_hello(self):
        for file, name in [("signed_vote.py", "signed-vote"), ("register.py", "register")]:
            self.assertEqual(
                json.loads(run([sys.executable, EXAMPLES / file]).stdout)["name"], name
            )
