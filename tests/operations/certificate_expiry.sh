#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# certificate_expiry.sh - weeks after a certificate or CRL has expired, the
# commands that the messages name reconnect the nodes without a restart.
# shellcheck source=tests/operations/certificates_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/certificates_lib.sh"

ca_100_days_ago()
{
    require faketime -f -100d vtchain ca "$@" --ca "$net/ca"
}

# start_aged ROOT ISSUER NODE: with these lifetimes, counted from 100 days ago.
start_aged()
{
    stop_all TERM
    rm -rf "$net/ca" "$net"/node?/tls.key "$net"/node?/node.log
    ca_100_days_ago init example --no-password --root-valid "$1" --valid "$2"
    ca_100_days_ago issue node1 node2 --unencrypted-key --valid "$3" --out "$net"
    start_all
}

renew_and_reconnect()
{
    expect 0 ca renew node1 node2 --out "$net"
    eventually 60 sees 1 node2
    eventually 60 warns 1 warning '^$'
    eventually 60 warns 1 crl_warning '^$'
}

make_pair

start_aged 900d 900d 50d
eventually 60 rejects "'node2' expired|our certificate: expired"
eventually 60 warns 1 warning 'has expired.*vtchain ca renew'
renew_and_reconnect

start_aged 900d 50d 20d
eventually 60 warns 1 warning 'has expired.*issuer.*vtchain ca rotate'
expect 1 ca renew node1 --out "$net"
has "$err" "example-issuer-1 has expired" "vtchain ca rotate"
expect 0 ca rotate example
renew_and_reconnect

start_aged 50d 900d 900d
eventually 60 warns 1 warning 'has expired.*vtchain ca rotate NAME --root'
expect 1 ca renew node1 --out "$net"
has "$err" "example-root-1 has expired" "--root"
expect 1 ca rotate example
expect 0 ca rotate example --root
renew_and_reconnect

# Before the date, the warning already says that renewing alone will not help.
start_aged 900d 120d 900d
eventually 60 warns 1 warning 'expires in 19 days.*vtchain ca rotate'

ca_100_days_ago crl
cp "$net/ca/crl.pem" "$net/node1"
eventually 60 warns 1 crl_warning 'has expired.*vtchain ca crl'
eventually 60 sees 1 node2
expect 0 ca crl
cp "$net/ca/crl.pem" "$net/node1"
eventually 60 warns 1 crl_warning '^$'
finish
