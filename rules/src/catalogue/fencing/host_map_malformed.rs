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
        let Some(Flaw { range, kind }) = first_flaw(text) else {
            continue;
        };
        let entry = quote_value(&text[range.clone()]);
        let message = match kind {
            Kind::NoNode => {
                format!(
                    "the entry {entry} in the `pcmk_host_map` of the fence device {id} has no node: it fences nothing"
                )
            }
            Kind::NoPlug => {
                format!(
                    "the entry {entry} in the `pcmk_host_map` of the fence device {id} has no plug: it fences nothing"
                )
            }
            Kind::Comma => format!(
                "the `pcmk_host_map` of the fence device {id} has a comma between two entries: Pacemaker reads {}",
                as_read(text, cluster.version)
            ),
        };
        let mut finding = Finding::of_device(device, setting.value.part(&range), message);
        finding = match kind {
            Kind::Comma => {
                let title = "separate the entries with `;`";
                let mut edits = cluster.edits();
                edits.set_part(setting.value, &range, ";");
                finding
                    .help(title)
                    .fix(Fix::new(Safety::Unsafe, title, edits))
            }
            Kind::NoNode | Kind::NoPlug => {
                finding.help("write each entry as `node:plug`, without spaces")
            }
        };
        cx.report(finding);
    }
}

/// What is wrong with a map, and where.
struct Flaw {
    range: Range<usize>,
    kind: Kind,
}

#[derive(Clone, Copy)]
enum Kind {
    NoNode,
    NoPlug,
    Comma,
}

fn first_flaw(text: &str) -> Option<Flaw> {
    let mut start = 0;
    for word in text.split([';', ' ', '\t', '\n']) {
        let range = start..start + word.len();
        start = range.end + 1;
        if word.is_empty() {
            continue;
        }
        let kind = match word.split_once([':', '=']) {
            Some(("", _)) => Kind::NoNode,
            None | Some((_, "")) => Kind::NoPlug,
            Some((host, plug)) => {
                let Some(comma) = comma_between_entries(plug) else {
                    continue;
                };
                let at = range.start + host.len() + 1 + comma;
                return Some(Flaw {
                    range: at..at + 1,
                    kind: Kind::Comma,
                });
            }
        };
        return Some(Flaw { range, kind });
    }
    None
}

/// Where a plug has a comma that was meant to end the entry: another `node:plug` follows.
fn comma_between_entries(plug: &str) -> Option<usize> {
    let comma = plug.find(',')?;
    let next = plug[comma + 1..].split(',').next()?;
    if next.contains([':', '=']) {
        return Some(comma);
    }
    let further = comma_between_entries(&plug[comma + 1..])?;
    Some(comma + 1 + further)
}

/// The nodes and plugs that this release reads from a map.
fn as_read(text: &str, version: Version) -> String {
    let entries = host_map_entries(text, version);
    let entries = entries.iter().map(|entry| {
        let plug = quote_value(entry.plug.unwrap_or_default());
        format!("node {} with plug {plug}", quote_value(entry.host))
    });
    entries.collect::<Vec<_>>().join(", ")
}
