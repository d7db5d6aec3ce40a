/* SPDX-License-Identifier: Apache-2.0
 *
 * rights.h - what a node's answer to access.get lets the service hand out on
 * its own. Thread: any.
 */
#ifndef VT_COMMON_RIGHTS_H
#define VT_COMMON_RIGHTS_H

#include <jansson.h>

/* Did the node grant `right` in this JSON-RPC response? */
int web_has_right(const json_t *response, const char *right);

#endif
