/* SPDX-License-Identifier: Apache-2.0
 *
 * amendment.c - the text of an amendment, and whether it strands the chain.
 */
#include "modules/governance/amendment.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"
#include "base/utf8.h"
#include "ledger/rules.h"
#include "modules/bank/bank.h"
#include "modules/governance/internal.h"

#include <string.h>
#include <strings.h>

/* For a switch's other fields, one more validator, or a short amendment. */
#define SWITCH_ROOM 256u

/* No consensus plugin can take these options, because they open a section. */
static const char opening[] = "[chain]\nrules = ";
/* A comment, so that governors can pin a chain whose nodes still run 0.3.0. */
static const char pin[] = "; pinned\n";

uint32_t vt_amendment_version(const struct vt_tx_switch *p)
{
    const struct vt_view text = p->options;
    size_t i = sizeof opening - 1;
    uint32_t version = 0;

    if (!vt_view_eq(p->engine, vt_view_str(VT_AMENDMENT_NAME)) ||
        text.len <= i || memcmp(text.ptr, opening, i) != 0) {
        return 0;
    }
    for (; i < text.len && text.ptr[i] >= '0' && text.ptr[i] <= '9' &&
           version < UINT32_MAX / 10;
         i++) {
        version = version * 10 + (uint32_t)(text.ptr[i] - '0');
    }
    return i < text.len && text.ptr[i] == '\n' ? version : 0;
}

struct vt_amendment_reader vt_amendment_read(const struct vt_tx_switch *p)
{
    return (struct vt_amendment_reader){.rest = vt_amendment_version(p) == 0
                                                    ? vt_view_of(NULL, 0)
                                                    : p->options};
}

int vt_amendment_next_address(struct vt_amendment_reader *r,
                              struct vt_address *out)
{
    while (r->rest.len > 0) {
        char word[91];
        size_t len = 0;

        while (r->rest.len > 0) {
            const char c = (char)*r->rest.ptr++;

            r->rest.len--;
            if (strchr("\n\t =,\"", c) != NULL) {
                break;
            }
            word[len] = c;
            len += len + 1 < sizeof word;
        }
        word[len] = '\0';
        if (word[0] == '[') {
            r->is_governor = strcasecmp(word, "[governors]") == 0;
        } else if (vt_address_parse(word, out, NULL) == VT_OK) {
            return 1;
        }
    }
    return 0;
}

void vt_amendment_begin(uint32_t version, struct vt_buf *out)
{
    (void)vt_buf_printf(out, "%s%u\n", opening, version);
}

void vt_amendment_pin(struct vt_buf *out)
{
    (void)vt_buf_printf(out, "%s", pin);
}

int vt_amendment_pins(const struct vt_tx_switch *p, int was_pinned)
{
    struct vt_view rest = p->options;
    struct vt_view line;

    (void)vt_text_next_line(&rest, &line);
    (void)vt_text_next_line(&rest, &line);
    return rest.len > 0 && (was_pinned || vt_view_eq(rest, vt_view_str(pin)));
}

/* The dot between section and key, or NULL. A plugin's section has a dot in its
 * name, and [publishers] has dots in its keys. */
static const char *find_separator(const char *name, size_t len)
{
    static const char pins[] = "publishers.";

    return len >= strlen(pins) && memcmp(name, pins, strlen(pins)) == 0
               ? memchr(name, '.', len)
               : memrchr(name, '.', len);
}

vt_status vt_amendment_add(struct vt_view assignment, struct vt_buf *out,
                           struct vt_err *err)
{
    const char *text = (const char *)assignment.ptr;
    const char *end = text + assignment.len;
    const char *equals = memchr(text, '=', assignment.len);
    const char *dot =
        equals == NULL ? NULL : find_separator(text, (size_t)(equals - text));

    /* The INI reader would drop what follows a semicolon. */
    if (dot == NULL || dot == text || dot + 1 == equals ||
        !vt_utf8_is_plain(assignment) ||
        memchr(text, ';', assignment.len) != NULL) {
        return vt_err_set(err, VT_E_INVALID,
                          "'%.*s' is not one SECTION.KEY=VALUE, such as "
                          "chain.fee_min=5",
                          (int)(assignment.len < 80 ? assignment.len : 80),
                          text);
    }
    return vt_buf_printf(out, "[%.*s]\n%.*s\n", (int)(dot - text), text,
                         (int)(end - dot - 1), dot + 1) == VT_OK
               ? VT_OK
               : vt_err_set(err, out->failed,
                            "a change has at most %zu bytes; split it",
                            out->max);
}

struct office {
    const struct vt_address *holders;
    uint32_t count;
};

static bool is_same_office(struct office a, struct office b)
{
    return vt_view_eq(vt_view_of(a.holders, a.count * sizeof *a.holders),
                      vt_view_of(b.holders, b.count * sizeof *b.holders));
}

static struct office governors_of(const struct vt_rules *rules)
{
    return (struct office){rules->governors, rules->governor_count};
}

/* Those who hold the office already are not tested, so that they can be
 * replaced one at a time. An account that has signed must be named by its own
 * address, under which its key is tested. */
static vt_status check_signers(const struct vt_rules *after,
                               const struct vt_state *state, const char *office,
                               struct office held, struct office named,
                               struct vt_err *err)
{
    const struct vt_address *list = named.holders;

    for (uint32_t i = 0; i < named.count; i++) {
        const struct vt_identity is = vt_identity_get(after, state, &list[i]);

        if ((is.kind != VT_ADDRESS_KEY ||
             !vt_address_eq(&is.account, &list[i])) &&
            vt_address_find(held.holders, held.count, &list[i]) == UINT32_MAX) {
            return vt_err_set(
                err, VT_E_INVALID,
                "%s %u cannot sign on this chain; name the own "
                "address of a key of a scheme in chain.signatures",
                office, i + 1);
        }
        if (after->version >= VT_RULES_ADDRESSES &&
            vt_address_repeats(list, i) && !is_same_office(held, named)) {
            return vt_err_set(err, VT_E_INVALID,
                              "%s %u is another form of an earlier one; name "
                              "each account once",
                              office, i + 1);
        }
    }
    return VT_OK;
}

static bool governs_now(const struct vt_rules_change *change,
                        const struct vt_address *address)
{
    return vt_governor_exact_index(change->before, change->now, address) !=
           UINT32_MAX;
}

/* A new governor has shown that it holds its key once it has used it. The
 * Ethereum form of a native account could not approve a recovery. */
static bool is_proven(const struct vt_rules_change *change,
                      const struct vt_state *state,
                      const struct vt_address *address)
{
    struct vt_ledger_store store;
    struct vt_address owner;
    bool has_signed;

    vt_store_init(&store, state, address->b);
    owner = vt_address_signer(change->after, &store, address);
    has_signed = vt_address_has_signed(&store, address);
    vt_store_fini(&store);
    return vt_address_eq(&owner, address) &&
           (has_signed || governs_now(change, address));
}

/* Two spellings or forms of one address are one governor. */
static uint32_t count_proven(const struct vt_rules_change *change,
                             const struct vt_state *state)
{
    const struct vt_address *list = change->after->governors;
    uint32_t count = 0;

    for (uint32_t i = 0; i < change->after->governor_count; i++) {
        bool counts = is_proven(change, state, &list[i]);

        for (uint32_t k = 0; counts && k < i; k++) {
            counts = !vt_address_may_be_same(&list[k], &list[i]) ||
                     !is_proven(change, state, &list[k]);
        }
        count += counts;
    }
    return count;
}

static vt_status check_governors(const struct vt_rules_change *change,
                                 const struct vt_state *state,
                                 struct vt_err *err)
{
    const struct vt_rules *before = change->before;
    const struct vt_rules *after = change->after;
    const uint32_t needed = vt_approvals_needed(after, change->now);
    uint32_t proven;

    /* An upgrade must pass even if too few are left to mend the list. */
    if (after->governor_count == 0 ||
        (is_same_office(governors_of(before), governors_of(after)) &&
         needed <= vt_approvals_needed(before, change->now))) {
        return VT_OK;
    }
    for (uint32_t i = 0; i < after->governor_count; i++) {
        struct vt_account account;

        (void)vt_account_get(state, &after->governors[i], &account);
        if (account.is_rotated && !governs_now(change, &after->governors[i])) {
            return vt_err_set(
                err, VT_E_INVALID,
                "governor %u has replaced its key, which could still approve a "
                "recovery of the chain; name the address of a current key",
                i + 1);
        }
    }
    proven = count_proven(change, state);
    return proven >= needed
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "later changes would need %u governors, but only "
                            "%u are known to hold their keys; name each by its "
                            "own address, and send any transaction%s from each "
                            "new governor first",
                            needed, proven,
                            before->version < VT_RULES_ADDRESSES
                                ? " with --nonce next"
                                : "");
}

static vt_status check_fee(const struct vt_rules *after, int64_t time_ms,
                           struct vt_err *err)
{
    const struct vt_amount existing = vt_economy_gas_supply(after, time_ms);
    char text[64];

    vt_amount_format(existing, after->gas_decimals, text);
    return vt_amount_cmp(after->fee_min, existing) <= 0
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "nobody could pay chain.fee_min: only %s %s exist",
                            text, after->gas_name);
}

vt_status vt_amendment_check(struct vt_rules_change *change,
                             const struct vt_state *state, struct vt_err *err)
{
    const struct vt_rules *before = change->before;
    const struct vt_rules *after = change->after;
    vt_status status =
        check_signers(after, state, "governor", governors_of(before),
                      governors_of(after), err);

    if (status == VT_OK) {
        status = check_signers(
            after, state, "registrar",
            (struct office){before->registrars, before->registrar_count},
            (struct office){after->registrars, after->registrar_count}, err);
    }
    if (status == VT_OK) {
        status = check_governors(change, state, err);
    }
    if (status == VT_OK && vt_amount_cmp(after->fee_min, before->fee_min) > 0) {
        status = check_fee(after, change->time_ms, err);
    }
    return status == VT_OK && after->version >= VT_RULES_PROPOSALS
               ? vt_rules_change_check(change, state, err)
               : status;
}

void vt_governance_check_rules(struct vt_rules_change *change)
{
    /* A member is a name and a key with their lengths, and a weight. */
    const uint64_t member_fields = 16;
    const struct vt_electorate *now = change->now;
    uint64_t size = SWITCH_ROOM;

    for (uint32_t i = 0; i < now->count; i++) {
        size += member_fields + strlen(now->names[i]) + now->keys[i].len;
    }
    vt_change_needs_payload(change, size,
                            "the governors' changes of validators");
}
