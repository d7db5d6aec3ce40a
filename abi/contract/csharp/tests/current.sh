#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Current C# with the .NET SDK: projects, lost effects, tasks and garbage.
export VTCHAIN_CSHARP_COMPILER=roslyn
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

cp -R "$sdk/tests/current" "$tmp"
chmod -R u+w "$tmp"
cd "$tmp/current"
mkdir Drafts Tests
echo 'not C#' | tee Drafts/Draft.cs >Tests/ShopTests.cs
echo '<Project Sdk="Microsoft.NET.Sdk" />' >Tests/Tests.csproj
grep -no 'fails: [a-z]*' Current.cs | sed 's/\(.*\):fails: \(.*\)/s,@\2@,Current.cs:\1,/' >"$tmp/places"
sed -i -f "$tmp/places" current.test
VTCHAIN_CSHARP_OPTIMIZE=-O0 "$vtchain" contract test .

# What .NET's tools write beside a project causes no second build.
mkdir -p obj/Debug Tests/bin
touch obj/Debug/Current.dll Tests/bin/Tests.dll "$tmp/before"
expect 0 '' "$vtchain" contract bindings . --language csharp
expect 0 '' test -z "$(find build -name code -newer "$tmp/before")"

refuses_marked lost Lost.cs

# refused TEXT XML: a project with this on line 2 does not build.
refused()
{
    printf '<Project Sdk="Microsoft.NET.Sdk">\n%s\n</Project>\n' "$2" >Current.csproj
    expect 1 "Current.csproj:2: $1" "$sdk/build" . "$tmp/out"
}

refused 'the property PublishAot' '<PropertyGroup><PublishAot>true</PublishAot></PropertyGroup>'
refused 'the element Target' '<Target Name="Generate" />'
refused 'the packages are not restored' '<ItemGroup><PackageReference Include="A" /></ItemGroup>'
refused 'projects refer to each other' '<ItemGroup><ProjectReference Include="Current.csproj" /></ItemGroup>'
echo passed
