/* SPDX-License-Identifier: Apache-2.0
 *
 * check_validate_outer.c - virtual machines, adapters and services that break
 * the contract are found out, each with the rule; honest ones are not.
 */
#include "unit/suite.h"

#include <vt/extension.h>

#include "base/log.h"
#include "base/status.h"
#include "plugin/host.h"

#include <string.h>

enum mood {
    HONEST,
    DEAF,      /* asks on after the host refused */
    PROUD,     /* calls itself done after that */
    GREEDY,    /* has more gas left than it got */
    SILENT,    /* refuses code and does not say why */
    EMPTY,     /* VT_OK without an instance */
    CHATTY,    /* another note after put refused one */
    BACKWARDS, /* a position before the one asked for */
    UNSURE,    /* no verdict */
    HASTY,     /* events it never got are safe */
    LATE,      /* speaks after its end */
    MODEST     /* a status that put does not have */
};

static enum mood mood;
static char said[200]; /* the last violation */
static struct vt_module module;
static const struct vt_host *host;

static void on_log(void *ctx, uint32_t level, const char *subsystem,
                   const char *line)
{
    (void)ctx;
    (void)subsystem;
    ck_assert_uint_eq(level, VT_LOG_PLUGIN_MISBEHAVING);
    (void)strncpy(said, line, sizeof said - 1);
}

/* Puts a plugin with this one table behind the validating host. */
static void wrap(enum vt_plugin_kind kind, enum mood m)
{
    const struct vt_host_args args = {
        .module = &module, .kind = kind, .host_name = "t", .chain_name = "c"};

    module.stem = "sloppy";
    vt_validate_module(&module);
    host = vt_host_new(&args);
    ck_assert_ptr_nonnull(host);
    vt_log_set_sink(on_log, NULL);
    said[0] = '\0';
    mood = m;
}

/* rule NULL: nothing was found. */
static void expect(const char *rule)
{
    if (rule == NULL) {
        ck_assert_str_eq(said, "");
    } else {
        ck_assert_msg(strncmp(said, rule, strlen(rule)) == 0,
                      "mood %d: '%s', not %s", (int)mood, said, rule);
    }
    vt_host_free(host);
}

/* ---- a virtual machine --------------------------------------------------- */

struct vt_vm {
    int unused;
};
static struct vt_vm a_machine;

static vt_status m_create(const struct vt_host *h, const struct vt_cfg *cfg,
                          struct vt_vm **out, struct vt_err *err)
{
    (void)h;
    (void)cfg;
    (void)err;
    *out = mood == EMPTY ? NULL : &a_machine;
    return VT_OK;
}

static void m_destroy(struct vt_vm *vm)
{
    ck_assert_ptr_eq(vm, &a_machine);
}

static vt_status m_validate(struct vt_vm *vm, uint64_t revision,
                            struct vt_view code, uint32_t *verdict,
                            struct vt_err *err)
{
    (void)vm;
    (void)revision;
    (void)code;
    err->text[0] = mood == SILENT ? '\0' : 'n';
    *verdict = VT_BAD;
    return VT_OK;
}

static vt_status m_execute(struct vt_vm *vm, const struct vt_code *code,
                           const struct vt_vm_state *state, struct vt_xctx *x,
                           const struct vt_vm_call *call,
                           struct vt_vm_result *result, struct vt_sink *output)
{
    uint8_t word[32];

    (void)vm;
    (void)code;
    (void)output;
    result->gas_left = mood == GREEDY ? call->gas + 1 : 0;
    if (mood == GREEDY) {
        return VT_OK;
    }
    ck_assert_int_eq(state->balance(x, call->self, word), VT_E_LIMIT);
    if (mood == DEAF) {
        (void)state->balance(x, call->self, word);
    }
    result->outcome = mood == PROUD ? VT_OUT_DONE : VT_OUT_TRAP;
    return VT_OK;
}

static vt_status refuse(struct vt_xctx *x, const uint8_t account[32],
                        uint8_t out_be[32])
{
    ck_assert_ptr_null(x); /* the host's own, not the validator's */
    ck_assert_uint_eq(account[0], 1);
    memset(out_be, 0, 32);
    return VT_E_LIMIT;
}

static void run_machine(enum mood m, const char *rule)
{
    static const struct vt_vm_engine own = {
        .size = VT_UPTO(struct vt_vm_engine, sample_len),
        .create = m_create,
        .destroy = m_destroy,
        .validate = m_validate,
        .execute = m_execute};
    static const struct vt_vm_state state = {
        .size = VT_UPTO(struct vt_vm_state, block), .balance = refuse};
    const struct vt_vm_call call = {
        .size = sizeof call, .gas = 10, .self = {1}};
    struct vt_vm_result result = {.size = sizeof result};
    struct vt_err err = VT_ERR_INIT;
    struct vt_view none = {NULL, 0};
    struct vt_vm *vm = NULL;
    uint32_t verdict;
    vt_status status;

    module.engine = &own;
    wrap(VT_KIND_ENGINE, m);
    status = module.engine->create(host, NULL, &vm, &err);
    ck_assert_int_eq(status == VT_OK, m != EMPTY);
    if (status == VT_OK) {
        (void)module.engine->validate(vm, 1, none, &verdict, &err);
        (void)module.engine->execute(vm, NULL, &state, NULL, &call, &result,
                                     NULL);
        module.engine->destroy(vm);
    }
    expect(rule);
}

START_TEST(machines)
{
    run_machine(HONEST, NULL);
    run_machine(DEAF, "R44: execute: balance after");
    run_machine(PROUD, "R44: execute: outcome 0 after");
    run_machine(GREEDY, "R44: execute: outcome 0 leaves 11 of 10");
    run_machine(SILENT, "R24: validate");
    run_machine(EMPTY, "R29: create");
}
END_TEST

/* ---- an adapter ---------------------------------------------------------- */

struct vt_st {
    int unused;
};
static struct vt_st an_adapter;

static vt_status a_create(const struct vt_host *h, const struct vt_cfg *cfg,
                          struct vt_st **out, struct vt_err *err)
{
    (void)h;
    (void)cfg;
    (void)err;
    *out = &an_adapter;
    return VT_OK;
}

static void a_destroy(struct vt_st *st)
{
    ck_assert_ptr_eq(st, &an_adapter);
}

static vt_status a_poll(struct vt_st *st, uint64_t since, uint64_t *next,
                        vt_status (*put)(void *ctx,
                                         const struct vt_st_note *note),
                        void *ctx)
{
    const struct vt_st_note note = {.size = VT_UPTO(struct vt_st_note, proof)};
    vt_status status = put(ctx, &note);

    (void)st;
    if (mood == CHATTY) {
        status = put(ctx, &note);
    }
    *next = mood == BACKWARDS ? since - 1 : since;
    return mood == BACKWARDS ? VT_OK : status;
}

static vt_status a_check(const struct vt_host *h, const struct vt_cfg *cfg,
                         const struct vt_st_note *note, uint32_t *verdict,
                         struct vt_err *err)
{
    (void)h;
    (void)cfg;
    (void)note;
    (void)err;
    *verdict = mood == UNSURE ? 7 : VT_BAD;
    return VT_OK;
}

static vt_status on_note(void *ctx, const struct vt_st_note *note)
{
    (void)ctx;
    (void)note;
    return mood == BACKWARDS ? VT_OK : VT_E_NOMEM;
}

static void run_adapter(enum mood m, const char *rule)
{
    static const struct vt_settlement own = {
        .size = VT_UPTO(struct vt_settlement, cost),
        .create = a_create,
        .destroy = a_destroy,
        .poll = a_poll,
        .check_proof = a_check};
    const struct vt_st_note note = {.size = VT_UPTO(struct vt_st_note, proof)};
    struct vt_err err = VT_ERR_INIT;
    struct vt_st *st = NULL;
    uint64_t next = 0;
    uint32_t verdict = 0;

    module.settlement = &own;
    wrap(VT_KIND_SETTLEMENT, m);
    ck_assert_int_eq(module.settlement->create(host, NULL, &st, &err), VT_OK);
    (void)module.settlement->poll(st, 5, &next, on_note, NULL);
    (void)module.settlement->check_proof(host, NULL, &note, &verdict, &err);
    module.settlement->destroy(st);
    expect(rule);
}

START_TEST(adapters)
{
    run_adapter(HONEST, NULL);
    run_adapter(CHATTY, "R45: poll: a note after");
    run_adapter(BACKWARDS, "R45: poll: from position 5 back to 4");
    run_adapter(UNSURE, "R25: check_proof: verdict 7");
}
END_TEST

/* ---- a service ----------------------------------------------------------- */

struct vt_sv {
    const struct vt_sv_feed *feed;
};
static struct vt_sv a_service;

static vt_status s_create(const struct vt_host *h, const struct vt_cfg *cfg,
                          const struct vt_sv_feed *feed, struct vt_sv **out,
                          struct vt_err *err)
{
    (void)h;
    (void)cfg;
    (void)err;
    a_service.feed = feed;
    *out = &a_service;
    return VT_OK;
}

static void s_destroy(struct vt_sv *sv)
{
    ck_assert_ptr_eq(sv, &a_service);
}

static vt_status s_put(struct vt_sv *sv, const struct vt_sv_event *event)
{
    ck_assert_str_eq(event->chain, "main");
    sv->feed->taken(sv->feed, event->number + (mood == HASTY));
    return mood == MODEST ? VT_E_INVALID : VT_OK;
}

static uint64_t heard;

static void on_taken(const struct vt_sv_feed *feed, uint64_t number)
{
    (void)feed;
    heard = number;
}

static void run_service(enum mood m, const char *rule)
{
    static const struct vt_service own = {
        VT_UPTO(struct vt_service, put), 0, s_create, s_destroy, s_put, NULL};
    static const struct vt_extension extension = {.size = sizeof extension};
    static const struct vt_sv_feed feed = {
        .size = VT_UPTO(struct vt_sv_feed, taken), .taken = on_taken};
    const struct vt_sv_event event = {.size = VT_UPTO(struct vt_sv_event, data),
                                      .number = 3,
                                      .chain = "main",
                                      .name = "final",
                                      .id = "1"};
    struct vt_err err = VT_ERR_INIT;
    struct vt_sv *sv = NULL;

    module.service = &own;
    module.extension = &extension;
    wrap(VT_KIND_SERVICE, m);
    ck_assert_int_eq(module.service->create(host, NULL, &feed, &sv, &err),
                     VT_OK);
    heard = 0;
    (void)module.service->put(sv, &event);
    ck_assert_uint_eq(heard, 3 + (m == HASTY));
    module.service->destroy(sv);
    if (m == LATE) {
        a_service.feed->taken(a_service.feed, 3);
    }
    expect(rule);
}

START_TEST(services)
{
    run_service(HONEST, NULL);
    run_service(HASTY, "R46: taken: event 4, which it never got");
    run_service(LATE, "R32: taken: called after destroy");
    run_service(MODEST, "R46: put: returned -1");
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {machines, adapters, services};
    Suite *suite = suite_create("validate outer");

    VT_SUITE_ADD(suite, "kinds", tests);
    return vt_suite_run(suite);
}
