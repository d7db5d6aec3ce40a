#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs Gendarme on the translator, the SDK and the templates. The build already
# treats the compiler's warnings about the first two as errors.
export VTCHAIN_CSHARP_COMPILER=mcs
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
need gendarme

cp "$tools"/*.dll "$tools/Translator.exe" "$tmp"
cd "$tmp"
mcs -warnaserror -nowarn:649 -langversion:7.2 -target:library -r:VTChain.dll \
    -r:System.Numerics -out:Templates.dll "$sdk"/templates/*/*.cs
for rules in correctness concurrency security; do
    gendarme --quiet --set $rules --severity medium+ --confidence normal+ \
        Translator.exe VTChain.dll Templates.dll
done
