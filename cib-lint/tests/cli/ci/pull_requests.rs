//! Reviews changes in a git repository, with the first job of the manual.

use cib_model::SourceFile;
use cib_model::input::Translation;
use cib_tests::text::Assertions as _;
use saphyr::{LoadableYamlNode as _, Yaml};

use super::{PAGE, Runner, action_script, component_job};

/// A cluster with old findings: `a` lacks a second level, `job` a monitor, `data` two parameters, and two timeouts of
/// `db` are short.
const CLUSTER: &str = r#"node 1: a
node 2: b
node 3: c
primitive fence-a stonith:fence_virsh params ip=kvm1 username=root identity_file=/etc/key pcmk_host_map="a:a" op monitor interval=61s
primitive fence-b stonith:fence_virsh params ip=kvm2 username=root identity_file=/etc/key pcmk_host_map="b:b" op monitor interval=62s
primitive fence-c stonith:fence_virsh params ip=kvm3 username=root identity_file=/etc/key pcmk_host_map="c:c" op monitor interval=63s
primitive pdu stonith:fence_apc params ip=pdu username=f password_script=/etc/pdu pcmk_host_map="b:2;c:3" op monitor interval=64s
primitive vip IPaddr2 params ip=192.0.2.10 op monitor interval=10s
primitive job systemd:job
primitive data Filesystem params device=/dev/vg/data op monitor interval=20s
primitive db mysql op start timeout=5s op stop timeout=6s op monitor interval=21s timeout=30s
location ban-a fence-a -inf: a
location ban-b fence-b -inf: b
location ban-c fence-c -inf: c
fencing_topology b: fence-b pdu c: fence-c pdu
property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync cluster-name=demo
"#;

/// `tokn` is an old finding.
const COROSYNC: &str = "totem {\n version: 2\n cluster_name: demo\n tokn: 3000\n}
nodelist {
 node {\n name: a\n nodeid: 1\n ring0_addr: 192.0.2.1\n }
 node {\n name: b\n nodeid: 2\n ring0_addr: 192.0.2.2\n }
 node {\n name: c\n nodeid: 3\n ring0_addr: 192.0.2.3\n }
}
quorum {\n provider: corosync_votequorum\n}\n";

type Edits = &'static [(&'static str, &'static str)];

#[derive(Debug, Clone, Copy)]
enum Change {
    /// Replacements in [`CLUSTER`].
    Cib(Edits),
    /// A command that edits the files.
    Shell(&'static str),
}
use Change::{Cib, Shell};

const LEVEL_FOR_A: Edits = &[
    ("b:2;", "a:1;b:2;"),
    ("topology", "topology a: fence-a pdu"),
];
const NO_LEVEL_FOR_B: Edits = &[("b:2;", ""), ("b: fence-b pdu ", "")];

const HARMLESS: [Change; 15] = [
    Shell("sed -i 's/^ *//' cib.xml corosync.conf"),
    Shell(r"sed -i 's/$/\r/' cib.xml"),
    Shell(r#"sed -i "s/\"/'/g" cib.xml"#),
    Shell(r#"sed -i 's/<nvpair id="/&renamed-/g; s/_attributes id="/&renamed-/g' cib.xml"#),
    Shell(r#"sed -i 's/<op id="/&renamed-/g; s/<fencing-level id="/&renamed-/g' cib.xml"#),
    Shell(
        r#"sed -i 's/ epoch="7"/ epoch="9"/; s|<status/>|<status><node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member"/></status>|' cib.xml"#,
    ),
    Shell("sed -i '1i # A comment.' corosync.conf"),
    Shell("sed -i s/tokn/token/ corosync.conf"),
    Cib(&[
        ("node 1: a\n", ""),
        ("node 3: c\n", "node 3: c\nnode 1: a\n"),
    ]),
    Cib(&[(
        "op start timeout=5s op stop timeout=6s",
        "op stop timeout=6s op start timeout=5s",
    )]),
    Cib(LEVEL_FOR_A),
    Cib(&[("timeout=5s", "timeout=120s")]),
    Cib(&[("device=", "directory=/srv device=")]),
    Cib(&[("systemd:job", "systemd:job op monitor interval=60s")]),
    Cib(&[(
        "primitive job",
        "primitive web systemd:nginx op monitor interval=60s\nprimitive job",
    )]),
];

const HARMFUL: [Change; 15] = [
    Cib(NO_LEVEL_FOR_B),
    Cib(&[("b:2;", "a:1;"), ("b: fence-b pdu", "a: fence-a pdu")]),
    Cib(&[("cluster-name", "stonith-enabled=false cluster-name")]),
    Cib(&[("cluster-name", "no-quorum-policy=ignore cluster-name")]),
    Cib(&[("cluster-name", "startup-fencing=false cluster-name")]),
    Cib(&[("a:a", "a.example.com:a")]),
    Cib(&[("interval=61s", "interval=61s meta target-role=Stopped")]),
    Cib(&[("c:3", "c:2")]),
    Cib(&[(" op monitor interval=10s", "")]),
    Cib(&[
        (" op monitor interval=10s", ""),
        ("systemd:job", "systemd:job op monitor interval=60s"),
    ]),
    Cib(&[("timeout=30s", "timeout=2s")]),
    Cib(&[("device=/dev/vg/data", "directory=/srv")]),
    Cib(&[("node 3: c", "node 3: c\nnode 4: d")]),
    Shell("sed -i /provider/d corosync.conf"),
    Shell("sed -i 's/nodeid: 3/nodeid: 2/' corosync.conf"),
];

fn cib(edits: Edits) -> String {
    let mut text = CLUSTER.to_owned();
    for (from, to) in edits {
        text.assert_has(from);
        text = text.replacen(from, to, 1);
    }
    let translation = Translation::of(&SourceFile::new("cib.crm", text)).unwrap();
    format!(
        "<cib validate-with=\"pacemaker-3.9\" admin_epoch=\"0\" epoch=\"7\" num_updates=\"0\">\n{}\n<status/></cib>\n",
        translation.source().text()
    )
}

#[track_caller]
pub(crate) fn shell(runner: &Runner, script: &str) {
    let (succeeds, log) = runner.run(&["-e"], &format!("exec 2>&1; {script}"));
    assert!(succeeds, "{script}: {log}");
}

/// Creates a repository with a change on its own branch. Since that began, `main` has solved an old finding.
fn pull_request(change: Change) -> Runner {
    let runner = Runner::new(&cib(&[]));
    runner.0.write("corosync.conf", COROSYNC);
    shell(
        &runner,
        "git init -b main; git config user.name t; git config user.email t@example.org
        git add cib.xml corosync.conf; git commit -m old; git tag old
        sed -i /tokn/d corosync.conf; git commit -am other; git update-ref refs/remotes/origin/main main
        git checkout -b change old",
    );
    match change {
        Cib(edits) => runner.0.write("cib.xml", cib(edits)),
        Shell(command) => shell(&runner, command),
    }
    shell(&runner, "git commit -am change");
    runner
}

#[test]
#[ignore = "offline: needs git"]
fn action_fails_only_for_what_gets_worse() {
    let (job, _) = PAGE
        .split("```yaml\n")
        .nth(1)
        .unwrap()
        .split_once("```")
        .unwrap();
    let workflow = Yaml::load_from_str(&job.replace("${{ github.base_ref }}", "main"))
        .unwrap()
        .remove(0);
    let script = action_script(&workflow["jobs"]["cib-lint"]["steps"][1]["with"]);

    let mut wrong = Vec::new();
    for (changes, is_harmless) in [(HARMLESS, true), (HARMFUL, false)] {
        for change in changes {
            let (succeeds, log) = pull_request(change).run(&["-eo", "pipefail"], &script);
            let has_alarm = log.contains("::error file") || log.contains("::warning file");
            if succeeds != is_harmless || has_alarm == is_harmless {
                wrong.push(format!("{change:?}: {log}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "offline: needs git"]
fn shallow_clone_is_fetched_or_gets_that_advice() {
    let job = component_job("cib.xml corosync.conf", "origin/main");
    let lines = job["cib-lint"]["script"].as_sequence().unwrap().iter();
    let script = lines
        .map(|line| line.as_str().unwrap())
        .collect::<Vec<_>>()
        .join("\n");
    for (edits, passes) in [(LEVEL_FOR_A, true), (NO_LEVEL_FOR_B, false)] {
        let runner = pull_request(Cib(edits));
        shell(
            &runner,
            r#"ln -s "$BUILT" bin/cib-lint; for name in job user; do git clone --depth 1 "file://$PWD" $name; done"#,
        );
        assert_eq!(runner.run(&["-e"], &format!("cd job\n{script}")).0, passes);

        let lint = || runner.0.run(&["--baseline", "origin/main", "user/cib.xml"]);
        shell(
            &runner,
            &format!("cd user; {}", lint().stderr.split('`').nth(1).unwrap()),
        );
        assert_eq!(lint().code, i32::from(!passes));
    }
}

#[test]
#[ignore = "offline: needs git"]
fn revision_covers_folders_and_new_files() {
    let runner = pull_request(Cib(LEVEL_FOR_A));
    let lint = |revision, path| runner.0.run(&["--baseline", revision, path]);
    for path in [".", "./cib.xml"] {
        let ran = lint("old", path);
        assert_eq!(ran.code, 0, "{ran:?}");
        ran.assert_stderr_has("solves 1 finding");
    }
    lint("HEAD", "cib.xml").assert_stderr_has("is the checked-out commit");
    assert_eq!(lint("mian", "cib.xml").code, 2);

    runner.0.write("new/cib.xml", cib(&[]));
    assert_eq!(
        [lint("old", "new").code, lint("old", "new/cib.xml").code],
        [1, 1]
    );
    runner.0.write("old", "<resources/>");
    assert_eq!(lint("old", "cib.xml").code, 1);
}

#[test]
fn gates_name_the_node_that_loses_its_level() {
    let sandbox = Runner::new(&cib(NO_LEVEL_FOR_B)).0;
    sandbox.write("old.xml", cib(&[]));
    let report = sandbox.run(&["--format", "json", "old.xml"]).stdout;
    sandbox.write("old.json", &report);
    for baseline in ["old.xml", "old.json"] {
        let ran = sandbox.run(&["--baseline", baseline, "cib.xml"]);
        assert_eq!(ran.code, 1, "{ran:?}");
        ran.assert_stdout_has("(new for `b`)");
    }
    let diff = sandbox.run(&["diff", "old.xml", "cib.xml"]).stdout;
    diff.assert_has("if the hypervisor kvm2 fails, b can no longer be fenced");
    assert_eq!(
        sandbox
            .run(&["diff", "--fail-on", "regression", "cib.xml", "old.xml"])
            .code,
        0
    );

    // A report from before the list of objects matches as it did then.
    sandbox.write("old.json", report.replace("\"affected\"", "\"unknown\""));
    assert_eq!(sandbox.run(&["--baseline", "old.json", "cib.xml"]).code, 0);
}

#[test]
fn diff_compares_repeated_failures() {
    let sandbox = Runner::new(&cib(&[])).0;
    sandbox.write(
        "limited.xml",
        cib(&[("interval=10s", "interval=10s meta migration-threshold=3")]),
    );
    let diff = sandbox.run(&["diff", "limited.xml", "cib.xml"]).stdout;
    diff.assert_has("if vip keeps failing, it restarts in place forever");
    assert_eq!(sandbox.run(&["diff", "cib.xml", "limited.xml"]).code, 0);
}

#[test]
fn allow_accepts_one_node_device_or_host() {
    for subject in ["a", "fence-a", "kvm1"] {
        let lint = |edits| {
            let sandbox = Runner::new(&cib(edits)).0;
            sandbox.write("cib-lint.toml", format!("[[allow]]\nrule = 'fence-shared-hypervisor'\nsubject = '{subject}'\nreason = 'no outlet'\n"));
            sandbox.run(&["cib.xml"]).stdout
        };
        lint(&[]).assert_lacks("fence-shared-hypervisor");
        lint(NO_LEVEL_FOR_B).assert_has("(not accepted for `b`)");
    }
}

#[test]
#[ignore = "slow: many combinations"]
fn gates_tell_worse_from_better() {
    let with_addresses = |addresses: &[(&str, u8)]| {
        let primitives = addresses.iter().map(|(id, host)| {
            format!("primitive {id} IPaddr2 params ip=192.0.2.{host} op monitor interval=10s\n")
        });
        CLUSTER.to_owned() + &primitives.collect::<Vec<_>>().concat()
    };
    let without = |words: &[&str]| {
        let kept = CLUSTER
            .split_inclusive('\n')
            .filter(|line| !words.iter().any(|word| line.contains(word)));
        kept.collect::<String>()
    };
    for (better, worse) in [
        (
            CLUSTER.to_owned(),
            CLUSTER.replace("timeout=5s", "timeout=1s"),
        ),
        (
            CLUSTER.to_owned(),
            CLUSTER.replace("timeout=6s", "timeout=1s"),
        ),
        (
            with_addresses(&[("x", 21), ("z", 20), ("y", 20)]),
            with_addresses(&[("x", 20), ("y", 20), ("z", 20)]),
        ),
        (
            without(&["fence-b", "fence-c", "pdu"]),
            without(&["fence-", "pdu"]),
        ),
    ] {
        let sandbox = Runner::new("").0;
        sandbox.write("better.crm", &better);
        sandbox.write("worse.crm", &worse);
        for (old, new, code) in [
            ("better.crm", "worse.crm", 1),
            ("worse.crm", "better.crm", 0),
        ] {
            sandbox.write("old.json", sandbox.run(&["--format", "json", old]).stdout);
            for arguments in [
                &["--baseline", old, new][..],
                &["--baseline", "old.json", new],
                &["diff", "--fail-on", "regression", old, new],
            ] {
                let ran = sandbox.run(arguments);
                assert_eq!(ran.code, code, "{arguments:?}: {ran:?}\n{worse}");
            }
        }
    }
}
