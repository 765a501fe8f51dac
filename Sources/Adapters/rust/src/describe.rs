//! Descriptions of states. `check` merges equal ones, so different values must get different JSON.

use serde::ser::{self, Serialize};
use serde_json::{json, Error, Value};

/// A node's state, or the reason why it cannot be described.
pub type Description = Result<Value, Error>;

/// Describes all that a value serializes.
///
/// Unlike `serde_json`, it takes any key in a map, and keeps `None`, `Some(None)` and NaN apart.
pub fn describe<T: Serialize + ?Sized>(value: &T) -> Description {
    value.serialize(Describer)
}

struct Describer;

/// The items of a list, or the keys and values of a map in turn.
struct Parts {
    variant: Option<&'static str>,
    items: Vec<Value>,
}

macro_rules! scalars {
    ($convert:expr; $($method:ident: $type:ty),*) => {$(
        fn $method(self, value: $type) -> Description {
            Ok(json!($convert(value)))
        }
    )*};
}

macro_rules! begin {
    ($parts:ident, $method:ident($($name:tt: $type:ty),*), $variant:expr) => {
        type $parts = Parts;

        fn $method(self, $($name: $type),*) -> Result<Parts, Error> {
            Ok(Parts { variant: $variant, items: Vec::new() })
        }
    };
}

impl ser::Serializer for Describer {
    type Ok = Value;
    type Error = Error;

    scalars! { std::convert::identity;
        serialize_bool: bool, serialize_char: char, serialize_str: &str, serialize_bytes: &[u8],
        serialize_i8: i8, serialize_i16: i16, serialize_i32: i32, serialize_i64: i64,
        serialize_u8: u8, serialize_u16: u16, serialize_u32: u32, serialize_u64: u64
    }
    scalars! { wide_number;
        serialize_f32: f32, serialize_f64: f64, serialize_i128: i128, serialize_u128: u128
    }
    begin! { SerializeSeq, serialize_seq(_: Option<usize>), None }
    begin! { SerializeMap, serialize_map(_: Option<usize>), None }
    begin! { SerializeTuple, serialize_tuple(_: usize), None }
    begin! { SerializeStruct, serialize_struct(_: &str, _: usize), None }
    begin! { SerializeTupleStruct, serialize_tuple_struct(_: &str, _: usize), None }
    begin! { SerializeTupleVariant,
        serialize_tuple_variant(_: &str, _: u32, name: &'static str, _: usize), Some(name)
    }
    begin! { SerializeStructVariant,
        serialize_struct_variant(_: &str, _: u32, name: &'static str, _: usize), Some(name)
    }

    fn serialize_none(self) -> Description {
        Ok(Value::Null)
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Description {
        let inner = describe(value)?;
        let is_ambiguous = inner.is_null() || inner.get("Some").is_some();
        Ok(named(is_ambiguous.then_some("Some"), inner))
    }

    fn serialize_unit(self) -> Description {
        Ok(Value::Null)
    }

    fn serialize_unit_struct(self, name: &str) -> Description {
        Ok(name.into())
    }

    fn serialize_unit_variant(self, _: &str, _: u32, name: &str) -> Description {
        Ok(name.into())
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, _: &str, value: &T) -> Description {
        describe(value)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &str,
        _: u32,
        name: &str,
        value: &T,
    ) -> Description {
        Ok(named(Some(name), describe(value)?))
    }
}

/// Implements a trait whose methods add their arguments to the items.
macro_rules! collect {
    ($trait:ident, $finish:path, $($method:ident($($key:ident)?)),*) => {
        impl ser::$trait for Parts {
            type Ok = Value;
            type Error = Error;

            $(fn $method<T>(&mut self, $($key: &str,)? value: &T) -> Result<(), Error>
            where
                T: Serialize + ?Sized,
            {
                self.items.extend([$($key.into(),)? describe(value)?]);
                Ok(())
            })*

            fn end(self) -> Description {
                Ok(named(self.variant, $finish(self.items)))
            }
        }
    };
}

collect!(SerializeSeq, Value::Array, serialize_element());
collect!(SerializeTuple, Value::Array, serialize_element());
collect!(SerializeTupleStruct, Value::Array, serialize_field());
collect!(SerializeTupleVariant, Value::Array, serialize_field());
collect!(SerializeMap, object, serialize_key(), serialize_value());
collect!(SerializeStruct, object, serialize_field(key));
collect!(SerializeStructVariant, object, serialize_field(key));

/// A number that JSON may be unable to hold.
fn wide_number(number: impl std::fmt::Debug) -> Value {
    json!({ "$number": format!("{number:?}") })
}

fn named(variant: Option<&str>, value: Value) -> Value {
    match variant {
        Some(name) => Value::from_iter([(name, value)]),
        None => value,
    }
}

/// A key is written as JSON, unless it is a word that cannot be mistaken for JSON.
fn object(mut items: Vec<Value>) -> Value {
    let is_word = |key: &str| {
        key.starts_with(char::is_alphabetic) && !["null", "true", "false"].contains(&key)
    };
    let mut pairs = Vec::from_iter(items.chunks_exact_mut(2).map(|pair| match pair[0].take() {
        Value::String(key) if is_word(&key) => (key, pair[1].take()),
        key => (key.to_string(), pair[1].take()),
    }));
    // Another crate may have turned on serde_json's `preserve_order`.
    pairs.sort_by(|a, b| a.0.cmp(&b.0));
    Value::from_iter(pairs)
}
