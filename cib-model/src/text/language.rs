//! The command languages that configure Pacemaker.

/// The tool in whose words a user has a configuration.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Language {
    /// The CIB itself, as `cibadmin` and editors have it.
    Xml,
    /// The crm shell, of SUSE.
    Crm,
    /// pcs, of Red Hat.
    Pcs,
}
