//! `--check` takes the output of `cibadmin --query --scope configuration` as its base. Nothing else does.

use cib_tests::run::RunOutput;

use crate::bases::{WEB, cib, nodes, online, option, with_status};
use crate::common::{URI, cib_gen, configuration, generated, refused};

const EXPORT_COMMAND: &str = "`cibadmin --query --scope configuration > cib.xml`";

/// Returns the configuration section as `cibadmin` prints it: without a declaration or a `cib` element.
fn export(cib: &str) -> String {
    format!("{}</configuration>\n", configuration(cib))
}

/// Returns a pair of nodes with these options, resources and constraints, and with generated fencing.
fn fenced_pair(options: &str, resources: &str, constraints: &str) -> String {
    let base = cib([options, &nodes(&["a", "b"]), resources, constraints]);
    generated(&["--base=-", "--force", "a", "b"], &base)
}

fn written_by(release: &str) -> String {
    option("cib-bootstrap-options", "dc-version", release)
}

fn check(arguments: &[&str], base: &str) -> RunOutput {
    let arguments = [&["--check", "--base=-", "--uri", URI], arguments].concat();
    cib_gen(&arguments, base)
}

#[test]
fn export_gets_the_answer_of_the_whole_cib() {
    for options in [written_by("2.1.5"), String::new()] {
        let whole = fenced_pair(&options, WEB, "");
        let unfenced = cib([&options, &nodes(&["a", "b"]), "", ""]);
        let disabled = whole.replace(r#"value="true""#, r#"value="false""#);
        for (base, guests, code) in [
            (&whole, ["a", "b"], 0),
            (&whole, ["a", "b:vm-b"], 1),
            (&whole, ["a", "c"], 2),
            (&unfenced, ["a", "b"], 1),
            (&disabled, ["a", "b"], 1),
        ] {
            assert_eq!(check(&guests, base).code, code, "{base}");
            let ran = check(&guests, &export(base));
            assert_eq!((ran.code, &*ran.stdout), (code, ""), "{ran:?}");
        }
    }
}

#[test]
fn missing_status_and_schema_cause_no_warning() {
    let ticket = r#"<rsc_ticket id="t" rsc="web" ticket="site"/>"#;
    let whole = fenced_pair(&written_by("2.1.5"), WEB, ticket);
    let running = with_status(&whole, &[online(0, "a", ""), online(1, "b", "")].concat());
    let expected = check(&["a", "b"], &running);
    assert_eq!(expected.code, 0, "{expected:?}");
    assert_eq!(check(&["a", "b"], &export(&whole)).stderr, expected.stderr);
}

#[test]
fn export_needs_to_fit_only_one_schema() {
    let whole = fenced_pair(&written_by("3.0.0"), WEB, "");
    // The newest schemas of this release have no `master`.
    let old = whole.replace(WEB, &format!(r#"<master id="m">{WEB}</master>"#));
    let ran = check(&["a", "b"], &export(&old));
    assert_eq!(ran.code, 0, "{ran:?}");

    let invalid = whole.replace(r#"<primitive id="web""#, r#"<primitive colour="" id="web""#);
    refused(
        &check(&["a", "b"], &export(&invalid)),
        &["(gen/invalid-base)"],
    );
}

#[test]
fn answer_that_depends_on_unknown_release_is_refused() {
    // Only Pacemaker 3.0.2 and later read this name.
    let renamed =
        fenced_pair("", "", "").replace(r#"name="stonith-enabled""#, r#"name="fencing-enabled""#);
    let base = export(&renamed);
    refused(&check(&["a", "b"], &base), &["add `--pacemaker"]);
    assert_eq!(check(&["--pacemaker=3.0.2", "a", "b"], &base).code, 0);
    assert_eq!(check(&["--pacemaker=2.1.5", "a", "b"], &base).code, 1);
}

#[test]
fn diff_shows_only_the_text_of_the_export() {
    let base = export(&fenced_pair("", "", ""));
    let base = format!("<?xml version=\"1.0\"?>\n<!-- saved nightly -->\n{base}");
    let ran = check(&["--diff", "a", "b:vm-b"], &base);
    assert!(ran.code == 1 && ran.stdout.contains("vm-b"), "{ran:?}");
    ran.assert_stdout_lacks("cib>");
    ran.assert_stdout_lacks("<cib");
    ran.assert_stderr_has("with `--live`");
}

#[test]
fn export_is_refused_without_check() {
    let base = export(&fenced_pair("", "", ""));
    for flag in ["--quiet", "--diff", "--force", "--format=patch"] {
        let ran = cib_gen(&[flag, "--base=-", "--uri", URI, "a", "b"], &base);
        refused(&ran, &["not a complete CIB", "(gen/invalid-base)"]);
    }
}

#[test]
fn check_refuses_less_than_the_configuration() {
    for base in [
        "<resources/>",
        "<constraints/>",
        // The output of `--no-children`.
        "<configuration/>",
        "<configuration><crm_config/><nodes/><resources/></configuration>",
    ] {
        refused(&check(&["a", "b"], base), &["not a complete CIB"]);
    }
}

#[test]
fn check_names_the_export_for_crm_and_pcs_text() {
    for text in [
        "node 1: a\nprimitive vip IPaddr2 params ip=192.0.2.1\n",
        "Resources:\n  Resource: vip (class=ocf provider=heartbeat type=IPaddr2)\n",
        "pcs resource create vip IPaddr2 ip=192.0.2.1\n",
    ] {
        refused(
            &check(&["a", "b"], text),
            &[EXPORT_COMMAND, "(gen/wrong-file)"],
        );
        // That export would be refused here.
        let ran = cib_gen(&["--base=-", "--uri", URI, "a", "b"], text);
        assert!(ran.code == 2 && !ran.stderr.contains("--scope"), "{ran:?}");
    }
}
