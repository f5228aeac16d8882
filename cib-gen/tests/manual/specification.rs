//! Checks the example specifications and the keys in the manual.

use cib_gen::{DELAY, Encryption, Monitor, Spec};
use cib_tests::text::Assertions as _;

const SPECIFICATION: &str = include_str!("../../../docs/cib-gen/specification.md");
const LEVELS: &str = include_str!("../../../docs/cib-gen/levels.md");

/// Returns the first example specification of a page.
fn example(page: &str) -> (&str, Spec) {
    let (_, rest) = page.split_once("```toml\n").unwrap();
    let (text, _) = rest.split_once("```").unwrap();
    (text, Spec::from_toml(text, Encryption::Required).unwrap())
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
        example.assert_has(key);
    }
    let defaults = Monitor::default();
    example.assert_has(&format!("Default: {DELAY}."));
    example.assert_has(&format!(
        "Default: {} and {}.",
        defaults.interval, defaults.timeout
    ));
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
