//! `operation-option-unread`: a meta-attribute of an operation that Pacemaker ignores

use cib_model::Cluster;
use cib_model::cib::{NvPair, Scope, ScopedSet, SetKind};
use cib_model::facts::{self, MetaOf};
use cib_model::text::{quote_value, suggest};

use crate::finding::{Finding, describe_replacement, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "operation-option-unread",
    area: Area::Operations,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An operation has an option that Pacemaker ignores",
    why: "Pacemaker accepts any name among the meta-attributes of an operation and ignores those \
          that it does not know. `crm` passes every unknown name to the agent instead. A misspelt option has no \
          effect, and no tool reports it. `name`, \
          `interval`, `role` and `enabled` have an effect only as attributes of `<op>`, because \
          they distinguish one operation from another.",
    remedy: "Correct the name, or set it as an attribute of the operation. `cib-lint --fix --unsafe-fixes` \
          writes the name that was probably meant.",
    references: &[references::OPERATIONS],
    bad: &[Example::new(
        "An underscore instead of a hyphen",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-stop" name="stop" interval="0">
        <meta_attributes id="db-op-meta">
          <nvpair id="db-op-meta-1" name="«on_fail»" value="block"/>
        </meta_attributes>
      </op>
    </operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A valid option",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-stop" name="stop" interval="0">
        <meta_attributes id="db-op-meta">
          <nvpair id="db-op-meta-1" name="on-fail" value="block"/>
        </meta_attributes>
      </op>
    </operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for held in cluster.scoped_sets() {
        if !held.holder.is_operation() {
            continue;
        }

        if held.kind == SetKind::Instance {
            for pair in &held.set.pairs {
                cx.report_if(check_agent_parameter(cluster, held, pair));
            }
        }
        if held.kind != SetKind::Meta {
            continue;
        }

        for pair in &held.set.pairs {
            let Some(name) = &pair.name else { continue };
            let word = name.as_str();
            let whose = describe_scope(held.holder);
            if let Some(option) = facts::operation_option(word) {
                let Some(unset) = option.unset.filter(|_| option.only_attribute) else {
                    continue;
                };

                let message = format!(
                    "{} of {whose} has no effect as a meta-attribute: {unset}",
                    quote_value(word)
                );
                cx.report(Finding::for_pair_name(held, pair, message).help(format!(
                    "set {} as an attribute of `<op>`",
                    quote_value(word)
                )));
            } else if let Some((meant, unset)) = suggest_option(word) {
                let message = format!(
                    "{} of {whose} is not a valid option: {unset}",
                    quote_value(word)
                );
                let mut edits = cluster.edits();
                edits.set(name, meant);
                cx.report(
                    Finding::for_pair_name(held, pair, message)
                        .help(format!("did you mean `{meant}`?"))
                        .fix(Fix::new(
                            Safety::Unsafe,
                            describe_replacement(name.as_str(), meant),
                            edits,
                        )),
                );
            }
        }
    }
}

/// Returns a finding for a misspelt option among the agent's parameters, where crm puts every name that it does not
/// know.
fn check_agent_parameter(
    cluster: &Cluster<'_>,
    held: ScopedSet<'_>,
    pair: &NvPair<'_>,
) -> Option<Finding> {
    let Scope::Operation(operation) = held.holder else {
        return None;
    };

    let word = pair.name.as_ref()?.as_str();
    if word.starts_with("--") {
        let message = format!(
            "{} of {} has no effect: crm stores this option of pcs as a parameter",
            quote_value(word),
            describe_scope(held.holder)
        );
        let advice = "remove the option and its value, and write it in the syntax of crm, such as `group NAME MEMBERS`";
        return Some(Finding::for_pair_name(held, pair, message).help(advice));
    }
    let (meant, unset) = suggest_option(word).filter(|(meant, _)| *meant != word)?;
    let mut users = cluster.operations_of_all();
    let users = users
        .by_ref()
        .filter(|(_, it)| std::ptr::eq(*it, operation));
    // If the agent is unknown, report only `_` written for `-`: any other name may be a real parameter.
    let is_hyphen = word.replace('_', "-") == meant;
    let mut readings = users.map(|(primitive, _)| primitive.reads(word));
    if !readings.all(|reads| reads == Some(false) || (is_hyphen && reads.is_none())) {
        return None;
    }

    let message = format!(
        "{} of {} is only passed to the agent: {unset}",
        quote_value(word),
        describe_scope(held.holder)
    );
    let finding = Finding::for_pair_name(held, pair, message);
    Some(finding.help(format!(
        "remove {}, and set `{meant}` on the operation",
        quote_value(word)
    )))
}

/// Suggests the intended option, with a phrase for the effect of leaving it unset. Another rule covers options of old
/// releases.
fn suggest_option(word: &str) -> Option<(&'static str, &'static str)> {
    if facts::old_meta(MetaOf::Operation, word).is_some() {
        return None;
    }
    let options = facts::operation_options().iter();
    let readable = options.filter(|option| !option.only_attribute);
    let meant = suggest(&word.replace('_', "-"), readable.map(|option| option.name))?;
    Some((meant, facts::operation_option(meant)?.unset?))
}
