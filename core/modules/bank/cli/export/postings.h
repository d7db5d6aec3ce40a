/* SPDX-License-Identifier: Apache-2.0
 *
 * postings.h - an account's postings in all assets, block by block. It merges
 * the node's statements, and keeps one page of each in memory. Where that is
 * not possible, it lets the node search its journal instead.
 *
 * Functions that return int return 0, or an exit code with the command's error
 * set. Thread: main.
 */
#ifndef VT_MODULES_BANK_CLI_EXPORT_POSTINGS_H
#define VT_MODULES_BANK_CLI_EXPORT_POSTINGS_H

#include "cli/node.h"

#define VT_POSTINGS_BLOCK_MAX 1000000u /* of one account in one block */

struct vt_entries_query {
    const struct vt_address *account;
    const char *asset;      /* NULL searches the journal for all assets */
    int64_t from_ms, to_ms; /* of a statement; negative for no limit */
    uint64_t first_height;  /* of a search */
    unsigned count;         /* of entries in a page */
};

/* Replaces *page with the next one, or with the first if it is NULL. The caller
 * frees the last. After an error *page is NULL. */
int vt_entries_turn_page(struct vt_cli *cli, const struct vt_entries_query *q,
                         struct vt_json **page);

struct vt_account_postings {
    struct vt_cli *cli;
    const struct vt_address *account;
    uint64_t from, to; /* heights */
    uint64_t from_ms;
    uint64_t complete_from; /* the first height of the node's journal */
    int is_searching;       /* one cursor then has all assets */

    struct vt_asset_cursor {
        struct vt_json *page; /* of account.statement or account.postings */
        size_t at;
    } * assets;
    size_t asset_count, asset_capacity;

    /* The block that was loaded last, in the order of its postings. */
    uint64_t height;
    struct vt_block_posting {
        struct vt_json *entry;
        uint32_t decimals;
        int is_used; /* for the caller */
    } * block;
    size_t count, capacity;
};

/* The caller sets the first four members. *is_open is 0, without an error, if
 * the node has no journal for all of these blocks. Call vt_postings_close in
 * any case. */
int vt_postings_open(struct vt_account_postings *p, int *is_open);
void vt_postings_close(struct vt_account_postings *p);
/* Returns the next height that has postings, or UINT64_MAX. */
uint64_t vt_postings_next_height(const struct vt_account_postings *p);
/* Replaces `block` with the postings of a height up to that one. */
int vt_postings_load(struct vt_account_postings *p, uint64_t height);

#endif
