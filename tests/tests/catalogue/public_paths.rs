//! Every public path, method, constant, field and variant that users may rely on. The test passes if it compiles.
//!
//! Do not edit the lists to follow a rename: keep the old name working instead. Exhaustive types are matched exhaustively,
//! because a new field or variant breaks their users too. Signatures and trait implementations are not checked.

#![allow(deprecated, reason = "old names must keep working")]
#![expect(dead_code, unused_imports, reason = "this code only has to compile")]
#![allow(
    clippy::too_many_lines,
    clippy::let_unit_value,
    clippy::ignored_unit_patterns,
    reason = "the lists name every item in the same way"
)]

/// Names the fields of a struct. A final `, ..` marks one that may have more.
macro_rules! fields {
    ($($path:ident)::+: $($field:ident)+ $(, $rest:tt)?) => {
        let $($path)::+ { $($field: _,)+ $($rest)? } = any();
    };
}

/// Names the variants of an enum. A final `; _` marks one that may have more.
macro_rules! variants {
    ($($path:ident)::+: $($variant:ident $(($($tuple:tt)*))? $({$($named:tt)*})?),+ $(; $rest:tt)?) => {{
        use $($path)::+ as Enum;
        match any() {
            $(Enum::$variant $(($($tuple)*))? $({$($named)*})? => {})+
            $($rest => {})?
        }
    }};
}

/// Names the methods and associated constants of a type.
macro_rules! members {
    ($type:ty: $($member:ident)+) => {
        $(let _ = <$type>::$member;)+
    };
}

mod generator;
mod lint;
mod model;
mod rules;

/// Stands for a value of any type.
fn any<T>() -> T {
    unreachable!("the lists are never run")
}
