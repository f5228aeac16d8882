//! The configuration files of libvirt's daemons: libvirtd.conf, virtproxyd.conf and those of the drivers.
//!
//! The parser follows the daemon: syntax that the daemon rejects is recorded as a problem, and if a setting is
//! repeated, the first one wins. Tested with libvirtd 9.0.

mod scan;
pub(crate) mod syntax;

pub(crate) use scan::recognises;

use crate::facts::{self, DaemonSettingKind, LibvirtDaemon};
use crate::text::Span;

/// The parsed configuration file of a libvirt daemon, such as `libvirtd.conf`.
///
/// ```
/// use cib_model::libvirt::LibvirtdConf;
/// use cib_model::SourceFile;
///
/// let source = SourceFile::new("libvirtd.conf", "listen_tcp = 1\nauth_tcp = none\n");
/// let conf = LibvirtdConf::parse(&source);
/// assert_eq!(conf.flag("listen_tcp"), Some(true));
/// assert_eq!(conf.text("tcp_port"), Some("16509"));
/// assert_eq!(source.slice(conf.problems[0].span), "none");
/// ```
#[derive(Debug, Clone)]
pub struct LibvirtdConf<'c> {
    /// The daemon that reads the file, if the file name identifies it.
    pub daemon: Option<&'static LibvirtDaemon>,
    /// All settings in source order, including unknown ones.
    pub settings: Vec<WrittenSetting<'c>>,
    /// The syntax errors that would prevent the daemon from starting.
    pub problems: Vec<DaemonProblem<'c>>,
}

/// A `name = value` statement in a libvirt daemon's configuration file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WrittenSetting<'c> {
    /// The name of the setting.
    pub name: &'c str,
    /// The span of the name.
    pub name_span: Span,
    /// The parsed value.
    pub value: DaemonValue<'c>,
    /// The span of the value, without the quotes of a string.
    pub span: Span,
}

/// The value of a setting.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DaemonValue<'c> {
    /// A string without its quotes. The syntax has no escapes.
    Text(&'c str),
    /// A number, with its sign.
    Number(&'c str),
    /// A list of values in square brackets.
    List(Vec<Self>),
}

/// A syntax error that makes a libvirt daemon reject its configuration file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DaemonProblem<'c> {
    /// The kind of syntax error.
    pub kind: DaemonProblemKind,
    /// The name of the setting that contains the error, if any.
    pub setting: Option<&'c str>,
    /// The location of the error.
    pub span: Span,
}

/// The kinds of syntax errors in a libvirt daemon's configuration file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum DaemonProblemKind {
    /// A line does not start with a setting name.
    #[error("does not start with a setting name")]
    Name,
    /// The name is not followed by `=` on the same line.
    #[error("is not followed by `=`")]
    Assignment,
    /// The `=` is not followed by a value on the same line.
    #[error("has no value")]
    NoValue,
    /// An unquoted value that is not a number.
    #[error("has an unquoted value")]
    Bare,
    /// A string that is not closed on its line.
    #[error("is missing a closing quote")]
    Quote,
    /// A list without `]`.
    #[error("is missing the `]` that closes its list")]
    List,
    /// No comma between two values of a list.
    #[error("is missing a comma between two list items")]
    Comma,
    /// A comma without a value before it, or a comment in a list.
    #[error("has something other than a value in its list")]
    Item,
    /// The value is followed by text other than a comment.
    #[error("has extra text after the value")]
    Rest,
}

impl<'c> LibvirtdConf<'c> {
    /// Returns the effective setting with this name, which is the first in the file.
    pub fn get(&self, name: &str) -> Option<&WrittenSetting<'c>> {
        self.settings.iter().find(|setting| setting.name == name)
    }

    /// Returns the value of a boolean setting, or its default if it is absent. Returns `None` if the value is invalid.
    pub fn flag(&self, name: &str) -> Option<bool> {
        let default = || facts::daemon_setting(name)?.default;
        let value = match self.get(name) {
            Some(setting) => setting.value.number(),
            None => default(),
        };
        let digits = value?.trim_start_matches('+').trim_start_matches('0');
        match digits {
            "" => Some(false),
            "1" => Some(true),
            _ => None,
        }
    }

    /// Returns the value of a string setting, or its default if it is absent. Returns `None` if the value is not a
    /// string.
    pub fn text(&self, name: &str) -> Option<&'c str> {
        match self.get(name) {
            Some(setting) => setting.value.text(),
            None => facts::daemon_setting(name)?.default,
        }
    }

    /// Returns whether the daemon can listen on the network. An unidentified daemon is assumed to be able to.
    pub fn may_listen(&self) -> bool {
        self.daemon.is_none_or(|daemon| daemon.network)
    }

    /// Returns the daemon's systemd socket units for `transport` (`tcp` or `tls`), or those of all candidates if the
    /// daemon is unknown. The listen address is set in these units, not in the configuration file.
    pub fn sockets(&self, transport: &str) -> Vec<String> {
        let daemons = facts::libvirt_daemons().iter();
        let may_be = |daemon: &&LibvirtDaemon| self.daemon.is_none_or(|known| known == *daemon);
        let daemons = daemons.filter(|daemon| daemon.network && may_be(daemon));
        daemons
            .map(|daemon| format!("{}-{transport}.socket", daemon.name))
            .collect()
    }
}

impl<'c> DaemonValue<'c> {
    /// Returns the string, or `None` for other kinds of values.
    pub fn text(&self) -> Option<&'c str> {
        match self {
            Self::Text(text) => Some(text),
            Self::Number(_) | Self::List(_) => None,
        }
    }

    /// Returns the text of the number, or `None` for other kinds of values.
    pub fn number(&self) -> Option<&'c str> {
        match self {
            Self::Number(number) => Some(number),
            Self::Text(_) | Self::List(_) => None,
        }
    }

    /// Returns whether the value is valid for a setting of type `kind`. The daemon does not start if it is not.
    pub fn is_a(&self, kind: DaemonSettingKind) -> bool {
        match (kind, self) {
            (DaemonSettingKind::Flag, Self::Number(number)) => {
                let digits = number.strip_prefix('+').unwrap_or(number);
                matches!(digits.trim_start_matches('0'), "" | "1")
            }
            (DaemonSettingKind::Unsigned, Self::Number(number)) => !number.starts_with('-'),
            (DaemonSettingKind::Integer, Self::Number(_))
            | (DaemonSettingKind::Text, Self::Text(_)) => true,
            (DaemonSettingKind::List, Self::List(items)) => {
                items.iter().all(|item| matches!(item, Self::Text(_)))
            }
            _ => false,
        }
    }
}

#[cfg(test)]
mod tests;
