//! Checks the commands, flags and safety steps that rule texts mention.

use cib_lint::Config;
use cib_tests::run::Invocation;
use cib_tests::text::Assertions as _;

use crate::support::sandbox::Sandbox;

#[test]
fn commands_mentioned_in_rules_exist() {
    let rules = Config::default().rules;
    let texts = rules.iter().flat_map(|rule| [rule.why, rule.remedy]);
    let pieces = texts.flat_map(|text| text.split('`').skip(1).step_by(2));
    let calls: Vec<_> = pieces
        .filter_map(|piece| piece.strip_prefix("cib-lint "))
        .collect();
    assert!(!calls.is_empty());
    for call in calls {
        let words: Vec<_> = call.split(' ').collect();
        let command = words
            .first()
            .filter(|word| word.chars().all(|c| c.is_ascii_lowercase()));
        let program = Invocation::new(env!("CARGO_BIN_EXE_cib-lint"));
        let ran = program.arg("help").args(command).run().unwrap();
        assert_eq!(ran.code, 0, "{call}: {ran:?}");
        let mut flags = words.iter().filter(|word| word.starts_with("--"));
        assert!(flags.all(|flag| ran.stdout.contains(flag)), "{call}");
    }
}

#[test]
fn corosync_page_has_only_its_own_safety_step() {
    for (rule, needs_stop) in [
        ("corosync-debug-left-on", false),
        ("corosync-consensus-short", false),
        ("corosync-multicast", true),
        ("corosync-node-id-repeated", true),
        ("corosync-value-ignored", true),
        ("node-not-in-corosync", true),
    ] {
        let page = Sandbox::new(&[]).run(&["explain", rule]).stdout;
        let page = page.split_whitespace().collect::<Vec<_>>().join(" ");
        assert_eq!(page.contains("the whole cluster"), needs_stop, "{page}");
        page.assert_has("docs/reference/changing-settings.md");
    }
}

#[test]
fn page_without_links_has_the_steps_for_corosync() {
    for (rule, has_steps) in [
        ("corosync-consensus-short", true),
        ("watchdog-fencing-without-tie-breaker", true),
        ("no-quorum-policy-invalid", false),
    ] {
        let page = Sandbox::new(&[]).run(&["explain", rule]).stdout;
        let page = page.split_whitespace().collect::<Vec<_>>().join(" ");
        let steps = ["corosync-cfgtool -R", "if sbd runs without a disk"];
        assert_eq!(steps.map(|it| page.contains(it)), [has_steps; 2], "{page}");
    }
}
