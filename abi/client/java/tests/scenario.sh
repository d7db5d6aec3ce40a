#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# scenario.sh - a Maven project outside the checkout builds against the jar and
# its POM, and passes Checks.java and the shared scenario.
# shellcheck source=abi/client/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/client/tests/lib.sh"

need java mvn
debian=/usr/share/maven-repo
libraries=${JAVA_LIBRARIES:-/usr/share/java}
compilers=$debian/org/apache/maven/plugins/maven-compiler-plugin
[ -d $compilers ] || skip "libmaven-compiler-plugin-java is not installed"
# The POM of a library of that plugin imports JUnit's.
[ -d $debian/org/junit/junit-bom ] || skip "junit5 is not installed"
set -- "$built"/java/repository/vtchain/vtchain-client/*/*.pom
[ -f "$1" ] ||
    skip "the jar is not built; it needs libgoogle-gson-java, libbcprov-java and" \
        "libjna-java"
pom=$1

# Maven runs offline, on a repository of links to Debian's and a copy of ours.
cp -Rs $debian repository
cp -R "$built/java/repository/vtchain" repository
classpath=target/classes:repository/${pom#*/java/repository/}
classpath=${classpath%.pom}.jar

# provide GROUP_FOLDER ARTIFACT JAR: puts Debian's jar where the POM asks for it.
provide()
{
    version=$(sed -n "/>$2</{n;s/.*<version>\(.*\)<.*/\1/p;}" "$pom")
    jar=repository/$1/$2/$version/$2-$version.jar
    mkdir -p "${jar%/*}"
    ln -sf "$libraries/$3" "$jar"
    classpath=$classpath:$jar
}
provide com/google/code/gson gson gson.jar
provide org/bouncycastle bcprov-jdk18on bcprov.jar
provide net/java/dev/jna jna jna.jar

# These programs end before an optimising compiler or generated accessors pay off.
quick="-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Xms128m"
quick="$quick -Dsun.reflect.inflationThreshold=100000"
mkdir -p src/main/java
cp "$clients"/java/tests/*.java src/main/java
cp "$clients/java/tests/pom.xml" .
MAVEN_OPTS=$quick mvn --offline --quiet --batch-mode \
    -Dmaven.repo.local="$work/repository" -Dclient.version="$(basename "${pom%/*}")" \
    -Dcompiler.version="$(basename "$(printf '%s\n' $compilers/*/ | sort -V | tail -n 1)")" \
    compiler:compile

java="java $quick -cp $classpath"
$java Checks
# The scenario numbers the records in the order of the schemas.
sed -n 's/^    public record \(.*\)($/\1/p' \
    "$built/java/sources/vtchain/client/Ledger.java" >records
run_scenario "$clients/java/README.md" Pay.java "$java Pay.java" \
    "$java Adapter records"
