// SPDX-License-Identifier: Apache-2.0

//! Named errors that remember where they arose.

use crate::chain::ListedInContractAttribute;
use crate::interface::Interface;
use crate::{host, Value};
use std::{fmt, panic::Location};

pub(crate) type Place = &'static Location<'static>;

/// A method that returns `Err` is undone.
pub type Result<T> = std::result::Result<T, Error>;

/// An error of this contract, of the node or of a contract that was called.
#[derive(Clone, Debug)]
pub struct Error {
    name: String,
    message: String,
    place: Place,
}

impl Error {
    pub(crate) fn at(place: Place, name: &str, message: String) -> Self {
        Error {
            name: name.into(),
            message,
            place,
        }
    }

    /// The name, such as `InsufficientFunds`.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The explanation, which may be empty.
    pub fn message(&self) -> &str {
        &self.message
    }

    /// Fails the call.
    pub(crate) fn abort(self) -> ! {
        host::fail(&self.name, &self.message, Some(self.place))
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "{}: {}", self.name, self.message)
    }
}

impl std::error::Error for Error {}

/// The errors of a contract. Derive it for an enum.
pub trait Errors: Sized {
    #[doc(hidden)]
    fn name(&self) -> &'static str;
    #[doc(hidden)]
    fn declare(interface: &mut Interface);

    /// Makes an error with a message and the line of this call.
    #[track_caller]
    fn because(self, message: impl Into<String>) -> Error
    where
        Self: ListedInContractAttribute,
    {
        Error::at(Location::caller(), self.name(), message.into())
    }
}

impl<E: Errors + ListedInContractAttribute> From<E> for Error {
    #[track_caller]
    fn from(error: E) -> Self {
        error.because("")
    }
}

/// Returns an error unless the condition holds:
/// `ensure!(have >= need, Failure::TooLow, "{need} is more than {have}")`.
#[macro_export]
macro_rules! ensure {
    ($condition:expr, $error:expr $(,)?) => {
        $crate::ensure!($condition, $error, "")
    };
    ($condition:expr, $error:expr, $($message:tt)+) => {
        let holds: bool = $condition;
        if !holds {
            return Err($crate::Errors::because($error, format!($($message)+)));
        }
    };
}

/// What a method may return: a value, or a `Result` of one.
pub trait Outcome {
    type Value: Value;
    fn into_result(self) -> Result<Self::Value>;
}

impl<T: Value> Outcome for T {
    type Value = T;
    fn into_result(self) -> Result<T> {
        Ok(self)
    }
}

impl<T: Value> Outcome for Result<T> {
    type Value = T;
    fn into_result(self) -> Result<T> {
        self
    }
}
