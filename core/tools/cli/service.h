/* SPDX-License-Identifier: Apache-2.0
 *
 * service.h - what the commands that work in rounds until they are stopped have
 * in common: their metrics, and their messages to systemd. A thread of its own
 * answers Prometheus, so a busy round delays no scrape. A process has at most
 * one service. Arguments are borrowed. Thread: main.
 */
#ifndef VT_CLI_SERVICE_H
#define VT_CLI_SERVICE_H

#include "cli/commands.h"
#include "wire/tx.h"

struct vt_cli_service;

#define METRICS                                                                \
    STRING("metrics", "ADDRESS",                                               \
           "address and port at which to serve /metrics to Prometheus")

/* For a command with the options METRICS, CHAIN and `every`. `role` is a label
 * of its metrics, and `account` pays its fees. It reports readiness to systemd.
 * Returns 0 and *out, or an exit code; close *out in both cases. */
int vt_cli_service_open(struct vt_cli *cli, const char *role,
                        const struct vt_address *account,
                        struct vt_cli_service **out);
/* Accepts NULL. */
void vt_cli_service_close(struct vt_cli_service *service);

/* Records the end of a round, which was good if it had no troubles. It may ask
 * the node for the account's balance, so the command must have no error set. */
void vt_cli_service_end_round(struct vt_cli_service *service,
                              uint32_t troubles);
/* Counts a transaction that a node has taken, if the process has a service. */
void vt_cli_service_count_transaction(void);

#define VT_SERVICE_LABELS_SIZE 192u
/* Writes the labels of a metric: the chain, and one more. */
void vt_cli_service_labels(const struct vt_cli *cli, const char *name,
                           const char *value, char out[VT_SERVICE_LABELS_SIZE]);

#endif
