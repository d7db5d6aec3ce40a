/* SPDX-License-Identifier: Apache-2.0
 *
 * vaults.c - a network's next vault. From rule version 3 it takes over only
 * once each of its operators has proven its key, because one false key would
 * silently use up a spare one. A first vault is installed at once, so that its
 * set-up can go on, but it gets no address until then.
 */
#include "base/bytes.h"
#include "modules/custody/private.h"

#include <stdio.h>

int vt_network_is_unproven(struct vt_exec *x, const struct vt_network *network)
{
    struct vt_vault_proposal proposal;

    return network->vault == 0 ||
           (vt_custody_has_checks(x) &&
            vt_vault_proposal_load(x->store, network->number, &proposal) &&
            proposal.number == network->vault);
}

static int has_duplicates(const struct vt_rules *rules,
                          const struct vt_tx_custody_vault *p)
{
    for (uint32_t i = 0; i < p->operator_count; i++) {
        for (uint32_t k = 0; k < i; k++) {
            const struct vt_address *a = &p->operators[i].account;
            const struct vt_address *b = &p->operators[k].account;

            if (vt_address_names(rules, a, b) ||
                vt_address_names(rules, b, a) ||
                vt_view_eq(p->operators[i].key, p->operators[k].key)) {
                return 1;
            }
        }
    }
    return 0;
}

/* Two vaults in one contract would count each other's funds. */
static int is_locator_taken(struct vt_exec *x,
                            const struct vt_tx_custody_vault *p, uint32_t count)
{
    struct vt_vault other;

    for (uint32_t number = 1; p->locator.len > 0 && number <= count; number++) {
        vt_vault_load(x->store, p->network, number, &other);
        if (vt_view_eq(other.terms.locator, p->locator)) {
            return 1;
        }
    }
    return 0;
}

static uint32_t check_terms(struct vt_exec *x,
                            const struct vt_tx_custody_vault *p,
                            uint32_t number)
{
    if (has_duplicates(x->rules, p) || is_locator_taken(x, p, number - 1)) {
        return VT_TX_BAD_TERMS;
    }
    /* Each operator reports, and gets a share of the fees. */
    for (uint32_t i = 0; i < p->operator_count; i++) {
        const uint32_t code = vt_exec_check_signer(x, &p->operators[i].account);

        if (code != VT_TX_DONE) {
            return code;
        }
    }
    return number > VT_VAULTS_MAX ? VT_TX_CUSTODY_FULL : VT_TX_DONE;
}

/* A vault that takes the place of an unproven one keeps its slots. */
static void install(struct vt_exec *x, struct vt_custody *c, uint32_t number,
                    const struct vt_tx_custody_vault *p)
{
    vt_vault_load(x->store, p->network, c->network.vault, &c->vault);
    if (number != c->network.vault) {
        c->vault.first_slot += c->vault.slot_count;
        c->vault.slot_count = 1;
    }
    c->network.vault = number;
    c->vault.number = number;
    c->vault.terms = *p;
    vt_progress_reset(c);
    vt_vault_save(x->store, p->network, number, &c->vault);
    vt_network_save(x->store, p->network, &c->network);
}

static void propose(struct vt_exec *x, uint32_t number,
                    const struct vt_tx_custody_vault *p)
{
    struct vt_network_tally tally;

    vt_network_tally_load(x->store, p->network, &tally);
    tally.revisions++;
    vt_network_tally_save(x->store, p->network, &tally);
    vt_vault_proposal_save(
        x->store, p->network,
        &(struct vt_vault_proposal){.number = number,
                                    .revision = tally.revisions,
                                    .proposed_ms = (uint64_t)x->block.time_ms,
                                    .terms = *p});
}

void vt_vault_check_again(struct vt_exec *x, uint32_t network)
{
    struct vt_vault_proposal proposal;

    if (vt_vault_proposal_load(x->store, network, &proposal)) {
        propose(x, proposal.number, &proposal.terms);
    }
}

static uint32_t add_vault(struct vt_exec *x,
                          const struct vt_tx_custody_vault *p)
{
    struct vt_custody c;
    uint32_t number;
    uint32_t code;

    if (!vt_network_load(x->store, p->network, &c.network)) {
        return VT_TX_NO_NETWORK;
    }
    number = vt_network_is_unproven(x, &c.network) ? 1 : c.network.vault + 1;
    code = check_terms(x, p, number);
    if (code != VT_TX_DONE) {
        return code;
    }
    if (vt_custody_has_checks(x)) {
        propose(x, number, p);
    }
    if (!vt_custody_has_checks(x) || number == 1) {
        install(x, &c, number, p);
    }
    return VT_TX_DONE;
}

uint32_t vt_custody_vault_execute(struct vt_exec *x, const struct vt_tx *tx,
                                  const struct vt_tx_custody_vault *p)
{
    const size_t savepoint = vt_store_savepoint(x->store);
    uint8_t network[4];

    vt_put_u32(network, p->network);
    return vt_custody_approve(x, tx, vt_view_of(network, sizeof network),
                              savepoint, add_vault(x, p));
}

uint32_t vt_check_add(struct vt_operator_check *checks, uint32_t *count,
                      const struct vt_tx_custody_vault *terms,
                      const struct vt_address *sender, const char *problem,
                      uint32_t *good_count)
{
    struct vt_operator_check *mine;
    int is_repeated = 0;

    for (uint32_t i = 0; i < *count; i++) {
        is_repeated |= vt_address_eq(&checks[i].account, sender) &&
                       strcmp(checks[i].problem, problem) == 0;
    }
    *count =
        vt_reports_of_others(checks, *count, sizeof *checks, terms, sender);
    mine = &checks[(*count)++];
    mine->account = *sender;
    (void)snprintf(mine->problem, sizeof mine->problem, "%s", problem);
    *good_count = 0;
    for (uint32_t i = 0; i < *count; i++) {
        *good_count += checks[i].problem[0] == '\0';
    }
    return is_repeated ? VT_TX_REPORTED : VT_TX_DONE;
}

/* An operator that was named by its Ethereum form gets its own address, under
 * which all its reports are counted. No vault is used before each has come
 * here. The first vault is installed before that. */
static void name_operator(struct vt_exec *x, struct vt_custody *c,
                          struct vt_vault_proposal *proposal,
                          const struct vt_address *sender)
{
    for (uint32_t i = 0; i < proposal->terms.operator_count; i++) {
        struct vt_address *named = &proposal->terms.operators[i].account;

        if (!vt_address_eq(named, sender) &&
            vt_address_names(x->rules, named, sender)) {
            *named = *sender;
            if (proposal->number == c->network.vault) {
                install(x, c, proposal->number, &proposal->terms);
            }
        }
    }
}

uint32_t vt_report_vault_execute(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_report_vault *p)
{
    struct vt_vault_proposal proposal;
    struct vt_custody c;
    uint32_t good_count;
    uint32_t code;

    if (!vt_vault_proposal_load(x->store, p->network, &proposal) ||
        proposal.revision != p->revision ||
        (proposal.number > 1 &&
         (uint64_t)x->block.time_ms >=
             proposal.proposed_ms + VT_VAULT_PROPOSAL_MS)) {
        return VT_TX_REPORTED;
    }
    vt_network_load(x->store, p->network, &c.network);
    name_operator(x, &c, &proposal, &tx->sender);
    c.vault.terms = proposal.terms;
    code = vt_require_operator(VT_TX_DONE, &c, tx);
    if (code != VT_TX_DONE) {
        return code;
    }
    if (p->problem[0] == '\0' &&
        !vt_outside_address_is_good(&c.network.ledger, p->destination)) {
        return VT_TX_BAD_DESTINATION;
    }
    code = vt_check_add(proposal.checks, &proposal.check_count, &proposal.terms,
                        &tx->sender, p->problem, &good_count);
    if (good_count < proposal.terms.operator_count) {
        vt_vault_proposal_save(x->store, p->network, &proposal);
        return code;
    }
    if (proposal.number != c.network.vault) {
        install(x, &c, proposal.number, &proposal.terms);
    }
    vt_vault_proposal_delete(x->store, p->network);
    return VT_TX_DONE;
}
