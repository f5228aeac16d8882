//! Errors in turning libvirt domains into guests.

use cib_model::internal::suggest_name;

use crate::diagnostic::text::{abbreviated_list, quoted_alternatives, quoted_list, redact_uri};

/// The reason why libvirt domains cannot be turned into a specification.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum InventoryProblem {
    /// The file is not a libvirt domain definition.
    #[error("the file does not describe a libvirt domain")]
    NoDomainFile,
    /// The file is libvirt's runtime state of a domain, not its definition.
    #[error("the file contains the state of a running domain, not its definition")]
    State,
    /// The domain has no name.
    #[error("the domain has no name")]
    Nameless,
    /// The domain type is unknown to libvirt, or missing (an empty string).
    #[error("the domain has {}", describe_type(.0))]
    Type(String),
    /// The domain type belongs to another driver than the URI's.
    #[error("the domain has type `{kind}`, which the URI's `{driver}` driver does not manage")]
    OtherDriver {
        /// The domain type.
        kind: String,
        /// The driver of the URI.
        driver: String,
        /// The drivers that manage this type.
        right: Vec<String>,
    },
    /// Two files define the same domain.
    #[error("{}", duplicate_message(domain, first))]
    FileTwice {
        /// The domain's name in the second file.
        domain: String,
        /// The domain's name in the first file.
        first: String,
    },
    /// A hypervisor is listed twice.
    #[error("hypervisor `{}` is listed twice", redact_uri(.0))]
    HypervisorTwice(String),
    /// The hypervisors have no domains.
    #[error("no domain is defined on {}", quoted_list(.0))]
    NoDomains(Vec<String>),
    /// The glob pattern is invalid.
    #[error("the pattern `{pattern}` is invalid: {reason} (character {at})")]
    Pattern {
        /// The glob pattern.
        pattern: String,
        /// The syntax error.
        reason: &'static str,
        /// The position of the error, counted from 1.
        at: usize,
    },
    /// The pattern matches no domain.
    #[error("no domain matches `{pattern}`")]
    NothingMatches {
        /// The glob pattern.
        pattern: String,
        /// The names of the existing domains.
        known: Vec<String>,
    },
    /// A mapping does not have the form `NODE:DOMAIN`.
    #[error("`{0}` does not assign a domain to a node")]
    NoMapping(String),
    /// A mapping refers to a domain that does not exist.
    #[error("domain `{domain}` for node `{node}` does not exist")]
    NoSuchDomain {
        /// The node name.
        node: String,
        /// The missing domain.
        domain: String,
        /// The names of the existing domains.
        known: Vec<String>,
    },
    /// Two nodes are mapped to the same domain.
    #[error("`{first}` and `{second}` both use domain `{domain}`")]
    DomainTwice {
        /// The shared domain.
        domain: String,
        /// The first node.
        first: String,
        /// The second node.
        second: String,
    },
    /// A node's domain exists on several hypervisors.
    #[error(
        "domain `{domain}` for node `{node}` exists on several hypervisors: {}",
        quoted_list(uris)
    )]
    OnSeveral {
        /// The domain name.
        domain: String,
        /// The node name.
        node: String,
        /// The URIs of the hypervisors.
        uris: Vec<String>,
    },
    /// Several domains match a node's name.
    #[error("several domains match node `{node}`: {}", quoted_list(domains))]
    Alike {
        /// The node name.
        node: String,
        /// The matching domains.
        domains: Vec<String>,
    },
    /// A mapped domain is transient, so it cannot be started again after fencing.
    #[error(
        "domain `{domain}` for node `{node}` is transient: it cannot be restarted once stopped"
    )]
    Transient {
        /// The domain name.
        domain: String,
        /// The node name.
        node: String,
    },
    /// The domains of all nodes are transient.
    #[error("the nodes' domains are transient ({}): they cannot be restarted once stopped", abbreviated_list(.0))]
    AllTransient(Vec<String>),
    /// A domain's UUID is required but unknown.
    #[error("domain `{0}` has no known UUID")]
    NoUuid(String),
    /// No domain matches a cluster node.
    #[error("no domain name matches a cluster node")]
    NoNodes {
        /// The names of the cluster nodes.
        nodes: Vec<String>,
        /// The names of the domains.
        domains: Vec<String>,
    },
}

impl InventoryProblem {
    /// Returns advice on how to fix the problem.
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
                    .unwrap_or_else(|| "use a libvirt domain type, such as `lxc`, `kvm`, `qemu` or `xen`".to_owned())
            }
            Self::OtherDriver { right, .. } if right.is_empty() => {
                "convert the domain to another type: no current libvirt driver manages this one".to_owned()
            }
            Self::OtherDriver { right, .. } => {
                format!("use the URI of the hypervisor that has this domain; its driver is {}", quoted_alternatives(right))
            }
            Self::FileTwice { .. } => "list each domain only once".to_owned(),
            Self::HypervisorTwice(_) => "list the hypervisor only once".to_owned(),
            Self::NoDomains(_) => {
                "check the URI with `virsh -c URI list --all`; the path `/session` shows a user's own domains".to_owned()
            }
            Self::Pattern { .. } => {
                "use `*`, `?`, `[abc]` and `[!abc]`, as in file name patterns".to_owned()
            }
            Self::NothingMatches { known, .. } => format!("use one of the existing domains: {}", abbreviated_list(known)),
            Self::NoMapping(_) => {
                "pass `NODE:DOMAIN` if the node and domain names differ; use `--match` to select domains".to_owned()
            }
            Self::NoSuchDomain { domain, known, .. } => {
                did_you_mean(domain, known.iter().map(String::as_str))
                    .unwrap_or_else(|| format!("use one of the existing domains: {}", abbreviated_list(known)))
            }
            Self::DomainTwice { .. } => "give each node its own domain: `NODE:DOMAIN`".to_owned(),
            Self::OnSeveral { .. } => {
                "add `--migrating` if the guests move between these hypervisors, or else remove the old definition with `virsh undefine`; for two domains with the same name, use `NODE:UUID`".to_owned()
            }
            Self::Alike { .. } => "choose one domain: `NODE:DOMAIN`".to_owned(),
            Self::Transient { .. } | Self::AllTransient(_) => {
                "make the domain persistent: run `virsh dumpxml DOMAIN > FILE`; then `virsh define FILE`".to_owned()
            }
            Self::NoUuid(_) => {
                "remove `--uuid`, or save the file again with `virsh dumpxml`".to_owned()
            }
            Self::NoNodes { nodes, domains } => format!(
                "pass `NODE:DOMAIN` for each node; nodes: {}; domains: {}",
                abbreviated_list(nodes),
                abbreviated_list(domains)
            ),
        }
    }
}

fn describe_type(kind: &str) -> String {
    if kind.is_empty() {
        "no type".to_owned()
    } else {
        format!("type `{kind}`, which libvirt does not support")
    }
}

fn duplicate_message(domain: &str, first: &str) -> String {
    if domain == first {
        format!("domain `{domain}` is listed twice")
    } else {
        format!("domain `{domain}` has the same UUID as `{first}`")
    }
}

fn did_you_mean<'k>(word: &str, known: impl Iterator<Item = &'k str>) -> Option<String> {
    suggest_name(word, known).map(|known| format!("did you mean `{known}`?"))
}
