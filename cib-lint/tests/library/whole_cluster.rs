//! A doubt about the input does not switch off the checks of fencing.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use cib_lint::fencing::FencingReport;
use cib_lint::{Cause, Config, Linter, Project, Severity, SourceFile};
use cib_model::diff::changes_between;
use cib_model::input::Translation;
use cib_model::{Cluster, parse};
use cib_tests::text::Assertions as _;

use crate::evidence::assert_assumes;

const SETUP: &str = "pcs cluster setup shop web1 web2 web3 --start\n";
const VIP: &str =
    "pcs resource create vip ocf:heartbeat:IPaddr2 ip=192.0.2.9 op monitor interval=10s\n";
const FENCE_TWO: &str =
    "pcs stonith create fence-kvm fence_xvm 'pcmk_host_map=web1:vm1;web2:vm2'\n";
const FENCE_ALL: &str =
    "pcs stonith create fence-kvm fence_xvm 'pcmk_host_map=web1:vm1;web2:vm2;web3:vm3'\n";
const DISABLE: &str = "pcs property set stonith-enabled=false\n";
const ENABLE: &str = "pcs property set stonith-enabled=true\n";

pub(crate) fn script(commands: &[&str]) -> SourceFile {
    SourceFile::new("setup.sh", format!("#!/bin/sh\n{}", commands.concat()))
}

/// Returns a guide with a heading and a code block for each section.
pub(crate) fn guide(sections: &[(&str, &[&str])]) -> SourceFile {
    let section = |(heading, commands): &(&str, &[&str])| {
        format!("{heading}\n\n```\n{}```\n\n", commands.concat())
    };
    SourceFile::new(
        "guide.md",
        sections.iter().map(section).collect::<Vec<_>>().concat(),
    )
}

/// Returns the rules with a warning or error, sorted.
pub(crate) fn problems(source: &SourceFile) -> Vec<&'static str> {
    let report = Linter::new(Config::default())
        .review(std::slice::from_ref(source))
        .report;
    let findings = report
        .findings()
        .filter(|it| it.severity >= Severity::Warning);
    let mut rules: Vec<_> = findings.map(|finding| finding.rule.id).collect();
    rules.sort_unstable();
    rules.dedup();
    rules
}

fn help(source: &SourceFile, rule: &str) -> String {
    let report = Linter::new(Config::default())
        .review(std::slice::from_ref(source))
        .report;
    let finding = report.findings().find(|finding| finding.rule.id == rule);
    finding.unwrap().help.clone().unwrap()
}

fn fencing_report(source: &SourceFile) -> FencingReport {
    let mut reports = Project::load_each(
        std::slice::from_ref(source),
        &Config::standard(),
        FencingReport::of_project,
    );
    reports.remove(0).unwrap()
}

fn is_one_configuration(source: &SourceFile) -> bool {
    Project::load(std::slice::from_ref(source), &Config::default(), |_| ()).is_ok()
}

/// Returns the output of pcs 0.12 for two nodes with these sections.
fn pcs_config(sections: &str) -> String {
    format!(
        "Cluster Name: shop\nCorosync Nodes:\n web1 web2\nPacemaker Nodes:\n web1 web2\n\n{sections}\n\
         Cluster Properties: cib-bootstrap-options\n  dc-version=2.1.8-3.el9-3980678f0\n"
    )
}

const DUMMY: &str = "Resources:\n  Resource: app (class=systemd type=app)\n    Operations:\n      monitor: m\n        interval=60s timeout=100s\n";

#[test]
fn new_pcs_output_is_checked_with_stated_assumption() {
    let source = SourceFile::new("pcs.txt", pcs_config(DUMMY));
    assert_eq!(problems(&source), ["no-fence-device"]);
    let review = Linter::new(Config::default()).review(&[source]);
    let causes: Vec<_> = review.not_checked.iter().map(|entry| entry.cause).collect();
    assert_eq!(causes, [Cause::Assumed]);
}

#[test]
fn order_of_plugs_is_assumed_only_on_unknown_system() {
    for (build, plug, is_assumed) in [
        ("2.1.7", "vm1", true),
        ("2.1.7", "n1", false),
        ("2.1.7-5.el9_4-0f7f88312", "vm1", false),
        // This one has a finding instead.
        ("2.1.7-5.el8_10-0f7f88312", "vm1", false),
    ] {
        let text = format!(
            "node 1: n1\nproperty cib-bootstrap-options: dc-version={build}\n\
             primitive f stonith:fence_virsh params ip=192.0.2.1 username=root identity_file=/root/key pcmk_host_list=n1 plug={plug}\n"
        );
        let review = Linter::new(Config::default()).review(&[SourceFile::new("cib.crm", text)]);
        let mut entries = review.not_checked.iter();
        let is_stated =
            entries.any(|entry| entry.cause == Cause::Assumed && entry.message.contains("GLib"));
        assert_eq!(is_stated, is_assumed, "{build} {plug}");
    }
}

#[test]
fn option_set_of_agent_leaves_fencing_unchecked() {
    let text =
        pcs_config(DUMMY).replace("cib-bootstrap-options\n  dc-version", "SAPHanaSR\n  site");
    let source = SourceFile::new("pcs.txt", text);
    assert_eq!(problems(&source), [""; 0]);
    let review = Linter::new(Config::default()).review(&[source]);
    assert!(
        review
            .not_checked
            .iter()
            .any(|entry| entry.cause == Cause::Nodes)
    );
}

#[test]
fn second_block_keeps_whole_output() {
    let whole = pcs_config(DUMMY);
    let excerpt =
        "Resource: other (class=stonith type=fence_xvm)\n  Attributes: pcmk_host_list=db1\n";
    let source = guide(&[("# Cluster", &[&whole]), ("# Another one", &[excerpt])]);
    assert!(problems(&source).contains(&"no-fence-device"));
    assert!(is_one_configuration(&source));
}

fn changes(xml: &str, text: &str) -> usize {
    let xml = SourceFile::new("cib.xml", xml);
    let text = Translation::of(&SourceFile::new("pcs.txt", text)).unwrap();
    let (old, new) = (parse(&xml).unwrap(), text.parse().unwrap());
    changes_between(&Cluster::new(&old, None), &Cluster::new(&new, None)).len()
}

#[test]
fn compares_only_what_pcs_prints() {
    let xml = r#"<configuration><crm_config>
        <cluster_property_set id="cib-bootstrap-options"/>
        <cluster_property_set id="more"><nvpair id="t" name="stonith-timeout" value="90s"/></cluster_property_set>
        </crm_config><nodes><node id="1" uname="web1"/><node id="2" uname="web2"/></nodes><resources>
        <clone id="c"><primitive id="b" class="systemd" type="b"/>
          <meta_attributes id="m1"><nvpair id="i" name="interleave" value="true"/></meta_attributes>
          <meta_attributes id="m2"><nvpair id="x" name="clone-max" value="1"/></meta_attributes>
        </clone><primitive id="a" class="systemd" type="a"/></resources><constraints>
        <rsc_order id="o"><resource_set id="s"><resource_ref id="c"/><resource_ref id="a"/></resource_set></rsc_order>
        </constraints><rsc_defaults>
        <meta_attributes id="d" score="2"><nvpair id="r" name="resource-stickiness" value="9"/></meta_attributes>
        </rsc_defaults></configuration>"#;
    let text = pcs_config(
        "Resources:\n  Resource: a (class=systemd type=a)\n  Clone: c\n    Meta Attributes: m1\n      interleave=true\n    \
         Resource: b (class=systemd type=b)\n\nOrder Set Constraints:\n  Set Constraint: o\n    Resource Set: s\n      \
         Resources: 'a', 'c'\n\nResources Defaults:\n  Meta Attrs: d score=2\n    resource-stickiness=9\n",
    );
    assert_eq!(changes(xml, &text), 0);
    assert_eq!(
        changes(xml, &text.replace("interleave=true", "notify=false")),
        1
    );
    assert_eq!(
        changes(xml, &text.replace("stickiness=9", "stickiness=8")),
        1
    );
}

#[test]
fn unknown_id_is_warning_and_keeps_nodes() {
    for typo in [
        "pcs stonith update fence-kmv pcmk_reboot_action=off\n",
        "pcs constraint location fence-kmv avoids web1\n",
    ] {
        let source = script(&[SETUP, FENCE_TWO, VIP, typo]);
        assert_eq!(
            problems(&source),
            ["command-id-unknown", "node-without-fencing"]
        );
        assert_eq!(
            help(&source, "command-id-unknown"),
            "did you mean `fence-kvm`?"
        );
    }
}

#[test]
fn id_that_may_exist_is_no_mistake() {
    let order = "pcs constraint order vip then db\n";
    for other in [
        "./databases.sh\n",
        "pcs resource create \"$NAME\" systemd:db\n",
        "crm configure primitive db systemd:db op monitor interval=60s timeout=100s\n",
    ] {
        let source = script(&[SETUP, FENCE_ALL, VIP, other, order]);
        assert!(
            !problems(&source).contains(&"command-id-unknown"),
            "{other}"
        );
    }
}

#[test]
fn unrelated_doubt_keeps_unfenced_node() {
    for other in [
        "pcs constraint location vip prefers \"$(hostname)\"\n",
        "pcs constraint location 'regexp%^vip' prefers web1=10\n",
        "if [ -n \"$1\" ]; then pcs resource create x systemd:a; else pcs resource create x systemd:b; fi\n",
        "echo see install.sh # includes everything\n",
    ] {
        let source = script(&[SETUP, FENCE_TWO, VIP, other]);
        assert!(
            problems(&source).contains(&"node-without-fencing"),
            "{other}"
        );
    }
}

#[test]
fn doubt_about_devices_is_no_pass_and_no_alarm() {
    for other in [
        "./more-fencing.sh\n",
        "cibadmin --create --xml-file more.xml\n",
    ] {
        let source = script(&[SETUP, FENCE_TWO, VIP, other]);
        assert!(
            !problems(&source).contains(&"node-without-fencing"),
            "{other}"
        );
        assert_eq!(fencing_report(&source).tally().undecided, 1, "{other}");
    }
}

#[test]
fn other_definition_of_device_withholds_all_clear() {
    let source = script(&[
        SETUP,
        VIP,
        "if [ -n \"$1\" ]; then\n",
        FENCE_ALL,
        "else\n",
        FENCE_TWO,
        "fi\n",
    ]);
    assert_eq!(fencing_report(&source).tally().fenced, 0);
}

/// Returns a script with a device for each of two nodes. Each device is banned from the node at its position in `bans`.
fn two_devices(nodes: [&str; 2], bans: [&str; 2], delay: &str) -> SourceFile {
    let [one, other] = nodes;
    script(&[&format!(
        "pcs stonith create f1 fence_xvm port=vm1 pcmk_host_argument=port pcmk_host_list=\"{one}\" {delay}\n\
         pcs stonith create f2 fence_xvm port=vm2 pcmk_host_argument=port pcmk_host_list=\"{other}\"\n\
         pcs constraint location f1 avoids \"{}\"\npcs constraint location f2 avoids \"{}\"\n",
        bans[0], bans[1]
    )])
}

#[test]
fn named_nodes_show_crossed_bans_and_race() {
    const DELAY: &str = "pcmk_delay_base=10s";
    for [one, other] in [["web1", "web2"], ["$A", "$B"], ["<first>", "<second>"]] {
        let crossed = two_devices([one, other], [other, one], DELAY);
        assert_eq!(
            problems(&crossed),
            ["fence-device-prefers-target", "node-without-fencing"],
            "{one}"
        );
        assert_assumes(
            "fence-race",
            &two_devices([one, other], [one, other], ""),
            "no third node",
        );
        assert_eq!(
            problems(&two_devices([one, other], [one, other], DELAY)),
            [""; 0],
            "{one}"
        );
    }
    assert_assumes(
        "fence-race",
        &two_devices(["${A}", "${B}"], ["$A", "$B"], ""),
        "no third node",
    );
    // `$A` can be either node.
    let mixed = two_devices(["web1", "web2"], ["$A", "$B"], "");
    assert_eq!(problems(&mixed), [""; 0]);
}

#[test]
fn named_nodes_never_give_complete_all_clear() {
    let source = two_devices(["web1", "web2"], ["web1", "web2"], "pcmk_delay_base=10s");
    assert_eq!(
        fencing_report(&source).summary(),
        "2 of 2 named nodes can be fenced, other nodes unknown"
    );
}

#[test]
fn script_for_one_node_has_no_alarm() {
    let device = "pcs stonith create \"f-$N\" fence_xvm port=\"$N\" pcmk_host_list=\"$N\"\n";
    let source = script(&[device, "pcs constraint location \"f-$N\" avoids \"$N\"\n"]);
    assert_eq!(problems(&source), [""; 0]);
    let source = script(&[device, "pcs constraint location \"f-$N\" prefers \"$N\"\n"]);
    assert_eq!(problems(&source), ["fence-device-prefers-target"]);
}

#[test]
fn example_cancels_no_mistake() {
    let steps: (&str, &[&str]) = ("# Set-up", &[SETUP, DISABLE, VIP]);
    let commented = [format!("#{FENCE_ALL}"), format!("#{ENABLE}")].concat();
    for example in [
        ("## Optional: fencing", &[FENCE_ALL, ENABLE][..]),
        ("## Appendix\n\n### Fencing", &[FENCE_ALL, ENABLE]),
        (
            "Fencing (optional)\n------------------",
            &[FENCE_ALL, ENABLE],
        ),
        ("## Fencing", &[&commented]),
    ] {
        let source = guide(&[steps, example]);
        assert_eq!(problems(&source), ["fencing-disabled"], "{}", example.0);
        assert_eq!(fencing_report(&source).tally().fenced, 0);
        assert!(is_one_configuration(&source));
    }
    let later_step = guide(&[
        steps,
        ("## Optional: a backup", &["pcs config backup\n"]),
        ("## Fencing", &[FENCE_ALL, ENABLE]),
    ]);
    assert_eq!(problems(&later_step), [""; 0]);
}

#[test]
fn mistake_in_example_is_reported() {
    let example = "pcs resource create db ocf:heartbeat:IPaddr2 ip=192.0.2.300\n";
    let source = guide(&[
        ("# Set-up", &[SETUP, FENCE_ALL, VIP]),
        ("## Optional", &[example]),
    ]);
    assert_eq!(problems(&source).len(), 1);
}

#[test]
fn names_missing_push() {
    let on_copy = [FENCE_ALL, ENABLE]
        .concat()
        .replace("pcs ", "pcs -f new.xml ");
    let steps = [SETUP, DISABLE, VIP, "pcs cluster cib new.xml\n", &on_copy].concat();
    let source = script(&[&steps, "crm_verify -x new.xml\nrm new.xml\n"]);
    assert_eq!(problems(&source), ["cib-never-pushed", "fencing-disabled"]);
    help(&source, "cib-never-pushed").assert_has("pcs cluster cib-push new.xml --config");
    help(&source, "fencing-disabled").assert_lacks("stonith-enabled=true");
    assert!(is_one_configuration(&source));
    let pushed = script(&[&steps, "pcs cluster cib-push new.xml --config\n"]);
    assert_eq!(problems(&pushed), [""; 0]);
    for unknown_push in [
        "apply new.xml\n",
        "cibadmin --replace --xml-pipe <new.xml\n",
    ] {
        let source = script(&[&steps, unknown_push]);
        assert!(
            !problems(&source).contains(&"cib-never-pushed"),
            "{unknown_push}"
        );
    }
    assert_eq!(problems(&script(&[&on_copy])), [""; 0]);
}

#[test]
fn suggests_no_push_that_undoes_changes() {
    let on_copy = VIP.replace("pcs ", "pcs -f new.xml ");
    let source = script(&[SETUP, "pcs cluster cib new.xml\n", FENCE_ALL, &on_copy]);
    help(&source, "cib-never-pushed").assert_starts("save the copy after");
}

#[test]
fn exported_file_is_a_copy() {
    let export = "export CIB_file=/root/draft.xml\n";
    let source = script(&[DISABLE, export, ENABLE]);
    assert_eq!(problems(&source), ["cib-never-pushed", "fencing-disabled"]);
    assert_eq!(
        problems(&script(&[DISABLE, export, "unset CIB_file\n", ENABLE])),
        [""; 0]
    );
}

#[test]
fn conditional_device_gets_no_command_that_enables_fencing() {
    let source = script(&[
        SETUP,
        DISABLE,
        VIP,
        "if [ -n \"$1\" ]; then\n",
        FENCE_ALL,
        "fi\n",
    ]);
    help(&source, "fencing-disabled").assert_lacks("stonith-enabled=true");
}

#[test]
fn unquoted_semicolon_is_one_error() {
    let source = script(&[SETUP, &FENCE_ALL.replace('\'', ""), VIP]);
    assert_eq!(problems(&source), ["line-unreadable"]);
    assert_eq!(
        help(&source, "line-unreadable"),
        "quote the value: `pcmk_host_map=\"web1:vm1;web2:vm2;web3:vm3\"`"
    );
    let two_commands = "pcs stonith create f fence_xvm pcmk_host_list=web1;pcs status\n";
    assert_eq!(problems(&script(&[two_commands])), [""; 0]);
}

#[test]
fn suggests_unfenced_node_that_differs_in_one_letter() {
    let help_for = |nodes: &str, targets: &str| {
        let setup = format!("pcs cluster setup shop {nodes}\n");
        let device = format!("pcs stonith create f fence_xvm pcmk_host_list={targets}\n");
        help(&script(&[&setup, &device, VIP]), "fence-target-unknown")
    };
    help_for("qa-db1 qa-db2", "qs-db1,qa-db2").assert_has("did you mean `qa-db1`");
    help_for("db-a db-b", "db-a,db-c").assert_lacks("did you mean");
}

#[test]
fn semicolon_needs_no_quotes_without_shell() {
    let task = FENCE_ALL.replace('\'', "");
    let playbook = format!("- hosts: all\n  tasks:\n    - command: {task}");
    assert_eq!(problems(&SourceFile::new("site.yml", playbook)), [""; 0]);
}

#[test]
fn stale_push_undoes_later_changes() {
    let on_copy = VIP.replace("pcs ", "pcs -f new.xml ");
    let with = |save: &str, push: &str| {
        let push = format!("pcs cluster cib-push new.xml {push}\n");
        script(&[SETUP, save, FENCE_ALL, &on_copy, &push])
    };
    let save = "pcs cluster cib new.xml\n";
    for (save, push) in [
        (save, "--config"),
        (save, "scope=resources"),
        ("sudo pcs cluster cib > ./new.xml\n", "--config"),
    ] {
        let expected = ["cib-push-stale", "no-fence-device"];
        assert_eq!(problems(&with(save, push)), expected, "{save}{push}");
    }
    assert_eq!(problems(&with(save, "")), ["cib-push-stale"]);
    assert_eq!(fencing_report(&with(save, "")).tally().fenced, 0);
    assert_eq!(problems(&with(save, "diff-against=old.xml")), [""; 0]);

    let push = "pcs cluster cib-push new.xml --config\n";
    for refresh in [save, "cibadmin --query >new.xml\n"] {
        let source = script(&[SETUP, save, FENCE_ALL, refresh, &on_copy, push]);
        assert_eq!(problems(&source), [""; 0], "{refresh}");
    }
    let device = FENCE_ALL.replace("pcs ", "pcs -f new.xml ");
    let twice = script(&[SETUP, save, &device, push, &on_copy, push]);
    assert_eq!(problems(&twice), [""; 0]);
}

#[test]
fn variable_with_plain_uri_is_checked() {
    let with = |uri: &str| {
        let device = "crm configure primitive f stonith:external/libvirt params hostlist=web1 \
                      hypervisor_uri=$URI op monitor interval=60\n";
        script(&[&format!("URI={uri}\n"), device])
    };
    assert_eq!(problems(&with("qemu:///system")), ["hypervisor-uri-local"]);
    assert_eq!(problems(&with("qemu+ssh://root@kvm1/system")), [""; 0]);
    let report = Linter::new(Config::default())
        .review(&[with("qemu+ssh://root:Quagga7@kvm1/sytem")])
        .report;
    format!("{report:?}").assert_lacks("Quagga7");
}

#[test]
fn variable_with_program_is_no_call() {
    let commands = [SETUP, FENCE_TWO, VIP].concat().replace("pcs ", "$PCS ");
    let source = script(&["PCS=\"sudo pcs\"\n", &commands]);
    assert_eq!(problems(&source), ["node-without-fencing"]);
    assert!(is_one_configuration(&source));
}

#[test]
fn unknown_targets_keep_nodes_of_setup() {
    let function = "add() {\n  pcs stonith create \"f-$1\" fence_xvm pcmk_host_list=\"$1\"\n  \
                    pcs constraint location \"f-$1\" avoids \"$1\"\n}\nadd web1\n";
    let source = script(&[SETUP, function, VIP]);
    assert_eq!(problems(&source), [""; 0]);
    let report = fencing_report(&source);
    assert_eq!((report.nodes.len(), report.tally().fenced), (3, 0));
}
