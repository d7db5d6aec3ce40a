/* SPDX-License-Identifier: Apache-2.0
 *
 * check_token.c - what SoftHSM cannot show: a token that locks its PIN, a
 * second module, one without read-only sessions, and other tokens' encodings.
 */
#include "config.h"

#include "../curve.h"
#include "../login.h"
#include "../token.h"
#include "unit/suite.h"

#include <p11-kit/p11-kit.h>

#include <pthread.h>
#include <semaphore.h>
#include <string.h>

#define RIGHT_PIN "482913"
#define ATTEMPTS_MAX 3u
#define P256 "\x06\x08\x2a\x86\x48\xce\x3d\x03\x01\x07"
#define VIEW(text) ((struct vt_view){(const uint8_t *)(text), sizeof(text) - 1})

static unsigned wrong_attempts;
static CK_RV refusal = CKR_PIN_INCORRECT;
static int reports_attempts = 1;
static CK_STATE session_state = CKS_RO_PUBLIC_SESSION;
static CK_FLAGS only_sessions; /* the flags that the module accepts */
static sem_t has_entered, may_return;

static CK_RV get_session_info(CK_SESSION_HANDLE session, CK_SESSION_INFO *out)
{
    (void)session;
    out->state = session_state;
    return CKR_OK;
}

static CK_RV get_token_info(CK_SLOT_ID slot, CK_TOKEN_INFO *out)
{
    (void)slot;
    memset(out->label, ' ', sizeof out->label);
    out->label[0] = 'a';
    out->flags =
        CKF_LOGIN_REQUIRED | (wrong_attempts > 0 ? CKF_USER_PIN_COUNT_LOW : 0) |
        (wrong_attempts == ATTEMPTS_MAX - 1 ? CKF_USER_PIN_FINAL_TRY : 0);
    if (!reports_attempts) {
        out->flags = CKF_LOGIN_REQUIRED;
    }
    return CKR_OK;
}

static CK_RV log_in(CK_SESSION_HANDLE session, CK_USER_TYPE user, CK_BYTE *pin,
                    CK_ULONG len)
{
    const int is_right =
        len == strlen(RIGHT_PIN) && memcmp(pin, RIGHT_PIN, len) == 0;

    (void)session;
    (void)user;
    wrong_attempts = is_right ? 0 : wrong_attempts + 1;
    return is_right ? CKR_OK : refusal;
}

static vt_status try_with(struct login *login, const char *pin)
{
    CK_FUNCTION_LIST module = {.C_GetSessionInfo = get_session_info,
                               .C_GetTokenInfo = get_token_info,
                               .C_Login = log_in};
    struct vt_err err = {.size = sizeof err};
    vt_status status;

    login->given.len = strlen(pin);
    memcpy(login->given.bytes, pin, login->given.len);
    status = login_ensure(login, &module, 1, &err);
    ck_assert_ptr_null(strstr(err.text, pin));
    return status;
}

START_TEST(a_wrong_pin_is_tried_once_and_a_corrected_one_works)
{
    struct login login = {0};

    wrong_attempts = 0;
    for (int i = 0; i < 5; i++) {
        ck_assert_int_eq(try_with(&login, "111111"), VT_E_DENIED);
        ck_assert_int_eq(try_with(&(struct login){0}, "111111"), VT_E_DENIED);
    }
    ck_assert_uint_eq(wrong_attempts, 1);
    ck_assert_int_eq(try_with(&login, RIGHT_PIN), VT_OK);
    ck_assert_int_eq(try_with(&(struct login){0}, RIGHT_PIN), VT_OK);
}
END_TEST

START_TEST(the_last_attempt_is_left_to_a_person)
{
    struct login login = {0};

    wrong_attempts = 0;
    for (char pin[] = "000000"; pin[0] <= '9'; pin[0]++) {
        ck_assert_int_eq(try_with(&login, pin), VT_E_DENIED);
    }
    ck_assert_uint_eq(wrong_attempts, ATTEMPTS_MAX - 1);
}
END_TEST

START_TEST(an_unexplained_failure_is_repeated_once_and_a_removal_always)
{
    struct login login = {0};

    reports_attempts = 0;
    for (int i = 0; i < 10; i++) {
        refusal = i < 5 ? CKR_DEVICE_REMOVED : CKR_SESSION_COUNT;
        ck_assert_int_eq(try_with(&login, "111111"), VT_E_IO);
    }
    wrong_attempts = 0;
    refusal = CKR_FUNCTION_FAILED;
    for (int i = 0; i < 5; i++) {
        ck_assert_int_eq(try_with(&login, "111111"),
                         i < 2 ? VT_E_IO : VT_E_DENIED);
    }
    ck_assert_uint_eq(wrong_attempts, 2);
    ck_assert_int_eq(try_with(&login, RIGHT_PIN), VT_OK);
    reports_attempts = 1;
    refusal = CKR_PIN_INCORRECT;
}
END_TEST

static CK_RV get_info(CK_INFO *out)
{
    *out = (CK_INFO){};
    return CKR_OK;
}

static CK_RV get_slot_list(CK_BBOOL, CK_SLOT_ID *slots, CK_ULONG *count)
{
    if (slots != NULL) {
        slots[0] = 1;
    }
    *count = 1;
    return CKR_OK;
}

static CK_RV get_slot_info(CK_SLOT_ID, CK_SLOT_INFO *out)
{
    *out = (CK_SLOT_INFO){};
    return CKR_OK;
}

static CK_RV open_session(CK_SLOT_ID, CK_FLAGS flags, void *, CK_NOTIFY,
                          CK_SESSION_HANDLE *out)
{
    if (flags != only_sessions) {
        return flags & CKF_RW_SESSION ? CKR_TOKEN_WRITE_PROTECTED
                                      : CKR_FUNCTION_FAILED;
    }
    *out = 1;
    return CKR_OK;
}

static CK_RV close_session(CK_SESSION_HANDLE)
{
    return CKR_OK;
}

static CK_RV begin_search(CK_SESSION_HANDLE, CK_ATTRIBUTE *, CK_ULONG)
{
    return CKR_DEVICE_MEMORY;
}

/* It gets as far as the search for a key. */
static CK_FUNCTION_LIST picky = {.C_GetInfo = get_info,
                                 .C_GetSlotList = get_slot_list,
                                 .C_GetSlotInfo = get_slot_info,
                                 .C_GetTokenInfo = get_token_info,
                                 .C_OpenSession = open_session,
                                 .C_CloseSession = close_session,
                                 .C_GetSessionInfo = get_session_info,
                                 .C_Login = log_in,
                                 .C_FindObjectsInit = begin_search};

/* These replace p11-kit's functions. */
CK_RV p11_kit_module_initialize(CK_FUNCTION_LIST *)
{
    return CKR_OK;
}

CK_RV p11_kit_module_finalize(CK_FUNCTION_LIST *)
{
    return CKR_OK;
}

void p11_kit_module_release(CK_FUNCTION_LIST *)
{
}

char *p11_kit_module_get_name(CK_FUNCTION_LIST *)
{
    return NULL;
}

/* Only one module loads, and one of the others hangs first. */
CK_FUNCTION_LIST *p11_kit_module_load(const char *module_path, int flags)
{
    (void)flags;
    if (strcmp(module_path, "/hung.so") == 0) {
        (void)sem_post(&has_entered);
        (void)sem_wait(&may_return);
    }
    return strcmp(module_path, "/picky.so") == 0 ? &picky : NULL;
}

static void *ask_module(void *uri)
{
    struct vt_err err = {.size = sizeof err};
    struct token_public public_key;
    struct token_key *key;

    ck_assert_int_eq(token_key_new(uri, VIEW(""), &key, &err), VT_OK);
    ck_assert_int_eq(token_key_public(key, &public_key, &err), VT_E_IO);
    token_key_free(key);
    return NULL;
}

START_TEST(a_module_that_hangs_does_not_block_another)
{
    char hung[] = "pkcs11:token=a?module-path=/hung.so";
    char other[] = "pkcs11:token=b?module-path=/other.so";
    pthread_t thread;

    ck_assert_int_eq(sem_init(&has_entered, 0, 0), 0);
    ck_assert_int_eq(sem_init(&may_return, 0, 0), 0);
    ck_assert_int_eq(pthread_create(&thread, NULL, ask_module, hung), 0);
    ck_assert_int_eq(sem_wait(&has_entered), 0);
    (void)ask_module(other);
    ck_assert_int_eq(sem_post(&may_return), 0);
    ck_assert_int_eq(pthread_join(thread, NULL), 0);
}
END_TEST

static void expect_to_reach(struct vt_view pin, const char *words)
{
    struct vt_err err = {.size = sizeof err};
    struct token_public public_key;
    struct token_key *key;

    ck_assert_int_eq(
        token_key_new("pkcs11:token=a?module-path=/picky.so", pin, &key, &err),
        VT_OK);
    ck_assert_int_eq(token_key_public(key, &public_key, &err), VT_E_IO);
    ck_assert_msg(strstr(err.text, words) != NULL, "%s", err.text);
    token_key_free(key);
}

START_TEST(either_kind_of_session_will_do)
{
    wrong_attempts = 0;
    expect_to_reach(VIEW(RIGHT_PIN), p11_kit_strerror(CKR_FUNCTION_FAILED));
    only_sessions = CKF_SERIAL_SESSION;
    expect_to_reach(VIEW(RIGHT_PIN), "cannot search");
    only_sessions |= CKF_RW_SESSION;
    session_state = CKS_RW_PUBLIC_SESSION;
    expect_to_reach(VIEW(RIGHT_PIN), "cannot search");
    /* Another key of the process has logged in. */
    session_state = CKS_RW_USER_FUNCTIONS;
    expect_to_reach(VIEW(""), "cannot search");
    session_state = CKS_RO_PUBLIC_SESSION;
}
END_TEST

START_TEST(a_point_is_read_bare_or_wrapped_and_at_no_other_length)
{
    const struct curve *ed25519 = curve_find(VIEW("\023\014edwards25519"));
    const struct curve *p256 = curve_find(VIEW(P256));
    uint8_t point[80] = {4, 65, 4, 0xaa};
    uint8_t key[CURVE_KEY_MAX];

    ck_assert_ptr_eq(ed25519, curve_find(VIEW("\x06\x03\x2b\x65\x70")));
    ck_assert_ptr_eq(
        ed25519,
        curve_find(VIEW("\x06\x09\x2b\x06\x01\x04\x01\xda\x47\x0f\x01")));
    ck_assert_ptr_null(curve_find(VIEW(P256 "\0")));
    point[66] = 1;
    for (size_t len = 0; len <= sizeof point; len++) {
        const struct vt_view view = {point, len};

        ck_assert_int_eq(curve_public_key(ed25519, view, key), len == 32);
        ck_assert_int_eq(curve_public_key(p256, view, key),
                         len == 65 || len == 67);
    }
    ck_assert_mem_eq(key, "\x03\xaa", 2);
}
END_TEST

/* The order is odd, so (n - 1) / 2 is the highest low value. */
START_TEST(s_is_normalised_exactly_above_half_the_order)
{
    const struct curve *curve = curve_find(VIEW(P256));
    uint8_t half[CURVE_SIGNATURE_SIZE] = {0};
    uint8_t signature[CURVE_SIGNATURE_SIZE];

    for (size_t i = 0; i < 32; i++) {
        half[32 + i] = (uint8_t)(curve->order[i] >> 1 |
                                 (i > 0 ? curve->order[i - 1] << 7 : 0));
    }
    for (uint8_t above = 0; above < 2; above++) {
        memcpy(signature, half, sizeof half);
        signature[63] = (uint8_t)(signature[63] + above);
        curve_normalise(curve, signature);
        ck_assert_mem_eq(signature, half, sizeof half);
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        a_wrong_pin_is_tried_once_and_a_corrected_one_works,
        the_last_attempt_is_left_to_a_person,
        an_unexplained_failure_is_repeated_once_and_a_removal_always,
        a_module_that_hangs_does_not_block_another,
        either_kind_of_session_will_do,
        a_point_is_read_bare_or_wrapped_and_at_no_other_length,
        s_is_normalised_exactly_above_half_the_order};
    Suite *suite = suite_create("signer/pkcs11");

    VT_SUITE_ADD(suite, "token", tests);
    return vt_suite_run(suite);
}
