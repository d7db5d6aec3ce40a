/* SPDX-License-Identifier: Apache-2.0
 *
 * overrides.c - the state overrides of eth_call. They are written to the store
 * of the call's own context, which is never committed.
 */
#include "ledger/address.h"
#include "modules/bank/bank.h"
#include "modules/evm/rpc/rpc.h"

#define ACCOUNTS_MAX 256u
#define SLOTS_MAX 2048u /* of all accounts together */
/* Tools give the largest number to mean "enough". Balances of 2^112 units can
 * still be added up within the bank's 128 bits. */
#define UNITS_MAX ((struct vt_amount){.hi = UINT64_C(1) << 48})

struct account {
    uint8_t address[VT_ETH_ADDRESS_LEN];
    bool has_balance, has_nonce, has_code, has_state;
    uint8_t balance[32];
    uint64_t nonce;
    size_t code_offset, code_len;
    size_t first_slot, slot_count;
};

struct slot {
    struct vt_hash key, value;
};

/* ---- reading ------------------------------------------------------------- */

static bool is_hex(const char *text, uint8_t *out, size_t len)
{
    return strncmp(text, "0x", 2) == 0 &&
           vt_hex_decode(text + 2, strlen(text + 2), out, len) == 0;
}

static void read_slots(struct vt_evm_job *job, const struct vt_json *json,
                       struct account *account, struct vt_buf *slots)
{
    account->first_slot = slots->len / sizeof(struct slot);
    account->slot_count = vt_json_count(json);
    if (!vt_json_is_null(json) && !vt_json_is_object(json)) {
        vt_evm_fail_param(job, "state or stateDiff", "an object");
    } else if (account->first_slot + account->slot_count > SLOTS_MAX) {
        vt_evm_fail_param(job, "the overridden slots", "at most 2048");
    }
    for (size_t i = 0; i < account->slot_count && job->code == 0; i++) {
        const char *key = "";
        const struct vt_json *value = vt_json_member(json, i, &key);
        struct slot slot = {};

        if (!is_hex(key, slot.key.b, sizeof slot.key.b) ||
            !vt_evm_parse_fixed(job, value, "an overridden slot's value",
                                slot.value.b, sizeof slot.value.b)) {
            vt_evm_fail_param(job, "an overridden slot and its value",
                              "0x and 64 hexadecimal digits each");
        }
        (void)vt_evm_fail_on(job, vt_buf_put(slots, &slot, sizeof slot));
    }
}

static void read_code(struct vt_evm_job *job, const struct vt_json *json,
                      struct account *account, struct vt_buf *code)
{
    if (strlen(vt_json_text_or(json, "", "")) > 2 + 2 * VT_EVM_CODE_MAX) {
        vt_evm_fail_param(job, "overriding code", "at most 24576 bytes");
        return;
    }
    account->code_offset = code->len;
    account->has_code = vt_evm_parse_bytes(job, json, "code", code);
    account->code_len = code->len - account->code_offset;
}

static bool has_only_known_members(const struct vt_json *json)
{
    static const char *const names[] = {"balance", "nonce", "code", "state",
                                        "stateDiff"};
    size_t count = 0;

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        count += vt_json_at(json, names[i]) != NULL;
    }
    return vt_json_is_object(json) && count == vt_json_count(json);
}

static void read_account(struct vt_evm_job *job, const char *address,
                         const struct vt_json *json,
                         struct vt_evm_overrides *out)
{
    const struct vt_json *state = vt_json_at(json, "state");
    const struct vt_json *diff = vt_json_at(json, "stateDiff");
    struct account a = {.has_state = !vt_json_is_null(state)};

    if (!is_hex(address, a.address, sizeof a.address)) {
        vt_evm_fail_param(job, "an overridden address",
                          "0x and 40 hexadecimal digits");
    } else if (!has_only_known_members(json) ||
               (a.has_state && !vt_json_is_null(diff))) {
        vt_evm_fail_param(job, "an override",
                          "an object with only balance, nonce, code, and "
                          "either state or stateDiff");
    }
    a.has_balance = vt_evm_parse_word(job, vt_json_at(json, "balance"),
                                      "balance", a.balance);
    a.has_nonce =
        vt_evm_parse_u64(job, vt_json_at(json, "nonce"), "nonce", &a.nonce);
    read_code(job, vt_json_at(json, "code"), &a, &out->code);
    read_slots(job, a.has_state ? state : diff, &a, &out->slots);
    if (a.has_state) {
        (void)vt_evm_fail_on(
            job, vt_buf_put(&out->hidden, a.address, sizeof a.address));
    }
    (void)vt_evm_fail_on(job, vt_buf_put(&out->accounts, &a, sizeof a));
}

void vt_evm_parse_overrides(struct vt_evm_job *job, const struct vt_json *json,
                            struct vt_evm_overrides *out)
{
    vt_buf_init(&out->accounts, ACCOUNTS_MAX * sizeof(struct account));
    vt_buf_init(&out->slots, SLOTS_MAX * sizeof(struct slot));
    vt_buf_init(&out->code, (size_t)ACCOUNTS_MAX * VT_EVM_CODE_MAX);
    vt_buf_init(&out->hidden, (size_t)ACCOUNTS_MAX * VT_ETH_ADDRESS_LEN);
    if (!vt_json_is_null(json) &&
        (!vt_json_is_object(json) || vt_json_count(json) > ACCOUNTS_MAX)) {
        vt_evm_fail_param(job, "the state overrides",
                          "an object with at most 256 addresses");
    }
    for (size_t i = 0; i < vt_json_count(json) && job->code == 0; i++) {
        const char *address = "";
        const struct vt_json *account = vt_json_member(json, i, &address);

        read_account(job, address, account, out);
    }
}

void vt_evm_release_overrides(struct vt_evm_overrides *overrides)
{
    vt_buf_fini(&overrides->accounts);
    vt_buf_fini(&overrides->slots);
    vt_buf_fini(&overrides->code);
    vt_buf_fini(&overrides->hidden);
}

/* ---- applying ------------------------------------------------------------ */

/* Returns as the bank does. */
static uint32_t set_balance(struct vt_exec *x, struct vt_evm_place *place,
                            const uint8_t word[32])
{
    const struct vt_posting_cause cause = VT_CAUSE(CONTRACT);
    uint32_t code = VT_TX_DONE;
    struct vt_forms forms;
    struct vt_wei wei;

    if (!vt_wei_of_word(x->rules, word, &wei) ||
        vt_amount_cmp(wei.units, UNITS_MAX) >= 0) {
        wei = (struct vt_wei){.units = UNITS_MAX};
    }
    vt_forms_load(x->rules, x->store, &place->owner, &forms);
    for (uint32_t i = 0; i < forms.count && code == VT_TX_DONE; i++) {
        struct vt_account account;

        vt_account_load(x->store, &forms.items[i], &account);
        code = vt_bank_debit(x, &forms.items[i], &vt_asset_gas, account.gas,
                             cause);
    }
    place->entry.remainder = wei.rest;
    if (code == VT_TX_DONE) { /* The reserve backs the new remainder. */
        code = vt_bank_credit(x, &vt_address_evm_reserve, &vt_asset_gas,
                              vt_amount_u64(1), cause);
    }
    return code != VT_TX_DONE ? code
                              : vt_bank_credit(x, &place->owner, &vt_asset_gas,
                                               wei.units, cause);
}

static void set_code(struct vt_exec *x, struct vt_evm_place *place,
                     const struct account *a, const struct vt_buf *all_code)
{
    place->entry.role = VT_EVM_ROLE_PLAIN;
    place->entry.id = (struct vt_hash){};
    if (a->code_len > 0) {
        const struct vt_view code = {all_code->data + a->code_offset,
                                     a->code_len};

        place->entry.role = VT_EVM_ROLE_CONTRACT;
        vt_keccak256(code, place->entry.id.b);
        vt_evm_code_save(x->store, &place->entry.id, code);
    }
}

static void refuse(struct vt_evm_job *job, const struct account *a,
                   const char *reason)
{
    char hex[2 * VT_ETH_ADDRESS_LEN + 1];

    vt_hex_encode(a->address, sizeof a->address, hex);
    vt_evm_fail(job, VT_RPC_PARAMS,
                "cannot override 0x%s: %s; simulate on a fork, as `anvil "
                "--fork-url` makes one",
                hex, reason);
}

static void apply(struct vt_evm_job *job, struct vt_exec *x,
                  const struct account *a, const struct vt_evm_overrides *all)
{
    const struct slot *slots = (const void *)all->slots.data;
    const struct vt_address storage = vt_evm_storage_of(x, a->address);
    struct vt_evm_place place;

    vt_evm_find(x, a->address, &place);
    const bool is_token = place.entry.role == VT_EVM_ROLE_TOKEN;

    if ((a->has_code || a->has_state || a->slot_count > 0) &&
        (vt_evm_is_reserved(x->rules, &place) ||
         !vt_address_eq(&place.owner, &place.alias))) {
        refuse(job, a, "its code and storage are the chain's own");
        return;
    }
    if (is_token && (a->has_code || a->has_state)) {
        refuse(job, a, "it is the ERC-20 contract of an asset of the bank");
        return;
    }
    for (size_t i = a->first_slot; i < a->first_slot + a->slot_count; i++) {
        if (is_token && vt_evm_token_maps(slots[i].key.b)) {
            refuse(job, a, "the slot shows the bank's data");
            return;
        }
        vt_evm_slot_save(x->store, &storage, &slots[i].key, &slots[i].value);
    }
    if (a->has_balance && set_balance(x, &place, a->balance) != VT_TX_DONE) {
        refuse(job, a, "the bank cannot set its balance");
    }
    if (a->has_nonce) {
        vt_exec_set_nonce(x, &place.owner, a->nonce);
    }
    if (a->has_code) {
        set_code(x, &place, a, &all->code);
    }
    vt_evm_keep(x, &place);
}

int vt_evm_apply_overrides(struct vt_evm_job *job, struct vt_exec *x,
                           const struct vt_evm_overrides *overrides)
{
    const struct account *accounts = (const void *)overrides->accounts.data;

    vt_evm_hide_storage(x, vt_buf_view(&overrides->hidden));
    for (size_t i = 0; i < overrides->accounts.len / sizeof *accounts; i++) {
        apply(job, x, &accounts[i], overrides);
    }
    return !vt_evm_fail_on(job, x->store->failed);
}
