#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs rustfmt and clippy on the SDK and on contracts. It uses the Cargo.toml of
# the templates, as an editor does.
language=rust main=src/lib.rs
# shellcheck source=../../c/tests/lib.sh
. "$(dirname "$0")/../../c/tests/lib.sh"
require cargo cargo-clippy rustfmt

cp -R "$sdk/sdk" "$sdk/templates/counter" "$sdk/templates/token" \
    "$sdk/tests/entries" "$sdk/tests/everything" "$tmp"
chmod -R u+w "$tmp"
cp "$tmp/token/Cargo.toml" "$tmp/entries"
cp "$tmp/token/Cargo.toml" "$tmp/everything"
export CARGO_TARGET_DIR="$tmp/target"
for crate in sdk/macros sdk counter token entries everything; do
    cd "$tmp/$crate"
    mkdir build
    ln -s "$tmp/sdk" build/sdk
    rustfmt --edition 2021 --check src/lib.rs
    cargo clippy --offline --quiet -- -D warnings
done
