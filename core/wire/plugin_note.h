/* SPDX-License-Identifier: Apache-2.0
 *
 * plugin_note.h - which plugins a node runs, as it tells its peers.
 *
 * A frame of kind VT_FRAME_PLUGINS holds a u32 count, then for each plugin var
 * id, var version, u32 protocol, 32 bytes SHA-256 of the file, var publisher
 * and 32 bytes of the publisher's key.
 */
#ifndef VT_WIRE_PLUGIN_NOTE_H
#define VT_WIRE_PLUGIN_NOTE_H

#include <vt/types.h>

#include "base/buf.h"

#define VT_PLUGIN_NOTES_MAX 64u

struct vt_plugin_note {
    char id[65], version[33];
    uint32_t protocol;
    uint8_t sha256[32];        /* zero: built in */
    char publisher[65];        /* "" = nobody known there */
    uint8_t publisher_key[32]; /* zero when nobody signed it */
};

/* Texts are cut to what fits, and other characters than printable ASCII become
 * '?'. out is NUL-terminated. */
void vt_plugin_note_text(char *out, size_t size, const char *text);

/* Texts as vt_plugin_note_text makes them. Returns VT_OK, VT_E_LIMIT. */
vt_status vt_plugin_notes_encode(const struct vt_plugin_note *notes,
                                 uint32_t count, struct vt_buf *out);
/* Returns VT_OK, VT_E_CORRUPT. */
vt_status vt_plugin_notes_decode(struct vt_view bytes,
                                 struct vt_plugin_note out[VT_PLUGIN_NOTES_MAX],
                                 uint32_t *out_count, struct vt_err *err);

#endif
