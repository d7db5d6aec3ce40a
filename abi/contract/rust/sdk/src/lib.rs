// SPDX-License-Identifier: Apache-2.0

//! The SDK for VTChain contracts in Rust. Its manual is the README beside this
//! crate.
//!
//! A call runs on one thread and starts from fresh memory. Operations that a
//! correct contract may see fail return a [`Result`]. If the node refuses any
//! other, the call fails with the node's error and the line that asked for it.

mod chain;
mod entry;
mod error;
mod expand;
mod host;
mod interface;
mod json;
mod scan;
mod storage;
mod types;
mod value;

pub use chain::{
    balance, call, caller, cancel, context, emit, gas_asset, keccak256, log, roles, schedule,
    sha256, sm3, token, transfer, verify, Call, Context,
};
pub use entry::{Entry, RefMut};
pub use error::{Error, Errors, Result};
pub use scan::Scan;
pub use storage::{Cell, Index, Map};
pub use types::{Address, Amount, Asset, BigInt, Decimal};
pub use value::{Arguments, Key, KeyPart, Prefix, Stored, Value};
pub use vtchain_macros::{contract, Errors, Events, Storage, Value};

/// What nearly every contract uses.
pub mod prelude {
    pub use crate::{caller, context, contract, emit, ensure};
    pub use crate::{Address, Amount, Asset, Cell, Map, Result};
    pub use crate::{Errors, Events, Storage, Value};
}

/// What the macros expand to. It may change in any release.
#[doc(hidden)]
pub mod internal {
    pub use crate::chain::{Events, ListedInContractAttribute};
    pub use crate::error::Outcome;
    pub use crate::host::{initialize, run};
    pub use crate::interface::{Declaration, Interface, Member};
    pub use crate::json::{Reader, Writer};
    pub use crate::storage::{open_field, Slot, Storage};
}
