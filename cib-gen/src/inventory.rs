//! Turns the libvirt domains of hypervisors into a specification.

mod assign;
mod file;
mod found;

use cib_model::SourceFile;
use foldhash::HashSet;
pub use found::{CalledBy, FoundDomain, HypervisorDomains, Inventory, Naming};

use crate::diagnostic::error::{Error, InventoryProblem};
use crate::spec::{Guest, Hypervisor, Spec, same_hypervisor};

impl Inventory {
    /// Reads the domains of one hypervisor from files in the format of `virsh dumpxml`.
    ///
    /// # Errors
    ///
    /// [`InventoryProblem`] if a file is not a domain, does not match the hypervisor's driver, or is a duplicate. The
    /// error's [`Place`](crate::diagnostic::error::Place) has
    /// [`Input::Domain`](crate::diagnostic::error::Input::Domain) with the file's index.
    pub fn of_files(hypervisor: Hypervisor, files: &[SourceFile]) -> Result<Self, Error> {
        let mut domains: Vec<FoundDomain> = Vec::new();
        for (number, file) in files.iter().enumerate() {
            let domain = file::parse_domain_file(&hypervisor.uri, number, file)?;
            if let Some(first) = domains.iter().find(|other| other.is_same(&domain)) {
                let problem = InventoryProblem::FileTwice {
                    domain: domain.name,
                    first: first.name.clone(),
                };
                return Err(problem.at(domain.place));
            }
            domains.push(domain);
        }
        Ok(Self::new(vec![HypervisorDomains {
            hypervisor,
            domains,
        }]))
    }

    /// Keeps only the domains whose names match a glob pattern: `*`, `?`, `[abc]`, `[!abc]`.
    ///
    /// # Errors
    ///
    /// [`InventoryProblem::Pattern`] for an invalid pattern, and [`InventoryProblem::NothingMatches`] if no domain
    /// matches.
    pub fn matching(mut self, pattern: &str) -> Result<Self, Error> {
        let compiled = glob::Pattern::new(pattern).map_err(|error| {
            let problem = InventoryProblem::Pattern {
                pattern: pattern.to_owned(),
                reason: error.msg,
                at: error.pos + 1,
            };
            problem.at(None)
        })?;
        let known = self.names();

        for found in &mut self.found {
            found
                .domains
                .retain(|domain| compiled.matches(&domain.name));
        }

        if !known.is_empty() && self.names().is_empty() {
            let pattern = pattern.to_owned();
            return Err(InventoryProblem::NothingMatches { pattern, known }.at(None));
        }
        Ok(self)
    }

    /// Builds a specification from the domains that are cluster nodes. Its notes list the skipped domains.
    ///
    /// Explicit mappings come first. Any other domain is the node with the same name, ignoring case. It is skipped if
    /// the cluster's nodes are known and none has that name.
    ///
    /// # Errors
    ///
    /// [`InventoryProblem`] if a mapped domain does not exist, a node's domain is on two hypervisors, or no domain is a
    /// node. Otherwise fails like [`Spec::new`].
    pub fn spec(&self, naming: &Naming<'_>) -> Result<Spec, Error> {
        self.check_hypervisors()?;
        let mut spec = Spec::empty();
        let assigned = assign::assign_domains_to_nodes(self, naming, &mut spec.notes)?;
        for (found, nodes) in self.found.iter().zip(assigned) {
            if nodes.is_empty() {
                continue;
            }

            let hypervisor = found.hypervisor.clone();
            let monitor = hypervisor.monitor.clone();
            let hypervisor = spec.add_hypervisor(hypervisor, naming.encryption, None)?;

            for node in nodes {
                let place = node.domain.place;
                let guest = node.guest(hypervisor, monitor.clone(), naming)?;
                spec.add(guest).map_err(|error| Error {
                    place: error.place.or(place),
                    ..error
                })?;
            }
        }
        spec.finish(None)
    }

    /// Builds a specification like [`Inventory::spec`], in which every guest may run on every hypervisor.
    ///
    /// # Errors
    ///
    /// As for [`Inventory::spec`], except that several hypervisors may have a domain with the same UUID.
    pub fn migrating_spec(&self, naming: &Naming<'_>) -> Result<Spec, Error> {
        self.check_hypervisors()?;
        let mut distinct = self.clone();
        let mut seen = HashSet::default();
        for found in &mut distinct.found {
            found
                .domains
                .retain(|domain| seen.insert((domain.name.clone(), domain.uuid.clone())));
            // A migration leaves a domain transient by default, and fencing never starts it.
            for domain in &mut found.domains {
                domain.is_transient = false;
            }
        }

        let fixed = distinct.spec(naming)?;
        let mut spec = Spec {
            notes: fixed.notes,
            ..Spec::empty()
        };

        for found in &self.found {
            let hypervisor =
                spec.add_hypervisor(found.hypervisor.clone(), naming.encryption, None)?;
            for guest in &fixed.guests {
                spec.add(Guest {
                    hypervisor,
                    migrates: true,
                    ..guest.clone()
                })?;
            }
        }
        spec.finish(None)
    }

    fn check_hypervisors(&self) -> Result<(), Error> {
        let mut uris = self.found.iter().map(|found| &found.hypervisor.uri);
        while let Some(uri) = uris.next() {
            if uris.clone().any(|other| same_hypervisor(uri, other)) {
                return Err(InventoryProblem::HypervisorTwice(uri.clone()).at(None));
            }
        }
        if self.found.iter().all(|found| found.domains.is_empty()) {
            let uris = self.found.iter().map(|found| found.hypervisor.uri.clone());
            return Err(InventoryProblem::NoDomains(uris.collect()).at(None));
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests;
