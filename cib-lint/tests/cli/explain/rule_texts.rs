//! Checks that the cib-lint commands and flags mentioned in rule texts exist.

use cib_lint::Config;
use cib_tests::run::Invocation;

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
