#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# failed_start.sh - a `vtchain dev --settlement` that fails ends its outside
# nodes before it exits. They are stand-ins that take a moment to stop.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"

mkdir tools
cat >tools/litecoind <<END
#!/bin/sh
trap 'sleep 0.5; touch "$work/\${0##*/}.stopped"; exit' TERM
touch "$work/\${0##*/}.started"
while [ -d "$work" ]; do sleep 0.1; done
END
cat >tools/litecoin-cli <<END
#!/bin/sh
case \$* in
*getblockcount) test -e "$work/litecoind.started" ;;
*) echo "the wallet is broken" >&2 && exit 1 ;;
esac
END
cp tools/litecoind tools/anvil
printf '#!/bin/sh\ntest -e "%s/anvil.started"\n' "$work" >tools/cast
chmod +x tools/*

expect 1 env PATH="$work/tools:$PATH" vtchain dev --settlement --nodes 1 --no-web --engines= \
    --port "$(reserve_ports)"
has "$err" "settlement did not start: the wallet is broken"
same "$(echo ./*.stopped)" "./anvil.stopped ./litecoind.stopped" "the nodes that have stopped"
finish
