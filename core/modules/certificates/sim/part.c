/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - certificates and registrars in the ledger simulation.
 */
#include "modules/certificates/sim/part.h"

#include "config/roles.h"
#include "modules/certificates/certificates.h"

struct model {
    enum vt_lsim_actor registrar; /* There is always exactly one. */
    uint32_t serial;
    bool is_dave_revoked; /* for this step */
};

static struct model *model_of(struct vt_lsim_chain *c)
{
    return vt_lsim_data(c, &vt_certificates_sim);
}

enum vt_lsim_actor vt_lsim_registrar(struct vt_lsim_chain *c)
{
    return model_of(c)->registrar;
}

static struct vt_tx_certificate new_certificate(struct vt_lsim_chain *c)
{
    struct vt_tx_certificate p = {.state = VT_CERTIFICATE_GOOD,
                                  .not_after_ms = INT64_MAX,
                                  .roles = VT_ROLE_DATA | VT_ROLE_APPLICATION,
                                  .name = vt_view_str("holder")};

    vt_put_u32(p.id.b, ++model_of(c)->serial);
    return p;
}

void vt_lsim_certify(struct vt_lsim_chain *c, enum vt_lsim_actor actor)
{
    struct vt_tx_participant binding;
    struct vt_tx_certificate p;

    if (vt_participant_roles(c->store, &c->actors[actor], (int64_t)c->time_ms)
            .len > 0) {
        return;
    }
    p = new_certificate(c);
    binding = (struct vt_tx_participant){c->actors[actor], p.id,
                                         vt_view_str("member")};
    (void)vt_lsim_send(c, model_of(c)->registrar, VT_TX_CERTIFICATE, &p);
    (void)vt_lsim_send(c, model_of(c)->registrar, VT_TX_PARTICIPANT, &binding);
}

static void record(struct vt_lsim_chain *c)
{
    struct vt_tx_certificate p = new_certificate(c);

    p.not_after_ms = vt_lsim_now_ms(c) + vt_lsim_number(c, "ms");
    (void)vt_lsim_offer(c, model_of(c)->registrar, VT_TX_CERTIFICATE, &p);
}

static void revoke_certificate(struct vt_lsim_chain *c)
{
    struct vt_tx_certificate p = {.state = VT_CERTIFICATE_REVOKED,
                                  .name = vt_view_str("holder")};
    const struct vt_address holder = vt_lsim_address(c, "of");
    struct vt_tx_participant binding;

    vt_participant_load(c->store, &holder, &binding);
    p.id = binding.certificate;
    (void)vt_lsim_offer(c, model_of(c)->registrar, VT_TX_CERTIFICATE, &p);
}

static void bind_account(struct vt_lsim_chain *c)
{
    struct vt_tx_participant p = {
        .account = vt_lsim_address(c, "account"),
        .roles = vt_view_str(vt_lsim_is(c, "role", "none") ? "" : "member")};

    vt_put_u32(p.certificate.b, model_of(c)->serial);
    (void)vt_lsim_offer(c, model_of(c)->registrar, VT_TX_PARTICIPANT, &p);
}

static struct vt_tx_enrollment enrollment_of(struct vt_address account)
{
    return (struct vt_tx_enrollment){account, vt_view_str("member"), 365, 1};
}

uint32_t vt_lsim_enroll(struct vt_lsim_chain *c, enum vt_lsim_actor actor)
{
    const struct vt_tx_enrollment p = enrollment_of(c->actors[actor]);

    return vt_lsim_send(c, model_of(c)->registrar, VT_TX_ENROLLMENT, &p);
}

uint32_t vt_lsim_revoke(struct vt_lsim_chain *c, enum vt_lsim_actor actor)
{
    return vt_lsim_send(c, model_of(c)->registrar, VT_TX_ACCOUNT_REVOCATION,
                        &c->actors[actor]);
}

/* The other parts expect every user to be able to transact. */
void vt_lsim_reinstate(struct vt_lsim_chain *c, enum vt_lsim_actor actor)
{
    uint8_t chains;

    vt_lsim_settle(c);
    if (vt_revoked_account_load(c->store, &c->actors[actor], &chains) &&
        (chains & VT_REVOKED_HERE) != 0) {
        (void)vt_lsim_enroll(c, actor);
    }
}

static bool make_address(struct vt_lsim_chain *c, const char *kind,
                         struct vt_address *out)
{
    struct vt_lsim_chain *parent = vt_lsim_chain_at(c, 0);

    if (strcmp(kind, "revoked") != 0) {
        return false;
    }
    vt_lsim_settle(parent);
    (void)vt_lsim_enroll(parent, VT_DAVE);
    (void)vt_lsim_revoke(parent, VT_DAVE);
    model_of(parent)->is_dave_revoked = true;
    *out = c->actors[VT_DAVE];
    return true;
}

static void end_step(struct vt_lsim_chain *c)
{
    if (model_of(c)->is_dave_revoked) {
        model_of(c)->is_dave_revoked = false;
        vt_lsim_reinstate(c, VT_DAVE);
    }
}

static void enroll(struct vt_lsim_chain *c)
{
    const struct vt_tx_enrollment p =
        enrollment_of(vt_lsim_address(c, "account"));

    (void)vt_lsim_offer(c, model_of(c)->registrar, VT_TX_ENROLLMENT, &p);
}

static void revoke_account(struct vt_lsim_chain *c)
{
    const struct vt_address account = vt_lsim_address(c, "account");

    if (vt_lsim_is(c, "enrolled", "yes")) {
        (void)vt_lsim_enroll(c, vt_lsim_user(c, "account"));
    }
    (void)vt_lsim_offer(c, model_of(c)->registrar, VT_TX_ACCOUNT_REVOCATION,
                        &account);
    vt_lsim_reinstate(c, vt_lsim_user(c, "account"));
}

static struct vt_tx_registrars chosen_registrar(struct vt_lsim_chain *c)
{
    return (struct vt_tx_registrars){
        1, vt_view_of(c->actors[vt_lsim_user(c, "for")].b, VT_ADDRESS_LEN)};
}

static void appoint(struct vt_lsim_chain *c)
{
    const struct vt_tx_registrars p = chosen_registrar(c);

    (void)vt_lsim_propose(c, VT_TX_REGISTRARS, &p);
}

static void vote(struct vt_lsim_chain *c)
{
    const struct vt_tx_registrars p = chosen_registrar(c);

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_REGISTRARS, &p);
}

/* The model knows only users as registrars, so this names no other key. */
static void vote_for_address(struct vt_lsim_chain *c)
{
    const struct vt_address address = vt_lsim_any_address(c, "to");
    const struct vt_tx_registrars p = {1,
                                       vt_view_of(address.b, VT_ADDRESS_LEN)};

    if (!vt_lsim_has_key(c, &address)) {
        (void)vt_lsim_offer(c, VT_ALICE, VT_TX_REGISTRARS, &p);
    }
}

const struct vt_lsim_generator vt_certificate_generators[] = {
    {"record-certificate", "ms:3000|1000000", .run = record},
    {"revoke-certificate", "of:alice|bob|erin|frank",
     .run = revoke_certificate},
    {0}};
const struct vt_lsim_generator vt_participant_generators[] = {
    {"bind", "account:alice|bob|carol|erin role:member|member|none",
     .run = bind_account},
    {0}};
const struct vt_lsim_generator vt_enrollment_generators[] = {
    {"enroll", "account:bob|carol|dave", .run = enroll, .rarity = 2}, {0}};
const struct vt_lsim_generator vt_account_revocation_generators[] = {
    {"revoke-account", "account:bob|carol|dave enrolled:yes|no",
     .run = revoke_account, .rarity = 2},
    {0}};
const struct vt_lsim_generator vt_registrars_generators[] = {
    {"appoint-registrar", "for:alice|bob", .run = appoint, .rarity = 2},
    {"vote-registrar", "by:alice|bob|carol for:alice|bob|carol", .run = vote},
    {"registrar-address", "to:" VT_LSIM_ANY_ADDRESS, .run = vote_for_address,
     .rarity = 2},
    {0}};

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    if (o->kind == VT_TX_REGISTRARS) {
        const struct vt_tx_registrars *p = o->payload;
        const struct vt_address *named = vt_address_list(p->list);
        const uint32_t user = vt_address_find(c->actors, VT_LSIM_USERS, named);

        vt_lsim_check_role(c, named, "a registrar");
        if (vt_lsim_tally_governors(c, o->tx, "the registrars") &&
            user != UINT32_MAX) {
            model_of(c)->registrar = (enum vt_lsim_actor)user;
        }
    }
    if ((o->kind == VT_TX_CERTIFICATE || o->kind == VT_TX_PARTICIPANT ||
         o->kind == VT_TX_ENROLLMENT || o->kind == VT_TX_ACCOUNT_REVOCATION) &&
        vt_address_eq(&o->tx->sender, &c->actors[VT_DAVE])) {
        vt_lsim_violation(c, "unauthorised: dave acted as a registrar of %s",
                          c->name);
    }
}

static void check(struct vt_lsim_chain *c)
{
    const struct vt_address *elected = &c->actors[model_of(c)->registrar];
    struct vt_tx_registrars set;

    if (vt_registrars_get(c->rules, c->store->parent, &set) != VT_OK ||
        !vt_view_eq(set.list, vt_view_of(elected->b, VT_ADDRESS_LEN))) {
        vt_lsim_violation(c,
                          "votes for a registrar erased: the majority on %s "
                          "chose %s, who is not the registrar",
                          c->name, vt_lsim_account_name(c, elected));
    }
}

const struct vt_lsim_part vt_certificates_sim = {.data_size =
                                                     sizeof(struct model),
                                                 .predict = predict,
                                                 .check = check,
                                                 .make_address = make_address,
                                                 .end_step = end_step};
