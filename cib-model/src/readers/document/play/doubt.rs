//! The sources of variables that were not read, or whose effect is not modelled.

/// A source that can give a variable another value than the one that was read.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Doubt {
    /// The name of a file, folder, role or setting.
    pub source: String,
    /// Why its effect is not known.
    pub cause: DoubtCause,
}

/// The reason why the effect of a source is not known.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum DoubtCause {
    /// `.gitignore` or `exclude` hides the file.
    Excluded,
    /// A link leads out of the checked folder.
    Outside,
    /// The file exceeds the size limit.
    TooLarge,
    /// The file cannot be opened, or has a format that is not read.
    Unreadable,
    /// The file has a syntax error.
    Invalid,
    /// The file is a vault.
    Encrypted,
    /// The file does not exist.
    Missing,
    /// A script, plugin or task decides when the playbook runs.
    Dynamic,
    /// The source may or may not apply to a host.
    MayApply,
    /// A setting of `ansible.cfg` changes how variables are combined.
    Setting,
    /// The precedence depends on the release of Ansible.
    Precedence,
    /// There is no inventory. It is assumed to override nothing.
    NoInventory,
    /// A role or task file was not followed. It is assumed to override nothing.
    NotFollowed,
    /// No file sets this variable of a condition, and there is no inventory. It is assumed to have its default.
    Unset,
    /// The playbook exceeds this limit.
    Limit,
}

impl Doubt {
    pub(super) fn new(source: impl std::fmt::Display, cause: DoubtCause) -> std::rc::Rc<Self> {
        let source = source.to_string();
        Self { source, cause }.into()
    }

    pub(super) fn limit(count: usize, unit: &str) -> std::rc::Rc<Self> {
        log::debug!("limit: a playbook has more than {count} {unit}");
        Self::new(format!("{count} {unit}"), DoubtCause::Limit)
    }
}

impl DoubtCause {
    /// Returns whether the variables keep their values. Otherwise they are unknown.
    pub fn is_assumption(self) -> bool {
        matches!(self, Self::NoInventory | Self::NotFollowed | Self::Unset)
    }

    /// Returns a few words for a note, such as "encrypted".
    pub fn description(self) -> &'static str {
        match self {
            Self::Excluded => "excluded or ignored",
            Self::Outside => "a link out of the folder",
            Self::TooLarge => "larger than 1 MiB",
            Self::Unreadable => "unreadable",
            Self::Invalid => "invalid",
            Self::Encrypted => "encrypted",
            Self::Missing | Self::NoInventory => "not found",
            Self::Dynamic => "decided at run time",
            Self::MayApply => "may or may not apply",
            Self::Setting => "set in ansible.cfg",
            Self::Precedence => "its precedence varies",
            Self::NotFollowed => "not followed",
            Self::Unset => "not set",
            Self::Limit => "exceeded",
        }
    }
}
