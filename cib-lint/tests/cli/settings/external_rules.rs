//! A program with rules of its own shares its settings and comments with the command.

use cib_lint::{Linter, Rule, Settings, SourceFile};

use crate::support::sandbox::Sandbox;

#[test]
fn command_skips_what_a_program_applies() {
    let model = cib_rules::find("fencing-disabled").unwrap();
    let rule: &Rule = Box::leak(Box::new(Rule {
        id: "ext/ours",
        ..*model
    }));
    for (comment, settings, open) in [
        ("", "", 1),
        ("# cib-lint: allow(ext/ours) lab\n", "", 0),
        (
            "",
            "[[allow]]\nrule = \"ext/ours\"\nsubject = \"*\"\nreason = \"lab\"\n",
            0,
        ),
        ("", "ignore = [\"ext/ours\"]\n", 0),
    ] {
        let cib = format!("node 1: a\nnode 2: b\n{comment}property stonith-enabled=false\n");
        let settings = format!("strict = false\n{settings}");
        let sandbox = Sandbox::new(&[
            ("cib.crm", cib.as_bytes()),
            ("cib-lint.toml", settings.as_bytes()),
        ]);
        let ran = sandbox.run(&["--ignore=fencing-disabled", "cib.crm"]);
        assert_eq!((ran.code, &*ran.stdout), (0, ""), "{ran:?}");

        let config = Settings::read(sandbox.path("cib-lint.toml"))
            .unwrap()
            .config_with(&[rule])
            .unwrap();
        let report = Linter::new(config)
            .review(&[SourceFile::new("cib.crm", cib)])
            .report;
        assert_eq!(
            report
                .findings()
                .filter(|finding| finding.rule.id == rule.id)
                .count(),
            open,
            "{comment}{settings}"
        );
    }
}
