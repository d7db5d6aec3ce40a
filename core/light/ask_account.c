/* SPDX-License-Identifier: Apache-2.0
 *
 * ask_account.c - account.get, balance.get, asset.get and the look-ups of
 * modules: the node's answer says where to look, what it proves is the answer.
 *
 * A state is proven by the block above it, which an idle chain makes a moment
 * later: an answer that leaves out what is final already is asked for again for
 * a while. If it is out of date even then, the client gets it only in an error.
 */
#include "light/inside.h"

#include "base/bytes.h"
#include "base/status.h"
#include "ledger/query.h"
#include "ledger/rules.h"
#include "modules/bank/controls.h"

#include <string.h>
#include <time.h>

/* Eight seconds, which outlast the pause before a regular empty block. */
#define SETTLE_TRIES 160
#define PAGE_MAX (VT_LIGHT_ASSETS_MAX - 2) /* besides the native assets */
#define NONCES_AHEAD 1000000u

/* ---- one proven answer --------------------------------------------------- */

/* An entry of the ledger, asked for by method and params. */
struct entry {
    const char *method;
    const char *address, *asset;  /* params; NULL: none */
    const struct vt_json *params; /* more of them, or NULL */
    const struct vt_json *paging; /* the client's params if it pages */
    struct vt_json *answer;
    struct vt_head head; /* of the block that proves it */
};

/* Each balance needs a proof of its own, so pages are short. */
static void put_paging(struct vt_json_maker *m, const struct vt_json *params)
{
    const uint64_t count = vt_json_u64_or(params, "count", PAGE_MAX);

    vt_json_put_u64(m, "count", count < PAGE_MAX ? count : PAGE_MAX);
    if (vt_json_at(params, "after") != NULL) {
        vt_json_put(m, "after", vt_json_at(params, "after"));
    }
}

static vt_status ask_node(struct vt_ask *ask, const struct entry *e,
                          bool wants_proof, struct vt_json **out)
{
    struct vt_json_maker m;

    vt_ask_params(ask, &m);
    vt_json_put_members(&m, e->params);
    if (e->address != NULL) {
        vt_json_put_text(&m, "address", e->address);
    }
    if (e->asset != NULL) {
        vt_json_put_text(&m, "asset", e->asset);
    }
    if (e->paging != NULL) {
        put_paging(&m, e->paging);
    }
    vt_json_put_bool(&m, "proof", wants_proof);
    return vt_ask_call(ask, e->method, &m, 0, out);
}

static vt_status ask_once(struct vt_ask *ask, struct entry *e)
{
    struct vt_buf header = VT_BUF_INIT(VT_HEADER_MAX);
    vt_status status;

    vt_json_free(e->answer);
    status = ask_node(ask, e, true, &e->answer);
    if (status == VT_OK) {
        status = vt_json_get_hex(e->answer, "header", &header, &ask->err);
    }
    if (status == VT_OK) {
        status = vt_trail_prove(ask, vt_buf_view(&header), &e->head);
    }
    vt_buf_fini(&header);
    return status;
}

/* Does it show all that was final when we asked? */
static int is_fresh(const struct vt_head *newest, const struct vt_head *shown)
{
    return shown->height > newest->height ||
           (shown->height == newest->height && newest->tx_count == 0);
}

/* An idle chain may never prove its last block, as under proof of work. The
 * entries that this block has left alone are still current. */
static vt_status compare_with_present(struct vt_ask *ask, const struct entry *e)
{
    struct vt_json *present = NULL;
    const vt_status status = ask_node(ask, e, false, &present);

    for (size_t i = 0; i < vt_json_count(present); i++) {
        const char *key = "";
        const struct vt_json *value = vt_json_member(present, i, &key);

        ask->is_stale |= strcmp(key, "height") != 0 &&
                         strcmp(key, "state_root") != 0 &&
                         !vt_json_equal(value, vt_json_at(e->answer, key));
    }
    vt_json_free(present);
    return status;
}

static vt_status ask_entry(struct vt_ask *ask, struct entry *e)
{
    struct timespec tick = {.tv_nsec = 50000000};
    struct vt_head newest = {.height = 0};
    vt_status status;

    (void)vt_heads_get(ask->light, NULL, &newest);
    status = ask_once(ask, e);
    for (; ask->waits < SETTLE_TRIES && status == VT_OK &&
           !ask->light->is_stopping && !is_fresh(&newest, &e->head);
         ask->waits++) {
        (void)nanosleep(&tick, NULL);
        status = ask_once(ask, e);
    }
    if (status == VT_OK && !is_fresh(&newest, &e->head)) {
        status = compare_with_present(ask, e);
    }
    return status == VT_OK ? vt_light_not_behind(ask, e->head.height) : status;
}

/* ---- assets -------------------------------------------------------------- */

static int find_asset(struct vt_light *light, const struct vt_hash *id,
                      struct vt_asset *out)
{
    int found = 0;

    if (vt_asset_is_native(id)) {
        vt_asset_native(light->setup->rules, id, out);
        return 1;
    }
    (void)pthread_mutex_lock(&light->lock);
    for (size_t i = 0; i < light->asset_count && !found; i++) {
        found = vt_hash_eq(&light->assets[i].id, id);
        if (found) {
            *out = light->assets[i].asset;
        }
    }
    (void)pthread_mutex_unlock(&light->lock);
    return found;
}

/* Symbol and decimals never change. */
static void remember_asset(struct vt_light *light, const struct vt_hash *id,
                           const struct vt_asset *asset)
{
    size_t at;

    (void)pthread_mutex_lock(&light->lock);
    at = light->asset_count % VT_LIGHT_ASSETS_MAX;
    light->assets[at].id = *id;
    light->assets[at].asset = *asset;
    if (light->asset_count < VT_LIGHT_ASSETS_MAX) {
        light->asset_count++;
    }
    (void)pthread_mutex_unlock(&light->lock);
}

struct asset_get {
    struct vt_hash id;
    struct vt_asset asset;
    int has_controls;
    struct vt_asset_controls controls;
};

/* The governors may have raised the rule version since the genesis. */
static int may_have_controls(struct vt_light *light)
{
    uint32_t version;

    (void)pthread_mutex_lock(&light->follow_lock);
    version = vt_follow_rules(light->follow)->version;
    (void)pthread_mutex_unlock(&light->follow_lock);
    return version >= VT_RULES_CONTROLS;
}

/* A node of an earlier release sends no such proof, and knows no controls. */
static vt_status prove_controls(struct vt_ask *ask, const struct entry *e,
                                struct asset_get *a)
{
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_view bytes;
    struct vt_hash key;
    vt_status status = VT_OK;

    a->has_controls = 0;
    vt_asset_controls_key(&a->id, &key);
    if ((vt_json_at(e->answer, "controls_proof") != NULL ||
         may_have_controls(ask->light)) &&
        (vt_json_get_hex(e->answer, "controls_proof", &proof, NULL) != VT_OK ||
         vt_state_check_proof(&e->head.state_root, VT_LEDGER_LOG, &key,
                              vt_buf_view(&proof), &a->has_controls,
                              &bytes) != VT_OK ||
         (a->has_controls &&
          vt_asset_controls_decode(bytes, &a->controls) != VT_OK))) {
        status = vt_err_set(&ask->err, VT_E_CORRUPT,
                            "the proof of the asset's controls is damaged");
    }
    vt_buf_fini(&proof);
    return status;
}

/* `whole` may be NULL, and otherwise gets the controls. */
static vt_status ask_asset(struct vt_ask *ask, const struct vt_hash *id,
                           struct vt_asset *out, struct asset_get *whole)
{
    char hex[65];
    struct entry e = {.method = "asset.get", .asset = hex};
    struct vt_asset known;
    struct vt_proven p;
    vt_status status;

    vt_hex_encode(id->b, sizeof id->b, hex);
    status = ask_entry(ask, &e);
    if (status == VT_OK) {
        status = vt_proof_asset(e.answer, &ask->light->ground, id, &p, out,
                                &ask->err);
        vt_proof_fini(&p);
    }
    if (status == VT_OK && whole != NULL) {
        status = prove_controls(ask, &e, whole);
    }
    if (status == VT_OK && !find_asset(ask->light, id, &known)) {
        remember_asset(ask->light, id, out);
    }
    vt_json_free(e.answer);
    return status;
}

static vt_status know_asset(struct vt_ask *ask, const struct vt_hash *id,
                            struct vt_asset *out)
{
    return find_asset(ask->light, id, out) ? VT_OK
                                           : ask_asset(ask, id, out, NULL);
}

/* Finds an asset that this node has shown with a label. */
static int find_label(struct vt_light *light, const char *name,
                      struct vt_hash *id)
{
    int is_found = 0;

    (void)pthread_mutex_lock(&light->lock);
    for (size_t i = 0; i < light->asset_count && !is_found; i++) {
        struct vt_asset_label label;

        *id = light->assets[i].id;
        vt_asset_label(light->setup->rules, NULL, id, &light->assets[i].asset,
                       &label);
        is_found = strchr(name, '#') != NULL && strcmp(label.text, name) == 0;
    }
    (void)pthread_mutex_unlock(&light->lock);
    return is_found;
}

/* Token and gas by name, all others by id or label. */
static int read_asset(struct vt_light *light, const struct vt_json *params,
                      struct vt_hash *id, struct vt_far_answer *out)
{
    const char *name = vt_json_text_or(params, "asset", "");

    if (strcmp(name, vt_rules_asset_name(light->setup->rules, 0)) == 0) {
        *id = vt_asset_token;
    } else if (strcmp(name, vt_rules_asset_name(light->setup->rules, 1)) == 0) {
        *id = vt_asset_gas;
    } else if (vt_hex_decode(name, strlen(name), id->b, sizeof id->b) != 0 &&
               !find_label(light, name, id)) {
        vt_far_fail(
            out, VT_RPC_NOT_FOUND,
            "no asset '%.40s' is known by symbol here: only %s and %s are; "
            "name other assets by their id of 64 hexadecimal digits",
            name, vt_rules_asset_name(light->setup->rules, 0),
            vt_rules_asset_name(light->setup->rules, 1));
        return 0;
    }
    return 1;
}

/* ---- what goes out ------------------------------------------------------- */

static void put_amount(struct vt_json_maker *m, const struct vt_light *light,
                       const struct vt_hash *id, const struct vt_asset *asset,
                       struct vt_amount amount)
{
    vt_json_put_hash(m, "asset", id);
    vt_show_symbol(m, light->setup->rules, NULL, id, asset);
    vt_json_put_amount(m, "amount", amount, asset->decimals);
}

/* The client may check once more. */
static void put_proof(struct vt_json_maker *m, const struct entry *e,
                      int wanted)
{
    static const char *const names[] = {"key", "proof", "header"};

    vt_json_put_u64(m, "height", e->head.exec_height);
    vt_json_put_hash(m, "state_root", &e->head.state_root);
    for (size_t i = 0; i < sizeof names / sizeof names[0] && wanted; i++) {
        vt_json_put(m, names[i], vt_json_at(e->answer, names[i]));
    }
}

/* ---- one balance --------------------------------------------------------- */

struct balance {
    const char *address_text;
    const struct vt_address *address;
    struct vt_hash id;
    struct vt_asset asset;
    struct vt_amount amount;
    struct entry entry; /* answer is the caller's to free */
};

static vt_status ask_balance(struct vt_ask *ask, struct balance *b)
{
    char hex[65];
    struct vt_proven p;
    vt_status status = know_asset(ask, &b->id, &b->asset);

    vt_hex_encode(b->id.b, sizeof b->id.b, hex);
    b->entry = (struct entry){
        .method = "balance.get", .address = b->address_text, .asset = hex};
    if (status == VT_OK) {
        status = ask_entry(ask, &b->entry);
    }
    b->entry.asset = NULL;
    if (status == VT_OK) {
        status =
            vt_proof_balance(b->entry.answer, &ask->light->ground, b->address,
                             &b->id, b->asset.decimals, &p, &ask->err);
        vt_proof_fini(&p);
    }
    return status == VT_OK
               ? vt_json_get_amount(b->entry.answer, "amount",
                                    b->asset.decimals, &b->amount, &ask->err)
               : status;
}

/* ---- account.get --------------------------------------------------------- */

struct account_get {
    const struct vt_json *paging; /* as in struct entry */
    const char *text;
    struct vt_address address;
    int wants_proof, wants_holds;
};

/* Leaves *out as it is if the issuer has decided nothing about the account. */
static vt_status ask_holder(struct vt_ask *ask, const struct balance *b,
                            struct vt_asset_holder *out)
{
    char hex[65];
    struct entry e = {
        .method = "bank.holder", .address = b->address_text, .asset = hex};
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_view bytes;
    struct vt_hash key;
    int exists = 0;
    vt_status status;

    vt_hex_encode(b->id.b, sizeof b->id.b, hex);
    vt_asset_holder_key(&b->id, b->address, &key);
    status = ask_entry(ask, &e);
    if (status == VT_OK &&
        (vt_json_get_hex(e.answer, "proof", &proof, NULL) != VT_OK ||
         vt_state_check_proof(&e.head.state_root, VT_LEDGER_LOG, &key,
                              vt_buf_view(&proof), &exists, &bytes) != VT_OK ||
         (exists && vt_asset_holder_decode(bytes, out) != VT_OK))) {
        status =
            vt_err_set(&ask->err, VT_E_CORRUPT,
                       "the proof of the account's restriction is damaged");
    }
    vt_buf_fini(&proof);
    vt_json_free(e.answer);
    return status;
}

/* A node could hide a restriction by leaving it out of its answer, so this asks
 * for the proofs whatever the answer says. */
static vt_status put_restriction(struct vt_ask *ask, const struct balance *b,
                                 struct vt_json_maker *m)
{
    struct asset_get a = {.id = b->id};
    struct vt_asset_holder holder = {0};
    vt_status status = may_have_controls(ask->light)
                           ? ask_asset(ask, &a.id, &a.asset, &a)
                           : VT_OK;

    if (status == VT_OK && (a.controls.controls &
                            (VT_CONTROL_FREEZE | VT_CONTROL_ALLOWLIST)) != 0) {
        status = ask_holder(ask, b, &holder);
    }
    if (status == VT_OK) {
        vt_describe_holder(
            &(struct vt_describe){m, ask->light->setup->rules, NULL, NULL},
            &a.controls, &holder);
    }
    return status;
}

/* Balances of issued assets are entries of their own. */
static vt_status put_issued(struct vt_ask *ask, const struct account_get *a,
                            const struct vt_json *row, struct vt_json_maker *m)
{
    struct balance b = {.address_text = a->text, .address = &a->address};
    vt_status status = vt_json_get_hash(row, "asset", &b.id, &ask->err);

    if (status != VT_OK || vt_asset_is_native(&b.id)) {
        return status;
    }
    status = ask_balance(ask, &b);
    if (status == VT_OK && !vt_amount_is_zero(b.amount)) {
        vt_json_open_object(m, NULL);
        put_amount(m, ask->light, &b.id, &b.asset, b.amount);
        status = put_restriction(ask, &b, m);
        vt_json_close(m);
    }
    vt_json_free(b.entry.answer);
    return status;
}

static void put_native(struct vt_light *light, const struct vt_hash *id,
                       struct vt_amount amount, struct vt_json_maker *m)
{
    struct vt_asset asset;

    if (!vt_amount_is_zero(amount) && find_asset(light, id, &asset)) {
        vt_json_open_object(m, NULL);
        put_amount(m, light, id, &asset, amount);
        vt_json_close(m);
    }
}

static vt_status put_balances(struct vt_ask *ask, const struct account_get *a,
                              const struct vt_json *answer,
                              const struct vt_account *account,
                              struct vt_json_maker *m)
{
    const struct vt_json *list = vt_json_at(answer, "balances");
    vt_status status = VT_OK;
    struct vt_hash next;

    vt_json_open_array(m, "balances");
    if (vt_json_at(a->paging, "after") == NULL) {
        put_native(ask->light, &vt_asset_token, account->token, m);
        put_native(ask->light, &vt_asset_gas, account->gas, m);
    }
    for (size_t i = 0;
         i < vt_json_count(list) && status == VT_OK && i < VT_LIGHT_ASSETS_MAX;
         i++) {
        status = put_issued(ask, a, vt_json_item(list, i), m);
    }
    vt_json_close(m);
    if (a->paging != NULL &&
        vt_json_get_hash(answer, "next", &next, NULL) == VT_OK) {
        vt_json_put_hash(m, "next", &next);
    } else if (a->paging != NULL) {
        vt_json_put_null(m, "next");
    } else if (vt_json_count(list) > VT_LIGHT_ASSETS_MAX ||
               vt_json_bool_or(answer, "incomplete", 0)) {
        vt_json_put_bool(m, "incomplete", 1);
    }
    return status;
}

/* What waits is the node's word: a wrong one is refused later, or waits. */
static uint64_t next_nonce(const struct vt_json *answer, uint64_t nonce)
{
    uint64_t next = vt_json_u64_or(answer, "next_nonce", nonce);

    return next < nonce || next - nonce > NONCES_AHEAD ? nonce : next;
}

static void put_next_nonce(struct vt_json_maker *m,
                           const struct vt_json *answer, uint64_t nonce)
{
    const int is_caught_up = vt_json_bool_or(answer, "caught_up", 1);

    vt_json_put_bool(m, "caught_up", is_caught_up);
    if (is_caught_up) {
        vt_json_put_u64(m, "next_nonce", next_nonce(answer, nonce));
    } else {
        vt_json_put_null(m, "next_nonce");
    }
}

/* e->answer is the caller's to free. */
static vt_status ask_account(struct vt_ask *ask, struct entry *e,
                             const struct vt_address *address,
                             struct vt_account *out)
{
    struct vt_proven p;
    vt_status status = ask_entry(ask, e);

    if (status == VT_OK) {
        status = vt_proof_account(e->answer, &ask->light->ground, address, &p,
                                  out, &ask->err);
        vt_proof_fini(&p);
    }
    return status;
}

vt_status vt_light_nonce(struct vt_ask *ask, const char *address_text,
                         const struct vt_address *address, uint64_t *out)
{
    struct entry e = {.method = "account.get", .address = address_text};
    struct vt_account account = {0};
    const vt_status status = ask_account(ask, &e, address, &account);

    ask->is_stale = false; /* An old nonce only checks less of a list. */
    *out = account.nonce;
    vt_json_free(e.answer);
    return status;
}

static vt_status get_account(struct vt_ask *ask, void *what)
{
    struct account_get *a = what;
    struct entry e = {
        .method = "account.get", .address = a->text, .paging = a->paging};
    struct vt_account account;
    struct vt_json_maker m;
    vt_status status = ask_account(ask, &e, &a->address, &account);

    if (status == VT_OK) {
        vt_json_begin(&m);
        vt_json_put_text(&m, "address", a->text);
        vt_json_put_u64(&m, "nonce", account.nonce);
        put_next_nonce(&m, e.answer, account.nonce);
        status = put_balances(ask, a, e.answer, &account, &m);
        if (a->wants_holds) {
            /* Nothing proves that a list of holds is complete. */
            vt_json_put_null(&m, "holds");
        }
        put_proof(&m, &e, a->wants_proof);
        status = vt_ask_finish(ask, &m, status);
    }
    vt_json_free(e.answer);
    if (status != VT_OK) {
        (void)vt_err_wrap(&ask->err, "account.get");
    }
    return status;
}

void vt_light_account_get(struct vt_light *light, const struct vt_json *params,
                          struct vt_far_answer *out)
{
    struct account_get a = {.text = vt_json_text_or(params, "address", "")};

    if (vt_json_at(params, "count") != NULL ||
        vt_json_at(params, "after") != NULL) {
        a.paging = params;
    }
    (void)vt_json_get_bool(params, "proof", &a.wants_proof, NULL);
    a.wants_holds = vt_json_bool_or(params, "holds", 0);
    if (vt_address_read(a.text, &a.address, NULL) == VT_OK) {
        (void)vt_sources_ask(light, get_account, &a, out);
    }
}

/* ---- balance.get --------------------------------------------------------- */

struct balance_get {
    struct balance b;
    int wants_proof;
};

static vt_status get_balance(struct vt_ask *ask, void *what)
{
    struct balance_get *g = what;
    struct vt_json_maker m;
    vt_status status = ask_balance(ask, &g->b);

    if (status == VT_OK) {
        vt_json_begin(&m);
        put_amount(&m, ask->light, &g->b.id, &g->b.asset, g->b.amount);
        put_proof(&m, &g->b.entry, g->wants_proof);
        status = vt_ask_finish(ask, &m, status);
    } else {
        (void)vt_err_wrap(&ask->err, "balance.get");
    }
    vt_json_free(g->b.entry.answer);
    return status;
}

void vt_light_balance_get(struct vt_light *light, const struct vt_json *params,
                          struct vt_far_answer *out)
{
    struct vt_address address;
    struct balance_get g = {
        .b = {.address_text = vt_json_text_or(params, "address", ""),
              .address = &address}};

    (void)vt_json_get_bool(params, "proof", &g.wants_proof, NULL);
    if (read_asset(light, params, &g.b.id, out) &&
        vt_address_parse(g.b.address_text, &address, NULL) == VT_OK) {
        (void)vt_sources_ask(light, get_balance, &g, out);
    }
}

/* ---- asset.get ----------------------------------------------------------- */

static vt_status get_asset(struct vt_ask *ask, void *what)
{
    struct asset_get *a = what;

    return ask_asset(ask, &a->id, &a->asset, a);
}

/* All of the token is there from the beginning; gas grows with the time in
 * headers. Returns 1 when the sum is right. */
static struct vt_amount gas_supply(struct vt_light *light)
{
    const int64_t genesis_ms = light->setup->config->genesis_time_ms;
    struct vt_head head = {.time_ms = genesis_ms};

    (void)vt_heads_get(light, NULL, &head);
    return vt_economy_gas_supply(light->setup->rules, head.time_ms);
}

void vt_light_asset_get(struct vt_light *light, const struct vt_json *params,
                        struct vt_far_answer *out)
{
    struct asset_get a = {.has_controls = 0};
    struct vt_json_maker m;

    if (!read_asset(light, params, &a.id, out)) {
        return;
    }
    if (vt_asset_is_native(&a.id)) {
        vt_asset_native(light->setup->rules, &a.id, &a.asset);
        if (vt_hash_eq(&a.id, &vt_asset_gas)) {
            a.asset.supply = gas_supply(light);
        }
    } else if (vt_sources_ask(light, get_asset, &a, out) != VT_OK) {
        return;
    }
    vt_json_begin(&m);
    vt_show_controlled_asset(
        &(struct vt_describe){&m, light->setup->rules, NULL, NULL}, &a.id,
        &a.asset, a.has_controls ? &a.controls : NULL);
    vt_far_finish(out, &m);
}

/* ---- look-ups of modules ------------------------------------------------- */

struct lookup {
    const struct vt_query *query;
    const struct vt_json *params;
    struct vt_entry_key key;
};

static vt_status look_up(struct vt_ask *ask, void *what)
{
    struct lookup *l = what;
    struct entry e = {.method = l->query->method, .params = l->params};
    struct vt_json_maker m;
    const struct vt_describe d = {.json = &m,
                                  .rules = ask->light->setup->rules};
    vt_status status = ask_entry(ask, &e);

    if (status == VT_OK) {
        vt_json_begin(&m);
        status = vt_query_verify(l->query, &l->key, e.answer,
                                 &e.head.state_root, &d, &ask->err);
        put_proof(&m, &e, vt_json_bool_or(l->params, "proof", 0));
        status = vt_ask_finish(ask, &m, status);
    }
    vt_json_free(e.answer);
    return status;
}

void vt_light_look_up(struct vt_light *light, const struct vt_query *query,
                      const struct vt_json *params, struct vt_far_answer *out)
{
    struct lookup l = {.query = query, .params = params};
    struct vt_err err = VT_ERR_INIT;

    if (vt_query_key(query, params, &l.key, &err) != VT_OK) {
        vt_far_fail(out, VT_RPC_PARAMS, "%s", err.text);
    } else {
        (void)vt_sources_ask(light, look_up, &l, out);
    }
}

/* ---- whether an account has signed --------------------------------------- */

static vt_status has_first_request(struct vt_ask *ask, const char *address_text,
                                   bool *out)
{
    struct lookup l = {.query = vt_query_find("ledger.first_request")};
    struct vt_json *const outer_result = ask->result;
    struct vt_json *params = NULL;
    struct vt_json_maker m;
    vt_status status;

    vt_json_begin(&m);
    vt_json_put_text(&m, "sender", address_text);
    status = vt_json_end(&m, &params);
    l.params = params;
    if (status == VT_OK) {
        status = vt_query_key(l.query, params, &l.key, &ask->err);
    }
    ask->result = NULL;
    if (status == VT_OK) {
        status = look_up(ask, &l);
    }
    *out =
        status == VT_OK && !vt_json_is_null(vt_json_at(ask->result, "value"));
    vt_json_free(ask->result);
    ask->result = outer_result;
    vt_json_free(params);
    return status;
}

vt_status vt_light_has_signed(struct vt_ask *ask,
                              const struct vt_address *address, bool *out)
{
    char text[91];
    struct entry e = {.method = "account.get", .address = text};
    struct vt_account account = {0};
    vt_status status;

    (void)vt_address_format("vt", address, text);
    status = ask_account(ask, &e, address, &account);
    vt_json_free(e.answer);
    *out = status == VT_OK && (account.nonce > 0 || account.is_rotated);
    if (status == VT_OK && !*out) {
        status = has_first_request(ask, text, out);
    }
    ask->is_stale = false; /* An old answer only checks less of a list. */
    return status;
}
