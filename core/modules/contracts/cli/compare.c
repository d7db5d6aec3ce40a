/* SPDX-License-Identifier: Apache-2.0
 *
 * compare.c - names what differs between a deployed package and a built one.
 */
#include "base/bytes.h"
#include "cli/common.h"
#include "cli/node.h"
#include "modules/contracts/cli/package.h"
#include "modules/contracts/cli/tools.h"
#include "modules/contracts/files.h"

#include <stdarg.h>
#include <string.h>

#define FILES_MAX 256u
#define FILE_NAME_MAX 128u

/* How to get a version of a tool; the version follows the text. */
static const struct {
    const char *name, *advice;
} sources[] = {
    {"cargo", "set CARGO to cargo"},
    {"clang", "put this clang first in PATH: version"},
    {"esbuild", "in the project, run: npm install --save-exact esbuild@"},
    {"go", "set GO to the program from https://go.dev/dl/ of version"},
    {"jdk", "set JAVA_HOME to a JDK of version"},
    {"rustc", "set RUSTC to that compiler, as from: rustup toolchain install "
              "-t wasm32-unknown-unknown"},
    {"typescript", "in the project, run: npm install --save-exact typescript@"},
    {"vtchain", "run this command with VTChain"},
    {"wasm-ld", "install lld"}};

__attribute__((format(printf, 3, 4))) static void note(struct vt_json_maker *m,
                                                       const char *part,
                                                       const char *format, ...)
{
    char text[512];
    va_list args;

    va_start(args, format);
    (void)vsnprintf(text, sizeof text, format, args);
    va_end(args);
    vt_json_put_object(m, NULL, AS_TEXT("part", part), AS_TEXT("text", text));
}

/* ---- tools --------------------------------------------------------------- */

static void advise(const char *name, const char *version, char out[256])
{
    for (size_t i = 0; i < sizeof sources / sizeof *sources; i++) {
        const char *advice = sources[i].advice;

        if (strcmp(sources[i].name, name) == 0) {
            (void)snprintf(out, 256, "%s%s%s", advice,
                           advice[strlen(advice) - 1] == '@' ? "" : " ",
                           version);
            return;
        }
    }
    (void)snprintf(out, 256, "%s",
                   strncmp(name, "vtchain-", strlen("vtchain-")) == 0
                       ? "set VTCHAIN_SDK_DIR to the deployer's SDKs"
                   : strspn(version, "0123456789abcdef") >= 16
                       ? "this is a hash of its files, so install the "
                         "deployer's distribution of it"
                       : "install that version, or ask the deployer for the "
                         "project's lock file and settings");
}

static int has_tool(const struct vt_json *list, const struct vt_json *tool)
{
    VT_JSON_FOR (item, list) {
        if (vt_json_equal(item, tool)) {
            return 1;
        }
    }
    return 0;
}

/* Returns a version of the tool that `list` has and `other` lacks, or NULL. A
 * project may use several versions of one library. */
static const char *own_version(const struct vt_json *list,
                               const struct vt_json *other, const char *name)
{
    VT_JSON_FOR (item, list) {
        if (vt_json_text_is(item, "name", name) && !has_tool(other, item)) {
            return vt_json_text_or(item, "version", "");
        }
    }
    return NULL;
}

static void compare_tools(struct vt_json_maker *m,
                          const struct vt_json *recorded,
                          const struct vt_json *used)
{
    char advice[256];

    VT_JSON_FOR (tool, recorded) {
        const char *name = vt_json_text_or(tool, "name", "");
        const char *version = vt_json_text_or(tool, "version", "");
        const char *here = own_version(used, recorded, name);

        if (!has_tool(used, tool)) {
            advise(name, version, advice);
            note(m, "tool", "%s: %s is recorded, and this build used %s; %s",
                 name, version, here == NULL ? "none" : here, advice);
        }
    }
    VT_JSON_FOR (tool, used) {
        const char *name = vt_json_text_or(tool, "name", "");

        if (!has_tool(recorded, tool) &&
            own_version(recorded, used, name) == NULL) {
            note(m, "tool", "%s: none is recorded, and this build used %s",
                 name, vt_json_text_or(tool, "version", ""));
        }
    }
}

/* ---- the interface ------------------------------------------------------- */

/* Both interfaces are valid, so their names are safe on a terminal. */
static void compare_interfaces(struct vt_json_maker *m,
                               const struct vt_json *deployed,
                               const struct vt_json *built)
{
    static const char *const lists[] = {"methods", "storage", "types", "events",
                                        "errors"};

    if (vt_json_equal(deployed, built)) {
        return;
    }
    for (size_t i = 0; i < 2 * (sizeof lists / sizeof *lists); i++) {
        const char *list = lists[i / 2];
        const struct vt_json *one = vt_json_at(i % 2 ? built : deployed, list);
        const struct vt_json *two = vt_json_at(i % 2 ? deployed : built, list);

        VT_JSON_FOR (item, one) {
            const char *name = vt_json_text_or(item, "name", "");

            if (!vt_json_equal(item, vt_json_named(two, name))) {
                note(m, "interface", "the interface differs, first in %s: %s",
                     list, name);
                return;
            }
        }
    }
    note(m, "interface",
         "the interface differs in its name, help, settings or order");
}

/* ---- the code ------------------------------------------------------------ */

struct file {
    char name[FILE_NAME_MAX + 1];
    struct vt_view text;
};

/* An image starts with its source. */
static struct vt_view source_of(struct vt_view code)
{
    return code.len >= 8 && memcmp(code.ptr, "VTI1", 4) == 0 &&
                   vt_get_u32(code.ptr + 4) <= code.len - 8
               ? vt_view_of(code.ptr + 8, vt_get_u32(code.ptr + 4))
               : code;
}

/* Takes "SIZE NAME", the text and their line ends off a list of files. Returns
 * 0 at its end, or if the code is no such list. */
static int next_file(struct vt_view *code, struct file *out)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyz"
                                  "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_./-";
    char head[FILE_NAME_MAX + 16] = "";
    size_t size = 0;
    size_t at = 0;
    size_t len;

    memcpy(head, code->ptr,
           code->len < sizeof head ? code->len : sizeof head - 1);
    for (; at < 7 && head[at] >= '0' && head[at] <= '9'; at++) {
        size = 10 * size + (size_t)(head[at] - '0');
    }
    len = strspn(head + at + 1, letters);
    if (head[at] != ' ' || len > FILE_NAME_MAX || head[at + 1 + len] != '\n' ||
        at + len + 2 + size >= code->len) {
        return 0;
    }
    memcpy(out->name, head + at + 1, len);
    out->name[len] = '\0';
    at += len + 2;
    out->text = vt_view_of(code->ptr + at, size);
    at += size + 1;
    *code = vt_view_of(code->ptr + at, code->len - at);
    return 1;
}

static int find_file(struct vt_view code, const char *name, struct file *out)
{
    for (unsigned i = 0; i < FILES_MAX && next_file(&code, out); i++) {
        if (strcmp(out->name, name) == 0) {
            return 1;
        }
    }
    return 0;
}

static size_t first_other_line(struct vt_view a, struct vt_view b)
{
    size_t line = 1;

    for (size_t i = 0; i < a.len && i < b.len && a.ptr[i] == b.ptr[i]; i++) {
        line += a.ptr[i] == '\n';
    }
    return line;
}

/* Returns how many files differ. */
static unsigned compare_files(struct vt_json_maker *m, struct vt_view deployed,
                              struct vt_view built)
{
    struct vt_view rest = deployed;
    unsigned count = 0;
    struct file one;
    struct file two;

    for (unsigned i = 0; i < FILES_MAX && next_file(&rest, &one); i++) {
        if (!find_file(built, one.name, &two)) {
            note(m, "file", "%s: only the contract has this file", one.name);
            count++;
        } else if (!vt_view_eq(one.text, two.text)) {
            note(m, "file", "%s: the packaged file differs from line %zu on",
                 one.name, first_other_line(one.text, two.text));
            count++;
        }
    }
    rest = built;
    for (unsigned i = 0; i < FILES_MAX && next_file(&rest, &one); i++) {
        if (!find_file(deployed, one.name, &two)) {
            note(m, "file", "%s: only this build has this file", one.name);
            count++;
        }
    }
    return count;
}

static void compare_code(struct vt_json_maker *m,
                         const struct vt_package *deployed,
                         const struct vt_package *built)
{
    const struct vt_view one = source_of(deployed->code);
    const struct vt_view two = source_of(built->code);
    char hashes[2][2 * VT_HASH_LEN + 1];

    if (!vt_hash_eq(&deployed->runtime, &built->runtime)) {
        vt_hex_encode(deployed->runtime.b, VT_HASH_LEN, hashes[0]);
        vt_hex_encode(built->runtime.b, VT_HASH_LEN, hashes[1]);
        note(m, "runtime",
             "the runtime differs: the contract uses %s, and this build %s",
             hashes[0], hashes[1]);
    }
    if (!vt_view_eq(deployed->bytecode, built->bytecode)) {
        note(m, "code", "the code is for another virtual machine");
    } else if (vt_view_eq(deployed->code, built->code)) {
        return;
    } else if (vt_view_eq(one, two)) {
        note(m, "code",
             "the source is the same, but the memory image, which is what "
             "runs, differs");
    } else if (vt_hash_is_zero(&deployed->runtime) ||
               compare_files(m, one, two) == 0) {
        note(m, "code",
             "the code differs: the contract has %zu bytes, and this build %zu",
             deployed->code.len, built->code.len);
    }
}

/* ---- the package --------------------------------------------------------- */

/* Returns 0 if the package has an interface that cannot be read. */
static int split_interface(const struct vt_package *package,
                           struct vt_json **interface, struct vt_json **tools)
{
    SCOPED_JSON whole = NULL;

    if (package->interface.len > 0 &&
        vt_json_parse(package->interface, VT_INTERFACE_MAX, &whole, NULL) !=
            VT_OK) {
        return 0;
    }
    *interface = vt_tools_replace(whole, NULL);
    *tools = vt_tools_of(whole);
    return *interface != NULL && *tools != NULL;
}

struct vt_json *vt_cli_package_compare(struct vt_cli *cli,
                                       const struct vt_cli_package *deployed,
                                       const struct vt_cli_package *built)
{
    SCOPED_JSON one = NULL;
    SCOPED_JSON two = NULL;
    SCOPED_JSON recorded = NULL;
    SCOPED_JSON used = NULL;
    struct vt_json_maker m;

    if (!split_interface(&deployed->parts, &one, &recorded) ||
        !split_interface(&built->parts, &two, &used)) {
        (void)vt_cli_failed(cli, "the packages differ, and their interfaces "
                                 "cannot be compared");
        return NULL;
    }
    vt_json_begin_array(&m);
    if (vt_json_count(recorded) > 0) {
        compare_tools(&m, recorded, used);
    }
    compare_interfaces(&m, one, two);
    compare_code(&m, &deployed->parts, &built->parts);
    return vt_cli_made(cli, &m);
}

int vt_cli_package_download(struct vt_cli *cli, const struct vt_json *contract,
                            struct vt_cli_package *out)
{
    SCOPED_BUF bytes = VT_BUF_INIT(VT_CODE_FILE_MAX);
    struct vt_hash expected = {{0}};
    struct vt_hash id;

    if (vt_json_at(contract, "package") == NULL ||
        vt_json_text_is(contract, "status", "retired")) {
        return 0;
    }
    for (uint64_t size = 1; bytes.len < size;) {
        const size_t before = bytes.len;
        SCOPED_JSON part = NULL;

        if (vt_cli_query(
                cli, "contract.package", &part,
                AS_TEXT("address", vt_json_text_or(contract, "contract", "")),
                AS_NUMBER("first", before)) != 0) {
            return cli->exit_code;
        }
        (void)vt_json_get_hex(part, "bytes", &bytes, NULL);
        size = bytes.len > before ? vt_json_u64_or(part, "size", 0) : 0;
    }
    (void)vt_json_get_hash(contract, "package", &expected, NULL);
    vt_hash_plain(bytes.data, bytes.len, &id);
    return vt_hash_eq(&id, &expected)
               ? vt_cli_package_parse(cli, "the contract's package",
                                      vt_buf_view(&bytes), out)
               : vt_cli_failed(cli, "the node sent another package than the "
                                    "contract's, perhaps during an upgrade; "
                                    "try again");
}

size_t vt_cli_count_tools(const struct vt_json *differences)
{
    size_t count = 0;

    VT_JSON_FOR (item, differences) {
        count += vt_json_text_is(item, "part", "tool") != 0;
    }
    return count;
}
