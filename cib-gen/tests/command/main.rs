//! End-to-end tests of the `cib-gen` command.

mod advice;
mod backups;
mod bad_input;
#[path = "../bases/mod.rs"]
mod bases;
mod changes;
mod cli;
#[path = "../common/mod.rs"]
mod common;
mod discover;
mod doubtful_targets;
mod empty_nodes;
mod findings;
mod first_steps;
mod force;
mod growth;
mod invalid_bytes;
#[path = "../../../cib-lint/tests/library/secrets/marked.rs"]
mod marked;
mod new_configuration;
mod output;
mod pipes;
mod probe;
mod probe_stand_ins;
mod refusal_ids;
mod replaced_files;
mod review;
mod scope_export;
mod secrets;
mod sources;
mod summary;
mod takeover;
