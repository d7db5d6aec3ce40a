/* SPDX-License-Identifier: Apache-2.0
 *
 * package.h - reads the XML parts of an Office Open XML package, through libzip
 * and Expat. A part is parsed while it is inflated, and is never in memory as a
 * whole. Thread: one at a time.
 */
#ifndef VT_CLI_CSV_PACKAGE_H
#define VT_CLI_CSV_PACKAGE_H

#include <vt/types.h>

#include "base/status.h"

#define VT_PACKAGE_INFLATED_MAX (UINT32_C(256) << 20) /* of all parts read */
#define VT_PACKAGE_TAG_MAX (UINT32_C(1) << 20)        /* bytes */
#define VT_PACKAGE_DEPTH_MAX 64u

struct vt_package {
    struct zip *zip;
    size_t inflated;
};

/* Names have no namespace. All text is borrowed until the callback returns, and
 * any status but VT_OK ends the reading. `end` and `text` may be NULL. */
struct vt_xml_visitor {
    vt_status (*start)(void *ctx, const char *name, const char *parent,
                       const char **attributes);
    vt_status (*end)(void *ctx, const char *name);
    vt_status (*text)(void *ctx, const char *name, const char *parent,
                      struct vt_view piece);
};

/* `archive` must outlive the package. Returns VT_OK, or VT_E_INVALID with the
 * cause in err. Call vt_package_close in any case. */
vt_status vt_package_open(struct vt_view archive, struct vt_package *out,
                          struct vt_err *err);
void vt_package_close(struct vt_package *package);
/* Returns VT_OK, a callback's status, VT_E_NOMEM, or VT_E_INVALID with the
 * cause in err. */
vt_status vt_package_read(struct vt_package *package, const char *part,
                          const struct vt_xml_visitor *visitor, void *ctx,
                          struct vt_err *err);

/* Returns "" for an attribute that the element does not have. */
const char *vt_xml_attribute(const char **attributes, const char *name);
/* Is the attribute "1" or "true"? */
int vt_xml_is_set(const char **attributes, const char *name);
/* Returns UINT32_MAX unless the text is a smaller whole number. */
uint32_t vt_xml_index(const char *text);

#endif
