//! Library calls as whole programs: this benchmark runs itself for each. They always use the code of this checkout.

use std::ffi::OsStr;
use std::fs;
use std::hint::black_box;
use std::path::Path;

use cib_gen::{
    Agent, ClusterContext, Encryption, Hypervisor, ReviewOptions, Spec, generate_reviewed,
};
use cib_lint::{Config, Linter, SourceFile};

use crate::Outcome;
use crate::measure::Call;
use crate::seeded::{HYPERVISOR, NODES};

/// The subcommand for a library call.
pub(crate) const CALL: &str = "call";

/// Returns the program that calls `function` for a file.
pub(crate) fn program(function: &str, file: &Path) -> Option<Call> {
    let arguments = [CALL.as_ref(), function.as_ref(), file.as_os_str()];
    Some(Call::new(std::env::current_exe().ok()?, &arguments))
}

pub(crate) fn call(function: &OsStr, file: &Path) -> Outcome<()> {
    let text = fs::read_to_string(file)?;
    match function.to_str() {
        Some("parse") => {
            black_box(roxmltree::Document::parse(&text)?);
        }
        Some("review") => {
            black_box(Linter::new(Config::standard()).review(&[SourceFile::new("cib.xml", text)]));
        }
        Some("generate_reviewed") => {
            let base = SourceFile::new("cib.xml", text);
            let builder = Spec::builder()
                .hypervisor(Hypervisor::new(HYPERVISOR, Agent::Libvirt, None), NODES);
            let spec = builder.agent_by_platform().build(Encryption::Required)?;
            let context = ClusterContext::of(&base);
            black_box(generate_reviewed(&spec, &context, ReviewOptions::default())?.emit()?);
        }
        _ => return Err(format!("unknown function {}", function.display()).into()),
    }
    Ok(())
}
