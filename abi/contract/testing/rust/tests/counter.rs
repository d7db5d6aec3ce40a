// SPDX-License-Identifier: Apache-2.0

//! Run it with: vtchain contract build && cargo test

mod chain;

use chain::{ChainError, TestChain};

#[test]
fn anyone_can_add_a_number() -> Result<(), ChainError> {
    let mut chain = TestChain::start();
    let counter = chain.deploy(&[])?;

    assert_eq!(chain.call(&counter, "add", &["5"])?, "5");
    chain.with("as", "bob").call(&counter, "add", &["-2"])?;
    let failure = chain.call(&counter, "add", &[r#""many""#]).unwrap_err();
    assert_eq!(failure.name, "TypeError");
    chain.wait("1h")?;
    assert_eq!(chain.query(&counter, "get", &[])?, "3");
    assert_eq!(chain.events()?, "[]");
    Ok(())
}
