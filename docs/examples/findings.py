"""Print the findings, the verdict on each node, and the outcome."""

from __future__ import annotations

import json
import subprocess
import sys
from typing import Any


def lint(paths: list[str]) -> dict[str, Any]:
    """Return the report. Without one, cib-lint has printed the reason."""
    command = ["cib-lint", "--format", "json", "--", *paths]
    result = subprocess.run(command, stdout=subprocess.PIPE, check=False)
    if not result.stdout:
        sys.exit(result.returncode)
    report: dict[str, Any] = json.loads(result.stdout)
    return report


if __name__ == "__main__":
    report = lint(sys.argv[1:])
    for finding in report["findings"]:
        place = f"{finding['file']}:{finding['primary']['start']['line']}"
        print(place, finding["effective_severity"], finding["rule"])
    for cluster in report.get("clusters", []):
        for node in cluster["verdicts"]:
            print(node["node"], node["verdict"])

    # A run also passes if the settings accept what fails a check, or leave a check out.
    good = ("passed", "not-applicable")
    others = [it["check"] for it in report["core_checks"] if it["result"] not in good]
    if others and report["outcome"] != "failed":
        print(f"{report['outcome']}, but these checks have not passed:", *others)
    else:
        print(report["outcome"])
    sys.exit(0 if report["outcome"] == "passed" and not others else 1)
