//! What nearly every rule needs.

pub(crate) use cib_model::text::quote_value;

pub(crate) use crate::context::Context;
pub(crate) use crate::finding::{Affected, Finding, Help, Subject};
pub(crate) use crate::fix::{Fix, Safety};
pub(crate) use crate::references;
pub(crate) use crate::rule::{Area, Category, Example, Rule};
pub(crate) use crate::severity::Severity;
pub(crate) use crate::traits::{CoreCheck, Fact, FencingEffect, Traits};
