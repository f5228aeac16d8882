//! Shell completions and the man page, which packages ship with the program.

use std::process::Command;

use cib_tests::text::Assertions as _;

use crate::support::sandbox::{RunOutput, Sandbox};

/// Makes bash complete a command line, as if the user pressed Tab after the last word.
const COMPLETE: &str = r#"
eval "$("$PROGRAM" completions bash)"
COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
_cib__lint "$1" "${!#}" "${COMP_WORDS[COMP_CWORD - 1]}"
echo "${COMPREPLY[@]}"
"#;

#[track_caller]
fn bash_completions(words: &[&str]) -> String {
    let mut command = Command::new("bash");
    command
        .args(["-c", COMPLETE, "bash", "cib-lint"])
        .args(words);
    command.env("PROGRAM", env!("CARGO_BIN_EXE_cib-lint"));
    let result: RunOutput = command.output().unwrap().into();
    assert_eq!((result.code, &*result.stderr), (0, ""));
    result.stdout
}

#[test]
fn bash_completes_options_values_and_rules() {
    assert_eq!(bash_completions(&["--basel"]), "--baseline\n");
    assert_eq!(bash_completions(&["--format", "sar"]), "sarif\n");
    let ids = bash_completions(&["explain", "fence-target-"]);
    ids.assert_has("fence-target-unknown");
}

#[test]
fn every_shell_gets_completions() {
    for shell in ["bash", "elvish", "fish", "powershell", "zsh"] {
        let result = Sandbox::new(&[]).run(&["completions", shell]);
        assert_eq!((result.code, &*result.stderr), (0, ""));
        assert!(result.stdout.contains("baseline"), "{shell}");
    }
}

#[test]
fn man_page_lists_every_option_and_command() {
    let sandbox = Sandbox::new(&[]);
    let page = sandbox.run(&["man"]).stdout.replace('\\', "");
    for section in ["NAME", "SYNOPSIS", "OPTIONS", "EXAMPLES"] {
        assert!(page.contains(&format!("\n.SH {section}\n")), "{section}");
    }
    page.assert_has("\n.SH \"EXIT STATUS\"\n");
    for help in [&["--help"][..], &["fencing", "--help"]] {
        let help = sandbox.run(help).stdout;
        let options = help.split_whitespace().filter(|it| it.starts_with("--"));
        for option in options.map(|it| it.trim_end_matches([',', ':'])) {
            page.assert_has(option);
        }
    }
    for command in ["FENCING", "EXPLAIN", "INIT", "RULES", "COMPLETIONS"] {
        page.assert_has(&format!("\n.SH \"CIB-LINT {command}\"\n"));
    }
}
