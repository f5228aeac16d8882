//! Sends the queries of one check to its agent, and reads the replies.

use cib_model::SourceFile;
use cib_model::cluster::host_list_entries;
use cib_model::facts::{Agent, Through};
use cib_model::text::quote_value;

use super::check::{Check, HostCheck, Interface};
use super::command::{Command, Query, Reply};
use super::diagnose::diagnose;
use super::machine::{Machine, Power};
use super::obstacle::{Obstacle, ObstacleKind};

/// A function that returns the reply to a command, or `None` if the caller does not ask this question.
pub type Ask<'a> = &'a mut dyn FnMut(Query, &Command) -> Option<Reply>;

/// A check in progress.
pub(super) struct Examination<'a> {
    pub(super) check: &'a Check,
    pub(super) interface: Interface,
    ask: Ask<'a>,
}

impl<'a> Examination<'a> {
    pub(super) fn new(check: &'a Check, ask: Ask<'a>) -> Self {
        let interface = check
            .interface
            .clone()
            .unwrap_or_else(|| check.interface_of(None));
        Self {
            check,
            interface,
            ask,
        }
    }

    /// Runs the command for a query, unless the caller does not ask this question.
    pub(super) fn ask(&mut self, query: Query) -> Result<Option<Reply>, Obstacle> {
        self.ask_as(self.check, query)
    }

    /// Like [`Self::ask`], with the settings of a variant of the check.
    pub(super) fn ask_as(
        &mut self,
        check: &Check,
        query: Query,
    ) -> Result<Option<Reply>, Obstacle> {
        let command = Command::new(check, &self.interface, query)?;
        Ok((self.ask)(query, &command))
    }

    /// Runs the command for a query without which nothing is known.
    pub(super) fn require(&mut self, query: Query) -> Result<Reply, Obstacle> {
        let reply = self.ask(query)?;
        Ok(reply.unwrap_or_else(|| Reply::Skipped("it was not asked".to_owned())))
    }

    /// Returns the output of a query that must succeed.
    pub(super) fn output(&mut self, query: Query) -> Result<String, Obstacle> {
        let reply = self.require(query)?;
        match reply.stdout_if_successful() {
            Some(stdout) => Ok(stdout.to_owned()),
            None => Err(diagnose(self.check, query, &reply)),
        }
    }

    /// Asks an unknown agent for its metadata. It gets no parameters, so it cannot fence even if it ignores the action.
    pub(super) fn read_metadata(&mut self) -> Result<(), Obstacle> {
        let reply = match self.ask(Query::Metadata)? {
            None => return Ok(()),
            Some(reply @ Reply::Ended { .. }) => reply,
            Some(reply) => return Err(diagnose(self.check, Query::Metadata, &reply)),
        };
        let name = format!("stonith:{}", self.check.agent);
        let printed = SourceFile::new(&name, reply.stdout_if_successful().unwrap_or_default());
        let Ok(metadata) = Agent::from_metadata(&name, &printed) else {
            let agent = quote_value(&self.check.agent);
            return Err(Obstacle::not_checked(format!(
                "{agent} prints no metadata, so its actions are unknown"
            )));
        };
        self.interface = self.check.interface_of(Some(&metadata));
        Ok(())
    }

    /// Fails if the fencer would ask the agent for its targets, and would not find the node among them.
    pub(super) fn require_listed(&mut self) -> Result<(), Obstacle> {
        match self.check.listing {
            HostCheck::NoList => Ok(()),
            HostCheck::Default if !self.interface.has_list => Ok(()),
            HostCheck::Default => match self.ask(Query::List)? {
                Some(Reply::Ended {
                    code: Some(0),
                    stdout,
                    ..
                }) => self.find_in_list(&stdout),
                _ => Ok(()),
            },
            HostCheck::DynamicList => {
                let list = self.output(Query::List)?;
                self.find_in_list(&list)
            }
        }
    }

    fn find_in_list(&self, list: &str) -> Result<(), Obstacle> {
        let check = self.check;
        let entries = host_list_entries(list);
        if entries
            .iter()
            .any(|it| it.host.eq_ignore_ascii_case(&check.alias))
        {
            return Ok(());
        }
        let agent = quote_value(&check.agent);
        let name = check.quote(&check.alias);
        let message = format!("{agent} does not list {name} among its targets");
        let help = match check.through() {
            Some(Through::Disk) => "start SBD on that node, which allocates its slot on the disk",
            _ => "map the node to the name of its machine in `pcmk_host_map`",
        };
        Err(Obstacle::new(ObstacleKind::NotListed, message).with_help(help))
    }

    /// Examines a cluster-glue agent, whose status is that of the connection and not of a machine.
    pub(super) fn cluster_glue(&mut self) -> Result<Machine, Obstacle> {
        // The list of a disk shows the node's slot. The status of `external/sbd` can change `stonith-timeout`.
        if self.check.through() == Some(Through::Disk) {
            let list = self.output(Query::List)?;
            self.find_in_list(&list)?;
            return Ok(Machine::new(Power::Unreported, "reachable"));
        }

        self.output(Query::Connection)?;
        if self.check.listing != HostCheck::NoList {
            let list = self.output(Query::List)?;
            self.find_in_list(&list)?;
        }

        let agent = quote_value(&self.check.agent);
        Err(Obstacle::not_checked(format!(
            "{agent} can connect, but cannot report the state of a machine"
        )))
    }
}

/// Reads the reply to `status`: the exit status is 0 for on, and 2 for off.
pub(super) fn power(reply: &Reply) -> Option<Power> {
    let Reply::Ended { code, stderr, .. } = reply else {
        return None;
    };
    match code {
        Some(0) => Some(Power::On),
        // 2 is also the exit status for invalid arguments.
        Some(2) if stderr.trim().is_empty() || reply.contains("Status: OFF") => Some(Power::Off),
        _ => None,
    }
}
