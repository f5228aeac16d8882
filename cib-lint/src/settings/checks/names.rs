//! Rejects names that Pacemaker, corosync or the agents do not know: a misspelt name would never be reported.

use cib_model::facts::{self, CorosyncValue, EnumValue};
use cib_model::internal::suggest_name;
use cib_model::resolved::ValueType;
use cib_model::text::quote_value;

use super::entry::{Entry, Mistake, unknown_name};
use crate::linter::checks::selection::{Selection, matches_agent};
use crate::linter::checks::setting::{Section, Setting};

/// The keys under `object`, by family.
const DEFINITIONS: [(&str, &str); 5] = [
    ("alert", "id path recipient"),
    (
        "level",
        "id index devices target target-pattern target-attribute target-value",
    ),
    (
        "resource",
        "id agent template description parent members member-types",
    ),
    ("node", "id type"),
    (
        "constraint",
        "id rsc rsc-pattern node score role resource-discovery score-attribute expression with-rsc rsc-role with-rsc-role \
         node-attribute influence first first-action then then-action kind symmetrical require-all ticket loss-policy \
         members sequential action",
    ),
];

const SBD_SETTINGS: &str = "SBD_DELAY_START SBD_DEVICE SBD_MOVE_TO_ROOT_CGROUP SBD_OPTS SBD_PACEMAKER SBD_STARTMODE \
    SBD_SYNC_RESOURCE_STARTUP SBD_TIMEOUT_ACTION SBD_WATCHDOG_DEV SBD_WATCHDOG_TIMEOUT";

/// The type of a setting, and its keywords if it has any.
#[derive(Default)]
pub(super) struct Known {
    pub(super) kind: Option<ValueType>,
    pub(super) values: Vec<&'static str>,
}

/// Looks up a setting. Returns the error message if it is unknown.
pub(super) fn look_up(setting: &Setting, selection: Option<&Selection>) -> Result<Known, String> {
    let name = setting.field.as_deref().unwrap_or(&setting.name);
    let words = |values: &[EnumValue]| values.iter().map(|it| it.name).collect();
    let (kind, values) = match setting.section {
        Section::Count => (Some(ValueType::Number), Vec::new()),
        Section::Options => {
            let all = facts::cluster_options().iter().map(|it| it.name);
            let option = facts::cluster_option(name)
                .ok_or_else(|| unknown_name("cluster option", name, all))?;
            (ValueType::of_option(name), words(option.values))
        }
        Section::Meta | Section::ResourceDefaults => {
            let all = facts::meta_attributes().iter().map(|it| it.name);
            let meta = facts::meta_attribute(name)
                .ok_or_else(|| unknown_name("meta-attribute", name, all))?;
            (ValueType::of_meta(name), words(meta.values))
        }
        Section::Operations if facts::action(&setting.name).is_none() => {
            return Err(unknown_name(
                "operation",
                &setting.name,
                facts::actions().iter().map(|it| it.name),
            ));
        }
        Section::Operations if setting.field.is_none() || name == "OCF_CHECK_LEVEL" => {
            (None, Vec::new())
        }
        Section::Operations | Section::OperationDefaults => {
            let all = facts::operation_options()
                .iter()
                .map(|it| it.name)
                .filter(|it| *it != "name");
            let kind = ValueType::of_operation(name)
                .ok_or_else(|| unknown_name("operation option", name, all))?;
            let reactions = facts::on_fail_values().iter().filter(|_| name == "on-fail");
            (Some(kind), reactions.map(|it| it.name).collect())
        }
        Section::Corosync => look_up_corosync(name)?,
        Section::Sbd if SBD_SETTINGS.split(' ').any(|known| known == name) => (None, Vec::new()),
        Section::Sbd => return Err(unknown_name("SBD setting", name, SBD_SETTINGS.split(' '))),
        Section::Object => {
            let own = DEFINITIONS
                .iter()
                .filter(|(family, _)| selection.is_some_and(|it| it.family == *family));
            let all = own.flat_map(|(_, names)| names.split(' '));
            if !all.clone().any(|it| it == name) {
                return Err(unknown_name("key", name, all));
            }

            let kinds = ["Mandatory", "Optional", "Serialize"]
                .into_iter()
                .filter(|_| name == "kind");
            (ValueType::of_constraint(name), kinds.collect())
        }
        Section::Params => {
            selection.map_or(Ok(()), |it| check_parameter(name, it))?;
            (ValueType::of_fence_parameter(name), Vec::new())
        }
    };
    Ok(Known { kind, values })
}

/// Fails if the selection matches known agents, and none of them has the parameter.
fn check_parameter(name: &str, selection: &Selection) -> Result<(), String> {
    let selected = facts::agent_names()
        .filter(|agent| selection.agents.iter().any(|it| matches_agent(it, agent)));
    let mut all = Vec::new();
    for agent in selected.filter_map(facts::agent) {
        let of_pacemaker = facts::fence_parameters()
            .iter()
            .filter(|_| agent.class() == "stonith");
        all.extend(of_pacemaker.map(|&it| it.into()));
        all.extend(agent.parameters.iter().map(|it| it.name.clone()));
        if all.iter().any(|it| it == name)
            || facts::read_by_any_agent(agent.class(), name).is_some()
        {
            return Ok(());
        }

        all.sort_unstable();
        all.dedup();
    }

    if all.is_empty() {
        return Ok(());
    }
    Err(unknown_name("parameter", name, all.iter().map(|it| &**it)))
}

/// Fails for a pattern that matches no known agent, if its name, class or provider is close to a known one.
pub(super) fn check_agents(entry: Entry<'_>) -> Result<(), Mistake> {
    /// The classes whose agents have no metadata.
    const SERVICES: [&str; 3] = ["lsb", "service", "systemd"];
    for (item, pattern) in entry.items()?.into_iter().zip(entry.patterns()?) {
        let name = pattern.as_str();
        let known = facts::agent_names;
        if name.starts_with('*') || known().any(|it| matches_agent(&pattern, it)) {
            continue;
        }

        let parts = || known().filter_map(|it| it.rsplit_once(':'));
        let of_prefix = || {
            let (prefix, rest) = name.rsplit_once(':')?;
            let nearest = suggest_name(prefix, parts().map(|it| it.0).chain(SERVICES));
            Some(format!("{}:{rest}", nearest.filter(|it| *it != prefix)?))
        };
        let nearest = suggest_name(name, known().chain(parts().map(|it| it.1)));
        if let Some(nearest) = nearest.map(str::to_owned).or_else(of_prefix) {
            let [own, name, nearest] = [&format!("*{name}"), name, &nearest].map(quote_value);
            return Err(item.mistake(format!(
                "unknown agent {name}; did you mean {nearest}? If it is your own, write {own}"
            )));
        }
    }
    Ok(())
}

fn look_up_corosync(name: &str) -> Result<(Option<ValueType>, Vec<&'static str>), String> {
    let (path, key) = name.rsplit_once('.').unwrap_or(("", name));
    Ok(
        match facts::corosync_section(path)
            .and_then(|it| it.key(key))
            .map(|it| it.kind)
        {
            Some(CorosyncValue::Number { .. }) => (Some(ValueType::Number), Vec::new()),
            Some(CorosyncValue::Choice { values, hidden, .. }) => {
                (Some(ValueType::Text), [values, hidden].concat())
            }
            Some(CorosyncValue::Text) => (None, Vec::new()),
            None => {
                let sections = facts::corosync_sections().iter();
                let all: Vec<_> = sections
                    .flat_map(|section| {
                        section
                            .keys
                            .iter()
                            .map(|key| format!("{}.{}", section.path, key.name))
                    })
                    .collect();
                return Err(unknown_name(
                    "corosync setting",
                    name,
                    all.iter().map(String::as_str),
                ));
            }
        },
    )
}
