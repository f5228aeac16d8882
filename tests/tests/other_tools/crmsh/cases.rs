//! Builds one document from correct and faulty primitives.

use std::collections::BTreeSet;
use std::ops::Range;

use cib_model::facts::{Agent, AgentAction, AgentParameter, ParameterKind};
use cib_model::internal::tolerates_frequent_monitors;

use crate::crmsh::issue::{Issue, Kind};
use crate::crmsh::mistakes::MISTAKES;
use crate::crmsh::primitive::Primitive;

/// A test primitive, with its clone, template or twin.
#[derive(Debug)]
pub(crate) struct Case {
    pub(crate) number: usize,
    /// The intended agent, with its original metadata. `corrected` includes the known corrections.
    pub(crate) agent: Agent,
    pub(crate) corrected: Agent,
    /// The agent name as written in the document.
    written: String,
    /// The name of the injected mistake.
    pub(crate) mistake: &'static str,
    /// The issues that must be reported.
    pub(crate) wrong: BTreeSet<Issue>,
    /// The byte range of the case in the document.
    pub(crate) place: Range<usize>,
}

/// A generated document, and the cases in it.
#[derive(Debug)]
pub(crate) struct Cases {
    pub(crate) text: String,
    pub(crate) cases: Vec<Case>,
}

impl Case {
    /// Returns whether the issue follows from the metadata, but is known to be false.
    /// `cib-model/facts/agents/corrections/` has the evidence.
    pub(crate) fn is_corrected(&self, issue: &Issue) -> bool {
        let name = issue.name.as_str();
        let differs = |of: fn(&AgentParameter) -> bool| {
            let of = |agent: &Agent| agent.parameter(name).is_some_and(of);
            of(&self.agent) != of(&self.corrected)
        };
        let actions =
            |agent: &Agent, of: fn(&AgentAction) -> bool| agent.actions_called(name).any(of);
        match issue.kind {
            Kind::ParameterUnknown => differs(|_| true),
            Kind::ParameterMissing => differs(|parameter| parameter.required),
            Kind::ValueInvalid => differs(|parameter| parameter.kind != ParameterKind::String),
            Kind::ValueShared => {
                let group = [name];
                self.agent.unique.iter().any(|it| *it == group)
                    && !self.corrected.unique.iter().any(|it| *it == group)
            }
            Kind::ActionUnknown => self.corrected.can(name) && !self.agent.can(name),
            Kind::TimeoutLow | Kind::DefaultTimeoutLow => {
                actions(&self.agent, |action| action.timeout.is_some())
                    && !actions(&self.corrected, |action| action.timeout.is_some())
            }
            Kind::IntervalLow => {
                tolerates_frequent_monitors(&self.agent)
                    || (actions(&self.agent, |action| action.interval.is_some())
                        && !actions(&self.corrected, |action| action.interval.is_some()))
            }
            Kind::NotPromotable => self.corrected.can("promote"),
            Kind::NotMigratable => self.corrected.can("migrate_to"),
            Kind::NotNotifiable => self.corrected.can("notify"),
            _ => false,
        }
    }
}

impl Cases {
    /// Applies the mistakes in rotation, up to `per_agent` per agent, skipping those that do not apply to it.
    pub(crate) fn with_mistakes(agents: &[Agent], per_agent: usize) -> Self {
        let mut cases = Self::begin();
        let mut turn = 0;
        for agent in agents {
            let mut left = per_agent;
            // Derive the choice from the name, so that it does not depend on which other agents are installed.
            let pick = agent.name.bytes().map(usize::from).sum();
            for _ in 0..MISTAKES.len() {
                let mut primitive = Primitive::correct(agent, cases.cases.len());
                let (name, mistake) = MISTAKES[turn % MISTAKES.len()];
                let made = mistake(&mut primitive, pick);
                turn += 1;
                if let Some(wrong) = made {
                    cases.add(&primitive, name, wrong);
                    left -= 1;
                }
                if left == 0 {
                    break;
                }
            }
        }
        cases.end("")
    }

    /// Creates one primitive per agent without timeouts, under a default timeout of one second. Every second primitive
    /// also lacks its start and stop operations.
    pub(crate) fn with_short_default(agents: &[Agent]) -> Self {
        let mut cases = Self::begin();
        for agent in agents {
            let mut primitive = Primitive::correct(agent, cases.cases.len());
            let mut wrong = Vec::new();
            for operation in &mut primitive.operations {
                operation.timeout = None;
                let mut advised = agent.actions_called(&operation.name);
                let advised = advised.next().and_then(|action| action.timeout);
                if advised.is_some_and(|timeout| timeout.milliseconds() > 1000) {
                    wrong.push(Issue::new(Kind::DefaultTimeoutLow, &operation.name));
                }
            }
            if primitive.number % 2 == 1 {
                primitive.operations.truncate(1);
            }
            cases.add(&primitive, "short_default", wrong);
        }
        cases.end(
            r#"<op_defaults><meta_attributes id="defaults"><nvpair id="default" name="timeout" value="1s"/></meta_attributes></op_defaults>"#,
        )
    }

    fn begin() -> Self {
        let text = r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1"><configuration>
<crm_config/>
<nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
<resources>
"#;
        Self {
            text: text.to_owned(),
            cases: Vec::new(),
        }
    }

    fn add(&mut self, primitive: &Primitive<'_>, mistake: &'static str, wrong: Vec<Issue>) {
        let from = self.text.len();
        self.text += &primitive.text();
        self.cases.push(Case {
            number: self.cases.len(),
            agent: primitive.agent.clone(),
            corrected: primitive.corrected.clone(),
            written: primitive.name.clone(),
            mistake,
            wrong: wrong.into_iter().collect(),
            place: from..self.text.len(),
        });
    }

    fn end(mut self, defaults: &str) -> Self {
        self.text += "</resources>\n<constraints/>\n";
        self.text += defaults;
        self.text += "\n</configuration><status/></cib>\n";
        self
    }

    /// Returns the case that contains the element with this id, or all cases that use the agent with this name.
    pub(crate) fn cases_with_id_or_agent<'c>(
        &'c self,
        name: &'c str,
    ) -> impl Iterator<Item = &'c Case> {
        self.cases.iter().filter(move |case| {
            let is_own = ["p", "q", "t", "c"]
                .iter()
                .any(|letter| name.strip_prefix(letter) == Some(&case.number.to_string()));
            is_own || case.written == name
        })
    }

    /// Returns the case at a byte offset.
    pub(crate) fn case_at_offset(&self, place: usize) -> Option<&Case> {
        self.cases.iter().find(|case| case.place.contains(&place))
    }
}
