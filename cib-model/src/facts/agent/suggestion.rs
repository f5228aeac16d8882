//! Suggests the intended agent for an unknown agent name.

use crate::facts;
use crate::text::suggest::bounded_edit_distance;

/// The maximum length of a name to check. It exceeds all real agent names, and bounds the cost for very long input.
const MAX_NAME_LEN: usize = 64;

/// The name prefix used by fence-agents and by third-party fence agents.
const FENCE_PREFIX: &str = "fence_";
/// The name prefix of the fence agents in cluster-glue.
const GLUE_PREFIX: &str = "external/";

/// The known agents that an unknown agent name probably refers to, as full names with class and provider.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AgentSuggestion {
    /// The type or the provider is a misspelling of this agent's.
    Misspelt(&'static str),
    /// The fence agent's name lacks its prefix, or has cluster-glue's prefix by mistake.
    Incomplete(Vec<&'static str>),
    /// Agents of exactly this type exist under another provider or class.
    Elsewhere(Vec<&'static str>),
}

impl AgentSuggestion {
    /// Suggests agents for a name (`class:provider:type` or `class:type`) that is neither in the catalogue
    /// ([`facts::agent_names`]) nor a former agent ([`facts::former_agent`]).
    ///
    /// Most unknown names are correct, because anyone can install custom agents next to the packaged ones. So only
    /// likely typos get a suggestion. A difference in digits is not a typo: `fence_ilo6` may be newer than the
    /// catalogue. Agents of a custom provider are not checked.
    ///
    /// ```
    /// use cib_model::facts::AgentSuggestion;
    ///
    /// let meant = AgentSuggestion::by("ocf:heartbeat:IPadr2");
    /// assert_eq!(meant, Some(AgentSuggestion::Misspelt("ocf:heartbeat:IPaddr2")));
    /// let meant = AgentSuggestion::by("ocf:heartbeat:ping");
    /// assert_eq!(meant, Some(AgentSuggestion::Elsewhere(vec!["ocf:pacemaker:ping"])));
    /// let meant = AgentSuggestion::by("stonith:libvirt");
    /// assert_eq!(meant, Some(AgentSuggestion::Incomplete(vec!["stonith:external/libvirt"])));
    /// assert_eq!(AgentSuggestion::by("ocf:heartbeat:our-own"), None);
    /// assert_eq!(AgentSuggestion::by("ocf:our-company:ping"), None);
    /// ```
    pub fn by(name: &str) -> Option<Self> {
        let is_known = || facts::agent_names().any(|known| known == name);
        if name.len() > MAX_NAME_LEN || is_known() || facts::former_agent(name).is_some() {
            return None;
        }

        let written = AgentName::new(name);
        let known = || facts::agent_names().map(|name| (name, AgentName::new(name)));
        let all = |is_meant: &dyn Fn(AgentName<'_>) -> bool| -> Option<Vec<_>> {
            let meant: Vec<_> = known()
                .filter(|(_, known)| is_meant(*known))
                .map(|(name, _)| name)
                .collect();
            (!meant.is_empty()).then_some(meant)
        };
        let is_packaged =
            || known().any(|(_, known)| known.class_and_provider() == written.class_and_provider());
        match written.class {
            "ocf" if is_packaged() => {
                let elsewhere = all(&|known| known.kind == written.kind);
                elsewhere
                    .map(Self::Elsewhere)
                    .or_else(|| written.closest_match(known()))
            }
            "ocf" => written.closest_match(known()),
            // The class is repeated, because crmsh and pcs write it before the agent name.
            "stonith" if written.provider == "stonith" => {
                let mut same = known()
                    .filter(|(_, known)| known.class == "stonith" && known.kind == written.kind);
                same.next().map(|(name, _)| Self::Misspelt(name))
            }
            "stonith" => written.closest_match(known()).or_else(|| {
                let (family, stem) = written.split_family();
                let is_stem = |known: AgentName<'_>| {
                    family != FENCE_PREFIX
                        && known.class == written.class
                        && known.split_family().1 == stem
                        && !facts::fence_agent(known.kind).is_some_and(|agent| agent.testing)
                };
                all(&is_stem).map(Self::Incomplete)
            }),
            _ => None,
        }
    }
}

/// Returns the known fence agents that an unknown one resembles by name, and that accept all its parameters.
///
/// `fence_ipmi` resembles `fence_ipmilan`. A longer name does not: `fence_ipmilan_site` may be a wrapper.
pub fn similar_fence_agents(written: &str, parameters: &[&str]) -> Vec<&'static str> {
    /// The length of the shortest name that counts as the start of another, such as `fence_ilo`.
    const MIN_LENGTH: usize = FENCE_PREFIX.len() + 3;
    let mut similar = Vec::new();
    if parameters.is_empty() || facts::former_agent(&format!("stonith:{written}")).is_some() {
        return similar;
    }

    for name in facts::agent_names() {
        let Some(kind) = name.strip_prefix("stonith:") else {
            continue;
        };

        let is_shortened = written.len() >= MIN_LENGTH && kind.starts_with(written);
        if (is_shortened || facts::fence_values::is_mistaken_name(written, kind))
            && let Some(agent) = facts::agent(name)
            && parameters
                .iter()
                .all(|name| agent.parameter_for(name).is_some())
        {
            similar.push(name);
        }
    }
    similar
}

/// An agent name split into class, provider and type.
#[derive(Clone, Copy)]
struct AgentName<'n> {
    class: &'n str,
    provider: &'n str,
    kind: &'n str,
}

impl<'n> AgentName<'n> {
    fn new(name: &'n str) -> Self {
        let (class, rest) = name.split_once(':').unwrap_or((name, ""));
        let (provider, kind) = rest.split_once(':').unwrap_or(("", rest));
        Self {
            class,
            provider,
            kind,
        }
    }

    /// Returns the class and provider, which determine where Pacemaker looks for the agent.
    fn class_and_provider(self) -> (&'n str, &'n str) {
        (self.class, self.provider)
    }

    /// Splits the type of a fence agent into its family prefix and the rest.
    fn split_family(self) -> (&'static str, &'n str) {
        let families = [
            ("fence_", FENCE_PREFIX),
            ("fence-", FENCE_PREFIX),
            ("external/", GLUE_PREFIX),
        ];
        let mut stems = families.into_iter().filter_map(|(start, family)| {
            let stem = self.kind.strip_prefix(start)?;
            Some((family, stem))
        });
        stems.next().unwrap_or(("", self.kind))
    }

    /// Returns the closest agent whose type or provider differs only by a typo.
    fn closest_match(
        self,
        known: impl Iterator<Item = (&'static str, Self)>,
    ) -> Option<AgentSuggestion> {
        let near = known.filter_map(|(name, known)| {
            let distance = if known.class_and_provider() == self.class_and_provider()
                && known.split_family().0 == self.split_family().0
            {
                typo_distance(self.split_family().1, known.split_family().1)?
            } else if (known.class, known.kind) == (self.class, self.kind) {
                typo_distance(self.provider, known.provider)?
            } else {
                return None;
            };
            Some((distance, name))
        });
        let (_, name) = near.min_by_key(|(distance, _)| *distance)?;
        Some(AgentSuggestion::Misspelt(name))
    }
}

/// Returns the edit distance if it is small enough to be a typo. Ignores case, and treats `-` and `_` as equal.
fn typo_distance(written: &str, known: &str) -> Option<usize> {
    let digits = |word| str::bytes(word).filter(u8::is_ascii_digit);
    if !digits(written).eq(digits(known)) {
        return None;
    }
    let plain = |word: &str| word.to_lowercase().replace('_', "-");
    let written = plain(written);
    let known = plain(known);
    let has_letters_of = |one: &str, other: &str| other.chars().all(|letter| one.contains(letter));
    let most = match known.chars().count() {
        // Short names differ in one letter, as `fence_rsa` and `fence_rsb` do. Only doubled and swapped letters count.
        0..=3 => usize::from(has_letters_of(&written, &known) && has_letters_of(&known, &written)),
        4..=11 => 1,
        _ => 2,
    };
    bounded_edit_distance(most, &written, &known)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn assert_misspelt(written: &str, meant: &str) {
        let found = AgentSuggestion::by(written);
        assert!(
            matches!(found, Some(AgentSuggestion::Misspelt(name)) if name == meant),
            "{written}: {found:?}"
        );
    }

    #[test]
    fn suggests_agent_for_typos() {
        assert_misspelt("stonith:fence_xvmm", "stonith:fence_xvm");
        assert_misspelt("stonith:fence_xmv", "stonith:fence_xvm");
        assert_misspelt("ocf:heartbeat:ipaddr2", "ocf:heartbeat:IPaddr2");
        assert_misspelt("ocf:heartbeat:LVM_activate", "ocf:heartbeat:LVM-activate");
        assert_misspelt("ocf:heartbeat:Filesytem", "ocf:heartbeat:Filesystem");
        assert_misspelt("ocf:heartbeat:VirtualDomian", "ocf:heartbeat:VirtualDomain");
        assert_misspelt("ocf:heartbeat:nfs-server", "ocf:heartbeat:nfsserver");
        assert_misspelt("ocf:hearbeat:IPaddr2", "ocf:heartbeat:IPaddr2");
        assert_misspelt("stonith:fence_ipmlan", "stonith:fence_ipmilan");
        assert_misspelt("stonith:fence-virsh", "stonith:fence_virsh");
        assert_misspelt("stonith:external/libvrit", "stonith:external/libvirt");
    }

    #[test]
    fn finds_agent_under_another_provider_or_class() {
        let elsewhere = |name: &str| match AgentSuggestion::by(name) {
            Some(AgentSuggestion::Elsewhere(names) | AgentSuggestion::Incomplete(names)) => names,
            other => panic!("{name}: {other:?}"),
        };
        assert_eq!(
            elsewhere("ocf:pacemaker:IPaddr2"),
            ["ocf:heartbeat:IPaddr2"]
        );
        assert_eq!(
            elsewhere("ocf:heartbeat:fence_virsh"),
            ["stonith:fence_virsh"]
        );
        assert_eq!(elsewhere("stonith:virsh"), ["stonith:fence_virsh"]);
        let dummies = ["ocf:heartbeat:Dummy", "ocf:pacemaker:Dummy"];
        assert_eq!(elsewhere("ocf:linbit:Dummy"), dummies);
        let disks = ["stonith:external/sbd", "stonith:fence_sbd"];
        assert_eq!(elsewhere("stonith:sbd"), disks);
    }

    #[test]
    fn makes_no_suggestion_for_custom_agents() {
        assert_eq!(AgentSuggestion::by("stonith:fence_kvm"), None);
        for name in [
            "ocf:heartbeat:IPaddr2",
            "ocf:heartbeat:IPaddr3",
            "ocf:heartbeat:SAPStartSrv",
            "ocf:heartbeat:apache2",
            "ocf:heartbeat:DummyTimeout",
            "ocf:heartbeat:syslogd",
            "ocf:heartbeat:exportd",
            "ocf:vds-ok:VirtualDomain",
            "ocf:example:ping",
            "stonith:fence_ilo6",
            "stonith:fence_nut",
            "stonith:fence_imaginary",
            "stonith:dummy",
            "ocf:heartbeat:drbd",
            "ocf:pacemaker:pingd",
            "systemd:IPadr2",
            "lsb:fence_virsh",
            "ocf:heartbeat:",
            "ocf",
            "",
        ] {
            assert_eq!(AgentSuggestion::by(name), None, "{name}");
        }

        let long = format!("ocf:heartbeat:{}", "IPaddr2".repeat(1000));
        assert_eq!(AgentSuggestion::by(&long), None);
    }
}
