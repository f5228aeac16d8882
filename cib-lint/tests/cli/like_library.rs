//! The command and the library give the same JSON report for the same files.

use std::fs;
use std::path::Path;

use cib_lint::compare::{self, DiffReport};
use cib_lint::drill::{self, DrillGate, DrillReport};
use cib_lint::fencing::FencingCheck;
use cib_lint::{
    Baseline, Config, Gate, Linter, LoadError, Outcome, Project, Review, ReviewedChange, Safety,
    Settings, SourceFile, render,
};
use serde_json::Value;

use crate::support::sandbox::Sandbox;
use crate::support::small_cluster::{self, with_bmcs};

const WEB: &str = "primitive web systemd:nginx op monitor interval=60s timeout=100s\n";

/// The fix of the mistyped node would ban `web` from its last node.
const HARMFUL_FIX: &str = r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
<resources><primitive id="web" class="systemd" type="nginx"/></resources>
<constraints>
<rsc_location id="ban1" rsc="web" node="n1" score="-INFINITY"/>
<rsc_location id="ban2" rsc="web" node="n2.example.com" score="-INFINITY"/>
</constraints></configuration><status/></cib>
"#;

fn sources(sandbox: &Sandbox, names: &[&str]) -> Vec<SourceFile> {
    let read = |name: &&str| SourceFile::new(*name, sandbox.read(name));
    names.iter().map(read).collect()
}

fn linter(sandbox: &Sandbox) -> Linter {
    let path = sandbox.path("cib-lint.toml");
    if !path.exists() {
        return Linter::new(Config::standard());
    }
    Linter::new(Settings::read(path).unwrap().config().unwrap())
}

fn json_of(write: impl FnOnce(&mut Vec<u8>) -> std::io::Result<()>) -> Value {
    let mut out = Vec::new();
    write(&mut out).unwrap();
    serde_json::from_slice(&out).unwrap()
}

fn json_of_review(review: &Review) -> Value {
    json_of(|out| render::json_review(review, out))
}

fn json_of_command(sandbox: &Sandbox, args: &[&str]) -> Value {
    let run = sandbox.run(&[args, &["--format=json"]].concat());
    serde_json::from_str(&run.stdout).unwrap()
}

/// The library lists each crm file, and its findings, in the given order. The command leaves out some that have no findings.
fn without_file_order(mut report: Value) -> Value {
    let name = |value: &Value| value.as_str().unwrap().to_owned();
    let files = report["files"].as_array_mut().unwrap();
    files.retain(|file| file["findings"] != 0);
    files.sort_by_key(|file| name(&file["name"]));
    let findings = report["findings"].as_array_mut().unwrap();
    findings.sort_by_key(|finding| name(&finding["file"]));
    for cluster in report["clusters"].as_array_mut().unwrap() {
        cluster["files"].take();
    }
    report["summary"]["files"].take();
    report
}

/// Compares two reports key by key, so that a failure shows only the part that differs.
#[track_caller]
fn assert_same(library: &Value, command: &Value) {
    for key in command.as_object().unwrap().keys() {
        assert_eq!(library[key], command[key], "{key}");
    }
    assert_eq!(library, command);
}

fn rules_by_file(review: &Review) -> Vec<(&str, Vec<&str>)> {
    let files = review.report.files.iter();
    let rules = files.map(|file| {
        let serious = file.findings();
        let serious = serious.filter(|it| it.severity > cib_lint::Severity::Info);
        (&*file.name, serious.map(|it| it.rule.id).collect())
    });
    rules.collect()
}

/// Returns three nodes in the folders `old` and `new`. Only the old crm files can fence `n3`.
fn split_cluster() -> Sandbox {
    let sandbox = small_cluster::files("", 3, "");
    let fencing = with_bmcs(3, "");
    let without_third = fencing.split("primitive st3").next().unwrap();
    for (folder, fencing) in [("old", &*fencing), ("new", without_third)] {
        sandbox.write(&format!("{folder}/10-fencing.crm"), fencing);
        sandbox.write(&format!("{folder}/20-web.crm"), WEB);
        sandbox.write(
            &format!("{folder}/30-places.crm"),
            "location prefer web 100: n1\n",
        );
        let conf = sandbox.read("corosync.conf");
        sandbox.write(&format!("{folder}/corosync.conf"), conf);
    }
    sandbox.write("cib-lint.toml", "whole-cluster = true\n");
    sandbox
}

const OLD: [&str; 4] = [
    "old/10-fencing.crm",
    "old/20-web.crm",
    "old/30-places.crm",
    "old/corosync.conf",
];
const NEW: [&str; 4] = [
    "new/10-fencing.crm",
    "new/20-web.crm",
    "new/30-places.crm",
    "new/corosync.conf",
];

#[test]
#[ignore = "slow: many combinations"]
fn agrees_on_the_examples() {
    let examples = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/examples");
    let gallery = fs::read_dir(examples.join("gallery")).unwrap();
    let paths = fs::read_dir(&examples).unwrap().chain(gallery);
    let mut compared = 0;
    for path in paths.map(|entry| entry.unwrap().path()) {
        if !path
            .extension()
            .is_some_and(|it| it == "xml" || it == "crm")
        {
            continue;
        }
        let name = path.file_name().unwrap().to_str().unwrap();
        let sandbox = Sandbox::new(&[(name, &fs::read(&path).unwrap())]);
        let review = linter(&sandbox).review(&sources(&sandbox, &[name]));
        let expected = json_of_command(&sandbox, &[name]);
        assert_eq!(json_of_review(&review), expected, "{name}");
        compared += 1;
    }
    assert!(compared > 10);
}

#[test]
fn agrees_that_a_harmful_fix_is_manual() {
    let sandbox = Sandbox::new(&[("cib.xml", HARMFUL_FIX.as_bytes())]);
    sandbox.write("old.xml", HARMFUL_FIX.replace("n2.example.com", "n1"));
    let (linter, files) = (linter(&sandbox), sources(&sandbox, &["cib.xml"]));
    let safety = |review: &Review| {
        let mut findings = review.report.findings();
        let finding = findings.find(|it| it.rule.id == "location-node-unknown");
        finding.unwrap().fix.as_ref().unwrap().safety
    };

    let review = linter.review(&files);
    assert_eq!(safety(&review), Safety::Manual);
    let expected = json_of_command(&sandbox, &["cib.xml"]);
    assert_same(&json_of_review(&review), &expected);

    let old = sources(&sandbox, &["old.xml"]);
    let change = ReviewedChange::new(&old, &files, &linter).unwrap();
    assert_eq!(safety(&change.review), Safety::Manual);
    let expected = json_of_command(&sandbox, &["--baseline=old.xml", "cib.xml"]);
    assert_same(&json_of_review(&change.review), &expected);

    // If the constraints only prefer their nodes, the same fix is offered.
    let harmless = HARMFUL_FIX.replace("-INFINITY", "5");
    let review = linter.review(&[SourceFile::new("cib.xml", harmless)]);
    assert_eq!(safety(&review), Safety::Unsafe);
}

#[test]
fn joins_parts_however_they_are_named() {
    let sandbox = split_cluster();
    let mut files = sources(&sandbox, &NEW);
    let absolute = std::path::absolute(NEW[1]).unwrap();
    files[1] = SourceFile::new(absolute.to_str().unwrap(), WEB);
    files[2] = SourceFile::new(format!("./{}", NEW[2]), files[2].text());
    files.push(SourceFile::new("new/40-later.crm", "# Nothing yet.\n"));

    let review = linter(&sandbox).review(&files);
    let rules = rules_by_file(&review)
        .into_iter()
        .flat_map(|(_, rules)| rules);
    assert!(rules.eq(["node-without-fencing"]) && review.is_complete());
    assert_eq!(review.core_checks().len(), 4);
}

#[test]
fn allow_comment_ends_with_its_file() {
    let sandbox = split_cluster();
    let comment = "# cib-lint: allow(location-node-unknown) n11 comes later\n";
    let constraint = "location prefer web 100: n11\n";
    let rules = |in_web: &str, in_places: &str| {
        sandbox.write(NEW[1], format!("{WEB}{in_web}"));
        sandbox.write(NEW[2], format!("{in_places}{constraint}"));
        let review = linter(&sandbox).review(&sources(&sandbox, &NEW));
        let files = rules_by_file(&review).into_iter().skip(1);
        files
            .flat_map(|(_, rules)| rules)
            .map(str::to_owned)
            .collect::<Vec<_>>()
    };
    assert_eq!(
        rules(comment, ""),
        ["allow-without-effect", "location-node-unknown"]
    );
    assert!(rules("", comment).is_empty());
}

#[test]
fn agrees_on_split_crm_files() {
    let sandbox = split_cluster();
    sandbox.write("new/30-places.crm", "\n\nlocation prefer web 100: n11\n");
    let linter = linter(&sandbox);
    let expected = without_file_order(json_of_command(&sandbox, &["new"]));
    assert_eq!(expected["outcome"], "failed");

    let review = linter.review(&sources(&sandbox, &NEW));
    assert_same(&without_file_order(json_of_review(&review)), &expected);

    let shuffled = [NEW[2], NEW[3], NEW[1], NEW[0]];
    let review = linter.review(&sources(&sandbox, &shuffled));
    let expected = [
        (NEW[2], vec!["location-node-unknown"]),
        (NEW[3], vec![]),
        (NEW[1], vec![]),
        (NEW[0], vec!["node-without-fencing"]),
    ];
    assert_eq!(rules_by_file(&review), expected);
    assert_eq!(review.core_checks()[0].file, 3);
    assert!((0..4).all(|file| review.verdicts(file).len() == 3));
}

#[test]
fn renders_findings_in_their_own_crm_file() {
    let sandbox = split_cluster();
    sandbox.write(
        "new/30-places.crm",
        "\u{feff}\n\nlocation prefer web 100: n11\n",
    );
    let files = sources(&sandbox, &[NEW[3], NEW[2], NEW[1], NEW[0]]);
    let review = linter(&sandbox).review(&files);

    let diagnostics = render::diagnostics(&review.report, &files);
    assert_eq!(diagnostics.len(), review.report.findings().count());
    let mut pairs = review.report.findings().zip(&diagnostics);
    let (_, diagnostic) = pairs
        .find(|(finding, _)| finding.rule.id == "location-node-unknown")
        .unwrap();
    let label = diagnostic.labels().unwrap().next().unwrap();
    let code = diagnostic.source_code().unwrap();
    let excerpt = code.read_span(label.inner(), 0, 0).unwrap();
    assert_eq!(
        (excerpt.name(), excerpt.data()),
        (Some(NEW[2]), &b"n11"[..])
    );

    let results = |sarif: &Value| {
        let mut results = sarif["runs"][0]["results"].as_array().unwrap().clone();
        results.sort_by_key(|result| result["locations"].to_string());
        results
    };
    let sarif = json_of(|out| render::sarif_review(&review, &files, out));
    let expected = sandbox.run(&["--format=sarif", "new"]).stdout;
    assert!(expected.contains(NEW[2]));
    let expected = serde_json::from_str(&expected).unwrap();
    assert_eq!(results(&sarif), results(&expected));
}

#[test]
fn agrees_on_changes_to_split_crm_files() {
    let sandbox = split_cluster();
    let linter = linter(&sandbox);
    let check = |rule: &str| {
        let (old, new) = (sources(&sandbox, &OLD), sources(&sandbox, &NEW));
        let review = ReviewedChange::new(&old, &new, &linter).unwrap().review;
        assert!(review.report.findings().any(|it| it.rule.id == rule));
        assert!(review.report.files.iter().map(|file| &file.name).eq(NEW));
        let expected = json_of_command(&sandbox, &["--baseline=old", "new"]);
        assert_same(
            &without_file_order(json_of_review(&review)),
            &without_file_order(expected),
        );

        let diff = DiffReport::new(&old, &new, &linter).unwrap();
        let expected = json_of_command(&sandbox, &["diff", "old", "new"]);
        assert_eq!(json_of(|out| compare::json(&diff, out)), expected);
    };
    check("node-without-fencing");

    // Stopping `fs` takes down `web`, which another file defines.
    let fs = "primitive fs systemd:data op monitor interval=60s timeout=100s";
    let order = "order fs-first Mandatory: fs web";
    sandbox.write(NEW[0], sandbox.read(OLD[0]));
    sandbox.write(OLD[2], format!("{fs}\n{order}\n"));
    sandbox.write(NEW[2], format!("{fs} meta target-role=Stopped\n{order}\n"));
    check("change-causes-outage");
}

#[test]
fn joins_split_crm_files_in_other_calls() {
    let sandbox = split_cluster();
    let config = Settings::read(sandbox.path("cib-lint.toml")).unwrap();
    let (config, linter) = (config.config().unwrap(), linter(&sandbox));
    let new = sources(&sandbox, &NEW);

    let check = FencingCheck::new(&new, &config).unwrap();
    let expected = json_of_command(&sandbox, &["fencing", "new"]);
    assert_eq!(json_of(|out| check.write_json(out)), expected);

    let counts = Project::load_each(&new, &config, |it| Some(it.cluster.primitives().len()));
    assert_eq!(counts, [Some(3), None, None, None]);

    let mut review = linter.review(&new);
    Baseline::read(&new, &linter).unwrap().apply(&mut review);
    assert_eq!(review.report.worst(), None);

    sandbox.write(NEW[2], "location a web 1: n1\nlocation \"b\n");
    let error = Project::load(&sources(&sandbox, &NEW), &config, |_| ());
    let Err(LoadError::Unreadable(entries)) = error else {
        panic!("{error:?}");
    };
    let place = (&*entries[0].file, entries[0].position.unwrap().line);
    assert_eq!(place, (NEW[2], 2));
}

#[test]
fn joins_only_the_parts_of_one_folder() {
    let sandbox = split_cluster();
    let clusters = |linter: &Linter, names: &[&str]| {
        let review = linter.review(&sources(&sandbox, names));
        assert!(review.report.files.iter().map(|file| &file.name).eq(names));
        json_of_review(&review)["clusters"]
            .as_array()
            .unwrap()
            .len()
    };
    let whole = linter(&sandbox);
    assert_eq!(clusters(&whole, &NEW[..3]), 1);
    assert_eq!(clusters(&Linter::new(Config::standard()), &NEW[..3]), 3);
    assert_eq!(clusters(&whole, &[NEW[0], OLD[0], NEW[1], OLD[1]]), 2);

    // A file that is switched off must not supply the missing device.
    let third = with_bmcs(3, "");
    let disabled = "new/11-third.crm.disabled";
    sandbox.write(disabled, &third[third.find("primitive st3").unwrap()..]);
    let review = whole.review(&sources(&sandbox, &[NEW[0], NEW[1], disabled]));
    assert_eq!(review.outcome(Gate::default()), Outcome::Failed);
    assert_eq!(rules_by_file(&review)[0].1, ["node-without-fencing"]);
}

/// The files of libvirt leave the fencing of this cluster in doubt, which its CIB alone does not show.
#[test]
fn drill_of_a_project_uses_the_related_files() {
    let sandbox = Sandbox::new(&[]);
    let example = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/examples/cluster");
    let all = [
        "cib.xml",
        "node1.xml",
        "node2.xml",
        "virtproxyd.conf",
        "web3.xml",
    ];
    for name in all {
        sandbox.write(name, fs::read_to_string(example.join(name)).unwrap());
    }

    for (names, outcome) in [(&all[..], Outcome::Unknown), (&all[..1], Outcome::Passed)] {
        let files = sources(&sandbox, names);
        let report = Project::load(&files, &Config::standard(), DrillReport::of_project);
        let report = report.unwrap().unwrap();
        assert_eq!(report.outcome(DrillGate::default()), outcome);

        let of_command = json_of_command(&sandbox, &[&["drill"], names].concat());
        let of_library = json_of(|out| drill::json(&report, &[], out));
        for key in ["outcome", "events"] {
            assert_eq!(of_library[key], of_command[key], "{key}");
        }
    }
}
