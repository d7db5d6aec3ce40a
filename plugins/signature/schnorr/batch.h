/* SPDX-License-Identifier: Apache-2.0
 *
 * batch.h - the batch verification of BIP340: one random combination of the
 * equations of many signatures. It needs 128-bit integers.
 */
#ifndef VT_SCHNORR_BATCH_H
#define VT_SCHNORR_BATCH_H

#include <vt/signature.h>

#include "challenge.h"
#include "task.h"

#define BATCH_ITEMS_MAX 1024u

/* Returns 1 if all of the 1 to BATCH_ITEMS_MAX signatures are good. A result of
 * 0 says nothing about any of them. The arguments are borrowed. Thread: any. */
int batch_is_good(const struct task_lanes *implementation,
                  const struct challenge *challenge, struct vt_tab items);

#endif
