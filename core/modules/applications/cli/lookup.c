/* SPDX-License-Identifier: Apache-2.0
 *
 * lookup.c - see lookup.h.
 */
#include "modules/applications/cli/lookup.h"

#include "base/bytes.h"
#include "base/text.h"
#include "base/typed.h"
#include "modules/hosting/cli/files.h"
#include "wire/names.h"

#include <inttypes.h>

#define INDEX_MAX 65536u

/* ---- names --------------------------------------------------------------- */

static int ask_template(struct vt_cli *cli, const char *subchain, char *out,
                        size_t size)
{
    SCOPED_JSON status = NULL;
    SCOPED_JSON list = NULL;
    struct vt_json_maker m;
    int code = vt_cli_chain_status(cli, subchain, &status);
    const char *parent = vt_json_text_or(status, "parent", "");

    if (code == 0 && parent[0] != '\0') {
        vt_cli_params(parent, &m);
        code = vt_cli_call_all(cli, "subchain.list", &m, "", &list);
    }
    (void)snprintf(out, size, "%s",
                   vt_json_text_or(vt_json_named(list, subchain), "ui", ""));
    return code;
}

static int follow_template(struct vt_cli *cli, const char *subchain,
                           char out[VT_APP_NAME_MAX + 1])
{
    struct vt_err err = VT_ERR_INIT;
    char ui[VT_TYPED_SIZE];
    const char *chain = subchain;
    const char *name = ui;
    char *slash;

    if (vt_cli_given(cli, "chain")) {
        return vt_cli_usage(cli, "@SUBCHAIN chooses the chain; drop --chain");
    }
    if (ask_template(cli, subchain, ui, sizeof ui) != 0) {
        return cli->exit_code;
    }
    slash = strchr(ui, '/');
    if (slash != NULL) {
        *slash = '\0';
        chain = ui;
        name = slash + 1;
    }
    if (!vt_chain_name_is_good(vt_view_str(chain)) ||
        !vt_chain_name_is_good(vt_view_str(name))) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "not_found",
                           "chain %s has no UI template that names an "
                           "application; `vtchain chain create --ui` sets one",
                           subchain);
    }
    memcpy(out, name, strlen(name) + 1);
    return vt_cli_check(
        cli, vt_options_set(cli->options, "chain", chain, "UI template", &err),
        &err);
}

int vt_app_name(struct vt_cli *cli, char out[VT_APP_NAME_MAX + 1])
{
    const char *typed = vt_cli_arg(cli, 0);
    char word[VT_TYPED_SIZE] = "";
    const char *name;

    (void)vt_text_fold(vt_view_str(typed), word, sizeof word);
    name = word + (word[0] == '@');
    if (!vt_chain_name_is_good(vt_view_str(name))) {
        return vt_cli_bad_input(cli,
                                "'%.60s' is not the name of an application; "
                                "`vtchain app list` shows them",
                                typed);
    }
    memcpy(out, name, strlen(name) + 1);
    return name == word ? 0 : follow_template(cli, name, out);
}

/* ---- applications -------------------------------------------------------- */

static int no_application(struct vt_cli *cli, const char *name)
{
    return vt_cli_fail(cli, VT_EXIT_FAILED, "not_found",
                       "chain %s has no application '%s'; `vtchain app list` "
                       "shows those it has, and `vtchain app publish` adds one",
                       vt_cli_chain(cli), name);
}

int vt_app_is(const struct vt_json *status, const char *state)
{
    return vt_json_text_is(status, "state", state);
}

int vt_app_status(struct vt_cli *cli, const char *name, int may_lack,
                  struct vt_json **out)
{
    const int code =
        vt_cli_query(cli, "app.status", out, AS_TEXT("name", name));

    return code == 0 && !may_lack && vt_app_is(*out, "unknown")
               ? no_application(cli, name)
               : code;
}

int vt_app_of_contract(struct vt_cli *cli, const struct vt_address *contract,
                       struct vt_json **out)
{
    SCOPED_JSON entry = NULL;
    const int code = vt_cli_look_up(cli, "applications.of_contract", &entry,
                                    AS_ADDRESS("contract", contract));
    const char *name = vt_json_text_or(entry, "name", NULL);

    *out = NULL;
    return name != NULL ? vt_app_status(cli, name, 0, out) : code;
}

/* ---- versions ------------------------------------------------------------ */

int vt_app_version(struct vt_cli *cli, const char *name, uint64_t number,
                   struct vt_json **out)
{
    SCOPED_JSON version = NULL;

    *out = NULL;
    if (vt_cli_look_up(cli, "applications.version", &version,
                       AS_NUMBER("version", number),
                       AS_TEXT("name", name)) != 0) {
        return cli->exit_code;
    }
    if (version == NULL) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "not_found",
                           "%s has no version %" PRIu64, name, number);
    }
    *out = vt_cli_object(cli, AS_NUMBER("number", number), MEMBERS_OF(version));
    return *out == NULL ? cli->exit_code : 0;
}

int vt_app_labelled(struct vt_cli *cli, const char *name, uint64_t count,
                    const char *label, struct vt_json **out)
{
    *out = NULL;
    for (uint64_t number = count; number > 0; number--) {
        const int code = vt_app_version(cli, name, number, out);

        if (code != 0 || vt_json_text_is(*out, "label", label)) {
            return code;
        }
        vt_json_free(*out);
        *out = NULL;
    }
    return 0;
}

int vt_app_choose(struct vt_cli *cli, const char *name, const char *typed,
                  struct vt_json **out)
{
    SCOPED_JSON answer = NULL;
    const int code =
        vt_cli_query(cli, "applications.get", &answer, AS_TEXT("name", name));
    const uint64_t count = vt_json_u64_or(answer, "value.versions", 0);
    uint64_t number = vt_json_u64_or(answer, "value.current", 0);

    *out = NULL;
    if (code != 0 || count == 0) {
        return code != 0 ? code : no_application(cli, name);
    }
    if (typed == NULL) {
        return vt_app_version(cli, name, number == 0 ? count : number, out);
    }
    if (vt_app_labelled(cli, name, count, typed, out) != 0 || *out != NULL) {
        return *out == NULL ? cli->exit_code : 0;
    }
    return vt_typed_u64(typed, &number, NULL) == VT_OK && number <= count
               ? vt_app_version(cli, name, number, out)
               : vt_cli_fail(cli, VT_EXIT_FAILED, "not_found",
                             "%s has no version '%.40s'; `vtchain app show %s` "
                             "lists them",
                             name, typed, name);
}

/* ---- bundles ------------------------------------------------------------- */

static int bad_bundle(struct vt_cli *cli, const struct vt_json *version,
                      const char *which, const char *why)
{
    return vt_cli_fail(cli, VT_EXIT_FAILED, "bad_bundle",
                       "the %s of %s %s is refused: %s", which,
                       vt_json_text_or(version, "name", ""),
                       vt_json_text_or(version, "label", ""), why);
}

static vt_status append(void *archive, const struct vt_chunk_list *list,
                        size_t index, struct vt_view chunk, struct vt_err *err)
{
    (void)list;
    (void)index;
    return vt_buf_put(archive, chunk.ptr, chunk.len) == VT_OK
               ? VT_OK
               : vt_err_set(err, VT_E_NOMEM, "no memory for the archive");
}

int vt_app_download(struct vt_cli *cli, const struct vt_json *version,
                    const char *which, struct vt_bundle *out)
{
    SCOPED_BUF archive = VT_BUF_INIT(VT_BUNDLE_BYTES_MAX);
    const struct vt_file_sink sink = {.write = append, .ctx = &archive};
    struct vt_err err = VT_ERR_INIT;
    struct vt_hosted_file file;
    struct vt_hash id;
    int code;

    if (vt_json_get_hash(version, which, &id, &err) != VT_OK) {
        return vt_cli_bad_answer(cli, "applications.version", &err);
    }
    if (vt_hash_is_zero(&id)) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "not_found",
                           "this version was published without its %s", which);
    }
    code = vt_cli_file_find(cli, &id, &file);
    if (code == 0 && file.size > VT_BUNDLE_BYTES_MAX) {
        code =
            bad_bundle(cli, version, which, "it is past the limit of 64 MiB");
    }
    code = code != 0 ? code : vt_cli_file_download(cli, &file, NULL, &sink);
    if (code == 0 &&
        vt_bundle_unpack(vt_buf_view(&archive), out, &err) != VT_OK) {
        code = bad_bundle(cli, version, which, err.text);
    }
    return code;
}

void vt_app_package_path(const char *contract, char out[VT_BUNDLE_PATH_MAX])
{
    (void)snprintf(out, VT_BUNDLE_PATH_MAX, "contracts/%s.vtc", contract);
}

static int has_package(const struct vt_bundle *bundle, const char *name,
                       const struct vt_json *contract)
{
    const struct vt_bundle_file *file;
    char path[VT_BUNDLE_PATH_MAX];
    struct vt_hash named;
    struct vt_hash found;

    vt_app_package_path(name, path);
    file = vt_bundle_find(bundle, path);
    if (file == NULL || !vt_chain_name_is_good(vt_view_str(name)) ||
        vt_json_get_hash(contract, "package", &named, NULL) != VT_OK) {
        return 0;
    }
    vt_hash_plain(file->bytes.ptr, file->bytes.len, &found);
    return vt_hash_eq(&named, &found);
}

static int has_address(const struct vt_json *contracts, const char *address)
{
    int found = 0;

    for (size_t i = 0; i < vt_json_count(contracts); i++) {
        found |= vt_json_text_is(vt_json_member(contracts, i, NULL), "address",
                                 address);
    }
    return found;
}

/* Returns what is wrong, or NULL. The chain's addresses are distinct. */
static const char *judge_index(const struct vt_json *version,
                               const struct vt_bundle *bundle,
                               const struct vt_json *contracts)
{
    const struct vt_json *listed = vt_json_at(version, "contracts");
    int is_same = vt_json_is_object(contracts) &&
                  vt_json_count(contracts) == vt_json_count(listed);

    for (size_t i = 0; is_same && i < vt_json_count(listed); i++) {
        const char *name = "";
        const struct vt_json *contract = vt_json_member(contracts, i, &name);

        if (!has_package(bundle, name, contract)) {
            return "it lacks a package that '" VT_APP_INDEX "' names";
        }
        is_same = has_address(
            contracts, vt_json_text_or(vt_json_item(listed, i), "", "?"));
    }
    return is_same ? NULL
                   : "'" VT_APP_INDEX "' lists other contracts than the chain";
}

int vt_app_index(struct vt_cli *cli, const struct vt_json *version,
                 const struct vt_bundle *bundle, struct vt_json **out)
{
    const struct vt_bundle_file *file = vt_bundle_find(bundle, VT_APP_INDEX);
    const char *why = "'" VT_APP_INDEX "' is missing or is not JSON";

    *out = NULL;
    if (file != NULL &&
        vt_json_parse(file->bytes, INDEX_MAX, out, NULL) == VT_OK) {
        why = judge_index(version, bundle, vt_json_at(*out, "contracts"));
    }
    return why == NULL ? 0 : bad_bundle(cli, version, "bundle", why);
}
