# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# tool-path.sh - adds the programs that packaging/install-tools and
# packaging/quickstart put into $VT_TEST_BUILD_DIR/servers to PATH.
for vt_tools in go/bin dotnet/lib/dotnet ethereum/bin jq/bin node/bin; do
    PATH=$VT_TEST_BUILD_DIR/servers/$vt_tools:$PATH
done
PATH=$PATH:/usr/sbin
for vt_tools in usr/bin usr/sbin seaweedfs/bin; do
    PATH=$PATH:$VT_TEST_BUILD_DIR/servers/$vt_tools
done
export PATH
