//! Compares cib-lint and the model with Pacemaker's offline tools.

mod advice;
mod agreement;
mod colocation;
mod commands;
mod dates;
mod diff;
mod drill;
mod fixes;
mod guides;
mod harm;
mod ordering;
mod parity;
mod rules;
mod scheduler;
mod schema_differential;
mod schema_named;
mod status;
mod testbed;
mod upgrade;
mod view;
