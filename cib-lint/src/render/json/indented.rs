//! JSON with a line for each value, byte for byte as `serde_json::to_writer_pretty` writes it, in a third less time. A report can
//! have millions of lines, and nearly none of its names and texts needs an escape. `serde_json` writes the others, and all numbers.

use std::fmt::Display;
use std::io::{self, BufWriter, Write};

use serde::ser::{self, Impossible, SerializeMap, SerializeSeq, SerializeStruct};
use serde::{Serialize, Serializer};

/// What stands between two values. No report is nested deeper than this has room for.
const BREAK: &[u8] = b",\n                                ";
/// How many spaces a level has.
const STEP: usize = 2;

/// Writes a value and the end of its last line.
pub(super) fn write(value: &impl Serialize, out: &mut dyn Write) -> io::Result<()> {
    let mut lines = Lines {
        out: BufWriter::new(out),
        spaces: 0,
        has_value: false,
    };
    value.serialize(&mut lines).map_err(|it| it.0)?;
    lines.out.write_all(b"\n")?;
    lines.out.into_inner()?;
    Ok(())
}

#[derive(Debug, thiserror::Error)]
#[error(transparent)]
struct Failure(#[from] io::Error);

impl ser::Error for Failure {
    fn custom<T: Display>(message: T) -> Self {
        Self(io::Error::other(message.to_string()))
    }
}

type Done = Result<(), Failure>;

struct Lines<'o> {
    out: BufWriter<&'o mut dyn Write>,
    spaces: usize,
    /// Whether the innermost array or object has a value.
    has_value: bool,
}

impl Lines<'_> {
    fn open(&mut self, bracket: u8) -> Result<&mut Self, Failure> {
        self.spaces += STEP;
        self.has_value = false;
        self.out.write_all(&[bracket])?;
        Ok(self)
    }

    fn close(&mut self, bracket: u8) -> Done {
        self.spaces -= STEP;
        if self.has_value {
            self.has_value = false;
            self.next_line()?;
        }
        self.has_value = true;
        Ok(self.out.write_all(&[bracket])?)
    }

    /// Begins a line, behind a comma where a value is before it.
    fn next_line(&mut self) -> io::Result<()> {
        let is_first = !std::mem::replace(&mut self.has_value, true);
        let end = BREAK.len().min(",\n".len() + self.spaces);
        self.out.write_all(&BREAK[usize::from(is_first)..end])
    }

    /// The name is that of a field in Rust, and needs no escapes.
    fn begin_field(&mut self, name: &str) -> io::Result<()> {
        self.next_line()?;
        self.out.write_all(b"\"")?;
        self.out.write_all(name.as_bytes())?;
        self.out.write_all(b"\": ")
    }

    fn by_serde_json(&mut self, value: &(impl Serialize + ?Sized)) -> Done {
        serde_json::to_writer(&mut self.out, value).map_err(|it| Failure(it.into()))
    }
}

/// Whether JSON has an escape for some byte of a text. Looks at eight bytes at a time.
fn needs_escapes(text: &str) -> bool {
    const EACH: u64 = u64::MAX / 0xff;
    // The subtraction sets the highest bit of a byte that is below the limit.
    let below = |word: u64, limit: u8| word.wrapping_sub(EACH * u64::from(limit)) & !word;
    let equal = |word: u64, byte: u8| below(word ^ (EACH * u64::from(byte)), 1);
    let (words, rest) = text.as_bytes().as_chunks();
    let words = words.iter().map(|word| u64::from_ne_bytes(*word));
    let marks = words.fold(0, |marks, word| {
        marks | below(word, b' ') | equal(word, b'"') | equal(word, b'\\')
    });
    marks & (EACH << 7) != 0
        || rest
            .iter()
            .any(|byte| matches!(byte, ..b' ' | b'"' | b'\\'))
}

/// Methods for values that fit in a line.
macro_rules! by_serde_json {
    ($($method:ident($value:ty)),*) => {$(
        fn $method(self, value: $value) -> Done {
            self.by_serde_json(&value)
        }
    )*};
}

/// Methods for kinds of values that no report has. They return an error.
macro_rules! refused {
    ($($method:ident$(<$any:ident>)?($($argument:ty),*) -> $done:ty;)*) => {$(
        fn $method$(<$any: Serialize + ?Sized>)?(self, $(_: $argument),*) -> Result<$done, Failure> {
            Err(ser::Error::custom(stringify!($method)))
        }
    )*};
}

type Never = Impossible<(), Failure>;

impl Serializer for &mut Lines<'_> {
    type Ok = ();
    type Error = Failure;
    type SerializeSeq = Self;
    type SerializeMap = Self;
    type SerializeStruct = Self;
    type SerializeTuple = Never;
    type SerializeTupleStruct = Never;
    type SerializeTupleVariant = Never;
    type SerializeStructVariant = Never;

    by_serde_json! {
        serialize_i8(i8), serialize_i16(i16), serialize_i32(i32), serialize_i64(i64),
        serialize_u8(u8), serialize_u16(u16), serialize_u32(u32), serialize_u64(u64),
        serialize_f32(f32), serialize_f64(f64), serialize_bool(bool), serialize_char(char)
    }

    refused! {
        serialize_bytes(&[u8]) -> ();
        serialize_unit_struct(&'static str) -> ();
        serialize_unit_variant(&'static str, u32, &'static str) -> ();
        serialize_newtype_struct<T>(&'static str, &T) -> ();
        serialize_newtype_variant<T>(&'static str, u32, &'static str, &T) -> ();
        serialize_tuple(usize) -> Never;
        serialize_tuple_struct(&'static str, usize) -> Never;
        serialize_tuple_variant(&'static str, u32, &'static str, usize) -> Never;
        serialize_struct_variant(&'static str, u32, &'static str, usize) -> Never;
    }

    fn serialize_str(self, text: &str) -> Done {
        if needs_escapes(text) {
            return self.by_serde_json(text);
        }
        self.out.write_all(b"\"")?;
        self.out.write_all(text.as_bytes())?;
        Ok(self.out.write_all(b"\"")?)
    }

    fn serialize_unit(self) -> Done {
        self.by_serde_json(&())
    }

    fn serialize_none(self) -> Done {
        self.serialize_unit()
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Done {
        value.serialize(self)
    }

    fn serialize_seq(self, _: Option<usize>) -> Result<Self, Failure> {
        self.open(b'[')
    }

    fn serialize_map(self, _: Option<usize>) -> Result<Self, Failure> {
        self.open(b'{')
    }

    fn serialize_struct(self, _: &'static str, _: usize) -> Result<Self, Failure> {
        self.open(b'{')
    }
}

impl SerializeSeq for &mut Lines<'_> {
    type Ok = ();
    type Error = Failure;

    fn serialize_element<T: Serialize + ?Sized>(&mut self, value: &T) -> Done {
        self.next_line()?;
        value.serialize(&mut **self)
    }

    fn end(self) -> Done {
        self.close(b']')
    }
}

impl SerializeMap for &mut Lines<'_> {
    type Ok = ();
    type Error = Failure;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> Done {
        self.serialize_element(key)
    }

    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Done {
        self.out.write_all(b": ")?;
        value.serialize(&mut **self)
    }

    fn end(self) -> Done {
        self.close(b'}')
    }
}

impl SerializeStruct for &mut Lines<'_> {
    type Ok = ();
    type Error = Failure;

    fn serialize_field<T: Serialize + ?Sized>(&mut self, name: &'static str, value: &T) -> Done {
        self.begin_field(name)?;
        value.serialize(&mut **self)
    }

    fn end(self) -> Done {
        self.close(b'}')
    }
}

#[cfg(test)]
mod tests {
    use std::io::ErrorKind;

    use serde_json::{Value, json};

    fn assert_as_serde_json(value: &Value) {
        let mut out = Vec::new();
        super::write(value, &mut out).unwrap();
        assert_eq!(String::from_utf8(out).unwrap(), format!("{value:#}\n"));
    }

    #[test]
    fn the_layout_is_that_of_serde_json() {
        let values = [
            json!(null),
            json!([]),
            json!({"a": [], "b": {}, "c": [[], [1, {"d": "\"\n"}], {}], "e": [{"f": [{"g": 1}]}]}),
            json!({"\"": true, "h": -1}),
        ];
        values.iter().for_each(assert_as_serde_json);
    }

    #[test]
    fn each_character_is_escaped_as_by_serde_json_wherever_it_stands() {
        for character in ('\0'..='ÿ').chain(['\u{2028}', '😀']) {
            for before in 0..35 {
                let (before, behind) = ("a".repeat(before), "z".repeat(34 - before));
                assert_as_serde_json(&json!(format!("{before}{character}{behind}")));
            }
        }
    }

    #[test]
    fn the_error_of_the_writer_is_kept() {
        let value = json!(vec!["more than the buffer takes"; 5_000]);
        let error = super::write(&value, &mut [0; 8].as_mut_slice()).unwrap_err();
        assert_eq!(error.kind(), ErrorKind::WriteZero);
    }
}
