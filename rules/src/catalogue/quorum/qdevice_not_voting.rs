//! `qdevice-not-voting`: a running node has no vote from the quorum device

use cib_model::internal::DeviceState;
use cib_model::text::prose_list;

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "qdevice-not-voting",
    area: Area::Quorum,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A running node has no vote from the quorum device",
    why: "The cluster keeps its quorum while all nodes are online, so the missing vote goes \
          unnoticed. When one of two nodes then fails, the other has no quorum: it does not fence, \
          and stops its resources. The rule needs `--live`.",
    remedy: "Start `corosync-qdevice` on each node, and `corosync-qnetd` on the host of the device. \
          `corosync-qdevice-tool -s` shows the connection between them.",
    references: &[references::VOTEQUORUM],
    bad: &[Example::with_files(
        "The daemon does not run on `node2`",
        "",
        &[(
            "corosync-quorumtool.txt",
            "Quorum information
------------------
Expected votes:   3
Highest expected: «3»
Flags:            Quorate Qdevice
    Nodeid      Votes    Qdevice Name
         1          1    A,V,NMW node1 (local)
         2          1         NR node2
         0          1            Qdevice
",
        )],
    )],
    good: &[Example::with_files(
        "Both nodes have the vote",
        "",
        &[(
            "corosync-quorumtool.txt",
            "Quorum information
------------------
Expected votes:   3
Highest expected: 3
Flags:            Quorate Qdevice
    Nodeid      Votes    Qdevice Name
         1          1    A,V,NMW node1 (local)
         2          1    A,V,NMW node2
         0          1            Qdevice
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::LOST_QUORUM;

fn check(cx: &mut Context<'_>) {
    let Some(running) = cx.hosts.running_votes() else {
        return;
    };

    // If the device is only in the file, `corosync-not-reloaded` has the reload and the start of the daemon.
    let mut confs = corosync_confs(cx).into_iter();
    let is_configured = running.has_device()
        || confs.any(|conf| conf.quorum_device().is_some() && running.unloaded(conf).is_empty());
    if !is_configured || running.without_device().next().is_none() {
        return;
    }

    let names = |states: &[DeviceState]| {
        let members = running.members.iter();
        let matching = members.filter(|member| states.contains(&member.device));
        let names: Vec<_> = matching.map(|member| quote_value(&member.name)).collect();
        (!names.is_empty()).then(|| prose_list(names, "and"))
    };
    let mut steps = Vec::new();
    if let Some(nodes) = names(&[DeviceState::NotRunning]) {
        steps.push(format!("start and enable `corosync-qdevice` on {nodes}"));
    }
    if let Some(nodes) = names(&[DeviceState::NotVoting]) {
        steps.push(format!(
            "start `corosync-qnetd` on the quorum device's host; if it is already running, check the connection and heuristics with `corosync-qdevice-tool -s -v` on {nodes}"
        ));
    }

    let message = format!(
        "the quorum device is not voting for {}: corosync expects {} votes but gets only the nodes' own",
        names(&[DeviceState::NotRunning, DeviceState::NotVoting]).unwrap_or_default(),
        running.expected_votes
    );
    cx.report(
        Finding::for_corosync_setting(running.file, "quorum.device", running.span, message)
            .consists_of(running.without_device().map(|member| &member.name))
            .help(steps.join(", and ")),
    );
}
