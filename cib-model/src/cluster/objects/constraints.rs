//! Builds the objects for constraints. Attributes that have their default value are left out.

use super::values::{normalize_role, normalize_score};
use super::{Builder, Object, ObjectKind, text};
use crate::cib::{Attr, Colocation, Lifetime, Location, Order, ResourceSet, Rule, Ticket};
use crate::cluster::OrderKind;
use crate::value::{Boolean, IdRef, Scalar as _, Score};

impl<'c> Builder<'_, 'c> {
    pub(super) fn add_constraints(&mut self) {
        let cib = self.cluster.cib;
        let mut objects: Vec<_> = cib.locations().map(|it| self.location(it)).collect();
        objects.extend(cib.colocations().map(|it| self.colocation(it)));
        objects.extend(cib.orders().map(|it| self.order(it)));
        objects.extend(cib.tickets().map(|it| self.ticket(it)));
        self.objects.extend(objects);
    }

    fn location(&self, location: &'c Location<'c>) -> Object {
        let mut object = Object::new(
            ObjectKind::Location,
            text(location.id.as_ref()),
            location.place.tag,
        );
        let mut subject = self.define_resource(&mut object, "resource", location.rsc.as_ref());
        subject += &self.define_sets(&mut object, &location.resource_sets);
        if let Some(pattern) = &location.rsc_pattern {
            object.define_attribute("pattern", Some(pattern));
            let matched = self
                .cluster
                .matched_by(pattern.as_str())
                .unwrap_or_default();
            self.refer_to_all(&mut object, matched.iter().map(|it| it.id()));
            subject = format!("/{}/", pattern.as_str());
        }
        let subject = with_role(
            subject,
            &define_role(&mut object, "role", location.role.as_ref()),
        );
        object.define_attribute("node", location.node.as_ref());
        object.define_attribute("resource-discovery", location.resource_discovery.as_ref());
        let score = define_score(&mut object, location.score.as_ref());
        let rules: Vec<_> = location
            .rules
            .iter()
            .map(|rule| self.location_rule(rule))
            .collect();
        let span = location
            .rules
            .first()
            .map_or(object.span, |rule| rule.place.tag);
        object.define("rule", rules.join("; "), span);
        self.define_lifetime(&mut object, location.lifetime.as_ref());
        let node = text(location.node.as_ref());
        object.summary = match score {
            _ if !rules.is_empty() => format!("{subject} gets {}", rules.join("; ")),
            Score::MINUS_INFINITY => format!("{subject} never runs on {node}"),
            score if score < Score::ZERO => format!("{subject} avoids {node} (score {score})"),
            score => format!("{subject} prefers {node} (score {score})"),
        };
        object
    }

    /// Describes a rule of a location constraint, as in `score -INFINITY if not_defined pingd`.
    fn location_rule(&self, rule: &'c Rule<'c>) -> String {
        let rule = self.cluster.resolved_rule(rule);
        let score = match &rule.score_attribute {
            Some(attribute) => format!("the score in {}", attribute.as_str()),
            None => format!("score {}", normalize_score(text(rule.score.as_ref()))),
        };
        let in_role = rule
            .role
            .as_ref()
            .map(|it| normalize_role(it.as_str()))
            .filter(|it| it != "Started")
            .unwrap_or_default();
        format!(
            "{} if {}",
            with_role(score, &in_role),
            self.cluster.describe_rule(rule)
        )
    }

    fn colocation(&self, colocation: &'c Colocation<'c>) -> Object {
        let mut object = Object::new(
            ObjectKind::Colocation,
            text(colocation.id.as_ref()),
            colocation.place.tag,
        );
        let dependent = self.define_resource(&mut object, "resource", colocation.rsc.as_ref());
        let dependent = with_role(
            dependent,
            &define_role(&mut object, "role", colocation.rsc_role.as_ref()),
        );
        let primary = self.define_resource(&mut object, "with", colocation.with_rsc.as_ref());
        let primary = with_role(
            primary,
            &define_role(&mut object, "with-role", colocation.with_rsc_role.as_ref()),
        );
        let sets = self.define_sets(&mut object, &colocation.resource_sets);
        let attribute = colocation.node_attribute.as_ref();
        object.define_attribute(
            "node-attribute",
            attribute.filter(|it| it.as_str() != "#uname"),
        );
        object.define_attribute("influence", colocation.influence.as_ref());
        self.define_lifetime(&mut object, colocation.lifetime.as_ref());
        object.summary = match define_score(&mut object, colocation.score.as_ref()) {
            score if !sets.is_empty() => format!("{sets} (score {score})"),
            Score::INFINITY => format!("{dependent} runs only with {primary}"),
            Score::MINUS_INFINITY => format!("{dependent} never runs with {primary}"),
            score if score < Score::ZERO => format!("{dependent} avoids {primary} (score {score})"),
            score => format!("{dependent} prefers to run with {primary} (score {score})"),
        };
        object
    }

    fn order(&self, order: &'c Order<'c>) -> Object {
        let mut object = Object::new(ObjectKind::Order, text(order.id.as_ref()), order.place.tag);
        let first_action = order.first_action.as_ref().map_or("start", Attr::as_str);
        let then_action = order
            .then_action
            .as_ref()
            .map_or(first_action, Attr::as_str);

        let mut steps = Vec::new();
        for (name, action, resource) in [
            ("first", first_action, &order.first),
            ("then", then_action, &order.then),
        ] {
            if let Some(resource) = resource {
                let step = format!("{action} {}", self.refer(&mut object, resource.as_str()));
                object.define(name, step.clone(), resource.span());
                steps.push(step);
            }
        }

        object.summary =
            steps.join(", then ") + &self.define_sets(&mut object, &order.resource_sets);
        let kind = match order.binding() {
            OrderKind::Mandatory => "Mandatory",
            OrderKind::Optional => "Optional",
            OrderKind::Serialize => "Serialize",
        };
        object.define("kind", kind, object.span);
        if kind != "Mandatory" {
            object.summary = format!("{} ({kind})", object.summary);
        }
        if !order.is_symmetrical() {
            object.define("symmetrical", "false", object.span);
        }
        object.define_attribute("require-all", order.require_all.as_ref());
        self.define_lifetime(&mut object, order.lifetime.as_ref());
        object
    }

    fn ticket(&self, ticket: &'c Ticket<'c>) -> Object {
        let mut object = Object::new(
            ObjectKind::Ticket,
            text(ticket.id.as_ref()),
            ticket.place.tag,
        );
        let mut subject = self.define_resource(&mut object, "resource", ticket.rsc.as_ref());
        subject += &self.define_sets(&mut object, &ticket.resource_sets);
        let subject = with_role(
            subject,
            &define_role(&mut object, "role", ticket.rsc_role.as_ref()),
        );
        object.define_attribute("ticket", ticket.ticket.as_ref());
        object.define_attribute("loss-policy", ticket.loss_policy.as_ref());
        object.summary = format!(
            "{subject} needs the ticket {}",
            text(ticket.ticket.as_ref())
        );
        object
    }

    fn define_resource(
        &self,
        object: &mut Object,
        name: &str,
        resource: Option<&Attr<'_, IdRef>>,
    ) -> String {
        let Some(resource) = resource else {
            return String::new();
        };
        let id = self.refer(object, resource.as_str());
        object.define(name, id.clone(), resource.span());
        id
    }

    /// Defines the resource sets of a constraint, and returns them as in `set a b sequential=false, set c`.
    fn define_sets(&self, object: &mut Object, sets: &'c [ResourceSet<'c>]) -> String {
        let mut described = Vec::new();
        for set in sets.iter().map(|set| self.cluster.resource_set(set)) {
            let mut words = vec!["set".to_owned()];
            words.extend(
                self.refer_to_all(object, set.references.iter().map(|it| text(it.id.as_ref()))),
            );

            for (name, flag) in [
                ("sequential", &set.sequential),
                ("require-all", &set.require_all),
            ] {
                if Boolean::read(text(flag.as_ref())) == Ok(false) {
                    words.push(format!("{name}=false"));
                }
            }

            let options = [
                ("action", text(set.action.as_ref()).to_owned(), "start"),
                ("role", normalize_role(text(set.role.as_ref())), "Started"),
                ("ordering", text(set.ordering.as_ref()).to_owned(), "group"),
                ("kind", text(set.kind.as_ref()).to_owned(), ""),
                (
                    "score",
                    set.score
                        .as_ref()
                        .map_or_default(|it| normalize_score(it.as_str())),
                    "",
                ),
            ];
            let options = options
                .iter()
                .filter(|(_, value, default)| !value.is_empty() && value != default);
            words.extend(options.map(|(name, value, _)| format!("{name}={value}")));
            described.push(words.join(" "));
        }

        let described = described.join(", ");
        object.define(
            "sets",
            described.clone(),
            sets.first().map_or(object.span, |set| set.place.tag),
        );
        described
    }

    fn define_lifetime(&self, object: &mut Object, lifetime: Option<&'c Lifetime<'c>>) {
        if let Some(lifetime) = lifetime {
            object.define(
                "lifetime",
                self.cluster.describe_rules(&lifetime.rules),
                lifetime.place.tag,
            );
        }
    }
}

fn define_score(object: &mut Object, score: Option<&Attr<'_, Score>>) -> Score {
    let Some(score) = score else {
        return Score::ZERO;
    };
    object.define("score", normalize_score(score.as_str()), score.span());
    score.get().unwrap_or(Score::ZERO)
}

/// Defines a role other than `Started`, and returns it.
fn define_role<T>(object: &mut Object, name: &str, role: Option<&Attr<'_, T>>) -> String {
    let normalized = role.map(|it| (normalize_role(it.as_str()), it.span()));
    let Some((role, span)) = normalized.filter(|(role, _)| role != "Started") else {
        return String::new();
    };
    object.define(name, role.clone(), span);
    role
}

fn with_role(subject: String, role: &str) -> String {
    if role.is_empty() {
        subject
    } else {
        format!("{subject} as {role}")
    }
}
