/* SPDX-License-Identifier: Apache-2.0
 *
 * sdk.c - finds the SDKs, reads contract.ini and runs a language's compiler.
 */
#include "modules/contracts/cli/sdk.h"

#include "base/bytes.h"
#include "base/typed.h"
#include "base/utf8.h"
#include "cli/progress.h"
#include "config/ini.h"
#include "config/value.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define FOLDER_DEPTH_MAX 32u
#define EXIT_BAD_SOURCE 1
#define EXIT_MISSING_TOOL 3

int vt_sdk_path(struct vt_cli *cli, char out[PATH_MAX], const char *dir,
                const char *name)
{
    const size_t len = strlen(dir);
    const char *slash = len > 0 && dir[len - 1] == '/' ? "" : "/";

    return snprintf(out, PATH_MAX, "%s%s%s", dir, slash, name) < PATH_MAX
               ? 0
               : vt_cli_bad_input(cli, "%.200s: the path is too long", dir);
}

/* In a build tree, a file beside the program names the SDKs' source folder. */
static int find_build_tree(char tree[PATH_MAX], char root[PATH_MAX])
{
    char path[PATH_MAX + 32];

    if (!vt_program_dir(tree)) {
        return 0;
    }
    (void)snprintf(path, sizeof path, "%s/contract-sdk.path", tree);
    (void)vt_file_head(path, root, PATH_MAX);
    root[strcspn(root, "\n")] = '\0';
    return root[0] != '\0';
}

int vt_sdk_root(struct vt_cli *cli, char out[PATH_MAX])
{
    const char *given = secure_getenv("VTCHAIN_SDK_DIR");
    char tree[PATH_MAX];

    if (given != NULL && given[0] != '\0') {
        return realpath(given, out) != NULL
                   ? 0
                   : vt_cli_bad_input(cli, "VTCHAIN_SDK_DIR %s: %s", given,
                                      strerror(errno));
    }
    if (find_build_tree(tree, out) || vt_installed_dir(VT_CONTRACTDIR, out)) {
        return 0;
    }
    return vt_cli_fail(cli, VT_EXIT_FAILED, "no_sdk",
                       "%s: the contract SDKs are not installed; install them, "
                       "or name their folder in VTCHAIN_SDK_DIR",
                       out);
}

/* ---- contract.ini -------------------------------------------------------- */

static vt_status read_row(void *ctx, const char *section, const char *key,
                          const char *value, const char *where,
                          struct vt_err *err)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyz"
                                  "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_";
    struct vt_project *project = ctx;
    const size_t len = strlen(value);
    char word[VT_VALUE_SIZE];

    if (strcmp(section, "contract") != 0) {
        return VT_OK; /* Other sections belong to the language's SDK. */
    }
    if (strcmp(key, "language") == 0) {
        if (vt_value_clean(VT_T_ENUM, VT_SDK_LANGUAGES, value, word, err) !=
            VT_OK) {
            return vt_err_wrap(err, "%s: language", where);
        }
        (void)snprintf(project->language, sizeof project->language, "%s", word);
        return VT_OK;
    }
    /* Code that was written for copies would now change what it has read. */
    if (strcmp(key, "stored_values") == 0) {
        return vt_value_clean(VT_T_ENUM, "checked", value, word, NULL) == VT_OK
                   ? VT_OK
                   : vt_err_set(err, VT_E_INVALID,
                                "%s: a change of a stored value is now stored; "
                                "copy the values that the code uses as scratch "
                                "space, and delete this line",
                                where);
    }
    if (strcmp(key, "data_version") == 0) {
        return vt_typed_u64(value, &project->data_version, NULL) == VT_OK &&
                       project->data_version > 0
                   ? VT_OK
                   : vt_err_set(err, VT_E_INVALID,
                                "%s: data_version is a whole number from 1",
                                where);
    }
    if (strcmp(key, "name") != 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "%s: unknown key '%.40s'; [contract] has name, "
                          "language and data_version",
                          where, key);
    }
    if (len == 0 || len > VT_SDK_NAME_MAX || strspn(value, letters) != len) {
        return vt_err_set(err, VT_E_INVALID,
                          "%s: a name has 1 to %u letters, digits and "
                          "underscores",
                          where, VT_SDK_NAME_MAX);
    }
    memcpy(project->name, value, len + 1);
    return VT_OK;
}

int vt_project_read(struct vt_cli *cli, const char *dir, struct vt_project *out)
{
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];

    *out = (struct vt_project){.dir = dir, .name = "contract"};
    if (vt_sdk_path(cli, path, dir, "contract.ini") != 0) {
        return cli->exit_code;
    }
    if (access(path, F_OK) != 0) {
        return vt_cli_bad_input(cli,
                                "%s: %s; `vtchain contract new DIR` creates a "
                                "contract's folder",
                                path, strerror(errno));
    }
    if (vt_ini_read(path, read_row, out, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    return out->language[0] != '\0'
               ? 0
               : vt_cli_bad_input(
                     cli, "%s: [contract] needs language = " VT_SDK_LANGUAGES,
                     path);
}

/* ---- has anything changed? ----------------------------------------------- */

struct walk {
    const char *dir;
    unsigned depth;
    struct vt_buf *list;
};

/* Editing a test or committing must not cause a rebuild. */
static int is_source(const struct walk *walk, const char *name)
{
    const char *ending = strrchr(name, '.');

    return strcmp(name, ".") != 0 && strcmp(name, "..") != 0 &&
           strcmp(name, ".git") != 0 && strcmp(name, "__pycache__") != 0 &&
           (ending == NULL || strcmp(ending, ".test") != 0) &&
           (walk->depth > 0 || strcmp(name, "build") != 0);
}

/* Cargo and pytest mark the folders that they write while unit tests run. */
static int is_cache(const char *path)
{
    char tag[PATH_MAX + 16];

    (void)snprintf(tag, sizeof tag, "%s/CACHEDIR.TAG", path);
    return access(tag, F_OK) == 0;
}

static void note_found(void *ctx, const char *name)
{
    (void)name;
    *(int *)ctx = 1;
}

/* Every build of a .NET project writes into these folders beside it. */
static int is_dotnet_output(const char *dir, const char *name)
{
    int has_project = 0;

    if (strcmp(name, "bin") == 0 || strcmp(name, "obj") == 0) {
        (void)vt_dir_each(dir, ".csproj", note_found, &has_project);
    }
    return has_project;
}

static void list_file(const struct walk *walk, const char *name,
                      const struct stat *info)
{
    (void)vt_buf_printf(walk->list, "%u %s %lld %lld.%ld\n", walk->depth, name,
                        (long long)info->st_size,
                        (long long)info->st_ctim.tv_sec, info->st_ctim.tv_nsec);
}

/* The one input in a .NET project's output is its list of packages. */
static void list_packages(const struct walk *walk)
{
    char path[PATH_MAX + 32];
    struct stat info;

    (void)snprintf(path, sizeof path, "%s/project.assets.json", walk->dir);
    if (stat(path, &info) == 0) {
        list_file(walk, "project.assets.json", &info);
    }
}

static void list_entry(void *ctx, const char *name)
{
    const struct walk *walk = ctx;
    char path[PATH_MAX];
    struct walk below = {path, walk->depth + 1, walk->list};
    struct stat link;
    struct stat info;

    if (!is_source(walk, name) || walk->list->failed != VT_OK) {
        return;
    }
    if (snprintf(path, sizeof path, "%s/%s", walk->dir, name) >= PATH_MAX ||
        lstat(path, &link) != 0 || stat(path, &info) != 0) {
        walk->list->failed = VT_E_IO;
    } else if (!S_ISDIR(info.st_mode)) {
        list_file(walk, name, &info);
    } else if (is_dotnet_output(walk->dir, name)) {
        list_packages(&below);
    } else if (is_cache(path)) {
        return;
    } else if (S_ISLNK(link.st_mode) || below.depth > FOLDER_DEPTH_MAX ||
               vt_buf_printf(walk->list, "%s/\n", name) != VT_OK ||
               vt_dir_each(path, "", list_entry, &below) != 0) {
        walk->list->failed = VT_E_LIMIT;
    }
}

int vt_project_fingerprint(const struct vt_project *project, const char *root,
                           struct vt_hash *out)
{
    SCOPED_BUF list = VT_BUF_INIT(16u << 20);
    struct walk sources = {project->dir, 0, &list};
    struct walk sdks = {root, 1, &list};
    const int is_known =
        vt_dir_each(sources.dir, "", list_entry, &sources) == 0 &&
        vt_dir_each(sdks.dir, "", list_entry, &sdks) == 0 &&
        list.failed == VT_OK;

    vt_hash_plain(list.data, list.len, out);
    return is_known;
}

/* ---- compiling ----------------------------------------------------------- */

/* Reads, and shows the time that has passed while nothing comes. */
static ssize_t read_chunk(int fd, void *out, size_t size,
                          struct vt_progress *progress)
{
    do {
        vt_progress_update(progress, 0);
    } while (poll(&(struct pollfd){.fd = fd, .events = POLLIN}, 1, 500) == 0);
    return read(fd, out, size);
}

/* Reads to the end, so that the program never blocks on a full pipe. */
static void read_output(int fd, struct vt_buf *out,
                        struct vt_progress *progress)
{
    char chunk[4096];
    ssize_t len;

    while ((len = read_chunk(fd, chunk, sizeof chunk, progress)) != 0) {
        if (len < 0 && errno != EINTR) {
            return;
        }
        if (len > 0 && out != NULL &&
            out->len + (size_t)len < VT_SDK_OUTPUT_MAX) {
            (void)vt_buf_put(out, chunk, (size_t)len);
        }
    }
}

/* Returns 0 and the status of waitpid, or an errno value. */
static int run_program(char *const *argv, struct vt_buf *output,
                       struct vt_progress *progress, int *status)
{
    posix_spawn_file_actions_t files;
    int ends[2];
    pid_t pid = 0;
    int error;

    if (pipe2(ends, O_CLOEXEC) != 0) {
        return errno;
    }
    error = posix_spawn_file_actions_init(&files);
    if (error == 0) {
        (void)posix_spawn_file_actions_addopen(&files, STDIN_FILENO,
                                               "/dev/null", O_RDONLY, 0);
        (void)posix_spawn_file_actions_adddup2(&files, ends[1], STDOUT_FILENO);
        (void)posix_spawn_file_actions_adddup2(&files, ends[1], STDERR_FILENO);
        error = posix_spawn(&pid, argv[0], &files, NULL, argv, environ);
        (void)posix_spawn_file_actions_destroy(&files);
    }
    (void)close(ends[1]);
    read_output(ends[0], output, progress);
    (void)close(ends[0]);
    while (error == 0 && waitpid(pid, status, 0) < 0) {
        error = errno == EINTR ? 0 : errno;
    }
    return error;
}

/* Shows the compiler's messages, and keeps them for the JSON error. `summary`
 * gets those that were not shown, as one line. */
static void show_output(struct vt_cli *cli, const char *text, int has_failed,
                        struct vt_buf *summary)
{
    const int is_one_line = strchr(text, '\n') == strrchr(text, '\n');
    struct vt_json_maker m;
    char line[1024];

    vt_json_begin(&m);
    vt_json_open_array(&m, "output");
    while (*text != '\0') {
        const size_t len = strcspn(text, "\n");

        vt_utf8_clean(vt_view_of(text, len), line, sizeof line);
        vt_json_put_text(&m, NULL, line);
        (void)vt_buf_printf(summary, "%s%s", summary->len > 0 ? " " : "", line);
        if (!has_failed) {
            vt_cli_note(cli, "%s", line);
        } else if (!cli->json && !is_one_line) {
            (void)fprintf(stderr, "%s\n", line);
        }
        text += len + (text[len] == '\n');
    }
    (void)vt_cli_report(cli, VT_EXIT_FAILED, &m);
    if (!has_failed || (!cli->json && !is_one_line)) {
        vt_buf_clear(summary);
    }
}

void vt_project_show_warnings(const struct vt_cli *cli, const char *text)
{
    char line[1024];

    while (*text != '\0') {
        const size_t len = strcspn(text, "\n");

        vt_utf8_clean(vt_view_of(text, len), line, sizeof line);
        if (strstr(line, "warning: ") != NULL) {
            vt_cli_note(cli, "%s", line);
        }
        text += len + (text[len] == '\n');
    }
}

static int judge(struct vt_cli *cli, const struct vt_project *project,
                 int status, const char *output)
{
    const int code = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
    SCOPED_BUF summary = VT_BUF_INIT(2 * (size_t)VT_SDK_OUTPUT_MAX);
    const char *said;

    show_output(cli, output, code != 0, &summary);
    said = summary.len > 0 || output[0] == '\0' ? vt_buf_text(&summary)
                                                : "see the messages above";
    if (code == EXIT_MISSING_TOOL) {
        (void)vt_cli_fail(cli, VT_EXIT_FAILED, "missing_tool",
                          "a tool for %s is missing: %s", project->language,
                          said);
    } else if (code == EXIT_BAD_SOURCE) {
        (void)vt_cli_fail(cli, VT_EXIT_BAD_INPUT, "build_failed",
                          "%s does not build: %s", project->dir, said);
    } else if (code != 0) {
        (void)vt_cli_failed(cli, "the build program of %s ended with %s %d: %s",
                            project->language, code < 0 ? "signal" : "status",
                            code < 0 ? WTERMSIG(status) : code, said);
    } else {
        vt_cli_forget_error(cli);
    }
    return code == 0 ? 0 : cli->exit_code;
}

/* A build tree holds the interpreters that `make` built for the languages. */
static void offer_runtimes(const char *language)
{
    static int is_ours;
    char tree[PATH_MAX];
    char root[PATH_MAX];
    char dir[PATH_MAX + 32];

    if ((is_ours || getenv("VTCHAIN_RUNTIME_DIR") == NULL) &&
        find_build_tree(tree, root)) {
        (void)snprintf(dir, sizeof dir, "%s/abi/contract/%s", tree,
                       strcmp(language, "typescript") == 0 ? "javascript"
                                                           : language);
        is_ours = setenv("VTCHAIN_RUNTIME_DIR", dir, 1) == 0;
    }
}

int vt_project_compile(struct vt_cli *cli, const struct vt_project *project,
                       const char *root, const char *out_dir,
                       struct vt_buf *output)
{
    struct vt_progress progress;
    char program[PATH_MAX + 32];
    char source[PATH_MAX];
    char target[PATH_MAX];
    char *const argv[] = {program, source, target, NULL};
    int status = 0;
    int code;

    if (realpath(project->dir, source) == NULL ||
        realpath(out_dir, target) == NULL) {
        return vt_cli_failed(cli, "%s: %s", out_dir, strerror(errno));
    }
    (void)snprintf(program, sizeof program, "%s/%s/build", root,
                   project->language);
    offer_runtimes(project->language);
    vt_progress_begin(&progress, cli, "building", 0, NULL);
    code = run_program(argv, output, &progress, &status);
    vt_progress_end(&progress);
    return code == 0 ? judge(cli, project, status,
                             output == NULL ? "" : vt_buf_text(output))
                     : vt_cli_fail(cli, VT_EXIT_FAILED, "no_sdk",
                                   "%s cannot be run: %s; install the SDK for "
                                   "%s",
                                   program, strerror(code), project->language);
}
