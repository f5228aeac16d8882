//! Finding and reading the files of a cluster.

mod agents;
mod all_commands;
mod archives;
mod broken_lines;
mod corosync_release;
mod crm;
mod documents;
pub(crate) mod encodings;
mod extra_words;
mod files;
mod folder_notes;
mod folders;
pub(crate) mod host_files;
pub(crate) mod in_memory;
mod invalid_bytes;
mod live;
mod long_logs;
mod malformed;
mod plays;
mod real_cluster;
mod repository;
mod repository_styles;
mod runbooks;
mod size_limit;
mod spellings;
mod unrelated_files;
