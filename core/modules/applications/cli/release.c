/* SPDX-License-Identifier: Apache-2.0
 *
 * release.c - the steps of a release, in their order.
 */
#include "modules/applications/cli/release.h"

#include "base/bytes.h"
#include "base/typed.h"
#include "cli/multisig/multisig.h"
#include "modules/compound/compound.h"
#include "modules/contracts/cli/sdk.h"
#include "net/loop.h"

#include <stdlib.h>
#include <unistd.h>

/* The record of the bundle that the folder has published last. */
#define RECORD_SUBJECT "bundle"
#define RECORD_KIND "publication"

/* ---- the last transaction ------------------------------------------------ */

static int by_bytes(const void *a, const void *b)
{
    return memcmp(a, b, VT_ADDRESS_LEN);
}

/* Selects the version if the chain has it, and publishes it otherwise. */
static uint16_t encode_last(const struct vt_release *r, struct vt_buf *out)
{
    const struct vt_app_manifest *m = &r->manifest;
    struct vt_address addresses[VT_APP_CONTRACTS_MAX];
    const struct vt_tx_app_select select = {vt_view_str(m->name),
                                            (uint32_t)r->number};
    const struct vt_tx_app_publish p = {
        .name = select.name,
        .label = vt_view_str(m->version),
        .title = vt_view_str(m->title),
        .bundle = r->bundle.id,
        .source = r->source.id,
        .use_fee = r->use_fee,
        .use_period_ms = (m->period_ns + 999999) / 1000000,
        .provider_share = (uint8_t)m->provider_share,
        .exit_methods = vt_view_str(m->exit_methods),
        .contract_count = (uint32_t)m->contract_count,
        .contracts = {addresses->b, m->contract_count * sizeof *addresses}};

    vt_buf_clear(out);
    if (r->number != 0) {
        (void)vt_tx_app_select_encode(&select, out);
        return VT_TX_APP_SELECT;
    }
    for (size_t i = 0; i < m->contract_count; i++) {
        addresses[i] = r->contracts[i].address;
        if (vt_address_eq(&addresses[i], &vt_address_black_hole)) {
            addresses[i].b[1] = (uint8_t)i; /* They must differ, for the fee. */
        }
    }
    qsort(addresses, m->contract_count, sizeof *addresses, by_bytes);
    (void)vt_tx_app_publish_encode(&p, out);
    return VT_TX_APP_PUBLISH;
}

static int fail_as(struct vt_cli *cli, const struct vt_json *outcome)
{
    return vt_cli_fail(cli, VT_EXIT_FAILED,
                       vt_json_text_or(outcome, "code", "failed"),
                       "refused: %s", vt_json_text_or(outcome, "text", ""));
}

int vt_release_send_step(struct vt_target *t, const char *sender, uint16_t kind,
                         struct vt_buf *payload)
{
    SCOPED_JSON outcome = NULL;
    int code;

    code = payload->failed != VT_OK
               ? vt_cli_no_memory(t->cli)
               : t->ops->send(t, sender, kind, vt_buf_view(payload), &outcome);
    if (code == 0 && !vt_outcome_is_done(outcome)) {
        code = fail_as(t->cli, outcome);
    }
    return code;
}

int vt_release_send(struct vt_target *t, const char *sender, uint16_t kind,
                    struct vt_buf *payload)
{
    vt_cli_name_step(t->cli, VT_CLI_MAIN_STEP);
    return vt_release_send_step(t, sender, kind, payload);
}

/* ---- checks -------------------------------------------------------------- */

int vt_release_read_manifest(struct vt_cli *cli, const char *dir,
                             struct vt_app_manifest *out)
{
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];

    if (vt_sdk_path(cli, path, dir, VT_MANIFEST_FILE) != 0) {
        return cli->exit_code;
    }
    if (access(path, F_OK) != 0) {
        return vt_cli_bad_input(cli,
                                "%s does not exist; `vtchain app new DIR` "
                                "creates an application's folder",
                                path);
    }
    return vt_cli_check(cli, vt_app_manifest_read(path, out, &err), &err);
}

int vt_release_await_nonce(const struct vt_release *r, uint64_t *out)
{
    struct vt_cli *cli = r->cli;
    const uint64_t end_ns = vt_clock_mono_ns() + vt_cli_u64(cli, "timeout");

    do {
        SCOPED_JSON account = NULL;
        int is_settled;
        int code;

        code = vt_cli_query(cli, "account.get", &account,
                            AS_ADDRESS("address", &r->owner));
        *out = vt_json_u64_or(account, "nonce", 0);
        is_settled = vt_json_u64_or(account, "next_nonce", UINT64_MAX) == *out;
        if (code != 0 || is_settled) {
            return code;
        }
        vt_sleep_ms(100);
    } while (vt_clock_mono_ns() < end_ns);
    return vt_cli_time_over(cli,
                            "the key has pending transactions; run the command "
                            "again when they are final");
}

/* A transaction of an interrupted run may still be pending. */
static int read_chain(struct vt_release *r)
{
    struct vt_cli *cli = r->cli;
    struct vt_err err = VT_ERR_INIT;
    uint64_t nonce;

    if (vt_cli_account_exists(cli, r->sender)) {
        return vt_cli_usage(cli, "publishing takes several transactions, so it "
                                 "needs a key and not a multisig account");
    }
    /* By nonces, a second run sees what an interrupted one left pending, and
     * knows a contract's address before it is deployed. */
    cli->request.wants_nonces = 1;
    if (vt_remote_open(cli, &r->target) != 0 ||
        vt_remote_address(r->target, r->sender, &r->owner) != 0 ||
        vt_release_await_nonce(r, &nonce) != 0 ||
        vt_cli_chain_status(cli, vt_cli_chain(cli), &r->chain) != 0 ||
        vt_app_status(cli, r->manifest.name, r->mode != VT_RELEASE_UPGRADE,
                      &r->app) != 0) {
        return cli->exit_code;
    }
    vt_cli_fee_rules(r->chain, &r->prices);
    return vt_typed_amount(r->manifest.amount, r->prices.gas_decimals,
                           &r->use_fee, &err) == VT_OK
               ? 0
               : vt_cli_bad_input(
                     cli, VT_MANIFEST_FILE ": [use_fee] amount: %s", err.text);
}

/* The chain checks the name and the certificate before the bundle, so a trial
 * without a bundle shows whether this sender may publish. */
static int check_rights(const struct vt_release *r)
{
    const struct vt_view name = vt_view_str(r->manifest.name);
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    SCOPED_BUF actions = VT_BUF_INIT(VT_TX_MAX);
    SCOPED_JSON outcome = NULL;
    int code;

    (void)vt_tx_app_publish_encode(
        &(struct vt_tx_app_publish){.name = name, .label = name, .title = name},
        &payload);
    (void)vt_action_encode(
        &(struct vt_action){.kind = VT_TX_APP_PUBLISH,
                            .payload = vt_buf_view(&payload)},
        &actions);
    vt_buf_clear(&payload);
    (void)vt_tx_compound_encode(
        &(struct vt_tx_compound){.actions = vt_buf_view(&actions), .count = 1},
        &payload);
    code = vt_cli_query(r->cli, "tx.simulate", &outcome,
                        AS_ADDRESS("caller", &r->owner),
                        AS_HEX("payload", vt_buf_view(&payload)));
    if (code == 0 && !vt_json_text_is(outcome, "code",
                                      vt_tx_code_name(VT_TX_NO_HOSTED_FILE))) {
        code = fail_as(r->cli, outcome);
    }
    return code;
}

/* A name alone does not tell an application's folder from a new one. */
static int check_origin(const struct vt_release *r)
{
    char recorded[2 * VT_HASH_LEN + 1] = "";
    char path[PATH_MAX];

    if (r->mode == VT_RELEASE_ANY || vt_app_is(r->app, "unknown")) {
        return 0;
    }
    if (vt_release_record_path(r, RECORD_SUBJECT, RECORD_KIND, path) != 0) {
        return r->cli->exit_code;
    }
    (void)vt_file_head(path, recorded, sizeof recorded);
    return vt_json_text_is(r->app, "version.bundle", recorded)
               ? 0
               : vt_cli_announce_replacement(
                     r->cli,
                     "chain %s has an application %s, and this folder did not "
                     "publish its current version; an upgrade replaces its "
                     "page and its contracts' code",
                     vt_cli_chain(r->cli), r->manifest.name);
}

/* A folder that cannot keep the record only gets the note again. */
static void record_origin(const struct vt_release *r)
{
    SCOPED_BUF text = VT_BUF_INIT(2 * VT_HASH_LEN + 2);
    char id[2 * VT_HASH_LEN + 1];

    vt_hex_encode(r->bundle.id.b, VT_HASH_LEN, id);
    (void)vt_buf_printf(&text, "%s\n", id);
    if (!r->is_dry &&
        vt_release_write_record(r, RECORD_SUBJECT, RECORD_KIND, &text) != 0) {
        vt_cli_forget_error(r->cli);
    }
}

static int has_file(const struct vt_json *version, const char *which,
                    const struct vt_release_file *file)
{
    struct vt_hash id;

    return vt_json_get_hash(version, which, &id, NULL) == VT_OK &&
           vt_hash_eq(&id, &file->id);
}

/* Sets r->number if the chain has this very version. The bundle contains the
 * manifest and the packages, so equal files mean equal versions. */
static int find_version(struct vt_release *r)
{
    const struct vt_app_manifest *m = &r->manifest;
    const uint64_t count = vt_json_u64_or(r->app, "application.versions", 0);
    SCOPED_JSON version = NULL;
    int code = vt_app_labelled(r->cli, m->name, count, m->version, &version);

    if (has_file(version, "bundle", &r->bundle) &&
        has_file(version, "source", &r->source)) {
        r->number = vt_json_u64_or(version, "number", 0);
    } else if (version != NULL && r->mode != VT_RELEASE_ANY) {
        code = vt_cli_fail(r->cli, VT_EXIT_FAILED, "version_exists",
                           "%s %s is published with other content; change "
                           "`version` in " VT_MANIFEST_FILE
                           " and run `vtchain app upgrade`",
                           m->name, m->version);
    } else if (code == 0 && count > 0 && r->mode == VT_RELEASE_FIRST) {
        code = vt_cli_fail(r->cli, VT_EXIT_FAILED, "app_exists",
                           "%s is published already; `vtchain app upgrade` "
                           "publishes a new version",
                           m->name);
    }
    return code;
}

static int is_up_to_date(const struct vt_release *r)
{
    int is_current =
        r->number != 0 &&
        r->number == vt_json_u64_or(r->app, "application.current", 0) &&
        !vt_app_is(r->app, "no_certificate") && !vt_app_is(r->app, "erased");

    for (size_t i = 0; i < r->manifest.contract_count; i++) {
        is_current &= r->contracts[i].step == VT_CODE_KEEP;
    }
    return is_current;
}

/* ---- sending ------------------------------------------------------------- */

static int store(struct vt_release *r, const char *name,
                 const struct vt_release_file *file)
{
    struct vt_view bytes = vt_buf_view(&file->archive);
    const struct vt_file_source source = vt_file_source_of(&bytes);
    const struct vt_cli_file_put put = {
        .name = name,
        .step = name,
        .source = &source,
        .copies = (uint32_t)r->manifest.copies,
        .days = r->manifest.days,
        .key = vt_remote_key(r->target, r->sender)};
    struct vt_hosted_file stored;

    return bytes.len == 0 ? 0 : vt_cli_file_put(r->cli, &put, &stored);
}

/* Running contracts change last, so that the old web interface meets new code
 * only for a moment. */
static int send_all(struct vt_release *r, struct vt_buf *payload)
{
    const uint64_t count = vt_json_u64_or(r->app, "application.versions", 0);

    if (vt_remote_unlock(r->target, r->sender) != 0 ||
        vt_release_send_asset(r) != 0 ||
        vt_release_send_contracts(r, VT_CODE_DEPLOY) != 0 ||
        vt_release_pack(r) != 0 || store(r, "bundle", &r->bundle) != 0 ||
        store(r, "source", &r->source) != 0 ||
        vt_release_send_contracts(r, VT_CODE_UPGRADE) != 0 ||
        vt_release_send(r->target, r->sender, encode_last(r, payload),
                        payload) != 0) {
        vt_cli_note(r->cli, "the same command continues where this one ended");
        return r->cli->exit_code;
    }
    r->number = r->number != 0 ? r->number : count + 1;
    record_origin(r);
    return 0;
}

/* Only the last transaction is sent, so that a conflict changes nothing. */
static int repeat(struct vt_release *r, struct vt_buf *payload)
{
    const uint64_t number = r->number;
    struct vt_tx_app_publish first;
    uint16_t kind;

    if (vt_cli_request_first(r->cli, VT_CLI_MAIN_STEP, VT_TX_APP_PUBLISH,
                             &first)) {
        r->number = 0;
    }
    kind = encode_last(r, payload);
    r->number = number;
    return vt_release_send(r->target, r->sender, kind, payload);
}

int vt_release_run(struct vt_release *r)
{
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    /* Asked first, so that what is read below includes the first attempt. */
    const int is_repeat =
        !r->is_dry && vt_cli_request_id_is_used(r->cli, vt_cli_chain(r->cli));
    uint16_t kind;
    int code;

    if (vt_release_read_manifest(r->cli, r->dir, &r->manifest) != 0 ||
        read_chain(r) != 0 || check_rights(r) != 0 ||
        (!is_repeat && check_origin(r) != 0) || vt_release_plan_asset(r) != 0 ||
        vt_release_plan_contracts(r) != 0 ||
        vt_release_plan_enrolment(r) != 0 || vt_release_pack(r) != 0 ||
        find_version(r) != 0) {
        return r->cli->exit_code;
    }
    if (is_repeat) {
        return repeat(r, &payload);
    }
    if (is_up_to_date(r)) {
        record_origin(r);
        return 0;
    }
    kind = encode_last(r, &payload);
    code = payload.failed != VT_OK
               ? vt_cli_bad_input(r->cli, VT_MANIFEST_FILE
                                  ": two contracts have the same address")
               : vt_release_show_costs(r, kind, vt_buf_view(&payload));
    if (code == 0 && !r->is_dry) {
        code = send_all(r, &payload);
    }
    return code;
}

void vt_release_fini(struct vt_release *r)
{
    for (size_t i = 0; i < r->manifest.contract_count; i++) {
        vt_cli_package_fini(&r->contracts[i].package);
    }
    vt_buf_fini(&r->bundle.archive);
    vt_buf_fini(&r->source.archive);
    vt_chunk_list_fini(&r->bundle.chunks);
    vt_chunk_list_fini(&r->source.chunks);
    vt_json_free(r->costs);
    vt_json_free(r->chain);
    vt_json_free(r->app);
    vt_target_close(r->target);
    vt_app_manifest_fini(&r->manifest);
}
