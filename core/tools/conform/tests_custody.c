/* SPDX-License-Identifier: Apache-2.0
 *
 * tests_custody.c - the tests of an adapter's custody functions that need no
 * outside ledger. The validating host checks limits and events in all of them.
 */
#include "conform/custodian.h"

#include "base/bytes.h"
#include "base/status.h"
#include "conform/hooks.h"

#include <inttypes.h>
#include <string.h>

#define ROUNDS 200u

/* ---- keys ---------------------------------------------------------------- */

/* Any request fails the test while the node is forbidden. */
static void opens_without_the_outside_node(struct vt_trial *t)
{
    vt_custodian_end(vt_custodian_begin(t));
}

static struct vt_view key_of_a_new_instance(struct vt_custodian *c)
{
    const struct vt_custody_result *r;

    VT_EXPECT(c->t, vt_custodian_open(c, 0) == VT_OK, "open: %s", c->err.text);
    r = vt_custodian_must(c, 0, VT_CALL_PUBLIC_KEY);
    return vt_view_of(r->bytes, (size_t)r->len);
}

static void expect_the_same_key(struct vt_trial *t, void *ctx)
{
    struct vt_custodian *c = ctx;

    VT_EXPECT(t, vt_view_eq(key_of_a_new_instance(c), c->key_views[0][0]),
              "the same secret gives another key in a new instance");
}

static void derives_its_key_from_the_secret(struct vt_trial *t)
{
    struct vt_custodian *c = vt_custodian_begin(t);

    expect_the_same_key(t, c);
    vt_trial_apart(t, expect_the_same_key, c);
    for (size_t i = 0; i < sizeof c->secrets[0]; i++) {
        c->secrets[0][i] ^= 0x10;
        VT_EXPECT(t, !vt_view_eq(key_of_a_new_instance(c), c->key_views[0][0]),
                  "secrets that differ in byte %zu give the same key", i);
        c->secrets[0][i] ^= 0x10;
    }
    vt_custodian_end(c);
}

/* ---- a node that is of no use -------------------------------------------- */

/* Only the outside ledger knows the answer to these. */
static int needs_the_ledger(enum vt_custody_call call)
{
    return call == VT_CALL_TIP || call == VT_CALL_SCAN ||
           call == VT_CALL_AUDIT || call == VT_CALL_UNSPENT ||
           call == VT_CALL_SEND || call == VT_CALL_DEPLOY;
}

static void call_in_vain(struct vt_custodian *c, enum vt_custody_call call)
{
    const char *name = vt_custody_call_name(call);
    const vt_status status = vt_custodian_call(c, 0, call);

    VT_EXPECT(c->t, c->result.event_count == 0,
              "%s reports an event that no ledger has", name);
    VT_EXPECT(c->t, status != VT_OK || !needs_the_ledger(call),
              "%s succeeds, although no ledger has answered", name);
    VT_EXPECT(c->t,
              status == VT_OK || status == VT_E_IO || status == VT_E_DENIED ||
                  status == VT_E_INVALID || status == VT_E_STATE ||
                  status == VT_E_NOMEM,
              "%s returns %s, which vt/adapter.h does not list", name,
              vt_status_name(status));
    VT_EXPECT(c->t, status == VT_OK || c->err.text[0] != '\0',
              "%s fails with %s, but does not say why", name,
              vt_status_name(status));
}

/* With real signatures, if it can make them, `send` gets as far as the node. */
static void sign_if_possible(struct vt_custodian *c)
{
    static struct vt_custody_result kept[VT_CUSTODIAN_OPERATORS];

    for (uint32_t i = 0; i < VT_CUSTODIAN_OPERATORS; i++) {
        if (vt_custodian_call(c, i, VT_CALL_SIGN) == VT_OK) {
            kept[i] = c->result;
            c->signatures[i] = vt_view_of(kept[i].bytes, (size_t)kept[i].len);
        }
    }
}

static void call_all_in_vain(struct vt_trial *t, enum vt_node_mode node,
                             uint32_t rounds)
{
    struct vt_custodian *c;

    vt_hooks_install(t);
    c = vt_custodian_begin(t);
    c->node = node;
    sign_if_possible(c);
    for (uint32_t i = 0; i < rounds; i++) {
        /* Odd rounds claim to know the last block, even ones do not. */
        c->scan.block[0] = (uint8_t)(i % 2);
        for (enum vt_custody_call call = VT_CALL_TIP; call <= VT_CALL_DEPLOY;
             call++) {
            call_in_vain(c, call);
        }
    }
    vt_custodian_end(c);
    VT_EXPECT(t, vt_hooks_blocks() < rounds,
              "R29: keeps %" PRId64 " blocks of memory after close",
              vt_hooks_blocks());
}

static void fails_while_the_node_is_away(struct vt_trial *t)
{
    call_all_in_vain(t, VT_NODE_AWAY, ROUNDS / 10);
}

static void believes_no_garbage_from_the_node(struct vt_trial *t)
{
    call_all_in_vain(t, VT_NODE_GARBAGE, ROUNDS * vt_trial_rounds(t));
}

/* ---- arguments ----------------------------------------------------------- */

static void expect_no_address(struct vt_custodian *c,
                              const struct vt_ad_vault *vault, const char *what)
{
    c->vault = vault;
    VT_EXPECT(c->t, vt_custodian_call(c, 0, VT_CALL_ADDRESS) != VT_OK,
              "address accepts a vault with %s", what);
}

static void refuses_impossible_vaults(struct vt_trial *t)
{
    struct vt_custodian *c = vt_custodian_begin(t);
    struct vt_ad_vault vault = c->vaults[0];

    c->node = VT_NODE_AWAY;
    vault.threshold = 0;
    expect_no_address(c, &vault, "a threshold of 0");
    vault.threshold = VT_CUSTODIAN_OPERATORS + 1;
    expect_no_address(c, &vault, "a threshold above the number of its keys");
    vault.threshold = VT_CUSTODIAN_THRESHOLD;
    c->key_views[0][1].len = 1;
    expect_no_address(c, &vault, "a key of one byte");
    vt_custodian_end(c);
}

/* Room for the largest arguments that the chain admits. */
struct noise {
    uint8_t keys[VT_AD_KEYS_MAX][VT_AD_KEY_MAX];
    uint8_t signatures[VT_AD_KEYS_MAX][VT_AD_SIGNATURE_MAX];
    char text[VT_AD_TEXT_SIZE];
    struct vt_ad_output outputs[VT_AD_OUTPUTS_MAX];
};

/* From 1 to max, and often max. */
static uint32_t some_size(struct vt_rng *rng, uint32_t max)
{
    return vt_rng_chance(rng, 1, 3) ? max
                                    : 1 + (uint32_t)vt_rng_below(rng, max);
}

static struct vt_view some_bytes(struct vt_rng *rng, uint8_t *room,
                                 uint32_t max)
{
    vt_rng_fill(rng, room, max);
    return vt_view_of(room, some_size(rng, max));
}

static const char *some_text(struct vt_rng *rng, char text[VT_AD_TEXT_SIZE])
{
    const uint32_t len = some_size(rng, VT_AD_TEXT_SIZE - 1);

    for (uint32_t i = 0; i < len; i++) {
        text[i] = (char)(' ' + vt_rng_below(rng, '~' - ' ' + 1));
    }
    text[len] = '\0';
    return text;
}

static void spoil_keys(struct vt_custodian *c, struct noise *noise)
{
    const uint32_t count = some_size(&c->rng, VT_AD_KEYS_MAX);
    const int has_real_keys = vt_rng_chance(&c->rng, 1, 2);

    for (uint32_t i = 0; i < count; i++) {
        c->key_views[0][i] =
            has_real_keys ? c->key_views[1][i % VT_CUSTODIAN_OPERATORS]
                          : some_bytes(&c->rng, noise->keys[i], VT_AD_KEY_MAX);
    }
    c->vaults[0].keys.count = count;
    c->vaults[0].threshold = some_size(&c->rng, count);
}

static void spoil_outputs(struct vt_custodian *c, struct noise *noise)
{
    const uint32_t count = some_size(&c->rng, VT_AD_OUTPUTS_MAX);

    for (uint32_t i = 0; i < count; i++) {
        noise->outputs[i].size = VT_UPTO(struct vt_ad_output, address);
        noise->outputs[i].address = some_text(&c->rng, noise->text);
        vt_custodian_put_amount(noise->outputs[i].amount_be,
                                vt_rng_u64(&c->rng));
    }
    c->payout.size = VT_UPTO(struct vt_ad_payout, change_count);
    c->payout.to_vault = NULL;
    c->payout.outputs =
        (struct vt_tab){noise->outputs, count, sizeof *noise->outputs};
    c->payout.change_count = some_size(&c->rng, VT_AD_CHANGE_MAX);
}

/* Changes one argument, so that the others get the call past its checks. */
static void spoil_one(struct vt_custodian *c, struct noise *noise)
{
    struct vt_rng *rng = &c->rng;
    const int has_batches = (c->t->module->adapter->flags & VT_ADF_BATCH) != 0;
    uint8_t id[VT_AD_ID_MAX];

    switch (vt_rng_below(rng, has_batches ? 9 : 8)) {
    case 0:
        spoil_keys(c, noise);
        break;
    case 1:
        c->vaults[0].locator = some_bytes(rng, noise->keys[0], VT_AD_ID_MAX);
        break;
    case 2:
        c->payout.to_vault = NULL;
        c->payout.address = some_text(rng, noise->text);
        break;
    case 3:
        c->payout.token = some_text(rng, noise->text);
        break;
    case 4:
        vt_rng_fill(rng, c->payout.amount_be + 16, 16);
        break;
    case 5:
        c->payout.number = c->payout.rate = UINT64_MAX;
        memset(c->payout.fee_max_be + 16, 0xff, 16);
        break;
    case 6:
        for (uint32_t i = some_size(rng, VT_AD_COINS_MAX - 1); i > 0; i--) {
            vt_custodian_add_coin(c, 1, vt_rng_u64(rng),
                                  some_bytes(rng, id, sizeof id));
        }
        break;
    case 8:
        spoil_outputs(c, noise);
        break;
    default:
        for (uint32_t i = 0; i < VT_CUSTODIAN_OPERATORS; i++) {
            c->signatures[i] =
                some_bytes(rng, noise->signatures[i], VT_AD_SIGNATURE_MAX);
        }
    }
}

/* Users, governors and other operators choose what the chain passes in. */
static void survives_hostile_arguments(struct vt_trial *t)
{
    static struct noise noise;
    static struct vt_custodian sound;
    struct vt_custodian *c = vt_custodian_begin(t);

    c->node = VT_NODE_AWAY;
    sign_if_possible(c);
    sound = *c;
    for (uint32_t i = 0; i < ROUNDS * vt_trial_rounds(t); i++) {
        spoil_one(c, &noise);
        for (enum vt_custody_call call = VT_CALL_TIP; call <= VT_CALL_DEPLOY;
             call++) {
            call_in_vain(c, call);
        }
        sound.rng = c->rng;
        *c = sound;
    }
    vt_custodian_end(c);
}

#define ADAPTER VT_FOR(VT_KIND_SETTLEMENT), 0, 0
const struct vt_conform_test vt_tests_custody[] = {
    VT_TEST(opens_without_the_outside_node, "R45", 5, ADAPTER),
    VT_TEST(derives_its_key_from_the_secret, "R45", 5, ADAPTER),
    VT_TEST(fails_while_the_node_is_away, "R45", 5, ADAPTER),
    VT_TEST(believes_no_garbage_from_the_node, "R45", 5, ADAPTER),
    VT_TEST(refuses_impossible_vaults, "R45", 5, ADAPTER),
    VT_TEST(survives_hostile_arguments, "R26", 5, ADAPTER),
    {0}};
