//! Reads the four checks and the result line at the end of a log, and compares them with the exit status.

use crate::run::RunOutput;

const CHECKS: [&str; 4] = ["fencing", "self-fencing", "connections", "quorum"];

/// The starts of a result line, each with its exit status.
const RESULTS: [(&str, i32); 8] = [
    ("Did not fail", 0),
    ("Passed with a ", 0),
    ("Passed: ", 0),
    ("No errors ", 0),
    ("No new ", 0),
    ("Not enforced ", 0),
    ("Failed: ", 1),
    ("Incomplete: ", 2),
];

/// Returns the name, the result and the text of the line of a check.
pub fn check_line(line: &str) -> Option<(&str, &str, &str)> {
    let (name, rest) = line.split_once("  ")?;
    let (result, text) = rest.trim_start().split_once("  ")?;
    CHECKS
        .contains(&name)
        .then(|| (name, result, text.trim_start()))
}

/// Returns the exit status that a result line stands for.
pub fn stated_status(line: &str) -> Option<i32> {
    let (_, status) = RESULTS.iter().find(|(start, _)| line.starts_with(start))?;
    Some(*status)
}

/// Says what is wrong with the end of a log. A run without any output must have succeeded.
pub fn fault(status: i32, stdout: &str, stderr: &str) -> Option<&'static str> {
    let Some(last) = stderr.lines().last() else {
        return (status != 0 || !stdout.is_empty()).then_some("there is no result line");
    };
    if stated_status(last) != Some(status) {
        return Some("the last line does not state the exit status");
    }

    for (name, result, text) in stderr.lines().filter_map(check_line) {
        let (fact, rest) = text.rsplit_once(" (").unwrap_or((text, ""));
        if last.starts_with("Passed") && !result.starts_with("passed") && result != "does not apply"
        {
            return Some("the run passes, but a check does not");
        }
        if fact.split(' ').count() < 3 || text.contains("`cib-lint fencing`") {
            return Some("a line has no fact");
        }
        if result != "FAILED" {
            continue;
        }
        if !rest.contains("line") && !rest.contains(':') {
            return Some("a failed line does not say where its finding is");
        }
        let is_hidden = rest.contains(": ");
        let is_concise = !stdout.is_empty() && !stdout.starts_with("::");
        if is_concise && !is_hidden && !stderr.contains(": help: ") {
            return Some("a failed check has no remedy");
        }
        if status == 0 && (fact.contains("cannot be fenced") || !last.contains(name)) {
            return Some("the result hides a failed check");
        }
    }
    None
}

/// Returns whether the `outcome` of a JSON report agrees with the exit status and the last line, if there is one.
pub fn agrees(outcome: &str, status: i32, last_line: Option<&str>) -> bool {
    // A run also begins with "No errors" if it tolerates a failed check.
    let (expected, starts): (_, &[_]) = match outcome {
        "passed" => (0, &["Passed", "No errors ", "No new ", "At risk: "]),
        "unknown" => (
            0,
            &["Not fully checked: ", "No errors ", "No new ", "At risk: "],
        ),
        "failed" => (1, &["Failed: "]),
        "incomplete" => (2, &["Incomplete: "]),
        _ => return false,
    };
    status == expected
        && last_line.is_none_or(|line| starts.iter().any(|start| line.starts_with(start)))
}

impl RunOutput {
    /// Returns stderr without the "not checked" notes that partial CIBs cause, the count of files, and the closing lines
    /// with their helps.
    pub fn other_messages(&self) -> String {
        let is_unjudged = |line: &str| {
            line.strip_prefix("cib-lint: ")
                .is_some_and(|it| it.contains(": not checked: ") || it.contains(" fully"))
        };
        let is_help = |line: &str| {
            let place = line
                .split_once(": help: ")
                .and_then(|(place, _)| place.rsplit_once(':'));
            place.is_some_and(|(_, number)| number.parse::<u32>().is_ok())
                || line.starts_with("for the other remedies, ")
        };
        self.stderr
            .split_inclusive('\n')
            .filter(|it| {
                !is_unjudged(it)
                    && !is_help(it)
                    && check_line(it).is_none()
                    && stated_status(it).is_none()
            })
            .collect()
    }
}
