//! Finds passwords in the options of a program that another parameter names: `binfile=/usr/bin/mysql options="-phunter2"`.

use std::ops::Range;

use super::keywords;

/// The words by which the name of a parameter announces a program.
const PROGRAM_WORDS: [&str; 6] = ["bin", "cmd", "command", "daemon", "exe", "program"];

/// Returns the ranges of these passwords among the parameters of one resource, each given by its name and the range of its value.
pub(super) fn passwords(
    text: &str,
    agent: Option<&str>,
    parameters: &[(&str, Range<usize>)],
) -> Vec<Range<usize>> {
    // This agent passes its `extra_options` to `crm_mon`.
    let of_agent = agent
        .filter(|agent| agent.ends_with(":ClusterMon"))
        .map(|_| "crm_mon");
    let mut found = Vec::new();
    for (_, options) in parameters {
        let value = &text[options.clone()];
        if !value.starts_with('-') && !value.contains(" -") {
            continue;
        }
        let programs = parameters
            .iter()
            .filter_map(|(name, value)| program(name, &text[value.clone()]));
        let start = keywords::start_after_option(value, programs.chain(of_agent));
        found.extend(start.map(|start| options.start + start..options.end));
    }
    found
}

/// Returns the file name of the program that a parameter names. `user=mysql` and `pidfile=/run/mysql.pid` name none.
fn program<'t>(name: &str, value: &'t str) -> Option<&'t str> {
    let path = value.split_whitespace().next()?;
    let is_program = path.contains("bin/") || PROGRAM_WORDS.iter().any(|word| name.contains(word));
    path.rsplit('/').next().filter(|_| is_program)
}
