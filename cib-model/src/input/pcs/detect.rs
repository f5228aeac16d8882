//! By what the output of pcs is recognised, and what else may stand among it.

use super::lex::headings::Section;
use super::lex::lines::is_blank;

/// Whether lines are what `pcs config` prints, or a part of it.
pub(super) fn is_all<'t>(mut lines: impl Iterator<Item = &'t str>) -> bool {
    const HOLDERS: [&str; 4] = ["Clone: ", "Group: ", "Master: ", "Bundle: "];
    let Some(first) = lines.next() else {
        return false;
    };
    let is_holder = HOLDERS.iter().any(|start| first.starts_with(start));
    is_heading(first) || is_resource(first) || is_holder && lines.any(is_resource)
}

/// Whether a line among other text is one of these.
pub(crate) fn is_output_line(line: &str) -> bool {
    let line = line.trim_matches(is_blank);
    is_heading(line) && line != "Resources:" || is_resource(line)
}

/// Whether a section begins here. Some headings are also words of other texts.
fn is_heading(line: &str) -> bool {
    const COMMON: [&str; 4] = ["Alerts", "Quorum", "Tags", "Node Attributes"];
    let is_common = COMMON.iter().any(|name| line.starts_with(name));
    Section::of(line).is_some() && !is_common
}

fn is_resource(line: &str) -> bool {
    let resource = line.strip_prefix("Resource: ");
    let agent = resource.and_then(|resource| resource.split_once(" ("));
    agent.is_some_and(|(_, agent)| agent.contains("class=") || agent.starts_with("template="))
}

/// Whether a line is known to be no part of the output, so that nobody has to be told: a message of pcs, a prompt, a fence of
/// Markdown.
pub(super) fn is_other(line: &str) -> bool {
    const STARTS: [&str; 6] = [
        "Warning: ",
        "Error: ",
        "Deprecation Warning: ",
        "Last login:",
        "```",
        "# ",
    ];
    STARTS.iter().any(|start| line.starts_with(start)) || is_prompt(line)
}

/// `[root@node1 ~]# pcs config`, `root@node1:~# ` or `$ pcs config`
pub(super) fn is_prompt(line: &str) -> bool {
    let first = line.split(' ').next().unwrap_or_default();
    let has_end = line.contains("# ") || line.contains("$ ") || line.ends_with(['#', '$']);
    has_end && (first.contains('@') || first == "$")
}

/// `...`, `[...]`, `<snip>`: somebody left something out.
pub(super) fn is_omission(line: &str) -> bool {
    let word =
        line.trim_matches(|c: char| matches!(c, '.' | '…' | '[' | ']' | '<' | '>' | ' ' | '-'));
    (word.is_empty() && !line.starts_with('-')) || matches!(word, "snip" | "cut" | "output omitted")
}
