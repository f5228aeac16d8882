//! The rules against their promises, and against configurations that are known to be right or wrong.

mod advice;
mod article;
mod corpus;
mod damaged;
mod examples;
mod guides;
mod healthy;
mod laws;
mod mistakes;
mod needs;
mod shortcuts;
