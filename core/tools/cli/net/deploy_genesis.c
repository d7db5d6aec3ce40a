/* SPDX-License-Identifier: Apache-2.0
 *
 * deploy_genesis.c - the genesis files of a deployment's chains.
 *
 * admin/NAME.ini is what a chain was founded with, and never changes. Later
 * runs keep its values for all that the governors change on the chain, take the
 * rest from the deployment, and refuse if that gives another chain id.
 */
#include "base/bytes.h"
#include "base/typed.h"
#include "chain/epoch/follow.h"
#include "chain/setup.h"
#include "cli/net/deploy.h"
#include "cli/plugins.h"
#include "config/chain_reading.h"
#include "config/governed.h"
#include "net/loop.h"
#include "plugin/search.h"

#include <string.h>
#include <strings.h>

#define HEAD                                                                   \
    "; The genesis file. `vtchain config defaults chain` lists every "         \
    "option.\n"
#define OPERATOR_GAS "1000000" /* so that it can pay fees and sponsor */

/* ---- what the deployment describes --------------------------------------- */

/* The paper names the fees and who gets them, but no amounts. These are in
 * smallest units of a gas asset with eight decimal places. */
static void set_economy(enum vt_economy economy, struct vt_doc *ini)
{
    static const char *const fees[][2] = {
        {"transfer", "100000"},    {"asset", "1000000000"},
        {"contract", "100000000"}, {"application", "1000000000"},
        {"rent", "10000"},         {"data_share", "50"},
        {"data_reward", "20"}};

    vt_doc_set(ini, "economy", "token", "BVC");
    vt_doc_set(ini, "economy", "token_supply", "1000000000");
    if (economy == VT_ECONOMY_FREE) {
        vt_doc_set(ini, "economy", "burn_rate", "0");
    }
    for (size_t i = 0;
         economy == VT_ECONOMY_PAPER && i < sizeof fees / sizeof fees[0]; i++) {
        vt_doc_set(ini, "fees", fees[i][0], "%s", fees[i][1]);
    }
}

/* A newer program must not change what an older one chose by default. */
static void set_defaults(const struct vt_deploy *run,
                         const struct vt_deployment_chain *chain,
                         const struct vt_doc *founded, struct vt_doc *ini)
{
    static const char *const kept[][2] = {{"chain", "rules"},
                                          {"chain", "genesis_time"},
                                          {"chain", "engines"},
                                          {"contracts", "block_gas"}};

    vt_doc_set(ini, "chain", "name", "%s", chain->name);
    if (chain != run->file.chains) {
        vt_doc_set(ini, "chain", "parent", "main");
    }
    vt_doc_set(ini, "chain", "rules", "%u", VT_RULES_NEWEST);
    vt_doc_set(ini, "chain", "consensus", "universal");
    vt_doc_set(ini, "chain", "genesis_time", "%lld",
               (long long)(vt_clock_wall_ms() - VT_NET_CLOCK_SKEW_MS));
    vt_doc_set(ini, "chain", "engines", "%s", vt_cli_default_vm(run->registry));
    vt_doc_set(ini, "contracts", "block_gas", "%u", VT_CONTRACT_BLOCK_GAS);
    for (size_t i = 0; i < sizeof kept / sizeof kept[0]; i++) {
        const char *value = vt_doc_value(founded, kept[i][0], kept[i][1], NULL);

        if (value != NULL) {
            vt_doc_set(ini, kept[i][0], kept[i][1], "%s", value);
        }
    }
    vt_doc_set(ini, "channel", "access", "%s",
               chain->is_listed ? "listed" : "open");
    set_economy(chain->economy, ini);
    vt_doc_set(ini, "registrars", VT_DEPLOY_OPERATOR, "%s", run->operator);
    vt_doc_set(ini, "governors", VT_DEPLOY_OPERATOR, "%s", run->operator);
}

/* A host that is no founding validator reads a listed chain by its name. So
 * does one that is still handing over. */
static void set_hosts(const struct vt_deploy *run,
                      const struct vt_deployment_chain *chain,
                      const struct vt_doc *founded, struct vt_doc *ini)
{
    const uint64_t readers =
        chain->hosts | run->kept.chains[chain - run->file.chains];

    for (size_t i = 0; i < run->host_count; i++) {
        const struct vt_net_host *host = &run->file.inventory.hosts[i];
        const int votes = (chain->validators & VT_HOST_BIT(i)) != 0;
        const int is_founder =
            founded->first == NULL ||
            strcmp(vt_doc_value(founded, "validators", host->name, ""),
                   host->public_key) == 0;

        if (votes) {
            vt_doc_set(ini, "validators", host->name, "%s", host->public_key);
        }
        if (chain->is_listed && (readers & VT_HOST_BIT(i)) != 0 &&
            !(votes && is_founder)) {
            vt_doc_extend(ini, "channel", "certificates", host->name);
        }
    }
}

struct ledger {
    const char *symbols[2]; /* of the token and the gas asset */
    uint32_t decimals[2];
    struct vt_amount left; /* of the token's supply */
    int has_gas;           /* the operator */
};

static int read_economy(struct vt_deploy *run, const struct vt_doc *ini,
                        struct ledger *out)
{
    static const char *const keys[] = {"token_decimals", "gas_decimals"};
    const struct vt_doc_row *supply =
        vt_doc_find(ini, "economy", "token_supply");
    struct vt_err err = VT_ERR_INIT;

    out->symbols[0] = vt_doc_value(ini, "economy", "token", "");
    out->symbols[1] = vt_doc_value(ini, "economy", "gas", "BVG");
    for (size_t i = 0; i < 2; i++) {
        uint64_t places = 8; /* the loader reports a bad value */

        (void)vt_typed_u64(vt_doc_value(ini, "economy", keys[i], "8"), &places,
                           NULL);
        out->decimals[i] = places > 18 ? 8 : (uint32_t)places;
    }
    if (supply == NULL) {
        return vt_cli_no_memory(run->cli);
    }
    return vt_typed_amount(supply->value, out->decimals[0], &out->left, &err) ==
                   VT_OK
               ? 0
               : vt_cli_bad_input(run->cli, "%s: token_supply: %s",
                                  supply->where, err.text);
}

static void add_funds(const char *address, struct vt_amount amount,
                      const struct ledger *ledger, int is_gas,
                      const char *where, struct vt_doc *ini)
{
    char number[64];
    char value[192];

    vt_amount_format(amount, ledger->decimals[is_gas], number);
    (void)snprintf(value, sizeof value, "%s %s", number,
                   ledger->symbols[is_gas]);
    vt_doc_add(ini, &(struct vt_doc_row){.section = "genesis",
                                         .key = address,
                                         .value = value,
                                         .where = where});
}

/* ACCOUNT = AMOUNT SYMBOL. The operator's tokens are what is left. */
static int read_funds(struct vt_deploy *run, const struct vt_doc_row *row,
                      struct ledger *ledger, struct vt_doc *ini)
{
    const char *space = strrchr(row->value, ' ');
    const char *symbol = space == NULL ? "" : space + 1;
    const int is_gas = strcmp(symbol, ledger->symbols[1]) == 0;
    const int is_operator = strcasecmp(row->key, VT_DEPLOY_OPERATOR) == 0;
    struct vt_err err = VT_ERR_INIT;
    struct vt_amount amount;
    char number[VT_TYPED_SIZE];

    if ((!is_gas && strcmp(symbol, ledger->symbols[0]) != 0) ||
        !vt_trim_copy(row->value, space, number, sizeof number)) {
        return vt_cli_bad_input(run->cli,
                                "%s: write an amount and then %s or %s, as in "
                                "`100 %s`",
                                row->where, ledger->symbols[0],
                                ledger->symbols[1], ledger->symbols[0]);
    }
    if (vt_typed_amount(number, ledger->decimals[is_gas], &amount, &err) !=
        VT_OK) {
        return vt_cli_bad_input(run->cli, "%s: %s", row->where, err.text);
    }
    if (is_operator && !is_gas) {
        return vt_cli_bad_input(run->cli,
                                "%s: the governor gets all %s that others do "
                                "not; remove this row",
                                row->where, symbol);
    }
    if (!is_gas && !vt_amount_sub(ledger->left, amount, &ledger->left)) {
        return vt_cli_bad_input(run->cli,
                                "%s: the funds exceed the supply of %s; raise "
                                "economy.token_supply",
                                row->where, symbol);
    }
    ledger->has_gas |= is_operator;
    add_funds(is_operator ? run->operator: row->key, amount, ledger, is_gas,
              row->where, ini);
    return 0;
}

static int set_funds(struct vt_deploy *run,
                     const struct vt_deployment_chain *chain,
                     struct vt_doc *ini)
{
    struct ledger ledger = {.has_gas = 0};
    struct vt_amount gas;
    char section[64];
    int code = read_economy(run, ini, &ledger);

    (void)snprintf(section, sizeof section, "funds.%s", chain->name);
    VT_DOC_FOR (row, &run->file.source) {
        if (code == 0 && strcmp(row->section, section) == 0) {
            code = read_funds(run, row, &ledger, ini);
        }
    }
    if (code == 0 && !vt_amount_is_zero(ledger.left)) {
        add_funds(run->operator, ledger.left, &ledger, 0, chain->where, ini);
    }
    if (code == 0 && !ledger.has_gas &&
        vt_doc_find(ini, "economy", "gas_supply") == NULL &&
        vt_typed_amount(OPERATOR_GAS, ledger.decimals[1], &gas, NULL) ==
            VT_OK) {
        add_funds(run->operator, gas, &ledger, 1, chain->where, ini);
    }
    return code;
}

static int describe(struct vt_deploy *run,
                    const struct vt_deployment_chain *chain,
                    const struct vt_doc *founded, struct vt_doc *ini)
{
    set_defaults(run, chain, founded, ini);
    vt_deployment_pass_on(&run->file, chain->section, "chain", ini);
    VT_DOC_FOR (row, ini) {
        if (row->where[0] != '\0' &&
            (vt_list_has("validators genesis", row->section) ||
             (strcmp(row->section, "channel") == 0 &&
              strcmp(row->key, "access") == 0) ||
             (strcmp(row->section, "chain") == 0 &&
              vt_list_has("name parent", row->key)))) {
            return vt_cli_bad_input(
                run->cli,
                "%s: the deployment decides this itself; use the section's "
                "name, `validators`, `access` and [funds.%s]",
                row->where, chain->name);
        }
    }
    set_hosts(run, chain, founded, ini);
    return set_funds(run, chain, ini);
}

/* ---- what may change ----------------------------------------------------- */

/* Rows of [engine.NAME] are mostly a node's own, so they go to the hosts. */
static int is_changed_on_chain(const struct vt_doc_row *row)
{
    return vt_list_has("validators channel", row->section) ||
           (strncmp(row->section, "engine.", 7) != 0 &&
            vt_is_governed(VT_RULES_NEWEST, row->section, row->key));
}

/* An account may have several rows in [genesis]. */
static struct vt_doc_row *counterpart(const struct vt_doc *doc,
                                      const struct vt_doc_row *row)
{
    const int is_funds = strcmp(row->section, "genesis") == 0;

    VT_DOC_FOR (other, doc) {
        if (!other->is_taken && strcmp(other->section, row->section) == 0 &&
            strcmp(other->key, row->key) == 0 &&
            (!is_funds || strcmp(other->value, row->value) == 0)) {
            return other;
        }
    }
    return NULL;
}

/* Keeps the order of the founding file, so that equal runs give equal text. */
static void merge(const struct vt_doc *founded, const struct vt_doc *wanted,
                  struct vt_doc *out)
{
    VT_DOC_FOR (row, founded) {
        struct vt_doc_row *now =
            is_changed_on_chain(row) ? row : counterpart(wanted, row);

        if (now != NULL) {
            vt_doc_add(out, now);
            now->is_taken = 1;
        }
    }
    VT_DOC_FOR (row, wanted) {
        if (!row->is_taken && !is_changed_on_chain(row)) {
            vt_doc_add(out, row);
        }
    }
}

static vt_status on_parameter(void *ctx, const char *section, const char *key,
                              const char *value, const char *where,
                              struct vt_err *err)
{
    (void)where;
    (void)err;
    if (vt_is_governed(VT_RULES_NEWEST, section, key)) {
        vt_doc_set(ctx, section, key, "%s", value);
    }
    return VT_OK;
}

/* Loads a document as a node would. Gives its two ids, and its parameters
 * unless that is NULL. */
static int inspect(struct vt_deploy *run, struct vt_doc *doc, const char *where,
                   struct vt_hash ids[2], struct vt_doc *parameters)
{
    static const char name[] = "<genesis>";
    SCOPED_BUF text = VT_BUF_INIT(VT_DEPLOY_TEXT_MAX);
    SCOPED_BUF message = VT_BUF_INIT(VT_DEPLOY_TEXT_MAX);
    struct vt_setup *setup = NULL;
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    vt_doc_print(doc, &text);
    if (vt_deploy_check(run, doc, &text, where) != 0) {
        return run->cli->exit_code;
    }
    status =
        vt_cli_setup(run->registry, name, vt_buf_view(&text), &setup, &err);
    if (status == VT_OK) {
        status = vt_setup_id(setup, &ids[0], &ids[1], &err);
    }
    if (status == VT_OK && parameters != NULL) {
        vt_governed_list(setup->config, on_parameter, parameters);
    }
    vt_setup_free(setup);
    vt_doc_relocate(doc, name, where, err.text, &message);
    return status == VT_OK
               ? 0
               : vt_cli_bad_input(run->cli, "%s", vt_buf_text(&message));
}

static int is_local(const struct vt_doc_row *row)
{
    char section[128];
    char key[128];
    const struct vt_config_row probe = {.section = section, .key = key};

    (void)snprintf(section, sizeof section, "%s", row->section);
    (void)snprintf(key, sizeof key, "%s", row->key);
    return vt_chain_is_local_row(&probe) || strcmp(key, "cache") == 0 ||
           (strncmp(section, "engine.", 7) == 0 && strcmp(key, "mode") == 0);
}

/* The first row of `doc` that is part of the chain id and not in `other`. */
static const struct vt_doc_row *first_own(const struct vt_doc *doc,
                                          const struct vt_doc *other)
{
    VT_DOC_FOR (row, doc) {
        if (!is_local(row) && !vt_doc_has(other, row)) {
            return row;
        }
    }
    return NULL;
}

static int refuse_change(struct vt_deploy *run,
                         const struct vt_deployment_chain *chain,
                         const struct vt_doc *founded,
                         const struct vt_doc *merged)
{
    const struct vt_doc_row *added = first_own(merged, founded);
    const struct vt_doc_row *row =
        added != NULL ? added : first_own(founded, merged);

    row = row != NULL ? row : merged->first;
    return vt_cli_fail(
        run->cli, VT_EXIT_BAD_INPUT, "genesis",
        "%s: [%s] %s is part of the genesis of %s, which cannot change; "
        "%s/" VT_NET_ADMIN "/%s.ini has the value to put back. %s",
        added != NULL && added->where[0] != '\0' ? added->where : chain->where,
        row->section, row->key, chain->name, run->dir, chain->name,
        strncmp(row->section, "consensus", 9) == 0 ||
                strcmp(row->key, "consensus") == 0
            ? "`vtchain chain switch` changes the consensus of a running chain"
            : "To start afresh, use another name for a subchain, or another "
              "--out");
}

/* Either may be a plugin's id. */
static bool is_same_plugin(const struct vt_deploy *run, const char *a,
                           const char *b)
{
    char names[2][VT_PLUGIN_NAME_SIZE];

    return strcasecmp(vt_registry_name(run->registry, a, names[0]),
                      vt_registry_name(run->registry, b, names[1])) == 0;
}

/* A node would find its store empty. */
static int check_stores(struct vt_deploy *run,
                        const struct vt_deployment_chain *chain,
                        const struct vt_doc *founded,
                        const struct vt_doc *merged)
{
    static const char *const stores[][2] = {{"storage", "leveldb"},
                                            {"log_storage", "segment"}};

    for (size_t i = 0; i < 2; i++) {
        const char *key = stores[i][0];
        const char *first = vt_doc_value(founded, "chain", key, stores[i][1]);
        const struct vt_doc_row *row = vt_doc_find(merged, "chain", key);

        if (!is_same_plugin(run, first,
                            row == NULL ? stores[i][1] : row->value)) {
            return vt_cli_fail(
                run->cli, VT_EXIT_BAD_INPUT, "genesis",
                "%s: the nodes keep %s with `%s = %s`. Move its data on each "
                "host with `vtchain db migrate`, and then set that key in "
                "%s/" VT_NET_ADMIN "/%s.ini too",
                row == NULL ? chain->where : row->where, chain->name, key,
                first, run->dir, chain->name);
        }
    }
    return 0;
}

/* They may hold a database's password, and another organisation has its own. */
static void print_without_stores(const struct vt_doc *doc, struct vt_buf *out)
{
    SCOPED_DOC shared = {.first = NULL};

    VT_DOC_FOR (row, doc) {
        if (strncmp(row->section, "storage.", 8) != 0 &&
            strncmp(row->section, "ledger.", 7) != 0 &&
            !(strcmp(row->section, "chain") == 0 &&
              vt_list_has("storage log_storage", row->key))) {
            vt_doc_add(&shared, row);
        }
    }
    (void)vt_buf_printf(out, HEAD);
    vt_doc_print(&shared, out);
}

static int compare(struct vt_deploy *run, size_t index, struct vt_doc *founded)
{
    const struct vt_deployment_chain *chain = &run->file.chains[index];
    struct vt_deploy_chain *c = &run->chains[index];
    SCOPED_DOC merged = {.first = NULL};
    struct vt_hash first[2];
    struct vt_hash now[2];

    merge(founded, &c->wanted, &merged);
    if (check_stores(run, chain, founded, &merged) != 0 ||
        inspect(run, founded, chain->where, first, NULL) != 0 ||
        inspect(run, &merged, chain->where, now, NULL) != 0) {
        return run->cli->exit_code;
    }
    if (memcmp(first, now, sizeof first) != 0 ||
        !is_same_plugin(run, vt_doc_value(founded, "chain", "consensus", ""),
                        vt_doc_value(&merged, "chain", "consensus", ""))) {
        return refuse_change(run, chain, founded, &merged);
    }
    (void)vt_buf_printf(&c->genesis, HEAD);
    vt_doc_print(&merged, &c->genesis);
    print_without_stores(&merged, &c->genesis_of_others);
    c->id = first[0];
    return 0;
}

/* ---- the chains ---------------------------------------------------------- */

static void copy_rows(const struct vt_doc *from, int only_on_chain,
                      struct vt_doc *to)
{
    VT_DOC_FOR (row, from) {
        if (!only_on_chain || is_changed_on_chain(row)) {
            vt_doc_add(to, row);
        }
    }
}

static void report_pending(struct vt_deploy *run, size_t index)
{
    SCOPED_DOC before = {.first = NULL};
    SCOPED_DOC after = {.first = NULL};
    int differs;

    copy_rows(&run->chains[index].applied, 1, &before);
    copy_rows(&run->chains[index].wanted, 1, &after);
    differs = before.count != after.count;
    VT_DOC_FOR (row, &after) {
        differs |= !vt_doc_has(&before, row);
    }
    run->chains[index].is_pending = differs;
    if (differs) {
        vt_deploy_report(run, "govern", run->file.chains[index].name, &before,
                         &after);
    }
}

static void find_volatile_log(struct vt_deploy *run,
                              const struct vt_deployment_chain *chain,
                              const char *storage)
{
    const struct vt_module *module;

    if (vt_registry_load(run->registry, storage, VT_KIND_STORAGE, &module,
                         nullptr) == VT_OK &&
        (module->storage->flags & VT_SF_VOLATILE) != 0) {
        (void)vt_buf_printf(&run->grave,
                            "%s: with `log_storage = %s`, a node of %s loses "
                            "its final blocks and their payments when it "
                            "stops.\n",
                            chain->where, storage, chain->name);
    }
}

/* A chain that exists must go on running, so only a new one is judged. */
static int check_founding(struct vt_deploy *run,
                          const struct vt_deployment_chain *chain,
                          const struct vt_buf *text)
{
    struct vt_setup *setup = nullptr;
    struct vt_err err = VT_ERR_INIT;
    vt_status status = vt_cli_setup(run->registry, chain->name,
                                    vt_buf_view(text), &setup, &err);

    if (status == VT_OK) {
        const struct vt_chain_args args = vt_setup_chain_args(setup);

        find_volatile_log(run, chain, setup->config->log_storage);
        status = vt_follow_check_genesis(&args, &err);
    }
    vt_setup_free(setup);
    return status == VT_OK
               ? 0
               : vt_cli_bad_input(run->cli, "%s: %s", chain->where, err.text);
}

/* A host's copy without the original means that the original was lost. */
static int found(struct vt_deploy *run, size_t index, const char *path,
                 struct vt_doc *founded)
{
    const char *name = run->file.chains[index].name;
    SCOPED_BUF text = VT_BUF_INIT(VT_DEPLOY_TEXT_MAX);
    char other[PATH_MAX];

    for (size_t i = 0; i < run->file.inventory.count; i++) {
        if (vt_deploy_exists(
                vt_deploy_path(run, other, VT_DEPLOY_WRITTEN "/%s/%s.ini",
                               run->file.inventory.hosts[i].name, name))) {
            return vt_cli_failed(run->cli,
                                 "%s is missing, and a new one would make "
                                 "another chain; copy %s there",
                                 path, other);
        }
    }
    if (vt_deploy_check_name(run, &run->file.chains[index]) != 0) {
        return run->cli->exit_code;
    }
    copy_rows(&run->chains[index].wanted, 0, founded);
    (void)vt_buf_printf(&text, HEAD);
    vt_doc_print(founded, &text);
    if (check_founding(run, &run->file.chains[index], &text) != 0) {
        return run->cli->exit_code;
    }
    (void)snprintf(other, sizeof other, VT_NET_ADMIN "/%s.ini", name);
    vt_deploy_report(run, "create", other, NULL, NULL);
    return text.failed != VT_OK ? vt_cli_no_memory(run->cli)
                                : vt_deploy_save(run, path, vt_buf_view(&text));
}

static uint64_t find_latecomers(const struct vt_deploy *run,
                                const struct vt_doc *founded)
{
    uint64_t hosts = 0;

    for (size_t i = 0; i < run->host_count; i++) {
        const struct vt_net_host *host = &run->file.inventory.hosts[i];

        if (strcmp(vt_doc_value(founded, "validators", host->name, ""),
                   host->public_key) != 0 &&
            !vt_list_has(vt_doc_value(founded, "channel", "certificates", ""),
                         host->name)) {
            hosts |= VT_HOST_BIT(i);
        }
    }
    return hosts;
}

static int plan_chain(struct vt_deploy *run, size_t index)
{
    const struct vt_deployment_chain *chain = &run->file.chains[index];
    struct vt_deploy_chain *c = &run->chains[index];
    SCOPED_DOC founded = {.first = NULL};
    struct vt_hash ids[2];
    char path[PATH_MAX];
    char record[PATH_MAX];

    c->genesis = (struct vt_buf)VT_BUF_INIT(VT_DEPLOY_TEXT_MAX);
    c->genesis_of_others = c->genesis;
    (void)vt_deploy_path(run, path, VT_NET_ADMIN "/%s.ini", chain->name);
    if (vt_deploy_read(run, path, &founded) != 0 ||
        describe(run, chain, &founded, &c->wanted) != 0 ||
        inspect(run, &c->wanted, chain->where, ids, &c->wanted_parameters) !=
            0 ||
        (founded.first == NULL && found(run, index, path, &founded) != 0) ||
        vt_deploy_read(run, vt_deploy_record(run, chain, "chain", "", record),
                       &c->applied) != 0) {
        return run->cli->exit_code;
    }
    if (c->applied.first == NULL) {
        copy_rows(&founded, 0, &c->applied);
    }
    if (compare(run, index, &founded) != 0 ||
        inspect(run, &c->applied, chain->where, ids, &c->applied_parameters) !=
            0) {
        return run->cli->exit_code;
    }
    c->quorum = vt_net_quorum_of(
        run->registry, vt_doc_value(&founded, "chain", "consensus", ""));
    c->latecomers = chain->is_listed ? find_latecomers(run, &founded) : 0;
    report_pending(run, index);
    return c->genesis.failed == VT_OK && c->genesis_of_others.failed == VT_OK
               ? 0
               : vt_cli_no_memory(run->cli);
}

int vt_deploy_chains(struct vt_deploy *run)
{
    int code = vt_deploy_end_chains(run);

    for (size_t i = 0; i < run->file.chain_count && code == 0; i++) {
        code = plan_chain(run, i);
    }
    return code;
}

void vt_deploy_chains_fini(struct vt_deploy *run)
{
    for (size_t i = 0; i < run->file.chain_count; i++) {
        struct vt_deploy_chain *c = &run->chains[i];

        vt_doc_fini(&c->wanted);
        vt_doc_fini(&c->applied);
        vt_doc_fini(&c->wanted_parameters);
        vt_doc_fini(&c->applied_parameters);
        vt_buf_fini(&c->genesis);
        vt_buf_fini(&c->genesis_of_others);
    }
}
