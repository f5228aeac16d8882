//! The setup from the article that started this project: two containers that fence each other through libvirt.
//!
//! `as-printed.xml` is the result of the article's commands as printed: the URIs lack their host, and the monitors and
//! bans are never created. `as-meant.xml` is what the author intended. Both have flaws, and each one that is visible in
//! a CIB must be found at the right span. Ignoring quorum is not a flaw, because openais has no other option for two
//! nodes.

use std::path::{Path, PathBuf};

use cib_lint::{Config, Linter, Report};
use cib_model::SourceFile;
use cib_tests::lint::ReportOnly as _;
use cib_tests::skip::require;
use cib_tests::tools::{self, Tool};

/// The related files that accompany the CIB.
const RELATED_FILES: [&str; 4] = [
    "corosync.conf",
    "libvirtd.conf",
    "mon-conteneur.xml",
    "mon-conteneur-2.xml",
];

fn fixtures(folder: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("fixtures")
        .join(folder)
}

fn lint(folder: &str, names: &[&str]) -> (Vec<SourceFile>, Report) {
    let read = |name: &&str| {
        let text = std::fs::read_to_string(fixtures(folder).join(name)).unwrap_or_default();
        SourceFile::new(*name, text)
    };
    let sources: Vec<_> = names.iter().map(read).collect();
    let report = Linter::new(Config::default()).report_only(&sources);
    (sources, report)
}

/// Lints one file of the article, and returns the severity, rule and marked text of each finding.
fn findings_in(name: &str) -> Vec<String> {
    let (_, lines) = findings_by_file("article", &[name]).remove(0);
    lines
}

/// Lints several files together, and returns each file's name with its findings.
fn findings_by_file(folder: &str, names: &[&str]) -> Vec<(String, Vec<String>)> {
    let (sources, report) = lint(folder, names);
    let files = sources.iter().zip(&report.files);
    let in_file = |(source, file): (&SourceFile, &cib_lint::FileReport)| {
        let line = |finding: &cib_lint::ReportedFinding| {
            let place = source.slice(finding.primary.span);
            format!("{} {} {place}", finding.severity, finding.rule.id)
        };
        (file.name.clone(), file.findings().map(line).collect())
    };
    files.map(in_file).collect()
}

#[test]
fn finds_all_flaws_in_article_as_printed() {
    assert_eq!(
        findings_in("as-printed.xml"),
        [
            "error node-without-fencing mon-conteneur",
            "error node-without-fencing mon-conteneur-2",
            "warning fence-device-without-ban p_fence_mon_conteneur",
            "warning fence-device-without-monitor p_fence_mon_conteneur",
            "warning fence-race p_fence_mon_conteneur",
            "error hypervisor-uri-without-host lxc+tcp",
            "warning hypervisor-uri-unencrypted tcp",
            "warning fence-device-without-ban p_fence_mon_conteneur-2",
            "warning fence-device-without-monitor p_fence_mon_conteneur-2",
            "error hypervisor-uri-without-host lxc+tcp",
            "warning hypervisor-uri-unencrypted tcp",
        ]
    );
}

#[test]
fn finds_all_flaws_in_article_as_intended() {
    assert_eq!(
        findings_in("as-meant.xml"),
        [
            "warning fence-race p_fence_mon_conteneur",
            "warning hypervisor-uri-unencrypted tcp",
            "info fence-shared-hypervisor 192.168.122.1",
            "warning hypervisor-uri-unencrypted tcp",
        ]
    );
}

/// Lints the article's files together: the CIB, the settings of the nodes and the host, and both domains.
#[test]
fn finds_all_flaws_in_related_files() {
    let mut files = vec!["as-meant.xml"];
    files.extend(RELATED_FILES);
    let found = findings_by_file("article", &files);
    let alone = findings_by_file("article", &["as-meant.xml"]);
    assert_eq!(found[0], alone[0], "what the CIB shows does not change");

    let expected: [(&str, Vec<String>); 4] = [
        (
            "corosync.conf",
            vec![
                "info quorum-provider-missing totem".to_owned(),
                "info corosync-unencrypted off".to_owned(),
            ],
        ),
        (
            "libvirtd.conf",
            vec![
                "info libvirtd-listen-ignored 1".to_owned(),
                "error libvirtd-tcp-without-authentication none".to_owned(),
            ],
        ),
        ("mon-conteneur.xml", Vec::new()),
        ("mon-conteneur-2.xml", Vec::new()),
    ];
    for (found, (name, lines)) in found[1..].iter().zip(expected) {
        assert_eq!(*found, (name.to_owned(), lines));
    }
}

/// The finding about the open port points at the fence devices that use it.
#[test]
fn finding_points_into_other_files() {
    let mut files = vec!["as-meant.xml"];
    files.extend(RELATED_FILES);
    let (sources, report) = lint("article", &files);
    let finding = report
        .findings()
        .find(|finding| finding.rule.id == "libvirtd-tcp-without-authentication");
    let elsewhere = finding
        .iter()
        .flat_map(|finding| &finding.related)
        .filter(|place| place.elsewhere.as_deref() == Some("as-meant.xml"));
    let words: Vec<_> = elsewhere
        .map(|place| sources[0].slice(place.span))
        .collect();
    assert_eq!(words, ["tcp"]);
}

/// Lints the containers with a modern setup. Only info findings remain, and the real tools accept each file.
#[test]
fn repaired_files_have_only_info_findings() {
    let mut files = vec!["cib.xml"];
    files.extend(RELATED_FILES);
    let (_, report) = lint("article-repaired", &files);
    let left: Vec<_> = report
        .findings()
        .map(|finding| format!("{} {}", finding.severity, finding.rule.id))
        .collect();
    assert_eq!(
        left,
        ["info fence-shared-hypervisor", "info corosync-single-link"]
    );
}

#[test]
#[ignore = "offline: needs libvirtd, Pacemaker's schemas, virsh and xmllint"]
fn real_tools_accept_repaired_files() {
    let needs = [Tool::Xmllint, Tool::Schemas, Tool::Libvirtd, Tool::Virsh];
    if !require("the repaired files with the real tools", &needs) {
        return;
    }
    let text = |name| std::fs::read_to_string(fixtures("article-repaired").join(name)).unwrap();
    let ran = tools::relax_ng(text("cib.xml"), "pacemaker-3.9").unwrap();
    assert_eq!(ran.code, 0, "{}", ran.stderr);
    let ran = tools::libvirtd(&text("libvirtd.conf")).unwrap();
    // The socket group does not exist on this machine. That libvirtd looks it up shows that it parsed the file.
    let is_read = !ran.stderr.contains("Can't load config file");
    assert!(is_read, "{}", ran.stderr);
    for name in ["mon-conteneur.xml", "mon-conteneur-2.xml"] {
        let ran = tools::define_domain(&text(name)).unwrap();
        assert_eq!(ran.code, 0, "{}", ran.stderr);
    }
}

/// Checks the README's claim about its example.
#[test]
#[ignore = "offline: needs crm_verify"]
fn crm_verify_accepts_readme_example() {
    if !require(
        "the example of the README with crm_verify",
        &[Tool::CrmVerify],
    ) {
        return;
    }
    let examples = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/examples");
    for name in ["cib.xml", "typo.xml", "wrong-target.xml"] {
        let ran = tools::crm_verify_file(&examples.join(name)).unwrap();
        assert_eq!(ran.code, 0, "{name}: {}", ran.stderr);
    }
}

/// In the commands as printed, two lines lack their continuation, and two bans have an extra word.
#[test]
fn finds_all_flaws_in_article_commands() {
    assert_eq!(
        findings_in("commands.txt"),
        [
            "warning fence-race p_fence_mon_conteneur",
            "error hypervisor-uri-without-host lxc+tcp",
            "warning hypervisor-uri-unencrypted tcp",
            "error line-unreadable op monitor interval=\"60\"",
            "error hypervisor-uri-without-host lxc+tcp",
            "warning hypervisor-uri-unencrypted tcp",
            "error line-unreadable op monitor interval=\"60\"",
            "error line-unreadable mon-conteneur-2",
            "error line-unreadable mon-conteneur",
            "warning no-quorum-ignored ignore",
        ]
    );
}
