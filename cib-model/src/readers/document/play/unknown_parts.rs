//! Notices when an expression reads an unknown item of a list or mapping.
//!
//! An [unknown](super::expressions::unknown) value fails a lookup, but minijinja's comparisons and filters give a wrong result for
//! it, or panic. So during an evaluation, containers hand out `none` instead, and record that. The result is then unknown.

use std::cell::Cell;
use std::sync::Arc;

use minijinja::value::{DynObject, Enumerator, Object, ObjectRepr, Rest, ValueKind, ValueOrKwargs};
use minijinja::{Environment, Error, ErrorKind, State, Value, filters};

thread_local! {
    /// Whether the current evaluation has read an unknown item. `None` outside an evaluation.
    static HAS_READ: Cell<Option<bool>> = const { Cell::new(None) };
}

/// A list or mapping that records the reads of its unknown items.
#[derive(Debug)]
struct Watched(DynObject);

impl Object for Watched {
    fn repr(self: &Arc<Self>) -> ObjectRepr {
        self.0.repr()
    }

    fn get_value(self: &Arc<Self>, key: &Value) -> Option<Value> {
        let item = self.0.get_value(key)?;
        if item.kind() == ValueKind::Invalid && HAS_READ.get().is_some() {
            HAS_READ.set(Some(true));
            return Some(Value::from(()));
        }
        Some(watched(item))
    }

    fn enumerate(self: &Arc<Self>) -> Enumerator {
        match self.0.repr() {
            ObjectRepr::Map => {
                Enumerator::Values(self.0.try_iter().into_iter().flatten().collect())
            }
            _ => Enumerator::Seq(self.0.enumerator_len().unwrap_or(0)),
        }
    }
}

fn watched(value: Value) -> Value {
    let is_container = matches!(value.kind(), ValueKind::Map | ValueKind::Seq);
    match value.as_object() {
        Some(object) if is_container && object.downcast_ref::<Watched>().is_none() => {
            Value::from_object(Watched(object.clone()))
        }
        _ => value,
    }
}

/// Evaluates something with these variables. Fails if that reads an unknown item.
pub(super) fn evaluate<T>(
    variables: &Value,
    run: impl FnOnce(Value) -> Result<T, Error>,
) -> Result<T, Error> {
    let pairs = variables
        .as_object()
        .and_then(DynObject::try_iter_pairs)
        .into_iter()
        .flatten();
    let variables = Value::from_pairs(pairs.map(|(name, value)| (name, watched(value))));
    HAS_READ.set(Some(false));
    let result = run(variables).and_then(|result| check().map(|()| result));
    HAS_READ.set(None);
    result
}

fn check() -> Result<(), Error> {
    match HAS_READ.get() {
        Some(true) => Err(ErrorKind::UndefinedError.into()),
        _ => Ok(()),
    }
}

/// Makes a template fail at the line that prints an unknown result, and lets the filters that only move items keep the unknown ones.
pub(super) fn prepare(environment: &mut Environment<'_>) {
    environment.set_formatter(|output, state, value| {
        minijinja::escape_formatter(output, state, value)?;
        check()
    });

    let mut add = |name: &'static str, filter: Value, only_moves: fn(&[Value]) -> bool| {
        environment.add_filter(
            name,
            move |state: &mut State<'_, '_>, arguments: Rest<ValueOrKwargs>| {
                let arguments = arguments.into_values();
                if !only_moves(&arguments) {
                    return filter.call(state, &arguments);
                }
                let has_read = HAS_READ.take();
                let result = filter.call(state, &arguments).map(watched);
                HAS_READ.set(has_read);
                result
            },
        );
    };
    let tests_existence = |arguments: &[Value]| {
        matches!(
            arguments.get(2).and_then(Value::as_str),
            Some("defined" | "undefined")
        )
    };
    add(
        "dict2items",
        Value::from_function(|map: Value| dictionary_items(&map)),
        |_| true,
    );
    add(
        "dictsort",
        Value::from_function(filters::dictsort),
        |arguments| arguments.len() == 1,
    );
    // `map(attribute='name')`, but not `map('upper')`.
    add("map", Value::from_function(filters::map), |arguments| {
        arguments.get(1).is_some_and(Value::is_kwargs)
    });
    add(
        "rejectattr",
        Value::from_function(filters::rejectattr),
        tests_existence,
    );
    add(
        "selectattr",
        Value::from_function(filters::selectattr),
        tests_existence,
    );
}

pub(super) fn dictionary_items(map: &Value) -> Result<Value, Error> {
    Ok(map
        .try_iter()?
        .map(|key| {
            Value::from_pairs([
                ("value", map.get_item(&key).unwrap_or_else(Value::from)),
                ("key", key),
            ])
        })
        .collect())
}
