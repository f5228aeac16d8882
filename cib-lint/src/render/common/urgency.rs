//! The order in which findings of the same severity should be fixed.

use cib_rules::Category;

/// Returns the rank of a category. Schema errors come first, because Pacemaker may reject the whole document; then
/// risks to data.
pub(crate) fn urgency(category: Category) -> usize {
    let order = [Category::Schema, Category::Safety, Category::Availability];
    order
        .iter()
        .position(|it| *it == category)
        .unwrap_or(order.len())
}
