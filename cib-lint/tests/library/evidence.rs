//! A warning needs evidence in the input. A finding that rests on an assumption is an info that names it.

use cib_lint::Severity::{self, Error, Info, Warning};
use cib_lint::{Config, Linter, SourceFile};
use cib_model::Cluster;
use cib_model::cluster::SplitOutcome;
use cib_model::input::Translation;
use cib_model::internal::fencing_members;

use crate::whole_cluster::{guide, problems, script};

const SETUP: &str = "pcs cluster setup shop ash elm\n";
const DEVICES: &str = "pcs stonith create one fence_xvm pcmk_host_list=ash
pcs stonith create other fence_xvm pcmk_host_list=elm
";
const VIP: &str = "pcs resource create vip IPaddr2 ip=192.0.2.50\n";
const IGNORE_QUORUM: &str = "pcs property set no-quorum-policy=ignore\n";
const DUMP: &str = "node 1: ash
node 2: elm
property cib-bootstrap-options: dc-version=2.1.5 maintenance-mode=true
";

fn steps(commands: &[&str]) -> SourceFile {
    guide(&[("# Steps", commands)])
}

fn findings(rule: &str, source: &SourceFile) -> Vec<(Severity, String)> {
    let report = Linter::new(Config::default())
        .review(std::slice::from_ref(source))
        .report;
    let found = report.findings().filter(|finding| finding.rule.id == rule);
    found
        .map(|finding| (finding.severity, finding.message.clone()))
        .collect()
}

#[track_caller]
fn assert_severities(rule: &str, source: &SourceFile, expected: &[Severity]) {
    let found: Vec<_> = findings(rule, source)
        .into_iter()
        .map(|(severity, _)| severity)
        .collect();
    assert_eq!(found, expected, "{}", source.text());
}

#[track_caller]
pub(crate) fn assert_assumes(rule: &str, source: &SourceFile, assumption: &str) {
    let found = findings(rule, source);
    assert!(
        matches!(&found[..], [(Info, message)] if message.contains(assumption)),
        "{found:?}: {}",
        source.text()
    );
}

#[test]
fn race_needs_evidence_of_two_nodes() {
    const TWO_NODE: &str = "cat >/etc/corosync/corosync.conf <<END
quorum {
  provider: corosync_votequorum
  two_node: 1
}
END
";

    let delayed = DEVICES.replace('\n', " pcmk_delay_base=5s\n");
    for (rule, devices) in [("fence-race", DEVICES), ("fence-delays-equal", &delayed)] {
        assert_assumes(rule, &script(&[devices]), "no third node or quorum device");
        for evidence in [SETUP, IGNORE_QUORUM, TWO_NODE] {
            assert_severities(rule, &script(&[evidence, devices]), &[Warning]);
            assert_severities(rule, &steps(&[evidence, devices]), &[Warning]);
        }
    }
}

#[test]
fn undefined_device_may_have_a_delay() {
    let levels = "pcs stonith create dump fence_kdump pcmk_host_list=ash,elm
pcs stonith level add 1 ash dump
pcs stonith level add 2 ash power
pcs stonith level add 1 elm dump
pcs stonith level add 2 elm power
";
    assert_assumes(
        "fence-race",
        &script(&[IGNORE_QUORUM, levels]),
        "`power`, which is not defined",
    );

    let translation = Translation::of(&script(&[levels])).unwrap();
    let parsed = translation.parse().unwrap();
    let cluster = Cluster::new(&parsed, None);
    let split = cluster.split(&fencing_members(&cluster).unwrap()[..1]);
    assert_eq!(split.unwrap().outcome, SplitOutcome::Undecided);

    let power = "pcs stonith create power fence_xvm pcmk_host_list=ash,elm\n";
    assert_severities(
        "fence-race",
        &script(&[IGNORE_QUORUM, power, levels]),
        &[Warning],
    );
}

#[test]
fn unknown_agent_may_declare_monitors() {
    let rule = "promoted-instance-unmonitored";
    let create = "pcs resource create db ocf:acme:db";
    assert_assumes(rule, &script(&[create, " promotable\n"]), "`ocf:acme:db`");
    assert_severities(
        rule,
        &script(&[create, " op monitor interval=60s promotable\n"]),
        &[Warning],
    );
}

#[test]
fn unmonitored_device_warns_only_in_whole_configuration() {
    let rule = "fence-device-without-monitor";
    let device = "primitive f stonith:fence_xvm params pcmk_host_list=ash\n";
    assert_assumes(rule, &SourceFile::new("part.crm", device), "no other file");
    assert_severities(
        rule,
        &SourceFile::new("all.crm", [DUMP, device].concat()),
        &[Warning],
    );
}

#[test]
fn fragments_keep_what_their_text_shows() {
    let crossed =
        "pcs constraint location one avoids elm\npcs constraint location other avoids ash\n";
    for (rule, mistake) in [
        ("node-without-fencing", crossed),
        (
            "fencing-disabled",
            "pcs property set stonith-enabled=false\n",
        ),
        ("no-quorum-ignored", IGNORE_QUORUM),
        (
            "line-unreadable",
            "pcs constraint colocation add one wth other\n",
        ),
        (
            "hypervisor-uri-without-host",
            "pcs stonith create f external/libvirt hostlist=ash hypervisor_uri=lxc+tcp://\n",
        ),
    ] {
        for source in [script(&[DEVICES, mistake]), steps(&[DEVICES, mistake])] {
            assert!(
                problems(&source).contains(&rule),
                "{rule}: {}",
                source.name()
            );
        }
    }
}

#[test]
fn states_and_stale_pushes_are_infos_in_guides() {
    let stale = format!("pcs cluster cib work\n{VIP}pcs cluster cib-push work --config\n");
    for (rule, commands) in [
        (
            "maintenance-mode-left-on",
            "pcs property set maintenance-mode=true\n",
        ),
        ("cib-push-stale", &stale),
    ] {
        assert_assumes(rule, &steps(&[commands]), "exactly these steps");
        assert_severities(rule, &script(&[commands]), &[Warning]);
    }

    assert_severities("maintenance-mode-left-on", &steps(&[DUMP]), &[Warning]);
}

#[test]
fn listing_makes_no_push_stale() {
    let session = "# pcs cluster cib work
# pcs -f work constraint location vip prefers ash=20
# pcs -f work constraint
Location Constraints:
  Resource: vip
    Enabled on: ash (score:20)
# pcs cluster cib-push work --config
";
    assert_severities("cib-push-stale", &steps(&[session]), &[]);
}

#[test]
fn remark_after_command_is_an_info_in_guides() {
    for remark in [
        " this adds the address\n",
        " (one node only)\n",
        " 创建资源\n",
    ] {
        let line = [VIP.trim_end(), remark];
        assert_assumes("command-not-checked", &steps(&line), "remark");
        assert_severities("line-unreadable", &steps(&line), &[]);
        assert_severities("line-unreadable", &script(&line), &[Error]);
    }
}

#[test]
fn placeholders_give_no_warning() {
    for source in [
        steps(&["crm configure property stop-all-resources=<yes|no>\n"]),
        steps(&["pcs property set no-quorum-policy=[stop|freeze]\n"]),
        steps(&["crm configure colocation <name> inf: <rsc> <rsc>\n"]),
        steps(&["pcs stonith level add 1 <node> <device>,<device>\n"]),
    ] {
        assert_eq!(problems(&source), [""; 0], "{}", source.text());
    }

    let same_variable = script(&["crm configure colocation both inf: $DB $DB\n"]);
    assert_severities("colocation-with-itself", &same_variable, &[Warning]);
}

#[test]
fn overridden_defaults_give_one_info() {
    let rule = "outer-setting-overridden";
    let members = "primitive a systemd:a meta is-managed=true\nprimitive b systemd:b meta maintenance=false\ngroup g a b\n";
    let within = |outer| {
        SourceFile::new(
            "a.crm",
            format!("{members}{outer} is-managed=false maintenance=true\n"),
        )
    };
    assert_severities(rule, &within("rsc_defaults"), &[Info]);
    assert_severities(rule, &within("clone c g meta"), &[Warning, Warning]);
}

#[test]
fn command_before_its_resource_fails() {
    let rule = "command-id-unknown";
    let location = "pcs constraint location vip prefers ash\n";
    for (command, create) in [
        (location, VIP),
        ("pcs resource update vip nic=eth0\n", VIP),
        ("pcs constraint order set web vip\n", VIP),
        (
            "crm configure location l vip 10: ash\n",
            "crm configure primitive vip IPaddr2 params ip=192.0.2.50\n",
        ),
    ] {
        assert_severities(rule, &script(&[command, create]), &[Error]);
        assert_severities(rule, &script(&[create, command]), &[]);
        assert_severities(rule, &steps(&[command, create]), &[]);
    }

    for commands in [
        &[location, "pcs resource delete vip\n", VIP][..],
        &[location, "if [ -n \"$1\" ]; then\n", VIP, "fi\n"],
        &[VIP, location, "pcs resource clone vip\n"],
        &["place() {\n", location, "}\n", VIP, "place\n"],
        &[
            location,
            "pcs resource create web systemd:web --group vip\n",
        ],
        &["crm configure <<END\nlocation l vip 10: ash\nprimitive vip Dummy\nEND\n"],
    ] {
        assert_severities(rule, &script(commands), &[]);
    }
}

#[test]
fn targets_are_compared_with_bans() {
    let rule = "fence-target-unknown";
    let banned_from = |one, other| {
        let bans = format!(
            "pcs constraint location one avoids {one}\npcs constraint location other avoids {other}\n"
        );
        script(&[DEVICES, &bans])
    };

    assert_severities(rule, &banned_from("web1", "web2"), &[Warning]);
    for (one, other) in [
        ("ash", "elm"),
        ("elm", "ash"),
        ("witness", "witness"),
        ("$A", "$B"),
    ] {
        assert_severities(rule, &banned_from(one, other), &[]);
    }
}

#[test]
fn drbd_refuses_only_what_pacemaker_passes_on() {
    for (unique, expected) in [("", &[][..]), ("globally-unique=true", &[Error])] {
        let text = format!(
            "primitive r0 ocf:linbit:drbd params drbd_resource=r0\nclone disk r0 meta promotable=true notify=true clone-max=2 clone-node-max=2 {unique}\n"
        );
        assert_severities(
            "agent-requirement-unmet",
            &SourceFile::new("cib.crm", text),
            expected,
        );
    }
}

#[test]
fn only_folders_within_home_are_writable() {
    for (path, count) in [("/home/alert.sh", 0), ("/home/anna/alert.sh", 1)] {
        let source = SourceFile::new("alert.sh", format!("pcs alert create id=a path={path}\n"));
        assert_eq!(
            findings("alert-path-writable", &source).len(),
            count,
            "{path}"
        );
    }
}

#[test]
fn flag_counts_in_both_spellings() {
    for name in ["missing_as_off", "missing-as-off"] {
        let source = SourceFile::new(
            "f.sh",
            format!("pcs stonith create f fence_virsh ip=192.0.2.1 {name}=1\n"),
        );
        assert_eq!(
            findings("missing-counts-as-off", &source).len(),
            1,
            "{name}"
        );
    }
}

#[test]
fn colocation_whose_sets_have_scores_is_not_called_ineffective() {
    for (first, second, severity, is_ineffective) in [
        ("INFINITY", "INFINITY", Info, false),
        ("INFINITY", "0", Warning, false),
        ("0", "0", Warning, true),
    ] {
        let text = format!(
            r#"<constraints><rsc_colocation id="pairs">
<resource_set id="s1" score="{first}"><resource_ref id="a"/><resource_ref id="b"/></resource_set>
<resource_set id="s2" score="{second}"><resource_ref id="c"/><resource_ref id="d"/></resource_set>
</rsc_colocation></constraints>"#
        );
        let report = Linter::new(Config::default())
            .review(&[SourceFile::new("cib.xml", text)])
            .report;
        let mut findings = report.findings();
        let finding = findings
            .find(|finding| {
                finding
                    .message
                    .starts_with("the colocation `pairs` has no score")
            })
            .unwrap();
        assert_eq!(finding.severity, severity);
        assert_eq!(finding.message.contains("no effect"), is_ineffective);
    }
}
