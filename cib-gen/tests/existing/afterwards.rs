//! A merge is judged by the cluster that it leaves behind.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use cib_gen::{ClusterContext, Encryption, ReviewOptions, Safety, generate_reviewed, recover};
use cib_lint::hazards::HazardKind;
use cib_model::SourceFile;
use cib_tests::text::Assertions as _;

use crate::bases::{
    ON, TWO_HOSTS, WEB, cib, history, host_table, merge_into, merged, meta, nodes, note_text,
    online, option, parsed_spec, reviewed, spec, with_section,
};
use crate::review::{assert_refused, off, running};

const PAIR: &[&str] = &["a", "b"];

/// Returns the options of a cluster without fencing: in normal operation, and in maintenance mode.
fn both_modes() -> [String; 2] {
    [off(), off() + &option("mode", "maintenance-mode", "true")]
}

/// Builds a pair whose service runs on `a`.
fn healthy(options: &str) -> String {
    let base = running(options, WEB, &history("start", 0));
    with_section(
        &base,
        "rsc_defaults",
        &meta("d", "resource-stickiness", "100"),
    )
}

/// Takes `b` offline. `expected` is `member` after a crash, and `down` after a shutdown.
fn without_b(base: &str, expected: &str, history: &str) -> String {
    let state = format!(
        r#"<node_state id="1" uname="b" in_ccm="false" crmd="offline" join="down" expected="{expected}">{history}</node_state>"#
    );
    base.replace(&online(1, "b", ""), &state)
}

fn with_attribute_of_b(base: &str, name: &str) -> String {
    let set = meta("of-b", name, "true").replace("meta_attributes", "instance_attributes");
    base.replace(r#"uname="b"/>"#, &format!(r#"uname="b">{set}</node>"#))
}

/// Returns the message and the help of a refusal.
fn refusal(base: &str) -> String {
    let problem = reviewed(&spec(PAIR), base).unwrap_err().problem;
    format!("{problem}\n{}", problem.help().unwrap())
}

#[test]
fn maintenance_standby_and_shutdown_are_harmless() {
    for options in both_modes() {
        let base = healthy(&options);
        for base in [
            with_attribute_of_b(&base, "standby"),
            with_attribute_of_b(&base, "maintenance"),
            without_b(&base, "down", &history("stop", 0)),
            base,
        ] {
            assert_eq!(
                reviewed(&spec(PAIR), &base).unwrap().safety,
                Safety::Harmless,
                "{base}"
            );
        }
    }
}

#[test]
fn refusal_says_when_the_node_is_fenced() {
    for (options, time) in both_modes()
        .iter()
        .zip(["at once", "when the maintenance ends"])
    {
        let text = refusal(&running(options, WEB, &history("stop", 1)));
        text.assert_has(&format!(
            "`a` is fenced {time}, because the stop of `web` failed"
        ));

        let text = refusal(&with_attribute_of_b(&healthy(options), "terminate"));
        text.assert_has(time);
        text.assert_has("--name terminate --lifetime forever --delete");
    }
}

#[test]
fn refuses_fencing_that_no_device_can_do() {
    for options in both_modes() {
        let leftover =
            healthy(&options).replace("</nodes>", r#"<node id="9" uname="old"/></nodes>"#);
        assert_refused(&spec(PAIR), &leftover, HazardKind::FencingImpossible);
        refusal(&leftover).assert_has("`crm_node --force --remove old`");
        assert!(reviewed(&spec(&["a", "b", "old"]), &leftover).is_ok());

        let only_a = spec(&["a"]);
        assert_refused(
            &only_a,
            &without_b(&healthy(&options), "member", ""),
            HazardKind::FencingImpossible,
        );
        for base in [
            without_b(&healthy(&options), "down", ""),
            cib([&options, &nodes(PAIR), WEB, ""]),
        ] {
            let notes = note_text(&reviewed(&only_a, &base).unwrap().generated);
            notes.assert_has("no fence device can fence `b`");
        }
    }
}

#[test]
fn refuses_restart_by_the_history_of_a_lost_node() {
    for options in both_modes() {
        let base = without_b(&healthy(&options), "member", &history("start", 0));
        assert_refused(&spec(PAIR), &base, HazardKind::ServiceStops);
        refusal(&base).assert_has("start the cluster on `b` first");

        let idle = without_b(&healthy(&options), "member", "");
        assert_eq!(
            reviewed(&spec(PAIR), &idle).unwrap().safety,
            Safety::NeedsAttention
        );
    }
}

#[test]
fn refuses_to_leave_the_survivor_without_quorum() {
    let spec = parsed_spec(&format!(
        "no-quorum-policy = 'stop'\n{}",
        spec(PAIR).to_toml()
    ));
    let merge = |policy, quorum: Option<&str>| {
        let base = SourceFile::new(
            "base",
            healthy(&(off() + &option("q", "no-quorum-policy", policy))),
        );
        let corosync = quorum.map(|line| {
            let text = format!("totem {{\nversion: 2\n}}\nquorum {{\nprovider: corosync_votequorum\nexpected_votes: 2\n{line}\n}}\n");
            SourceFile::new("corosync.conf", text)
        });
        let context = ClusterContext {
            corosync: corosync.as_ref(),
            ..ClusterContext::of(&base)
        };
        generate_reviewed(&spec, &context, ReviewOptions::default()).map(|result| result.safety)
    };

    let error = merge("ignore", Some("")).unwrap_err();
    assert!(
        error.problem.help().unwrap().contains("two_node: 1"),
        "{error}"
    );
    let with_network = "two_node: 1\n}\nnodelist {\nnode {\nnodeid: 1\nring0_addr: a\n}\nnode {\nnodeid: 2\nring0_addr: b\n}";
    for (policy, quorum, safety) in [
        ("ignore", Some(with_network), Safety::Harmless),
        // Corosync does not start without an address.
        ("ignore", Some("two_node: 1"), Safety::NeedsAttention),
        ("ignore", None, Safety::NeedsAttention),
        ("stop", Some(""), Safety::NeedsAttention),
        ("stop", None, Safety::Harmless),
    ] {
        assert_eq!(
            merge(policy, quorum).unwrap(),
            safety,
            "{policy} {quorum:?}"
        );
    }
}

#[test]
fn lost_fallback_needs_attention() {
    let plain = host_table("h1", "guests = ['a', 'b']") + &host_table("h2", "guests = ['c', 'd']");
    let options = format!("{ON}{}", option("w", "have-watchdog", "true"));
    let empty = cib([&options, &nodes(&["a", "b", "c", "d"]), "", ""]);
    for full in [
        TWO_HOSTS.to_owned(),
        format!("{plain}[sbd]\ndevices = ['/dev/disk/by-id/x']\n"),
        format!("{plain}[sbd]\nwatchdog-timeout = '10s'\n"),
    ] {
        let base = merge_into(&parsed_spec(&full), &empty).unwrap().document;
        let result = reviewed(&parsed_spec(&plain), &base).unwrap();
        let notes = note_text(&result.generated);
        notes.assert_has("the fencing of `a`");
        notes.assert_has("loses a fallback");
        assert_eq!(result.safety, Safety::NeedsAttention);
    }
}

#[test]
fn builder_keeps_all_settings() {
    let text = format!(
        "no-quorum-policy = 'freeze'\nfencing-timeout = '200s'\n{}[sbd]\ndevices = ['/dev/disk/by-id/x']\n",
        host_table("h1", "guests = ['a', 'b', 'c']")
    );
    let empty = cib([ON, &nodes(&["a", "b", "c", "d"]), "", ""]);
    let base = merge_into(&parsed_spec(&text), &empty).unwrap().document;
    let old = recover(&SourceFile::new("base", base.as_str()), None)
        .unwrap()
        .spec
        .pruning()
        .adopting();
    assert_eq!(old.to_builder().build(Encryption::Required).unwrap(), old);

    let builder = old
        .to_builder()
        .add_guests(old.hypervisors()[0].clone(), ["d"]);
    let result = reviewed(&builder.build(Encryption::Required).unwrap(), &base).unwrap();
    assert_eq!(result.safety, Safety::Harmless);
    assert_eq!(
        result
            .generated
            .document
            .matches(r#"devices="fence-sbd""#)
            .count(),
        4
    );
}

#[test]
fn devices_inherit_no_harmful_on_fail() {
    let empty = cib([ON, &nodes(PAIR), WEB, ""]);
    for base in [&empty, &merged(&empty, PAIR).document] {
        for (default, overrides) in [("standby", 4), ("fence", 4), ("block", 0), ("stop", 0)] {
            let base = with_section(base, "op_defaults", &meta("o", "on-fail", default));
            let document = merged(&base, PAIR).document;
            assert_eq!(
                document.matches(r#"on-fail="restart""#).count(),
                overrides,
                "{document}"
            );
            assert_eq!(merged(&document, PAIR).edits, []);
        }
    }
}

#[test]
fn leftover_node_is_neither_fenced_nor_counted() {
    let nodes = ["a", "b"].map(|name| format!("node {{\nname: {name}\nring0_addr: {name}\n}}\n"));
    let conf = SourceFile::new(
        "corosync.conf",
        format!(
            "nodelist {{\n{}}}\nquorum {{\nprovider: corosync_votequorum\ntwo_node: 1\n}}\n",
            nodes.concat()
        ),
    );
    let leftover = healthy(&off()).replace("</nodes>", r#"<node id="9" uname="old"/></nodes>"#);
    let base = SourceFile::new("base", leftover);
    let context = ClusterContext {
        corosync: Some(&conf),
        ..ClusterContext::of(&base)
    };

    for guests in [PAIR, &["a", "b", "old"]] {
        let mut options = ReviewOptions::default();
        options.force = true;
        let result = generate_reviewed(&spec(guests), &context, options).unwrap();
        let help = result.overridden.unwrap().help().unwrap();
        help.assert_starts("remove the node with `crm_node --force --remove old`");
        result.generated.document.assert_has("pcmk_delay_base");
        assert!(result.fencing.unwrap().split.is_some());
    }

    // The same remedy applies if the node has a device that `--prune` would remove.
    let base = SourceFile::new("base", merged(base.text(), &["a", "b", "old"]).document);
    let context = ClusterContext {
        base: Some(&base),
        ..context
    };
    let error = generate_reviewed(&spec(PAIR).pruning(), &context, ReviewOptions::default());
    error
        .unwrap_err()
        .problem
        .help()
        .unwrap()
        .assert_starts("remove the node with");
}

#[test]
fn refuses_self_fencing_of_a_partition_without_quorum() {
    let text = format!("no-quorum-policy = 'fence'\n{}", spec(PAIR).to_toml());
    let idle = without_b(&running(&off(), WEB, ""), "down", "");
    let base = idle.replace(r#"have-quorum="1""#, r#"have-quorum="0""#);
    assert_ne!(base, idle);

    let problem = reviewed(&parsed_spec(&text), &base).unwrap_err().problem;
    assert!(problem.to_string().contains("lost quorum"), "{problem}");
    problem
        .help()
        .unwrap()
        .assert_has("or start the cluster on `b` first");
}
