/* SPDX-License-Identifier: Apache-2.0
 *
 * far.h - serves a method for a chain that another node keeps. Thread: loop.
 */
#ifndef VT_API_METHODS_FAR_H
#define VT_API_METHODS_FAR_H

#include "api/params.h"
#include "api/rpc.h"

/* Takes the place of the method's handler and ends the call like it. */
void vt_rpc_far(struct vt_call *call, const struct vt_args *args);

#endif
