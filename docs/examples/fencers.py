"""Print the nodes that can fence each node."""

from __future__ import annotations

import json
import subprocess
import sys

if __name__ == "__main__":
    output: bytes = subprocess.check_output(["cib-lint", "export", "--", *sys.argv[1:]])
    for target in json.loads(output)["fencing"] or []:
        usable = [device for device in target["devices"] if device["usable"]]
        print(target["node"], [node for device in usable for node in device["runs_on"]])
