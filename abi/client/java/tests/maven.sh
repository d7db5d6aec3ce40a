# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154
#
# maven.sh - builds a user's project without the network; sourced after lib.sh.
need java mvn
debian=/usr/share/maven-repo
compilers=$debian/org/apache/maven/plugins/maven-compiler-plugin
[ -d $compilers ] || skip "libmaven-compiler-plugin-java is not installed"
# The POM of a library of that plugin imports JUnit's.
[ -d $debian/org/junit/junit-bom ] || skip "junit5 is not installed"

# These programs end before an optimising compiler or generated accessors pay off.
quick="-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Xms128m"
quick="$quick -Dsun.reflect.inflationThreshold=100000"

# provide GROUP_FOLDER ARTIFACT JAR: puts Debian's jar where the POM asks for it.
provide()
{
    wanted=$(sed -n "/>$2</{n;s/.*<version>\(.*\)<.*/\1/p;}" "$pom")
    jar=repository/$1/$2/$wanted/$2-$wanted.jar
    mkdir -p "${jar%/*}"
    ln -sf "${JAVA_LIBRARIES:-/usr/share/java}/$3" "$jar"
    classpath=$classpath:$jar
}

# compile_with_maven REPOSITORY: compiles src/main/java against the client, which
# Maven takes from that folder, and sets $classpath. All else comes from Debian.
compile_with_maven()
{
    pom=$(find "$1" -name '*.pom')
    classpath=target/classes:repository/${pom#"$1"/}
    classpath=${classpath%.pom}.jar
    cp -Rs $debian repository
    provide com/google/code/gson gson gson.jar
    provide org/bouncycastle bcprov-jdk18on bcprov.jar
    provide net/java/dev/jna jna jna.jar
    cp "$clients/java/tests/pom.xml" .
    MAVEN_OPTS=$quick mvn --offline --quiet --batch-mode --strict-checksums \
        -Daether.offline.protocols=file -Dclient.repository="file://$1" \
        -Dmaven.repo.local="$PWD/repository" -Dclient.version="$(basename "${pom%/*}")" \
        -Dcompiler.version="$(basename "$(printf '%s\n' $compilers/*/ | sort -V | tail -n 1)")" \
        compiler:compile
}
