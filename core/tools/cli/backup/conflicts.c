/* SPDX-License-Identifier: Apache-2.0
 *
 * conflicts.c - see conflicts.h.
 */
#include "cli/backup/conflicts.h"

#include "base/bytes.h"
#include "base/utf8.h"
#include "cli/backup/view.h"

#include <inttypes.h>

#define TEXT_MAX 512U
#define ADDRESS_SIZE 91U

struct findings {
    const struct vt_cli *cli;
    struct vt_json_maker *m; /* may be NULL */
    struct vt_json_maker not_compared;
    int accepts_forks;
    uint64_t count, refused;
    char first[TEXT_MAX]; /* of the refused ones */
};

/* The move of a conflict. Either prefix of an address is accepted everywhere.
 */
struct move_text {
    char amount[64], symbol[VT_SYMBOL_MAX + 1];
    char sender[ADDRESS_SIZE], to[ADDRESS_SIZE];
};

static void format_move(const struct vt_conflict *c, struct move_text *out)
{
    vt_amount_format(c->amount, c->decimals, out->amount);
    vt_utf8_clean(c->symbol, out->symbol, sizeof out->symbol);
    (void)vt_address_format("vt", &c->sender, out->sender);
    (void)vt_address_format("vt", &c->to, out->to);
}

static void format(const struct vt_conflict *c, const struct move_text *move,
                   char out[TEXT_MAX])
{
    static const char *const verbs[VT_CONFLICT_KINDS] = {
        [VT_CONFLICT_EXIT] = "pays exits against",
        [VT_CONFLICT_ATTESTATION] = "accepts moves against",
        [VT_CONFLICT_ANCHOR] = "has anchored"};
    char what[2 * ADDRESS_SIZE + 100] = "";

    if (c->has_move) {
        (void)snprintf(what, sizeof what, " (%s %s for %s)", move->amount,
                       move->symbol, move->to);
    }
    if (c->kind == VT_CONFLICT_ARRIVAL) {
        (void)snprintf(out, TEXT_MAX,
                       "move %" PRIu64 "%s would be doubled: it has arrived on "
                       "%s but has not left %s",
                       c->number, what, c->chain, c->other);
    } else if (c->kind == VT_CONFLICT_REFUND) {
        (void)snprintf(out, TEXT_MAX,
                       "move %" PRIu64 "%s was refunded on %s against a block "
                       "that %s lacks",
                       c->number, what, c->chain, c->other);
    } else if (c->kind == VT_CONFLICT_FORK) {
        (void)snprintf(out, TEXT_MAX,
                       "%s accepts moves against another block %" PRIu64
                       " than %s has",
                       c->chain, c->needed_height, c->other);
    } else {
        (void)snprintf(out, TEXT_MAX,
                       "%s %s block %" PRIu64 " of %s, which ends at %" PRIu64,
                       c->chain, verbs[c->kind], c->needed_height, c->other,
                       c->other_height);
    }
}

static void put(struct vt_json_maker *m, const struct vt_conflict *c,
                const struct move_text *move, const char *message)
{
    static const char *const kinds[VT_CONFLICT_KINDS] = {
        "arrival", "refund", "exit", "attestation", "anchor", "fork"};

    vt_json_open_object(m, NULL);
    vt_json_put_text(m, "kind", kinds[c->kind]);
    vt_json_put_text(m, "chain", c->chain);
    vt_json_put_text(m, "other", c->other);
    vt_json_put_u64(m, "needed_height", c->needed_height);
    vt_json_put_u64(m, "other_height", c->other_height);
    if (c->kind == VT_CONFLICT_ARRIVAL || c->kind == VT_CONFLICT_REFUND) {
        vt_json_put_u64(m, "number", c->number);
    }
    if (c->has_move) {
        vt_json_put_text(m, "sender", move->sender);
        vt_json_put_text(m, "to", move->to);
        vt_json_put_text(m, "amount", move->amount);
        vt_json_put_text(m, "symbol", move->symbol);
    }
    vt_json_put_text(m, "message", message);
    vt_json_close(m);
}

void vt_conflicts_note_not_compared(const struct vt_cli *cli,
                                    const struct vt_conflict *c)
{
    vt_cli_note(cli,
                "%s has attested block %" PRIu64 " of %s, whose state root is "
                "not stored, so the two were not compared for a fork",
                c->chain, c->needed_height, c->other);
}

static void put_not_compared(struct findings *f, const struct vt_conflict *c)
{
    vt_conflicts_note_not_compared(f->cli, c);
    vt_json_open_object(&f->not_compared, NULL);
    vt_json_put_text(&f->not_compared, "chain", c->chain);
    vt_json_put_text(&f->not_compared, "other", c->other);
    vt_json_put_u64(&f->not_compared, "needed_height", c->needed_height);
    vt_json_close(&f->not_compared);
}

static void on_conflict(void *ctx, const struct vt_conflict *conflict)
{
    struct findings *f = ctx;
    struct move_text move = {0};
    char text[TEXT_MAX];

    if (conflict->kind == VT_CONFLICT_NOT_COMPARED) {
        put_not_compared(f, conflict);
        return;
    }
    if (conflict->has_move) {
        format_move(conflict, &move);
    }
    format(conflict, &move, text);
    if (!(f->accepts_forks && conflict->kind == VT_CONFLICT_FORK) &&
        f->refused++ == 0) {
        memcpy(f->first, text, sizeof text);
    }
    if (f->count++ < VT_CONFLICTS_SHOWN_MAX) {
        vt_cli_note(f->cli, "%s", text);
        if (f->m != NULL) {
            put(f->m, conflict, &move, text);
        }
    }
}

static vt_status check(struct findings *f, const struct vt_cut_chain *chains,
                       size_t count, struct vt_err *err)
{
    struct vt_json *not_compared = NULL;
    char more[48] = "";
    vt_status status;

    if (f->m != NULL) {
        vt_json_open_array(f->m, "conflicts");
    }
    vt_json_begin_array(&f->not_compared);
    status = vt_cut_check(chains, count, on_conflict, f, err);
    if (vt_json_end(&f->not_compared, &not_compared) != VT_OK &&
        status == VT_OK) {
        status = vt_err_set(err, VT_E_NOMEM, "no memory to compare the chains");
    }
    if (f->m != NULL) {
        vt_json_close(f->m);
        vt_json_put_u64(f->m, "conflict_count", f->count);
    }
    if (f->m != NULL && not_compared != NULL) {
        vt_json_put(f->m, "not_compared", not_compared);
    }
    vt_json_free(not_compared);
    if (f->count > 1) {
        (void)snprintf(more, sizeof more, " (%" PRIu64 " conflicts in all)",
                       f->count);
    }
    return status != VT_OK || f->refused == 0
               ? status
               : vt_err_set(err, VT_E_STATE,
                            "the chains are inconsistent: %s%s", f->first,
                            more);
}

vt_status vt_conflicts_of_stores(const struct vt_cli *cli,
                                 const struct vt_cut_chain *chains,
                                 size_t count, struct vt_json_maker *m,
                                 struct vt_err *err)
{
    struct findings f = {.cli = cli, .m = m};

    return check(&f, chains, count, err);
}

static vt_status check_series(struct findings *f,
                              const struct vt_series *series,
                              struct vt_err *err)
{
    const struct vt_backup_index *index = &series->files[0]->index;
    struct vt_backup_view *views[VT_CHAINS_MAX] = {0};
    struct vt_cut_chain chains[VT_CHAINS_MAX] = {0};
    vt_status status = VT_OK;

    for (size_t i = 0; i < index->chain_count; i++) {
        chains[i].name = index->chains[i].name;
        views[i] =
            vt_backup_view_new(series, chains[i].name, &chains[i].stores);
        if (views[i] == NULL) {
            status = vt_err_set(err, VT_E_NOMEM, "no memory for a backup");
        }
    }
    if (status == VT_OK) {
        status = check(f, chains, index->chain_count, err);
    }
    for (size_t i = 0; i < index->chain_count; i++) {
        status = vt_backup_view_explain(views[i], status, err);
        vt_backup_view_free(views[i]);
    }
    return status;
}

vt_status vt_conflicts_of_backup(const struct vt_cli *cli,
                                 const struct vt_series *series,
                                 struct vt_json_maker *m, struct vt_err *err)
{
    struct findings f = {.cli = cli, .m = m};

    return check_series(&f, series, err);
}

vt_status vt_conflicts_of_draft(const struct vt_cli *cli,
                                const struct vt_series *series,
                                struct vt_json_maker *m, struct vt_err *err)
{
    struct findings f = {.cli = cli, .m = m, .accepts_forks = 1};

    return check_series(&f, series, err);
}
