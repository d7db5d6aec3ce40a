/* SPDX-License-Identifier: Apache-2.0
 *
 * rights.h - what a node's answer to access.get lets the service hand out on
 * its own. Thread: any.
 */
#ifndef VT_COMMON_RIGHTS_H
#define VT_COMMON_RIGHTS_H

#include <jansson.h>

/* Did the node grant `right` in this JSON-RPC response? A node without the
 * method has no right `own`, so whoever it has served may do what `read` does.
 */
int web_has_right(const json_t *response, const char *right);

#endif
