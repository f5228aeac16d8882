//! What saves time in large configurations gives the same answers as the long way.

use cib_lint::Linter;
use cib_model::{Cluster, Scalar as _, Score, SourceFile, Verdict, Weakness, parse};
use cib_rules::ALL;
use cib_tests::cases;
use cib_tests::repeated::{self, Nodes};

/// Does something with the view of each case of each rule.
fn with_each_case(mut check: impl FnMut(&Cluster<'_>, &str)) {
    for example in ALL.iter().flat_map(|rule| cases::all(rule)) {
        let source = SourceFile::new("cib.xml", example.xml.replace(['«', '»'], ""));
        if let Ok(parsed) = parse(&source) {
            check(&Cluster::new(&parsed, example.pacemaker), example.title);
        }
    }
}

#[test]
fn the_only_board_of_a_node_is_that_of_its_weakness() {
    let mut boards = 0;
    with_each_case(|cluster, title| {
        for fencing in cluster.fencing().into_iter().flatten() {
            let expected = fencing.weaknesses.iter().find_map(|it| match it {
                Weakness::OnlyOnboard(board) if fencing.verdict == Verdict::Covered => {
                    Some(board.span())
                }
                _ => None,
            });
            let found = cluster.only_board_of(&fencing.node).map(|it| it.span());
            assert_eq!(found, expected, "{title}");
            boards += usize::from(found.is_some());
        }
    });
    assert!(boards > 0);
}

#[test]
fn parameters_that_are_chosen_for_one_primitive_have_all_their_primitives() {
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
fn each_of_many_constraints_on_a_resource_counts_for_its_node() {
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
fn many_bans_leave_a_resource_no_node_only_if_each_node_has_one() {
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
fn all_unknown_targets_are_found_and_the_first_hundred_get_a_suggestion() {
    let rule = cib_rules::find("fence-target-unknown").unwrap();
    let text = r#"<configuration><nodes><node id="1" uname="node"/></nodes><resources>
        <primitive id="f" class="stonith" type="fence_xvm"><instance_attributes id="p">
        <nvpair id="l" name="pcmk_host_list" value="node.example.com"/></instance_attributes></primitive></resources></configuration>"#;
    let source = SourceFile::new("cib.xml", repeated::cib(text, 120, Nodes::Own).unwrap());
    let report = Linter::default().lint(&source);
    let found: Vec<_> = report
        .findings()
        .filter(|it| it.rule.id == rule.id)
        .collect();
    let helps = found.iter().filter_map(|it| it.help.as_deref());
    let suggestions = helps.filter(|it| it.starts_with("did you mean")).count();
    assert_eq!((found.len(), suggestions), (120, 100));
}
