//! libvirt's daemons, their configuration settings, and the domain types.

use crate::facts::{DAEMON_SETTINGS, DAEMON_SYNTAX, DOMAIN_TYPES, LIBVIRT_DAEMONS};

/// A libvirt daemon, such as `libvirtd` or `virtproxyd`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LibvirtDaemon {
    /// The daemon name. Its configuration file is `NAME.conf`.
    pub name: &'static str,
    /// Whether the daemon can listen on the network.
    pub network: bool,
    /// The URI drivers that this modular daemon serves.
    pub drivers: &'static [&'static str],
}

/// A setting in the configuration file of a libvirt daemon.
#[derive(Debug, Clone, Copy)]
pub struct DaemonSetting {
    /// The name of the setting.
    pub name: &'static str,
    /// The required type of the value.
    pub kind: DaemonSettingKind,
    /// The first release of libvirt that reads the setting, if that is later than 9.0.
    pub since: Option<&'static str>,
    /// The value that applies if the setting is absent.
    pub default: Option<&'static str>,
    /// The allowed values, if the daemon rejects all others.
    pub values: &'static [&'static str],
    /// Whether the value is a port number.
    pub port: bool,
    /// Whether this is a network setting, which daemons that never listen on the network ignore.
    pub network: bool,
    /// Whether the setting identifies a file as the configuration of a daemon that clients connect to. No other libvirt
    /// file has it.
    pub tells: bool,
}

/// The value type of a libvirt daemon setting. The daemon does not start if a value has another type.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DaemonSettingKind {
    /// 0 or 1.
    Flag,
    /// A non-negative integer.
    Unsigned,
    /// A signed integer.
    Integer,
    /// A quoted string.
    Text,
    /// A list of quoted strings in brackets.
    List,
}

/// A libvirt domain type, as in `<domain type="...">`.
#[derive(Debug, Clone, Copy)]
pub struct DomainType {
    /// The value of the `type` attribute.
    pub name: &'static str,
    /// The URI drivers that manage such domains. Empty if no driver supports the type any more.
    pub drivers: &'static [&'static str],
}

/// Returns the daemon that reads the configuration file with this path or file name.
pub(crate) fn libvirt_daemon(path: &str) -> Option<&'static LibvirtDaemon> {
    let file = path.rsplit(['/', '\\']).next().unwrap_or(path);
    let name = file.strip_suffix(".conf")?;
    LIBVIRT_DAEMONS.iter().find(|daemon| daemon.name == name)
}

/// Returns the modular daemon that serves a driver.
///
/// ```
/// use cib_model::facts;
///
/// assert_eq!(facts::daemon_of_driver("lxc").unwrap().name, "virtlxcd");
/// assert!(facts::daemon_of_driver("esx").is_none());
/// ```
pub fn daemon_of_driver(driver: &str) -> Option<&'static LibvirtDaemon> {
    let mut daemons = LIBVIRT_DAEMONS.iter();
    daemons.find(|daemon| daemon.drivers.contains(&driver))
}

/// Returns all libvirt daemons.
pub fn libvirt_daemons() -> &'static [LibvirtDaemon] {
    LIBVIRT_DAEMONS
}

/// Returns the daemon setting with this name, which is case-sensitive as in libvirt.
pub fn daemon_setting(name: &str) -> Option<&'static DaemonSetting> {
    DAEMON_SETTINGS.iter().find(|setting| setting.name == name)
}

/// The form that the value of a setting needs, beyond its type.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum SettingSyntax {
    Host,
    Mode,
    Uuid,
    LogOutputs,
    LogFilters,
    AtLeast(u64),
    AtMost(u64),
}

/// Returns the form that the value of a daemon setting needs, if it has one.
pub(crate) fn daemon_setting_syntax(name: &str) -> Option<SettingSyntax> {
    let found = DAEMON_SYNTAX.iter().find(|(setting, _)| *setting == name);
    found.map(|(_, syntax)| *syntax)
}

/// Returns all settings of the libvirt daemons.
pub fn daemon_settings() -> &'static [DaemonSetting] {
    DAEMON_SETTINGS
}

/// Returns the domain type with this name, which is case-sensitive as in libvirt.
pub fn domain_type(name: &str) -> Option<&'static DomainType> {
    DOMAIN_TYPES.iter().find(|kind| kind.name == name)
}

/// Returns all libvirt domain types.
pub fn domain_types() -> &'static [DomainType] {
    DOMAIN_TYPES
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::libvirt_driver;

    #[test]
    fn domain_types_and_daemons_use_known_drivers() {
        for driver in DOMAIN_TYPES.iter().flat_map(|kind| kind.drivers) {
            assert!(libvirt_driver(driver).is_some(), "{driver}");
        }
        for driver in LIBVIRT_DAEMONS.iter().flat_map(|daemon| daemon.drivers) {
            assert!(libvirt_driver(driver).is_some(), "{driver}");
        }
    }
}
