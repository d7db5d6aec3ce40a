# SPDX-License-Identifier: Apache-2.0
#
# includes.awk - what kind of header an #include names. sort_of(include) gives
# "config", "vt", "room", "third" or "system"; "" for a header that nobody
# listed: a library's belongs into doors(), one of C, POSIX or the compiler
# into the list of system headers. name_of(include) is the name between the
# delimiters.

function is_include(line)
{
    return line ~ /^[ \t]*#[ \t]*include[ \t]*["<]/
}

function name_of(line)
{
    sub(/^[ \t]*#[ \t]*include[ \t]*["<]/, "", line)
    sub(/[">].*$/, "", line)
    return line
}

# Where a library's header may be included: a space-separated list of path
# prefixes; "" for headers that are no library's. This is the table of doors.
function doors(name)
{
    # the suite for vendors looks at files and at what is mapped
    if (name == "elf.h" || name == "link.h") {
        return "core/plugin/ core/tools/conform/"
    }
    if (name == "ltdl.h") {
        return "core/plugin/"
    }
    if (name == "dlfcn.h") {
        return "core/plugin/ core/net/libcurl.c"
    }
    if (name == "zstd.h") {
        return "core/archive/object.c"
    }
    if (name ~ /^cjose\//) {
        return "core/api/jwt.c"
    }
    if (name == "csv.h") {
        return "core/tools/cli/csv/records.c"
    }
    if (name == "zip.h") {
        return "core/modules/applications/cli/bundle.c core/tools/cli/csv/package.c " \
            "core/tools/cli/zip_memory.h tests/support/xlsx.h"
    }
    if (name == "expat.h") {
        return "core/tools/cli/csv/package.c"
    }
    if (name ~ /^webkit2\//) {
        return "core/tools/desktop/"
    }
    if (name == "ini.h") {
        return "core/config/"
    }
    if (name == "event2/http.h" || name == "event2/http_struct.h" ||
        name == "event2/keyvalq_struct.h") {
        return "core/api/ plugins/service/web/query.c"
    }
    if (name == "jansson.h") {
        return "core/json/ plugins/service/ plugins/settlement/"
    }
    if (name ~ /^curl\//) {
        return "core/net/libcurl.h plugins/service/webhook/ plugins/signer/remote/ " \
            "plugins/service/common/upstream.c"
    }
    if (name == "libpq-fe.h") {
        return "plugins/common/postgres.h"
    }
    if (name == "sqlite3.h") {
        return "plugins/service/common/"
    }
    if (name ~ /^event2\//) {
        return "core/net/ core/api/ core/tools/cli/web_server.c " \
            "plugins/common/http/ plugins/service/common/ plugins/service/web/ " \
            "plugins/service/ethrpc/"
    }
    if (name == "openssl/ssl.h") {
        return "core/net/ plugins/common/http/tls_session.c plugins/service/common/certificate.c"
    }
    if (name ~ /^openssl\/(x509|x509v3|x509_vfy|pem|asn1|bio|bn|ec|err|objects)\.h$/) {
        return "core/identity/ core/net/ core/api/jwt.c plugins/settlement/timestamp/ " \
            "plugins/engine/evm/precompile_ " \
            "plugins/signature/common/ plugins/signature/mldsa/ " \
            "plugins/common/http/tls_session.c plugins/service/common/certificate.c"
    }
    if (name ~ /^openssl\//) {
        return "core/base/ core/identity/ plugins/signature/ed25519/ " \
            "plugins/signature/common/ plugins/signature/mldsa/ " \
            "plugins/engine/evm/precompile_ " \
            "plugins/signature/passkey/ plugins/service/ethrpc/websocket.c " \
            "plugins/settlement/ plugins/service/webhook/ " \
            "packaging/kit/signature/"
    }
    if (name == "gmp.h" || name == "blst.h") {
        return "plugins/engine/evm/precompile_"
    }
    if (name == "seccomp.h") {
        return "core/isolate/"
    }
    if (name ~ /^secp256k1/) {
        return "plugins/signature/schnorr/ plugins/settlement/ " \
            "plugins/signature/secp256k1/ plugins/common/ethereum/recover.h"
    }
    if (name ~ /^p11-kit\//) {
        return "plugins/signer/pkcs11/"
    }
    if (name ~ /^leveldb\//) {
        return "plugins/storage/leveldb/"
    }
    if (name ~ /^wslay\//) {
        return "plugins/service/ethrpc/websocket.c"
    }
    if (name ~ /^nats\//) {
        return "plugins/service/nats/"
    }
    if (name == "check.h") {
        return "tests/"
    }
    return ""
}

function is_system(name)
{
    return name ~ /^(assert|complex|ctype|errno|fenv|float|inttypes|iso646|limits|locale|math|setjmp|signal|stdalign|stdarg|stdatomic|stdbit|stdbool|stdckdint|stddef|stdint|stdio|stdlib|stdnoreturn|string|tgmath|threads|time|uchar|wchar|wctype)\.h$/ ||
        name ~ /^(dirent|dlfcn|endian|fcntl|fnmatch|ftw|getopt|glob|grp|iconv|libgen|link|malloc|netdb|poll|pthread|pwd|regex|sched|search|semaphore|spawn|strings|sysexits|syslog|termios|unistd|utime)\.h$/ ||
        name ~ /^(arpa|linux|net|netinet|sys)\/[a-z0-9_]+\.h$/ ||
        name ~ /^([a-z]*mmintrin|x86intrin|cpuid|arm_acle|arm_neon)\.h$/
}

function sort_of(line,    name, quoted)
{
    name = name_of(line)
    quoted = line ~ /include[ \t]*"/
    if (quoted) {
        return name == "config.h" ? "config" : "room"
    }
    if (name ~ /^vt\//) {
        return "vt"
    }
    if (is_system(name)) {
        return "system"
    }
    return doors(name) != "" ? "third" : ""
}
