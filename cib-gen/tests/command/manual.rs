//! Checks the pages of the manual against the command.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_gen::{DELAY, Encryption, Monitor, Spec};

use crate::common::cib_gen;

const HANDBOOK: &str = include_str!("../../../docs/cib-gen.md");
const SPECIFICATION: &str = include_str!("../../../docs/specification.md");
const LEVELS: &str = include_str!("../../../docs/levels.md");

/// Returns the first example specification of a page.
fn example(page: &str) -> (&str, Spec) {
    let (_, rest) = page.split_once("```toml\n").unwrap();
    let (text, _) = rest.split_once("```").unwrap();
    (text, Spec::from_toml(text, Encryption::Required).unwrap())
}

#[test]
fn the_manual_begins_with_virtual_machines_on_two_hypervisors() {
    let (text, spec) = example(HANDBOOK);
    assert_eq!((spec.guests().len(), spec.hypervisors().len()), (2, 2));
    assert_eq!(text.matches("qemu+ssh://").count(), 2);
}

#[test]
fn the_example_of_a_specification_has_all_basic_keys() {
    let (example, spec) = example(SPECIFICATION);
    assert_eq!(spec.guests().len(), 3);
    for key in [
        "uri",
        "guests",
        "node",
        "domain",
        "delay",
        "monitor-interval",
        "monitor-timeout",
    ] {
        assert!(SPECIFICATION.contains(&format!("| `{key}` |")), "{key}");
        assert!(example.contains(key), "{key}");
    }
    let defaults = Monitor::default();
    assert!(example.contains(&format!("Default: {DELAY}.")));
    assert!(example.contains(&format!(
        "Default: {} and {}.",
        defaults.interval, defaults.timeout
    )));
}

#[test]
fn every_flag_of_the_help_is_described() {
    let help = cib_gen(&["--help"], "").stdout;
    // Lines with more indentation are descriptions.
    let lines = help.lines().filter(|line| line.starts_with("      --"));
    let flags = lines.map(str::trim);
    let flags: Vec<_> = flags
        .filter_map(|line| line.split_whitespace().next())
        .collect();
    assert!(flags.len() >= 7, "{flags:?}");
    for flag in flags {
        assert!(HANDBOOK.contains(&format!("`{flag}`")), "{flag}");
    }
}

#[test]
fn second_level_and_sbd_examples_are_valid() {
    let examples = LEVELS.split("```toml\n").skip(1);
    let examples = examples.filter_map(|rest| rest.split("```").next());
    let guests = "[[hypervisor]]\nuri = \"qemu+ssh://root@h/system\"\nguests = [\"a\"]\n";
    let examples = examples.filter(|text| text.contains("second-level") || text.contains("[sbd]"));
    let examples: Vec<_> = examples.collect();
    assert_eq!(examples.len(), 2);
    for example in examples {
        let whole = if example.contains("[[hypervisor]]") {
            example.to_owned()
        } else {
            format!("{example}{guests}")
        };
        Spec::from_toml(&whole, Encryption::Required).unwrap();
    }
    for key in [
        "delay-max",
        "priority-fencing-delay",
        "fencing-timeout",
        "second-level",
        "sbd",
    ] {
        assert!(SPECIFICATION.contains(&format!("| `{key}` |")), "{key}");
    }
}
