#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Builds a contract in a Cargo workspace with features and a vendored crate.
language=rust main=src/lib.rs
# shellcheck source=../../c/tests/lib.sh
. "$(dirname "$0")/../../c/tests/lib.sh"
require cargo

# write FILE: a file of the workspace from standard input.
write()
{
    mkdir -p "$(dirname "$tmp/one/$1")"
    cat >"$tmp/one/$1"
}

package()
{
    printf '[package]\nname = "%s"\nversion = "1.2.0"\nedition = "2021"\n' "$1"
    shift
    printf '%s\n' "$@"
}

write Cargo.toml <<END
[workspace]
members = ["shop", "prices"]
resolver = "2"

[workspace.dependencies]
vtchain = { path = "build/sdk" }
END
package shop '[dependencies]' 'vtchain.workspace = true' 'prices = { path = "../prices" }' \
    '[features]' 'default = ["tax"]' 'tax = []' 'sale = []' | write shop/Cargo.toml
write shop/contract.ini <<END
[contract]
name = shop
language = rust

[rust]
features = sale
END
write shop/src/lib.rs <<END
use vtchain::prelude::*;
#[derive(Storage)]
pub struct Shop;
#[contract]
impl Shop {
    pub fn price(&self, count: i64) -> i64 {
        let extra = i64::from(cfg!(feature = "tax")) + 2 * i64::from(cfg!(feature = "sale"));
        prices::of(count - 1) + extra
    }
}
END
write shop/shop.test <<END
deploy it
ask it price 3 => 203
ask it price -9223372036854775808 => error Overflow src/lib.rs:8
ask it price 9223372036854775807 => error Overflow prices/src/lib.rs:1
ask it price 0 => error Panic rates/src/lib.rs:2
END
package prices '[dependencies]' 'rates = "1"' | write prices/Cargo.toml
echo 'pub fn of(count: i64) -> i64 { count * rates::rate(count) }' | write prices/src/lib.rs
package rates | write vendor/rates/Cargo.toml
echo '{"files": {}, "package": null}' | write vendor/rates/.cargo-checksum.json
write vendor/rates/build.rs <<END
fn main() {
    let file = std::env::var("OUT_DIR").unwrap() + "/rate.rs";
    std::fs::write(file, "const RATE: i64 = 100;").unwrap();
}
END
write vendor/rates/src/lib.rs <<END
include!(concat!(env!("OUT_DIR"), "/rate.rs"));
pub fn rate(count: i64) -> i64 { assert!(count >= 0); RATE }
END
other="$tmp/deep/other place"
mkdir -p "$tmp/deep/.cargo"
cp -R "$tmp/one" "$other"

vtchain contract test "$tmp/one/shop"
ends_with 0 'crate:rates 1.2.0' cat "$tmp/one/shop/build/tools"

# Neither the folder nor the settings above it and in the environment count.
printf '[build]\nrustflags = ["-Copt-level=0"]\n' >"$tmp/deep/.cargo/config.toml"
cp "$tmp/one/Cargo.lock" "$other"
CARGO_HOME=$tmp/deep/.cargo RUSTFLAGS=-Copt-level=1 CARGO_PROFILE_RELEASE_OPT_LEVEL=s \
    "$sdk/build" "$other/shop" "$tmp/out"
cmp "$tmp/one/shop/build/code" "$tmp/out/code"
cmp "$tmp/one/shop/build/tools" "$tmp/out/tools"

# The check for lost changes also runs under Cargo, and again for an unchanged crate.
cp "$other/shop/src/lib.rs" "$tmp/lib.rs"
cp "$sdk/tests/effects/src/lib.rs" "$other/shop/src"
for _ in first second; do
    ends_with 1 UnstoredChange "$sdk/build" "$other/shop" "$tmp/out"
    grep -vE '(^|: )warning' "$tmp/output" | has_lines 'lost|dropped'
done
cp "$tmp/lib.rs" "$other/shop/src"

# A change outside of the contract's folder is noticed.
sed -i 's/rates::rate/missing/' "$tmp/one/prices/src/lib.rs"
ends_with 4 'prices/src/lib.rs:1: error' vtchain contract test "$tmp/one/shop"
rm -r "$other/vendor"
ends_with 1 'cargo vendor' "$sdk/build" "$other/shop" "$tmp/out"
ends_with 3 'Cargo 1.64 or later' env CARGO="$tmp/none" "$sdk/build" "$other/shop" "$tmp/out"
echo 'feature = sale' >>"$other/shop/contract.ini"
ends_with 1 'contract.ini:5: ' "$sdk/build" "$other/shop" "$tmp/out"
