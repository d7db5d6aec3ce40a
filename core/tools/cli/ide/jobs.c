/* SPDX-License-Identifier: Apache-2.0
 *
 * jobs.c - runs a fixed list of commands for the page, each as a child process
 * with --json. A request is {"command", "args": [...], "options": {...}}. Its
 * words never pass through a shell, and its arguments follow "--", so that none
 * can become an option.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/text.h"
#include "cli/contexts.h"
#include "cli/ide/folder.h"
#include "cli/ide/ide.h"
#include "net/loop.h"

#include <errno.h>
#include <fcntl.h>
#include <regex.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define JOB_NS (VT_IDE_JOB_MS * UINT64_C(1000000))
#define OUTPUT_MAX (16u << 20)
#define WORDS_MAX (VT_CLI_ARGS_MAX + 32u)
#define ALL VT_CLI_ARGS_MAX

/* An option's value is text, a path in the folder, or the name of a key, which
 * a slash would turn into a path. */
struct rule {
    const char *path[2];
    size_t path_count; /* the first arguments, which are paths */
    const char *text_options, *path_options;
};

static const struct rule rules[] = {
    {{"contract", "new"}, 1, "language template", ""},
    {{"contract", "build"}, 1, "", ""},
    {{"contract", "test"}, ALL, "", ""},
    {{"contract", "deploy"}, 1, "chain key value asset no-replace", ""},
    {{"contract", "upgrade"}, 2, "chain key run-migrate", ""},
    {{"contract", "call"}, 1, "chain key value asset gas use-fee sponsor", ""},
    {{"contract", "query"}, 1, "chain key value asset", ""},
    {{"contract", "show"}, 1, "chain", ""},
    {{"app", "new"}, 1, "template title symbol supply list", "describe"},
    {{"app", "prepare"}, 0, "chain consensus ui", ""},
    {{"app", "publish"}, 1, "chain key no-replace", ""},
    {{"app", "upgrade"}, 1, "chain key no-replace run-migrate", ""},
    {{"key", "list"}, 0, "", ""},
    {{"tx", "send"}, 0, "chain key memo sponsor", ""},
    {{"tx", "trace"}, 0, "chain", ""}};

struct command_line {
    char *words[WORDS_MAX + 1];
    size_t count;
    const char *fault; /* why the request is refused, or NULL */
    const char *bad_path;
    int path_error;
};

/* ---- the command line ---------------------------------------------------- */

static void add_word(struct command_line *line, const char *word)
{
    if (line->count == WORDS_MAX) {
        line->fault = "the command has too many arguments";
    } else if ((line->words[line->count] = vt_strdup(word)) == NULL) {
        line->fault = "out of memory";
    } else {
        line->count++;
    }
}

static void add_option(struct command_line *line, const char *name,
                       const char *value)
{
    struct vt_buf word = VT_BUF_INIT(2 * (size_t)PATH_MAX);

    if (vt_buf_printf(&word, "--%s=%s", name, value) == VT_OK) {
        add_word(line, vt_buf_text(&word));
    } else {
        line->fault = "an option is too long";
    }
    vt_buf_fini(&word);
}

static int is_listed(const char *list, const char *name)
{
    while (*list != '\0') {
        const size_t len = strcspn(list, " ");

        if (vt_view_eq(vt_view_of(list, len), vt_view_str(name))) {
            return 1;
        }
        list += len + (list[len] != '\0');
    }
    return 0;
}

static void check_path(const struct vt_ide *ide, struct command_line *line,
                       const char *path)
{
    const int error =
        strcmp(path, ".") == 0 ? 0 : vt_ide_check_path(ide->folder, path);

    if (error != 0) {
        line->bad_path = path;
        line->path_error = error;
    }
}

static void add_options(const struct vt_ide *ide, const struct rule *rule,
                        const struct vt_json *options,
                        struct command_line *line)
{
    for (size_t i = 0; i < vt_json_count(options); i++) {
        const char *name = "";
        const char *value =
            vt_json_text_or(vt_json_member(options, i, &name), "", NULL);
        char path[PATH_MAX + VT_IDE_PATH_MAX + 2];

        if (value == NULL) {
            line->fault = "`options` is an object of strings";
        } else if (is_listed(rule->path_options, name)) {
            /* The parser must find no quotes or spaces to remove. */
            (void)snprintf(path, sizeof path, "./%s", value);
            check_path(ide, line, value);
            if (vt_text_trim(vt_view_str(path)).len != strlen(path)) {
                line->fault = "a path cannot end with a space here";
            }
            add_option(line, name, path);
        } else if (!is_listed(rule->text_options, name)) {
            line->fault = "the IDE does not pass this option to this command";
        } else if (strcmp(name, "key") == 0 && strchr(value, '/') != NULL) {
            line->fault = "give the name of a key, not a path";
        } else {
            add_option(line, name, value);
        }
    }
}

/* The node, credentials, keys and plugins are those of `vtchain ide`. */
static void add_own_options(const struct vt_ide *ide,
                            const struct vt_cli_command *command,
                            struct command_line *line)
{
    char dashed[VT_CLI_WORD_SIZE];

    add_word(line, "--json");
    add_option(line, "node", vt_cli_text(ide->cli, "node"));
    if (ide->keys[0] != '\0' &&
        vt_cli_find_option(command->options, "--keys") != NULL) {
        add_option(line, "keys", ide->keys);
    }
    for (size_t i = 0; i < VT_CLIENT_FILES + 2; i++) {
        const char *name = i < VT_CLIENT_FILES    ? vt_context_file_keys[i]
                           : i == VT_CLIENT_FILES ? "plugins"
                                                  : "password_file";

        vt_cli_dashed(name, dashed);
        if (vt_cli_given(ide->cli, name) &&
            (i < VT_CLIENT_FILES ||
             vt_cli_find_option(command->options, dashed) != NULL)) {
            add_option(line, dashed + 2, vt_cli_text(ide->cli, name));
        }
    }
}

static const struct rule *find_rule(const char *command)
{
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++) {
        const struct rule *rule = &rules[i];
        char path[2 * VT_CLI_WORD_SIZE];

        (void)snprintf(path, sizeof path, "%s %s", rule->path[0],
                       rule->path[1]);
        if (strcmp(path, command) == 0) {
            return rule;
        }
    }
    return NULL;
}

/* A name, perhaps with a scope and a version. Anything else, such as a path or
 * a URL, would make npm fetch from another place than its registry. */
static bool is_package(const char *word)
{
    regex_t form;
    bool is_good = false;

    if (regcomp(&form,
                "^(@[a-z0-9][a-z0-9._-]*/)?[a-z0-9][a-z0-9._-]*"
                "(@[a-z0-9][a-z0-9.-]*)?$",
                REG_EXTENDED | REG_NOSUB) == 0) {
        is_good = regexec(&form, word, 0, NULL, 0) == 0;
        regfree(&form);
    }
    return is_good;
}

/* The arguments are a folder, and packages to add to those that it names. */
static void compose_install(const struct vt_ide *ide,
                            const struct vt_json *args,
                            struct command_line *line)
{
    static const char *const words[] = {"npm",        "install",
                                        "--json",     "--ignore-scripts",
                                        "--no-audit", "--no-update-notifier"};
    const char *dir = vt_json_text_or(vt_json_item(args, 0), "", "");
    char prefix[VT_IDE_PATH_MAX + 4];

    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        add_word(line, words[i]);
    }
    check_path(ide, line, dir);
    (void)snprintf(prefix, sizeof prefix, "./%s/", dir);
    add_option(line, "prefix", prefix);
    for (size_t i = 1; i < vt_json_count(args) && line->fault == NULL; i++) {
        const char *package = vt_json_text_or(vt_json_item(args, i), "", "");

        if (is_package(package)) {
            add_word(line, package);
        } else {
            line->fault = "give the name of a package in npm's registry";
        }
    }
}

static void compose(const struct vt_ide *ide, const struct vt_json *call,
                    struct command_line *line)
{
    const struct rule *rule = find_rule(vt_json_text_or(call, "command", ""));
    const struct vt_json *args = vt_json_at(call, "args");

    if (vt_json_text_is(call, "command", "npm install")) {
        compose_install(ide, args, line);
        return;
    }
    if (rule == NULL) {
        line->fault = "the IDE does not run this command";
        return;
    }
    add_word(line, "vtchain");
    add_word(line, rule->path[0]);
    add_word(line, rule->path[1]);
    add_own_options(ide, vt_cli_find(rule->path, 2), line);
    add_options(ide, rule, vt_json_at(call, "options"), line);
    add_word(line, "--");
    for (size_t i = 0; i < vt_json_count(args) && line->fault == NULL; i++) {
        const char *arg = vt_json_text_or(vt_json_item(args, i), "", NULL);

        if (arg == NULL) {
            line->fault = "`args` is an array of strings";
            return;
        }
        if (i < rule->path_count) {
            check_path(ide, line, arg);
        }
        add_word(line, arg);
    }
}

/* ---- processes ----------------------------------------------------------- */

/* In a session of its own, a command cannot ask for a password on the terminal,
 * and one signal stops it together with its compilers. */
static _Noreturn void run_child(int folder, int output, char *const *words)
{
    const int nothing = open("/dev/null", O_RDONLY | O_CLOEXEC);

    (void)prctl(PR_SET_PDEATHSIG, SIGTERM);
    (void)signal(SIGPIPE, SIG_DFL);
    if (setsid() >= 0 && fchdir(folder) == 0 && nothing >= 0 &&
        dup2(nothing, STDIN_FILENO) >= 0 && dup2(output, STDOUT_FILENO) >= 0) {
        const bool is_own = strcmp(words[0], "vtchain") == 0;

        (void)execvp(is_own ? "/proc/self/exe" : words[0], words);
        (void)dprintf(STDOUT_FILENO,
                      "{\"error\": {\"code\": \"missing_tool\", \"message\": "
                      "\"%s cannot be started; install it\"}}\n",
                      words[0]);
    }
    _exit(127);
}

static void spawn(struct vt_ide *ide, struct vt_http_call *exchange,
                  char *const *words)
{
    struct vt_ide_job *job = ide->jobs;
    int output;
    pid_t pid;

    while (job->pid != 0) {
        if (++job == ide->jobs + VT_IDE_JOBS_MAX) {
            vt_web_refuse(exchange, VT_WEB_UNAVAILABLE, "busy",
                          "8 commands are running; try again when one ends");
            return;
        }
    }
    output = memfd_create("output", MFD_CLOEXEC);
    pid = output < 0 ? -1 : fork();
    if (pid == 0) {
        run_child(ide->folder, output, words);
    }
    if (pid > 0) {
        *job = (struct vt_ide_job){pid, output, vt_clock_mono_ns() + JOB_NS,
                                   exchange};
        vt_web_server_end_turn(&ide->server);
        return;
    }
    vt_web_refuse(exchange, VT_WEB_FAILED, "failed", strerror(errno));
    if (output >= 0) {
        (void)close(output);
    }
}

void vt_ide_start_job(struct vt_ide *ide, struct vt_http_call *exchange,
                      const struct vt_json *call)
{
    struct command_line line = {.count = 0};

    compose(ide, call, &line);
    if (line.bad_path != NULL) {
        vt_ide_refuse_path(exchange, line.bad_path, line.path_error);
    } else if (line.fault != NULL) {
        vt_web_refuse(exchange, VT_WEB_BAD_REQUEST, "not_allowed", line.fault);
    } else {
        spawn(ide, exchange, line.words);
    }
    for (size_t i = 0; i < line.count; i++) {
        vt_free(line.words[i]);
    }
}

/* A failed command has printed its error as JSON, like any answer. */
static void reply_with_output(const struct vt_ide_job *job, int status)
{
    struct vt_buf output = VT_BUF_INIT(OUTPUT_MAX);
    struct stat info;
    const size_t len =
        fstat(job->output, &info) == 0 ? (size_t)info.st_size : 0;
    uint8_t *bytes = len == 0 ? NULL : vt_buf_grow(&output, len);

    if (WIFEXITED(status) && bytes != NULL &&
        pread(job->output, bytes, len, 0) == (ssize_t)len) {
        vt_web_reply(job->exchange, VT_WEB_OK, "application/json",
                     vt_buf_view(&output));
    } else {
        vt_web_refuse(
            job->exchange, VT_WEB_FAILED, "no_answer",
            "the command crashed, ran for more than 10 minutes or "
            "printed more than 16 MiB; check what it has done, and try again");
    }
    vt_buf_fini(&output);
}

size_t vt_ide_finish_jobs(struct vt_ide *ide, uint64_t now_ns, int is_stopping)
{
    size_t running = 0;

    for (size_t i = 0; i < VT_IDE_JOBS_MAX; i++) {
        struct vt_ide_job *job = &ide->jobs[i];
        const int is_late = is_stopping || now_ns >= job->deadline_ns;
        int status = 0;

        if (job->pid == 0) {
            continue;
        }
        if (is_late) {
            (void)kill(-job->pid, SIGKILL);
            (void)kill(job->pid, SIGKILL); /* It may have no session yet. */
        }
        if (waitpid(job->pid, &status, is_late ? 0 : WNOHANG) == 0) {
            running++;
            continue;
        }
        if (is_stopping && !WIFEXITED(status)) {
            vt_web_refuse(job->exchange, VT_WEB_UNAVAILABLE, "stopped",
                          "the IDE was stopped while the command ran; start it "
                          "again and check what the command has done");
        } else {
            reply_with_output(job, status);
        }
        (void)close(job->output);
        job->pid = 0;
    }
    return running;
}
