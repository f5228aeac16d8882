//! Runs the samples of the manual, and compares their output with the page.
//!
//! In a `console` block, each line that starts with `$ ` is a command, and the other lines are its output. The blocks
//! of a page share a folder. `<!-- file: NAME -->` before a code block saves that block in the folder.

use cib_tests::skip::{require, skip_unless_required};
use cib_tests::text::Assertions as _;
use cib_tests::tools::Tool;

use crate::pages::{assert_up_to_date, read, written_pages};
use crate::shell::Shell;

/// The pages whose lint commands show the output for a terminal.
const SHOW_TERMINAL: [&str; 2] = ["README.md", "docs/getting-started.md"];

/// Returns the page with the present output of its commands.
fn regenerate(page: &str, shell: &mut Shell) -> String {
    let mut result = String::new();
    let mut lines = page.split_inclusive('\n');
    while let Some(line) = lines.next() {
        result.push_str(line);
        if line == "```console\n" {
            let block = lines.by_ref().take_while(|line| *line != "```\n");
            for line in block.filter(|line| line.starts_with("$ ")) {
                result.push_str(line);
                result.push_str(&shell.run(line[2..].trim_end()));
            }
            result.push_str("```\n");
        } else if let Some(rest) = line.strip_prefix("<!-- file: ") {
            let block = lines.clone().skip(1).take_while(|line| *line != "```\n");
            shell.write(rest.trim_end_matches(" -->\n"), &block.collect::<String>());
        }
    }
    result
}

#[test]
fn replaces_outdated_output() {
    let Some(mut shell) = Shell::new() else {
        return;
    };
    let page = |output| {
        format!(
            "<!-- file: a -->\n```text\nnew\n```\n```console\n$ cat a; false\n{output}\n$ echo $?\n1\n```\n"
        )
    };
    assert_eq!(regenerate(&page("old"), &mut shell), page("new"));
}

#[test]
fn samples_are_up_to_date() {
    for path in written_pages() {
        let Some(mut shell) = Shell::new() else {
            return;
        };
        let page = read(&path);
        if SHOW_TERMINAL.contains(&&*path) {
            shell.imitate_terminal();
        }
        let mut programs = [("$ python3", "python3"), ("| jq", "jq")].into_iter();
        let missing = programs.find(|(call, program)| {
            page.contains(call)
                && shell
                    .run(&format!("command -v {program} || true"))
                    .is_empty()
        });
        if let Some((_, program)) = missing {
            skip_unless_required(&path, program);
            continue;
        }
        assert_up_to_date(&path, &regenerate(&page, &mut shell));
    }
}

#[test]
fn readme_generator_example_ends_in_passed() {
    let readme = read("README.md");
    let (_, section) = readme.split_once("\n## Generate fencing\n").unwrap();
    let (sample, _) = section.split_once("\n```\n").unwrap();
    let last_line = sample.lines().last().unwrap();
    last_line.assert_starts("Passed");
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn tour_loads_fencing_into_a_copy() {
    if !require("the pipe of the tour", &[Tool::Cibadmin]) {
        return;
    }
    let Some(mut shell) = Shell::new() else {
        return;
    };
    let page = read("docs/getting-started.md");
    regenerate(&page, &mut shell);
    let (_, section) = page.split_once(" with cibadmin\n").unwrap();
    let (_, block) = section.split_once("```sh\n").unwrap();
    for command in block.lines().take_while(|line| *line != "```") {
        let output = shell.run(command);
        assert_eq!(shell.run("echo $?"), "0\n", "{command}: {output}");
    }
    shell.run("cat copy.xml").assert_has("fence-node2-ban");
}

#[test]
fn pictures_are_up_to_date() {
    let Some(mut shell) = Shell::new() else {
        return;
    };
    for (command, example) in [("fencing", "fencing"), ("show", "needs")] {
        let picture = shell.run(&format!(
            "cib-lint {command} --format svg docs/examples/{example}.xml"
        ));
        assert_up_to_date(&format!("docs/examples/{example}.svg"), &picture);
    }
}

/// These commands need a cluster. The tests on real containers run them from the checklist.
#[test]
fn tutorial_fencing_tests_come_from_checklist() {
    let Some(mut shell) = Shell::new() else {
        return;
    };
    let page = read("docs/cib-gen/tutorial.md");
    regenerate(&page, &mut shell);
    let checklist = shell.run("cib-gen checklist cluster.toml");
    let (_, section) = page.split_once(". Test the fencing\n").unwrap();
    let commands = section.lines().filter_map(|line| line.split_once(" # "));
    let commands: Vec<_> = commands.map(|(command, _)| command.trim()).collect();
    assert!(!commands.is_empty());
    for command in commands {
        checklist.assert_has(command);
    }
}

#[test]
fn gallery_shows_real_findings() {
    let Some(mut shell) = Shell::new() else {
        return;
    };
    let readme = read("README.md");
    let gallery = readme
        .split("\n## ")
        .find(|section| section.starts_with("Mistakes that it finds"))
        .unwrap();
    let rows: Vec<_> = gallery
        .lines()
        .filter(|line| line.starts_with('|'))
        .skip(2)
        .collect();
    assert!(rows.len() >= 8);

    for row in rows {
        let snippet = row.split('`').nth(1).unwrap().replace('"', "");
        let rule = row.rsplit('`').nth(1).unwrap();
        let file = format!("docs/examples/gallery/{rule}.crm");
        assert!(read(&file).replace('"', "").contains(&snippet), "{row}");

        let report = shell.run(&format!("cib-lint --exit-zero {file}"));
        assert!(
            report.contains(&format!("error[{rule}]"))
                || report.contains(&format!("warning[{rule}]")),
            "{report}"
        );
    }
}
