//! A changed value of any attribute is a change for `cib-lint diff`, unless it is known to have no effect.

#![expect(clippy::print_stdout, reason = "test helpers, which print the counts")]

use std::collections::{BTreeMap, BTreeSet};

use cib_model::cib::{RawElement, RawNode};
use cib_model::diff::changes_between;
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::corpus;
use cib_tests::sample_size::sample_or_full;

/// An element, its ancestors from the innermost outwards, and its document.
struct Place<'p> {
    node: &'p RawNode<'p>,
    ancestors: Vec<&'p RawNode<'p>>,
    document: &'p RawElement<'p>,
    index: usize,
}

fn value<'n>(node: &'n RawNode<'_>, name: &str) -> Option<&'n str> {
    let attribute = node.attributes.iter().find(|it| it.name == name);
    attribute.map(|it| it.value.as_str())
}

impl Place<'_> {
    fn parent(&self) -> &str {
        &self.ancestors[0].tag
    }

    /// Returns the elements inside the ancestor at this distance, or inside the element itself for 0.
    fn inside(&self, distance: u32) -> impl Iterator<Item = &RawNode<'_>> {
        let (nodes, depth) = (&self.document.nodes, self.node.depth - distance);
        let start = nodes[..=self.index]
            .iter()
            .rposition(|it| it.depth == depth)
            .unwrap();
        nodes[start + 1..]
            .iter()
            .take_while(move |it| it.depth > depth)
    }
}

/// Returns the reason why another value of an attribute is no change, if there is one.
fn reason(place: &Place<'_>, name: &str) -> Option<&'static str> {
    const NAMED: &str = "primitive template group clone master bundle rsc_location rsc_colocation rsc_order rsc_ticket \
        resource_ref tag obj_ref alert acl_role acl_target acl_group acl_user role role_ref";
    const WRITTEN: [&str; 4] = [
        "cluster-infrastructure",
        "dc-version",
        "have-watchdog",
        "last-lrm-refresh",
    ];
    let (tag, own_name) = (&*place.node.tag, value(place.node, "name"));
    let has_twin = |it: &&RawNode<'_>| it.tag == "nvpair" && value(it, "name") == own_name;
    Some(match (tag, name) {
        (_, "id") if !NAMED.split_whitespace().any(|it| it == tag) => {
            "no command or setting depends on this id"
        }
        ("nvpair", "value") if WRITTEN.contains(&own_name?) => "the cluster writes this option",
        ("nvpair", "value") if place.inside(2).filter(has_twin).count() > 1 => {
            "another pair has precedence"
        }
        (
            "cluster_property_set" | "instance_attributes" | "meta_attributes" | "utilization",
            "score",
        ) => "the order of the sets stays, or no name is in two of them",
        ("rule", "score" | "role") if place.parent() != "rsc_location" => {
            "only the top rule of a location has a score and role"
        }
        ("rule", "boolean-op")
            if place
                .inside(0)
                .filter(|it| it.depth == place.node.depth + 1)
                .count()
                < 2 =>
        {
            "the rule has one condition"
        }
        ("expression", "value" | "type")
            if value(place.node, "operation")?.ends_with("defined") =>
        {
            "the test uses no value"
        }
        ("rsc_order", "score") => "only whether the score is 0 counts, and `kind` has precedence",
        ("rsc_order", "kind")
            if !["Mandatory", "Optional", "Serialize"].contains(&value(place.node, "kind")?) =>
        {
            "both values are invalid"
        }
        ("fencing-level", "index") => "the order of the levels stays",
        _ => return None,
    })
}

/// Returns a value that means something else.
fn other_value(name: &str, old: &str) -> String {
    let other = match (name, &*old.to_ascii_lowercase()) {
        (_, "true" | "yes" | "on") => "false",
        (_, "false" | "no" | "off") => "true",
        ("boolean-op", "or") => "and",
        ("boolean-op", _) => "or",
        ("kind", "optional") => "Serialize",
        ("kind", "mandatory" | "serialize") => "Optional",
        ("sequential" | "symmetrical", "1") => "0",
        (_, lower)
            if lower.contains(|c: char| c.is_ascii_digit()) || lower.contains("infinity") =>
        {
            "4711"
        }
        _ => return format!("{old}x"),
    };
    other.to_owned()
}

/// Changes each attribute of a document, unless its kind has been `tried` often enough. Returns the unreported ones.
fn unreported(
    text: &str,
    tried: &mut BTreeMap<String, usize>,
    reasons: &mut BTreeSet<&'static str>,
) -> Vec<String> {
    let source = SourceFile::new("old.xml", text);
    let Ok(parsed) = parse(&source) else {
        return Vec::new();
    };
    let (Some(document), old) = (parsed.raw_configuration(), Cluster::new(&parsed, None)) else {
        return Vec::new();
    };
    let (mut missed, mut ancestors, mut seen) =
        (Vec::new(), Vec::<&RawNode<'_>>::new(), BTreeSet::new());
    for (index, node) in document.nodes.iter().enumerate().skip(1) {
        ancestors.retain(|it| it.depth < node.depth);
        ancestors.extend(ancestors.is_empty().then_some(&document.nodes[0]));
        let place = Place {
            node,
            ancestors: ancestors.iter().rev().copied().collect(),
            document: &document,
            index,
        };
        for attribute in &node.attributes {
            let kind = format!("{}/{}@{}", place.parent(), node.tag, attribute.name);
            let count = tried.entry(kind.clone()).or_default();
            if *count >= sample_or_full(3, 20) || !seen.insert(kind.clone()) {
                continue;
            }
            *count += 1;
            let mut changed = text.to_owned();
            changed.replace_range(
                attribute.value.span().range(),
                &other_value(&attribute.name, attribute.value.as_str())
                    .replace(['&', '<', '"', '\''], "_"),
            );
            let changed = SourceFile::new("new.xml", changed);
            if changes_between(&old, &Cluster::new(&parse(&changed).unwrap(), None)).is_empty() {
                match reason(&place, &attribute.name) {
                    Some(reason) => drop(reasons.insert(reason)),
                    None => missed.push(format!("{kind} of {:?}", value(node, "id"))),
                }
            }
        }
        ancestors.push(node);
    }
    missed
}

#[test]
fn attributes_that_no_property_covers_are_changes() {
    let xml = r#"<cib><configuration><crm_config/><nodes><node id="1" uname="a" score="1"/></nodes><resources>
      <template id="t" class="lsb" type="t" description="d"><meta_attributes id="m"><nvpair id="p" name="priority" value="1"/></meta_attributes></template>
      <primitive id="r" template="t" future="a"><meta_attributes id="n"><nvpair id="q" name="priority" value="2"/></meta_attributes>
        <operations><op id="o" name="monitor" interval="1s" description="d"/></operations></primitive>
      <bundle id="b"><podman image="i"/><instance_attributes id="i"><nvpair id="j" name="a" value="b"/></instance_attributes></bundle>
      </resources><constraints><rsc_colocation id="c" rsc="r" with-rsc="b" score="1" rsc-instance="1"/></constraints>
      <alerts><alert id="a" path="/a"><recipient id="e" value="v" description="d"/></alert></alerts><future key="a"/>
      <acls><acl_role id="role" description="d"/><acl_target id="u" name="anna"/></acls></configuration></cib>"#;
    let mut missed = unreported(xml, &mut BTreeMap::new(), &mut BTreeSet::new());
    missed.sort();
    assert_eq!(missed, [""; 0]);
}

#[test]
#[ignore = "corpus: needs the corpus"]
fn every_attribute_of_the_corpus_counts_or_has_a_reason() {
    let Some(mut files) = corpus::files("changed attributes").unwrap() else {
        return;
    };
    files.sort_by_key(|file| file.bytes.len());
    let (mut tried, mut reasons, mut missed) = (BTreeMap::new(), BTreeSet::new(), Vec::new());
    for file in &files {
        let own = unreported(
            &String::from_utf8_lossy(&file.bytes),
            &mut tried,
            &mut reasons,
        );
        missed.extend(
            own.iter()
                .map(|it| format!("{}: {it}", file.path.display())),
        );
    }
    let changes: usize = tried.values().sum();
    println!(
        "{} kinds of attributes, {changes} changes; no effect: {reasons:#?}",
        tried.len()
    );
    assert!(missed.is_empty(), "{}", missed.join("\n"));
}
