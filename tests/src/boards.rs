//! Simulated BMCs, for the real IPMI and Redfish agents.

/// The shell functions `start_ipmi` and `start_redfish`. Put them before a script that runs in its own namespaces.
pub const SIMULATORS: &str = include_str!("boards.sh");
