/* SPDX-License-Identifier: Apache-2.0
 *
 * filters.h - what filters.c and filter_file.c share. Arguments are borrowed.
 * Thread: that of the node's API.
 */
#ifndef ETHRPC_FILTERS_H
#define ETHRPC_FILTERS_H

#include "service.h"

#define ETHRPC_FILTERS_MAX 4096u   /* of all clients together */
#define ETHRPC_CRITERIA_MAX 16384u /* bytes of a log filter's JSON */
#define ETHRPC_ID_LEN 16u          /* random bytes */

struct ethrpc_filter {
    struct ethrpc_filter *next;
    char id[2 * ETHRPC_ID_LEN + 3];
    uint64_t polled_ms;
    uint64_t next_block;  /* 0 until the node has accepted the filter */
    uint64_t next_log;    /* in that block */
    uint64_t saved_block; /* `next_block` in its file */
    /* The sorted prefixes of the transactions that were in the mempool at the
     * last poll. They were reported then, and will be in a block later. */
    uint64_t *reported;
    size_t reported_count;
    const char *principal; /* behind `criteria` */
    char criteria[];       /* the parameter `filter` of evm.changes */
};

/* Returns a filter without an id, which the caller frees, or NULL. */
struct ethrpc_filter *ethrpc_filter_new(const char *criteria,
                                        const char *principal);

/* A filter whose file cannot be written loses that file. It goes on working
 * until the node stops. */
void ethrpc_filter_create_file(const struct vt_sv *sv,
                               struct ethrpc_filter *filter);
void ethrpc_filter_save_position(const struct vt_sv *sv,
                                 struct ethrpc_filter *filter);
void ethrpc_filter_delete_file(const struct vt_sv *sv, const char *id);

#endif
