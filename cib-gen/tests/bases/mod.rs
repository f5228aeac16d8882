//! Test helpers that build base configurations and merge into them.

#![allow(
    dead_code,
    reason = "every test program has this module, and none needs all of it"
)]
#![expect(
    clippy::unwrap_used,
    clippy::panic,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_gen::{
    ClusterContext, Encryption, Error, Format, Generated, Note, Problem, ReviewOptions, Reviewed,
    Spec, generate_reviewed,
};
use cib_lint::{Config, Linter, Severity};
use cib_model::cluster::SplitOutcome;
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::xml::CibXml;

pub(crate) const URI: &str = "lxc+ssh://root@h/";

/// A specification of two hosts, each with two guests and a second level.
pub(crate) const TWO_HOSTS: &str = r#"
[[hypervisor]]
uri = "qemu+ssh://root@h1/system"
guests = ["a", "b"]
second-level = { agent = "fence_ipmilan", parameters = { ip = "bmc1", username = "u" } }
[[hypervisor]]
uri = "qemu+ssh://root@h2/system"
guests = ["c", "d"]
second-level = { agent = "fence_apc", plug = "7", parameters = { ip = "pdu", username = "u", password_script = "/p" } }
"#;

pub(crate) fn spec(guests: &[&str]) -> Spec {
    Spec::new(URI, guests.iter().copied(), Encryption::Required).unwrap()
}

/// Generates and reviews like the command with `--force` and this `--format`.
pub(crate) fn reviewed_for(
    format: Format,
    spec: &Spec,
    context: &ClusterContext<'_>,
) -> Result<Reviewed, Error> {
    let mut options = ReviewOptions::default();
    options.format = format;
    options.force = true;
    generate_reviewed(spec, context, options)
}

/// Returns the configuration that the command makes without options.
pub(crate) fn generate(spec: &Spec, context: &ClusterContext<'_>) -> Result<Generated, Error> {
    Ok(generate_reviewed(spec, context, ReviewOptions::default())?.generated)
}

/// Returns the configuration that the command makes with `--force`, for a merge that is harmful on purpose.
pub(crate) fn generate_forced(
    spec: &Spec,
    context: &ClusterContext<'_>,
) -> Result<Generated, Error> {
    Ok(reviewed_for(Format::Xml, spec, context)?.generated)
}

/// Returns what the command prints with `--force` and this `--format`.
pub(crate) fn output(
    format: Format,
    spec: &Spec,
    context: &ClusterContext<'_>,
) -> Result<String, Error> {
    let bytes = reviewed_for(format, spec, context)?.emit()?;
    Ok(String::from_utf8(bytes).unwrap())
}

#[track_caller]
pub(crate) fn merged(base: &str, guests: &[&str]) -> Generated {
    let source = SourceFile::new("base", base);
    match generate(&spec(guests), &ClusterContext::of(&source)) {
        Ok(generated) => generated,
        Err(error) => panic!("{error}: {base}"),
    }
}

#[track_caller]
pub(crate) fn refused(base: &str, guests: &[&str]) -> (Problem, String) {
    let source = SourceFile::new("base", base);
    let error = generate(&spec(guests), &ClusterContext::of(&source)).unwrap_err();
    let place = error.place.map(|place| source.slice(place.span).to_owned());
    (error.problem, place.unwrap_or_default())
}

/// Builds a CIB from the contents of `crm_config`, `nodes`, `resources` and `constraints`.
pub(crate) fn cib([options, nodes, resources, constraints]: [&str; 4]) -> String {
    let cib = CibXml::default()
        .attribute("crm_feature_set", "3.16.1")
        .attribute("epoch", 5)
        .attribute("num_updates", 7)
        .section("crm_config", options)
        .section("nodes", nodes)
        .resources(resources)
        .constraints(constraints);
    cib_tests::release::downgrade(&cib.to_string())
}

pub(crate) fn option(set: &str, name: &str, value: &str) -> String {
    format!(
        r#"<cluster_property_set id="{set}"><nvpair id="{set}-{name}" name="{name}" value="{value}"/></cluster_property_set>"#
    )
}

pub(crate) const ON: &str = r#"<cluster_property_set id="cib-bootstrap-options"><nvpair id="on" name="stonith-enabled" value="true"/></cluster_property_set>"#;

pub(crate) fn nodes(names: &[&str]) -> String {
    let node = |(at, name): (usize, &&str)| format!(r#"<node id="{at}" uname="{name}"/>"#);
    names.iter().enumerate().map(node).collect()
}

/// Builds an `external/libvirt` primitive with these parameters, followed by the XML in `rest`.
pub(crate) fn device(id: &str, parameters: &[(&str, &str)], rest: &str) -> String {
    let pair = |(at, (name, value)): (usize, &(&str, &str))| {
        format!(r#"<nvpair id="{id}-p{at}" name="{name}" value="{value}"/>"#)
    };
    let pairs: String = parameters.iter().enumerate().map(pair).collect();
    format!(
        r#"<primitive id="{id}" class="stonith" type="external/libvirt"><instance_attributes id="{id}-p">{pairs}</instance_attributes>{rest}</primitive>"#
    )
}

pub(crate) const MONITOR: &str =
    r#"<operations><op id="m" name="monitor" interval="60s" timeout="60s"/></operations>"#;

pub(crate) fn ban(rsc: &str, node: &str, score: &str) -> String {
    format!(r#"<rsc_location id="{rsc}-l" rsc="{rsc}" node="{node}" score="{score}"/>"#)
}

/// Returns each edit as its old and new text.
pub(crate) fn edits(base: &str, generated: &Generated) -> Vec<(String, String)> {
    let source = SourceFile::new("base", base);
    let edit =
        |edit: &cib_model::text::Edit| (source.slice(edit.span).to_owned(), edit.text.clone());
    generated.edits.iter().map(edit).collect()
}

pub(crate) fn pairs<const N: usize>(expected: [(&str, &str); N]) -> Vec<(String, String)> {
    expected
        .map(|(old, new)| (old.to_owned(), new.to_owned()))
        .into()
}

pub(crate) fn with_status(base: &str, states: &str) -> String {
    base.replace("<status/>", &format!("<status>{states}</status>"))
}

/// Returns cib-lint's errors and warnings for a document.
pub(crate) fn findings(document: &str) -> Vec<String> {
    let report = Linter::new(Config::default())
        .review(&[SourceFile::new("t", document)])
        .report;
    let worse = report
        .findings()
        .filter(|finding| finding.severity > Severity::Info)
        // The specification decides which host runs which guests.
        .filter(|finding| finding.rule.id != "quorum-depends-on-one-hypervisor");
    worse
        .map(|finding| format!("{}: {}", finding.rule.id, finding.message))
        .collect()
}

/// Appends a section to the configuration.
pub(crate) fn with_section(base: &str, tag: &str, content: &str) -> String {
    let section = format!("<{tag}>{content}</{tag}></configuration>");
    base.replace("</configuration>", &section)
}

/// Builds a `meta_attributes` element with one pair.
pub(crate) fn meta(id: &str, name: &str, value: &str) -> String {
    option(id, name, value).replace("cluster_property_set", "meta_attributes")
}

/// A `fence_kdump` device for the nodes `a`, `b` and `c`.
pub(crate) const KDUMP: &str = r#"<primitive id="kd" class="stonith" type="fence_kdump"><instance_attributes id="kd-p"><nvpair id="kd-l" name="pcmk_host_list" value="a b c"/></instance_attributes><operations><op id="kd-m" name="monitor" interval="60s" timeout="60s"/></operations></primitive>"#;

/// A first level with [`KDUMP`] for all nodes.
pub(crate) const KDUMP_LEVEL: &str =
    r#"<fencing-level id="many" target-pattern="[a-c]" index="1" devices="kd"/>"#;

/// Parses a specification.
#[track_caller]
pub(crate) fn parsed_spec(text: &str) -> Spec {
    Spec::from_toml(text, Encryption::Required).unwrap()
}

/// Merges a specification into a base.
pub(crate) fn merge_into(spec: &Spec, base: &str) -> Result<Generated, Error> {
    generate(spec, &ClusterContext::of(&SourceFile::new("base", base)))
}

/// Builds a `[[hypervisor]]` table that suits every agent, followed by the keys in `rest`.
pub(crate) fn host_table(host: &str, rest: &str) -> String {
    format!(
        "[[hypervisor]]\nuri = 'qemu+ssh://root@{host}/system?keyfile=/root/.ssh/fence'\n{rest}\n"
    )
}

/// Builds the key `second-level` for the BMC of a host.
pub(crate) fn board(host: &str) -> String {
    format!(
        "second-level = {{ agent = 'fence_ipmilan', parameters = {{ ip = '{host}-bmc', username = 'u', password_script = '/p' }} }}\n"
    )
}

/// Returns the note that every merge of the single guest `a` gets.
pub(crate) fn only_node() -> Note {
    let node = "a".to_owned();
    Note::OnlyNode { node }
}

/// Returns the notes of a result, one per line.
pub(crate) fn note_text(generated: &Generated) -> String {
    let notes: Vec<_> = generated
        .plan
        .notes
        .iter()
        .map(ToString::to_string)
        .collect();
    notes.join("\n")
}

/// Merges a specification into a base, as the command does.
pub(crate) fn reviewed(spec: &Spec, base: &str) -> Result<Reviewed, Error> {
    generate_reviewed(
        spec,
        &ClusterContext::of(&SourceFile::new("base", base)),
        ReviewOptions::default(),
    )
}

/// Like [`reviewed`], with `--force`.
pub(crate) fn forced(spec: &Spec, base: &str) -> Result<Reviewed, Error> {
    reviewed_for(
        Format::Xml,
        spec,
        &ClusterContext::of(&SourceFile::new("base", base)),
    )
}

/// Builds the state of an online node, with these children.
pub(crate) fn online(id: usize, name: &str, children: &str) -> String {
    format!(
        r#"<node_state id="{id}" uname="{name}" in_ccm="true" crmd="online" join="member" expected="member">{children}</node_state>"#
    )
}

/// A service, for [`history`].
pub(crate) const WEB: &str =
    r#"<primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>"#;

/// Builds a history in which the last operation of [`WEB`] has this exit status.
pub(crate) fn history(operation: &str, status: u8) -> String {
    format!(
        r#"<lrm id="l"><lrm_resources><lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="web_last_0" operation_key="web_{operation}_0" operation="{operation}" transition-key="7:1:0:x" transition-magic="0:{status};7:1:0:x" call-id="7" rc-code="{status}" op-status="0" interval="0"/></lrm_resource></lrm_resources></lrm>"#
    )
}

/// Returns the node of a pair that the delays protect in a split.
pub(crate) fn survivor(document: &str) -> Option<String> {
    let source = SourceFile::new("cib.xml", document);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let split = cluster.split(cluster.members()?.get(..1)?)?;
    match split.outcome {
        SplitOutcome::FirstWins(half) => Some(split.halves[half].nodes[0].name.to_string()),
        _ => None,
    }
}

/// Like [`history`], for an action that is in progress.
pub(crate) fn pending(action: &str) -> String {
    history(action, 193).replace(r#"op-status="0""#, r#"op-status="-1""#)
}

/// Builds a `corosync.conf` for these nodes, with ids that no node of [`nodes`] has.
pub(crate) fn corosync_conf(names: &[&str]) -> String {
    let node = |(id, name): (u8, &&str)| {
        format!("node {{\nring0_addr: 192.0.2.{id}\nname: {name}\nnodeid: {id}\n}}\n")
    };
    let members: String = (10..).zip(names).map(node).collect();
    let two_node = u8::from(names.len() == 2);
    format!(
        "totem {{\nversion: 2\n}}\nnodelist {{\n{members}}}\nquorum {{\nprovider: corosync_votequorum\ntwo_node: {two_node}\n}}\n"
    )
}
