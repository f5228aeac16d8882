//! What resources need of each other, and whether the constraints see to it.
//!
//! [`NeedsReport`] is plain data. Each format has its own file, which only shows these data.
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
use cib_model::cluster::{NeedOrder, NeedPlace};
pub use json::{json, json_with_record};
use serde::Serialize;
pub use table::table;

/// What the resources of a cluster need of each other.
///
/// Names are as in the document. The formats escape them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct NeedsReport {
    /// The needs that another resource meets, in the order of the document.
    pub needs: Vec<Need>,
}

/// Something that one resource needs and another provides.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Need {
    /// The resource that needs it.
    pub resource: String,
    /// The kind of thing, for programs: `mount`, `device`, `lock-manager`, ...
    pub kind: &'static str,
    /// Which one: a path or a name. None if a cluster has only one.
    pub value: Option<String>,
    /// The same in words.
    pub text: String,
    /// The resource that provides it.
    pub provider: String,
    /// Whether only the promoted instance provides it.
    pub promoted: bool,
    /// Whether the resource runs only where it is provided.
    pub place: Place,
    /// Whether the resource starts after its provider.
    pub order: Order,
}

/// Whether a resource runs only where what it needs is provided.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Place {
    /// It does, or it does not have to.
    Ensured,
    /// It can run with an instance that is not promoted.
    AnyRole,
    /// No constraint ensures it.
    Missing,
}

/// Whether a resource starts after its provider, and stops before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Order {
    /// It does.
    Ensured,
    /// It waits for the start of the provider, but not for its promotion.
    BeforePromotion,
    /// It starts before its provider.
    Reversed,
    /// The provider can stop while the resource migrates.
    NotInMigration,
    /// No constraint ensures it.
    Missing,
}

impl Need {
    /// Whether the constraints ensure the place and the order.
    pub fn is_met(&self) -> bool {
        self.place == Place::Ensured && self.order == Order::Ensured
    }
}

impl NeedsReport {
    /// The report for a cluster. None if the document does not have all its resources and constraints.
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
        let needs = cluster.needs().into_iter().map(|need| Need {
            resource: hidden(need.taker.id()),
            kind: need.thing.name,
            value: (!need.value.is_empty()).then(|| hidden(&need.value)),
            text: need.title(hidden),
            provider: hidden(need.giver.id()),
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

    /// The needs that the constraints do not ensure.
    pub fn gaps(&self) -> impl Iterator<Item = &Need> {
        self.needs.iter().filter(|need| !need.is_met())
    }
}
