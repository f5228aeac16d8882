//! The four core checks, and the verdict on each node from which they follow.
//!
//! | module | step |
//! |---|---|
//! | `verdict` | decides whether one node can be fenced |
//! | `nodes` | does that for all nodes |
//! | `from_cluster`, `evidence` | answer each check from the model and these verdicts, and say what a pass rests on |
//! | `with_findings`, `facts` | add the findings, which can still fail a check, and state the worst in a short clause |
//! | `changes` | compares the verdicts before and after a change, for `--baseline` and `cib-lint diff` |
//! | `selection` | limits a report to some of the checks |
//! | `areas` | lists what else was checked |

mod areas;
pub(crate) mod changes;
mod evidence;
mod facts;
mod from_cluster;
mod nodes;
mod selection;
pub(crate) mod verdict;
mod with_findings;

pub(super) use areas::areas;
pub(super) use from_cluster::outcomes;
pub(super) use nodes::NodeSummary;
pub use with_findings::CoreResult;
