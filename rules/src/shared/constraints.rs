//! Builds the changes that add or correct an order or a colocation.

use cib_model::change::{Change, ChangeTarget};
use cib_model::cib::{Attr, Colocation, Order};
use cib_model::cluster::ClusterResource;
use cib_model::{Cluster, Span, Version, facts};

use crate::context::Context;

/// The release and the schema that introduced the role `Promoted`.
const PROMOTED_SINCE: (Version, Version) = (Version::new(2, 1, 0), Version::new(3, 7, 0));

/// Returns the name of the promoted role that the release and the schema of a cluster accept.
pub(crate) fn promoted_role(cluster: &Cluster<'_>) -> &'static str {
    let schema = cluster.cib.validate_with.as_ref();
    let schema = schema.and_then(|name| facts::schema(name.as_str()));
    if cluster.version < PROMOTED_SINCE.0 || schema.is_some_and(|it| it.version < PROMOTED_SINCE.1)
    {
        "Master"
    } else {
        "Promoted"
    }
}

/// A resource that needs another one. Constraints name the outermost resources around both.
#[derive(Clone, Copy)]
pub(crate) struct Dependency<'d, 'c> {
    pub(crate) cluster: &'d Cluster<'c>,
    pub(crate) dependent: &'d ClusterResource<'c>,
    pub(crate) provider: &'d ClusterResource<'c>,
    /// Whether it needs the promoted instance.
    pub(crate) is_promoted: bool,
}

impl Dependency<'_, '_> {
    /// Returns the mandatory colocation of the dependent with the provider.
    pub(crate) fn colocation(self) -> Change {
        let [dependent, provider] = self.ids();
        let id = format!("{dependent}-with-{provider}");
        let mut attributes = vec![("rsc", dependent), ("with-rsc", provider)];
        if self.is_promoted {
            attributes.push(("with-rsc-role", promoted_role(self.cluster).to_owned()));
        }
        attributes.push(("score", "INFINITY".to_owned()));
        self.constraint("rsc_colocation", &id, attributes)
    }

    /// Returns the mandatory order that starts the dependent after the provider. A clone that waits for another is also
    /// interleaved, or each instance would restart whenever one of the provider does.
    pub(crate) fn order(self) -> Vec<Change> {
        let [dependent, provider] = self.ids();
        let id = format!("{dependent}-after-{provider}");
        let action = if self.is_promoted { "promote" } else { "start" };
        let attributes = vec![
            ("first", provider),
            ("first-action", action.to_owned()),
            ("then", dependent),
            ("then-action", "start".to_owned()),
        ];
        let mut changes = vec![self.constraint("rsc_order", &id, attributes)];
        let [then, first] = [self.dependent, self.provider].map(|it| self.cluster.outermost(it));
        if then.is_clone()
            && first.is_clone()
            && self.cluster.meta_of(&then, "interleave").is_none()
        {
            let meta = ChangeTarget::MetaAttributes(then.id().to_owned());
            changes.push(Change::set(meta, "interleave", "true"));
        }
        changes
    }

    fn ids(self) -> [String; 2] {
        [self.dependent, self.provider].map(|it| self.cluster.outermost(it).id().to_owned())
    }

    fn constraint(
        self,
        tag: &'static str,
        id: &str,
        attributes: Vec<(&'static str, String)>,
    ) -> Change {
        let id = self.cluster.free_id(id);
        Change::AddConstraint {
            tag,
            id,
            attributes,
        }
    }
}

/// Returns the change that makes a colocation of two resources ask for the promoted instance of a clone.
pub(crate) fn require_promoted(
    cluster: &Cluster<'_>,
    colocation: &Colocation<'_>,
    clone: &str,
) -> Option<Change> {
    (colocation.with_rsc.as_ref()?.as_str() == clone).then_some(())?;
    let role = ("with-rsc-role", promoted_role(cluster));
    set_attributes("rsc_colocation", colocation.id.as_ref(), &[role])
}

/// Returns the change that sets attributes of an order of two resources. Those with resource sets have their actions elsewhere.
pub(crate) fn change_order(
    order: &Order<'_>,
    attributes: &[(&'static str, &str)],
) -> Option<Change> {
    order.first.as_ref()?;
    // An order cannot have both `score` and `kind`.
    if order.score.is_some() && attributes.iter().any(|(name, _)| *name == "kind") {
        return None;
    }
    set_attributes("rsc_order", order.id.as_ref(), attributes)
}

fn set_attributes<T>(
    tag: &'static str,
    id: Option<&Attr<'_, T>>,
    attributes: &[(&'static str, &str)],
) -> Option<Change> {
    let attributes = attributes
        .iter()
        .map(|(name, it)| (*name, (*it).to_owned()));
    Some(Change::Attributes {
        tag,
        id: id?.as_str().to_owned(),
        attributes: attributes.collect(),
    })
}

/// Returns the order constraint that contains a span.
pub(crate) fn order_at<'c>(cx: &Context<'c>, span: Span) -> Option<&'c Order<'c>> {
    let orders = cx.orders();
    let at = orders.partition_point(|(order, _)| order.place.whole.end() < span.end());
    let (order, _) = orders.get(at)?;
    (order.place.whole.start() <= span.start()).then_some(order)
}
