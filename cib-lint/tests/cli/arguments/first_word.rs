//! A first argument that is not a subcommand.

use crate::support::sandbox::Sandbox;
use crate::{BROKEN, CLEAN};

#[test]
fn check_is_the_default_command() {
    let sandbox = Sandbox::new(&[("a.xml", BROKEN.as_bytes()), ("rules", BROKEN.as_bytes())]);
    let result = sandbox.run(&["check", "a.xml"]);
    assert_eq!(result.code, 1, "{}", result.stderr);
    assert_eq!(result.stdout, sandbox.run(&["a.xml"]).stdout);
    assert_eq!(sandbox.run(&["check", "rules"]).code, 1);
}

#[test]
fn existing_file_is_checked_whatever_its_name() {
    for name in ["check", "why"] {
        let sandbox = Sandbox::new(&[(name, BROKEN.as_bytes())]);
        let result = sandbox.run(&[name]);
        assert!(result.stdout.starts_with(name), "{}", result.stderr);
    }
}

#[test]
fn unknown_word_gets_a_suggestion() {
    let sandbox = Sandbox::new(&[("a.xml", CLEAN.as_bytes())]);
    for (word, advice) in [
        ("state", "`cib-lint status PATH`"),
        ("why", "`cib-lint status RESOURCE PATH`"),
        ("fencng", "did you mean `cib-lint fencing`?"),
        ("fence-race", "`cib-lint explain fence-race`"),
        ("zebra", "`cib-lint --help` lists the commands"),
    ] {
        let result = sandbox.run(&[word, "a.xml"]);
        assert_eq!(result.code, 2);
        result.assert_stderr_has(advice);
    }
}
