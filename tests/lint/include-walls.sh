#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Does every file include only what its floor may see? A room of core sees the
# rooms below it; a plugin sees <vt/>, its own folder, its library and the
# common folders above it; the ABI sees <stddef.h>, <stdint.h> and
# itself. A part of core/chain sees the parts below it, through one header each.
# The HTTP server in plugins/common is for core/api and the service plugins,
# and its TLS sessions also for core/net/https.h.
# Its Ethereum encodings are for all plugins, and for core/wire/ethereum.h.
# Contracts and their SDKs see nothing of the node. The C client library sits on
# top of the core, like the command line, but sees only what a client needs; its
# public header sees nothing of it. Tests see everything.
# The folders cli/, conform/ and sim/ of a module belong to those tools.
# Its rpc.c, monitor.c and other folders are the layer "service", above the API.
. "$(dirname "$0")/lib.sh"

lint_files 'core/*.[ch]' 'abi/*.[ch]' 'plugins/*.[ch]' |
    grep -v '/tests/' >"$lint_tmp/list" || true
lint_awk "$lint_tmp/list" '
BEGIN {
    may["base"] = "base"
    may["wire"] = "base wire"
    may["config"] = "base config"
    may["json"] = "base json"
    may["ledger"] = "base json wire config ledger"
    may["modules"] = may["ledger"] " modules"
    may["identity"] = "base wire config identity"
    may["plugin"] = "base json wire config plugin"
    may["isolate"] = "base wire config plugin isolate"
    may["chain"] = "base json wire config ledger modules identity plugin isolate chain"
    may["net"] = may["chain"] " net"
    may["sim"] = may["chain"] " sim"
    may["conform"] = may["sim"] " conform"
    may["monitor"] = may["net"] " monitor"
    may["archive"] = may["net"] " archive"
    may["api"] = may["monitor"] " archive api"
    may["service"] = may["api"] " service"
    may["light"] = may["api"] " light"
    may["node"] = may["light"] " node"
    # the one arrow sideways: `vtchain node` runs the daemon
    may["cli"] = may["node"] " service sim conform cli"
    # The parts of core/chain from the bottom up, each with its header. The
    # files directly in core/chain are below all of them.
    parts = split("log/disk epoch/epochs consensus/consensus mempool/intake " \
        "pipeline/pipeline sync/sync duties/duties driver/driver", door, " ")
    for (i = 1; i <= parts; i++) {
        floor_of[substr(door[i], 1, index(door[i], "/") - 1)] = i
    }
    # The driver implements chain.h, so the other parts must not call it.
    while ((getline line <"core/chain/chain.h") > 0) {
        if (line ~ /^[a-z]/ && match(line, /vt_chain_[a-z_]+\(/)) {
            of_driver[substr(line, RSTART, RLENGTH)] = 1
        }
    }
}
function between_parts(name, part,    other, own, wanted)
{
    if (split(name, other, "/") < 3 || other[1] != "chain") {
        return
    }
    wanted = floor_of[other[2]]
    own = 4 in part ? floor_of[part[3]] : 0
    if (part[2] != "chain") {
        if (name != "chain/epoch/follow.h") {
            report(name " is private to core/chain: use chain/chain.h")
        }
    } else if (wanted == "" || own == "") {
        report("give the new part of core/chain a floor in include-walls.sh")
    } else if (wanted > own) {
        report(name " is not below: return a value, or add a hook to chain/context.h")
    } else if (wanted < own && name != "chain/" door[wanted] ".h") {
        report("include chain/" door[wanted] ".h, the header of that part")
    }
}
# A module includes only the modules that its schema lists under `uses`. Writes
# are declared in internal.h; the bank also writes the accounts of the kernel.
function between_modules(name, part,    other, schema, line, uses)
{
    split(name, other, "/")
    if (index(FILENAME, "core/" other[1] "/" (3 in other ? other[2] "/" : "")) == 1) {
        return
    }
    if (name ~ /^(ledger|modules\/.*)\/internal\.h$/ && part[3] != "bank") {
        report(name " is private: call a function of its public header")
    } else if (part[2] == "modules" && other[1] == "modules") {
        schema = "core/modules/" part[3] "/schema.yaml"
        while ((getline line <schema) > 0) {
            uses = line ~ /^uses:/ ? line : uses
        }
        close(schema)
        if (uses !~ "[[ ]" other[2] "[],]") {
            report("add " other[2] " to `uses` in " schema)
        }
    }
}
function in_core(name, line,    part, room)
{
    split(FILENAME, part, "/")
    if (part[2] == "tools") {
        part[2] = part[3]
    } else if (part[2] == "modules" && part[4] ~ /^(cli|conform|sim)$/) {
        part[2] = part[4]
    }
    if (line !~ /"/ || name == "config.h") {
        return
    }
    if (!(part[2] in may)) {
        report("core/" part[2] " is no room that include-walls.sh knows: give it a floor")
        return
    }
    if (part[2] == "api" && name ~ /^\.\.\/\.\.\/plugins\/common\/http\/(head|http|share)\.h$/) {
        return
    }
    if (FILENAME == "core/net/https.h" && name == "../../plugins/common/http/tls_session.h") {
        return
    }
    if (FILENAME == "core/wire/ethereum.h" && name ~ /^\.\.\/\.\.\/plugins\/common\/ethereum\//) {
        return
    }
    if (name !~ /^[a-z]+\//) {
        report("say \"" part[2] "/" name "\": includes in core start with their room")
        return
    }
    between_modules(name, part)
    between_parts(name, part)
    if (part[2] == "modules" && (5 in part || part[4] ~ /^(rpc|monitor)\.c$/)) {
        part[2] = "service"
    }
    room = substr(name, 1, index(name, "/") - 1)
    if (name ~ /^modules\/[a-z]+\/cli\//) {
        room = "cli"
    } else if (name ~ /^modules\/[a-z]+\/sim\//) {
        room = "sim"
    } else if (name ~ /^modules\/[a-z]+\/[a-z]+\//) {
        room = "service"
    }
    if (index(" " may[part[2]] " ", " " room " ") == 0) {
        report("core/" part[2] " may not see " name ": it is not below")
    }
}
function in_plugin(name, line,    part)
{
    split(FILENAME, part, "/")
    if (line !~ /"/ || name == "config.h" || name ~ /^\.\.\/\.\.\/common\/[a-z0-9_]+\.h$/) {
        return
    }
    if (part[2] == "service" && name ~ /^\.\.\/\.\.\/common\/http\/(http|tls_session)\.h$/) {
        return
    }
    if (name ~ /^\.\.\/\.\.\/common\/ethereum\/[a-z]+\.h$/) {
        return
    }
    if (part[2] == "consensus" && name ~ /^(\.\.\/)?common\/[a-z0-9_]+\.h$/) {
        return
    }
    if (part[2] ~ /^(service|settlement|signature|storage)$/ && name ~ /^\.\.\/common\/[a-z0-9_]+\.h$/) {
        return
    }
    if (name ~ /\//) {
        report("a plugin may not see " name ": only <vt/>, its own folder and its library")
    }
}
function in_client_library(name, line)
{
    if (FILENAME ~ /\/vtchain-client\.h$/) {
        if (name !~ /^(stddef|stdint)\.h$/) {
            report("the public header includes <stddef.h> and <stdint.h> only, not " name)
        }
    } else if (line ~ /"/ && name ~ /\// && name !~ /^(base|json|wire)\// &&
        name !~ /^(identity\/(keyfile|secret)|ledger\/(ledger|store))\.h$/ &&
        name !~ /^(modules\/[a-z]+\/schema|api\/(client|codes)|light\/inclusion)\.h$/) {
        report("the client library may not see " name)
    }
}
FILENAME ~ /^core\/chain\/.*\.c$/ && FILENAME !~ /\/driver\// && !/^ *\/?\*/ {
    for (call in of_driver) {
        if (index($0, call) > 0) {
            report(call ") belongs to core/chain/driver, which is not below")
        }
    }
}
!is_include($0) { next }
{ name = name_of($0) }
sort_of($0) == "" {
    report("<" name "> is neither a header of C or POSIX nor a library with a door: see tests/lint/includes.awk")
}
FILENAME ~ /^core\// { in_core(name, $0) }
FILENAME ~ /^plugins\// { in_plugin(name, $0) }
FILENAME ~ /^abi\/client\/c\// { in_client_library(name, $0) }
FILENAME ~ /^abi\/contract\// && ($0 ~ /<vt\// || ($0 ~ /"/ && name ~ /\//)) {
    report("a contract sees only its SDK and the C library, not " name)
}
FILENAME ~ /^abi\/vt\// && name !~ /^(stddef|stdint)\.h$/ && $0 !~ /<vt\// {
    report("the ABI includes <stddef.h>, <stdint.h> and <vt/> only, not " name)
}
' includes >"$lint_tmp/found"
lint_finish "$lint_tmp/found"
