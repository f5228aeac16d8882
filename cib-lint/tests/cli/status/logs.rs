//! The formats of logs, and what the history learns from them.

use cib_tests::text::Assertions as _;

use super::incidents::{run, series};

const FENCED: &str = "ash pacemaker-fenced[4]:  notice: Operation 'reboot' targeting elm by ash for pacemaker-controld.7@ash: OK";

fn history(name: &str, log: &str, files: &[&str]) -> String {
    let files: Vec<_> = files.iter().map(|file| series(file)).collect();
    let files: Vec<_> = files.iter().map(String::as_str).collect();
    run(
        &[(name, log.as_bytes())],
        &[&["--history", "."], &files[..]].concat(),
    )
}

#[test]
fn reads_each_form_of_time() {
    for stamp in [
        "2026-06-01T10:13:58+02:00",
        "2026-06-01 10:13:58.25+0200",
        "Mon 2026-06-01 08:13:58 UTC",
        "Mon 2026-06-01 11:13:58 +03",
        "1780301638.250000",
    ] {
        let text = history(
            "journal.txt",
            &format!("{stamp} {FENCED}\n"),
            &["manual-fencing"],
        );
        assert!(
            text.contains("08:13:58 elm was fenced by ash"),
            "{stamp}: {text}"
        );
    }
}

#[test]
fn reads_translated_months_and_local_times() {
    for day in ["Jun  1", "juin 01", "giu 01", " 6月 01", "2026-06-01"] {
        let log = format!("{day} 08:10:00 ash Dummy(shop)[2]: ERROR: the disk is gone\n");
        let text = history("messages", &log, &["end"]);
        assert!(text.contains("the disk is gone"), "{day}: {text}");
    }
}

#[test]
fn names_a_log_in_an_unknown_format() {
    let text = history("journal.txt", "[  12.5] ash kernel: hello\n", &["end"]);
    text.assert_has("journal.txt has a known format");
    let text = history("journal.txt", "-- No entries --\n", &["end"]);
    text.assert_lacks("known format");
}

#[test]
fn reads_the_shortened_log_of_sos() {
    let log = format!("2026-06-01T08:13:58Z {FENCED}\n");
    let text = history(
        "sos_strings/logs/var.log.messages.tailed",
        &log,
        &["manual-fencing"],
    );
    text.assert_has("elm was fenced by ash");
}

#[test]
fn quotes_the_last_words_of_a_fenced_node() {
    let log = format!(
        "2026-06-01T08:13:40Z elm corosync[18]:   [MAIN  ] Corosync main process was not scheduled for 9120.5 ms\n\
         2026-06-01T08:13:41Z elm sbd[9]:  /dev/sdb:    error: header_get: Unable to read header\n\
         2026-06-01T08:13:42Z elm sbd[9]:    emerg: do_exit: Rebooting system: reboot\n\
         2026-06-01T08:13:58Z {FENCED}\n"
    );
    let text = history("messages", &log, &["manual-fencing"]);
    for words in ["was not scheduled", "/dev/sdb: error", "Rebooting system"] {
        text.assert_has(words);
    }
}

#[test]
fn loser_of_a_split_says_that_it_was_fenced() {
    let files = ["end/1.xml", "split/2-elm.xml"];
    let alone = history("messages", "", &files);
    alone.assert_has("ash left the cluster unexpectedly, as seen from elm");
    let text = history(
        "messages",
        &format!("2026-06-01T08:13:58Z {FENCED}\n"),
        &files,
    );
    text.assert_has("trigger: elm lost contact with ash");
    text.assert_has("elm was fenced by ash");
    text.assert_lacks("was to be fenced");
}
