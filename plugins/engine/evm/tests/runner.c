/* SPDX-License-Identifier: Apache-2.0
 *
 * runner.c - the plugin and the world of world.h behind a pipe, for the scripts
 * in this folder. Each line of input is a command with hexadecimal arguments,
 * and gets one line of JSON in answer. The commands are at the end of the file.
 */
#include <vt/plugin.h>

#include "../../../common/ethereum/keccak.h"
#include "../../../common/ethereum/recover.h"
#include "apply.h"
#include "world.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#define CACHE_BYTES (UINT64_C(64) << 20)

extern const struct vt_plugin VT_PLUGIN_SYMBOL(evm);

static struct application app;
static struct vt_vm *machines[2]; /* by the option `fork` */
static uint64_t fork_option;
static char *arguments;

/* ---- arguments and answers ----------------------------------------------- */

static uint8_t digit(char c)
{
    return (uint8_t)(c <= '9' ? c - '0' : (c | 0x20) - 'a' + 10);
}

/* Decodes the next argument in place. It begins with 0x. */
static struct vt_view take_bytes(void)
{
    char *text = strsep(&arguments, " \n");
    uint8_t *bytes = (uint8_t *)text;
    size_t len;

    if (text == NULL || strncmp(text, "0x", 2) != 0) {
        (void)fputs("an argument is missing or lacks 0x\n", stderr);
        exit(2);
    }
    text[1] = '0';
    text += strlen(text) % 2 == 0 ? 2 : 1;
    for (len = 0; text[2 * len] != '\0'; len++) {
        bytes[len] =
            (uint8_t)(digit(text[2 * len]) << 4 | digit(text[2 * len + 1]));
    }
    return (struct vt_view){bytes, len};
}

static void take_number(uint8_t *out, size_t len)
{
    const struct vt_view bytes = take_bytes();
    const size_t kept = bytes.len < len ? bytes.len : len;

    memset(out, 0, len);
    memcpy(out + len - kept, bytes.ptr + bytes.len - kept, kept);
}

static uint64_t take_u64(void)
{
    uint8_t bytes[8];

    take_number(bytes, sizeof bytes);
    return limb_load(bytes);
}

static void print_hex(const char *before, const uint8_t *bytes, size_t len)
{
    printf("%s\"0x", before);
    for (size_t i = 0; i < len; i++) {
        putchar_unlocked("0123456789abcdef"[bytes[i] >> 4]);
        putchar_unlocked("0123456789abcdef"[bytes[i] & 15]);
    }
    putchar_unlocked('"');
}

static void print_hash(const char *before, struct vt_view bytes)
{
    uint8_t hash[32];

    vt_keccak256(bytes, hash);
    print_hex(before, hash, sizeof hash);
}

/* ---- setting up ---------------------------------------------------------- */

static void reset(void)
{
    app.vm = machines[take_u64() != 0];
    app.flags = (uint32_t)take_u64();
    world_reset();
}

static void block(void)
{
    struct vt_evm_block *b = &world.block;

    b->size = sizeof *b;
    b->chain_id = take_u64();
    b->number = take_u64();
    b->time = take_u64();
    b->gas_limit = take_u64();
    take_number(b->coinbase, sizeof b->coinbase);
    take_number(b->random, sizeof b->random);
    take_number(b->base_fee, sizeof b->base_fee);
    take_number(b->blob_base_fee, sizeof b->blob_base_fee);
}

static void account(void)
{
    uint8_t address[20];
    uint8_t word[32];
    uint8_t value[32];

    take_number(address, sizeof address);
    world_change(address)->nonce = take_u64();
    take_number(word, sizeof word);
    world_change(address)->balance = word_load(word);
    world_set_code(address, take_bytes());
    while (arguments != NULL && *arguments != '\0') {
        take_number(word, sizeof word);
        take_number(value, sizeof value);
        world_store(address, word, value);
    }
}

/* ---- transactions -------------------------------------------------------- */

static void print_result(const char *reason)
{
    uint8_t head[VT_RLP_HEAD_MAX];
    struct vt_rlp_writer w = {head, sizeof head, 0};
    struct vt_view list[] = {{head, 0}, {world.logs.bytes, world.logs.len}};
    uint8_t hash[32];

    vt_rlp_put_head(&w, VT_RLP_LIST, world.logs.len);
    list[0].len = w.len;
    vt_keccak256_parts(list, 2, hash);
    print_hex("\"logs\":", hash, sizeof hash);
    if (reason != NULL) {
        printf(",\"invalid\":\"%s\"", reason);
        return;
    }
    printf(",\"outcome\":%" PRIu32 ",\"gas\":%" PRIu64, app.result.outcome,
           app.result.gas_used);
    print_hex(",\"sender\":", app.tx.sender, sizeof app.tx.sender);
}

static void check(void)
{
    const struct vt_view bytes = take_bytes();

    print_result(apply_check(&app, bytes));
    print_hash(",\"hash\":", bytes);
}

static void run(void)
{
    print_result(apply(&app, take_bytes()));
    world_commit();
}

static uint64_t cpu_ns(void)
{
    struct timespec now;

    (void)clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &now);
    return (uint64_t)now.tv_sec * 1000000000u + (uint64_t)now.tv_nsec;
}

static void measure(void)
{
    const struct vt_view bytes = take_bytes();
    const uint64_t repeats = take_u64();
    const uint64_t start = cpu_ns();
    const char *reason = NULL;

    for (uint64_t i = 0; i < repeats; i++) {
        reason = apply(&app, bytes);
        world_undo();
    }
    printf("\"ns\":%" PRIu64 ",", cpu_ns() - start);
    print_result(reason);
    print_hex(",\"output\":", app.output.bytes, app.output.len);
}

static void root(void)
{
    uint8_t hash[32];

    world_root(hash);
    print_hex("\"root\":", hash, sizeof hash);
}

static void changed(void)
{
    const char *comma = "";
    uint8_t balance[32];

    for (const struct world_account *a = world.accounts; a != NULL;
         a = a->next) {
        if (a->last_changed != world.transactions) {
            continue;
        }
        print_hex(comma, a->address, sizeof a->address);
        printf(":{\"nonce\":%" PRIu64, a->is.nonce);
        word_store(&a->is.balance, balance);
        print_hex(",\"balance\":", balance, sizeof balance);
        print_hex(",\"code\":", a->is.code.ptr, a->is.code.len);
        printf(",\"storage\":{");
        for (const struct world_slot *s = a->slots; s != NULL; s = s->next) {
            print_hex(s == a->slots ? "" : ",", s->key, sizeof s->key);
            print_hex(":", s->value, sizeof s->value);
        }
        printf("}}");
        comma = ",";
    }
}

/* ---- encodings ----------------------------------------------------------- */

/* Reads one item and writes it anew. */
static void copy_item(struct vt_rlp *r, struct vt_rlp_writer *out)
{
    struct vt_rlp list = {{NULL, 0}, 0};

    if (r->rest.len == 0 || r->rest.ptr[0] < VT_RLP_LIST) {
        vt_rlp_put_string(out, vt_rlp_string(r));
        return;
    }
    list.rest = vt_rlp_list(r);
    vt_rlp_put_head(out, VT_RLP_LIST, list.rest.len);
    while (vt_rlp_has_more(&list)) {
        copy_item(&list, out);
    }
    r->has_failed |= list.has_failed;
}

static void rlp(void)
{
    struct vt_rlp r = {take_bytes(), 0};
    struct vt_rlp_writer w = {world_alloc(r.rest.len), r.rest.len, 0};

    copy_item(&r, &w);
    if (vt_rlp_is_complete(&r) && w.len <= w.room) {
        print_hex("\"encoded\":", w.bytes, w.len);
    }
}

static void keccak(void)
{
    print_hash("\"hash\":", take_bytes());
}

static void sign(void)
{
    secp256k1_context *context =
        secp256k1_context_create(SECP256K1_CONTEXT_SIGN);
    secp256k1_ecdsa_recoverable_signature signature;
    uint8_t secret[32];
    uint8_t hash[32];
    uint8_t bytes[64];
    int parity;

    take_number(secret, sizeof secret);
    vt_keccak256(take_bytes(), hash);
    if (secp256k1_ecdsa_sign_recoverable(context, &signature, hash, secret,
                                         NULL, NULL) &&
        secp256k1_ecdsa_recoverable_signature_serialize_compact(
            context, bytes, &parity, &signature)) {
        printf("\"parity\":%d", parity);
        print_hex(",\"r\":", bytes, 32);
        print_hex(",\"s\":", bytes + 32, 32);
    }
    secp256k1_context_destroy(context);
}

/* ---- the program --------------------------------------------------------- */

static const struct command {
    const char *name;
    void (*run)(void);
} commands[] = {
    {"reset", reset},     /* IS_OSAKA FLAGS: empties the world */
    {"block", block},     /* the members of vt_evm_block */
    {"account", account}, /* ADDRESS NONCE BALANCE CODE [KEY VALUE]... */
    {"check", check},     /* TRANSACTION: validates it without the state */
    {"run", run},         /* TRANSACTION */
    {"measure", measure}, /* TRANSACTION REPEATS: runs and undoes it */
    {"root", root},       /* the state root */
    {"changed", changed}, /* the accounts that the last transaction touched */
    {"rlp", rlp},         /* BYTES: decodes and encodes them */
    {"keccak", keccak},   /* BYTES */
    {"sign", sign},       /* SECRET BYTES: signs their hash */
    {NULL, NULL}};

static uint64_t option(const struct vt_cfg *cfg, uint32_t index)
{
    (void)cfg;
    return index == 0 ? fork_option : CACHE_BYTES;
}

static int serve(void)
{
    char *line = NULL;
    size_t room = 0;

    while (getline(&line, &room, stdin) > 0) {
        const struct command *c = commands;

        arguments = line;
        (void)strsep(&arguments, " \n");
        while (c->name != NULL && strcmp(c->name, line) != 0) {
            c++;
        }
        if (c->name == NULL) {
            (void)fprintf(stderr, "unknown command %s\n", line);
            break;
        }
        printf("{");
        c->run();
        printf("}\n");
        (void)fflush(stdout);
    }
    free(line);
    return feof(stdin) ? 0 : 2;
}

int main(void)
{
    const struct vt_cfg cfg = {.size = sizeof cfg, .u64 = option};
    int status;

    app.table = VT_AT(struct vt_iface, VT_PLUGIN_SYMBOL(evm).ifaces, 0)->table;
    for (fork_option = 0; fork_option < 2; fork_option++) {
        if (app.table->create(NULL, &cfg, &machines[fork_option], &app.err) !=
            VT_OK) {
            return 1;
        }
    }
    status = serve();
    app.table->destroy(machines[0]);
    app.table->destroy(machines[1]);
    return status;
}
