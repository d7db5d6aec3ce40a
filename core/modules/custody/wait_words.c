/* SPDX-License-Identifier: Apache-2.0
 *
 * wait_words.c - the reasons to wait: their names, their sentences, their time
 * and the commands that end them.
 */
#include "modules/custody/waits.h"

#include <stdio.h>

#define STEP VT_STEP_LATE_MS
#define BLOCKS VT_BLOCKS_LATE_MS

const char *const vt_wait_kind_names[VT_WAIT_KINDS] = {
    "address", "deposit", "stray", "withdrawal", "merge", "sweep"};

/* Templates, in which a word in braces stands for a value of the wait. */
#define COLLECT "settlement collect {network} --slot {slot} --ini FILE"
#define ONCE_COLLECTED                                                         \
    "Once an operator or its owner has collected it, it can be returned."
#define NETWORKS "settlement networks"
#define RAISE "settlement raise {number} {wanted} --owner {account}"
#define CLAIM "settlement claim {network} {number}"

static const struct {
    const char *name;
    uint64_t patience_ms;
    const char *forward, *text;
} reasons[VT_WAIT_REASONS] = {
    [VT_WHY_NO_ADDRESS] = {"no_address", STEP, "",
                           "The operators have not named the address yet."},
    [VT_WHY_VAULT_UNPROVEN] =
        {"vault_unproven", STEP, NETWORKS,
         "The vault's operators have not all proven their keys."},
    [VT_WHY_ASSET_UNCHECKED] =
        {"asset_unchecked", STEP, "settlement reserves",
         "The operators have not confirmed the terms of {symbol} yet."},
    [VT_WHY_TOO_FEW_OPERATORS] =
        {"too_few_operators", STEP, NETWORKS,
         "It takes {need} operators, but the number at work is {have}."},
    [VT_WHY_PAUSED] = {"paused", BLOCKS, "settlement resume {symbol}",
                       "{symbol} is paused until the governors resume it."},
    [VT_WHY_IN_MEMPOOL] = {"in_mempool", BLOCKS, "",
                           "It has been sent, but is in no block yet."},
    [VT_WHY_UNCOLLECTED] =
        {"uncollected", STEP, "",
         "It has arrived, and the operators are moving it into the vault."},
    [VT_WHY_CONFIRMING] = {"confirming", BLOCKS, "",
                           "It has {confirmations} of {depth} confirmations."},
    [VT_WHY_FINALITY] = {"finality", BLOCKS, "",
                         "It has {confirmations} confirmations, and waits for "
                         "finality and the operators' reports."},
    [VT_WHY_REPORTING] = {"reporting", BLOCKS, "",
                          "It has {confirmations} confirmations, and waits for "
                          "the operators' reports."},
    [VT_WHY_DAILY_LIMIT] =
        {"daily_limit", VT_CUSTODY_DAY_MS + STEP,
         "settlement release {account} {number}",
         "It exceeds what the daily limit of {daily} {symbol} leaves. A new "
         "day begins at 00:00 UTC, and the governors can raise the limit."},
    [VT_WHY_RELEASING] = {"releasing", VT_CUSTODY_DAY_MS + STEP,
                          "settlement release {account} {number}",
                          "It was delayed, and can be released now."},
    [VT_WHY_BELOW_MINIMUM] = {"below_minimum", 0, CLAIM,
                              "It is below the minimum of {minimum} {symbol}, "
                              "so its owner must claim it."},
    [VT_WHY_UNLISTED_TOKEN] =
        {"unlisted_token", 0, "",
         "Its token is not an asset of this chain, so it stays outside."},
    [VT_WHY_NO_ACCOUNT] =
        {"no_account", 0, "settlement assign {network} {number} ACCOUNT",
         "It was paid to no account. The governors can give it to one."},
    [VT_WHY_UNCLAIMED] = {"unclaimed", 0, CLAIM " --owner {account}",
                          "Anybody can claim it for its owner now."},
    [VT_WHY_APPROVING] = {"approving", STEP, "",
                          "The operators have not started it yet."},
    [VT_WHY_FEE_BELOW_QUOTE] =
        {"fee_below_quote", BLOCKS, RAISE,
         "Its fee limit of {limit} {symbol} does not pay the present fee."},
    [VT_WHY_AWAITING_CHANGE] =
        {"awaiting_change", BLOCKS, "",
         "It needs funds that earlier payouts hold until they are final."},
    [VT_WHY_MERGING] = {"merging", BLOCKS, "",
                        "It needs many small coins, which are being merged."},
    [VT_WHY_TOO_MANY_COINS] = {"too_many_coins", STEP,
                               "settlement sweep {symbol} {vault}",
                               "It needs more than 16 coins, so a governor "
                               "must merge some, and pays the fee for that."},
    [VT_WHY_RETIRED_VAULT] =
        {"retired_vault", BLOCKS, "settlement sweep {symbol} {vault}",
         "It needs funds of the retired vault {vault}, which must be swept "
         "first. The sender of the sweep pays its fee."},
    [VT_WHY_VAULT_SHORT] = {"vault_short", STEP, "settlement reserves",
                            "The vault's free funds do not cover it."},
    [VT_WHY_SIGNING] = {"signing", STEP, "",
                        "It has {have} of {need} signatures."},
    [VT_WHY_SENDING] = {"sending", BLOCKS, "",
                        "It is signed, and the operators send it."},
    [VT_WHY_FEE_TOO_LOW] =
        {"fee_too_low", STEP, RAISE,
         "Miners pass it over at its fee limit of {limit} {symbol}."},
    [VT_WHY_NO_GAS] = {"no_gas", STEP, NETWORKS,
                       "An operator cannot pay the gas for it."},
    [VT_WHY_UNPAYABLE] = {"unpayable", STEP, "",
                          "An operator says that it can never be paid."},
    [VT_WHY_HELD] = {"held", STEP, NETWORKS,
                     "An operator cannot prove its outcome yet."},
    [VT_WHY_UNDONE] = {
        "undone", STEP, "",
        "A reorganisation has removed it from the outside "
        "ledger. The operators send it again, and it waits for a block."}};

const char *vt_wait_reason_name(enum vt_wait_reason reason)
{
    return reasons[reason].name;
}

uint64_t vt_wait_patience_ms(enum vt_wait_reason reason)
{
    return reasons[reason].patience_ms;
}

/* Returns the value of the word that `at` begins with, perhaps in `out`. */
static const char *value_of(const struct vt_wait *w, const char *account,
                            const char *at, char out[64])
{
    static const struct vt_tx_custody_asset unlisted = {
        .symbol = {(const uint8_t *)"", 0}};
    const struct vt_tx_custody_asset *terms =
        w->asset != NULL ? &w->asset->terms : &unlisted;
    const struct {
        const char *word;
        struct vt_amount value;
        uint32_t decimals;
    } numbers[] = {{"{number}", vt_amount_u64(w->number), 0},
                   {"{slot}", vt_amount_u64(w->slot), 0},
                   {"{vault}", vt_amount_u64(w->vault), 0},
                   {"{have}", vt_amount_u64(w->have), 0},
                   {"{need}", vt_amount_u64(w->need), 0},
                   {"{confirmations}", vt_amount_u64(w->confirmations), 0},
                   {"{depth}", vt_amount_u64(w->network->ledger.depth), 0},
                   {"{limit}", w->fee_max, terms->decimals},
                   {"{wanted}", w->fee_wanted, terms->decimals},
                   {"{minimum}", terms->amount_min, terms->decimals},
                   {"{daily}", terms->daily_max, terms->decimals}};

    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
        if (strstr(at, numbers[i].word) == at) {
            vt_amount_format(numbers[i].value, numbers[i].decimals, out);
            return out;
        }
    }
    (void)snprintf(out, 64, "%.*s", (int)terms->symbol.len,
                   (const char *)terms->symbol.ptr);
    return strstr(at, "{account}") == at   ? account
           : strstr(at, "{token}") == at   ? w->token
           : strstr(at, "{network}") == at ? w->network->ledger.name
                                           : out;
}

static void expand(const struct vt_wait *w, const char *account, const char *at,
                   char out[VT_WAIT_TEXT_SIZE])
{
    size_t len = 0;

    out[0] = '\0';
    while (*at != '\0' && len < VT_WAIT_TEXT_SIZE) {
        const size_t plain = strcspn(at, "{");
        const int has_word = at[plain] != '\0';
        char value[64];

        len += (size_t)snprintf(
            out + len, VT_WAIT_TEXT_SIZE - len, "%.*s%s", (int)plain, at,
            has_word ? value_of(w, account, at + plain, value) : "");
        at += has_word ? strcspn(at, "}") + 1 : plain;
    }
}

static int waits_for_gas(const struct vt_wait *w)
{
    return w->reason == VT_WHY_FEE_TOO_LOW &&
           w->network->ledger.model == VT_MODEL_ACCOUNTS;
}

/* The operator names no limit if none would help. */
static const char *gas_text(const struct vt_wait *w)
{
    return vt_amount_is_zero(w->fee_wanted)
               ? "Gas costs more than the operators pay, and no raise helps. "
                 "It "
                 "goes on when gas is cheaper, or when an operator lifts its "
                 "`gas_price_max`."
               : "Gas costs more than the operators pay. It goes on when gas "
                 "is "
                 "cheaper, or with a fee of {wanted} {symbol}. The whole raise "
                 "is charged.";
}

void vt_wait_text(const struct vt_wait *wait, char out[VT_WAIT_TEXT_SIZE])
{
    expand(wait, "",
           waits_for_gas(wait) ? gas_text(wait)
           : !wait->is_left    ? reasons[wait->reason].text
           : wait->asset == NULL
               ? "Its token is not an asset of this chain. " ONCE_COLLECTED
               : "It stays at its address until that has {minimum} "
                 "{symbol}. " ONCE_COLLECTED,
           out);
}

void vt_wait_forward(const struct vt_wait *wait, const char *account,
                     char out[VT_WAIT_TEXT_SIZE])
{
    const char *template = reasons[wait->reason].forward;

    /* A small deposit has no number until it is final. */
    if ((wait->reason == VT_WHY_BELOW_MINIMUM && wait->kind != VT_WAIT_STRAY) ||
        (waits_for_gas(wait) &&
         vt_amount_cmp(wait->fee_wanted, wait->fee_max) <= 0)) {
        template = "";
    } else if (template[0] == '\0' && wait->is_late && !wait->can_cancel) {
        template = NETWORKS;
    }
    expand(wait, account, template, out);
}

void vt_wait_back(const struct vt_wait *wait, const char *account,
                  char out[VT_WAIT_TEXT_SIZE])
{
    expand(wait, account,
           wait->can_cancel ? "settlement cancel {number} --owner {account}"
           : wait->is_left && wait->token[0] != '\0' ? COLLECT
               " --token {token}"
           : wait->is_left ? COLLECT
           : wait->kind == VT_WAIT_STRAY && wait->reason != VT_WHY_NO_ACCOUNT
               ? "settlement return {network} {number} ADDRESS"
               : "",
           out);
}
