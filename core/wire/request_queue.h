/* SPDX-License-Identifier: Apache-2.0
 *
 * request_queue.h - the name under which a request id waits. Thread: any.
 */
#ifndef VT_WIRE_REQUEST_QUEUE_H
#define VT_WIRE_REQUEST_QUEUE_H

#include "wire/tx.h"

/* Gives what vt_tx_queue() returns for a transaction with this request id. */
void vt_request_queue(const struct vt_address *sender, const struct vt_hash *id,
                      struct vt_address *out);

#endif
