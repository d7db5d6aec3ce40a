# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# The part of `build` that reads Cargo.toml and runs Cargo. The contract's folder
# is the current one.
: "${sdk:?}" "${out:?}" "${work:?}" "${root:?}" "${rustc:?}" "${target:?}" "${std_paths:?}"
source=$PWD

# settings FILE: prints "section key value" for each setting of a TOML or INI
# file, and "section" for each heading. Quotes and spaces are left out.
settings()
{
    [ ! -f "$1" ] || tr -d "\"' \t\r" <"$1" | awk '
        { sub(/[#;].*/, "") }
        /^\[/ { gsub(/[][]/, ""); print section = $0 }
        sub(/=/, " ") { print section, $0 }'
}

manifest=$(settings Cargo.toml)
features=$(settings contract.ini | sed -n 's/^rust features //p')
default_features=$(settings contract.ini | sed -n 's/^rust default_features //p')
settings contract.ini | grep '^rust ' |
    grep -vE '^rust (features .*|default_features (true|false))$' >"$work/unknown" || :
if [ -s "$work/unknown" ]; then
    fail 1 "contract.ini:$(grep -n -m 1 '\[rust' contract.ini | cut -d : -f 1): [rust] has" \
        "features = NAME, ... and default_features = true or false, but not:" \
        "$(head -n 1 "$work/unknown" | cut -d ' ' -f 2-)"
fi

# Would rustc alone give the source another meaning than Cargo does?
needs_cargo()
{
    [ -f Cargo.toml ] || return 1
    [ -n "$features" ] || [ -f build.rs ] ||
        echo "$manifest" | grep -vxE 'lib path src/lib.rs|features default \[\]' |
        grep -qE '^(lib path|features default|package build|package edition.*workspace)[ :={]'
}

uses_crates()
{
    echo "$manifest" | grep -E '^(target\..*\.)?dependencies[ .]' |
        grep -qvE '^dependencies[ .]vtchain($|[ .])'
}

# Cargo reads the settings of every folder above its current one, and of its
# home. It therefore runs in the root folder, with a home of its own.
run_cargo()
(
    command=$1
    shift
    cd /
    isolated CARGO_HOME="$out/cargo/home" CARGO_TARGET_DIR="$products" \
        RUSTC="$rustc" RUSTC_WRAPPER="$sdk/../rustc-wrapper" \
        VTCHAIN_CONTRACT_DIR="$source" VTCHAIN_STD_PATHS="$std_paths" VTCHAIN_MIR="$mir" \
        CARGO_PROFILE_RELEASE_PANIC=abort CARGO_PROFILE_RELEASE_LTO=true \
        CARGO_PROFILE_RELEASE_OVERFLOW_CHECKS=true CARGO_PROFILE_RELEASE_STRIP=symbols \
        CARGO_PROFILE_RELEASE_CODEGEN_UNITS=1 CARGO_INCREMENTAL=0 \
        "$cargo" "$command" --offline --quiet --manifest-path="$source/Cargo.toml" "$@"
)

find_cargo()
{
    cargo=$(command -v "${CARGO:-$root/bin/cargo}") || cargo=false
    cargo_version=$("$cargo" --version | cut -d ' ' -f 2)
    minor=$(echo "$cargo_version" | cut -d . -f 2)
    [ "${minor:-0}" -lt 64 ] || return 0
    fail 3 "This project needs Cargo 1.64 or later, beside $rustc or named by CARGO." \
        "Install it with rustup, or with: sudo apt install cargo"
}

# Sets $workspace, and puts the SDK where the manifests expect it.
find_workspace()
{
    workspace=$source
    while [ -n "$workspace" ] && ! settings "$workspace/Cargo.toml" | grep -q '^workspace'; do
        workspace=${workspace%/*}
    done
    : "${workspace:=$source}"
    for folder in "$source" "$workspace"; do
        path=$(settings "$folder/Cargo.toml" |
            sed -n 's:.*vtchain .*path[ =]\([^,}]*build/sdk\).*:\1:p' | head -n 1)
        if [ -n "$path" ] && { [ -L "$folder/$path" ] || [ ! -e "$folder/$path" ]; }; then
            mkdir -p "$folder/${path%/*}"
            ln -sfn "$sdk" "$folder/$path"
        fi
    done
}

# Of the project's own settings, only those that `cargo vendor` prints count.
configure_cargo()
{
    config=$workspace/.cargo/config.toml
    [ -f "$config" ] || config=/dev/null
    vendor=$(sed -n "s/^ *directory *= *[\"']\([^\"']*\).*/\1/p" "$config" | head -n 1)
    case ${vendor:=vendor} in /*) ;; *) vendor=$workspace/$vendor ;; esac
    mkdir -p "$out/cargo/home" "$out/cargo/empty"
    [ -d "$vendor" ] || vendor=$out/cargo/empty
    ln -sfn "$vendor" "$out/cargo/vendor"
    {
        printf '[source.crates-io]\nreplace-with = "vendored-sources"\n'
        printf '[source.vendored-sources]\ndirectory = "vendor"\n'
        awk '/^ *\[/ { is_copied = /^ *\[source\."/ } is_copied' "$config"
    } >"$out/cargo/home/config.toml"
    grep -nE '^ *(rustflags|linker|\[env|\[profile|\[patch)' "$config" |
        sed 's,:.*,: warning: a contract is built without this setting,; s,^,.cargo/config.toml:,' >&2
}

# Builds $work/code and $mir, and lists the crates in $work/crates.
compile_with_cargo()
{
    find_cargo
    find_workspace
    configure_cargo
    # The workspace may change outside of this folder, so Cargo must always look.
    echo cargo >"$out/sources"
    products=$out/cargo/${sdk_digest:?}
    # It stays beside the code, because Cargo does not compile an unchanged crate again.
    mir=$products/contract.mir
    set -- --target="$target" ${features:+"--features=$features"}
    [ "$default_features" != false ] || set -- "$@" --no-default-features
    [ ! -f "$workspace/Cargo.lock" ] || set -- "$@" --locked
    if ! run_cargo tree "$@" --edges=normal,build --prefix=none >"$work/tree" 2>"$work/errors"; then
        echo "Cargo.toml:1: error: Cargo cannot use this project offline. If crates are" \
            "missing or Cargo.lock is out of date, run \`cargo vendor\` in $workspace" >>"$work/errors"
        return 1
    fi
    {
        echo "cargo $cargo_version"
        for file in /.cargo/config /.cargo/config.toml; do
            [ ! -f $file ] || echo "cargo-configuration $(digest $file)"
        done
        sed -n '2,$s/^\([^ ]*\) v\([^ ]*\).*/\1 \2/p' "$work/tree" |
            grep -vE '^vtchain(-macros)? ' | sort -u | sed 's,^,crate:,'
    } >"$work/crates"
    run_cargo rustc "$@" --release --lib --crate-type=cdylib \
        --message-format=json-render-diagnostics,json-diagnostic-short \
        -- -C "link-arg=-zstack-size=${stack:?}" >"$work/products" 2>"$work/errors" || return 1
    cp "$products/$target/release/$(sed -n 's,.*/\([^/"]*\.wasm\)".*,\1,p' "$work/products" |
        tail -n 1)" "$work/code"
}
