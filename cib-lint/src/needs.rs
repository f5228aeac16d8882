//! Dependencies between resources, and whether constraints ensure them.
//!
//! [`NeedsReport`] is plain data. Each output format has its own file, which only renders that data.
//!
//! ```
//! use cib_lint::needs::NeedsReport;
//! use cib_model::{Cluster, SourceFile, parse};
//!
//! let source = SourceFile::new("cib.xml", "<configuration><resources/><constraints/></configuration>");
//! let parsed = parse(&source)?;
//! let report = NeedsReport::new(&Cluster::new(&parsed, None)).ok_or("no resources")?;
//! assert!(report.needs.is_empty());
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod json;
mod table;

use cib_model::Cluster;
use cib_model::analysis::{self, NeedOrder, NeedPlace};
pub use json::json;
use serde::Serialize;
pub use table::table;

use crate::report::not_checked::{Cause, NotChecked};
use crate::report::outcome::Outcome;

/// The dependencies between the resources of a cluster.
///
/// Names are unescaped, as in the document. The output formats escape them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct NeedsReport {
    /// The dependencies that another resource provides, in document order.
    pub needs: Vec<Need>,
}

/// A dependency: something that one resource needs and another provides.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Need {
    /// The id of the dependent resource.
    pub resource: String,
    /// The machine-readable kind of dependency, such as `mount`, `device` or `lock-manager`.
    pub kind: &'static str,
    /// The path or name of the needed thing. `None` if a cluster has only one of its kind.
    pub value: Option<String>,
    /// A human-readable description of the needed thing.
    pub text: String,
    /// The id of the providing resource.
    pub provider: String,
    /// Whether only the promoted instance of the provider satisfies the dependency.
    pub promoted: bool,
    /// Whether the resource is colocated with its provider.
    pub place: Place,
    /// Whether the resource starts after its provider.
    pub order: Order,
}

/// Whether a resource runs only on nodes where its dependency is provided.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Place {
    /// The colocation is ensured, or not required.
    Ensured,
    /// The resource can run next to an unpromoted instance of the provider.
    AnyRole,
    /// No constraint ensures the colocation.
    Missing,
}

/// Whether a resource starts after its provider, and stops before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Order {
    /// The order is ensured.
    Ensured,
    /// The resource waits for the start of the provider, but not for its promotion.
    BeforePromotion,
    /// The resource starts before its provider.
    Reversed,
    /// The provider can stop while the resource migrates.
    NotInMigration,
    /// No constraint ensures the order.
    Missing,
}

impl Need {
    /// Returns whether the constraints ensure both the colocation and the order.
    pub fn is_met(&self) -> bool {
        self.place == Place::Ensured && self.order == Order::Ensured
    }
}

impl NeedsReport {
    /// Returns the answer of `cib-lint needs`. `not_checked` has the [unread](crate::Project::unread) input, and the
    /// [agents](crate::Project::unjudged) of the class `ocf` that are not known.
    pub fn outcome(&self, not_checked: &[NotChecked]) -> Outcome {
        let is_open =
            |entry: &NotChecked| entry.cause == Cause::Agent || entry.leaves_cluster_open();
        let outcome = if self.gaps().next().is_some() {
            Outcome::Failed
        } else if not_checked.iter().any(is_open) {
            Outcome::Unknown
        } else {
            Outcome::Passed
        };
        outcome.with_unread(not_checked)
    }

    /// Builds the report for a cluster. Returns `None` if the document may lack resources or constraints.
    pub fn new(cluster: &Cluster<'_>) -> Option<Self> {
        if !cluster.knows_resources() || !cluster.knows_constraints() {
            return None;
        }

        let secrets = cluster.secrets();
        let hidden = |text: &str| {
            let mut text = text.to_owned();
            secrets.hide_in_value(&mut text);
            text
        };
        let needs = analysis::needs(cluster).into_iter().map(|need| Need {
            resource: hidden(need.dependent.id()),
            kind: need.thing.name,
            value: (!need.value.is_empty()).then(|| hidden(&need.value)),
            text: need.title(hidden),
            provider: hidden(need.provider.id()),
            promoted: need.is_promoted,
            place: match need.place {
                NeedPlace::Ensured => Place::Ensured,
                NeedPlace::AnyRole(_) => Place::AnyRole,
                NeedPlace::Missing => Place::Missing,
            },
            order: match need.order {
                NeedOrder::Ensured => Order::Ensured,
                NeedOrder::BeforePromotion(_) => Order::BeforePromotion,
                NeedOrder::Reversed => Order::Reversed,
                NeedOrder::NotInMigration => Order::NotInMigration,
                NeedOrder::Missing => Order::Missing,
            },
        });
        Some(Self {
            needs: needs.collect(),
        })
    }

    /// Returns the dependencies that the constraints do not ensure.
    pub fn gaps(&self) -> impl Iterator<Item = &Need> {
        self.needs.iter().filter(|need| !need.is_met())
    }
}
