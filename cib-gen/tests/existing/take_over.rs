//! Taking over existing fencing keeps the machine of every node, and the survivor of a split.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use std::collections::{BTreeMap, BTreeSet};

use cib_gen::{Agent, ClusterContext, Encryption, Hypervisor, Note, Problem, Spec, recover};
use cib_lint::fencing::{Coverage, FencingCheck};
use cib_model::text::{Edit, apply_edits};
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::sample_size::sweep;
use cib_tests::text::Assertions as _;
use cib_tests::{cases, corpus};

use crate::bases::{
    ON, URI, cib, device, host_table, merge_into, merged, nodes, option, parsed_spec, reviewed,
    spec, survivor,
};

type Parameters<'p> = &'p [(&'p str, &'p str)];

/// Builds a hand-written `fence_virsh` device that has the id which cib-gen would choose.
fn virsh(node: &str, more: Parameters<'_>) -> String {
    let domain = format!("vm-{node}");
    let usual = [
        ("ip", "h"),
        ("username", "root"),
        ("identity_file", "/root/.ssh/fence"),
        ("plug", &domain),
        ("pcmk_host_list", node),
    ];
    device(&format!("fence-{node}"), &[&usual, more].concat(), "")
        .replace("external/libvirt", "fence_virsh")
}

fn pair(resources: &str) -> String {
    cib([ON, &nodes(&["a", "b"]), resources, ""])
}

fn virsh_spec(guests: &str) -> Spec {
    parsed_spec(&host_table(
        "h",
        &format!("agent = 'fence_virsh'\nguests = [{guests}]"),
    ))
}

/// Runs `cib-gen spec`, and merges its output with `--adopt`. Its verdicts must be those of `cib-lint fencing`.
fn take_over(base: &str) -> Result<String, cib_gen::Error> {
    let text = recover(&SourceFile::new("base", base), None)?.to_toml();
    let spec = Spec::from_toml(&text, Encryption::Optional)?;
    let result = reviewed(&spec.adopting(), base)?;

    let document = result.generated.document;
    let mut config = cib_lint::Config::standard();
    config.pacemaker = Some(result.generated.plan.version);
    let check =
        FencingCheck::new(&[SourceFile::new("cib.xml", document.as_str())], &config).unwrap();
    for (ours, theirs) in result
        .fencing
        .unwrap()
        .nodes
        .iter()
        .zip(&check.report.nodes)
    {
        assert_eq!(ours.coverage, theirs.coverage, "{document}");
    }
    Ok(document)
}

fn with_cluster<T>(document: &str, read: impl FnOnce(&Cluster<'_>) -> T) -> Option<T> {
    let source = SourceFile::new("cib.xml", document);
    Some(read(&Cluster::new(&parse(&source).ok()?, None)))
}

/// Returns the hosts and domains through which libvirt may fence each node.
fn machines(cluster: &Cluster<'_>) -> BTreeMap<String, BTreeSet<(Option<String>, String)>> {
    let mut machines: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for node in cluster.nodes().unwrap_or_default() {
        for device in cluster.fence_devices() {
            if node.kind != cib_model::cluster::NodeKind::Guest
                && Agent::named(device.agent()).is_some()
                && device.can_fence(&node.name) != Some(false)
            {
                let host = cluster.endpoint(device).map(|endpoint| endpoint.host);
                let domain = cluster.plug(device, &node.name).unwrap_or(&node.name);
                machines
                    .entry(node.name.to_string())
                    .or_default()
                    .insert((host, domain.to_owned()));
            }
        }
    }
    machines
}

/// Returns the document as it is, with its devices renamed, and with its nodes and devices in reverse order.
fn variants(cluster: &Cluster<'_>) -> [String; 3] {
    let source = cluster.parsed().source;
    let mut renamed = source.text().to_owned();
    for (at, device) in cluster.fence_devices().iter().enumerate() {
        let ours = device
            .only_target()
            .map(|target| format!("fence-{}", target.name));
        let new = ours
            .filter(|id| !renamed.contains(&format!("\"{id}\"")))
            .unwrap_or(format!("renamed-{at}"));
        for before in ["id=\"", "rsc=\"", "first=\"", "then=\"", "devices=\"", ","] {
            for after in ['"', ','] {
                renamed = renamed.replace(
                    &format!("{before}{}{after}", device.id()),
                    &format!("{before}{new}{after}"),
                );
            }
        }
    }

    let nodes: Vec<_> = cluster.cib.nodes().map(|node| node.place.whole).collect();
    let plain = cluster
        .fence_devices()
        .iter()
        .filter(|device| device.resource.container.is_none());
    let devices: Vec<_> = plain
        .map(|device| device.resource.primitive.place.whole)
        .collect();
    let mut edits = Vec::new();
    for spans in [nodes, devices] {
        for (span, other) in spans.iter().zip(spans.iter().rev()) {
            edits.push(Edit {
                span: *span,
                text: source.slice(*other).to_owned(),
            });
        }
    }
    edits.sort_by_key(|edit| edit.span);
    [
        source.text().to_owned(),
        renamed,
        apply_edits(source.text(), &edits),
    ]
}

/// Takes over each variant of each cluster with libvirt fencing. Returns the numbers of accepted and refused variants.
#[expect(clippy::print_stdout, reason = "shows the refusals with `--nocapture`")]
fn take_over_all(documents: impl IntoIterator<Item = (String, String)>) -> (usize, usize) {
    let (mut accepted, mut refused) = (0, 0);
    for (name, document) in documents {
        let Some(before) = with_cluster(&document, machines).filter(|nodes| !nodes.is_empty())
        else {
            continue;
        };
        for base in with_cluster(&document, variants).unwrap() {
            let result = match take_over(&base) {
                Ok(result) => result,
                Err(error) => {
                    println!("refused: {name}: {error}");
                    refused += 1;
                    continue;
                }
            };
            accepted += 1;

            let after = with_cluster(&result, machines).unwrap();
            for (node, old) in &before {
                // A device without a host list may lose the nodes that have their own device.
                // A node is left without a machine only if it had none but the domain of another node.
                let is_of_other =
                    |(_, domain): &(_, String)| domain != node && before.contains_key(domain);
                let is_kept = match after.get(node) {
                    Some(new) => new.is_subset(old),
                    None => old.iter().all(is_of_other),
                };
                assert!(is_kept, "{name}: {before:?}\n{after:?}");
            }
            if let Some(old) = survivor(&base) {
                assert_eq!(survivor(&result), Some(old), "{name}");
            }
        }
    }
    println!("{accepted} accepted, {refused} refused");
    (accepted, refused)
}

#[test]
#[ignore = "corpus: needs the corpus"]
fn keeps_machines_and_survivor_in_corpus() {
    let Some(files) = corpus::files("taking over real CIBs").unwrap() else {
        return;
    };
    let documents = sweep(&files, |file| file.name()).into_iter().map(|file| {
        (
            file.path.display().to_string(),
            String::from_utf8_lossy(&file.bytes).into_owned(),
        )
    });
    let (accepted, refused) = take_over_all(documents);
    assert!(accepted > refused);
}

#[test]
#[ignore = "slow: many combinations"]
fn keeps_machines_and_survivor_in_examples() {
    let mut documents = Vec::new();
    for rule in cib_rules::ALL {
        for example in cases::all(rule) {
            let (text, _) = cases::unmark(example.xml);
            if Agent::ALL.iter().any(|agent| text.contains(agent.name()))
                && with_cluster(&text, |cluster| cluster.nodes().is_some()) == Some(true)
            {
                documents.push((cases::name(rule, example), cases::whole_document(&text).0));
            }
        }
    }
    assert!(take_over_all(documents.into_iter()).0 > 0);
}

#[test]
fn defaults_keep_every_kind_of_delay() {
    let delays = |cluster: &Cluster<'_>| -> Vec<_> {
        let devices = cluster.fence_devices().iter().zip(["a", "b"]);
        devices
            .map(|(device, node)| cluster.delay_with_agent(device, node))
            .collect()
    };
    let cases: [[Parameters<'_>; 2]; 7] = [
        [&[("pcmk_delay_base", "5s")], &[]],
        [&[], &[("pcmk_delay_base", "30")]],
        [&[], &[("delay", "10")]],
        [&[], &[("pcmk_delay_max", "15")]],
        [&[("pcmk_delay_base", "5s")], &[("delay", "15")]],
        [&[("pcmk_delay_base", "2s")], &[("pcmk_delay_base", "8s")]],
        [&[("pcmk_delay_max", "20")], &[("pcmk_delay_max", "20")]],
    ];
    for [first, second] in cases {
        for members in [&["a", "b"][..], &["a", "b", "c"]] {
            let base = cib([
                ON,
                &nodes(members),
                &(virsh("a", first) + &virsh("b", second)),
                "",
            ]);
            let by_hand = merge_into(&virsh_spec("'a:vm-a', 'b:vm-b'").adopting(), &base)
                .unwrap()
                .document;
            for result in [by_hand, take_over(&base).unwrap()] {
                assert_eq!(
                    with_cluster(&result, delays),
                    with_cluster(&base, delays),
                    "{base}"
                );
            }
        }
    }
}

/// Before Pacemaker 2.1.6, the delay is a part of the fencing timeout.
#[test]
fn fencing_timeout_covers_kept_delay() {
    for (version, timeout) in [("2.1.5", 110), ("2.1.6", 60)] {
        let options = format!("{ON}{}", option("v", "dc-version", version));
        let devices = virsh("a", &[("pcmk_delay_base", "90s")]) + &virsh("b", &[]);
        let base = cib([&options, &nodes(&["a", "b"]), &devices, ""]);
        let spec = virsh_spec("'a:vm-a', 'b:vm-b'").adopting();
        let document = merge_into(&spec, &base).unwrap().document;
        let seconds = with_cluster(&document, |cluster| {
            cluster.fencing_timeout().unwrap().seconds_rounded_up()
        });
        assert_eq!(seconds, Some(timeout), "{document}");
    }
}

#[test]
fn default_delay_does_not_compete_with_priorities() {
    let options = format!("{ON}{}", option("p", "priority-fencing-delay", "10s"));
    let generated = merged(&cib([&options, &nodes(&["a", "b"]), "", ""]), &["a", "b"]);
    assert_eq!(generated.plan.notes, [Note::PriorityDecides]);
    generated.document.assert_lacks("pcmk_delay_base");
}

#[test]
fn forgotten_domain_is_refused_with_its_name() {
    let ours = merged(&pair(""), &["a:vm-a", "b"]).document;
    for base in [&ours, &pair(&virsh("a", &[]))] {
        let error = merge_into(&spec(&["a", "b"]).adopting().pruning(), base).unwrap_err();
        assert!(
            error.problem.help().unwrap().starts_with("use `a:vm-a`"),
            "{error}"
        );
    }
    merged(&ours, &["a:a", "b"]).document.assert_lacks("vm-a");
}

#[test]
fn device_with_foreign_settings_belongs_to_user() {
    let base = pair(&virsh("a", &[]));
    let error = merge_into(&virsh_spec("'a:vm-a'"), &base).unwrap_err();
    assert!(matches!(error.problem, Problem::Foreign { .. }), "{error}");
    assert!(
        merge_into(&virsh_spec("'b'").pruning(), &base)
            .unwrap()
            .document
            .contains(&virsh("a", &[]))
    );
}

#[test]
fn takes_over_device_without_host_list() {
    let bare = |id: &str| format!(r#"<primitive id="{id}" class="stonith" type="fence_xvm"/>"#);
    let result = take_over(&pair(&bare("xvm"))).unwrap();
    result.assert_has(r#"name="pcmk_host_map" value="a:a;b:b""#);
    assert_eq!(result.matches("<primitive").count(), 1);

    let error = take_over(&pair(&(bare("one") + &bare("two")))).unwrap_err();
    assert!(matches!(error.problem, Problem::NotSaid { .. }), "{error}");
}

#[test]
fn guests_default_to_nodes_with_their_domains() {
    let base = SourceFile::new("base", pair(&virsh("b", &[])));
    let hypervisor = Hypervisor::new(URI, Agent::Libvirt, None);
    let result =
        Spec::for_cluster_nodes(hypervisor, &ClusterContext::of(&base), Encryption::Required);
    assert_eq!(result.unwrap().guests(), spec(&["a", "b:vm-b"]).guests());
}

#[test]
fn ban_shows_target_of_device_without_host_list() {
    let devices = (virsh("a", &[]) + &virsh("b", &[("pcmk_delay_base", "10")]))
        .replace("pcmk_host_list", "debug_file");
    let bans =
        ["a", "b"].map(|node| crate::bases::ban(&format!("fence-{node}"), node, "-INFINITY"));
    let result = take_over(&cib([ON, &nodes(&["a", "b"]), &devices, &bans.concat()])).unwrap();
    assert_eq!(result.matches("<primitive").count(), 2);
    result.assert_has(r#"value="a:vm-a""#);
    assert_eq!(survivor(&result).unwrap(), "b");

    // Without the bans, the devices stay, and their delays leave the split open.
    let beside = merge_into(&virsh_spec("'a:vm-a', 'b:vm-b'"), &pair(&devices)).unwrap();
    assert!(
        beside
            .plan
            .notes
            .iter()
            .any(|note| matches!(note, Note::UnlistedDeviceStays { .. }))
    );
    assert_eq!(survivor(&beside.document), None);
}

#[test]
fn saved_start_failure_changes_no_verdict() {
    let status = r#"<status><node_state id="2" uname="b" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="2"><lrm_resources>
        <lrm_resource id="fence-a" class="stonith" type="fence_virsh">
        <lrm_rsc_op id="fence-a_last_failure_0" operation="start" transition-key="1:1:0:x" call-id="1" rc-code="1" op-status="0" interval="0"/>
        </lrm_resource></lrm_resources></lrm></node_state></status>"#;
    let base = pair(&(virsh("a", &[]) + &virsh("b", &[]))).replace("<status/>", status);
    let document = take_over(&base).unwrap();
    document.assert_has("last_failure");

    let sources = [SourceFile::new("cib.xml", document)];
    let saved = FencingCheck::new(&sources, &cib_lint::Config::standard()).unwrap();
    assert_eq!(saved.report.nodes[0].coverage, Coverage::Covered);
    let live = FencingCheck::new(&sources, &cib_lint::Config::live()).unwrap();
    assert_eq!(live.report.nodes[0].coverage, Coverage::Undecided);
}
