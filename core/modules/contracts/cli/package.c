/* SPDX-License-Identifier: Apache-2.0
 *
 * package.c - turns what a language's compiler wrote into a package.
 *
 *   DIR/build/code, runtime, interface.json   from the compiler
 *   DIR/build/NAME.vtc                        the package
 *   DIR/build/NAME.vti                        the package with the image and
 *                                             the wording, unless NAME.vtc has
 *                                             to be that one
 *   DIR/build/image-runtime                   that of NAME.vti, if it differs
 *   DIR/build/messages                        what the compiler said
 *   DIR/build/sources                         what it was built from
 */
#include "modules/contracts/cli/package.h"

#include <vt/evm.h>

#include "base/bytes.h"
#include "config/ini.h"
#include "modules/contracts/cli/sdk.h"
#include "modules/contracts/cli/target.h"
#include "modules/contracts/cli/tools.h"
#include "modules/contracts/cli/wording.h"
#include "modules/contracts/files.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

/* The compiler may indent the interface; the package holds it on one line. */
#define INTERFACE_FILE_MAX (16 * (size_t)VT_INTERFACE_MAX)
/* Above any image, so that it is the package whose size is refused. */
#define IMAGE_MAX (128u << 20)
#define HEADER_MAX 128u /* of a package */

static int is_folder(const char *path)
{
    struct stat info;

    return stat(path, &info) == 0 && S_ISDIR(info.st_mode);
}

int vt_cli_is_package(const char *path)
{
    struct stat info;
    char head[5];

    /* Looking into a pipe would consume it. */
    return stat(path, &info) == 0 &&
           (S_ISDIR(info.st_mode) ||
            (S_ISREG(info.st_mode) &&
             vt_file_head(path, head, sizeof head) == 4 &&
             vt_get_u32((const uint8_t *)head) == VT_PACKAGE_MAGIC));
}

void vt_cli_package_fini(struct vt_cli_package *package)
{
    vt_buf_fini(&package->bytes);
    vt_buf_fini(&package->runtime);
    vt_interface_free(package->interface);
    package->interface = NULL;
}

/* ---- reading ------------------------------------------------------------- */

static int read_file(struct vt_cli *cli, const char *path, int is_optional,
                     struct vt_buf *out)
{
    const int error = vt_file_read(path, out);

    if (error == EFBIG) {
        return vt_cli_bad_input(cli, "%s: is larger than %zu bytes", path,
                                out->max);
    }
    return error == 0 || (error == ENOENT && is_optional)
               ? 0
               : vt_cli_bad_input(cli, "%s: %s", path, strerror(error));
}

static int read_runtime(struct vt_cli_package *p, const char *name)
{
    const char *slash = strrchr(p->path, '/');
    char path[PATH_MAX + 16];
    struct vt_hash id;

    (void)snprintf(path, sizeof path, "%.*s%s",
                   slash == NULL ? 0 : (int)(slash + 1 - p->path), p->path,
                   name);
    (void)vt_file_read(path, &p->runtime);
    vt_hash_plain(p->runtime.data, p->runtime.len, &id);
    if (!vt_hash_eq(&id, &p->parts.runtime)) {
        vt_buf_fini(&p->runtime);
        vt_buf_init(&p->runtime, VT_RUNTIME_FILE_MAX);
    }
    return p->runtime.len > 0;
}

static int decode_package(struct vt_cli *cli, struct vt_cli_package *p)
{
    struct vt_err err = VT_ERR_INIT;

    if (vt_package_decode(vt_buf_view(&p->bytes), &p->parts) != VT_OK) {
        return vt_cli_bad_input(cli,
                                "%s: is not a package; `vtchain contract build "
                                "DIR` makes one",
                                p->path);
    }
    if (p->parts.interface.len > 0 &&
        vt_interface_parse(p->parts.interface, &p->interface, &err) != VT_OK) {
        return vt_cli_bad_input(cli, "%s: the interface is invalid: %s",
                                p->path, err.text);
    }
    vt_hash_plain(p->bytes.data, p->bytes.len, &p->id);
    return 0;
}

static int read_package(struct vt_cli *cli, struct vt_cli_package *p)
{
    if (read_file(cli, p->path, 0, &p->bytes) != 0 ||
        decode_package(cli, p) != 0) {
        return cli->exit_code;
    }
    if (!vt_hash_is_zero(&p->parts.runtime) && !read_runtime(p, "runtime")) {
        (void)read_runtime(p, "image-runtime");
    }
    return 0;
}

int vt_cli_package_parse(struct vt_cli *cli, const char *name,
                         struct vt_view bytes, struct vt_cli_package *out)
{
    *out = (struct vt_cli_package){.bytes = VT_BUF_INIT(VT_CODE_FILE_MAX)};
    (void)snprintf(out->path, sizeof out->path, "%s", name);
    (void)vt_buf_put(&out->bytes, bytes.ptr, bytes.len);
    return decode_package(cli, out);
}

/* ---- building ------------------------------------------------------------ */

struct build {
    struct vt_cli *cli;
    struct vt_project project;
    uint32_t rules;
    char root[PATH_MAX], dir[PATH_MAX];
    char package[PATH_MAX], image_package[PATH_MAX];
    struct vt_buf code, runtime, interface, image;
    struct vt_buf worded;    /* the interface with its wording */
    struct vt_buf *messages; /* NULL for a build that shows none */
    int is_portable;
    int keeps_wording; /* also if a build for version 2 stands in for it */
    int is_lean;       /* The SDK leaves out what release 0.2.0 did not have. */
};

static const char *bytecode_of(const struct build *b)
{
    return strcmp(b->project.language, "solidity") == 0 ? VT_EVM_BYTECODE
                                                        : VT_SDK_BYTECODE;
}

static void init_outputs(struct build *b)
{
    vt_buf_init(&b->code, VT_CODE_FILE_MAX);
    vt_buf_init(&b->runtime, b->rules >= VT_RULES_IMAGES ? VT_RUNTIME_FILE_MAX
                                                         : VT_CODE_FILE_MAX);
    vt_buf_init(&b->interface, INTERFACE_FILE_MAX);
    vt_buf_init(&b->worded, INTERFACE_FILE_MAX);
    vt_buf_init(&b->image, IMAGE_MAX);
}

static void free_outputs(struct build *b)
{
    vt_buf_fini(&b->code);
    vt_buf_fini(&b->runtime);
    vt_buf_fini(&b->interface);
    vt_buf_fini(&b->worded);
    vt_buf_fini(&b->image);
}

static const char *output_path(const struct build *b, const char *name,
                               char out[PATH_MAX + 16])
{
    (void)snprintf(out, PATH_MAX + 16, "%s/%s", b->dir, name);
    return out;
}

/* A failed build must not leave an older result that could be published. */
static int compile(struct build *b)
{
    static const char *const names[] = {
        "code",  "runtime",  "interface.json", "sources",
        "tools", "messages", "image-runtime"};
    struct vt_buf *const contents[] = {&b->code, &b->runtime, &b->interface};
    char path[PATH_MAX + 16];
    char rules[16];
    int code;

    (void)snprintf(rules, sizeof rules, "%u", b->rules);
    if (setenv("VTCHAIN_RULE_VERSION", rules, 1) != 0 ||
        setenv("VTCHAIN_LEAN", b->is_lean ? "1" : "", 1) != 0) {
        return vt_cli_no_memory(b->cli);
    }
    (void)unlink(b->package);
    (void)unlink(b->image_package);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        (void)unlink(output_path(b, names[i], path));
    }
    code =
        vt_project_compile(b->cli, &b->project, b->root, b->dir, b->messages);
    for (size_t i = 0; i < 3 && code == 0; i++) {
        code = read_file(b->cli, output_path(b, names[i], path), i > 0,
                         contents[i]);
    }
    return code;
}

static vt_status add_data_version(uint64_t version, struct vt_json **interface)
{
    struct vt_json_maker m;

    if (version == 0 || !vt_json_is_object(*interface)) {
        return VT_OK;
    }
    vt_json_begin(&m);
    vt_json_put_members(&m, *interface);
    vt_json_put_u64(&m, "data_version", version);
    vt_json_free(*interface);
    *interface = NULL;
    return vt_json_end(&m, interface);
}

/* A build for an older chain checks the files too, so that it does not hide
 * their faults until the chain is upgraded. */
static int add_wording(struct build *b, const struct vt_json *plain)
{
    SCOPED_BUF settings = VT_BUF_INIT(VT_INI_FILE_MAX);
    SCOPED_BUF wording = VT_BUF_INIT(VT_INI_FILE_MAX);
    struct vt_err err = VT_ERR_INIT;
    SCOPED_JSON worded = NULL;
    char path[PATH_MAX];

    if (vt_sdk_path(b->cli, path, b->project.dir, "contract.ini") != 0 ||
        read_file(b->cli, path, 0, &settings) != 0 ||
        vt_sdk_path(b->cli, path, b->project.dir, "wording.ini") != 0 ||
        read_file(b->cli, path, 1, &wording) != 0) {
        return b->cli->exit_code;
    }
    if (vt_wording_apply(vt_buf_view(&settings), vt_buf_view(&wording), plain,
                         &worded, &err) != VT_OK) {
        /* The folder is added here, since a long path would cut off the cure.
         */
        (void)vt_sdk_path(b->cli, path, b->project.dir, "");
        return vt_cli_fail(b->cli, VT_EXIT_BAD_INPUT, "build_failed", "%s%s",
                           path, err.text);
    }
    vt_buf_clear(&b->worded);
    return vt_json_print(b->keeps_wording ? worded : plain, 0, &b->worded) ==
                   VT_OK
               ? vt_tools_record(b->cli, b->dir, &b->worded)
               : vt_cli_no_memory(b->cli);
}

/* Checks the interface, removes its white space and records the tools. */
static int tidy_interface(struct build *b)
{
    struct vt_interface *interface = NULL;
    struct vt_err err = VT_ERR_INIT;
    SCOPED_JSON json = NULL;

    if (vt_json_parse(vt_buf_view(&b->interface), INTERFACE_FILE_MAX, &json,
                      &err) == VT_OK) {
        vt_buf_clear(&b->interface);
        err.code = add_data_version(b->project.data_version, &json);
    }
    if (err.code == VT_OK) {
        err.code = vt_json_print(json, 0, &b->interface);
    }
    if (err.code == VT_OK) {
        err.code =
            vt_interface_parse(vt_buf_view(&b->interface), &interface, &err);
    }
    vt_interface_free(interface);
    if (err.code != VT_OK) {
        return vt_cli_fail(b->cli, VT_EXIT_BAD_INPUT, "build_failed",
                           "%s: the interface is invalid: %s", b->project.dir,
                           err.text);
    }
    return add_wording(b, json) != 0
               ? b->cli->exit_code
               : vt_tools_record(b->cli, b->dir, &b->interface);
}

static int write_package(struct build *b, const struct vt_buf *code,
                         const char *path)
{
    /* Scripts deploy any other NAME.vtc to chains that refuse wording. */
    const int is_new = code == &b->image || path == b->image_package;
    struct vt_package parts = {
        .magic = VT_PACKAGE_MAGIC,
        .bytecode = vt_view_str(bytecode_of(b)),
        .interface = vt_buf_view(is_new ? &b->worded : &b->interface),
        .code = vt_buf_view(code)};
    SCOPED_BUF bytes = VT_BUF_INIT(VT_CODE_FILE_MAX);
    struct vt_err err = VT_ERR_INIT;

    if (b->runtime.len > 0) {
        vt_hash_plain(b->runtime.data, b->runtime.len, &parts.runtime);
    }
    return vt_package_encode(&parts, &bytes) != VT_OK
               ? vt_cli_bad_input(b->cli,
                                  "%s: the code and its interface exceed the "
                                  "%u bytes of a package",
                                  b->project.dir, VT_CODE_FILE_MAX)
               : vt_cli_check(b->cli, vt_file_replace(path, &bytes, 0666, &err),
                              &err);
}

static int compile_and_load(struct build *b)
{
    struct vt_cli_probe probe = {.name = b->project.dir,
                                 .rules = b->rules,
                                 .interface = &b->interface,
                                 .image = &b->image};
    int code;

    if (compile(b) != 0) {
        return b->cli->exit_code;
    }
    probe.runtime = vt_buf_view(&b->runtime);
    probe.code = vt_buf_view(&b->code);
    probe.is_portable = strcmp(bytecode_of(b), VT_SDK_BYTECODE) != 0;
    code = probe.is_portable ? 0 : vt_cli_probe(b->cli, &probe);
    b->is_portable = probe.is_portable;
    return code != 0 ? code : tidy_interface(b);
}

/* A source of release 0.2.0 must fit in a block although the SDK has grown. */
static int needs_lean_sdk(const struct build *b)
{
    return b->runtime.len > 0 && !b->is_portable &&
           b->project.stored_values == VT_STORED_WARN;
}

static int compile_to_fit(struct build *b)
{
    struct vt_buf *const messages = b->messages;
    char reason[PATH_MAX + 256];
    int code = compile_and_load(b);

    if (b->rules >= VT_RULES_IMAGES || !needs_lean_sdk(b)) {
        return code;
    }
    (void)snprintf(reason, sizeof reason, "%s", b->cli->message);
    vt_cli_forget_error(b->cli);
    free_outputs(b);
    init_outputs(b);
    b->is_lean = 1;
    b->messages = NULL; /* They would repeat those of the first build. */
    code = compile_and_load(b);
    b->messages = messages;
    if (code == 0) {
        return 0;
    }
    /* The lean SDK may lack what the source uses, but the fault is its size. */
    vt_cli_forget_error(b->cli);
    return vt_cli_fail(b->cli, VT_EXIT_BAD_INPUT, "bad_code", "%s", reason);
}

static void warn_of_lean_sdk(struct build *b)
{
    const size_t start = b->messages->len;

    (void)vt_buf_printf(
        b->messages,
        "warning: to load within a block under rule version 2, %s.vtc leaves "
        "out the checks for lost changes%s. Shorten the source, or run "
        "`vtchain chain upgrade` and deploy the folder.\n",
        b->project.name,
        strcmp(b->project.language, "python") == 0
            ? ", and runs __post_init__ on each read as release 0.2.0 did"
            : ", and has the promises and built-in functions of release 0.2.0");
    vt_project_show_warnings(b->cli, vt_buf_text(b->messages) + start);
}

static int write_packages(struct build *b)
{
    if (!b->is_portable) {
        return write_package(b, &b->image, b->package);
    }
    /* Source that fits must not be refused for the size of its image. */
    if (b->image.len > 0 &&
        b->image.len + b->worded.len + HEADER_MAX <= VT_CODE_FILE_MAX &&
        write_package(b, &b->image, b->image_package) != 0) {
        return b->cli->exit_code;
    }
    if (b->worded.len != b->interface.len &&
        access(b->image_package, F_OK) != 0 &&
        write_package(b, &b->code, b->image_package) != 0) {
        return b->cli->exit_code;
    }
    return write_package(b, &b->code, b->package);
}

static int write_output(struct build *b, const char *name,
                        const struct vt_buf *content)
{
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX + 16];

    return vt_cli_check(
        b->cli,
        vt_file_replace(output_path(b, name, path), content, 0666, &err), &err);
}

/* Turns the error of the build for CPython into a warning. */
static void fall_back(struct build *b)
{
    vt_buf_clear(b->messages);
    (void)vt_buf_printf(b->messages,
                        "warning: %s runs on MicroPython, whose answers can "
                        "differ from CPython's, because CPython failed: %s\n",
                        b->package, b->cli->message);
    vt_cli_forget_error(b->cli);
    vt_project_show_warnings(b->cli, vt_buf_text(b->messages));
}

/* Scripts for release 0.2.0 deploy NAME.vtc and `runtime` to chains that cannot
 * run CPython. So these files are MicroPython's, whose build `old` is. */
static int build_beside(struct build *b, struct build *old)
{
    if (compile_and_load(b) == 0) {
        if (write_output(b, "image-runtime", &b->runtime) != 0 ||
            write_package(b, &b->image, b->image_package) != 0) {
            return b->cli->exit_code;
        }
    } else if (b->project.stored_values == VT_STORED_CHECKED) {
        return b->cli->exit_code;
    } else {
        fall_back(b);
    }
    return write_output(old, "runtime", &old->runtime) != 0 ||
                   write_output(old, "code", &old->code) != 0
               ? b->cli->exit_code
               : write_packages(old);
}

/* Those scripts need a source in NAME.vtc, even if only the lean one fits. */
static int build_lean_beside(struct build *b, struct build *old)
{
    old->is_lean = 1;
    if (compile_and_load(old) == 0) {
        return write_package(b, &b->image, b->image_package) != 0
                   ? b->cli->exit_code
                   : write_packages(old);
    }
    old->is_lean = 0;
    vt_cli_forget_error(b->cli);
    return write_output(b, "code", &b->code) != 0 ? b->cli->exit_code
                                                  : write_packages(b);
}

static int build_packages(struct build *b)
{
    const int is_python = strcmp(b->project.language, "python") == 0;
    struct build old = *b;
    int has_old = 0;
    int code;

    old.rules = VT_RULES_IMAGES - 1;
    old.messages = NULL;
    init_outputs(&old);
    if (b->rules >= VT_RULES_IMAGES && !b->project.names_interpreter &&
        is_python) {
        has_old = compile_to_fit(&old) == 0;
        vt_cli_forget_error(b->cli);
    }
    if (has_old) {
        code = build_beside(b, &old);
    } else if (compile_to_fit(b) != 0) {
        code = b->cli->exit_code;
    } else if (!is_python && needs_lean_sdk(b)) {
        code = build_lean_beside(b, &old);
    } else {
        code = write_packages(b);
    }
    if (code == 0 && (b->is_lean || (old.is_lean && old.is_portable))) {
        warn_of_lean_sdk(b);
    }
    free_outputs(&old);
    return code;
}

static int update(struct build *b, enum vt_rebuild rebuild)
{
    char stamp[PATH_MAX + 16];
    char path[PATH_MAX + 16];
    char now[2 * VT_HASH_LEN + 1];
    char before[sizeof now];
    struct vt_hash sources;
    const int is_known = vt_project_fingerprint(&b->project, b->root, &sources);

    sources.b[0] ^= (uint8_t)b->rules; /* It can change the result, too. */
    vt_hex_encode(sources.b, VT_HASH_LEN, now);
    (void)vt_file_head(output_path(b, "sources", stamp), before, sizeof before);
    if (rebuild == VT_REBUILD_IF_CHANGED && is_known &&
        strcmp(now, before) == 0 && access(b->package, R_OK) == 0) {
        (void)vt_file_read(output_path(b, "messages", path), b->messages);
        vt_project_show_warnings(b->cli, vt_buf_text(b->messages));
        return 0;
    }
    vt_cli_note(b->cli, "building %s (%s)", b->project.dir,
                b->project.language);
    if (build_packages(b) != 0 ||
        (b->messages->len > 0 &&
         write_output(b, "messages", b->messages) != 0)) {
        return b->cli->exit_code;
    }
    (void)vt_file_create(stamp, vt_view_str(now), 0666);
    return 0;
}

static int name_package(struct build *b, const char *ending, char out[PATH_MAX])
{
    char name[VT_SDK_NAME_MAX + 8];

    (void)snprintf(name, sizeof name, "%s.%s", b->project.name, ending);
    return vt_sdk_path(b->cli, out, b->dir, name);
}

static int build(struct vt_cli *cli, const char *dir, enum vt_rebuild rebuild,
                 uint32_t rules, struct vt_cli_package *out)
{
    SCOPED_BUF messages = VT_BUF_INIT(VT_SDK_OUTPUT_MAX + 1);
    struct build b = {.cli = cli,
                      .rules = rules == 0 || rules > VT_RULES_NEWEST
                                   ? VT_RULES_NEWEST
                                   : rules,
                      .messages = &messages};
    int lock;
    int code;

    if (vt_project_read(cli, dir, &b.project) != 0 ||
        vt_sdk_root(cli, b.root) != 0 ||
        vt_sdk_path(cli, b.dir, dir, "build") != 0 ||
        name_package(&b, "vtc", b.package) != 0 ||
        name_package(&b, "vti", b.image_package) != 0) {
        return cli->exit_code;
    }
    lock = mkdir(b.dir, 0777) == 0 || errno == EEXIST
               ? open(b.dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
               : -1;
    if (lock < 0) {
        return vt_cli_failed(cli, "%s: %s", b.dir, strerror(errno));
    }
    (void)flock(lock, LOCK_EX); /* Two commands may build the same folder. */
    init_outputs(&b);
    b.keeps_wording = b.rules >= VT_RULES_CONTRACT_DATA;
    code = update(&b, rebuild);
    if (code == 0) {
        memcpy(out->path,
               rules >= VT_RULES_IMAGES && access(b.image_package, R_OK) == 0
                   ? b.image_package
                   : b.package,
               sizeof out->path);
        code = read_package(cli, out);
    }
    (void)close(lock);
    free_outputs(&b);
    return code;
}

/* Returns what keeps a chain of that rule version from accepting it, or NULL.
 */
static const char *find_too_new(const struct vt_cli_package *p, uint32_t rules)
{
    const struct vt_view code = p->parts.code;
    struct vt_interface *interface = NULL;
    struct vt_err err = VT_ERR_INIT;
    vt_status status = VT_OK;

    if (vt_view_eq(p->parts.bytecode, vt_view_str(VT_SDK_BYTECODE)) &&
        code.len >= 4 && memcmp(code.ptr, "VTI1", 4) == 0) {
        return "an image, which needs";
    }
    if (p->interface != NULL) {
        status = vt_interface_parse_under(rules, p->parts.interface, &interface,
                                          &err);
    }
    vt_interface_free(interface);
    return status == VT_E_INVALID
               ? "wording, [customers], indexes or a data version, which need"
               : NULL;
}

/* The chain would refuse it only after the upload, and not say why. */
static int check_rules(struct vt_cli *cli, const struct vt_cli_package *p,
                       uint32_t rules)
{
    const char *what =
        rules == 0 || rules >= VT_RULES_IMAGES ? NULL : find_too_new(p, rules);

    return what == NULL ? 0
                        : vt_cli_bad_input(
                              cli,
                              "%s: holds %s rule version %u; run "
                              "`vtchain chain upgrade`, or use the package of "
                              "`vtchain contract build --rules %u`",
                              p->path, what, VT_RULES_IMAGES, rules);
}

int vt_cli_package_for(struct vt_cli *cli, const char *path,
                       enum vt_rebuild rebuild, uint32_t rules,
                       struct vt_cli_package *out)
{
    *out = (struct vt_cli_package){.bytes = VT_BUF_INIT(VT_CODE_FILE_MAX),
                                   .runtime = VT_BUF_INIT(VT_RUNTIME_FILE_MAX)};
    if (is_folder(path)) {
        return build(cli, path, rebuild, rules, out);
    }
    (void)snprintf(out->path, sizeof out->path, "%s", path);
    return read_package(cli, out) != 0 ? cli->exit_code
                                       : check_rules(cli, out, rules);
}

int vt_cli_package_open(struct vt_cli *cli, const char *path,
                        enum vt_rebuild rebuild, struct vt_cli_package *out)
{
    return vt_cli_package_for(cli, path, rebuild, 0, out);
}
