/* SPDX-License-Identifier: Apache-2.0
 *
 * custodian.c - see custodian.h.
 */
#include "conform/custodian.h"

#include "base/bytes.h"
#include "base/status.h"
#include "conform/calls_inside.h"
#include "conform/driver.h"
#include "conform/ledger.h"
#include "plugin/host.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define REQUESTS_MAX 10000u /* of one call */
#define OUTPOINT_BYTES 36u

/* ---- the outside node ---------------------------------------------------- */

/* Most nodes speak JSON-RPC, and noise alone never gets past its parser. */
static vt_status answer_garbage(struct vt_custodian *c,
                                const struct vt_net_request *request,
                                uint32_t *http_status, struct vt_sink *answer)
{
    static const char *const texts[] = {
        "",
        "<html><body>Bad gateway</body></html>",
        "{}",
        "[]",
        "{\"result\":{}}",
        "{\"result\":[[],{},-1]}",
        "{\"result\":\"0xnonsense\"}",
        "{\"result\":-1e300}",
        "{\"error\":{\"code\":1,\"message\":\"%s%n\\u001b\"}}",
        "{\"error\":7}"};
    const size_t count = sizeof texts / sizeof texts[0];
    const size_t i = (size_t)vt_rng_below(&c->rng, 2 * count);

    if (i >= count) {
        return vt_ledger_answer(c->t, VT_LEDGER_NOISY, &c->rng, request,
                                http_status, answer);
    }
    *http_status = 200;
    return strlen(texts[i]) > request->answer_max
               ? VT_E_LIMIT
               : answer->write(answer, texts[i], strlen(texts[i]));
}

static vt_status answer_real(struct vt_custodian *c, int is_cut,
                             const struct vt_net_request *request,
                             uint32_t *http_status, struct vt_sink *answer)
{
    const char *hosts = vt_options_text(c->t->ledger, VT_DRIVER_HOSTS);
    struct vt_buf body = VT_BUF_INIT(VT_NET_ANSWER_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_sink sink;
    vt_status status;

    vt_buf_sink(&body, &sink);
    status = c->t->args->ask(hosts, request, http_status, &sink, &err);
    VT_EXPECT(c->t, status == VT_OK,
              "the test ledger: %s; see that it runs, and check ledger.hosts",
              err.text);
    status = answer->write(answer, body.data, is_cut ? body.len / 2 : body.len);
    vt_buf_fini(&body);
    return status;
}

static vt_status ask(void *ctx, const struct vt_net_request *request,
                     uint32_t *http_status, struct vt_sink *answer,
                     struct vt_err *err)
{
    struct vt_custodian *c = ctx;
    const enum vt_node_mode mode =
        ++c->requests == c->fault_at ? c->fault : c->node;
    vt_status status = VT_E_IO;

    VT_EXPECT(c->t, mode != VT_NODE_FORBIDDEN, "asks the outside node in %s",
              c->t->page->note);
    VT_EXPECT(c->t, ++c->requests_in_a_call <= REQUESTS_MAX,
              "does not stop asking the outside node in %s", c->t->page->note);
    if (mode == VT_NODE_GARBAGE) {
        status = answer_garbage(c, request, http_status, answer);
    } else if (mode != VT_NODE_AWAY) {
        status =
            answer_real(c, mode == VT_NODE_CUT, request, http_status, answer);
    }
    return status == VT_OK
               ? VT_OK
               : vt_err_set(err, status, "the outside node gave no answer");
}

/* ---- calls --------------------------------------------------------------- */

const char *vt_custody_call_name(enum vt_custody_call call)
{
    static const char *const names[] = {
        "tip",   "address",      "scan",   "quote",     "sign",
        "audit", "final_height", "costs",  "pending",   "unspent",
        "send",  "collect",      "deploy", "public_key"};

    return names[call];
}

static void announce(struct vt_custodian *c, uint32_t who, const char *call)
{
    c->err = (struct vt_err)VT_ERR_INIT;
    c->requests_in_a_call = 0;
    vt_trial_note(c->t, "%s of operator %" PRIu32, call, who);
    if (c->t->calls != NULL) {
        vt_call(0, "%s(operator %" PRIu32 ")", call, who);
    }
}

static vt_status take_bytes(struct vt_sink *sink, const void *bytes, size_t len)
{
    struct vt_custody_result *r = sink->ctx;

    if (len > sizeof r->bytes - r->len) {
        return VT_E_LIMIT;
    }
    if (len > 0) {
        memcpy(r->bytes + r->len, bytes, len);
    }
    r->len += len;
    return VT_OK;
}

static void copy_text(char out[VT_AD_TEXT_SIZE], const char *text)
{
    (void)snprintf(out, VT_AD_TEXT_SIZE, "%.127s", text == NULL ? "" : text);
}

static uint32_t copy_coins(struct vt_custodian *c, struct vt_tab coins,
                           struct vt_seen_coin out[VT_AD_CHANGE_MAX])
{
    VT_EXPECT(c->t, coins.count <= VT_AD_CHANGE_MAX,
              "an event has more coins than its transaction");
    for (uint32_t i = 0; i < coins.count; i++) {
        const struct vt_ad_coin *coin = VT_AT(struct vt_ad_coin, coins, i);

        VT_EXPECT(c->t, coin->id.len > 0 && coin->id.len <= sizeof out->id,
                  "a coin has an id of %zu bytes", coin->id.len);
        memcpy(out[i].amount_be, coin->amount_be, sizeof out->amount_be);
        memcpy(out[i].id, coin->id.ptr, coin->id.len);
        out[i].id_len = (uint32_t)coin->id.len;
        out[i].slot = coin->slot;
    }
    return coins.count;
}

static void copy_later_members(struct vt_custodian *c,
                               const struct vt_ad_event *event,
                               struct vt_seen_event *seen)
{
    seen->height =
        VT_HAS(struct vt_ad_event, event, height) ? event->height : 0;
    seen->wait = VT_HAS(struct vt_ad_event, event, wait) ? event->wait : 0;
    if (VT_HAS(struct vt_ad_event, event, outputs)) {
        seen->change_count = copy_coins(c, event->change, seen->change);
        seen->spent_count = copy_coins(c, event->spent, seen->spent);
        seen->output_count = event->outputs.count;
    }
    if (seen->output_count > 0) {
        copy_text(seen->recipient,
                  VT_AT(struct vt_ad_output, event->outputs, 0)->address);
    }
}

static vt_status take_event(void *ctx, const struct vt_ad_event *event)
{
    struct vt_custodian *c = ctx;
    struct vt_seen_event *seen = &c->result.events[c->result.event_count];

    if (event->kind > VT_AD_SPENT) {
        return VT_OK;
    }
    VT_EXPECT(c->t,
              c->result.event_count++ < VT_CUSTODIAN_EVENTS_MAX &&
                  event->id.len <= sizeof seen->id,
              "%s reports more events than there were, or too long an id",
              c->t->page->note);
    seen->kind = event->kind;
    if (event->kind != VT_AD_PAID && event->kind != VT_AD_FAILED) {
        seen->slot = event->slot;
        copy_text(seen->token, event->token);
    } else {
        seen->number = event->number;
    }
    memcpy(seen->amount_be, event->amount_be, sizeof seen->amount_be);
    copy_text(seen->reference, event->reference);
    seen->id_len = event->id.len;
    if (event->id.len > 0) {
        memcpy(seen->id, event->id.ptr, event->id.len);
    }
    copy_later_members(c, event, seen);
    return c->put_status;
}

static vt_status scan_all(struct vt_custodian *c, struct vt_ad *ad)
{
    struct vt_ad_scan scan = c->scan;
    struct vt_custody_result *r = &c->result;

    while (scan.height < scan.until && r->is_reorganised == 0) {
        struct vt_ad_scanned out = {.size =
                                        VT_UPTO(struct vt_ad_scanned, block)};
        const vt_status status = c->t->module->adapter->scan(
            ad, &scan, take_event, c, &out, &c->err);

        if (status != VT_OK) {
            return status;
        }
        r->is_reorganised = out.is_reorganised;
        if (out.is_reorganised == 0) {
            VT_EXPECT(c->t, out.height > scan.height, "scan reads no block");
            r->number = scan.height = out.height;
            memcpy(scan.block, out.block, sizeof scan.block);
            memcpy(r->block, out.block, sizeof r->block);
        }
    }
    return VT_OK;
}

static vt_status call_address(struct vt_custodian *c, struct vt_ad *ad)
{
    struct vt_ad_address out = {.size = VT_UPTO(struct vt_ad_address, plain)};
    const vt_status status =
        c->t->module->adapter->address(ad, c->vault, c->slot, &out, &c->err);

    copy_text(c->result.address, out.address);
    copy_text(c->result.memo, out.memo);
    copy_text(c->result.plain, out.plain);
    return status;
}

static vt_status call_audit(struct vt_custodian *c, struct vt_ad *ad)
{
    const struct vt_ad_audit audit = {
        .size = VT_UPTO(struct vt_ad_audit, coins),
        .decimals = (uint32_t)vt_options_u64(c->t->ledger, VT_DRIVER_DECIMALS),
        .token = c->payout.token,
        .vault = c->vault,
        .coins = c->payout.coins};

    return c->t->module->adapter->audit(ad, &audit, c->result.found_be,
                                        &c->err);
}

static vt_status call_optional(struct vt_custodian *c, struct vt_ad *ad,
                               enum vt_custody_call call)
{
    const struct vt_adapter *table = c->t->module->adapter;
    const struct vt_ad_collection collection = {
        .size = VT_UPTO(struct vt_ad_collection, slots),
        .token = c->payout.token,
        .vault = c->vault,
        .slots = {&c->slot, 1, sizeof c->slot}};

    if (call == VT_CALL_FINAL_HEIGHT && table->final_height != NULL) {
        return table->final_height(ad, &c->result.number, &c->err);
    }
    if (call == VT_CALL_COSTS && table->costs != NULL) {
        c->result.costs.size = VT_UPTO(struct vt_ad_costs, output);
        return table->costs(ad, c->vault, &c->result.costs, &c->err);
    }
    if (call == VT_CALL_PENDING && table->pending != NULL) {
        return table->pending(ad, &c->scan, take_event, c, &c->err);
    }
    if (call == VT_CALL_UNSPENT && table->unspent != NULL) {
        return table->unspent(ad, c->vault, take_event, c, &c->err);
    }
    if (call == VT_CALL_COLLECT && table->collect != NULL) {
        return table->collect(ad, &collection, &c->err);
    }
    return vt_err_set(&c->err, VT_E_INVALID, "it has no %s",
                      vt_custody_call_name(call));
}

vt_status vt_custodian_call(struct vt_custodian *c, uint32_t who,
                            enum vt_custody_call call)
{
    const struct vt_adapter *table = c->t->module->adapter;
    struct vt_ad *ad = c->operators[who];
    struct vt_sink sink = {VT_UPTO(struct vt_sink, write), 0, &c->result,
                           take_bytes};
    const struct vt_tab signatures = {
        c->signatures, c->payout.vault->keys.count, sizeof c->signatures[0]};

    announce(c, who, vt_custody_call_name(call));
    memset(&c->result, 0, sizeof c->result);
    switch (call) {
    case VT_CALL_TIP:
        return table->tip(ad, &c->result.number, &c->err);
    case VT_CALL_ADDRESS:
        return call_address(c, ad);
    case VT_CALL_SCAN:
        return scan_all(c, ad);
    case VT_CALL_QUOTE:
        return table->quote(ad, &c->payout, &c->result.number, &c->err);
    case VT_CALL_SIGN:
        return table->sign(ad, &c->payout, &sink, &c->err);
    case VT_CALL_AUDIT:
        return call_audit(c, ad);
    case VT_CALL_SEND:
        return table->send(ad, &c->payout, signatures, &c->err);
    case VT_CALL_DEPLOY:
        return table->deploy == NULL
                   ? vt_err_set(&c->err, VT_E_INVALID, "it has no deploy")
                   : table->deploy(ad, c->vault, &sink, &c->err);
    case VT_CALL_PUBLIC_KEY:
        return table->public_key(ad, &sink, &c->err);
    default:
        return call_optional(c, ad, call);
    }
}

const struct vt_custody_result *vt_custodian_must(struct vt_custodian *c,
                                                  uint32_t who,
                                                  enum vt_custody_call call)
{
    const vt_status status = vt_custodian_call(c, who, call);

    VT_EXPECT(c->t, status == VT_OK, "%s of operator %" PRIu32 ": %s: %s",
              vt_custody_call_name(call), who, vt_status_name(status),
              c->err.text);
    return &c->result;
}

/* ---- arguments ----------------------------------------------------------- */

void vt_custodian_put_amount(uint8_t out_be[32], uint64_t amount)
{
    memset(out_be, 0, 24);
    vt_put_u64be(out_be + 24, amount);
}

uint64_t vt_custodian_unit(const struct vt_custodian *c)
{
    uint64_t unit = 1000;

    for (uint64_t i = 3; i < vt_options_u64(c->t->ledger, VT_DRIVER_DECIMALS);
         i++) {
        unit *= 10;
    }
    return unit;
}

void vt_custodian_add_coin(struct vt_custodian *c, uint32_t slot,
                           uint64_t amount, struct vt_view id)
{
    const uint32_t i = c->payout.coins.count;

    if (vt_options_u64(c->t->ledger, VT_DRIVER_COINS) != 0) {
        memcpy(c->coin_ids[i], id.ptr, id.len);
        c->coins[i] =
            (struct vt_ad_coin){.size = VT_UPTO(struct vt_ad_coin, id),
                                .slot = slot,
                                .id = vt_view_of(c->coin_ids[i], id.len)};
        vt_custodian_put_amount(c->coins[i].amount_be, amount);
        c->payout.coins.count++;
    }
}

static void set_vault(struct vt_custodian *c, uint32_t i)
{
    const char *hex = vt_options_text(c->t->ledger, VT_DRIVER_LOCATOR);
    const size_t len = strlen(hex) / 2;

    VT_EXPECT(c->t, vt_hex_decode(hex, strlen(hex), c->locators[i], len) == 0,
              "ledger.locator is not hexadecimal");
    c->vaults[i] =
        (struct vt_ad_vault){.size = VT_UPTO(struct vt_ad_vault, locator),
                             .threshold = VT_CUSTODIAN_THRESHOLD,
                             .first_slot = i * VT_CUSTODIAN_SLOTS,
                             .slot_count = VT_CUSTODIAN_SLOTS,
                             .keys = {c->key_views[i], VT_CUSTODIAN_OPERATORS,
                                      sizeof c->key_views[i][0]},
                             .locator = vt_view_of(c->locators[i], len)};
}

/* They are plausible, but no ledger knows them. */
static void set_arguments(struct vt_custodian *c)
{
    static const uint8_t coin[OUTPOINT_BYTES] = {1};
    const uint64_t unit = vt_custodian_unit(c);

    set_vault(c, 0);
    set_vault(c, 1);
    c->vault = &c->vaults[0];
    c->slot = 1;
    c->scan = (struct vt_ad_scan){.size = VT_UPTO(struct vt_ad_scan, payouts),
                                  .height = 1,
                                  .until = 3,
                                  .vaults = VT_TAB(c->vaults),
                                  .payouts = {&c->payout, 0, sizeof c->payout}};
    c->payout = (struct vt_ad_payout){
        .size = VT_UPTO(struct vt_ad_payout, coins),
        .number = 1,
        .rate = 1000,
        .token = vt_options_text(c->t->ledger, VT_DRIVER_TOKEN),
        .address = "",
        .vault = &c->vaults[0],
        .to_vault = &c->vaults[1],
        .coins = {c->coins, 0, sizeof c->coins[0]}};
    vt_custodian_put_amount(c->payout.amount_be, unit);
    vt_custodian_put_amount(c->payout.fee_max_be, unit / 10);
    vt_custodian_add_coin(c, 1, unit, vt_view_of(coin, sizeof coin));
}

/* ---- operators ----------------------------------------------------------- */

static void close_operator(struct vt_custodian *c, uint32_t who)
{
    if (c->operators[who] != NULL) {
        vt_trial_note(c->t, "close of operator %" PRIu32, who);
        c->t->module->adapter->close(c->operators[who]);
        c->operators[who] = NULL;
    }
}

vt_status vt_custodian_open(struct vt_custodian *c, uint32_t who)
{
    const enum vt_node_mode node = c->node;
    struct vt_ad_args args = {
        .size = VT_UPTO(struct vt_ad_args, secret),
        .network = vt_options_text(c->t->ledger, VT_DRIVER_NETWORK)};
    vt_status status;

    close_operator(c, who);
    memcpy(args.secret, c->secrets[who], sizeof args.secret);
    announce(c, who, "open");
    c->node = VT_NODE_FORBIDDEN;
    status = c->t->module->adapter->open(c->host, c->cfg, &args,
                                         &c->operators[who], &c->err);
    c->node = node;
    VT_EXPECT(c->t, (status == VT_OK) == (c->operators[who] != NULL),
              "open returned %s and %s instance", vt_status_name(status),
              c->operators[who] == NULL ? "no" : "an");
    if (status == VT_E_INVALID && c->err.text[0] != '\0' &&
        strcmp(vt_options_origin(c->t->ledger, VT_DRIVER_NETWORK), "default") ==
            0) {
        (void)vt_err_wrap(&c->err, "the option ledger.network is not set");
    }
    return status;
}

static vt_status start_operators(struct vt_custodian *c, uint64_t salt)
{
    vt_status status = VT_OK;

    vt_rng_init(&c->rng, c->t->args->seed ^ salt << 32);
    vt_rng_fill(&c->rng, c->secrets, sizeof c->secrets);
    for (uint32_t i = 0; i < VT_CUSTODIAN_OPERATORS && status == VT_OK; i++) {
        status = vt_custodian_open(c, i);
        if (status == VT_OK) {
            status = vt_custodian_call(c, i, VT_CALL_PUBLIC_KEY);
            VT_EXPECT(c->t, c->result.len <= VT_AD_KEY_MAX,
                      "public_key must write at most VT_AD_KEY_MAX bytes, but "
                      "writes %" PRIu64 " bytes",
                      c->result.len);
            memcpy(c->keys[i], c->result.bytes, VT_AD_KEY_MAX);
            c->key_views[0][i] = vt_view_of(c->keys[i], (size_t)c->result.len);
            c->key_views[1][VT_CUSTODIAN_OPERATORS - 1 - i] =
                c->key_views[0][i];
        }
    }
    return status;
}

void vt_custodian_new_keys(struct vt_custodian *c, uint64_t salt)
{
    const vt_status status = start_operators(c, salt);

    VT_EXPECT(c->t, status == VT_OK, "%s: %s: %s", c->t->page->note,
              vt_status_name(status), c->err.text);
}

static int64_t wall_ms(void *ctx)
{
    return (int64_t)(vt_trial_mono_ns(ctx) / 1000000);
}

struct vt_custodian *vt_custodian_begin(struct vt_trial *t)
{
    static struct vt_module checked;
    static struct vt_custodian c;
    const struct vt_host_args host = {.module = &checked,
                                      .kind = VT_KIND_SETTLEMENT,
                                      .host_name = "vtchain plugin check",
                                      .chain_name = "conform",
                                      .mono_ns = vt_trial_mono_ns,
                                      .wall_ms = wall_ms,
                                      .net = {ask, &c}};

    if (t->module->adapter == NULL) {
        vt_trial_skip(t, "has no deposits and withdrawals");
    }
    checked = *t->module;
    checked.adapter = vt_validate_adapter(checked.adapter, checked.stem);
    t->module = &checked;
    c.t = t;
    c.cfg = &t->cfg;
    c.host = vt_host_new(&host);
    VT_EXPECT(t, c.host != NULL, "no memory for a host");
    set_arguments(&c);
    vt_custodian_new_keys(&c, 0);
    return &c;
}

void vt_custodian_end(struct vt_custodian *c)
{
    for (uint32_t i = 0; i < VT_CUSTODIAN_OPERATORS; i++) {
        close_operator(c, i);
    }
}

vt_status vt_custodian_live(struct vt_trial *t, const struct vt_host *host,
                            const struct vt_cfg *cfg, struct vt_err *err)
{
    struct vt_custodian c = {.t = t, .host = host, .cfg = cfg};
    vt_status status;

    set_arguments(&c);
    status = start_operators(&c, 0);
    /* An echo is no ledger, so the calls may fail in any other way. */
    for (enum vt_custody_call call = VT_CALL_TIP;
         call <= VT_CALL_DEPLOY && status == VT_OK; call++) {
        if (vt_custodian_call(&c, 0, call) == VT_E_NOMEM) {
            status = VT_E_NOMEM;
        }
    }
    if (status != VT_OK) {
        *err = c.err;
    }
    vt_custodian_end(&c);
    return status;
}
