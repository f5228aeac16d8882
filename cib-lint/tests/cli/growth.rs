//! The work grows with the input, and not faster: that of every rule, and that of every command. Instructions are counted, so that
//! no other program on the machine has a say.

use std::path::Path;

use cib_tests::grown::Shape;
use cib_tests::instructions::{self, Instructions};
use cib_tests::not_checked::require;
use cib_tests::tools::Tool;

/// How many there are of what a configuration has much of, and how many times more in the large one.
const FEW: usize = 40;
const TIMES: usize = 4;
/// Between what grows with the size and what grows with its square: a table is made larger in steps.
const MOST: u64 = 8;
/// What takes less has more of other things in it.
const LEAST: u64 = 100_000;

/// What the command does with few and with many.
fn few_and_many(arguments: &[&str], shape: Shape) -> [Instructions; 2] {
    [FEW, FEW * TIMES].map(|size| {
        let program = Path::new(env!("CARGO_BIN_EXE_cib-lint"));
        instructions::count(program, arguments, shape.cib(size)).unwrap()
    })
}

#[test]
fn no_rule_takes_the_square_of_its_input() {
    if !require("how the work of each rule grows", &[Tool::Valgrind]) {
        return;
    }
    let mut wrong = Vec::new();
    for shape in Shape::ALL {
        let [few, many] = few_and_many(&["--no-config", "--format", "json", "-"], shape);
        // What is generic is named by whom it is for, and is part of those that call it.
        let own = many.by_function.iter();
        for (name, count) in own.filter(|(name, _)| name.starts_with("cib_")) {
            // Some functions run only for the large one, such as those that sort long lists.
            let Some(before) = few.by_function.get(name) else {
                continue;
            };
            if *count > LEAST.max(*before) * MOST {
                wrong.push(format!("{shape:?}: {before} and {count} for {name}"));
            }
        }
        if many.total > few.total * MOST {
            wrong.push(format!("{shape:?}: {} and {}", few.total, many.total));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn no_command_takes_the_square_of_its_input() {
    if !require("how the work of each command grows", &[Tool::Valgrind]) {
        return;
    }
    for (arguments, shape) in [
        (
            &["--no-config", "--unsafe-fixes", "--diff", "-"][..],
            Shape::UnknownParameters,
        ),
        (&["fencing", "-"], Shape::OwnDevices),
        (&["needs", "-"], Shape::Ordinary),
    ] {
        let [few, many] = few_and_many(arguments, shape).map(|it| it.total);
        assert!(
            many < few * MOST,
            "{arguments:?} {shape:?}: {few} and {many}"
        );
    }
}
