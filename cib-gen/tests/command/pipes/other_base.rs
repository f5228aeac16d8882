//! The base differs from the CIB that `cibadmin` will replace.

use cib_tests::run::as_root;
use cib_tests::skip::skip_unless_required;
use cib_tests::text::Assertions as _;
use cib_tests::xml::with_option;

use super::{GRANTED, REPLACE, assert_applied, assert_refused, has_cibadmin, run};
use crate::bases::{ON, WEB, cib, meta, nodes, online, with_status};
use crate::common::{CIB_GEN, URI};

const ID: &str = "(gen/base-differs)";
const MAIL: &str = r#"<primitive id="mail" class="ocf" provider="pacemaker" type="Dummy"/>"#;
const STOPPED: &str =
    r#"<node_state id="1" uname="b" in_ccm="false" crmd="offline" join="down" expected="down"/>"#;

/// Builds the CIB of a running cluster, with the version 0.5.7.
fn running(resources: &str) -> String {
    let states = online(0, "a", "") + &online(1, "b", "");
    with_status(&cib([ON, &nodes(&["a", "b"]), resources, ""]), &states)
}

/// Gives a CIB the version that it has after one edit with an offline tool.
fn edited(cib: &str) -> String {
    cib.replace(
        r#"epoch="5" num_updates="7""#,
        r#"epoch="6" num_updates="0""#,
    )
}

fn web_with(children: &str) -> String {
    WEB.replace("/>", &format!(">{children}</primitive>"))
}

fn pipe(flags: &str) -> String {
    format!("gen --base base.xml {flags} | {REPLACE}")
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn refusal_lists_what_would_be_overwritten() {
    if !has_cibadmin() {
        return;
    }
    let base = with_option(&edited(&running(WEB)), "cluster-name", "lab");
    let stopped = web_with(&meta("m", "target-role", "Stopped"));
    for (target, part) in [
        (
            edited(&running(&format!("{WEB}{MAIL}"))),
            "primitive `mail`",
        ),
        (running(&stopped), "`target-role` of `web`"),
        (
            with_option(&running(WEB), "maintenance-mode", "true"),
            "`maintenance-mode` in the cluster options",
        ),
        (
            with_option(&running(WEB), "cluster-name", "other"),
            "`cluster-name` in the cluster options",
        ),
        (
            running(WEB).replace(&online(1, "b", ""), STOPPED),
            "the state of offline node `b`",
        ),
        (
            running(WEB).replace(&online(1, "b", ""), ""),
            "the state of offline node `b`",
        ),
        (
            running(WEB).replace("</status>", &format!("{GRANTED}</status>")),
            "the state of ticket `site`",
        ),
    ] {
        assert_refused(&pipe(""), &base, &target, &format!(": {part} {ID}"));
    }
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn every_way_to_cibadmin_is_checked() {
    if !has_cibadmin() {
        return;
    }
    let (base, target) = (edited(&running(WEB)), running(&format!("{WEB}{MAIL}")));
    for script in [
        pipe("--format configuration"),
        pipe("-o /dev/stdout"),
        pipe("").replace("--replace", "--repl"),
        pipe("--force=gen/status-missing"),
        format!("gen --base - <base.xml | tee copy.xml | {REPLACE}"),
        format!("gen --base base.xml | timeout 60 env {REPLACE}"),
        format!("gen --base base.xml | {REPLACE} --scope misspelt"),
        format!("gen --base base.xml -o >({REPLACE})"),
        format!("env {REPLACE} < <(gen --base base.xml)"),
    ] {
        assert_refused(&script, &base, &target, ID);
    }

    for force in ["--force", "--force=gen/base-differs"] {
        let (ran, after) = run(&pipe(force), &base, &target);
        ran.assert_stderr_has("warning: `cibadmin` would overwrite");
        after.assert_has("fence-a");
        after.assert_lacks("mail");
    }
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn base_that_only_adds_is_applied() {
    if !has_cibadmin() {
        return;
    }
    let group = |members: &str| format!(r#"<group id="all">{members}</group>"#);
    let monitor = |more: &str| {
        web_with(&format!(
            r#"<operations><op id="o" name="monitor" interval="10s" {more}/></operations>"#
        ))
    };
    for (base, target) in [
        (format!("{WEB}{MAIL}"), WEB.to_owned()),
        (group(&format!("{MAIL}{WEB}")), group(WEB)),
        (monitor(r#"timeout="30s""#), monitor("")),
        (WEB.to_owned(), String::new()),
    ] {
        assert_applied(&pipe(""), &edited(&running(&base)), &running(&target));
    }

    // Another order, or another value, is no addition.
    for (base, target) in [
        (
            group(&format!("{MAIL}{WEB}")),
            group(&format!("{WEB}{MAIL}")),
        ),
        (monitor(r#"timeout="30s""#), monitor(r#"timeout="90s""#)),
    ] {
        assert_refused(&pipe(""), &edited(&running(&base)), &running(&target), ID);
    }
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn values_of_pacemaker_and_of_the_result_are_no_loss() {
    if !has_cibadmin() {
        return;
    }
    let mut target = running(WEB);
    for (name, value) in [
        ("dc-version", "2.1.5"),
        ("cluster-name", "lab"),
        ("have-watchdog", "false"),
        ("last-lrm-refresh", "1790000000"),
    ] {
        target = with_option(&target, name, value);
    }
    assert_applied(&pipe(""), &running(WEB), &target);

    // The result enables fencing too.
    let off = running(WEB).replace(r#"value="true""#, r#"value="false""#);
    assert_applied(&pipe(""), &off, &running(WEB));
    assert_applied(&pipe(""), &off, &off);
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn newer_target_live_and_scope_are_left_to_cibadmin() {
    if !has_cibadmin() {
        return;
    }
    let (base, target) = (running(WEB), edited(&running(&format!("{WEB}{MAIL}"))));
    let script =
        format!("{CIB_GEN} --uri {URI} --base base.xml a b | {REPLACE}; echo ${{PIPESTATUS[*]}}");
    let (ran, after) = run(&script, &base, &target);
    assert_eq!((&*ran.stdout, &after), ("0 103\n", &target));
    ran.assert_stderr_has("`cibadmin` will reject this");

    let live = format!("export CIB_file=target.xml; gen --live | {REPLACE}");
    assert_applied(&live, "", &target).assert_has("mail");
    let scoped = format!("{} --scope configuration", pipe(""));
    assert_applied(&scoped, &base, &target).assert_lacks("mail");
}

/// This is `cib-gen | sudo cibadmin`.
#[test]
#[ignore = "offline: needs cibadmin and root"]
fn unreadable_target_refuses_only_an_edited_export() {
    if !as_root().is_empty() {
        return skip_unless_required("pipes into the cibadmin of another user", "root");
    }
    if !has_cibadmin() {
        return;
    }
    let script = |source: &str, base: &str| {
        format!(
            "chmod 755 .; chmod 644 *; cp {CIB_GEN} .; {source} setpriv --reuid 65534 ./cib-gen --uri {URI} a b --base {base} | {REPLACE}"
        )
    };
    let export = running(WEB);
    for base in ["base.xml", "- <base.xml"] {
        assert_refused(&script("", base), &edited(&export), &export, ID);
    }
    assert_applied(&script("", "base.xml"), &export, &export);
    assert_applied(&script("cat base.xml |", "-"), &edited(&export), &export);
    let without_states = cib([ON, &nodes(&["a", "b"]), WEB, ""]);
    assert_applied(&script("", "base.xml"), &edited(&without_states), &export);
}
