"""Adds the program and its documents to the wheel, if `.ci/packaging/package` has prepared them."""

import os

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class ProgramHook(BuildHookInterface):
    def initialize(self, version, build_data):
        if prefix := os.getenv("NOCTURNE_PREFIX"):
            build_data["shared_scripts"][f"{prefix}/bin/nocturne"] = "nocturne"
            build_data["shared_data"][f"{prefix}/share"] = "share"
            build_data["tag"] = f"py3-none-{os.environ['NOCTURNE_PLATFORM']}"
            build_data["pure_python"] = False
