/* SPDX-License-Identifier: Apache-2.0
 *
 * process.c - the recovery of an account as a process. It begins with a
 * guardian's approval, and an objection, new guardians or a new key end it. The
 * state keeps no ended recovery, so those are read from the history.
 */
#include "api/process/process.h"
#include "base/utc.h"
#include "modules/accounts/accounts.h"
#include "modules/moves/schema.h"

#define EVENTS_MAX 16u

/* What a transaction does to the keys of an account. */
struct event {
    uint16_t kind; /* 0 if it does nothing to a recovery */
    struct vt_address account, key;
};

struct recovery {
    struct vt_process *p;
    const struct vt_process_chain *chain;
    struct vt_address account, key;
    bool has_approval;
    struct event end;
};

static struct event event_of(const struct vt_tx *tx)
{
    struct event event = {.kind = tx->kind, .account = tx->sender};
    struct vt_tx_recovery_approve approval;

    if (tx->kind == VT_TX_RECOVERY_APPROVE &&
        vt_tx_recovery_approve_decode(tx->payload, &approval) == VT_OK) {
        return (struct event){tx->kind, approval.account, approval.key};
    }
    return tx->kind == VT_TX_GUARDIANS_SET ||
                   (tx->kind == VT_TX_RECOVERY_CANCEL &&
                    vt_tx_recovery_cancel_decode(tx->payload, &event.key) ==
                        VT_OK) ||
                   (tx->kind == VT_TX_KEY_ACCEPT &&
                    vt_tx_key_accept_decode(tx->payload, &event.key) == VT_OK)
               ? event
               : (struct event){};
}

static bool is_of_account(const struct vt_process_tx *t, const void *key)
{
    const struct event event = event_of(&t->tx);

    return event.kind != 0 && vt_address_eq(&event.account, key);
}

static struct vt_process_found find_events(const struct recovery *r,
                                           uint64_t height, bool looks_back)
{
    return vt_process_find(
        r->p, r->chain,
        (struct vt_process_search){.account = r->account,
                                   .height = height,
                                   .looks_back = looks_back,
                                   .looks_ahead = !looks_back,
                                   .enough = EVENTS_MAX,
                                   .decides_state = true,
                                   .matches = is_of_account,
                                   .key = &r->account,
                                   .key_size = sizeof r->account});
}

static bool ends(const struct recovery *r, struct event event)
{
    return event.kind != VT_TX_RECOVERY_APPROVE &&
           (event.kind != VT_TX_RECOVERY_CANCEL || vt_key_is_none(&event.key) ||
            vt_address_eq(&event.key, &r->key));
}

static void add_event(struct recovery *r, const struct vt_process_tx *t)
{
    const struct event event = event_of(&t->tx);
    const bool has_key = vt_address_eq(&event.key, &r->key);
    struct vt_process_step step = {
        .chain = r->chain, .tx = t, .account = &t->tx.sender};

    if (r->end.kind != 0 ||
        (!ends(r, event) && !has_key && !vt_key_is_none(&event.key))) {
        return;
    }
    if (event.kind == VT_TX_RECOVERY_APPROVE) {
        r->has_approval |= has_key;
        step.name = has_key ? "approved" : "withdrawn";
        step.text = has_key ? VT_SAY("A guardian approved the new key",
                                     "一位守护人已批准新密钥")
                            : VT_SAY("A guardian withdrew an approval",
                                     "一位守护人已撤回批准");
    } else if (event.kind == VT_TX_KEY_ACCEPT && has_key) {
        step.name = "taken_over";
        step.text =
            VT_SAY("The new key took over the account", "新密钥已接管账户");
    } else {
        step.name = "stopped";
        step.text =
            event.kind == VT_TX_RECOVERY_CANCEL
                ? VT_SAY("The owner objected", "账户所有者已提出异议")
                : VT_SAY("The account got other guardians or another key",
                         "账户已更换守护人或密钥");
    }
    r->end = ends(r, event) ? event : r->end;
    vt_process_step(r->p, step);
}

/* Adds what has happened since the last recovery ended. A transaction that
 * names no key is about the one that was approved last. */
static void add_earlier(struct recovery *r, const struct vt_process_tx *asked)
{
    const struct vt_process_found found = find_events(r, asked->height, true);
    size_t end = found.count;
    size_t first;

    while (end > 0 && !vt_hash_eq(&found.items[end - 1].tx.id, &asked->tx.id)) {
        end--;
    }
    end -= end > 0;
    for (first = end; first > 0; first--) {
        const struct event event = event_of(&found.items[first - 1].tx);

        if (ends(r, event)) {
            break;
        }
        if (vt_key_is_none(&r->key) && event.kind == VT_TX_RECOVERY_APPROVE) {
            r->key = event.key;
        }
    }
    while (first < end) {
        add_event(r, &found.items[first++]);
    }
    add_event(r, asked);
    while (++end < found.count) {
        add_event(r, &found.items[end]);
    }
}

static void conclude_open(const struct recovery *r,
                          const struct vt_account_keys *keys)
{
    char time[VT_UTC_SIZE];
    uint32_t approvals = 0;

    for (uint32_t i = 0; i < keys->guardian_count; i++) {
        approvals += vt_address_eq(&keys->guardians[i].approves, &r->key) != 0;
    }
    vt_utc_format((int64_t)keys->recovery_ms, ' ', time)[VT_UTC_SECONDS_LEN] =
        '\0';
    vt_process_set(r->p, "time", time);
    vt_process_set_number(r->p, "approvals", approvals);
    vt_process_set_number(r->p, "needed", keys->threshold);
    if (approvals == 0) {
        vt_process_conclude(r->p, VT_PROCESS_FAILED,
                            VT_SAY("No guardian approves this key any more.",
                                   "已没有守护人批准该密钥。"));
    } else if (!vt_address_eq(&keys->recovery_key, &r->key)) {
        vt_process_conclude(
            r->p, VT_PROCESS_UNDER_WAY,
            VT_SAY(
                "It has {approvals} of the {needed} approvals that it needs.",
                "已获 {approvals} 位守护人批准，共需 {needed} 位。"));
    } else {
        vt_process_conclude(
            r->p, VT_PROCESS_UNDER_WAY,
            r->chain->time_ms < keys->recovery_ms
                ? VT_SAY("The owner can object until {time} UTC.",
                         "账户所有者可在 {time} UTC 之前提出异议。")
                : VT_SAY("The new key can take over the account now.",
                         "新密钥现在可以接管账户。"));
    }
}

/* Without the history, the state still tells when the key last took over. */
static void conclude(const struct recovery *r,
                     const struct vt_account_keys *keys, uint64_t height)
{
    uint64_t accepted_height;

    vt_accepted_key_load(r->chain->store, &r->account, &r->key,
                         &accepted_height);
    const bool has_taken_over = r->end.kind == 0
                                    ? accepted_height >= height
                                    : r->end.kind == VT_TX_KEY_ACCEPT &&
                                          vt_address_eq(&r->end.key, &r->key);

    if (has_taken_over) {
        vt_process_conclude(r->p, VT_PROCESS_DONE,
                            VT_SAY("The new key has taken over the account.",
                                   "新密钥已接管账户。"));
    } else if (r->end.kind != 0) {
        vt_process_conclude(
            r->p, VT_PROCESS_FAILED,
            VT_SAY("It was stopped before the new key took over.",
                   "在新密钥接管之前已被终止。"));
    } else {
        conclude_open(r, keys);
    }
}

static void set_address(const struct recovery *r, const char *name,
                        const struct vt_address *address)
{
    char text[91];

    (void)vt_address_format(r->chain->status->rules->is_subchain ? "vs" : "vt",
                            address, text);
    vt_process_set(r->p, name, text);
}

vt_process_describer vt_accounts_process;

bool vt_accounts_process(struct vt_process *p,
                         const struct vt_process_chain *chain,
                         const struct vt_process_tx *t)
{
    const struct event asked = event_of(&t->tx);
    struct recovery r = {p, chain, asked.account, asked.key, false, {}};
    struct vt_account_keys keys;

    if (!t->has_succeeded || asked.kind == 0 ||
        asked.kind == VT_TX_GUARDIANS_SET) {
        return false;
    }
    vt_keys_of(chain->store, &r.account, &keys);
    vt_process_party(p, &r.account);
    for (uint32_t i = 0; i < keys.guardian_count; i++) {
        if (vt_address_may_be_same(&keys.guardians[i].address, &t->tx.sender)) {
            vt_process_party(p, &t->tx.sender);
        }
    }
    add_earlier(&r, t);
    if (!r.has_approval || vt_key_is_none(&r.key)) {
        return false;
    }
    if (r.end.kind == 0) {
        const struct vt_process_found later =
            find_events(&r, t->height + 1, false);

        for (size_t i = 0; i < later.count; i++) {
            add_event(&r, &later.items[i]);
        }
    }
    set_address(&r, "account", &r.account);
    set_address(&r, "key", &r.key);
    vt_process_title(p, "recovery",
                     VT_SAY("Recovery of {account} with the key {key}",
                            "使用密钥 {key} 恢复账户 {account}"));
    conclude(&r, &keys, t->height);
    return true;
}
