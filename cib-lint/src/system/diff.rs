//! Unified diffs with secrets masked.

mod sides;

use anstyle::{AnsiColor, Style};
use cib_model::SourceFile;
use similar::udiff::UnifiedDiffHunk;
use similar::{Change, TextDiff};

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

    let diff = TextDiff::from_lines(before.text(), after.text());
    let [old, new] = sides::masked(before, after, diff.ops());
    let masked = |change: &Change<&str>| match (change.new_index(), change.old_index()) {
        (Some(at), _) => new.get(at),
        (None, Some(at)) => old.get(at),
        (None, None) => None,
    };
    let shown = |hunk: UnifiedDiffHunk<'_, '_, '_, str>| {
        let lines = hunk.iter_changes().map(|change| {
            let line = masked(&change).map_or("", String::as_str);
            let end = if change.missing_newline() {
                "\n\\ No newline at end of file\n"
            } else {
                ""
            };
            format!("{}{line}{end}", change.tag())
        });
        format!("{}\n{}", hunk.header(), lines.collect::<String>())
    };
    let hunks: String = diff.unified_diff().iter_hunks().map(shown).collect();
    if hunks.is_empty() {
        return hunks;
    }

    let from = plain(before.name());
    let to = plain(after.name());
    format!("--- {from}\n+++ {to}\n{hunks}")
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
    fn marks_missing_final_newline() {
        let diff = unified("a\nb", "a\nb\n", false);
        let expected = "--- f\n+++ f\n@@ -1,2 +1,2 @@\n a\n-b\n\\ No newline at end of file\n+b\n";
        assert_eq!(diff, expected);
    }
}
