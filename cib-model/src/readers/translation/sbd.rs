//! Tells from the text of a script, playbook or guide whether it enables SBD.

use crate::readers::shell::includes::code_lines;

/// The number of lines of a task or loop that can separate a unit from what is done to it.
const NEARBY_LINES: usize = 3;

/// Returns whether a text enables the service `sbd`. Installing or configuring it is not enough.
pub(super) fn is_enabled(text: &str) -> bool {
    let lines: Vec<Vec<_>> = code_lines(text).map(words).collect();
    for (at, line) in lines.iter().enumerate() {
        if !line
            .iter()
            .any(|word| matches!(*word, "sbd" | "sbd.service"))
        {
            continue;
        }

        let has = |word| line.contains(&word);
        // `systemctl enable sbd`, `pcs stonith sbd enable`
        if has("enable") && (has("systemctl") || has("stonith")) {
            return true;
        }
        // `for unit in sbd pacemaker`, or the `name: sbd` of a task with `enabled: true`.
        let is_item = has("for") || matches!(line[..], ["name" | "-", _]) || has("enabled");
        let nearby =
            &lines[at.saturating_sub(NEARBY_LINES)..lines.len().min(at + NEARBY_LINES + 1)];
        if is_item && nearby.iter().any(|line| enables_item(line)) {
            return true;
        }
    }
    false
}

/// Returns whether a line enables a unit that it need not name: `systemctl enable $unit`, or `enabled: true`.
fn enables_item(words: &[&str]) -> bool {
    let has_variable = words.iter().any(|word| word.starts_with(['$', '{']));
    (words.contains(&"systemctl") && words.contains(&"enable") && has_variable)
        || words
            .windows(2)
            .any(|pair| matches!(pair, ["enabled", "true" | "True" | "yes"]))
}

/// Splits a line up to its comment into words. A program loses its directory.
fn words(line: &str) -> Vec<&str> {
    line.split(|c: char| c.is_whitespace() || "\"'`:=;,[]".contains(c))
        .filter(|word| !word.is_empty())
        .take_while(|word| !word.starts_with('#'))
        .map(|word| word.strip_prefix("/usr/bin/").unwrap_or(word))
        .collect()
}
