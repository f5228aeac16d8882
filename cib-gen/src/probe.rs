//! Checks whether a node can fence each guest.
//!
//! Nothing here runs a program: [`connections`] and [`details`] list the programs to run, [`verdicts`] evaluates their
//! output. All of them are harmless: none stops, starts or changes anything.
//!
//! ```
//! use cib_gen::internal::{Reply, connections, details, verdicts};
//! use cib_gen::{Encryption, Spec, ClusterContext, plan};
//!
//! let spec = Spec::new("lxc+ssh://root@h/", ["a", "b:vm-b"], Encryption::Required)?;
//! let plan = plan(&spec, &ClusterContext::default())?;
//! let first = connections(&spec);
//! assert_eq!(first[0].call.line(), "virsh -q -c lxc+ssh://root@h/ list --all --name");
//!
//! let silent = Reply::TimedOut { seconds: 20 };
//! let replies: Vec<_> = first.iter().map(|question| (question.subject, silent.clone())).collect();
//! assert_eq!(details(&spec, &plan, &replies), []);
//! let verdicts = verdicts(&spec, &plan, &replies);
//! let problem = verdicts[1].problem.as_ref().unwrap();
//! assert_eq!(problem.says, "`lxc+ssh://root@h/` does not answer within 20 seconds");
//! # Ok::<(), cib_gen::Error>(())
//! ```

pub(crate) mod command;
#[cfg(feature = "cli")]
pub(crate) mod installed;
mod placement;
pub(crate) mod verdict;

pub(crate) use cib_lint::probe::packages_with_agent;
pub use placement::compare_with_cluster;
pub use verdict::{Verdict, verdicts};

use crate::agent::Agent;
use crate::plan::{Device, Plan};
use crate::probe::command::Call;
use crate::spec::{Guest, SecondLevel, Spec};

/// A check to run: a command, and the object that it checks.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Question {
    /// The object that is checked.
    pub subject: Subject,
    /// The command to run.
    pub call: Call,
}

/// The object of a check. The numbers are indexes into [`Spec::hypervisors`], [`Plan::devices`] and [`Spec::guests`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Subject {
    /// Whether libvirt answers on this hypervisor, and which domains it has.
    Hypervisor(usize),
    /// libvirt's information about this guest's domain.
    Domain(usize),
    /// Whether this device's agent can connect, and which domains it sees.
    Device(usize),
    /// The power status of this guest's domain, according to the fence agent.
    Status(usize),
    /// Whether this second-level device can reach the machine that it fences.
    SecondLevel(usize),
}

/// The outcome of running a check's command.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Reply {
    /// The program could not be run.
    NotRun {
        /// The error message.
        reason: String,
    },
    /// The program did not finish in time.
    TimedOut {
        /// The time limit, in seconds.
        seconds: u64,
    },
    /// The program terminated.
    Ended {
        /// The exit status, or `None` if a signal killed the program.
        code: Option<i32>,
        /// The program's standard output.
        stdout: String,
        /// The program's standard error.
        stderr: String,
    },
}

/// A reason why this node cannot fence a guest.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Obstacle {
    /// A description of the problem.
    pub says: String,
    /// The suggested fix, if known.
    pub help: Option<String>,
}

impl Obstacle {
    fn new(says: impl Into<String>, help: impl Into<String>) -> Self {
        Self {
            says: says.into(),
            help: Some(help.into()),
        }
    }
}

impl Reply {
    /// Converts the reply for the evaluation that both commands share.
    fn to_shared(&self) -> cib_lint::probe::Reply {
        use cib_lint::probe::Reply as Shared;
        match self.clone() {
            Self::NotRun { reason } => Shared::NotRun(reason),
            Self::TimedOut { seconds } => Shared::TimedOut(seconds),
            Self::Ended {
                code,
                stdout,
                stderr,
            } => Shared::Ended {
                code,
                stdout,
                stderr,
            },
        }
    }
}

/// Looks up the reply for a subject.
pub(crate) fn find_reply(replies: &[(Subject, Reply)], subject: Subject) -> Option<&Reply> {
    let found = replies.iter().find(|(about, _)| *about == subject);
    found.map(|(_, reply)| reply)
}

/// Returns the first round of checks: one for each hypervisor that the nodes reach with libvirt.
pub fn connections(spec: &Spec) -> Vec<Question> {
    let hypervisors = spec.hypervisors().iter().enumerate();
    let own = hypervisors.filter(|(_, hypervisor)| hypervisor.agent.talks_to_libvirt());
    let used = own.filter(|(at, _)| spec.guests().iter().any(|guest| guest.hypervisor == *at));
    let question = |(at, hypervisor): (usize, &crate::spec::Hypervisor)| Question {
        subject: Subject::Hypervisor(at),
        call: command::virsh_list_names_call(&hypervisor.uri),
    };
    used.map(question).collect()
}

/// Returns the second round of checks: the guests and devices of reachable hypervisors, and of those that need no
/// libvirt client.
pub fn details(spec: &Spec, plan: &Plan, replies: &[(Subject, Reply)]) -> Vec<Question> {
    let answers = |guest: &Guest| {
        let reply = find_reply(replies, Subject::Hypervisor(guest.hypervisor));
        matches!(reply, Some(Reply::Ended { code: Some(0), .. }))
    };

    let mut questions = Vec::new();
    for (at, guest) in spec.guests().iter().enumerate() {
        let Some((_, device, target)) = plan.first_level_device(guest) else {
            continue;
        };

        if answers(guest) {
            questions.push(Question {
                subject: Subject::Domain(at),
                call: command::virsh_dominfo_call(&spec.hypervisor_of(guest).uri, &target.domain),
            });
        }
        let status = command::domain_status_call(device, target);
        let status = status.filter(|_| device.guest_agent() == Some(Agent::Virsh));
        questions.extend(status.map(|call| Question {
            subject: Subject::Status(at),
            call,
        }));
    }

    for (at, device) in plan.devices.iter().enumerate() {
        let mut guests = spec.guests().iter();
        let first = guests.find(|guest| device.has_target(&guest.node));
        let call = match device.guest_agent() {
            Some(Agent::Libvirt) => first
                .filter(|guest| answers(guest))
                .map(|_| command::stonith_status_call(device)),
            Some(Agent::Xvm | Agent::Virt) => command::agent_list_action_call(device),
            // For `fence_virsh`, the status check of each domain already tests the connection.
            Some(Agent::Virsh) | None => None,
        };
        questions.extend(call.map(|call| Question {
            subject: Subject::Device(at),
            call,
        }));
        let second = first.and_then(|guest| second_level_settings(spec, guest, device));
        questions.extend(second.map(|second| Question {
            subject: Subject::SecondLevel(at),
            call: command::second_level_status_call(device, second.plug.as_deref()),
        }));
    }
    questions
}

/// Returns the guest's second-level settings, if `device` is the device planned from them.
pub(crate) fn second_level_settings<'s>(
    spec: &'s Spec,
    guest: &Guest,
    device: &Device,
) -> Option<&'s SecondLevel> {
    let second = spec.hypervisor_of(guest).second_level.as_ref();
    second.filter(|second| device.agent == second.agent && device.has_target(&guest.node))
}
