//! Checks that crm and pcs output gives the same findings after being pasted through tickets, mail and terminals.

use std::fs;
use std::path::Path;

use super::shown::count_findings;
use cib_tests::sample_size::in_turn;

/// Comprehensive fixtures from old and new releases.
const TEXTS: [&str; 6] = [
    "crm-2.1.9-cib-2013.txt",
    "crm-4.4.1-cib.txt",
    "pcs-0.9.169.txt",
    "pcs-0.10.18.txt",
    "pcs-0.11.9.txt",
    "pcs-0.12.3.cmd",
];

/// Adds a prefix to each line.
fn prefix_lines(before: &str, text: &str) -> String {
    let lines = text.lines().map(|line| format!("{before}{line}\n"));
    lines.collect()
}

/// Simulates copying from a window that pads its lines with spaces.
fn padded_by_window(text: &str) -> String {
    let lines = text.lines().map(|line| format!("{line:100}\n"));
    lines.collect()
}

/// Simulates copying from a terminal that wraps lines.
fn wrapped_by_terminal(text: &str) -> String {
    const WIDTH: usize = 80;
    let mut copy = String::new();
    for line in text.lines() {
        let line: Vec<char> = line.replace('\t', "        ").chars().collect();
        for part in line.chunks(WIDTH) {
            copy.extend(part);
            copy.push('\n');
        }
    }
    copy
}

/// Simulates a session recorded with `script`.
fn recorded_by_script(text: &str) -> String {
    let title = "\u{1b}]0;root@node1:~\u{7}\u{1b}[?2004h[root@node1 ~]# ";
    let text = text.replace('\n', "\r\n");
    format!(
        "Script started on 2026-01-06 10:00:00+01:00\n{title}cattx\u{8}\u{1b}[K\u{8}\u{1b}[K x\r\n\u{1b}[?2004l\r{text}{title}exit\r\n"
    )
}

/// Adds color codes as crm does.
fn add_colour_codes(text: &str) -> String {
    let lines = text.lines().map(|line| match line.split_once(' ') {
        Some((word, rest)) => format!("\u{1b}[32m{word}\u{1b}(B\u{1b}[m {rest}\n"),
        None => format!("{line}\n"),
    });
    lines.collect()
}

/// Returns the text as pasted in various ways, each with a name.
fn pasted_variants(text: &str) -> Vec<(&'static str, String)> {
    let ends = text.trim_end();
    vec![
        ("a window", padded_by_window(text)),
        (
            "cat -v",
            recorded_by_script(text)
                .replace('\u{1b}', "^[")
                .replace('\r', "^M"),
        ),
        (
            "a ticket",
            format!(
                "Hi,\n\nafter the update nothing starts:\n\n{{code:title=a}}\n{text}{{code}}\n\nNote the node.\n"
            ),
        ),
        (
            "a short ticket",
            format!("{{noformat}}{ends}{{noformat}}\n"),
        ),
        ("a forum", format!("[code]{ends}[/code]\n")),
        (
            "a reply",
            format!("Jo wrote:\n{}\nMy question:\n", prefix_lines("> ", text)),
        ),
        ("a reply to a reply", prefix_lines("> > ", text)),
        (
            "a quotation in a list",
            format!("- This is it:\n\n{}", prefix_lines("  > ", text)),
        ),
        (
            "a list",
            format!(
                "1. This is it:\n\n   ```\n{}   ```\n",
                prefix_lines("   ", text)
            ),
        ),
        (
            "a field",
            format!("description: |\n  My cluster\n{}", prefix_lines("  ", text)),
        ),
        ("a terminal", wrapped_by_terminal(text)),
        ("script", recorded_by_script(text)),
        ("colours", add_colour_codes(text)),
        ("empty lines", text.replace('\n', "\n\n")),
    ]
}

#[test]
#[ignore = "slow: many combinations"]
fn pasted_text_has_the_same_findings() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/shown");
    for (turn, name) in TEXTS.into_iter().enumerate() {
        let text = fs::read_to_string(folder.join(name)).unwrap();
        let expected = count_findings(name, &text);
        assert!(expected.len() > 8, "{name}: {expected:?}");
        for (way, copy) in in_turn(2, turn, pasted_variants(&text)) {
            // In a script, a wrapped line cannot be told from a new command.
            if way == "a terminal" && name.ends_with("cmd") {
                continue;
            }
            let mut found = count_findings(name, &copy);
            found.retain(|(rule, _), _| *rule != "text-damaged");
            assert_eq!(found, expected, "{name} from {way}");
        }
    }
}
