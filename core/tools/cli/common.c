/* SPDX-License-Identifier: Apache-2.0
 *
 * common.c - see common.h.
 */
#include "cli/common.h"

#include "base/bytes.h"
#include "base/text.h"
#include "base/typed.h"
#include "base/utc.h"
#include "ledger/describe.h"

#include <dirent.h>
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <time.h>
#include <unistd.h>

static int by_name(const void *a, const void *b)
{
    return strcmp((*(struct dirent *const *)a)->d_name,
                  (*(struct dirent *const *)b)->d_name);
}

int vt_dir_each(const char *dir, const char *suffix,
                void (*visit)(void *ctx, const char *name), void *ctx)
{
    struct dirent **list = NULL;
    const int count = scandir(dir, &list, NULL, NULL);

    if (count < 0) {
        return errno;
    }
    for (int i = 0; i < count; i++) {
        char *name = list[i]->d_name;
        const size_t len =
            strlen(name) > strlen(suffix) ? strlen(name) - strlen(suffix) : 0;

        name[strcmp(name + len, suffix) == 0 ? len : 0] = '\0';
    }
    qsort((void *)list, (size_t)count, sizeof *list, by_name);
    for (int i = 0; i < count; i++) {
        if (list[i]->d_name[0] != '\0') {
            visit(ctx, list[i]->d_name);
        }
        free(list[i]); /* discouraged: scandir allocated it */
    }
    free((void *)list); /* discouraged: scandir allocated it */
    return 0;
}

int vt_program_dir(char out[PATH_MAX])
{
    const ssize_t len = readlink("/proc/self/exe", out, PATH_MAX - 1);
    char *slash = len > 0 ? memrchr(out, '/', (size_t)len) : NULL;

    if (slash == NULL || getauxval(AT_SECURE) != 0) {
        return 0;
    }
    *slash = '\0';
    return 1;
}

int vt_installed_dir(const char *dir, char out[PATH_MAX])
{
    char program[PATH_MAX];
    const ssize_t len = vt_program_dir(program) ? (ssize_t)strlen(program) -
                                                      (ssize_t)strlen(VT_BINDIR)
                                                : 0;

    if (len > 0 && strcmp(program + len, VT_BINDIR) == 0 &&
        snprintf(out, PATH_MAX, "%.*s%s", (int)len, program, dir) < PATH_MAX &&
        access(out, X_OK) == 0) {
        return 1;
    }
    (void)snprintf(out, PATH_MAX, "%s", dir);
    return access(out, X_OK) == 0;
}

const char *vt_ambiguity(const struct vt_err *err)
{
    static char text[sizeof err->text + 2];

    (void)snprintf(text, sizeof text, "; %s", err->text);
    return strstr(text, "' is ambiguous: ") == NULL ? "" : text;
}

int vt_read_id(const char *text, struct vt_hash *out)
{
    return vt_typed_hex(vt_view_str(text), out->b, sizeof out->b, NULL, NULL) ==
           VT_OK;
}

vt_status vt_read_account(const char *text, struct vt_address *out,
                          struct vt_err *err)
{
    char folded[VT_TYPED_SIZE];
    const int fits = vt_text_fold(vt_view_str(text), folded, sizeof folded);

    return vt_address_read(fits ? folded : text, out, err);
}

size_t vt_item_copy(const char **list, char *out, size_t size)
{
    const char *item = "";
    const size_t len = vt_typed_word(list, &item);

    (void)snprintf(out, size, "%.*s", (int)len, item);
    return len;
}

int vt_trim_copy(const char *from, const char *to, char *out, size_t size)
{
    const struct vt_view text =
        vt_text_trim(vt_view_of(from, (size_t)(to - from)));

    if (text.len == 0 || text.len >= size) {
        return 0;
    }
    memcpy(out, text.ptr, text.len);
    out[text.len] = '\0';
    return 1;
}

void vt_shell_quote(const char *text, struct vt_buf *out)
{
    (void)vt_buf_put_u8(out, '\'');
    for (; *text != '\0'; text++) {
        if (*text == '\'') {
            (void)vt_buf_printf(out, "'\\''");
        } else {
            (void)vt_buf_put_u8(out, (uint8_t)*text);
        }
    }
    (void)vt_buf_put_u8(out, '\'');
}

int vt_json_text_is(const struct vt_json *json, const char *path,
                    const char *text)
{
    return !strcmp(vt_json_text_or(json, path, ""), text);
}

const struct vt_json *vt_json_named(const struct vt_json *array,
                                    const char *name)
{
    VT_JSON_FOR (one, array) {
        if (vt_json_text_is(one, "name", name)) {
            return one;
        }
    }
    return NULL;
}

_Atomic int vt_interrupted;

static void on_signal(int number)
{
    (void)number;
    vt_interrupted = 1;
}

void vt_catch_interrupts(int flags)
{
    const struct sigaction action = {.sa_handler = on_signal,
                                     .sa_flags = flags};

    (void)sigaction(SIGINT, &action, NULL);
    (void)sigaction(SIGTERM, &action, NULL);
}

void vt_sleep_ms(uint64_t ms)
{
    const struct timespec pause = {(time_t)(ms / 1000),
                                   (long)(ms % 1000) * 1000000};

    (void)nanosleep(&pause, NULL);
}

void vt_cli_date(int64_t ms, char out[32])
{
    vt_utc_format(ms, ' ', out)[VT_UTC_MINUTES_LEN] = '\0';
}

void vt_duration_text(uint64_t ms, char out[32])
{
    static const struct {
        const char *name;
        uint64_t ms;
    } units[] = {
        {"d", 86400000}, {"h", 3600000}, {"m", 60000}, {"s", 1000}, {"ms", 1}};
    size_t i = 0;

    while (ms % units[i].ms != 0) {
        i++;
    }
    (void)snprintf(out, 32, "%llu%s", (unsigned long long)(ms / units[i].ms),
                   units[i].name);
}

void vt_json_put_address(struct vt_json_maker *m, const char *key,
                         const struct vt_address *address)
{
    vt_describe_address(&(struct vt_describe){.json = m}, key, *address);
}
