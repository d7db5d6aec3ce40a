/* SPDX-License-Identifier: Apache-2.0
 *
 * logs.c - evm.logs and evm.changes, which search a range of blocks.
 *
 * A search leaves a summary of each block that it reads: a tag for the height,
 * and a bit for each address with a log. Later ones skip by that.
 */
#include "chain/waiting.h"
#include "modules/evm/rpc/rpc.h"
#include "net/loop.h"

#include <inttypes.h>

#define RANGE_MAX 100000u
#define LOGS_MAX 10000u
#define CHOICES_MAX 1000u /* of addresses, and of each topic */
#define TOPICS 4u
#define PENDING_MAX 1024u
/* A poll ends with the log or the block that passes one of these. */
#define POLL_BYTES (1u << 20)
#define POLL_STEPS 50u

#define SUMMARY_BITS 48u
#define ANY_ADDRESS ((UINT64_C(1) << SUMMARY_BITS) - 1)

struct search {
    struct vt_evm_job job;
    enum { LOGS, BLOCKS, TRANSACTIONS } subject;
    int is_poll, has_position;
    struct vt_evm_tag from, to;
    struct vt_buf addresses, topics[TOPICS]; /* Empty ones allow all. */
    uint32_t topic_count;
    uint64_t address_bits;
    uint64_t first, next, last;
    /* The index in the block `first` of the first log that is wanted, and the
     * same for the next poll. */
    uint64_t first_log, next_log;
    uint32_t log_count, steps;
    struct vt_buf pending; /* the hashes in the mempool */
};

/* ---- one block ----------------------------------------------------------- */

static uint64_t bit_of(const uint8_t address[VT_ETH_ADDRESS_LEN])
{
    return UINT64_C(1) << vt_get_u64(address + 12) % 4099 % SUMMARY_BITS;
}

static uint64_t tag_of(uint64_t height)
{
    return (height / VT_EVM_SUMMARIES % 0xffff + 1) << SUMMARY_BITS;
}

static _Atomic uint64_t *summary_of(const struct search *s, uint64_t height)
{
    return &s->job.follower->summaries[height % VT_EVM_SUMMARIES];
}

static int can_skip(const struct search *s, uint64_t height)
{
    const uint64_t summary = *summary_of(s, height);

    return s->subject == LOGS && (summary & ~ANY_ADDRESS) == tag_of(height) &&
           (summary & s->address_bits) == 0;
}

static int allows(const struct vt_buf *choices, const uint8_t *value,
                  size_t len)
{
    for (size_t at = 0; at < choices->len; at += len) {
        if (memcmp(choices->data + at, value, len) == 0) {
            return 1;
        }
    }
    return choices->len == 0;
}

static int matches(const struct search *s, const struct vt_run_event *log)
{
    int is_match =
        log->topic_count >= s->topic_count &&
        allows(&s->addresses, vt_evm_shown(&log->contract), VT_ETH_ADDRESS_LEN);

    for (uint32_t i = 0; i < s->topic_count && is_match; i++) {
        is_match = allows(&s->topics[i], log->topic[i].b, VT_HASH_LEN);
    }
    return is_match;
}

static void add_logs(struct search *s, const struct vt_evm_final *final)
{
    const uint64_t height = final->block->header.height;
    uint64_t summary = tag_of(height);
    uint32_t log_index = 0;

    for (uint32_t i = 0; i < final->count; i++) {
        struct vt_view logs = vt_evm_logs_of(final, i, i + 1);
        struct vt_run_event log;

        for (; vt_run_event_take(&logs, &log); log_index++) {
            summary |= bit_of(vt_evm_shown(&log.contract));
            if (!matches(s, &log) ||
                (height == s->first && log_index < s->first_log)) {
                continue;
            }
            if (s->is_poll && s->job.out.len > POLL_BYTES) {
                s->next = height;
                s->next_log = log_index;
                return;
            }
            vt_evm_put_log(&s->job.out, final, i, log_index, &log);
            s->log_count++;
        }
    }
    *summary_of(s, height) = summary;
}

static void add_block(struct search *s, uint64_t height)
{
    const struct vt_evm_final *final = vt_evm_final_at(&s->job, height);
    struct vt_buf *out = &s->job.out;

    if (final == NULL) {
        return;
    }
    if (s->subject == BLOCKS) {
        vt_evm_put_data(out, NULL, final->block->id.b, VT_HASH_LEN);
    } else if (s->subject == TRANSACTIONS) {
        for (uint32_t i = 0; i < final->block->header.tx_count; i++) {
            vt_evm_put_data(out, NULL, final->block->txs[i].id.b, VT_HASH_LEN);
        }
    } else if (vt_evm_require_logs(&s->job, final)) {
        add_logs(s, final);
    }
}

/* ---- a range ------------------------------------------------------------- */

/* No smaller range helps if there is only one block. */
static void check_size(struct search *s)
{
    if (!s->is_poll && s->next - 1 != s->first &&
        (s->log_count > LOGS_MAX || s->job.out.failed == VT_E_LIMIT)) {
        vt_evm_fail(&s->job, VT_RPC_BUSY,
                    "query returned more than %u results or 7 MiB. Try with "
                    "this block range [0x%" PRIx64 ", 0x%" PRIx64 "].",
                    LOGS_MAX, s->first, s->next - 2);
    }
}

static void finish(struct search *s)
{
    struct vt_buf *out = &s->job.out;

    vt_evm_put_end(out, ']');
    if (!s->is_poll) {
        return;
    }
    if (s->subject == TRANSACTIONS && s->next > s->last) {
        vt_evm_put_raw(out, "pending", "[");
        for (size_t at = 0; at < s->pending.len; at += VT_HASH_LEN) {
            vt_evm_put_data(out, NULL, s->pending.data + at, VT_HASH_LEN);
        }
        vt_evm_put_end(out, ']');
    }
    (void)vt_buf_printf(out, ",\"next\":%" PRIu64 ",\"next_log\":%" PRIu64 "}",
                        s->next, s->next_log);
}

static int is_over(const struct search *s)
{
    return s->next > s->last || s->job.code != 0 ||
           s->job.out.failed != VT_OK ||
           (s->is_poll &&
            (s->job.out.len > POLL_BYTES || s->steps > POLL_STEPS));
}

static int work(struct vt_evm_job *job)
{
    struct search *s = (struct search *)job;
    const uint64_t end_ns = vt_clock_mono_ns() + VT_EVM_STEP_NS;

    s->steps++;
    while (!is_over(s)) {
        if (can_skip(s, s->next++)) {
            continue;
        }
        add_block(s, s->next - 1);
        check_size(s);
        if (vt_clock_mono_ns() > end_ns) {
            return 0;
        }
    }
    finish(s);
    return 1;
}

static void begin(struct search *s)
{
    s->next = s->first;
    s->job.is_short = s->first > s->last;
    if (!s->job.is_short) {
        (void)vt_evm_want_blocks(&s->job, s->first, s->last);
    }
    vt_evm_put_raw(&s->job.out, NULL, s->is_poll ? "{\"items\":[" : "[");
}

static void prepare_search(struct vt_evm_job *job)
{
    struct search *s = (struct search *)job;
    const int has_first = vt_evm_resolve(job, &s->from, &s->first);
    const int has_last = vt_evm_resolve(job, &s->to, &s->last);

    if ((!has_first && s->from.kind == VT_EVM_HASH) ||
        (!has_last && s->to.kind == VT_EVM_HASH)) {
        vt_evm_fail(job, VT_RPC_NOT_FOUND, "unknown block");
    } else if (s->first > s->last) {
        vt_evm_fail(job, VT_RPC_PARAMS, "invalid block range params");
    } else if (s->last - s->first >= RANGE_MAX) {
        vt_evm_fail(job, VT_RPC_BUSY, "exceed maximum block range: %u",
                    RANGE_MAX);
    } else if (!has_last) {
        vt_evm_fail(job, VT_RPC_PARAMS,
                    "block range extends beyond current head block");
    } else {
        begin(s);
    }
}

static void list_pending(struct search *s)
{
    size_t position = 0;

    for (uint32_t i = 0; i < PENDING_MAX; i++) {
        const struct vt_tx *tx =
            vt_chain_next_waiting(s->job.hop.chain->chain, &position);

        if (tx == NULL) {
            break;
        }
        (void)vt_buf_put(&s->pending, tx->id.b, VT_HASH_LEN);
    }
    (void)vt_evm_fail_on(&s->job, s->pending.failed);
}

static void prepare_poll(struct vt_evm_job *job)
{
    struct search *s = (struct search *)job;

    s->first = s->has_position ? s->first : job->tip + 1;
    s->last = job->tip;
    if (s->from.kind == VT_EVM_NUMBER && s->from.number > s->first) {
        s->first = s->from.number <= job->tip ? s->from.number : job->tip + 1;
    }
    if (s->to.kind == VT_EVM_NUMBER && s->to.number < s->last) {
        s->last = s->to.number;
    }
    if (s->subject == TRANSACTIONS) {
        list_pending(s);
    }
    begin(s);
}

/* ---- parameters ---------------------------------------------------------- */

/* Reads one value or a list. A null in a list allows all. */
static void read_choices(struct search *s, const struct vt_json *json,
                         const char *name, size_t len, struct vt_buf *out)
{
    const int is_list = vt_json_is_array(json);
    const size_t count = is_list ? vt_json_count(json) : 1;
    uint8_t value[VT_HASH_LEN];

    vt_buf_init(out, CHOICES_MAX * len);
    if (count > CHOICES_MAX) {
        vt_evm_fail_param(&s->job, name, "one of at most 1000");
        return;
    }
    for (size_t i = 0; i < count; i++) {
        if (!vt_evm_parse_fixed(&s->job, is_list ? vt_json_item(json, i) : json,
                                name, value, len)) {
            vt_buf_clear(out);
            return;
        }
        (void)vt_evm_fail_on(&s->job, vt_buf_put(out, value, len));
    }
}

static void read_range(struct search *s, const struct vt_json *filter)
{
    struct vt_evm_job *job = &s->job;
    const int has_from = vt_evm_parse_tag(job, vt_json_at(filter, "fromBlock"),
                                          "fromBlock", &s->from);
    const int has_to =
        vt_evm_parse_tag(job, vt_json_at(filter, "toBlock"), "toBlock", &s->to);

    if (vt_evm_parse_fixed(job, vt_json_at(filter, "blockHash"), "blockHash",
                           s->from.hash.b, VT_HASH_LEN)) {
        s->from.kind = VT_EVM_HASH;
        s->to = s->from;
        if (has_from || has_to || s->is_poll) {
            vt_evm_fail_param(job, "blockHash",
                              "absent from a range and from a lasting filter");
        }
    } else if (s->from.kind == VT_EVM_NUMBER && s->to.kind == VT_EVM_NUMBER &&
               s->from.number > s->to.number) {
        vt_evm_fail(job, VT_RPC_PARAMS, "invalid block range params");
    }
}

static void read_filter(struct search *s, const struct vt_json *filter)
{
    const struct vt_json *topics = vt_json_at(filter, "topics");

    if (!vt_json_is_object(filter) || vt_json_count(topics) > TOPICS ||
        !(vt_json_is_null(topics) || vt_json_is_array(topics))) {
        vt_evm_fail_param(&s->job, "the filter",
                          "an object with a list of at most 4 topics");
        return;
    }
    read_range(s, filter);
    read_choices(s, vt_json_at(filter, "address"), "an address",
                 VT_ETH_ADDRESS_LEN, &s->addresses);
    s->topic_count = (uint32_t)vt_json_count(topics);
    for (uint32_t i = 0; i < s->topic_count; i++) {
        read_choices(s, vt_json_item(topics, i), "a topic", VT_HASH_LEN,
                     &s->topics[i]);
    }
    s->address_bits = s->addresses.len == 0 ? ANY_ADDRESS : 0;
    for (size_t at = 0; at < s->addresses.len; at += VT_ETH_ADDRESS_LEN) {
        s->address_bits |= bit_of(s->addresses.data + at);
    }
}

static void release(struct vt_evm_job *job)
{
    struct search *s = (struct search *)job;

    vt_buf_fini(&s->addresses);
    vt_buf_fini(&s->pending);
    for (uint32_t i = 0; i < TOPICS; i++) {
        vt_buf_fini(&s->topics[i]);
    }
}

void vt_rpc_evm_logs(struct vt_call *call, struct vt_args *args)
{
    struct search s = {
        .job = {.prepare = prepare_search, .work = work, .release = release}};

    read_filter(&s, vt_json_at(args->json, "filter"));
    vt_evm_start(call, args, &s.job, sizeof s);
}

void vt_rpc_evm_changes(struct vt_call *call, struct vt_args *args)
{
    const char *word = vt_json_text_or(args->json, "filter", "");
    struct search s = {
        .job = {.prepare = prepare_poll, .work = work, .release = release},
        .subject = strcmp(word, "blocks") == 0         ? BLOCKS
                   : strcmp(word, "transactions") == 0 ? TRANSACTIONS
                                                       : LOGS,
        .is_poll = 1,
        .has_position = args->has_first,
        .first = args->first,
        .first_log = args->first_log,
        .pending = VT_BUF_INIT((size_t)PENDING_MAX * VT_HASH_LEN)};

    if (s.subject == LOGS) {
        read_filter(&s, vt_json_at(args->json, "filter"));
    }
    vt_evm_start(call, args, &s.job, sizeof s);
}
