//! Archives of support tools: which files of them are judged, and what is said of the others.

mod bad;
mod forms;
mod layouts;
mod real;

use std::fs;

use layouts::{
    SECRET, all, below, cib, corosync, crm_report, ha_text, hb_report, of_cluster, supportconfig,
    tar,
};

use crate::encodings::{bzip2, gzip};
use crate::place::{Place, Said};

/// What is found, without the names and lines.
fn findings(stdout: &str) -> Vec<&str> {
    let findings = stdout.lines().filter_map(|line| {
        let (_, finding) = line.split_once(": ")?;
        Some(finding)
    });
    findings.collect()
}

/// What is found in the two files themselves.
fn alone() -> Said {
    let (cib, corosync) = (cib(5), corosync(3000));
    Place::new(&[
        ("cib.xml", cib.as_bytes()),
        ("corosync.conf", corosync.as_bytes()),
    ])
    .run(&["cib.xml", "corosync.conf"])
}

fn unpack(place: &Place, files: &layouts::Files) {
    for (path, bytes) in files {
        let path = place.path(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, bytes).unwrap();
    }
}

#[test]
fn an_archive_of_each_kind_has_the_findings_of_its_files() {
    let alone = alone();
    assert!(findings(&alone.stdout).len() > 5, "{}", alone.stdout);
    for (name, bytes) in all() {
        let place = Place::new(&[(name, &bytes)]);
        for said in [place.run(&[name]), place.feed(&["-"], &bytes)] {
            assert_eq!(
                findings(&said.stdout),
                findings(&alone.stdout),
                "{name}: {}",
                said.stderr
            );
            assert_eq!(said.code, 1);
            let notes: Vec<_> = said.stderr.lines().collect();
            assert_eq!(notes.len(), 1, "{name}: {notes:?}");
            assert!(notes[0].starts_with("cib-lint: checked `"), "{notes:?}");
        }
        assert_eq!(place.names(), [name], "nothing is unpacked");
    }
}

#[test]
fn an_archive_in_memory_is_read_like_a_file() {
    for (name, bytes) in all() {
        crate::bytes::assert_same(&[(name, &bytes)]);
    }
}

#[test]
fn members_are_named_without_the_folder_that_all_are_in() {
    let archive = bzip2(&tar(&crm_report("pcmk-Thu-01-Jan-2026")));
    let place = Place::new(&[("report.tar.bz2", &archive)]);
    let said = place.run(&["report.tar.bz2"]);
    let cib = "report.tar.bz2!node1/cib.xml.live";
    assert!(
        said.stdout.contains(&format!("{cib}:6:")),
        "{}",
        said.stdout
    );
    let corosync = "report.tar.bz2!node1/corosync.conf:";
    assert!(said.stdout.contains(corosync), "{}", said.stdout);
    let expected = format!("cib-lint: checked `{cib}`: the CIB of the running cluster\n");
    assert_eq!(said.stderr, expected);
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
        let said = place.run(&["--format", format, "report.tar.bz2"]);
        // Markdown escapes what it has a meaning for.
        let report = said.stdout.replace("&#33;", "!");
        assert!(report.contains(cib), "{format}: {report}");
        assert!(!said.stdout.contains(SECRET), "{format}");
        assert_eq!(said.code, 1, "{format}");
    }
}

#[test]
fn an_unpacked_archive_is_read_like_a_packed_one() {
    for (files, cib) in [
        (crm_report("x"), "x/node1/cib.xml.live"),
        (hb_report("x"), "x/node1/cib.xml"),
        (supportconfig("x"), "x/ha.txt"),
        (
            layouts::sosreport("x"),
            "x/sos_commands/pacemaker/crm_report/node1/cib.xml.live",
        ),
    ] {
        let place = Place::new(&[]);
        unpack(&place, &files);
        // The folder itself, and the one that somebody has unpacked it in.
        for folder in ["x", "."] {
            let said = place.run(&[folder]);
            assert_eq!(
                findings(&said.stdout),
                findings(&alone().stdout),
                "{cib}: {}",
                said.stderr
            );
            assert!(said.stdout.contains(&format!("{cib}:6")) || cib.ends_with("txt"));
            assert!(said.stderr.contains(cib), "{}", said.stderr);
        }
    }
}

#[test]
fn an_archive_beside_a_configuration_is_not_read() {
    let place = Place::new(&[("cib.xml", crate::CLEAN.as_bytes())]);
    unpack(&place, &crm_report("report"));
    let archive = tar(&crm_report("x"));
    fs::write(place.path("x.tar"), archive).unwrap();
    let said = place.run(&["."]);
    assert_eq!((said.code, &*said.stdout), (0, ""));
    for words in [
        "`./x.tar` is an archive",
        "`./report` may have another cluster",
    ] {
        assert!(said.stderr.contains(words), "{}", said.stderr);
    }
    // The folders of the nodes alone are a cluster.
    let files = crm_report("moved").into_iter();
    let of_nodes = files.filter(|(path, _)| path.contains("/node"));
    unpack(&place, &of_nodes.collect());
    let said = place.run(&["moved"]);
    assert_eq!(findings(&said.stdout), findings(&alone().stdout));
}

#[test]
fn findings_in_the_text_of_supportconfig_are_at_its_lines() {
    let text = ha_text();
    let place = Place::new(&[("ha.txt", text.as_bytes())]);
    let said = place.run(&["ha.txt"]);
    assert_eq!(findings(&said.stdout), findings(&alone().stdout));
    let disabled = said
        .stdout
        .lines()
        .find(|line| line.contains("[fencing-disabled]"));
    let mut place_of = disabled.unwrap().split(':').skip(1);
    let line: usize = place_of.next().unwrap().parse().unwrap();
    let text = text.lines().nth(line - 1).unwrap();
    assert!(text.contains("stonith-enabled"), "{text}");
    let said = place.run(&["--format", "fancy", "ha.txt"]);
    // Also that of the other file in a finding that compares two.
    for line in ["value=\"false\"/>", "cluster_name: shop"] {
        assert!(said.stdout.contains(line), "{}", said.stdout);
    }
    assert!(!said.stdout.contains(SECRET), "{}", said.stdout);
}

#[test]
fn several_archives_are_several_clusters_in_the_order_of_the_arguments() {
    let one = bzip2(&tar(&of_cluster("one", crm_report("x"))));
    let two = gzip(&tar(&vec![("y/ha.txt".to_owned(), ha_text().into_bytes())]));
    let (xml, conf) = (cib(5), corosync(3000));
    let place = Place::new(&[
        ("b.tar.bz2", &one),
        ("a.tgz", &two),
        ("cib.xml", xml.as_bytes()),
        ("corosync.conf", conf.as_bytes()),
    ]);
    let said = place.run(&["b.tar.bz2", "cib.xml", "a.tgz", "corosync.conf"]);
    assert_eq!(said.code, 1);
    let alone = alone().stdout;
    let alone = findings(&alone);
    // The name of one of the clusters is another.
    let found = said
        .stdout
        .replace("is `one` in the CIB", "is `web` in the CIB");
    assert_eq!(findings(&found), alone.repeat(3), "{}", said.stderr);
    let names = said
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
    let said = place.run(&["--format", "sarif", "b.tar.bz2", "a.tgz"]);
    let sarif: serde_json::Value = serde_json::from_str(&said.stdout).unwrap();
    let results = sarif["runs"][0]["results"].as_array().unwrap();
    assert_eq!(results.len(), alone.len() * 2);
}

#[test]
fn archives_of_two_nodes_of_a_cluster_are_compared() {
    let of_node = |token| {
        let text = ha_text().replace("token: 3000", &format!("token: {token}"));
        gzip(&tar(&vec![("x/ha.txt".to_owned(), text.into_bytes())]))
    };
    let place = Place::new(&[("a.tgz", &of_node(3000)), ("b.tgz", &of_node(5000))]);
    let said = place.run(&["a.tgz", "b.tgz"]);
    let words =
        "`b.tgz!ha.txt` has the same configuration as `a.tgz!ha.txt`: checked as one cluster";
    assert!(said.stderr.contains(words), "{}", said.stderr);
    let differ = "warning[corosync-files-differ] the two corosync.conf files have different values of `totem.token`";
    let lines = said.stdout.lines().filter(|line| line.contains(differ));
    assert!(
        lines
            .map(|line| line.split(':').next().unwrap())
            .eq(["b.tgz!ha.txt"])
    );
    assert_eq!(said.stdout.matches("[fencing-disabled]").count(), 1);
}

#[test]
fn a_setting_that_one_of_several_clusters_needs_has_an_effect() {
    let archive = gzip(&tar(&crm_report("x")));
    let allow = "[[allow]]\nrule = \"fencing-disabled\"\nsubject = \"*\"\nreason = \"a test\"\n";
    let place = Place::new(&[
        ("x.tgz", &archive),
        ("clean.xml", crate::CLEAN.as_bytes()),
        ("cib-lint.toml", allow.as_bytes()),
    ]);
    for args in [["x.tgz", "clean.xml"], ["clean.xml", "x.tgz"]] {
        let said = place.run(&args);
        assert!(!said.stdout.contains("fencing-disabled"), "{}", said.stdout);
        assert!(!said.stdout.contains("allow-"), "{}", said.stdout);
        let said = place.run(&["--format", "json", args[0], args[1]]);
        let report: serde_json::Value = serde_json::from_str(&said.stdout).unwrap();
        assert_eq!(report["allowed"][0]["file"], "x.tgz!node1/cib.xml.live");
    }
}

/// An archive of two nodes, each with its files.
fn of_nodes(nodes: [&[(&str, &str)]; 2]) -> Said {
    let mut files = Vec::new();
    for (node, texts) in ["node1", "node2"].into_iter().zip(nodes) {
        let texts = texts.iter();
        let texts = texts.map(|(name, text)| ((*name).to_owned(), text.as_bytes().to_vec()));
        files.extend(below(node, texts.collect()));
    }
    Place::new(&[("x.tar", &tar(&below("x", files)))]).run(&["x.tar"])
}

#[test]
fn nodes_with_different_files_are_told() {
    let (old, new) = (cib(3), cib(5));
    let (slow, fast) = (corosync(5000), corosync(3000));
    let live = ("RUNNING", "");
    let stopped = ("STOPPED", "");
    let said = of_nodes([
        &[live, ("cib.xml", &new), ("corosync.conf", &slow)],
        &[live, ("cib.xml", &new), ("corosync.conf", &fast)],
    ]);
    let differ = "x.tar!node2/corosync.conf:4:10: warning[corosync-files-differ]";
    assert!(said.stdout.contains(differ), "{}", said.stdout);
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
        let said = of_nodes([&nodes[0], &nodes[1]]);
        let checked = format!("checked `x.tar!{chosen}/cib.xml`: ");
        assert!(said.stderr.contains(&checked), "{}", said.stderr);
        assert!(said.stderr.contains(words), "{}", said.stderr);
    }
}

#[test]
fn the_controller_decides_between_equals() {
    let cib = cib(5);
    let said = of_nodes([
        &[("RUNNING", ""), ("cib.xml", &cib)],
        &[("RUNNING", ""), ("DC", ""), ("cib.xml", &cib)],
    ]);
    assert!(
        said.stderr.contains("checked `x.tar!node2/cib.xml`"),
        "{}",
        said.stderr
    );
}

#[test]
fn the_last_input_of_the_scheduler_is_better_than_nothing() {
    let input = bzip2(cib(5).as_bytes());
    let files = vec![("x/node1/pengine/pe-input-7.bz2".to_owned(), input)];
    let said = Place::new(&[("x.tar", &tar(&files))]).run(&["x.tar"]);
    assert_eq!(said.code, 1, "{}", said.stderr);
    let words = "the last input of the scheduler, because there is no CIB";
    assert!(said.stderr.contains(words), "{}", said.stderr);
    assert!(said.stdout.contains("pe-input-7.bz2:6:"), "{}", said.stdout);
}

#[test]
fn the_output_of_crm_is_checked_if_there_is_no_xml() {
    let text = "\x1b[31mERROR\x1b[0m: syntax in rsc_defaults\nnode 1: node1\n\
        primitive vip IPaddr2 \\\n\tparams ipp=192.0.2.1\n";
    let files = vec![("x/node1/cib.txt".to_owned(), text.as_bytes().to_vec())];
    let said = Place::new(&[("x.tar", &tar(&files))]).run(&["x.tar"]);
    assert_eq!(said.code, 1, "{}", said.stderr);
    let words = "checked `x.tar!node1/cib.txt`: there is no CIB in XML";
    assert!(said.stderr.contains(words), "{}", said.stderr);
    let line = "x.tar!node1/cib.txt:4:";
    assert!(said.stdout.contains(line), "{}", said.stdout);
    let text = ha_text()
        .replace("<cib", "<was")
        .replace("node 1: node1", &text[30..]);
    let said = Place::new(&[("ha.txt", text.as_bytes())]).run(&["ha.txt"]);
    assert!(
        said.stdout.contains("ipp"),
        "{} {}",
        said.stderr,
        said.stdout
    );
}

#[test]
fn archives_of_all_nodes_in_one_are_one_cluster() {
    let node = |name: &str| {
        let root = format!("sosreport-{name}-2026-01-01-abcdefg");
        (
            format!("sos-collector-x/{root}.tar.gz"),
            gzip(&tar(&layouts::sosreport(&root))),
        )
    };
    let archive = tar(&vec![node("node1"), node("node2")]);
    let said = Place::new(&[("collected.tar", &archive)]).run(&["collected.tar"]);
    assert_eq!(
        findings(&said.stdout),
        findings(&alone().stdout),
        "{}",
        said.stderr
    );
    let name = "collected.tar!sosreport-node1-2026-01-01-abcdefg.tar.gz!sos_commands/";
    assert!(said.stdout.contains(name), "{}", said.stdout);
}

#[test]
fn other_commands_read_archives_too() {
    let archive = gzip(&tar(&crm_report("x")));
    let other = gzip(&tar(&of_cluster("other", crm_report("x"))));
    let place = Place::new(&[("x.tgz", &archive), ("other.tgz", &other)]);
    let said = place.run(&["fencing", "x.tgz"]);
    assert_eq!(said.code, 1, "{}", said.stderr);
    assert!(said.stdout.contains("node2"), "{}", said.stdout);
    let said = place.run(&["fencing", "x.tgz", "other.tgz"]);
    assert!(said.stderr.contains("found 2 CIBs"), "{}", said.stderr);
    let said = place.run(&["--diff", "--unsafe-fixes", "x.tgz"]);
    assert!(
        said.stdout.contains("x.tgz!node1/cib.xml.live"),
        "{}",
        said.stdout
    );
    let said = place.run(&["--fix", "x.tgz"]);
    assert_eq!(said.code, 2);
    let words = "cannot fix x.tgz!node1/cib.xml.live: it is part of another file; save it";
    assert!(said.stderr.contains(words), "{}", said.stderr);
    assert_eq!(fs::read(place.path("x.tgz")).unwrap(), archive);
    let said = place.run(&["init", "x.tgz"]);
    assert_eq!(said.code, 0, "{}", said.stderr);
    assert!(place.read("cib-lint.toml").contains("fencing-disabled"));
}
