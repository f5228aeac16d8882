//! A plan begins with what its reviewer needs.

use cib_tests::text::Assertions as _;

use super::cluster::{crm, xml};
use crate::support::sandbox::{RunOutput, Sandbox};

pub(super) fn diff(old: &str, new: &str, format: &str) -> RunOutput {
    Sandbox::new(&[("old", old.as_bytes()), ("new", new.as_bytes())])
        .run(&["diff", "--format", format, "old", "new"])
}

#[test]
fn review_and_command_fit_25_lines() {
    for (edit, parts) in [
        (
            ("list=n2", "list=n3"),
            [
                r#""n2" -> "n3""#,
                "restart f2",
                "n2 can no longer be fenced",
            ],
        ),
        (
            ("xfs", "ext4"),
            [
                r#""xfs" -> "ext4""#,
                "restart data, db, vip, web",
                "nothing found",
            ],
        ),
    ] {
        for (format, command) in [("pcs", "\n  pcs "), ("crm", "$copy crm ")] {
            let plan = diff(&xml(&[]), &xml(&[edit]), format).stdout;
            let head = plan.lines().take(25).collect::<Vec<_>>().join("\n");

            let mut rest = head.as_str();
            for part in ["cluster demo"]
                .iter()
                .chain(&parts)
                .chain(&["To go back", command])
            {
                assert!(rest.contains(part), "{part}: {head}");
                rest = rest.split_once(part).unwrap().1;
            }
        }
    }
}

#[test]
fn plan_calls_each_of_its_functions() {
    for new in [
        xml(&[("stickiness=100", "stickiness=200")]),
        xml(&[]).replace(r#""vip""#, r#""address""#),
    ] {
        let plan = diff(&xml(&[]), &new, "pcs").stdout;
        let code: Vec<_> = plan.lines().filter(|line| !line.starts_with('#')).collect();
        assert!(!code.is_empty());

        for (name, _) in code.iter().filter_map(|line| line.split_once("() {")) {
            assert!(
                code.iter().filter(|line| line.contains(name)).count() > 1,
                "{name}"
            );
        }
    }
}

#[test]
fn comment_has_no_secret_and_cannot_be_ended() {
    let old = xml(&[]).replace("xfs", "x&#10;reboot ---&gt;");
    let new = xml(&[("Kq81zzp", "Zr55qqw")]);

    let script = diff(&old, &new, "pcs").stdout;
    let (comment, _) = script.split_once("\n\n# Step").unwrap();
    assert!(
        comment.lines().all(|line| line.starts_with('#')),
        "{comment}"
    );

    let patch = diff(&old, &new, "patch").stdout;
    let (xml_comment, rest) = patch["<!--".len()..].split_once("--").unwrap();
    assert!(rest.starts_with(">\n<diff"), "{patch}");

    for comment in [comment, xml_comment] {
        comment.assert_has("reboot");
        comment.assert_has("password: (secret, changed)");
        comment.assert_lacks("Kq81zzp");
        comment.assert_lacks("Zr55qqw");
    }
}

#[test]
fn damaged_text_gets_a_caution_and_no_plan() {
    let wrapped = crm(&[("directory=/srv/db", "directory=\"/srv\n/db\"")]);
    let plan = diff(&xml(&[]), &wrapped, "crm");
    assert!(
        plan.code == 2 && plan.stdout.is_empty() && plan.stderr.contains("joined"),
        "{plan:?}"
    );
    diff(&xml(&[]), &wrapped, "text")
        .stdout
        .assert_starts("Caution: new:");
}

#[test]
fn wrapped_xml_value_gets_no_plan() {
    let wrapped = xml(&[]).replace("/srv/db", "/srv\n/db");
    diff(&xml(&[]), &wrapped, "pcs").assert_stderr_has("has a line break");
    // The cluster already has this value.
    assert_eq!(
        diff(&wrapped, &wrapped.replace("63s", "64s"), "pcs").code,
        0
    );
}

#[test]
fn earlier_export_gets_a_note_and_no_alarm() {
    let cluster = xml(&[("Kq81zzp", "Zr55qqw")]).replace(r#"epoch="7""#, r#"epoch="8""#);
    for format in ["text", "markdown", "json", "pcs", "crm", "patch"] {
        let text = diff(&cluster, &xml(&[]), format).stdout;
        text.assert_has("exported at version 0.7");
        text.assert_lacks("WARNING");
        text.assert_lacks("Warning");
    }

    // A rollback stays possible.
    let ran = diff(&cluster, &xml(&[]), "pcs");
    assert_eq!(ran.code, 0, "{ran:?}");
    ran.assert_stdout_has("password=Kq81zzp");
    ran.assert_stdout_has("may be undone");

    for (old, new) in [
        (&xml(&[]), &cluster),
        (&cluster, &crm(&[])),
        (&cluster, &xml(&[("demo", "other")])),
        (&cluster, &xml(&[("Kq81zzp", "Zr55qqw")])),
    ] {
        assert!(!diff(old, new, "text").stdout.contains("exported"), "{new}");
    }
}

/// A stored plan depends on cib-lint only through its checksums.
#[test]
fn checksum_is_that_of_the_last_release() {
    let ran = Sandbox::new(&[]).feed(&["checksum", "-"], xml(&[]).as_bytes());
    assert_eq!(ran.stdout, "6ff7a80f9cb5bbf9-cd\n");
}

#[test]
fn word_if_in_a_value_is_no_rule() {
    let old = "node 1: a\nprimitive d ocf:pacemaker:Dummy params fake=\"call if down\"\nproperty stonith-enabled=false\n";
    let new = "Cluster Name: c\nResources:\n  Resource: d (class=ocf provider=pacemaker type=Dummy)\n\nCluster Properties:\n stonith-enabled: false\n";
    let ran = diff(old, new, "pcs");
    ran.assert_stdout_has("update d fake=\n");
}
