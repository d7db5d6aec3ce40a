/* SPDX-License-Identifier: Apache-2.0
 *
 * data_service.c - the data service's life, its planner's loop and its status.
 */
#include "modules/hosting/service/data_service.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/file.h"
#include "base/log.h"
#include "base/queue.h"
#include "base/status.h"
#include "chain/file_dump.h"
#include "modules/hosting/service/data_chain.h"
#include "net/loop.h"
#include "net/problems.h"

#include <inttypes.h>
#include <stdatomic.h>
#include <stdio.h>
#include <time.h>

#define SERVING_THREADS 2u
#define REPAIR_THREADS 2u
#define REPAIR_JOBS_MAX 8u
#define NAME_SIZE 33u
#define CHAINS_MAX                                                             \
    ((size_t)4 * VT_CHAINS_MAX) /* with those that have ended                  \
                                 */
#define NS_PER_S UINT64_C(1000000000)
#define PAUSE_NS (NS_PER_S / 20) /* at least, between two passes */
#define PAUSE_MAX_NS (5 * NS_PER_S)

static const char *const standings[] = {"uncertified", "registering",
                                        "registered", "left"};

/* ---- chains -------------------------------------------------------------- */

struct vt_data_chain *vt_data_chain_find(struct vt_data_service *service,
                                         const char *name)
{
    struct vt_data_chain *found;
    char key[NAME_SIZE] = "";

    if (snprintf(key, sizeof key, "%s", name) >= (int)sizeof key) {
        return NULL;
    }
    (void)pthread_mutex_lock(&service->lock);
    found = vt_map_get(service->chains, key);
    (void)pthread_mutex_unlock(&service->lock);
    return found;
}

vt_status vt_data_add_file(struct vt_data_chain *chain,
                           const struct vt_hash *id,
                           const struct vt_chunk_list *list, struct vt_err *err)
{
    const vt_status status = vt_chunk_store_add(chain->store, id, list, err);

    if (status == VT_E_LIMIT && list->size <= chain->service->quota.capacity) {
        chain->service->needs_room = 1;
        vt_data_service_wake(chain->service);
    }
    return status;
}

void vt_data_note_damage(struct vt_data_chain *chain, vt_status status,
                         const struct vt_err *err)
{
    if (status == VT_E_CORRUPT) {
        VT_DATA_LOG(chain, VT_LOG_WARN, "%s; it will be fetched again",
                    err->text);
        vt_metric_add(chain->metrics[VT_DATA_DAMAGED], 1);
        vt_data_service_wake(chain->service);
    }
}

static void declare_metrics(struct vt_data_chain *chain)
{
    static const char *const rows[VT_DATA_METRICS][2] = {
        {"hosting_files", "Files that this node keeps."},
        {"hosting_incomplete_files", "Those of which it lacks chunks."},
        {"hosting_lost_files", "Files that it is listed for but lacks."},
        {"hosting_bytes", "The size of the files that it keeps."},
        {"hosting_proofs_total", "Answers to challenges that it has sent."},
        {"hosting_damaged_chunks_total",
         "Stored chunks found damaged or lost."},
        {"hosting_bad_answers_total", "Wrong data from other data nodes."},
        {"hosting_fetched_bytes_total", "Chunks fetched from other nodes."},
        {"hosting_served_bytes_total", "Chunks sent to clients."}};
    char labels[48];

    (void)snprintf(labels, sizeof labels, "chain=\"%s\"", chain->name);
    for (size_t i = 0; i < VT_DATA_METRICS; i++) {
        chain->metrics[i] =
            (i < VT_DATA_PROOFS ? vt_metric_gauge : vt_metric_counter)(
                rows[i][0], labels, rows[i][1]);
    }
}

static struct vt_data_chain *add_chain(struct vt_data_service *service,
                                       const char name[33])
{
    struct vt_data_chain *chain = vt_alloc(sizeof *chain);
    uint8_t seed[16] = {0};
    vt_status status;

    if (chain == NULL) {
        return NULL;
    }
    (void)!vt_random(seed, sizeof seed);
    chain->tasks = vt_map_new(VT_HASH_LEN, VT_STORED_FILES_MAX, seed);
    if (chain->tasks == NULL) {
        vt_free(chain);
        return NULL;
    }
    chain->service = service;
    (void)snprintf(chain->name, sizeof chain->name, "%s", name);
    (void)snprintf(chain->dir, sizeof chain->dir, "%s/%.32s", service->dir,
                   name);
    (void)pthread_mutex_lock(&service->lock);
    status = vt_map_put(service->chains, chain->name, chain, NULL);
    (void)pthread_mutex_unlock(&service->lock);
    if (status != VT_OK) {
        vt_map_free(chain->tasks);
        vt_free(chain);
        return NULL;
    }
    return chain;
}

static void free_chain(struct vt_data_chain *chain)
{
    void *task;

    for (size_t at = 0; vt_map_next(chain->tasks, &at, NULL, &task);) {
        vt_free(task);
    }
    vt_map_free(chain->tasks);
    vt_chunk_store_free(chain->store);
    vt_free(chain);
}

/* ---- status -------------------------------------------------------------- */

static void report_lost(const struct vt_data_chain *chain,
                        const struct vt_data_report *report)
{
    char first[2 * VT_HASH_LEN + 1];

    if (report->lost == 0) {
        (void)vt_problem_resolve(VT_CAUSE_FILES_LOST, chain->name);
        return;
    }
    vt_hex_encode(report->lost_ids[0].b, VT_HASH_LEN, first);
    vt_problem_report(VT_CAUSE_FILES_LOST, chain->name,
                      "this node lacks %" PRIu64 " of the hosted files for "
                      "which the chain lists it as a holder, such as %s",
                      report->lost, first);
}

static void publish(struct vt_data_chain *chain,
                    const struct vt_data_report *report)
{
    if (report->standing != chain->report.standing) {
        VT_DATA_LOG(chain, VT_LOG_INFO, "this data node is %s",
                    report->standing == VT_DATA_LEFT
                        ? "no longer registered"
                        : standings[report->standing]);
    }
    if (report->problem[0] != '\0' &&
        strcmp(report->problem, chain->report.problem) != 0) {
        VT_DATA_LOG(chain, VT_LOG_WARN, "%s", report->problem);
    }
    /* A chain without files takes no room in the table of metrics. */
    if (chain->store != NULL) {
        vt_metric_set(chain->metrics[VT_DATA_FILES], (int64_t)report->files);
        vt_metric_set(chain->metrics[VT_DATA_INCOMPLETE],
                      (int64_t)report->incomplete);
        vt_metric_set(chain->metrics[VT_DATA_LOST], (int64_t)report->lost);
        vt_metric_set(chain->metrics[VT_DATA_BYTES], (int64_t)report->bytes);
        report_lost(chain, report);
    }
    (void)pthread_mutex_lock(&chain->service->lock);
    chain->report = *report;
    (void)pthread_mutex_unlock(&chain->service->lock);
}

vt_status vt_data_chain_open(struct vt_data_chain *chain, struct vt_err *err)
{
    struct vt_chunk_store *store = NULL;
    vt_status status = vt_dir_make(chain->service->dir, err);

    if (status == VT_OK) {
        status = vt_chunk_store_open(chain->dir, &chain->service->quota, &store,
                                     err);
    }
    if (status == VT_OK) {
        declare_metrics(chain);
        chain->store = store;
    }
    return status;
}

void vt_data_service_describe(struct vt_data_service *service, const char *name,
                              const struct vt_describe *d)
{
    const struct vt_data_chain *chain = vt_data_chain_find(service, name);
    struct vt_data_report report = {.standing = VT_DATA_UNCERTIFIED};

    if (chain != NULL) {
        (void)pthread_mutex_lock(&service->lock);
        report = chain->report;
        (void)pthread_mutex_unlock(&service->lock);
    }
    vt_json_put_text(d->json, "state", standings[report.standing]);
    vt_describe_address(d, "account", service->account);
    vt_json_put_text(d->json, "url", service->settings.url);
    vt_describe_number(d, "capacity_bytes", service->quota.capacity);
    vt_describe_number(d, "used_bytes", report.bytes);
    vt_describe_number(d, "files", report.files);
    vt_describe_number(d, "incomplete_files", report.incomplete);
    vt_describe_number(d, "lost_files", report.lost);
    vt_json_open_array(d->json, "lost_ids");
    for (size_t i = 0; i < report.lost && i < VT_LOST_LISTED_MAX; i++) {
        vt_json_put_hash(d->json, NULL, &report.lost_ids[i]);
    }
    vt_json_close(d->json);
    if (report.problem[0] == '\0') {
        vt_json_put_null(d->json, "problem");
    } else {
        vt_describe_text(d, "problem", vt_view_str(report.problem));
    }
}

/* ---- the planner's loop -------------------------------------------------- */

/* A chain without files needs another pass only after a block. */
static int needs_pass(const struct vt_data_chain *chain,
                      const struct vt_chain_view *view)
{
    return chain->store != NULL || chain->report.problem[0] != '\0' ||
           chain->seen_end != view->height + 1 ||
           !vt_hash_eq(&chain->seen_id, &view->id);
}

static void plan_all(struct vt_data_service *service)
{
    struct vt_chain_view views[VT_CHAINS_MAX];
    const size_t count = vt_api_chain_views(service->api, views);

    service->is_evicting = atomic_exchange(&service->needs_room, 0);
    for (size_t i = 0; i < count; i++) {
        struct vt_data_chain *chain =
            vt_data_chain_find(service, views[i].name);
        struct vt_data_report report;

        chain = chain == NULL ? add_chain(service, views[i].name) : chain;
        if (chain != NULL && !service->stop && needs_pass(chain, &views[i])) {
            chain->seen_id = views[i].id;
            chain->seen_end = views[i].height + 1;
            vt_data_plan(chain, &views[i], &report);
            publish(chain, &report);
        }
        vt_state_unref(views[i].state);
    }
}

static void wait_until(struct vt_data_service *service, uint64_t end_ns,
                       int may_wake)
{
    const struct timespec end = {(time_t)(end_ns / NS_PER_S),
                                 (long)(end_ns % NS_PER_S)};

    (void)pthread_mutex_lock(&service->lock);
    service->may_wake = may_wake;
    while (!service->stop && !(may_wake && service->is_woken) &&
           pthread_cond_timedwait(&service->woken, &service->lock, &end) == 0) {
    }
    service->is_woken &= !may_wake;
    (void)pthread_mutex_unlock(&service->lock);
}

/* A pass reads every file of a chain, so it may take only a fifth of the time.
 */
static void run_planner(void *arg)
{
    struct vt_data_service *service = arg;

    while (!service->stop) {
        const uint64_t start_ns = vt_clock_mono_ns();
        uint64_t pause_ns;
        uint64_t end_ns;

        plan_all(service);
        end_ns = vt_clock_mono_ns();
        pause_ns = PAUSE_NS + 4 * (end_ns - start_ns);
        wait_until(service,
                   end_ns + (pause_ns < PAUSE_MAX_NS ? pause_ns : PAUSE_MAX_NS),
                   0);
        wait_until(service, end_ns + NS_PER_S, 1);
    }
}

void vt_data_service_wake(void *self)
{
    struct vt_data_service *service = self;

    if (service != NULL) {
        (void)pthread_mutex_lock(&service->lock);
        service->is_woken = 1;
        if (service->may_wake || service->stop) {
            (void)pthread_cond_signal(&service->woken);
        }
        (void)pthread_mutex_unlock(&service->lock);
    }
}

/* ---- life ---------------------------------------------------------------- */

/* Returns what the node lacks to be a data node, or NULL. */
static const char *lack_of(const struct vt_node_config *config,
                           const struct vt_signer *signer)
{
    if ((config->role_bits & VT_ROLE_DATA) == 0) {
        return "the role data in [node] roles";
    }
    if (config->api_listen[0] == '\0') {
        return "[api] listen";
    }
    return signer == NULL ? "the key file of [node] key" : NULL;
}

static vt_status check_options(const struct vt_data_settings *settings,
                               struct vt_err *err)
{
    const struct vt_client_args args = {
        .endpoint = settings->url,
        .files = {[VT_CLIENT_TOKEN] = settings->token_file}};
    struct vt_client *client = NULL;

    if (!vt_data_node_url_is_good(vt_view_str(settings->url))) {
        return vt_err_set(err, VT_E_INVALID,
                          "[hosting] url '%.100s': give http://host:port or "
                          "https://host:port",
                          settings->url);
    }
    /* Others must be able to use the URL as this node will use theirs. */
    if (vt_client_new_plain(&args, &client, err) != VT_OK) {
        return vt_err_wrap(err, "[hosting]");
    }
    vt_client_free(client);
    return VT_OK;
}

static vt_status create(const struct vt_node_config *config,
                        const struct vt_signer *signer, void **out,
                        struct vt_err *err)
{
    struct vt_data_settings settings;
    struct vt_data_service *service;
    uint8_t seed[16] = {0};
    int has_dir;

    vt_options_store(vt_sections_find(&config->sections, "hosting"), &settings);
    has_dir = settings.dir[0] != '\0';
    *out = NULL;
    if (settings.url[0] == '\0') {
        return VT_OK;
    }
    if (check_options(&settings, err) != VT_OK) {
        return vt_err_wrap(err, "%s", config->path);
    }
    /* Generated files have the URL, and the node can run its chains without. */
    if (lack_of(config, signer) != NULL) {
        vt_log("hosting", VT_LOG_WARN,
               "this node keeps no files: [hosting] url needs %s",
               lack_of(config, signer));
        return VT_OK;
    }
    *out = service = vt_alloc(sizeof *service);
    if (service == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the data service");
    }
    vt_cond_init(&service->woken);
    (void)pthread_mutex_init(&service->lock, NULL);
    (void)!vt_random(seed, sizeof seed);
    service->chains = vt_map_new(NAME_SIZE, CHAINS_MAX, seed);
    if (service->chains == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the data service");
    }
    service->config = config;
    service->signer = *signer;
    vt_address_from_key((uint8_t)signer->scheme->code, signer->pk,
                        &service->account);
    service->quota.capacity = settings.capacity_bytes;
    service->settings = settings;
    return snprintf(service->dir, sizeof service->dir, "%s%s",
                    has_dir ? settings.dir : config->data_dir,
                    has_dir ? "" : "/" VT_DATA_SERVICE_DIR) <
                   (int)sizeof service->dir
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "[hosting] folder: the path is too long");
}

static vt_status start(void *self, struct vt_api *api, struct vt_err *err)
{
    struct vt_data_service *service = self;

    if (service == NULL) {
        return VT_OK;
    }
    if (service->settings.dir[0] != '\0' &&
        vt_dir_make(service->dir, err) != VT_OK) {
        return vt_err_wrap(err, "[hosting] folder");
    }
    service->api = vt_api_node_of(api);
    service->servers = vt_pool_new(SERVING_THREADS, VT_FILE_REQUESTS_MAX);
    service->repairers = vt_pool_new(REPAIR_THREADS, REPAIR_JOBS_MAX);
    service->planner = vt_pool_new_serial("hosting", 1, 0);
    return service->servers != NULL && service->repairers != NULL &&
                   service->planner != NULL &&
                   vt_pool_submit(service->planner, run_planner, service) ==
                       VT_OK
               ? VT_OK
               : vt_err_set(err, VT_E_NOMEM, "no threads for the data service");
}

static void stop(void *self)
{
    struct vt_data_service *service = self;

    if (service != NULL) {
        service->stop = 1;
        vt_data_service_wake(service);
        vt_pool_free(service->planner);
        vt_pool_free(service->repairers);
        vt_pool_free(service->servers);
    }
}

static void destroy(void *self)
{
    struct vt_data_service *service = self;
    void *chain;

    if (service == NULL) {
        return;
    }
    for (size_t at = 0; service->chains != NULL &&
                        vt_map_next(service->chains, &at, NULL, &chain);) {
        free_chain(chain);
    }
    vt_map_free(service->chains);
    (void)pthread_cond_destroy(&service->woken);
    (void)pthread_mutex_destroy(&service->lock);
    vt_free(service);
}

static void list_folders(const struct vt_node_config *config, const char *chain,
                         struct vt_file_roots *out)
{
    static const struct vt_file_root roots[] = {{"chunks", "*", 1, 0, ""},
                                                {"lists", "*", 0, 0, ""}};
    struct vt_data_settings settings;
    char below[96];
    int has_dir;

    vt_options_store(vt_sections_find(&config->sections, "hosting"), &settings);
    has_dir = settings.dir[0] != '\0';
    for (size_t i = 0;
         settings.url[0] != '\0' && i < sizeof roots / sizeof roots[0]; i++) {
        (void)snprintf(below, sizeof below, "%s/%.32s/%s",
                       has_dir ? "" : "/" VT_DATA_SERVICE_DIR, chain,
                       roots[i].name);
        vt_file_roots_add(out, &roots[i],
                          has_dir ? settings.dir : config->data_dir, below);
    }
}

const struct vt_module_service vt_hosting_service = {
    .create = create,
    .start = start,
    .wake = vt_data_service_wake,
    .stop = stop,
    .destroy = destroy,
    .on_call = vt_api_files_on_call,
    .list_folders = list_folders,
    .routes = "GET  /files/CHAIN/ID[/N]   a hosted file's chunks\n"};
