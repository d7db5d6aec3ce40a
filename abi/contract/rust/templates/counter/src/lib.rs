// SPDX-License-Identifier: Apache-2.0

use vtchain::prelude::*;

/// A number that anyone can add to.
#[derive(Storage)]
pub struct Counter {
    count: Cell<i64>,
}

#[contract]
impl Counter {
    /// Adds n and returns the new count.
    pub fn add(&mut self, n: i64) -> i64 {
        let mut count = self.count.entry().or_default();
        *count += n;
        *count
    }

    /// Returns the count.
    pub fn get(&self) -> i64 {
        self.count.get().unwrap_or(0)
    }
}
