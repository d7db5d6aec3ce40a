#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# scenario.sh - the wheel passes mypy with its generated modules, and once
# installed it passes the shared scenario.
# shellcheck source=abi/client/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/client/tests/lib.sh"

need mypy
"$python" -c 'import cryptography' || skip "python3-cryptography is not installed"
"$python" -c 'import PyKCS11' || skip "python3-pykcs11 is not installed"
set -- "$built"/python/*.whl
[ -f "$1" ] || skip "the wheel is not built; it needs python3-pip and python3-wheel"

"$python" -m pip install --quiet --no-index --no-deps --root-user-action=ignore \
    --target site "$1"
[ -n "${VT_ADAPTER_LAUNCHER:-}" ] ||
    mypy --strict --no-error-summary --cache-dir="$built/mypy-cache" site/vtchain_client
export PYTHONPATH="$work/site"
cp "$clients/python/tests/adapter.py" .
run_scenario "$clients/python/README.md" pay.py "$python pay.py" "$python adapter.py"
