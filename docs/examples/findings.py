"""Print the location and rule of each finding in the given files."""

from __future__ import annotations

import json
import subprocess
import sys
from typing import Any


def lint(paths: list[str]) -> list[dict[str, Any]]:
    """Return the findings. Raise an error if any input was not read."""
    command = ["cib-lint", "--format", "json", "--exit-zero", "--", *paths]
    result = subprocess.run(command, stdout=subprocess.PIPE, check=True)
    findings: list[dict[str, Any]] = json.loads(result.stdout)["findings"]
    return findings


if __name__ == "__main__":
    for finding in lint(sys.argv[1:]):
        line = finding["primary"]["start"]["line"]
        print(f"{finding['file']}:{line}", finding["severity"], finding["rule"])
