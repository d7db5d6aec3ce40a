#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Does a build honour a pom's release and dependencies, and the jars in lib?
# It needs both JDKs, and Debian's Maven, Guava and Commons Lang.
# shellcheck source=abi/contract/java/tests/lib.sh
. "$(dirname "$0")/lib.sh"

need node
need mvn
export HOME="$work/home"
repository=$HOME/.m2/repository
cd "$work"

# pom FILE ARTIFACT ELEMENTS
pom() {
    mkdir -p "$(dirname "$1")"
    printf '<project><artifactId>%s</artifactId>\n%s\n</project>\n' "$2" "$3" >"$1"
}

# on ARTIFACT [ELEMENTS]: a dependency
on() {
    echo "<dependency><groupId>acme</groupId><artifactId>$1</artifactId>${2:-}</dependency>"
}

# library ARTIFACT VERSION MEMBERS ELEMENTS: installs a jar with the class acme.ARTIFACT.
library() {
    base=$repository/acme/$1/$2/$1-$2
    pom "$base.pom" "$1" "$4"
    echo "package acme; public class $1 { $3 }" >"$1.java"
    "$jdk/bin/javac" -J-XX:TieredStopAtLevel=1 -cp classes -d classes "$1.java"
    "$jdk/bin/jar" -cf "$base.jar" -C classes "acme/$1.class"
}

echo "Debian's libraries give the answers that they give on a JVM."
programs_contract libraries "$sdk/tests/libraries/src/main/java/Libraries.java"
cp -R "$sdk/tests/libraries/pom.xml" libraries
mkdir libraries/src
cp -R "$sdk/tests/libraries/src/test" libraries/src
jars=/usr/share/java/guava.jar:/usr/share/java/commons-lang3.jar
echo "== Libraries" >expected
"$jdk/bin/java" -Dfile.encoding=UTF-8 -Dstdout.encoding=UTF-8 -cp "$jars" \
    libraries/Libraries.java >>expected
"$sdk/build" libraries out
node "$sdk/tests/run.js" out/code Libraries | diff -u expected -
grep -q '^com.google.guava:guava debian+sha256\.[0-9a-f]\{16\}$' out/tools || fail "$(cat out/tools)"

echo "Parents, imports, exclusions and the nearest version decide the class path."
one='<version>1</version>'
library Rate 1 'public static int get() { return 1; }' ''
library Rate 2 'public static int get() { return 2; }' ''
library Extra 1 'public static int get() { return 0; }' ''
library Tax 1 'public static String of(int n) { return n < 0 ? "" + Extra.get() : n * Rate.get() + "%"; }' \
    "<dependencies>$(on Rate "$one")$(on Extra "$one")</dependencies>"
pom "$repository/acme/bom/1/bom-1.pom" bom "<dependencyManagement><dependencies>
    $(on Tax "$one")$(on Rate '<version>2</version>')</dependencies></dependencyManagement>"
pom shop/pom.xml parent "<dependencyManagement><dependencies>
    $(on bom "$one<type>pom</type><scope>import</scope>")</dependencies></dependencyManagement>"
pom shop/till/pom.xml till "<parent><artifactId>parent</artifactId></parent><dependencies>
    $(on Tax '<exclusions><exclusion><groupId>acme</groupId><artifactId>Extra</artifactId>
    </exclusion></exclusions>')</dependencies>"
echo '@vtchain.Contract public class Till {
    public String tax(int n) { return acme.Tax.of(n); } }' >shop/till/Till.java
printf '[contract]\nlanguage = java\n' >shop/till/contract.ini
cat >shop/till/till.test <<'END'
deploy till
call till tax 4 => "8%"
call till tax -1 => error UnsupportedOperationException "acme.Extra is not supported"
call till tax -1 => error UnsupportedOperationException Till.java:2
END
"$vtchain" contract test shop/till

echo "A jar in lib needs no pom."
mkdir -p plain/lib
cp shop/till/Till.java plain
cp "$repository"/acme/Tax/1/*.jar plain/lib
expect 1 "Till.java:2: acme.Tax.of cannot be used, because acme.Extra" "$sdk/build" plain out
cp "$repository"/acme/Rate/2/*.jar plain/lib
"$sdk/build" plain out
grep -q '^Rate-2.jar sha256' out/tools || fail "$(cat out/tools)"
echo text >plain/lib/broken.jar
expect 1 "broken.jar:1: broken.jar is not a valid jar" "$sdk/build" plain out
mkdir -p META-INF/services
touch META-INF/services/javax.annotation.processing.Processor
rm plain/lib/broken.jar
"$jdk/bin/jar" -cf plain/lib/generator.jar META-INF
expect 1 "generator.jar is an annotation processor" "$sdk/build" plain out
rm -r plain/lib

echo "What cannot be honoured is refused at its line."
refused_pom() {
    pom plain/pom.xml plain "$2"
    expect 1 "plain/pom.xml:$1" "$sdk/build" plain out
}
release() {
    echo "<properties><maven.compiler.release>$1</maven.compiler.release></properties>"
}
refused_pom "2: acme:Rate:3 is not in the local Maven repository, and a build downloads nothing; run \`mvn dependency:resolve\` once, or use a version that is there: 1, 2" \
    "<dependencies>$(on Rate '<version>3</version>')</dependencies>"
refused_pom "2: acme:Tax:[1,) needs a groupId, an artifactId and one exact version" \
    "<dependencies>$(on Tax '<version>[1,)</version>')</dependencies>"
refused_pom "2: contracts cannot be written in Java 25" "$(release 25)"
refused_pom "3: this is not valid XML" "<dependencies>"

echo "The release chooses the language and the JDK."
echo '@vtchain.Contract public class Till { public int kind(String text) {
    return switch (text) { case String s when s.isEmpty() -> 0; default -> 1; }; } }' >plain/Till.java
pom plain/pom.xml plain "$(release 17)"
expect 1 "set maven.compiler.release to 21" "$sdk/build" plain out
pom plain/pom.xml plain "$(release 21)"
find_jdk 21 || fail "there is no JDK 21"
newer=$jdk
find_jdk 17 || fail "there is no JDK 17"
PATH=$newer/bin:$PATH JAVA_HOME=$jdk "$sdk/build" plain out
grep -q '^jdk 21' out/tools || fail "$(cat out/tools)"

echo "Maven compiles a template, as an editor would."
"$vtchain" contract new token --language java --template token
"$vtchain" contract build token
cp -RP /usr/share/maven-repo offline
find offline -type l | while read -r link; do
    ln -sf "$(readlink -m "/usr/share/maven-repo/${link#offline/}")" "$link"
done
mvn -q -o -Dmaven.repo.local="$work/offline" -f token/pom.xml compiler:compile
[ -f token/target/classes/Token.class ] || fail "Maven has compiled nothing"
