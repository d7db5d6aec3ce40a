/* SPDX-License-Identifier: Apache-2.0
 *
 * chunked.c - see chunked.h. The grammar is applied strictly, because a proxy
 * that finds another end of the body would let a second request through.
 */
#include "chunked.h"

#include <stdlib.h>
#include <string.h>

#define LINE_BYTES_MAX (VT_CHUNK_DIGITS_MAX + VT_CHUNK_METADATA_MAX + 1)

static const struct vt_head_fault malformed_line = {
    400, "a line of the chunked body has a control character or lacks CRLF"};
static const struct vt_head_fault malformed_size = {
    400, "a chunk size must be 1 to 16 hexadecimal digits, followed only by "
         "extensions of the form ;name=value"};
static const struct vt_head_fault overlong_chunk = {
    400, "a chunk is longer than its size says"};
static const struct vt_head_fault malformed_trailer = {
    400, "a trailer field must have the form name: value"};
static const struct vt_head_fault large_body = {413, "the body is too large"};
static const struct vt_head_fault large_metadata = {
    431, "chunk extensions and trailer fields are longer than 16 KiB"};
static const struct vt_head_fault no_memory = {503, "no memory for a request"};

/* ---- the grammar of a line ----------------------------------------------- */

/* The functions of this section advance in a line that is NUL-terminated. Those
 * that return a pointer return NULL if the text does not match. */
static const char *skip_blanks(const char *at)
{
    return at + strspn(at, " \t");
}

static const char *skip_token(const char *at)
{
    const char *end = at;

    while (vt_head_is_token_char((uint8_t)*end)) {
        end++;
    }
    return end == at ? NULL : end;
}

static const char *skip_quoted(const char *at)
{
    for (at++; *at != '"'; at++) {
        at += *at == '\\';
        if (*at == '\0') {
            return NULL;
        }
    }
    return at + 1;
}

static const char *skip_extension(const char *at)
{
    at = skip_blanks(at);
    at = *at == ';' ? skip_token(skip_blanks(at + 1)) : NULL;
    if (at == NULL || *skip_blanks(at) != '=') {
        return at;
    }
    at = skip_blanks(skip_blanks(at) + 1);
    return *at == '"' ? skip_quoted(at) : skip_token(at);
}

static int is_extension_list(const char *at)
{
    while (at != NULL && *at != '\0') {
        at = skip_extension(at);
    }
    return at != NULL;
}

/* ---- lines --------------------------------------------------------------- */

/* The remaining static functions return NULL, or why the body is refused. */
static const struct vt_head_fault *count_metadata(struct vt_chunked *decoder,
                                                  const char *text)
{
    decoder->metadata_len += strlen(text);
    return decoder->metadata_len > VT_CHUNK_METADATA_MAX ? &large_metadata
                                                         : NULL;
}

static const struct vt_head_fault *read_size(struct vt_chunked *decoder,
                                             const char *line)
{
    const size_t digits = strspn(line, "0123456789abcdefABCDEF");
    uint64_t size;

    if (digits == 0 || digits > VT_CHUNK_DIGITS_MAX ||
        !is_extension_list(line + digits)) {
        return &malformed_size;
    }
    size = strtoull(line, NULL, 16);
    if (size > decoder->body_max - decoder->announced) {
        return &large_body;
    }
    decoder->announced += (size_t)size;
    decoder->state = size == 0 ? VT_CHUNKED_TRAILER : VT_CHUNKED_DATA;
    return count_metadata(decoder, line + digits);
}

static const struct vt_head_fault *read_trailer(struct vt_chunked *decoder,
                                                const char *line)
{
    const char *name_end = skip_token(line);

    if (line[0] == '\0') {
        decoder->state = VT_CHUNKED_DONE;
        return NULL;
    }
    return name_end != NULL && *name_end == ':' ? count_metadata(decoder, line)
                                                : &malformed_trailer;
}

static const struct vt_head_fault *end_line(struct vt_chunked *decoder)
{
    const struct vt_head_fault *fault = NULL;
    struct vt_http_buf *line = &decoder->line;

    line->data[line->len - 1] = '\0'; /* replaces the CR */
    if (decoder->state == VT_CHUNKED_SIZE) {
        fault = read_size(decoder, (const char *)line->data);
    } else if (decoder->state == VT_CHUNKED_TRAILER) {
        fault = read_trailer(decoder, (const char *)line->data);
    } else {
        decoder->state = VT_CHUNKED_SIZE;
    }
    line->len = 0;
    return fault;
}

static const struct vt_head_fault *add_to_line(struct vt_chunked *decoder,
                                               uint8_t byte)
{
    struct vt_http_buf *line = &decoder->line;
    const int follows_cr = line->len > 0 && line->data[line->len - 1] == '\r';
    uint8_t *room;

    if (follows_cr) {
        return byte == '\n' ? end_line(decoder) : &malformed_line;
    }
    if ((byte < ' ' && byte != '\t' && byte != '\r') || byte == 0x7f) {
        return &malformed_line;
    }
    if (decoder->state == VT_CHUNKED_DATA_END && byte != '\r') {
        return &overlong_chunk;
    }
    if (line->len == LINE_BYTES_MAX) {
        return &large_metadata;
    }
    room = vt_http_buf_grow(line, 1);
    if (room == NULL) {
        return &no_memory;
    }
    *room = byte;
    return NULL;
}

/* ---- the body ------------------------------------------------------------ */

static const struct vt_head_fault *add_data(struct vt_chunked *decoder,
                                            struct vt_view bytes, size_t *used)
{
    const size_t missing = decoder->announced - decoder->body.len;
    const size_t left = bytes.len - *used;
    const size_t len = left < missing ? left : missing;
    uint8_t *room = vt_http_buf_grow(&decoder->body, len);

    if (room == NULL) {
        return &no_memory;
    }
    memcpy(room, bytes.ptr + *used, len);
    *used += len;
    if (len == missing) {
        decoder->state = VT_CHUNKED_DATA_END;
    }
    return NULL;
}

void vt_chunked_init(struct vt_chunked *decoder, size_t body_max,
                     vt_http_realloc *resize)
{
    *decoder = (struct vt_chunked){.state = VT_CHUNKED_SIZE,
                                   .body = {.resize = resize},
                                   .body_max = body_max,
                                   .line = {.resize = resize}};
}

void vt_chunked_fini(struct vt_chunked *decoder)
{
    vt_http_buf_fini(&decoder->body);
    vt_http_buf_fini(&decoder->line);
}

vt_status vt_chunked_feed(struct vt_chunked *decoder, struct vt_view bytes,
                          size_t *used, struct vt_head_fault *fault)
{
    *used = 0;
    while (*used < bytes.len && decoder->state != VT_CHUNKED_DONE) {
        const struct vt_head_fault *found =
            decoder->state == VT_CHUNKED_DATA
                ? add_data(decoder, bytes, used)
                : add_to_line(decoder, bytes.ptr[(*used)++]);

        if (found != NULL) {
            *fault = *found;
            return VT_E_INVALID;
        }
    }
    return decoder->state == VT_CHUNKED_DONE ? VT_OK : VT_E_STATE;
}
