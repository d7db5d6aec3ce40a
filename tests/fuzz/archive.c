/* SPDX-License-Identifier: Apache-2.0
 *
 * archive.c - the fuzz targets for an archive's objects and records, the note
 * that announces it, the frames that ask peers for old blocks, and the file of
 * S3 credentials.
 */
#include "archive/credentials.h"
#include "archive/object.h"
#include "archive/record.h"
#include "archive/sources.h"
#include "base/bytes.h"
#include "base/status.h"
#include "fuzz/targets.h"
#include "wire/archive_note.h"

#define PLAIN_MAX 1048576u /* keeps the fuzzer within its memory */

/* A fuzzer cannot guess checksums, so they are made right for it. */
static void unpack(struct vt_object_frame frame, struct vt_view bytes)
{
    struct vt_buf plain = VT_BUF_INIT(PLAIN_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_view stored;

    if (frame.offset + frame.stored_len > bytes.len) {
        return;
    }
    stored = vt_view_of(bytes.ptr + frame.offset, frame.stored_len);
    vt_hash_plain(stored.ptr, stored.len, &frame.checksum);
    vt_fuzz_must(vt_object_unpack(&frame, stored, &plain, &err) == VT_OK
                     ? plain.len == frame.plain_len
                     : plain.len == 0 && err.text[0] != '\0',
                 "a frame has its stated length, or is refused with a reason");
    vt_buf_fini(&plain);
}

void vt_fuzz_archive_object(const struct vt_fuzz_target *self,
                            struct vt_view bytes)
{
    const size_t prefix = vt_object_prefix_len(bytes);
    struct vt_buf copy = VT_BUF_INIT(VT_OBJECT_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_object object;
    struct vt_hash checksum;

    (void)self;
    (void)vt_buf_put(&copy, bytes.ptr, bytes.len);
    if (prefix > 0 && prefix <= copy.len) {
        vt_hash_plain(copy.data, prefix - sizeof checksum, &checksum);
        memcpy(copy.data + prefix - sizeof checksum, checksum.b,
               sizeof checksum);
    }
    if (vt_object_parse(vt_buf_view(&copy), &object, &err) != VT_OK) {
        vt_fuzz_must(err.text[0] != '\0', "a refused object has a reason");
    }
    for (uint32_t i = 0; i < object.count; i++) {
        const uint64_t key = object.frames[i].key;

        vt_fuzz_must(object.frames[vt_object_find(&object, key)].key == key,
                     "a frame is found by its key");
        unpack(object.frames[i], vt_buf_view(&copy));
    }
    vt_object_fini(&object);
    vt_buf_fini(&copy);
}

void vt_fuzz_archive_record(const struct vt_fuzz_target *self,
                            struct vt_view bytes)
{
    struct vt_buf again = VT_BUF_INIT(VT_OBJECT_FRAME_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_archived a;

    (void)self;
    if (vt_archived_decode(bytes, &a, &err) != VT_OK) {
        vt_fuzz_must(err.text[0] != '\0', "a refused record has a reason");
        return;
    }
    vt_archived_encode(&a, &again);
    vt_fuzz_must(vt_view_eq(vt_buf_view(&again), bytes),
                 "a record encodes back to itself");
    vt_archived_fini(&a);
    vt_buf_fini(&again);
}

void vt_fuzz_archive_note(const struct vt_fuzz_target *self,
                          struct vt_view bytes)
{
    struct vt_buf again = VT_BUF_INIT(PLAIN_MAX);
    struct vt_archive_note note;
    struct vt_rd rd;

    (void)self;
    vt_rd_init(&rd, bytes);
    if (vt_archive_note_decode(&rd, &note) != VT_OK) {
        return;
    }
    (void)vt_archive_note_encode(&note, &again);
    vt_fuzz_must(vt_view_eq(vt_buf_view(&again),
                            vt_view_of(bytes.ptr, bytes.len - rd.left)),
                 "a note encodes back to itself");
    for (size_t i = 0; i < note.url.len; i++) {
        vt_fuzz_must(note.url.ptr[i] > ' ' && note.url.ptr[i] <= '~' &&
                         note.url.ptr[i] != '@',
                     "a URL is printable and names no user");
    }
    vt_buf_fini(&again);
}

static void take_as_request(struct vt_view bytes)
{
    struct vt_buf again = VT_BUF_INIT(VT_GET_HISTORY_LEN);
    struct vt_history_request request;

    if (vt_history_request_decode(bytes, &request) == VT_OK) {
        vt_history_request_encode(&request, &again);
        vt_fuzz_must(vt_view_eq(vt_buf_view(&again), bytes),
                     "a request encodes back to itself");
    }
    vt_buf_fini(&again);
}

/* The node waits for peer 1 to answer request 1. */
static void take_as_answer(const struct vt_fuzz_target *self,
                           struct vt_view bytes)
{
    const struct vt_history_request request = {1, VT_HISTORY_RECORDS_UP, 1,
                                               VT_HISTORY_ITEMS_MAX};
    const struct vt_frame frame = {.kind = VT_FRAME_HISTORY, .payload = bytes};
    const size_t head = sizeof request.id;
    struct vt_history h = {
        .lock = PTHREAD_MUTEX_INITIALIZER,
        .wake = PTHREAD_COND_INITIALIZER,
        .exchange = {.id = 1, .peer = 1, .answer = VT_BUF_INIT(SIZE_MAX)}};
    struct vt_exchange *x = &h.exchange;
    struct vt_rd items;

    (void)vt_history_take_frame(&h, 2, &frame);
    vt_fuzz_must(!x->is_answered, "another peer's answer is ignored");
    vt_fuzz_must(vt_history_take_frame(&h, 1, &frame) == (bytes.len >= head) &&
                     x->is_answered ==
                         (bytes.len >= head && vt_get_u64(bytes.ptr) == 1) &&
                     x->answer.len == (x->is_answered ? bytes.len - head : 0),
                 "only an answer with the request's id is taken, and whole");
    (void)vt_exchange_rate(x, 1, &request, vt_buf_view(&x->answer), UINT64_MAX);
    vt_rd_init(&items, vt_buf_view(&x->answer));
    while (items.left > 0 && !items.failed) {
        vt_fuzz_archive_record(self, vt_rd_var(&items, VT_FRAME_MAX));
    }
    vt_buf_fini(&x->answer);
}

void vt_fuzz_history_frame(const struct vt_fuzz_target *self,
                           struct vt_view bytes)
{
    take_as_request(bytes);
    take_as_answer(self, bytes);
}

void vt_fuzz_s3_credentials(const struct vt_fuzz_target *self,
                            struct vt_view bytes)
{
    struct vt_s3_credentials keys;
    struct vt_err err = VT_ERR_INIT;

    (void)self;
    if (vt_s3_credentials_parse(bytes, &keys, &err) != VT_OK) {
        vt_fuzz_must(err.text[0] != '\0', "a refused file has a reason");
        return;
    }
    for (size_t i = 0; i < VT_S3_CREDENTIALS; i++) {
        vt_fuzz_must(strpbrk(keys.value[i], " \r\n") == NULL &&
                         (i == VT_S3_SESSION || keys.value[i][0] != '\0'),
                     "the keys are there, and fit into a header field");
    }
}
