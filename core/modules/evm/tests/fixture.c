/* SPDX-License-Identifier: Apache-2.0
 *
 * fixture.c - see fixture.h.
 */
#include "modules/evm/tests/fixture.h"

#include "base/status.h"

#include <stdio.h>

struct fixture f;

static void load_plugins(void)
{
    const struct vt_registry_policy policy = {
        .path = getenv("VT_TEST_PLUGIN_DIR"), .trust_any_owner = 1};
    static char stem[] = "evm";
    struct vt_chain_config *config = f.box.config;
    struct vt_err err = VT_ERR_INIT;
    const struct vt_module *module = NULL;

    config->engines[0] = stem;
    config->engine_revisions[0] = 1;
    config->engine_count = 1;
    ck_assert_int_eq(vt_registry_new(&policy, &f.registry, NULL), VT_OK);
    f.setup = (struct vt_setup){
        .config = config,
        .rules = f.box.rules,
        .parts_args = {.registry = f.registry, .host_name = "test"}};
    ck_assert_msg(vt_setup_load_machines(&f.setup, &err) == VT_OK &&
                      vt_registry_load(f.registry, "secp256k1",
                                       VT_KIND_SIGNATURE, &module,
                                       &err) == VT_OK,
                  "%s", err.text);
    f.schemes = (struct vt_schemes){{module->signature}, 1, 1};
}

void set_up(void)
{
    f = (struct fixture){.envelope = VT_BUF_INIT(VT_TX_MAX),
                         .stored = VT_BUF_INIT(VT_RUN_RESULT_MAX),
                         .scratch = VT_BUF_INIT(VT_TX_MAX)};
    vt_box_begin(&f.box, "governors", 1);
    f.box.rules->version = VT_RULES_ETHEREUM;
    f.box.rules->block_gas = 1000000000;
    load_plugins();
    f.box.height = 249; /* The next block mints gas for the first person. */
    vt_box_open(&f.box);
    vt_box_close(&f.box);
    for (uint32_t i = 0; i < KEYS; i++) {
        const uint8_t seed[32] = {[31] = (uint8_t)(i + 1)};
        struct vt_address alias;

        ck_assert_int_eq(
            f.schemes.scheme[0]->keypair(seed, f.keys[i].secret, f.keys[i].key),
            VT_OK);
        vt_eth_address_of_key(f.keys[i].key, f.keys[i].address);
        alias = vt_evm_alias(f.keys[i].address);
        pay(&alias, &vt_asset_gas, FUNDS);
    }
}

void tear_down(void)
{
    ck_assert_pstr_eq(vt_ledger_violation(f.box.rules, f.box.state), NULL);
    vt_setup_free_machines(&f.setup);
    f.box.config->engines[0] = NULL;
    vt_box_end(&f.box);
    vt_registry_free(f.registry);
    vt_buf_fini(&f.envelope);
    vt_buf_fini(&f.stored);
    vt_buf_fini(&f.scratch);
}

struct vt_view bytes_of(const char *hex)
{
    vt_buf_clear(&f.scratch);
    for (; *hex != '\0'; hex += 2) {
        const char digits[] = {hex[0], hex[1], '\0'};

        (void)vt_buf_put_u8(&f.scratch, (uint8_t)strtoul(digits, NULL, 16));
    }
    return vt_buf_view(&f.scratch);
}

void set_word(uint8_t word[32], uint64_t number)
{
    vt_run_amount(vt_amount_u64(number), word);
}

uint64_t number_of(const uint8_t word[32])
{
    struct vt_amount amount;

    ck_assert(vt_run_read_amount(word, &amount) && amount.hi == 0);
    return amount.lo;
}

struct vt_eth_tx draft(const uint8_t *to, uint64_t wei, struct vt_view input)
{
    struct vt_eth_tx tx = {.type = VT_ETH_DYNAMIC_FEE,
                           .creates = to == NULL,
                           .chain_id =
                               vt_ethereum_chain_id(&(struct vt_hash){{0}}),
                           .gas_limit = 200000,
                           .input = input};

    if (to != NULL) {
        memcpy(tx.to, to, sizeof tx.to);
    }
    set_word(tx.value, wei);
    vt_run_amount(vt_evm_base_fee(f.box.rules), tx.max_fee);
    return tx;
}

static struct vt_view encode(const struct vt_eth_tx *tx)
{
    static uint8_t room[VT_TX_MAX];
    struct vt_rlp_writer w = {room, sizeof room, 0};

    vt_eth_tx_encode(tx, &w);
    ck_assert_uint_le(w.len, sizeof room);
    return vt_view_of(room, w.len);
}

vt_status sign(uint32_t who, struct vt_eth_tx tx, struct vt_tx *out,
               struct vt_err *err)
{
    struct vt_eth_tx decoded;
    uint8_t hash[32];
    uint32_t len;
    vt_status status;

    tx.nonce = account_of(f.keys[who].address).nonce;
    ck_assert_pstr_eq(vt_eth_tx_decode(encode(&tx), &decoded), NULL);
    vt_eth_tx_signing_hash(&decoded, hash);
    ck_assert_int_eq(
        f.schemes.scheme[0]->sign(f.keys[who].secret, hash, tx.signature, &len),
        VT_OK);
    vt_buf_clear(&f.envelope);
    status = vt_evm_wrap(f.box.rules, &(struct vt_hash){{0}}, encode(&tx),
                         f.keys[who].key, &f.envelope, err);
    return status == VT_OK ? vt_tx_decode(vt_buf_view(&f.envelope), out, err)
                           : status;
}

uint32_t run(const struct vt_tx *tx)
{
    uint32_t code;

    vt_box_open(&f.box);
    ck_assert_int_eq(vt_exec_tx(f.box.exec, tx, &code), VT_OK);
    vt_buf_clear(&f.stored);
    (void)vt_buf_put(&f.stored, f.box.exec->result.data,
                     f.box.exec->result.len);
    ck_assert(vt_tx_code_is_void(code) ||
              !vt_tx_has_flag(tx, VT_KIND_METERED) ||
              vt_run_result_decode(vt_buf_view(&f.stored), &f.result) == VT_OK);
    vt_box_close(&f.box);
    return code;
}

uint32_t submit(uint32_t who, struct vt_eth_tx tx)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_tx envelope;
    const struct vt_tx *one = &envelope;
    uint8_t verdict;

    ck_assert_msg(sign(who, tx, &envelope, &err) == VT_OK, "%s", err.text);
    ck_assert(vt_txs_verify(&f.schemes, &one, 1, &verdict) == VT_OK &&
              verdict == VT_GOOD);
    return run(one);
}

void deploy(const char *hex, uint8_t out[20])
{
    char code[1024];

    /* The constructor returns what follows its own nine bytes. */
    (void)snprintf(code, sizeof code, "60%02zx8060095f395ff3%s",
                   strlen(hex) / 2, hex);
    ck_assert_uint_eq(submit(ALICE, draft(NULL, 0, bytes_of(code))),
                      VT_TX_DONE);
    memcpy(out, vt_evm_shown(&f.result.contract), VT_ETH_ADDRESS_LEN);
}

uint32_t call(uint32_t who, const uint8_t *to, uint32_t selector,
              const uint8_t *first, const uint8_t *second, uint64_t number)
{
    const uint8_t *addresses[] = {first, second};
    uint8_t input[4 + 3 * 32] = {0};
    size_t len = 0;

    for (; len < 4; len++) {
        input[len] = (uint8_t)(selector >> (24 - 8 * len));
    }
    for (size_t i = 0; i < 2 && addresses[i] != NULL; i++, len += 32) {
        memcpy(input + len + 12, addresses[i], VT_ETH_ADDRESS_LEN);
    }
    set_word(input + len, number);
    return submit(who, draft(to, 0, vt_view_of(input, len + 32)));
}

static struct vt_view authorize(uint32_t who, const uint8_t code[20])
{
    static uint8_t room[160];
    uint8_t fields[128];
    struct vt_rlp_writer w = {fields, sizeof fields, 0};
    struct vt_rlp_writer list = {room, sizeof room, 0};
    struct vt_eth_authorization a;
    uint8_t hash[32];
    uint32_t len;

    vt_rlp_put_u64(&w, 0);
    vt_rlp_put_string(&w, vt_view_of(code, VT_ETH_ADDRESS_LEN));
    vt_rlp_put_u64(&w, account_of(f.keys[who].address).nonce);
    a.signed_fields = vt_view_of(fields, w.len);
    vt_eth_authorization_hash(&a, hash);
    ck_assert_int_eq(
        f.schemes.scheme[0]->sign(f.keys[who].secret, hash, a.signature, &len),
        VT_OK);
    vt_rlp_put_u64(&w, a.signature[64]);
    vt_rlp_put_word(&w, a.signature);
    vt_rlp_put_word(&w, a.signature + 32);
    vt_rlp_put_list(&list, vt_view_of(fields, w.len));
    return vt_view_of(room, list.len);
}

int has_code(const uint8_t *address)
{
    static const uint8_t none[32];
    const struct vt_evm_account account = account_of(address);

    return memcmp(account.code_hash, none, sizeof none) != 0;
}

uint32_t delegate(uint32_t who, const uint8_t code[20])
{
    struct vt_eth_tx tx = draft(f.keys[who].address, 0, vt_view_of(NULL, 0));

    tx.type = VT_ETH_SET_CODE;
    tx.authorizations = authorize(who, code);
    return submit(ALICE, tx);
}

void pay(const struct vt_address *to, const struct vt_hash *asset,
         uint64_t units)
{
    const struct vt_tx_transfer p = {
        .to = *to, .asset = *asset, .amount = vt_amount_u64(units)};

    ck_assert_uint_eq(vt_box_send(&f.box, 0, VT_TX_TRANSFER, &p, NULL),
                      VT_TX_DONE);
}

struct vt_evm_account account_of(const uint8_t address[20])
{
    struct vt_evm_account account;
    struct vt_exec *x;

    ck_assert_int_eq(vt_exec_new(f.box.rules, f.box.state,
                                 &(struct vt_exec_block){.height = 1}, &x),
                     VT_OK);
    vt_evm_read_account(x, address, &account);
    vt_exec_free(x);
    return account;
}

uint64_t wei_of(const uint8_t address[20])
{
    const struct vt_evm_account account = account_of(address);

    return number_of(account.balance);
}

uint64_t units_of(const struct vt_address *owner, const struct vt_hash *asset)
{
    struct vt_amount amount;

    ck_assert_int_eq(vt_balance_get(f.box.state, owner, asset, &amount), VT_OK);
    return amount.lo;
}
