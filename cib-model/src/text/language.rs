//! The command languages that configure Pacemaker.

/// The syntax in which a configuration is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Language {
    /// CIB XML, as `cibadmin` prints it.
    Xml,
    /// The syntax of the crm shell (crmsh), used by SUSE.
    Crm,
    /// The syntax of pcs, used by Red Hat.
    Pcs,
}
