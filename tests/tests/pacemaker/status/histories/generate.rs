//! Generates a cluster with one resource, `r`, that has random failure settings and a random history on each node.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use cib_tests::random::Random;
use cib_tests::xml::nvpair;

pub(super) const NODES: [&str; 3] = ["n1", "n2", "n3"];

/// The time of the scheduler's run. With `failure-timeout`, results expire after 10 minutes.
pub(crate) const NOW: i64 = 1_790_000_000;

const ON_FAIL: [&str; 8] = [
    "ignore",
    "block",
    "stop",
    "restart",
    "standby",
    "fence",
    "demote",
    "restart-container",
];

/// The execution status and exit status of each failure: errors of the agent, then a timeout, a missing agent, a lost
/// executor and missing secrets.
#[rustfmt::skip]
const FAILURES: [(i64, i64); 16] = [
    (0, 1), (0, 1), (4, 1), (0, 2), (0, 3), (0, 4), (0, 5), (0, 6), (0, 7), (0, 7), (0, 42),
    (2, 1), (2, 198), (7, 5), (8, 1), (11, 1),
];

fn operation(random: &mut Random, (name, interval, role): (&str, u64, &str)) -> String {
    let id = format!("op-{name}-{interval}");
    let on_fail = random.pick(&ON_FAIL);
    let start = format!(r#"<op id="{id}" name="{name}" interval="{interval}s"{role}"#);
    match random.below(12) {
        0..4 => format!(r#"{start} on-fail="{on_fail}"/>"#),
        4 => format!(
            r#"{start}><meta_attributes id="{id}-meta">{}</meta_attributes></op>"#,
            nvpair(&id, "on-fail", on_fail)
        ),
        5 if interval > 0 => format!(r#"{start} enabled="false"/>"#),
        6..9 if interval == 0 => String::new(),
        _ => format!("{start}/>"),
    }
}

/// The history of `r` on one node. As in Pacemaker's controller, a result replaces the entry with the same id.
#[derive(Default)]
struct Recorder {
    entries: BTreeMap<String, String>,
    counts: BTreeMap<String, (u32, i64)>,
    call: i64,
    time: i64,
}

impl Recorder {
    fn record(&mut self, (task, seconds, expected): (&str, u64, i64), (status, code): (i64, i64)) {
        let (interval, time) = (seconds * 1000, self.time);
        let has_failed = status > 0 || (status == 0 && code != expected && code < 190);
        let mut ids = Vec::from_iter(has_failed.then(|| "r_last_failure_0".to_owned()));
        match interval {
            0 => ids.push("r_last_0".to_owned()),
            _ if has_failed => {}
            _ => ids.push(format!("r_monitor_{interval}")),
        }
        if has_failed && (task, interval) != ("monitor", 0) {
            let count = self.counts.entry(format!("{task}_{interval}")).or_default();
            *count = (
                if task == "start" {
                    1_000_000
                } else {
                    count.0 + 1
                },
                time,
            );
        }
        let key = format!(
            "1:{}:{expected}:00000000-0000-0000-0000-000000000000",
            self.call
        );
        let call = if status < 0 { -1 } else { self.call };
        // The digests of an empty parameter list, without and with the default timeout.
        let digest = match interval {
            0 => "f2317cad3d54cec5d7d7aa7d0bf35cf8",
            _ => "4811cef7f7f94e3a35a70be7916cb2fd",
        };
        for id in ids {
            let entry = format!(
                r#"<lrm_rsc_op id="{id}" operation_key="r_{task}_{interval}" operation="{task}" call-id="{call}" rc-code="{code}" op-status="{status}" interval="{interval}" last-rc-change="{time}" transition-key="{key}" transition-magic="{status}:{code};{key}" crm_feature_set="3.16.1" op-digest="{digest}"/>"#
            );
            self.entries.insert(id, entry);
        }
    }

    fn pass_time(&mut self, random: &mut Random) {
        self.time = (self.time + random.pick(&[0, 0, 1, 5, 900])).min(NOW);
    }

    /// Runs an operation, which may fail. A recurring monitor has several results with one call id.
    fn run(&mut self, random: &mut Random, operation: (&str, u64, i64), is_promotable: bool) {
        let (task, interval, expected) = operation;
        self.call += 1;
        for _ in 0..=if interval > 0 { random.below(3) } else { 0 } {
            self.pass_time(random);
            let result = match random.below(16) {
                0..3 => *random.pick(&FAILURES),
                3 if task == "monitor" && is_promotable => (0, *random.pick(&[0, 8, 9, 191])),
                3 if task == "monitor" => (0, *random.pick(&[0, 190])),
                _ => (0, expected),
            };
            self.record(operation, result);
        }
    }
}

/// Returns the transient attributes and the history of a node: a probe, then the first steps of the life cycle.
fn random_history(random: &mut Random, node: &str, is_promotable: bool, is_used: bool) -> String {
    let mut recorder = Recorder {
        time: NOW - random.pick(&[100, 1000, 5000]),
        ..Recorder::default()
    };
    let mut cycle = vec![("start", 0, 0), ("monitor", 10, 0)];
    if is_promotable {
        cycle.extend([("promote", 0, 0), ("monitor", 5, 8), ("demote", 0, 0)]);
    }
    cycle.push(("stop", 0, 0));
    recorder.run(random, ("monitor", 0, 7), is_promotable);
    let steps = if is_used {
        1 + random.below(2 * cycle.len())
    } else {
        0
    };
    let mut operations = cycle.into_iter().cycle();
    for operation in operations.by_ref().take(steps) {
        recorder.run(random, operation, is_promotable);
    }
    if is_used && random.once_in(6) {
        recorder.call += 1;
        recorder.pass_time(random);
        recorder.record(operations.next().unwrap(), (-1, 193));
    }
    let mut attributes = nvpair(node, "master-r", "5");
    for (operation, (count, time)) in &recorder.counts {
        for (name, value) in [("fail-count", i64::from(*count)), ("last-failure", *time)] {
            let _ = write!(
                attributes,
                r#"<nvpair id="{node}-{name}-{operation}" name="{name}-r#{operation}" value="{value}"/>"#
            );
        }
    }
    let mut entries: Vec<_> = recorder.entries.into_values().collect();
    entries.sort_by_cached_key(|_| random.number());
    format!(
        r#"<transient_attributes id="{node}"><instance_attributes id="status-{node}">{attributes}</instance_attributes></transient_attributes>
<lrm id="{node}"><lrm_resources><lrm_resource id="r" class="ocf" provider="pacemaker" type="Stateful">
{}
</lrm_resource></lrm_resources></lrm>"#,
        entries.join("\n")
    )
}

fn random_resource(random: &mut Random, is_promotable: bool) -> String {
    let mut operations = vec![("start", 0, ""), ("stop", 0, ""), ("monitor", 10, "")];
    if is_promotable {
        operations.extend([
            ("promote", 0, ""),
            ("demote", 0, ""),
            ("monitor", 5, r#" role="Promoted""#),
        ]);
    }
    let operations: String = operations
        .into_iter()
        .map(|it| operation(random, it))
        .collect();
    let settings = [
        (3, "failure-timeout", "10min"),
        (4, "migration-threshold", "2"),
        (10, "is-managed", "false"),
    ];
    let settings = settings
        .into_iter()
        .filter(|(times, ..)| random.once_in(*times));
    let meta: String = settings
        .map(|(_, name, value)| nvpair("r", name, value))
        .collect();
    let primitive = format!(
        r#"<primitive id="r" class="ocf" provider="pacemaker" type="Stateful"><meta_attributes id="r-meta">{meta}</meta_attributes><operations>{operations}</operations></primitive>"#
    );
    if !is_promotable {
        return primitive;
    }
    let meta = nvpair("c", "promotable", "true");
    format!(
        r#"<clone id="c"><meta_attributes id="c-meta">{meta}</meta_attributes>{primitive}</clone>"#
    )
}

pub(crate) fn random_cib(random: &mut Random) -> String {
    let is_promotable = random.once_in(3);
    let fencing = nvpair(
        "o",
        "stonith-enabled",
        random.pick::<&str>(&["true", "false"]),
    );
    let resource = random_resource(random, is_promotable);
    let default = random
        .once_in(3)
        .then(|| nvpair("d", "on-fail", random.pick::<&str>(&ON_FAIL)));
    let (mut nodes, mut states) = (String::new(), String::new());
    for node in NODES {
        let is_used = node == "n1" || random.once_in(if is_promotable { 2 } else { 6 });
        let history = random_history(random, node, is_promotable, is_used);
        let _ = write!(nodes, r#"<node id="{node}" uname="{node}"/>"#);
        let _ = writeln!(
            states,
            r#"<node_state id="{node}" uname="{node}" in_ccm="true" crmd="online" join="member" expected="member">{history}</node_state>"#
        );
    }
    format!(
        r#"<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="n1" execution-date="{NOW}"><configuration>
<crm_config><cluster_property_set id="o">{fencing}</cluster_property_set></crm_config><nodes>{nodes}</nodes>
<resources><primitive id="f" class="stonith" type="fence_xvm"/>{resource}</resources><constraints/>
<op_defaults><meta_attributes id="d">{}</meta_attributes></op_defaults></configuration><status>
{states}</status></cib>"#,
        default.unwrap_or_default()
    )
}
