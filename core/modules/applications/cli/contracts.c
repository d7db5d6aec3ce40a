/* SPDX-License-Identifier: Apache-2.0
 *
 * contracts.c - deploys and upgrades the contracts of a release.
 *
 * A contract's address comes from the manifest, the published bundle, or a
 * record in DIR/build. The record is written before the deployment is sent, so
 * an interrupted command does not deploy twice.
 */
#include "modules/applications/cli/release.h"

#include "base/bech32.h"
#include "base/bytes.h"
#include "modules/contracts/cli/commands.h"
#include "modules/contracts/cli/sdk.h"

#include <sys/stat.h>

#define HEX_SIZE (2 * VT_HASH_LEN + 1)
#define RECORD_MAX 256u
#define RECORD_KIND "deployment"

static size_t count_of(const struct vt_release *r)
{
    return r->manifest.contract_count;
}

static int is_unknown(const struct vt_release_contract *c)
{
    return vt_address_eq(&c->address, &vt_address_black_hole);
}

static int ask_contract(struct vt_cli *cli, const struct vt_address *address,
                        struct vt_json **out)
{
    struct vt_json_maker m;

    vt_remote_params(cli, address, &m);
    vt_json_put_u64(&m, "before", 2); /* only its first version */
    return vt_cli_call(cli, "contract.get", &m, 0, out);
}

/* ---- records ------------------------------------------------------------- */

int vt_release_record_path(const struct vt_release *r, const char *subject,
                           const char *kind, char out[PATH_MAX])
{
    char name[RECORD_MAX];

    (void)snprintf(name, sizeof name, "build/%.64s.%s.%s.%s",
                   vt_json_text_or(r->chain, "chain_id", ""), r->manifest.name,
                   subject, kind);
    return vt_sdk_path(r->cli, out, r->dir, name);
}

int vt_release_write_record(const struct vt_release *r, const char *subject,
                            const char *kind, const struct vt_buf *text)
{
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];

    if (vt_sdk_path(r->cli, path, r->dir, "build") != 0) {
        return r->cli->exit_code;
    }
    (void)mkdir(path, 0777); /* Writing the record reports a failure. */
    return vt_release_record_path(r, subject, kind, path) != 0
               ? r->cli->exit_code
               : vt_cli_check(r->cli, vt_file_replace(path, text, 0666, &err),
                              &err);
}

static int write_record(const struct vt_release *r,
                        const struct vt_release_contract *c)
{
    SCOPED_BUF text = VT_BUF_INIT(RECORD_MAX);
    char address[VT_BECH32_TEXT_MAX];
    char package[HEX_SIZE];

    (void)vt_address_format("vt", &c->address, address);
    vt_hex_encode(c->package.id.b, VT_HASH_LEN, package);
    (void)vt_buf_printf(&text, "%s %s\n", address, package);
    return vt_release_write_record(r, c->row->name, RECORD_KIND, &text);
}

/* If the deployment was never sent, another contract can have its address. */
static int read_record(const struct vt_release *r,
                       struct vt_release_contract *c)
{
    SCOPED_JSON contract = NULL;
    struct vt_address address;
    struct vt_address owner;
    char text[RECORD_MAX] = "";
    const char *words = text;
    char typed[VT_BECH32_TEXT_MAX];
    char package[HEX_SIZE];
    char path[PATH_MAX];
    int code = vt_release_record_path(r, c->row->name, RECORD_KIND, path);

    (void)vt_file_head(path, text, sizeof text);
    if (code != 0 || vt_item_copy(&words, typed, sizeof typed) == 0 ||
        vt_item_copy(&words, package, sizeof package) == 0 ||
        vt_address_parse(typed, &address, NULL) != VT_OK) {
        return code;
    }
    code = ask_contract(r->cli, &address, &contract);
    if (code != 0 && strcmp(r->cli->code, "not_found") == 0) {
        vt_cli_forget_error(r->cli);
        return 0;
    }
    if (vt_json_text_is(contract, "versions[0].code", package) &&
        vt_address_parse(vt_json_text_or(contract, "owner", ""), &owner,
                         NULL) == VT_OK &&
        vt_address_eq(&owner, &r->owner)) {
        c->address = address;
    }
    return code;
}

/* ---- addresses ----------------------------------------------------------- */

static int read_published(struct vt_release *r)
{
    struct vt_cli *cli = r->cli;
    struct vt_bundle bundle = {0};
    SCOPED_JSON version = NULL;
    SCOPED_JSON index = NULL;
    int code = vt_app_choose(cli, r->manifest.name, NULL, &version);

    if (code == 0 && vt_json_count(vt_json_at(version, "contracts")) > 0) {
        code = vt_app_download(cli, version, "bundle", &bundle);
        code = code != 0 ? code : vt_app_index(cli, version, &bundle, &index);
    }
    for (size_t i = 0; i < count_of(r) && code == 0; i++) {
        struct vt_release_contract *c = &r->contracts[i];
        char path[RECORD_MAX];
        const char *address;

        (void)snprintf(path, sizeof path, "contracts.%s.address", c->row->name);
        address = vt_json_text_or(index, path, NULL);
        if (address != NULL && is_unknown(c)) {
            code = vt_cli_address(cli, address, &c->address);
        }
    }
    vt_bundle_fini(&bundle);
    return code;
}

/* The bundle is needed only while a published contract has no name here. */
static int needs_bundle(const struct vt_release *r)
{
    const struct vt_json *listed = vt_json_at(r->app, "version.contracts");
    size_t named = 0;
    int lacks = 0;

    for (size_t i = 0; i < count_of(r); i++) {
        lacks |= is_unknown(&r->contracts[i]);
        VT_JSON_FOR (item, listed) {
            struct vt_address address;

            named += vt_address_parse(vt_json_text_or(item, "", ""), &address,
                                      NULL) == VT_OK &&
                     vt_address_eq(&address, &r->contracts[i].address);
        }
    }
    return lacks &&
           (vt_app_is(r->app, "retired") || named < vt_json_count(listed));
}

static int find_addresses(struct vt_release *r)
{
    char why[sizeof r->cli->message];
    int code = 0;

    for (size_t i = 0; i < count_of(r) && code == 0; i++) {
        struct vt_release_contract *c = &r->contracts[i];

        code = c->row->address[0] != '\0'
                   ? vt_cli_address(r->cli, c->row->address, &c->address)
                   : read_record(r, c);
    }
    if (code != 0 || !needs_bundle(r) || read_published(r) == 0) {
        return code;
    }
    memcpy(why, r->cli->message, sizeof why);
    return vt_cli_failed(r->cli,
                         "%.700s; without the published bundle, each deployed "
                         "contract needs its `address` in " VT_MANIFEST_FILE,
                         why);
}

/* ---- planning ------------------------------------------------------------ */

struct naming {
    const struct vt_release *release;
    const struct vt_release_contract *user;
};

/* Deployments run in the manifest's order, and before all upgrades. */
static int find_name(void *ctx, const char *name, struct vt_address *out)
{
    const struct naming *n = ctx;

    for (size_t i = 0; i < count_of(n->release); i++) {
        const struct vt_release_contract *c = &n->release->contracts[i];

        if (strcmp(c->row->name, name) == 0) {
            *out = c->address;
            return c < n->user || c->step != VT_CODE_DEPLOY ||
                   n->user->step != VT_CODE_DEPLOY;
        }
    }
    return vt_cli_signer_address(n->release->cli, name, out);
}

static struct vt_code_change change_of(struct naming *n)
{
    const struct vt_release_contract *c = n->user;
    const int is_new = c->step == VT_CODE_DEPLOY;
    const struct vt_step *words = is_new ? &c->row->init : &c->row->migrate;

    return (struct vt_code_change){.name = c->row->name,
                                   .sender = n->release->sender,
                                   .package = &c->package,
                                   .contract = is_new ? NULL : &c->address,
                                   .method = is_new ? "init" : "migrate",
                                   .reader = {find_name, n, 1},
                                   .words = words->words,
                                   .word_count = words->count};
}

/* A package that differs only in its record of tools is no change. The deployed
 * one then takes its place, so that the bundle holds what the contract runs. */
static int prefer_deployed(struct vt_cli *cli, const struct vt_json *contract,
                           struct vt_cli_package *package)
{
    struct vt_cli_package other = {0};
    SCOPED_JSON differences = NULL;
    int code = vt_cli_package_download(cli, contract, &other);

    if (code == 0 && other.bytes.len > 0) {
        differences = vt_cli_package_compare(cli, &other, package);
        code = differences == NULL ? cli->exit_code : 0;
    }
    if (differences != NULL &&
        vt_cli_count_tools(differences) == vt_json_count(differences)) {
        const struct vt_cli_package built = *package;

        *package = other;
        other = built;
    }
    vt_cli_package_fini(&other);
    return code;
}

static int choose_step(struct vt_release *r, struct vt_release_contract *c)
{
    SCOPED_JSON contract = NULL;
    SCOPED_JSON app = NULL;
    struct vt_hash package = {{0}};
    const char *name;
    int code;

    if (is_unknown(c)) {
        return 0;
    }
    code = ask_contract(r->cli, &c->address, &contract);
    code = code != 0 ? code : vt_app_of_contract(r->cli, &c->address, &app);
    name = vt_json_text_or(app, "application.name", r->manifest.name);
    if (code == 0 && strcmp(name, r->manifest.name) != 0) {
        code = vt_cli_fail(
            r->cli, VT_EXIT_FAILED, vt_tx_code_name(VT_TX_FOREIGN_CONTRACT),
            "contract %s belongs to the application %s", c->row->name, name);
    }
    (void)vt_json_get_hash(contract, "package", &package, NULL);
    if (code == 0 && !vt_hash_eq(&package, &c->package.id)) {
        code = prefer_deployed(r->cli, contract, &c->package);
    }
    c->step =
        vt_hash_eq(&package, &c->package.id) ? VT_CODE_KEEP : VT_CODE_UPGRADE;
    return code;
}

/* A misspelt name would keep users from their funds during a suspension. */
static int check_exit_methods(const struct vt_release *r)
{
    const char *list = r->manifest.exit_methods;
    char name[RECORD_MAX];

    while (vt_item_copy(&list, name, sizeof name) > 0) {
        int exists = 0;

        for (size_t i = 0; i < count_of(r); i++) {
            const struct vt_interface *interface =
                r->contracts[i].package.interface;

            exists |= interface != NULL &&
                      vt_declaration_find(&interface->methods,
                                          vt_view_str(name)) != NULL;
        }
        if (!exists) {
            return vt_cli_bad_input(r->cli,
                                    VT_MANIFEST_FILE
                                    ": exit_methods: no "
                                    "contract has a method '%.60s'",
                                    name);
        }
    }
    return 0;
}

int vt_release_plan_contracts(struct vt_release *r)
{
    int code = 0;

    for (size_t i = 0; i < count_of(r) && code == 0; i++) {
        struct vt_release_contract *c = &r->contracts[i];

        c->row = &r->manifest.contracts[i];
        code = vt_sdk_path(r->cli, c->path, r->dir, c->row->path);
        code = code != 0
                   ? code
                   : vt_cli_package_open(r->target->cli, c->path,
                                         VT_REBUILD_IF_CHANGED, &c->package);
    }
    code = code != 0 ? code : check_exit_methods(r);
    code = code != 0 ? code : find_addresses(r);
    for (size_t i = 0; i < count_of(r) && code == 0; i++) {
        code = choose_step(r, &r->contracts[i]);
    }
    for (size_t i = 0; i < count_of(r) && code == 0; i++) {
        struct naming naming = {r, &r->contracts[i]};
        const struct vt_code_change change = change_of(&naming);

        if (naming.user->step != VT_CODE_KEEP) {
            code = vt_code_change_check(r->target, &change);
        }
    }
    return code;
}

/* ---- sending ------------------------------------------------------------- */

/* Lets a command that is interrupted find its contract again. Under a request
 * id, the repeated deployment gives the address instead. */
static int record_ahead(struct vt_release *r, struct vt_release_contract *c)
{
    uint64_t nonce = 0;

    if (vt_cli_has_request_id(r->cli)) {
        return 0;
    }
    if (vt_release_await_nonce(r, &nonce) != 0) {
        return r->cli->exit_code;
    }
    vt_contract_address(&r->owner, nonce, &c->address);
    return write_record(r, c);
}

static int send_one(struct vt_release *r, struct vt_release_contract *c)
{
    struct naming naming = {r, c};
    const struct vt_code_change change = change_of(&naming);
    char step[RECORD_MAX];
    int code;

    vt_cli_note(r->cli, "%s contract %s",
                c->step == VT_CODE_DEPLOY ? "deploying" : "upgrading",
                c->row->name);
    if (vt_remote_upload(r->target, r->sender, &c->package) != 0) {
        return r->cli->exit_code;
    }
    (void)snprintf(step, sizeof step, "contract %s", c->row->name);
    vt_cli_name_step(r->cli, step);
    code = c->step == VT_CODE_DEPLOY ? record_ahead(r, c) : 0;
    code =
        code != 0 ? code : vt_code_change_send(r->target, &change, &c->address);
    vt_cli_name_step(r->cli, NULL);
    return code != 0 || c->step == VT_CODE_UPGRADE ? code : write_record(r, c);
}

int vt_release_send_contracts(struct vt_release *r, enum vt_code_step step)
{
    int code = 0;

    for (size_t i = 0; i < count_of(r) && code == 0; i++) {
        struct vt_release_contract *c = &r->contracts[i];
        char address[VT_BECH32_TEXT_MAX];

        code = c->step == step ? send_one(r, c) : 0;
        if (code == 0 && step == VT_CODE_DEPLOY) {
            (void)vt_address_format(r->target->rules->is_subchain ? "vs" : "vt",
                                    &c->address, address);
            vt_cli_remember_contract(r->cli, c->path, address);
        }
    }
    return code;
}
