#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Tests the Rust SDK with the rustc that RUSTC names, or the first that fits.
language=rust main=src/lib.rs
# shellcheck source=../../c/tests/lib.sh
. "$(dirname "$0")/../../c/tests/lib.sh"

check_templates
check_reproducible
check_everything
check_effects
check_entries
check_book

ends_with 3 'rustup target add' \
    env RUSTC="$tmp/none" "$sdk/build" "$tmp/counter" "$tmp/out"
ends_with 1 'src/lib.rs:1: ' "$sdk/build" "$tmp/first" "$tmp/out"
variant '/#.contract/d'
ends_with 1 'no impl has the attribute' "$sdk/build" "$tmp/variant" "$tmp/out"
refused 's/add(&mut self/add(\&self/' self.count.entry 'cannot borrow'
refused 's/add(&mut self/add(mut self/' 'fn add' 'a public method is'
refused 's/pub fn add/#[internal] fn add/' 'fn add' 'this attribute needs'
refused 's/^use .*/& #[derive(Value)] enum E { A(i64) }/' 'enum E' 'cannot have fields'

# The line of these depends on the compiler: 1.63 blames the macro's.
variant 's/n: i64/n: f64/; s/count: Cell<i64>/&, a: i64, b: Cell<Option<i64>>/'
for text in 'f64: Value' 'Slot` is not satisfied' 'Option<i64>: Stored'; do
    ends_with 1 "$text" "$sdk/build" "$tmp/variant" "$tmp/out"
done
