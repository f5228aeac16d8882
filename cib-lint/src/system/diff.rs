//! Unified diffs with secrets masked.

mod sides;

use anstyle::{AnsiColor, Style};
use cib_model::SourceFile;
use similar::DiffOp;
use similar::algorithms::{Capture, Compact, Replace, myers};

use crate::text::sanitize::plain;

/// Returns a unified diff with three lines of context, or an empty string if the texts are equal.
///
/// Secrets are masked with stars, so if only a secret changes, the old and the new line may look the same.
///
/// ```
/// use cib_lint::system::diff::unified;
/// use cib_model::SourceFile;
///
/// let before = SourceFile::new("cib.xml", "<a>\n  <b/>\n</a>\n");
/// let after = SourceFile::new("cib.xml", "<a>\n  <c/>\n</a>\n");
/// assert!(unified(&before, &after, false).ends_with(" <a>\n-  <b/>\n+  <c/>\n </a>\n"));
/// ```
pub fn unified(before: &SourceFile, after: &SourceFile, color: bool) -> String {
    let text = without_color(before, after);
    if !color {
        return text;
    }
    text.split_inclusive('\n')
        .enumerate()
        .map(|(at, line)| colorize(at, line))
        .collect()
}

/// Diffs the real texts, but prints the masked ones, which have the same lines.
fn without_color(before: &SourceFile, after: &SourceFile) -> String {
    if before.text() == after.text() {
        return String::new();
    }

    let [was, is] = [before, after].map(|source| lines(source.text()));
    let operations = operations(&was, &is);
    let [old, new] = sides::masked(before, after, &operations);

    let mut text = format!(
        "--- {}\n+++ {}\n",
        plain(before.name()),
        plain(after.name())
    );
    for hunk in similar::group_diff_ops(operations, 3) {
        text += &header(&hunk);
        for change in hunk.iter().flat_map(|it| it.iter_changes(&was, &is)) {
            let masked = match change.new_index() {
                Some(at) => new.get(at),
                None => change.old_index().and_then(|at| old.get(at)),
            };
            text += &change.tag().to_string();
            text += masked.map_or("", String::as_str);
            if !change.value().ends_with(['\n', '\r']) {
                text += "\n\\ No newline at end of file\n";
            }
        }
    }
    text
}

/// Splits a text after each `\n`, and after each `\r` that stands alone.
fn lines(text: &str) -> Vec<&str> {
    let mut start = 0;
    let mut lines = Vec::new();
    for at in memchr::memchr2_iter(b'\n', b'\r', text.as_bytes()) {
        if !text[at..].starts_with("\r\n") {
            lines.push(&text[start..=at]);
            start = at + 1;
        }
    }
    lines.extend(Some(&text[start..]).filter(|rest| !rest.is_empty()));
    lines
}

/// Names the algorithm directly: `similar::capture_diff` would compile all of them.
fn operations(old: &[&str], new: &[&str]) -> Vec<DiffOp> {
    let mut hook = Compact::new(Replace::new(Capture::new()), old, new);
    let Ok(()) = myers::diff(&mut hook, old, 0..old.len(), new, 0..new.len());
    hook.into_inner().into_inner().into_ops()
}

/// Returns a line such as `@@ -1,4 +1,5 @@`.
fn header(hunk: &[DiffOp]) -> String {
    let (Some(first), Some(last)) = (hunk.first(), hunk.last()) else {
        return String::new();
    };
    let [old, new] = [DiffOp::old_range, DiffOp::new_range].map(|range| {
        let start = range(first).start;
        match range(last).end.saturating_sub(start) {
            0 => format!("{start},0"),
            1 => (start + 1).to_string(),
            count => format!("{},{count}", start + 1),
        }
    });
    format!("@@ -{old} +{new} @@\n")
}

fn colorize(at: usize, line: &str) -> String {
    let paint = match line.bytes().next() {
        _ if at < 2 => Style::new().bold(),
        Some(b'+') => AnsiColor::Green.on_default(),
        Some(b'-') => AnsiColor::Red.on_default(),
        Some(b'@') => AnsiColor::Cyan.on_default(),
        _ => return line.to_owned(),
    };
    let (content, end) = match line.strip_suffix('\n') {
        Some(content) => (content, "\n"),
        None => (line, ""),
    };
    format!("{paint}{content}{paint:#}{end}")
}

#[cfg(test)]
mod tests {
    use cib_model::SourceFile;

    fn unified(before: &str, after: &str, color: bool) -> String {
        let [before, after] = [before, after].map(|text| SourceFile::new("f", text));
        super::unified(&before, &after, color)
    }

    #[test]
    fn shows_only_changes() {
        assert_eq!(unified("a\nb\n", "a\nb\n", true), "");
        let plain = unified("a\nb\n", "a\nc\n", false);
        assert_eq!(plain, "--- f\n+++ f\n@@ -1,2 +1,2 @@\n a\n-b\n+c\n");
        let colored = unified("a\nb\n", "a\nc\n", true);
        assert!(colored.contains("\u{1b}[31m-b\u{1b}[0m\n"), "{colored:?}");
    }

    #[test]
    fn no_secret_is_shown() {
        let secret = "<nvpair name=\"passwd\" value=\"hunter2\"/>\n";
        let diff = unified(&format!("<a/>\n{secret}"), "<a/>\n", false);
        let hidden = secret.replace("hunter2", "****");
        assert!(diff.ends_with(&format!(" <a/>\n-{hidden}")), "{diff}");
    }

    #[test]
    fn shows_changed_secret_as_change() {
        let secret = "<nvpair name=\"passwd\" value=\"hunter2\"/>\n";
        let diff = unified(secret, &secret.replace("hunter2", "hunter3"), false);
        let hidden = secret.replace("hunter2", "****");
        let expected = format!("--- f\n+++ f\n@@ -1 +1 @@\n-{hidden}+{hidden}");
        assert_eq!(diff, expected);
    }

    #[test]
    fn masks_renamed_secret_on_both_sides() {
        let was = "<nvpair name=\"pin\" value=\"hunter2\"/>\n";
        let is = was.replace("pin", "pid");
        let both = format!("-{was}+{is}").replace("hunter2", "****");
        assert_eq!(
            unified(was, &is, false),
            format!("--- f\n+++ f\n@@ -1 +1 @@\n{both}")
        );
        let back = unified(&is, was, false);
        assert!(!back.contains("hunter2"), "{back}");

        // The value is on an unchanged line, or is too short to be recognized without its context.
        for was in [
            "<nvpair name=\"pin\"\n value=\"hunter2\"/>\n",
            "<nvpair name=\"pin\" value=\"77\"/>\n<a id=\"77\"/>\n",
        ] {
            let diff = unified(was, &was.replace("pin", "pid"), false);
            let values = diff.matches("value=\"*").count();
            assert_eq!(values, diff.matches("value=").count(), "{diff}");
        }
    }

    #[test]
    fn counts_lines_with_any_ending() {
        let diff = unified("a\r\nb\rc\n", "a\r\nB\rc\n", false);
        assert_eq!(diff, "--- f\n+++ f\n@@ -1,3 +1,3 @@\n a\r\n-b\r+B\r c\n");
        let diff = unified("", "a\n", false);
        assert_eq!(diff, "--- f\n+++ f\n@@ -0,0 +1 @@\n+a\n");
    }

    #[test]
    fn marks_missing_final_newline() {
        let diff = unified("a\nb", "a\nb\n", false);
        let expected = "--- f\n+++ f\n@@ -1,2 +1,2 @@\n a\n-b\n\\ No newline at end of file\n+b\n";
        assert_eq!(diff, expected);
    }
}
