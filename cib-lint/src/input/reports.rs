//! Recognises the reports of cib-lint. They quote configurations and commands, but are not input.

use cib_model::SourceFile;

use crate::text::sanitize::TOOL;

/// The number of leading bytes that are inspected to recognize a report.
const HEAD: usize = 2000;

/// Returns whether a text is a report of cib-lint in any format, or an XML report for a build server.
pub(crate) fn is_report(source: &SourceFile) -> bool {
    let text = source.content();
    let end = (0..=HEAD.min(text.len())).rfind(|at| text.is_char_boundary(*at));
    let head = &text[..end.unwrap_or_default()];
    match head.chars().next() {
        Some('<') => is_markup(head),
        Some('{' | '[') => is_json(head),
        _ => is_text(head),
    }
}

fn is_markup(head: &str) -> bool {
    if head.starts_with("<!DOCTYPE html>") {
        return head.contains(&format!("\"generator\" content=\"{}", TOOL.0));
    }
    let declared = head.strip_prefix("<?xml");
    let below = declared.and_then(|declared| declared.split_once("?>"));
    let document = below.map_or(head, |(_, document)| document.trim_start());
    ["<testsuite", "<checkstyle"]
        .iter()
        .any(|root| document.starts_with(root))
}

/// Recognizes JSON reports: JSON and SARIF name the tool, and the drill and GitLab formats have distinctive keys.
fn is_json(head: &str) -> bool {
    let compact: String = head.split_whitespace().collect();
    compact.contains(&format!("{{\"name\":\"{}\",", TOOL.0))
        || compact.starts_with("{\"schema\":1,\"events\":")
        || (compact.starts_with("[{\"description\":") && compact.contains("\"check_name\":"))
}

/// Recognizes the formats `markdown`, `github`, `fancy` and `concise` by their first line.
fn is_text(head: &str) -> bool {
    let line = head.lines().next().unwrap_or_default();
    let is_rule =
        |id: &str| cib_rules::find(id).is_some() || crate::linter::selector::is_own_id(id);
    let is_concise = |severity: &str| {
        let rule = line
            .split_once(&format!(": {severity}["))
            .and_then(|(_, it)| it.split_once("] "));
        rule.is_some_and(|(rule, _)| is_rule(rule))
    };
    let is_text = |severity: &str| {
        let rule = line
            .strip_prefix(severity)
            .and_then(|it| it.strip_prefix('[')?.split_once("]: "));
        rule.is_some_and(|(rule, _)| is_rule(rule))
    };
    let is_github = |level: &str| line.starts_with(&format!("::{level} file="));
    line.starts_with("### cib-lint: ")
        || (is_rule(line) && head.contains("╭─["))
        || head
            .lines()
            .take(2)
            .any(|line| line.starts_with("info: line "))
        || ["error", "warning", "info"]
            .into_iter()
            .any(|it| is_concise(it) || is_text(it))
        || ["error", "warning", "notice"].into_iter().any(is_github)
}
