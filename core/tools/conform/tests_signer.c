/* SPDX-License-Identifier: Apache-2.0
 *
 * tests_signer.c - R47, against a signer that the plugin's author has set up.
 * The votes are for random chains, so the tests can be repeated.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "conform/trial.h"
#include "plugin/host.h"
#include "plugin/signer.h"

#include <stdio.h>
#include <string.h>

#define TIMEOUT_NS UINT64_C(20000000000)
#define SHORT_TIMEOUT_MS 200u
#define LATE_MS 5000u
#define UNKNOWN_PURPOSE 9999u

enum { URI, ABSENT_URI, SCHEME, PIN };
static const struct vt_key keys[] = {
    [URI] = {"uri", VT_T_STRING, 0, "", NULL, "A key for tests.", "0.3"},
    [ABSENT_URI] = {"absent_uri", VT_T_STRING, 0, "", NULL,
                    "A key whose signer does not answer.", "0.3"},
    [SCHEME] = {"scheme", VT_T_STRING, 0, "", NULL,
                "The scheme, if the plugin cannot find it out.", "0.3"},
    [PIN] = {"pin", VT_T_STRING, VT_KF_SECRET, "", NULL, "The PIN.", "0.3"}};
const struct vt_tab vt_signer_test_keys = VT_TAB(keys);

struct session {
    struct vt_trial *t;
    const struct vt_signer_table *table;
    const struct vt_host *host;
    struct vt_signer_key *key;
    struct vt_signer_info info;
    const struct vt_signature *scheme; /* NULL for VT_SIGNER_ECDSA */
    struct vt_err err;
    uint8_t output[VT_SIGNER_OUTPUT_MAX];
    uint32_t output_len;
};

static int64_t wall_ms(void *ctx)
{
    return (int64_t)(vt_trial_mono_ns(ctx) / 1000000);
}

/* The arguments are overwritten afterwards, since they are only borrowed. */
static vt_status open_uri(struct vt_trial *t, const char *uri,
                          struct session *s)
{
    const struct vt_host_args host = {.module = t->module,
                                      .kind = VT_KIND_SIGNER,
                                      .host_name = "vtchain plugin check",
                                      .mono_ns = vt_trial_mono_ns,
                                      .wall_ms = wall_ms};
    static char copy[VT_SIGNER_URI_MAX + 1];
    const char *scheme = vt_options_text(t->signer, SCHEME);
    const struct vt_signer_args args = {
        .size = VT_UPTO(struct vt_signer_args, pin),
        .uri = copy,
        .scheme = scheme[0] == '\0' ? NULL : scheme,
        .folder = ".",
        .pin = vt_view_str(vt_options_text(t->signer, PIN))};
    vt_status status;

    *s = (struct session){.t = t,
                          .table = t->module->signer,
                          .host = vt_host_new(&host),
                          .info.size = VT_UPTO(struct vt_signer_info, pk),
                          .err = VT_ERR_INIT};
    VT_EXPECT(t, s->host != NULL, "no memory for a host");
    (void)snprintf(copy, sizeof copy, "%s", uri);
    status = s->table->open(s->host, &args, &s->key, &s->err);
    memset(copy, '?', sizeof copy - 1);
    return status;
}

static void open_option(struct vt_trial *t, uint32_t option, struct session *s)
{
    const char *uri = vt_options_text(t->signer, option);

    if (uri[0] == '\0') {
        vt_trial_skip(t, "give --options 'signer.%s = URI'", keys[option].name);
    }
    VT_EXPECT(t, open_uri(t, uri, s) == VT_OK, "open fails: %s", s->err.text);
}

static void begin(struct vt_trial *t, struct session *s)
{
    const struct vt_module *module;

    open_option(t, URI, s);
    VT_EXPECT(
        t, s->table->public_key(s->key, TIMEOUT_NS, &s->info, &s->err) == VT_OK,
        "public_key fails: %s", s->err.text);
    VT_EXPECT(t, memchr(s->info.scheme, 0, sizeof s->info.scheme) != NULL,
              "the scheme's name has no NUL");
    if (strcmp(s->info.scheme, VT_SIGNER_ECDSA) != 0) {
        VT_EXPECT(t,
                  vt_registry_load(t->registry, s->info.scheme,
                                   VT_KIND_SIGNATURE, &module,
                                   &s->err) == VT_OK,
                  "the key's scheme is needed to verify: %s", s->err.text);
        s->scheme = module->signature;
    }
}

static void end(struct session *s)
{
    s->table->close(s->key);
    vt_host_free(s->host);
}

static _Noreturn void skip(struct session *s, const char *reason)
{
    end(s);
    vt_trial_skip(s->t, "%s", reason);
}

static struct vt_sign_request request_for(struct vt_trial *t, uint32_t purpose)
{
    struct vt_sign_request request = {.purpose = purpose,
                                      .timeout_ns = TIMEOUT_NS,
                                      .message = vt_view_str("first")};

    if (purpose == VT_SIGN_VOTE || purpose == VT_SIGN_VRF) {
        VT_EXPECT(t, vt_random(request.chain_id, 32) == VT_OK, "no randomness");
        request.role = 1;
        request.major = request.minor = 5;
        request.exclusive_roles = 1u << 1 | 1u << 2;
    }
    (void)vt_sign_request_complete(&request);
    return request;
}

static vt_status sign(struct session *s, const struct vt_sign_request *request)
{
    s->err = (struct vt_err)VT_ERR_INIT;
    return s->table->sign(s->key, request, s->output, &s->output_len, &s->err);
}

static int is_valid_for(const struct session *s,
                        const struct vt_sign_request *request)
{
    const struct vt_view pk = {s->info.pk, s->info.pk_len};
    const struct vt_view output = {s->output, s->output_len};
    uint32_t verdict = VT_BAD;
    uint8_t value[32];

    if (request->purpose == VT_SIGN_VRF) {
        (void)s->scheme->vrf_verify(pk, vt_view_of(request->digest, 32), output,
                                    value, &verdict);
    } else {
        (void)s->scheme->verify(pk, request->digest, output, &verdict);
    }
    return verdict == VT_GOOD;
}

static void refuses_a_foreign_uri(struct vt_trial *t)
{
    struct session s;

    VT_EXPECT(t, open_uri(t, "no URI", &s) == VT_E_INVALID,
              "open does not return VT_E_INVALID for the text `no URI`");
    VT_EXPECT(t, s.err.text[0] != '\0', "open does not say what is wrong");
    vt_host_free(s.host);
}

static void describes_its_key(struct vt_trial *t)
{
    struct session s;

    begin(t, &s);
    VT_EXPECT(t, s.info.pk_len == (s.scheme == NULL ? 33 : s.scheme->pk_len),
              "a public key of %u bytes is none of %s", s.info.pk_len,
              s.info.scheme);
    VT_EXPECT(t, (s.info.flags & ~s.table->flags) == 0,
              "the key has flags that the table lacks");
    VT_EXPECT(t,
              (s.info.flags & VT_SIGNER_HAS_VRF) == 0 ||
                  (s.scheme != NULL && vt_scheme_has_vrf(s.scheme)),
              "it claims a VRF, which %s does not have", s.info.scheme);
    end(&s);
}

static int is_served(const struct session *s, uint32_t purpose)
{
    if (s->scheme == NULL || purpose >= VT_SIGN_DIGEST) {
        return s->scheme == NULL && purpose == VT_SIGN_DIGEST;
    }
    return purpose != VT_SIGN_VRF || (s->info.flags & VT_SIGNER_HAS_VRF) != 0;
}

/* Repeated, because half of all ECDSA signatures need a correction of s. */
static void signs_for_the_right_purposes(struct vt_trial *t)
{
    static const uint32_t purposes[] = {VT_SIGN_TRANSACTION, VT_SIGN_VOTE,
                                        VT_SIGN_VRF,         VT_SIGN_FILE_PASS,
                                        VT_SIGN_DIGEST,      UNKNOWN_PURPOSE};
    const size_t count = sizeof purposes / sizeof purposes[0];
    struct session s;

    begin(t, &s);
    for (size_t i = 0; i < 16 * count; i++) {
        struct vt_sign_request request = request_for(t, purposes[i % count]);
        const int should_sign = is_served(&s, request.purpose);
        const uint8_t message = (uint8_t)i;
        vt_status status;

        request.message = vt_view_of(&message, 1);
        request.digest[0] = message;
        (void)vt_sign_request_complete(&request);
        status = sign(&s, &request);
        VT_EXPECT(t, status == (should_sign ? VT_OK : VT_E_UNSUPPORTED),
                  "sign returns %s for purpose %u: %s", vt_status_name(status),
                  request.purpose, s.err.text);
        VT_EXPECT(t,
                  !should_sign || (s.scheme != NULL ? is_valid_for(&s, &request)
                                                    : s.output_len == 64 &&
                                                          s.output[32] < 0x80),
                  "the signature for purpose %u is not valid", request.purpose);
    }
    end(&s);
}

static void begin_guarded(struct vt_trial *t, struct session *s)
{
    begin(t, s);
    if ((s->info.flags & VT_SIGNER_HAS_GUARD) == 0) {
        skip(s, "the key has no guard");
    }
}

static void refuses_conflicting_votes(struct vt_trial *t)
{
    static const struct {
        uint32_t role, major, minor;
        vt_status wanted;
        const char *message, *what;
    } steps[] = {{1, 5, 5, VT_OK, "a", "a first vote"},
                 {1, 5, 5, VT_OK, "a", "the same vote again"},
                 {1, 5, 5, VT_E_STATE, "b", "another vote at that position"},
                 {2, 5, 5, VT_E_STATE, "a", "a vote of an excluded role"},
                 {3, 5, 5, VT_OK, "a", "a vote of an independent role"},
                 {1, 5, 4, VT_E_STATE, "a", "a vote at a lower minor"},
                 {1, 4, 9, VT_E_STATE, "a", "a vote at a lower major"},
                 {1, 6, 0, VT_OK, "b", "a vote at a higher major"},
                 {1, 5, 5, VT_OK, "a", "an earlier vote again"},
                 {1, 6, 0, VT_E_STATE, "c", "another vote after reopening"}};
    const size_t count = sizeof steps / sizeof steps[0];
    struct vt_sign_request vote = request_for(t, VT_SIGN_VOTE);
    struct session s;

    begin_guarded(t, &s);
    for (size_t i = 0; i < count; i++) {
        vt_status status;

        if (i == count - 1) {
            end(&s);
            begin(t, &s);
        }
        vote.role = steps[i].role;
        vote.major = steps[i].major;
        vote.minor = steps[i].minor;
        vote.message = vt_view_str(steps[i].message);
        (void)vt_sign_request_complete(&vote);
        status = sign(&s, &vote);
        VT_EXPECT(t, status == steps[i].wanted, "%s gets %s, not %s: %s",
                  steps[i].what, vt_status_name(status),
                  vt_status_name(steps[i].wanted), s.err.text);
    }
    end(&s);
}

static void signs_no_vote_as_a_transaction(struct vt_trial *t)
{
    const struct vt_sign_request vote = request_for(t, VT_SIGN_VOTE);
    struct vt_sign_request disguised = vote;
    struct session s;

    begin_guarded(t, &s);
    for (disguised.purpose = VT_SIGN_TRANSACTION;
         disguised.purpose <= VT_SIGN_DIGEST; disguised.purpose++) {
        VT_EXPECT(t,
                  disguised.purpose == VT_SIGN_VOTE ||
                      sign(&s, &disguised) != VT_OK || !is_valid_for(&s, &vote),
                  "purpose %u signs a vote's digest, past the guard",
                  disguised.purpose);
    }
    end(&s);
}

static void reports_an_absent_signer_in_time(struct vt_trial *t)
{
    struct vt_sign_request request = request_for(t, VT_SIGN_TRANSACTION);
    struct session s;
    uint64_t start_ms;

    open_option(t, ABSENT_URI, &s);
    request.timeout_ns = SHORT_TIMEOUT_MS * UINT64_C(1000000);
    start_ms = vt_trial_own_ms();
    VT_EXPECT(t,
              s.table->public_key(s.key, request.timeout_ns, &s.info, &s.err) ==
                      VT_E_IO &&
                  sign(&s, &request) == VT_E_IO,
              "an absent signer is not reported as VT_E_IO: %s", s.err.text);
    VT_EXPECT(t, s.err.text[0] != '\0', "sign does not say what is wrong");
    VT_EXPECT(t, vt_trial_own_ms() - start_ms < LATE_MS,
              "two calls with a timeout of %u ms took over %u ms",
              SHORT_TIMEOUT_MS, LATE_MS);
    end(&s);
}

#define SIGNER VT_FOR(VT_KIND_SIGNER), 0, 0
const struct vt_conform_test vt_tests_signer[] = {
    VT_TEST(refuses_a_foreign_uri, "R24", 5, SIGNER),
    VT_TEST(describes_its_key, "R47", 5, SIGNER),
    VT_TEST(signs_for_the_right_purposes, "R47", 5, SIGNER),
    VT_TEST(refuses_conflicting_votes, "R47", 5, SIGNER),
    VT_TEST(signs_no_vote_as_a_transaction, "R47", 5, SIGNER),
    VT_TEST(reports_an_absent_signer_in_time, "R47", 5, SIGNER),
    {0}};
