//! What libvirt knows: the domains of hypervisors, and which of them are nodes of the cluster.

mod assign;
mod file;
mod found;

use cib_model::SourceFile;
pub use found::{CalledBy, FoundDomain, HypervisorDomains, Inventory, Naming};

use crate::diagnostic::error::{Error, InventoryProblem};
use crate::spec::{Hypervisor, Spec, same_hypervisor};

impl Inventory {
    /// The domains of one hypervisor, each in a file as `virsh dumpxml` prints it.
    ///
    /// # Errors
    ///
    /// [`InventoryProblem`] says which file is none, does not fit the hypervisor's driver, or is there twice; its
    /// [`Place`](crate::diagnostic::error::Place) is in [`Input::Domain`](crate::diagnostic::error::Input::Domain) with the number of the file.
    pub fn of_files(hypervisor: Hypervisor, files: &[SourceFile]) -> Result<Self, Error> {
        let mut domains: Vec<FoundDomain> = Vec::new();
        for (number, file) in files.iter().enumerate() {
            let domain = file::read(&hypervisor.uri, number, file)?;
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

    /// The domains whose names a pattern matches, as a shell matches names of files: `*`, `?`, `[abc]`, `[!abc]`.
    ///
    /// # Errors
    ///
    /// [`InventoryProblem::Pattern`], and [`InventoryProblem::NothingMatches`] with the names that there are.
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

    /// The specification for the domains that are nodes. What is left out is among its notes.
    ///
    /// A domain is the node that the mapping says. Else it is the node of its name, whatever the case, and none where the
    /// cluster's nodes are known and none is called so.
    ///
    /// # Errors
    ///
    /// [`InventoryProblem`] where the mapping names no domain, where two hypervisors have the domain of a node, or where no
    /// domain is a node; else as for [`Spec::new`].
    pub fn spec(&self, naming: &Naming<'_>) -> Result<Spec, Error> {
        self.check_hypervisors()?;
        let mut spec = Spec::empty();
        let assigned = assign::assign(self, naming, &mut spec.notes)?;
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
        spec.finished(None)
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
