/* SPDX-License-Identifier: Apache-2.0
 *
 * economy.c - see economy.h.
 */
#include "modules/applications/tests/economy.h"

static uint8_t content[SIZE];
static struct vt_hash leaves[PIECES];
static struct vt_address *registrars;
struct vt_hash root, file_id;
uint8_t is_private;
struct vt_address subject;

static struct vt_view piece(uint64_t i)
{
    return vt_view_of(content + i * VT_PIECE_BYTES,
                      i == PIECES - 1 ? 100 : VT_PIECE_BYTES);
}

uint32_t set_certificate(uint32_t who, uint32_t roles, uint8_t state)
{
    return submit(PROPOSER, VT_TX_CERTIFICATE,
                  &(struct vt_tx_certificate){.state = state,
                                              .id = {{(uint8_t)who}},
                                              .not_after_ms = INT64_MAX,
                                              .roles = roles,
                                              .name = vt_view_str("name")});
}

void certify(uint32_t who, uint32_t roles)
{
    DONE(set_certificate(who, roles, VT_CERTIFICATE_GOOD));
    DONE(submit(PROPOSER, VT_TX_PARTICIPANT,
                &(struct vt_tx_participant){h.box.people[who],
                                            {{(uint8_t)who}},
                                            vt_view_str("member")}));
}

uint32_t enrol(uint32_t who, const char *url)
{
    return submit(who, VT_TX_DATA_NODE, (struct vt_view[]){vt_view_str(url)});
}

uint32_t store(uint8_t copies, uint64_t deposit)
{
    return submit(OWNER, VT_TX_FILE_STORE,
                  &(struct vt_tx_file_store){root, SIZE, copies,
                                             AMOUNT(deposit), is_private,
                                             subject});
}

uint32_t pay_rent(uint32_t who, uint64_t amount)
{
    return submit(who, VT_TX_FILE_RENT,
                  &(struct vt_tx_file_rent){file_id, AMOUNT(amount)});
}

struct vt_hosted_file file(void)
{
    struct vt_hosted_file found;

    ck_assert_int_eq(vt_hosted_file_get(h.box.state, &file_id, &found), VT_OK);
    return found;
}

uint32_t prove(uint32_t who, uint64_t offset)
{
    const struct vt_hosted_file hosted = file();
    struct vt_tx_file_proof p = {.file = file_id};
    struct vt_hosting_period period;
    struct vt_hash path[64];
    uint64_t index;
    size_t count;

    ck_assert_int_eq(vt_hosting_period_get(h.box.state, &period), VT_OK);
    index =
        (vt_challenge_piece(&period, &hosted, &h.box.people[who]) + offset) %
        PIECES;
    ck_assert_int_eq(
        vt_merkle_path(leaves, PIECES, (size_t)index, path, &count), VT_OK);
    memcpy(p.path, path, count * sizeof *path);
    p.path_count = (uint32_t)count;
    p.piece =
        is_private ? vt_view_of(leaves[index].b, VT_HASH_LEN) : piece(index);
    return submit(who, VT_TX_FILE_PROOF, &p);
}

void wait_ms(uint64_t ms)
{
    h.box.gap_ms = ms;
    idle();
}

void begin(void)
{
    struct vt_rng rng;

    harness_begin();
    is_private = 0;
    subject = (struct vt_address){{0}};
    h.box.rules->gas_minted = AMOUNT(0); /* so that the rewards are known */
    registrars = h.box.rules->registrars;
    h.box.rules->registrars = h.box.people;
    h.box.rules->registrar_count = 1;
    vt_rng_init(&rng, 1);
    vt_rng_fill(&rng, content, sizeof content);
    for (uint64_t i = 0; i < PIECES; i++) {
        vt_piece_leaf(piece(i), &leaves[i]);
    }
    ck_assert_int_eq(vt_merkle_root(leaves, PIECES, &root), VT_OK);
    file_id = vt_file_id(&h.box.people[OWNER], &root, SIZE);
    add_transfer(OWNER, &vt_asset_gas, 5000000);
    add_transfer(USER, &vt_asset_gas, 1000000);
    DONE(send_actions(PROPOSER, NULL));
    for (uint32_t node = NODE_A; node <= NODE_C; node++) {
        certify(node, VT_ROLE_DATA);
        DONE(enrol(node, "http://node.example:7201"));
    }
}

void end(void)
{
    h.box.rules->registrars = registrars;
    harness_end();
}

struct vt_tx_app_publish terms(uint64_t use_fee)
{
    return (struct vt_tx_app_publish){
        .name = vt_view_str("shop"),
        .label = vt_view_str("1.0"),
        .title = vt_view_str("Shop"),
        .bundle = file_id,
        .use_fee = AMOUNT(use_fee),
        .provider_share = 20,
        .contracts = vt_view_of(h.contracts, VT_ADDRESS_LEN),
        .contract_count = 1};
}

uint32_t publish(struct vt_tx_app_publish p)
{
    return submit(OWNER, VT_TX_APP_PUBLISH, &p);
}

uint32_t select_version(uint32_t who, uint32_t version)
{
    return submit(who, VT_TX_APP_SELECT,
                  &(struct vt_tx_app_select){vt_view_str("shop"), version});
}

void add_payment(uint32_t count, uint64_t fee_max)
{
    add(VT_TX_APP_PAY,
        &(struct vt_tx_app_pay){vt_view_str("shop"), count, AMOUNT(fee_max)});
    h.box.fee = fee_max;
}

const char *use(void)
{
    h.box.fee = 0;
    return invoke(USER, VT_INVOKE_CALL, 0, NULL, "['run',0]") == VT_TX_DONE
               ? ""
               : output();
}

void begin_shop(uint64_t deposit)
{
    struct vt_hash code;

    begin();
    deploy(1);
    code = upload_package(usual_interface, "shop");
    DONE(invoke(OWNER, VT_INVOKE_DEPLOY, 0, &code, ""));
    h.scripts[0] = "put ['count',1]";
    h.box.rules->fees.rent = deposit == 0 ? 0 : RENT;
    DONE(store(2, deposit));
    DONE(prove(NODE_A, 0));
    DONE(prove(NODE_B, 0));
    ck_assert_uint_eq(publish(terms(0)), VT_TX_NO_APP_CERTIFICATE);
    certify(OWNER, VT_ROLE_APPLICATION);
}
