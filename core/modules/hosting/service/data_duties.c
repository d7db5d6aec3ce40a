/* SPDX-License-Identifier: Apache-2.0
 *
 * data_duties.c - one pass over a chain: register, answer the challenges, and
 * decide which files to fetch and to delete.
 *
 * Each pass derives all of that from the chain's state and the store, so a lost
 * transaction or a crash needs no recovery of its own.
 */
#include "modules/hosting/service/data_chain.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/file.h"
#include "base/log.h"
#include "base/status.h"
#include "modules/bank/bank.h"
#include "net/loop.h"

#include <stdio.h>
#include <unistd.h>

#define BATCH_MAX 128u /* transactions under way */
#define RESEND_MS 3000
#define VALID_BLOCKS 64u
/* Exists while the node should be registered without doing anything, so that it
 * can tell having left from not having joined. */
#define JOINED_FILE "joined"

struct pass {
    struct vt_data_chain *chain;
    struct vt_data_service *service;
    const struct vt_chain_view *view;
    struct vt_data_report *report;
    struct vt_rules rules; /* only the version and the fees */
    int64_t time_ms;       /* that the next block will have */
    uint64_t now_ns;
    struct vt_hosting_period period;
    struct vt_account account;
    int may_send, are_workers_busy;
    uint32_t tx_count;
    struct vt_buf txs;
};

static void note_problem(struct pass *p, const char *text)
{
    if (p->report->problem[0] == '\0') {
        (void)snprintf(p->report->problem, sizeof p->report->problem, "%s",
                       text);
    }
}

/* ---- transactions -------------------------------------------------------- */

static int has_room(const struct pass *p)
{
    return p->may_send && p->tx_count < BATCH_MAX;
}

/* Frees the payload. */
static void add_tx(struct pass *p, uint16_t kind, struct vt_amount fee,
                   struct vt_buf *payload)
{
    const struct vt_signer *signer = &p->service->signer;
    const struct vt_tx tx = {.version = VT_TX_VERSION,
                             .chain_id = p->view->id,
                             .nonce = p->account.nonce + p->tx_count,
                             .valid_until = p->view->height + VALID_BLOCKS,
                             .fee = fee,
                             .kind = kind,
                             .payload = vt_buf_view(payload),
                             .scheme = (uint8_t)signer->scheme->code,
                             .pk = signer->pk};
    struct vt_buf raw = VT_BUF_INIT(VT_TX_MAX);

    if (payload->failed == VT_OK && vt_tx_encode_unsigned(&tx, &raw) == VT_OK) {
        p->tx_count += vt_signer_sign_tx(signer, &raw, NULL) == VT_OK &&
                       vt_buf_put_var(&p->txs, vt_buf_view(&raw)) == VT_OK;
    }
    vt_buf_fini(&raw);
    vt_buf_fini(payload);
}

/* The next batch waits until this one is final, or is presumably lost. */
static void send_txs(struct pass *p)
{
    const int64_t quarter_ms = p->view->fees.period_ms / 4;

    if (p->tx_count > 0 && p->txs.failed == VT_OK &&
        vt_api_submit_own(p->service->api, p->view->name,
                          vt_buf_view(&p->txs)) == VT_OK) {
        p->chain->sent_nonce = p->account.nonce + p->tx_count;
        p->chain->sent_until_ns =
            vt_clock_mono_ns() +
            (uint64_t)(quarter_ms < RESEND_MS ? quarter_ms : RESEND_MS) *
                1000000;
    }
    vt_buf_fini(&p->txs);
}

/* ---- registration -------------------------------------------------------- */

static void send_registration(struct pass *p)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);

    if (vt_amount_cmp(p->account.gas, p->view->fee_min) < 0) {
        note_problem(p, "the node's account cannot pay the fee for its "
                        "registration; send it some of the gas asset");
    } else if (has_room(p)) {
        (void)vt_tx_data_node_encode(vt_view_str(p->service->settings.url),
                                     &payload);
        add_tx(p, VT_TX_DATA_NODE, p->view->fee_min, &payload);
    }
}

static enum vt_data_standing keep_registered(struct pass *p, int is_certified)
{
    struct vt_data_node node;
    const int is_registered =
        vt_data_node_get(p->view->state, &p->service->account, &node) == VT_OK;
    char joined[PATH_MAX + sizeof JOINED_FILE];

    (void)snprintf(joined, sizeof joined, "%s/" JOINED_FILE, p->chain->dir);
    if (!is_certified) {
        if (p->view->is_current) {
            (void)unlink(joined);
        }
        note_problem(p, "the node's account is not bound to a valid "
                        "certificate with the role data; a registrar can run "
                        "`vtchain data-node add`");
        return VT_DATA_UNCERTIFIED;
    }
    if (!is_registered && access(joined, F_OK) == 0) {
        return VT_DATA_LEFT;
    }
    if (is_registered && p->chain->report.standing != VT_DATA_REGISTERED) {
        (void)vt_file_create(joined, vt_view_of(NULL, 0), 0600);
    }
    if (!is_registered ||
        !vt_view_eq(node.url, vt_view_str(p->service->settings.url))) {
        send_registration(p);
    }
    return is_registered ? VT_DATA_REGISTERED : VT_DATA_REGISTERING;
}

/* ---- tasks --------------------------------------------------------------- */

/* Returns NULL without memory. A task that no pass asks for is dropped. */
static struct vt_data_task *task_for(struct pass *p, const struct vt_hash *id,
                                     int *is_new)
{
    struct vt_data_task *task = vt_map_get(p->chain->tasks, id);

    *is_new = task == NULL;
    if (task == NULL) {
        task = vt_alloc(sizeof *task);
        if (task == NULL ||
            vt_map_put(p->chain->tasks, id, task, NULL) != VT_OK) {
            vt_free(task);
            return NULL;
        }
        task->failure = (struct vt_err)VT_ERR_INIT;
    }
    task->pass = p->chain->passes;
    return task;
}

static int is_due(struct pass *p, const struct vt_data_task *task)
{
    if (task == NULL || task->is_running) {
        return 0;
    }
    if (task->failure.code != VT_OK) {
        note_problem(p, task->failure.text);
    }
    return task->due_ns <= p->now_ns;
}

static void drop_old_tasks(struct vt_data_chain *chain)
{
    const void *key;
    void *value;

    for (size_t at = 0; vt_map_next(chain->tasks, &at, &key, &value);) {
        const struct vt_data_task *task = value;
        struct vt_hash id;

        memcpy(&id, key, sizeof id);
        if (task->pass != chain->passes && !task->is_running) {
            vt_free(vt_map_remove(chain->tasks, &id));
        }
    }
}

/* ---- files --------------------------------------------------------------- */

struct vt_data_holders vt_data_holders_of(const struct vt_state *state,
                                          const struct vt_hosted_file *file,
                                          const struct vt_address *self)
{
    struct vt_data_holders out = {0};
    struct vt_hosting_period period;
    struct vt_data_node node;

    (void)vt_hosting_period_get(state, &period);
    for (uint32_t i = 0; i < file->holder_count; i++) {
        const struct vt_file_holder *holder = &file->holders[i];

        if (vt_address_eq(&holder->node, self)) {
            out.is_own = 1;
            out.is_proven = holder->period == period.number;
        } else if (vt_data_node_get(state, &holder->node, &node) == VT_OK) {
            out.others++;
            out.current += !vt_holder_has_lapsed(holder, &period) &&
                           vt_data_node_keeps_role(state, &holder->node);
        }
    }
    return out;
}

static vt_status encode_proof(const struct vt_hosted_file *file,
                              struct vt_tx_file_proof proof, struct vt_buf *out)
{
    struct vt_hash leaf;

    if (file->is_private) {
        vt_piece_leaf(proof.piece, &leaf);
        proof.piece = vt_view_of(leaf.b, sizeof leaf.b);
    }
    return vt_tx_file_proof_encode(&proof, out);
}

static vt_status make_proof(struct pass *p, const struct vt_hosted_file *file,
                            struct vt_buf *payload, struct vt_err *err)
{
    const uint64_t piece =
        vt_challenge_piece(&p->period, file, &p->service->account);
    struct vt_buf chunk = VT_BUF_INIT(VT_CHUNK_BYTES);
    struct vt_tx_file_proof proof = {.file = file->id};
    struct vt_chunk_list list = {0};
    vt_status status =
        vt_chunk_store_read(p->chain->store, &file->id,
                            (size_t)(piece / VT_CHUNK_PIECES), &chunk, err);

    vt_data_note_damage(p->chain, status, err);
    if (status == VT_OK &&
        (vt_chunk_store_list(p->chain->store, &file->id, &list) != VT_OK ||
         vt_chunk_prove(&list, piece, vt_buf_view(&chunk), &proof) != VT_OK ||
         encode_proof(file, proof, payload) != VT_OK)) {
        status = vt_err_set(err, VT_E_NOMEM, "no memory for a proof");
    }
    vt_chunk_list_fini(&list);
    vt_buf_fini(&chunk);
    return status;
}

static void prove(struct pass *p, const struct vt_hosted_file *file)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_err err = VT_ERR_INIT;
    int is_new;
    struct vt_data_task *task = task_for(p, &file->id, &is_new);
    vt_status status;

    if (task == NULL || task->is_running || !has_room(p) ||
        (task->has_failed_proof && !is_due(p, task))) {
        return;
    }
    status = make_proof(p, file, &payload, &err);
    task->has_failed_proof = status != VT_OK && status != VT_E_CORRUPT;
    if (status == VT_OK) {
        add_tx(p, VT_TX_FILE_PROOF, vt_amount_u64(0), &payload);
        vt_metric_add(p->chain->metrics[VT_DATA_PROOFS], 1);
    } else if (task->has_failed_proof) {
        (void)vt_err_wrap(&err, "a challenge cannot be answered");
        vt_data_task_fail(task, &err);
    }
    vt_buf_fini(&payload);
}

/* `vacancies` is 0 if the node need not wait for its turn. */
static void transfer(struct pass *p, const struct vt_hosted_file *file,
                     uint32_t vacancies, int is_handover)
{
    int is_new;
    struct vt_data_task *task = task_for(p, &file->id, &is_new);

    if (task != NULL && is_new && vacancies > 0) {
        task->due_ns = p->now_ns + vt_data_patience_ns(p->chain, p->view->state,
                                                       file, vacancies);
    }
    if (is_due(p, task) && !p->are_workers_busy) {
        p->are_workers_busy = !vt_data_transfer(p->chain, p->view->state, file,
                                                is_handover, task);
    }
}

/* Returns why the node should delete its copy, or NULL. */
static const char *reason_to_delete(struct pass *p,
                                    const struct vt_hosted_file *file,
                                    int is_wanted, int is_replaced)
{
    /* By the chain's time, so that a wrong clock deletes nothing. */
    const enum vt_rent_state rent =
        vt_rent_state(&p->rules, file, p->view->time_ms);

    if (rent == VT_RENT_ERASED) {
        return "it was erased";
    }
    if (!is_wanted && is_replaced) {
        return "other nodes hold all copies";
    }
    if (rent == VT_RENT_SUSPENDED && p->service->is_evicting) {
        p->service->is_evicting = 0;
        return "its rent is unpaid and its room is needed";
    }
    return NULL;
}

static int delete_file(struct pass *p, const struct vt_hash *id,
                       const char *reason)
{
    struct vt_err err = VT_ERR_INIT;
    char hex[2 * VT_HASH_LEN + 1];

    if (vt_chunk_store_remove(p->chain->store, id, &err) != VT_OK) {
        note_problem(p, err.text);
        return 0;
    }
    vt_hex_encode(id->b, VT_HASH_LEN, hex);
    VT_DATA_LOG(p->chain, VT_LOG_INFO, "deleted file %s: %s", hex, reason);
    return 1;
}

static void plan_file(struct pass *p, const struct vt_hosted_file *file)
{
    const enum vt_copy_state copy =
        vt_chunk_store_state(p->chain->store, &file->id);
    const struct vt_data_holders holders =
        vt_data_holders_of(p->view->state, file, &p->service->account);
    const enum vt_rent_state rent = vt_rent_state(&p->rules, file, p->time_ms);
    const int is_registered = p->report->standing == VT_DATA_REGISTERED;
    const int is_replaced = holders.current >= file->copies;
    const int is_wanted = is_registered && (holders.is_own || !is_replaced);
    /* An old state must not cost a file that is wanted again by now. */
    const char *reason = copy != VT_COPY_NONE && p->view->is_current
                             ? reason_to_delete(p, file, is_wanted, is_replaced)
                             : NULL;

    if (reason != NULL && delete_file(p, &file->id, reason)) {
        return;
    }
    p->report->files += copy != VT_COPY_NONE;
    p->report->incomplete += copy == VT_COPY_PARTIAL;
    p->report->bytes += copy == VT_COPY_NONE ? 0 : file->size;
    if (rent >= VT_RENT_SUSPENDED || !p->view->is_current) {
        return;
    }
    if (copy != VT_COPY_COMPLETE) {
        if (is_registered && holders.is_own &&
            p->report->lost++ < VT_LOST_LISTED_MAX) {
            p->report->lost_ids[p->report->lost - 1] = file->id;
        }
        if (is_wanted && holders.others > 0) {
            transfer(p, file,
                     holders.is_own ? 0 : file->copies - holders.current, 0);
        }
    } else if (is_wanted && !holders.is_proven) {
        prove(p, file);
    } else if (!is_registered && holders.current == 0) {
        transfer(p, file, 0, 1);
    }
}

/* One chunk in each pass, and each chunk at most once in a period. */
static void scrub(struct pass *p)
{
    struct vt_data_chain *chain = p->chain;
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    if (chain->scrubbed_period == p->period.number) {
        return;
    }
    status = vt_chunk_store_scrub(chain->store, &chain->scrub_position, &err);
    vt_data_note_damage(chain, status, &err);
    if (status == VT_E_NOTFOUND) {
        chain->scrubbed_period = p->period.number;
        chain->scrub_position = (struct vt_scrub_position){0};
    }
}

/* A store keeps what it has read, so each file gets one of its own. */
static int next_file(const struct pass *p, struct vt_scan *scan,
                     struct vt_hosted_file *out)
{
    struct vt_ledger_store store;
    int has_file;

    vt_store_init(&store, p->view->state, p->view->id.b);
    has_file = vt_hosted_file_next(&store, scan, out);
    vt_store_fini(&store);
    return has_file && !p->service->stop;
}

static int is_certified(const struct pass *p)
{
    struct vt_ledger_store store;
    int result;

    vt_store_init(&store, p->view->state, p->view->id.b);
    result = vt_data_node_is_certified(&p->rules, &store, &p->service->account,
                                       p->time_ms);
    vt_store_fini(&store);
    return result;
}

void vt_data_plan(struct vt_data_chain *chain, const struct vt_chain_view *view,
                  struct vt_data_report *out)
{
    const int64_t wall_ms = vt_clock_wall_ms();
    struct pass p = {
        .chain = chain,
        .service = chain->service,
        .view = view,
        .report = out,
        .rules = {.version = view->rule_version, .fees = view->fees},
        .time_ms = wall_ms > view->time_ms ? wall_ms : view->time_ms,
        .now_ns = vt_clock_mono_ns(),
        .txs = VT_BUF_INIT((size_t)BATCH_MAX * VT_TX_MAX)};
    const int has_certificate = is_certified(&p);
    struct vt_err err = VT_ERR_INIT;
    struct vt_hosted_file file;
    struct vt_scan scan;
    int has_file;

    *out = (struct vt_data_report){.standing = VT_DATA_UNCERTIFIED};
    vt_hosted_file_seek(&(struct vt_hash){{0}}, 0, &scan);
    has_file = next_file(&p, &scan, &file);
    if (chain->store == NULL && !has_file && !has_certificate) {
        return;
    }
    if (chain->store == NULL && vt_data_chain_open(chain, &err) != VT_OK) {
        out->standing = has_certificate ? VT_DATA_REGISTERING : out->standing;
        note_problem(&p, err.text);
        return;
    }
    (void)vt_hosting_period_get(view->state, &p.period);
    (void)vt_account_get(view->state, &p.service->account, &p.account);
    p.may_send = view->is_current && (p.account.nonce >= chain->sent_nonce ||
                                      p.now_ns >= chain->sent_until_ns);
    chain->passes++;
    out->standing = keep_registered(&p, has_certificate);
    for (; has_file; has_file = next_file(&p, &scan, &file)) {
        plan_file(&p, &file);
    }
    send_txs(&p);
    drop_old_tasks(chain);
    scrub(&p);
}
