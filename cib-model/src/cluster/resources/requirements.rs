//! Checks resources against the requirements of their agents.

use std::cell::LazyCell;

use regex_lite::Regex;

use crate::cib::Setting;
use crate::cluster::{Cluster, ClusterResource, ResolvedPrimitive, ResourceElement};
use crate::connection::types::has_type;
use crate::facts::{self, AgentRequirement, Demand, Within};
use crate::text::hash::HashMap;
use crate::value::placeholder::is_unknown;
use crate::value::{Boolean, Duration, Scalar as _};

/// The words that `ocf_is_true` accepts.
const TRUE_WORDS: [&str; 9] = ["yes", "true", "1", "YES", "TRUE", "True", "ja", "on", "ON"];

/// A requirement of an agent that a resource does not meet.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct UnmetRequirement<'v, 'c> {
    /// The primitive.
    pub resource: &'v ClusterResource<'c>,
    /// The requirement.
    pub requirement: &'static AgentRequirement,
    /// The parameter or meta-attribute with the wrong value, if there is one.
    pub setting: Option<Setting<'c>>,
    /// The parameter that makes the requirement apply, if it is conditional.
    pub cause: Option<Setting<'c>>,
}

/// The result of checking one requirement.
enum Verdict<'c> {
    Met,
    Unmet(Option<Setting<'c>>),
}

impl<'c> Verdict<'c> {
    fn unmet_if(is_unmet: bool, setting: Option<Setting<'c>>) -> Self {
        if is_unmet {
            Self::Unmet(setting)
        } else {
            Self::Met
        }
    }
}

/// The compiled patterns of [`Demand::Format`].
#[derive(Default)]
struct Formats(HashMap<&'static str, Option<Regex>>);

impl Formats {
    /// Returns whether a value matches a pattern, or `None` if the pattern is invalid.
    fn is_match(&mut self, pattern: &'static str, value: &str) -> Option<bool> {
        // Fast path: a pattern such as `^[^/]*$`, which every IP address must match, only forbids one character.
        if let Some(rest) = pattern.strip_prefix("^[^")
            && let Some(forbidden) = rest.strip_suffix("]*$")
            && forbidden.len() == 1
        {
            return Some(!value.contains(forbidden));
        }

        let regex = self
            .0
            .entry(pattern)
            .or_insert_with(|| Regex::new(pattern).ok());
        Some(regex.as_ref()?.is_match(value))
    }
}

/// # Primitives: requirements of agents
impl<'c> Cluster<'c> {
    /// Returns the requirements of agents that are certainly not met, in document order.
    pub fn unmet_requirements(&self) -> Vec<UnmetRequirement<'_, 'c>> {
        let mut unmet = Vec::new();
        let mut formats = Formats::default();
        let in_rules = LazyCell::new(|| self.attributes_in_rules());

        for resource in self.resources() {
            let Some(primitive) = self.resolved(resource).filter(|it| it.class() == "ocf") else {
                continue;
            };

            for requirement in primitive.facts.requirements {
                if self.applies(requirement, resource, primitive) != Some(true) {
                    continue;
                }

                let verdict = match requirement.demand {
                    Demand::LocationRule => self
                        .is_attribute_used(primitive, &in_rules)
                        .map(|it| Verdict::unmet_if(!it, None)),
                    Demand::Type(name, kind) => check_type(primitive, name, kind),
                    Demand::Format(name, pattern, _) => literal_parameter(primitive, name)
                        .and_then(|setting| {
                            let is_valid = formats.is_match(pattern, setting.value.as_str())?;
                            Some(Verdict::unmet_if(!is_valid, Some(setting)))
                        }),
                    demand @ (Demand::Parameter(_)
                    | Demand::Without(_)
                    | Demand::Label(..)
                    | Demand::BelowTimeout(..)
                    | Demand::TimeForRetries(..)) => self.check_parameter(demand, primitive),
                    demand => self.check_clone(demand, resource),
                };
                if let Some(Verdict::Unmet(setting)) = verdict {
                    let cause = requirement
                        .when
                        .first()
                        .and_then(|(name, _)| primitive.parameter(name));
                    unmet.push(UnmetRequirement {
                        resource,
                        requirement,
                        setting,
                        cause,
                    });
                }
            }
        }
        unmet
    }

    /// Returns whether a requirement applies to a resource, or `None` if that is unknown.
    fn applies(
        &self,
        requirement: &AgentRequirement,
        resource: &ClusterResource<'c>,
        primitive: &ResolvedPrimitive<'c>,
    ) -> Option<bool> {
        let holds = |(name, values): &(&str, &[&str])| {
            let Some(setting) = primitive.parameter(name) else {
                return Some(false);
            };

            let value = setting.value.as_str();
            let matches = |wanted: &&str| match *wanted {
                "*" => !value.is_empty(),
                "true" => TRUE_WORDS.contains(&value),
                wanted => match wanted.split_at_checked(1) {
                    Some(("~", part)) => value.to_ascii_lowercase().contains(part),
                    Some(("^", start)) => value.to_ascii_lowercase().starts_with(start),
                    _ => wanted == value,
                },
            };
            (!setting.conditional).then(|| values.iter().any(matches))
        };
        let is_within = match requirement.within {
            None => true,
            Some(Within::Clone) => self.outermost(resource).is_clone(),
            Some(Within::Promotable) => self.is_promotable(resource)?,
            Some(Within::SeveralPromoted) => {
                self.several_promoted(&self.outermost(resource)).is_some()
            }
        };
        Some(
            is_within
                && requirement.when.iter().all(|it| holds(it) == Some(true))
                && requirement.unless.iter().all(|it| holds(it) == Some(false)),
        )
    }

    /// Checks a requirement on the clone of a resource. Returns `None` if the result is unknown.
    fn check_clone(&self, demand: Demand, resource: &ClusterResource<'c>) -> Option<Verdict<'c>> {
        let top = self.outermost(resource);
        let is_bundled = matches!(top.element, ResourceElement::Bundle(_));
        // The clone of a resource in an excerpt may be elsewhere.
        if (is_bundled && demand != Demand::Promotable)
            || (!top.is_clone() && self.parsed.may_lack_resources())
        {
            return None;
        }

        let meta = |name| self.meta_of(&top, name);
        Some(match demand {
            Demand::Promotable => {
                Verdict::unmet_if(self.is_intentionally_unpromotable(resource), None)
            }
            Demand::Clone => Verdict::unmet_if(!top.is_clone() && !self.has_one_node(), None),
            Demand::GloballyUnique => {
                Verdict::unmet_if(!top.is_clone() || !self.is_globally_unique(&top)?, None)
            }
            _ if !top.is_clone() => Verdict::Met,
            Demand::NoClone => Verdict::Unmet(None),
            Demand::NotPromotable => {
                Verdict::unmet_if(self.is_promotable(&top)?, meta("promotable"))
            }
            Demand::Anonymous => {
                Verdict::unmet_if(self.is_globally_unique(&top)?, meta("globally-unique"))
            }
            Demand::Notify => {
                let may_be_on = |setting: Setting<'_>| {
                    setting.conditional
                        || setting.is_hidden()
                        || Boolean::read(setting.value.as_str()) == Ok(true)
                };
                let is_meant = meta("notify").is_some_and(may_be_on)
                    || self.has_invalid_or_misspelled_flag(&top, "notify");
                Verdict::unmet_if(!is_meant, meta("notify"))
            }
            Demand::AtMost("clone-max", limit) if meta("clone-max").is_none() => {
                Verdict::unmet_if(self.nodes()?.len() > limit.try_into().ok()?, None)
            }
            // Pacemaker passes 1 to the agent of an anonymous clone.
            Demand::AtMost("clone-node-max", _) if self.is_globally_unique(&top) != Some(true) => {
                Verdict::Met
            }
            Demand::AtMost(name, limit) => {
                let old_name = || self.clone_number(&top, &name.replace("promoted", "master"));
                let (number, setting) = self.clone_number(&top, name).or_else(old_name)?;
                Verdict::unmet_if(number > limit, Some(setting))
            }
            _ => return None,
        })
    }

    /// Checks a requirement on a parameter. Returns `None` if the result is unknown.
    fn check_parameter(&self, demand: Demand, of: &ResolvedPrimitive<'c>) -> Option<Verdict<'c>> {
        match demand {
            Demand::Parameter(name) if !self.hides_parameters(of) => {
                let setting = of.parameter(name);
                let is_empty = |it: Setting<'_>| !it.conditional && it.value.as_str().is_empty();
                Some(Verdict::unmet_if(setting.is_none_or(is_empty), setting))
            }
            Demand::Without(name) => Some(Verdict::Unmet(Some(literal_parameter(of, name)?))),
            Demand::Label(prefix, name, limit) => {
                let setting = literal_parameter(of, name)?;
                let prefix = literal_parameter(of, prefix).map_or(1, |it| it.value.as_str().len());
                Some(Verdict::unmet_if(
                    prefix + 1 + setting.value.as_str().len() > limit,
                    Some(setting),
                ))
            }
            Demand::TimeForRetries(count, interval) => {
                let number = |name| match of.parameter(name) {
                    Some(_) => literal_parameter(of, name)?
                        .value
                        .as_str()
                        .parse::<u16>()
                        .ok(),
                    None => of
                        .checked_agent()?
                        .parameter(name)?
                        .default
                        .as_deref()?
                        .parse()
                        .ok(),
                };
                let seconds =
                    u64::from(number(count)?.saturating_sub(1)) * u64::from(number(interval)?);
                let is_late =
                    Duration::from_seconds(seconds) >= self.action_timeout(of, "monitor")?.0;
                Some(Verdict::unmet_if(is_late, None))
            }
            Demand::BelowTimeout(name, action) => {
                let setting = literal_parameter(of, name)?;
                let seconds: u32 = setting.value.as_str().parse().ok()?;
                let is_late =
                    Duration::from_seconds(seconds.into()) >= self.action_timeout(of, action)?.0;
                Some(Verdict::unmet_if(is_late, Some(setting)))
            }
            _ => None,
        }
    }

    /// Returns whether a resource has `allow-migrate=true`.
    pub fn allows_migration(&self, primitive: &ResolvedPrimitive<'c>) -> bool {
        let setting = self.meta(primitive, "allow-migrate");
        crate::cluster::read::<Boolean>(setting) == Some(true)
    }
}

/// Returns a parameter if its value is unconditional, and neither empty, hidden nor a placeholder.
fn literal_parameter<'c>(of: &ResolvedPrimitive<'c>, name: &str) -> Option<Setting<'c>> {
    let setting = of.parameter(name)?;
    let value = setting.value.as_str();
    let is_literal = !value.is_empty() && !is_unknown(value);
    (is_literal && !setting.conditional && !setting.is_hidden()).then_some(setting)
}

fn check_type<'c>(
    primitive: &ResolvedPrimitive<'c>,
    name: &str,
    kind: facts::ParameterType,
) -> Option<Verdict<'c>> {
    let setting = literal_parameter(primitive, name)?;
    let value = setting.value.as_str();
    // What already violates the metadata has a finding of its own.
    let is_reported = primitive.checked_agent().is_some_and(|agent| {
        agent
            .parameter(name)
            .is_some_and(|it| agent.unfit(it, value).is_some())
    });
    Some(Verdict::unmet_if(
        !is_reported && !has_type(value, kind)?,
        Some(setting),
    ))
}
