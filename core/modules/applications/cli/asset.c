/* SPDX-License-Identifier: Apache-2.0
 *
 * asset.c - registers and issues the asset that a manifest describes.
 */
#include "modules/applications/cli/release.h"

#include "base/bytes.h"
#include "base/typed.h"
#include "base/utf8.h"
#include "cli/hooks.h"
#include "ledger/module.h"
#include "modules/bank/bank.h"
#include "modules/bank/controls.h"

#include <stdio.h>

#define RECORD_KIND "registration"

static int read_terms(struct vt_release *r)
{
    const struct vt_app_manifest *m = &r->manifest;
    struct vt_tx_asset_register_controlled *p = &r->asset.terms;
    struct vt_err err = VT_ERR_INIT;

    p->symbol = vt_view_str(m->symbol);
    p->name = m->asset_name[0] == '\0' ? p->symbol : vt_view_str(m->asset_name);
    p->decimals = (uint8_t)m->decimals;
    if (p->symbol.len > VT_SYMBOL_MAX || !vt_symbol_is_good(p->symbol) ||
        p->name.len > VT_ASSET_NAME_MAX || !vt_utf8_is_plain(p->name)) {
        return vt_cli_bad_input(r->cli,
                                VT_MANIFEST_FILE
                                ": [asset]: a symbol has 1 to %u of A-Z and "
                                "0-9 and starts with a letter, and a name has "
                                "up to %u bytes",
                                VT_SYMBOL_MAX, VT_ASSET_NAME_MAX);
    }
    if (vt_typed_amount(m->supply, p->decimals, &r->asset.supply, &err) !=
        VT_OK) {
        return vt_cli_bad_input(r->cli, VT_MANIFEST_FILE ": [asset] supply: %s",
                                err.text);
    }
    return m->controls[0] == '\0'
               ? 0
               : vt_cli_read_controls(&(struct vt_cli_form){.cli = r->cli},
                                      m->controls, &p->controls);
}

static void replace_symbol(struct vt_release *r, struct vt_step *arguments)
{
    for (size_t i = 0; i < arguments->count; i++) {
        if (strcmp(arguments->words[i], r->manifest.symbol) == 0) {
            arguments->words[i] = r->asset.id_text;
        }
    }
}

static int choose_id(struct vt_release *r)
{
    struct vt_release_asset *a = &r->asset;

    vt_asset_id(&r->owner, a->terms.symbol, &a->id);
    if (r->manifest.asset_id[0] != '\0' &&
        vt_hex_decode(r->manifest.asset_id, strlen(r->manifest.asset_id),
                      a->id.b, VT_HASH_LEN) != 0) {
        return vt_cli_bad_input(r->cli, VT_MANIFEST_FILE
                                ": [asset] id: write the 64 hexadecimal "
                                "digits that `vtchain asset show` prints");
    }
    vt_hex_encode(a->id.b, VT_HASH_LEN, a->id_text);
    for (size_t i = 0; i < r->manifest.contract_count; i++) {
        replace_symbol(r, &r->manifest.contracts[i].init);
        replace_symbol(r, &r->manifest.contracts[i].migrate);
    }
    return 0;
}

/* The supply is scaled by the manifest's decimals, and its readers trust its
 * list of controls. */
static int check_terms(const struct vt_release *r, const struct vt_json *asset)
{
    const struct vt_tx_asset_register_controlled *terms = &r->asset.terms;
    const uint64_t decimals = vt_json_u64_or(asset, "decimals", 0);
    SCOPED_BUF names = VT_BUF_INIT(256);
    uint32_t controls = 0;

    VT_JSON_FOR (item, vt_json_at(asset, "controls")) {
        for (uint32_t control = 1; control <= VT_CONTROLS_ALL; control *= 2) {
            if (vt_json_text_is(item, "", vt_control_name(control))) {
                (void)vt_buf_printf(&names, "%s%s", controls == 0 ? "" : ", ",
                                    vt_control_name(control));
                controls |= control;
            }
        }
    }
    return decimals == terms->decimals && controls == terms->controls
               ? 0
               : vt_cli_bad_input(
                     r->cli,
                     VT_MANIFEST_FILE
                     ": [asset]: %s exists with other settings, which it "
                     "keeps; choose another symbol, or write `decimals = %u` "
                     "and %s%s%s",
                     r->manifest.symbol, (unsigned)decimals,
                     controls == 0 ? "no controls" : "`controls = ",
                     controls == 0 ? "" : vt_buf_text(&names),
                     controls == 0 ? "" : "`");
}

/* A first publication may stop between its transactions. Only its record tells
 * its asset from that of another application, whose supply may be zero, too. */
static int resume(struct vt_release *r, const struct vt_json *asset)
{
    struct vt_release_asset *a = &r->asset;
    char recorded[sizeof a->id_text] = "";
    char path[PATH_MAX];

    if (vt_release_record_path(r, r->manifest.symbol, RECORD_KIND, path) != 0) {
        return r->cli->exit_code;
    }
    (void)vt_file_head(path, recorded, sizeof recorded);
    if (strcmp(recorded, a->id_text) != 0) {
        return vt_cli_bad_input(r->cli,
                                VT_MANIFEST_FILE
                                ": [asset]: you have registered %s already; "
                                "choose another symbol, or use that asset with "
                                "`id = %s`, which issues nothing",
                                r->manifest.symbol, a->id_text);
    }
    a->must_issue =
        !vt_amount_is_zero(a->supply) && vt_json_text_is(asset, "supply", "0");
    return 0;
}

/* Only a first publication creates an asset: a later publisher may be a new
 * owner, who would get a second asset with the same symbol. */
int vt_release_plan_asset(struct vt_release *r)
{
    const struct vt_app_manifest *m = &r->manifest;
    const int is_new = vt_json_u64_or(r->app, "application.versions", 0) == 0;
    const int has_id = m->asset_id[0] != '\0';
    struct vt_release_asset *a = &r->asset;
    SCOPED_JSON found = NULL;

    if (m->symbol[0] == '\0' || read_terms(r) != 0 || choose_id(r) != 0 ||
        (vt_cli_query(r->cli, "asset.get", &found, AS_HASH("asset", &a->id)) !=
             0 &&
         strcmp(r->cli->code, "not_found") != 0)) {
        return r->cli->exit_code;
    }
    vt_cli_forget_error(r->cli);
    if (has_id && !vt_json_text_is(found, "symbol", m->symbol)) {
        return vt_cli_bad_input(r->cli,
                                VT_MANIFEST_FILE
                                ": [asset] id: the chain has no %s with this "
                                "id; see `vtchain asset list`",
                                m->symbol);
    }
    if (found != NULL) {
        const int code = check_terms(r, found);

        return code == 0 && is_new && !has_id ? resume(r, found) : code;
    }
    if (!is_new) {
        return vt_cli_bad_input(r->cli,
                                VT_MANIFEST_FILE
                                ": [asset]: you have not registered %s, and an "
                                "upgrade registers nothing; set [asset] id to "
                                "the application's asset, or run `vtchain "
                                "asset register` first",
                                m->symbol);
    }
    a->must_register = 1;
    a->must_issue = !vt_amount_is_zero(a->supply);
    return 0;
}

static int write_record(const struct vt_release *r)
{
    SCOPED_BUF text = VT_BUF_INIT(sizeof r->asset.id_text + 2);

    (void)vt_buf_printf(&text, "%s\n", r->asset.id_text);
    return vt_release_write_record(r, r->manifest.symbol, RECORD_KIND, &text);
}

/* Another application could register the symbol before the next attempt. */
static void remove_record(const struct vt_release *r)
{
    char path[PATH_MAX];

    if (vt_release_record_path(r, r->manifest.symbol, RECORD_KIND, path) == 0) {
        (void)remove(path);
    }
}

static int send_record(struct vt_release *r, uint16_t kind, const void *record)
{
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);

    (void)vt_record_encode(vt_tx_type_find(kind)->record, record, &payload);
    return vt_release_send_step(r->target, r->sender, kind, &payload);
}

int vt_release_send_asset(struct vt_release *r)
{
    const struct vt_release_asset *a = &r->asset;
    const struct vt_tx_asset_register plain = {.symbol = a->terms.symbol,
                                               .name = a->terms.name,
                                               .decimals = a->terms.decimals};
    int code = 0;

    if (a->must_register && write_record(r) != 0) {
        return r->cli->exit_code;
    }
    if (a->must_register) {
        code = a->terms.controls == 0
                   ? send_record(r, VT_TX_ASSET_REGISTER, &plain)
                   : send_record(r, VT_TX_ASSET_REGISTER_CONTROLLED, &a->terms);
    }
    if (code == VT_EXIT_FAILED) {
        remove_record(r);
    }
    return code != 0 || !a->must_issue
               ? code
               : send_record(
                     r, VT_TX_ASSET_ISSUE,
                     &(struct vt_tx_asset_issue){a->id, r->owner, a->supply});
}
