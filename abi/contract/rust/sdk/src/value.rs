// SPDX-License-Identifier: Apache-2.0

//! Which Rust types can cross to the chain, and where.

use crate::interface::Interface;
use crate::json::{Reader, Writer};
use crate::{Address, Amount, Asset, BigInt, Decimal};

/// A type of arguments, results and fields. Derive it for structs and enums.
pub trait Value: Sized {
    #[doc(hidden)]
    fn type_name(interface: &mut Interface) -> String;
    #[doc(hidden)]
    fn write(&self, out: &mut Writer);
    #[doc(hidden)]
    fn read(input: &mut Reader) -> Self;
    /// The value of a field that a record lacks.
    #[doc(hidden)]
    fn absent() -> Option<Self> {
        None
    }
}

/// A value that can be stored: any but an `Option`.
pub trait Stored: Value {}

/// A part of a key: a bool, an integer, an amount, a string, bytes, an address,
/// an asset or an enum.
pub trait KeyPart: Value {}

macro_rules! basic {
    ($type:ty: $name:literal $(+ $marker:ident)*, $write:expr, $read:expr) => {
        impl Value for $type {
            fn type_name(_: &mut Interface) -> String {
                $name.into()
            }
            fn write(&self, out: &mut Writer) {
                let write: fn(&Self, &mut Writer) = $write;
                write(self, out);
            }
            fn read(input: &mut Reader) -> Self {
                let read: fn(&mut Reader) -> Self = $read;
                read(input)
            }
        }
        $(impl $marker for $type {})*
    };
}

fn integer<T: TryFrom<i128>>(input: &mut Reader) -> T {
    let (negative, magnitude) = input.number();
    let value = i128::try_from(magnitude).ok();
    let value = value.and_then(|value| T::try_from(if negative { -value } else { value }).ok());
    value.unwrap_or_else(|| input.mismatch("an integer in the range of its type"))
}

fn amount(input: &mut Reader) -> Amount {
    match input.number() {
        (false, magnitude) => magnitude,
        _ => input.mismatch("an amount, which cannot be negative"),
    }
}

fn address(input: &mut Reader) -> Address {
    let text = input.word("an address").try_into();
    Address(text.unwrap_or_else(|_| input.mismatch("an address")))
}

basic!((): "", |_, _| {}, Reader::skip);
basic!(bool: "bool" + Stored + KeyPart,
    |&value, out| out.raw(if value { "true," } else { "false," }), Reader::boolean);
basic!(i32: "int32" + Stored + KeyPart, |&value, out| i64::from(value).write(out), integer);
basic!(i64: "int" + Stored + KeyPart,
    |&value, out| out.number(value < 0, value.unsigned_abs().into()), integer);
basic!(Amount: "amount" + Stored + KeyPart, |&value, out| out.number(false, value), amount);
basic!(String: "string" + Stored + KeyPart, |value, out| out.string(value), Reader::string);
basic!(Vec<u8>: "bytes" + Stored + KeyPart, |value, out| out.hex(value), Reader::hex);
basic!(Address: "address" + Stored + KeyPart, |value, out| out.quoted(&value.0), address);
basic!(Asset: "asset" + Stored + KeyPart,
    |value, out| out.string(&value.0), |input| Asset(input.string()));
basic!(BigInt: "bigint" + Stored,
    |value, out| out.string(&value.0), |input| BigInt(input.string()));
basic!(Decimal: "decimal" + Stored,
    |value, out| out.string(&value.0), |input| Decimal(input.string()));

pub(crate) fn write_optional<T: Value>(value: Option<&T>, out: &mut Writer) {
    match value {
        Some(value) => value.write(out),
        None => out.raw("null,"),
    }
}

impl<T: Stored> Value for Option<T> {
    fn type_name(interface: &mut Interface) -> String {
        T::type_name(interface) + "?"
    }
    fn write(&self, out: &mut Writer) {
        write_optional(self.as_ref(), out);
    }
    fn read(input: &mut Reader) -> Self {
        (!input.null()).then(|| T::read(input))
    }
    fn absent() -> Option<Self> {
        Some(None)
    }
}

impl<T: Value> Value for Vec<T> {
    fn type_name(interface: &mut Interface) -> String {
        T::type_name(interface) + "[]"
    }
    fn write(&self, out: &mut Writer) {
        out.raw("[");
        self.iter().for_each(|item| item.write(out));
        out.close(b']');
    }
    fn read(input: &mut Reader) -> Self {
        input.open(b'[', "a list");
        std::iter::from_fn(|| (!input.close(b']')).then(|| T::read(input))).collect()
    }
}

impl<T: Value> Stored for Vec<T> {}

/// The key of a map: a [`KeyPart`], or a tuple of up to four.
pub trait Key: Sized {
    #[doc(hidden)]
    fn type_names(interface: &mut Interface) -> Vec<String>;
    #[doc(hidden)]
    fn write_parts(&self, out: &mut Writer);
    #[doc(hidden)]
    fn read_parts(input: &mut Reader) -> Self;
}

impl<A: KeyPart> Key for A {
    fn type_names(interface: &mut Interface) -> Vec<String> {
        vec![A::type_name(interface)]
    }
    fn write_parts(&self, out: &mut Writer) {
        self.write(out);
    }
    fn read_parts(input: &mut Reader) -> Self {
        A::read(input)
    }
}

macro_rules! key {
    ($($part:ident $index:tt)+) => {
        impl<$($part: KeyPart),+> Key for ($($part),+) {
            fn type_names(interface: &mut Interface) -> Vec<String> {
                vec![$($part::type_name(interface)),+]
            }
            fn write_parts(&self, out: &mut Writer) {
                $(self.$index.write(out);)+
            }
            fn read_parts(input: &mut Reader) -> Self {
                ($($part::read(input)),+)
            }
        }
    };
}

key!(A 0 B 1);
key!(A 0 B 1 C 2);
key!(A 0 B 1 C 2 D 3);

/// The first parts of the key `K`.
pub trait Prefix<K>: Key {}

impl<A: KeyPart, B> Prefix<(A, B)> for A {}
impl<A: KeyPart, B, C> Prefix<(A, B, C)> for A {}
impl<A: KeyPart, B, C, D> Prefix<(A, B, C, D)> for A {}
impl<A: KeyPart, B: KeyPart, C> Prefix<(A, B, C)> for (A, B) {}
impl<A: KeyPart, B: KeyPart, C, D> Prefix<(A, B, C, D)> for (A, B) {}
impl<A: KeyPart, B: KeyPart, C: KeyPart, D> Prefix<(A, B, C, D)> for (A, B, C) {}

/// The arguments of a call: a tuple of up to twelve values, such as `()` or `(5,)`.
pub trait Arguments {
    #[doc(hidden)]
    fn write_all(&self, out: &mut Writer);
}

macro_rules! arguments {
    () => {
        impl Arguments for () {
            fn write_all(&self, _: &mut Writer) {}
        }
    };
    ($first:ident $($rest:ident)*) => {
        impl<$first: Value, $($rest: Value),*> Arguments for ($first, $($rest),*) {
            #[allow(non_snake_case)]
            fn write_all(&self, out: &mut Writer) {
                let ($first, $($rest),*) = self;
                $first.write(out);
                $($rest.write(out);)*
            }
        }
        arguments!($($rest)*);
    };
}

arguments!(A B C D E F G H I J K L);
