//! The rules declare their traits, and no other crate keeps a list of them.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use cib_model::input::HostFiles;
use cib_rules::internal::{FencingEffect, declared_traits, severities, traits};
use cib_rules::{ALL, Area, Rule, Severity};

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

/// Returns the severities that the files of a rule name outside of their declaration. Not all of them have a case.
fn severities_in_code(rule: &Rule, files: &[PathBuf]) -> BTreeSet<Severity> {
    let module = rule.id.replace('-', "_");
    let mut code = String::new();
    for path in files {
        let is_main_file = path.with_extension("").ends_with(&module);
        if is_main_file
            || path
                .parent()
                .is_some_and(|folder| folder.ends_with(&module))
        {
            code += &fs::read_to_string(path).unwrap();
        }
    }

    let mut named = BTreeSet::new();
    for line in code.lines() {
        for severity in Severity::ALL {
            let is_named = line.contains(&format!("Severity::{severity:?}"));
            if is_named && !line.contains("other_severities") {
                named.insert(*severity);
            }
        }
    }
    named
}

#[test]
fn rule_declares_exactly_the_severities_that_it_uses() {
    let files = rust_files(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../rules/src/catalogue"));
    let mut wrong = Vec::new();
    for rule in ALL {
        let mut used = severities_in_code(rule, &files);
        for (_, finding) in findings().filter(|(_, finding)| finding.rule == *rule) {
            used.insert(finding.severity);
        }
        // The linter reports an unused `[[allow]]` as an info, and a case has no settings.
        if rule.id == "allow-without-effect" {
            used.insert(Severity::Info);
        }

        if !used.iter().eq(&severities(rule)) {
            wrong.push(format!("{} uses {used:?}", rule.id));
        }
    }
    assert!(wrong.is_empty(), "correct `other_severities`: {wrong:#?}");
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
