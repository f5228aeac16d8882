//! The CIB that `--live` reads. Variables can point cibadmin at another one than that of this machine's cluster.

use std::{env, fmt};

use crate::text::sanitize::plain;

/// The source of cibadmin's answers. It displays as a phrase such as "the running cluster".
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LiveCib {
    /// The cluster of this machine.
    Cluster,
    /// The shadow with this name, as in the shell of `crm_shadow`.
    Shadow(String),
    /// The file with this path.
    File(String),
    /// The cluster on this host, over a remote connection.
    Remote(String),
}

impl LiveCib {
    /// Reads the variables, in the order of `cib_new` in Pacemaker's `lib/cib/cib_client.c`.
    pub fn from_environment() -> Self {
        let variable = |name| env::var_os(name).map(|value| value.to_string_lossy().into_owned());
        if let Some(name) = variable("CIB_shadow").filter(|name| !name.is_empty()) {
            Self::Shadow(name)
        } else if let Some(path) = variable("CIB_file") {
            Self::File(path)
        } else if variable("CIB_port").is_some() {
            Self::Remote(variable("CIB_server").unwrap_or_else(|| "localhost".to_owned()))
        } else {
            Self::Cluster
        }
    }

    /// Returns the phrase for a CIB that is not that of this machine's cluster.
    pub fn other_name(&self) -> Option<String> {
        (*self != Self::Cluster).then(|| self.to_string())
    }

    /// Returns a note for a user who may not know that a variable is set.
    pub fn note(&self) -> Option<String> {
        let (variable, usual) = match self {
            Self::Cluster => return None,
            Self::Shadow(_) => ("CIB_shadow", "the running cluster"),
            Self::File(_) => ("CIB_file", "the running cluster"),
            Self::Remote(_) => ("CIB_port", "that of this machine"),
        };
        Some(format!(
            "cibadmin reads {self}, not {usual}, because `{variable}` is set"
        ))
    }
}

impl fmt::Display for LiveCib {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Cluster => f.write_str("the running cluster"),
            Self::Shadow(name) => write!(f, "the shadow CIB `{}`", plain(name)),
            Self::File(path) => write!(f, "the file `{}`", plain(path)),
            Self::Remote(host) => write!(f, "the cluster on `{}`", plain(host)),
        }
    }
}

/// Returns whether the environment makes cibadmin read another CIB than that of this machine's cluster.
#[cfg(feature = "cli")]
pub(crate) fn is_other() -> bool {
    LiveCib::from_environment() != LiveCib::Cluster
}
