"""The figures of the load that only the wire can produce."""

import test_verdicts

FIELDS = """
    n: 1
    clients: {lanes: 1000, mix: {read: 1}, load: {rate: 15/s}}
    parameters: {retry: 100 s, retryLimit: 100 s, congestionControl: false}
    properties: [NoPanic]
    duration: 3 s
    """


class FigureTests(test_verdicts.NodeTest):
    def test_error_answers_are_counted(self):
        server = """
    def on_request(self, ctx, client, request, operation):
        ctx._add(f'["fail",{client},{request},"unknown"]'); ctx.reply(client, request, None)
"""
        self.write(server, FIELDS, 'clients="register"')
        load = self.json(0, "run", "n.yaml")["cases"][0]["load"]
        self.assertTrue(load["errors"] == load["completed"] == load["offered"] > 40, load)
