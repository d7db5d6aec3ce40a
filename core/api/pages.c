/* SPDX-License-Identifier: Apache-2.0
 *
 * pages.c - /metrics for Prometheus, /health and /ready for whoever starts and
 * restarts nodes, and the list of what there is.
 */
#include "config.h"

#include "api/pages.h"

#include "api/pruned.h"
#include "api/show.h"
#include "base/bytes.h"
#include "plugin/host.h"

#include <dirent.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <time.h>
#include <unistd.h>

#define METRICS_MAX (32u << 20)

/* ---- the process --------------------------------------------------------- */

static uint64_t resident_bytes(void)
{
    FILE *f = fopen("/proc/self/statm", "re");
    char line[128] = "";
    char *pages = NULL;

    if (f == NULL) {
        return 0;
    }
    if (fgets(line, sizeof line, f) != NULL) {
        pages = strchr(line, ' ');
    }
    (void)fclose(f);
    return pages == NULL
               ? 0
               : strtoull(pages, NULL, 10) * (uint64_t)sysconf(_SC_PAGESIZE);
}

static uint64_t open_files(void)
{
    DIR *dir = opendir("/proc/self/fd");
    const struct dirent *entry;
    uint64_t count = 0;

    if (dir == NULL) {
        return 0;
    }
    while ((entry = readdir(dir)) != NULL) {
        count += entry->d_name[0] != '.';
    }
    (void)closedir(dir);
    return count - 1; /* not the one that reads the folder */
}

static void put(struct vt_buf *out, const char *name, const char *type,
                const char *help, double value)
{
    (void)vt_buf_printf(out, "# HELP %s %s\n# TYPE %s %s\n%s %.15g\n", name,
                        help, name, type, name, value);
}

static void put_process(const struct vt_api_node *node, struct vt_buf *out)
{
    struct timespec cpu = {0, 0};
    struct rlimit files = {0, 0};

    (void)clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &cpu);
    (void)getrlimit(RLIMIT_NOFILE, &files);
    put(out, "process_resident_memory_bytes", "gauge",
        "Memory of the process that is in RAM.", (double)resident_bytes());
    put(out, "process_cpu_seconds_total", "counter",
        "Processor time of the process.",
        (double)cpu.tv_sec + (double)cpu.tv_nsec / 1e9);
    put(out, "process_open_fds", "gauge", "Open file descriptors.",
        (double)open_files());
    put(out, "process_max_fds", "gauge", "Most file descriptors it may open.",
        (double)files.rlim_cur);
    put(out, "process_start_time_seconds", "gauge",
        "When the process started, Unix time.",
        (double)node->started_ms / 1000);
    put(out, "vtchain_uptime_seconds", "gauge", "Time since it started.",
        (double)(vt_clock_mono_ns() - node->started_ns) / 1e9);
    (void)vt_buf_printf(out,
                        "# HELP vtchain_build_info Release of this node.\n"
                        "# TYPE vtchain_build_info gauge\n"
                        "vtchain_build_info{version=\"%s\"} 1\n",
                        PACKAGE_VERSION);
}

/* ---- chains -------------------------------------------------------------- */

struct row {
    const char *name, *type, *help;
    uint64_t value;
};

/* Returns a row without a name past the last metric. */
static struct row row_of(const struct vt_chain_status *s, size_t index)
{
    const struct row rows[] = {
        {"final_height", "gauge", "Height of the last decided block.",
         s->final_height},
        {"executed_height", "gauge", "Height the state is at.",
         s->executed_height},
        {"first_height", "gauge", "Lowest height whose block is kept.",
         s->first_height},
        {"best_peer_height", "gauge", "Highest height a peer claims.",
         s->best_peer_height},
        {"txs_total", "counter", "Transactions in final blocks.", s->txs_total},
        {"evidence", "gauge", "Records of validator misbehaviour.",
         s->evidence_count},
        {"mempool_transactions", "gauge", "Pending transactions.",
         s->mempool_count},
        {"mempool_runnable_transactions", "gauge",
         "Pending transactions that wait for no missing nonce.",
         s->mempool_runnable},
        {"mempool_bytes", "gauge", "Bytes of pending transactions.",
         s->mempool_bytes},
        {"peers_up", "gauge", "Peers of the chain that are connected.",
         s->peers_up},
        {"members", "gauge", "Validators of the current epoch.",
         s->member_count},
        {"epoch", "gauge", "The current epoch.", s->epoch},
        {"syncing", "gauge", "1 while it catches up.", s->syncing != 0},
        {"halted", "gauge", "1 when it is halted.", s->halted != 0},
        {"caught_up", "gauge",
         "1 when enough peers confirm this node's height.", !s->may_be_behind},
        {"quorum_reachable", "gauge",
         "1 when a quorum of validators is in reach.", !s->lacks_quorum},
        {"voting_paused", "gauge",
         "1 while it may have lost votes and does not vote.",
         s->voting_paused[0] != '\0'},
    };

    return index < sizeof rows / sizeof rows[0] ? rows[index] : (struct row){0};
}

static void put_chains(struct vt_api_node *node, struct vt_buf *out)
{
    static const struct vt_chain_status none;
    uint32_t count = node->chain_count;
    struct row row;

    for (size_t r = 0; (row = row_of(&none, r)).name != NULL && count > 0;
         r++) {
        (void)vt_buf_printf(out,
                            "# HELP vtchain_chain_%s %s\n"
                            "# TYPE vtchain_chain_%s %s\n",
                            row.name, row.help, row.name, row.type);
        for (uint32_t i = 0; i < count; i++) {
            struct vt_snap snap;

            vt_api_snap(node->chains[i], &snap);
            (void)vt_buf_printf(
                out, "vtchain_chain_%s{chain=\"%s\"} %" PRIu64 "\n", row.name,
                node->chains[i]->name, row_of(&snap.status, r).value);
            vt_api_snap_fini(&snap);
        }
    }
}

static void put_holds(struct vt_api_node *node, struct vt_buf *out)
{
    const char *head = "# HELP vtchain_chain_pruning_held_height The block "
                       "that pruning cannot pass, and what holds it.\n"
                       "# TYPE vtchain_chain_pruning_held_height gauge\n";

    for (uint32_t i = 0; i < node->chain_count; i++) {
        struct vt_retention r;

        vt_api_retention(node->chains[i], &r);
        if (r.held_by[0] != '\0') {
            (void)vt_buf_printf(out,
                                "%svtchain_chain_pruning_held_height{chain=\""
                                "%s\",by=\"%s\"} %" PRIu64 "\n",
                                head, node->chains[i]->name, r.held_by,
                                r.held_at);
            head = "";
        }
    }
}

void vt_page_metrics(struct vt_api_node *node, const struct vt_caller *caller,
                     struct vt_http_call *http)
{
    struct vt_buf out = VT_BUF_INIT(METRICS_MAX);

    (void)vt_host_metrics_print(&out);
    put_process(node, &out);
    put_chains(node, &out);
    put_holds(node, &out);
    vt_caller_filter_metrics(caller, &out);
    vt_http_answer(http, 200, "text/plain; version=0.0.4; charset=utf-8", &out);
}

/* ---- health -------------------------------------------------------------- */

static void answer_json(struct vt_http_call *http, int status,
                        struct vt_json_maker *m)
{
    struct vt_buf out = VT_BUF_INIT(METRICS_MAX);
    struct vt_json *json = NULL;

    if (vt_json_end(m, &json) != VT_OK ||
        vt_json_print(json, 0, &out) != VT_OK ||
        vt_buf_put_u8(&out, '\n') != VT_OK) {
        vt_http_answer_text(http, 503, "no memory for a response");
        vt_buf_fini(&out);
    } else {
        vt_http_answer(http, status, "application/json", &out);
    }
    vt_json_free(json);
}

static void put_head(struct vt_api_node *node, struct vt_json_maker *m)
{
    vt_json_put_text(m, "version", PACKAGE_VERSION);
    vt_json_put_u64(m, "uptime_ms",
                    (vt_clock_mono_ns() - node->started_ns) / 1000000);
}

void vt_page_health(struct vt_api_node *node, const struct vt_caller *caller,
                    struct vt_http_call *http)
{
    struct vt_json_maker m;

    (void)caller;
    vt_json_begin(&m);
    vt_json_put_bool(&m, "healthy", 1);
    put_head(node, &m);
    answer_json(http, 200, &m);
}

static void put_reason(struct vt_json_maker *m, const char *trouble)
{
    vt_json_put_bool(m, "ready", trouble[0] == '\0');
    if (trouble[0] == '\0') {
        vt_json_put_null(m, "reason");
    } else {
        vt_show_words(m, "reason", "reason_hex", vt_view_str(trouble));
    }
}

void vt_page_ready(struct vt_api_node *node, const struct vt_caller *caller,
                   struct vt_http_call *http)
{
    uint32_t count = node->chain_count;
    struct vt_json_maker m;
    char trouble[400];
    char of_chain[320];

    vt_caller_trouble(caller, trouble);
    vt_json_begin(&m);
    put_reason(&m, trouble);
    put_head(node, &m);
    vt_json_open_array(&m, "chains");
    for (uint32_t i = 0; i < count; i++) {
        if (!vt_caller_reads(caller, node->chains[i]->name)) {
            continue;
        }
        vt_json_open_object(&m, NULL);
        vt_json_put_text(&m, "name", node->chains[i]->name);
        vt_api_chain_trouble(node->chains[i], of_chain);
        put_reason(&m, of_chain);
        vt_json_close(&m);
    }
    vt_json_close(&m);
    answer_json(http, trouble[0] == '\0' ? 200 : 503, &m);
}

void vt_page_index(struct vt_http_call *http, int status)
{
    struct vt_buf text = VT_BUF_INIT(4096);

    (void)vt_buf_printf(&text,
                        "vtchain node\n"
                        "POST /rpc                  JSON-RPC 2.0\n"
                        "POST /submit/CHAIN         transactions in binary\n"
                        "GET  /events?chain=NAME    server-sent events\n");
    for (size_t i = 0; vt_module_services[i] != NULL; i++) {
        (void)vt_buf_printf(&text, "%s", vt_module_services[i]->routes);
    }
    (void)vt_buf_printf(&text, "GET  /metrics              Prometheus text\n"
                               "GET  /health               the process works\n"
                               "GET  /ready                the chains do, too");
    vt_http_answer_text(http, status, vt_buf_text(&text));
    vt_buf_fini(&text);
}
