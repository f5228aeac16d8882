//! Puts the commands of a script into the order in which they run.

use super::{Command, MAX_BRANCHES};
use crate::text::Span;
use crate::text::hash::HashMap;

/// The limit for functions that call functions.
const MAX_DEPTH: usize = 8;

/// Moves the commands of each function to its first call. Functions that are not called come last, each as a branch.
pub(in crate::input) fn in_call_order(commands: Vec<Command>) -> Vec<Command> {
    let (mut main, mut names, mut order) = (Vec::new(), Vec::new(), CallOrder::default());
    for mut command in commands {
        match command.function.take() {
            Some(name) => {
                let body = order.functions.entry(name.clone()).or_default();
                names.extend(body.is_empty().then_some(name));
                body.push(command);
            }
            None => main.push(command),
        }
    }
    order.append(main, &[], 0);
    for name in names {
        let body = order.functions.remove(&name).unwrap_or_default();
        let branch = Vec::from_iter(body.first().map(start));
        order.append(body, &branch, 0);
    }
    order.all
}

#[derive(Default)]
struct CallOrder {
    all: Vec<Command>,
    /// The functions that have not been called yet.
    functions: HashMap<String, Vec<Command>>,
    /// The offset of the latest `exit`. What follows it is a branch.
    exit: Option<u32>,
}

impl CallOrder {
    fn append(&mut self, body: Vec<Command>, outer: &[u32], depth: usize) {
        let mut returned = None;
        for mut command in body {
            // A script that gives up after an error has not built its cluster.
            let is_success = command.words.get(1).is_none_or(|it| it.text() == "0");
            let ends = is_success || command.branches.is_empty() && outer.is_empty();
            command.branches.extend(outer.iter().chain(&returned));
            command.branches.truncate(MAX_BRANCHES);
            let branches = command.branches.clone();
            command.branches.extend(self.exit);
            match command.name() {
                "exit" if ends => self.exit = Some(start(&command)),
                "return" if is_success => returned = Some(start(&command)),
                _ => {}
            }
            let called = (depth < MAX_DEPTH).then(|| self.functions.remove(command.name()));
            self.all.push(command);
            self.append(called.flatten().unwrap_or_default(), &branches, depth + 1);
        }
    }
}

fn start(command: &Command) -> u32 {
    command.span.map_or(0, Span::start)
}
