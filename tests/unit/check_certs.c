/* SPDX-License-Identifier: Apache-2.0
 *
 * check_certs.c - the development authority, read back with OpenSSL, and
 * certificates a node must not have.
 */
#include "unit/suite.h"

#include "base/bytes.h"
#include "base/status.h"
#include "identity/signed.h"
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
#define YEAR_S INT64_C(31557600)

static const struct vt_validity year = {NOW_MS, NOW_MS + 365 * DAY_MS};

/* An authority in ca.crt and ca.key, a node in n.crt and n.key. */
static void make_both(const char *node)
{
    const struct vt_subject subject = {node, "Our Bank, Inc.",
                                       VT_ROLE_CONSENSUS | VT_ROLE_DATA};
    struct vt_err err = VT_ERR_INIT;
    struct vt_ca *ca;

    ck_assert_int_eq(vt_ca_new("Our-CA", &year, &ca, &err), VT_OK);
    ck_assert_int_eq(
        vt_ca_save(ca, test_path("ca.crt"), test_path("ca.key"), &err), VT_OK);
    vt_ca_free(ca);
    ck_assert_int_eq(
        vt_ca_load(test_path("ca.crt"), test_path("ca.key"), &ca, &err), VT_OK);
    ck_assert_int_eq(vt_ca_issue(ca, &subject, &year, test_path("n.crt"),
                                 test_path("n.key"), &err),
                     VT_OK);
    vt_ca_free(ca);
}

static X509 *read_cert(const char *name)
{
    FILE *f = fopen(test_path(name), "r");
    X509 *cert;

    ck_assert_ptr_nonnull(f);
    cert = PEM_read_X509(f, NULL, NULL, NULL);
    (void)fclose(f);
    ck_assert_ptr_nonnull(cert);
    return cert;
}

static int verify(X509 *ca, X509 *cert, int purpose)
{
    X509_STORE *store = X509_STORE_new();
    X509_STORE_CTX *ctx = X509_STORE_CTX_new();
    int result;

    (void)X509_STORE_add_cert(store, ca);
    (void)X509_STORE_CTX_init(ctx, store, cert, NULL);
    X509_STORE_CTX_set_time(ctx, 0, NOW_MS / 1000 + 10);
    X509_STORE_CTX_set_flags(ctx, X509_V_FLAG_X509_STRICT);
    (void)X509_STORE_CTX_set_purpose(ctx, purpose);
    result =
        X509_verify_cert(ctx) == 1 ? X509_V_OK : X509_STORE_CTX_get_error(ctx);
    X509_STORE_CTX_free(ctx);
    X509_STORE_free(store);
    return result;
}

START_TEST(an_issued_certificate_passes_the_strict_rules_for_both_ends)
{
    X509 *ca;
    X509 *cert;

    make_both("node-1.example_x");
    ca = read_cert("ca.crt");
    cert = read_cert("n.crt");
    ck_assert_int_eq(verify(ca, cert, X509_PURPOSE_SSL_SERVER), X509_V_OK);
    ck_assert_int_eq(verify(ca, cert, X509_PURPOSE_SSL_CLIENT), X509_V_OK);
    ck_assert_int_eq(X509_get_version(cert), 2);
    ck_assert_int_eq(X509_check_host(cert, "node-1.example_x", 0,
                                     X509_CHECK_FLAG_NEVER_CHECK_SUBJECT, NULL),
                     1);
    ck_assert_int_eq(EVP_PKEY_get_bits(X509_get0_pubkey(cert)), 256);
    ck_assert_uint_eq(X509_get_key_usage(cert), KU_DIGITAL_SIGNATURE);
    ck_assert_uint_eq(X509_get_extended_key_usage(cert),
                      XKU_SSL_SERVER | XKU_SSL_CLIENT);
    ck_assert_int_eq(X509_check_ca(cert), 0);
    ck_assert_int_eq(X509_check_ca(ca), 1);
    ck_assert_int_eq(X509_get_pathlen(ca), 0);
    ck_assert_uint_eq(X509_get_key_usage(ca), KU_KEY_CERT_SIGN | KU_CRL_SIGN);
    ck_assert_ptr_nonnull(X509_get0_subject_key_id(cert));
    ck_assert_int_eq(ASN1_OCTET_STRING_cmp(X509_get0_authority_key_id(cert),
                                           X509_get0_subject_key_id(ca)),
                     0);
    X509_free(ca);
    X509_free(cert);
}
END_TEST

START_TEST(what_a_certificate_says_can_be_read)
{
    struct vt_cert_info info;
    struct vt_cert_info second;
    struct vt_err err = VT_ERR_INIT;

    make_both("n7");
    ck_assert_int_eq(vt_cert_info_load(test_path("n.crt"), &info, &err), VT_OK);
    ck_assert_str_eq(info.subject, "n7");
    ck_assert_str_eq(info.issuer, "Our-CA");
    ck_assert_str_eq(info.organisation, "Our Bank, Inc.");
    ck_assert_uint_eq(info.roles, VT_ROLE_CONSENSUS | VT_ROLE_DATA);
    ck_assert_int_eq(info.not_before_ms, NOW_MS);
    ck_assert_int_eq(info.not_after_ms, NOW_MS + 365 * DAY_MS);
    ck_assert_uint_eq(strlen(info.fingerprint), 64);
    ck_assert_uint_ge(strlen(info.serial), 30);
    ck_assert_int_eq(info.is_ca, 0);
    make_both("n7");
    ck_assert_int_eq(vt_cert_info_load(test_path("n.crt"), &second, &err),
                     VT_OK);
    ck_assert_str_ne(info.serial, second.serial);
    ck_assert_str_ne(info.fingerprint, second.fingerprint);
}
END_TEST

/* The bytes the README promises, also to programs that are not ours. */
#define ROLES TEST_CERT_ROLES
static const struct {
    struct test_cert spec;
    uint32_t roles;
    int good;
} extensions[] = {
    {{.common = "n1", .extra = {"1.2.3.4", "DER:05:00"}}, 0, 1},
    {{.common = "n1", .extra = {ROLES, "DER:03:02:07:80"}}, 1, 1},
    {{.common = "n1", .extra = {ROLES, "DER:03:02:06:c0"}}, 3, 1},
    {{.common = "n1", .extra = {ROLES, "DER:03:02:03:f8"}}, 31, 1},
    {{.common = "n1", .extra = {ROLES, "critical,DER:03:02:06:c0"}}, 0, 0},
    {{.common = "n1", .extra = {ROLES, "DER:03:02:05:c0"}}, 0, 0},
    {{.common = "n1", .extra = {ROLES, "DER:03:02:02:04"}}, 0, 0},
    {{.common = "n1", .extra = {ROLES, "DER:03:01:00"}}, 0, 0},
    {{.common = "n1", .extra = {ROLES, "DER:03:02:06:c0:00"}}, 0, 0},
    {{.common = "n1", .extra = {ROLES, "DER:04:02:06:c0"}}, 0, 0},
};

START_TEST(roles_have_one_valid_form)
{
    make_both("ca");
    for (size_t i = 0; i < sizeof extensions / sizeof extensions[0]; i++) {
        struct vt_err err = VT_ERR_INIT;
        struct vt_cert_info info;
        X509 *cert;

        test_cert_make(test_dir(), "ca", "r", &extensions[i].spec);
        cert = read_cert("r.crt");
        vt_cert_info_of(cert, &info);
        ck_assert_msg(info.roles == extensions[i].roles, "row %zu", i);
        ck_assert_msg((vt_cert_check_node(cert, &err) == VT_OK) ==
                          extensions[i].good,
                      "row %zu: %s", i, err.text);
        X509_free(cert);
    }
}
END_TEST

START_TEST(roles_are_words)
{
    static const char *const bad[] = {"",
                                      ",",
                                      "consensus,",
                                      "data,data",
                                      "consensus, ordinary",
                                      "king",
                                      "consensusdata"};
    struct vt_err err = VT_ERR_INIT;
    char text[VT_ROLES_TEXT];
    uint32_t roles = 0;

    for (uint32_t i = 0; i <= VT_ROLES_ALL; i++) {
        ck_assert_int_eq(vt_roles_parse(vt_roles_format(i, text), &roles, &err),
                         VT_OK);
        ck_assert_uint_eq(roles, i);
    }
    ck_assert_int_eq(vt_roles_parse(" data ,consensus ", &roles, &err), VT_OK);
    ck_assert_str_eq(vt_roles_format(roles, text), "consensus, data");
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        ck_assert_msg(vt_roles_parse(bad[i], &roles, &err) == VT_E_INVALID,
                      "%s", bad[i]);
    }
}
END_TEST

START_TEST(files_are_private_whole_and_replaced)
{
    struct vt_cert_files files = {.key = NULL};
    struct vt_err err = VT_ERR_INIT;
    struct vt_cert_info info;
    struct stat st;

    make_both("n1");
    make_both("n2"); /* over the old ones */
    files.cert = test_path("n.crt");
    files.key = test_path("n.key");
    files.ca = test_path("ca.crt");
    ck_assert_int_eq(stat(test_path("n.key"), &st), 0);
    ck_assert_uint_eq(st.st_mode & 0777u, 0600);
    ck_assert_int_eq(stat(test_path("n.crt"), &st), 0);
    ck_assert_uint_eq(st.st_mode & 0777u, 0644);
    ck_assert_int_ne(stat(test_path("n.key.new"), &st), 0);
    ck_assert_int_eq(vt_cert_check_files(&files, &info, NULL, &err), VT_OK);
    ck_assert_str_eq(info.subject, "n2");
    ck_assert_int_eq(chmod(test_path("n.key"), 0640), 0);
    ck_assert_int_eq(vt_cert_check_files(&files, &info, NULL, &err),
                     VT_E_DENIED);
    ck_assert_ptr_nonnull(strstr(err.text, "chmod 600"));
}
END_TEST

START_TEST(an_authority_that_cannot_write_says_where)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_ca *ca;

    ck_assert_int_eq(vt_ca_new("Our-CA", &year, &ca, &err), VT_OK);
    ck_assert_int_eq(vt_ca_save(ca, "/nowhere/ca.crt", "/nowhere/ca.key", &err),
                     VT_E_IO);
    ck_assert_ptr_nonnull(strstr(err.text, "/nowhere/ca.key"));
    vt_ca_free(ca);
}
END_TEST

START_TEST(names_and_dates_that_make_no_sense_are_refused)
{
    static const char *const bad[] = {
        "",
        ".a",
        "-a",
        "a b",
        "a/b",
        "*",
        "*.a",
        "a\n",
        "n\xc3\xb6",
        "a123456789012345678901234567890123456789012345678901234567890123"};
    static const char *const wrong[] = {
        "a\nb", "B\xe4r",
        "1234567890123456789012345678901234567890123456789012345678901234X"};
    const struct vt_subject good = {"n1", NULL, 0};
    const struct vt_validity backwards = {NOW_MS, NOW_MS - 1};
    struct vt_err err = VT_ERR_INIT;
    struct vt_ca *ca;

    ck_assert_int_eq(vt_ca_new("Our-CA", &year, &ca, &err), VT_OK);
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        const struct vt_subject subject = {bad[i], NULL, 0};

        ck_assert_int_eq(vt_ca_issue(ca, &subject, &year, test_path("x.crt"),
                                     test_path("x.key"), &err),
                         VT_E_INVALID);
    }
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        const struct vt_subject subject = {"n1", wrong[i], 0};

        ck_assert_int_eq(vt_ca_issue(ca, &subject, &year, test_path("x.crt"),
                                     test_path("x.key"), &err),
                         VT_E_INVALID);
        ck_assert_ptr_nonnull(strstr(err.text, "organisation"));
    }
    ck_assert_int_eq(vt_ca_issue(ca, &good, &backwards, test_path("x.crt"),
                                 test_path("x.key"), &err),
                     VT_E_INVALID);
    vt_ca_free(ca);
}
END_TEST

static vt_status check(const char *cert, const char *key, const char *ca,
                       struct vt_err *err)
{
    const struct vt_cert_files files = {
        .cert = test_path(cert), .key = test_path(key), .ca = test_path(ca)};
    struct vt_cert_info info;

    return vt_cert_check_files(&files, &info, NULL, err);
}

START_TEST(files_that_do_not_belong_together_are_named)
{
    struct vt_err err = VT_ERR_INIT;
    const struct test_cert other_ca = {.common = "Other-CA", .is_ca = 1};
    /* the same name, another key: the name alone must not convince */
    const struct test_cert twin_ca = {.common = "Our-CA", .is_ca = 1};
    FILE *f;

    make_both("n1");
    test_cert_make(test_dir(), NULL, "other", &other_ca);
    test_cert_make(test_dir(), NULL, "twin", &twin_ca);
    ck_assert_int_eq(check("n.crt", "n.key", "other.crt", &err), VT_E_DENIED);
    ck_assert_ptr_nonnull(strstr(err.text, "issued by 'Our-CA'"));
    ck_assert_ptr_nonnull(strstr(err.text, "'Other-CA'"));
    ck_assert_int_eq(check("n.crt", "n.key", "twin.crt", &err), VT_E_DENIED);
    ck_assert_int_eq(check("n.crt", "ca.key", "ca.crt", &err), VT_E_DENIED);
    ck_assert_ptr_nonnull(strstr(err.text, "is not the key of"));
    ck_assert_int_eq(check("none.crt", "n.key", "ca.crt", &err), VT_E_IO);
    ck_assert_ptr_nonnull(strstr(err.text, "none.crt: No such file"));
    f = fopen(test_path("junk.crt"), "w");
    (void)fputs("-----BEGIN CERTIFICATE-----\nAAAA\n", f);
    (void)fclose(f);
    ck_assert_int_eq(check("junk.crt", "n.key", "ca.crt", &err), VT_E_CORRUPT);
    ck_assert_int_eq(check("ca.crt", "ca.key", "ca.crt", &err), VT_E_DENIED);
}
END_TEST

static const struct {
    struct test_cert spec;
    const char *want; /* NULL: accepted */
} profiles[] = {
    {{.common = "n1"}, NULL},
    {{.common = "n1", .san = "DNS:zz,DNS:n1"}, NULL},
    {{.common = "n1", .san = ""}, "DNS name"},
    {{.common = "n1", .san = "DNS:n2"}, "DNS name"},
    {{.common = "n1", .san = "DNS:*"}, "DNS name"},
    {{.common = "*", .san = "DNS:*"}, "not a node's name"},
    {{.common = "a b"}, "not a node's name"},
    {{.common = "n1", .usage = ""}, "extended key usage"},
    {{.common = "n1", .usage = "serverAuth"}, "extended key usage"},
    {{.common = "n1", .usage = "clientAuth"}, "extended key usage"},
    {{.common = "n1", .usage = "codeSigning"}, "extended key usage"},
    {{.common = "n1", .is_ca = 1, .usage = "serverAuth,clientAuth"},
     "is a CA certificate"},
    {{.common = "n1", .version_1 = 1}, "not X.509 v3"},
    {{.common = "n1", .key_usage = "critical,keyAgreement"}, "key usage"},
    {{.common = "n1", .key_usage = ""}, "key usage"},
    {{.common = "n1", .curve = "P-384"}, NULL},
    {{.common = "n1", .curve = "secp256k1"}, "not P-256"},
    {{.common = "n1", .from_s = -60, .until_s = 12 * YEAR_S}, "11 years"},
    {{.common = "n1", .from_s = -60, .until_s = 10 * YEAR_S}, NULL},
};

START_TEST(a_node_needs_a_certificate_of_the_right_shape)
{
    make_both("n1");
    for (size_t i = 0; i < sizeof profiles / sizeof profiles[0]; i++) {
        struct vt_err err = VT_ERR_INIT;
        X509 *cert;
        vt_status status;

        test_cert_make(test_dir(), "ca", "p", &profiles[i].spec);
        cert = read_cert("p.crt");
        status = vt_cert_check_node(cert, &err);
        X509_free(cert);
        if (profiles[i].want == NULL) {
            ck_assert_int_eq(status, VT_OK);
        } else {
            ck_assert_int_eq(status, VT_E_DENIED);
            ck_assert_msg(strstr(err.text, profiles[i].want) != NULL,
                          "profile %zu: %s", i, err.text);
        }
    }
}
END_TEST

START_TEST(a_refusal_is_explained_with_its_cure)
{
    static const struct {
        int code;
        const char *want[2];
    } codes[] = {
        {X509_V_ERR_CERT_HAS_EXPIRED,
         {"'n1' expired 2027-01-01 00:00 UTC, now is 2026-01-02", "renew"}},
        {X509_V_ERR_CERT_NOT_YET_VALID,
         {"valid only from 2026-01-01 00:00 UTC", "clock"}},
        {X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY,
         {"another CA, 'Our-CA'", "of one"}},
        {X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT, {"another CA", ""}},
        {X509_V_ERR_INVALID_PURPOSE, {"extended key usage", ""}},
        {X509_V_ERR_HOSTNAME_MISMATCH, {"that of 'n1'", "[peers]"}},
        {X509_V_ERR_CERT_CHAIN_TOO_LONG, {"'n1' refused: ", "chain"}},
    };
    X509 *cert;

    make_both("n1");
    cert = read_cert("n.crt");
    for (size_t i = 0; i < sizeof codes / sizeof codes[0]; i++) {
        char text[256];

        vt_cert_explain(cert, codes[i].code, NOW_MS + DAY_MS, text,
                        sizeof text);
        ck_assert_msg(strstr(text, codes[i].want[0]) != NULL &&
                          strstr(text, codes[i].want[1]) != NULL,
                      "%s", text);
    }
    X509_free(cert);
}
END_TEST

/* ---- signed with a certificate's key ------------------------------------- */

static void sign(const char *tag, const char *text, struct vt_buf *out)
{
    FILE *f = fopen(test_path("n.key"), "r");
    EVP_PKEY *key = PEM_read_PrivateKey(f, NULL, NULL, NULL);
    X509 *cert = read_cert("n.crt");

    (void)fclose(f);
    ck_assert_int_eq(
        vt_signed_make(cert, NULL, key, tag, vt_view_str(text), out), VT_OK);
    X509_free(cert);
    EVP_PKEY_free(key);
}

static struct vt_trust *our_authority(void)
{
    struct vt_trust *trust = vt_trust_new();
    struct vt_err err = VT_ERR_INIT;

    ck_assert_int_eq(vt_trust_load(trust, test_path("ca.crt"), "", &err),
                     VT_OK);
    return trust;
}

START_TEST(signed_bytes_name_who_signed_them)
{
    struct vt_buf all = VT_BUF_INIT(VT_SIGNED_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_cert_info signer;
    struct vt_trust *trust;
    struct vt_view bytes;

    make_both("node1");
    trust = our_authority();
    sign("a/1", "some words", &all);
    ck_assert_int_eq(
        vt_signed_open(trust, "a/1", vt_buf_view(&all), &bytes, &signer, &err),
        VT_OK);
    ck_assert(vt_view_eq(bytes, vt_view_str("some words")));
    ck_assert_str_eq(signer.subject, "node1");
    ck_assert_str_eq(signer.organisation, "Our Bank, Inc.");
    /* for another use they are worth nothing */
    ck_assert_int_eq(
        vt_signed_open(trust, "b/1", vt_buf_view(&all), &bytes, &signer, &err),
        VT_E_DENIED);
    /* nor with any byte changed */
    for (size_t i = 0; i < all.len; i++) {
        all.data[i] ^= 1;
        ck_assert_int_ne(vt_signed_open(trust, "a/1", vt_buf_view(&all), &bytes,
                                        &signer, &err),
                         VT_OK);
        all.data[i] ^= 1;
    }
    vt_trust_free(trust);
    vt_buf_fini(&all);
}
END_TEST

START_TEST(signed_bytes_of_strangers_and_of_the_revoked_are_refused)
{
    struct vt_buf all = VT_BUF_INIT(VT_SIGNED_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_cert_info signer;
    struct vt_trust *trust;
    struct vt_view bytes;
    struct vt_hash id;

    make_both("node1");
    sign("a/1", "some words", &all);
    trust = our_authority();
    ck_assert_int_eq(vt_cert_info_load(test_path("n.crt"), &signer, &err),
                     VT_OK);
    ck_assert_int_eq(vt_hex_decode(signer.id, 64, id.b, 32), 0);
    ck_assert_int_eq(vt_trust_revoke(trust, &id), VT_OK);
    ck_assert_int_eq(
        vt_signed_open(trust, "a/1", vt_buf_view(&all), &bytes, &signer, &err),
        VT_E_DENIED);
    vt_trust_free(trust);
    make_both("node1"); /* by another authority of the same name */
    trust = our_authority();
    ck_assert_int_eq(
        vt_signed_open(trust, "a/1", vt_buf_view(&all), &bytes, &signer, &err),
        VT_E_DENIED);
    vt_trust_free(trust);
    vt_buf_fini(&all);
}
END_TEST

int main(void)
{
    const TTest *const making[] = {
        an_issued_certificate_passes_the_strict_rules_for_both_ends,
        files_are_private_whole_and_replaced,
        an_authority_that_cannot_write_says_where,
        names_and_dates_that_make_no_sense_are_refused,
    };
    const TTest *const reading[] = {
        roles_have_one_valid_form,
        roles_are_words,
        what_a_certificate_says_can_be_read,
        files_that_do_not_belong_together_are_named,
        a_node_needs_a_certificate_of_the_right_shape,
        a_refusal_is_explained_with_its_cure,
    };
    const TTest *const signing[] = {
        signed_bytes_name_who_signed_them,
        signed_bytes_of_strangers_and_of_the_revoked_are_refused,
    };
    Suite *suite = suite_create("core/identity/certs");

    VT_SUITE_ADD(suite, "making", making);
    VT_SUITE_ADD(suite, "reading", reading);
    VT_SUITE_ADD(suite, "signing", signing);
    return vt_suite_run(suite);
}
