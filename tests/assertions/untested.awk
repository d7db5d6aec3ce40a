# SPDX-License-Identifier: Apache-2.0
#
# Reads cases.txt and then shell libraries. Reports each function that fails a
# test or compares values by itself, unless a case expects it to fail.
NR == FNR {
    if (/^\[/) {
        library = $NF
        gsub(/[][]/, "", library)
    } else if (!/^#/ && !/ => passes$/) {
        sub(/ => .*/, "")
        for (i = split($0, words, /[^a-z_0-9]+/); i > 0; i--) {
            tested[library, words[i]] = 1
        }
    }
    next
}
/^[a-z_0-9]+\(\)/ { name = substr($0, 1, index($0, "(") - 1); next }
/^}/ { name = "" }
name == "" || /^ *#/ || (FILENAME, name) in tested { next }
/(^|[|&;{)]) *(fail|record_failure|same|has|satisfies|jq -e[a-z]*|exit 1)([ ;]|$)/ {
    printf "%s:%d: add a case in which %s fails to tests/assertions/cases.txt\n",
        FILENAME, FNR, name
    name = ""
    found = 1
}
END { exit found }
