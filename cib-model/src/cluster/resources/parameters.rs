//! Agent parameters: the primitives that they apply to, and their match with the agent's metadata.

use crate::cib::gap::Gap;
use crate::cib::{Attr, NvPair, Operation, Setting};
use crate::cluster::settings::LayeredSets;
use crate::cluster::{Cluster, ResolvedPrimitive};
use crate::facts::{self, AgentParameter};
use crate::text::Span;
use crate::text::hash::{HashMap, HashSet};
use crate::text::sort::StableSort as _;

/// A parameter value that may take effect, with the primitives that receive it.
#[derive(Debug, Clone)]
pub struct GivenParameter<'v, 'c> {
    /// The name and the value.
    pub setting: Setting<'c>,
    /// The primitives that may receive the value, in document order. There is at least one, and more if it is set on a
    /// template, a parent or a shared set.
    pub to: Vec<&'v ResolvedPrimitive<'c>>,
}

/// A parameter from an agent's metadata that a primitive sets, under any of its names.
#[derive(Debug, Clone)]
pub struct KnownParameter<'v, 'c> {
    /// The parameter's definition under its current name.
    pub parameter: &'v AgentParameter,
    /// Every value that may take effect, with the definition of the name that it uses.
    pub settings: Vec<(Setting<'c>, &'v AgentParameter)>,
}

/// # Primitives: parameters and agent metadata
impl<'c> Cluster<'c> {
    /// Returns every parameter value that may take effect for any primitive.
    pub fn given_parameters(&self) -> Vec<GivenParameter<'_, 'c>> {
        self.collect_given_parameters(|_| true)
    }

    /// Returns the [`Cluster::given_parameters`] that satisfy the predicate for at least one primitive. With few
    /// matches, this takes far less time and memory than filtering.
    pub fn given_parameters_where(
        &self,
        is_true: impl Fn(&ResolvedPrimitive<'c>, Setting<'c>) -> bool,
    ) -> Vec<GivenParameter<'_, 'c>> {
        let mut wanted = HashSet::default();
        for primitive in self.primitives() {
            let settings = primitive.parameters().iter();
            wanted.extend(
                settings
                    .filter(|it| is_true(primitive, **it))
                    .map(setting_key),
            );
        }
        if wanted.is_empty() {
            return Vec::new();
        }
        self.collect_given_parameters(|setting| wanted.contains(&setting_key(setting)))
    }

    fn collect_given_parameters(
        &self,
        counts: impl Fn(&Setting<'c>) -> bool,
    ) -> Vec<GivenParameter<'_, 'c>> {
        let mut known = HashMap::default();
        let mut all: Vec<GivenParameter<'_, 'c>> = Vec::new();
        for primitive in self.primitives() {
            for setting in primitive.parameters().iter().filter(|it| counts(it)) {
                let next = all.len();
                match all.get_mut(*known.entry(setting_key(setting)).or_insert(next)) {
                    Some(given) => given.to.push(primitive),
                    None => all.push(GivenParameter {
                        setting: *setting,
                        to: vec![primitive],
                    }),
                }
            }
        }
        all
    }

    /// Returns every value in an operation's own instance attributes that may take effect.
    pub fn parameters_of_operation(&self, of: &'c Operation<'c>) -> Vec<Setting<'c>> {
        LayeredSets::new(&of.instance_attributes, None, &self.references).all(&self.references)
    }

    /// Returns a primitive's parameters that its agent's metadata lists, in metadata order. Empty if the agent is
    /// unknown.
    pub fn known_parameters<'v>(
        &self,
        of: &'v ResolvedPrimitive<'c>,
    ) -> Vec<KnownParameter<'v, 'c>> {
        let Some(agent) = of.known_agent() else {
            return Vec::new();
        };

        let mut known: Vec<KnownParameter<'_, '_>> = Vec::new();
        for setting in of.parameters() {
            let Some(written) = agent.parameter_for(setting.name) else {
                continue;
            };

            let parameter = agent.present(written);
            let mut same = known.iter_mut();
            match same.find(|it| std::ptr::eq(it.parameter, parameter)) {
                Some(same) => same.settings.push((*setting, written)),
                None => known.push(KnownParameter {
                    parameter,
                    settings: vec![(*setting, written)],
                }),
            }
        }

        // The definitions are all in one slice, so their addresses give the metadata order.
        known.stable_sort_by_key(|it| std::ptr::from_ref(it.parameter));
        known
    }

    /// Returns the required parameters that a primitive lacks, as groups of alternatives under their current names.
    ///
    /// The list is empty if the agent is unknown and no copy, or the input shows that it omits some of the primitive's attribute sets.
    pub fn missing_parameters<'v>(&self, of: &'v ResolvedPrimitive<'c>) -> Vec<Vec<&'v str>> {
        let Some(agent) = of.checked_agent() else {
            return Vec::new();
        };
        if self.hides_parameters(of) {
            return Vec::new();
        }
        let mut missing = agent.missing(of.parameters().iter().map(|setting| setting.name));
        if super::sbd_devices::lacks_sbd_devices(self, of) == Some(true) {
            missing.push(vec!["devices"]);
        }
        missing
    }

    /// Returns an unknown parameter such as `api_token`, if a fence device lacks nothing but its login. A newer version of the agent
    /// may accept it instead.
    pub fn possible_login(&self, of: &ResolvedPrimitive<'c>) -> Option<&'c str> {
        let agent = of.known_agent().filter(|_| of.class() == "stonith")?;
        let is_login = |names: &Vec<&str>| {
            names
                .iter()
                .any(|name| matches!(*name, "username" | "password"))
        };
        if !self.missing_parameters(of).iter().all(is_login) {
            return None;
        }
        let mut names = of.parameters().iter().map(|setting| setting.name);
        names.find(|name| {
            let is_credential = ["token", "api_key", "credential"]
                .iter()
                .any(|word| name.contains(word));
            is_credential && of.reads(name) == Some(false) && agent.meant_by(name).is_none()
        })
    }

    /// Returns whether the input has all parameters of a primitive, so that a missing one is not set. An excerpt may lack
    /// its template or its parents.
    pub fn knows_parameters(&self, of: &ResolvedPrimitive<'_>) -> bool {
        self.knows_resources() && !self.hides_parameters(of)
    }

    /// Returns whether ACLs may hide parameters of a primitive, or it probably has some that pcs has not printed: the set
    /// that pcs has printed has a score or a rule, which are of use only beside another set.
    pub(crate) fn hides_parameters(&self, of: &ResolvedPrimitive<'_>) -> bool {
        if self.node_files.is_filtered {
            return true;
        }

        let mut sets = of.primitive.instance_attributes.iter();
        self.parsed.has_gap(Gap::Sets)
            && sets.any(|set| set.score.is_some() || !set.rules.is_empty())
    }

    /// Returns the parameters that rules read with `value-source="param"`. Pacemaker uses these even if the agent does
    /// not.
    pub fn parameters_in_rules(&self) -> HashSet<&'c str> {
        let rules = self.scoped_rules();
        let expressions = rules.flat_map(|held| held.rule().node_expressions());
        let asked = expressions.filter(|expression| {
            let source = expression.value_source.as_ref();
            source.is_some_and(|source| source.as_str() == "param")
        });
        asked
            .filter_map(|expression| expression.value.as_ref())
            .map(Attr::as_str)
            .collect()
    }
}

/// Returns a key that identifies a setting. It includes the name, because one nvpair can be referenced under several
/// names.
fn setting_key<'c>(setting: &Setting<'c>) -> (*const NvPair<'c>, &'c str) {
    (std::ptr::from_ref(setting.pair), setting.name)
}

impl ResolvedPrimitive<'_> {
    /// Returns whether the agent, its library or Pacemaker reads a parameter with this name, or `None` if the agent is
    /// unknown.
    pub fn reads(&self, name: &str) -> Option<bool> {
        let agent = self.known_agent()?;
        let by_any = facts::read_by_any_agent(self.class(), name).is_some();
        Some(by_any || agent.parameter_for(name).is_some())
    }

    /// Returns the span for findings about the whole primitive: its id, or else its tag.
    pub fn span(&self) -> Span {
        let id = self.primitive.id.as_ref();
        id.map_or(self.primitive.place.tag, Attr::span)
    }
}
