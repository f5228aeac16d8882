//! `corosync-value-refused`: a value that corosync rejects

use std::net::IpAddr;

use cib_model::Version;
use cib_model::corosync::{Entry, Generation, Transport};
use cib_model::facts::{CorosyncValue, Otherwise};
use cib_model::internal::{corosync_needs_same_value, has_invalid_host, has_invalid_value};

use crate::prelude::*;
use crate::shared::corosync::{
    ConfFile, allowed_values_help, confs_and_excerpts, entry_path, host_help,
};

pub(crate) const RULE: Rule = Rule {
    id: "corosync-value-refused",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Corosync refuses to start because of an invalid value",
    why: "Corosync expects a number, an address or one of a few words, which are case-sensitive. The \
          rest of the line belongs to the value, even a comment. With an invalid value corosync \
          rejects the whole file, and the node cannot join the cluster at its next start.",
    remedy: "Write a valid value with nothing after it, then check the file with `corosync -t -c FILE`. If this \
          changes the transport, encryption or an address, stop the whole cluster first. A change in `quorum` \
          can need a restart of the whole cluster too, above all if sbd runs without a disk.",
    references: &[references::COROSYNC_CONF],
    bad: &[
        Example::with_files(
            "A word instead of a number",
            "",
            &[(
                "corosync.conf",
                "quorum {
  two_node: «yes»
}
",
            )],
        ),
        Example::with_files(
            "A comment after a number",
            "",
            &[(
                "corosync.conf",
                "totem {
  version: 2
  token: «5000 # ms»
}
",
            )],
        ),
    ],
    good: &[Example::with_files(
        "Valid numbers and words",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  token: +5000
  transport: knet
}
quorum {
  two_node: 1
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::STOPS_COROSYNC;

const VERSION: &str = "totem.version";
const VERSION_HELP: &str = "set `version: 2` in the `totem` section";
const REFUSES_NO_COMPRESSION_SINCE: Version = Version::new(3, 1, 3);
const LIMITS_NODE_IDS_SINCE: Version = Version::new(3, 1, 5);

fn check(cx: &mut Context<'_>) {
    for conf in confs_and_excerpts(cx) {
        let totem = conf
            .section("totem")
            .filter(|_| conf.value(VERSION).is_none() && !conf.is_excerpt());
        if let Some(totem) = totem {
            let message = "`totem.version` is missing: corosync refuses to start";
            let finding = Finding::for_corosync_setting(conf.file, VERSION, totem.span, message);
            cx.report(finding.help(VERSION_HELP));
        }

        for entry in parsed_addresses(conf) {
            let finding = text_after_address(conf, entry).or_else(|| invalid_address(conf, entry));
            cx.report_if(finding.map(Finding::may_concern_one_node));
        }

        for entry in conf.entries().iter().filter(|entry| !entry.is_hidden()) {
            cx.report_if(beyond_type(cx, conf, entry).map(Finding::may_concern_one_node));
        }

        // The keywords of corosync 2 are not fully known, so only its numbers are checked.
        let is_old = conf.generation() == Generation::Older;
        for entry in conf.entries().iter().filter(|entry| !entry.is_hidden()) {
            let Some(section) = conf.known_section(entry) else {
                continue;
            };
            let Some(key) = section.key(entry.key) else {
                continue;
            };

            let is_counted = conf.counts(entry);
            let refused = match key.kind {
                CorosyncValue::Number { .. } => true,
                CorosyncValue::Choice { otherwise, .. } => {
                    otherwise == Otherwise::Refused && !is_old
                }
                CorosyncValue::Text => false,
            };
            let is_version = entry_path(conf, entry) == VERSION;
            if is_version && is_counted && entry.number().is_some_and(|version| version != 2) {
                let message = format!(
                    "`totem.version` is {}: corosync supports only version 2",
                    quote_value(entry.value)
                );
                cx.report(Finding::for_corosync_value(conf, entry, message).help(VERSION_HELP));
            }
            if section.reader.is_some() || !refused || !has_invalid_value(entry, key) {
                continue;
            }
            if (entry.key, entry.value) == ("knet_compression_model", "none")
                && runs_before(cx, conf, REFUSES_NO_COMPRESSION_SINCE)
            {
                continue;
            }

            let message = format!(
                "{} cannot be {}: corosync refuses to start",
                quote_value(&entry_path(conf, entry)),
                quote_value(entry.value)
            );
            let mut finding = Finding::for_corosync_value(conf, entry, message)
                .help(allowed_values_help(conf, entry.key, &key.kind))
                .needs_fencing_if(entry.key == "two_node")
                .may_concern_one_node();
            // No running corosync has loaded this value, so there is nothing to reload.
            if !corosync_needs_same_value(&entry_path(conf, entry)) {
                finding = finding.edits_settings(&[]);
            }
            cx.report(finding);
        }
    }
}

/// Returns whether corosync is older than `release`, which is 3.1.3 or later. Distributions ship those only with Pacemaker 2.1 and later.
fn runs_before(cx: &Context<'_>, conf: &ConfFile<'_>, release: Version) -> bool {
    match conf.release() {
        Some(known) => known < release,
        None => cx.cluster.version < Version::new(2, 1, 0),
    }
}

/// Returns the addresses that corosync must resolve to start (tested with 3.1.7).
fn parsed_addresses<'a, 'c>(conf: &'a ConfFile<'c>) -> Vec<&'a Entry<'c>> {
    let mut addresses = Vec::new();
    for member in conf.members() {
        addresses.extend(member.links().iter().map(|link| link.address));
    }

    if conf.is_read_by_corosync_3() != Some(false) {
        addresses.extend(conf.value("totem.interface.mcastaddr"));
    }
    addresses
}

/// Reports a value that has the type of its key, but that corosync cannot use (tested with 3.1.7).
fn beyond_type(cx: &Context<'_>, conf: &ConfFile<'_>, entry: &Entry<'_>) -> Option<Finding> {
    const PATH: &str = "an absolute path, without quotes";
    let is_no_path =
        entry.value.is_empty() || entry.value.starts_with("\"/") || entry.value.starts_with("'/");
    let limits_ids = || {
        conf.transport() == Transport::Knet
            && conf.is_read_by_corosync_3() == Some(true)
            && !runs_before(cx, conf, LIMITS_NODE_IDS_SINCE)
    };
    let expected = match entry.key {
        "nodeid" if u32::try_from(entry.number()?).ok()? > u16::MAX.into() && limits_ids() => {
            "a number from 1 to 65535, as the `knet` transport requires"
        }
        "keyfile" if is_no_path && conf.crypto().1 != "none" => PATH,
        // Corosync opens this file even with `to_logfile: no`.
        "logfile" if is_no_path => PATH,
        // The value becomes part of a name.
        "subsys" if entry.value.contains(['"', '\'', ',', ' ']) && !conf.is_for_corosync_1() => {
            "a single subsystem, without quotes"
        }
        _ => return None,
    };
    let message = format!(
        "`{}` cannot be {}: corosync refuses to start",
        entry.key,
        quote_value(entry.value)
    );
    let help = format!("set `{}` to {expected}", entry.key);
    Some(Finding::for_corosync_value(conf, entry, message).help(help))
}

/// Reports `ring0_addr: 10.5.0.256`.
fn invalid_address(conf: &ConfFile<'_>, entry: &Entry<'_>) -> Option<Finding> {
    if !has_invalid_host(entry) {
        return None;
    }
    let message = format!(
        "{} in {} is neither an address nor a host name: corosync refuses to start",
        quote_value(entry.value),
        quote_value(entry.key)
    );
    Some(Finding::for_corosync_value(conf, entry, message).help(host_help(entry.key)))
}

/// Reports `ring1_addr: 192.0.2.1 # spare link`.
fn text_after_address(conf: &ConfFile<'_>, entry: &Entry<'_>) -> Option<Finding> {
    let (address, rest) = entry.value.split_at(entry.value.find([' ', '\t', '#'])?);

    // `{{ address }}` and `address of node1` are placeholders.
    let has_comment = rest.trim_start().starts_with('#');
    if !has_comment && (entry.is_hidden() || address.parse::<IpAddr>().is_err()) {
        return None;
    }

    let message = format!(
        "the text after {} is part of the address in {}: corosync refuses to start",
        quote_value(address),
        quote_value(entry.key)
    );
    let finding = Finding::for_corosync_value(conf, entry, message);
    Some(finding.help(format!(
        "keep only the address in {}, and put any comment on its own line",
        quote_value(entry.key)
    )))
}
