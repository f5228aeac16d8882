"""Print the verdict on each node, the nodes that can fence it, and the outcome."""

from __future__ import annotations

import json
import subprocess
import sys
from typing import Any


def fencers(node: dict[str, Any]) -> list[str]:
    """Return the other nodes that can run a device for this node, if it needs one."""
    if node["coverage"] in ("by-watchdog", "with-its-host"):
        return [node["coverage"]]
    ways = [way for way in node["ways"] if way["works"]]
    devices = [device for way in ways for device in way["devices"] if device["usable"]]
    return sorted({name for device in devices for name in device["runs_on"]})


if __name__ == "__main__":
    command = ["cib-lint", "fencing", "--format", "json", "--", *sys.argv[1:]]
    result = subprocess.run(command, stdout=subprocess.PIPE, check=False)
    if not result.stdout:
        sys.exit(result.returncode)
    report = json.loads(result.stdout)
    for entry in report["not_checked"]:
        print(f"{entry['cause']}: {entry['message']}")
    verdicts = {entry["node"]: entry["verdict"] for entry in report["verdicts"]}
    for node in report["nodes"]:
        verdict = verdicts[node["name"]]
        print(node["name"], verdict, fencers(node) if verdict == "fenceable" else [])
    print(report["outcome"])
    sys.exit(0 if report["outcome"] == "passed" else 1)
