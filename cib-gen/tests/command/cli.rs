//! Tests the command's exit status, stdout and stderr.

use std::io::Read as _;
use std::process::{Command, Stdio};

use cib_tests::run::Invocation;
use cib_tests::text::Assertions as _;

use crate::common::{CIB_GEN, URI, cib_gen, generated};

const BASE: &str = r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="7" num_updates="3">
  <configuration>
    <crm_config>
      <cluster_property_set id="x">
        <nvpair id="x-1" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="a"/>
      <node id="2" uname="b"/>
      <node id="3" uname="c"/>
    </nodes>
    <resources>
      <primitive id="st" class="stonith" type="fence_ipmilan">
        <instance_attributes id="st-p">
          <nvpair id="st-2" name="pcmk_host_list" value="z"/>
          <nvpair id="st-1" name="passwd" value="hunter2"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
"#;

/// Asserts that the command exits with 2, prints nothing to stdout, and reports these reasons.
#[track_caller]
fn assert_fails(args: &[&str], stdin: &str, reasons: &[&str]) {
    let ran = cib_gen(args, stdin);
    assert_eq!((ran.code, &*ran.stdout), (2, ""), "{args:?}: {ran:?}");
    assert!(ran.stderr.starts_with("error: "), "{args:?}: {ran:?}");
    for reason in reasons {
        assert!(
            ran.stderr.contains(reason),
            "{args:?}: {reason}: {}",
            ran.stderr
        );
    }
}

/// Asserts that merging into `base` fails with these reasons.
#[track_caller]
fn assert_merge_fails(args: &[&str], base: &str, reasons: &[&str]) {
    let args = [&["--base", "-", "--uri", URI], args].concat();
    assert_fails(&args, base, reasons);
}

#[test]
fn format_crm_is_crmsh() {
    let run = |format| {
        cib_gen(
            &[
                "--format",
                format,
                "--uri",
                "qemu+ssh://root@h/system",
                "a",
                "b",
            ],
            "",
        )
    };
    run("crm").assert_stdout_has("\nprimitive ");
    assert_eq!(run("crm").stdout, run("crmsh").stdout);
}

#[test]
fn help_and_version_succeed() {
    for flag in ["--help", "--version"] {
        let ran = cib_gen(&[flag], "");
        assert_eq!((ran.code, &*ran.stderr), (0, ""));
        ran.assert_stdout_has("cib-gen");
    }
}

#[test]
fn completions_and_the_manual_page_are_printed() {
    let scripts = ["bash", "fish", "zsh"].map(|shell| cib_gen(&["completions", shell], ""));
    let page = cib_gen(&["man"], "");
    for ran in scripts.iter().chain([&page]) {
        assert_eq!((ran.code, &*ran.stderr), (0, ""));
        for part in ["discover", "checklist", "probe"] {
            assert!(ran.stdout.to_lowercase().contains(part), "{part}: {ran:?}");
        }
    }
    // The manual page describes shared flags only once.
    assert_eq!(
        page.stdout
            .matches("Query this hypervisor for its domains")
            .count(),
        1
    );
}

#[test]
fn rejects_invalid_arguments() {
    for args in [
        &[][..],
        &["--uri", URI],
        &["--nonsense", "a"],
        &["a", "b"],
        &["--base", "x", "--live", "a"],
        &["--base", "-", "-"],
        &["--pacemaker", "2", "--uri", URI, "a"],
        &["--pacemaker", "2.1.5-1", "--uri", URI, "a"],
        &["--color", "sometimes", "--uri", URI, "a"],
        &["--uri", "lxc+ssh://h/", "--uri", URI, "a"],
    ] {
        assert_fails(args, "", &[]);
    }
}

#[test]
fn escapes_control_characters_on_stderr() {
    let evil = "\u{1b}[2J\u{202e}";
    let spec = "[[hypervisor]]\nuri = \"lxc+ssh://h/\"\nguests = [\"a\"]\n";
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join(format!("{evil}.toml"));
    std::fs::write(&path, spec).unwrap();
    let path = path.to_str().unwrap();
    let nodes = BASE.replace(r#"uname="a""#, "uname=\"z\u{202e}\u{85}\"");
    let device = BASE
        .replace(r#"value="z""#, r#"value="c""#)
        .replace("\"st\"", "\"s\u{202e}t\"");
    for (args, base) in [
        (&["--base", "-", path][..], nodes.as_str()),
        (&["--base", evil, path], ""),
        (&["--uri", URI, evil], ""),
        (&["--uri", evil, "a"], ""),
        (&["--base", "-", "--uri", URI, "a", "b"], &device),
    ] {
        let ran = cib_gen(args, base);
        let obeyed = |c: char| (c.is_control() && c != '\n') || c == '\u{202e}';
        assert!(
            !ran.stderr.is_empty() && !ran.stderr.contains(obeyed),
            "{ran:?}"
        );
    }
}

#[test]
fn rejects_spec_file_combined_with_uri() {
    assert_fails(&["--uri", URI, "cluster.toml"], "", &["`--uri`", "`.toml`"]);
    assert_fails(&["--uri", URI, "a", "b.toml"], "", &["`--uri`", "`.toml`"]);
}

#[test]
fn rejects_unusable_uris_and_guests() {
    assert_fails(&["--uri", "lxc:///", "a"], "", &["is local", "+ssh"]);
    assert_fails(&["--uri", "lxc+ssh//h/", "a"], "", &["no `:` after"]);
    assert_fails(
        &["--uri", "lxc+tcp://h/", "a"],
        "",
        &["not encrypted", "--allow-insecure"],
    );
    assert_fails(&["--uri", "qemu+ssh://h/", "a"], "", &["`/system`"]);
    assert_fails(&["--uri", URI, "a", "A"], "", &["listed twice"]);
    assert_fails(&["--uri", URI, "a b"], "", &["this is a list"]);
    assert_fails(&["--uri", URI, "on"], "", &["a state, not as a node"]);
    assert_fails(&["--uri", URI, "a:17"], "", &["as a domain ID"]);
}

#[test]
fn allow_insecure_accepts_tcp_with_warning() {
    let ran = cib_gen(&["--allow-insecure", "--uri", "lxc+tcp://h/", "a"], "");
    assert_eq!(ran.code, 0);
    ran.assert_stdout_has("lxc+tcp://h/");
    ran.assert_stderr_has("warning: `lxc+tcp://h/` is not encrypted");
}

#[test]
fn a_spec_is_read_from_a_file_or_from_stdin() {
    let spec = "[[hypervisor]]\nuri = \"lxc+ssh://h1/\"\nguests = [\"a\"]\n\
                [[hypervisor]]\nuri = \"qemu+ssh://h2/system\"\nguests = [\"b:vm-b\"]\n";
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("cluster.toml");
    std::fs::write(&path, spec).unwrap();
    let from_file = cib_gen(&["--quiet", path.to_str().unwrap()], "");
    assert_eq!((from_file.code, &*from_file.stderr), (0, ""));
    for part in ["lxc+ssh://h1/", "qemu+ssh://h2/system", "value=\"b:vm-b\""] {
        from_file.assert_stdout_has(part);
    }
    assert_eq!(cib_gen(&["--quiet", "-"], spec), from_file);
}

#[test]
fn spec_errors_show_location() {
    let head = "[[hypervisor]]\nuri = \"lxc+ssh://h/\"\n";
    let spec = |rest: &str| format!("{head}{rest}");
    assert_fails(
        &["-"],
        &spec("gusts = []"),
        &["unknown key `gusts`", "<stdin>:3:1", "`guests`"],
    );
    assert_fails(
        &["-"],
        &spec("guests = [\"a\", \"a\"]"),
        &["listed twice", "<stdin>:3:16"],
    );
    assert_fails(
        &["-"],
        &spec("guests = [{ node = \"a\", dom = \"x\" }]"),
        &["unknown key `dom`", "<stdin>:3:25", "`domain`"],
    );
    assert_fails(&["-"], &spec("guests = [7]"), &["<stdin>:3:11"]);
    assert_fails(&["-"], "[[hypervisor]\n", &["<stdin>:1:"]);
    assert_fails(&["-"], "", &["no guest"]);
    assert_fails(&["-"], "\u{0}", &["binary"]);
    assert_fails(
        &["/nonexistent/spec.toml"],
        "",
        &["cannot read /nonexistent/spec.toml"],
    );
    let unknown = "[[hypervisor]]\nuri = \"lxc+ssh://h/\"\nguests = [\"a\", \"nosuch\"]\n";
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("s.toml");
    std::fs::write(&path, unknown).unwrap();
    assert_fails(
        &["--base", "-", path.to_str().unwrap()],
        BASE,
        &["`nosuch` is not a node", "s.toml:3:16", "`a`, `b`, `c`"],
    );
}

#[test]
fn rejects_unusable_base() {
    assert_merge_fails(&["a"], "<cib>\n <x>\n</cib>", &["<stdin>:3:"]);
    assert_merge_fails(&["a"], "", &["is empty"]);
    assert_merge_fails(&["a"], "not XML", &["<stdin>:1:1"]);
    assert_merge_fails(
        &["a"],
        "<resources/>",
        &["starts with `resources`", "cibadmin --query"],
    );
    assert_merge_fails(&["a"], "<!DOCTYPE cib><cib/>", &["document type"]);
    assert_merge_fails(&["nosuch"], BASE, &["`nosuch` is not a node"]);
    let high = BASE.replace(r#"num_updates="3""#, r#"num_updates="2000000001""#);
    assert_merge_fails(&["a"], &high, &["overflow", "<stdin>:1:"]);
    let text = BASE.replace(r#"epoch="7""#, r#"epoch="x""#);
    assert_merge_fails(&["a"], &text, &["is not a number"]);
    let args = ["--base", "/nonexistent/cib.xml", "--uri", URI, "a"];
    assert_fails(&args, "", &["cannot read /nonexistent/cib.xml"]);
}

#[test]
fn error_names_conflicting_foreign_device() {
    let theirs = r#"<primitive id="p_fence_a" class="stonith" type="external/libvirt">
        <instance_attributes id="p"><nvpair id="p1" name="hostlist" value="A:vm"/></instance_attributes>
      </primitive>
    </resources>"#;
    let base = BASE.replace("</resources>", theirs);
    assert_merge_fails(
        &["a:vm"],
        &base,
        &["`p_fence_a` already fences `a`", "<stdin>:20:20"],
    );
}

#[test]
fn spec_from_recovers_specification() {
    let made = generated(&["a", "b:vm-b"], "");
    let ran = cib_gen(&["spec", "--from", "-"], &made);
    let expected =
        format!("[[hypervisor]]\nuri = \"{URI}\"\nguests = [\n  \"a\",\n  \"b:vm-b\",\n]\n");
    assert_eq!((ran.code, &*ran.stdout, &*ran.stderr), (0, &*expected, ""));
    assert_fails(&["spec"], "", &["--from"]);
    assert_fails(
        &["spec", "--from", "-"],
        BASE,
        &["no fence device for libvirt guests", "--discover"],
    );
    assert_fails(&["spec", "--from", "-"], "<cib><x></cib>", &["<stdin>:1:"]);
    assert_fails(&["spec", "--from", "-"], "", &["is empty"]);
    assert_fails(&["spec", "--from", "/nonexistent"], "", &["cannot read"]);
    let local = made.replace(URI, "lxc:///");
    let draft = cib_gen(&["spec", "--from", "-"], &local);
    assert_eq!(draft.stdout, expected.replace(URI, "lxc:///"));
    draft.assert_stderr_has("is local");
    // A subcommand's name takes precedence over a file with the same name.
    assert_fails(&["./spec"], "", &["cannot read ./spec"]);
    generated(&["spec"], "").assert_has("\"fence-spec\"");
}

#[test]
fn prints_notes_to_stderr() {
    let args = ["--quiet", "--base", "-", "--uri", URI, "a", "b"];
    let ran = cib_gen(&args, BASE);
    assert_eq!(ran.code, 0);
    let expected = "note: fencing is now enabled: `stonith-enabled` was `false` in `x`\n\
                    warning: no fence device can fence `c`\n";
    ran.stderr.assert_starts(expected);
    // The device of the base fails the check of connections.
    ran.assert_stderr_has("(parameter-missing)");
    ran.assert_stderr_lacks("option-value-hidden");
    let again = cib_gen(&args, &ran.stdout);
    assert_eq!(again.code, 0);
    again.assert_stderr_has("note: nothing to change: the configuration already has this fencing");
}

#[test]
fn diff_shows_changes_and_redacts_secrets() {
    let diff = generated(&["--diff", "--base", "-", "a", "b"], BASE);
    diff.assert_starts("--- <stdin>\n+++ <stdin>\n@@ ");
    diff.assert_has("\n+      <primitive id=\"fence-a\"");
    diff.assert_has("name=\"passwd\" value=\"****\"");
    diff.assert_lacks("hunter2");
    diff.assert_lacks("num_updates");
    let merged = generated(&["--base", "-", "a", "b"], BASE);
    merged.assert_has("hunter2");
    assert_eq!(generated(&["--diff", "--base", "-", "a", "b"], &merged), "");
    let fresh = generated(&["--diff", "a"], "");
    fresh.assert_starts("--- /dev/null\n+++ generated\n");
}

#[test]
fn colour_only_for_terminal_or_on_request() {
    let diff = |flags: &[&str]| {
        let args = [flags, &["--diff", "--base", "-", "--uri", URI, "a"]].concat();
        Invocation::new(CIB_GEN)
            .args(args)
            .env("NO_COLOR", "1")
            .stdin(BASE)
            .run()
            .unwrap()
    };
    let plain = diff(&[]);
    assert!(!plain.stdout.contains('\u{1b}') && !plain.stderr.contains('\u{1b}'));
    assert_eq!(diff(&["--color", "never"]), plain);
    let painted = diff(&["--color", "always"]);
    painted.assert_stdout_has("\u{1b}[32m+");
    painted.assert_stderr_has("\u{1b}[1m\u{1b}[36mnote\u{1b}[0m: ");
}

#[test]
#[ignore = "slow: large input"]
fn closed_pipe_is_not_an_error() {
    let mut child = Command::new(CIB_GEN)
        .args(["--quiet", "--uri", URI])
        .args((0..2000).map(|number| format!("node{number}")))
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let mut first = [0; 4];
    let mut stdout = child.stdout.take().unwrap();
    stdout.read_exact(&mut first).unwrap();
    drop(stdout);
    let done = child.wait_with_output().unwrap();
    assert_eq!((&first, done.status.code()), (b"<cib", Some(0)));
    assert_eq!(String::from_utf8_lossy(&done.stderr), "");
}

#[test]
fn debug_names_input_and_release() {
    let args = ["--base", "-", "--uri", URI, "a", "b", "c"];
    let ran = cib_gen(&[&args[..], &["--debug"]].concat(), BASE);
    assert_eq!((ran.code, ran.stdout), (0, cib_gen(&args, BASE).stdout));
    for line in [
        "debug: <stdin>: read as the existing CIB\n",
        "debug: generating for Pacemaker 2.1.5 (origin: default)\n",
    ] {
        assert!(ran.stderr.contains(line), "{}", ran.stderr);
    }
}

#[test]
fn panic_prints_nothing_into_pipe() {
    let folder = tempfile::tempdir().unwrap();
    std::os::unix::fs::symlink("/usr/bin/true", folder.path().join("cibadmin")).unwrap();

    // The standard library panics, because no thread with such a stack can be started to read from `cibadmin`.
    let ran = Invocation::new(CIB_GEN)
        .args(["--live", "--uri", URI, "a", "b"])
        .env("PATH", folder.path())
        .env("RUST_MIN_STACK", (1_u64 << 60).to_string())
        .run()
        .unwrap();
    assert_eq!((ran.code, &*ran.stdout), (2, ""));
    assert!(
        ran.stderr.starts_with("internal error in cib-gen "),
        "{ran:?}"
    );
    ran.assert_stderr_has("input: the running cluster");
}
