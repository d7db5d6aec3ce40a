/* SPDX-License-Identifier: Apache-2.0
 *
 * package.c - turns what a language's compiler wrote into a package.
 *
 *   DIR/build/code, runtime, interface.json   from the compiler
 *   DIR/build/NAME.vtc                        the package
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

static void read_runtime(struct vt_cli_package *p)
{
    const char *slash = strrchr(p->path, '/');
    char path[PATH_MAX + 16];
    struct vt_hash id;

    (void)snprintf(path, sizeof path, "%.*sruntime",
                   slash == NULL ? 0 : (int)(slash + 1 - p->path), p->path);
    (void)vt_file_read(path, &p->runtime);
    vt_hash_plain(p->runtime.data, p->runtime.len, &id);
    if (!vt_hash_eq(&id, &p->parts.runtime)) {
        vt_buf_fini(&p->runtime);
        vt_buf_init(&p->runtime, VT_RUNTIME_FILE_MAX);
    }
}

static int decode_package(struct vt_cli *cli, struct vt_cli_package *p)
{
    struct vt_err err = VT_ERR_INIT;

    if (vt_package_decode(vt_buf_view(&p->bytes), &p->parts) != VT_OK) {
        return vt_cli_bad_input(
            cli,
            "%s: is not a package; give a contract's folder, "
            "or the package that `vtchain contract build` made of it",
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
    if (!vt_hash_is_zero(&p->parts.runtime)) {
        read_runtime(p);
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
    char root[PATH_MAX], dir[PATH_MAX], package[PATH_MAX];
    struct vt_buf code, runtime, interface, image;
    struct vt_buf *messages;
};

static const char *bytecode_of(const struct build *b)
{
    return strcmp(b->project.language, "solidity") == 0 ? VT_EVM_BYTECODE
                                                        : VT_SDK_BYTECODE;
}

static void init_outputs(struct build *b)
{
    vt_buf_init(&b->code, VT_CODE_FILE_MAX);
    vt_buf_init(&b->runtime, VT_RUNTIME_FILE_MAX);
    vt_buf_init(&b->interface, INTERFACE_FILE_MAX);
    vt_buf_init(&b->image, IMAGE_MAX);
}

static void free_outputs(struct build *b)
{
    vt_buf_fini(&b->code);
    vt_buf_fini(&b->runtime);
    vt_buf_fini(&b->interface);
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
    static const char *const names[] = {"code",    "runtime", "interface.json",
                                        "sources", "tools",   "messages"};
    struct vt_buf *const contents[] = {&b->code, &b->runtime, &b->interface};
    char path[PATH_MAX + 16];
    int code;

    (void)unlink(b->package);
    /* Release 0.3.0 wrote NAME.vti, and its manual says to prefer that file. */
    (void)snprintf(path, sizeof path, "%.*si", (int)strlen(b->package) - 1,
                   b->package);
    (void)unlink(path);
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
    vt_buf_clear(&b->interface);
    return vt_json_print(worded, 0, &b->interface) == VT_OK
               ? vt_tools_record(b->cli, b->dir, &b->interface)
               : vt_cli_no_memory(b->cli);
}

/* Checks the interface, and completes it with the wording and the tools. */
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
    return add_wording(b, json);
}

static int write_package(struct build *b)
{
    struct vt_package parts = {
        .magic = VT_PACKAGE_MAGIC,
        .bytecode = vt_view_str(bytecode_of(b)),
        .interface = vt_buf_view(&b->interface),
        .code = vt_buf_view(b->image.len > 0 ? &b->image : &b->code)};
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
               : vt_cli_check(b->cli,
                              vt_file_replace(b->package, &bytes, 0666, &err),
                              &err);
}

static int build_package(struct build *b)
{
    struct vt_cli_probe probe = {
        .name = b->project.dir, .interface = &b->interface, .image = &b->image};

    if (compile(b) != 0) {
        return b->cli->exit_code;
    }
    probe.runtime = vt_buf_view(&b->runtime);
    probe.code = vt_buf_view(&b->code);
    if (strcmp(bytecode_of(b), VT_SDK_BYTECODE) == 0 &&
        vt_cli_probe(b->cli, &probe) != 0) {
        return b->cli->exit_code;
    }
    return tidy_interface(b) != 0 ? b->cli->exit_code : write_package(b);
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

static int update(struct build *b, enum vt_rebuild rebuild)
{
    char stamp[PATH_MAX + 16];
    char path[PATH_MAX + 16];
    char now[2 * VT_HASH_LEN + 1];
    char before[sizeof now];
    struct vt_hash sources;
    const int is_known = vt_project_fingerprint(&b->project, b->root, &sources);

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
    if (build_package(b) != 0 ||
        (b->messages->len > 0 &&
         write_output(b, "messages", b->messages) != 0)) {
        return b->cli->exit_code;
    }
    (void)vt_file_create(stamp, vt_view_str(now), 0666);
    return 0;
}

static int build(struct vt_cli *cli, const char *dir, enum vt_rebuild rebuild,
                 struct vt_cli_package *out)
{
    SCOPED_BUF messages = VT_BUF_INIT(VT_SDK_OUTPUT_MAX + 1);
    struct build b = {.cli = cli, .messages = &messages};
    char name[VT_SDK_NAME_MAX + 8];
    int lock;
    int code;

    if (vt_project_read(cli, dir, &b.project) != 0 ||
        vt_sdk_root(cli, b.root) != 0 ||
        vt_sdk_path(cli, b.dir, dir, "build") != 0) {
        return cli->exit_code;
    }
    (void)snprintf(name, sizeof name, "%s.vtc", b.project.name);
    if (vt_sdk_path(cli, b.package, b.dir, name) != 0) {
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
    code = update(&b, rebuild);
    if (code == 0) {
        memcpy(out->path, b.package, sizeof out->path);
        code = read_package(cli, out);
    }
    (void)close(lock);
    free_outputs(&b);
    return code;
}

int vt_cli_package_open(struct vt_cli *cli, const char *path,
                        enum vt_rebuild rebuild, struct vt_cli_package *out)
{
    *out = (struct vt_cli_package){.bytes = VT_BUF_INIT(VT_CODE_FILE_MAX),
                                   .runtime = VT_BUF_INIT(VT_RUNTIME_FILE_MAX)};
    if (is_folder(path)) {
        return build(cli, path, rebuild, out);
    }
    (void)snprintf(out->path, sizeof out->path, "%s", path);
    return read_package(cli, out);
}
