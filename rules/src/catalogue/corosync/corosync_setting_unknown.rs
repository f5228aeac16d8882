//! `corosync-setting-unknown`: a name that corosync does not know

use cib_model::corosync::{CorosyncConf, Entry, Section};
use cib_model::facts;
use cib_model::text::{quote_value, suggest};

use crate::prelude::*;
use crate::shared::corosync::{ConfFile, confs_and_excerpts, has_effective_value};

pub(crate) const RULE: Rule = Rule {
    id: "corosync-setting-unknown",
    area: Area::Corosync,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "corosync.conf has an unknown setting or section",
    why: "Corosync ignores unknown names and logs nothing: the intended setting keeps its \
          default. A valid key in the wrong section is unknown, too.",
    remedy: "Correct the name, or remove the line. If this changes the transport, encryption or an address, stop \
          the whole cluster first. A change in `quorum` can need a restart of the whole cluster too, above all \
          if sbd runs without a disk.",
    references: &[references::COROSYNC_CONF, references::VOTEQUORUM],
    bad: &[
        Example::with_files(
            "A misspelt key",
            "",
            &[(
                "corosync.conf",
                "quorum {
  provider: corosync_votequorum
  «twonode»: 1
}
",
            )],
        ),
        Example::with_files(
            "A misspelt section",
            "",
            &[(
                "corosync.conf",
                "totem {
  version: 2
}
«qourum» {
  provider: corosync_votequorum
}
",
            )],
        ),
    ],
    good: &[Example::with_files(
        "A setting of a recent corosync",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  ip_dscp: ef
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info, Severity::Error],
    ..Traits::STOPS_COROSYNC
};

fn check(cx: &mut Context<'_>) {
    for conf in confs_and_excerpts(cx) {
        for (_, section) in conf.sections().skip(1) {
            report(cx, unknown_section(conf, section));
        }
        for entry in conf.entries() {
            report(cx, unknown_key(conf, entry));
        }
    }
}

fn report(cx: &mut Context<'_>, finding: Option<Finding>) {
    if let Some(finding) = finding {
        cx.report(finding);
    }
}

/// Checks a section name. Other programs may keep their own sections in the file, so only a name that resembles a known
/// one is reported.
fn unknown_section(conf: &ConfFile<'_>, section: &Section<'_>) -> Option<Finding> {
    if facts::corosync_section(&section.path).is_some() {
        return None;
    }

    let (parent, own) = section.path.rsplit_once('.').unwrap_or(("", &section.path));
    if facts::corosync_section(parent).is_none_or(|parent| parent.open) {
        return None;
    }

    let siblings = facts::corosync_sections().iter().filter_map(|known| {
        let (path, name) = known.path.rsplit_once('.').unwrap_or(("", known.path));
        (path == parent).then_some(name)
    });
    let home = |known: &&facts::CorosyncSection| known.path.rsplit('.').next() == Some(own);
    let meant = suggest(own, siblings);
    let help = if let Some(meant) = meant {
        format!("did you mean {}?", quote_value(meant))
    } else {
        let home = facts::corosync_sections().iter().find(home)?;
        format!(
            "move the section: corosync reads only {}",
            quote_value(home.path)
        )
    };
    let message = format!(
        "corosync ignores the unknown section {}",
        quote_value(&section.path)
    );
    let finding =
        Finding::for_corosync_setting(conf.file, section.path.as_str(), section.span, message);
    // With the right name, the settings of `interface` take effect.
    let mut settings = vec![section.path.clone()];
    if meant == Some("interface") {
        let own = conf.entries().iter();
        let own = own.filter(|entry| {
            conf.section_of(entry)
                .is_some_and(|it| it.span == section.span)
        });
        settings.extend(own.map(|entry| format!("totem.interface.{}", entry.key)));
    }
    let finding = finding.edits_settings(&settings.iter().map(String::as_str).collect::<Vec<_>>());
    let is_needed = meant == Some("totem") && conf.section("totem").is_none();
    Some(with_consequence(finding.help(help), is_needed))
}

/// Raises the finding about a name that stands for one without which no cluster forms.
fn with_consequence(mut finding: Finding, is_needed: bool) -> Finding {
    if !is_needed {
        return finding.not_core();
    }
    finding.message += ": the cluster cannot start";
    finding.severity(Severity::Error)
}

fn unknown_key(conf: &ConfFile<'_>, entry: &Entry<'_>) -> Option<Finding> {
    let section = conf.known_section(entry)?;
    if section.key(entry.key).is_some() || section.open || is_link_address_key(entry) {
        return None;
    }

    let names = section
        .keys
        .iter()
        .map(|key| key.name.trim_end_matches('*'));
    let (help, meant) = match (suggest(entry.key, names), expected_section(conf, entry)) {
        (Some(key), _) => (
            Help::question(format!("did you mean {}?", quote_value(key))),
            Some(format!("{}.{key}", section.path)),
        ),
        (None, Some(home)) => (
            format!("move the line to the section {}", quote_value(home)).into(),
            Some(format!("{home}.{}", entry.key)),
        ),
        (None, None) => (format!("remove {}", quote_value(entry.key)).into(), None),
    };
    // Perhaps another program uses the key.
    let severity = match meant {
        Some(_) => Severity::Warning,
        None => Severity::Info,
    };
    let place = match section.path {
        "" => "outside of all sections".to_owned(),
        path => format!("in {}", quote_value(path)),
    };
    let message = format!(
        "corosync ignores the unknown key {} {place}",
        quote_value(entry.key)
    );
    let changed = meant
        .as_deref()
        .filter(|name| !has_effective_value(conf, name, entry.value));
    let starts_two_node = match changed {
        Some("quorum.two_node") => entry.value != "0",
        Some("quorum.provider") => conf.is_two_node(),
        _ => false,
    };
    let finding = Finding::for_corosync_key(conf, entry, message)
        .help(help)
        .edits_settings(changed.as_slice())
        .needs_fencing_if(starts_two_node)
        .severity(severity);
    let is_needed =
        meant.is_some_and(|name| name == "quorum.provider" && conf.value(&name).is_none());
    Some(with_consequence(finding, is_needed))
}

/// Returns the section that the key belongs in, if exactly one other section defines it.
fn expected_section(conf: &CorosyncConf<'_>, entry: &Entry<'_>) -> Option<&'static str> {
    let here = conf.known_section(entry)?.path;
    let mut homes = facts::corosync_sections()
        .iter()
        .filter(|known| known.path != here && known.key(entry.key).is_some());
    let home = homes.next()?;
    homes.next().is_none().then_some(home.path)
}

/// Returns whether the key has the form `ring<N>_addr`. Another rule reports link numbers that are too high.
fn is_link_address_key(entry: &Entry<'_>) -> bool {
    let number = entry
        .key
        .strip_prefix("ring")
        .and_then(|rest| rest.strip_suffix("_addr"));
    number.is_some_and(|number| number.parse::<u32>().is_ok())
}
