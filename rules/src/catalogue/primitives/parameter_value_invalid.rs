//! `parameter-value-invalid`: a value that the agent does not accept

use std::borrow::Cow;

use cib_model::Cluster;
use cib_model::cib::Setting;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::facts::{
    self, Agent, AgentParameter, ParameterKind, ParameterValueError, ReadBoolean,
};
use cib_model::text::{quote_value, suggest};
use foldhash::{HashSet, HashSetExt as _};

use crate::assumptions::lower_for_copy;
use crate::finding::{Finding, Subject, describe_setting, quote_masked};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "parameter-value-invalid",
    area: Area::Primitives,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A parameter has a value that its agent does not accept",
    why: "Pacemaker passes any value to the agent. If a number or word is invalid, a fence agent \
          refuses every action, even the monitor: the device does not start. Other agents fail, or \
          continue with another value. For a shell agent, only `yes`, `true`, `1`, `on`, `YES`, \
          `TRUE`, `True`, `ON` and `ja` mean yes; everything else means no, even `Yes` and `On`. A \
          fence agent ignores a boolean that means neither, and turns some parameters on as soon \
          as they are set.",
    remedy: "Correct the value. `cib-lint --fix --unsafe-fixes` writes the value that was probably meant, if \
          there is one; the corrected setting then takes effect. If your agent accepts more than its metadata \
          lists, pass its metadata with `--agents`.",
    references: &[
        references::RESOURCES,
        references::EXTERNAL_LIBVIRT,
        references::FENCING_LIBRARY,
        references::SHELL_LIBRARY,
    ],
    bad: &[Example::new(
        "A unit after a number of seconds",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="192.168.1.1"/>
      <nvpair id="f-username" name="username" value="root"/>
      <nvpair id="f-password_script" name="password_script" value="/root/say-password"/>
      <nvpair id="f-login_timeout" name="login_timeout" value="«10s»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "Valid values",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="192.168.1.1"/>
      <nvpair id="f-username" name="username" value="root"/>
      <nvpair id="f-password_script" name="password_script" value="/root/say-password"/>
      <nvpair id="f-login_timeout" name="login_timeout" value="10"/>
      <nvpair id="f-method" name="method" value="CYCLE"/>
      <nvpair id="f-lanplus" name="lanplus" value="Yes"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Error],
    has_uncertain_warnings: true,
    checks_any_resource: true,
    uses_agent_metadata: true,
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails)
};

/// An invalid parameter value, with its agent and the reason.
struct InvalidValue<'v, 'c> {
    primitive: &'v ResolvedPrimitive<'c>,
    setting: Setting<'c>,
    agent: &'v Agent,
    parameter: Cow<'v, AgentParameter>,
    unfit: ParameterValueError,
}

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let of_resources = if cluster.has_parameter(&may_be_invalid) {
        cluster.given_parameters_where(|to, setting| validate(&[to], setting).is_some())
    } else {
        Vec::new()
    };
    let of_resources = of_resources
        .iter()
        .filter_map(|given| validate(&given.to, given.setting));

    let mut found: Vec<_> = of_resources.collect();
    let mut reported = HashSet::new();
    for primitive in cluster.primitives() {
        for operation in cluster.operations(primitive) {
            let settings = cluster.parameters_of_operation(operation).into_iter();
            let new = settings.filter(|setting| reported.insert(std::ptr::from_ref(setting.pair)));
            found.extend(new.filter_map(|setting| validate(&[primitive], setting)));
        }
    }

    for misfit in found {
        cx.report(lower_for_copy(
            finding(cluster, &misfit),
            misfit.primitive,
            RULE.severity,
        ));
    }
}

/// Returns whether the agent knows the parameter and restricts its values.
fn may_be_invalid(primitive: &ResolvedPrimitive<'_>, name: &str) -> bool {
    let parameter = primitive
        .checked_agent()
        .and_then(|agent| find_parameter(agent, name));
    parameter.is_some_and(|it| it.kind != ParameterKind::String)
}

/// Validates a setting. It is invalid only if all agents that receive it reject it, and the first one gives the reason.
fn validate<'v, 'c>(
    given_to: &[&'v ResolvedPrimitive<'c>],
    setting: Setting<'c>,
) -> Option<InvalidValue<'v, 'c>> {
    if setting.conditional || setting.is_hidden() || setting.value.as_str().starts_with('$') {
        return None;
    }

    let readers = given_to.iter().filter_map(|primitive| {
        let agent = primitive.checked_agent()?;
        let parameter = find_parameter(agent, setting.name)?;
        Some((primitive, agent, parameter))
    });
    let mut judged = readers.map(|(primitive, agent, parameter)| {
        let unfit = agent.unfit(&parameter, setting.value.as_str())?;
        Some(InvalidValue {
            primitive,
            setting,
            agent,
            parameter,
            unfit,
        })
    });
    let first = judged.next()??;
    judged.all(|other| other.is_some()).then_some(first)
}

/// Looks up a parameter of the agent, or one that Pacemaker or a library reads for any agent.
fn find_parameter<'v>(agent: &'v Agent, name: &str) -> Option<Cow<'v, AgentParameter>> {
    if let Some(parameter) = agent.parameter_for(name) {
        return Some(Cow::Borrowed(parameter));
    }
    let any = facts::read_by_any_agent(agent.class(), name)?;
    let values = any.values.iter().copied().map(Cow::Borrowed);
    let takes_all = any.values.is_empty();
    (!takes_all).then(|| {
        Cow::Owned(AgentParameter {
            name: Cow::Borrowed(any.name),
            kind: ParameterKind::Values(values.collect()),
            otherwise: Some(Cow::Borrowed("means `false`")),
            ..AgentParameter::default()
        })
    })
}

fn finding(cluster: &Cluster<'_>, misfit: &InvalidValue<'_, '_>) -> Finding {
    let InvalidValue { setting, unfit, .. } = misfit;
    let id = misfit.primitive.id();
    let value = setting.value.as_str();
    let message = format!(
        "{} of {} is {}, {}",
        quote_value(setting.name),
        quote_value(id),
        quote_masked(setting.name, value),
        describe_effect(misfit)
    );
    let severity = if is_fatal(misfit) {
        Severity::Error
    } else {
        Severity::Warning
    };
    let subject = Subject::new("primitive", id);
    let finding = Finding::new(subject, setting.value.span(), message).severity(severity);
    if is_presence_flag(&misfit.parameter) {
        // With `help` or `version`, a fence agent prints a text and succeeds.
        let finding = match setting.name {
            "help" | "version" => {
                finding.classified_as(CoreCheck::Fencing, FencingEffect::FalseSuccess)
            }
            _ => finding.not_core(),
        };
        let finding = finding.help(format!(
            "remove {}: the parameter is off if it is not set",
            quote_value(setting.name)
        ));
        return finding.fix_by_removing(cluster, setting.pair, Safety::Unsafe);
    }
    let Some(meant) = suggest_value(misfit) else {
        return finding.help(help(*unfit, &misfit.parameter));
    };

    let mut edits = cluster.edits();
    edits.set(setting.value, &meant);
    let title = describe_setting(setting.name, &meant);
    finding
        .help(format!("did you mean {}?", quote_value(&meant)))
        .fix(Fix::new(Safety::Unsafe, title, edits))
}

fn is_fatal(misfit: &InvalidValue<'_, '_>) -> bool {
    misfit.agent.refuses(&misfit.parameter, misfit.unfit)
}

fn is_fence_agent(agent: &Agent) -> bool {
    agent.kind().starts_with("fence_")
}

/// Returns the end of the message: why the value is invalid, and how the agent reacts.
fn describe_effect(misfit: &InvalidValue<'_, '_>) -> String {
    let wrong = match misfit.unfit {
        ParameterValueError::Word if is_presence_flag(&misfit.parameter) => {
            "which does not turn it off"
        }
        ParameterValueError::Word => "which its agent does not know",
        ParameterValueError::Number => "which is not a whole number",
        ParameterValueError::Seconds => "which is not a number of seconds",
        ParameterValueError::Boolean(ReadBoolean::Unset) => {
            "which means neither yes nor no to its agent"
        }
        ParameterValueError::Boolean(_) => "which does not mean yes to its agent",
    };
    let then = match (misfit.parameter.otherwise.as_deref(), misfit.unfit) {
        (Some(otherwise), _) => otherwise,
        (None, ParameterValueError::Boolean(ReadBoolean::Unset)) => "the agent ignores it",
        (None, ParameterValueError::Boolean(_)) => "it means no",
        (None, _) if is_fatal(misfit) => "the agent refuses to work",
        (None, _) => return wrong.to_owned(),
    };
    format!("{wrong}: {then}")
}

/// Returns whether setting the parameter at all enables it: its allowed values, if any, all mean yes.
fn is_presence_flag(parameter: &AgentParameter) -> bool {
    let ParameterKind::Values(words) = &parameter.kind else {
        return false;
    };
    let is_yes = |word: &Cow<'_, str>| matches!(word.as_ref(), "1" | "yes" | "on" | "true");
    words.iter().all(is_yes)
}

/// Suggests the value that was probably intended.
fn suggest_value(misfit: &InvalidValue<'_, '_>) -> Option<String> {
    /// A value this short is similar to too many words.
    const TOO_SHORT: usize = 2;
    let value = misfit.setting.value.as_str().trim();
    let words: Vec<&str> = match (misfit.unfit, &misfit.parameter.kind) {
        (ParameterValueError::Number | ParameterValueError::Seconds, _) => {
            return strip_seconds_unit(value).filter(|_| is_fence_agent(misfit.agent));
        }
        (ParameterValueError::Word, ParameterKind::Values(words)) => {
            words.iter().map(AsRef::as_ref).collect()
        }
        (ParameterValueError::Boolean(_), _) => vec!["true", "false", "yes", "no", "on", "off"],
        (ParameterValueError::Word, _) => return None,
    };
    if value.chars().count() <= TOO_SHORT && !words.iter().any(|it| it.eq_ignore_ascii_case(value))
    {
        return None;
    }

    let lower: Vec<_> = words.iter().map(|word| word.to_lowercase()).collect();
    let near = suggest(value, lower.iter().map(String::as_str))?;
    let word = words.into_iter().find(|word| word.to_lowercase() == near);
    word.map(str::to_owned)
}

/// Strips the unit from a number of seconds: `30s` becomes `30`.
fn strip_seconds_unit(value: &str) -> Option<String> {
    let units = ["sec", "s"];
    let number = units.iter().find_map(|unit| value.strip_suffix(unit))?;
    let number = number.trim_end();
    let is_number = !number.is_empty() && number.chars().all(|c| c.is_ascii_digit());
    is_number.then(|| number.to_owned())
}

/// Returns a help text that lists the valid values.
fn help(unfit: ParameterValueError, parameter: &AgentParameter) -> String {
    /// A longer list is easier to look up than to read in a message.
    const MAX_LISTED: usize = 8;
    let words = match (unfit, &parameter.kind) {
        (ParameterValueError::Number, _) => return "write a whole number".to_owned(),
        (ParameterValueError::Seconds, _) => {
            return "write a number of seconds, without a unit".to_owned();
        }
        (ParameterValueError::Boolean(_), _) => return "write `yes` or `no`".to_owned(),
        (ParameterValueError::Word, ParameterKind::Values(words)) => words,
        (ParameterValueError::Word, _) => return "write a value that the agent knows".to_owned(),
    };
    let has = |word: &str| words.iter().any(|known| known == word);
    if has("yes") && has("no") {
        return "write `yes` or `no`".to_owned();
    }

    let names: Vec<_> = words
        .iter()
        .take(MAX_LISTED)
        .map(|word| quote_value(word))
        .collect();
    let names = names.join(", ");
    match parameter.default.as_deref() {
        Some(default) => format!(
            "write one of {names}, or remove {}: the default is {}",
            quote_value(&parameter.name),
            quote_value(default)
        ),
        None => format!("write one of {names}"),
    }
}
