//! Tests of crm and pcs commands as they appear in published scripts and guides, with shell syntax and placeholders.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_model::cib::Operation;
use cib_model::input::Translation;
use cib_model::schema::ValidationReport;
use cib_model::{Cluster, SourceFile};

/// Returns the operations of the first resource, each with its interval, role and timeout.
fn operations(text: &str) -> Vec<String> {
    let translation = Translation::of(&SourceFile::new("text", text)).unwrap();
    assert_eq!(translation.unread(), [], "{text}");
    let parsed = translation.parse().unwrap();
    let primitive = parsed.cib.primitives().next().unwrap();
    let describe = |operation: &Operation<'_>| {
        let mut words = vec![operation.action().to_owned()];
        let role = operation.role.as_ref().map(|it| it.as_str().to_owned());
        let timeout = operation.timeout.as_ref().map(|it| it.as_str().to_owned());
        words.extend(operation.interval.as_ref().map(|it| it.as_str().to_owned()));
        words.extend(role.into_iter().chain(timeout));
        words.join(" ")
    };
    primitive.own_operations().map(describe).collect()
}

/// Returns the number of schema violations in `text`, and whether all its nodes are known.
fn validate_text(text: &str) -> (usize, bool) {
    let translation = Translation::of(&SourceFile::new("text", text)).unwrap();
    let parsed = translation.parse().unwrap();
    let violations = ValidationReport::new(&parsed, None, None).violations;
    let cluster = Cluster::new(&parsed, None);
    (violations.len(), cluster.members().is_some())
}

#[test]
fn shell_keeps_indentation_of_continued_line() {
    let primitive = "primitive a IPaddr2 params ip=192.0.2.1\\\n  op monitor interval=10s\n";
    for text in [
        format!("crm configure {primitive}"),
        format!("crm configure <<EOF\n{primitive}EOF\n"),
        format!("cat <<-EOF > a.crm\n{primitive}EOF\ncrm configure load update a.crm\n"),
    ] {
        assert_eq!(operations(&text), ["monitor 10s"], "{text}");
    }
    for text in [
        primitive.to_owned(),
        format!("crm configure <<'EOF'\n{primitive}EOF\n"),
    ] {
        assert!(operations(&text).is_empty(), "{text}");
    }
}

#[test]
fn pcs_adds_default_interval() {
    let create = "pcs resource create a ocf:example:a";
    let found = operations(&format!(
        "{create} op monitor timeout=9s op start timeout=60s\n"
    ));
    assert_eq!(found, ["monitor 60s 9s", "start 0s 60s"]);
}

#[test]
fn update_replaces_operation_with_same_role() {
    let create = "pcs resource create a ocf:example:a op monitor interval=10s role=Master monitor interval=11s";
    let updates = [
        (
            "monitor timeout=9s",
            ["monitor 10s Master", "monitor 60s 9s"].as_slice(),
        ),
        (
            "monitor interval=5s role=master",
            &["monitor 5s Master", "monitor 11s"],
        ),
        ("monitor", &["monitor 10s Master", "monitor 11s"]),
        (
            "stop timeout=9s",
            &["monitor 10s Master", "monitor 11s", "stop 0s 9s"],
        ),
    ];
    for (update, expected) in updates {
        let found = operations(&format!("{create}\npcs resource update a op {update}\n"));
        assert_eq!(found, expected, "{update}");
    }
}

#[test]
fn accepts_lowercase_roles_in_pcs_commands() {
    for command in [
        "colocation add a with master s-clone",
        "colocation add slave s-clone with a",
        "ticket add T promoted s-clone",
        "location s-clone rule role=master #uname eq node1",
    ] {
        assert_eq!(
            validate_text(&format!("pcs constraint {command}\n")).0,
            0,
            "{command}"
        );
    }
    // pcs refuses this, too.
    let set = "pcs constraint colocation set s-clone role=master\n";
    assert_eq!(validate_text(set).0, 1);
}

#[test]
fn placeholders_are_unknown_not_invalid() {
    for name in [
        "$NAME",
        "${NAME}",
        "$1",
        "$(hostname -s)",
        "{{ name }}",
        "%NAME%",
        "<name>",
    ] {
        let crm = format!(
            "primitive a-{name} IPaddr2 params ip=192.0.2.1\n\
             clone c-{name} a-{name}\n\
             location l-{name} c-{name} 100: node1\n"
        );
        let pcs = format!(
            "pcs resource create a-{name} ocf:heartbeat:IPaddr2 ip=192.0.2.1\n\
             pcs constraint location a-{name} prefers node1\n"
        );
        for text in [crm, pcs] {
            assert_eq!(validate_text(&text).0, 0, "{text}");
        }
        assert_eq!(
            validate_text(&format!("node 1: {name}\nnode 2: b\n")),
            (0, false)
        );
        let location = format!("node 1: a\nlocation l r 100: {name}\n");
        assert_eq!(validate_text(&location), (0, true));
    }
    assert_eq!(validate_text("node 1: a\nlocation l r 100: b\n"), (0, true));
    assert_eq!(
        validate_text("primitive a/b IPaddr2 params ip=192.0.2.1\n").0,
        1
    );
}

#[test]
fn crm_text_has_no_version_specific_violations() {
    let text =
        "primitive a ocf:linbit:drbd op monitor interval=10 role=Master\nms m a\norder o/x a m\n";
    assert_eq!(
        validate_text(text).0,
        1,
        "only the name with a slash is wrong"
    );
    let translation = Translation::of(&SourceFile::new("text", text)).unwrap();
    let parsed = translation.parse().unwrap();
    let newest = cib_model::facts::schemas().last();
    assert!(
        ValidationReport::new(&parsed, newest, None)
            .violations
            .len()
            > 1
    );
}

#[test]
fn unsupported_command_is_ignored_without_error() {
    let text = "primitive a IPaddr2\ngroup g a\nmodgroup g add b\n";
    let translation = Translation::of(&SourceFile::new("text", text)).unwrap();
    assert_eq!(translation.unread(), []);
    let [ignored] = translation.ignored() else {
        unreachable!("{:?}", translation.ignored())
    };
    assert!(
        ignored.message.contains("`modgroup`"),
        "{}",
        ignored.message
    );
}

#[test]
fn a_script_may_define_a_resource_again() {
    let group = "group g a";
    let file = format!("primitive a IPaddr2\nprimitive b IPaddr2\n{group}\n{group} b\n");
    let unread = |text: &str| {
        let translation = Translation::of(&SourceFile::new("text", text)).unwrap();
        translation.unread().len()
    };
    assert_eq!(unread(&file), 1);
    assert_eq!(unread(&file.replace(group, "crm configure group g a")), 0);
}

#[test]
fn accepts_missing_program_name_and_line_breaks() {
    let text =
        "$ configure primitive a IPaddr2 \\\n  params ip=192.0.2.1 \\\n  op monitor interval=10s\n";
    assert_eq!(operations(text), ["monitor 10s"]);
    let text = "node n \\ attributes standby=off primitive a IPaddr2 \\ params ip=192.0.2.1 \\ \
                op monitor interval=10s property no-quorum-policy=stop rsc\\_defaults a=b\n";
    assert_eq!(operations(text), ["monitor 10s"]);
}
