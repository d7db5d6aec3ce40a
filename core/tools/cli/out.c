/* SPDX-License-Identifier: Apache-2.0
 *
 * out.c - answers and errors: one JSON value on stdout with --json, text for
 * people otherwise, errors always on one line.
 */
#include "cli/cli.h"

#include "base/typed.h"
#include "cli/term.h"

#include <errno.h>
#include <stdarg.h>
#include <string.h>

#define ANSWER_MAX (UINT32_C(256) << 20)

__attribute__((format(printf, 2, 0))) static void set_message(
    struct vt_cli *cli, const char *fmt, va_list args)
{
    char text[sizeof cli->message];

    (void)vsnprintf(text, sizeof text, fmt, args);
    (void)vt_text_clean(text, cli->message, sizeof cli->message);
}

int vt_cli_fail(struct vt_cli *cli, int exit_code, const char *code,
                const char *fmt, ...)
{
    va_list args;

    va_start(args, fmt);
    set_message(cli, fmt, args);
    va_end(args);
    (void)snprintf(cli->code, sizeof cli->code, "%s", code);
    cli->exit_code = exit_code;
    return exit_code;
}

int vt_cli_fail_err(struct vt_cli *cli, const struct vt_err *err)
{
    const char *text =
        err->text[0] == '\0' ? vt_status_text(err->code) : err->text;

    switch (err->code) {
    case VT_E_INVALID:
    case VT_E_CORRUPT:
    case VT_E_NOTFOUND:
    case VT_E_LIMIT:
    case VT_E_UNSUPPORTED:
        return vt_cli_bad_input(cli, "%s", text);
    default:
        return vt_cli_failed(cli, "%s", text);
    }
}

int vt_cli_check(struct vt_cli *cli, vt_status status, const struct vt_err *err)
{
    return status != VT_OK ? vt_cli_fail_err(cli, err) : 0;
}

int vt_cli_no_memory(struct vt_cli *cli)
{
    return vt_cli_failed(cli, "out of memory");
}

void vt_cli_pending(struct vt_cli *cli, const char *why)
{
    cli->pending = why;
}

void vt_cli_forget_error(struct vt_cli *cli)
{
    vt_json_free(cli->details);
    cli->details = NULL;
    cli->exit_code = VT_EXIT_OK;
    cli->code[0] = cli->message[0] = '\0';
}

int vt_cli_emit(struct vt_cli *cli, struct vt_json *given)
{
    SCOPED_BUF out = VT_BUF_INIT(ANSWER_MAX);
    int code = VT_EXIT_OK;

    if (cli->request.is_repeated && given != NULL &&
        vt_json_at(given, "repeated") == NULL) {
        SCOPED_JSON plain = given;

        given = vt_cli_object(cli, MEMBERS_OF(plain), AS_BOOL("repeated", 1));
    }
    if (cli->each != NULL && given != NULL) {
        vt_json_free(cli->each->answer);
        cli->each->answer = given;
        return VT_EXIT_OK;
    }
    if (given == NULL || vt_json_print(given, 0, &out) != VT_OK) {
        code = vt_cli_no_memory(cli);
    } else {
        (void)fwrite(out.data, 1, out.len, stdout);
        (void)putchar('\n');
    }
    vt_json_free(given);
    return code;
}

struct vt_json *vt_cli_made(struct vt_cli *cli, struct vt_json_maker *m)
{
    struct vt_json *made = NULL;
    const vt_status status = vt_json_end(m, &made);

    if (status != VT_OK) {
        (void)vt_cli_failed(cli, "%s",
                            status == VT_E_INVALID
                                ? "the answer holds text that is not UTF-8"
                                : "out of memory");
    }
    return made;
}

struct vt_json *vt_cli_object_of(struct vt_cli *cli,
                                 const struct vt_json_entry *list)
{
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_list(&m, list);
    return vt_cli_made(cli, &m);
}

int vt_cli_emit_made(struct vt_cli *cli, struct vt_json_maker *m)
{
    struct vt_json *made = vt_cli_made(cli, m);

    return made == NULL ? cli->exit_code : vt_cli_emit(cli, made);
}

int vt_cli_show(struct vt_cli *cli, struct vt_json *given,
                void (*print)(const struct vt_json *answer))
{
    if (given == NULL || cli->json) {
        return given == NULL ? cli->exit_code : vt_cli_emit(cli, given);
    }
    print(given);
    vt_json_free(given);
    return VT_EXIT_OK;
}

int vt_cli_show_text(struct vt_cli *cli, const char *key, const char *text)
{
    const size_t len = strlen(text);

    if (cli->json) {
        return vt_cli_emit_object(cli, AS_TEXT(key, text));
    }
    (void)printf("%s%s", text, len > 0 && text[len - 1] == '\n' ? "" : "\n");
    return VT_EXIT_OK;
}

int vt_cli_report(struct vt_cli *cli, int code, struct vt_json_maker *m)
{
    if (code == VT_EXIT_OK && cli->json) {
        return vt_cli_emit_made(cli, m);
    }
    vt_json_free(cli->details);
    cli->details = NULL;
    (void)vt_json_end(m, &cli->details);
    return code;
}

int vt_cli_confirm(struct vt_cli *cli, const char *question)
{
    char answer[32] = "";
    int is_yes = 0;

    (void)fprintf(stderr, "%s [y/N] ", question);
    if (fgets(answer, sizeof answer, stdin) != NULL) {
        (void)vt_typed_bool(answer, &is_yes, NULL);
    }
    return is_yes ? 0
                  : vt_cli_fail(cli, VT_EXIT_FAILED, "declined",
                                "nothing was sent");
}

int vt_cli_announce_replacement(struct vt_cli *cli, const char *fmt, ...)
{
    char text[sizeof cli->message];
    va_list args;

    va_start(args, fmt);
    (void)vsnprintf(text, sizeof text, fmt, args);
    va_end(args);
    if (vt_cli_flag(cli, "no_replace")) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "would_replace",
                           "%s; nothing was sent", text);
    }
    vt_cli_note(cli, "note: %s", text);
    return 0;
}

__attribute__((format(printf, 2, 0))) static void print_if(int is_shown,
                                                           const char *fmt,
                                                           va_list args)
{
    if (is_shown) {
        (void)vfprintf(stderr, fmt, args);
        (void)fputc('\n', stderr);
    }
}

void vt_cli_note(const struct vt_cli *cli, const char *fmt, ...)
{
    va_list args;

    va_start(args, fmt);
    print_if(!cli->quiet && !cli->json, fmt, args);
    va_end(args);
}

void vt_cli_notice(const struct vt_cli *cli, const char *fmt, ...)
{
    va_list args;

    va_start(args, fmt);
    print_if(!cli->quiet, fmt, args);
    va_end(args);
}

void vt_cli_trace(const struct vt_cli *cli, const char *fmt, ...)
{
    va_list args;

    va_start(args, fmt);
    print_if(cli->verbose, fmt, args);
    va_end(args);
}

static void print_error_json(struct vt_cli *cli)
{
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_object(&m, "error", AS_TEXT("code", cli->code),
                       AS_TEXT("message", cli->message),
                       MEMBERS_OF(cli->details));
    if (vt_cli_emit_made(cli, &m) != VT_EXIT_OK) {
        (void)puts("{\"error\":{\"code\":\"failed\",\"message\":\"out of "
                   "memory\"}}");
    }
}

int vt_cli_finish(struct vt_cli *cli)
{
    int code = cli->exit_code;

    if (code != VT_EXIT_OK && cli->json) {
        print_error_json(cli);
    } else if (code != VT_EXIT_OK) {
        (void)fflush(stdout);
        (void)fprintf(stderr, "%svtchain:%s %s\n",
                      vt_term_style(stderr, VT_TERM_RED), vt_term_plain(stderr),
                      cli->message);
    }
    if (fflush(stdout) != 0 || ferror(stdout) != 0) {
        (void)fprintf(stderr, "vtchain: output cannot be written: %s\n",
                      strerror(errno));
        return code == VT_EXIT_OK ? VT_EXIT_FAILED : code;
    }
    if (code == VT_EXIT_OK && cli->pending != NULL) {
        vt_cli_note(cli, "pending: %s", cli->pending);
        return VT_EXIT_PENDING;
    }
    return code;
}
