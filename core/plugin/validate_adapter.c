/* SPDX-License-Identifier: Apache-2.0
 *
 * validate_adapter.c - the validating wrapper of the custody functions of
 * vt.settlement/1. It checks what can be judged without the outside ledger:
 * statuses, limits, the form of events and the progress of a scan.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "plugin/validate.h"

#include <inttypes.h>
#include <string.h>

struct vt_ad {
    struct vt_ad *inner;
    const struct vt_adapter *table;
    const char *stem;
};

static void require(const struct vt_ad *ad, int holds, const char *otherwise)
{
    if (!holds) {
        vt_violation(ad->stem, 0, "R45: %s", otherwise);
    }
}

static vt_status checked(const struct vt_ad *ad, const char *call,
                         vt_status status)
{
    vt_status_check(ad->stem, call, status);
    return status;
}

static int is_text(const char *text)
{
    for (size_t i = 0; text != NULL && i < VT_AD_TEXT_SIZE; i++) {
        if (text[i] < ' ' || text[i] > '~') {
            return text[i] == '\0';
        }
    }
    return 0;
}

static int is_amount(const uint8_t amount_be[32])
{
    static const uint8_t zeros[16];

    return memcmp(amount_be, zeros, sizeof zeros) == 0;
}

static vt_status v_open(const struct vt_host *host, const struct vt_cfg *cfg,
                        const struct vt_ad_args *args, struct vt_ad **out,
                        struct vt_err *err)
{
    const struct vt_wrapped *w = vt_wrapped_of(vt_host_module(host)->adapter);
    struct vt_view network =
        vt_view_of(args->network, strlen(args->network) + 1);
    struct vt_ad_args lent = *args;
    struct vt_ad *ad = vt_alloc(sizeof *ad);
    vt_status status = VT_E_NOMEM;

    if (ad != NULL) {
        const int room = vt_loans_open(w->loans);

        vt_loans_lend(w->loans, room, &network);
        lent.network = (const char *)network.ptr;
        ad->table = w->inner;
        ad->stem = w->stem;
        status = ad->table->open(host, cfg, &lent, &ad->inner, err);
        vt_loans_close(w->loans, room);
        status = vt_made_check(w->stem, "open", status, ad->inner);
    }
    vt_wipe(&lent, sizeof lent);
    if (status != VT_OK) {
        vt_free(ad);
        ad = NULL;
    }
    *out = ad;
    return status;
}

static void v_close(struct vt_ad *ad)
{
    if (ad != NULL) {
        ad->table->close(ad->inner);
        vt_free(ad);
    }
}

/* ---- keys, locators and signatures --------------------------------------- */

/* A sink that counts what passes through it. */
struct counter {
    struct vt_sink sink;
    struct vt_sink *to;
    size_t len;
};

static vt_status count(struct vt_sink *sink, const void *bytes, size_t len)
{
    struct counter *counter = sink->ctx;

    counter->len += len;
    return counter->to->write(counter->to, bytes, len);
}

static struct vt_sink *count_into(struct counter *counter, struct vt_sink *to)
{
    *counter = (struct counter){
        {VT_UPTO(struct vt_sink, write), 0, counter, count}, to, 0};
    return &counter->sink;
}

static vt_status check_length(const struct vt_ad *ad, const char *call,
                              vt_status status, size_t len, size_t max)
{
    if (len > max || (status == VT_OK && len == 0)) {
        vt_violation(ad->stem, 0, "R45: %s: wrote %zu bytes, not 1 to %zu",
                     call, len, max);
    }
    return checked(ad, call, status);
}

static vt_status v_public_key(struct vt_ad *ad, struct vt_sink *key,
                              struct vt_err *err)
{
    struct counter c;
    const vt_status status =
        ad->table->public_key(ad->inner, count_into(&c, key), err);

    return check_length(ad, "public_key", status, c.len, VT_AD_KEY_MAX);
}

static vt_status v_deploy(struct vt_ad *ad, const struct vt_ad_vault *vault,
                          struct vt_sink *locator, struct vt_err *err)
{
    struct counter c;
    const vt_status status =
        ad->table->deploy(ad->inner, vault, count_into(&c, locator), err);

    return check_length(ad, "deploy", status, c.len, VT_AD_ID_MAX);
}

static vt_status v_sign(struct vt_ad *ad, const struct vt_ad_payout *payout,
                        struct vt_sink *signature, struct vt_err *err)
{
    struct counter c;
    const vt_status status =
        ad->table->sign(ad->inner, payout, count_into(&c, signature), err);

    return check_length(ad, "sign", status, c.len, VT_AD_SIGNATURE_MAX);
}

/* ---- events -------------------------------------------------------------- */

struct listener {
    const struct vt_ad *ad;
    const struct vt_ad_scan *scan;
    vt_status (*put)(void *ctx, const struct vt_ad_event *event);
    void *ctx;
    vt_status refused; /* the first failure of put */
    int has_events;
};

static int is_deposit_slot(struct vt_tab vaults, uint32_t slot)
{
    for (uint32_t i = 0; i < vaults.count; i++) {
        const struct vt_ad_vault *vault = VT_AT(struct vt_ad_vault, vaults, i);

        if (slot > vault->first_slot &&
            slot - vault->first_slot < vault->slot_count) {
            return 1;
        }
    }
    return 0;
}

static vt_status on_event(void *ctx, const struct vt_ad_event *event)
{
    struct listener *l = ctx;

    if (event->size < VT_UPTO(struct vt_ad_event, id)) {
        vt_violation(l->ad->stem, 0, "R8: scan: an event of %" PRIu32 " bytes",
                     event->size);
        return VT_E_INVALID;
    }
    require(l->ad, l->refused == VT_OK, "scan: an event after put failed");
    require(l->ad, event->reserved == 0, "scan: reserved is not 0");
    require(l->ad, is_amount(event->amount_be),
            "scan: an amount of 2^128 or more");
    require(l->ad, event->id.len <= VT_AD_ID_MAX,
            "scan: an id is longer than VT_AD_ID_MAX");
    require(l->ad, is_text(event->reference),
            "scan: a reference is not short, printable ASCII");
    if (event->kind == VT_AD_DEPOSIT) {
        require(l->ad, event->id.len > 0 && is_text(event->token),
                "scan: a deposit lacks its id or its token");
        require(l->ad, is_deposit_slot(l->scan->vaults, event->slot),
                "scan: a deposit into a vault's own slot, or into no vault");
    }
    l->has_events = 1;
    if (l->refused == VT_OK) {
        l->refused = l->put(l->ctx, event);
    }
    return l->refused;
}

static vt_status v_scan(struct vt_ad *ad, const struct vt_ad_scan *scan,
                        vt_status (*put)(void *ctx,
                                         const struct vt_ad_event *event),
                        void *ctx, struct vt_ad_scanned *out,
                        struct vt_err *err)
{
    struct listener l = {ad, scan, put, ctx, VT_OK, 0};
    const vt_status status =
        ad->table->scan(ad->inner, scan, on_event, &l, out, err);

    require(ad, l.refused == VT_OK || status == l.refused,
            "scan: does not return the failure of put");
    if (status == VT_OK && out->is_reorganised != 0) {
        require(ad, !l.has_events, "scan: events beside a reorganisation");
    } else if (status == VT_OK && scan->until > scan->height) {
        require(ad, out->height > scan->height && out->height <= scan->until,
                "scan: its last block is not among those asked for");
    }
    return checked(ad, "scan", status);
}

/* ---- the other calls ----------------------------------------------------- */

static vt_status v_tip(struct vt_ad *ad, uint64_t *height, struct vt_err *err)
{
    return checked(ad, "tip", ad->table->tip(ad->inner, height, err));
}

static vt_status v_address(struct vt_ad *ad, const struct vt_ad_vault *vault,
                           uint32_t slot, struct vt_ad_address *out,
                           struct vt_err *err)
{
    const vt_status status =
        ad->table->address(ad->inner, vault, slot, out, err);

    require(ad,
            status != VT_OK || (is_text(out->address) && is_text(out->memo) &&
                                out->address[0] != '\0'),
            "address: empty, or not printable ASCII with a NUL");
    return checked(ad, "address", status);
}

static vt_status v_quote(struct vt_ad *ad, const struct vt_ad_payout *payout,
                         uint64_t *rate, struct vt_err *err)
{
    const vt_status status = ad->table->quote(ad->inner, payout, rate, err);

    require(ad, status != VT_OK || (*rate > 0 && *rate >= payout->rate),
            "quote: a rate of zero, or below the payout's");
    return checked(ad, "quote", status);
}

static vt_status v_send(struct vt_ad *ad, const struct vt_ad_payout *payout,
                        struct vt_tab signatures, struct vt_err *err)
{
    return checked(ad, "send",
                   ad->table->send(ad->inner, payout, signatures, err));
}

static vt_status v_audit(struct vt_ad *ad, const struct vt_ad_audit *audit,
                         uint8_t found_be[32], struct vt_err *err)
{
    const vt_status status = ad->table->audit(ad->inner, audit, found_be, err);

    require(ad, status != VT_OK || is_amount(found_be),
            "audit: an amount of 2^128 or more");
    return checked(ad, "audit", status);
}

const struct vt_adapter *vt_validate_adapter(const struct vt_adapter *table,
                                             const char *stem)
{
    struct vt_adapter *t = vt_wrap(table, sizeof *table, stem);

    if (t == NULL) {
        return table;
    }
    t->open = v_open;
    t->close = v_close;
    t->public_key = v_public_key;
    t->deploy = table->deploy == NULL ? NULL : v_deploy;
    t->tip = v_tip;
    t->address = v_address;
    t->scan = v_scan;
    t->quote = v_quote;
    t->sign = v_sign;
    t->send = v_send;
    t->audit = v_audit;
    return t;
}
