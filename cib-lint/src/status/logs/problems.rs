//! Adds log lines to the problems of a status report.

use cib_model::Cluster;
use cib_model::value::DateTime;

use super::LogScanner;
use crate::status::snapshot::Snapshot;
use crate::status::{State, StatusReport};

impl StatusReport {
    /// Quotes logs for failed operations and unclean nodes. Calls `read_logs` only if there are any.
    pub(crate) fn quote_logs(
        &mut self,
        cluster: &Cluster<'_>,
        now: DateTime,
        read_logs: impl FnOnce(&mut LogScanner),
    ) {
        if self
            .problems
            .iter()
            .all(|problem| problem.failures.is_empty() && problem.state != State::Unclean)
        {
            return;
        }

        let saved = Snapshot::new(cluster, now).saved_at();
        let mut scanner = LogScanner::new(cluster, saved);
        for failure in self.problems.iter().flat_map(|problem| &problem.failures) {
            if let Some(period) = failure.period {
                scanner.add_failure(&failure.resource, period);
            }
        }

        read_logs(&mut scanner);
        let (logs, notes) = scanner.finish();
        self.not_checked.extend(notes);

        for problem in &mut self.problems {
            for failure in problem.failures.iter().take(2) {
                problem.log.extend(
                    failure.period.iter().flat_map(|period| {
                        logs.of_failure(&failure.resource, &failure.node, *period)
                    }),
                );
            }

            let node = problem
                .node
                .as_ref()
                .or(problem.failures.first().map(|failure| &failure.node));
            if let Some(node) = node.filter(|node| self.next.fenced.contains(node))
                && let Some(request) = logs
                    .during((saved - 60, i64::MAX))
                    .find(|entry| entry.targets(node))
            {
                problem.log.extend(logs.of_loss(node, request.time));
                problem
                    .log
                    .extend(logs.of_fencing(node, (request.time, request.time + 900)));
            }
            super::sort(&mut problem.log);
        }
    }
}
