//! Generates the tables of connection parameters and well-known ports from `facts/connections.toml`.

use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::code::variant_name;
use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Connections {
    uri_parameter: Vec<UriParameter>,
    parameter: Vec<Parameter>,
    service: Vec<Service>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct UriParameter {
    name: String,
    #[serde(rename = "type")]
    kind: String,
    values: Vec<String>,
    any_case: bool,
    transports: Vec<String>,
    drivers: Vec<String>,
    always_parsed: bool,
    harmless: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Parameter {
    names: Vec<String>,
    agents: Vec<String>,
    #[serde(rename = "type")]
    kind: String,
    separators: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Service {
    name: String,
    port: u16,
}

pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let table = read_table::<Connections>("connections.toml")?;
    writeln!(code, "static URI_PARAMETERS: &[UriParameterFact] = &[")?;
    for row in table.uri_parameter {
        writeln!(
            code,
            "    UriParameterFact {{ name: {:?}, kind: UriValueType::{}, values: &{:?}, any_case: {}, transports: &{:?}, drivers: &{:?}, always_parsed: {}, harmless: {} }},",
            row.name,
            variant_name(&row.kind),
            row.values,
            row.any_case,
            row.transports,
            row.drivers,
            row.always_parsed,
            row.harmless,
        )?;
    }
    writeln!(
        code,
        "];\nstatic CONNECTION_PARAMETERS: &[ConnectionParameter] = &["
    )?;
    for row in table.parameter {
        writeln!(
            code,
            "    ConnectionParameter {{ names: &{:?}, agents: &{:?}, kind: ConnectionType::{}{} }},",
            row.names,
            row.agents,
            variant_name(&row.kind),
            row.separators.map_or_default(|it| format!("({it:?})")),
        )?;
    }
    let services = table.service.into_iter();
    let services: Vec<_> = services.map(|row| (row.port, row.name)).collect();
    writeln!(code, "];\nstatic SERVICES: &[(u16, &str)] = &{services:?};")?;
    Ok(())
}
