# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154,SC2034
#
# recording.sh - what the scripts that write a fixture share; sourced first.

# With the clock set back, every test opens data that is years old.
if [ -z "${FAKETIME:-}" ]; then
    export FAKETIME_FORCE_MONOTONIC_FIX=0
    exec faketime -m --exclude-monotonic -f -1100d "$0" "$@"
fi
archive=$(realpath "${1:?usage: make-fixture ARCHIVE}")
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"
# shellcheck source=tests/compat/workload.sh
. "$compat/workload.sh"

# cause_evidence CHAIN: only a validator that signs twice causes an evidence
# transaction, so node 4 runs the release's Byzantine PBFT plugin for a while.
cause_evidence()
{
    sources=$(sources_of "$release")
    cp -r "$sources/plugins/consensus/pbft" pbft
    chmod -R u+w pbft
    sed -i -e 's/^static const struct vt_iface ifaces/#include "liar.c"\n&/' \
        -e 's/CONSENSUS, &engine_table/CONSENSUS, \&liar_table/' pbft/pbft.c
    compile_plugin "$release" pbft -DLIAR_PBFT -Ipbft \
        -I"$sources/plugins/consensus" -I"$sources/tests/system"
    echo e >lies
    export VT_TEST_LIES="$work/lies"
    restart_node4
    eventually 300 pay_until_convicted "$1" || finish
    rm plugins/pbft.so
    restart_node4
}

restart_node4()
{
    stop_node TERM 4
    start_from "$release" 4
    require_ready 4
}

# shellcheck disable=SC2317 # It is called through eventually.
pay_until_convicted()
{
    on_node 1 tx send "$bob" 1 --chain "$1" --key alice &&
        answer_is 1 'length > 0' chain offences "$1"
}

# pack PATH...: adds files to fixture.tar, without logs and binaries.
pack()
{
    require tar -rf fixture.tar --owner=0 --group=0 --numeric-owner --sort=name \
        --exclude=node.log --exclude='*.so' --exclude=LOG --exclude=LOG.old "$@"
}
