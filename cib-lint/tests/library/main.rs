//! Tests of the cib-lint library: reports, formats and fixes.

mod alike;
mod bad_input;
mod calls;
mod commands;
mod control_flow;
mod crm;
mod damaged;
mod documents;
mod embedding;
mod evidence;
mod fix;
mod html;
mod modules;
mod pcs;
mod quorum_commands;
mod render;
mod role;
mod secrets;
mod setup_scripts;
mod sharing;
mod states;
mod timeouts;
mod uncertain;
mod verdicts;
mod whole_cluster;
