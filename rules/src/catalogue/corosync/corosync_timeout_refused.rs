//! `corosync-timeout-refused`: corosync rejects a timeout setting

use cib_model::corosync::{CorosyncConf, Entry};

use crate::prelude::*;
use crate::shared::corosync::{corosync_confs, entry_path};

pub(crate) const RULE: Rule = Rule {
    id: "corosync-timeout-refused",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Corosync rejects a timeout setting",
    why: "All times are in milliseconds. Corosync refuses to start if a time is below 30 (`hold`: \
          14), if `consensus` is shorter than `join`, or if `token` is too short for its \
          retransmissions: `token` / (`token_retransmits_before_loss_const` + 0.2) must be at \
          least 30. The usual cause is a time in seconds.",
    remedy: "Write the time in milliseconds, or remove the line: the defaults are right for most \
          networks.",
    references: &[references::COROSYNC_CONF],
    bad: &[
        Example::with_files(
            "A token timeout in seconds",
            "",
            &[(
                "corosync.conf",
                "totem {
  version: 2
  token: «5»
}
",
            )],
        ),
        Example::with_files(
            "`consensus` is shorter than `join`",
            "",
            &[(
                "corosync.conf",
                "totem {
  version: 2
  join: 4000
  consensus: «3600»
}
",
            )],
        ),
    ],
    good: &[Example::with_files(
        "Times in milliseconds",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  token: 5000
  join: 60
  consensus: 6000
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::STOPS_COROSYNC;

/// The minimum timeout in milliseconds (corosync's `MINIMUM_TIMEOUT`).
const MIN_TIMEOUT: u64 = 30;
/// The value of `hold` that corosync derives from the shortest token timeout.
const MIN_HOLD: u64 = 14;

fn check(cx: &mut Context<'_>) {
    const TIMES: [(&str, u64); 8] = [
        ("token", MIN_TIMEOUT),
        ("token_retransmit", MIN_TIMEOUT),
        ("hold", MIN_HOLD),
        ("join", MIN_TIMEOUT),
        ("consensus", MIN_TIMEOUT),
        ("merge", MIN_TIMEOUT),
        ("downcheck", MIN_TIMEOUT),
        ("max_network_delay", MIN_TIMEOUT),
    ];

    for conf in corosync_confs(cx) {
        for (key, least) in TIMES {
            let Some(entry) = conf.value(&format!("totem.{key}")) else {
                continue;
            };

            let written = entry.number().filter(|time| *time > 0);
            // Use the effective token timeout, which grows with every node beyond two.
            let time = written.map(|time| if key == "token" { conf.token() } else { time });
            if let Some(time) = time.filter(|time| *time < least) {
                let message = format!(
                    "{} is {time} ms: corosync refuses to start with less than {least} ms",
                    quote_value(&entry_path(conf, entry))
                );
                cx.report(
                    Finding::for_corosync_value(conf, entry, message)
                        .help("write the time in milliseconds"),
                );
            }
        }

        if let Some((entry, message, help)) = check_timeout_relations(conf) {
            cx.report(Finding::for_corosync_value(conf, entry, message).help(help));
        }
        let warning = conf.value("totem.token_warning");
        if let Some(entry) = warning.filter(|it| it.number().is_some_and(|percent| percent > 100)) {
            let message = "`totem.token_warning` is above 100 percent: corosync refuses to start";
            cx.report(
                Finding::for_corosync_value(conf, entry, message)
                    .help("write a percentage of `token`"),
            );
        }
    }
}

/// Checks the timeouts against each other. Returns the offending entry, a message and a help text.
fn check_timeout_relations<'a, 'c>(
    conf: &'a CorosyncConf<'c>,
) -> Option<(&'a Entry<'c>, String, &'static str)> {
    let token = conf.token();
    // Corosync divides by `retransmits + 0.2`. Scaling by 10 keeps that exact in integers.
    let retransmits = conf
        .timeout("totem.token_retransmits_before_loss_const")
        .unwrap_or(4);
    let retransmit = token.saturating_mul(10) / retransmits.saturating_mul(10).saturating_add(2);
    let is_own = conf.timeout("totem.token_retransmit").is_some();
    if token >= MIN_TIMEOUT && retransmit < MIN_TIMEOUT && !is_own {
        let entry = conf.value("totem.token");
        let entry = entry.or_else(|| conf.value("totem.token_retransmits_before_loss_const"))?;
        let message = format!(
            "the token timeout of {token} ms is too short for {retransmits} retransmissions: \
             corosync refuses to start"
        );
        return Some((
            entry,
            message,
            "raise `token`, or lower `token_retransmits_before_loss_const`",
        ));
    }

    let join = conf.timeout("totem.join").unwrap_or(50);
    let entry = conf.value("totem.consensus");
    let consensus = entry
        .and_then(Entry::number)
        .filter(|time| *time >= MIN_TIMEOUT);
    let (entry, consensus) = match (entry, consensus) {
        (Some(entry), Some(consensus)) => (entry, consensus),
        (_, Some(_)) => return None,
        _ => (conf.value("totem.join")?, token.saturating_mul(12) / 10),
    };
    (join >= MIN_TIMEOUT && consensus < join).then(|| {
        let message = format!(
            "`consensus` ({consensus} ms) is shorter than `join` ({join} ms): corosync refuses to \
             start"
        );
        (
            entry,
            message,
            "remove `consensus` and `join` to use their defaults",
        )
    })
}
