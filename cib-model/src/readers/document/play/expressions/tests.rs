use proptest::prelude::*;
use proptest::sample::select;

use super::*;

const FILTERS: &str = "abs attr batch bool capitalize chain count d default dict2items dictsort e escape first float format groupby \
    indent int items join last length lines list lower mandatory map max min pprint quote reject rejectattr replace reverse round safe \
    select selectattr slice sort split string sum ternary title trim unique upper zip";
const ARGUMENTS: [&str; 16] = [
    "",
    "",
    "",
    "",
    "(attribute='name')",
    "(attribute='uid')",
    "('name')",
    "('name', 'eq', 'a')",
    "('uid', 'gt', 1)",
    "('lt', names)",
    "('in', names)",
    "('upper')",
    "(2)",
    "(names)",
    "(by='value')",
    "('a', 'b')",
];
const OPERATORS: [&str; 8] = ["", "", "==", "<", "in", "not in", "+", "~"];
const VARIABLES: [&str; 5] = ["users", "names", "homes", "users[0]", "[names, names]"];

/// Returns variables that have these two values among their items.
fn variables([one, other]: [Value; 2]) -> Variables {
    let user =
        |name: &Value, uid: i64| Value::from_pairs([("name", name.clone()), ("uid", uid.into())]);
    let mut variables = Variables::default();
    for (name, value) in [
        (
            "users",
            Value::from_iter([user(&one, 2), user(&other, 1), user(&"m".into(), 3)]),
        ),
        (
            "names",
            Value::from_iter([one.clone(), "m".into(), other.clone()]),
        ),
        (
            "homes",
            Value::from_pairs([("b", one), ("a", other), ("c", "m".into())]),
        ),
    ] {
        variables.set(Level::Play, name, Binding::Evaluated(value));
    }
    variables
}

/// Returns the result as text, with `?` for each unknown item.
fn evaluate(code: &str, values: [Value; 2]) -> Option<String> {
    let value = Expressions::new(|_| false).evaluate(code, &variables(values))?;
    let marker = format!("{:?}", unknown());
    Some(format!("{value:?}").replace(&marker, "?"))
}

#[test]
fn result_that_needs_no_unknown_item_is_known() {
    for (code, expected) in [
        ("users | length", "3"),
        ("names | length", "3"),
        ("users | list | map(attribute='name')", "[?, ?, 'm']"),
        (
            "users | sort(attribute='uid') | map(attribute='uid') | join",
            "'123'",
        ),
        (
            "users | selectattr('uid', 'eq', 3) | map(attribute='name') | first",
            "'m'",
        ),
        ("users | selectattr('name', 'defined') | length", "3"),
        ("homes | dict2items | map(attribute='key') | join", "'bac'"),
        ("homes | dictsort | map('first') | join", "'abc'"),
    ] {
        let result = evaluate(code, [unknown(), unknown()]).map(|text| text.replace('"', "'"));
        assert_eq!(result.as_deref(), Some(expected), "{code}");
    }
}

#[test]
fn key_of_unknown_value_is_known() {
    let holds = |code| Expressions::new(|_| false).holds(code, &variables([unknown(), unknown()]));
    let codes = [
        "'a' in homes",
        "'a' not in homes",
        "'z' in homes",
        "'a' in names",
        "0 in names",
    ];
    assert_eq!(
        codes.map(holds),
        [Some(true), Some(false), Some(false), None, None]
    );
}

#[test]
fn result_that_reads_unknown_item_is_unknown() {
    for code in [
        "users | sort(attribute='name')",
        "users | selectattr('name', 'eq', 'a') | list",
        "names | unique",
        "names | first == 'a'",
        "names | join | upper",
        "'a' in names",
        "names < names | reverse | list",
    ] {
        assert_eq!(evaluate(code, [unknown(), unknown()]), None, "{code}");
    }
}

fn expression() -> impl Strategy<Value = String> {
    let filter = (
        select(Vec::from_iter(FILTERS.split_whitespace())),
        select(&ARGUMENTS[..]),
    );
    let filters = prop::collection::vec(
        filter.prop_map(|(name, arguments)| format!(" | {name}{arguments}")),
        0..4,
    );
    let parts = (
        select(&VARIABLES[..]),
        filters,
        select(&OPERATORS[..]),
        select(&VARIABLES[..]),
    );
    parts.prop_map(|(variable, filters, operator, other)| match operator {
        "" => format!("{variable}{}", filters.concat()),
        _ => format!("{variable}{} {operator} {other}", filters.concat()),
    })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 20_000, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn known_result_does_not_depend_on_unknown_items(code in expression()) {
        if let Some(result) = evaluate(&code, [unknown(), unknown()]).filter(|result| !result.contains('?')) {
            for values in [["a", "z"], ["z", "a"], ["m", "m"]] {
                prop_assert_eq!(evaluate(&code, values.map(Value::from)), Some(result.clone()), "{}", code);
            }
        }
    }
}
