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

"$vtchain" contract new shop --language csharp
sed -i 's/count.Value + n/count.Value + Fees.Twice((int)n)/' shop/Counter.cs
printf 'deploy c\ncall c add 4 => 8\n' >shop/counter.test
use()
{
    sed "s|</ItemGroup>|$1&|" "$sdk/templates/counter/Counter.csproj" >shop/Counter.csproj
}

use "<Reference Include=\"Rules\" HintPath=\"$(echo "$tmp"/rules/bin/*/*/Rules.dll)\" />"
"$vtchain" contract test shop
use '<PackageReference Include="Rules" Version="1.0.0" />'
expect 1 'dotnet restore' "$sdk/build" shop out
dotnet build shop --disable-build-servers -warnaserror
"$vtchain" contract test shop
expect 0 '' "$sdk/build" shop out
expect 0 'Rules.dll 1.0.0.0+' cat out/tools
echo passed
