/* SPDX-License-Identifier: Apache-2.0
 *
 * zip_memory.h - opens a ZIP archive in memory with libzip. Thread: any.
 */
#ifndef VT_CLI_ZIP_MEMORY_H
#define VT_CLI_ZIP_MEMORY_H

#include "base/bytes.h"
#include "base/status.h"

#include <zip.h>

/* Opens the bytes for reading, with further `flags` of zip_open. They are
 * borrowed until zip_discard. Returns NULL with libzip's reason in err. */
static inline zip_t *vt_zip_open(struct vt_view archive, int flags,
                                 struct vt_err *err)
{
    zip_source_t *memory =
        zip_source_buffer_create(archive.ptr, archive.len, 0, NULL);
    zip_error_t error;
    zip_t *zip;

    zip_error_init(&error);
    zip = zip_open_from_source(memory, ZIP_RDONLY | flags, &error);
    if (zip == NULL) {
        (void)vt_err_set(err, VT_E_INVALID, "%s", zip_error_strerror(&error));
        zip_source_free(memory);
    }
    zip_error_fini(&error);
    return zip;
}

#endif
