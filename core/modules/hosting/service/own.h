/* SPDX-License-Identifier: Apache-2.0
 *
 * own.h - the hosted files that a signed-in account may see. Arguments are
 * borrowed, and a failed read counts as a refusal. Thread: loop.
 */
#ifndef VT_MODULES_HOSTING_SERVICE_OWN_H
#define VT_MODULES_HOSTING_SERVICE_OWN_H

#include "api/own/own.h"
#include "modules/hosting/hosting.h"

/* Those are its own, those granted to it, and the public files of publishers
 * and of the roles in [api] own_files. */
int vt_own_sees_file(const struct vt_own *own,
                     const struct vt_hosted_file *file);

#endif
