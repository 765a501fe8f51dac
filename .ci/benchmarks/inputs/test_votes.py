"""Each test starts Nocturne once, through the pytest plugin."""

import os

import pytest


@pytest.mark.parametrize("seed", range(int(os.environ["TESTS"])))
def test_vote(simulator, seed):
    project = "python/Vote"
    nodes = simulator(f"{project}/protocol.py")
    nodes.run(f"{project}/scenarios/vote.yaml", case="correct", seed=seed, jobs=1)
