#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# desktop.sh - one round in vtchain-ide under Xvfb, by keyboard: edit, save,
# build, publish and quit.
# shellcheck source=tests/system/cli_lib.sh
. "${VT_TEST_SRC_DIR:?run me with make check}/tests/system/cli_lib.sh"
for tool in Xvfb xdotool desktop-file-validate; do
    command -v $tool >/dev/null || { echo "needs $tool"; exit 77; }
done
program=$VT_TEST_BUILD_DIR/vtchain-ide
[ -x "$program" ] || { echo "needs libwebkit2gtk-4.1-dev before configure runs"; exit 77; }
[ -d "$VT_TEST_BUILD_DIR/web-built/pages/ide" ] || { echo "needs npm for the page"; exit 77; }

# GTK and WebKit keep their memory until the process ends. The test has no
# session bus and no graphics card.
export ASAN_OPTIONS="${ASAN_OPTIONS-}:detect_leaks=0" NO_AT_BRIDGE=1 LANG=C.UTF-8 \
    GDK_BACKEND=x11 GSETTINGS_BACKEND=memory WEBKIT_DISABLE_COMPOSITING_MODE=1 \
    DBUS_SESSION_BUS_ADDRESS="unix:path=$work/no-bus"
unset DISPLAY LANGUAGE LC_ALL

# await WHAT COMMAND...
await()
{
    what=$1
    shift
    checks=$((checks + 1))
    deadline=$(($(date +%s) + 180))
    until "$@" >/dev/null 2>&1; do
        [ "$(date +%s)" -lt $deadline ] || { echo "FAIL: $what"; cat ./*.log; exit 1; }
        sleep 0.2
    done
}

expect 0 desktop-file-validate "$VT_TEST_SRC_DIR/core/tools/desktop/vtchain-ide.desktop"
expect 0 "$program" --version
has "$out" "$(vtchain --version | head -n 1)"
expect 1 "$program" .
has "$err" "no display" "vtchain ide"

Xvfb -displayfd 3 -screen 0 1400x900x24 -nolisten tcp 3>display 2>xvfb.log &
pids=$!
trap 'kill $pids 2>/dev/null; wait; rm -rf "$work"' EXIT
await "the display starts" test -s display
DISPLAY=:$(cat display)
export DISPLAY

mkdir projects
expect 0 vtchain contract new projects/counter
"$program" projects --nodes 1 --port "$(reserve_ports)" >window.log 2>&1 &
window=$!
pids="$window $pids"
await "the contract opens" xdotool search --onlyvisible --name '^contract.js'
xdotool search --onlyvisible --name '^contract.js' windowfocus --sync %1

xdotool type '// typed in the window'
xdotool key Return ctrl+s
await "the edit is saved" grep -qx '// typed in the window' projects/counter/contract.js
await "the contract is built" test -s projects/counter/build/counter.vtc
xdotool key ctrl+shift+Return
await "the contract is published" vtchain contract show projects/counter
expect 0 vtchain contract verify projects/counter projects/counter

# Closing with an unsaved edit takes a confirmation, in a native dialog.
xdotool type unsaved
await "the title shows the edit" xdotool search --onlyvisible --name '^\*contract.js'
xdotool key ctrl+q
await "a dialog asks" xdotool search --onlyvisible --name '^VTChain IDE$'
# A dialog that has just appeared may miss a key.
await "the dialog closes" sh -c \
    "! xdotool search --onlyvisible --name '^VTChain IDE$' windowfocus key --window 0 alt+o"
await "the network ends with the window" sh -c '! vtchain status'
expect 0 wait $window
expect 1 grep unsaved projects/counter/contract.js
finish
