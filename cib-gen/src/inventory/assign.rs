//! Matches libvirt domains to cluster nodes.

use cib_model::libvirt::{is_uuid, same_uuid};

use super::found::{CalledBy, FoundDomain, Inventory, Naming};
use crate::diagnostic::error::{Error, InventoryProblem, Problem};
use crate::diagnostic::note::Note;
use crate::spec::{Guest, Monitor, check_node, split_guest};

/// A domain that was matched to a cluster node.
pub(super) struct Node<'i> {
    pub(super) domain: &'i FoundDomain,
    name: String,
    /// The name or UUID by which the user's mapping refers to the domain.
    identifier: Option<String>,
}

impl Node<'_> {
    pub(super) fn guest(
        &self,
        hypervisor: usize,
        monitor: Monitor,
        naming: &Naming<'_>,
    ) -> Result<Guest, Error> {
        let uuid = || {
            let unknown = || InventoryProblem::NoUuid(self.domain.name.clone());
            let uuid = self.domain.uuid.clone();
            uuid.ok_or_else(|| unknown().at(self.domain.place))
        };
        let identifier = self.identifier.as_deref();
        let domain = match (identifier, naming.by) {
            (Some(identifier), _) if is_uuid(identifier) => identifier.to_owned(),
            (_, CalledBy::Uuid) => uuid()?,
            (_, CalledBy::Name) => self.domain.name.clone(),
        };
        Ok(Guest {
            node: self.name.clone(),
            hypervisor,
            monitor,
            delay: None,
            migrates: false,
            // Without a node list, the cluster may spell the node differently, so keep libvirt's spelling of the
            // domain.
            domain_is_default: naming.nodes.is_some()
                && identifier.is_none()
                && domain == self.name,
            domain,
            span: None,
        })
    }
}

/// Matches domains to nodes, and returns the matches grouped by hypervisor.
pub(super) fn assign_domains_to_nodes<'i>(
    inventory: &'i Inventory,
    naming: &Naming<'_>,
    notes: &mut Vec<Note>,
) -> Result<Vec<Vec<Node<'i>>>, Error> {
    let mut matcher = DomainMatcher::new(inventory);
    for word in naming.mapping {
        matcher.apply_mapping(word)?;
    }

    match naming.nodes {
        Some(known) => matcher.match_by_name(known)?,
        None => matcher.match_all()?,
    }
    matcher.skip_transient(notes)?;
    if let Some(nodes) = naming.nodes {
        matcher.check_any_matched(nodes)?;
        matcher.note_unmatched(notes);
    }
    Ok(matcher.nodes())
}

struct DomainMatcher<'i> {
    inventory: &'i Inventory,
    candidates: Vec<Candidate<'i>>,
}

/// A domain, and the node assigned to it so far.
struct Candidate<'i> {
    hypervisor: usize,
    domain: &'i FoundDomain,
    node: Option<String>,
    /// The name or UUID by which the user's mapping refers to the domain.
    identifier: Option<String>,
}

impl<'i> DomainMatcher<'i> {
    fn new(inventory: &'i Inventory) -> Self {
        let found = inventory.found.iter().enumerate();
        let candidates = found.flat_map(|(hypervisor, found)| {
            found.domains.iter().map(move |domain| Candidate {
                hypervisor,
                domain,
                node: None,
                identifier: None,
            })
        });
        Self {
            inventory,
            candidates: candidates.collect(),
        }
    }

    /// Applies one explicit `node:domain` mapping.
    fn apply_mapping(&mut self, word: &str) -> Result<(), Error> {
        let (node, Some(identifier)) = split_guest(word) else {
            return Err(InventoryProblem::NoMapping(word.to_owned()).at(None));
        };
        if self.is_assigned(node) {
            return Err(Problem::GuestTwice(node.to_owned()).in_spec(None));
        }

        let matches = self.candidate_indexes_where(|domain| domain.has_name_or_uuid(identifier));
        let [at] = matches[..] else {
            let problem = if matches.is_empty() {
                InventoryProblem::NoSuchDomain {
                    node: node.to_owned(),
                    domain: identifier.to_owned(),
                    known: self.inventory.names(),
                }
            } else {
                self.ambiguity_error(node, &matches)
            };
            return Err(problem.at(None));
        };

        let candidate = &mut self.candidates[at];
        if let Some(first) = &candidate.node {
            let problem = InventoryProblem::DomainTwice {
                domain: candidate.domain.name.clone(),
                first: first.clone(),
                second: node.to_owned(),
            };
            return Err(problem.at(None));
        }
        if candidate.domain.is_transient {
            let problem = InventoryProblem::Transient {
                domain: candidate.domain.name.clone(),
                node: node.to_owned(),
            };
            return Err(problem.at(None));
        }

        candidate.node = Some(node.to_owned());
        candidate.identifier = Some(identifier.to_owned());
        Ok(())
    }

    /// Assigns each unmapped node to the domain with the same name, preferring an exact match over a case-insensitive
    /// one.
    fn match_by_name(&mut self, nodes: &[String]) -> Result<(), Error> {
        for node in nodes {
            if self.is_assigned(node) {
                continue;
            }

            let exact = self.candidate_indexes_where(|domain| domain.name == *node);
            let matches = if exact.is_empty() {
                self.candidate_indexes_where(|domain| domain.name.eq_ignore_ascii_case(node))
            } else {
                exact
            };
            let free: Vec<_> = matches
                .into_iter()
                .filter(|&at| self.candidates[at].node.is_none())
                .collect();
            match free[..] {
                [] => {}
                [at] => self.candidates[at].node = Some(node.clone()),
                _ => return Err(self.ambiguity_error(node, &free).at(None)),
            }
        }
        Ok(())
    }

    /// Treats every unmapped domain as a node with the same name.
    fn match_all(&mut self) -> Result<(), Error> {
        for at in 0..self.candidates.len() {
            let Candidate { domain, node, .. } = &self.candidates[at];
            if node.is_some() {
                continue;
            }

            let twins = self.candidate_indexes_where(|other| other.is_same(domain));
            if twins.len() > 1 {
                return Err(self.ambiguity_error(&domain.name, &twins).at(domain.place));
            }
            if let Err(Problem::Name { name, reason, .. }) = check_node(&domain.name) {
                let problem = Problem::Name {
                    what: "domain",
                    name,
                    reason,
                    help: "assign the domain to a node with `NODE:UUID`; to skip domains that are not nodes, use `--match` or a base that lists the nodes",
                };
                return Err(Error {
                    problem,
                    place: domain.place,
                });
            }

            let name = domain.name.clone();
            self.candidates[at].node = Some(name);
        }
        Ok(())
    }

    /// Skips transient domains, which could not be started again after fencing.
    fn skip_transient(&mut self, notes: &mut Vec<Note>) -> Result<(), Error> {
        let mut domains = Vec::new();
        for candidate in &mut self.candidates {
            if candidate.domain.is_transient && candidate.node.take().is_some() {
                domains.push(candidate.domain.name.clone());
            }
        }
        if domains.is_empty() {
            return Ok(());
        }
        if self.candidates.iter().all(|it| it.node.is_none()) {
            return Err(InventoryProblem::AllTransient(domains).at(None));
        }
        notes.push(Note::TransientLeftOut { domains });
        Ok(())
    }

    fn check_any_matched(&self, nodes: &[String]) -> Result<(), Error> {
        if self.candidates.iter().any(|it| it.node.is_some()) {
            return Ok(());
        }
        let problem = InventoryProblem::NoNodes {
            nodes: nodes.to_vec(),
            domains: self.inventory.names(),
        };
        Err(problem.at(None))
    }

    fn note_unmatched(&self, notes: &mut Vec<Note>) {
        let others = self
            .candidates
            .iter()
            .filter(|it| it.node.is_none() && !it.domain.is_transient);
        let domains: Vec<_> = others.map(|it| it.domain.name.clone()).collect();
        if !domains.is_empty() {
            notes.push(Note::DomainsLeftOut { domains });
        }
    }

    fn nodes(self) -> Vec<Vec<Node<'i>>> {
        let mut nodes: Vec<Vec<_>> = self.inventory.found.iter().map(|_| Vec::new()).collect();
        for candidate in self.candidates {
            if let Some(name) = candidate.node {
                nodes[candidate.hypervisor].push(Node {
                    domain: candidate.domain,
                    name,
                    identifier: candidate.identifier,
                });
            }
        }
        nodes
    }

    fn is_assigned(&self, node: &str) -> bool {
        let mut taken = self.candidates.iter().filter_map(|it| it.node.as_deref());
        taken.any(|taken| taken.eq_ignore_ascii_case(node))
    }

    fn candidate_indexes_where(&self, is_meant: impl Fn(&FoundDomain) -> bool) -> Vec<usize> {
        let candidates = self.candidates.iter().enumerate();
        let matches = candidates.filter(|(_, it)| is_meant(it.domain));
        matches.map(|(at, _)| at).collect()
    }

    /// Returns the error for a node that matches several domains, on different hypervisors or with similar names.
    fn ambiguity_error(&self, node: &str, matches: &[usize]) -> InventoryProblem {
        let matches = || matches.iter().map(|&at| &self.candidates[at]);
        let mut hypervisors: Vec<_> = matches().map(|it| it.hypervisor).collect();
        hypervisors.dedup();
        let node = node.to_owned();
        if let [_, _, ..] = hypervisors[..] {
            let uri = |at: usize| self.inventory.found[at].hypervisor.uri.clone();
            InventoryProblem::OnSeveral {
                domain: matches()
                    .map(|it| it.domain.name.clone())
                    .next()
                    .unwrap_or_default(),
                node,
                uris: hypervisors.into_iter().map(uri).collect(),
            }
        } else {
            let domains = matches().map(|it| it.domain.name.clone()).collect();
            InventoryProblem::Alike { node, domains }
        }
    }
}

impl FoundDomain {
    /// Whether `called` is the domain's name or UUID.
    fn has_name_or_uuid(&self, identifier: &str) -> bool {
        let is = |uuid: &String| is_uuid(identifier) && same_uuid(uuid, identifier);
        self.name == identifier || self.uuid.as_ref().is_some_and(is)
    }
}
