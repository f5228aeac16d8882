//! `rule-matches-nothing`: a rule names an agent or operation that the cluster does not have

use cib_model::cib::{Attr, Condition, OpExpression, RscExpression, ScopedRule};
use cib_model::text::{quote_value, suggest};
use cib_model::value::{Duration, Scalar as _};
use cib_model::{Cluster, Span, facts};
use foldhash::{HashSet, HashSetExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "rule-matches-nothing",
    area: Area::Rules,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A rule names an agent or operation that the cluster does not have",
    why: "Pacemaker compares the names of agents and operations exactly, including upper and lower case. If \
          nothing matches, the options of the set apply to no resource. Often the agent was renamed or \
          replaced, or the name is misspelt.",
    remedy: "Correct the name, or remove the set if it is no longer needed.",
    references: &[references::RULES],
    bad: &[Example::new(
        "No resource uses the agent",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database">
      <operations>
        <op id="db-monitor" name="monitor" interval="10s"/>
      </operations>
    </primitive>
  </resources>
  <rsc_defaults>
    <meta_attributes id="defaults">
      <rule id="defaults-rule" score="0">
        <«rsc_expression» id="defaults-agent" class="ocf" provider="example" type="webserver"/>
      </rule>
      <nvpair id="defaults-stickiness" name="resource-stickiness" value="100"/>
    </meta_attributes>
  </rsc_defaults>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A resource uses the agent",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database">
      <operations>
        <op id="db-monitor" name="monitor" interval="10s"/>
      </operations>
    </primitive>
  </resources>
  <rsc_defaults>
    <meta_attributes id="defaults">
      <rule id="defaults-rule" score="0">
        <rsc_expression id="defaults-agent" class="ocf" provider="example" type="database"/>
      </rule>
      <nvpair id="defaults-stickiness" name="resource-stickiness" value="100"/>
    </meta_attributes>
  </rsc_defaults>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    if !cx.cluster.knows_resources() {
        return;
    }

    let mut index = None;
    for held in cx.cluster.scoped_rules() {
        let ScopedRule::Set(rule, set) = held else {
            continue;
        };

        let index = index.get_or_insert_with(|| UsedAgentsAndOperations::new(cx.cluster));
        for condition in rule.all_conditions() {
            if !cx.cluster.is_evaluated(held, condition) {
                continue;
            }

            let found = match condition {
                Condition::Resource(expression) => index.check_rsc_expression(expression),
                Condition::Operation(expression) => index.check_op_expression(expression),
                _ => None,
            };
            if let Some((severity, place, message, help)) = found {
                cx.report(
                    Finding::for_nvset(set, place, message)
                        .severity(severity)
                        .help(help),
                );
            }
        }
    }
}

/// The severity, span, message and help text of a finding.
type FindingParts = (Severity, Span, String, String);

/// An index of the agents and operations that the cluster uses.
struct UsedAgentsAndOperations<'c> {
    /// The class, provider and type of every agent, in all combinations with `None` as a wildcard.
    agents: HashSet<[Option<&'c str>; 3]>,
    names: HashSet<&'c str>,
    /// Pairs of operation name and interval in milliseconds.
    intervals: HashSet<(&'c str, u64)>,
}

impl<'c> UsedAgentsAndOperations<'c> {
    fn new(cluster: &Cluster<'c>) -> Self {
        let mut agents = HashSet::new();
        for primitive in cluster.primitives() {
            let whole = [
                Some(primitive.class()),
                primitive.provider(),
                primitive.agent().map(Attr::as_str),
            ];

            for left_out in 0..8_u8 {
                let mut part = whole;
                for (at, field) in part.iter_mut().enumerate() {
                    if left_out & (1 << at) != 0 {
                        *field = None;
                    }
                }
                agents.insert(part);
            }
        }

        let actions = facts::actions().iter();
        let mut names: HashSet<_> = actions.map(|action| action.name).collect();
        let mut intervals = HashSet::new();
        for (_, operation) in cluster.cib.scoped_operations() {
            let name = operation.name.as_ref().map_or("", Attr::as_str);
            names.insert(name);
            let interval = operation.interval.as_ref().and_then(|it| it.get().ok());
            intervals.insert((name, interval.map_or(0, Duration::milliseconds)));
        }

        Self {
            agents,
            names,
            intervals,
        }
    }

    fn check_rsc_expression(&self, expression: &RscExpression<'_>) -> Option<FindingParts> {
        let wanted = [&expression.class, &expression.provider, &expression.kind];
        let wanted = wanted.map(|part| part.as_ref().map(Attr::as_str));
        if self.agents.contains(&wanted) {
            return None;
        }
        let named: Vec<_> = wanted.into_iter().flatten().collect();
        let message = format!(
            "no resource uses the agent {}: the comparison is never true",
            quote_value(&named.join(":"))
        );
        let help = "correct the name, or remove the attribute set that contains this rule";
        Some((
            Severity::Info,
            expression.place.tag,
            message,
            help.to_owned(),
        ))
    }

    fn check_op_expression(&self, expression: &OpExpression<'_>) -> Option<FindingParts> {
        let name = expression.name.as_ref()?;
        if !self.names.contains(name.as_str()) {
            let actions = facts::actions().iter().map(|action| action.name);
            let meant = suggest(name.as_str(), actions);
            let message = format!(
                "no resource has the operation {}: the comparison is never true",
                quote_value(name.as_str())
            );
            let removed = "correct the name, or remove the attribute set that contains this rule";
            let (severity, help) = match meant {
                Some(meant) => (Severity::Warning, format!("did you mean `{meant}`?")),
                None => (Severity::Info, removed.to_owned()),
            };
            return Some((severity, name.span(), message, help));
        }

        let interval = expression.interval.as_ref()?;
        let shown_interval = quote_value(interval.as_str());
        let Ok(wanted) = Duration::read(interval.as_str()) else {
            let message = format!(
                "{shown_interval} is not an interval: the comparison matches no recurring operation"
            );
            return Some((
                Severity::Warning,
                interval.span(),
                message,
                "write an interval such as `10s`".to_owned(),
            ));
        };

        let milliseconds = wanted.milliseconds();
        // Non-recurring operations run even if they are not configured.
        if milliseconds == 0 || self.intervals.contains(&(name.as_str(), milliseconds)) {
            return None;
        }

        let message = format!(
            "no operation {} has the interval {shown_interval}: the comparison is never true",
            quote_value(name.as_str())
        );
        let help = "write the interval of an operation, or remove `interval` to match all";
        Some((Severity::Info, interval.span(), message, help.to_owned()))
    }
}
