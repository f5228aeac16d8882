//! What is wrong with an inventory.

use cib_model::text::suggest;

use crate::diagnostic::text::{either, listed, some, without_secrets};

/// Why domains are not guests.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum InventoryProblem {
    /// A file that is no domain's.
    #[error("the file does not describe a libvirt domain")]
    NoDomainFile,
    /// A file that libvirt keeps of a running domain.
    #[error("the file has the state of a running domain, not its definition")]
    State,
    /// A domain without a name.
    #[error("the domain has no name")]
    Nameless,
    /// A type that libvirt does not have, empty where there is none.
    #[error("the domain has {}", kind(.0))]
    Type(String),
    /// A type that another driver manages.
    #[error(
        "the domain has the type `{kind}`: the driver `{driver}` of the URI does not manage it"
    )]
    OtherDriver {
        /// The type.
        kind: String,
        /// The driver of the URI.
        driver: String,
        /// The drivers that manage it.
        right: Vec<String>,
    },
    /// Two files of one domain.
    #[error("{}", twice(domain, first))]
    FileTwice {
        /// What the second calls it.
        domain: String,
        /// What the first calls it.
        first: String,
    },
    /// The same hypervisor twice.
    #[error("the hypervisor of `{}` is repeated", without_secrets(.0))]
    HypervisorTwice(String),
    /// There is nothing on the hypervisors.
    #[error("no domain is defined on {}", listed(.0))]
    NoDomains(Vec<String>),
    /// The pattern is none.
    #[error("the pattern `{pattern}` is invalid: {reason} (character {at})")]
    Pattern {
        /// The pattern.
        pattern: String,
        /// What is wrong with it.
        reason: &'static str,
        /// Where, counted from 1.
        at: usize,
    },
    /// The pattern matches nothing.
    #[error("no domain matches `{pattern}`")]
    NothingMatches {
        /// The pattern.
        pattern: String,
        /// The domains that there are.
        known: Vec<String>,
    },
    /// A word that maps nothing.
    #[error("`{0}` does not assign a domain to a node")]
    NoMapping(String),
    /// A mapping to a domain that is not there.
    #[error("the domain `{domain}` of the node `{node}` does not exist")]
    NoSuchDomain {
        /// The node.
        node: String,
        /// Its domain.
        domain: String,
        /// The domains that there are.
        known: Vec<String>,
    },
    /// Two nodes for one domain.
    #[error("the nodes `{first}` and `{second}` have the same domain `{domain}`")]
    DomainTwice {
        /// The domain.
        domain: String,
        /// One node.
        first: String,
        /// The other.
        second: String,
    },
    /// A domain on several hypervisors.
    #[error(
        "the domain `{domain}` of the node `{node}` exists on several hypervisors: {}",
        listed(uris)
    )]
    OnSeveral {
        /// The domain.
        domain: String,
        /// The node.
        node: String,
        /// The hypervisors.
        uris: Vec<String>,
    },
    /// Several domains that a node may be.
    #[error("several domains match the node `{node}`: {}", listed(domains))]
    Alike {
        /// The node.
        node: String,
        /// The domains.
        domains: Vec<String>,
    },
    /// A domain that cannot be started again.
    #[error(
        "the domain `{domain}` of the node `{node}` is transient: it cannot be started again after a stop"
    )]
    Transient {
        /// The domain.
        domain: String,
        /// The node.
        node: String,
    },
    /// All that there is cannot be started again.
    #[error("the domains of the nodes are transient ({}): they cannot be started again after a stop", some(.0))]
    AllTransient(Vec<String>),
    /// A domain whose UUID is not known.
    #[error("the UUID of the domain `{0}` is unknown")]
    NoUuid(String),
    /// None of the domains is a node.
    #[error("no domain has the name of a cluster node")]
    NoNodes {
        /// The nodes.
        nodes: Vec<String>,
        /// The domains.
        domains: Vec<String>,
    },
}

impl InventoryProblem {
    /// What to do about it.
    pub(crate) fn help(&self) -> String {
        match self {
            Self::NoDomainFile | Self::Nameless => {
                "save the domain on its hypervisor: `virsh dumpxml DOMAIN > FILE`".to_owned()
            }
            Self::State => {
                "save the definition: `virsh dumpxml --inactive DOMAIN > FILE`".to_owned()
            }
            Self::Type(kind) => {
                let types = cib_model::facts::domain_types();
                let types = types.iter().map(|known| known.name);
                did_you_mean(kind, types)
                    .unwrap_or_else(|| "use a type of libvirt, such as `lxc`, `kvm`, `qemu` or `xen`".to_owned())
            }
            Self::OtherDriver { right, .. } if right.is_empty() => {
                "convert the domain to another type: no current driver of libvirt manages this one".to_owned()
            }
            Self::OtherDriver { right, .. } => {
                format!("use the URI of the hypervisor that has this domain; its driver is {}", either(right))
            }
            Self::FileTwice { .. } => "name each domain once".to_owned(),
            Self::HypervisorTwice(_) => "name the hypervisor once".to_owned(),
            Self::NoDomains(_) => {
                "check the URI with `virsh -c URI list --all`; the path `/session` has the domains of a user".to_owned()
            }
            Self::Pattern { .. } => {
                "use `*`, `?`, `[abc]` and `[!abc]`, as in patterns for file names".to_owned()
            }
            Self::NothingMatches { known, .. } => format!("use one of the existing domains: {}", some(known)),
            Self::NoMapping(_) => {
                "write `NODE:DOMAIN` if the names of node and domain differ; use `--match` to select domains".to_owned()
            }
            Self::NoSuchDomain { domain, known, .. } => {
                did_you_mean(domain, known.iter().map(String::as_str))
                    .unwrap_or_else(|| format!("use one of the existing domains: {}", some(known)))
            }
            Self::DomainTwice { .. } => "give each node its own domain: `NODE:DOMAIN`".to_owned(),
            Self::OnSeveral { .. } => {
                "remove the old definition with `virsh undefine`, or name only the current hypervisor; for two domains with the same name, write `NODE:UUID`".to_owned()
            }
            Self::Alike { .. } => "choose one domain: `NODE:DOMAIN`".to_owned(),
            Self::Transient { .. } | Self::AllTransient(_) => {
                "define the domain: `virsh dumpxml DOMAIN > FILE`, `virsh define FILE`".to_owned()
            }
            Self::NoUuid(_) => {
                "remove `--uuid`, or save the file again with `virsh dumpxml`".to_owned()
            }
            Self::NoNodes { nodes, domains } => format!(
                "write `NODE:DOMAIN` for each node; nodes: {}; domains: {}",
                some(nodes),
                some(domains)
            ),
        }
    }
}

fn kind(kind: &str) -> String {
    if kind.is_empty() {
        "no type".to_owned()
    } else {
        format!("the type `{kind}`, which libvirt does not support")
    }
}

fn twice(domain: &str, first: &str) -> String {
    if domain == first {
        format!("the domain `{domain}` is repeated")
    } else {
        format!("the domain `{domain}` has the same UUID as `{first}`")
    }
}

fn did_you_mean<'k>(word: &str, known: impl Iterator<Item = &'k str>) -> Option<String> {
    suggest(word, known).map(|known| format!("did you mean `{known}`?"))
}
