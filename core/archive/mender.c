/* SPDX-License-Identifier: Apache-2.0
 *
 * mender.c - see mender.h. A gap can be verified only from the blocks above it,
 * so both kinds of work go from the newest gap to the oldest.
 */
#include "archive/mender.h"

#include "archive/history.h"
#include "archive/index.h"
#include "base/log.h"
#include "base/status.h"

#include <inttypes.h>

#define NS_PER_S UINT64_C(1000000000)
#define RETRY_NS (3 * NS_PER_S)
/* Between two checks lie a minute and a second for each segment. */
#define CHECK_PAUSE_S 60u
#define CHECKS_PER_STEP 16u
#define BLOCKS_PER_STEP 1024u

void vt_mender_init(struct vt_mender *m, struct vt_archive *archive)
{
    *m = (struct vt_mender){.archive = archive,
                            .skipped.err = VT_ERR_INIT,
                            .lost.err = VT_ERR_INIT};
    vt_draft_init(&m->skipped.draft);
    vt_draft_init(&m->lost.draft);
}

static void end_mending(struct vt_mending *job)
{
    vt_draft_fini(&job->draft);
    job->next = job->last = job->end = job->after_gap = 0;
    job->is_closed = job->is_planned = 0;
}

void vt_mender_fini(struct vt_mender *m)
{
    end_mending(&m->skipped);
    end_mending(&m->lost);
    vt_mender_init(m, m->archive);
}

static struct vt_object_header newest_segment(struct vt_catalog *catalog)
{
    return vt_catalog_contents(catalog).segments.newest;
}

uint64_t vt_mender_since(const struct vt_mender *m)
{
    const uint64_t own = newest_segment(&m->archive->catalog).since;
    const uint64_t since = own == m->surveyed ? m->since : own;

    return since > m->sound_from ? since : m->sound_from;
}

const char *vt_mender_trouble(const struct vt_mender *m)
{
    if (m->lost.err.code != VT_OK) {
        return m->lost.err.text;
    }
    return m->skipped.err.code != VT_OK ? m->skipped.err.text : NULL;
}

/* Adds blocks up to `end` to the draft, and closes it when it is due. `fetch`
 * gets the last answer. Returns as vt_archive_fetch. */
static vt_status collect(struct vt_mender *m, struct vt_mending *job,
                         uint64_t end, uint64_t bytes, struct vt_fetch *fetch,
                         struct vt_err *err)
{
    vt_status status = VT_OK;

    *fetch = (struct vt_fetch){.last = job->last, .answer = VT_HISTORY_FOUND};
    for (uint32_t i = 0; i < BLOCKS_PER_STEP && !job->is_closed &&
                         fetch->answer == VT_HISTORY_FOUND;
         i++) {
        fetch->height = job->next;
        fetch->has_nothing_below = job->next == job->after_gap;
        status = vt_archive_fetch(m->archive, fetch, &job->draft, err);
        job->next += fetch->answer == VT_HISTORY_FOUND;
        job->is_closed = job->next > end || job->draft.bytes >= bytes;
    }
    m->is_waiting |= fetch->answer == VT_HISTORY_PENDING;
    if (fetch->answer == VT_HISTORY_MISSING) {
        job->due_ns = vt_clock_mono_ns() + NS_PER_S;
    }
    return status;
}

/* ---- skipped blocks ------------------------------------------------------ */

static vt_status survey(struct vt_mender *m, struct vt_err *err)
{
    const uint64_t wanted = vt_chain_conf(m->archive->args.chain)->archive_from;
    const uint64_t own = newest_segment(&m->archive->catalog).since;
    uint64_t next = 0;
    uint64_t since = 0;
    const vt_status status =
        vt_gaps_survey(m->archive, wanted, &since, &m->gap, &next, err);

    end_mending(&m->skipped);
    if (status == VT_OK) {
        m->surveyed = own;
        m->since = since;
    }
    if (status == VT_OK && m->gap != NULL) {
        m->skipped.next = next;
        m->skipped.last = m->gap->last;
    }
    return status;
}

/* An index object beyond the gap's last segment shows that its segment is lost,
 * and which heights the new one must have. */
static vt_status plan_skipped(struct vt_mender *m, struct vt_err *err)
{
    struct vt_catalog *catalog = &m->gap->catalog;
    struct vt_mending *job = &m->skipped;
    uint64_t first;
    const vt_status status =
        vt_index_heights(catalog, vt_catalog_contents(catalog).segments.count,
                         &first, &job->end, err);

    if (status == VT_OK) {
        job->next = first > job->next ? first : job->next;
        job->end = job->end < job->next ? job->next : job->end;
    }
    job->is_planned = status == VT_OK || status == VT_E_NOTFOUND;
    return job->is_planned ? VT_OK : status;
}

/* Each of these returns VT_E_NOTFOUND if it has nothing to do for now. */
static vt_status mend_skipped(struct vt_mender *m, struct vt_err *err)
{
    struct vt_archive *a = m->archive;
    struct vt_mending *job = &m->skipped;
    struct vt_fetch fetch;
    vt_status status;

    if (m->surveyed != newest_segment(&a->catalog).since) {
        return survey(m, err);
    }
    if (job->last == 0) {
        return VT_E_NOTFOUND;
    }
    if (!job->is_planned) {
        return plan_skipped(m, err);
    }
    status = job->end > 0 ? collect(m, job, job->end, UINT64_MAX, &fetch, err)
                          : collect(m, job, job->last, a->config->segment_bytes,
                                    &fetch, err);
    if (status != VT_OK) {
        return status;
    }
    /* What lies above the missing block is stored now, and the rest later. */
    if (fetch.answer == VT_HISTORY_MISSING && job->draft.first == 0 &&
        job->end == 0 && job->next < fetch.missing &&
        fetch.missing < job->last && a->gap_count < VT_GAPS_MAX / 2) {
        job->next = fetch.missing + 1;
    }
    if (!job->is_closed) {
        return fetch.answer == VT_HISTORY_FOUND ? VT_OK : VT_E_NOTFOUND;
    }
    status = vt_segments_append(&m->gap->catalog, &job->draft, err);
    job->is_closed = job->is_planned = status != VT_OK;
    if (status == VT_OK ? job->next > job->last : status != VT_E_IO) {
        m->surveyed = 0;
    }
    return status;
}

/* ---- lost segments ------------------------------------------------------- */

static uint64_t lost_count(const struct vt_mender *m)
{
    return m->above.name.number - m->unchecked;
}

/* The neighbours tell which heights were lost. Where a skipped range lay among
 * them, the lower blocks become part of it. */
static void plan_restoring(struct vt_mender *m)
{
    const uint64_t count = lost_count(m);
    uint64_t first = m->below.last + 1;
    uint64_t last = m->above.first - 1;

    if (m->above.since == m->above.first) {
        last = first + count - 1;
    } else if (m->above.since > first) {
        first = last + 1 - count < m->above.since ? last + 1 - count
                                                  : m->above.since;
    }
    m->lost.next = first;
    m->lost.last = last;
    m->lost.after_gap = first > m->below.last + 1 ? first : 0;
    vt_log("archive", VT_LOG_WARN,
           "%s: %" PRIu64
           " of the archive's segments are lost or damaged; it fetches "
           "blocks %" PRIu64 " to %" PRIu64 " again",
           vt_chain_conf(m->archive->args.chain)->name, count, first, last);
}

static vt_status probe(struct vt_mender *m, uint64_t number,
                       struct vt_object_header *out, struct vt_err *err)
{
    const struct vt_object_name name = {VT_OBJECT_SEGMENT, 0, number};

    return vt_catalog_probe(m->catalog, name, out, err);
}

/* An object of another archive is left to the operator. */
static vt_status check_index(struct vt_mender *m, uint64_t number,
                             struct vt_err *err)
{
    const vt_status status = vt_index_probe(m->catalog, number, err);

    if (status == VT_E_NOTFOUND) {
        m->unindexed = number;
        m->unindexed_end = m->unindexed_end > 0 ? m->unindexed_end : number + 1;
    }
    return status == VT_E_NOTFOUND || status == VT_E_CORRUPT ? VT_OK : status;
}

/* It goes upwards, because an object is merged from earlier ones. */
static vt_status restore_index(struct vt_mender *m, struct vt_err *err)
{
    const vt_status status = vt_segments_reindex(m->catalog, m->unindexed, err);

    if (status != VT_E_IO && ++m->unindexed == m->unindexed_end) {
        m->unindexed_end = 0;
    }
    return status;
}

static vt_status check_segment(struct vt_mender *m, struct vt_err *err)
{
    struct vt_object_header found = {0};
    const vt_status status =
        m->unchecked > 0 ? probe(m, m->unchecked - 1, &found, err) : VT_OK;

    if ((status == VT_E_NOTFOUND || status == VT_E_CORRUPT) &&
        m->sound_from < m->above.first) {
        m->sound_from = m->above.first;
    }
    if (status == VT_E_NOTFOUND) {
        m->unchecked--;
        return VT_OK;
    }
    if (status != VT_OK) {
        return status;
    }
    if (lost_count(m) > 0) {
        m->below = found;
        plan_restoring(m);
    } else if (m->unchecked > 0) {
        m->above = found;
        m->unchecked--;
        m->sound_from =
            m->sound_from > found.first ? found.first : m->sound_from;
        return check_index(m, m->unchecked, err);
    } else {
        m->is_checking = 0;
        m->sound_from = 0;
    }
    return VT_OK;
}

/* A catalog that has lost its newest segment is opened again. For a gap, the
 * survey does that, and then fills it like one that was never complete. */
static vt_status begin_check(struct vt_mender *m, struct vt_err *err)
{
    struct vt_archive *a = m->archive;
    const int is_own = m->next_catalog == 0;
    struct vt_object_header unused;
    struct vt_contents contents;

    m->catalog = is_own ? &a->catalog : &a->gaps[m->next_catalog - 1]->catalog;
    m->next_catalog = m->next_catalog < a->gap_count ? m->next_catalog + 1 : 0;
    if (is_own) {
        a->is_suspect = 0;
    }
    contents = vt_catalog_contents(m->catalog);
    if (contents.segments.count == 0) {
        return VT_OK;
    }
    m->above = contents.segments.newest;
    m->unchecked = m->above.name.number;
    m->is_checking = probe(m, m->unchecked, &unused, err) != VT_E_NOTFOUND;
    if (m->is_checking) {
        return check_index(m, m->unchecked, err);
    }
    m->check_at_ns = 0;
    m->must_reopen = is_own;
    if (!is_own) {
        contents.segments = (struct vt_series){0};
        vt_catalog_publish(m->catalog, &contents);
        m->surveyed = 0;
    }
    return VT_OK;
}

static vt_status check_segments(struct vt_mender *m, struct vt_err *err)
{
    const uint64_t count =
        vt_catalog_contents(&m->archive->catalog).segments.count;
    const uint64_t now_ns = vt_clock_mono_ns();
    vt_status status = VT_OK;

    if (!m->is_checking && (m->next_catalog > 0 || now_ns >= m->check_at_ns ||
                            m->archive->is_suspect)) {
        status = begin_check(m, err);
    }
    for (uint32_t i = 0; i < CHECKS_PER_STEP && m->is_checking &&
                         m->lost.last == 0 && status == VT_OK;
         i++) {
        status = check_segment(m, err);
        m->check_at_ns = now_ns + (CHECK_PAUSE_S + count) * NS_PER_S;
        if (!m->is_checking && m->next_catalog == 0) {
            m->lost.due_ns = now_ns + RETRY_NS;
        }
    }
    return status == VT_OK ? VT_E_NOTFOUND : status;
}

/* The check goes over those segments again. */
static void end_restoring(struct vt_mender *m)
{
    end_mending(&m->lost);
    m->unchecked = m->above.name.number;
    m->surveyed = 0;
}

/* A segment ends where it did, so that a lost index object can be made from it.
 * Those that have lost theirs as well share their heights evenly. */
static vt_status choose_end(struct vt_mender *m, struct vt_err *err)
{
    struct vt_mending *job = &m->lost;
    const uint64_t highest = job->last + 1 - lost_count(m);
    vt_status status = VT_E_NOTFOUND;
    uint64_t unknown = 0;
    uint64_t first = 0;
    uint64_t end = 0;

    while (status != VT_OK && unknown < lost_count(m)) {
        status = vt_index_heights(m->catalog, m->unchecked + unknown, &first,
                                  &end, err);
        if (status == VT_E_IO || status == VT_E_NOMEM) {
            return status;
        }
        unknown += status != VT_OK;
    }
    first = status == VT_OK ? first : job->last + 1;
    if (unknown > 0 && first > job->next) {
        end = job->next + (first - job->next) / unknown - 1;
    }
    end = end < job->next ? job->next : end;
    job->end = end > highest || lost_count(m) == 1 ? highest : end;
    return VT_OK;
}

static vt_status restore_lost(struct vt_mender *m, struct vt_err *err)
{
    struct vt_mending *job = &m->lost;
    struct vt_object_header found;
    struct vt_fetch fetch;
    vt_status status = job->end == 0 ? choose_end(m, err) : VT_OK;

    if (status == VT_OK) {
        status = collect(m, job, job->end, UINT64_MAX, &fetch, err);
    }
    if (status != VT_OK) {
        struct vt_err ignored = VT_ERR_INIT;

        /* The segment below may have been lost as well. */
        if (probe(m, m->below.name.number, &found, &ignored) == VT_E_NOTFOUND) {
            end_restoring(m);
        }
        return status;
    }
    /* The operator may have put it back. */
    if (fetch.answer == VT_HISTORY_MISSING &&
        probe(m, m->unchecked, &found, err) == VT_OK) {
        end_restoring(m);
    }
    if (!job->is_closed) {
        return fetch.answer == VT_HISTORY_FOUND ? VT_OK : VT_E_NOTFOUND;
    }
    status = vt_segments_restore(m->catalog, m->unchecked, &m->below,
                                 &job->draft, err);
    job->is_closed = status != VT_OK;
    m->unchecked += status == VT_OK;
    job->end = status == VT_OK ? 0 : job->end;
    if (status == VT_OK ? lost_count(m) == 0 : status != VT_E_IO) {
        end_restoring(m);
    }
    return status;
}

static vt_status mend_lost(struct vt_mender *m, struct vt_err *err)
{
    if (m->lost.last > 0) {
        return restore_lost(m, err);
    }
    return m->unindexed_end > 0 && !m->is_checking ? restore_index(m, err)
                                                   : check_segments(m, err);
}

/* ---- both ---------------------------------------------------------------- */

static int attempt(struct vt_mender *m, struct vt_mending *job,
                   vt_status (*work)(struct vt_mender *m, struct vt_err *err))
{
    vt_status status;

    if (vt_clock_mono_ns() < job->due_ns) {
        return 0;
    }
    status = work(m, &job->err);
    job->err.code = status == VT_E_NOTFOUND ? VT_OK : status;
    if (job->err.code != VT_OK) {
        job->due_ns = vt_clock_mono_ns() + RETRY_NS;
    }
    return status == VT_OK;
}

int vt_mender_step(struct vt_mender *m)
{
    int has_more;

    m->is_waiting = 0;
    /* This opens the gaps, which the first check then includes. */
    has_more = attempt(m, &m->skipped, mend_skipped);
    return attempt(m, &m->lost, mend_lost) || has_more;
}
