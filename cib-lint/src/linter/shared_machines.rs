//! Reports the machines that several clusters of one run fence, as after copying a cluster. `disks` does the same for mounts.

mod disks;

use std::net::IpAddr;
use std::slice;

use cib_model::SourceFile;
use cib_model::cluster::host_name;
use cib_model::internal::Machine;
use cib_model::text::quote_value;
use cib_rules::finding::Finding;
use cib_rules::internal::{DISK_OF_ANOTHER_CLUSTER, MACHINE_OF_ANOTHER_CLUSTER};
use cib_rules::{Rule, Subject};
use foldhash::{HashMap, HashSet};

use super::Linter;
use super::review::machines::FencedMachine;
use super::review::{ClusterResult, Review};
use crate::report::ids::ClusterId;
use crate::text::sanitize::plain;

/// Sources that were linted together, with their result.
pub(crate) struct Linted<'l> {
    pub(crate) review: &'l mut Review,
    pub(crate) sources: &'l [SourceFile],
    pub(crate) linter: &'l Linter,
}

type Findings = Vec<(&'static Rule, Finding)>;

/// A cluster of the run.
struct Member<'l> {
    /// The index of its review.
    job: usize,
    review: &'l Review,
    id: ClusterId,
    result: &'l ClusterResult,
}

/// Returns whether a rule needs several clusters in one run.
pub(crate) fn compares_clusters(rule: &Rule) -> bool {
    rule == MACHINE_OF_ANOTHER_CLUSTER || rule == DISK_OF_ANOTHER_CLUSTER
}

/// Adds a finding to both clusters for each machine or disk that they share, and applies the settings of each.
pub(crate) fn report<'l>(jobs: impl IntoIterator<Item = Linted<'l>>) {
    let mut jobs = Vec::from_iter(jobs);
    for (job, file, findings) in find(&jobs) {
        let Linted {
            review,
            sources,
            linter,
        } = &mut jobs[job];
        let judged = linter.review_of(findings, slice::from_ref(&sources[file]));

        let own = &mut review.report.files[file];
        for file in judged.report.files {
            own.all_findings.extend(file.all_findings);
        }
        own.sort();
    }
}

/// Returns the findings of each cluster that has any, with the indexes of its job and its main file.
fn find(jobs: &[Linted<'_>]) -> Vec<(usize, usize, Findings)> {
    let mut members = Vec::new();
    for (job, Linted { review, .. }) in jobs.iter().enumerate() {
        for (id, result) in review.clusters_with_ids() {
            members.push(Member {
                job,
                review,
                id,
                result,
            });
        }
    }
    if members.len() < 2 {
        return Vec::new();
    }

    let mut users: HashMap<_, Vec<_>> = HashMap::default();
    for (index, member) in members.iter().enumerate() {
        for fenced in &member.result.machines.fenced {
            users
                .entry(key(&fenced.machine))
                .or_default()
                .push((index, fenced));
        }
    }

    let mounts = disks::Mounts::new(&members);
    let mut all = Vec::new();
    for (own, member) in members.iter().enumerate() {
        // Two clusters often share many machines, so each pair is compared once.
        let mut is_same = HashMap::from_iter([(own, true)]);
        let mut is_other_cluster = |index: usize| {
            !*is_same
                .entry(index)
                .or_insert_with(|| member.is_same_cluster_as(&members[index]))
        };

        let mut findings = Vec::new();
        let mut reported_nodes = HashSet::default();
        for fenced in &member.result.machines.fenced {
            let other = users[&key(&fenced.machine)].iter().find(|(index, theirs)| {
                theirs.machine.may_be(&fenced.machine) && is_other_cluster(*index)
            });
            if let Some(&(index, theirs)) = other
                && reported_nodes.insert(&fenced.node)
            {
                let finding = finding((member, fenced), (&members[index], theirs));
                findings.push((MACHINE_OF_ANOTHER_CLUSTER, finding));
            }
        }
        let disks = mounts.findings(member, &mut is_other_cluster);
        findings.extend(
            disks
                .into_iter()
                .map(|finding| (DISK_OF_ANOTHER_CLUSTER, finding)),
        );
        if !findings.is_empty() {
            all.push((member.job, member.result.main_file, findings));
        }
    }
    all
}

/// Returns what all spellings of a machine have in common: its name, and its address without a DNS domain.
fn key(machine: &Machine) -> (&str, String) {
    let address = machine.address().unwrap_or_default();
    match address.parse::<IpAddr>() {
        Ok(_) => (&machine.name, address.to_owned()),
        Err(_) => (&machine.name, host_name(address).into_owned()),
    }
}

impl Member<'_> {
    /// Returns whether both are exports of one cluster.
    fn is_same_cluster_as(&self, other: &Self) -> bool {
        let (own, theirs) = (self.result, other.result);
        !own.identity.has_other_name(&theirs.identity)
            && own.machines.has_common_node(&theirs.machines)
    }

    /// Returns a phrase such as "`web1` of `fleet/web/cib.xml`".
    fn describe(&self, name: &str) -> String {
        let title = self.review.cluster_title(self.id);
        format!("{} of `{}`", quote_value(name), plain(&title))
    }
}

fn finding(own: (&Member<'_>, &FencedMachine), other: (&Member<'_>, &FencedMachine)) -> Finding {
    let [node, other_node] = [own, other].map(|(member, fenced)| member.describe(&fenced.node));
    let (_, fenced) = own;
    let machine = fenced.machine.to_string();
    let message = format!(
        "{node} and {other_node} are both fenced through {machine}: one cluster can power off a node of the other"
    );
    Finding::new(Subject::new("node", &fenced.node), fenced.span, message)
        .involves([machine])
        .help("check which node really runs on that machine, and correct the fence device of the other node")
}
