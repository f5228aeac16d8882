//! Builds the CIB of a running cluster from crm syntax and a short description of each node.

use std::fmt::Write as _;

use cib_model::cluster::NodeKind;
use cib_model::input::Translation;
use cib_model::{Cluster, SourceFile, parse};

/// The nodes `n1` and `n2`, and a fence device for all nodes.
const BASE: &str = "\
node 1: n1
node 2: n2
primitive sbd stonith:external/sbd params pcmk_delay_max=15 op monitor interval=600s
property dc-version=2.1.5
rsc_defaults resource-stickiness=100
";

/// Returns a CIB with these services. Each node has words for its state: `vip` runs, `db+` is promoted, `vip!` has failed
/// to start, and `pingd=0` is a transient attribute.
pub(crate) fn running(services: &str, nodes: &[(&str, &str)]) -> String {
    let translation =
        Translation::of(&SourceFile::new("crm.txt", format!("{BASE}{services}"))).unwrap();
    let (_, rest) = translation
        .source()
        .text()
        .split_once("<configuration>")
        .unwrap();
    let (sections, _) = rest.split_once("</configuration>").unwrap();
    let mut configuration = format!("<configuration>{sections}</configuration>");
    if !configuration.contains("<constraints") {
        configuration =
            configuration.replace("</resources>", "</resources><constraints></constraints>");
    }
    let source = SourceFile::new("cib.xml", configuration.as_str());
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let states: String = nodes
        .iter()
        .map(|(name, words)| node_state(&cluster, name, words))
        .collect();
    format!(
        r#"<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" epoch="1" admin_epoch="0" num_updates="0" have-quorum="1" dc-uuid="1">{configuration}<status>{states}</status></cib>"#
    )
}

fn node_state(cluster: &Cluster<'_>, name: &str, words: &str) -> String {
    let (id, membership) = match cluster.node(name).unwrap().kind {
        NodeKind::Member => (
            &name[1..],
            r#"crmd="online" join="member" expected="member""#,
        ),
        _ => (name, r#"remote_node="true""#),
    };
    let (mut attributes, mut history) = (String::new(), String::new());
    for word in words.split_whitespace() {
        let failure = word
            .strip_suffix('!')
            .map(|id| format!("fail-count-{id}#start_0=INFINITY"));
        if let Some((key, value)) = failure.as_deref().unwrap_or(word).split_once('=') {
            let pair = format!("{name}-{}", key.replace('#', "."));
            write!(
                attributes,
                r#"<nvpair id="{pair}" name="{key}" value="{value}"/>"#
            )
            .unwrap();
        }
        if !word.contains('=') {
            history += &resource_history(cluster, word);
        }
    }
    format!(
        r#"<node_state id="{id}" uname="{name}" in_ccm="true" {membership}>
        <transient_attributes id="{id}"><instance_attributes id="status-{id}">{attributes}</instance_attributes></transient_attributes>
        <lrm id="{id}"><lrm_resources>{history}</lrm_resources></lrm></node_state>"#
    )
}

fn resource_history(cluster: &Cluster<'_>, word: &str) -> String {
    let id = word.trim_end_matches(['+', '!']);
    let operation = |kind: &str, task: &str, call: u8, code: u8| {
        format!(
            r#"<lrm_rsc_op id="{id}_{kind}_0" operation_key="{id}_{task}_0" operation="{task}" call-id="{call}" rc-code="{code}" op-status="0" interval="0" last-rc-change="1780300800" transition-key="1:1:0:00000000-0000-4000-8000-000000000001"/>"#
        )
    };
    let operations = match &word[id.len()..] {
        "+" => operation("last", "promote", 2, 0),
        "!" => operation("last_failure", "start", 2, 1) + &operation("last", "stop", 3, 0),
        _ => operation("last", "start", 2, 0),
    };
    let primitive = cluster
        .resource(id)
        .and_then(|resource| cluster.resolved(resource));
    let agent = match primitive {
        Some(primitive) => {
            let provider = primitive
                .provider()
                .map(|name| format!(r#" provider="{name}""#));
            let (class, agent) = (primitive.class(), primitive.agent().unwrap().as_str());
            format!(
                r#"class="{class}"{} type="{agent}""#,
                provider.unwrap_or_default()
            )
        }
        None if id.contains("-podman-") => {
            r#"class="ocf" provider="heartbeat" type="podman""#.to_owned()
        }
        None => r#"class="ocf" provider="pacemaker" type="remote""#.to_owned(),
    };
    format!(r#"<lrm_resource id="{id}" {agent}>{operations}</lrm_resource>"#)
}
