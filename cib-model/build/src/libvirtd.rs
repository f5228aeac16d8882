//! Generates the tables of libvirt daemons, settings and domain types from `facts/libvirtd.toml`.

use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::code::variant_name;
use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Libvirtd {
    daemon: Vec<Daemon>,
    setting: Vec<Setting>,
    domain_type: Vec<DomainType>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Daemon {
    name: String,
    #[serde(default)]
    network: bool,
    #[serde(default)]
    drivers: Vec<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Setting {
    name: String,
    kind: String,
    since: Option<String>,
    default: Option<String>,
    #[serde(default)]
    values: Vec<String>,
    syntax: Option<String>,
    min: Option<u32>,
    max: Option<u32>,
    #[serde(default)]
    port: bool,
    #[serde(default)]
    network: bool,
    #[serde(default)]
    tells: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct DomainType {
    name: String,
    #[serde(default)]
    drivers: Vec<String>,
}

pub(super) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let facts = read_table::<Libvirtd>("libvirtd.toml")?;
    writeln!(code, "static LIBVIRT_DAEMONS: &[LibvirtDaemon] = &[")?;
    for daemon in facts.daemon {
        writeln!(
            code,
            "    LibvirtDaemon {{ name: {:?}, network: {}, drivers: &{:?} }},",
            daemon.name, daemon.network, daemon.drivers
        )?;
    }
    writeln!(code, "];\nstatic DAEMON_SETTINGS: &[DaemonSetting] = &[")?;
    for setting in &facts.setting {
        writeln!(
            code,
            "    DaemonSetting {{ name: {:?}, kind: DaemonSettingKind::{}, since: {:?}, default: {:?}, values: &{:?}, port: {}, network: {}, tells: {} }},",
            setting.name,
            variant_name(&setting.kind),
            setting.since,
            setting.default,
            setting.values,
            setting.port,
            setting.network,
            setting.tells,
        )?;
    }
    writeln!(
        code,
        "];\nstatic DAEMON_SYNTAX: &[(&str, SettingSyntax)] = &["
    )?;
    for setting in &facts.setting {
        let syntax = match (&setting.syntax, setting.min, setting.max) {
            (Some(syntax), ..) => variant_name(syntax),
            (None, Some(min), _) => format!("AtLeast({min})"),
            (None, None, Some(max)) => format!("AtMost({max})"),
            (None, None, None) => continue,
        };
        writeln!(code, "    ({:?}, SettingSyntax::{syntax}),", setting.name)?;
    }
    writeln!(code, "];\nstatic DOMAIN_TYPES: &[DomainType] = &[")?;
    for kind in facts.domain_type {
        writeln!(
            code,
            "    DomainType {{ name: {:?}, drivers: &{:?} }},",
            kind.name, kind.drivers
        )?;
    }
    writeln!(code, "];")?;
    Ok(())
}
