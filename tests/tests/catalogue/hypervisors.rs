//! The lint, `fencing` and the drill agree on what the failure of a hypervisor does.

use std::fmt::Write as _;

use cib_lint::drill::{DrillReport, EventKind, NotFenced};
use cib_lint::fencing::FencingReport;
use cib_lint::{Config, Linter, Project, Severity};
use cib_model::SourceFile;
use cib_tests::lint::ReportOnly as _;

/// Returns a cluster in which the node `nI` runs on the hypervisor `kvm{hosts[I]}`, optionally with SBD as
/// the second level.
fn cluster(hosts: &[usize], has_sbd: bool, options: &str) -> SourceFile {
    let (mut nodes, mut devices, mut topology) = (String::new(), String::new(), String::new());
    for (at, host) in hosts.iter().enumerate() {
        write!(nodes, r#"<node id="{at}" uname="n{at}"/>"#).unwrap();
        write!(
            devices,
            r#"<primitive id="f{at}" class="stonith" type="external/libvirt"><instance_attributes id="p{at}">
<nvpair id="l{at}" name="hostlist" value="n{at}"/><nvpair id="u{at}" name="hypervisor_uri" value="qemu+ssh://kvm{host}/system"/>
</instance_attributes></primitive>"#
        )
        .unwrap();
        if has_sbd {
            write!(
                topology,
                r#"<fencing-level id="a{at}" target="n{at}" index="1" devices="f{at}"/>"#
            )
            .unwrap();
            write!(
                topology,
                r#"<fencing-level id="b{at}" target="n{at}" index="2" devices="sbd"/>"#
            )
            .unwrap();
        }
    }
    if has_sbd {
        devices += r#"<primitive id="sbd" class="stonith" type="external/sbd"/>"#;
    }
    let text = format!(
        r#"<configuration><crm_config><cluster_property_set id="o">{options}</cluster_property_set></crm_config><nodes>{nodes}</nodes>
<resources>{devices}<primitive id="db" class="systemd" type="db"/></resources><constraints/><fencing-topology>{topology}</fencing-topology></configuration>"#
    );
    SourceFile::new("cib.xml", text)
}

fn severity(sources: &[SourceFile]) -> Option<Severity> {
    let report = Linter::new(Config::default()).report_only(sources);
    let finding = report
        .findings()
        .find(|it| it.rule.id == "fence-shared-hypervisor");
    finding.map(|it| it.severity)
}

fn with_project<T>(source: &SourceFile, read: impl FnOnce(&Project<'_>) -> T) -> T {
    Project::load(std::slice::from_ref(source), &Config::default(), read).unwrap()
}

/// Returns whether `fencing` shows a weak point for the first node, and why the drill does not fence it with `kvm1`.
fn reports(source: &SourceFile) -> (bool, Vec<Option<NotFenced>>) {
    let fencing = with_project(source, FencingReport::of_project).unwrap();
    let mut kinds = fencing.nodes[0].weaknesses.iter().map(|it| it.kind);
    let is_weak = kinds.any(|kind| ["only-own-hypervisor", "shared-endpoint"].contains(&kind));
    let drill = with_project(source, DrillReport::of_project).unwrap();
    let mut events = drill.events.iter();
    let event = events.find(|it| it.event == EventKind::HypervisorFails);
    (
        is_weak,
        event.iter().map(|it| it.guests[0].not_fenced).collect(),
    )
}

#[test]
fn commands_agree_on_each_layout() {
    let blocked = &[Some(NotFenced::Impossible)][..];
    for (hosts, expected, reaction) in [
        (&[1, 2][..], Severity::Warning, blocked),
        (&[1, 2, 3], Severity::Warning, blocked),
        (&[1, 1, 2], Severity::Warning, &[Some(NotFenced::NoQuorum)]),
        (&[1, 1, 2, 2], Severity::Info, blocked),
        (&[1, 1, 1], Severity::Info, &[]),
    ] {
        let source = cluster(hosts, false, "");
        assert_eq!(reports(&source), (true, reaction.to_vec()), "{hosts:?}");
        assert_eq!(severity(&[source]), Some(expected), "{hosts:?}");
    }
}

#[test]
fn second_level_or_watchdog_removes_weakness() {
    let watchdog = r#"<nvpair id="w" name="have-watchdog" value="true"/><nvpair id="t" name="stonith-watchdog-timeout" value="10s"/>"#;
    for source in [
        cluster(&[1, 2, 3], true, ""),
        cluster(&[1, 2, 3], false, watchdog),
    ] {
        assert_eq!(reports(&source), (false, vec![None]));
        assert_eq!(severity(&[source]), None);
    }
}

#[test]
fn corosync_decides_severity_of_even_split() {
    for (hosts, quorum, expected) in [
        (&[1, 1, 2, 2][..], "", Severity::Info),
        (&[1, 1, 2, 2], "auto_tie_breaker: 1", Severity::Warning),
        (&[1, 2], "", Severity::Info),
        (&[1, 2], "two_node: 1", Severity::Warning),
    ] {
        let text = format!(
            "totem {{\nversion: 2\n}}\nquorum {{\nprovider: corosync_votequorum\n{quorum}\n}}\n"
        );
        let sources = [
            cluster(hosts, false, ""),
            SourceFile::new("corosync.conf", text),
        ];
        assert_eq!(severity(&sources), Some(expected), "{quorum}");
    }
}

#[test]
fn drill_finds_hypervisor_by_name() {
    let source = cluster(&[1, 2], false, "");
    let asked = |query| with_project(&source, |project| DrillReport::asked(project, query, None));
    for (query, count) in [
        ("hypervisor kvm2 fails", 1),
        ("KVM2 dies", 1),
        ("hypervisor kvm2 or kvm1 fails", 2),
    ] {
        let report = asked(query).unwrap().unwrap();
        assert_eq!(report.events.len(), count, "{query}");
        assert_eq!(report.events[count - 1].guests[0].node, "n1", "{query}");
    }
    assert!(asked("hypervisor n1 fails").is_err());
    assert!(asked("hypervisor kvm3 fails").is_err());
    assert!(asked("hypervisor kvm2 returns").is_err());
}

#[test]
fn service_on_lost_node_without_quorum_is_gap() {
    let text = cluster(&[1, 1, 2], false, "").text().replace(
        "<constraints/>",
        r#"<constraints><rsc_location id="c" rsc="db" node="n0" score="100"/></constraints>"#,
    );
    let source = SourceFile::new("cib.xml", text);
    let asked = |query| with_project(&source, |project| DrillReport::asked(project, query, None));
    for (query, expected) in [("kvm1 fails", &["db"][..]), ("kvm2 fails", &[])] {
        let report = asked(query).unwrap().unwrap();
        assert_eq!(report.gaps().collect::<Vec<_>>(), expected, "{query}");
    }
}

#[test]
fn stopped_device_for_former_host_does_not_count() {
    let old = r#"<resources><primitive id="old" class="stonith" type="external/libvirt">
<instance_attributes id="old-p"><nvpair id="old-l" name="hostlist" value="n0"/>
<nvpair id="old-u" name="hypervisor_uri" value="qemu+ssh://kvm9/system"/></instance_attributes>
<meta_attributes id="old-m"><nvpair id="old-r" name="target-role" value="Stopped"/></meta_attributes></primitive>"#;
    let text = cluster(&[1, 2], false, "")
        .text()
        .replace("<resources>", old);
    assert_eq!(
        severity(&[SourceFile::new("cib.xml", text)]),
        Some(Severity::Warning)
    );
}

#[test]
fn device_that_may_not_work_still_needs_hypervisor() {
    let text = cluster(&[1, 2], false, "")
        .text()
        .replace("ssh://", "ssh://fence@")
        .replace("/system", "/session");
    let (_, reaction) = reports(&SourceFile::new("cib.xml", text));
    assert_eq!(reaction, [Some(NotFenced::Impossible)]);
}
