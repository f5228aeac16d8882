//! `parameter-unknown`: a resource has an unknown parameter

use std::cell::OnceCell;
use std::collections::BTreeMap;

use cib_model::Cluster;
use cib_model::change::{Change, ChangeTarget};
use cib_model::cib::Setting;
use cib_model::cluster::{GivenParameter, ResolvedPrimitive};
use cib_model::facts::{self, Agent, MetaKind};
use cib_model::internal::newest_package_of_agent;
use cib_model::text::prose_list;
use foldhash::{HashMap, HashSet};

use crate::finding::{Finding, Subject, shell_safe_or};
use crate::prelude::*;
use crate::shared::move_meta::suspends;
use crate::shared::parameters;
use crate::shared::sibling_agents::{self, Equivalent};

pub(crate) const RULE: Rule = Rule {
    id: "parameter-unknown",
    area: Area::Primitives,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A resource has an unknown parameter",
    why: "Pacemaker passes every parameter to the agent, whatever its name. A shell agent ignores \
          an unknown one, and a fence agent at most logs a warning: the intended parameter keeps \
          its default. If the agent requires that parameter, the resource does not start.",
    remedy: "Correct the name; it is case-sensitive. `crm_resource --show-metadata AGENT` lists the names. \
          `cib-lint --fix --unsafe-fixes` renames a misspelt parameter if the correct one is not set; the \
          corrected setting then takes effect. It also translates the parameters of a similar fence agent, such as \
          `userid` of `external/ipmi`. If your agent is newer or accepts more than its metadata lists, \
          pass its metadata with `--agents`.",
    references: &[references::RESOURCES, references::AGENT_API],
    bad: &[Example::new(
        "A required parameter is misspelt",
        r#"<resources>
  <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
    <instance_attributes id="vip-params">
      <nvpair id="vip-ip" name="«ipp»" value="192.168.1.10"/>
      <nvpair id="vip-nic" name="nic" value="eth0"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "An unknown agent",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <instance_attributes id="db-params">
      <nvpair id="db-frob" name="frob" value="1"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Error],
    uses_agent_metadata: true,
    has_fix: true,
    checks_any_resource: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::None)
};

/// Cached data that all unknown parameters of one primitive share.
struct PrimitiveInfo<'c> {
    /// The only unknown parameter, and the missing required one that it is probably meant as.
    misnamed: Option<(&'c str, &'c str)>,
    lacks_parameter: bool,
    /// The message fragments for a parameter that no other primitive shares.
    words: [String; 2],
}

/// An unknown parameter, with the candidates for the intended name.
struct UnknownParameter<'g, 'v, 'c> {
    given: &'g GivenParameter<'v, 'c>,
    agent: &'v Agent,
    /// The missing required parameter that this one is probably meant as.
    replaces_missing: Option<&'c str>,
    /// The translation, if the parameter belongs to a similar fence agent.
    equivalent: Option<Equivalent>,
    typo: OnceCell<Option<&'v str>>,
}

impl<'v> UnknownParameter<'_, 'v, '_> {
    /// Returns the known parameter that this name is a typo of.
    fn typo_of(&self) -> Option<&'v str> {
        let find = || self.agent.meant_by(self.given.setting.name);
        *self.typo.get_or_init(find)
    }

    /// Returns whether the mistake is recognized. Any other name can belong to a newer version of the agent.
    fn is_explained(&self) -> bool {
        self.intended_name().is_some() || facts::meta_attribute(self.given.setting.name).is_some()
    }

    fn intended_name(&self) -> Option<&str> {
        let translated = self.equivalent.as_ref().and_then(Equivalent::name);
        translated
            .or_else(|| self.typo_of())
            .or(self.replaces_missing)
    }
}

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if !cluster.has_parameter(&is_unknown_parameter) {
        return;
    }

    // Keyed by the span of the primitive.
    let mut primitives = HashMap::default();
    let mut valid_names = ValidNamesCache::default();
    for given in
        &cluster.given_parameters_where(|to, setting| is_unknown_parameter(to, setting.name))
    {
        let name = given.setting.name;
        let is_shared = given.to.len() > 1;
        if name.is_empty()
            || (is_shared && !given.to.iter().all(|to| is_unknown_parameter(to, name)))
            || cx.is_parameter_in_rules(name)
        {
            continue;
        }
        let Some((first, agent)) = given
            .to
            .first()
            .and_then(|it| Some((*it, it.known_agent()?)))
        else {
            continue;
        };

        let info = primitives.entry(first.primitive.place.whole);
        let info = info.or_insert_with(|| PrimitiveInfo {
            misnamed: parameters::misnamed_required_parameter(cx, first),
            lacks_parameter: !cluster.missing_parameters(first).is_empty(),
            words: message_fragments(&[first]),
        });
        let misnamed = info.misnamed.filter(|(unknown, _)| *unknown == name);
        let has_one_agent = given
            .to
            .iter()
            .all(|to| to.agent_name() == first.agent_name());
        let equivalent = if has_one_agent {
            sibling_agents::equivalent(cluster, first, &given.setting)
        } else {
            None
        };
        let unknown = UnknownParameter {
            given,
            agent,
            replaces_missing: misnamed.map(|(_, missing)| missing),
            equivalent,
            typo: OnceCell::new(),
        };
        if cluster.version < parameters::KNOWN_AGENTS_SINCE && unknown.intended_name().is_none() {
            continue;
        }

        let needed =
            (is_shared || info.lacks_parameter).then(|| missing_required_name(cluster, &unknown));
        let finding = if is_shared {
            finding(
                &unknown,
                first,
                &message_fragments(&given.to),
                needed.flatten(),
            )
        } else {
            finding(&unknown, first, &info.words, needed.flatten())
        };
        let mut finding = add_help_and_fix(cluster, &unknown, finding, &mut valid_names);
        if let Some(needed) = needed.flatten() {
            finding = parameters::mark_missing(cluster, &[needed], finding);
        }
        // The value is needed under the intended name, which is only a guess.
        let is_needed = || {
            matches!(unknown.equivalent, Some(Equivalent::Manual(_)))
                || unknown.intended_name().is_some_and(|it| !is_set(first, it))
        };
        if !is_shared && finding.fix.is_none() && !is_needed() && unknown.is_explained() {
            let changes = remove_or_move_changes(first.id(), &given.setting);
            // A meta-attribute among the parameters has one right place. Removing another name is a decision.
            let is_evident = changes.len() > 1 && !suspends(name);
            for change in changes {
                finding = finding.fix_if(is_evident, change);
            }
        }
        cx.report(finding);
    }
}

fn is_unknown_parameter(primitive: &ResolvedPrimitive<'_>, name: &str) -> bool {
    primitive.reads(name) == Some(false) && !parameters::has_own_rule(primitive, name)
}

/// Returns the intended parameter, if an agent requires it and it is missing.
fn missing_required_name<'u, 'c>(
    cluster: &Cluster<'c>,
    unknown: &'u UnknownParameter<'_, '_, 'c>,
) -> Option<&'u str> {
    unknown.intended_name().filter(|meant| {
        let missing = unknown
            .given
            .to
            .iter()
            .map(|to| cluster.missing_parameters(to));
        missing.flatten().flatten().any(|name| name == *meant)
    })
}

/// Returns the start of the message, such as "`vip` has", and the agents of these primitives.
fn message_fragments(users: &[&ResolvedPrimitive<'_>]) -> [String; 2] {
    let has = if users.len() > 1 { "have" } else { "has" };
    [
        format!("{} {has}", describe_users(users)),
        describe_agents(users),
    ]
}

fn finding(
    unknown: &UnknownParameter<'_, '_, '_>,
    first: &ResolvedPrimitive<'_>,
    [users_have, agents]: &[String; 2],
    needed: Option<&str>,
) -> Finding {
    let setting = unknown.given.setting;
    let name = quote_value(setting.name);
    let (message, severity) = match needed {
        Some(needed) => {
            let needed = quote_value(needed);
            (
                format!(
                    "{users_have} unknown parameter {name} but no {needed}, which is required by {agents}"
                ),
                Severity::Error,
            )
        }
        None if unknown.is_explained() => (
            format!("{users_have} unknown parameter {name}: it has no effect on {agents}"),
            Severity::Warning,
        ),
        None => (
            format!("{users_have} parameter {name}, which no known version of {agents} supports"),
            Severity::Warning,
        ),
    };
    let span = setting.name_span();
    Finding::new(Subject::new("primitive", first.id()), span, message).severity(severity)
}

fn add_help_and_fix<'v, 'c>(
    cluster: &Cluster<'c>,
    unknown: &UnknownParameter<'_, 'v, 'c>,
    finding: Finding,
    valid_names: &mut ValidNamesCache<'v>,
) -> Finding {
    let given = unknown.given;
    let meant = unknown.intended_name();
    let setting = given.setting;
    let is_set = |name: &str| given.to.iter().any(|to| is_set(to, name));
    if let Some(equivalent) = &unknown.equivalent
        && !equivalent.name().is_some_and(is_set)
    {
        return translate(cluster, &setting, equivalent, finding);
    }

    let quoted = quote_value(setting.name);
    let help = correction_help(unknown, &quoted, meant.is_some_and(is_set));
    let help = help.unwrap_or_else(|| {
        let known = newest_package_of_agent(&unknown.agent.name).unwrap_or("the known versions");
        format!(
            "remove {quoted} unless your agent is newer than {known} (check with \
             `cib-lint --installed-agents` on a node); {}",
            valid_names.help_for(unknown.agent)
        )
    });
    let finding = finding.help(help);
    let typo = unknown.typo_of().filter(|typo| !is_set(typo));
    let Some((place, meant)) = setting.pair.name.as_ref().zip(typo) else {
        return finding;
    };

    // If `pin` became `pid`, every later report would show its value.
    if facts::is_secret(setting.name) && !facts::is_secret(meant) {
        return finding;
    }

    let mut edits = cluster.edits();
    edits.set(place, meant);
    let title = format!("rename {quoted} to {}", quote_value(meant));
    finding.fix(Fix::new(Safety::Unsafe, title, edits))
}

/// Adds the help and the fix for a parameter of a similar fence agent.
fn translate(
    cluster: &Cluster<'_>,
    setting: &Setting<'_>,
    equivalent: &Equivalent,
    finding: Finding,
) -> Finding {
    let old = quote_value(setting.name);
    let mut edits = cluster.edits();
    let (name, help) = match equivalent {
        Equivalent::Manual(advice) => return finding.help(advice),
        Equivalent::Name(name) => (name, format!("rename {old} to `{name}`")),
        Equivalent::Pair(name, value) => {
            edits.set(setting.value, value);
            (
                name,
                format!("replace {old} with `{name}`, set to {}", quote_value(value)),
            )
        }
    };
    let finding = finding.help(&help);
    let Some(place) = &setting.pair.name else {
        return finding;
    };

    edits.set(place, name);
    finding.fix(Fix::new(Safety::Unsafe, help, edits))
}

/// Returns the changes that remove the parameter, or move it to the meta-attributes if it is one.
fn remove_or_move_changes(primitive: &str, setting: &Setting<'_>) -> Vec<Change> {
    let name = setting.name;
    let id = primitive.to_owned();
    let meta = facts::meta_attribute(name);
    // A meta-attribute of clones would have no effect on the primitive either.
    if facts::is_option_of_operations(name)
        || facts::former_meta_attribute(name).is_some()
        || meta.is_some_and(|it| !it.kinds.contains(&MetaKind::Primitive))
    {
        return Vec::new();
    }
    let mut changes = vec![Change::unset(ChangeTarget::Parameters(id.clone()), name)];
    if meta.is_some() {
        let value = setting.value.as_str();
        changes.push(Change::set(ChangeTarget::MetaAttributes(id), name, value));
    }
    changes
}

fn is_set(primitive: &ResolvedPrimitive<'_>, name: &str) -> bool {
    let settings = primitive.parameters();
    let is_it = |setting: &Setting<'_>| {
        let agent = primitive.known_agent();
        let names = agent.map_or_else(Vec::new, |agent| agent.names_for(setting.name));
        setting.name == name || names.contains(&name)
    };
    settings.iter().any(is_it)
}

fn describe_users(users: &[&ResolvedPrimitive<'_>]) -> String {
    let first = users.first().map_or("", |first| first.id());
    match users.len() {
        0 | 1 => quote_value(first),
        2 => format!("{} and one other resource", quote_value(first)),
        more => format!("{} and {} other resources", quote_value(first), more - 1),
    }
}

fn describe_agents(users: &[&ResolvedPrimitive<'_>]) -> String {
    let mut names = users.iter().map(|user| user.agent_name());
    let first = names.next().unwrap_or_default();
    let others: HashSet<_> = names.filter(|name| *name != first).collect();
    match others.len() {
        0 => quote_value(&first),
        1 => format!("{} or one other agent", quote_value(&first)),
        more => format!("{} or {more} other agents", quote_value(&first)),
    }
}

/// Returns the help for a misplaced or misspelt name.
fn correction_help(
    unknown: &UnknownParameter<'_, '_, '_>,
    quoted: &str,
    is_set: bool,
) -> Option<String> {
    let name = unknown.given.setting.name;
    if let Some(meta) = facts::meta_attribute(name) {
        let target = match meta.kinds {
            kinds if kinds.contains(&MetaKind::Primitive) => "the meta-attributes",
            [MetaKind::Group] => "the group's meta-attributes",
            _ => "the clone's meta-attributes, if there is a clone",
        };
        return Some(format!("move {quoted} to {target}"));
    }
    if let Some(new) = facts::former_meta_attribute(name) {
        return Some(format!(
            "replace {quoted} with the meta-attribute {}",
            quote_value(new)
        ));
    }
    if facts::is_option_of_operations(name) {
        return Some(format!(
            "move {quoted} to the operation it is meant for: it is an operation option"
        ));
    }

    let meant = unknown.intended_name()?;
    Some(if is_set {
        format!(
            "remove or rename {quoted}: {} is already set",
            quote_value(meant)
        )
    } else if meant.eq_ignore_ascii_case(name) {
        format!(
            "rename {quoted} to {} (names are case-sensitive)",
            quote_value(meant)
        )
    } else if unknown.typo_of() == Some(meant) {
        format!("rename {quoted} to {}", quote_value(meant))
    } else {
        format!("did you mean {}?", quote_value(meant))
    })
}

/// A cache of help texts that list the valid parameters, keyed by agent name.
#[derive(Default)]
struct ValidNamesCache<'a>(BTreeMap<&'a str, String>);

impl<'a> ValidNamesCache<'a> {
    fn help_for(&mut self, agent: &'a Agent) -> &str {
        /// A longer list is easier to look up than to read in a message.
        const MAX_LISTED: usize = 6;
        self.0.entry(&agent.name).or_insert_with(|| {
            let current = agent.parameters.iter().filter(|it| !it.deprecated);
            let names: Vec<_> = current
                .map(|parameter| quote_value(&parameter.name))
                .collect();
            if (1..=MAX_LISTED).contains(&names.len()) {
                return format!("the agent accepts only {}", prose_list(names, "and"));
            }
            let agent = shell_safe_or(&agent.name, "AGENT");
            format!("`crm_resource --show-metadata {agent}` lists the valid parameters")
        })
    }
}
