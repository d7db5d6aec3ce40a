// SPDX-License-Identifier: Apache-2.0

//! The types of the chain that Rust does not have.

use crate::error::{Error, Result};
use std::{fmt, panic::Location};

/// A number of smallest units. Overflow fails the call.
pub type Amount = u128;

/// An account or a contract.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Address(pub(crate) [u8; 43]);

impl Address {
    /// Takes a lower-case address of this chain. The node checks its checksum
    /// when it is used.
    #[track_caller]
    pub fn parse(text: &str) -> Result<Self> {
        // Addresses are compared as text, so only the canonical form may pass.
        let prefix = &crate::context().this.0[.."vt1".len()];
        let plain = |c: u8| c.is_ascii_lowercase() || c.is_ascii_digit();
        match <[u8; 43]>::try_from(text.as_bytes()) {
            Ok(bytes) if bytes.starts_with(prefix) && text.bytes().all(plain) => Ok(Self(bytes)),
            _ => {
                let message = "expected a lower-case address of this chain";
                Err(Error::at(Location::caller(), "TypeError", message.into()))
            }
        }
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str(std::str::from_utf8(&self.0).map_err(|_| fmt::Error)?)
    }
}

impl fmt::Debug for Address {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// The name of a native asset, or the id of an issued one in hexadecimal.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Asset(pub String);

/// The digits of an integer, of which there may be 200.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct BigInt(pub String);

impl BigInt {
    /// Returns `None` if it does not fit.
    pub fn to_i128(&self) -> Option<i128> {
        self.0.parse().ok()
    }
}

impl From<i128> for BigInt {
    fn from(value: i128) -> Self {
        BigInt(value.to_string())
    }
}

/// The text of a decimal number, such as `-12.50`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Decimal(pub String);

impl Decimal {
    /// Makes `units` / 10<sup>`scale`</sup>.
    pub fn new(units: i128, scale: u8) -> Self {
        let scale = usize::from(scale);
        let sign = if units < 0 { "-" } else { "" };
        let mut text = format!("{sign}{:01$}", units.unsigned_abs(), scale + 1);
        if scale > 0 {
            text.insert(text.len() - scale, '.');
        }
        Decimal(text)
    }

    /// Returns the units and the scale, or `None` if they do not fit.
    pub fn parts(&self) -> Option<(i128, u8)> {
        let (whole, fraction) = self.0.split_once('.').unwrap_or((&self.0, ""));
        let units = [whole, fraction].concat().parse().ok()?;
        Some((units, fraction.len().try_into().ok()?))
    }
}
