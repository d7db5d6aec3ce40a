#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# The ML-DSA key, transaction and proof of release 9b45f879 stay valid.
# shellcheck source=tests/compat/clock.sh
. "$VT_TEST_SRC_DIR/tests/compat/clock.sh"
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"
# shellcheck source=tests/compat/bac1b6e/lib.sh
. "$compat/bac1b6e/lib.sh"
# shellcheck source=tests/compat/9b45f879/lib.sh
. "$compat/9b45f879/lib.sh"

needs python3
use_mldsa "$current"
net=$work/quantum
open_fixture 9b45f879
mkdir -p plugins
mv quantum/answers.jsonl quantum/height .

echo "== the data folder, and a new node that executes every block"
start_from "$current" 1 3
answers_as_recorded 1 "$history|$state"
answers_as_recorded 3 "$history|$state"
expect 0 vtchain tx verify quantum/proof.json --genesis "$net/main.ini" --plugins plugins

echo "== the chain is upgraded, and the key signs"
start_from "$current" 2
resume_voting 1 2
has_newest_rules 1 main
bob=$(vtchain key address quantum/node3/node.key)
transact quantum/lattice.key tx send "$bob" 2 --plugins plugins --password-file password
eventually 120 bob_owns 3 2
finish
