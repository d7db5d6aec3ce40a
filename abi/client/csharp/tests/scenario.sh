#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# scenario.sh [ROUNDS [SEED]] - programs outside the checkout install the NuGet
# package, and pass the checks of this SDK and the shared scenario. More ROUNDS
# of damaged input make it a fuzzer.
# shellcheck source=abi/client/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/client/tests/lib.sh"
# shellcheck source=abi/client/csharp/dotnet.sh
. "$clients/csharp/dotnet.sh"

need dotnet
[ -f "$built/csharp/stamp" ] || skip "the package is not built; it needs the .NET SDK 10"

mkdir adapter pay
cp "$clients"/csharp/tests/*.cs* adapter
cp adapter/Consumer.csproj pay
cat >build-and-run <<END
. "$clients/csharp/dotnet.sh"
dotnet_offline "$work/home" "$built/csharp/feed" build "\$1" --output "\$1/out" >&2 &&
    folder=\$1 && shift && exec dotnet "\$folder/out/Consumer.dll" "\$@"
END
sh build-and-run adapter check "${1:-2000}" "${2:-1}"
run_scenario "$clients/csharp/README.md" pay/Program.cs "sh build-and-run pay" \
    "dotnet adapter/out/Consumer.dll"
