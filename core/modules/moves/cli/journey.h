/* SPDX-License-Identifier: Apache-2.0
 *
 * journey.h - takes one cross-chain transfer to its end by carrying proofs
 * between the chains. Arguments are borrowed, and functions return 0 or an exit
 * code. Thread: main.
 */
#ifndef VT_MODULES_MOVES_CLI_JOURNEY_H
#define VT_MODULES_MOVES_CLI_JOURNEY_H

#include "cli/send.h"
#include "cli/tx.h"

struct vt_tx_move;

/* What `move send` sends, as its first chain names it. */
struct vt_cargo {
    struct vt_cli_asset asset;
    char amount[64];
};

/* The two chains, and one thing on its way. */
struct vt_journey {
    const char *from, *to; /* names */
    struct vt_hash from_id, to_id;
    uint64_t number, until_ms;
    int has_asked_from, has_asked_to; /* for the members' word */
    const struct vt_cargo *cargo;     /* NULL in `move finish` */
    const struct vt_address *sender;  /* NULL if it is not known */
    int is_sent;                      /* The amount has left `from`. */
    int is_relayed;     /* The validators take it to its end too. */
    int is_taken_over;  /* A third key rules the recipient on `to`. */
    const char *closed; /* `from` or `to`, if that is known to be closed */
    /* For a route of several legs: */
    const char *start; /* the first chain, once this leg begins elsewhere */
    int is_midway, has_arrived;
    int is_passed_on;      /* The parent makes the route's second transfer. */
    enum vt_cli_fate fate; /* of this leg's transaction */
};

/* To one of the chains, about what is under way from or to the other. */
#define JOURNEY_ABOUT(j, is_there)                                             \
    AS_TEXT("chain", (is_there) ? (j)->to : (j)->from),                        \
        AS_HASH("id", (is_there) ? &(j)->from_id : &(j)->to_id)

/* Reads --chain and --to-chain. */
int vt_journey_open(struct vt_cli *cli, struct vt_journey *j);
/* Sets j->number to that of the next transfer, and *out to 1 if the destination
 * has paid that number already, because the source was rolled back. */
int vt_journey_is_number_used(struct vt_cli *cli, struct vt_journey *j,
                              int *out);
/* Fails if the transfer names a key that keeps it from arriving. What the node
 * cannot tell is no failure. */
int vt_journey_check_key(struct vt_cli *cli, struct vt_journey *j);
/* Works until the transfer has arrived or is refunded, for up to --timeout, and
 * prints the outcome of a last leg. With `must_arrive`, a refund is a failure.
 */
int vt_journey_finish(struct vt_cli *cli, struct vt_journey *j,
                      int must_arrive);
/* Sets *out to 1 if `from` lists a transfer such as `p` makes. */
int vt_journey_was_sent(struct vt_cli *cli, struct vt_journey *j,
                        const struct vt_tx_move *p, int *out);
/* As vt_journey_finish(), for the transfer that `p` has made, whose number it
 * sets in `j`. */
int vt_journey_finish_sent(struct vt_cli *cli, struct vt_journey *j,
                           const struct vt_tx_move *p);

/* These four add to the error that `cli` already has. */
void vt_journey_advise(struct vt_cli *cli, const char *text);
void vt_journey_advise_exit(struct vt_cli *cli, const struct vt_journey *j);
void vt_journey_advise_finishing(struct vt_cli *cli, const struct vt_journey *j,
                                 const char *number);
int vt_journey_add_details(struct vt_cli *cli, const struct vt_journey *j,
                           int has_number);
/* Sends a step that anyone may send, on send.chain. If the step is free and
 * --key does not own its account there, the key signs for its own address. */
int vt_journey_send(struct vt_cli *cli, struct vt_cli_send send,
                    const void *record);

#endif
