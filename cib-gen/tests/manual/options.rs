//! Generates the reference of all options from `help`, and checks the options that the other pages use.

use std::fmt::Write as _;

use crate::pages::{assert_up_to_date, read, written_pages};
use crate::shell::Shell;

/// `help` prints the complete help of both.
const PROGRAMS: [&str; 2] = ["cib-lint", "cib-gen"];

/// Returns each command and subcommand with its help.
fn help_texts(shell: &mut Shell) -> Vec<(String, String)> {
    let mut texts = Vec::new();
    for program in PROGRAMS {
        let help = shell.run(&format!("{program} help"));
        texts.push((program.to_owned(), help.clone()));
        let (_, list) = help.split_once("\nCommands:\n").unwrap();
        let lines = list.lines().take_while(|line| !line.is_empty());
        // Lines with more indentation continue a description.
        let lines = lines.filter(|line| !line.starts_with("   "));
        let names = lines.filter_map(|line| line.split_whitespace().next());
        for name in names.filter(|name| *name != "help") {
            let command = format!("{program} {name}");
            let help = shell.run(&format!("{program} help {name}"));
            texts.push((command, help));
        }
    }
    texts
}

/// Splits a help into its options, each with its description, and the other parts, which start without indentation.
fn blocks(help: &str) -> Vec<String> {
    let mut blocks: Vec<String> = Vec::new();
    for line in help.lines().map(str::trim_end) {
        let starts_block = is_option(line) || line.starts_with(|first: char| first != ' ');
        match blocks.last_mut() {
            Some(block) if !starts_block => writeln!(block, "{line}").unwrap(),
            _ => blocks.push(format!("{line}\n")),
        }
    }
    blocks
}

/// Returns whether a text starts with `  -o, --output` or `      --live`.
fn is_option(text: &str) -> bool {
    text.starts_with("  -") || text.starts_with("      --")
}

fn long_name(option: &str) -> &str {
    let mut words = option.split_whitespace();
    words.find(|word| word.starts_with("--")).unwrap()
}

/// Returns the options that three or more commands describe alike. Of two with the same name, only the first is shared.
fn shared_options(texts: &[(String, String)]) -> Vec<String> {
    let all: Vec<_> = texts.iter().flat_map(|(_, help)| blocks(help)).collect();
    let options = || {
        all.iter()
            .map(|block| block.trim_end())
            .filter(|block| is_option(block))
    };
    let mut shared: Vec<String> = Vec::new();
    for option in options() {
        let is_new = shared
            .iter()
            .all(|other| long_name(other) != long_name(option));
        if is_new && options().filter(|other| *other == option).count() >= 3 {
            shared.push(option.to_owned());
        }
    }
    shared
}

/// Returns a help without the shared options and the headings that they leave empty, and the names of these options.
fn without_shared(help: &str, shared: &[String]) -> (String, Vec<String>) {
    let (mut own, mut names) = (Vec::<String>::new(), Vec::new());
    let is_bare_heading = |block: &mut String| block.ends_with(":\n") && block.lines().count() == 1;
    let mut follows_shared = false;
    for block in blocks(help) {
        if shared.iter().any(|option| option == block.trim_end()) {
            names.push(long_name(&block).to_owned());
            follows_shared = true;
            continue;
        }
        if follows_shared && !is_option(&block) {
            own.pop_if(is_bare_heading);
        }
        follows_shared = false;
        own.push(block);
    }
    if follows_shared {
        own.pop_if(is_bare_heading);
    }
    (own.concat().trim_end().to_owned(), names)
}

#[test]
fn options_page_is_up_to_date() {
    let Some(mut shell) = Shell::new() else {
        return;
    };
    let texts = help_texts(&mut shell);
    let shared = shared_options(&texts);
    let mut page =
        "# Options\n\nThis page is generated from `cib-lint help` and `cib-gen help`.\n\n"
            .to_owned();
    for (command, _) in &texts {
        writeln!(page, "- [{command}](#{})", command.replace(' ', "-")).unwrap();
    }
    page.push_str("- [Shared options](#shared-options)\n");
    for (command, help) in &texts {
        let (own, names) = without_shared(help, &shared);
        writeln!(page, "\n## {command}\n\n```text\n{own}\n```").unwrap();
        if !names.is_empty() {
            let names = names.join("`, `");
            writeln!(
                page,
                "\nAlso these [shared options](#shared-options): `{names}`."
            )
            .unwrap();
        }
    }
    let shared = shared.join("\n\n");
    writeln!(page, "\n## Shared options\n\n```text\n{shared}\n```").unwrap();
    assert_up_to_date("docs/reference/options.md", &page);
}

/// Covers the command lines that cannot run as samples, such as those with `--live`.
#[test]
fn documented_command_lines_use_existing_options() {
    let Some(mut shell) = Shell::new() else {
        return;
    };
    let texts = help_texts(&mut shell);
    for path in written_pages() {
        let page = read(&path);
        for line in page.split(['\n', '|', '`', '#']).map(str::trim) {
            let mut commands = texts.iter().rev();
            let command = commands.find(|(command, _)| line.starts_with(&format!("{command} ")));
            let Some((_, help)) = command else {
                continue;
            };
            for option in line.split(' ').filter(|word| word.starts_with("--")) {
                let exists = help.split_whitespace().any(|word| word == option);
                assert!(exists, "{path}: {line}");
            }
        }
    }
}
