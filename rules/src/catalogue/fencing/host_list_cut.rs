//! `host-list-cut`: an entry in `pcmk_host_list` is truncated or ignored

use std::ops::Range;

use cib_model::cluster::{host_list_entries, is_host_list_character};
use cib_model::text::quote_value;

use crate::context::Context;
use crate::finding::Finding;
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;

pub(crate) const RULE: Rule = Rule {
    id: "host-list-cut",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An entry in `pcmk_host_list` is truncated or ignored",
    why: "Pacemaker reads the list like the output of a fence agent: a name ends at the first character other \
          than a letter, digit, `_`, `-` or `.`, so a plug after a colon is lost. It ignores the words `on` \
          and `off`, and every line that contains `invalid` or `variable`. The device does not fence a node \
          whose entry is ignored.",
    remedy: "Write only node names, separated by spaces or commas. Set plugs in `pcmk_host_map`.",
    references: &[references::FENCING],
    bad: &[
        Example::new(
            "A plug after the node name",
            r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="«node1:vm1» node2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        ),
        Example::new(
            "A node named `off`",
            r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 «off»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "Only node names",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1,node-2; node_3.example.com"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for (device, setting) in cx
        .cluster
        .fence_parameters_named(|name| name == "pcmk_host_list")
    {
        if setting.is_hidden() {
            continue;
        }
        let text = setting.value.as_str();
        if is_read_unchanged(text) || text.contains(['"', '\'']) {
            continue;
        }
        let id = quote_value(device.id());
        let read = host_list_entries(text);
        for word in word_ranges(text) {
            let at = read.partition_point(|it| it.range.start < word.start);
            let kept = read.get(at).filter(|it| it.range == word);
            if kept.is_some_and(|kept| kept.host_range == kept.range) {
                continue;
            }
            let entry = quote_value(&text[word.clone()]);
            let message = match kept {
                Some(kept) => format!(
                    "the entry {entry} in the `pcmk_host_list` of the fence device {id} is \
                     truncated: Pacemaker reads it as {}",
                    quote_value(kept.host)
                ),
                None if causes_line_skip(&text[word.clone()]) => format!(
                    "the entry {entry} in the `pcmk_host_list` of the fence device {id} makes \
                     Pacemaker ignore the whole line"
                ),
                // Another word makes Pacemaker skip the whole line.
                None if text.split('\n').any(causes_line_skip) => continue,
                None => format!(
                    "the entry {entry} in the `pcmk_host_list` of the fence device {id} is ignored"
                ),
            };
            cx.report(
                Finding::for_device(device, setting.value.part(&word), message)
                    .help("write node names separated by spaces; set plugs in `pcmk_host_map`"),
            );
            break;
        }
    }
}

/// Returns whether Pacemaker reads every word of the list unchanged. This is the fast path for nearly all lists.
fn is_read_unchanged(text: &str) -> bool {
    let is_skipped =
        |word: &[u8]| word.eq_ignore_ascii_case(b"on") || word.eq_ignore_ascii_case(b"off");
    text.bytes()
        .all(|byte| byte == b' ' || is_host_list_character(byte.into()))
        && !text.as_bytes().split(|byte| *byte == b' ').any(is_skipped)
        && !causes_line_skip(text)
}

fn causes_line_skip(text: &str) -> bool {
    text.contains("invalid") || text.contains("variable")
}

/// Returns the byte range of each word in a host list.
fn word_ranges(text: &str) -> impl Iterator<Item = Range<usize>> {
    let mut start = 0;
    let words = text.split(|c: char| matches!(c, ',' | ';') || c.is_ascii_whitespace());
    let ranges = words.map(move |word| {
        let range = start..start + word.len();
        start = range.end + 1;
        range
    });
    ranges.filter(|range| !range.is_empty())
}
