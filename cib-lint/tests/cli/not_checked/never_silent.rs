//! Property tests: an input that disables fencing, is truncated or contains a second cluster never passes silently.
//!
//! The seed is fixed. Set `PROPTEST_RNG_SEED` and `PROPTEST_CASES` to try other inputs.

use cib_tests::sample_size::sweep_size;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::{Config, RngSeed};

use crate::input::encodings::{bzip2, gzip};
use crate::support::sample::{ha_text, healthy, tar, unfenced, with_other_nodes, zip, zstd};
use crate::support::sandbox::{RunOutput, Sandbox};

type Files = Vec<(String, Vec<u8>)>;

/// A folder or archive format that wraps a set of files.
#[derive(Debug, Clone, Copy)]
enum Layer {
    Folder,
    Tar,
    TarGz,
    TarBz2,
    TarZst,
    Zip,
}

impl Layer {
    fn pack(self, files: Files) -> Files {
        let members: Vec<_> = files
            .iter()
            .map(|(name, bytes)| (&**name, &**bytes))
            .collect();
        let (name, bytes) = match self {
            Self::Folder => {
                return files
                    .into_iter()
                    .map(|(name, it)| (format!("d/{name}"), it))
                    .collect();
            }
            Self::Tar => ("a.tar", tar(&members)),
            Self::TarGz => ("a.tgz", gzip(&tar(&members))),
            Self::TarBz2 => ("a.tar.bz2", bzip2(&tar(&members))),
            Self::TarZst => ("a.tar.zst", zstd(&tar(&members))),
            Self::Zip => ("a.zip", zip(&members)),
        };
        vec![(name.to_owned(), bytes)]
    }
}

fn layers() -> impl Strategy<Value = Vec<Layer>> {
    use Layer::{Folder, Tar, TarBz2, TarGz, TarZst, Zip};
    prop::collection::vec(select(&[Folder, Tar, TarGz, TarBz2, TarZst, Zip][..]), 0..3)
}

fn pack_in_layers(files: Files, layers: &[Layer]) -> Files {
    layers.iter().fold(files, |files, layer| layer.pack(files))
}

/// Generates options that keep `fencing-disabled` but may silence syntax findings.
fn options() -> impl Strategy<Value = &'static [&'static str]> {
    const OPTIONS: &[&[&str]] = &[
        &[],
        &["--select", "fencing-disabled"],
        &["--category", "safety"],
        &["--ignore", "schema", "--fail-on", "error"],
        &["--severity", "schema=info"],
    ];
    select(OPTIONS)
}

/// Lints the files by name if there is only one and `by_name` is set, and otherwise through their folder.
fn run(files: &Files, by_name: bool, options: &[&str]) -> RunOutput {
    let sandbox = Sandbox::new(&[]);
    for (name, bytes) in files {
        sandbox.write(name, bytes);
    }
    let path = match &files[..] {
        [(name, _)] if by_name => name,
        _ => ".",
    };
    sandbox.run(&[&[path], options].concat())
}

fn config() -> Config {
    let config = Config::default();
    let is_set = |name| std::env::var_os(name).is_some();
    Config {
        cases: if is_set("PROPTEST_CASES") {
            config.cases
        } else {
            sweep_size(96)
        },
        rng_seed: if is_set("PROPTEST_RNG_SEED") {
            config.rng_seed
        } else {
            RngSeed::Fixed(1)
        },
        failure_persistence: None,
        ..config
    }
}

const SCRIPTS: &[&[&str]] = &[
    &[
        "pcs resource create a ocf:pacemaker:Dummy op monitor interval=10s",
        "pcs resource defaults update resource-stickiness=1",
    ],
    &[
        "#!/bin/sh",
        "set -e",
        "pcs resource create a ocf:pacemaker:Dummy op monitor interval=10s",
    ],
    &[
        "crm configure primitive a ocf:pacemaker:Dummy op monitor interval=10s",
        "echo done",
    ],
    &[
        "node 1: alpha1\nnode 2: alpha2",
        "primitive a ocf:pacemaker:Dummy op monitor interval=10s",
    ],
];

const COMMANDS: &[&str] = &[
    "pcs property set stonith-enabled=false",
    "pcs -f cib.xml property set stonith-enabled=false",
    "/usr/sbin/pcs property set stonith-enabled=false --force",
    "pcs proprety set stonith-enabled=false",
    "pcs property set \\\n  stonith-enabled=false",
    "crm configure property stonith-enabled=false",
    "crm -F conf property stonith-enabled=false",
    "crm configure proprety stonith-enabled=false",
    "crm_attribute --name stonith-enabled --update false",
];

/// Shell syntax around a command. `@` marks the position of the command.
const CONTEXTS: &[&str] = &[
    "@",
    "sudo @",
    "sudo -i @",
    "cd /tmp && @",
    "true; @;",
    "false || @",
    "ssh alpha1 @",
    "ssh alpha1 '@'",
    "timeout 60 @",
    "LANG=C @",
    "if true; then @; fi",
    "for i in 1; do @; done",
    "(@)",
    "{ @; }",
    "out=$(@)",
    "bash -c \"@\"",
    "@ > /dev/null 2>&1",
    "[root@alpha1 ~]# @",
];

proptest! {
    #![proptest_config(config())]

    #[test]
    fn disabling_command_never_passes(
        script in select(SCRIPTS),
        command in select(COMMANDS),
        context in select(CONTEXTS),
        at: Index,
        is_compressed: bool,
        options in options(),
    ) {
        let (before, after) = context.rsplit_once('@').unwrap();
        let call = format!("{before}{command}{after}");
        let mut lines = script.to_vec();
        lines.insert(1 + at.index(lines.len()), &call);
        let text = lines.join("\n") + "\n";
        let bytes = if is_compressed { zstd(text.as_bytes()) } else { text.clone().into_bytes() };
        let result = run(&vec![("setup".to_owned(), bytes)], true, options);
        prop_assert_ne!(result.code, 0, "{}", text);
    }

    /// Truncates either the file itself or one of the archives around it.
    #[test]
    fn truncated_input_never_passes(
        form in 0..4_usize,
        inner in layers(),
        outer in layers(),
        at: Index,
        by_name: bool,
        options in options(),
    ) {
        let cib = healthy();
        let (name, bytes) = match form {
            0 => ("cib.xml", cib.into_bytes()),
            1 => ("cib.xml.gz", gzip(cib.as_bytes())),
            2 => ("pe-input-1.bz2", bzip2(cib.as_bytes())),
            _ => ("ha.txt", ha_text(&cib).trim_end().as_bytes().to_vec()),
        };
        let outer = &outer[..outer.len().min(1)];
        let mut files = pack_in_layers(vec![(name.to_owned(), bytes)], &inner);
        prop_assert_eq!(run(&pack_in_layers(files.clone(), outer), by_name, options).code, 0);
        let (name, bytes) = &mut files[0];
        // The end marker of a tar archive has two blocks, and one is enough.
        let spare = if name.ends_with("a.tar") { 512 } else { 0 };
        bytes.truncate(at.index(bytes.len() - spare));
        let result = run(&pack_in_layers(files, outer), by_name, options);
        prop_assert_ne!(result.code, 0, "{}", result.stderr);
    }

    #[test]
    fn second_cluster_is_checked_or_named(
        first in select(&["cib.xml", "one/cib.xml", "alpha1/cib.xml.live", "ha.txt"][..]),
        second in select(&["second.xml", "second/cib.xml", "cib-second.xml", "cib-second.xml.bak", "second/deep/cib.xml", "second/ha.txt", "second.crm"][..]),
        has_other_nodes: bool,
        inner in layers(),
        outer in layers(),
        by_name: bool,
        options in options(),
    ) {
        let file = |name: &str, cib: String| {
            let text = match name.rsplit('.').next() {
                Some("txt") => ha_text(&cib),
                Some("crm") => "property stonith-enabled=false\n".to_owned(),
                _ => cib,
            };
            (name.to_owned(), text.into_bytes())
        };
        let cib = if has_other_nodes { with_other_nodes(&unfenced()) } else { unfenced() };
        let mut files = pack_in_layers(vec![file(second, cib)], &inner[..inner.len().min(1)]);
        let name = files[0].0.split('/').next().unwrap().to_owned();
        files.push(file(first, healthy()));
        let result = run(&pack_in_layers(files, &outer), by_name, options);
        let is_named = result.stderr.lines().any(|it| it.contains("not checked") && it.contains(&name));
        prop_assert!(result.stdout.contains("[fencing-disabled]") || is_named, "{}", result.stderr);
    }
}

#[test]
fn newer_release_or_schema_fails_only_strict() {
    for schema in ["pacemaker-4.0", "pacemaker-4.9"] {
        let cib = format!(
            r#"<cib validate-with="{schema}" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config>
<cluster_property_set id="o"><nvpair id="v" name="dc-version" value="3.9.0-1a2b3c"/></cluster_property_set>
</crm_config><nodes/><resources/><constraints/></configuration><status/></cib>"#
        );
        let sandbox = Sandbox::new(&[("cib.xml", cib.as_bytes())]);
        let run = |more: &[&str]| {
            sandbox.run(&[&["--select", "schema-unknown", "cib.xml"], more].concat())
        };

        let ran = run(&[]);
        assert!(
            ran.code == 0 && format!("{ran:?}").contains("newer"),
            "{ran:?}"
        );
        assert_ne!(run(&["--strict"]).code, 0);
    }
}

const SETUP: &str = "pcs cluster setup shop a b\n";
const DEVICE: &str =
    "pcs stonith create f fence_xvm 'pcmk_host_map=a:vm1;b:vm2' pcmk_delay_max=15s\n";

fn lint_text(name: &str, text: &str) -> RunOutput {
    Sandbox::new(&[(name, text.as_bytes())]).run(&["--format=text", name])
}

#[test]
fn unknown_nodes_leave_quorum_unchecked() {
    for change in ["remove c", "add $NODE"] {
        let ran = lint_text(
            "setup.sh",
            &format!("{SETUP}{DEVICE}pcs cluster node {change}\n"),
        );
        let quorum = ran.stdout.lines().find(|line| line.starts_with("quorum"));
        assert!(
            quorum.is_some_and(|line| line.contains("not checked")),
            "{ran:?}"
        );
    }
}

#[test]
fn reports_indirect_changes_of_crm() {
    for (command, code) in [
        ("load update site.crm", 2),
        ("\nload xml replace site.xml\n", 2),
        ("configure load push site.crm", 2),
        ("filter \"sed s/true/false/\"", 2),
        ("assist weak-bond a b", 2),
        ("edit", 2),
        ("refresh", 2),
        ("quit", 2),
        ("commit\nrefresh", 0),
        ("show\nverify\nsave site.crm", 0),
    ] {
        let batch = format!(
            "property stonith-enabled=true\n{command}\nproperty batch-limit=3\ncommit\nquit\n"
        );
        let script = format!("crm configure <<END\n{batch}END\n");
        for ran in [lint_text("cib.crm", &batch), lint_text("setup.sh", &script)] {
            assert_eq!(ran.code, code, "{command}: {ran:?}");
        }
    }
}

#[test]
fn early_exit_stops_lint_and_both_gates() {
    let sandbox = Sandbox::new(&[]);
    sandbox.write("old/setup.sh", format!("{SETUP}{DEVICE}"));
    sandbox.write("new/setup.sh", format!("{SETUP}exit 0\n{DEVICE}"));
    for arguments in [
        &["new/setup.sh"][..],
        &["--baseline", "old/setup.sh", "new/setup.sh"],
        &["diff", "old", "new"],
    ] {
        let ran = sandbox.run(arguments);
        assert!(
            ran.code == 2 && format!("{ran:?}").contains("never run"),
            "{ran:?}"
        );
    }
}

#[test]
fn early_exit_is_found_in_any_form() {
    for form in [
        "echo done && exit 0",
        "{ echo done; exit 0; }",
        "finish() { exit 0; }\nfinish",
        "exec sleep infinity",
        "pcs status && exit 0 || exit 1",
        "if pcs status; then echo ok; exit 0; else echo bad; exit 1; fi",
        "finish() { if is_done; then exit 0; else exit 1; fi; }\nfinish",
    ] {
        let ran = lint_text("setup.sh", &format!("{SETUP}{form}\n{DEVICE}"));
        assert_eq!(ran.code, 2, "{form}: {ran:?}");
    }
}

#[test]
fn exit_status_shows_that_plain_text_is_a_script() {
    for (form, code) in [
        ("exit 0", 2),
        ("exit", 0),
        ("true || exit 1", 0),
        ("if is_done; then\n  exit 0\nfi", 0),
        ("stop() {\n  exit 1\n}", 0),
    ] {
        let ran = lint_text("setup", &format!("{SETUP}{form}\n{DEVICE}"));
        assert_eq!(ran.code, code, "{form}: {ran:?}");
    }
}

#[test]
fn tie_breaker_of_diskless_sbd_is_reported() {
    let script = "pcs cluster setup shop ash elm\npcs stonith sbd enable\npcs property set stonith-watchdog-timeout=10\n";
    let device = "pcs quorum device add model net host=oak algorithm=ffsplit\n";
    for (script, is_reported) in [
        (script.to_owned(), true),
        (format!("{script}{device}"), false),
        (script.replace("elm", "elm fir yew"), false),
    ] {
        let ran = lint_text("setup.sh", &script);
        assert_eq!(
            ran.stdout.contains("quorum-depends-on-one-node"),
            is_reported,
            "{ran:?}"
        );
    }
}

#[test]
fn ordinary_exit_needs_no_note() {
    for form in [
        "true || exit 1\n@",
        "true ||\n  exit 1\n@",
        "pcs cluster start && exit 0\n@",
        "if is_done; then exit 0; fi\n@",
        "if is_done; then exit 0; fi\nif is_new; then echo new; else exit 1; fi\n@",
        "if is_done; then exit 0; elif is_new; then echo new; else exit 1; fi\n@",
        "if is_done; then if is_ok; then exit 0; else exit 1; fi; fi\n@",
        "if is_done; then is_ok && exit 0 || exit 1; fi\n@",
        "stop() { if is_ok; then exit 0; else exit 1; fi; }\nis_done && stop\n@",
        "stop() { is_ok && exit 0 || exit 1; }\nis_done && stop\n@",
        "stop() { exit 0; }\n@",
        "(exit 0)\n@",
        "(exec true)\n@",
        "exec 200>lock\nexec 3<&0 4>&-\nexec 3< <(ls)\nexec 3<<<a\n@",
        "exec >log 2>&1\nexec {lock}>lock\nexec > >(tee log)\n@",
        "is_root || exec sudo \"$0\"\n@",
        "stop() { exit 0; }\nis_done && stop\n(stop)\n@",
        "stop() { is_new && return; exit 0; }\nstop\n@",
        "is_done && { echo done; exit 0; }\n@",
        "case $1 in -h) exit 0;; esac\n@",
        "@exit 0\npcs status\n",
        "last() {\n@}\ntrap last EXIT\nexit 0\n",
        "ssh a <<END\nexit\nEND\n@",
        "ssh a\nsudo -i\nexit\nexit\n@",
        "crm configure\nexit\n@",
        "$ exit\n$ @",
        "{% if is_done %}\nexit 0\n{% endif %}\n@",
    ] {
        let ran = lint_text("setup.sh", &format!("{SETUP}{}", form.replace('@', DEVICE)));
        assert_eq!(ran.code, 0, "{form}: {ran:?}");
    }
}

#[test]
fn script_beyond_a_limit_never_passes() {
    let off = "pcs property set stonith-enabled=false\n";
    let on = "pcs property set stonith-enabled=true\n";
    let (open, close) = ("{\n".repeat(16), "}\n".repeat(16));
    let callers: Vec<_> = (0..8)
        .map(|inner| format!("f{}() {{ f{inner}; }}\n", inner + 1))
        .collect();
    let define = |address| {
        format!("crm configure primitive v IPaddr2 params ip={address} op monitor interval=10\n")
    };
    let alternatives = [define("192.0.2.1"), define("192.0.2.2")]
        .concat()
        .repeat(51);
    for (text, expected) in [
        (
            format!("{on}out=$(echo {}\npcs status\n{off})\n", "a".repeat(2000)),
            "fencing-disabled",
        ),
        (
            format!("{off}{open}for n in a; do\nt && break\n{on}done\n{close}"),
            "16 levels",
        ),
        (
            format!("f0() {{\n{off}}}\n{}f0\n{on}f8\n", callers.concat()),
            "8 levels",
        ),
        (
            [define("192.0.2.300"), alternatives].concat(),
            "100 alternatives",
        ),
        (
            format!("{off}{{# {}\n{on}#}}\n", "a".repeat(4000)),
            "fencing-disabled",
        ),
        (
            format!(
                "{on}pcs {}property set stonith-enabled=false --force\n",
                "--force ".repeat(32)
            ),
            "fencing-disabled",
        ),
    ] {
        let ran = lint_text("setup.sh", &text);
        assert!(ran.code == 1 && ran.stdout.contains(expected), "{ran:?}");
    }
}

#[test]
fn notes_unfinished_search_for_second_cluster() {
    let sandbox = Sandbox::new(&[("cib.xml", healthy().as_bytes())]);
    for number in 0..10_000 {
        sandbox.write(&format!("many/{number}"), "");
    }
    sandbox.write("second/cib.xml", unfenced());
    let ran = sandbox.run(&["fencing", "."]);
    ran.assert_stderr_has("more than 10000 files");
}
