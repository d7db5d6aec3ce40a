/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_plugin_new.c - a vendor's project out of the templates of packaging/kit:
 * files are copied, and a few words in them replaced.
 */
#include "cli/commands.h"

#include "cli/plugins.h"
#include "plugin/loader.h"
#include "plugin/registry.h"

#include <ctype.h>
#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define FILE_MAX 262144u
#define TEXT_MAX 120u

#define KIND 0
#define NAME 1
#define DIR_ARG 2

struct word {
    const char *from, *to;
};

struct project {
    struct vt_cli *cli;
    const char *kind, *name, *dir;
    char kit[PATH_MAX];
    char upper[VT_STEM_MAX + 1];
    char id[TEXT_MAX + 1], license[TEXT_MAX + 1]; /* by default */
    char first[TEXT_MAX + 40];
    struct word words[7]; /* the longer ones first */
    struct vt_json_maker m;
    unsigned files;
};

/* ---- what was asked for -------------------------------------------------- */

/* Goes into strings of C, into make files and Markdown. */
static int is_plain(const char *text)
{
    size_t len = strlen(text);

    for (size_t i = 0; i < len; i++) {
        if ((unsigned char)text[i] < ' ' || strchr("\"\\$`#", text[i])) {
            return 0;
        }
    }
    return len > 0 && len <= TEXT_MAX;
}

static int is_id(const char *id)
{
    return is_plain(id) && strchr(id, '.') != NULL &&
           isalnum((unsigned char)id[0]) &&
           strspn(id, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
                      "0123456789._-") == strlen(id);
}

static int bad_input(struct vt_cli *cli, const char *what, const char *value,
                     const char *cure)
{
    return vt_cli_bad_input(cli, "%s '%.60s': %s", what, value, cure);
}

static int read_wishes(struct project *p)
{
    struct vt_cli *cli = p->cli;
    const char *vendor = vt_cli_text(cli, "vendor");
    const char *id = vt_cli_given(cli, "id") ? vt_cli_text(cli, "id") : p->id;
    const char *license =
        vt_cli_given(cli, "license") ? vt_cli_text(cli, "license") : p->license;

    if (!vt_stem_valid(p->name)) {
        return bad_input(cli, "NAME", p->name,
                         "use 1 to 32 lowercase letters, digits and _, "
                         "starting with a letter");
    }
    (void)snprintf(p->id, sizeof p->id, "com.example.%s", p->name);
    (void)snprintf(p->license, sizeof p->license, "LicenseRef-%s", p->name);
    if (!is_id(id)) {
        return bad_input(
            cli, "--id", id,
            "use your reversed domain and a name, such as com.example.turbo");
    }
    if (!is_plain(vendor) || !is_plain(license)) {
        return bad_input(cli, is_plain(vendor) ? "--license" : "--vendor",
                         is_plain(vendor) ? license : vendor,
                         "1 to 120 bytes, without quotes, $, # and \\");
    }
    for (size_t i = 0; i <= strlen(p->name); i++) {
        p->upper[i] = (char)toupper((unsigned char)p->name[i]);
    }
    (void)snprintf(p->first, sizeof p->first, "SPDX-License-Identifier: %s",
                   license);
    p->words[0] =
        (struct word){"SPDX-License-Identifier: Apache-2.0", p->first};
    p->words[1] = (struct word){"com.example.newplugin", id};
    p->words[2] = (struct word){"LicenseRef-newplugin", license};
    p->words[3] = (struct word){"Example Vendor", vendor};
    p->words[4] = (struct word){"newplugin", p->name};
    p->words[5] = (struct word){"NEWPLUGIN", p->upper};
    return 0;
}

/* ---- where the templates are --------------------------------------------- */

/* kit-built/ beside the program in a build tree; else the installed folder,
 * which moves with the program when all of an installation is somewhere else.
 */
static int find_kit(struct project *p)
{
    char program[PATH_MAX];

    if (vt_program_dir(program)) {
        (void)snprintf(p->kit, sizeof p->kit, "%s/kit-built", program);
        if (access(p->kit, X_OK) == 0) {
            return 0;
        }
    }
    return vt_installed_dir(VT_KITDIR, p->kit)
               ? 0
               : vt_cli_fail(p->cli, VT_EXIT_FAILED, "no_templates",
                             "%s: no templates found: install VTChain's "
                             "development files (Debian: libvtchain-dev)",
                             p->kit);
}

static int find_kind(struct project *p)
{
    char path[PATH_MAX];

    (void)snprintf(path, sizeof path, "%.4000s/%.20s", p->kit, p->kind);
    if (strchr(p->kind, '/') != NULL || p->kind[0] == '.' ||
        strcmp(p->kind, "common") == 0 || access(path, X_OK) != 0) {
        return bad_input(
            p->cli, "KIND", p->kind,
            "consensus, storage, signature, engine, settlement or service");
    }
    (void)snprintf(path, sizeof path, "%.4000s/%.20s/%.40s.c", p->kit, p->kind,
                   p->name);
    return access(path, F_OK) != 0
               ? 0
               : bad_input(p->cli, "NAME", p->name,
                           "another file of the project has that name");
}

/* ---- copying ------------------------------------------------------------- */

static vt_status replace(const struct project *p, const char *from,
                         struct vt_buf *to)
{
    vt_status status = VT_OK;

    while (*from != '\0' && status == VT_OK) {
        const struct word *w = p->words;

        while (w->from != NULL && strncmp(from, w->from, strlen(w->from))) {
            w++;
        }
        status = w->from == NULL ? vt_buf_put_u8(to, (uint8_t)*from)
                                 : vt_buf_put(to, w->to, strlen(w->to));
        from += w->from == NULL ? 1 : strlen(w->from);
    }
    return status;
}

/* file is a template's; one of common/ is left out when the kind has its own.
 */
static int copy_file(struct project *p, const char *folder, const char *file)
{
    SCOPED_BUF text = VT_BUF_INIT(FILE_MAX);
    SCOPED_BUF name = VT_BUF_INIT(PATH_MAX);
    SCOPED_BUF out = VT_BUF_INIT(2 * FILE_MAX);
    char path[PATH_MAX];
    int error;

    (void)snprintf(path, sizeof path, "%.3900s/%.30s/%.100s", p->kit, folder,
                   file);
    error = vt_file_read(path, &text);
    if (error == 0 && (replace(p, file, &name) != VT_OK ||
                       replace(p, vt_buf_text(&text), &out) != VT_OK)) {
        error = ENOMEM;
    }
    if (error == 0) {
        (void)snprintf(path, sizeof path, "%.3900s/%.150s", p->dir,
                       vt_buf_text(&name));
        if (strcmp(folder, "common") != 0 || access(path, F_OK) != 0) {
            error = vt_file_create(path, vt_buf_view(&out), 0666);
            vt_json_put_text(&p->m, NULL, vt_buf_text(&name));
            p->files++;
        }
    }
    return error == 0 ? 0
                      : vt_cli_failed(p->cli, "%s: %s", path, strerror(error));
}

static int is_shown(const struct dirent *entry)
{
    return entry->d_name[0] != '.';
}

static void forget(struct dirent **list, int count)
{
    for (int i = 0; i < count; i++) {
        free(list[i]); /* discouraged: scandir() has it from malloc() */
    }
    free(list); /* discouraged: the same */
}

static int copy_folder(struct project *p, const char *folder)
{
    struct dirent **list = NULL;
    char path[PATH_MAX];
    int code = 0;
    int count;

    (void)snprintf(path, sizeof path, "%.4000s/%.30s", p->kit, folder);
    count = scandir(path, &list, is_shown, alphasort);
    for (int i = 0; i < count && code == 0; i++) {
        code = copy_file(p, folder, list[i]->d_name);
    }
    forget(list, count);
    return count > 0 ? code
                     : vt_cli_failed(p->cli, "%s: %s", path, strerror(errno));
}

static int make_dir(struct project *p)
{
    struct dirent **list = NULL;
    int count;

    if (mkdir(p->dir, 0777) == 0) {
        return 0;
    }
    count = errno == EEXIST ? scandir(p->dir, &list, is_shown, NULL) : -1;
    forget(list, count);
    if (count == 0) {
        return 0;
    }
    return bad_input(p->cli, "DIR", p->dir,
                     count > 0 ? "is not empty: name a new folder"
                               : strerror(errno));
}

/* ---- the command --------------------------------------------------------- */

/* Installed elsewhere than the distribution's own packages, our files are found
 * by these variables only. */
static void print_paths(const struct project *p)
{
    const char *data = strstr(p->kit, "/vtchain/kit");
    const char *lib = strstr(VT_PLUGINDIR, "/vtchain/plugins");

    if (data != NULL && lib != NULL &&
        strncmp(p->kit, "/usr/share/", 11) != 0) {
        (void)printf("    export ACLOCAL_PATH=%.*s/aclocal "
                     "PKG_CONFIG_PATH=%.*s/pkgconfig\n",
                     (int)(data - p->kit), p->kit, (int)(lib - VT_PLUGINDIR),
                     VT_PLUGINDIR);
    }
}

/* A file of that name may be a chain's engine already. */
static void warn_of_namesake(const struct project *p)
{
    struct vt_registry *registry = NULL;
    struct vt_plugin_file file;

    if (vt_cli_registry(p->cli, &registry) == 0 &&
        vt_registry_find(registry, p->name, &file, NULL) == VT_OK) {
        vt_cli_note(p->cli,
                    "note: a plugin named %s already exists; `make install` "
                    "would replace it",
                    p->name);
    }
    vt_registry_free(registry);
}

static void print_next_steps(const struct project *p)
{
    const char *built = strstr(p->kit, "/kit-built");

    (void)printf("%s: %s plugin in %u files. Next:\n", p->name, p->kind,
                 p->files);
    if (built != NULL) {
        /* from a build tree, which has no vtchain-1.pc in its place yet */
        (void)printf("    make -C %.*s install\n", (int)(built - p->kit),
                     p->kit);
    }
    print_paths(p);
    (void)printf("    cd %s\n"
                 "    autoreconf -fi\n"
                 "    ./configure --with-vt-plugindir=%s\n"
                 "    make check && make install\n"
                 "README.md says what it does, and how to do without "
                 "autotools.\n",
                 p->dir, VT_PLUGINDIR);
}

static int vt_cmd_plugin_new(struct vt_cli *cli)
{
    struct project p = {.cli = cli,
                        .kind = vt_cli_arg(cli, KIND),
                        .name = vt_cli_arg(cli, NAME),
                        .dir = vt_cli_arg(cli, DIR_ARG)};
    int code = read_wishes(&p);

    p.dir = p.dir == NULL ? p.name : p.dir;
    code = code != 0 ? code : find_kit(&p);
    code = code != 0 ? code : find_kind(&p);
    code = code != 0 ? code : make_dir(&p);
    if (code != 0) {
        return code;
    }
    vt_json_begin(&p.m);
    vt_json_put_text(&p.m, "name", p.name);
    vt_json_put_text(&p.m, "kind", p.kind);
    vt_json_put_text(&p.m, "dir", p.dir);
    vt_json_open_array(&p.m, "files");
    code = copy_folder(&p, p.kind);
    code = code != 0 ? code : copy_folder(&p, "common");
    vt_json_close(&p.m);
    if (code == 0 && !cli->json) {
        print_next_steps(&p);
        warn_of_namesake(&p);
    }
    return vt_cli_report(cli, code, &p.m);
}

const struct vt_cli_command vt_cli_plugin_new_commands[] = {
    {.path = "plugin new",
     .summary = "create a working project for a new plugin",
     .details = "Writes source, options, tests, build files and a README into "
                "a new folder. The project needs only an installed VTChain and "
                "a C11 or C++20 compiler. The templates are a consensus engine "
                "with one leader at a time, an in-memory store with a change "
                "log, the signature scheme Ed448, a virtual machine (KIND "
                "engine) for a small language, a settlement adapter for a "
                "toy ledger, and a service that writes events to a file.",
     .args =
         {ARG("KIND",
              "consensus, storage, signature, engine, settlement or service"),
          ARG("NAME", "lowercase letters, digits and _; the file is NAME.so"),
          {"DIR", "folder to create; NAME by default", VT_ARG_OPTIONAL,
           VT_COMPLETE_DIR}},
     .options =
         {TEXT("vendor", "Example Vendor", "TEXT", VT_COMPLETE_NONE,
               "the vendor's name"),
          STRING(
              "id", "ID",
              "permanent id in reverse DNS form; com.example.NAME by default"),
          STRING("license", "SPDX",
                 "SPDX expression for all files; LicenseRef-NAME (your own "
                 "terms) by default"),
          PLUGINS},
     .example = "vtchain plugin new consensus turbo --vendor 'Acme Ltd'",
     .run = vt_cmd_plugin_new},
    {0}};
