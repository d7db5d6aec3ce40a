#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# s3.sh - an archive on a real S3 server, SeaweedFS, which is killed and comes
# back. The server listens on the loopback of a private network.
# shellcheck source=core/archive/tests/lib.sh
. "$VT_TEST_SRC_DIR/core/archive/tests/lib.sh"

weed=${WEED:-weed}
needs "$weed"
s3=http://127.0.0.1:8333
secret=$(od -An -N20 -tx1 /dev/urandom | tr -d ' \n')
cat >identities.json <<END
{"identities": [{"name": "node2", "actions": ["Admin", "Read", "Write", "List"],
    "credentials": [{"accessKey": "node2", "secretKey": "$secret"}]}]}
END

start_server()
{
    "$weed" -logdir "$work/weed" server -dir "$work/weed" -ip 127.0.0.1 \
        -master.volumeSizeLimitMB 64 -master.electionTimeout 1s -volume.max 30 \
        -volume.minFreeSpace 0 -filer.localSocket "$work/filer.sock" \
        -s3 -s3.config identities.json -s3.port.iceberg 0 \
        -s3.localSocket "$work/s3.sock" >>weed.log 2>&1 &
    server=$!
}

# An attempt that timed out may have made it.
make_bucket()
{
    curl -s -m 10 --noproxy '*' -X PUT --aws-sigv4 aws:amz:us-east-1:s3 \
        -H "x-amz-content-sha256: $(sha256sum </dev/null | cut -c1-64)" \
        -u "node2:$secret" -o /dev/null -w '%{http_code}' "$s3/history" |
        grep -x '200\|409'
}

# write_keys SECRET
write_keys()
{
    printf '%s\n' AWS_ACCESS_KEY_ID=node2 "AWS_SECRET_ACCESS_KEY=$1" >keys.new
    chmod 600 keys.new
    mv keys.new keys
}

# The node starts before its server, without a bucket, and with a wrong key.
unset AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY AWS_SESSION_TOKEN
make_archived_chain
set_option "$archive_ini" archive s3 "$s3/history/vtchain"
run vtchain config check "$archive_ini"
has "$out $err" 'AWS_ACCESS_KEY_ID is missing'
set_option "$archive_ini" archive credentials "$work/keys"
write_keys "wrong$secret"
start_all
ready 1
pay 5
first_id=$id first_height=$height
eventually 60 has_problem 2 archive
mkdir weed
start_server
eventually 60 make_bucket || { tail weed.log; finish; }
names_problem()
{
    on_node 2 status --json | grep -q "$1"
}
eventually 120 names_problem 'HTTP 403 SignatureDoesNotMatch'
expect 0 chain_is 1 '.first_height == 0'
write_keys "$secret"
await_pruning
eventually 60 has_no_problem 2
expect 0 is_proven "$first_id"
bob_owned "$first_height" 5

# During an outage nothing new is announced or pruned.
kill -KILL "$server"
wait "$server"
eventually 120 has_problem 2 archive
pay 7
eventually 120 has_reached 2 main $((height + 400))
expect 1 is_archived 1 "$height"
for number in 1 2; do
    expect 1 has_pruned "$number" "$height"
done
expect 1 on_node 1 tx show "$first_id"
has "$err" 'the archive cannot be read'

# The node is killed as well, and comes back with its keys in the environment.
stop_node KILL 2
sed -i '/^credentials/d' "$archive_ini"
start_server
export AWS_ACCESS_KEY_ID=node2 AWS_SECRET_ACCESS_KEY="$secret"
start_node 2
await_pruning
eventually 60 has_no_problem 2
expect 0 is_proven "$first_id"
expect 0 is_proven "$id"
bob_owned "$height" 12

# Nothing was lost: the export reads every block.
expect 0 on_node 1 tx export --from 1 --to "$height"
has "$out" "$first_id" "$id"
expect 1 grep -r "$secret" "$net"/node*/node.log
kill -KILL "$server"
finish
