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

need dotnet openssl
openssl engine pkcs11 >/dev/null 2>&1 || skip "libengine-pkcs11-openssl is not installed"
[ -f "$built/csharp/stamp" ] || skip "the package is not built; it needs the .NET SDK 10"

mkdir adapter
cp "$clients"/csharp/tests/*.cs* adapter
dotnet_offline "$work/home" "$built/csharp/feed" build adapter --output out
# These programs end before a second compilation of their code could pay off.
dotnet="env DOTNET_TC_CallCounting=0 dotnet"
$dotnet out/Consumer.dll check "${1:-2000}" "${2:-1}"

# The package is installed now, so the README's example needs only the compiler,
# which takes a fraction of the time of a second build.
sdk=$(dotnet --list-sdks | sed -n '$s/\(.*\) \[\(.*\)\]/\2\/\1/p')
printf -- '-reference:"%s"\n' out/VTChain.Client.dll \
    "$sdk"/../../packs/Microsoft.NETCore.App.Ref/*/ref/net10.0/*.dll >references
cat >pay.sh <<END
$dotnet "$sdk/Roslyn/bincore/csc.dll" -nologo -noconfig -warnaserror -nullable \\
    @references -out:out/Pay.dll Pay.cs adapter/obj/*/*/*.GlobalUsings.g.cs >&2 &&
    dotnet exec --runtimeconfig out/Consumer.runtimeconfig.json out/Pay.dll
END
run_scenario "$clients/csharp/README.md" Pay.cs "sh pay.sh" "$dotnet out/Consumer.dll"
