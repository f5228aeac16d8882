//! Property tests over random specifications and bases.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use cib_gen::{ClusterContext, Encryption, Generated, Note, Spec};
use cib_lint::{Config, Linter, Severity};
use cib_model::cib::Attr;
use cib_model::cluster::FenceDevice;
use cib_model::text::{Edit, apply_edits};
use cib_model::{Cib, Cluster, SourceFile, parse};
use cib_tests::sample_size::sweep_size;
use proptest::collection::{btree_map, vec};
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;

use crate::bases::generate;

const OWN: &str = "external/libvirt";

prop_compose! {
    /// Generates a valid guest: `node` or `node:domain`.
    fn guest()(
        // Prefer names for which the base may already have a device.
        node in prop_oneof![2 => "[a-dA-B]", 1 => "[a-c]-2|a-ban|a-params", 1 => "[A-Za-z_][A-Za-z0-9_.-]{0,6}"],
        domain in option::of("[a-z][A-Za-z0-9_.-]{0,6}"),
    ) -> String {
        match domain {
            Some(domain) => format!("{node}:{domain}"),
            None => node,
        }
    }
}

fn uri() -> impl Strategy<Value = String> {
    let host = "[a-z][a-z0-9]{0,4}(\\.example)?";
    let form = select(vec![
        ("lxc+ssh://root@", "/"),
        ("qemu+ssh://", "/system"),
        ("xen+ssh://root@", "/?no_tty=1&keyfile=/root/id"),
        ("lxc+tls://", "/"),
        ("qemu+libssh2://u@", ":2222/system"),
        ("lxc+ssh://", "/system"),
        ("vbox+ssh://", "/session"),
        ("hyperv://", "/"),
    ]);
    (form, host).prop_map(|((before, after), host)| format!("{before}hypervisor-{host}{after}"))
}

/// Generates the TOML text of a specification.
fn spec_text() -> impl Strategy<Value = String> {
    let times = option::of((60_u32..3600, 30_u32..120));
    let hypervisor = (vec(guest(), 1..4), times);
    let delay = option::of(1_u32..60);
    (btree_map(uri(), hypervisor, 1..4), delay).prop_map(|(hypervisors, delay)| {
        let mut text = delay.map_or_else(String::new, |delay| format!("delay = \"{delay}s\"\n"));
        for (uri, (guests, times)) in hypervisors {
            let _ = write!(
                text,
                "[[hypervisor]]\nuri = \"{uri}\"\nguests = {guests:?}\n"
            );
            if let Some((interval, timeout)) = times {
                let _ = write!(
                    text,
                    "monitor-interval = \"{interval}s\"\nmonitor-timeout = \"{timeout}s\"\n"
                );
            }
        }
        text
    })
}

/// Generates valid specifications, discarding those with colliding names.
fn spec() -> impl Strategy<Value = Spec> {
    spec_text().prop_filter_map("two guests of one name", |text| {
        Spec::from_toml(&text, Encryption::Required).ok()
    })
}

/// The line endings of a generated base.
#[derive(Debug, Clone, Copy)]
enum Layout {
    Lines,
    WindowsLines,
    OneLine,
}

prop_compose! {
    /// Generates a user's configuration: options, resources, a comment, devices that may resemble cib-gen's, and a
    /// status.
    fn base()(
        layout in select(vec![Layout::Lines, Layout::WindowsLines, Layout::OneLine]),
        mark in any::<bool>(),
        fencing in option::of(select(vec!["true", "false", "off", "1", "what"])),
        set in select(vec!["cib-bootstrap-options", "x", "fence-a-params"]),
        closed in vec(any::<bool>(), 4),
        others in vec(("[a-z]{1,3}|fence-[a-c](-2)?", select(vec![OWN, "fence_ipmilan"]), "[a-d]"), 0..4),
        epoch in 1_u32..1000,
        updates in 0_u32..100_000,
    ) -> String {
        let n = match layout { Layout::OneLine => "", _ => "\n" };
        let section = |tag: &str, closed: bool, content: &str| match (content, closed) {
            ("", true) => format!("    <{tag} />{n}"),
            _ => format!("    <{tag}>{n}{content}    </{tag}>{n}"),
        };
        let option = fencing.map_or_else(String::new, |value| format!(
            "      <cluster_property_set id='{set}'><nvpair id=\"{set}-1\" name=\"stonith-enabled\" value='{value}'/></cluster_property_set>{n}"
        ));
        let mut ids = BTreeSet::new();
        let mut resources = String::new();
        for (id, agent, target) in others {
            if ids.insert(id.clone()) && id != set {
                let _ = write!(resources, "      <primitive class=\"stonith\" id=\"{id}\" type=\"{agent}\"><!-- theirs -->\
                     <instance_attributes id=\"{id}.i\"><nvpair id=\"{id}.h\" name=\"hostlist\" value=\"{target}\"/>\
                     <nvpair id=\"{id}.l\" name=\"pcmk_host_list\" value=\"{target}\"/></instance_attributes></primitive>{n}");
            }
        }
        let text = format!(
            "<cib validate-with=\"pacemaker-3.9\" epoch=\"{epoch}\" num_updates='{updates}' admin_epoch=\"0\">{n}  <configuration>{n}{}{}{}{}  </configuration>{n}  <status><node_state id=\"1\" uname=\"a\"/></status>{n}</cib>{n}<!-- é -->",
            section("crm_config", closed[0], &option),
            section("nodes", closed[1], ""),
            section("resources", closed[2], &resources),
            section("constraints", closed[3], ""),
        );
        let text = match layout { Layout::WindowsLines => text.replace('\n', "\r\n"), _ => text };
        if mark { format!("\u{feff}{text}") } else { text }
    }
}

fn merge(spec: &Spec, base: &str) -> Option<Generated> {
    let source = SourceFile::new("base", base);
    generate(spec, &ClusterContext::of(&source)).ok()
}

/// Reverts the edits in the generated configuration, last edit first.
fn revert_edits(base: &str, generated: &Generated) -> String {
    let mut text = generated.configuration.clone();
    let grown = |edits: &[Edit]| {
        let grown: usize = edits.iter().map(|edit| edit.text.len()).sum();
        let gone: usize = edits.iter().map(|edit| edit.span.range().len()).sum();
        (grown, gone)
    };
    for (at, edit) in generated.edits.iter().enumerate().rev() {
        let (grown, gone) = grown(&generated.edits[..at]);
        let start = edit.span.range().start + grown - gone;
        text.replace_range(start..start + edit.text.len(), &base[edit.span.range()]);
    }
    text
}

/// Returns the XML of all primitives and location constraints that cib-gen does not manage, by id.
fn unmanaged_elements(cib: &Cib<'_>, own: &BTreeSet<String>) -> BTreeMap<String, String> {
    let id = |id: &Option<Attr<'_, cib_model::value::Id>>| {
        id.as_ref().map_or("", Attr::as_str).to_owned()
    };
    let primitives = cib
        .primitives()
        .filter(|primitive| !own.contains(&id(&primitive.id)));
    let primitives = primitives.map(|primitive| (id(&primitive.id), primitive.to_xml("primitive")));
    let locations = cib.locations();
    let locations = locations.filter(|it| {
        !it.rsc
            .as_ref()
            .is_some_and(|rsc| own.contains(rsc.as_str()))
    });
    let locations = locations.map(|location| (id(&location.id), location.to_xml("rsc_location")));
    primitives.chain(locations).collect()
}

fn ids_of(cib: &str) -> Vec<String> {
    let ids = cib
        .split([' ', '\t', '\n'])
        .filter_map(|word| word.strip_prefix("id="));
    let ids = ids.map(|rest| {
        rest[1..]
            .split(['"', '\''])
            .next()
            .unwrap_or_default()
            .to_owned()
    });
    // Ids in the status section need not be unique.
    ids.filter(|id| id != "1").collect()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(sweep_size(256)))]

    #[test]
    #[ignore = "slow: many combinations"]
    fn merge_preserves_all_other_bytes(spec in spec(), base in base()) {
        let Some(generated) = merge(&spec, &base) else { return Ok(()) };
        prop_assert_eq!(revert_edits(&base, &generated), &base[..]);
        let own = generated.plan.devices.iter().map(|device| device.id.clone()).collect();
        let (before, after) = (SourceFile::new("b", &*base), SourceFile::new("a", &*generated.document));
        let (before, after) = (parse(&before).unwrap(), parse(&after).unwrap());
        prop_assert_eq!(unmanaged_elements(&before.cib, &own), unmanaged_elements(&after.cib, &own));
    }

    #[test]
    #[ignore = "slow: many combinations"]
    fn a_second_merge_changes_nothing(spec in spec(), base in base()) {
        let Some(once) = merge(&spec, &base) else { return Ok(()) };
        let twice = merge(&spec, &once.document).unwrap();
        prop_assert_eq!(&twice.edits, &[]);
        prop_assert_eq!(&twice.configuration, &once.document);
        let again = merge(&spec, &once.configuration).unwrap();
        prop_assert_eq!(&again.edits, &[]);
    }

    #[test]
    #[ignore = "slow: many combinations"]
    fn adoption_and_pruning_persist_without_flags(spec in spec(), base in base()) {
        let Some(once) = merge(&spec.clone().adopting().pruning(), &base) else { return Ok(()) };
        prop_assert_eq!(revert_edits(&base, &once), &base[..]);
        prop_assert_eq!(&apply_edits(&base, &once.edits), &once.configuration);
        let plain = merge(&spec, &once.document).unwrap();
        prop_assert_eq!(&plain.edits, &[]);
        let stale = |note: &&Note| matches!(note, Note::LeftBehind { .. } | Note::Adopted { .. });
        prop_assert_eq!(plain.plan.notes.iter().find(stale), None);
    }

    #[test]
    #[ignore = "slow: many combinations"]
    fn ids_are_unique(spec in spec(), base in base()) {
        let Some(generated) = merge(&spec, &base) else { return Ok(()) };
        let ids = ids_of(&generated.document);
        let different: BTreeSet<_> = ids.iter().collect();
        prop_assert_eq!(different.len(), ids.len(), "{:?}", ids);
    }

    #[test]
    #[ignore = "slow: many combinations"]
    fn one_device_per_guest_and_at_most_one_delay(spec in spec(), base in base()) {
        let Some(generated) = merge(&spec, &base) else { return Ok(()) };
        let source = SourceFile::new("t", generated.document);
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, None);
        prop_assert_eq!(cluster.fencing_enabled(), Some(true));
        let mut delays = 0;
        for (guest, planned) in spec.guests().iter().zip(&generated.plan.devices) {
            let devices = cluster.fence_devices();
            let device = devices.iter().find(|device| device.id() == planned.id).unwrap();
            let target = device.only_target().unwrap();
            prop_assert!(target.is(&guest.node));
            let uri = device.parameter("hypervisor_uri").unwrap();
            prop_assert_eq!(uri.value.as_str(), &spec.hypervisors()[guest.hypervisor].uri);
            prop_assert!(cluster.recurring_monitor(&device.resource).is_some());
            delays += usize::from(device.parameter("pcmk_delay_base").is_some());
        }
        prop_assert!(delays <= 1);
        // The base lists no nodes, so the targets of all devices count as members.
        let targets = cluster.fence_devices().iter().flat_map(FenceDevice::known_targets);
        let nodes: BTreeSet<_> = targets.map(|target| target.name.to_ascii_lowercase()).collect();
        prop_assert!(delays == 0 || nodes.len() == 2, "{:?}", nodes);
    }

    #[test]
    fn new_document_passes_lint(
        spec in spec(),
        release in option::of(select(vec!["1.1.18", "2.0.0", "2.1.5", "3.0.1", "3.0.2"])),
    ) {
        let release = release.and_then(|release| release.parse().ok());
        let document = generate(&spec, &ClusterContext { pacemaker: release, ..ClusterContext::default() }).unwrap().document;
        let mut config = Config::default();
        config.pacemaker = release;
        let report = Linter::new(config).review(&[SourceFile::new("t", document)]).report;
        // These warn about the specification itself: it has no second level, and its domains have random names.
        let expected = ["fence-shared-hypervisor", "fence-domain-of-another-node"];
        let worse = report.findings().filter(|finding| finding.severity > Severity::Info);
        let worse: Vec<_> = worse.filter(|finding| !expected.contains(&finding.rule.id)).collect();
        prop_assert!(worse.is_empty(), "{:#?}", worse);
    }

    #[test]
    fn arbitrary_text_never_panics(text in ".{0,80}", base in "(<cib[ a-z=\"'0-9]{0,12}/?>|[<>/a-z &\"=é]{0,20}){0,4}") {
        let _ = Spec::from_toml(&text, Encryption::Optional);
        let _ = Spec::new(&text, [&*text], Encryption::Optional);
        let spec = Spec::new("lxc+ssh://h/", ["a"], Encryption::Required).unwrap();
        let _ = merge(&spec, &base);
    }
}
