//! `meta-attribute-value-invalid`: a meta-attribute has an invalid value, so Pacemaker uses another one

use cib_model::Version;
use cib_model::analysis::Upgrade;
use cib_model::cib::ScopedMeta;
use cib_model::facts::{self, MetaAttribute, OptionKind};
use cib_model::text::{quote_value, suggest};
use cib_model::value::{Boolean, Duration, Scalar as _, Score};

use crate::finding::{Finding, describe_scope, describe_setting};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "meta-attribute-value-invalid",
    area: Area::Primitives,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A meta-attribute has an invalid value, and Pacemaker uses another one",
    why: "Pacemaker does not reject a resource because of an invalid value, but uses another \
          value. An invalid boolean means false: `is-managed=ture` leaves the resource unmanaged. \
          An invalid role is ignored: with `target-role=Stoped` the resource starts. If text \
          follows a number, only the number counts. `crm_verify` reports only some of these \
          mistakes.",
    remedy: "Correct the value. `cib-lint --fix` writes the value that was probably meant, if there is one, \
          with `--unsafe-fixes` if the cluster now uses another value.",
    references: &[references::RESOURCES, references::CLONES],
    bad: &[Example::new(
        "An invalid boolean",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="is-managed" value="«ture»"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "Valid values in various spellings",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="is-managed" value="YES"/>
      <nvpair id="db-meta-2" name="target-role" value="started"/>
      <nvpair id="db-meta-3" name="migration-threshold" value="+INFINITY"/>
      <nvpair id="db-meta-4" name="failure-timeout" value="10 min"/>
      <nvpair id="db-meta-5" name="multiple-active" value="Block"/>
      <nvpair id="db-meta-6" name="priority" value="2.0"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info, Severity::Error],
    has_fix: true,
    ..Traits::NOT_CORE
};

/// An invalid value, and how Pacemaker reads it.
struct InvalidValue {
    /// The end of the message, in lower case. It follows the word "which".
    how: String,
    severity: Severity,
    /// The value that was probably intended.
    meant: Option<&'static str>,
    /// Whether Pacemaker's fallback happens to equal the intended value.
    fallback_is_intended: bool,
}

fn check(cx: &mut Context<'_>) {
    for meta in cx.cluster.scoped_metas() {
        let Some(known) = facts::meta_attribute(meta.setting.name) else {
            continue;
        };
        if !known.kinds.contains(&meta.kind) || !known.is_read_by(cx.cluster.version) {
            continue;
        }

        let value = meta.setting.value.as_str();
        let misread = match known.value {
            OptionKind::Boolean => check_boolean(value, &meta, known),
            OptionKind::Score => check_score(value, &meta, known, cx.upgrade, cx.cluster.version),
            OptionKind::Duration => check_duration(value),
            OptionKind::Enum => check_keyword(value, &meta, known, cx.cluster.version),
            _ => None,
        };
        let Some(misread) = misread else { continue };
        let message = format!(
            "{} of {} is {}, which {}",
            quote_value(known.name),
            describe_scope(meta.held.holder),
            quote_value(value),
            misread.how
        );
        let mut finding = Finding::for_nvset(meta.held, meta.setting.value.span(), message)
            .severity(misread.severity)
            .help(help(known, cx.cluster.version));
        if let Some(meant) = misread.meant {
            let mut edits = cx.cluster.edits();
            edits.set(meta.setting.value, meant);
            let safety = if misread.fallback_is_intended {
                Safety::Safe
            } else {
                Safety::Unsafe
            };
            finding = finding
                .help(format!("did you mean `{meant}`?"))
                .fix(Fix::new(safety, describe_setting(known.name, meant), edits));
        }
        cx.report(finding);
    }
}

/// Returns a help text that lists the valid values.
fn help(known: &MetaAttribute, version: Version) -> String {
    let values = known.values.iter().filter(|value| value.since <= version);
    match known.value {
        OptionKind::Boolean => "write `true` or `false`".to_owned(),
        OptionKind::Score => "write a whole number, or `INFINITY`".to_owned(),
        OptionKind::Duration => "write a number with a unit, such as `10min`".to_owned(),
        _ => {
            let names: Vec<_> = values.map(|value| format!("`{}`", value.name)).collect();
            format!("write one of {}", names.join(", "))
        }
    }
}

fn check_boolean(
    value: &str,
    meta: &ScopedMeta<'_>,
    known: &MetaAttribute,
) -> Option<InvalidValue> {
    if Boolean::read(value).is_ok() {
        return None;
    }

    let reading = known.otherwise(meta.kind)?;
    let words = ["true", "false", "yes", "no", "on", "off"];
    let meant = suggest(value, words.into_iter());
    let fallback_is_intended =
        meant.is_some_and(|meant| Boolean::read(meant) == Boolean::read(reading));
    Some(InvalidValue {
        how: format!("is not a boolean: Pacemaker uses `{reading}`"),
        severity: if fallback_is_intended {
            Severity::Info
        } else {
            Severity::Warning
        },
        meant,
        fallback_is_intended,
    })
}

fn check_score(
    value: &str,
    meta: &ScopedMeta<'_>,
    known: &MetaAttribute,
    upgrade: Option<Upgrade>,
    version: Version,
) -> Option<InvalidValue> {
    const SIGNS_CHANGE: Version = Version::new(3, 0, 0);
    let how = match Score::read(value) {
        Err(_) => {
            let otherwise = known.otherwise(meta.kind)?;
            format!("is not a score: Pacemaker uses `{otherwise}`")
        }
        Ok(score) if score < Score::ZERO && known.name == "migration-threshold" => {
            // `migration-threshold-negative` covers an upgrade to that release.
            if upgrade.is_some_and(|upgrade| upgrade.reaches(SIGNS_CHANGE)) {
                return None;
            }

            let reading = if version < SIGNS_CHANGE {
                "1"
            } else {
                "INFINITY"
            };
            format!("is negative: Pacemaker {version} uses `{reading}`")
        }
        Ok(score) if has_trailing_text(value) => {
            format!("is not a score: Pacemaker uses `{score}`")
        }
        Ok(_) => return None,
    };
    let infinity = [("infinity", "INFINITY"), ("-infinity", "-INFINITY")];
    let meant = suggest(value, infinity.iter().map(|(lower, _)| *lower));
    let meant = infinity.iter().find(|(lower, _)| meant == Some(lower));
    Some(InvalidValue {
        how,
        severity: Severity::Warning,
        meant: meant.map(|(_, name)| *name).filter(|name| *name != value),
        fallback_is_intended: false,
    })
}

/// Returns whether a number is followed by text that Pacemaker ignores, other than zeros as in `.0`.
fn has_trailing_text(value: &str) -> bool {
    let number = value.trim().trim_start_matches(['+', '-']);
    let rest = number.trim_start_matches(|c: char| c.is_ascii_digit());
    let is_number = rest.len() < number.len();
    let zeros = rest.strip_prefix('.').unwrap_or(rest);
    is_number && !zeros.chars().all(|c| c == '0')
}

fn check_duration(value: &str) -> Option<InvalidValue> {
    Duration::read(value).is_err().then(|| InvalidValue {
        how: "is not a valid time: Pacemaker uses 0, which means never".to_owned(),
        severity: Severity::Warning,
        meant: None,
        fallback_is_intended: false,
    })
}

fn check_keyword(
    value: &str,
    meta: &ScopedMeta<'_>,
    known: &MetaAttribute,
    version: Version,
) -> Option<InvalidValue> {
    // Another rule covers `requires`.
    let otherwise = known.otherwise(meta.kind)?;
    let is = |name: &str| name == value || (known.any_case && name.eq_ignore_ascii_case(value));
    let all = known.values.iter();
    let known_since = all
        .clone()
        .find(|word| is(word.name))
        .map(|word| word.since);
    // A document from before 2.0 that uses a newer keyword was probably edited for a later release.
    let is_checked = version >= Version::new(2, 0, 0);
    if known_since.is_some_and(|since| since <= version || !is_checked) {
        return None;
    }

    let lower: Vec<_> = all
        .filter(|word| word.since <= version)
        .map(|word| (word.name.to_lowercase(), word.name))
        .collect();
    let meant = match known_since {
        Some(_) => None,
        None => suggest(value.trim(), lower.iter().map(|(lower, _)| lower.as_str())),
    };
    let meant = lower.iter().find(|(lower, _)| meant == Some(lower));
    Some(InvalidValue {
        how: format!("Pacemaker {version} does not know: it uses `{otherwise}`"),
        severity: if known.name == "target-role" {
            Severity::Error
        } else {
            Severity::Warning
        },
        meant: meant.map(|(_, name)| *name),
        fallback_is_intended: false,
    })
}
