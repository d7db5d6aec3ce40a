/* SPDX-License-Identifier: Apache-2.0
 *
 * service.c - see service.h.
 */
#include "cli/service.h"

#include "api/server.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/pool.h"
#include "cli/node.h"
#include "net/loop.h"
#include "node/notify.h"
#include "plugin/metrics.h"

#include <pthread.h>
#include <signal.h>
#include <stdlib.h>

#define CLIENTS_MAX 16u
#define HEAD_DEADLINE_NS UINT64_C(5000000000)
#define PAGE_MAX ((size_t)1 << 20)
#define BALANCE_EVERY_NS UINT64_C(5000000000)
#define UNKNOWN (-1.0)

struct vt_cli_service {
    struct vt_cli *cli;
    struct vt_address account;
    char labels[VT_SERVICE_LABELS_SIZE];
    uint32_t rounds, last_round, last_good_round, troubles;
    uint64_t next_balance_ns;

    /* Shared with the thread. The table of metrics holds only integers. */
    _Atomic double balance, fee_min;
    struct vt_loop *loop;
    struct vt_http *http;
    pthread_t thread;
    int has_thread;
};

static uint32_t transactions;

/* ---- the thread ---------------------------------------------------------- */

static void put_amount(const struct vt_cli_service *s, const char *name,
                       const char *help, double value, struct vt_buf *out)
{
    if (value >= 0) {
        (void)vt_buf_printf(out,
                            "# HELP %s %s\n# TYPE %s gauge\n%s{%s} %.15g\n",
                            name, help, name, name, s->labels, value);
    }
}

static void answer(void *ctx, struct vt_http_call *call)
{
    const struct vt_cli_service *s = ctx;
    struct vt_buf page = VT_BUF_INIT(PAGE_MAX);

    if (!vt_view_eq(vt_http_path(call), vt_view_str("/metrics"))) {
        vt_http_answer_text(call, 404, "this service has only /metrics");
        return;
    }
    (void)vt_host_metrics_print(&page);
    put_amount(s, "vtchain_service_fee_balance",
               "The gas asset of the service's account, in whole units.",
               s->balance, &page);
    put_amount(s, "vtchain_service_fee_min",
               "The chain's minimum fee, in whole units.", s->fee_min, &page);
    vt_http_answer(call, 200, "text/plain; version=0.0.4; charset=utf-8",
                   &page);
}

static void *serve(void *ctx)
{
    const struct vt_cli_service *s = ctx;

    vt_loop_run(s->loop);
    return NULL;
}

/* The server's errors name the node's option. */
static int refuse_address(struct vt_cli *cli, const char *why)
{
    static const char option[] = "[api] listen = ";
    const size_t len = strlen(option);

    return vt_cli_failed(cli, "--metrics %s",
                         strncmp(why, option, len) == 0 ? why + len : why);
}

/* The metrics are no secret, so any address and any Host will do. */
static int start_server(struct vt_cli_service *s, const char *address)
{
    struct vt_http_args args = {.listen = address,
                                .may_expose = 1,
                                .hosts = "*",
                                .head_deadline_ns = HEAD_DEADLINE_NS,
                                .clients_max = CLIENTS_MAX,
                                .on_call = answer,
                                .ctx = s};
    struct vt_err err = VT_ERR_INIT;
    sigset_t before;

    if (vt_loop_new(&s->loop, &err) != VT_OK) {
        return vt_cli_fail_err(s->cli, &err);
    }
    args.base = vt_loop_base(s->loop);
    if (vt_http_new(&args, &s->http, &err) != VT_OK) {
        return refuse_address(s->cli, err.text);
    }
    /* Signals have to interrupt the main thread's pause. */
    vt_thread_block_signals(&before);
    s->has_thread = pthread_create(&s->thread, NULL, serve, s) == 0;
    (void)pthread_sigmask(SIG_SETMASK, &before, NULL);
    return s->has_thread
               ? 0
               : vt_cli_failed(s->cli, "--metrics: cannot start a thread; "
                                       "raise the limit on processes");
}

/* ---- the rounds ---------------------------------------------------------- */

static int64_t now_s(void)
{
    return vt_clock_wall_ms() / 1000;
}

void vt_cli_service_labels(const struct vt_cli *cli, const char *name,
                           const char *value, char out[VT_SERVICE_LABELS_SIZE])
{
    char chain[VT_METRIC_VALUE_SIZE];
    char escaped[VT_METRIC_VALUE_SIZE];

    vt_metric_escape_value(vt_cli_chain(cli), chain);
    vt_metric_escape_value(value, escaped);
    (void)snprintf(out, VT_SERVICE_LABELS_SIZE, "chain=\"%.32s\",%.16s=\"%s\"",
                   chain, name, escaped);
}

static void declare(struct vt_cli_service *s)
{
    vt_metric_set(vt_metric_gauge("service_start_timestamp_seconds", s->labels,
                                  "When the service started."),
                  now_s());
    vt_metric_set(vt_metric_gauge("service_interval_seconds", s->labels,
                                  "The pause between two rounds."),
                  (int64_t)(vt_cli_u64(s->cli, "every") / 1000000000));
    s->rounds = vt_metric_counter("service_rounds_total", s->labels,
                                  "Rounds that have ended.");
    s->last_round =
        vt_metric_gauge("service_last_round_timestamp_seconds", s->labels,
                        "When the last round ended; 0 if none has.");
    s->last_good_round = vt_metric_gauge(
        "service_last_good_round_timestamp_seconds", s->labels,
        "When the last round without a trouble ended; 0 if none has.");
    s->troubles = vt_metric_gauge("service_troubles", s->labels,
                                  "Troubles of the last round.");
    transactions = vt_metric_counter("service_transactions_total", s->labels,
                                     "Transactions that the node has taken.");
}

int vt_cli_service_open(struct vt_cli *cli, const char *role,
                        const struct vt_address *account,
                        struct vt_cli_service **out)
{
    const char *address = vt_cli_text(cli, "metrics");
    struct vt_cli_service *s = vt_alloc(sizeof *s);

    *out = s;
    if (s == NULL) {
        return vt_cli_no_memory(cli);
    }
    cli->is_service = 1;
    s->cli = cli;
    s->account = *account;
    s->balance = UNKNOWN;
    s->fee_min = UNKNOWN;
    vt_cli_service_labels(cli, "role", role, s->labels);
    declare(s);
    if (address[0] != '\0' && start_server(s, address) != 0) {
        return cli->exit_code;
    }
    vt_notify("READY=1");
    return 0;
}

void vt_cli_service_close(struct vt_cli_service *service)
{
    if (service == NULL) {
        return;
    }
    if (service->has_thread) {
        vt_loop_stop(service->loop);
        (void)pthread_join(service->thread, NULL);
    }
    vt_http_free(service->http);
    vt_loop_free(service->loop);
    vt_free(service);
}

/* While the node is away, the last values stay. The round reports that. */
static void ask_balance(struct vt_cli_service *s)
{
    SCOPED_JSON status = NULL;
    SCOPED_JSON balance = NULL;

    if (vt_cli_chain_status(s->cli, vt_cli_chain(s->cli), &status) == 0 &&
        vt_cli_query(
            s->cli, "balance.get", &balance, AS_ADDRESS("address", &s->account),
            AS_TEXT("asset", vt_json_text_or(status, "gas.symbol", ""))) == 0) {
        s->balance = strtod(vt_json_text_or(balance, "amount", "-1"), NULL);
        s->fee_min = strtod(vt_json_text_or(status, "gas.fee_min", "-1"), NULL);
    }
    vt_cli_forget_error(s->cli);
}

void vt_cli_service_end_round(struct vt_cli_service *service, uint32_t troubles)
{
    if (service->has_thread && !vt_interrupted &&
        vt_clock_mono_ns() >= service->next_balance_ns) {
        ask_balance(service);
        service->next_balance_ns = vt_clock_mono_ns() + BALANCE_EVERY_NS;
    }
    vt_metric_set(service->troubles, troubles);
    vt_metric_set(service->last_round, now_s());
    if (troubles == 0) {
        vt_metric_set(service->last_good_round, now_s());
    }
    vt_metric_add(service->rounds, 1);
}

void vt_cli_service_count_transaction(void)
{
    vt_metric_add(transactions, 1);
}
