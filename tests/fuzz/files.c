/* SPDX-License-Identifier: Apache-2.0
 *
 * files.c - fuzz targets for what clients and data nodes send each other.
 */
#include "base/bytes.h"
#include "fuzz/targets.h"
#include "modules/hosting/files/chunks.h"
#include "modules/hosting/files/file_pass.h"
#include "modules/hosting/service/routes.h"
#include "sim/cheap_sig.h"

#include <stdio.h>
#include <strings.h>

/* No fuzzer guesses a root, so it is computed from the whole hashes. */
void vt_fuzz_chunk_list(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    const size_t count = bytes.len / VT_HASH_LEN;
    const uint64_t size = (uint64_t)count * VT_CHUNK_BYTES;
    const int is_whole = count > 0 && bytes.len % VT_HASH_LEN == 0;
    struct vt_chunk_list list;
    struct vt_hash root;

    (void)self;
    if (count > VT_CHUNKS_MAX ||
        vt_merkle_root((const void *)bytes.ptr, count, &root) != VT_OK) {
        return;
    }
    vt_fuzz_must((vt_chunk_list_parse(bytes, &root, size, &list) == VT_OK) ==
                     is_whole,
                 "exactly the lists of whole hashes are accepted");
    vt_fuzz_must(!is_whole || vt_view_eq(vt_chunk_list_bytes(&list), bytes),
                 "a list encodes back to itself");
    vt_chunk_list_fini(&list);
    vt_fuzz_must(vt_chunk_list_parse(bytes, &root, size + 1, &list) != VT_OK,
                 "a list is refused for a file with more chunks");
    root.b[0] ^= 1;
    vt_fuzz_must(vt_chunk_list_parse(bytes, &root, size, &list) != VT_OK,
                 "a list is refused under another root");
}

void vt_fuzz_file_pass(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    const struct vt_schemes schemes = {.scheme = {&vt_sim_cheap_sig},
                                       .count = 1};
    const struct vt_hash file = {{1}};
    struct vt_address account;

    (void)self;
    vt_fuzz_must(
        !vt_file_pass_check(bytes, &schemes, "main", &file, 0, &account) ||
            !vt_file_pass_check(bytes, &schemes, "trade", &file, 0, &account),
        "no pass holds for two chains");
}

void vt_fuzz_file_path(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    struct vt_file_request request = {.index = 0};
    char id[2 * VT_HASH_LEN + 1];
    char again[128];
    int len;

    (void)self;
    if (!vt_file_path_parse(bytes, &request)) {
        return;
    }
    vt_hex_encode(request.file.id.b, VT_HASH_LEN, id);
    len = snprintf(again, sizeof again, "%s/%s", request.chain, id);
    if (!request.is_list) {
        len += snprintf(again + len, sizeof again - (size_t)len, "/%0*zu",
                        (int)bytes.len - len - 1, request.index);
    }
    vt_fuzz_must((size_t)len == bytes.len &&
                     strncasecmp(again, (const char *)bytes.ptr, bytes.len) ==
                         0,
                 "a path is written back to itself");
}
