/* SPDX-License-Identifier: Apache-2.0
 *
 * restore_indexes.c - asks the node's SQL indexes how far they are. A database
 * on another machine often outlives the node, and is newer than its archive.
 * The plugin answers the event "position" with a seek, and writes nothing.
 */
#include "cli/backup/restore.h"

#include "base/bytes.h"
#include "net/loop.h"
#include "node/services.h"

#include <stdatomic.h>

#define WAIT_MS 20000u
#define PAUSE_MS 5u

enum outcome { WAITING, ANSWERED, FAILED };

struct inquiry {
    struct vt_sv_feed feed;
    char path[PATH_MAX];
    uint64_t next_height;
    char failure[256];
    _Atomic int outcome; /* it publishes the two above */
};

static struct inquiry *inquiry_of(const struct vt_sv_feed *feed)
{
    return (struct inquiry *)(uintptr_t)feed;
}

static void on_taken(const struct vt_sv_feed *feed, uint64_t number)
{
    (void)feed;
    (void)number;
}

static void on_report(const struct vt_sv_feed *feed, const char *failure)
{
    struct inquiry *inquiry = inquiry_of(feed);

    if (failure[0] != '\0' && inquiry->outcome == WAITING) {
        (void)snprintf(inquiry->failure, sizeof inquiry->failure, "%s",
                       failure);
        inquiry->outcome = FAILED;
    }
}

static void on_seek(const struct vt_sv_feed *feed, uint64_t height)
{
    struct inquiry *inquiry = inquiry_of(feed);

    if (inquiry->outcome == WAITING) {
        inquiry->next_height = height;
        inquiry->outcome = ANSWERED;
    }
}

static vt_status ask(const struct vt_service_run *run,
                     const struct vt_restore_chain *c, struct inquiry *inquiry,
                     struct vt_err *err)
{
    const struct vt_service *table = run->module->service;
    const struct vt_host_args args = {.module = run->module,
                                      .kind = VT_KIND_SERVICE,
                                      .host_name = "vtchain",
                                      .chain_name = run->feed.name,
                                      .mono_ns = vt_clock_host_mono_ns,
                                      .wall_ms = vt_clock_host_wall_ms};
    const struct vt_host *host = vt_host_new(&args);
    struct vt_sv_event event = {.size = VT_UPTO(struct vt_sv_event, data),
                                .number = 1,
                                .chain = c->name,
                                .name = "position",
                                .id = ""};
    struct vt_sv *sv = NULL;
    char data[96];
    char id[65];
    vt_status status = host == NULL ? vt_err_set(err, VT_E_NOMEM, "no memory")
                                    : table->create(host, &run->rows.cfg,
                                                    &inquiry->feed, &sv, err);

    vt_hex_encode(c->id.b, VT_HASH_LEN, id);
    (void)snprintf(data, sizeof data, "{\"chain_id\":\"%s\"}", id);
    event.data = vt_view_str(data);
    if (status == VT_OK) {
        status = table->put(sv, &event);
        for (unsigned ms = 0;
             status == VT_OK && ms < WAIT_MS && inquiry->outcome == WAITING;
             ms += PAUSE_MS) {
            vt_sleep_ms(PAUSE_MS);
        }
        table->destroy(sv);
        status = inquiry->outcome == ANSWERED
                     ? VT_OK
                     : vt_err_set(err, VT_E_IO, "%.240s", inquiry->failure);
    }
    vt_host_free(host);
    return status;
}

static vt_status ask_service(const struct vt_restore *r,
                             const struct vt_service_run *run,
                             struct vt_restore_chain *c, struct vt_err *err)
{
    const struct vt_node_config *config = r->node.config;
    const int is_group = strcmp(run->feed.chains, VT_EACH_CHAIN) == 0;
    const char *chain = run->feed.chains[0] == '\0' && config->chain_count > 0
                            ? config->chains[0].name
                            : run->feed.chains;
    struct inquiry inquiry = {.feed = {.size = VT_UPTO(struct vt_sv_feed, path),
                                       .taken = on_taken,
                                       .report = on_report,
                                       .seek = on_seek,
                                       .path = inquiry.path},
                              .failure = "it does not answer"};
    char from[VT_SOURCE_LABEL_SIZE];
    vt_status status;

    if (!is_group && strcmp(chain, c->name) != 0) {
        return VT_OK;
    }
    (void)snprintf(inquiry.path, sizeof inquiry.path, "%.3900s/%.80s%s%s",
                   config->data_dir, run->feed.name, is_group ? "-" : "",
                   is_group ? c->name : "");
    status = ask(run, c, &inquiry, err);
    if (status == VT_OK && inquiry.next_height > 0) {
        (void)snprintf(from, sizeof from, "the SQL index '%.80s'",
                       run->feed.name);
        vt_restore_know(c, inquiry.next_height - 1, from);
    }
    return status;
}

void vt_restore_ask_indexes(const struct vt_restore *r,
                            struct vt_restore_chain *c)
{
    const struct vt_node_config *config = r->node.config;

    for (size_t i = 0; i < config->service_count; i++) {
        const struct vt_service_entry *entry = &config->services[i];
        struct vt_service_run run = {0};
        struct vt_err why = VT_ERR_INIT;

        if (entry->use == VT_USE_SERVICE && strcmp(entry->plugin, "sql") == 0 &&
            (vt_registry_load(r->node.registry, entry->plugin, VT_KIND_SERVICE,
                              &run.module, &why) != VT_OK ||
             vt_service_configure(&run, entry, config, &why) != VT_OK ||
             ask_service(r, &run, c, &why) != VT_OK)) {
            vt_cli_note(r->cli,
                        "chain %s is not compared with the SQL index '%s': %s",
                        c->name, entry->name, why.text);
        }
        vt_rows_free(&run.rows);
    }
}
