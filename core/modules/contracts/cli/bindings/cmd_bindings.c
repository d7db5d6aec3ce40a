/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_bindings.c - contract bindings.
 */
#include "base/bytes.h"
#include "base/text.h"
#include "cli/table.h"
#include "modules/contracts/cli/bindings/bindings.h"
#include "modules/contracts/cli/commands.h"
#include "modules/contracts/cli/remote.h"
#include "modules/contracts/cli/sdk.h"

#include <sys/stat.h>
#include <unistd.h>

/* A file may be indented, unlike the interface in a package. */
#define INTERFACE_FILE_MAX (16 * (size_t)VT_INTERFACE_MAX)
#define SOURCE_MAX ((size_t)16 << 20)

static const char *template_of(const char *language)
{
    static const struct {
        const char *language, *text;
    } templates[] = {{"c", vt_template_c_bindings},
                     {"csharp", vt_template_csharp_bindings},
                     {"go", vt_template_go_bindings},
                     {"java", vt_template_java_bindings},
                     {"python", vt_template_python_bindings},
                     {"solidity", vt_template_solidity_bindings},
                     {"typescript", vt_template_typescript_bindings}};

    for (size_t i = 0; i < sizeof templates / sizeof *templates; i++) {
        if (strcmp(templates[i].language, language) == 0) {
            return templates[i].text;
        }
    }
    return "";
}

/* ---- the interface ------------------------------------------------------- */

static int read_deployed(struct vt_cli *cli, const char *address,
                         struct vt_interface **out)
{
    SCOPED_JSON contract = NULL;

    return vt_cli_query(cli, "contract.get", &contract,
                        AS_TEXT("address", address), AS_NUMBER("count", 1)) != 0
               ? cli->exit_code
               : vt_remote_interface(cli, contract, out);
}

static int read_package(struct vt_cli *cli, const char *path,
                        struct vt_interface **out)
{
    struct vt_cli_package package;
    const int code =
        vt_cli_package_open(cli, path, VT_REBUILD_IF_CHANGED, &package);

    *out = package.interface;
    package.interface = NULL;
    vt_cli_package_fini(&package);
    return code;
}

static int read_file(struct vt_cli *cli, const char *path,
                     struct vt_interface **out)
{
    SCOPED_BUF text = VT_BUF_INIT(INTERFACE_FILE_MAX);
    SCOPED_BUF compact = VT_BUF_INIT(VT_INTERFACE_MAX);
    SCOPED_JSON json = NULL;
    struct vt_err err = VT_ERR_INIT;

    if (vt_text_read(path, VT_TEXT_ANY_BYTES, &text, &err) != VT_OK) {
        return vt_cli_bad_input(cli, "%s", err.text);
    }
    if (vt_json_parse(vt_buf_view(&text), text.len, &json, &err) != VT_OK) {
        return vt_cli_bad_input(
            cli, "%s: is neither a package nor an interface in JSON: %s", path,
            err.text);
    }
    if (vt_json_print(json, 0, &compact) != VT_OK) {
        return vt_cli_bad_input(cli, "%s: an interface has at most %zu bytes",
                                path, compact.max);
    }
    return vt_interface_parse(vt_buf_view(&compact), out, &err) == VT_OK
               ? 0
               : vt_cli_bad_input(cli, "%s: the interface is invalid: %s", path,
                                  err.text);
}

/* *out stays NULL if the contract has no interface. */
static int read_interface(struct vt_cli *cli, const char *source,
                          struct vt_interface **out)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_address address;

    if (vt_address_parse(source, &address, &err) == VT_OK) {
        return read_deployed(cli, source, out);
    }
    if (access(source, F_OK) != 0) {
        return vt_cli_bad_input(cli, "%.200s: is no file or folder, and %s",
                                source, err.text);
    }
    return vt_cli_is_package(source) ? read_package(cli, source, out)
                                     : read_file(cli, source, out);
}

/* ---- the source file ----------------------------------------------------- */

static int write_file(struct vt_cli *cli, const char *file_name,
                      const struct vt_buf *source, char path[PATH_MAX])
{
    const char *given = vt_cli_text(cli, "out");
    struct vt_err err = VT_ERR_INIT;
    struct stat info;

    (void)snprintf(path, PATH_MAX, "%s", given);
    if (stat(given, &info) == 0 && S_ISDIR(info.st_mode) &&
        vt_sdk_path(cli, path, given, file_name) != 0) {
        return cli->exit_code;
    }
    return vt_file_write(path, source, 0666, &err) == VT_OK
               ? 0
               : vt_cli_bad_input(cli, "--out %s", err.text);
}

static void print_source(const struct vt_json *answer)
{
    (void)fputs(vt_json_text_or(answer, "source", ""), stdout);
}

static int write_bindings(struct vt_cli *cli,
                          const struct vt_interface *interface)
{
    const char *language = vt_cli_text(cli, "language");
    const char *text = template_of(language);
    const int has_out = vt_cli_text(cli, "out")[0] != '\0';
    SCOPED_JSON model = NULL;
    SCOPED_BUF source = VT_BUF_INIT(SOURCE_MAX);
    SCOPED_BUF file_name = VT_BUF_INIT(PATH_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_json *answer;
    char path[PATH_MAX];

    if (vt_bindings_model(interface, vt_cli_text(cli, "package"), &model,
                          &err) != VT_OK ||
        vt_bindings_render(text, "source", model, &source, &err) != VT_OK ||
        vt_bindings_render(text, "file_name", model, &file_name, &err) !=
            VT_OK) {
        (void)vt_err_wrap(&err, "no %s bindings", language);
        return vt_cli_fail_err(cli, &err);
    }
    if (has_out &&
        write_file(cli, vt_buf_text(&file_name), &source, path) != 0) {
        return cli->exit_code;
    }
    answer =
        vt_cli_object(cli, AS_TEXT("name", vt_json_text_or(model, "name", "")),
                      AS_TEXT("language", language),
                      AS_TEXT("file", has_out ? path : vt_buf_text(&file_name)),
                      AS_TEXT(has_out ? NULL : "source", vt_buf_text(&source)));
    return has_out ? vt_cli_say(cli, answer,
                                "wrote the {language} bindings of {name} to "
                                "{file}\n")
                   : vt_cli_show(cli, answer, print_source);
}

int vt_cmd_contract_bindings(struct vt_cli *cli)
{
    const char *source = cli->arg_count > 0 ? vt_cli_arg(cli, 0) : ".";
    struct vt_interface *interface = NULL;
    int code = read_interface(cli, source, &interface);

    if (code == 0) {
        code = interface != NULL
                   ? write_bindings(cli, interface)
                   : vt_cli_bad_input(cli,
                                      "%s: the contract has no interface, or "
                                      "it is retired",
                                      source);
    }
    vt_interface_free(interface);
    return code;
}
