// SPDX-License-Identifier: Apache-2.0

use vtchain::{prelude::*, BigInt, Decimal};

#[derive(Value, Clone, Copy)]
pub enum State {
    Open = 3,
    OnHold,
    Closed,
}

#[derive(Value)]
pub struct Sample {
    pub flag: bool,
    pub(crate) small: i32,
    large: i64,
    amount: Amount,
    big: BigInt,
    price: Decimal,
    grid: Vec<Vec<Option<i64>>>,
    words: Vec<String>,
    some_text: std::string::String,
    data: Vec<u8>,
    who: Address,
    asset: Asset,
    r#state: State,
    maybe: Option<State>,
}
