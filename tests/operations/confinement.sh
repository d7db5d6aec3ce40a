#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# confinement.sh - the settings that systemd derives from the units and the
# rules that AppArmor derives from the profile, with and without the files for
# PKCS#11 tokens. Nothing is loaded into the running system.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

PATH=$PATH:/usr/sbin:/sbin
needs systemd-analyze apparmor_parser
packaging=$VT_TEST_SRC_DIR/packaging

# load UNIT: systemd accepts it without a remark; $out has its settings.
load()
{
    expect 0 systemd-analyze verify --man=no "$work/$1"
    same "$out$err" "" "remarks on $1"
    expect 0 env SYSTEMD_LOG_LEVEL=debug systemd-analyze verify --man=no "$work/$1"
}

require make -s -C "$VT_TEST_BUILD_DIR" MAKEFLAGS= \
    packaging/systemd/vtchaind.service packaging/systemd/vtchaind@.service
for unit in vtchaind.service vtchaind@.service; do
    sed 's,^ExecStart=[^ ]*,ExecStart=/bin/true,' \
        "$VT_TEST_BUILD_DIR/packaging/systemd/$unit" >"$unit"
done

# The folders of the instances lie inside that of the plain unit.
load vtchaind.service
has "$out" 'RuntimeDirectory: vtchain
' 'RuntimeDirectoryPreserve: yes' 'PrivateDevices: yes' 'OOMPolicy: continue'
for instance in one two; do
    load "vtchaind@$instance.service"
    has "$out" "RuntimeDirectory: vtchain/$instance" 'RuntimeDirectoryPreserve: no'
done

for unit in vtchaind.service vtchaind@.service; do
    mkdir "$unit.d"
    cp "$packaging/systemd/vtchaind-pkcs11.conf" "$unit.d"
    load "$(echo "$unit" | sed 's/@/@one/')"
    has "$out" 'PrivateDevices: no' 'DevicePolicy: closed' 'ProtectSystem: strict' \
        'DeviceAllow: char-usb_device rw' 'DeviceAllow: /dev/tpmrm0 rw' /var/lib/softhsm
done

# profile OPTIONS...: compiles it without touching the kernel or its cache.
profile()
{
    expect 0 apparmor_parser --skip-kernel-load --skip-cache -I "$work" \
        -I /etc/apparmor.d "$@" "$packaging/apparmor/usr.sbin.vtchaind"
}

mkdir local
: >local/usr.sbin.vtchaind
profile --debug
same "$(grep -c 'pcscd\|/dev/bus/usb' out.txt)" 0 "rules for tokens by default"
has "$out" '/*.native/*.so' '/{cc1,collect2}'
cat "$packaging/apparmor/vtchaind-pkcs11.apparmor" >>local/usr.sbin.vtchaind
profile
profile --debug
has "$out" /run/pcscd/pcscd.comm '/dev/bus/usb/*/*' /usr/share/p11-kit/modules/ \
    /var/lib/softhsm/ netlink
finish
