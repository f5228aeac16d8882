//! The public API of `cib_gen` that must keep compiling.

use super::any;

#[rustfmt::skip]
fn paths() {
    { use cib_gen::{Agent, Call, CalledBy, Checklist, ClusterOption, Content, DELAY, Device, Encryption, Error, Format, Found,
        FoundDomain, Generated, Guest, Hypervisor, Input, Inventory, InventoryProblem, Item, Layout, Level, Monitor, Naming, Note,
        Parameter, Place, Plan, Problem, Proof, Recovered, Sbd, SecondLevel, Section, Spec, Surroundings, Target, checklist,
        container_xml, corosync_conf, emit, generate, main, plan, probe, recover}; }
    { use cib_gen::probe::{Obstacle, Question, Reply, Subject, Verdict, connections, details, verdicts}; }
}

#[rustfmt::skip]
fn types() {
    variants!(cib_gen::Agent: Libvirt, Virsh, Xvm, Virt);
    members!(cib_gen::Agent: ALL name named);
    fields!(cib_gen::Call: program args stdin);
    members!(cib_gen::Call: input line);
    variants!(cib_gen::CalledBy: Name, Uuid);
    fields!(cib_gen::Checklist: hypervisors nodes drill notes);
    fields!(cib_gen::ClusterOption: name value);
    fields!(cib_gen::Content: place text);
    fields!(cib_gen::Device: id exists agent targets parameters monitor bans, ..);
    members!(cib_gen::Device: parameter);
    variants!(cib_gen::Encryption: Required, Optional);
    fields!(cib_gen::Error: problem place);
    variants!(cib_gen::Format: Xml, Configuration, Patch, Crmsh, Pcs, Json);
    members!(cib_gen::Format: ALL name);
    fields!(cib_gen::Found: hypervisor domains);
    fields!(cib_gen::FoundDomain: name uuid is_transient place);
    fields!(cib_gen::Generated: document configuration edits plan);
    fields!(cib_gen::Guest: node domain hypervisor monitor delay, ..);
    fields!(cib_gen::Hypervisor: uri agent layout parameters monitor second_level);
    members!(cib_gen::Hypervisor: check host new);
    variants!(cib_gen::Input: Spec, Domain(_), Base, Corosync);
    members!(cib_gen::Inventory: matching new of_files spec);
    variants!(cib_gen::InventoryProblem: NoDomainFile, State, Nameless, Type(_), OtherDriver { kind: _, driver: _, right: _ },
        FileTwice { domain: _, first: _ }, HypervisorTwice(_), NoDomains(_), Pattern { pattern: _, reason: _, at: _ },
        NothingMatches { pattern: _, known: _ }, NoMapping(_), NoSuchDomain { node: _, domain: _, known: _ }, DomainTwice {
        domain: _, first: _, second: _ }, OnSeveral { domain: _, node: _, uris: _ }, Alike { node: _, domains: _ }, Transient {
        domain: _, node: _ }, AllTransient(_), NoUuid(_), NoNodes { nodes: _, domains: _ }; _);
    fields!(cib_gen::Item: says proof file);
    variants!(cib_gen::Layout: Guest, Hypervisor);
    members!(cib_gen::Layout: ALL name named);
    fields!(cib_gen::Level: id exists node index devices);
    fields!(cib_gen::Monitor: interval timeout);
    fields!(cib_gen::Naming: mapping nodes by encryption);
    variants!(cib_gen::Note: NotEncrypted { uri: _ }, ImplicitTls { uri: _ }, LoginInAuthConf { host: _, service: _ },
        DaemonElsewhere { host: _, uri: _ }, PasswordInClear { uri: _ }, UriParameterLost { agent: _, name: _ }, ParameterUnknown
        { agent: _, name: _ }, DriverNotTold { host: _, uri: _ }, OwnHostOnly { host: _, name: _ }, TargetStays { node: _, device:
        _ }, LatePath { uri: _, right: _ }, DomainsLeftOut { domains: _ }, TransientLeftOut { domains: _ }, HypervisorMayBeNode {
        host: _, node: _ }, FencingWasOff { name: _, value: _, set: _ }, FencingWasConditional { name: _, set: _ }, Uncovered {
        nodes: _ }, FencedAtOnce { node: _ }, AlsoFencedBy { node: _, device: _ }, Recognised { device: _ }, Adopted { device: _
        }, LeftBehind { id: _ }, Pruned { id: _ }, WatchdogsStay { name: _ }, NotSaid(_), SecretNotSaid { device: _, parameter: _
        }, WouldChange { places: _ }, WouldBeRefused { reason: _, help: _ }, DelayElsewhere { device: _ }, DelayLeftOut { node: _
        }, BanOverrules { constraint: _, device: _, node: _ }, DelayRemoved { device: _ }, PromptChanged { device: _ },
        DelayNotCertain { device: _ }, FrozenForDlm { resource: _ }, NoMajorityWithout { hosts: _, members: _ }, LeftToChance {
        device: _ }, RandomDelayLeftOut, NoPriorities, Secret { agent: _, host: _, parameter: _ }, LevelOfOthers { node: _, level:
        _ }, NeverTried { device: _, node: _ }, NoLongerTried { device: _, node: _ }, SbdHasToRun, SbdRunsFirst, WatchdogsOfTwo,
        QuorumDeviceDecides, DelayNotRead { version: _ }, DelayBesidePriority, NoSchema, NewSchema { schema: _ }, Unguarded,
        NothingToChange; _);
    members!(cib_gen::Note: is_warning);
    fields!(cib_gen::Parameter: name value);
    fields!(cib_gen::Place: input span);
    fields!(cib_gen::Plan: version devices levels options notes);
    variants!(cib_gen::Problem: Toml(_), Inventory(_), NoGuests, NoDevices, NotSaid { id: _, reason: _ }, Uri { uri: _, reason: _,
        help: _ }, Name { what: _, name: _, reason: _, help: _ }, GuestTwice(_), DomainTwice { domain: _, uri: _, first: _,
        second: _ }, Time { key: _, value: _, reason: _ }, Policy { value: _, known: _ }, PolicyTooNew { value: _, version: _,
        known: _ }, DelayTwice { first: _, second: _ }, DelayAndRandom, DelayOfShared { version: _, node: _, device: _ },
        SecondLevelAgent { name: _, reason: _, help: _ }, Parameter { name: _, reason: _, help: _ }, ParameterMissing { agent: _,
        names: _ }, Plug(_), SecondLevels { first: _, second: _ }, NoLogin { host: _ }, HypervisorTwice(_), SameDaemon { first: _,
        second: _, agent: _ }, NobodyOutside { host: _ }, Sbd(_), Disk(_), SbdInContainer(_), SbdBesideSecondLevel(_), NoWatchdog,
        NoSuchOption { name: _, version: _ }, FencingTimeout { value: _, needed: _, what: _ }, LevelForMany { level: _, node: _ },
        NoLevelLeft { node: _ }, MonitorOfGuest { node: _, key: _ }, Xml(_), OtherFile { message: _, help: _ }, NotWhole(_),
        Namespace, SectionTwice(_), Masked, Unread { name: _, value: _, release: _, help: _ }, Invalid { schema: _, element: _,
        id: _, others: _ }, Text, Version { name: _, value: _, reason: _ }, NoSuchNode { name: _, known: _ }, NotCorosync,
        Corosync(_), NotInNodelist { name: _, known: _ }, HypervisorIsNode { guest: _, node: _ }, GuestNode(_), Foreign { id: _,
        node: _, reason: _, adoptable: _ }, OtherLayout { id: _, node: _, layout: _ }, StillNamed { device: _, by: _ },
        NobodyMayRun { device: _, node: _, constraint: _ }, ConditionalOptions(_), Overridden(_), NoWords { format: _, what: _ },
        OptionOverridden { name: _, value: _ }; _);
    members!(cib_gen::Problem: help);
    fields!(cib_gen::Proof: command prints);
    fields!(cib_gen::Recovered: spec notes);
    members!(cib_gen::Recovered: to_toml);
    variants!(cib_gen::Sbd: Disks { devices: _, message_wait: _, monitor: _ }, Watchdog { timeout: _ });
    fields!(cib_gen::SecondLevel: agent parameters plug monitor, ..);
    fields!(cib_gen::Section: title items);
    members!(cib_gen::Spec: adopting from_cluster from_toml guests hypervisors pruning to_toml);
    fields!(cib_gen::Surroundings: base corosync pacemaker);
    members!(cib_gen::Surroundings<'_>: nodes of);
    fields!(cib_gen::Target: node domain);
    fields!(cib_gen::probe::Obstacle: says help);
    fields!(cib_gen::probe::Question: subject call);
    variants!(cib_gen::probe::Reply: NotRun { reason: _ }, TimedOut { seconds: _ }, Ended { code: _, stdout: _, stderr: _ });
    variants!(cib_gen::probe::Subject: Hypervisor(_), Domain(_), Device(_), Status(_), SecondLevel(_));
    fields!(cib_gen::probe::Verdict: node domain device state problem second_level unknown);
}

#[rustfmt::skip]
fn generic_functions() {
    let _ = cib_gen::Spec::new(any(), any::<Vec<&str>>(), any());
    let _ = cib_gen::Spec::on(any(), any::<Vec<&str>>(), any());
    let _ = cib_gen::corosync_conf(any::<Vec<&str>>());
}
