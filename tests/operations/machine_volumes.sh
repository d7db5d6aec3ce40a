#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# machine_volumes.sh - a node that is not root accepts secrets and a volume with
# the owners and modes that a kubelet gives them, and nothing looser.
[ "$(id -u)" = 0 ] && unshare -m true || exit 77
[ -n "${VT_TEST_UNSHARED:-}" ] || VT_TEST_UNSHARED=1 exec unshare -m "$0"
# shellcheck source=tests/operations/machine_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/machine_lib.sh"

# The pod's user may be unable to reach the build folder.
chmod 755 .
cp "$vtchain" program
cp -R "$VT_TEST_PLUGIN_DIR" plugins
cat >pod <<END
#!/bin/sh
VT_PLUGIN_PATH=$work/plugins exec setpriv --reuid 54321 --regid 54321 \\
    --groups 54322 $work/program "\$@"
END
chmod -R a+rX program plugins
chmod 755 pod
vtchain=$work/pod

make_chain pbft 1
node=$net/node1
set_option "$net/main.ini" chain engines wasm
secrets="node.key tls.key password"
echo 'a long enough password' >"$node/password"
chmod 600 "$node/password"
require vtchain key new locked --password-file "$node/password"
set_option "$node/node.ini" network certificate_password password
set_option "$node/node.ini" plugins trusted trusted
mkdir "$node/..data" "$node/trusted"
for file in $secrets node.ini; do
    mv "$node/$file" "$node/..data"
    ln -s "..data/$file" "$node/$file"
done
chmod a+rX "$net" "$net/main.ini" "$node" "$node"/*.* "$node/..data"
install -d -g 54322 -m 2775 "$node/data"
install -d -m 700 "$node/data/lost+found"
require mount --bind "$node/data" "$node/data"

# give OWNER:GROUP MODE FILE...
give()
{
    owner=$1 mode=$2
    shift 2
    (cd "$node/..data" && chown "$owner" "$@" && chmod "$mode" "$@")
}

# shellcheck disable=SC2086 # a list
mount_secrets()
{
    give 0:54322 440 $secrets
}

# refused WORDS...: the node does not start, and says so.
refused()
{
    expect 1 timeout 60 ./pod node "$node/node.ini"
    has "$err" "$@"
}

runs()
{
    start_node 1
    ready 1
    expect 0 pay_bob 1 1
    stop_node TERM 1
}

echo "the first mount, and the second, which opens all files to the group"
mount_secrets
chgrp 54322 "$node/trusted"
chmod 2777 "$node/trusted"
runs
expect 0 logged 1 "trusted: others may write"
: >"$node/node.log"
require mount --bind -o ro "$node/trusted" "$node/trusted"
runs
chmod -R g+rwX "$node/data"
expect 0 ./pod db check "$node/node.ini"
expect 0 ./pod node "$node/node.ini" --check
chmod -R g+rwX "$node/data"
runs
expect 1 logged 1 "others may write|only this user"
same "$(stat -c %A "$node/data/native/wasm")" drwxr-s--- "the cache of compiled contracts"
expect 1 vtchain db check "$node/node.ini"
has "$err" "belongs to user 54321"

echo "looser secrets"
for file in $secrets; do
    for rights in '0:54322 460' '0:54322 444' '54321:54322 440' '54323:54322 440'; do
        give "${rights% *}" "${rights#* }" "$file"
        refused "$file" "chmod 600"
    done
    mount_secrets
done

echo "systemd's folder vouches for no other owner or group"
CREDENTIALS_DIRECTORY=$node
export CREDENTIALS_DIRECTORY
for owner in 54323:54321 54321:54323; do
    give "$owner" 440 node.key
    refused node.key "chmod 600"
done
give 54321:0 440 node.key
expect 0 ./pod key show "$node/node.key"
mount_secrets

echo "a shared folder that is not root's volume"
chmod -R g+rwX "$node/data"
chown 54321 "$node/data"
refused "not a folder of this user alone"
chown 0 "$node/data"
install -o 54321 -g 54322 -m 660 "$node/node.key" "$node/data/shared.key"
expect 0 ./pod key show "$node/data/shared.key"
require umount "$node/data"
refused "not a folder of this user alone"
expect 1 ./pod key show "$node/data/shared.key"
has "$err" "chmod 600"
umount "$node/trusted"
finish
