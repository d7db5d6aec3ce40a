# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154
#
# workload.sh - a network of four validators, and every transaction that the
# command line can send to it; sourced after lib.sh.

# Replaces the CA of make_chain with an encrypted, long-lived one that has also
# revoked a certificate and has a request pending.
make_authority()
{
    rm -r "$net/ca"
    set -- --ca "$net/ca" --password-file password
    require vtchain ca init example --valid 9999d --root-valid 10000d "$@"
    require vtchain ca issue node1 node2 node3 node4 node5 retired --out issued \
        --roles consensus,data,coordinator --valid 4000d \
        --key-password-file password "$@"
    require vtchain ca revoke retired --reason superseded "$@"
    require vtchain ca request applicant --out issued --plain-key --ca "$net/ca"
    for number in $(seq "$nodes"); do
        wear "$number" "issued/node$number"
        ini=$net/node$number/node.ini
        set_option "$ini" network certificate_password ../../password
        set_option "$ini" network crl ../ca/crl.pem
    done
}

# make_network ENGINE: also writes $net/NAME.ini for a subchain of each other
# engine. Nodes 1 to 4 validate, and node 5 is configured as an observer. The
# chain raft begins with PBFT.
make_network()
{
    make_release_chain "$1" 4 5
    (umask 077 && echo 'a password for tests' >password)
    make_authority
    require vtchain key new encrypted --password-file password
    require vtchain key new edwards --scheme ed25519 --no-password
    require vtchain key multisig pair alice bob carol --threshold 2
    require vtchain key multisig joint alice bob --all
    draft_vm_source forth
    compile_plugin "$release" forth
    for name in pbft raft dpos pos pow; do
        cp "$net/main.ini" "$net/$name.ini"
        set_option "$net/$name.ini" chain name "$name"
        set_option "$net/$name.ini" chain parent main
        set_consensus "$net/$name.ini" "$(echo "$name" | sed s/raft/pbft/)"
    done
    set_option "$net/main.ini" chain signatures 'schnorr, ed25519'
    set_option "$net/main.ini" chain engines forth
    set_option "$net/main.ini" economy burn_rate 100
    set_option "$net/main.ini" election every 100000
    set_option "$net/main.ini" election unbond 300000
    for ini in "$net"/node*/node.ini; do
        set_option "$ini" plugins path ../../plugins
        set_option "$ini" subchains accept auto
    done
    set_option "$net/node1/node.ini" node roles 'consensus, data, coordinator'
}

fund_accounts()
{
    for name in encrypted edwards pair joint "$net/node1/node.key"; do
        transact alice tx send "$(vtchain key address "$name")" 5000 --memo 'für Tests'
    done
}

# Pays from each kind of account.
send_payments()
{
    transact encrypted tx send "$bob" 1.5 --password-file password
    transact edwards tx send "$bob" 2 --valid-for 1000
    mkdir signing
    for account in pair joint; do
        request=signing/$account
        transact "$account" tx send "$bob" 3 --unsigned "$request"
        set --
        if [ "$account" = joint ]; then
            set -- signing/alice.nonce signing/bob.nonce
            require vtchain tx sign "$request" --key alice --out "$1"
            require vtchain tx sign "$request" --key bob --out "$2"
        fi
        require vtchain tx sign "$request" "$@" --key alice --out "$request.1"
        require vtchain tx sign "$request" "$@" --key bob --out "$request.2"
        require vtchain tx combine "$request" "$request.1" "$request.2"
        require on_node 1 tx submit "$out" --timeout 60s
    done
    rm -r signing
}

send_assets_and_stake()
{
    transact alice asset register GOLD --name 'Fine gold' --supply-max 1000
    transact alice asset issue "$bob" 100 "$alice/GOLD"
    transact bob tx send "$carol" 0.25 "$alice/GOLD"
    transact "$net/node1/node.key" stake add 2000
    transact "$net/node1/node.key" stake stand node1
    transact carol stake add 300
    transact carol stake vote "$(vtchain key address "$net/node1/node.key")"
    transact carol stake withdraw 100
}

send_contracts()
{
    echo '0 load 0 arg if 0 arg + dup 0 store dup event then return' >counter
    transact alice contract publish counter 5
    contract=$(json .run.contract)
    transact carol contract call "$contract" 7
    same "$(json .run.output)" 000000000000000c 'the counter'
    echo '0 load 2 * return' >counter
    transact alice contract upgrade "$contract" counter
    transact alice contract seal "$contract"
}

send_governance()
{
    transact alice registrars set main "$carol"
    transact carol tx certify issued/retired/node.crt
    transact carol tx revoke issued/retired/node.crt --reason superseded
    transact alice chain create raft --ini "$net/raft.ini"
    transact alice chain add-member raft node5
    for number in 1 2 3 4; do
        eventually 120 on_node "$number" chain status raft
    done
    transact alice channel set raft --access listed --certificates node5
    next_epoch raft switch --to raft --options "$(quick_options raft)"
    transact alice move send "$bob" 5 --to-chain raft
    same "$(json .state)" arrived 'the cross-chain transfer'
}

send_everything()
{
    fund_accounts
    send_payments
    send_assets_and_stake
    send_contracts
    send_governance
}

# Prints the commands that read the results of send_everything, one per line.
read_commands()
{
    cat <<END
status
peers
chain list
chain status main
chain directory main
chain registry
chain ini raft
chain requirements raft
chain evidence main
chain offences main
chain revocations main
block show 1
account show $bob
asset show $alice/GOLD
tx list $bob
move list --to-chain raft
contract show $contract
contract ask $contract 0
registrars show main
channel show raft
stake show $carol
stake candidates
settlement list
END
}
