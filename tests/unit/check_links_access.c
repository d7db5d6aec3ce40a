/* SPDX-License-Identifier: Apache-2.0
 *
 * check_links_access.c - what a link carries of a chain that is not for its
 * other side: nothing, whatever that side claims; and how rights come and go.
 */
#include "unit/suite.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "modules/channels/channels.h"
#include "support/net_nodes.h"
#include "support/raw_peer.h"
#include "wire/plugin_note.h"

#include <stdio.h>
#include <string.h>

#define SECRET_PARAMS "secret_key_of_params=1\n"

static struct test_node nodes[NODES_MAX];
static unsigned ports[NODES_MAX];

/* The channel of a chain is for its members and these certificates. */
static void allow(struct test_chain *chain, const char *certificates)
{
    const struct vt_channel_text text = {.is_listed = 1,
                                         .names = {"", "", certificates}};
    struct vt_buf policy = VT_BUF_INIT(VT_CHANNEL_POLICY_MAX);
    struct vt_err err = VT_ERR_INIT;

    ck_assert_msg(vt_channel_from_text(&text, &policy, &err) == VT_OK, "%s",
                  err.text);
    ck_assert_int_eq(vt_links_set_access(chain->node->links, &chain->fake.id,
                                         vt_buf_view(&policy)),
                     VT_OK);
    vt_buf_fini(&policy);
}

/* n0 and n1 run "main", open to all, and "trade", for the two alone. */
static void start_members(struct test_chain *trade[2])
{
    log_capture();
    ports[0] = free_port();
    ports[1] = free_port();
    for (unsigned i = 0; i < 2; i++) {
        char name[8];

        (void)snprintf(name, sizeof name, "n%u", i);
        node_init(&nodes[i], name, ports[i]);
        if (i == 0) {
            node_peer(&nodes[0], "n1", ports[1]);
        }
        (void)node_chain(&nodes[i], "main", 2, "block_max=1\n");
        trade[i] = node_chain(&nodes[i], "trade", 2, SECRET_PARAMS);
        allow(trade[i], "");
    }
    node_start(&nodes[0]);
    node_start(&nodes[1]);
    WAIT_FOR(atomic_load(&trade[0]->fake.peers_up) == 1);
    WAIT_FOR(atomic_load(&trade[1]->fake.peers_up) == 1);
}

static void stop_members(void)
{
    node_stop(&nodes[1]);
    node_stop(&nodes[0]);
}

static void say(struct test_chain *chain, const char *text)
{
    chain_send(chain, VT_PEER_ALL, VT_SEND_VOTE, VT_FRAME_CONSENSUS,
               vt_view_str(text));
}

/* The chain runs on one plugin, of this id. */
static void run_on(struct test_chain *chain, const char *id)
{
    struct vt_plugin_note note = {.version = "1", .protocol = 1};

    vt_plugin_note_text(note.id, sizeof note.id, id);
    ck_assert_int_eq(
        vt_links_set_plugins(chain->node->links, &chain->fake.id, &note, 1),
        VT_OK);
}

struct audit {
    struct test_node *node;
    char text[400]; /* "n0 org.open;n0 org.secret;" */
};

static void on_note(void *ctx, const char *node,
                    const struct vt_plugin_note *note)
{
    struct audit *a = ctx;
    size_t used = strlen(a->text);

    (void)snprintf(a->text + used, sizeof a->text - used, "%s %s;", node,
                   note->id);
}

static void read_audit(void *arg)
{
    struct audit *a = arg;

    a->text[0] = '\0';
    vt_links_plugins(a->node->links, on_note, a);
}

/* What node hears of the others' plugins. */
static int hears(struct test_node *node, const char *text)
{
    struct audit a = {.node = node};

    node_run(node, read_audit, &a);
    return strcmp(a.text, text) == 0;
}

static int holds(const struct vt_buf *bytes, const void *what, size_t len)
{
    return memmem(bytes->data, bytes->len, what, len) != NULL;
}

/* Frames of this kind among whole ones. */
static unsigned count_kind(const struct vt_buf *bytes, uint8_t kind)
{
    unsigned count = 0;
    size_t total;

    for (size_t at = 0; bytes->len - at >= VT_FRAME_HEAD; at += total) {
        ck_assert_int_eq(vt_frame_length(bytes->data + at, &total), VT_OK);
        count += bytes->data[at + 4] == kind;
    }
    return count;
}

/* A certificate of the network and any claim get a stranger what is public. */
START_TEST(a_link_carries_no_byte_of_a_chain_for_others)
{
    struct vt_buf heard = VT_BUF_INIT(1u << 20);
    struct test_chain *trade[2];
    struct vt_params params = {.name = "trade",
                               .text = vt_view_str("what=is it\n")};
    struct vt_buf buf = VT_BUF_INIT(4096);
    struct vt_hello_chain claim;
    struct raw_peer raw;

    start_members(trade);
    memset(&claim, 0, sizeof claim);
    (void)snprintf(claim.name, sizeof claim.name, "trade");
    if (_i == 1) { /* it found out the id */
        claim.chain_id = trade[0]->args.chain_id;
        claim.params = trade[0]->args.params;
    }
    ck_assert_int_eq(raw_link(&raw, ports[0], "n3", &claim), 1);
    raw.record = &heard;
    WAIT_FOR(node_connected(&nodes[0], "n3"));
    ck_assert_int_eq(vt_params_encode(&params, &buf), VT_OK);
    ck_assert_int_eq(raw_frame(&raw, VT_FRAME_PARAMS, vt_buf_view(&buf)), 1);
    for (int i = 0; i < 50; i++) {
        say(trade[0], "deal 17");
        say(&nodes[0].chains[0], "public 17");
    }
    allow(trade[0], "n4"); /* not for it either */
    ck_assert_int_eq(raw_closed(&raw, 300), 0);
    ck_assert(holds(&heard, "main", 4)); /* it hears what is for it */
    ck_assert(!holds(&heard, "trade", 5));
    ck_assert(!holds(&heard, "secret", 6));
    ck_assert(!holds(&heard, "deal", 4));
    ck_assert_uint_eq(count_kind(&heard, VT_FRAME_PLUGINS), 1); /* only once */
    ck_assert(!holds(&heard, trade[0]->args.chain_id.b, 32));
    ck_assert(!holds(&heard, trade[0]->args.params.b, 32));
    ck_assert_uint_eq(count_kind(&heard, VT_FRAME_HELLO), 1);
    WAIT_FOR(atomic_load(&trade[1]->fake.frames) == 50);
    vt_buf_fini(&buf);
    vt_buf_fini(&heard);
    raw_end(&raw);
    stop_members();
}
END_TEST

START_TEST(a_right_opens_the_chain_on_a_link_and_its_loss_closes_it)
{
    struct test_chain *trade[2];
    struct test_chain *guest;
    uint32_t before;

    start_members(trade);
    node_init(&nodes[2], "n2", 0);
    node_peer(&nodes[2], "n0", ports[0]);
    (void)node_chain(&nodes[2], "main", 2, "block_max=1\n");
    guest = node_chain(&nodes[2], "trade", 2, SECRET_PARAMS);
    allow(guest, "");
    node_start(&nodes[2]);
    WAIT_FOR(atomic_load(&nodes[2].chains[0].fake.peers_up) == 1);
    ck_assert_uint_eq(atomic_load(&guest->fake.peers_up), 0);
    allow(trade[0], "n2");
    WAIT_FOR(atomic_load(&guest->fake.peers_up) == 1);
    WAIT_FOR(atomic_load(&trade[0]->fake.peers_up) == 2);
    say(trade[0], "welcome");
    WAIT_FOR(atomic_load(&guest->fake.frames) == 1);
    allow(trade[0], "");
    before = atomic_load(&guest->fake.frames);
    say(trade[0], "without you"); /* at once, before anybody greeted */
    WAIT_FOR(atomic_load(&guest->fake.peers_up) == 0);
    WAIT_FOR(atomic_load(&trade[0]->fake.peers_up) == 1);
    ck_assert_uint_eq(atomic_load(&guest->fake.frames), before);
    /* the link is as good as before */
    ck_assert_uint_eq(atomic_load(&nodes[2].chains[0].fake.peer_downs), 0);
    node_stop(&nodes[2]);
    stop_members();
}
END_TEST

START_TEST(plugins_are_told_to_those_who_may_know_of_the_chain)
{
    struct test_chain *trade[2];

    start_members(trade);
    node_init(&nodes[2], "n2", 0);
    node_peer(&nodes[2], "n0", ports[0]);
    (void)node_chain(&nodes[2], "main", 2, "block_max=1\n");
    run_on(&nodes[0].chains[0], "org.open");
    run_on(trade[0], "org.secret");
    node_start(&nodes[2]);
    WAIT_FOR(hears(&nodes[1], "n0 org.open;n0 org.secret;"));
    WAIT_FOR(hears(&nodes[2], "n0 org.open;"));
    run_on(trade[0], "org.hidden"); /* a change is no business of its either */
    WAIT_FOR(hears(&nodes[1], "n0 org.open;n0 org.hidden;"));
    ck_assert(hears(&nodes[2], "n0 org.open;"));
    allow(trade[0], "n2");
    WAIT_FOR(hears(&nodes[2], "n0 org.open;n0 org.hidden;"));
    node_stop(&nodes[2]);
    stop_members();
}
END_TEST

START_TEST(who_is_a_member_no_longer_hears_no_more)
{
    static const char *const names[] = {"n0", "n2"};
    struct test_chain *trade[2];

    start_members(trade);
    ck_assert_int_eq(
        vt_links_set_members(nodes[0].links, &trade[0]->fake.id, names, 2),
        VT_OK);
    say(trade[0], "without you");
    WAIT_FOR(atomic_load(&trade[1]->fake.peers_up) == 0);
    ck_assert_uint_eq(atomic_load(&trade[1]->fake.frames), 0);
    stop_members();
}
END_TEST

int main(void)
{
    const TTest *const rights[] = {
        a_right_opens_the_chain_on_a_link_and_its_loss_closes_it,
        plugins_are_told_to_those_who_may_know_of_the_chain,
        who_is_a_member_no_longer_hears_no_more};
    Suite *suite = suite_create("net access");
    TCase *strangers = tcase_create("strangers");

    tcase_add_loop_test(strangers, a_link_carries_no_byte_of_a_chain_for_others,
                        0, 2);
    tcase_set_timeout(strangers, 60);
    suite_add_tcase(suite, strangers);
    VT_SUITE_ADD(suite, "rights", rights);
    return vt_suite_run(suite);
}
