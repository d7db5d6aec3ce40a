/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - files, rent and data nodes in the ledger simulation. Each user has
 * one file, of one piece.
 */
#include "modules/hosting/sim/part.h"

#include "modules/certificates/sim/part.h"
#include "modules/hosting/hosting.h"

/* These follow the [fees] at the end of this file. */
#define RENT_PER_SECOND 10u /* for each copy */
#define PERIOD_MS 5000u
#define COPIES_MAX 2u
#define DEPOSIT 2000000u

struct model {
    uint64_t charged_ms[VT_LSIM_USERS]; /* 0 before the first deposit */
    uint64_t period;
};

static const char content[] = "the only piece";

static struct vt_tx_file_store file_terms(void)
{
    struct vt_tx_file_store p = {.size = sizeof content - 1,
                                 .copies = 1,
                                 .deposit = vt_amount_u64(DEPOSIT)};

    vt_piece_leaf(vt_view_str(content), &p.root);
    return p;
}

static struct vt_hash file_of(const struct vt_lsim_chain *c, uint32_t owner)
{
    const struct vt_tx_file_store p = file_terms();

    return vt_file_id(&c->actors[owner], &p.root, p.size);
}

struct vt_hash vt_lsim_hosted_file(struct vt_lsim_chain *c,
                                   enum vt_lsim_actor owner)
{
    const struct vt_tx_file_store p = file_terms();
    const struct vt_hash id = file_of(c, owner);
    struct vt_hosted_file file;

    if (!vt_hosted_file_load(c->store, &id, &file) || file.copies == 0) {
        (void)vt_lsim_send(c, owner, VT_TX_FILE_STORE, &p);
    }
    return id;
}

/* ---- generators ---------------------------------------------------------- */

static void enrol(struct vt_lsim_chain *c)
{
    const struct vt_view url =
        vt_view_str(vt_lsim_is(c, "act", "join") ? "http://node.example" : "");

    vt_lsim_certify(c, vt_lsim_user(c, "node"));
    (void)vt_lsim_offer(c, vt_lsim_user(c, "node"), VT_TX_DATA_NODE, &url);
}

static void store(struct vt_lsim_chain *c)
{
    struct vt_tx_file_store p = file_terms();

    p.copies = (uint8_t)vt_lsim_number(c, "copies");
    p.deposit = vt_lsim_amount(c, "deposit");
    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_FILE_STORE, &p);
}

static void store_private(struct vt_lsim_chain *c)
{
    struct vt_tx_file_store p = file_terms();

    p.is_private = 1;
    p.subject = vt_lsim_address(c, "about");
    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_FILE_STORE, &p);
}

static void add_rent(struct vt_lsim_chain *c)
{
    const struct vt_tx_file_rent p = {file_of(c, vt_lsim_user(c, "of")),
                                      vt_lsim_amount(c, "amount")};

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_FILE_RENT, &p);
}

static void erase(struct vt_lsim_chain *c)
{
    const struct vt_hash id = file_of(c, vt_lsim_user(c, "by"));

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_FILE_ERASE, &id);
}

static void prove(struct vt_lsim_chain *c)
{
    const struct vt_view url = vt_view_str("http://node.example");
    const enum vt_lsim_actor node = vt_lsim_user(c, "node");
    const int is_true = vt_lsim_is(c, "piece", "true");
    const struct vt_tx_file_proof p = {
        .file = vt_lsim_hosted_file(c, vt_lsim_user(c, "of")),
        .piece = vt_view_str(is_true ? content : "one more piece")};
    struct vt_data_node entry;

    if (!vt_data_node_load(c->store, &c->actors[node], &entry)) {
        vt_lsim_certify(c, node);
        (void)vt_lsim_send(c, node, VT_TX_DATA_NODE, &url);
    }
    if (vt_lsim_offer(c, node, VT_TX_FILE_PROOF, &p) == VT_TX_DONE &&
        !is_true) {
        vt_lsim_violation(c, "false proof: %s accepted it", c->name);
    }
}

static void forge_period_end(struct vt_lsim_chain *c)
{
    const struct model *m = vt_lsim_data(c, &vt_hosting_sim);

    if (vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_PERIOD_END, &m->period) ==
        VT_TX_DONE) {
        vt_lsim_violation(c, "unauthorised: a user of %s ended a period",
                          c->name);
    }
}

static void publish_key(struct vt_lsim_chain *c)
{
    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_READER_KEY, &c->id);
}

static void grant(struct vt_lsim_chain *c)
{
    const struct vt_tx_read_grant p = {
        file_of(c, vt_lsim_user(c, "by")), vt_lsim_address(c, "to"),
        vt_view_str(vt_lsim_is(c, "act", "grant") ? "wrapped key" : "")};

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_READ_GRANT, &p);
}

const struct vt_lsim_generator vt_data_node_generators[] = {
    {"enrol-data-node", "node:erin|frank act:join|join|leave", .run = enrol,
     .rarity = 1},
    {0}};
const struct vt_lsim_generator vt_file_store_generators[] = {
    {"store-file", "by:user copies:1|2 deposit:2000000|2000000|5",
     .run = store},
    {"store-private-file", "by:carol|dave about:user", .run = store_private,
     .rarity = 1},
    {0}};
const struct vt_lsim_generator vt_file_rent_generators[] = {
    {"add-rent", "by:user of:user amount:amount", .run = add_rent}, {0}};
const struct vt_lsim_generator vt_file_erase_generators[] = {
    {"erase-file", "by:user", .run = erase, .rarity = 1}, {0}};
const struct vt_lsim_generator vt_file_proof_generators[] = {
    {"prove-file", "node:erin|frank of:alice|bob piece:true|true|true|false",
     .run = prove},
    {0}};
const struct vt_lsim_generator vt_period_end_generators[] = {
    {"forge-period-end", "by:user", .run = forge_period_end, .rarity = 5}, {0}};
const struct vt_lsim_generator vt_reader_key_generators[] = {
    {"publish-reader-key", "by:user", .run = publish_key, .rarity = 3}, {0}};
const struct vt_lsim_generator vt_read_grant_generators[] = {
    {"grant-reading", "by:user to:user act:grant|withdraw", .run = grant,
     .rarity = 1},
    {0}};

/* ---- the model ----------------------------------------------------------- */

/* Rent is taken when a transaction touches the file, and dropping a proven copy
 * costs one more period. Returns the owner. */
static const struct vt_address *charge(struct vt_lsim_chain *c,
                                       const struct vt_hash *id,
                                       uint64_t more_ms)
{
    struct model *m = vt_lsim_data(c, &vt_hosting_sim);

    for (uint32_t user = 0; user < VT_LSIM_USERS; user++) {
        const struct vt_hash own = file_of(c, user);
        const uint64_t ms =
            m->charged_ms[user] == 0 ? 0 : c->time_ms - m->charged_ms[user];

        if (vt_hash_eq(&own, id)) {
            vt_lsim_may_spend(
                c, &c->actors[user], &vt_asset_gas,
                (ms + more_ms) * RENT_PER_SECOND * COPIES_MAX / 1000 + 1);
            m->charged_ms[user] = c->time_ms;
            return &c->actors[user];
        }
    }
    return NULL;
}

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    if (o->kind == VT_TX_FILE_STORE) {
        const struct vt_tx_file_store *p = o->payload;
        const struct vt_hash id = vt_file_id(&o->tx->sender, &p->root, p->size);

        (void)charge(c, &id, PERIOD_MS);
    } else if (o->kind == VT_TX_FILE_RENT) {
        const struct vt_tx_file_rent *p = o->payload;

        vt_lsim_book(c, &o->tx->sender, charge(c, &p->file, 0), &vt_asset_gas,
                     p->amount.lo);
    } else if (o->kind == VT_TX_FILE_PROOF) {
        const struct vt_tx_file_proof *p = o->payload;

        (void)charge(c, &p->file, 0);
    } else if (o->kind == VT_TX_FILE_ERASE) {
        (void)charge(c, o->payload, PERIOD_MS);
    }
}

static void check_data_nodes(struct vt_lsim_chain *c)
{
    struct model *m = vt_lsim_data(c, &vt_hosting_sim);
    struct vt_hosting_period period;
    struct vt_data_node node;
    struct vt_scan scan;

    vt_hosting_period_load(c->store, &period);
    if (period.number > m->period) {
        vt_lsim_count_timers(c, VT_TX_PERIOD_END,
                             period.number - m->period - (m->period == 0));
        m->period = period.number;
    }
    vt_data_node_seek(&vt_address_black_hole, 0, &scan);
    while (vt_data_node_next(c->store, &scan, &node)) {
        period.node_count--;
        period.proven_bytes -= node.proven_bytes;
    }
    if (period.node_count != 0 || period.proven_bytes != 0) {
        vt_lsim_violation(c,
                          "wrong period: its sums on %s differ from the data "
                          "nodes",
                          c->name);
    }
}

static void check(struct vt_lsim_chain *c)
{
    for (uint32_t user = 0; user < VT_LSIM_USERS; user++) {
        const struct vt_hash id = file_of(c, user);
        struct vt_hosted_file file;

        vt_hosted_file_load(c->store, &id, &file);
        vt_lsim_hold(c, (struct vt_lsim_claim){c->actors[user], vt_asset_gas,
                                               file.deposit.lo,
                                               "a rent deposit", "the file"});
    }
    check_data_nodes(c);
}

static void drain(struct vt_lsim_chain *c)
{
    for (enum vt_lsim_actor user = 0; user < VT_LSIM_USERS; user++) {
        const struct vt_hash id = file_of(c, user);
        struct vt_hosted_file file;

        if (vt_hosted_file_load(c->store, &id, &file) && file.copies > 0) {
            vt_lsim_post(c, user, VT_TX_FILE_ERASE, &id);
        }
    }
}

const struct vt_lsim_part vt_hosting_sim = {
    .data_size = sizeof(struct model),
    .ini = "[fees]\nrent = 864000\nperiod = 5s\ndata_reward = 40\n",
    .predict = predict,
    .check = check,
    .drain = drain};
