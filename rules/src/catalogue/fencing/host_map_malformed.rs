//! `host-map-malformed`: an entry in `pcmk_host_map` is incomplete, or a comma joins two entries

use std::ops::Range;

use cib_model::Version;
use cib_model::cluster::host_map_entries;
use cib_model::text::quote_value;

use crate::context::Context;
use crate::finding::Finding;
use crate::fix::{Fix, Safety};
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;

pub(crate) const RULE: Rule = Rule {
    id: "host-map-malformed",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "An entry in `pcmk_host_map` is incomplete, or a comma joins two entries",
    why: "Pacemaker separates entries only at semicolons and spaces, and a node from its plug at `:` or `=`. \
          An entry without a node or without a plug fences nothing. A comma is part of the plug, as in \
          `node1:1,2` for two power supplies: from `node1:1,node2:2`, Pacemaker 3.0.2 and later read plug \
          `1,node2:2` for `node1`, and earlier releases read plug `2` for a node `1,node2`. Neither node is \
          fenced.",
    remedy: "Write `node1:plug1;node2:plug2`, without spaces around the colons. If the device knows the nodes \
          by their own names, use `pcmk_host_list`. `cib-lint --fix --unsafe-fixes` replaces the comma with a \
          semicolon; the device then fences nodes that it did not fence before.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "Commas between the entries",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:vm1«,»node2:vm2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "Semicolons between the entries",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:vm1; node2=vm2;"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (device, setting) in cx
        .cluster
        .fence_parameters_named(|name| name == "pcmk_host_map")
    {
        if setting.is_hidden() {
            continue;
        }
        let (text, id) = (setting.value.as_str(), quote_value(device.id()));
        let Some(MapError { range, kind }) = first_error(text) else {
            continue;
        };
        let entry = quote_value(&text[range.clone()]);
        let message = match kind {
            MapErrorKind::NoNode => {
                format!(
                    "the entry {entry} in the `pcmk_host_map` of the fence device {id} has no node: it fences nothing"
                )
            }
            MapErrorKind::NoPlug => {
                format!(
                    "the entry {entry} in the `pcmk_host_map` of the fence device {id} has no plug: it fences nothing"
                )
            }
            MapErrorKind::Comma => format!(
                "the `pcmk_host_map` of the fence device {id} has a comma between two entries: Pacemaker reads {}",
                describe_parsed_map(text, cluster.version)
            ),
        };
        let mut finding = Finding::for_device(device, setting.value.part(&range), message);
        finding = match kind {
            MapErrorKind::Comma => {
                let title = "separate the entries with `;`";
                let mut edits = cluster.edits();
                edits.set_part(setting.value, &range, ";");
                finding
                    .help(title)
                    .fix(Fix::new(Safety::Unsafe, title, edits))
            }
            MapErrorKind::NoNode | MapErrorKind::NoPlug => {
                finding.help("write each entry as `node:plug`, without spaces")
            }
        };
        cx.report(finding);
    }
}

/// A syntax error in `pcmk_host_map`, with its byte range.
struct MapError {
    range: Range<usize>,
    kind: MapErrorKind,
}

#[derive(Clone, Copy)]
enum MapErrorKind {
    NoNode,
    NoPlug,
    Comma,
}

fn first_error(text: &str) -> Option<MapError> {
    let mut start = 0;
    for word in text.split([';', ' ', '\t', '\n']) {
        let range = start..start + word.len();
        start = range.end + 1;
        if word.is_empty() {
            continue;
        }
        let kind = match word.split_once([':', '=']) {
            Some(("", _)) => MapErrorKind::NoNode,
            None | Some((_, "")) => MapErrorKind::NoPlug,
            Some((host, plug)) => {
                let Some(comma) = comma_between_entries(plug) else {
                    continue;
                };
                let at = range.start + host.len() + 1 + comma;
                return Some(MapError {
                    range: at..at + 1,
                    kind: MapErrorKind::Comma,
                });
            }
        };
        return Some(MapError { range, kind });
    }
    None
}

/// Returns the offset of a comma in `plug` that is followed by another `node:plug`, and so was meant as a separator.
fn comma_between_entries(plug: &str) -> Option<usize> {
    let comma = plug.find(',')?;
    let next = plug[comma + 1..].split(',').next()?;
    if next.contains([':', '=']) {
        return Some(comma);
    }
    let further = comma_between_entries(&plug[comma + 1..])?;
    Some(comma + 1 + further)
}

/// Describes the nodes and plugs that this release reads from a host map.
fn describe_parsed_map(text: &str, version: Version) -> String {
    let entries = host_map_entries(text, version);
    let entries = entries.iter().map(|entry| {
        let plug = quote_value(entry.plug.unwrap_or_default());
        format!("node {} with plug {plug}", quote_value(entry.host))
    });
    entries.collect::<Vec<_>>().join(", ")
}
