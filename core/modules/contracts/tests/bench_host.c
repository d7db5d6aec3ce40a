/* SPDX-License-Identifier: Apache-2.0
 *
 * bench_host.c - the time for each unit of gas in blocks that are full of one
 * operation of the node, including the update of the state tree.
 *
 * Usage: bench_host PLUGIN_FOLDER NS, where NS is the time for each unit of gas
 * of ordinary code.
 */
#include "modules/contracts/tests/harness.h"

#include "base/status.h"
#include "modules/contracts/tokens.h"
#include "plugin/registry.h"

#include <time.h>

#define RATIO_MAX 5.0
#define TRANSACTIONS 10u
#define TX_GAS 10000000u
#define VERIFY 15u
#define SIGNATURES 1000u /* more than a block can check */
#define SCHEMES_MAX 8u

/* The request is head, then `count` times item, then tail. A # in the head
 * becomes a new number each time. For VERIFY, the head names the scheme. */
static const struct load {
    const char *name;
    uint32_t operation, count;
    const char *head, *item, *tail;
} loads[] = {
    {"caller", 6, 0, "[]", "", ""},
    {"context", 7, 0, "[]", "", ""},
    {"get, absent", 3, 0, "['rows','absent',#]", "", ""},
    {"put, new", 4, 0, "['rows','',#,{'n':1}]", "", ""},
    {"put, new long key", 4, 190, "['rows','#", "k", "',0,{'n':1}]"},
    {"put, 30 KB", 4, 30000, "['rows','',#,{'n':1,'note':'", "v", "'}]"},
    {"put, same key", 4, 0, "['count',#]", "", ""},
    {"get", 3, 0, "['rows','',#]", "", ""},
    {"scan", 5, 0, "['rows',[],null,256]", "", ""},
    {"balance", 8, 0, "[$1,null]", "", ""},
    {"transfer", 9, 0, "[$1,1,'BVG']", "", ""},
    {"call", 10, 0, "[$B,['run',1]]", "", ""},
    {"emit", 11, 0, "['Paid',$1,#]", "", ""},
    {"schedule", 12, 0, "[9999999#,['tick',1],1]", "", ""},
    {"keccak256, empty", 14, 0, "['keccak256','']", "", ""},
    {"keccak256, 30 KB", 14, 30000, "['keccak256','", "00", "']"},
    {"sha256, empty", 14, 0, "['sha256','']", "", ""},
    {"sha256, 30 KB", 14, 30000, "['sha256','", "00", "']"},
    {"sm3, empty", 14, 0, "['sm3','']", "", ""},
    {"sm3, 30 KB", 14, 30000, "['sm3','", "00", "']"},
    {"verify, schnorr", VERIFY, 0, "schnorr", "", ""},
    {"verify, ed25519", VERIFY, 0, "ed25519", "", ""},
    {"verify, p256", VERIFY, 0, "p256", "", ""},
    {"verify, passkey", VERIFY, 0, "passkey", "", ""},
    {"verify, sm2", VERIFY, 0, "sm2", "", ""},
    {"cancel, absent", 13, 0, "[#]", "", ""},
    {"assets", 18, 0, "[]", "", ""},
    {"input", 0, 0, "[]", "", ""},
    {"log", 17, 30000, "['", "v", "']"},
    {"bad address", 8, 0, "['vt1qxlq8e9jlvenqa9urtgv8ykr4pqh3cu8g#',null]", "",
     ""},
    {"roles", 16, 0, "[$1]", "", ""},
    {"type error", 4, 0, "['rows','',0,{'n':true}]", "", ""},
    {"dense JSON", 17, 30000, "['',", "0,", "0]"},
    {"nested JSON", 17, 3000, "['',", "[[[[[[[[]]]]]]]],", "0]"},
    {"escapes", 4, 5000, "['rows','',0,{'n':1,'note':'", "\\n", "'}]"}};

static const struct load *current;
static uint32_t serial;
static double ordinary_ns;
static struct vt_registry_policy policy = {.trust_any_owner = 1};
static const struct vt_signature *schemes[SCHEMES_MAX];
static struct vt_buf signed_requests[SIGNATURES];
static uint32_t signatures_checked;

/* Returns the number of schemes, which are in the order of their loads. */
static uint32_t load_schemes(void)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_registry *registry;
    uint32_t count = 0;

    ck_assert_msg(vt_registry_new(&policy, &registry, &err) == VT_OK, "%s",
                  err.text);
    for (size_t i = 0; i < sizeof loads / sizeof loads[0]; i++) {
        const struct vt_module *module;

        if (loads[i].operation == VERIFY) {
            ck_assert_msg(vt_registry_load(registry, loads[i].head,
                                           VT_KIND_SIGNATURE, &module,
                                           &err) == VT_OK,
                          "%s", err.text);
            schemes[count++] = module->signature;
        }
    }
    vt_registry_free(registry);
    return count;
}

/* Every signature has a new key, so that no cache of a scheme helps. */
static void sign_request(const struct vt_signature *scheme, struct vt_buf *out)
{
    uint8_t seed[64] = {1};
    uint8_t secret[128];
    uint8_t key[128];
    uint8_t signature[1024];
    uint32_t signature_len;
    struct vt_hash message;

    vt_put_u32(seed + 1, ++serial);
    vt_hash_plain(seed, sizeof seed, &message);
    ck_assert_int_eq(scheme->keypair(seed, secret, key), VT_OK);
    ck_assert_int_eq(scheme->sign(secret, message.b, signature, &signature_len),
                     VT_OK);
    vt_buf_init(out, VT_VM_TEXT_MAX);
    (void)vt_buf_printf(out, "[\"%s\",", scheme->scheme);
    vt_put_json_hex(out, vt_view_of(key, scheme->pk_len));
    vt_put_literal(out, ",");
    vt_put_json_hex(out, vt_view_of(message.b, sizeof message.b));
    vt_put_literal(out, ",");
    vt_put_json_hex(out, vt_view_of(signature, signature_len));
    vt_put_literal(out, "]");
}

static void check_signatures(const struct vt_vm_host *host,
                             struct vt_vm_frame *frame)
{
    while (frame->gas > 2000000 && signatures_checked < SIGNATURES) {
        struct vt_buf *request = &signed_requests[signatures_checked++];
        struct vt_view signer;
        uint32_t verdict;

        if (host->request(frame, VERIFY, vt_buf_view(request), &verdict,
                          &signer) != VT_OK ||
            signer.ptr[0] != '"') {
            ck_abort_msg("a valid signature was not accepted");
        }
    }
}

static void repeat(const struct vt_vm_host *host, struct vt_vm_frame *frame)
{
    struct vt_buf text = VT_BUF_INIT(VT_VM_TEXT_MAX);
    uint8_t *number;
    struct vt_view answer;
    uint32_t verdict;

    for (const char *c = expand(current->head); *c != '\0'; c++) {
        (void)(*c == '#' ? vt_buf_printf(&text, "1######")
                         : vt_buf_put_u8(&text, (uint8_t)*c));
    }
    for (uint32_t i = 0; i < current->count; i++) {
        (void)vt_buf_put(&text, current->item, strlen(current->item));
    }
    (void)vt_buf_printf(&text, "%s", expand(current->tail));
    number = memchr(text.data, '#', text.len);
    /* It stops in time to keep its writes, which the tree must then take. */
    for (uint32_t n = 0; frame->gas > 2000000 && n < 250; n++) {
        for (uint32_t i = 0, digits = ++serial * 7919u; number != NULL && i < 6;
             i++, digits /= 10) {
            number[i] = (uint8_t)('0' + digits % 10);
        }
        if (host->request(frame, current->operation, vt_buf_view(&text),
                          &verdict, &answer) != VT_OK) {
            break;
        }
    }
    vt_buf_fini(&text);
}

static double cpu_ns(void)
{
    struct timespec t;

    (void)clock_gettime(CLOCK_THREAD_CPUTIME_ID, &t);
    return (double)t.tv_sec * 1e9 + (double)t.tv_nsec;
}

static double ns_per_gas(struct vt_view payload)
{
    const double start = cpu_ns();
    struct vt_tx tx = {.scheme = 1,
                       .kind = VT_TX_INVOKE,
                       .gas_limit = TX_GAS,
                       .sender = h.box.people[0],
                       .payload = payload};
    uint64_t gas = 0;
    struct vt_state *next = NULL;
    const struct vt_receipt *receipts;
    struct vt_hash root;
    size_t count = 0;

    vt_box_open(&h.box);
    for (uint32_t i = 0, code; i < TRANSACTIONS; i++) {
        tx.nonce = h.box.nonces[0]++;
        ck_assert_int_eq(vt_exec_tx(h.box.exec, &tx, &code), VT_OK);
    }
    ck_assert_int_eq(
        vt_exec_finish(h.box.exec, &next, &receipts, &count, &root), VT_OK);
    ck_assert_uint_eq(count, TRANSACTIONS);
    for (size_t i = 0; i < count; i++) {
        gas += receipts[i].gas_used;
    }
    vt_exec_free(h.box.exec);
    vt_state_unref(h.box.state);
    h.box.state = next;
    return (cpu_ns() - start) / (double)gas;
}

static double measure(struct vt_view payload)
{
    const struct vt_signature *const *scheme = schemes;
    double ns;

    if (current->operation != VERIFY) {
        h.raw = repeat;
        return ns_per_gas(payload);
    }
    while (strcmp((*scheme)->scheme, current->head) != 0) {
        scheme++;
    }
    for (size_t i = 0; i < SIGNATURES; i++) {
        sign_request(*scheme, &signed_requests[i]);
    }
    signatures_checked = 0;
    h.raw = check_signatures;
    ns = ns_per_gas(payload);
    for (size_t i = 0; i < SIGNATURES; i++) {
        vt_buf_fini(&signed_requests[i]);
    }
    return ns;
}

START_TEST(no_operation_is_much_slower_than_its_gas)
{
    struct vt_tx_invoke call = {.act = VT_INVOKE_CALL,
                                .input = vt_view_str("[\"run\",0]")};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    double worst = 0;

    harness_begin_with(schemes, load_schemes());
    deploy(0);
    deploy(1);
    h.scripts[0] = h.scripts[1] = "";
    h.asset = vt_asset_gas;
    h.amount = 100000;
    ck_assert_uint_eq(invoke(0, VT_INVOKE_CALL, 0, NULL, "['pay',0]"),
                      VT_TX_DONE);
    h.scripts[0] = NULL;
    call.contract = h.contracts[0];
    ck_assert_int_eq(vt_tx_invoke_encode(&call, &payload), VT_OK);
    (void)printf("%-20s %8s %8s\n", "operation", "ns/gas", "ratio");
    for (size_t i = 0; i < sizeof loads / sizeof loads[0]; i++) {
        double ns = 1e9;

        current = &loads[i];
        /* Other work on the machine only adds time, so the least one counts. */
        for (int round = 0; round < (ns > RATIO_MAX * ordinary_ns ? 20 : 5);
             round++) {
            const double measured = measure(vt_buf_view(&payload));

            ns = measured < ns ? measured : ns;
        }
        worst = ns > worst ? ns : worst;
        (void)printf("%-20s %8.2f %8.2f\n", current->name, ns,
                     ns / ordinary_ns);
    }
    vt_buf_fini(&payload);
    harness_end();
    ck_assert_double_le(worst / ordinary_ns, RATIO_MAX);
}
END_TEST

int main(int argc, char **argv)
{
    const TTest *const tests[] = {no_operation_is_much_slower_than_its_gas};
    Suite *suite = suite_create("host prices");

    ordinary_ns = argc == 3 ? strtod(argv[2], NULL) : 0;
    if (ordinary_ns <= 0) {
        (void)fprintf(stderr, "run this through `make bench-contracts`\n");
        return EXIT_FAILURE;
    }
    policy.path = argv[1];
    (void)setvbuf(stdout, NULL, _IOLBF, 0);
    VT_SUITE_ADD(suite, "prices", tests);
    return vt_suite_run(suite);
}
