#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# scenario.sh - a Maven project outside the checkout builds against the jar and
# its POM, and passes Checks.java and the shared scenario.
# shellcheck source=abi/client/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/client/tests/lib.sh"

# shellcheck source=abi/client/java/tests/maven.sh
. "$clients/java/tests/maven.sh"

set -- "$built"/java/repository/vtchain/vtchain-client/*/*.pom
[ -f "$1" ] ||
    skip "the jar is not built; it needs libgoogle-gson-java, libbcprov-java and" \
        "libjna-java"
mkdir -p src/main/java
cp "$clients"/java/tests/*.java src/main/java
compile_with_maven "$built/java/repository"

java="java $quick -cp $classpath"
$java Checks
# The scenario numbers the records in the order of the schemas.
sed -n 's/^    public record \(.*\)($/\1/p' \
    "$built/java/sources/vtchain/client/Ledger.java" >records
run_scenario "$clients/java/README.md" Pay.java "$java Pay.java" \
    "$java Adapter records"
