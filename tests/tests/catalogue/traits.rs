//! The rules declare their traits, and no other crate keeps a list of them.

use std::fs;
use std::path::Path;

use cib_model::input::HostFiles;
use cib_rules::internal::{FencingEffect, declared_traits, traits};
use cib_rules::{ALL, Area};

use crate::example_reports::{findings, sources};
use crate::layers::rust_files;

#[test]
fn fencing_quorum_and_host_rules_declare_their_effect() {
    let mut undeclared = Vec::new();
    for rule in ALL {
        let is_core_area = matches!(
            rule.area,
            Area::Fencing | Area::FencingTopology | Area::Quorum
        );
        let reads_host_files = |example| !HostFiles::read(&sources(example)).is_empty();
        if declared_traits(rule).is_none()
            && (is_core_area || rule.bad.iter().any(reads_host_files))
        {
            undeclared.push(rule.id);
        }
    }
    assert!(undeclared.is_empty(), "add `TRAITS` to {undeclared:?}");
}

#[test]
fn rule_with_an_effect_has_a_core_check() {
    for rule in ALL {
        let traits = traits(rule);
        assert!(
            traits.core_check.is_some() || traits.effect == FencingEffect::None,
            "{}",
            rule.id
        );
    }
}

#[test]
fn rule_declares_the_fix_of_its_examples() {
    let undeclared: Vec<_> = findings()
        .filter(|(_, finding)| finding.fix.is_some() && !traits(finding.rule).has_fix)
        .map(|(_, finding)| finding.rule.id)
        .collect();
    assert!(undeclared.is_empty(), "set `has_fix` in {undeclared:?}");
}

#[test]
fn commands_have_no_rule_ids_as_strings() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let mut found = Vec::new();
    for path in ["cib-lint/src", "cib-gen/src"]
        .map(|folder| rust_files(&root.join(folder)))
        .concat()
    {
        let source = fs::read_to_string(&path).unwrap();
        let code = source.split("#[cfg(test)]\nmod tests {").next().unwrap();
        for line in code
            .lines()
            .filter(|line| !line.trim_start().starts_with("//"))
        {
            let mut strings = line.split('"').skip(1).step_by(2);
            if let Some(id) = strings.find(|text| cib_rules::find(text).is_some()) {
                found.push(format!("{}: {id}", path.display()));
            }
        }
    }
    assert!(
        found.is_empty(),
        "use traits, or `internal::ids`: {found:#?}"
    );
}
