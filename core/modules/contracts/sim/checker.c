/* SPDX-License-Identifier: Apache-2.0
 *
 * checker.c - the steps that deploy, call and upgrade contracts of checker.h.
 */
#include "modules/contracts/sim/checker.h"

#include "modules/contracts/migration.h"
#include "modules/contracts/sim/model.h"

#define TAKES_FLAG ",'params':[{'name':'flag','type':'bool'}]}"
#define TIMERS ",{'name':'timers','key':['int'],'value':'int'}"
#define JOB ",{'name':'job'}"
#define MIGRATE ",{'name':'migrate'" TAKES_FLAG
#define CONVERTER                                                              \
    ",{'name':'migrateNotesV2','internal':true,'returns':'int','params':"      \
    "[{'name':'key','type':'int'},{'name':'old','type':'int'}]}"

static const char interface[] =
    "{'name':'Checker','data_version':%u,'storage':[{'name':'notes',"
    "'key':['int'],'value':'int','indexes':[{'name':'byValue'}]}%s],"
    "'methods':[{'name':'plan'},{'name':'loop'" TAKES_FLAG
    ",{'name':'bypass'" TAKES_FLAG
    ",{'name':'shuffle','internal':true,'reentrant':true}%s]}";

/* The parts that `interface` leaves open. */
struct version {
    uint32_t data;
    const char *storage, *methods;
};

static const struct version first = {1, TIMERS, JOB};

/* Without a version, the package has no interface. */
static struct vt_hash store(struct vt_lsim_chain *c, const struct version *v)
{
    struct vt_buf text = VT_BUF_INIT(VT_INTERFACE_MAX);
    struct vt_hash id;

    if (v != NULL) {
        (void)vt_buf_printf(&text, interface, v->data, v->storage, v->methods);
    }
    id = vt_book_store(c, VT_CHECKER, &text, vt_view_str(VT_CHECKER));
    vt_buf_fini(&text);
    return id;
}

/* Returns 1 if the transaction has had the wanted outcome. A code that is no
 * verdict means that the chain has closed, or refuses the fee or the size. */
static int expect(struct vt_lsim_chain *c, const struct vt_tx_invoke *p,
                  uint32_t wanted, const char *what)
{
    const uint32_t code = vt_lsim_send(c, VT_GRACE, VT_TX_INVOKE, p);

    if (code != wanted && (code == VT_TX_DONE || code == VT_TX_RUN_NO_GAS ||
                           vt_till_has_failed(code))) {
        vt_lsim_violation(c, "wrong verdict: %s answers %s with: %s", c->name,
                          what, vt_tx_code_text(code));
    }
    return code == wanted;
}

static int deploy(struct vt_lsim_chain *c, const struct version *v)
{
    struct vt_tx_invoke p = {.act = VT_INVOKE_DEPLOY};

    if (vt_rules_version(c->rules) < VT_RULES_CONTRACT_DATA) {
        return 0;
    }
    p.code = store(c, v);
    return expect(c, &p, VT_TX_DONE, "a checker's deployment");
}

static int call(struct vt_lsim_chain *c, const char *input, uint32_t wanted)
{
    const struct vt_tx_invoke p = {.act = VT_INVOKE_CALL,
                                   .contract = vt_tills_of(c)->book,
                                   .input = vt_view_str(input)};

    return expect(c, &p, wanted, input);
}

void vt_checker_use_host(struct vt_lsim_chain *c)
{
    if (deploy(c, NULL)) {
        (void)call(c, "[\"storage\"]", VT_TX_DONE);
        (void)call(c, "[\"calls\"]", VT_TX_DONE);
        (void)call(c, "[\"digests\"]", VT_TX_DONE);
    }
}

void vt_checker_loop(struct vt_lsim_chain *c)
{
    if (deploy(c, &first)) {
        (void)call(c, "[\"loop\",false]", VT_TX_DONE);
        (void)call(c, "[\"loop\",true]", VT_TX_DONE);
        (void)call(c, "[\"bypass\",true]", VT_TX_RUN_FAILED);
        (void)call(c, "[\"bypass\",false]", VT_TX_RUN_REVERTED);
    }
}

/* ---- upgrades ------------------------------------------------------------ */

enum argument { NONE, KEEPS, CANCELS, CONFIRMS };

/* They are tried in this order, while a timer for `job` waits. */
static const struct upgrade {
    const char *what;
    struct version version;
    enum argument argument;
    uint32_t code;
} upgrades[] = {
    {"a lost method", {2, TIMERS, ""}, NONE, VT_TX_INCOMPATIBLE},
    {"a timer for a view",
     {2, TIMERS, ",{'name':'job','view':true}"},
     NONE,
     VT_TX_INCOMPATIBLE},
    {"a kept timer", {2, TIMERS, MIGRATE}, KEEPS, VT_TX_INCOMPATIBLE},
    {"lost rows", {2, "", JOB}, NONE, VT_TX_INCOMPATIBLE},
    {"an idle migrate", {1, TIMERS, JOB MIGRATE}, NONE, VT_TX_BAD_MIGRATION},
    {"a cancelled timer", {2, TIMERS, MIGRATE}, CANCELS, VT_TX_DONE},
    {"an idle converter", {2, TIMERS, CONVERTER}, NONE, VT_TX_BAD_MIGRATION},
    {"idle arguments", {2, TIMERS, JOB MIGRATE}, KEEPS, VT_TX_BAD_MIGRATION},
    {"a late converter", {3, TIMERS, CONVERTER}, NONE, VT_TX_BAD_MIGRATION},
    {"a second migrate", {3, TIMERS, MIGRATE}, KEEPS, VT_TX_BAD_MIGRATION},
    {"a confirmed migrate", {3, TIMERS, MIGRATE}, CONFIRMS, VT_TX_DONE}};

static int upgrade(struct vt_lsim_chain *c, const struct upgrade *u)
{
    struct vt_tx_invoke p = {.act = VT_INVOKE_UPGRADE,
                             .code = store(c, &u->version),
                             .contract = vt_tills_of(c)->book};
    struct vt_buf input = VT_BUF_INIT(VT_TX_MAX);
    int is_as_wanted;

    if (u->argument != NONE) {
        (void)vt_buf_printf(&input, "[\"migrate\",%s]",
                            u->argument == CANCELS ? "true" : "false");
    }
    if (u->argument == CONFIRMS) {
        vt_upgrade_confirm(&input);
    }
    p.input = vt_buf_view(&input);
    is_as_wanted = expect(c, &p, u->code, u->what);
    vt_buf_fini(&input);
    return is_as_wanted;
}

void vt_checker_upgrade(struct vt_lsim_chain *c)
{
    struct vt_tx_transfer fee = {
        .asset = vt_asset_gas,
        .amount = vt_amount_u64(VT_CHECKER_TIMER_GAS + VT_TILL_LOAD_GAS_MAX)};
    int goes_on = deploy(c, &first);

    fee.to = vt_tills_of(c)->book;
    goes_on = goes_on &&
              vt_lsim_send(c, VT_GRACE, VT_TX_TRANSFER, &fee) == VT_TX_DONE &&
              call(c, "[\"plan\"]", VT_TX_DONE);
    for (size_t i = 0; goes_on && i < sizeof upgrades / sizeof *upgrades; i++) {
        goes_on = upgrade(c, &upgrades[i]);
    }
}
