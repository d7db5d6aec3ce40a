#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# The .NET SDK's own commands understand a template, and its libraries and
# packages can be used. Nothing is downloaded: the only source is a folder.
export VTCHAIN_CSHARP_COMPILER=roslyn VTCHAIN_CSHARP_OPTIMIZE=-O0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
export DOTNET_CLI_HOME="$tmp" NUGET_PACKAGES="$tmp/packages" DOTNET_NOLOGO=1 \
    DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_GENERATE_ASPNET_CERTIFICATE=false \
    DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE=1 DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1

cd "$tmp"
mkdir feed rules
echo '<configuration><packageSources><clear /><add key="local" value="feed" /></packageSources></configuration>' >nuget.config
cp "$sdk/tests/current/Rules/Fees.cs" rules
grep -v '<Reference' "$sdk/templates/counter/Counter.csproj" >rules/Rules.csproj
dotnet pack rules --disable-build-servers --output feed

# A package that depends on the first, and has a type for storage.
mkdir billing
sed 's|</ItemGroup>|<PackageReference Include="Rules" Version="1.0" />&|' rules/Rules.csproj >billing/Billing.csproj
cat >billing/Bill.cs <<END
public record Bill(int Net, string? Note = null)
{
    public int Gross => Net > 0 ? Fees.Twice(Net) : throw new ArgumentException("The bill is empty.");
}
END
dotnet pack billing --disable-build-servers --output feed

"$vtchain" contract new shop --language csharp
sed -i 's/count.Value + n/count.Value + Fees.Twice((int)n)/' shop/Counter.cs
printf 'deploy c\ncall c add 4 => 8\n' >shop/counter.test
use()
{
    sed "s|</ItemGroup>|$1&|" "$sdk/templates/counter/Counter.csproj" >shop/Counter.csproj
}

use "<Reference Include=\"Rules\" HintPath=\"$(echo "$tmp"/rules/bin/*/*/Rules.dll)\" />"
"$vtchain" contract test shop

# A change outside the contract's folder is noticed.
use '<ProjectReference Include="../rules/Rules.csproj" />'
"$vtchain" contract test shop
echo 'not C#' >rules/Broken.cs
expect 4 'Broken.cs:1' "$vtchain" contract test shop

use '<PackageReference Include="billing" Version="1.0.0" />'
cat >shop/Counter.cs <<END
[VTChain.Contract]
public class Counter
{
    readonly VTChain.StorageCell<Bill> last;

    public int Add(int n) => (last.Value = new Bill(n)).Gross;
}
END
cat >>shop/counter.test <<END
storage c last => {"net": 4, "note": null}
call c add 0 => error ArgumentException Counter.cs:6
END
expect 1 'dotnet restore' "$sdk/build" shop out
dotnet restore shop --disable-build-servers
"$vtchain" contract test shop
expect 0 'Rules.dll 1.0.0.0+' cat shop/build/tools

touch before
dotnet build shop --disable-build-servers -warnaserror
"$vtchain" contract test shop
expect 0 '' test -z "$(find shop/build -name code -newer before)"
echo passed
