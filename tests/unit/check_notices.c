/* SPDX-License-Identifier: Apache-2.0
 *
 * check_notices.c - the directory of who serves or archives a chain, and a peer
 * that says too much.
 */
#include "unit/suite.h"

#include "base/bytes.h"
#include "base/status.h"
#include "identity/pem_file.h"
#include "identity/signed.h"
#include "net/directory.h"
#include "support/net_nodes.h"
#include "support/raw_peer.h"
#include "support/test_certs.h"
#include "wire/archive_note.h"

#include <string.h>

#define FLOOD 300u
#define IN_FRAME 50u
#define CHECKED 256u /* a second */

static struct test_node node;

/* What n2 says of "main", as it travels; each is newer than the one before. */
static void say(struct vt_buf *frame, int64_t issued_ms)
{
    static X509 *cert;
    static EVP_PKEY *key;
    struct vt_notice notice = {.chain_id = node.chains[0].fake.id,
                               .issued_ms = issued_ms,
                               .expires_ms = issued_ms + 600000,
                               .address = "n2.example.org:443"};
    struct vt_buf bytes = VT_BUF_INIT(VT_SIGNED_MAX);
    struct vt_buf all = VT_BUF_INIT(VT_SIGNED_MAX);
    struct vt_err err = VT_ERR_INIT;

    if (cert == NULL) {
        ck_assert_int_eq(vt_pem_read_cert(test_path("n2.crt"), &cert, &err),
                         VT_OK);
        ck_assert_int_eq(vt_pem_read_key(test_path("n2.key"),
                                         vt_view_of(NULL, 0), &key, &err),
                         VT_OK);
    }
    ck_assert_int_eq(vt_notice_encode(&notice, &bytes), VT_OK);
    ck_assert_int_eq(vt_signed_make(cert, NULL, key, VT_NOTICE_TAG,
                                    vt_buf_view(&bytes), &all),
                     VT_OK);
    ck_assert_int_eq(vt_buf_put_var(frame, vt_buf_view(&all)), VT_OK);
    vt_buf_fini(&bytes);
    vt_buf_fini(&all);
}

static void look(void *arg)
{
    struct vt_notice_info info;

    if (vt_links_notices(node.links, &node.chains[0].fake.id, &info, 1) == 1) {
        *(int64_t *)arg = info.notice.issued_ms;
    }
}

START_TEST(one_peer_does_not_keep_the_loop_busy_with_signatures)
{
    struct vt_buf frame = VT_BUF_INIT(vt_frame_max(VT_FRAME_NOTICES));
    struct vt_hello_chain chain = {.name = "main"};
    const int64_t now_ms = vt_clock_wall_ms();
    struct vt_peer_info info;
    struct raw_peer raw;
    int64_t newest_ms = 0;
    unsigned port;

    victim_prepare(&node, &port);
    node.links->tune.tick_ms = 3600000; /* the second does not end */
    node_start(&node);
    chain.chain_id = node.chains[0].fake.id;
    chain.params = node.chains[0].args.params;
    ck_assert_int_eq(raw_link(&raw, port, "n2", &chain), 1);
    WAIT_FOR(atomic_load(&node.chains[0].fake.peers_up) == 1);
    for (uint32_t i = 0; i < FLOOD; i++) {
        say(&frame, now_ms + i);
        if ((i + 1) % IN_FRAME == 0) {
            ck_assert_int_eq(
                raw_frame(&raw, VT_FRAME_NOTICES, vt_buf_view(&frame)), 1);
            vt_buf_clear(&frame);
        }
    }
    WAIT_FOR(node_info(&node, "n2", &info) &&
             info.frames_in == 1 + FLOOD / IN_FRAME);
    node_run(&node, look, &newest_ms);
    ck_assert_int_eq(newest_ms - now_ms, CHECKED - 1);
    vt_buf_fini(&frame);
    raw_end(&raw);
    node_stop(&node);
}
END_TEST

/* As the chain does once it has compared that peer's blocks with its own. */
static int count_archive(const char *stem, int counts)
{
    const struct vt_hash *chain = &node.chains[0].fake.id;
    char name[65];

    for (uint32_t i = 0; i < 16; i++) {
        const uint32_t id = i < 8 ? i : VT_PEER_OBSERVER + i - 8;

        if (vt_links_peer_name(node.links, chain, id, name) &&
            strcmp(name, stem) == 0) {
            vt_links_count_archive(node.links, chain, id, counts);
            return 1;
        }
    }
    return 0;
}

/* Announces an archive up to height 90, and returns what the chain has heard.
 */
static uint64_t announce(struct raw_peer *raw)
{
    const struct vt_archive_note note = {.chain_id = node.chains[0].fake.id,
                                         .last_height = 90};
    struct vt_buf frame = VT_BUF_INIT(vt_frame_max(VT_FRAME_ARCHIVES));

    ck_assert_int_eq(vt_archive_note_encode(&note, &frame), VT_OK);
    ck_assert_int_eq(raw_frame(raw, VT_FRAME_ARCHIVES, vt_buf_view(&frame)), 1);
    vt_buf_fini(&frame);
    return atomic_load(&node.chains[0].fake.archived_height);
}

static void connect_as(struct raw_peer *raw, unsigned port, const char *stem)
{
    const struct vt_hello_chain chain = {.name = "main",
                                         .chain_id = node.chains[0].fake.id,
                                         .params = node.chains[0].args.params};

    ck_assert_int_eq(raw_link(raw, port, stem, &chain), 1);
}

START_TEST(an_archive_counts_only_with_the_role_data_and_while_connected)
{
    const struct test_cert with_data = {.common = "n3"};
    const struct vt_chain *chain = &node.chains[0].fake;
    struct raw_peer validator;
    struct raw_peer data;
    unsigned port;

    victim_prepare(&node, &port);
    test_cert_make(test_dir(), "ca", "n3", &with_data);
    node.links->tune.tick_ms = 3600000; /* no silence ends a connection */
    node_start(&node);
    connect_as(&validator, port, "n2");
    WAIT_FOR(count_archive("n2", 1));
    (void)announce(&validator);
    WAIT_FOR(node_error(&node, "n2", "lacks the role data"));
    ck_assert_uint_eq(atomic_load(&chain->archived_height), 0);
    raw_end(&validator);
    WAIT_FOR(!node_connected(&node, "n2"));
    connect_as(&data, port, "n3");
    WAIT_FOR(count_archive("n3", 1) && announce(&data) == 90);
    WAIT_FOR(count_archive("n3", 0) &&
             atomic_load(&chain->archived_height) == 0);
    WAIT_FOR(count_archive("n3", 1) && announce(&data) == 90);
    raw_end(&data);
    WAIT_FOR(atomic_load(&chain->archived_height) == 0);
    node_stop(&node);
}
END_TEST

START_TEST(an_address_without_a_port_is_refused)
{
    struct vt_err err = VT_ERR_INIT;
    char address[] = "api.example.org";

    node_init(&node, "n0", 0);
    node.config.api_public = address;
    ck_assert_int_eq(node_make(&node, &err), VT_E_INVALID);
    ck_assert_ptr_nonnull(strstr(err.text, "host:port"));
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        one_peer_does_not_keep_the_loop_busy_with_signatures,
        an_archive_counts_only_with_the_role_data_and_while_connected,
        an_address_without_a_port_is_refused,
    };
    Suite *suite = suite_create("core/net/directory");

    VT_SUITE_ADD(suite, "notices", tests);
    return vt_suite_run(suite);
}
