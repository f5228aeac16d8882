//! Detects pcs output, and the other lines that can appear in it.

use super::lex::headings::Section;
use super::lex::lines::is_blank;

/// Returns whether the lines are all or part of the output of `pcs config`.
pub(super) fn is_config_output<'t>(mut lines: impl Iterator<Item = &'t str>) -> bool {
    const PARENT_LABELS: [&str; 4] = ["Clone: ", "Group: ", "Master: ", "Bundle: "];
    let Some(first) = lines.next() else {
        return false;
    };
    let is_parent = PARENT_LABELS.iter().any(|start| first.starts_with(start));
    is_heading(first) || is_resource(first) || (is_parent && lines.any(is_resource))
}

/// Returns whether a line in mixed text is a heading or resource line of `pcs config`.
pub(crate) fn is_output_line(line: &str) -> bool {
    let line = line.trim_matches(is_blank);
    (is_heading(line) && line != "Resources:") || is_resource(line)
}

/// Returns whether two lines start the output of `pcs stonith level`.
pub(crate) fn is_level(first: &str, second: &str) -> bool {
    first.starts_with("Target") && second.starts_with("Level ")
}

/// Returns whether a line is a pcs section heading. Excludes headings that are also common in other texts.
fn is_heading(line: &str) -> bool {
    const COMMON: [&str; 4] = ["Alerts", "Quorum", "Tags", "Node Attributes"];
    let is_common = COMMON.iter().any(|name| line.starts_with(name));
    Section::from_heading(line).is_some() && !is_common
}

fn is_resource(line: &str) -> bool {
    let resource = line.strip_prefix("Resource: ");
    let agent = resource.and_then(|resource| resource.split_once(" ("));
    agent.is_some_and(|(_, agent)| agent.contains("class=") || agent.starts_with("template="))
}

/// Returns whether a line can be skipped without a warning: a pcs message, a comment or a Markdown fence.
pub(super) fn is_ignorable(line: &str) -> bool {
    const STARTS: [&str; 6] = [
        "Warning: ",
        "Error: ",
        "Deprecation Warning: ",
        "Last login:",
        "```",
        "# ",
    ];
    STARTS.iter().any(|start| line.starts_with(start))
}
