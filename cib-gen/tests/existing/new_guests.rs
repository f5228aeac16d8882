//! A guest that only `corosync.conf` has gets its device before it joins.

use cib_gen::{
    ClusterContext, Error, Problem, ReviewOptions, Reviewed, Safety, Spec, generate_reviewed,
};
use cib_model::SourceFile;
use cib_tests::text::Assertions as _;

use crate::bases::{ON, cib, merged, nodes, online, option, parsed_spec, spec, with_status};

const WARNING: &str = "gen/new-node-fenced";

/// Builds a running pair with these options, whose nodes have the ids 0 and 1.
fn pair(options: &str) -> String {
    let fenced = merged(&cib([options, &nodes(&["a", "b"]), "", ""]), &["a", "b"]);
    with_status(
        &fenced.document,
        &(online(0, "a", "") + &online(1, "b", "")),
    )
}

/// Merges a specification, with a `corosync.conf` that has a third node with this name and id.
fn merge(spec: &Spec, base: &str, name: &str, id: u32) -> Result<Reviewed, Error> {
    let node = |name: &str, id: u32| {
        format!("node {{\nring0_addr: 192.0.2.{id}\nname: {name}\nnodeid: {id}\n}}\n")
    };
    let members = [node("a", 10), node("b", 11), node(name, id)].concat();
    let conf = format!(
        "totem {{\nversion: 2\n}}\nnodelist {{\n{members}}}\nquorum {{\nprovider: corosync_votequorum\n}}\n"
    );
    let base = SourceFile::new("base", base);
    let conf = SourceFile::new("corosync.conf", conf);
    let context = ClusterContext {
        corosync: Some(&conf),
        ..ClusterContext::of(&base)
    };
    generate_reviewed(spec, &context, ReviewOptions::default())
}

fn warning_ids(result: &Reviewed) -> Vec<String> {
    let warnings = result.warnings().into_iter();
    warnings.flat_map(|warning| warning.rules).collect()
}

#[test]
fn new_guest_gets_its_device_and_a_warning() {
    let result = merge(&spec(&["a", "b", "C"]), &pair(ON), "c", 12).unwrap();
    let document = &result.generated.document;
    document.assert_has(r#"rsc="fence-c" node="c""#);
    document.assert_lacks(r#"uname="c""#);
    assert_eq!(result.safety, Safety::NeedsAttention);

    let ids = warning_ids(&result);
    assert!(ids.iter().any(|id| id == WARNING), "{ids:?}");
    // These would advise removing the new device and its ban.
    assert!(!ids.iter().any(|id| id.ends_with("-unknown")), "{ids:?}");
}

#[test]
fn second_merge_before_the_join_changes_nothing() {
    for agent in ["external/libvirt", "fence_virsh", "fence_xvm"] {
        for guest in ["c", "c:vm-c"] {
            let spec = parsed_spec(&format!(
                "agent = '{agent}'\n[[hypervisor]]\nuri = 'qemu+ssh://root@h/system?keyfile=/k'\nguests = ['a', 'b', '{guest}']"
            ));
            let first = merge(&spec, &pair(ON), "c", 12).unwrap().generated;
            let second = merge(&spec, &first.configuration, "c", 12).unwrap();
            assert_eq!(second.generated.edits, [], "{agent}: {guest}");
        }
    }
}

#[test]
fn new_guest_is_not_fenced_without_startup_fencing() {
    let base = pair(&option("options", "startup-fencing", "false"));
    let result = merge(&spec(&["a", "b", "c"]), &base, "c", 12).unwrap();
    assert!(!warning_ids(&result).iter().any(|id| id == WARNING));
    let mut notes = result.notes().into_iter();
    assert!(notes.any(|note| note.text.starts_with("`c` has not joined yet")));
}

#[test]
fn refuses_a_guest_that_is_no_new_node() {
    for (guest, name, id) in [
        // Neither file has it.
        ("d", "c", 12),
        // `b` has another name in `corosync.conf`.
        ("c", "c", 1),
        ("b.example.com", "b.example.com", 12),
    ] {
        let error = merge(&spec(&["a", "b", guest]), &pair(ON), name, id).unwrap_err();
        assert!(
            matches!(error.problem, Problem::NoSuchNode { .. }),
            "{error}"
        );
    }
}
