// SPDX-License-Identifier: Apache-2.0

//! What a contract can ask of the chain. An asset of `None` is the chain's token.

use crate::entry::refuse_borrowed;
use crate::host::{is_reentrant, request, try_request, Operation};
use crate::interface::Interface;
use crate::json::Writer;
use crate::value::write_optional;
use crate::{Address, Amount, Arguments, Asset, Result, Value};

/// The running call.
#[derive(Clone, Debug)]
pub struct Context {
    /// This contract.
    pub this: Address,
    /// Who may upgrade and pause it.
    pub owner: Option<Address>,
    /// The height of the block.
    pub height: i64,
    /// The time of the block, in milliseconds since 1970.
    pub time_ms: i64,
    /// The chain's id.
    pub chain: String,
    /// The asset that came with the call.
    pub asset: Asset,
    /// The amount that came with the call. The contract owns it already.
    pub amount: Amount,
}

fn with(arguments: impl Arguments) -> Writer {
    let mut out = Writer::array();
    arguments.write_all(&mut out);
    out
}

/// Returns the account or the contract that made this call.
pub fn caller() -> Address {
    Value::read(&mut request(Operation::Caller, Writer::array()))
}

/// Returns the facts of the running call.
pub fn context() -> Context {
    let input = &mut request(Operation::Context, Writer::array());
    input.open(b'[', "the context");
    Context {
        this: Value::read(input),
        owner: Value::read(input),
        height: Value::read(input),
        time_ms: Value::read(input),
        chain: Value::read(input),
        asset: Value::read(input),
        amount: Value::read(input),
    }
}

fn native_assets() -> [Asset; 2] {
    let input = &mut request(Operation::Assets, Writer::array());
    input.open(b'[', "the native assets");
    [Value::read(input), Value::read(input)]
}

/// Returns the chain's token. Compare [`Context::asset`] with it to check a payment.
pub fn token() -> Asset {
    let [token, _] = native_assets();
    token
}

/// Returns the asset that pays for gas.
pub fn gas_asset() -> Asset {
    let [_, gas] = native_assets();
    gas
}

/// Returns how much of an asset the account owns.
#[track_caller]
pub fn balance(account: Address, asset: Option<&Asset>) -> Amount {
    let mut out = with((account,));
    write_optional(asset, &mut out);
    Value::read(&mut request(Operation::Balance, out))
}

/// Pays from the contract's balance. No code of the receiver runs.
#[track_caller]
pub fn transfer(to: Address, amount: Amount, asset: Option<&Asset>) -> Result<()> {
    let mut out = with((to, amount));
    write_optional(asset, &mut out);
    try_request(Operation::Transfer, out).map(drop)
}

fn write_input(method: &str, arguments: impl Arguments, out: &mut Writer) {
    out.raw("[");
    out.string(method);
    arguments.write_all(out);
    out.close(b']');
}

/// A call to another contract, with a payment or a gas limit.
#[must_use]
pub struct Call {
    start: Writer,
    amount: Amount,
    asset: Option<Asset>,
    gas: Option<i64>,
}

impl Call {
    /// Prepares the call. The method has its name on the chain, in camelCase.
    pub fn new(contract: Address, method: &str, arguments: impl Arguments) -> Self {
        let mut start = with((contract,));
        write_input(method, arguments, &mut start);
        Call {
            start,
            amount: 0,
            asset: None,
            gas: None,
        }
    }

    /// Sends an amount with the call.
    pub fn pay(mut self, amount: Amount, asset: Option<&Asset>) -> Self {
        (self.amount, self.asset) = (amount, asset.cloned());
        self
    }

    /// Limits the callee's gas, which makes `OutOfGas` and `Trap` errors that
    /// this contract survives.
    pub fn gas(mut self, limit: i64) -> Self {
        self.gas = Some(limit);
        self
    }

    /// Returns the callee's result, or its error after undoing its effects.
    /// `()` ignores the result.
    #[track_caller]
    pub fn run<R: Value>(mut self) -> Result<R> {
        if is_reentrant() {
            refuse_borrowed(None, "a callee may enter this contract again");
        }
        (self.amount, self.asset, self.gas).write_all(&mut self.start);
        Ok(R::read(&mut try_request(Operation::Call, self.start)?))
    }
}

/// Calls another contract. See [`Call`].
#[track_caller]
pub fn call<R: Value>(contract: Address, method: &str, arguments: impl Arguments) -> Result<R> {
    Call::new(contract, method, arguments).run()
}

/// Calls a method of this contract at a later time, and pays for its gas now.
/// Returns the timer's id.
#[track_caller]
pub fn schedule(time_ms: i64, gas: i64, method: &str, arguments: impl Arguments) -> Result<i64> {
    let mut out = with((time_ms,));
    write_input(method, arguments, &mut out);
    gas.write(&mut out);
    Ok(Value::read(&mut try_request(Operation::Schedule, out)?))
}

/// Drops a timer, without a refund.
#[track_caller]
pub fn cancel(timer: i64) -> Result<()> {
    try_request(Operation::Cancel, with((timer,))).map(drop)
}

/// The enum is named in `#[contract(events = ..., errors = ...)]`, and
/// therefore part of the interface.
pub trait ListedInContractAttribute {}

/// The events of a contract.
pub trait Events {
    fn write(&self, out: &mut Writer);
    fn declare(interface: &mut Interface);
}

/// Records an event in the transaction's receipt.
#[track_caller]
pub fn emit(event: impl Events + ListedInContractAttribute) {
    let mut out = Writer::array();
    event.write(&mut out);
    request(Operation::Emit, out);
}

#[track_caller]
fn hash(algorithm: &str, data: &[u8]) -> Vec<u8> {
    let mut out = Writer::array();
    out.string(algorithm);
    out.hex(data);
    request(Operation::Hash, out).hex()
}

/// Returns the SHA-256 of the data.
#[track_caller]
pub fn sha256(data: &[u8]) -> Vec<u8> {
    hash("sha256", data)
}

/// Returns the Keccak-256 of the data, as Ethereum uses it.
#[track_caller]
pub fn keccak256(data: &[u8]) -> Vec<u8> {
    hash("keccak256", data)
}

/// Returns the SM3 hash of the data.
#[track_caller]
pub fn sm3(data: &[u8]) -> Vec<u8> {
    hash("sm3", data)
}

/// Returns the signer's address if the signature is valid.
#[track_caller]
pub fn verify(scheme: &str, key: &[u8], message: &[u8], signature: &[u8]) -> Option<Address> {
    let mut out = Writer::array();
    out.string(scheme);
    for bytes in [key, message, signature] {
        out.hex(bytes);
    }
    Value::read(&mut request(Operation::Verify, out))
}

/// Returns the certified roles of an account.
#[track_caller]
pub fn roles(account: Address) -> Vec<String> {
    Value::read(&mut request(Operation::Roles, with((account,))))
}

/// Writes a line that only traces and tests show.
#[track_caller]
pub fn log(text: &str) {
    let mut out = Writer::array();
    out.string(text);
    request(Operation::Log, out);
}
