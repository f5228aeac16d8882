//! Archives from support tools: which members are checked, and what is reported about the others.

mod bad;
mod forms;
mod layouts;
mod real;

use std::fs;

use layouts::{
    SECRET, cib, corosync, crm_report, ha_text, hb_report, in_folder, sample_archives,
    supportconfig, tar, with_cluster_name,
};

use cib_tests::text::Assertions as _;

use crate::input::encodings::{bzip2, gzip};
use crate::input::host_files;
use crate::support::sandbox::{RunOutput, Sandbox};

/// Returns the findings without their file names and positions.
fn findings(stdout: &str) -> Vec<&str> {
    let findings = stdout.lines().filter_map(|line| {
        let (_, finding) = line.split_once(": ")?;
        Some(finding)
    });
    findings.collect()
}

/// Lints the CIB and `corosync.conf` as plain files, for comparison with an archive.
fn lint_plain_files() -> RunOutput {
    let (cib, corosync) = (cib(5), corosync(3000));
    Sandbox::new(&[
        ("cib.xml", cib.as_bytes()),
        ("corosync.conf", corosync.as_bytes()),
    ])
    .run(&["cib.xml", "corosync.conf"])
}

fn unpack(sandbox: &Sandbox, files: &layouts::Files) {
    for (path, bytes) in files {
        let path = sandbox.path(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, bytes).unwrap();
    }
}

#[test]
fn every_archive_kind_matches_its_plain_files() {
    let alone = lint_plain_files();
    assert!(findings(&alone.stdout).len() > 5, "{}", alone.stdout);
    for (name, bytes) in sample_archives() {
        let sandbox = Sandbox::new(&[(name, &bytes)]);
        for result in [sandbox.run(&[name]), sandbox.feed(&["-"], &bytes)] {
            assert_eq!(
                findings(&result.stdout),
                findings(&alone.stdout),
                "{name}: {}",
                result.stderr
            );
            assert_eq!(result.code, 1);
            let messages = result.other_messages();
            let notes: Vec<_> = messages.lines().collect();
            assert_eq!(notes.len(), 1, "{name}: {notes:?}");
            assert!(notes[0].starts_with("cib-lint: checked `"), "{notes:?}");
        }
        assert_eq!(sandbox.names(), [name], "nothing is unpacked");
    }
}

#[test]
fn in_memory_archive_matches_file_on_disk() {
    for (name, bytes) in sample_archives() {
        crate::input::in_memory::assert_library_matches_command(&[(name, &bytes)]);
    }
}

#[test]
#[ignore = "slow: many combinations"]
fn member_names_omit_common_root_folder() {
    let archive = bzip2(&tar(&crm_report("pcmk-Thu-01-Jan-2026")));
    let sandbox = Sandbox::new(&[("report.tar.bz2", &archive)]);
    let result = sandbox.run(&["report.tar.bz2"]);
    let cib = "report.tar.bz2!node1/cib.xml.live";
    result.assert_stdout_has(&format!("{cib}:6:"));
    let corosync = "report.tar.bz2!node1/corosync.conf:";
    result.assert_stdout_has(corosync);
    let expected = format!("cib-lint: checked `{cib}`: the CIB of the running cluster\n");
    assert_eq!(result.other_messages(), expected);
    for format in [
        "json",
        "sarif",
        "github",
        "gitlab",
        "junit",
        "checkstyle",
        "markdown",
        "html",
        "fancy",
    ] {
        let result = sandbox.run(&["--format", format, "report.tar.bz2"]);
        let report = &result.stdout;
        assert!(report.contains(cib), "{format}: {report}");
        assert!(!result.stdout.contains(SECRET), "{format}");
        assert_eq!(result.code, 1, "{format}");
    }
}

#[test]
fn unpacked_archive_matches_packed_one() {
    for (files, cib) in [
        (crm_report("x"), "x/node1/cib.xml.live"),
        (hb_report("x"), "x/node1/cib.xml"),
        (supportconfig("x"), "x/ha.txt"),
        (
            layouts::sosreport("x"),
            "x/sos_commands/pacemaker/crm_report/node1/cib.xml.live",
        ),
    ] {
        let sandbox = Sandbox::new(&[]);
        unpack(&sandbox, &files);
        // Both the report folder and its parent folder work.
        for folder in ["x", "."] {
            let result = sandbox.run(&[folder]);
            assert_eq!(
                findings(&result.stdout),
                findings(&lint_plain_files().stdout),
                "{cib}: {}",
                result.stderr
            );
            assert!(result.stdout.contains(&format!("{cib}:6")) || cib.ends_with("txt"));
            result.assert_stderr_has(cib);
        }
    }
}

#[test]
fn skips_archive_next_to_a_configuration() {
    let sandbox = Sandbox::new(&[("cib.xml", crate::CLEAN.as_bytes())]);
    unpack(&sandbox, &crm_report("report"));
    let archive = tar(&crm_report("x"));
    fs::write(sandbox.path("x.tar"), archive).unwrap();
    let result = sandbox.run(&["."]);
    assert!(
        result.stdout.starts_with("./report/") && !result.stdout.contains("x.tar"),
        "{result:?}"
    );
    let result = sandbox.run(&["fencing", "."]);
    for words in [
        "`./x.tar` is an archive",
        "`./report` may have another cluster",
    ] {
        result.assert_stderr_has(words);
    }
    // The node folders alone are enough to recognize a cluster.
    let files = crm_report("moved").into_iter();
    let node_files = files.filter(|(path, _)| path.contains("/node"));
    unpack(&sandbox, &node_files.collect());
    let result = sandbox.run(&["moved"]);
    assert_eq!(
        findings(&result.stdout),
        findings(&lint_plain_files().stdout)
    );
}

#[test]
fn supportconfig_findings_have_correct_line_numbers() {
    let text = ha_text();
    let sandbox = Sandbox::new(&[("ha.txt", text.as_bytes())]);
    let result = sandbox.run(&["ha.txt"]);
    assert_eq!(
        findings(&result.stdout),
        findings(&lint_plain_files().stdout)
    );
    let disabled = result
        .stdout
        .lines()
        .find(|line| line.contains("[fencing-disabled]"));
    let mut position = disabled.unwrap().split(':').skip(1);
    let line: usize = position.next().unwrap().parse().unwrap();
    let text = text.lines().nth(line - 1).unwrap();
    text.assert_has("stonith-enabled");
    let result = sandbox.run(&["--format", "fancy", "--verbose", "ha.txt"]);
    // A finding that compares two files shows an excerpt of each.
    for line in ["value=\"false\"/>", "cluster_name: shop"] {
        result.assert_stdout_has(line);
    }
    result.assert_stdout_lacks(SECRET);
}

#[test]
fn archives_are_separate_clusters_in_argument_order() {
    let one = bzip2(&tar(&with_cluster_name("one", crm_report("x"))));
    let two = gzip(&tar(&vec![("y/ha.txt".to_owned(), ha_text().into_bytes())]));
    let (xml, conf) = (cib(5), corosync(3000));
    let sandbox = Sandbox::new(&[
        ("b.tar.bz2", &one),
        ("a.tgz", &two),
        ("cib.xml", xml.as_bytes()),
        ("corosync.conf", conf.as_bytes()),
    ]);
    let result = sandbox.run(&["b.tar.bz2", "cib.xml", "a.tgz", "corosync.conf"]);
    assert_eq!(result.code, 1);
    let alone = lint_plain_files().stdout;
    let alone = findings(&alone);
    // One of the clusters has a different name.
    let found = result
        .stdout
        .replace("is `one` in the CIB", "is `web` in the CIB");
    assert_eq!(findings(&found), alone.repeat(3), "{}", result.stderr);
    let names = result
        .stdout
        .lines()
        .map(|line| line.split(':').next().unwrap());
    let mut names: Vec<_> = names.collect();
    names.dedup();
    let expected = [
        "b.tar.bz2!node1/cib.xml.live",
        "b.tar.bz2!node1/corosync.conf",
        "cib.xml",
        "corosync.conf",
        "a.tgz!ha.txt",
    ];
    assert_eq!(names, expected);
    let result = sandbox.run(&["--format", "sarif", "b.tar.bz2", "a.tgz"]);
    let sarif: serde_json::Value = serde_json::from_str(&result.stdout).unwrap();
    let results = sarif["runs"][0]["results"].as_array().unwrap();
    let consequences = lint_plain_files().stdout.matches("(follows from ").count();
    assert_eq!(results.len(), (alone.len() - consequences) * 2);
}

#[test]
fn compares_archives_from_two_nodes() {
    let node_archive = |token| {
        let text = ha_text().replace("token: 3000", &format!("token: {token}"));
        gzip(&tar(&vec![("x/ha.txt".to_owned(), text.into_bytes())]))
    };
    let sandbox = Sandbox::new(&[
        ("a.tgz", &node_archive(3000)),
        ("b.tgz", &node_archive(5000)),
    ]);
    let result = sandbox.run(&["a.tgz", "b.tgz"]);
    let words =
        "`b.tgz!ha.txt` has the same configuration as `a.tgz!ha.txt`: checked as one cluster";
    result.assert_stderr_has(words);
    let differ = "warning[corosync-files-differ] the two corosync.conf files have different values of `totem.token`";
    let lines = result.stdout.lines().filter(|line| line.contains(differ));
    assert!(
        lines
            .map(|line| line.split(':').next().unwrap())
            .eq(["b.tgz!ha.txt"])
    );
    assert_eq!(result.stdout.matches("[fencing-disabled]").count(), 1);
}

#[test]
fn allow_used_by_one_cluster_is_not_reported() {
    let archive = gzip(&tar(&crm_report("x")));
    let allow = "[[allow]]\nrule = \"fencing-disabled\"\nsubject = \"*\"\nreason = \"a test\"\n";
    let sandbox = Sandbox::new(&[
        ("x.tgz", &archive),
        ("clean.xml", crate::CLEAN.as_bytes()),
        ("cib-lint.toml", allow.as_bytes()),
    ]);
    for args in [["x.tgz", "clean.xml"], ["clean.xml", "x.tgz"]] {
        let result = sandbox.run(&args);
        result.assert_stdout_lacks("fencing-disabled");
        result.assert_stdout_lacks("allow-");
        let result = sandbox.run(&["--format", "json", args[0], args[1]]);
        let report: serde_json::Value = serde_json::from_str(&result.stdout).unwrap();
        assert_eq!(report["allowed"][0]["file"], "x.tgz!node1/cib.xml.live");
    }
}

/// Lints an archive of two nodes with the given files for each.
fn lint_two_node_archive(nodes: [&[(&str, &str)]; 2]) -> RunOutput {
    let mut files = Vec::new();
    for (node, texts) in ["node1", "node2"].into_iter().zip(nodes) {
        let texts = texts.iter();
        let texts = texts.map(|(name, text)| ((*name).to_owned(), text.as_bytes().to_vec()));
        files.extend(in_folder(node, texts.collect()));
    }
    Sandbox::new(&[("x.tar", &tar(&in_folder("x", files)))]).run(&["x.tar"])
}

#[test]
fn reports_differences_between_nodes() {
    let (old, new) = (cib(3), cib(5));
    let (slow, fast) = (corosync(5000), corosync(3000));
    let live = ("RUNNING", "");
    let stopped = ("STOPPED", "");
    let result = lint_two_node_archive([
        &[live, ("cib.xml", &new), ("corosync.conf", &slow)],
        &[live, ("cib.xml", &new), ("corosync.conf", &fast)],
    ]);
    let differ = "x.tar!node2/corosync.conf:4:10: warning[corosync-files-differ]";
    result.assert_stdout_has(differ);
    for (nodes, chosen, words) in [
        (
            [[live, ("cib.xml", &*old)], [live, ("cib.xml", &*new)]],
            "node2",
            "`x.tar!node1/cib.xml` is older than the checked CIB (version 0.3, not 0.5): both nodes were running",
        ),
        (
            [[live, ("cib.xml", &*old)], [stopped, ("cib.xml", &*new)]],
            "node1",
            "`x.tar!node2/cib.xml` is newer than the checked CIB (version 0.5, not 0.3): when its node joins",
        ),
        (
            [[live, ("cib.xml", &*new)], [stopped, ("cib.xml", &*old)]],
            "node1",
            "`x.tar!node2/cib.xml` is older than the checked CIB (version 0.3, not 0.5): its node gets",
        ),
        (
            [[stopped, ("cib.xml", &*old)], [stopped, ("cib.xml", &*new)]],
            "node2",
            "`x.tar!node1/cib.xml` is older than the checked CIB (version 0.3, not 0.5): if only its node starts",
        ),
    ] {
        let result = lint_two_node_archive([&nodes[0], &nodes[1]]);
        let checked = format!("checked `x.tar!{chosen}/cib.xml`: ");
        result.assert_stderr_has(&checked);
        result.assert_stderr_has(words);
    }
}

#[test]
fn prefers_dc_when_cibs_are_equal() {
    let cib = cib(5);
    let result = lint_two_node_archive([
        &[("RUNNING", ""), ("cib.xml", &cib)],
        &[("RUNNING", ""), ("DC", ""), ("cib.xml", &cib)],
    ]);
    result.assert_stderr_has("checked `x.tar!node2/cib.xml`");
}

#[test]
fn falls_back_to_last_scheduler_input() {
    let input = bzip2(cib(5).as_bytes());
    let files = vec![("x/node1/pengine/pe-input-7.bz2".to_owned(), input)];
    let result = Sandbox::new(&[("x.tar", &tar(&files))]).run(&["x.tar"]);
    assert_eq!(result.code, 1, "{}", result.stderr);
    let words = "the last input of the scheduler, because there is no CIB";
    result.assert_stderr_has(words);
    result.assert_stdout_has("pe-input-7.bz2:6:");
}

#[test]
fn falls_back_to_crm_output_without_xml() {
    let text = "\x1b[31mERROR\x1b[0m: syntax in rsc_defaults\nnode 1: node1\n\
        primitive vip IPaddr2 \\\n\tparams ipp=192.0.2.1\n";
    let files = vec![("x/node1/cib.txt".to_owned(), text.as_bytes().to_vec())];
    let result = Sandbox::new(&[("x.tar", &tar(&files))]).run(&["x.tar"]);
    assert_eq!(result.code, 1, "{}", result.stderr);
    let words = "checked `x.tar!node1/cib.txt`: there is no CIB in XML";
    result.assert_stderr_has(words);
    let line = "x.tar!node1/cib.txt:4:";
    result.assert_stdout_has(line);
    let text = ha_text()
        .replace("<cib", "<was")
        .replace("node 1: node1", &text[30..]);
    let result = Sandbox::new(&[("ha.txt", text.as_bytes())]).run(&["ha.txt"]);
    assert!(
        result.stdout.contains("ipp"),
        "{} {}",
        result.stderr,
        result.stdout
    );
}

#[test]
fn nested_node_archives_form_one_cluster() {
    let node = |name: &str| {
        let root = format!("sosreport-{name}-2026-01-01-abcdefg");
        (
            format!("sos-collector-x/{root}.tar.gz"),
            gzip(&tar(&layouts::sosreport(&root))),
        )
    };
    let archive = tar(&vec![node("node1"), node("node2")]);
    let result = Sandbox::new(&[("collected.tar", &archive)]).run(&["collected.tar"]);
    assert_eq!(
        findings(&result.stdout),
        findings(&lint_plain_files().stdout),
        "{}",
        result.stderr
    );
    let name = "collected.tar!sosreport-node1-2026-01-01-abcdefg.tar.gz!sos_commands/";
    result.assert_stdout_has(name);
}

#[test]
fn other_commands_read_archives() {
    let archive = gzip(&tar(&crm_report("x")));
    let other = gzip(&tar(&with_cluster_name("other", crm_report("x"))));
    let sandbox = Sandbox::new(&[("x.tgz", &archive), ("other.tgz", &other)]);
    let result = sandbox.run(&["fencing", "x.tgz"]);
    assert_eq!(result.code, 1, "{}", result.stderr);
    result.assert_stdout_has("node2");
    let result = sandbox.run(&["fencing", "x.tgz", "other.tgz"]);
    result.assert_stderr_has("found 2 CIBs");
    let result = sandbox.run(&["--diff", "--unsafe-fixes", "x.tgz"]);
    result.assert_stdout_has("x.tgz!node1/cib.xml.live");
    let result = sandbox.run(&["--fix", "x.tgz"]);
    assert_eq!(result.code, 2);
    let words = "cannot fix x.tgz!node1/cib.xml.live: it is part of another file; save it";
    result.assert_stderr_has(words);
    assert_eq!(fs::read(sandbox.path("x.tgz")).unwrap(), archive);
    let result = sandbox.run(&["init", "x.tgz"]);
    assert_eq!(result.code, 0, "{}", result.stderr);
    sandbox.read("cib-lint.toml").assert_has("fencing-disabled");
}

#[test]
fn reads_host_files_of_each_node() {
    let delay = (
        "etc/sysconfig/sbd",
        "SBD_DEVICE=/dev/mapper/sbd\nSBD_DELAY_START=150\n",
    );
    let drop_in = (
        "etc/systemd/system/sbd.service.d/a.conf",
        "[Service]\nTimeoutSec=180\n",
    );
    let unrelated = ("usr/lib/systemd/system/cups.service", "[Service]\n");
    let cib = ("cib.xml", host_files::CIB);
    let result = lint_two_node_archive([
        &[
            cib,
            delay,
            drop_in,
            unrelated,
            ("usr/sbin/sbd", "\0\0"),
            ("icons.res", "\0\0"),
        ],
        &[cib, delay, ("etc/fstab", host_files::FSTAB)],
    ]);
    for expected in [
        "node2/etc/sysconfig/sbd:2:17: warning[timeout-chain-broken]",
        "node2/etc/fstab:2:20: warning",
    ] {
        result.assert_stdout_has(expected);
    }
    assert_eq!(result.code, 1, "{}", result.other_messages());
    result.other_messages().assert_lacks("not checked");
}

#[test]
fn reads_sbd_header_from_supportconfig() {
    let block = |command: &str, text: &str| format!("#==[ Command ]====#\n# {command}\n{text}\n");
    let text = block("/usr/sbin/cibadmin -Q", host_files::CIB)
        + &block("/usr/sbin/sbd -d /dev/mapper/sbd dump", host_files::DUMP);
    let result = Sandbox::new(&[("ha.txt", text.as_bytes())]).run(&["ha.txt"]);
    result.assert_stdout_has("error[timeout-chain-broken] `stonith-timeout` is 90s");
}
