//! Helper for the rules about renamed, deprecated and removed cluster options.

use cib_model::analysis::{self, RetiredOption};
use foldhash::HashSet;

use crate::context::Context;

impl<'c> Context<'c> {
    /// Returns the cluster options that the planned upgrade affects.
    ///
    /// Without an upgrade, returns those that the running release ignores or warns about. Options that the schema
    /// rejects or that another value overrides are omitted, because Pacemaker does not warn about them.
    pub(crate) fn retired_options(&self) -> Vec<RetiredOption<'c>> {
        let mut options = analysis::retired_options(self.cluster, self.upgrade);
        if self.upgrade.is_none() && !options.is_empty() {
            let violations = self.judgement.violations.iter();
            let refused: HashSet<_> = violations.map(|it| it.span).collect();
            let settings = self.cluster.option_settings().into_iter();
            let hidden: HashSet<_> = settings
                .filter(|it| it.hidden_by.is_some())
                .map(|it| it.setting.pair.place.tag)
                .collect();
            options.retain(|option| {
                !refused.contains(&option.name.span()) && !hidden.contains(&option.pair.place.tag)
            });
        }
        options
    }
}
