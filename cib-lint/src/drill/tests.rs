//! Tests the wording of the table, using handwritten placements.

use super::sections::{Overview, Row};
use super::{
    Assumed, Conditions, DrillReport, EventKind, NotFenced, PlacedInstance, PlayedEvent, Reaction,
    RestartedInstance, Role, Service,
};
use crate::text::terminal::Style;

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
                host: None,
                is_blocked: false,
                bundle: None,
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
        to_fence: None,
        fencing: Vec::new(),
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
        apart: Vec::new(),
        never_settles: false,
        unforced: Vec::new(),
        migrated: Vec::new(),
        alternatives: Vec::new(),
        stranded: Vec::new(),
        rescued: Vec::new(),
        reaction: Reaction::Recovery,
        is_unnoticed: false,
        is_left_alone: false,
        is_blocked: false,
        is_at_once: false,
        fenced_by: Vec::new(),
        not_fenced: None,
        lost_remote: None,
        guests: Vec::new(),
        harms: Vec::new(),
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
        let failure = earlier.find(|(text, _)| {
            event == EventKind::NodeReturns && text.strip_prefix("fails ") == subject.as_deref()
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
        has_status: false,
        is_read_in_part: false,
        other_cib: None,
        pacemaker: "2.1.5".to_owned(),
        cluster: None,
        nodes: nodes.split_whitespace().map(str::to_owned).collect(),
        remote_nodes: Vec::new(),
        services: services.split_whitespace().map(service).collect(),
        disabled: Vec::new(),
        lacks_fencing: false,
        is_fencing_disabled: false,
        conditions: Conditions::default(),
        pending: super::pending::Pending::default(),
        events: std::iter::once(start.clone()).chain(played).collect(),
        running,
        found: Vec::new(),
        idle_by: None,
        assumed: Assumed {
            quorum: Some(super::AssumedQuorum::Holds),
            promotion_scores: true,
            node_attributes: false,
            sets: None,
        },
        doubt: None,
        unsettled: None,
        confined: Vec::new(),
        unstarted: Vec::new(),
        scores: Vec::new(),
    }
}

fn row_text(row: &Row) -> String {
    let lines: Vec<_> = row.lines.iter().map(|it| &*it.text).collect();
    format!("{}: {}", row.label, lines.join(" / "))
}

/// Returns the rows of the events, as `label: effect / effect`.
fn row_texts(report: &DrillReport) -> Vec<String> {
    let sections = Overview::new(report).sections;
    let events = sections.iter().filter(|it| it.severity.is_some());
    events.flat_map(|it| &it.rows).map(row_text).collect()
}

/// Returns the rows of the first placement.
fn placement_texts(report: &DrillReport) -> Vec<String> {
    Overview::new(report).sections[0]
        .rows
        .iter()
        .map(row_text)
        .collect()
}

fn headings(report: &DrillReport) -> Vec<String> {
    let sections = Overview::new(report).sections.into_iter();
    sections.filter_map(|it| it.heading).collect()
}

fn table_text(report: &DrillReport) -> String {
    let mut out = Vec::new();
    assert!(super::table(report, false, 200, &mut out).is_ok());
    String::from_utf8_lossy(&out).into_owned()
}

/// Parses restarted instances from the shorthand for a placement.
fn restarts(text: &str) -> Vec<RestartedInstance> {
    let restarts = placement(text)
        .into_iter()
        .map(|instance| RestartedInstance {
            resource: instance.resource,
            node: instance.node.unwrap_or_default(),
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
            "web1 fails: f1 fences web1 / db is promoted on web2 / vip and shop move to web2",
            "web2 fails: nothing moves",
            "any node returns: nothing moves",
            "shop fails: if it cannot restart: db is promoted on web2 / vip and shop move to web2",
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
    assert_eq!(
        placement_texts(&report)[2],
        ": the agent may promote db on n2 or n3 instead"
    );
    assert_eq!(
        row_texts(&report),
        [
            "mail fails: if it cannot restart: mail STAYS DOWN, retried only on its node / web waits for the failed resource",
            "n1 fails: db is promoted on n2 / web and mail move to n2",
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
        "if it cannot restart: lock restarts on all nodes"
    );
    assert_eq!(
        outcome(three, ("failure web n1", running), "n1: lock; n3: lock"),
        "if it cannot restart: lock restarts on n1 / lock restarts on n3"
    );
    let lost = ("fails n1", "n2: lock web db*; n3: lock db-");
    assert_eq!(
        outcome(three, lost, "n2: db"),
        "db restarts and is promoted on n2 / web moves to n2"
    );
    let failure = ("failure db n1", "n1: lock web; n2: lock db*; n3: lock db-");
    assert_eq!(
        outcome(three, failure, "n2: db"),
        "if it cannot restart: db stops on n1 / db restarts and is promoted on n2"
    );
    let along = ("failure db n1", "n1: lock; n2: lock web db*; n3: lock db-");
    assert_eq!(
        outcome(three, along, "n2: db"),
        "if it cannot restart: db stops on n1 / db restarts and is promoted on n2 / web moves to n2"
    );
    let two = "n1: lock web; n2: lock";
    let mut report = report("n1 n2", "lock+ web", two, &[("returns n2", two)]);
    report.events[1].restarts = restarts("n1: lock");
    assert_eq!(row_texts(&report), ["n2 returns: lock restarts on n1"]);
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
            "vip or shop fails: if it cannot restart: db is promoted on web2 / vip and shop move to web2",
            "db fails on web1: if it cannot restart: db stops on web1 / db is promoted on web2 / vip and shop move to web2",
            "db fails on web2: if it cannot restart: db stops on web2",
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
            "log fails: if it cannot restart: log STAYS DOWN / the rest of web keeps running on n1",
            "mail fails: if it cannot restart: mail STAYS DOWN",
            "ip or site fails: if it cannot restart: web moves to n2",
            "dlm fails on any node: if it cannot restart: dlm stops on that node",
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
            "n1 fails: app STAYS DOWN / db IS NOT PROMOTED on any node",
            "n1 returns: app IS STILL DOWN / db does not start on n1 again",
            "n2 fails: not known, because the scores of `db` are set by its agent",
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
            "a or c fails: NOT NOTICED: no monitor",
            "b fails: NOT RESTARTED: `on-fail` prevents it",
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
    let last = |report: &DrillReport| placement_texts(report).pop().unwrap();
    assert_eq!(last(&report), ": the agent may promote db on n2 instead");
    let stranded = ["ip", "site", "app"].map(str::to_owned).to_vec();
    report.events[0].stranded = vec![("db".to_owned(), stranded)];
    assert_eq!(last(&report), ": then web and app would stay down");
    report.events[0].rescued = vec![("db".to_owned(), vec!["files".to_owned()])];
    report.events[0].stranded.clear();
    report.services.push(Service {
        name: "files".to_owned(),
        resources: vec!["files".to_owned()],
        ..report.services[0].clone()
    });
    assert_eq!(last(&report), ": then files would run");
}

#[test]
fn mentions_forced_standby_first() {
    let events = [("failure a n1", "n2: a b")];
    let mut report = report("n1 n2", "a b", "n1: a b", &events);
    report.events[1].reaction = Reaction::Standby;
    assert_eq!(
        row_texts(&report),
        ["a fails: n1 goes into standby (`on-fail`) / a and b move to n2"]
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
            "lock fails on n1: Pacemaker does not try a restart first / lock STOPS ON ALL NODES",
            "f fails: if it cannot restart: f moves to n2 / a moves to n2 (no stickiness)",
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
    assert_eq!(placement_texts(&report), ["n1: (idle)", "n2: a"]);
    assert_eq!(
        headings(&report),
        [
            "Placement now",
            "Placement after the pending actions",
            "Handled by the cluster",
            "Placement after a cold start"
        ]
    );
}

#[test]
fn start_row_lists_services_by_node() {
    let report = report(
        "n1 n2 n3",
        "!f db* dlm+ web=ip,site app mail",
        "n1: db* dlm ip site f; n2: db- dlm; n3: db- dlm app; -: mail",
        &[],
    );
    let lines = placement_texts(&report);
    assert_eq!(
        lines,
        [
            "DOWN: mail",
            "every node: db, dlm",
            "n1: db (promoted), web",
            "n3: app",
        ]
    );
    assert_eq!(report.gaps().collect::<Vec<_>>(), ["mail"]);
}

#[test]
fn merges_many_colocated_services_into_one_row() {
    let events = ["a", "b", "c", "d", "e", "f", "g"].map(|it| format!("failure {it} n1"));
    let events: Vec<_> = events
        .iter()
        .map(|it| (&**it, "n2: a b c d e f g"))
        .collect();
    assert_eq!(
        row_texts(&report(
            "n1 n2",
            "a b c d e f g",
            "n1: a b c d e f g",
            &events
        )),
        ["a, b, c, d, e, f or g fails: if it cannot restart: a, b, c, d, e and 2 more move to n2"]
    );
}

#[test]
fn sorts_events_by_severity() {
    let events = [
        ("fails n1", "n2: a b c"),
        ("failure a n1", "?it depends"),
        ("failure b n1", "n1: a b c"),
        ("failure c n1", "n1: a b; -: c"),
    ];
    let mut report = report("n1 n2", "a b c", "n1: a b c", &events);
    report.events[3].reaction = Reaction::LeftAlone;
    assert_eq!(
        headings(&report)[1..],
        [
            "Outages",
            "Not handled correctly",
            "Not known",
            "Handled by the cluster"
        ]
    );
    assert!(table_text(&report).contains("Result: an outage of c in 1 of 4 events\n"));
}

#[test]
fn possible_outage_is_only_unknown() {
    let running = "n1: db* a; n2: db-";
    let results = [("fails n1", "n2: db* a"), ("fails n1", "n2: db*; -: a")];
    let mut possible = report("n1 n2", "db* a", running, &results)
        .events
        .split_off(1);
    possible[1].condition = Some("high scores".to_owned());
    let mut report = report("n1 n2", "db* a", running, &[("fails n1", "?scores decide")]);
    report.events[1].possible = possible;
    assert_eq!(headings(&report)[1..], ["Not known"]);
    assert_eq!(
        row_texts(&report),
        [
            "n1 fails: db is promoted on n2 / not known, because scores decide / with low scores: / a moves to n2 / with high scores: / a stays down"
        ]
    );
    let mut lines = Overview::new(&report)
        .sections
        .remove(1)
        .rows
        .remove(0)
        .lines
        .into_iter();
    assert!(lines.all(|it| it.style != Style::Bad));
}

#[test]
fn unfenceable_node_blocks_the_failover() {
    let events = [("fails n1", "n2: a"), ("fails n2", "n1: a")];
    let mut report = report("n1 n2", "a", "n1: a", &events);
    for event in &mut report.events[1..] {
        event.not_fenced = Some(NotFenced::Impossible);
    }
    assert_eq!(headings(&report)[1..], ["Outages", "Not handled correctly"]);
    assert_eq!(
        row_texts(&report)[0],
        "n1 fails: n1 CANNOT BE FENCED / Pacemaker waits until you confirm it is off / then a moves to n2"
    );
}

#[test]
fn notes_mention_only_what_occurs() {
    let mut report = report("n1 n2", "a", "n1: a", &[("fails n1", "n2: a")]);
    let overview = Overview::new(&report);
    assert_eq!(overview.notes, ["Assumes that quorum holds."]);
    assert_eq!(overview.commands.len(), 1);
    report.events[1].unforced = vec!["a".to_owned()];
    assert!(Overview::new(&report).notes[1].contains("resource-stickiness"));
}

#[test]
fn long_names_fit_and_stay_whole() {
    let long = "a-long-resource-name.".repeat(3)[..57].to_owned();
    let failure = format!("failure {long} n1");
    let after = format!("n2: {long}");
    let events = [("fails a-node-with-a-name", &*after), (&*failure, &*after)];
    let table = table_text(&report("n1 n2", &long, &format!("n1: {long}"), &events));
    assert_eq!(table.matches(&long).count(), 4, "{table}");
    assert!(table.lines().all(|it| it.len() <= 80), "{table}");
}

#[test]
fn summarizes_large_cluster_but_names_its_outage() {
    let names: Vec<_> = (0..100).map(|at| format!("r{at}")).collect();
    let all = names.join(" ");
    let events = names.iter().map(|name| {
        let others = names.iter().filter(|it| *it != name).map(String::as_str);
        let node = if name == "r70" { "-" } else { "n2" };
        let after = format!(
            "n1: {}; {node}: {name}",
            others.collect::<Vec<_>>().join(" ")
        );
        (format!("failure {name} n1"), after)
    });
    let events: Vec<_> = events.collect();
    let events: Vec<_> = events.iter().map(|it| (&*it.0, &*it.1)).collect();
    let report = report("n1 n2", &all, &format!("n1: {all}"), &events);
    assert_eq!(
        row_texts(&report),
        [
            "r70 fails: if it cannot restart: r70 STAYS DOWN",
            "99 resource failures: if it cannot restart: 1 resource moves to n2"
        ]
    );
    assert!(table_text(&report).contains("--event 'r70 fails'"));
}
