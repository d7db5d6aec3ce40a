/* SPDX-License-Identifier: Apache-2.0
 *
 * ask_history.c - tx.list: each transaction is proven to be where it is said to
 * be, and to name whom it is listed for. What an account sent has consecutive
 * nonces, of which the account's own proof knows the last: one that is left out
 * is noticed. For request ids and for what others sent there is no such proof,
 * so a second node is asked, and what one leaves out the other proves. A
 * transaction's proof shows no postings, so indirect rows are left out.
 */
#include "light/inside.h"

#include <vt/signature.h>

#include "api/cursors.h"
#include "api/outcome/outcome.h"
#include "base/status.h"
#include "ledger/address.h"
#include "ledger/rules.h"
#include "light/tx_proof.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define PAGE_MAX UINT64_C(50) /* each costs a question */
#define WHY_BYTES 96u

enum signing { SIGNING_UNKNOWN, SIGNING_NEVER, SIGNING_PROVEN };

struct list {
    const struct vt_json *params;
    struct vt_concern concern;
    const char *text; /* the address, NULL: it is about something else */
    struct vt_address address;
    const struct vt_json *result;
    /* one answer */
    struct vt_place last; /* of the row before */
    uint64_t sent;        /* by the account, at least; on the first page */
    uint64_t next_own;    /* nonce the next own one must have, + 1 */
    int has_own;          /* next_own is known */
    uint32_t count;       /* of the rows that were taken */
    struct vt_address forms[PAGE_MAX]; /* that each of them names */
    /* What the second node has proven of the form of each scheme. */
    enum signing signing[UINT8_MAX + 1];
    struct vt_source *by; /* who gave the result */
    uint64_t
        newest; /* block it had shown before: its list reaches up to there */
    char omission[WHY_BYTES]; /* what the second one proved to be missing in it
                               */
};

static vt_status left_out(struct vt_ask *ask, const struct list *l,
                          uint64_t nonce)
{
    return vt_err_set(&ask->err, VT_E_CORRUPT,
                      "it leaves out the transaction of %s with nonce %" PRIu64,
                      l->text, nonce);
}

/* ---- one transaction ----------------------------------------------------- */

static vt_status check_own(struct vt_ask *ask, struct list *l,
                           const struct vt_tx *tx)
{
    if (l->text == NULL || !vt_address_eq(&tx->sender, &l->address) ||
        vt_tx_has_request_id(tx)) {
        return VT_OK;
    }
    if (l->has_own && tx->nonce + 1 != l->next_own) {
        return left_out(ask, l, l->next_own - 1);
    }
    if (!l->has_own && tx->nonce + 1 < l->sent) {
        return left_out(ask, l, l->sent - 1);
    }
    l->has_own = 1;
    l->next_own = tx->nonce;
    return VT_OK;
}

/* A node lists all forms of an account. *form is the one that is named. */
static bool belongs(const struct list *l, const struct vt_tx *tx,
                    struct vt_address *form)
{
    bool is_found = vt_concern_is_of(&l->concern, tx);

    *form = l->address;
    for (uint32_t scheme = 0;
         l->text != NULL && !is_found && scheme <= VT_SCHEME_CODE_MAX;
         scheme++) {
        struct vt_concern concern;

        form->b[0] = (uint8_t)scheme;
        vt_concern_address(form, &concern);
        is_found = vt_address_may_be_same(form, &l->address) &&
                   vt_concern_is_of(&concern, tx);
    }
    return is_found;
}

static vt_status check_row(struct vt_ask *ask, struct list *l,
                           const struct vt_tx_proven *p)
{
    const struct vt_place at = {p->height, (uint32_t)p->index};

    if (p->stage > 0 || vt_place_cmp(&at, &l->last) >= 0 ||
        !belongs(l, &p->tx, &l->forms[l->count++])) {
        return vt_err_set(&ask->err, VT_E_CORRUPT,
                          "it lists a transaction that does not belong there");
    }
    l->last = at;
    return check_own(ask, l, &p->tx);
}

static void put_row(struct vt_light *light, const struct vt_tx_proven *p,
                    struct vt_json_maker *m)
{
    vt_json_open_object(m, NULL);
    vt_json_put_u64(m, "height", p->height);
    vt_json_put_u64(m, "index", p->index);
    vt_json_put_u64(m, "time_ms", (uint64_t)p->time_ms);
    if (p->is_executed) {
        vt_show_receipt(m, light->setup->rules, &p->receipt);
    } else {
        vt_json_put_null(m, "receipt"); /* the next block proves it */
    }
    vt_show_tx(m, "tx", light->setup->rules, NULL, &p->tx);
    vt_show_outcome(
        &(struct vt_describe){.json = m, .rules = light->setup->rules},
        "outcome",
        &(struct vt_tx_outcome){
            .tx = &p->tx,
            .receipt = p->is_executed ? &p->receipt : NULL,
            .gap = VT_GAP_LIGHT_NODE});
    vt_json_close(m);
}

static bool is_indirect(const struct vt_json *row)
{
    return vt_json_bool_or(row, "indirect", 0) != 0;
}

static vt_status take_row(struct vt_ask *ask, struct list *l,
                          const struct vt_json *row, struct vt_json_maker *m)
{
    struct vt_tx_proven proven;
    vt_status status = vt_light_prove_tx(ask, row, &proven);

    if (status == VT_OK) {
        status = check_row(ask, l, &proven);
        if (status == VT_OK) {
            put_row(ask->light, &proven, m);
        }
        vt_tx_proven_fini(&proven);
    }
    return status;
}

/* ---- a page -------------------------------------------------------------- */

/* Anew for each node that is asked. */
static vt_status begin(struct vt_ask *ask, struct list *l)
{
    const char *before = vt_json_text_or(l->params, "before", NULL);

    l->last = (struct vt_place){UINT64_MAX, 0};
    l->sent = 0;
    l->count = 0;
    l->has_own = 0;
    if (before != NULL) {
        (void)vt_place_read(before, &l->last);
        return VT_OK;
    }
    return l->text == NULL
               ? VT_OK
               : vt_light_nonce(ask, l->text, &l->address, &l->sent);
}

static vt_status ask_page(struct vt_ask *ask, const struct list *l,
                          struct vt_json **out)
{
    static const char *const names[] = {"address", "asset", "id", "before"};
    uint64_t count = vt_json_u64_or(l->params, "count", PAGE_MAX);
    struct vt_json_maker m;

    vt_ask_params(ask, &m);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        const struct vt_json *value = vt_json_at(l->params, names[i]);

        if (value != NULL) {
            vt_json_put(&m, names[i], value);
        }
    }
    vt_json_put_u64(&m, "count", count < PAGE_MAX ? count : PAGE_MAX);
    return vt_ask_call(ask, "tx.list", &m, 0, out);
}

/* When the list is over, all that the account sent was in it. */
static vt_status check_end(struct vt_ask *ask, const struct list *l)
{
    if (l->has_own && l->next_own > 0) {
        return left_out(ask, l, l->next_own - 1);
    }
    return !l->has_own && l->sent > 0 ? left_out(ask, l, l->sent - 1) : VT_OK;
}

static vt_status get_list(struct vt_ask *ask, void *what)
{
    struct list *l = what;
    struct vt_json *answer = NULL;
    const struct vt_json *rows;
    const char *next;
    struct vt_json_maker m;
    vt_status status = begin(ask, l);

    l->newest = ask->source->height;
    if (status == VT_OK) {
        status = ask_page(ask, l, &answer);
    }
    if (status != VT_OK) {
        return status;
    }
    rows = vt_json_at(answer, "txs");
    next = vt_json_text_or(answer, "next", NULL);
    vt_json_begin(&m);
    vt_json_open_array(&m, "txs");
    for (size_t i = 0;
         i < vt_json_count(rows) && i < PAGE_MAX && status == VT_OK; i++) {
        if (!is_indirect(vt_json_item(rows, i))) {
            status = take_row(ask, l, vt_json_item(rows, i), &m);
        }
    }
    vt_json_close(&m);
    if (status == VT_OK && next == NULL) {
        status = check_end(ask, l);
    }
    if (next == NULL) {
        vt_json_put_null(&m, "next");
    } else {
        vt_json_put_text(&m, "next", next);
    }
    l->by = ask->source;
    status = vt_ask_finish(ask, &m, status);
    vt_json_free(answer);
    if (status != VT_OK) {
        (void)vt_err_wrap(&ask->err, "tx.list");
    }
    return status;
}

/* ---- a second opinion ---------------------------------------------------- */

static struct vt_place place_of(const struct vt_json *row)
{
    return (struct vt_place){vt_json_u64_or(row, "height", 0),
                             (uint32_t)vt_json_u64_or(row, "index", 0)};
}

static int has_row(const struct vt_json *list, const struct vt_place *at)
{
    const struct vt_json *rows = vt_json_at(list, "txs");

    for (size_t i = 0; i < vt_json_count(rows); i++) {
        const struct vt_place there = place_of(vt_json_item(rows, i));

        if (vt_place_cmp(&there, at) == 0 &&
            !is_indirect(vt_json_item(rows, i))) {
            return 1;
        }
    }
    return 0;
}

/* Should `list` have a row of this place? It reaches from the newest block its
 * node had shown before down to its cursor, or to the beginning. */
static int reaches(const struct vt_json *list, uint64_t newest,
                   const struct vt_place *at)
{
    const char *next = vt_json_text_or(list, "next", NULL);
    struct vt_place last = {0, 0};

    if (next != NULL) {
        (void)vt_place_read(next, &last);
    }
    return at->height <= newest && vt_place_cmp(at, &last) >= 0;
}

/* Whether `other`, which reaches up to `newest`, lacks the row. */
static bool lacks(const struct vt_json *other, uint64_t newest,
                  const struct vt_json *row)
{
    const struct vt_place at = place_of(row);

    return !is_indirect(row) && !has_row(other, &at) &&
           reaches(other, newest, &at);
}

/* Whether every honest node lists the transactions of this form. Which other
 * forms it lists depends on its state, and anybody can pay a made-up one, so
 * the native form must be proven to have signed. */
static vt_status is_owed(struct vt_ask *ask, struct list *l,
                         const struct vt_address *form, bool *out)
{
    const struct vt_address *native =
        form->b[0] == VT_SCHEME_SECP256K1 ? &l->address : form;
    enum signing *known = &l->signing[native->b[0]];
    uint32_t version;

    (void)pthread_mutex_lock(&ask->light->follow_lock);
    version = vt_follow_rules(ask->light->follow)->version;
    (void)pthread_mutex_unlock(&ask->light->follow_lock);
    *out = vt_address_eq(form, &l->address);
    /* Without the EVM, a node finds no form of another vendor's scheme. */
    if (*out || version < VT_RULES_ADDRESSES ||
        form->b[0] > VT_SCHEME_SECP256K1) {
        return VT_OK;
    }
    if (*known == SIGNING_UNKNOWN) {
        const vt_status status = vt_light_has_signed(ask, native, out);

        if (status != VT_OK) {
            return status;
        }
        *known = *out ? SIGNING_PROVEN : SIGNING_NEVER;
    }
    *out = *known == SIGNING_PROVEN;
    return VT_OK;
}

static void tell_missing(const struct vt_json *row, char out[WHY_BYTES])
{
    (void)snprintf(out, WHY_BYTES,
                   "it leaves out a transaction of block %" PRIu64
                   " from a list",
                   vt_json_u64_or(row, "height", 0));
}

/* Does this node's answer lack a transaction of the result? */
static vt_status check_answer(struct vt_ask *ask, struct list *l,
                              const struct vt_json *answer, uint64_t newest)
{
    vt_status status = VT_OK;

    for (uint32_t i = 0; i < l->count && status == VT_OK; i++) {
        const struct vt_json *row =
            vt_json_item(vt_json_at(l->result, "txs"), i);
        char why[WHY_BYTES];
        bool is_omitted = false;

        if (lacks(answer, newest, row)) {
            status = is_owed(ask, l, &l->forms[i], &is_omitted);
        }
        if (is_omitted) {
            tell_missing(row, why);
            status = vt_err_set(&ask->err, VT_E_CORRUPT, "%s", why);
        }
    }
    return status;
}

/* Does the result lack a transaction that this node can prove? */
static vt_status check_missing(struct vt_ask *ask, struct list *l,
                               const struct vt_json *row)
{
    struct vt_tx_proven proven;
    struct vt_address form;
    bool is_omitted = false;
    vt_status status = vt_light_prove_tx(ask, row, &proven);

    if (status == VT_OK) {
        if (belongs(l, &proven.tx, &form)) {
            status = is_owed(ask, l, &form, &is_omitted);
        }
        vt_tx_proven_fini(&proven);
    }
    if (is_omitted) {
        tell_missing(row, l->omission);
    }
    return status;
}

static vt_status compare(struct vt_ask *ask, void *what)
{
    struct list *l = what;
    const uint64_t newest = ask->source->height;
    struct vt_json *answer = NULL;
    const struct vt_json *rows;
    vt_status status = ask_page(ask, l, &answer);

    if (status != VT_OK) {
        return status;
    }
    memset(l->signing, 0, sizeof l->signing);
    rows = vt_json_at(answer, "txs");
    status = check_answer(ask, l, answer, newest);
    for (size_t i = 0; i < vt_json_count(rows) && i < PAGE_MAX &&
                       status == VT_OK && l->omission[0] == '\0';
         i++) {
        if (lacks(l->result, l->newest, vt_json_item(rows, i))) {
            status = check_missing(ask, l, vt_json_item(rows, i));
        }
    }
    vt_json_free(answer);
    return status;
}

/* Is the result good, as far as another node knows? */
static int is_confirmed(struct vt_light *light, struct list *l)
{
    struct vt_far_answer none = {.code = 0};

    l->omission[0] = '\0';
    (void)vt_sources_ask_other(light, l->by, compare, l, &none);
    vt_far_forget(&none);
    if (l->omission[0] == '\0') {
        return 1;
    }
    vt_source_blame(light, l->by, l->omission);
    return 0;
}

void vt_light_tx_list(struct vt_light *light, const struct vt_json *params,
                      struct vt_far_answer *out)
{
    struct list l = {.params = params,
                     .text = vt_json_text_or(params, "address", NULL)};
    struct vt_hash id;

    /* what is none of these the node that is asked refuses */
    if (l.text != NULL && vt_address_read(l.text, &l.address, NULL) == VT_OK) {
        vt_concern_address(&l.address, &l.concern);
    } else if (vt_json_get_hash(params, "asset", &id, NULL) == VT_OK) {
        vt_concern_asset(&id, &l.concern);
    } else if (vt_json_get_hash(params, "id", &id, NULL) == VT_OK) {
        vt_concern_certificate(&id, &l.concern);
    }
    while (vt_sources_ask(light, get_list, &l, out) == VT_OK) {
        l.result = out->result;
        if (is_confirmed(light, &l)) {
            return;
        }
        vt_json_free(out->result);
        out->result = NULL;
    }
}
