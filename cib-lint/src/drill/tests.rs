//! Tests the wording of the table, using handwritten placements.

use super::table::rows;
use super::{
    DrillReport, EventKind, PlacedInstance, PlayedEvent, Reaction, RestartedInstance, Role, Service,
};

/// Parses shorthand for a service: `db*` is a promotable clone, `dlm+` a clone, `!fence` a fence device, and
/// `web=ip,site` a group.
fn service(text: &str) -> Service {
    let (text, is_fence_device) = match text.strip_prefix('!') {
        Some(text) => (text, true),
        None => (text, false),
    };
    let plain = text.trim_end_matches(['*', '+']);
    let (name, members) = plain.split_once('=').unwrap_or((plain, plain));
    Service {
        name: name.to_owned(),
        resources: members.split(',').map(str::to_owned).collect(),
        containers: Vec::new(),
        is_clone: plain != text,
        is_fence_device,
    }
}

/// Parses shorthand for a placement: `web1: db* vip; web2: db-; -: shop`. `*` is promoted, `-` is unpromoted, and the
/// node `-` lists stopped resources.
fn placement(text: &str) -> Vec<PlacedInstance> {
    let nodes = text.split(';').filter_map(|it| it.split_once(':'));
    let instances = nodes.flat_map(|(node, names)| {
        names.split_whitespace().map(move |name| {
            let (resource, role) = match (node.trim(), name) {
                ("-", name) => (name, Role::Stopped),
                (_, name) if name.ends_with('*') => (name, Role::Promoted),
                (_, name) if name.ends_with('-') => (name, Role::Unpromoted),
                (_, name) => (name, Role::Started),
            };
            PlacedInstance {
                resource: resource.trim_end_matches(['*', '-']).to_owned(),
                instance: None,
                node: (role != Role::Stopped).then(|| node.trim().to_owned()),
                role,
            }
        })
    });
    let mut instances: Vec<_> = instances.collect();
    instances.sort();
    instances
}

/// Builds a report from shorthand. Each event, such as `fails web1`, comes with the placement after it.
fn report(nodes: &str, services: &str, running: &str, events: &[(&str, &str)]) -> DrillReport {
    let running = placement(running);
    let start = PlayedEvent {
        event: EventKind::Start,
        subject: None,
        instance: None,
        node: None,
        known: true,
        reason: None,
        placement: running.clone(),
        possible: Vec::new(),
        condition: None,
        is_default: false,
        before: Vec::new(),
        restarted: Vec::new(),
        restarts: Vec::new(),
        unforced: Vec::new(),
        alternatives: Vec::new(),
        stranded: Vec::new(),
        rescued: Vec::new(),
        reaction: Reaction::Recovery,
        is_unnoticed: false,
        is_left_alone: false,
        is_at_once: false,
        fenced_by: Vec::new(),
        not_fenced: None,
    };
    let played = events.iter().map(|(event, after)| {
        let mut words = event.split_whitespace();
        let event = match words.next() {
            Some("fails") => EventKind::NodeFails,
            Some("returns") => EventKind::NodeReturns,
            Some("standby") => EventKind::NodeStandby,
            _ => EventKind::ResourceFails,
        };
        let subject = words.next().map(str::to_owned);
        let mut earlier = events.iter();
        let failure = earlier.find(|(it, _)| {
            event == EventKind::NodeReturns && it.strip_prefix("fails ") == subject.as_deref()
        });
        PlayedEvent {
            event,
            subject,
            node: words.next().map(str::to_owned),
            known: !after.starts_with('?'),
            reason: after.strip_prefix('?').map(str::to_owned),
            placement: placement(after),
            before: failure.map_or(running.clone(), |(_, after)| placement(after)),
            ..start.clone()
        }
    });
    DrillReport {
        cluster: None,
        nodes: nodes.split_whitespace().map(str::to_owned).collect(),
        services: services.split_whitespace().map(service).collect(),
        disabled: Vec::new(),
        lacks_fencing: false,
        events: std::iter::once(start.clone()).chain(played).collect(),
        running,
        found: Vec::new(),
        idle_by: None,
        doubt: None,
        unsettled: None,
        unstarted: Vec::new(),
        scores: Vec::new(),
    }
}

/// Returns all rows except the start, as `label: outcome`.
fn row_texts(report: &DrillReport) -> Vec<String> {
    let rows = rows::all(report);
    let rows = rows.cluster_rows.into_iter().chain(rows.service_rows);
    let rows = rows.filter(|row| row.label != "start");
    let line = |row: rows::Row| {
        let outcome: Vec<_> = row.outcome.into_iter().map(|(text, _)| text).collect();
        format!("{}: {}", row.label, outcome.join(" / "))
    };
    rows.map(line).collect()
}

/// Parses restarted instances from the shorthand for a placement.
fn restarts(text: &str) -> Vec<RestartedInstance> {
    let restarts = placement(text).into_iter().map(|it| RestartedInstance {
        resource: it.resource,
        node: it.node.unwrap_or_default(),
        via: None,
        reason: None,
    });
    restarts.collect()
}

const SHOP: &str = "!f1 !f2 db* vip shop";

#[test]
fn describes_moves_and_promotions() {
    let before = "web1: db* vip shop f2; web2: db- f1";
    let moved = "web2: db* vip shop f1; -: f2";
    let back = "web1: db- f2; web2: db* vip shop f1";
    let events = [
        ("fails web1", moved),
        ("returns web1", back),
        ("standby web1", moved),
        ("fails web2", "web1: db* vip shop f2; -: f1"),
        ("returns web2", before),
        ("failure shop web1", "web1: db- f2; web2: db* vip shop f1"),
    ];
    let mut report = report("web1 web2", SHOP, before, &events);
    report.events[1].fenced_by = vec!["f1".to_owned()];
    assert_eq!(
        row_texts(&report),
        [
            "web1 fails: f1 fences it; db is promoted on web2; vip and shop move to web2",
            "web2 fails: nothing moves",
            "any node returns: nothing moves",
            "shop fails: it moves to web2 and takes db (promoted) and vip along: a takeover",
        ]
    );
}

#[test]
fn describes_restarts_and_alternative_promotions() {
    let before = "n1: db* site mail; n2: db-; n3: db-";
    let events = [
        ("failure mail n1", before),
        ("fails n1", "n2: db* site mail; n3: db-"),
    ];
    let mut report = report("n1 n2 n3", "db* web=site mail", before, &events);
    report.events[0].alternatives = vec![("db".to_owned(), vec!["n2".to_owned(), "n3".to_owned()])];
    report.events[1].restarts = restarts("n1: mail site");
    let rows = rows::all(&report).cluster_rows;
    let start = rows[0].outcome.last().map(|(words, _)| &**words);
    assert_eq!(
        start,
        Some("db may be promoted on n2 or n3 instead (its agent chooses)")
    );
    assert_eq!(
        row_texts(&report),
        [
            "n1 fails: db is promoted on n2; web and mail move to n2",
            "mail fails: it STAYS DOWN: Pacemaker tries again and again, only there; web waits for it",
        ]
    );
}

#[test]
fn names_nodes_where_clone_restarts() {
    let running = "n1: lock web db*; n2: lock db-; n3: lock db-";
    let outcome = |nodes: &str, (event, after): (&str, &str), restarted: &str| {
        let mut report = report(nodes, "lock+ web db*", running, &[(event, after)]);
        report.events[1].restarts = restarts(restarted);
        let row = row_texts(&report).remove(0);
        row.split_once(": ").unwrap().1.to_owned()
    };
    let back = ("returns n3", running);
    let three = "n1 n2 n3";
    assert_eq!(outcome(three, back, "n2: lock"), "lock restarts on n2");
    assert_eq!(
        outcome(three, back, "n1: lock; n2: lock"),
        "lock restarts on the other nodes"
    );
    assert_eq!(
        outcome(
            three,
            ("failure web n1", running),
            "n1: lock; n2: lock; n3: lock"
        ),
        "lock restarts on all nodes"
    );
    assert_eq!(
        outcome(three, ("failure web n1", running), "n1: lock; n3: lock"),
        "lock restarts on 2 nodes"
    );
    let lost = ("fails n1", "n2: lock web db*; n3: lock db-");
    assert_eq!(
        outcome(three, lost, "n2: db"),
        "db restarts on n2 and is promoted there; web moves to n2"
    );
    let failure = ("failure db n1", "n1: lock web; n2: lock db*; n3: lock db-");
    assert_eq!(
        outcome(three, failure, "n2: db"),
        "it stops there; it restarts on n2 and is promoted there"
    );
    let along = ("failure db n1", "n1: lock; n2: lock web db*; n3: lock db-");
    assert_eq!(
        outcome(three, along, "n2: db"),
        "it stops there; it restarts on n2 and is promoted there, and takes web along"
    );
    let two = "n1: lock web; n2: lock";
    let mut report = report("n1 n2", "lock+ web", two, &[("returns n2", two)]);
    report.events[1].restarts = restarts("n1: lock");
    assert_eq!(
        row_texts(&report),
        ["n2 returns: lock restarts on the other node"]
    );
}

#[test]
fn names_services_that_follow_a_failure() {
    let after = "web1: db- f2; web2: db* vip shop f1";
    let events = [
        ("failure vip web1", after),
        ("failure shop web1", after),
        ("failure db web1", "web1: f2; web2: db* vip shop f1"),
        ("failure db web2", "web1: db* vip shop f2; web2: f1"),
        ("failure f1 web2", "web1: db* vip shop f2 f1; web2: db-"),
    ];
    let report = report(
        "web1 web2",
        SHOP,
        "web1: db* vip shop f2; web2: db- f1",
        &events,
    );
    assert_eq!(
        row_texts(&report),
        [
            "vip fails: it moves to web2 and takes db (promoted) and shop along: a takeover",
            "shop fails: it moves to web2 and takes db (promoted) and vip along: a takeover",
            "db fails on web1: it stops there; its instance on web2 is promoted and takes vip and shop along",
            "db fails on web2: it stops there; nothing moves",
        ]
    );
}

#[test]
fn merges_failures_of_group_members() {
    let before = "n1: ip site log; n2: mail; n3: dlm; n1: dlm; n2: dlm";
    let moved = "n2: ip site log mail dlm; n1: dlm; n3: dlm";
    let events = [
        ("failure ip n1", moved),
        ("failure site n1", moved),
        (
            "failure log n1",
            "n1: ip site dlm; n2: mail dlm; n3: dlm; -: log",
        ),
        (
            "failure mail n2",
            "n1: ip site log dlm; n2: dlm; n3: dlm; -: mail",
        ),
        ("failure dlm n1", "n1: ip site log; n2: mail dlm; n3: dlm"),
        ("failure dlm n2", "n1: ip site log dlm; n2: mail; n3: dlm"),
        ("failure dlm n3", "n1: ip site log dlm; n2: mail dlm"),
    ];
    let report = report("n1 n2 n3", "web=ip,site,log mail dlm+", before, &events);
    assert_eq!(
        row_texts(&report),
        [
            "ip or site fails: web moves to n2",
            "log fails: it RUNS NOWHERE; the rest of the group stays on n1 (`--event` shows why)",
            "mail fails: it RUNS NOWHERE",
            "dlm fails on any node: it stops there; nothing moves",
        ]
    );
}

#[test]
fn reports_services_that_do_not_recover() {
    let events = [
        ("fails n1", "n2: db-; -: app"),
        ("returns n1", "n2: db-; -: app"),
        ("fails n2", "?the scores of `db` are set by its agent"),
    ];
    let report = report("n1 n2", "db* app", "n1: db* app; n2: db-", &events);
    assert_eq!(
        row_texts(&report),
        [
            "n1 fails: app RUNS NOWHERE; db is promoted NOWHERE",
            "n2 fails: not known, because the scores of `db` are set by its agent",
            "n1 returns: app still RUNS NOWHERE; db does not start there again",
        ]
    );
}

#[test]
fn explains_failure_that_moves_nothing() {
    let running = "n1: a b c d; n2: web";
    let fails = ["a n1", "b n1", "c n1", "d n1"].map(|it| format!("failure {it}"));
    let events: Vec<_> = fails.iter().map(|it| (&**it, running)).collect();
    let mut report = report("n1 n2", "a b c d web", running, &events);
    report.events[1].reaction = Reaction::Nothing;
    report.events[2].reaction = Reaction::LeftAlone;
    report.events[3].reaction = Reaction::Nothing;
    assert_eq!(
        row_texts(&report),
        [
            "a or c fails: NOT NOTICED: it has no monitor",
            "b fails: Pacemaker leaves it as it is (`on-fail`)",
            "d fails: nothing moves",
        ]
    );
}

#[test]
fn lists_services_affected_by_alternative_promotion() {
    let mut report = report(
        "n1 n2",
        "db* web=ip,site app",
        "n1: db* ip site app; n2: db-",
        &[],
    );
    report.events[0].alternatives = vec![("db".to_owned(), vec!["n2".to_owned()])];
    let last = |report: &DrillReport| {
        let start = rows::all(report).cluster_rows.remove(0);
        start
            .outcome
            .last()
            .map(|(words, _)| words.clone())
            .unwrap()
    };
    assert_eq!(
        last(&report),
        "db may be promoted on n2 instead (its agent chooses)"
    );
    let stranded = ["ip", "site", "app"].map(str::to_owned).to_vec();
    report.events[0].stranded = vec![("db".to_owned(), stranded)];
    assert_eq!(
        last(&report),
        "db may be promoted on n2 instead (its agent chooses); then web and app RUN NOWHERE"
    );
    report.events[0].rescued = vec![("db".to_owned(), vec!["files".to_owned()])];
    report.events[0].stranded.clear();
    report.services.push(Service {
        name: "files".to_owned(),
        resources: vec!["files".to_owned()],
        ..report.services[0].clone()
    });
    assert_eq!(
        last(&report),
        "db may be promoted on n2 instead (its agent chooses); then files runs"
    );
}

#[test]
fn mentions_forced_standby_first() {
    let events = [("failure a n1", "n2: a b")];
    let mut report = report("n1 n2", "a b", "n1: a b", &events);
    report.events[1].reaction = Reaction::Standby;
    assert_eq!(
        row_texts(&report),
        ["a fails: its node GOES INTO STANDBY; a moves to n2 and takes b along"]
    );
}

#[test]
fn mentions_skipped_restart_first() {
    let running = "n1: lock a f; n2: lock";
    let events = [
        ("failure lock n1", "n1: a f; -: lock"),
        ("failure f n1", "n1: lock; n2: lock a f"),
    ];
    let mut report = report("n1 n2", "!f lock+ a", running, &events);
    report.events[1].is_at_once = true;
    report.events[2].unforced = vec!["a".to_owned()];
    assert_eq!(
        row_texts(&report),
        [
            "lock fails on n1: one failure is enough, no restart is tried: it STOPS ON BOTH NODES and does not start again",
            "f fails: it moves to n2; a moves to n2 although it could stay (no stickiness)",
        ]
    );
    // A fence device that moves alone gets no row.
    report.events[2].placement = placement("n1: lock a; n2: lock f");
    assert_eq!(row_texts(&report).len(), 1);
}

#[test]
fn shows_current_and_pending_placement() {
    let mut report = report("n1 n2", "a", "n1: a", &[("fails n1", "n2: a")]);
    assert_eq!(row_texts(&report), ["n1 fails: a moves to n2"]);
    report.found = placement("n2: a");
    let rows = row_texts(&report);
    assert_eq!(
        rows[..2],
        ["now: n1: nothing / n2: a", "soon: n1: a / n2: nothing"]
    );
    assert!(super::table::assumptions_note(&report).contains("from the row `soon`"));
}

#[test]
fn start_row_lists_services_by_node() {
    let report = report(
        "n1 n2 n3",
        "!f db* dlm+ web=ip,site app mail",
        "n1: db* dlm ip site f; n2: db- dlm; n3: db- dlm app; -: mail",
        &[],
    );
    let rows = rows::all(&report).cluster_rows;
    let lines: Vec<_> = rows[0].outcome.iter().map(|(text, _)| &**text).collect();
    assert_eq!(
        lines,
        [
            "RUNS NOWHERE: mail",
            "every node: db, dlm",
            "n1: db (promoted), web",
            "n3: app",
        ]
    );
    assert_eq!(report.gaps().collect::<Vec<_>>(), ["mail"]);
}

#[test]
fn counts_many_moves_from_unaffected_nodes() {
    let many = "a1 a2 a3 a4 a5 a6 a7";
    let events = [
        ("fails n1", format!("n2: {many} b1 b2 b3 b4 b5 b6")),
        ("fails n3", format!("n1: {many}; n2: b1 b2 b3 b4 b5 b6")),
        (
            "failure a1 n1",
            "n2: a1 b1; n1: a2 a3 a4 a5 a6 a7; n3: b2 b3 b4 b5 b6".to_owned(),
        ),
    ];
    let events = events.each_ref().map(|(event, after)| (*event, &**after));
    let services = format!("{many} b1 b2 b3 b4 b5 b6");
    let running = format!("n1: {many}; n3: b1 b2 b3 b4 b5 b6");
    let report = report("n1 n2 n3", &services, &running, &events);
    assert_eq!(
        row_texts(&report),
        [
            "n1 fails: all 7 services move to n2; 6 services on other nodes move too",
            "n3 fails: b1, b2, b3, b4, b5 and b6 move to n2",
            "a1 fails: it moves to n2; b1 moves to n2",
        ]
    );
    let mut report = report;
    for event in &mut report.events[1..] {
        event.unforced = ["b1", "b2", "b3", "b4", "b5", "b6"]
            .map(str::to_owned)
            .into();
    }
    assert_eq!(
        row_texts(&report)[..1],
        [
            "n1 fails: all 7 services move to n2; 6 services on other nodes move too although they could stay (no stickiness)"
        ]
    );
    assert_eq!(
        row_texts(&report)[2..],
        ["a1 fails: it moves to n2; b1 moves to n2 although it could stay (no stickiness)"]
    );
}

#[test]
fn merges_many_colocated_services_into_one_row() {
    let events = ["a", "b", "c", "d", "e", "f"].map(|it| format!("failure {it} n1"));
    let events: Vec<_> = events.iter().map(|it| (&**it, "n2: a b c d e f")).collect();
    let rows = row_texts(&report("n1 n2", "a b c d e f", "n1: a b c d e f", &events));
    assert!(
        matches!(&rows[..], [row] if row.ends_with("all 6 move to n2")),
        "{rows:?}"
    );
}
