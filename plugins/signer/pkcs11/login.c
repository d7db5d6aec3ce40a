/* SPDX-License-Identifier: Apache-2.0
 *
 * login.c - the PIN, and the rules for when it may be tried.
 *
 * A process remembers a wrong PIN, but a restart forgets it. So a process that
 * has not logged in yet also obeys the token's own record of a wrong attempt.
 */
#include "config.h"

#include "login.h"

#include "fail.h"

#include <p11-kit/p11-kit.h>

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* Some modules report a wrong PIN with a general error. */
#define DOUBTS_MAX 2u

static vt_status read_file(const char *path, struct pin *out,
                           struct vt_err *err)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    struct stat st = {0};
    const ssize_t len = fd < 0 || fstat(fd, &st) != 0
                            ? -1
                            : read(fd, out->bytes, sizeof out->bytes);
    const int why = errno;
    char reason[80];

    if (fd >= 0) {
        (void)close(fd);
    }
    if (len < 0) {
        return token_fail(err, VT_E_DENIED,
                          "cannot read the PIN file %.120s: %s", path,
                          strerror_r(why, reason, sizeof reason));
    }
    if ((st.st_mode & S_IRWXO) != 0) {
        return token_fail(err, VT_E_DENIED,
                          "other users may use the PIN file; run `chmod o= "
                          "%.160s`",
                          path);
    }
    while (out->len < (size_t)len && out->bytes[out->len] != '\n' &&
           out->bytes[out->len] != '\r') {
        out->len++;
    }
    return VT_OK;
}

static const char *source_of(const struct login *login)
{
    if (login->file != NULL) {
        return login->file;
    }
    return login->given.len > 0 ? "the key's password" : LOGIN_PIN_VARIABLE;
}

static vt_status read_pin(const struct login *login, struct pin *out,
                          struct vt_err *err)
{
    const char *text = secure_getenv(LOGIN_PIN_VARIABLE);
    vt_status status = VT_OK;

    if (login->file != NULL) {
        status = read_file(login->file, out, err);
    } else if (login->given.len > 0) {
        *out = login->given;
    } else if (text == NULL) {
        return token_fail(err, VT_E_DENIED,
                          "the token needs a PIN; set " LOGIN_PIN_VARIABLE
                          ", or add ?pin-source=file:PATH to the URI");
    } else {
        out->len = strnlen(text, sizeof out->bytes);
        memcpy(out->bytes, text, out->len);
    }
    if (status == VT_OK && (out->len == 0 || out->len > LOGIN_PIN_MAX)) {
        return token_fail(err, VT_E_DENIED,
                          "the PIN in %.120s must have 1 to %u bytes",
                          source_of(login), LOGIN_PIN_MAX);
    }
    return status;
}

static vt_status wrong_pin(const struct login *login, struct vt_err *err)
{
    return token_fail(err, VT_E_DENIED,
                      "the token rejected the PIN, which will not be tried "
                      "again; correct it in %.120s",
                      source_of(login));
}

static int is_same(const struct pin *a, const struct pin *b)
{
    return a->len == b->len && memcmp(a->bytes, b->bytes, a->len) == 0;
}

/* Whether a login failed because the token was away or busy, so before it could
 * count the attempt. */
static int is_absence(CK_RV rv)
{
    return rv == CKR_DEVICE_REMOVED || rv == CKR_TOKEN_NOT_PRESENT ||
           rv == CKR_SESSION_CLOSED || rv == CKR_SESSION_HANDLE_INVALID ||
           rv == CKR_SESSION_COUNT || rv == CKR_USER_TOO_MANY_TYPES ||
           rv == CKR_USER_ANOTHER_ALREADY_LOGGED_IN ||
           rv == CKR_OPERATION_ACTIVE;
}

static vt_status check_risk(const struct login *login, const struct pin *pin,
                            CK_FLAGS flags, struct vt_err *err)
{
    if ((flags & CKF_USER_PIN_LOCKED) != 0) {
        return token_fail(err, VT_E_DENIED,
                          "the token's PIN is locked; its security officer "
                          "must set a new one");
    }
    if (is_same(pin, &login->rejected)) {
        return wrong_pin(login, err);
    }
    if (login->doubts >= DOUBTS_MAX && is_same(pin, &login->doubted)) {
        return token_fail(
            err, VT_E_DENIED,
            "%u logins with this PIN failed, so it will not be tried again; "
            "check the token and the PIN in %.100s, and restart",
            DOUBTS_MAX, source_of(login));
    }
    if ((flags & CKF_USER_PIN_FINAL_TRY) != 0 ||
        ((flags & CKF_USER_PIN_COUNT_LOW) != 0 && !login->has_tried)) {
        return token_fail(err, VT_E_DENIED,
                          "the token's last login had a wrong PIN, so no PIN "
                          "is tried, to avoid a lock-out; log in once by hand, "
                          "such as with `p11tool --login --list-all URI`");
    }
    return VT_OK;
}

static vt_status try_pin(struct login *login, CK_FUNCTION_LIST *module,
                         CK_SESSION_HANDLE session, struct pin *pin,
                         struct vt_err *err)
{
    const CK_RV rv = module->C_Login(session, CKU_USER, pin->bytes, pin->len);

    if (rv == CKR_OK || rv == CKR_USER_ALREADY_LOGGED_IN) {
        login->has_tried = 1;
        explicit_bzero(&login->rejected, sizeof login->rejected);
        explicit_bzero(&login->doubted, sizeof login->doubted);
        return VT_OK;
    }
    if (rv == CKR_PIN_INCORRECT || rv == CKR_PIN_INVALID ||
        rv == CKR_PIN_LEN_RANGE) {
        login->has_tried = 1;
        login->rejected = *pin;
        return wrong_pin(login, err);
    }
    /* The attempt may have counted, so the token's record decides again. */
    login->has_tried = 0;
    if (!is_absence(rv)) {
        login->doubts = is_same(pin, &login->doubted) ? login->doubts + 1 : 1;
        login->doubted = *pin;
    }
    return token_fail(err, VT_E_IO, "cannot log in to the token: %s",
                      p11_kit_strerror(rv));
}

vt_status login_ensure(struct login *login, CK_FUNCTION_LIST *module,
                       CK_SESSION_HANDLE session, struct vt_err *err)
{
    CK_SESSION_INFO state = {0};
    CK_TOKEN_INFO token = {0};
    struct pin pin = {0};
    CK_RV rv = module->C_GetSessionInfo(session, &state);
    vt_status status;

    if (rv == CKR_OK) {
        rv = module->C_GetTokenInfo(state.slotID, &token);
    }
    if (rv != CKR_OK) {
        return token_fail(err, VT_E_IO, "the token does not answer: %s",
                          p11_kit_strerror(rv));
    }
    if (state.state == CKS_RO_USER_FUNCTIONS ||
        state.state == CKS_RW_USER_FUNCTIONS ||
        (token.flags & CKF_LOGIN_REQUIRED) == 0) {
        return VT_OK;
    }
    status = read_pin(login, &pin, err);
    if (status == VT_OK) {
        status = check_risk(login, &pin, token.flags, err);
    }
    if (status == VT_OK) {
        status = try_pin(login, module, session, &pin, err);
    }
    explicit_bzero(&pin, sizeof pin);
    return status;
}
