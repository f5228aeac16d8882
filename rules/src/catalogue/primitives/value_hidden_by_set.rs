//! `value-hidden-by-set`: a value that another one overrides

use cib_model::Version;
use cib_model::analysis::Upgrade;
use cib_model::cib::{NvPair, Scope, ScopedSet, SetKind};
use cib_model::value::Score;
use foldhash::HashSet;

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "value-hidden-by-set",
    area: Area::Primitives,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A value never applies because another value of the same name overrides it",
    why: "If an object has several sets, the one with the highest score takes precedence, and of \
          sets with the same score the last one. A value in a set without rules overrides the same \
          name in all sets after it, even if their rules match. If a name is repeated within one \
          set, the first value applies.",
    remedy: "Keep one of the values. If a rule should decide, give the set with the rule the \
             higher score.",
    references: &[references::RULES, references::RESOURCES],
    bad: &[Example::new(
        "Two sets of resource defaults",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <rsc_defaults>
    <meta_attributes id="first">
      <nvpair id="first-1" name="resource-stickiness" value="«100»"/>
    </meta_attributes>
    <meta_attributes id="second">
      <nvpair id="second-1" name="resource-stickiness" value="0"/>
    </meta_attributes>
  </rsc_defaults>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A set with a higher score",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="usual">
      <nvpair id="usual-1" name="priority" value="1"/>
    </meta_attributes>
    <meta_attributes id="above" score="INFINITY">
      <nvpair id="above-1" name="priority" value="2"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let sets: Vec<_> = cluster.scoped_sets().collect();
    for held in &sets {
        check_repeated_names(cx, *held);
    }

    for sets in sets
        .chunk_by(have_same_owner_and_kind)
        .filter(|sets| sets.len() > 1)
    {
        let Some(first) = sets.first().copied() else {
            continue;
        };
        // Another rule reports fence devices with several sets.
        if !has_resource_semantics(first) || cluster.fence_device(first.holder.id()).is_some() {
            continue;
        }

        let hidden = cluster.hidden_settings(sets.iter().map(|held| held.set));
        let meant_to_win = deliberate_overrides(sets);
        for (setting, winner) in hidden {
            if meant_to_win.contains(&std::ptr::from_ref(winner.pair)) {
                continue;
            }

            let is_same = setting.value.as_str() == winner.value.as_str();
            if is_same || setting.is_hidden() || winner.is_hidden() {
                continue;
            }

            let message = format!(
                "this {} value in {} never takes effect: another attribute set overrides it",
                quote_value(setting.name),
                describe_scope(first.holder)
            );
            cx.report(
                Finding::for_nvset(first, setting.value.span(), message)
                    .related(winner.value.span(), "this value applies")
                    .help(format!(
                        "keep only one {} value, or give the set you want a higher score",
                        quote_value(setting.name)
                    )),
            );
        }
    }
}

/// Reports names that are repeated within one set. If an upgrade removes one of the two, another rule reports that.
fn check_repeated_names(cx: &mut Context<'_>, held: ScopedSet<'_>) {
    let is_dropped = |upgrade: Upgrade| upgrade.transforms(Version::new(4, 0, 0));
    if !has_resource_semantics(held) || cx.upgrade.is_some_and(is_dropped) {
        return;
    }

    for (dropped, kept) in held.set.dropped_pairs() {
        let (Some(name), Some(value), Some(counts)) = (&dropped.name, &dropped.value, &kept.value)
        else {
            continue;
        };

        let is_unset = counts.as_str().eq_ignore_ascii_case("#default");
        if is_unset || value.as_str() == counts.as_str() {
            continue;
        }

        let message = format!(
            "this {} value in {} never takes effect: the name appears twice in the same attribute set",
            quote_value(name.as_str()),
            describe_scope(held.holder)
        );
        cx.report(
            Finding::for_nvset(held, value.span(), message)
                .related(counts.span(), "this value applies")
                .help(format!(
                    "keep only the {} value you want",
                    quote_value(name.as_str())
                )),
        );
    }
}

/// Returns whether Pacemaker evaluates the set like those of resources.
fn has_resource_semantics(held: ScopedSet<'_>) -> bool {
    held.holder.meta_kind().is_some() || is_op_defaults(held)
}

/// Returns the pairs in sets with the score `INFINITY`, which deliberately override all others.
fn deliberate_overrides<'c>(sets: &[ScopedSet<'c>]) -> HashSet<*const NvPair<'c>> {
    let score = |held: &&ScopedSet<'_>| held.set.score.as_ref()?.get().ok();
    let highest = sets
        .iter()
        .filter(|held| score(held) == Some(Score::INFINITY));
    let pairs = highest.flat_map(|held| &held.set.pairs);
    pairs.map(std::ptr::from_ref).collect()
}

fn have_same_owner_and_kind(one: &ScopedSet<'_>, other: &ScopedSet<'_>) -> bool {
    one.kind == other.kind
        && one.holder.tag() == other.holder.tag()
        && one.holder.id() == other.holder.id()
}

fn is_op_defaults(held: ScopedSet<'_>) -> bool {
    matches!(held.holder, Scope::OpDefaults) && held.kind == SetKind::Meta
}
