/* SPDX-License-Identifier: Apache-2.0
 *
 * check_authority.c - a certificate authority from its first key to its third
 * root. What it makes is checked by OpenSSL alone.
 */
#include "unit/suite.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "identity/authority.h"
#include "identity/trust.h"
#include "identity/x509_signature.h"
#include "support/test_certs.h"

#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define NOW_MS INT64_C(1767225600000) /* 2026-01-01 */
#define DAY_MS INT64_C(86400000)
#define YEAR_MS (365 * DAY_MS)

static char place[4000];

/* A folder per test, removed with the process's own. */
static const char *new_place(void)
{
    static unsigned next;
    char command[4100];

    (void)snprintf(place, sizeof place, "%s-ca%u", test_dir(), next++);
    (void)snprintf(command, sizeof command, "rm -rf %s", place);
    ck_assert_int_eq(system(command), 0); /* discouraged: a test's folder */
    return place;
}

static struct vt_authority_args args_at(int64_t now_ms, const char *type)
{
    return (struct vt_authority_args){.dir = place,
                                      .name = "bank",
                                      .organisation = "Our Bank",
                                      .key_type = type,
                                      .password = vt_view_str("long enough"),
                                      .now_ms = now_ms,
                                      .root_valid_ms = 3 * YEAR_MS,
                                      .issuer_valid_ms = 2 * YEAR_MS};
}

static struct vt_authority *open_at(int64_t now_ms)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_authority *a = NULL;

    ck_assert_msg(vt_authority_open(place, now_ms, &a, &err) == VT_OK, "%s",
                  err.text);
    ck_assert_msg(vt_authority_unlock(a, vt_view_str("long enough"), &err) ==
                      VT_OK,
                  "%s", err.text);
    return a;
}

static void make(const char *type)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_authority_args args;

    (void)new_place();
    args = args_at(NOW_MS, type);
    ck_assert_msg(vt_authority_make(&args, &err) == VT_OK, "%s", err.text);
}

static void request(const char *name, const char *type, struct vt_buf *out)
{
    const struct vt_subject subject = {name, "Our Bank", VT_ROLE_DATA};
    struct vt_err err = VT_ERR_INIT;

    ck_assert_msg(vt_request_make(&subject, type, vt_view_of(NULL, 0),
                                  test_path("asked.key"), out, &err) == VT_OK,
                  "%s", err.text);
}

/* Signs a fresh request; the chain is in out. */
static void sign(struct vt_authority *a, const char *name, struct vt_buf *out,
                 struct vt_cert_info *info)
{
    struct vt_buf asked = VT_BUF_INIT(VT_REQUEST_MAX);
    struct vt_err err = VT_ERR_INIT;

    request(name, "p256", &asked);
    ck_assert_msg(vt_authority_sign(a, vt_buf_view(&asked), NULL, YEAR_MS, out,
                                    info, &err) == VT_OK,
                  "%s", err.text);
    vt_buf_fini(&asked);
}

/* ---- OpenSSL's opinion --------------------------------------------------- */

static STACK_OF(X509) * parse(struct vt_view pem)
{
    BIO *bio = BIO_new_mem_buf(pem.ptr, (int)pem.len);
    STACK_OF(X509) *certs = sk_X509_new_null();
    X509 *cert;

    while ((cert = PEM_read_bio_X509(bio, NULL, NULL, NULL)) != NULL) {
        (void)sk_X509_push(certs, cert);
    }
    BIO_free(bio);
    return certs;
}

/* The chain against one root of the folder, with the lists in crl.pem. */
static int verify(struct vt_view chain, const char *root, int64_t at_ms)
{
    X509_STORE *store = X509_STORE_new();
    X509_STORE_CTX *ctx = X509_STORE_CTX_new();
    STACK_OF(X509) *certs = parse(chain);
    char path[4100];
    int result;

    (void)snprintf(path, sizeof path, "%s/%s", place, root);
    ck_assert_int_eq(X509_STORE_load_locations(store, path, NULL), 1);
    (void)snprintf(path, sizeof path, "%s/crl.pem", place);
    ck_assert_int_eq(X509_STORE_load_locations(store, path, NULL), 1);
    (void)X509_STORE_CTX_init(ctx, store, sk_X509_value(certs, 0), certs);
    /* OpenSSL 3.0 takes no SM2 identifier for a CRL; see operations/sm2.sh. */
    X509_STORE_CTX_set_verify_cb(ctx, vt_sm2_verify_callback);
    X509_STORE_CTX_set_time(ctx, 0, at_ms / 1000);
    X509_STORE_CTX_set_flags(ctx,
                             X509_V_FLAG_X509_STRICT | X509_V_FLAG_CRL_CHECK);
    (void)X509_STORE_CTX_set_purpose(ctx, X509_PURPOSE_SSL_CLIENT);
    result =
        X509_verify_cert(ctx) == 1 ? X509_V_OK : X509_STORE_CTX_get_error(ctx);
    X509_STORE_CTX_free(ctx);
    X509_STORE_free(store);
    sk_X509_pop_free(certs, X509_free);
    return result;
}

static void write_lists(struct vt_authority *a)
{
    struct vt_err err = VT_ERR_INIT;

    ck_assert_msg(vt_authority_write_lists(a, YEAR_MS, &err) == VT_OK, "%s",
                  err.text);
}

/* ---- tests --------------------------------------------------------------- */

START_TEST(each_type_of_key_makes_a_working_authority)
{
    static const char *const types[] = {"p256", "ed25519", "sm2"};

    for (size_t i = 0; i < 3; i++) {
        struct vt_buf chain = VT_BUF_INIT(VT_CHAIN_PEM_MAX);
        struct vt_cert_info info;
        struct vt_authority *a;

        make(types[i]);
        a = open_at(NOW_MS);
        sign(a, "node1", &chain, &info);
        ck_assert_str_eq(info.subject, "node1");
        ck_assert_str_eq(info.issuer, "bank-issuer-1");
        ck_assert_str_eq(info.organisation, "Our Bank");
        ck_assert_uint_eq(info.roles, VT_ROLE_DATA);
        ck_assert_int_eq(
            verify(vt_buf_view(&chain), "trust.crt", NOW_MS + DAY_MS),
            X509_V_OK);
        vt_buf_fini(&chain);
        vt_authority_free(a);
    }
}
END_TEST

START_TEST(keys_are_sealed_and_private)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_authority *a = NULL;
    struct stat st;
    char path[4100];
    char line[64] = "";
    FILE *f;

    make("p256");
    (void)snprintf(path, sizeof path, "%s/issuers/1.key", place);
    ck_assert_int_eq(stat(path, &st), 0);
    ck_assert_uint_eq(st.st_mode & 0777u, 0600);
    f = fopen(path, "r");
    ck_assert_ptr_nonnull(fgets(line, sizeof line, f));
    (void)fclose(f);
    ck_assert_str_eq(line, "-----BEGIN ENCRYPTED PRIVATE KEY-----\n");
    ck_assert_int_eq(vt_authority_open(place, NOW_MS, &a, &err), VT_OK);
    ck_assert_int_eq(vt_authority_unlock(a, vt_view_str("wrong one"), &err),
                     VT_E_DENIED);
    ck_assert_int_eq(vt_authority_unlock(a, vt_view_of(NULL, 0), &err),
                     VT_E_DENIED);
    ck_assert_int_eq(vt_authority_write_lists(a, YEAR_MS, &err), VT_E_STATE);
    vt_authority_free(a);
}
END_TEST

START_TEST(the_revoked_are_in_the_list_and_the_register)
{
    struct vt_buf chain = VT_BUF_INIT(VT_CHAIN_PEM_MAX);
    struct vt_buf again = VT_BUF_INIT(VT_CHAIN_PEM_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_register_entry *entries;
    struct vt_cert_info info;
    struct vt_cert_info next;
    struct vt_authority *a;
    size_t count;

    make("p256");
    a = open_at(NOW_MS);
    sign(a, "node1", &chain, &info);
    ck_assert_int_eq(
        vt_authority_renew(a, info.serial, YEAR_MS, &again, &next, &err),
        VT_OK);
    ck_assert_str_ne(info.serial, next.serial);
    ck_assert_int_eq(vt_authority_revoke(a, info.serial, "bored", &err),
                     VT_E_INVALID);
    ck_assert_int_eq(vt_authority_revoke(a, "00ff", "superseded", &err),
                     VT_E_NOTFOUND);
    ck_assert_int_eq(vt_authority_revoke(a, info.serial, "superseded", &err),
                     VT_OK);
    ck_assert_int_eq(vt_authority_revoke(a, info.serial, "superseded", &err),
                     VT_E_STATE);
    ck_assert_int_eq(
        vt_authority_renew(a, info.serial, YEAR_MS, &again, &next, &err),
        VT_E_STATE);
    write_lists(a);
    ck_assert_int_eq(verify(vt_buf_view(&chain), "trust.crt", NOW_MS + DAY_MS),
                     X509_V_ERR_CERT_REVOKED);
    ck_assert_int_eq(verify(vt_buf_view(&again), "trust.crt", NOW_MS + DAY_MS),
                     X509_V_OK);
    ck_assert_int_eq(vt_authority_list(a, &entries, &count, &err), VT_OK);
    ck_assert_uint_eq(count, 4); /* root, issuer, both of node1 */
    ck_assert_str_eq(entries[2].serial, info.serial);
    ck_assert_str_eq(entries[2].reason, "superseded");
    ck_assert_int_eq(entries[2].revoked_ms, NOW_MS);
    ck_assert_int_eq(entries[3].revoked_ms, 0);
    vt_free(entries);
    vt_buf_fini(&chain);
    vt_buf_fini(&again);
    vt_authority_free(a);
}
END_TEST

/* Year by year: whoever has any root since the first accepts the newest
 * certificate, and the newest root accepts those the issuer before signed. */
START_TEST(three_roots_overlap)
{
    struct vt_buf first = VT_BUF_INIT(VT_CHAIN_PEM_MAX);
    struct vt_buf last = VT_BUF_INIT(VT_CHAIN_PEM_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_cert_info info;
    struct vt_authority *a;
    int64_t now_ms = NOW_MS;

    make("p256");
    a = open_at(now_ms);
    sign(a, "node1", &first, &info);
    vt_authority_free(a);
    for (int i = 0; i < 2; i++) {
        struct vt_authority_args args;

        now_ms += YEAR_MS / 3;
        args = args_at(now_ms, "p256");
        a = open_at(now_ms);
        ck_assert_msg(vt_authority_rotate(a, 1, &args, &err) == VT_OK, "%s",
                      err.text);
        write_lists(a);
        vt_authority_free(a);
    }
    a = open_at(now_ms);
    sign(a, "node1", &last, &info);
    ck_assert_str_eq(info.issuer, "bank-issuer-3");
    now_ms += DAY_MS;
    ck_assert_int_eq(verify(vt_buf_view(&last), "roots/1.crt", now_ms), 0);
    ck_assert_int_eq(verify(vt_buf_view(&last), "roots/2.crt", now_ms), 0);
    ck_assert_int_eq(verify(vt_buf_view(&last), "roots/3.crt", now_ms), 0);
    ck_assert_int_eq(verify(vt_buf_view(&first), "trust.crt", now_ms), 0);
    ck_assert_int_ne(verify(vt_buf_view(&first), "roots/3.crt", now_ms), 0);
    vt_buf_fini(&first);
    vt_buf_fini(&last);
    vt_authority_free(a);
}
END_TEST

START_TEST(requests_wait_for_a_decision)
{
    struct vt_buf asked = VT_BUF_INIT(VT_REQUEST_MAX);
    struct vt_buf chain = VT_BUF_INIT(VT_CHAIN_PEM_MAX);
    struct vt_buf answer = VT_BUF_INIT(VT_CHAIN_PEM_MAX);
    const struct vt_subject other = {"node7", "Another", VT_ROLE_CONSENSUS};
    struct vt_err err = VT_ERR_INIT;
    struct vt_request r[3];
    struct vt_cert_info info;
    struct vt_authority *a;

    make("p256");
    a = open_at(NOW_MS);
    ck_assert_int_eq(vt_authority_ask(a, vt_view_str("junk"), &r[0], &err),
                     VT_E_INVALID);
    request("node1", "p256", &asked);
    ck_assert_int_eq(vt_authority_ask(a, vt_buf_view(&asked), &r[0], &err), 0);
    ck_assert_int_eq(vt_authority_ask(a, vt_buf_view(&asked), &r[0], &err), 0);
    vt_buf_clear(&asked);
    request("node2", "ed25519", &asked);
    ck_assert_int_eq(vt_authority_ask(a, vt_buf_view(&asked), &r[1], &err), 0);
    ck_assert_uint_eq(vt_authority_pending(a, r, 3), 2);
    ck_assert_str_eq(r[0].organisation, "Our Bank");
    ck_assert_int_eq(vt_authority_answer(a, r[0].id, &answer, &err),
                     VT_E_STATE);
    ck_assert_int_eq(
        vt_authority_approve(a, r[0].id, &other, YEAR_MS, &chain, &info, &err),
        VT_OK);
    ck_assert_str_eq(info.subject, "node7");
    ck_assert_int_eq(vt_authority_answer(a, r[0].id, &answer, &err), VT_OK);
    ck_assert(vt_view_eq(vt_buf_view(&chain), vt_buf_view(&answer)));
    ck_assert_int_eq(vt_authority_reject(a, r[1].id, "who are you?", &err), 0);
    ck_assert_int_eq(vt_authority_answer(a, r[1].id, &answer, &err),
                     VT_E_DENIED);
    ck_assert_ptr_nonnull(strstr(err.text, "who are you?"));
    ck_assert_int_eq(vt_authority_reject(a, r[1].id, "", &err), VT_E_NOTFOUND);
    ck_assert_int_eq(vt_authority_reject(a, "../../etc/passwd", "", &err),
                     VT_E_NOTFOUND);
    ck_assert_uint_eq(vt_authority_pending(a, r, 3), 0);
    vt_buf_fini(&asked);
    vt_buf_fini(&chain);
    vt_buf_fini(&answer);
    vt_authority_free(a);
}
END_TEST

START_TEST(a_token_serves_once_in_time_and_for_one_name)
{
    static const struct {
        const char *name;
        int64_t until_ms;
        vt_status want;
    } rows[] = {{"node1", NOW_MS + 1, VT_OK},
                {"node1", NOW_MS - 1, VT_E_DENIED},
                {"node2", NOW_MS + 1, VT_E_DENIED}};
    struct vt_buf asked = VT_BUF_INIT(VT_REQUEST_MAX);
    struct vt_buf chain = VT_BUF_INIT(VT_CHAIN_PEM_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_cert_info info;
    struct vt_authority *a;

    make("p256");
    a = open_at(NOW_MS);
    request("node1", "p256", &asked);
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct vt_subject subject = {rows[i].name, "Org Two", 3};
        char token[33];

        ck_assert_int_eq(
            vt_token_new(a, &subject, rows[i].until_ms, token, &err), VT_OK);
        ck_assert_int_eq(vt_token_use(a, token, vt_buf_view(&asked), YEAR_MS,
                                      &chain, &info, &err),
                         rows[i].want);
        ck_assert_int_eq(vt_token_use(a, token, vt_buf_view(&asked), YEAR_MS,
                                      &chain, &info, &err),
                         VT_E_DENIED);
    }
    ck_assert_str_eq(info.organisation, "Org Two");
    ck_assert_uint_eq(info.roles, 3); /* the token's, not what was asked */
    vt_buf_fini(&asked);
    vt_buf_fini(&chain);
    vt_authority_free(a);
}
END_TEST

START_TEST(a_changed_register_is_noticed_a_torn_line_forgotten)
{
    struct vt_buf chain = VT_BUF_INIT(VT_CHAIN_PEM_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_register_entry *entries;
    struct vt_cert_info info;
    struct vt_authority *a;
    char path[4100];
    size_t count;
    int fd;

    make("p256");
    a = open_at(NOW_MS);
    (void)snprintf(path, sizeof path, "%s/index", place);
    fd = open(path, O_WRONLY | O_APPEND);
    ck_assert_int_eq((int)write(fd, "2026-01-01T00:00:00Z iss", 24), 24);
    ck_assert_int_eq(vt_authority_list(a, &entries, &count, &err), VT_OK);
    vt_free(entries);
    ck_assert_uint_eq(count, 2);
    sign(a, "node1", &chain, &info);
    ck_assert_int_eq(vt_authority_list(a, &entries, &count, &err), VT_OK);
    vt_free(entries);
    ck_assert_uint_eq(count, 3);
    ck_assert_int_eq((int)write(fd, "2026-01-01 issued 00 x y\n", 25), 25);
    ck_assert_int_eq(vt_authority_list(a, &entries, &count, &err),
                     VT_E_CORRUPT);
    ck_assert_ptr_nonnull(strstr(err.text, "index:5"));
    (void)close(fd);
    vt_buf_fini(&chain);
    vt_authority_free(a);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        each_type_of_key_makes_a_working_authority,
        keys_are_sealed_and_private,
        the_revoked_are_in_the_list_and_the_register,
        three_roots_overlap,
        requests_wait_for_a_decision,
        a_token_serves_once_in_time_and_for_one_name,
        a_changed_register_is_noticed_a_torn_line_forgotten,
    };
    Suite *suite = suite_create("core/identity/authority");

    VT_SUITE_ADD(suite, "authority", tests);
    return vt_suite_run(suite);
}
