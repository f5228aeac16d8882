//! Generates the tables of libvirt's drivers and transports from `facts/libvirt.toml`.

use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::table::{read_table, yes};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Libvirt {
    driver: Vec<Driver>,
    direct: Vec<DirectDriver>,
    mistaken: Vec<MistakenDriver>,
    transport: Vec<Transport>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct DirectDriver {
    name: String,
    port: u16,
    service: String,
    agent: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct MistakenDriver {
    name: String,
    meant: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Driver {
    name: String,
    #[serde(default)]
    paths: Vec<String>,
    #[serde(default)]
    late_paths: Vec<String>,
    #[serde(default)]
    session: Vec<String>,
    #[serde(default = "yes")]
    hypervisor: bool,
    #[serde(default = "yes")]
    supported: bool,
    #[serde(default)]
    pseudo: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Transport {
    name: String,
    network: bool,
    encrypted: bool,
    port: Option<u16>,
}

pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let libvirt = read_table::<Libvirt>("libvirt.toml")?;
    writeln!(code, "static LIBVIRT_DRIVERS: &[LibvirtDriver] = &[")?;
    for driver in libvirt.driver {
        writeln!(
            code,
            "    LibvirtDriver {{ name: {:?}, paths: &{:?}, late_paths: &{:?}, session: &{:?}, hypervisor: {}, supported: {}, pseudo: {} }},",
            driver.name,
            driver.paths,
            driver.late_paths,
            driver.session,
            driver.hypervisor,
            driver.supported,
            driver.pseudo,
        )?;
    }
    writeln!(code, "];\nstatic DIRECT_DRIVERS: &[DirectDriver] = &[")?;
    for direct in libvirt.direct {
        writeln!(
            code,
            "    DirectDriver {{ name: {:?}, port: {}, service: {:?}, agent: {:?} }},",
            direct.name, direct.port, direct.service, direct.agent
        )?;
    }
    writeln!(
        code,
        "];\npub(crate) static MISTAKEN_LIBVIRT_DRIVERS: &[(&str, &str)] = &["
    )?;
    for mistaken in libvirt.mistaken {
        writeln!(code, "    ({:?}, {:?}),", mistaken.name, mistaken.meant)?;
    }
    writeln!(
        code,
        "];\nstatic LIBVIRT_TRANSPORTS: &[LibvirtTransport] = &["
    )?;
    for transport in libvirt.transport {
        writeln!(
            code,
            "    LibvirtTransport {{ name: {:?}, network: {}, encrypted: {}, port: {:?} }},",
            transport.name, transport.network, transport.encrypted, transport.port
        )?;
    }
    writeln!(code, "];")?;
    Ok(())
}
