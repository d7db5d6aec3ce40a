/* SPDX-License-Identifier: Apache-2.0
 *
 * restore.h - the steps of `backup restore`, which all chains take together:
 *
 *   restore_chains.c   copies each into its staging folder, finds its sources
 *   restore_roll.c     appends their blocks, in an order that keeps one cut
 *   restore_losses.c   finds and lists what is known to be final, but missing
 *   restore_install.c  moves the staged stores into place
 *
 * Only the last step changes a chain's stores. Functions return VT_OK, or a
 * failure that err explains. Thread: main.
 */
#ifndef VT_CLI_BACKUP_RESTORE_H
#define VT_CLI_BACKUP_RESTORE_H

#include "cli/backup/restore_files.h"
#include "cli/backup/series.h"
#include "cli/backup/sources.h"

#define VT_RESTORE_PLACES_MAX                                                  \
    16u /* archives and survivors on a command line                            \
         */
#define VT_RESTORE_PATH_SIZE (PATH_MAX + 16)

struct vt_subchain;

enum vt_restore_role {
    VT_RESTORE_STAGED, /* from the backup, or else from its genesis block */
    VT_RESTORE_KEPT, /* it has data, and the backup or --chain leaves it out */
    VT_RESTORE_DROPPED, /* the same, but its registration is undone */
    VT_RESTORE_ABSENT,  /* a subchain after the backup that cannot be staged */
    VT_RESTORE_IGNORED  /* its log is in memory, or the node does without it */
};

/* What is known to be final beyond the restored blocks. */
struct vt_restore_loss {
    uint64_t last;
    char known_from[VT_SOURCE_LABEL_SIZE];
    uint64_t fork_height; /* from there on `forked` has other blocks; or 0 */
    struct vt_block_source *forked;
    struct vt_err obstacle; /* the last thing that stopped rolling forward */
    int is_unknown;         /* the node's archive cannot be read */
    int was_paid_against;   /* by a move that arrived on another chain */
};

struct vt_restore_chain {
    char name[VT_BACKUP_NAME_SIZE];
    enum vt_restore_role role;
    struct vt_stopped_chain files;
    int has_new_ini; /* of a subchain; it goes unless the restore succeeds */
    int is_left;     /* by this node, and therefore ignored */
    struct vt_hash id;
    uint64_t backup_height, height;
    struct vt_block_source *sources; /* the preferred ones first */
    struct vt_stores stores;         /* the staged or the kept ones */
    struct vt_runner *runner;
    struct vt_chain *chain; /* NULL until vt_restore_open_chain */
    struct vt_restore_loss loss;
    struct vt_restore_mark mark;
    int has_damaged_log; /* the replaced one, whose mark is therefore unknown */
    int has_consent; /* to give up the histories that differ from this one */
};

struct vt_restore_place {
    char text[PATH_MAX];
    int is_node, is_used;
};

struct vt_restore {
    struct vt_cli *cli;
    struct vt_stopped node;
    struct vt_series series;
    struct vt_restore_files files;
    struct vt_restore_place places[VT_RESTORE_PLACES_MAX];
    size_t place_count;
    struct vt_pool *pool;
    struct vt_restore_chain *chains[VT_CHAINS_MAX];
    size_t count;
    struct vt_err imbalance; /* funds that two chains would both hold */
};

/* ---- restore_chains.c ---------------------------------------------------- */

/* Adds the chains of the backup and of the node. */
vt_status vt_restore_stage(struct vt_restore *r, struct vt_err *err);
/* Whether the backup was made of a node of this name. */
int vt_restore_is_own_backup(const struct vt_restore *r);
/* Adds a registered subchain, if this node should have it and has not yet. The
 * parent is open, and its next block attests the height `attested`, or 0. */
vt_status vt_restore_add_subchain(struct vt_restore *r,
                                  const struct vt_restore_chain *parent,
                                  const struct vt_subchain *registered,
                                  uint64_t attested, struct vt_err *err);
/* NULL if the restore has no such chain. */
struct vt_restore_chain *vt_restore_find(const struct vt_restore *r,
                                         const struct vt_hash *id);
void vt_restore_free_chains(struct vt_restore *r);

/* ---- restore_sources.c --------------------------------------------------- */

/* Adds all but the replaced data. It needs only the chain's name and id. */
vt_status vt_restore_add_sources(struct vt_restore *r,
                                 struct vt_restore_chain *c,
                                 struct vt_err *err);
/* Puts the replaced data behind the survivors. The chain's setup is loaded. */
void vt_restore_add_old_data(const struct vt_restore *r,
                             struct vt_restore_chain *c);

/* ---- restore_install.c --------------------------------------------------- */

/* Executes the blocks above the stored state, unless that has been done. */
vt_status vt_restore_open_chain(struct vt_restore *r,
                                struct vt_restore_chain *c, struct vt_err *err);
vt_status vt_restore_install(struct vt_restore *r, struct vt_err *err);
/* Closes its sources and stores, too. */
void vt_restore_close_chain(struct vt_restore_chain *c);
/* The file by which a later attempt recognises the staged stores. */
const char *vt_restore_fingerprint_path(const struct vt_restore_chain *c,
                                        char out[VT_RESTORE_PATH_SIZE]);

/* ---- restore_roll.c ------------------------------------------------------ */

vt_status vt_restore_roll_forward(struct vt_restore *r, struct vt_err *err);
/* Whether `c` has the state after this height of it that `state` attests. */
int vt_restore_has_attested(struct vt_restore *r, struct vt_restore_chain *c,
                            const struct vt_state *state, uint64_t height);

/* ---- restore_losses.c ---------------------------------------------------- */

vt_status vt_restore_find_losses(struct vt_restore *r, struct vt_err *err);
int vt_restore_has_loss(const struct vt_restore_chain *c);
/* Records that the chain had a final block of this height. */
void vt_restore_know(struct vt_restore_chain *c, uint64_t height,
                     const char *from);
/* Makes the chain's mark await the last of its missing blocks. */
void vt_restore_await(struct vt_restore_chain *c);

/* ---- restore_undone.c ---------------------------------------------------- */

/* Adds the object that lists a chain's loss. */
void vt_restore_put_undone(const struct vt_restore_chain *c, const char *key,
                           struct vt_json_maker *m);
/* Prints those objects of the answer's rows, all outside payouts first. */
void vt_restore_print_undone(const struct vt_json *rows, const char *key);

/* ---- restore_indexes.c --------------------------------------------------- */

/* Tells vt_restore_know how far the node's SQL indexes of the chain are. One
 * that does not answer gets a note. */
void vt_restore_ask_indexes(const struct vt_restore *r,
                            struct vt_restore_chain *c);

#endif
