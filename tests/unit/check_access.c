/* SPDX-License-Identifier: Apache-2.0
 *
 * check_access.c - rights on every API method, grant files and rate limits.
 */
#include "api/allowlist.h"
#include "api/methods.h"
#include "base/bytes.h"
#include "base/rng.h"
#include "base/status.h"
#include "net/problems.h"
#include "support/rpc_probe.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <unistd.h>

#define ZERO_ID                                                                \
    "\"0000000000000000000000000000000000000000000000000000000000000000\""

/* ---- the method table ---------------------------------------------------- */

/* The documented rights, stated independently of the table. */
static uint32_t right_for(const char *method)
{
    if (strcmp(method, "tx.submit") == 0 || strcmp(method, "evm.send") == 0 ||
        strcmp(method, "chain.check_params") == 0 ||
        strcmp(method, "proposal.check") == 0) {
        return VT_RIGHT_SUBMIT;
    }
    if (strncmp(method, "backup.", 7) == 0) {
        return VT_RIGHT_ADMINISTER | VT_RIGHT_READ;
    }
    if (strcmp(method, "chain.resume_voting") == 0 ||
        strcmp(method, "chain.resume_custody") == 0 ||
        strcmp(method, "chain.draft_recovery") == 0 ||
        strcmp(method, "events.release") == 0 ||
        strcmp(method, "subchain.join") == 0 ||
        strcmp(method, "subchain.leave") == 0) {
        return VT_RIGHT_ADMINISTER;
    }
    return strncmp(method, "events.", 7) == 0 ? VT_RIGHT_SUBSCRIBE
                                              : VT_RIGHT_READ;
}

static const char *sample_of(const char *param)
{
    static const char *const samples[][2] = {
        {"number", "1"},       {"kind", "1"},      {"session", "1"},
        {"space", "1"},        {"raw", "\"00\""},  {"code", "\"00\""},
        {"payload", "\"00\""}, {"event", "\"1\""}, {"ledger", "0"},
        {"tag", "1"},          {"height", "1"},    {"leaves", "1"}};

    for (size_t i = 0; i < sizeof samples / sizeof samples[0]; i++) {
        if (strcmp(param, samples[i][0]) == 0) {
            return samples[i][1];
        }
    }
    return "\"sample\"";
}

static int is_chain(const struct vt_param *param)
{
    return param->name != NULL && strcmp(param->name, "chain") == 0;
}

/* Calls a method in a batch and leaves the response in rpc_text. */
static void call(const struct vt_method *method, const char *chain,
                 const char *token)
{
    const struct vt_client_args args = {.endpoint = solo_endpoint(rpc_node),
                                        .token = token};
    struct vt_buf text = VT_BUF_INIT(sizeof rpc_text);
    struct vt_client *client = NULL;
    struct vt_json *params = NULL;
    struct vt_json *response = NULL;

    (void)vt_buf_printf(&text, "{");
    for (size_t i = 0;
         method->params[i].is_required || is_chain(&method->params[i]); i++) {
        const struct vt_param *param = &method->params[i];

        (void)vt_buf_printf(&text, "%s\"%s\":", i > 0 ? "," : "", param->name);
        if (is_chain(param)) {
            (void)vt_buf_printf(&text, "\"%s\"", chain);
        } else if (param->type == VT_PARAM_ADDRESS) {
            (void)vt_buf_printf(&text, "\"%s\"", solo_address(rpc_node, 0));
        } else if (param->type == VT_PARAM_HASH) {
            (void)vt_buf_printf(&text, "%s", ZERO_ID);
        } else if (param->type == VT_PARAM_HEX && param->min > 1) {
            (void)vt_buf_printf(&text, "\"%0*d\"", 2 * (int)param->min, 0);
        } else {
            (void)vt_buf_printf(&text, "%s", sample_of(param->name));
        }
    }
    (void)vt_buf_printf(&text, "}");
    ck_assert(vt_json_parse(vt_buf_view(&text), text.len, &params, NULL) ==
              VT_OK);
    ck_assert(vt_client_new(&args, &client, NULL) == VT_OK);
    ck_assert(vt_client_batch(client, method->name, &params, 1, &response,
                              NULL) == VT_OK);
    vt_buf_clear(&text);
    ck_assert(vt_json_print(response, 0, &text) == VT_OK);
    (void)snprintf(rpc_text, sizeof rpc_text, "%s", vt_buf_text(&text));
    vt_json_free(params);
    vt_json_free(response);
    vt_client_free(client);
    vt_buf_fini(&text);
}

static void expect_text(const struct vt_method *method, const char *text,
                        int is_there)
{
    ck_assert_msg((strstr(rpc_text, text) != NULL) == is_there,
                  "%s, '%s': %.600s", method->name, text, rpc_text);
}

/* It names exactly the rights, and answers for a hidden chain as for none. */
static void check_access_get(const struct vt_method *method, const char *token,
                             uint32_t rights)
{
    char text[1024];

    for (uint32_t bit = 1; bit <= VT_RIGHT_OWN; bit <<= 1U) {
        (void)snprintf(text, sizeof text, "\"%s\"", vt_right_name(bit));
        expect_text(method, text, (rights & bit) != 0);
    }
    (void)snprintf(text, sizeof text, "%.1000s", rpc_text);
    call(method, "rain", token);
    ck_assert((strcmp(text, rpc_text) == 0) == (rights == 0));
}

static void check_method(const struct vt_method *method, const char *token,
                         uint32_t rights)
{
    char hidden[1024];

    call(method, "main", token);
    if (method->fn == vt_rpc_rpc_discover) { /* the same for every client */
        expect_text(method, "\"result\":{\"openrpc\"", 1);
    } else if (strcmp(method->name, "access.get") == 0) {
        check_access_get(method, token, rights);
    } else if (strcmp(method->name, "access.sign_out") == 0) {
        expect_text(method, "has no sign-in to end", 1);
    } else if (method->params[0].name == NULL) {
        expect_text(method, "\"result\"", 1);
        if ((rights & VT_RIGHT_READ) == 0) {
            expect_text(method, "main", 0);
            expect_text(method, "\"n2\"", 0);
        }
    } else if (rights != 0) {
        expect_text(method, "has no chain", 0);
        expect_text(method, "with the right main:",
                    (~rights & right_for(method->name)) != 0);
    } else {
        /* But for one letter of the name, it is the response for no chain. */
        expect_text(method, "has no chain 'main'", 1);
        (void)snprintf(hidden, sizeof hidden, "%.1000s", rpc_text);
        hidden[strcspn(hidden, "'") + 1] = 'r';
        call(method, "rain", token);
        ck_assert_str_eq(hidden, rpc_text);
    }
}

static void check_all_methods(const char *token, uint32_t rights)
{
    for (size_t i = 0; i < VT_METHOD_COUNT; i++) {
        check_method(&vt_methods[i], token, rights);
    }
    ck_assert_uint_ge(VT_METHOD_COUNT, 39);
}

static void put_entry(struct vt_buf *text, const char *chain, uint32_t rights)
{
    (void)vt_buf_printf(text, "%s:none", chain);
    for (uint32_t bit = 1; bit <= VT_RIGHT_ADMINISTER; bit <<= 1U) {
        if ((rights & bit) != 0) {
            (void)vt_buf_printf(text, "+%s", vt_right_name(bit));
        }
    }
}

START_TEST(every_method_needs_exactly_its_right)
{
    char dir[] = "/tmp/vt-grants-XXXXXX";
    const struct solo_args args = {.sections = "[channel]\naccess = listed\n",
                                   .grants_dir = mkdtemp(dir)};

    rpc_node = solo_start(&args);
    solo_blocks(rpc_node, 2);
    check_all_methods(NULL, 0);
    for (uint32_t rights = 0; rights <= VT_RIGHTS_ALL; rights++) {
        struct vt_grant grant = {.kind = VT_GRANT_TOKEN, .name = "a_b"};
        struct vt_buf entry = VT_BUF_INIT(VT_GRANT_RIGHTS_MAX);
        char token[VT_TOKEN_SIZE];

        put_entry(&entry, "main", rights);
        (void)snprintf(grant.rights, sizeof grant.rights, "other:all, %s",
                       vt_buf_text(&entry));
        vt_buf_fini(&entry);
        ck_assert(vt_grant_new_token(&grant, token, NULL) == VT_OK);
        ck_assert(vt_grant_save(dir, &grant, NULL) == VT_OK);
        check_all_methods(token, rights);
        ck_assert(vt_grant_remove(dir, &grant, NULL) == VT_OK);
    }
    solo_stop(rpc_node);
    ck_assert_int_eq(rmdir(dir), 0);
}
END_TEST

static void expect_answer(const char *method, const char *chain,
                          const char *token, const char *text)
{
    for (size_t i = 0; i < VT_METHOD_COUNT; i++) {
        if (strcmp(vt_methods[i].name, method) == 0) {
            call(&vt_methods[i], chain, token);
        }
    }
    ck_assert_msg(strstr(rpc_text, text) != NULL, "%s: %s", chain, rpc_text);
}

START_TEST(an_outage_is_not_answered_with_not_found)
{
    char dir[] = "/tmp/vt-grants-XXXXXX";
    const struct solo_args args = {.sections = "[channel]\naccess = listed\n",
                                   .grants_dir = mkdtemp(dir)};
    struct vt_grant grant = {
        .kind = VT_GRANT_TOKEN, .name = "a_b", .rights = "closed:none"};
    char token[VT_TOKEN_SIZE];

    rpc_node = solo_start(&args);
    solo_blocks(rpc_node, 2);
    ck_assert(vt_grant_new_token(&grant, token, NULL) == VT_OK);
    ck_assert(vt_grant_save(dir, &grant, NULL) == VT_OK);
    vt_problem_report(VT_CAUSE_STORAGE, "closed", "the disk is full");
    vt_problem_report(VT_CAUSE_STORAGE, "main", "the disk is full");
    expect_answer("chain.status", "closed", NULL, "-32002");
    expect_answer("chain.status", "closed", token, "-32001");
    expect_answer("chain.status", "other", NULL, "-32001");
    /* Its policy can still be read, so it stays hidden. */
    expect_answer("chain.status", "main", NULL, "-32001");
    ck_assert(vt_problem_resolve(VT_CAUSE_STORAGE, "closed"));
    ck_assert(vt_problem_resolve(VT_CAUSE_STORAGE, "main"));
    expect_answer("chain.status", "closed", NULL, "-32001");
    ck_assert(vt_grant_remove(dir, &grant, NULL) == VT_OK);
    solo_stop(rpc_node);
    ck_assert_int_eq(rmdir(dir), 0);
}
END_TEST

static void expect_listing(const char *token, int is_complete, int has_name)
{
    expect_answer("node.status", "main", token,
                  is_complete ? "\"chains_complete\":true"
                              : "\"chains_complete\":false");
    ck_assert_int_eq(strstr(rpc_text, "vault") != NULL, has_name);
    ck_assert_int_eq(strstr(rpc_text, "the disk is full") != NULL, has_name);
}

START_TEST(the_status_tells_of_a_missing_chain)
{
    char dir[] = "/tmp/vt-grants-XXXXXX";
    const struct solo_args args = {.grants_dir = mkdtemp(dir)};
    struct vt_grant grants[] = {
        {.kind = VT_GRANT_TOKEN, .name = "reader", .rights = "vault:read"},
        {.kind = VT_GRANT_TOKEN, .name = "barred", .rights = "vault:none"}};
    char tokens[2][VT_TOKEN_SIZE];

    rpc_node = solo_start(&args);
    solo_blocks(rpc_node, 2);
    for (size_t i = 0; i < 2; i++) {
        ck_assert(vt_grant_new_token(&grants[i], tokens[i], NULL) == VT_OK);
        ck_assert(vt_grant_save(dir, &grants[i], NULL) == VT_OK);
    }
    vt_problem_report(VT_CAUSE_STORAGE, "vault", "the disk is full");
    expect_listing(tokens[0], 0, 1);
    expect_listing(tokens[1], 1, 0);
    expect_listing(NULL, 0, 0);
    ck_assert(vt_problem_resolve(VT_CAUSE_STORAGE, "vault"));
    expect_listing(tokens[0], 1, 0);
    expect_listing(NULL, 1, 0);
    for (size_t i = 0; i < 2; i++) {
        ck_assert(vt_grant_remove(dir, &grants[i], NULL) == VT_OK);
    }
    solo_stop(rpc_node);
    ck_assert_int_eq(rmdir(dir), 0);
}
END_TEST

/* ---- grants -------------------------------------------------------------- */

START_TEST(random_grants_read_back_in_any_spelling)
{
    static const char *const chains[] = {"main", "main-2", "mai", "*"};
    struct vt_rng rng;

    vt_rng_init(&rng, 5);
    for (int round = 0; round < 500; round++) {
        const char *newline = vt_rng_chance(&rng, 1, 2) ? " \r\n " : "\n";
        const size_t first = (size_t)vt_rng_below(&rng, 4);
        struct vt_grant grant = {.kind = VT_GRANT_CERTIFICATE};
        struct vt_buf text = VT_BUF_INIT(VT_GRANT_FILE_MAX);
        uint32_t written[4] = {0};

        (void)vt_buf_printf(&text, "%s[grant]%srights = ",
                            vt_rng_chance(&rng, 1, 2) ? "\xef\xbb\xbf" : "",
                            newline);
        for (size_t i = first; i < first + 4; i++) {
            written[i % 4] = (uint32_t)vt_rng_below(&rng, VT_RIGHTS_ALL + 1);
            put_entry(&text, chains[i % 4], written[i % 4]);
            (void)vt_buf_printf(&text, "%s", i < first + 3 ? ", " : newline);
        }
        ck_assert(vt_grant_parse("f", vt_buf_view(&text), &grant, NULL) ==
                  VT_OK);
        for (size_t i = 0; i < 4; i++) {
            uint32_t rights = UINT32_MAX;

            (void)vt_grant_rights(&grant, i < 3 ? chains[i] : "gold", &rights,
                                  NULL);
            ck_assert_uint_eq(rights, written[i]);
        }
        vt_buf_fini(&text);
    }
}
END_TEST

START_TEST(malformed_grants_name_their_line)
{
    static const char *const rows[] = {
        "rights = read",     "rights = main:",
        "rights = :read",    "rights = main:read, submit",
        "rights = ma*:read", "rights = main:write",
        "expires = 1",       "rate = -1"};

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct vt_grant grant = {.kind = VT_GRANT_CERTIFICATE};
        struct vt_err err = VT_ERR_INIT;
        char text[80];

        (void)snprintf(text, sizeof text, "[grant]\n%s\n", rows[i]);
        ck_assert_int_eq(
            vt_grant_parse("f.ini", vt_view_str(text), &grant, &err),
            VT_E_INVALID);
        ck_assert_msg(strstr(err.text, "f.ini:2") != NULL, "%s", err.text);
    }
}
END_TEST

/* ---- rate limits --------------------------------------------------------- */

START_TEST(rates_are_per_client_and_second)
{
    static struct vt_rate rate;
    uint32_t admitted = 0;
    char name[16];

    ck_assert(vt_rate_allow(&rate, vt_view_str("a"), 2, 0));
    ck_assert(vt_rate_allow(&rate, vt_view_str("a"), 2, 1));
    for (uint32_t i = 0; i < VT_RATE_CLIENTS_MAX; i++) {
        (void)snprintf(name, sizeof name, "%u", i);
        admitted += (uint32_t)vt_rate_allow(&rate, vt_view_str(name), 2, 2);
    }
    ck_assert_uint_eq(admitted, VT_RATE_CLIENTS_MAX - 1);
    ck_assert(!vt_rate_allow(&rate, vt_view_str("a"), 2, 999999999));
    ck_assert(vt_rate_allow(&rate, vt_view_str("a"), 2, 1000000000));
    vt_rate_fini(&rate);
}
END_TEST

START_TEST(only_listed_proxies_name_the_client)
{
    static const char *const cases[][3] = {
        {"", "192.0.2.7", "::ffff:127.0.0.1"},
        {"192.0.2.1", "192.0.2.7", "::ffff:127.0.0.1"},
        {"::1, 127.0.0.1", "192.0.2.7", "::ffff:192.0.2.7"},
        {"127.0.0.1", "unknown", "::ffff:127.0.0.1"},
        {"127.0.0.1", "2001:db8:0:1::9", "2001:db8:0:1::"}};
    char address[VT_ADDRESS_TEXT];
    struct in6_addr peer;

    ck_assert_int_eq(inet_pton(AF_INET6, "::ffff:127.0.0.1", &peer), 1);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct in6_addr client =
            vt_allowlist_client_address(cases[i][0], peer, cases[i][1]);

        ck_assert_str_eq(inet_ntop(AF_INET6, &client, address, sizeof address),
                         cases[i][2]);
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {every_method_needs_exactly_its_right,
                                  an_outage_is_not_answered_with_not_found,
                                  the_status_tells_of_a_missing_chain,
                                  random_grants_read_back_in_any_spelling,
                                  malformed_grants_name_their_line,
                                  rates_are_per_client_and_second,
                                  only_listed_proxies_name_the_client};
    Suite *suite = suite_create("access");

    VT_SUITE_ADD(suite, "access", tests);
    return vt_suite_run(suite);
}
