/* SPDX-License-Identifier: Apache-2.0
 *
 * contract.c - deploys and calls contracts through their interfaces. The node
 * checks the arguments against their types, and decodes results and events.
 */
#include "client.h"

#include "modules/contracts/schema.h"

#include <stdio.h>

#define PIECE_BYTES ((size_t)48 << 10)
/* How often other uploads of the same file and sender may set ours back. */
#define SETBACKS_MAX 32u
#define MIGRATION_POLL_MS 250u

struct vtc_contract {
    vtc_client *client;
    struct vt_address address;
    struct vt_json *interface;
};

vtc_contract *vtc_contract_at(vtc_client *client, const char *address,
                              vtc_error *error)
{
    VTC_AUTO(vtc_value) found = NULL;
    const struct vt_json *interface;
    struct vt_address parsed;
    vtc_contract *contract;

    if (!sdk_parse_address(address, &parsed, error)) {
        return NULL;
    }
    found = vtc_rpc(client, "contract.get", error,
                    "{\"address\":\"%s\",\"count\":1}", address);
    interface = vt_json_at(sdk_json(found), "interface");
    if (strcmp(vt_json_text_or(sdk_json(found), "status", ""), "retired") ==
        0) {
        sdk_fail(error, VTC_INPUT,
                 "the contract %s is retired, so it has no interface; to learn "
                 "the outcome of an earlier call, look its request id up with "
                 "the method ledger.request",
                 address);
    } else if (!vt_json_is_object(interface)) {
        sdk_fail(error, VTC_INPUT, "the contract %s has no interface", address);
    }
    contract = sdk_alloc(sizeof *contract, error);
    if (contract != NULL) {
        *contract = (vtc_contract){client, parsed, vt_json_hold(interface)};
    }
    return contract;
}

void vtc_contract_free(vtc_contract *contract)
{
    if (contract != NULL) {
        vt_json_free(contract->interface);
        vt_free(contract);
    }
}

const vtc_value *vtc_contract_interface(const vtc_contract *contract)
{
    return contract == NULL ? NULL : sdk_borrowed(contract->interface);
}

static int has_method(const struct vt_json *interface, const char *method,
                      vtc_error *error)
{
    const struct vt_json *methods = vt_json_at(interface, "methods");
    SDK_BUF names = VT_BUF_INIT(sizeof error->message);

    for (size_t i = 0; i < vt_json_count(methods); i++) {
        const char *name =
            vt_json_text_or(vt_json_item(methods, i), "name", "");

        if (strcmp(name, method) == 0) {
            return 1;
        }
        (void)vt_buf_printf(&names, "%s %s", i == 0 ? "" : ",", name);
    }
    sdk_fail(error, VTC_INPUT, "%s has no method '%.60s'; it has%s",
             vt_json_text_or(interface, "name", "the contract"), method,
             names.len == 0 ? " none" : vt_buf_text(&names));
    return 0;
}

/* Writes ["method", argument...]. */
static void put_input(vtc_client *client, const struct vt_json *interface,
                      const char *method, const struct vt_json *args,
                      struct vt_buf *out, vtc_error *error)
{
    if (!vt_json_is_array(args)) {
        sdk_fail(error, VTC_INPUT, "the arguments must be an array");
    }
    if (!sdk_given(method, "the method", error) ||
        !has_method(interface, method, error)) {
        return;
    }
    sdk_put_input(client, interface, method, args, out, error);
    if (out->failed == VT_E_LIMIT) {
        sdk_fail(error, VTC_INPUT, "the arguments exceed %zu bytes", out->max);
    }
    (void)sdk_check(out->failed, VTC_SYSTEM, NULL, error);
}

static vtc_value *result_of(const struct vt_json *run, vtc_error *error)
{
    static const char *const codes[] = {"done", "run_reverted", "run_no_gas"};
    const uint64_t outcome = vt_json_u64_or(run, "outcome", UINT64_MAX);

    if (outcome != 0) {
        sdk_fail_run(error, run, outcome <= 2 ? codes[outcome] : "run_failed",
                     vt_json_text_or(run, "text", "the view failed"));
        return NULL;
    }
    if (vt_json_at(run, "result") == NULL) {
        sdk_fail(error, VTC_INPUT,
                 "the result contains U+0000 or nests too deeply; call "
                 "contract.ask with vtc_rpc and read its 'output'");
    }
    return sdk_owned(vt_json_hold(vt_json_at(run, "result")));
}

vtc_value *vtc_contract_view(const vtc_contract *contract, const char *method,
                             const char *caller, vtc_error *error,
                             const char *format, ...)
{
    SDK_BUF input = VT_BUF_INIT(VT_TX_MAX);
    SDK_JSON args = NULL;
    SDK_JSON params = NULL;
    SDK_JSON run = NULL;
    struct vt_json_maker m;

    if (!sdk_given(contract, "the contract", error)) {
        return NULL;
    }
    SDK_FORMAT_ARGUMENTS(args, error, format);
    put_input(contract->client, contract->interface, method, args, &input,
              error);
    vt_json_begin(&m);
    vt_json_put_text(&m, "address", sdk_address_text(&contract->address).text);
    vt_json_put_hex(&m, "input", vt_buf_view(&input));
    if (caller != NULL) {
        vt_json_put_text(&m, "caller", caller);
    }
    params = sdk_end(&m, error);
    run = sdk_rpc(contract->client, "contract.ask", params, error);
    return run == NULL ? NULL : result_of(run, error);
}

static void add_invoke(vtc_tx *tx, struct vt_tx_invoke *invoke,
                       const char *amount, const char *asset, vtc_error *error)
{
    if (sdk_given(tx, "the transaction", error) && amount != NULL) {
        (void)sdk_units(tx->client, amount, asset, &invoke->asset,
                        &invoke->amount, error);
    }
    sdk_add_action(tx, VT_TX_INVOKE, invoke, error);
}

void vtc_tx_call(vtc_tx *tx, const vtc_contract *contract, const char *method,
                 const char *amount, const char *asset, vtc_error *error,
                 const char *format, ...)
{
    struct vt_tx_invoke invoke = {.act = VT_INVOKE_CALL};
    SDK_BUF input = VT_BUF_INIT(VT_TX_MAX);
    SDK_JSON args = NULL;

    SDK_FORMAT_ARGUMENTS(args, error, format);
    if (sdk_given(contract, "the contract", error)) {
        put_input(contract->client, contract->interface, method, args, &input,
                  error);
        invoke.contract = contract->address;
        invoke.input = vt_buf_view(&input);
    }
    add_invoke(tx, &invoke, amount, asset, error);
}

static struct vt_json *interface_of(struct vt_view file, vtc_error *error)
{
    struct vt_json *interface = NULL;
    struct vt_package package;

    if (vt_package_decode(file, &package) != VT_OK ||
        vt_json_parse(package.interface, VT_INTERFACE_MAX, &interface, NULL) !=
            VT_OK) {
        sdk_fail(error, VTC_INPUT,
                 "this is not a package with an interface, as `vtchain "
                 "contract build` writes it");
    }
    return interface;
}

void vtc_tx_deploy(vtc_tx *tx, const void *package, size_t size,
                   const char *amount, const char *asset, vtc_error *error,
                   const char *format, ...)
{
    struct vt_tx_invoke invoke = {.act = VT_INVOKE_DEPLOY};
    SDK_BUF input = VT_BUF_INIT(VT_TX_MAX);
    SDK_JSON interface = NULL;
    SDK_JSON args = NULL;
    vtc_error no_init = {0};

    SDK_FORMAT_ARGUMENTS(args, error, format);
    if (sdk_given(package, "the package", error)) {
        interface = interface_of(vt_view_of(package, size), error);
        vt_hash_plain(package, size, &invoke.code);
    }
    if (sdk_given(tx, "the transaction", error) &&
        (has_method(interface, "init", &no_init) || !vt_json_is_array(args) ||
         vt_json_count(args) > 0)) {
        put_input(tx->client, interface, "init", args, &input, error);
    }
    invoke.input = vt_buf_view(&input);
    add_invoke(tx, &invoke, amount, asset, error);
}

vtc_value *vtc_contract_events(const vtc_contract *contract,
                               const vtc_value *outcome, vtc_error *error)
{
    const struct vt_json *events = vt_json_at(sdk_json(outcome), "run.events");
    struct vt_json_maker m;

    if (!sdk_given(contract, "the contract", error)) {
        return NULL;
    }
    vt_json_begin_array(&m);
    for (size_t i = 0; i < vt_json_count(events); i++) {
        const struct vt_json *event = vt_json_item(events, i);
        struct vt_address emitter;

        if (vt_address_parse(vt_json_text_or(event, "contract", ""), &emitter,
                             NULL) == VT_OK &&
            vt_address_eq(&emitter, &contract->address)) {
            vt_json_put(&m, NULL, event);
        }
    }
    return sdk_owned(sdk_end(&m, error));
}

/* ---- uploads ------------------------------------------------------------- */

/* Returns how many bytes of the file the chain has. */
static uint64_t uploaded_bytes(vtc_client *client, const vtc_key *key,
                               const char *id, size_t size, vtc_error *error)
{
    VTC_AUTO(vtc_value) begun = NULL;
    VTC_AUTO(vtc_value) whole = NULL;

    /* In this order, an upload that ends in between is not started again. */
    begun = vtc_rpc(client, "contracts.upload", error,
                    "{\"sender\":\"%s\",\"id\":\"%s\"}",
                    vtc_key_address(key).text, id);
    whole = vtc_rpc(client, "contracts.file", error, "{\"id\":\"%s\"}", id);
    if (!vt_json_is_null(vt_json_at(sdk_json(whole), "value"))) {
        return size;
    }
    return vt_json_u64_or(sdk_json(begun), "value.received", 0);
}

static void count_setback(int is_setback, unsigned *count, vtc_error *error)
{
    if (sdk_ok(error) && is_setback && ++*count > SETBACKS_MAX) {
        sdk_fail(
            error, VTC_REJECTED,
            "other uploads with this key keep restarting the file; try again");
        (void)snprintf(error->code, sizeof error->code, "bad_piece");
    }
}

vtc_text vtc_upload(vtc_client *client, const vtc_key *key, const void *file,
                    size_t size, vtc_error *error)
{
    struct vt_tx_upload piece = {.size = (uint32_t)size};
    size_t piece_max = PIECE_BYTES;
    unsigned setbacks = 0;
    uint64_t done;
    vtc_text id;

    if (size == 0 || size > VT_RUNTIME_FILE_MAX) {
        sdk_fail(error, VTC_INPUT, "a file has 1 to %u bytes",
                 VT_RUNTIME_FILE_MAX);
    }
    if (!sdk_given(file, "the file", error) ||
        !sdk_given(key, "the key", error)) {
        return (vtc_text){""};
    }
    vt_hash_plain(file, size, &piece.file);
    id = sdk_hash_text(&piece.file);
    done = uploaded_bytes(client, key, id.text, size, error);
    while (done < size && sdk_ok(error)) {
        VTC_AUTO(vtc_tx) tx = vtc_tx_new(client, error);
        const size_t left = size - (size_t)done;

        piece.offset = (uint32_t)done;
        piece.data = vt_view_of((const uint8_t *)file + done,
                                left < piece_max ? left : piece_max);
        sdk_add_action(tx, VT_TX_UPLOAD, &piece, error);
        vtc_tx_send(tx, key, NULL, error);
        /* The chain may limit transactions to less than the usual size. */
        if (error->kind == VTC_REJECTED &&
            strcmp(error->code, "too_large") == 0 &&
            piece_max / 2 >= VT_CODE_PIECE_MIN) {
            piece_max /= 2;
            *error = (vtc_error){0};
        } else if (error->kind == VTC_EXECUTION &&
                   strcmp(error->code, "bad_piece") == 0) {
            /* Another program with this key has sent a piece. */
            *error = (vtc_error){0};
            done = uploaded_bytes(client, key, id.text, size, error);
            count_setback(done <= piece.offset, &setbacks, error);
        } else {
            done += piece.data.len;
        }
    }
    return sdk_ok(error) ? id : (vtc_text){""};
}

uint64_t vtc_wait_for_migration(vtc_client *client, const char *contract,
                                vtc_error *error)
{
    struct vt_address parsed;
    uint64_t rows = UINT64_MAX;
    uint64_t since = 0;

    if (!sdk_parse_address(contract, &parsed, error)) {
        return 0;
    }
    for (;; sdk_sleep(MIGRATION_POLL_MS)) {
        VTC_AUTO(vtc_value)
        found = vtc_rpc(client, "contract.get", error,
                        "{\"address\":\"%s\",\"count\":1}", contract);
        const struct vt_json *migration =
            vt_json_at(sdk_json(found), "migration");

        if (migration == NULL) {
            return vt_json_u64_or(sdk_json(found), "skipped_rows", 0);
        }
        if (vt_json_at(migration, "error") != NULL) {
            sdk_fail_run(error, migration, "migrating",
                         "the migration has stopped");
            return 0;
        }
        if (vt_json_u64_or(migration, "rows", 0) != rows) {
            rows = vt_json_u64_or(migration, "rows", 0);
            since = sdk_now_ms();
        } else if (sdk_now_ms() - since >= client->timeout_ms) {
            sdk_fail(error, VTC_UNAVAILABLE,
                     "the migration of %s does not advance; check the chain's "
                     "status, and wait again",
                     contract);
            return 0;
        }
    }
}
