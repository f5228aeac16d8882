//! Tests of the rule catalogue: its conventions, its examples, and configurations known to be right or wrong.

#![allow(
    deprecated,
    reason = "the older calls must keep working, and skip work that is not needed here"
)]

mod advice;
mod article;
mod conventions;
mod corpus;
mod damaged;
mod differences;
mod disturbances;
mod documented_calls;
mod example_reports;
mod examples;
mod failed_lines;
mod false_passes;
mod fencing_first;
mod guides;
mod healthy;
mod help;
mod hypervisors;
mod larger;
mod layers;
mod loading_steps;
mod machines;
mod mistakes;
mod needs;
mod option_names;
mod parameters;
mod planted;
mod repairs;
mod safe_steps;
mod second_mistake;
mod second_object;
mod shortcuts;
mod siblings;
mod traits;
mod unknown_values;
mod verdict;
