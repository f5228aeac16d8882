//! End-to-end tests of the cib-lint command.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

mod accepted;
mod advice;
mod agents;
mod archives;
#[cfg(target_os = "linux")]
mod attributes;
mod baselines;
mod broken;
mod budget;
mod bug_reports;
mod bytes;
mod causes;
mod check_lines;
mod ci;
mod commands;
mod concerned;
mod core_checks;
mod corosync_release;
mod crm;
mod diff;
mod documents;
mod encodings;
mod endings;
mod exit_codes;
mod expired_bans;
mod export;
mod external_rules;
mod fence_advice;
mod files;
mod first_word;
mod fix;
mod folder_notes;
mod folders;
mod formats;
mod gaps;
mod giving_up;
mod growth;
mod guesses;
mod host_files;
mod interrupt;
mod live;
mod lookup;
mod lost_quorum;
mod masks;
mod never_silent;
mod no_configuration;
mod not_checked;
mod old_cluster;
mod one_loader;
mod open_fencing;
mod output;
mod own_checks;
mod packaged;
mod parsed_output;
mod plans;
mod plays;
mod previews;
mod probe;
mod quiet;
mod real_cluster;
mod repair;
mod repository;
mod repository_habits;
mod runbooks;
mod running;
mod running_votes;
mod sample;
mod sandbox;
mod selection;
mod settings;
mod shared_options;
mod show;
mod small_cluster;
mod status;
mod survivor;
mod verdict;

const CLEAN: &str = "<resources/>\n";
const BROKEN: &str = "<resources>\n  <primitive>\n</resources>\n";
mod unknown_values;
