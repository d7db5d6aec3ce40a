#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# votes.sh - `plugin check` fails a consensus plugin that votes before its
# record is durable, that cannot run as an observer, or that stalls on a slow
# block. The faults are planted in the template of `plugin new`, from which
# vendors start.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/conformance/plant.sh
. "$VT_TEST_SRC_DIR/tests/conformance/plant.sh"

template=$VT_TEST_SRC_DIR/packaging/kit/consensus

compile()
{
    $VT_TEST_CC -std=c11 -shared -fPIC -fvisibility=hidden -w "$good_link" \
        -I"$VT_TEST_SRC_DIR/abi" "$@" || fail "cannot compile $*"
    chmod 755 ./*.so
}

# build [FILE SED-PROGRAM]: compiles the template with one file edited.
build()
{
    cp -f "$template"/*.[ch] .
    if [ $# -gt 0 ]; then
        sed -i "$2" "$1"
        ! cmp -s "$1" "$template/$1" || fail "the edit no longer fits $1: $2"
    fi
    compile newplugin.c effects.c proof.c steps.c -o newplugin.so
}

# check EXIT-CODE SEED
check()
{
    expect "$1" vtchain plugin check --conformance newplugin.so \
        --test "$test_name" --seed "$2"
}

# rejects FILE SED-PROGRAM MESSAGE: with any seed.
rejects()
{
    build "$1" "$2"
    for seed in 1 2 3; do
        check 1 "$seed"
        has "$out" "$3"
    done
}

in_keep='/^static void keep(/,/^}/'
in_enter_view='/^static void enter_view(/,/^}/'
in_on_signed='/^static void on_signed(/,/^}/'
in_on_tick='/^static void on_tick(/,/^}/'
no_record='s/write_promise(c);//'

test_name=its_word_is_durable_before_it_is_out
build
check 0 1
# A vote may skip the queue once its signature has waited for the record.
build effects.c 's/e.proto = proto;/& e.h.flags = proto == VOTE;/'
check 0 1

# Signed votes.
rejects effects.c 's/e.role = VOTE_ROLE;/& e.h.flags = VT_EFF_EARLY;/' \
    'remove VT_EFF_EARLY from the SIGN'
rejects steps.c "$in_keep$no_record; s/ sign(c);/& write_promise(c);/" \
    'emit PERSIST before SIGN'
rejects steps.c \
    "$in_keep$no_record; ${in_on_signed}s/send_vote(c);/& write_promise(c);/" \
    'without a durable record'
rejects steps.c \
    "$in_keep$no_record; ${in_on_tick}s/send_promise(c);/write_promise(c); &/" \
    'without a durable record'
rejects steps.c "$in_keep$no_record" 'without a durable record'

# Records that do not bring the vote back.
rejects steps.c "$in_keep$no_record; s/ keep(c);/ write_promise(c); &/" \
    'forgot its vote'
rejects newplugin.c 's/c->mine = p;//' 'forgot its vote'
rejects steps.c '/VT_EFF_STORE/d' 'STORE the block'

# Unsigned votes for a new leader.
rejects effects.c 's/e.proto = proto;/& e.h.flags = VT_EFF_EARLY;/' \
    'remove VT_EFF_EARLY from the SEND'
rejects steps.c \
    "$in_enter_view{$no_record; s/send_promise(c);/& write_promise(c);/}" \
    'before SEND'
rejects steps.c "$in_enter_view$no_record" 'before SEND'

# Raft without its record of term and vote.
plugins=$VT_TEST_SRC_DIR/plugins/consensus
mkdir raft
cp "$plugins"/raft/*.[ch] raft
sed -i 's/raft_save_vote(cs);//' raft/election.c
compile -I"$plugins" raft/*.c -o raft.so
expect 1 vtchain plugin check --conformance raft.so --test "$test_name"
has "$out" 'a second leader for the same view'

test_name=follows_as_an_observer
build
check 0 1
rejects steps.c 's/return c->self < c->n && /return /' 'R41: '
# This one crashes only when transactions have waited for two seconds.
rejects steps.c "${in_on_tick}s/tick_later(c);/& \
if (c->waiting > 0 \\&\\& c->now_ns - c->since_ns > 2000000000) \
c->members[c->self].said.view = 0;/" 'R41: '

test_name=commits_slow_blocks
build
check 0 1
# A view that lasts ten seconds at most is enough for ordinary blocks only.
build steps.c 's/return is_waiting(c) && !is_busy &&/\
return (c->waiting > 0 \&\& c->now_ns - c->since_ns > 10000000000) || is_waiting(c) \&\&/'
check 1 1
has "$out" 'when a block takes 30 s to execute: I12 liveness'
test_name=agrees_in_the_simulator
check 0 1

# The declaration itself.
build newplugin.c 's/VT_QUORUM_MAJORITY/9/'
expect 1 vtchain plugin check newplugin.so
has "$err" 'fault model is invalid'
build newplugin.c 's/vt_consensus, [a-z_]*)/vt_consensus, compare)/'
expect 0 vtchain plugin info newplugin --plugins .
has "$out" 'fault model: not declared' 'half of the validators (assumed)'
expect 0 vtchain sim --consensus newplugin --plugins . --profile calm
has "$err" 'newplugin declares no fault model'
# A plugin is held to what it declares.
test_name=agrees_among_liars
build newplugin.c 's/VT_FAULT_PARTITION/& | VT_FAULT_BYZANTINE/'
expect 1 vtchain plugin check --conformance newplugin.so --test "$test_name" \
    --level 8
has "$out" 'R60: profile'
finish
