//! The incidents of a history, and the log lines that they quote.

use cib_tests::text::Assertions as _;

use super::validated;
use crate::support::sandbox::Sandbox;

pub(super) fn series(name: &str) -> String {
    format!("{}/tests/status/series/{name}", env!("CARGO_MANIFEST_DIR"))
}

pub(super) fn run(files: &[(&str, &[u8])], arguments: &[&str]) -> String {
    let ran = Sandbox::new(files).run(&[&["status"], arguments].concat());
    assert_ne!(ran.code, 2, "{ran:?}");
    (ran.stdout + &ran.stderr)
        .split_whitespace()
        .collect::<Vec<_>>()
        .join(" ")
}

#[test]
fn says_only_what_the_inputs_show() {
    for (name, wanted, unwanted) in [
        ("gap", "inputs are missing", "was fenced"),
        ("end", "shop was to restart on ash no file shows", "FAILED"),
        ("attribute", "uplink on ash changed from 1 to 0", "moved"),
        ("split", "the cluster split", "ash left"),
        ("manual-fencing", "08:14:00 elm was fenced", "08:00:01 elm"),
        ("expiry", "expired (failure-timeout=120s)", "cleared"),
        ("author", "by operator with crm_resource on elm", "several"),
    ] {
        let text = run(&[], &["--history", &series(name)]);
        text.assert_has(wanted);
        text.assert_lacks(unwanted);
        validated(&Sandbox::new(&[]).run(&["status", "--history", "--format=json", &series(name)]));
    }
}

/// Returns the series in which `shop` is stopped, and two further inputs: it is told to start two seconds later, and starts.
fn stop_and_start() -> [String; 4] {
    let read = |name| std::fs::read_to_string(format!("{}/{name}", series("author"))).unwrap();
    let (running, stopping) = (read("1.xml"), read("2.xml"));
    let later = |task: &str, call: u32, time: &str, version: &str| {
        let operation =
            format!(r#"operation_key="shop_{task}_0" operation="{task}" call-id="{call}""#);
        stopping
            .replace(r#"epoch="6" num_updates="0""#, version)
            .replace("1780301400", time)
            .replace("Stopped", "Started")
            .replace(
                r#"operation_key="shop_start_0" operation="start" call-id="5""#,
                &operation,
            )
            .replacen("1780299910", time, 1)
            .replace("5:1:0:", &format!("5:{call}:0:"))
    };
    let starting = later("stop", 6, "1780301402", r#"epoch="7" num_updates="0""#);
    let started = later("start", 7, "1780301403", r#"epoch="7" num_updates="2""#);
    [running, stopping, starting, started]
}

#[test]
fn start_after_a_stop_belongs_to_its_own_change() {
    let inputs = stop_and_start();
    let names = ["1.xml", "2.xml", "3.xml", "4.xml"];
    let files: Vec<_> = names
        .into_iter()
        .zip(inputs.iter().map(String::as_bytes))
        .collect();
    let text = run(&files, &[&["--history"], &names[..]].concat());
    let (stop, start) = text.split_once("from Stopped to Started").unwrap();
    assert!(
        stop.contains("shop stopped on ash") && !stop.contains("shop started"),
        "{text}"
    );
    assert!(start.contains("shop started on ash"), "{text}");
}

#[test]
fn period_selects_incidents() {
    for (flag, is_shown) in [("--since", true), ("--until", false)] {
        let text = run(
            &[],
            &[
                "--history",
                flag,
                "2026-06-01T10:05+02:00",
                &series("manual-fencing"),
            ],
        );
        assert_eq!(text.contains("was fenced"), is_shown, "{text}");
    }
}

/// A log from India, where 08:10 UTC is 13:40.
const LOG: &[u8] = b"\
Jun  1 08:10:00 ash Dummy(shop)[1]: ERROR: too early
Jun  1 13:40:00 ash Dummy(shop)[2]: ERROR: <b>login</b> failed with password=Kq81zzp
Jun  1 13:40:00 ash Dummy(other)[3]: ERROR: unrelated
Jun  1 13:40:00 ash pacemaker-attrd[4]: notice: Setting last-failure-shop#monitor_10000[ash]: (unset) -> 1780301400
";

#[test]
fn quotes_the_agent_in_any_time_zone() {
    let (folder, file) = (series("end"), series("end/2.xml"));
    for arguments in [
        &["--history", &folder][..],
        &[&file],
        &["--format=html", "--history", &folder],
    ] {
        let text = run(
            &[("messages.1", LOG)],
            &[arguments, &["messages.1"]].concat(),
        );
        text.assert_has("08:10:00");
        text.assert_has(" Dummy(shop): ");
        assert!(
            !["too early", "unrelated", "Kq81"]
                .iter()
                .any(|it| text.contains(it)),
            "{text}"
        );
        assert_ne!(text.contains("<b>login"), text.contains("<svg"));
    }
}

#[test]
fn log_names_the_requester_and_may_be_damaged() {
    let log = b"2026-06-01T04:13:58-0400 ash pacemaker-fenced[4]:  notice: Operation 'reboot' targeting elm by ash for stonith_admin.77@ash: OK\n";
    let files = [
        ("journal.txt", &log[..]),
        ("syslog.2.gz", b"\x1f\x8b\x08\0"),
        ("pe-input-1.dot", b"digraph {}"),
    ];
    let text = run(&files, &["--history", ".", &series("manual-fencing")]);
    text.assert_has("08:13:58 trigger: elm was fenced at the request of stonith_admin on ash");
    text.assert_has("cannot read all of the log");
    text.assert_lacks("08:14:00");
}

#[test]
fn confirmation_by_hand_is_no_fencing() {
    // Pacemaker 1.1.23 and 2.0.3 to 2.0.5 write `on`.
    for word in ["by", "on"] {
        let log = format!(
            "2026-06-01T08:13:58+0000 ash pacemaker-fenced[4]:  notice: Operation 'off' targeting elm {word} a human for stonith_admin.77@ash: OK\n"
        );
        let text = run(
            &[("journal.txt", log.as_bytes())],
            &["--history", ".", &series("manual-fencing")],
        );
        text.assert_has("elm was declared off by hand");
        text.assert_lacks("elm was fenced");
    }
}

#[test]
fn period_can_count_back_from_now() {
    for (since, is_shown) in [
        ("12h", false),
        ("2 days ago", true),
        ("yesterday", true),
        ("today", false),
    ] {
        let folder = series("manual-fencing");
        let text = run(
            &[],
            &[
                "--history",
                "--now",
                "2026-06-02T09:00",
                "--since",
                since,
                &folder,
            ],
        );
        assert_eq!(text.contains("was fenced"), is_shown, "{since}: {text}");
    }
}

#[test]
fn period_includes_an_outage_that_began_earlier() {
    let text = run(
        &[],
        &["--history", "--since", "2026-06-01T09:00", &series("end")],
    );
    text.assert_lacks("no incident");
}

/// Returns the history of a recording, from the files of one node.
fn recorded(name: &str, node: &str) -> String {
    let [inputs, cib, fencings] =
        [node, "cib.xml", "crm_mon.xml"].map(|file| series(&format!("{name}/{file}")));
    run(
        &[],
        &["--history", &inputs, &cib, "--fencing-history", &fencings],
    )
}

#[test]
fn node_that_starts_alone_shows_no_outage() {
    let text = recorded("alone", "node2");
    text.assert_has("node2, which started without quorum");
    text.assert_lacks("went down");
}

#[test]
fn log_line_belongs_to_one_fencing() {
    let text = recorded("three-fencings", "node1");
    let (first, later) = text.split_once("why node1 was fenced").unwrap();
    assert!(first.contains("stonith_admin.576"), "{text}");
    assert!(!later.contains("stonith_admin.576"), "{text}");
    assert!(later.contains("for pacemaker-fenced.49"), "{text}");
}

#[test]
fn names_threshold_and_group_where_they_decide() {
    let history = |threshold: u32| {
        let inputs = ["1.xml", "2.xml"].map(|name| {
            let input = std::fs::read_to_string(format!("{}/{name}", series("end"))).unwrap();
            let setting = format!(
                "<nvpair id='t' name='migration-threshold' value='{threshold}'/></meta_attributes>"
            );
            input
                .replace("</meta_attributes>", &setting)
                .replace("<resources>", "<resources><group id='web'>")
                .replace("</resources>", "</group></resources>")
        });
        run(
            &[
                ("1.xml", inputs[0].as_bytes()),
                ("2.xml", inputs[1].as_bytes()),
            ],
            &["--history", "1.xml", "2.xml"],
        )
    };

    let (moved, restarted) = (history(1), history(2));
    for reason in [
        "have reached migration-threshold=",
        "the group web moves all members with shop",
    ] {
        moved.assert_has(reason);
        restarted.assert_lacks(reason);
    }
}
