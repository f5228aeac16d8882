//! Checks that the optimizations for large configurations give the same results as the straightforward computation.

use std::cell::RefCell;
use std::collections::BTreeSet;

use cib_lint::{Config, Linter};
use cib_model::cluster::{FenceDevice, FencingVerdict, ResolvedPrimitive, Weakness};
use cib_model::value::{Scalar as _, Score};
use cib_model::{Cluster, SourceFile, parse};
use cib_rules::{ALL, Rule, Subject};
use cib_tests::cases;
use cib_tests::lint::ReportOnly as _;
use cib_tests::repeated::{self, Nodes};

/// Calls `check` with the `Cluster` of every case of every rule.
fn with_each_case(mut check: impl FnMut(&Cluster<'_>, &str)) {
    for example in ALL.iter().flat_map(|rule| cases::all(rule)) {
        let source = SourceFile::new("cib.xml", cases::unmark(example.xml).0);
        if let Ok(parsed) = parse(&source) {
            check(&Cluster::new(&parsed, example.pacemaker), example.title);
        }
    }
}

#[test]
fn only_board_of_matches_onboard_weakness() {
    let mut boards = 0;
    with_each_case(|cluster, title| {
        for fencing in cluster.fencing().into_iter().flatten() {
            let expected = fencing.weaknesses.iter().find_map(|it| match it {
                Weakness::OnlyOnboard(board) if fencing.verdict == FencingVerdict::Covered => {
                    Some(board.span())
                }
                _ => None,
            });
            let found = cluster.required_bmc_of(&fencing.node).map(|it| it.span());
            assert_eq!(found, expected, "{title}");
            boards += usize::from(found.is_some());
        }
    });
    assert!(boards > 0);
}

#[test]
fn has_device_for_matches_devices_for() {
    let mut answers = BTreeSet::new();
    with_each_case(|cluster, title| {
        for node in ["node1", "node2"] {
            let expected = cluster.devices_for(node).map(|all| !all.is_empty());
            assert_eq!(cluster.has_device_for(node), expected, "{title}");
            answers.insert(expected);
        }
    });
    assert_eq!(answers, [None, Some(false), Some(true)].into());
}

#[test]
fn devices_for_lists_each_matching_device_once() {
    let lists = ["n1 N1 n2 n1", "n3", "", "N2 other n1"];
    let devices = lists.iter().enumerate().map(|(at, hosts)| {
        format!(
            r#"<primitive id="f{at}" class="stonith" type="fence_ipmilan"><instance_attributes id="p{at}">
            <nvpair id="h{at}" name="pcmk_host_list" value="{hosts}"/></instance_attributes></primitive>"#
        )
    });
    let text = format!("<resources>{}</resources>", devices.collect::<String>());
    let source = SourceFile::new("cib.xml", text);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let found = ["n1", "N2", "n3", "other", "n4"].map(|node| {
        let devices = cluster.devices_for(node).unwrap().into_iter();
        devices.map(FenceDevice::id).collect::<Vec<_>>().join(" ")
    });
    assert_eq!(found, ["f0 f3", "f0 f3", "f1", "f3", ""]);
}

#[test]
fn operations_where_evaluates_each_distinct_operation() {
    let attributes = [
        "name",
        "interval",
        "timeout",
        "role",
        "on-fail",
        "enabled",
        "start-delay",
        "interval-origin",
        "record-pending",
        "requires",
    ];
    let sets = ["meta_attributes", "instance_attributes"];
    let plain = attributes.map(|name| format!(r#"<op {name}="1"/><op {name}="2"/>"#));
    let nested = sets.map(|tag| format!("<op><{tag}/></op>"));
    let operations = plain.concat() + &nested.concat() + "<op/>";
    let primitives = ["Dummy", "Stateful", "Dummy"]
        .iter()
        .enumerate()
        .map(|(at, agent)| {
            format!(
                r#"<primitive id="r{at}" class="ocf" provider="pacemaker" type="{agent}">
            <operations>{operations}</operations></primitive>"#
            )
        });
    let text = format!("<resources>{}</resources>", primitives.collect::<String>());
    let source = SourceFile::new("cib.xml", text);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let asked = RefCell::new(Vec::new());
    let found = cluster.operations_where(&|primitive, operation| {
        asked.borrow_mut().push(primitive.id());
        operation.action() == "2" && primitive.agent_name().ends_with("Dummy")
    });
    let found: Vec<_> = found
        .iter()
        .map(|(of, it)| (of.id(), it.action()))
        .collect();
    assert_eq!(found, [("r0", "2"), ("r2", "2")]);
    let asked = ["r0", "r1", "r2"].map(|id| asked.borrow().iter().filter(|it| **it == id).count());
    let all = 2 * attributes.len() + sets.len() + 1;
    assert_eq!(asked, [all, all, sets.len()]);
}

#[test]
fn own_boards_are_the_unshared_only_boards() {
    let (mut own, mut shared) = (0, 0);
    with_each_case(|cluster, title| {
        let nodes = cluster.nodes().unwrap_or_default().iter();
        let nodes = nodes.filter(|node| !cluster.is_fenced_by_watchdog(node));
        let all: Vec<_> = nodes
            .filter_map(|node| Some((node, cluster.required_bmc_of(node)?)))
            .collect();
        let mut expected = all.clone();
        expected.retain(|(_, board)| all.iter().filter(|it| it.1.host == board.host).count() == 1);
        let [found, expected] = [cluster.nodes_dependent_on_own_bmc(), expected].map(|all| {
            let all = all.iter().map(|(node, board)| (node.span, board.span()));
            all.collect::<Vec<_>>()
        });
        assert_eq!(found, expected, "{title}");
        own += found.len();
        shared += all.len() - found.len();
    });
    assert!(own > 0 && shared > 0);
}

#[test]
fn own_boards_ignores_stopped_shared_device() {
    let node = |at| format!(r#"<node id="{at}" uname="n{at}"/>"#);
    let device = |id: &str, ip: u8, hosts: &str, role: &str| {
        format!(
            r#"<primitive id="{id}" class="stonith" type="fence_ipmilan"><instance_attributes id="{id}-p">
            <nvpair id="{id}-i" name="ip" value="10.0.0.{ip}"/><nvpair id="{id}-h" name="pcmk_host_list" value="{hosts}"/>
            </instance_attributes><meta_attributes id="{id}-m"><nvpair id="{id}-r" name="target-role" value="{role}"/>
            </meta_attributes></primitive>"#
        )
    };
    let nodes: String = (1..=4).map(node).collect();
    let devices = device("shared", 1, "n1 n2 n3", "Started")
        + &device("stopped", 1, "n4", "Stopped")
        + &device("own", 2, "n3 n4", "Started");
    let text = format!(
        "<configuration><crm_config/><nodes>{nodes}</nodes><resources>{devices}</resources><constraints/></configuration>"
    );
    let source = SourceFile::new("cib.xml", text);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let boards = cluster.nodes_dependent_on_own_bmc();
    let found = boards
        .iter()
        .map(|(node, board)| (&*node.name, &*board.host));
    assert_eq!(found.collect::<Vec<_>>(), [("n4", "10.0.0.2")]);
}

#[test]
fn each_agent_and_parameter_is_evaluated_once() {
    let mut repeated = 0;
    with_each_case(|cluster, title| {
        let (agents, names) = (RefCell::new(Vec::new()), RefCell::new(Vec::new()));
        let agent = |it: &ResolvedPrimitive<'_>| (it.agent_name(), it.agent().is_some());
        assert!(!cluster.has_agent(&|it| {
            agents.borrow_mut().push(agent(it));
            false
        }));
        assert!(!cluster.has_parameter(&|it, name| {
            names.borrow_mut().push((agent(it), name));
            false
        }));
        let (mut agents, mut names) = (agents.into_inner(), names.into_inner());
        agents.sort();
        names.sort();
        let all = cluster.primitives().iter();
        let all_agents: BTreeSet<_> = all.clone().map(agent).collect();
        let all_names = all.flat_map(|it| {
            let settings = it.parameters().iter();
            settings.map(move |setting| (agent(it), setting.name))
        });
        let all_names: BTreeSet<_> = all_names.collect();
        assert_eq!(agents, Vec::from_iter(all_agents), "{title}");
        assert_eq!(names, Vec::from_iter(all_names), "{title}");
        repeated += cluster.primitives().len() - agents.len();
    });
    assert!(repeated > 0);
}

#[test]
fn third_party_rule_is_never_skipped() {
    static OWN: Rule = Rule {
        id: "master-element",
        bad: &[],
        check: |cx| {
            let subject = Subject::new("document", "");
            cx.report(cib_rules::finding::Finding::new(
                subject,
                cib_model::Span::new(1, 5),
                "found",
            ));
        },
        ..*ALL[0]
    };
    let mut config = Config::default();
    config.rules = vec![&OWN];
    let report = Linter::new(config).report_only(&[SourceFile::new("cib.xml", "<tags/>")]);
    assert_eq!(report.findings().count(), 1);
}

#[test]
fn filtered_parameters_keep_all_their_primitives() {
    let mut shared = 0;
    with_each_case(|cluster, title| {
        let Some(last) = cluster.primitives().last() else {
            return;
        };
        let mut expected = cluster.given_parameters();
        expected.retain(|given| given.to.iter().any(|it| std::ptr::eq(*it, last)));
        let found = cluster.given_parameters_where(|it, _| std::ptr::eq(it, last));
        let [found, expected] = [found, expected].map(|all| {
            let all = all.iter().map(|it| (it.setting.value.span(), it.to.len()));
            all.collect::<Vec<_>>()
        });
        assert_eq!(found, expected, "{title}");
        shared += found.iter().filter(|(_, to)| *to > 1).count();
    });
    assert!(shared > 0);
}

#[test]
fn placement_counts_each_of_many_constraints() {
    let each = |text: fn(usize) -> String| (0..40).map(text).collect::<String>();
    let nodes = each(|at| format!(r#"<node id="{at}" uname="n{at}"/>"#));
    let preferences =
        each(|at| format!(r#"<rsc_location id="l{at}" rsc="r" node="N{at}" score="{at}"/>"#));
    let rule = r##"<rsc_location id="all" rsc="r"><rule id="a" score="100"><expression id="e" attribute="#uname" operation="ne" value="n0"/></rule></rsc_location>"##;
    let text = format!(
        r#"<configuration><crm_config/><nodes>{nodes}</nodes><resources><primitive id="r"/></resources><constraints>{rule}{preferences}</constraints></configuration>"#
    );
    let source = SourceFile::new("cib.xml", text);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    for (node, score, reasons) in [("n0", "0", 1), ("n7", "107", 2), ("n39", "139", 2)] {
        let placement = cluster.placement(&cluster.primitives()[0], cluster.node(node).unwrap());
        assert_eq!(placement.score, Score::read(score).ok(), "{node}");
        assert_eq!(placement.reasons.len(), reasons, "{node}");
    }
}

#[test]
fn resource_has_no_node_only_if_all_banned() {
    let node = |at| format!(r#"<node id="{at}" uname="n{at}"/>"#);
    let ban = |at| format!(r#"<rsc_location id="l{at}" rsc="r" node="N{at}" score="-INFINITY"/>"#);
    for (banned, without_node) in [(40, 1), (39, 0)] {
        let nodes: String = (0..40).map(node).collect();
        let bans: String = (0..banned).map(ban).collect();
        let text = format!(
            r#"<configuration><crm_config/><nodes>{nodes}</nodes><resources><primitive id="r"/></resources><constraints>{bans}</constraints></configuration>"#
        );
        let source = SourceFile::new("cib.xml", text);
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, None);
        assert_eq!(cluster.resources_without_node().len(), without_node);
    }
}

#[test]
fn only_first_hundred_unknown_targets_get_suggestions() {
    let rule = cib_rules::find("fence-target-unknown").unwrap();
    let text = r#"<configuration><nodes><node id="1" uname="node"/></nodes><resources>
        <primitive id="f" class="stonith" type="fence_xvm"><instance_attributes id="p">
        <nvpair id="l" name="pcmk_host_list" value="node.example.com"/></instance_attributes></primitive></resources></configuration>"#;
    let source = SourceFile::new("cib.xml", repeated::cib(text, 120, Nodes::Own).unwrap());
    let report = Linter::default().report_only(std::slice::from_ref(&source));
    let found: Vec<_> = report
        .findings()
        .filter(|it| it.rule.id == rule.id)
        .collect();
    let helps = found.iter().filter_map(|it| it.help.as_deref());
    let suggestions = helps.filter(|it| it.starts_with("did you mean")).count();
    assert_eq!((found.len(), suggestions), (120, 100));
}
