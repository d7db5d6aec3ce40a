/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_source.c - contract new, build and verify.
 */
#include "base/bytes.h"
#include "cli/table.h"
#include "modules/contracts/cli/commands.h"
#include "modules/contracts/cli/remote.h"
#include "modules/contracts/cli/sdk.h"
#include "modules/contracts/cli/tools.h"

int vt_cmd_contract_new(struct vt_cli *cli)
{
    const char *dir = vt_cli_arg(cli, 0);
    const char *language = vt_cli_text(cli, "language");
    const char *template_name = vt_cli_text(cli, "template");

    if (vt_project_create(cli, dir, language, template_name) != 0) {
        return cli->exit_code;
    }
    return vt_cli_say(cli,
                      vt_cli_object(cli, AS_TEXT("dir", dir),
                                    AS_TEXT("language", language),
                                    AS_TEXT("template", template_name)),
                      "created a {template} in {language} in {dir}; next:\n"
                      "  vtchain contract test {dir}\n"
                      "  vtchain contract deploy {dir}\n");
}

static void describe(const struct vt_cli_package *p, struct vt_json_maker *m)
{
    SCOPED_JSON interface = NULL;

    vt_json_begin(m);
    vt_json_put_text(m, "file", p->path);
    vt_json_put_u64(m, "size_bytes", p->bytes.len);
    vt_json_put_hash(m, "package", &p->id);
    if (!vt_hash_is_zero(&p->parts.runtime)) {
        vt_json_put_hash(m, "runtime", &p->parts.runtime);
    }
    if (vt_json_parse(p->parts.interface, VT_INTERFACE_MAX, &interface, NULL) ==
        VT_OK) {
        vt_json_put(m, "interface", interface);
    }
}

int vt_cmd_contract_build(struct vt_cli *cli)
{
    static const struct vt_column fields[] = {{"file", "file", 0},
                                              {"bytes", "size_bytes", 0},
                                              {"package", "package", 0},
                                              {"runtime", "runtime", 0}};
    const char *dir = cli->arg_count > 0 ? vt_cli_arg(cli, 0) : ".";
    struct vt_cli_package package;
    struct vt_json_maker m;
    int code = vt_cli_package_open(cli, dir, VT_REBUILD_ALWAYS, &package);

    if (code == 0) {
        describe(&package, &m);
        code =
            vt_cli_show_fields(cli, vt_cli_made(cli, &m), VT_COLUMNS(fields));
    }
    if (code == 0 && !cli->json) {
        vt_cli_print_interface(package.interface);
    }
    vt_cli_package_fini(&package);
    return code;
}

/* ---- verify -------------------------------------------------------------- */

/* Returns the newest version that had this package, or 0. */
static uint64_t version_with(const struct vt_json *contract, const char *id)
{
    const struct vt_json *versions = vt_json_at(contract, "versions");

    for (size_t i = vt_json_count(versions); i-- > 0;) {
        const struct vt_json *version = vt_json_item(versions, i);

        if (vt_json_text_is(version, "code", id)) {
            return vt_json_u64_or(version, "number", 0);
        }
    }
    return 0;
}

static void print_differences(const struct vt_cli *cli,
                              const struct vt_json *differences)
{
    VT_JSON_FOR (item, differences) {
        vt_cli_note(cli, "  %s", vt_json_text_or(item, "text", ""));
    }
}

static int mismatch(struct vt_cli *cli, const struct vt_json *contract,
                    const char *id, const struct vt_json *differences)
{
    SCOPED_JSON tools = vt_tools_of(vt_json_at(contract, "interface"));
    const uint64_t version = version_with(contract, id);
    const char *why = "the recorded tools are the same, so the source differs, "
                      "unless the record is false";
    struct vt_json_maker m;
    char earlier[64];

    if (version != 0) {
        (void)snprintf(earlier, sizeof earlier,
                       "this source gives its earlier version %llu",
                       (unsigned long long)version);
        why = earlier;
    } else if (vt_json_count(differences) == 0) {
        why = "the chain holds no package to compare it with";
    } else if (vt_json_count(tools) == 0) {
        why = "it records no tools, like every package of VTChain 0.2.0, so "
              "the source, the SDK or the compiler differs; verify it with the "
              "package that the deployer's compiler and release build";
    } else if (vt_cli_count_tools(differences) > 0) {
        why = "the tools differ, and the source may too; verify again with "
              "the recorded tools";
    }
    print_differences(cli, differences);
    vt_json_begin(&m);
    if (differences != NULL) {
        vt_json_put(&m, "differences", differences);
    }
    (void)vt_cli_report(cli, VT_EXIT_FAILED, &m);
    return vt_cli_fail(cli, VT_EXIT_FAILED, "mismatch",
                       "%s gives the package %s, but the contract runs %s: %s",
                       vt_cli_arg(cli, 1), id,
                       vt_json_text_or(contract, "package", "no package"), why);
}

static int verified(struct vt_cli *cli, const struct vt_json *contract,
                    const struct vt_json *differences)
{
    static const struct vt_column fields[] = {{"contract", "contract", 0},
                                              {"version", "version", 0},
                                              {"package", "package", 0},
                                              {"verified", "verified", 0}};

    if (differences != NULL) {
        vt_cli_note(cli, "the code, the runtime and the interface are the "
                         "same; only the record of the tools differs");
        print_differences(cli, differences);
    }
    return vt_cli_show_object(
        cli, fields,
        AS_TEXT("contract", vt_json_text_or(contract, "contract", "")),
        AS_NUMBER("version", vt_json_u64_or(contract, "version", 0)),
        AS_TEXT("package", vt_json_text_or(contract, "package", "")),
        AS_BOOL("verified", 1),
        AS_JSON(differences != NULL ? "differences" : NULL, differences));
}

static int compare(struct vt_cli *cli, const struct vt_json *contract,
                   const struct vt_cli_package *deployed,
                   const struct vt_cli_package *package)
{
    SCOPED_JSON differences = NULL;
    char id[2 * VT_HASH_LEN + 1];

    vt_hex_encode(package->id.b, VT_HASH_LEN, id);
    if (vt_json_text_is(contract, "package", id)) {
        return verified(cli, contract, NULL);
    }
    if (deployed->bytes.len == 0) {
        return mismatch(cli, contract, id, NULL);
    }
    differences = vt_cli_package_compare(cli, deployed, package);
    if (differences == NULL) {
        return cli->exit_code;
    }
    return vt_cli_count_tools(differences) == vt_json_count(differences)
               ? verified(cli, contract, differences)
               : mismatch(cli, contract, id, differences);
}

int vt_cmd_contract_verify(struct vt_cli *cli)
{
    struct vt_cli_package deployed = {0};
    struct vt_cli_package package = {0};
    SCOPED_JSON contract = NULL;
    int code;

    if (vt_cli_recall_contract(cli) != 0 ||
        vt_cli_query(cli, "contract.get", &contract,
                     AS_TEXT("address", vt_cli_arg(cli, 0))) != 0) {
        return cli->exit_code;
    }
    code = vt_cli_package_download(cli, contract, &deployed);
    code = code != 0 ? code
                     : vt_cli_package_open(cli, vt_cli_arg(cli, 1),
                                           VT_REBUILD_ALWAYS, &package);
    code = code != 0 ? code : compare(cli, contract, &deployed, &package);
    vt_cli_package_fini(&deployed);
    vt_cli_package_fini(&package);
    return code;
}
