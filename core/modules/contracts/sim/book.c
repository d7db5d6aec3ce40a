/* SPDX-License-Identifier: Apache-2.0
 *
 * book.c - a step of the ledger simulation which migrates a map over several
 * blocks, and compares its rows and indexes with a model.
 *
 * The book runs the till's code at first. Its second version has a converter
 * that writes a 1 before each number, which fails for a negative one. The
 * mended converter writes a 0 behind it.
 */
#include "modules/contracts/sim/part.h"

#include "base/bytes.h"
#include "ledger/index.h"
#include "modules/contracts/sim/model.h"

#include <inttypes.h>

#define ROWS 7
#define BAD_ROW 5
#define POLL_MS 250u
#define POLLS_MAX 400u

enum code { TILL, PREFIXING, APPENDING };

struct book {
    struct vt_lsim_chain *c;
    struct vt_address address;
    int64_t rows[ROWS];
};

static const char interface[] =
    "{'name':'Book','data_version':%u,'storage':["
    "{'name':'notes','key':['int'],'value':'int','indexes':[{'name':'%s'}]},"
    "{'name':'deals','key':['int'],'value':'Deal','indexes':"
    "[{'name':'byTag','fields':['tag'],'unique':true}]}],"
    "'types':[{'name':'Deal','fields':[{'name':'tag','type':'string?'}]}],"
    "'methods':[{'name':'run','params':[{'name':'request','type':'string'}]}%s]"
    "}";
static const char converter[] =
    ",{'name':'migrateNotesV2','internal':true,'returns':'int','params':"
    "[{'name':'key','type':'int'},{'name':'old','type':'int'}]}";

/* The input ["migrateNotesV2",K,V] is copied to address 16. K has one digit, so
 * the comma before V lies at 35. The locals are the input's length and a
 * counter. */
/* clang-format off */
#define CONVERTER(before, behind) { \
    0, 'a', 's', 'm', 1, 0, 0, 0, \
    1, 15, 3, 0x60, 3, 0x7f, 0x7f, 0x7f, 1, 0x7f, 0x60, 1, 0x7f, 0, 0x60, 0, 0, \
    2, 26, 2, \
    2, 'v', 't', 7, 'r', 'e', 'q', 'u', 'e', 's', 't', 0, 0, \
    2, 'v', 't', 6, 'a', 'n', 's', 'w', 'e', 'r', 0, 1, \
    3, 2, 1, 2, \
    5, 3, 1, 0, 1, \
    7, 20, 2, \
    6, 'm', 'e', 'm', 'o', 'r', 'y', 2, 0, \
    7, 'v', 't', '_', 'c', 'a', 'l', 'l', 0, 2, \
    10, 79, 1, 77, 1, 2, 0x7f, \
    /* length = request(input, "[]"); answer(16) */ \
    0x41, 0, 0x41, 0, 0x41, 2, 0x10, 0, 0x21, 0, 0x41, 16, 0x10, 1, \
    /* Count to 2^18, so that a step has gas for only a few rows. */ \
    0x03, 0x40, 0x20, 1, 0x41, 1, 0x6a, 0x22, 1, 0x41, 0x80, 0x80, 0x10, \
    0x48, 0x0d, 0, 0x0b, \
    /* Write the characters before and behind V. */ \
    0x41, 34, 0x41, 0xdb, 0, 0x3a, 0, 0, \
    0x41, 35, 0x41, before, 0x3a, 0, 0, \
    0x20, 0, 0x41, behind, 0x3a, 0, 15, \
    0x20, 0, 0x41, 0xdd, 0, 0x3a, 0, 16, \
    /* request(return, 34, length - 17) */ \
    0x41, 1, 0x41, 34, 0x20, 0, 0x41, 17, 0x6b, 0x10, 0, 0x1a, \
    0x0b, \
    11, 8, 1, 0, 0x41, 0, 0x0b, 2, '[', ']'}
static const uint8_t prefixing[] = CONVERTER('1', ' ');
static const uint8_t appending[] = CONVERTER(' ', '0');
/* clang-format on */

int vt_book_predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    const struct vt_tx_invoke *call = o->payload;
    const struct vt_tx_manage *manage = o->payload;
    const struct vt_tx_transfer *transfer = o->payload;
    struct vt_tills *m = vt_tills_of(c);
    struct vt_address *book = &m->book;

    if (!vt_address_eq(&o->tx->sender, &c->actors[VT_GRACE])) {
        return 0;
    }
    if (o->kind == VT_TX_TRANSFER && vt_address_eq(&transfer->to, book) &&
        m->paid_book_count < VT_LSIM_STEPS_MAX) {
        m->paid_books[m->paid_book_count++] = *book;
    }
    if (o->kind == VT_TX_INVOKE && call->act == VT_INVOKE_DEPLOY) {
        *book = vt_tx_invoke_target(o->tx, call);
        return 1;
    }
    return (o->kind == VT_TX_INVOKE && vt_address_eq(&call->contract, book)) ||
           (o->kind == VT_TX_MANAGE && vt_address_eq(&manage->contract, book));
}

struct vt_hash vt_book_store(struct vt_lsim_chain *c, const char *bytecode,
                             struct vt_buf *text, struct vt_view code)
{
    struct vt_buf package = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_upload p = {0};

    for (size_t i = 0; i < text->len; i++) {
        text->data[i] = text->data[i] == '\'' ? '"' : text->data[i];
    }
    (void)vt_package_encode(
        &(struct vt_package){.magic = VT_PACKAGE_MAGIC,
                             .bytecode = vt_view_str(bytecode),
                             .interface = vt_buf_view(text),
                             .code = code},
        &package);
    p.data = vt_buf_view(&package);
    p.size = (uint32_t)package.len;
    vt_hash_plain(package.data, package.len, &p.file);
    (void)vt_lsim_send(c, VT_GRACE, VT_TX_UPLOAD, &p);
    vt_buf_fini(&package);
    return p.file;
}

static struct vt_hash store(struct vt_lsim_chain *c, uint32_t version,
                            enum code code)
{
    const struct vt_view codes[] = {vt_till_code(),
                                    {prefixing, sizeof prefixing},
                                    {appending, sizeof appending}};
    struct vt_buf text = VT_BUF_INIT(VT_INTERFACE_MAX);
    struct vt_hash id;

    (void)vt_buf_printf(&text, interface, version, version == 1 ? "old" : "new",
                        code == TILL ? "" : converter);
    id = vt_book_store(c, "wasm", &text, codes[code]);
    vt_buf_fini(&text);
    return id;
}

static uint32_t upgrade(struct book *b, uint32_t version, enum code code)
{
    const struct vt_tx_invoke p = {.act = VT_INVOKE_UPGRADE,
                                   .code = store(b->c, version, code),
                                   .contract = b->address};

    return vt_lsim_send(b->c, VT_GRACE, VT_TX_INVOKE, &p);
}

static uint32_t request(struct book *b, const char *text)
{
    const struct vt_tx_invoke p = vt_till_call(b->c, b->address, text);

    return vt_lsim_send(b->c, VT_GRACE, VT_TX_INVOKE, &p);
}

static int put(struct book *b, int row, int64_t value)
{
    b->rows[row] = value;
    return request(b, vt_lsim_text(b->c, VT_TILL_PUT "['notes',%d,%" PRId64 "]",
                                   row, value)) == VT_TX_DONE;
}

static void refuse(struct book *b, uint32_t code, const char *what)
{
    if (code == VT_TX_DONE) {
        vt_lsim_violation(b->c, "wrong verdict: %s accepts %s", b->c->name,
                          what);
    }
}

/* ---- the model ----------------------------------------------------------- */

static void check_rows(struct book *b)
{
    for (int i = 0; i < ROWS; i++) {
        const char *wanted = vt_lsim_text(b->c, "%" PRId64, b->rows[i]);
        const uint8_t bytes[] = {
            'n', 'o', 't', 'e', 's', 0, 129, (uint8_t)('0' + i), 0};
        struct vt_view value;

        vt_storage_load(b->c->store, &b->address,
                        vt_view_of(bytes, sizeof bytes), &value);
        if (!vt_view_eq(value, vt_view_str(wanted))) {
            vt_lsim_violation(
                b->c, "wrong migration: row %d on %s is %.*s, not %s", i,
                b->c->name, (int)value.len,
                value.len == 0 ? "" : (const char *)value.ptr, wanted);
        }
    }
}

/* The map's only index has each row once, in the order of their values. */
static void check_index(struct book *b)
{
    static const char prefix[] = "notes.";
    int64_t last = INT64_MIN;
    struct vt_view value;
    struct vt_scan scan;
    int is_sorted = 1;
    int count = 0;

    vt_storage_seek(&b->address, vt_view_str(prefix),
                    VT_ADDRESS_LEN + sizeof prefix - 1, &scan);
    for (; vt_storage_next(b->c->store, &scan, &value); count++) {
        const int64_t number =
            b->rows[(scan.key.bytes[scan.key.len - 2] - '0') % ROWS];

        is_sorted &= number > last;
        last = number;
    }
    if (count != ROWS || !is_sorted) {
        vt_lsim_violation(b->c, "wrong index: it has %d entries on %s, %s",
                          count, b->c->name,
                          is_sorted ? "in order" : "out of order");
    }
}

enum ending { FINISHED, CONVERTER_FAILED, INTERRUPTED };

static enum ending await(struct book *b)
{
    struct vt_contract_migration m;

    for (uint32_t i = 0;
         vt_contract_migration_load(b->c->store, &b->address, &m); i++) {
        if (m.error.len > 0) { /* Grace may have run out of funds. */
            return m.error.ptr[2] == 'T' ? CONVERTER_FAILED : INTERRUPTED;
        }
        if (i == POLLS_MAX) {
            vt_lsim_violation(b->c, "wrong migration: it never ends on %s",
                              b->c->name);
        }
        if (i == POLLS_MAX || b->c->is_closed || !vt_lsim_wait(b->c, POLL_MS)) {
            return INTERRUPTED;
        }
    }
    vt_lsim_count_timers(b->c, VT_TX_MIGRATION_STEP, 1);
    return FINISHED;
}

/* ---- the step ------------------------------------------------------------ */

/* Returns 0 if the chain has closed, has older rules, or Grace cannot pay. */
static int open_book(struct book *b, int has_bad_row)
{
    struct vt_lsim_chain *c = b->c;
    const struct vt_tx_invoke p = {.act = VT_INVOKE_DEPLOY,
                                   .code = store(c, 1, TILL)};
    struct vt_tills *m = vt_tills_of(c);
    int is_open = vt_lsim_send(c, VT_GRACE, VT_TX_INVOKE, &p) == VT_TX_DONE;

    b->address = m->book;
    for (int i = 0; is_open && i < ROWS; i++) {
        is_open = put(b, i, 9 - i);
    }
    return is_open && put(b, BAD_ROW, has_bad_row ? -4 : 1);
}

static void use_indexes(struct book *b)
{
    static const char *const good[] = {
        "e['deals',1,{'tag':'a'}]",
        "e['deals',2,{'tag':null}]",
        "e['deals',1,{'tag':'a'}]",
        "t['deals','byTag',['a'],null,null,null,false,5]",
        "t['notes','new',null,[12],[18],null,true,5]",
        "t['notes',null,null,null,null,'813300',false,5]"};
    static const char *const bad[] = {
        "e['deals',3,{'tag':'a'}]",
        "t['notes','old',null,null,null,null,false,5]",
        "t['notes',null,null,7,null,null,false,5]",
        "t['notes',null,null,null,null,'x',false,5]",
        "t['notes',null,null,null,null,null,null,5]"};

    for (size_t i = 0; i < sizeof good / sizeof *good; i++) {
        const uint32_t code = request(b, good[i]);

        if (code == VT_TX_RUN_FAILED) {
            vt_lsim_violation(b->c, "wrong verdict: %s refuses %s", b->c->name,
                              good[i]);
        }
        if (code != VT_TX_DONE) {
            return;
        }
    }
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        refuse(b, request(b, bad[i]), bad[i]);
    }
}

/* Returns 1 if the migration has been finished. */
static int handle_failure(struct book *b)
{
    const struct vt_tx_contract seal = {.act = VT_CONTRACT_SEAL,
                                        .contract = b->address};
    const struct vt_tx_manage retire = {.act = VT_MANAGE_RETIRE,
                                        .contract = b->address};

    check_rows(b);
    refuse(b, request(b, ""), "a call during a migration");
    refuse(b, vt_lsim_send(b->c, VT_GRACE, VT_TX_CONTRACT, &seal),
           "a seal during a migration");
    refuse(b, upgrade(b, 3, TILL), "a second migration during the first");
    if (vt_lsim_is(b->c, "then", "retire")) {
        (void)vt_lsim_send(b->c, VT_GRACE, VT_TX_MANAGE, &retire);
        return 0;
    }
    for (int i = BAD_ROW; i < ROWS; i++) {
        b->rows[i] *= 10;
    }
    return upgrade(b, 2, APPENDING) == VT_TX_DONE && await(b) == FINISHED;
}

void vt_book_migrate(struct vt_lsim_chain *c)
{
    const int fails = !vt_lsim_is(c, "then", "finish");
    struct book b = {.c = c};
    enum ending ending;

    if (!open_book(&b, fails)) {
        return;
    }
    check_index(&b);
    refuse(&b, upgrade(&b, 3, TILL), "a gap in the data versions");
    if (upgrade(&b, 2, PREFIXING) != VT_TX_DONE) {
        return;
    }
    for (int i = 0; i < (fails ? BAD_ROW : ROWS); i++) {
        b.rows[i] += 10;
    }
    ending = await(&b);
    if (ending != INTERRUPTED && (ending == CONVERTER_FAILED) != fails) {
        vt_lsim_violation(c, "wrong migration: its converter %s on %s",
                          fails ? "cannot fail" : "fails", c->name);
    }
    if (ending == INTERRUPTED || (fails && !handle_failure(&b))) {
        return;
    }
    /* The same data version converts nothing. */
    if (upgrade(&b, 2, PREFIXING) == VT_TX_DONE &&
        upgrade(&b, 2, TILL) == VT_TX_DONE) {
        use_indexes(&b);
    }
    check_rows(&b);
    check_index(&b);
}
