//! Checks which values of `validate-with` Pacemaker accepts.

use cib_lint::{Config, Linter, Report, Severity};
use cib_model::{SourceFile, Version, facts};
use cib_rules::{ALL, Category};
use cib_tests::lint::ReportOnly as _;
use cib_tests::pacemaker_release;
use cib_tests::skip::require;
use cib_tests::tools::{self, Tool};

/// The exit code of `crm_verify` for an invalid document or an unknown schema.
const INVALID: i32 = 78;

fn document(named: &str, resources: &str) -> String {
    // `crm_verify` also fails for a deprecated name.
    let is_renamed = pacemaker_release() >= Version::new(3, 0, 2);
    let fencing = if is_renamed { "fencing" } else { "stonith" };
    format!(
        r#"<cib {named} epoch="1" num_updates="0" admin_epoch="0"><configuration>
<crm_config><cluster_property_set id="options"><nvpair id="fencing" name="{fencing}-enabled" value="false"/></cluster_property_set></crm_config>
<nodes/><resources>{resources}</resources><constraints/></configuration><status/></cib>"#
    )
}

/// Lints with only the schema rules.
fn lint_schema(text: &str, release: Version) -> Report {
    let mut config = Config::default();
    config.pacemaker = Some(release);
    config.rules = ALL
        .iter()
        .copied()
        .filter(|rule| rule.category == Category::Schema)
        .collect();
    Linter::new(config).report_only(&[SourceFile::new("cib.xml", text)])
}

fn is_refused(text: &str, release: Version) -> bool {
    lint_schema(text, release).worst() == Some(Severity::Error)
}

/// Returns `validate-with` attributes for every current and former schema and some typos, plus an empty one.
fn validate_with_attributes() -> Vec<String> {
    let schemas = facts::schemas().iter().map(|schema| schema.validate_with);
    let former = facts::former_schemas()
        .iter()
        .map(|schema| schema.validate_with);
    let slips = [
        "",
        "3.9",
        "pacemaker-3.99",
        " pacemaker-3.9",
        "Pacemaker-3.9",
        "NONE",
    ];
    let all = schemas.chain(former).chain(slips);
    let mut names: Vec<_> = all
        .map(|name| format!(r#"validate-with="{name}""#))
        .collect();
    names.push(String::new());
    names
}

#[test]
#[ignore = "offline: needs crm_verify"]
fn crm_verify_rejects_same_validate_with_values() {
    if !require("what crm_verify says of validate-with", &[Tool::CrmVerify]) {
        return;
    }
    let known = r#"<primitive id="a" class="lsb" type="a"/>"#;
    let unknown = r#"<primitive id="a" class="lsb" type="a" colour="blue"/>"#;
    for name in validate_with_attributes() {
        for resources in [known, unknown] {
            // Only `pacemaker-next` itself defines what it allows.
            if name.contains("pacemaker-next") && resources == unknown {
                continue;
            }
            let text = document(&name, resources);
            let ran = tools::crm_verify(text.as_str()).unwrap();
            assert!(
                [0, INVALID].contains(&ran.code),
                "{name}: {}: {}",
                ran.code,
                ran.stderr
            );
            let found = lint_schema(&text, pacemaker_release());
            assert_eq!(
                is_refused(&text, pacemaker_release()),
                ran.code == INVALID,
                "{name}, {resources}: {found:#?}"
            );
        }
    }
}

#[test]
fn unversioned_schema_becomes_an_error_in_3_0() {
    for name in [
        "",
        r#"validate-with="none""#,
        r#"validate-with="pacemaker-next""#,
    ] {
        let text = document(name, "");
        let before = lint_schema(&text, Version::new(2, 1, 9));
        assert_eq!(before.worst(), Some(Severity::Warning), "{name}");
        assert!(is_refused(&text, Version::new(3, 0, 0)), "{name}");
    }
}
