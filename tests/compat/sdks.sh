#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# sdks.sh [LANGUAGE...]: the release's client programs pass its scenario against
# our nodes, first with the release's SDK and then with ours.
# shellcheck disable=SC2317
caller_home=$HOME
# shellcheck source=tests/compat/lib.sh
. "$VT_TEST_SRC_DIR/tests/compat/lib.sh"

sources=$(sources_of "$release")
# Package managers and compilers find their settings and caches there.
HOME=$caller_home
unset MAKEFLAGS MAKELEVEL

# A scenario's script takes the SDK from VT_TEST_BUILD_DIR, and its Python part
# takes the nodes and the vectors from there. This interpreter gives that part
# our nodes, and the vectors of the SDK's build, which has the same records.
vectors=abi/client/tests/vectors
mkdir -p "mixed/${vectors%/*}"
ln -s "$current/vtchain" mixed
cat >python <<END
#!/bin/sh
export VT_TEST_BUILD_DIR='$work/mixed'
exec '${VT_TEST_PYTHON:-python3}' "\$@"
END
# No release knows the flag that ends a rotated account's entry. Our SDKs pass
# over it, so that the record keeps its released fields; our scenario checks that.
# The release's programs also know none of the later records.
cat >"mixed/$vectors" <<END
#!/bin/sh
released=\$('$release/$vectors' | jq -cs 'map(.name) | unique')
'$work/mixed/all-vectors' | jq -c --argjson released "\$released" '
    select(.name | IN(\$released[])) |
    if .value.is_rotated == "1n" then .bytes |= .[:-2] else . end | del(.value.is_rotated)'
END
chmod +x python "mixed/$vectors"

# java_members BUILD: each public member of the Java SDK after its class.
java_members()
{
    find "$1/client-built/java/classes" -name '*.class' -exec javap -public {} + |
        awk '/^[a-z].*\{$/ { type = $0 } /^ / && type ~ /^public/ { print type $0 }' |
        sort
}

# csharp_members BUILD: the signature of each method of the API, without defaults.
csharp_members()
{
    find "$1/client-built/csharp" -name Api.g.cs -exec cat {} + |
        awk '/^    public Task</ { line = "" } { line = line $0 }
            /\) =>$/ && line ~ /^    public Task</ { print line; line = "" }' |
        sed 's/ = null//g; s/ = default//' | sort
}

[ $# -gt 0 ] || set -- c csharp go java python typescript
for language; do
    for build in "$release" "$current"; do
        echo "== $language with the SDK of $build"
        target=client-$language
        [ "$language" != c ] || target=all
        require make -s -C "$build" runtimes "$target" "$vectors"
        ln -sf "$build/$vectors" mixed/all-vectors
        expect 0 env VT_TEST_SRC_DIR="$sources" VT_TEST_BUILD_DIR="$build" \
            VT_TEST_PYTHON="$work/python" "$sources/abi/client/$language/tests/scenario.sh"
    done
    if [ "$language" = java ] || [ "$language" = csharp ]; then
        "${language}_members" "$release" >released
        require test -s released
        same "$("${language}_members" "$current" | comm -23 released -)" "" \
            "lost members of the SDK for $language"
    fi
done
finish
