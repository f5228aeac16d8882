//! Applies corrections for known errors in agent metadata.

use std::borrow::Cow;

use super::{Agent, AgentAction, AgentParameter, ParameterKind};
use crate::facts::{self, AgentCorrection};

impl Agent {
    /// Returns the agent with all known corrections applied to its metadata.
    #[must_use]
    pub fn corrected(mut self) -> Self {
        for correction in facts::agent_corrections(&self.name) {
            self.apply_correction(correction);
        }
        let class = self.class().to_owned();
        for parameter in self.parameters.iter_mut().filter(|it| it.required) {
            let any = facts::read_by_any_agent(&class, &parameter.name);
            parameter.required = !any.is_some_and(|any| any.supplied);
        }
        self
    }

    /// Returns whether the metadata lists an action. Unlike [`Agent::can`], this includes actions known to be
    /// unimplemented.
    pub fn advertises(&self, action: &str) -> bool {
        let corrections = facts::agent_corrections(&self.name);
        let mut lacking = corrections
            .iter()
            .flat_map(|correction| correction.unimplemented_actions);
        self.can(action) || lacking.any(|lacking| *lacking == action)
    }

    fn apply_correction(&mut self, correction: &AgentCorrection) {
        let limited = correction.values.iter().map(|values| values.name);
        for name in correction
            .undocumented_parameters
            .iter()
            .copied()
            .chain(limited)
        {
            self.get_or_add_parameter(name);
        }

        for (old, new) in correction.renamed {
            // This version of the agent may predate the new name.
            let is_renamed = self.parameter(new).is_some();
            let old = self.get_or_add_parameter(old);
            if is_renamed {
                old.deprecated = true;
                old.replaced_by = vec![Cow::Borrowed(new)];
            }
        }

        for parameter in &mut self.parameters {
            let name = parameter.name.as_ref();
            if correction.optional.contains(&name) {
                parameter.required = false;
            }
            if correction.free_form_parameters.contains(&name) {
                parameter.kind = ParameterKind::String;
            }
            let mut values = correction.values.iter();
            if let Some(values) = values.find(|values| values.name == name) {
                let words = values.any_of.iter().copied().map(Cow::Borrowed);
                parameter.kind = ParameterKind::Values(words.collect());
                parameter.otherwise = values.otherwise.map(Cow::Borrowed);
                parameter.refuses = values.refused;
            }
        }

        self.one_of.extend(correction.one_of.iter().map(to_cow_vec));
        self.unique.retain(|group| {
            let mut names = group.iter();
            !names.any(|name| correction.non_unique_parameters.contains(&name.as_ref()))
        });
        self.unique.extend(correction.unique.iter().map(to_cow_vec));
        self.unmonitored |= correction.unmonitored;
        self.correct_actions(correction);
    }

    /// Returns the parameter with this name, adding it first if necessary.
    fn get_or_add_parameter(&mut self, name: &'static str) -> &mut AgentParameter {
        let mut known = self.parameters.iter();
        let at = known.position(|parameter| parameter.name == name);
        let at = at.unwrap_or_else(|| {
            self.parameters.push(AgentParameter {
                name: Cow::Borrowed(name),
                ..AgentParameter::default()
            });
            self.parameters.len() - 1
        });
        &mut self.parameters[at]
    }

    fn correct_actions(&mut self, correction: &AgentCorrection) {
        self.actions.retain(|action| {
            !correction
                .unimplemented_actions
                .contains(&action.name.as_ref())
        });

        for action in &mut self.actions {
            if correction.untimed_actions.contains(&action.name.as_ref()) {
                (action.timeout, action.interval) = (None, None);
            }
        }

        for name in correction.unadvertised_actions {
            if !self.can(name) {
                self.actions.push(AgentAction {
                    name: Cow::Borrowed(name),
                    ..AgentAction::default()
                });
            }
        }
    }
}

/// Returns whether an agent is commonly monitored more often than it recommends, with no known harm.
pub fn tolerates_frequent_monitors(agent: &Agent) -> bool {
    facts::agent_corrections(&agent.name)
        .iter()
        .any(|correction| correction.unpaced)
}

fn to_cow_vec(group: &&'static [&'static str]) -> Vec<Cow<'static, str>> {
    group.iter().copied().map(Cow::Borrowed).collect()
}

#[cfg(test)]
mod tests {
    use crate::facts;
    use crate::facts::agent::Agent;
    use crate::text::SourceFile;

    #[test]
    fn distinguishes_advertised_from_implemented_actions() {
        let agent = facts::agent("ocf:heartbeat:nfsnotify").unwrap();
        assert!(agent.advertises("reload") && !agent.can("reload"));
        assert!(agent.advertises("start") && !agent.advertises("promote"));
    }

    #[test]
    fn corrections_apply_to_parsed_metadata() {
        let printed = SourceFile::new(
            "fence_virsh.xml",
            r#"<resource-agent><parameters>
                 <parameter name="plug" required="1"/><parameter name="password"/>
               </parameters></resource-agent>"#,
        );
        let agent = Agent::from_metadata("stonith:fence_virsh", &printed).unwrap();
        assert!(agent.parameter("plug").unwrap().required && agent.one_of.is_empty());
        let agent = agent.corrected();
        assert!(!agent.parameter("plug").unwrap().required);
        let mut one_of = agent.one_of.iter();
        assert!(one_of.any(|group| group.iter().any(|name| name == "password")));
    }

    #[test]
    fn old_name_is_not_deprecated_without_its_replacement() {
        let text =
            r#"<resource-agent><parameters><parameter name="ip"/></parameters></resource-agent>"#;
        let printed = SourceFile::new("IPaddr2.xml", text);
        let agent = Agent::from_metadata("ocf:heartbeat:IPaddr2", &printed).unwrap();
        let agent = agent.corrected();
        let netmask = agent.parameter("netmask").unwrap();
        assert!(!netmask.deprecated && netmask.replaced_by.is_empty());
    }
}
