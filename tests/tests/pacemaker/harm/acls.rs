//! The effects of ACL mistakes, as reported by `cibadmin --show-access`.

use cib_tests::cib_file::CibFile;
use cib_tests::run::RunOutput;
use cib_tests::skip::require;
use cib_tests::tools::{self, Tool};
use cib_tests::xml::with_option;

use super::{bad_examples, good_examples};

/// A user that exists on every system and is subject to ACLs.
const USER: &str = "bin";

/// Shows the access that a user has to a configuration.
fn show_access(text: &str, user: &str) -> RunOutput {
    tools::show_access(text, user).unwrap()
}

/// Enables ACLs, and assigns them to a user that exists.
fn enable_acls(text: &str) -> String {
    with_option(text, "enable-acl", "true").replace(r#"id="alice""#, &format!(r#"id="{USER}""#))
}

/// Works like [`enable_acls`], and also gives the example's role to the test user if no user has it.
fn enable_acls_with_user(text: &str) -> String {
    let text = enable_acls(text);
    let role = text
        .split_once("<acl_role id=\"")
        .map(|(_, rest)| rest.split('"').next().unwrap());
    match role {
        Some(role) if !text.contains("<acl_target") => {
            let target =
                format!(r#"<acl_target id="{USER}"><role id="{role}"/></acl_target></acls>"#);
            text.replacen("</acls>", &target, 1)
        }
        _ => text,
    }
}

fn may_write(ran: &RunOutput) -> bool {
    ran.stdout.contains("[ WRITABLE ]")
}

fn may_read(ran: &RunOutput) -> bool {
    ran.stdout.contains("[ READABLE ]")
}

fn has_tools() -> bool {
    require("what users may do", &[Tool::Cibadmin])
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn disabled_acls_restrict_nothing() {
    if !has_tools() {
        return;
    }
    // The role in all examples has only read access.
    let change = r#"<acl_role id="readers" description="mine"/>"#;
    let changes = |text: &str| {
        let text = text.replace(r#"id="alice""#, &format!(r#"id="{USER}""#));
        let file = CibFile::with(text.as_bytes()).unwrap();
        let args = ["--modify", "--user", USER, "--xml-text", change];
        let ran = file.cibadmin(&args, "").unwrap();
        (ran.code == 0, ran.stderr)
    };
    for (title, text) in bad_examples("acls-not-enforced") {
        assert!(changes(&text).0, "{title}");
    }
    let (title, text) = good_examples("acls-not-enforced").remove(0);
    let (may, output) = changes(&text);
    assert!(
        !may && output.contains("Permission denied"),
        "{title}: {output}"
    );
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn user_without_permissions_cannot_read() {
    if !has_tools() {
        return;
    }
    for rule in ["acls-without-users", "acl-user-without-role"] {
        for (title, text) in bad_examples(rule) {
            let ran = show_access(&enable_acls(&text), USER);
            assert!(!may_read(&ran) && !may_write(&ran), "{title}: {ran:?}");
        }
    }
    for (title, text) in good_examples("acl-user-without-role") {
        let ran = show_access(&enable_acls_with_user(&text), USER);
        assert!(may_read(&ran), "{title}: {ran:?}");
    }
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn unmatched_permission_has_no_effect() {
    if !has_tools() {
        return;
    }
    for (title, text) in bad_examples("acl-permission-matches-nothing") {
        let allowing = text.replace(r#"kind="deny""#, r#"kind="write""#);
        let ran = show_access(&enable_acls_with_user(&allowing), USER);
        assert!(!may_read(&ran) && !may_write(&ran), "{title}: {ran:?}");
    }
    for (title, text) in good_examples("acl-permission-matches-nothing") {
        // A permission for primitives is visible only if there is one.
        let primitive = r#"<resources><primitive id="dummy" class="ocf" provider="pacemaker" type="Dummy"/></resources>"#;
        let ran = show_access(
            &enable_acls_with_user(&text.replacen("<resources/>", primitive, 1)),
            USER,
        );
        assert!(may_read(&ran) || may_write(&ran), "{title}: {ran:?}");
    }
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn deny_overrides_allow() {
    if !has_tools() {
        return;
    }
    for (title, text) in bad_examples("acl-permission-overridden") {
        let ran = show_access(&enable_acls_with_user(&text), USER);
        assert!(!may_read(&ran) && !may_write(&ran), "{title}: {ran:?}");
    }
    let (title, text) = good_examples("acl-permission-overridden").remove(0);
    assert!(
        may_write(&show_access(&enable_acls_with_user(&text), USER)),
        "{title}"
    );
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn acls_do_not_restrict_hacluster() {
    if !has_tools() {
        return;
    }
    for (title, text) in bad_examples("acl-user-unrestricted") {
        let ran = show_access(&enable_acls_with_user(&text), "hacluster");
        assert!(ran.code != 0 && ran.stdout.is_empty(), "{title}: {ran:?}");
        ran.assert_stderr_has("Already in requested state");
    }
    let (title, text) = good_examples("acl-user-unrestricted").remove(0);
    assert!(
        may_read(&show_access(&enable_acls_with_user(&text), USER)),
        "{title}"
    );
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn broad_permission_grants_write_access() {
    if !has_tools() {
        return;
    }
    for (title, text) in bad_examples("acl-writes-everything") {
        let text = enable_acls_with_user(&text).replace(
            "<acl_group id=\"helpers\"",
            &format!("<acl_target id=\"{USER}\""),
        );
        let text = text.replace("</acl_group>", "</acl_target>");
        assert!(may_write(&show_access(&text, USER)), "{title}");
    }
    let kept = good_examples("acl-writes-everything");
    let (title, text) = kept
        .iter()
        .find(|(title, _)| title.contains("read"))
        .unwrap();
    assert!(
        !may_write(&show_access(&enable_acls_with_user(text), USER)),
        "{title}"
    );
}
