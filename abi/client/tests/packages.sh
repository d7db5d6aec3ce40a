#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# packages.sh VERSION - each SDK is installed from a copy of client-packages into
# an empty project, by its ecosystem's tool, and makes the payment of its README.
# Libraries of others come from this machine, so that it needs no network.
# The loop at the end calls the functions by their names:
# shellcheck disable=SC2317
# shellcheck source=abi/client/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/client/tests/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"
# shellcheck source=abi/client/csharp/dotnet.sh
. "$clients/csharp/dotnet.sh"
# shellcheck source=abi/client/java/tests/maven.sh
. "$clients/java/tests/maven.sh"

version=$1
packages=$work/packages
cp -R "$VT_TEST_BUILD_DIR/client-packages" "$packages"

# example LANGUAGE: the first program of that README, for our node.
example()
{
    awk '/^```/ && inside { exit } inside; /^```[a-z]/ && $0 != "```sh" { inside = 1 }' \
        "$clients/$1/README.md" | sed "s/127.0.0.1:7201/$VTCHAIN_NODE/"
}

use_c()
{
    tar xf "$packages/c/vtchain-client-$version-$(uname -m).tar.gz"
    example c >pay.c
    export PKG_CONFIG_PATH="$PWD/vtchain-client/lib/pkgconfig"
    # shellcheck disable=SC2046 # a list of flags
    $VT_TEST_CC -o pay pay.c $(pkg-config --cflags --libs vtchain-client) \
        -Wl,-rpath,"$(pkg-config --variable=libdir vtchain-client)"
    ./pay
}

use_csharp()
{
    cat >Shop.csproj <<END
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <OutputType>Exe</OutputType>
    <TargetFramework>net10.0</TargetFramework>
    <ImplicitUsings>enable</ImplicitUsings>
    <UseAppHost>false</UseAppHost>
  </PropertyGroup>
  <ItemGroup>
    <PackageReference Include="VTChain.Client" Version="$version" />
  </ItemGroup>
</Project>
END
    example csharp >Program.cs
    dotnet_offline "$PWD/.home" "$packages/csharp" build --output out
    dotnet out/Shop.dll
}

use_go()
{
    export GOENV=off GOWORK=off GOTOOLCHAIN=local GOPATH="$PWD/.go" CGO_ENABLED=1 CC=gcc \
        GOPROXY="file://$packages/go" GONOSUMDB=vtchain.example \
        GOFLAGS='-mod=mod -modcacherw'
    go mod init shop
    go mod edit -replace "vtchain/client=vtchain.example/client@v$version" \
        -require "vtchain/client@v$version"
    for name in crypto net sys term text; do
        go mod edit -replace "golang.org/x/$name=/usr/share/gocode/src/golang.org/x/$name"
    done
    example go >pay.go
    go run .
    grep -q "^vtchain.example/client v$version h1:" go.sum
}

use_java()
{
    mkdir -p src/main/java
    example java >src/main/java/Pay.java
    compile_with_maven "$packages/java"
    java -cp "$classpath" Pay
}

# pay_with_python PACKAGE
pay_with_python()
{
    "$python" -m pip install --quiet --no-index --no-deps --no-build-isolation \
        --root-user-action=ignore --target site "$packages/python/$1"
    test -f site/vtchain_client/py.typed
    example python >pay.py
    PYTHONPATH=site "$python" pay.py
}

use_wheel()
{
    pay_with_python "vtchain_client-$version-py3-none-any.whl"
}

use_sdist()
{
    pay_with_python "$(cd "$packages/python" && echo vtchain?client-"$version".tar.gz)"
}

use_typescript()
{
    cp -R "$built"/typescript/node_modules/@noble "$built"/typescript/node_modules/@scure "$work"
    echo '{"type": "module"}' >package.json
    npm install --offline --install-links --ignore-scripts --no-audit --no-fund \
        --no-update-notifier "$packages/typescript/vtchain-client-$version.tgz" \
        "$work"/@noble/* "$work/@scure/base"
    test -f node_modules/@vtchain/client/dist/index.d.ts
    test -f node_modules/@vtchain/client/LICENSE
    example typescript >pay.js
    node pay.js
}

# has_payments COUNT: the chain burns a little of each.
has_payments()
{
    vtchain account show "$bob" --json |
        satisfies "((.balances[0].amount | tonumber) - $first) / 12.5 | round == $1"
}

start_single_node
bob=$(vtchain key address bob)
first=$(vtchain account show "$bob" --json | jq -r '.balances[0].amount // 0')
count=0
for package in c csharp go java wheel sdist typescript; do
    echo "== $package"
    mkdir "$work/$package"
    ln -s "$net" "$work/$package/net"
    (cd "$work/$package" && "use_$package")
    count=$((count + 1))
    expect 0 has_payments "$count"
    same "$(grep -rlF -e "$VT_TEST_SRC_DIR" -e "$VT_TEST_BUILD_DIR" "$work/$package" \
        --include='*[Vv][Tt][Cc]hain*' || true)" "" "installed files that name our folders"
done
finish
