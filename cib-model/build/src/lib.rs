//! Compiles the TOML files in cib-model's `facts/` into Rust code, with one module for each file.
//!
//! This is a crate of its own, because cargo optimizes a build script as much as its package, but not its dependencies.

mod agent_state;
mod agents;
mod alerts;
mod cluster_options;
mod code;
mod command_forms;
mod connections;
mod constraints;
mod corosync;
mod fence_agents;
mod fence_params;
mod fence_routes;
mod fence_values;
mod grammar;
mod host;
mod libvirt;
mod libvirtd;
mod meta;
mod needs;
mod nodes;
mod operations;
mod platforms;
mod profiles;
mod replacements;
mod replication;
mod requirements;
mod rules;
mod sbd;
mod secrets;
mod status;
mod synonyms;
mod table;
mod upgrade;
mod versions;

use std::error::Error;
use std::path::Path;
use std::{env, fs};

/// Reads `facts/` of the package whose build script is running, and writes the tables to `OUT_DIR`.
pub fn compile_facts() -> Result<(), Box<dyn Error>> {
    let mut code = String::new();
    cluster_options::write(&mut code)?;
    meta::write(&mut code)?;
    platforms::write(&mut code)?;
    versions::write(&mut code)?;
    replacements::write(&mut code)?;
    libvirt::write(&mut code)?;
    libvirtd::write(&mut code)?;
    sbd::write(&mut code)?;
    connections::write(&mut code)?;
    fence_agents::write(&mut code)?;
    fence_values::write(&mut code)?;
    fence_params::write(&mut code)?;
    secrets::write(&mut code)?;
    alerts::write(&mut code)?;
    operations::write(&mut code)?;
    upgrade::write(&mut code)?;
    constraints::write(&mut code)?;
    corosync::write(&mut code)?;
    needs::write(&mut code)?;
    replication::write(&mut code)?;
    agent_state::write(&mut code)?;
    requirements::write(&mut code)?;
    nodes::write(&mut code)?;
    status::write(&mut code)?;
    synonyms::write(&mut code)?;
    fence_routes::write(&mut code)?;
    host::write(&mut code)?;
    profiles::write(&mut code)?;
    rules::write(&mut code)?;
    let out = env::var_os("OUT_DIR").ok_or("cargo sets OUT_DIR")?;
    fs::write(Path::new(&out).join("facts.rs"), code)?;
    fs::write(
        Path::new(&out).join("command_forms.rs"),
        command_forms::generate()?,
    )?;
    fs::write(
        Path::new(&out).join("agents.rs"),
        agents::generate_tables()?,
    )?;
    let mut code = String::new();
    grammar::write(&mut code, &versions::schema_names()?)?;
    fs::write(Path::new(&out).join("grammar.rs"), code)?;
    Ok(())
}
