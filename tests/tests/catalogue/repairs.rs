//! A mistake in a host list, a host map or a URI gets one diagnosis, and a command only if that is not a guess.

use cib_lint::{Config, Linter, Report, Safety, Severity};
use cib_model::SourceFile;
use cib_tests::lint::ReportOnly as _;
use cib_tests::text::Assertions as _;
use cib_tests::xml::PrimitiveXml;

const URI: &str = "qemu+ssh://root@192.0.2.1/system";

fn source(configuration: &str) -> SourceFile {
    let text = format!(
        "node 1: node1\nnode 2: node2\nnode 3: node3\n{configuration}\nproperty cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync\n"
    );
    SourceFile::new("cib.crm", text)
}

fn lint(configuration: &str) -> Report {
    Linter::new(Config::default()).report_only(&[source(configuration)])
}

fn libvirt(list: &str, uri: &str) -> String {
    format!(
        r#"primitive st stonith:external/libvirt params hostlist="{list}" hypervisor_uri="{uri}" op monitor interval=60s"#
    )
}

fn xvm(parameters: &str) -> String {
    format!("primitive st stonith:fence_xvm params {parameters} op monitor interval=60s")
}

/// Returns the rule of each warning and error that is not a consequence, followed by the last word of its command if it has one.
fn answers(configuration: &str) -> String {
    let review = Linter::new(Config::default()).review(&[source(configuration)]);
    let json = serde_json::to_value(&review).unwrap();
    let findings = review
        .report
        .findings()
        .zip(json["findings"].as_array().unwrap());
    let serious = findings
        .filter(|(it, json)| it.severity > Severity::Info && json["cause"].is_null())
        .map(|(it, _)| it);
    let answers = serious.map(
        |finding| match finding.help.as_ref().unwrap().split_once('\n') {
            Some((_, command)) => {
                let value = command
                    .rsplit(' ')
                    .next()
                    .unwrap()
                    .trim_matches(['`', '\'']);
                format!("{} {value}", finding.rule.id)
            }
            None => finding.rule.id.to_owned(),
        },
    );
    answers.collect::<Vec<_>>().join(" + ")
}

fn help(configuration: &str, rule: &str) -> String {
    let report = lint(configuration);
    let finding = report.findings().find(|it| it.rule.id == rule);
    finding.unwrap().help.clone().unwrap()
}

#[test]
fn hostlist_gets_one_repair_of_whole_value() {
    for (list, rule) in [
        ("node1:vm1;node2:vm2;node3:vm3", "hostlist-separator"),
        ("node1=vm1; node2 = vm2;Node3::vm3;", "hostlist-separator"),
        (
            "node1: vm1,node2 :vm2 node3::vm3",
            "hostlist-detached-domain",
        ),
        ("node1::vm1 node2::vm2 node3:vm3", "hostlist-extra-colon"),
        ("[node1:vm1, node2:vm2, node3:vm3]", "hostlist-separator"),
        ("Node1:vm1,NODE2:vm2,node3:vm3", "hostlist-upper-case"),
        (
            "'node1:vm1';'node2:vm2';node3:vm3",
            "fence-parameter-quoted",
        ),
        (
            "{'node1': 'vm1', 'node2': 'vm2', 'node3': 'vm3'}",
            "fence-parameter-quoted",
        ),
        ("“node1:vm1,node2:vm2,node3:vm3”", "fence-parameter-quoted"),
    ] {
        let expected = format!("{rule} node1:vm1,node2:vm2,node3:vm3");
        assert_eq!(answers(&libvirt(list, URI)), expected, "{list}");
    }
}

#[test]
fn ambiguous_hostlist_gets_no_command() {
    for (list, expected) in [
        ("node1:x:vm1,node2:vm2,node3:vm3", "hostlist-extra-colon"),
        ("node1:vm1:node2:vm2,node3:vm3", "hostlist-extra-colon"),
        ("node1/vm1,node2/vm2,node3/vm3", "hostlist-separator"),
        ("node1:vm1|node2:vm2|node3:vm3", "hostlist-separator"),
        ("node1: node2 node3", "hostlist-detached-domain"),
        ("node1: node2:vm2 node3:vm3", "hostlist-detached-domain"),
        ("node1:vm1;node2:vm1;node3:vm3", "hostlist-separator"),
        (
            "node1:vm-node2;node2:vm-node1;node3:vm3",
            "hostlist-separator",
        ),
        ("vm1:node1;vm2:node2;vm3:node3", "hostlist-separator"),
        ("vm1:node1,vm2:node2,vm3:node3", "fence-target-unknown"),
    ] {
        assert_eq!(answers(&libvirt(list, URI)), expected, "{list}");
    }
}

#[test]
fn host_map_gets_one_repair_of_whole_value() {
    for (map, repaired) in [
        ("node1:a,node2:b,node3:c", " node1:a;node2:b;node3:c"),
        ("node1:a, node2:b, node3:c", " node1:a;node2:b;node3:c"),
        ("node1:a,x,node2=b;node3 : c", " node1:a,x;node2:b;node3:c"),
        ("node1:a,node2:b,node3", ""),
        ("node1:a:node2:b;node3:c", ""),
        ("node1,node2:b;node3:c", ""),
    ] {
        let found = answers(&xvm(&format!(r#"pcmk_host_map="{map}""#)));
        assert_eq!(found, format!("host-map-malformed{repaired}"), "{map}");
    }
}

#[test]
fn list_that_loses_node_is_error() {
    for (list, expected) in [
        ("node1:a:node2:b,node3", Severity::Error),
        ("node1:a:b,node2,node3", Severity::Warning),
    ] {
        let report = lint(&libvirt(list, URI));
        assert_eq!(
            report.findings().map(|it| it.severity).max(),
            Some(expected),
            "{list}"
        );
    }
}

#[test]
fn second_name_of_target_is_not_reversed_pair() {
    let device = xvm(r#"pcmk_host_list="node1 node2 node3" pcmk_host_map=remote-node1:node1"#);
    help(&device, "fence-target-unknown").assert_starts("remove the target");
}

#[test]
fn uri_gets_one_repair_that_keeps_host() {
    for (uri, rule, is_repaired) in [
        ("qemu+ssh:///192.0.2.1/system", "without-host", true),
        ("qemu+ssh:/192.0.2.1/system", "without-host", true),
        ("qemu+ssh:///192.0.2.1", "without-host", true),
        ("kvm+shh:///192.0.2.1/sytem", "unknown-driver", true),
        ("qemu+ssh://192.0.2.1/system/", "wrong-path", true),
        ("qemu+ssh://kvm1system", "wrong-path", false),
        ("qemu+ssh://2001:db8::1:22/system", "malformed", false),
        ("qemu+ssh:///sytem", "without-host", false),
        ("qemu+ssh://root/192.0.2.1/system", "wrong-path", false),
        ("qemu+ssh://192.0.2.1/system/vm1", "wrong-path", false),
        (
            "qemu+ssh://192.0.2.1/system,qemu+ssh://192.0.2.2/system",
            "wrong-path",
            false,
        ),
        ("kvm+ssh://192.0.2.1/vm1", "unknown-driver", false),
    ] {
        let repaired = if is_repaired {
            " qemu+ssh://192.0.2.1/system"
        } else {
            ""
        };
        let found = answers(&libvirt("node1,node2,node3", uri));
        assert_eq!(found, format!("hypervisor-uri-{rule}{repaired}"), "{uri}");
    }
}

#[test]
fn advice_for_unknown_target_keeps_domain() {
    for (list, expected) in [
        (
            "vm1:node1,vm2:node2,node3",
            "if `vm1` is the domain or plug of `node1`, put the node first in each pair: `node1:vm1`",
        ),
        (
            "node1,node2,vm3",
            "if `vm3` is the domain of a node, use `NODE:vm3` in `hostlist`; if it has left the cluster, remove the target",
        ),
        (
            "node1,node2,node3.lab",
            "did you mean `node3`? If `node3.lab` is its name in libvirt, put `node3:node3.lab` in `hostlist`",
        ),
        ("node1,node2,ndoe3:node3", "did you mean `node3`?"),
        (
            "node1.lab:a,node2.lab:b,node3",
            "did you mean `node1`?\n`crm resource param st set hostlist node1:a,node2:b,node3`",
        ),
    ] {
        assert_eq!(help(&libvirt(list, URI), "fence-target-unknown"), expected);
    }
}

#[test]
fn leftover_device_is_not_given_to_another_node() {
    let board = |at: usize, node: &str| {
        format!(
            "primitive ipmi{at} stonith:fence_ipmilan params ip=192.0.2.{at} pcmk_host_list={node}\n"
        )
    };
    for leftover in ["node4", "node1.old.example", "nodee1"] {
        let devices = [board(1, "node1"), board(2, "node2"), board(4, leftover)].concat();
        let expected = format!(
            "remove the fence device if `{leftover}` has left the cluster, otherwise correct the name"
        );
        assert_eq!(help(&devices, "fence-target-unknown"), expected);
    }
}

#[test]
fn finds_domains_named_after_other_nodes() {
    for (domain, is_crossed) in [
        ("vm-node2", true),
        ("Lab_node2", true),
        ("node2.example.com", true),
        ("prod-node2-vm", true),
        ("vmnode2", true),
        ("node2vm", true),
        ("vm-node1", false),
        ("node20", false),
        ("node1-copy-of-node2", false),
    ] {
        let found = answers(&libvirt(&format!("node1:{domain},node2:b,node3:c"), URI));
        let expected = if is_crossed {
            "fence-domain-of-another-node"
        } else {
            ""
        };
        assert_eq!(found, expected, "{domain}");
    }
}

#[test]
fn guesses_have_no_command() {
    let all = r#"pcmk_host_list="node1 node2 node3""#;
    let with_service = |rest: &str| {
        format!(
            "{}\nprimitive db ocf:pacemaker:Dummy op monitor interval=10s\n{rest}",
            xvm(all)
        )
    };
    for (configuration, rule) in [
        (
            xvm(&format!("{all} pcmk_host_check=non")),
            "host-check-invalid",
        ),
        (
            xvm(&format!("{all} pcmk_host_check=none")),
            "host-list-unread",
        ),
        (
            xvm(&format!("{all} pcmk_of_action=off")),
            "fence-parameter-misspelt",
        ),
        (
            xvm("pcmk_host_mapp=node1:a,node2:b"),
            "fence-parameter-misspelt",
        ),
        (
            with_service("location l db -inf: node01"),
            "location-node-unknown",
        ),
        (
            with_service("location l db rule -inf: #uname eq node2 or #uname eq node9"),
            "location-node-unknown",
        ),
        (
            with_service("location a db -inf: node1\nlocation b db rule -inf: #uname ne node1"),
            "resource-without-node",
        ),
        (
            "primitive ip ocf:heartbeat:IPaddr2 params adress=192.0.2.9".to_owned(),
            "parameter-unknown",
        ),
        (
            "primitive f stonith:fence_virsh params ip=192.0.2.1/192.0.2.2".to_owned(),
            "fence-address-invalid",
        ),
    ] {
        let help = help(&configuration, rule);
        assert!(!help.contains('\n'), "{configuration}: {help}");
    }
}

#[test]
fn utilization_advice_names_resources_that_would_stop() {
    let help = help(
        "primitive db ocf:pacemaker:Dummy utilization cpu=2",
        "utilization-ignored",
    );
    help.assert_ends("otherwise `db` will stop");
}

#[test]
fn cluster_with_dlm_is_told_to_freeze() {
    let ignore = "primitive dlm ocf:pacemaker:controld\nproperty no-quorum-policy=ignore";
    let help = help(ignore, "no-quorum-ignored-in-larger-cluster");
    help.assert_ends("no-quorum-policy=freeze`");
}

#[test]
fn ban_is_not_suggested_for_grouped_or_colocated_device() {
    let devices = format!(
        "{}\nprimitive db ocf:pacemaker:Dummy\n",
        libvirt("node1", URI)
    );
    for (link, has_command) in [
        ("", true),
        ("group g st db", false),
        ("colocation c inf: db st", false),
    ] {
        let help = help(&format!("{devices}{link}"), "fence-device-without-ban");
        assert_eq!(help.contains('\n'), has_command, "{help}");
    }
}

fn device_xml(id: &str, agent: &str, parameter: (&str, &str), rest: &str) -> String {
    let device = PrimitiveXml::new(id, &format!("stonith:{agent}"));
    device.parameters(&[parameter]).child(rest).to_string()
}

#[test]
fn fix_adds_bans_for_many_nodes() {
    let each = |element: &dyn Fn(usize) -> String| (1..=16).map(element).collect::<String>();
    let nodes = each(&|at| format!(r#"<node id="{at}" uname="n{at}"/>"#));
    let devices = each(&|at| {
        device_xml(
            &format!("f{at}"),
            "external/libvirt",
            ("hostlist", &format!("n{at}")),
            "",
        )
    });
    let text = format!(
        "<configuration><crm_config/><nodes>{nodes}</nodes><resources>{devices}</resources><constraints/></configuration>"
    );
    let source = SourceFile::new("cib.xml", text);
    let bans = |safety| {
        let fixed = Linter::new(Config::default())
            .fix_in_cluster(&source, [], safety)
            .unwrap();
        fixed.source.text().matches(r#"score="-INFINITY""#).count()
    };
    assert_eq!((bans(Safety::Safe), bans(Safety::Unsafe)), (0, 16));
}

#[test]
fn parameter_fix_of_unfencing_device_is_unsafe() {
    for (provides, safety) in [("unfencing", Safety::Unsafe), ("nothing", Safety::Safe)] {
        let meta = format!(
            r#"<meta_attributes id="m"><nvpair id="m1" name="provides" value="{provides}"/></meta_attributes>"#
        );
        let text = format!(
            "<resources>{}</resources>",
            device_xml("f", "fence_scsi", ("action", "reboot"), &meta)
        );
        let report =
            Linter::new(Config::default()).report_only(&[SourceFile::new("cib.xml", text)]);
        let finding = report
            .findings()
            .find(|it| it.rule.id == "fence-parameter-ignored")
            .unwrap();
        assert_eq!(finding.fix.as_ref().unwrap().safety, safety);
        assert_eq!(
            finding.help.as_ref().unwrap().contains("restarts"),
            safety == Safety::Unsafe
        );
    }
}

#[test]
fn advice_corrects_the_existing_device_or_ban() {
    let device = |id: &str, list| libvirt(list, URI).replace(" st ", &format!(" {id} ")) + "\n";
    let others = device("b", "node2")
        + &device("c", "node3")
        + "location lb b -inf: node2\nlocation lc c -inf: node3\n";
    for (list, ban, rule, expected) in [
        (
            "node1",
            "la a -inf: node3",
            "fence-device-without-ban",
            "replace `node3` with `node1` in constraint `la`",
        ),
        (
            "node1",
            "no-route-from-node3 a -inf: node3",
            "fence-device-without-ban",
            "ban `a` from `node1`",
        ),
        (
            "alpha",
            "la a -inf: node1",
            "fence-target-unknown",
            "if `alpha` is the domain of `node1`, use `node1:alpha`",
        ),
    ] {
        let help = help(
            &format!("{}{others}location {ban}", device("a", list)),
            rule,
        );
        help.assert_starts(expected);
        assert_eq!(
            help.contains('\n'),
            list == "node1",
            "a guess has no command: {help}"
        );
    }
}

#[test]
fn transport_without_driver_keeps_its_transport() {
    let help = help(
        &libvirt("node1,node2,node3", "ssh://kvm1/system"),
        "hypervisor-uri-unknown-driver",
    );
    help.assert_has("`qemu+ssh://kvm1/system`");
}

#[test]
fn advice_to_enable_fencing_mentions_a_race() {
    for (delay, has_race) in [("", true), ("pcmk_delay_max=15", false)] {
        let device = xvm(&format!("pcmk_host_list=a,b {delay}"));
        let text = format!("node 1: a\nnode 2: b\n{device}\nproperty stonith-enabled=false\n");
        let report =
            Linter::new(Config::default()).report_only(&[SourceFile::new("cib.crm", text)]);
        let finding = report
            .findings()
            .find(|it| it.rule.id == "fencing-disabled")
            .unwrap();
        assert_eq!(
            finding.help.as_ref().unwrap().contains("fence race"),
            has_race
        );
    }
}

#[test]
fn grouped_devices_keep_their_bans() {
    let device = |node| {
        let device = libvirt(node, URI).replace(" st ", &format!(" st-{node} "));
        format!("{device}\nlocation ban-{node} st-{node} -inf: {node}\n")
    };
    let configuration =
        ["node1", "node2", "node3"].map(device).concat() + "group all st-node1 st-node2 st-node3";
    help(&configuration, "colocation-impossible").assert_has("keep their bans");
}

#[test]
fn unknown_target_is_not_copied_into_a_map() {
    let mut config = Config::default();
    config.pacemaker = "3.0.1".parse().ok();
    let linter = Linter::new(config);
    for (target, has_fix) in [("node1", true), ("vm1", false)] {
        let report =
            linter.report_only(&[source(&xvm(&format!("port=vm1 pcmk_host_list={target}")))]);
        let finding = report
            .findings()
            .find(|it| it.rule.id == "fence-plug-fixed")
            .unwrap();
        assert_eq!(finding.help.as_ref().unwrap().contains(":vm1"), has_fix);
    }
}
