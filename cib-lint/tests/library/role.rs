//! Variables of the Ansible role `ha_cluster`.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use cib_lint::{Config, Linter, Report, Severity};
use cib_model::SourceFile;
use cib_model::input::Translation;
use cib_model::secrets::masked_text;
use cib_tests::text::Assertions as _;

const NAME: &str = "ha_cluster_cluster_name: test\n";
const NO_FENCING: &str =
    "ha_cluster_cluster_properties: [{attrs: [{name: stonith-enabled, value: \"no\"}]}]";

fn fixture(name: &str) -> SourceFile {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/role");
    SourceFile::new(name, fs::read_to_string(path.join(name)).unwrap())
}

fn lint(sources: &[SourceFile]) -> Report {
    Linter::new(Config::default()).review(sources).report
}

/// Returns `RULE TEXT` for the warnings, errors and unchecked parts of a file.
fn problems(text: &str) -> Vec<String> {
    let report = lint(&[SourceFile::new("vars.yml", text)]);
    let findings = report.findings();
    let findings =
        findings.filter(|it| it.severity > Severity::Info || it.rule.id == "command-not-checked");
    findings
        .map(|it| {
            let rule = if it.severity == Severity::Info {
                "unchecked"
            } else {
                it.rule.id
            };
            format!("{rule} {}", &text[it.primary.span.range()])
                .trim_end()
                .to_owned()
        })
        .collect()
}

/// The `.xml` and `.conf` files are what version 1.32.1 of the role built from the `.yml` files, with pcs 0.11.5.
#[test]
fn variables_give_findings_of_real_result() {
    let summary = |sources: &[SourceFile]| {
        let report = lint(sources);
        let findings = report
            .findings()
            .filter(|it| it.rule.id != "role-variable-ignored");
        let mut found: Vec<_> = findings.map(|it| (it.rule.id, it.severity)).collect();
        found.sort_unstable();
        found
    };
    for name in ["access", "containers", "database", "storage", "web"] {
        let [variables, cib, corosync] =
            ["yml", "xml", "conf"].map(|it| fixture(&format!("{name}.{it}")));
        let real = summary(&[cib, corosync]);
        assert!(real.len() > 4, "{name}");
        assert_eq!(summary(&[variables]), real, "{name}");
    }
}

#[test]
fn findings_point_into_the_yaml() {
    for text in [
        format!("{NO_FENCING}\n"),
        format!("\u{feff}# größe\r\nnote: ñandú\r\ntext: |\r\n  é\r\n{NO_FENCING} # \"ü\"\r\n"),
        format!("- hosts: a\n  vars:\n    {NO_FENCING}\n  roles: [my_wrapper]\n"),
        format!("- include_role: {{name: ha_cluster}}\n  vars:\n    {NO_FENCING}\n"),
        format!("ha_cluster:\n  hosts: {{a: , b: }}\n  vars:\n    {NO_FENCING}\n"),
        "ha_cluster_cluster_properties:\n- attrs:\n  - name: stonith-enabled\n    value: 'no' # 'why'\n".to_owned(),
    ] {
        assert_eq!(problems(&text), ["fencing-disabled no"], "{text}");
    }
    assert!(
        problems(fixture("database.yml").text()).contains(&"qnetd-on-member 192.0.2.2".to_owned())
    );
}

#[test]
fn reports_what_the_role_ignores() {
    let primitive =
        |rest| format!("ha_cluster_resource_primitives: [{{id: a, agent: 'systemd:a', {rest}}}]");
    let location = |rest| format!("ha_cluster_constraints_location: [{{node: n, {rest}}}]");
    for (text, key) in [
        (primitive("meta_atrs: []"), "meta_atrs"),
        (primitive("meta_attrs: [{attrs: []}, {attrs: []}]"), "attrs"),
        (
            primitive("meta_attrs: [{name: priority, value: 1}]"),
            "meta_attrs",
        ),
        (primitive("meta_attrs: {attrs: []}"), "meta_attrs"),
        (location("resource: {id: a, role: promoted}"), "role"),
        (location("resource: {id: a}, rule: defined x"), "node"),
        (
            "ha_cluster_resource_primitve: []".to_owned(),
            "ha_cluster_resource_primitve",
        ),
        (
            "ha_cluster_properties: []".to_owned(),
            "ha_cluster_properties",
        ),
        (
            "ha_cluster_cluster_name: again".to_owned(),
            "ha_cluster_cluster_name",
        ),
        (
            "ha_cluster_sbd_options: [{name: msgwait, value: 9}]".to_owned(),
            "msgwait",
        ),
    ] {
        let found = problems(&format!("{NAME}{text}\n"));
        let ignored: Vec<_> = found
            .iter()
            .filter_map(|it| it.strip_prefix("role-variable-ignored "))
            .collect();
        assert_eq!(ignored, [key], "{text}");
    }
    let own = "ha_cluster_vip: 192.0.2.1\nha_cluster_name: a\nha_cluster_totem: {}\nx: '{{ ha_cluster_name }}'\n";
    assert_eq!(problems(own), [""; 0]);
}

#[test]
fn mistake_that_fails_the_play_is_one_error() {
    let primitives = "ha_cluster_resource_primitives:";
    for (text, at) in [
        (format!("{primitives} [{{id: a}}]"), "id"),
        (format!("{primitives} [{{id: a, agnet: Dummy}}]"), "agnet"),
        (
            format!("{primitives} [{{id: a, agent: Dummy, operations: monitor}}]"),
            "operations",
        ),
        (
            format!(
                "{primitives} [{{id: a, agent: \"stonith:fence_xvm\"}}]\nha_cluster_resource_clones: [{{resource_id: b}}]"
            ),
            "b",
        ),
        (
            "ha_cluster_constraints_order: [{resource_first: {id: a}}]".to_owned(),
            "resource_first",
        ),
        (
            "ha_cluster_stonith_levels: [{level: 1, resource_ids: [a]}]".to_owned(),
            "level",
        ),
    ] {
        assert_eq!(
            problems(&format!("{NAME}{text}\n")),
            [format!("line-unreadable {at}")]
        );
    }
}

#[test]
fn jinja_is_unknown() {
    let with = |primitives: &str| {
        problems(&format!(
            "{NAME}ha_cluster_resource_primitives: {primitives}\n"
        ))
    };
    assert_eq!(
        with("[{id: a, agent: 'systemd:a'}]"),
        ["no-fence-device id"]
    );
    assert_eq!(with("[]"), [""; 0]);
    assert_eq!(with("'{{ all }}'"), ["unchecked {{ all }}"]);
    assert_eq!(with("[{id: a, agent: '{{ agent }}'}]"), [""; 0]);
    assert_eq!(
        with("[{id: a, agent: IPaddr2, instance_attrs: '{{ x }}'}]"),
        ["unchecked {{ x }}"]
    );
    assert_eq!(
        problems(&NO_FENCING.replace("\"no\"", "'{% if a %}no{% endif %}'")),
        [""; 0]
    );
}

#[test]
fn jinja_in_place_of_a_value_adds_no_error() {
    let errors = |source: SourceFile| {
        let report = lint(&[source]);
        let errors = report
            .findings()
            .filter(|it| it.severity == Severity::Error);
        errors.map(|it| it.rule.id).collect::<BTreeSet<_>>()
    };
    for (name, before, value) in [
        ("database.yml", "resource_follower: {id: ", "db-ip"),
        ("database.yml", "name: cipher, value: ", "none"),
        ("storage.yml", "{level: 1, target_pattern: ", "\"nfs[12]\""),
        ("storage.yml", "- id: ", "kdump"),
        ("access.yml", "- id: ", "operator"),
    ] {
        let (known, written) = (fixture(name), format!("{before}{value}"));
        assert!(known.text().contains(&written), "{written}");
        let text = known
            .text()
            .replace(&written, &format!("{before}'{{{{ x }}}}'"));
        let found = errors(SourceFile::new(name, text));
        assert!(found.is_subset(&errors(known)), "{written}: {found:?}");
    }
}

#[test]
fn reports_the_parts_that_are_not_checked() {
    let play = |name| {
        format!(
            "- hosts: {name}\n  vars: {{ha_cluster_cluster_name: {name}}}\n  roles: [ha_cluster]\n"
        )
    };
    assert_eq!(
        problems(&(play("a") + &play("b"))),
        ["unchecked ha_cluster_cluster_name"]
    );
    let task = |command| {
        problems(&format!(
            "{}  tasks:\n    - command: {command}\n",
            play("a")
        ))
    };
    assert_eq!(
        task("pcs property set stonith-enabled=false"),
        ["fencing-disabled false"]
    );
    assert_eq!(task("pcs status"), [""; 0]);
    let location = "ha_cluster_constraints_location: [{resource: {id: a}, rule: (defined x}]";
    assert_eq!(problems(location), ["unchecked (defined x"]);
}

#[test]
fn other_files_are_not_read_as_variables() {
    for text in [
        "ha_cluster: true\nha_cluster_name: web\n".to_owned(),
        format!("ha_cluster_cluster_present: false\n{NO_FENCING}\n"),
        format!("# Guide\n\nWrite:\n\n```yaml\n{NAME}```\n"),
    ] {
        let translation = Translation::of(&SourceFile::new("file", text.as_str()));
        assert!(translation.is_none_or(|it| it.role().is_none()), "{text}");
    }
}

#[test]
fn hides_passwords_and_vault_values() {
    let pairs = [
        "{name: password, value: hunter2}",
        "{value: hunter2, name: passwd}",
        "{name: password, value: a,hunter2}",
        "{name: password, vaule: hunter2}",
        "{nmae: password, value: hunter2}",
        "{name: '{{ key }}', value: hunter2}",
        "{name: login, value: *shared}",
        "{name: login, value: !vault hunter2}",
        "{name: login, value: \"{{ lookup('x', password='hunter2') }}\"}",
        "{name: uri, value: 'ssh://root:hunter2@host/'}",
        "{name: login, value: 'a'} # hunter2",
        "name: password\n      value: |\n        hunter2\n        hunter2",
        "{name: password, value: 'hunter2",
    ];
    for pair in pairs {
        let text = format!(
            "other: hunter2\nha_cluster_hacluster_password: &shared hunter2\nha_cluster_resource_primitives:\n\
             - id: f\n  agent: stonith:fence_ipmilan\n  instance_attrs:\n  - attrs:\n    - {pair}\n  - attrs: [hunter2]\n"
        );
        let source = SourceFile::new("vars.yml", text);
        assert!(!masked_text(&source).contains("hunter2"), "{pair}");
        let report = lint(&[source]);
        assert!(report.findings().next().is_some());
        assert!(!format!("{report:?}").contains("hunter2"), "{pair}");
    }
    masked_text(&fixture("web.yml")).assert_has("- {name: username, value: fencer}");
}

#[test]
fn refuses_excessive_aliases_and_nesting() {
    let levels = (1..9).map(|n| format!("a{n}: &a{n} [{}]\n", format!("*a{}, ", n - 1).repeat(9)));
    for (text, reason) in [
        (
            format!("a0: &a0 x\n{}", levels.collect::<String>()),
            "aliases repeat",
        ),
        (
            format!("a: {}{}\n", "[".repeat(70), "]".repeat(70)),
            "nested",
        ),
        ("a: &a [*a]\n".to_owned(), "nested"),
        ("a: [\n".to_owned(), "invalid YAML"),
    ] {
        let report = lint(&[SourceFile::new("vars.yml", format!("{NAME}{text}"))]);
        let found: Vec<_> = report
            .findings()
            .map(|it| (it.severity, it.message.contains(reason)))
            .collect();
        assert_eq!(found, [(Severity::Error, true)], "{reason}");
    }
}

#[test]
fn comment_allows_findings_in_the_next_item() {
    let text = "ha_cluster_resource_primitives:\n# cib-lint: allow(parameter-missing) set by hand\n\
                - id: a\n  agent: IPaddr2\n- id: b\n  agent: IPaddr2\n";
    let report = lint(&[SourceFile::new("vars.yml", text)]);
    let missing = report
        .findings()
        .filter(|it| it.rule.id == "parameter-missing");
    assert_eq!(missing.map(|it| &*it.subject.id).collect::<Vec<_>>(), ["b"]);
}

#[test]
fn help_has_no_pcs_command() {
    let report = lint(&[SourceFile::new("vars.yml", NO_FENCING)]);
    let help = report.findings().find_map(|it| it.help.as_deref());
    help.unwrap().assert_lacks("pcs");
}
