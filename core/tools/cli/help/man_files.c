/* SPDX-License-Identifier: Apache-2.0
 *
 * man_files.c - manual pages of the INI files, made from the tables that read
 * them: vtchain-node.ini(5), vtchain-chain.ini(5), reference/ini.md.
 */
#include "config.h"

#include "cli/help/help.h"

#include "cli/plugins.h"
#include "config/chain_config.h"
#include "config/node_config.h"
#include "config/value.h"
#include "node/services.h"
#include "node/settlements.h"

#include <string.h>

struct section {
    const char *name, *text;
    const struct vt_tab *keys; /* NULL: none but the reader's */
};

/* Sections whose keys are names the reader chooses. */
static const char host_options[] = "The plugin's options, which `vtchain "
                                   "config defaults PLUGIN` prints, and these:";
static const struct section node_sections[] = {
    {"[subchains.storage.PLUGIN]",
     "The options of a storage plugin for the subchains that this node joins.",
     NULL},
    {"[peers]",
     "NAME = HOST:PORT for each peer to dial. NAME is the name in its "
     "certificate.",
     NULL},
    {"[chains]",
     "NAME = FILE for each chain that this node runs. FILE is the chain's INI, "
     "relative to this one.",
     NULL},
    {"[services]",
     "NAME = PLUGIN for each plugin that forwards this node's events to "
     "another system.",
     NULL},
    {"[service.NAME]", host_options, &vt_service_own_keys},
    {"[settlements]",
     "NAME = PLUGIN for each adapter that records a chain's blocks on an "
     "external ledger (`vtchain settlement list`).",
     NULL},
    {"[settlement.NAME]", host_options, &vt_settlement_own_keys},
    {NULL, NULL, NULL}};

static const struct section chain_sections[] = {
    {"[validators]",
     "NAME = PUBLIC KEY[, WEIGHT] for each validator of the first epoch: the "
     "node's name and, in hexadecimal, the key that signs its votes.",
     NULL},
    {"[governors]",
     "NAME = ADDRESS for each account that may approve changes such as "
     "`vtchain chain switch`. If there are none, the validators approve them.",
     NULL},
    {"[registrars]",
     "NAME = ADDRESS for each account that may record and revoke node "
     "certificates with `vtchain tx certify` and `vtchain tx revoke`. Applies "
     "to main chains only. If there are none, no account may.",
     NULL},
    {"[publishers]",
     "PLUGIN ID = KEY PROTOCOL for each plugin that the chain may use, storage "
     "included. KEY is the key of the publisher that must have signed it, as "
     "`vtchain plugin trust list` shows it, or any; the node must also trust "
     "that publisher. PROTOCOL is a version or a range such as 1..2. These "
     "rows are consensus parameters, which governors can change from rule "
     "version 3. Without rows, every plugin is allowed.",
     NULL},
    {"[genesis]", "ADDRESS = AMOUNT ASSET for each initial balance.", NULL},
    {"[consensus.PLUGIN], [storage.PLUGIN], [engine.PLUGIN]",
     "The options of a plugin that [chain] names. `vtchain config defaults "
     "PLUGIN` prints them with their defaults.",
     NULL},
    {NULL, NULL, NULL}};

static const struct file {
    const char *word; /* as `vtchain help --man` takes it */
    const char *name, *summary, *text, *example;
    const char *(*table)(uint32_t index, struct vt_tab *out);
    const struct section *sections;
} files[] = {
    {"node.ini", "vtchain-node.ini", "configuration of a VTChain node",
     "The file that vtchaind(8) reads: the node's identity, its listen "
     "addresses and its chains. Paths are relative to the file. Unknown keys "
     "are errors. `vtchain config check FILE` lists all problems at once.",
     "devnet/node.ini", vt_node_config_table, node_sections},
    {"chain.ini", "vtchain-chain.ini", "configuration of one chain",
     "The rules of one chain and the plugins it uses; the version that a chain "
     "started with is its genesis file. A consensus parameter must be equal on "
     "all nodes. Nodes that differ in one refuse to work together and report "
     "which.",
     "chains/main.ini", vt_chain_config_table, chain_sections},
    {NULL, NULL, NULL, NULL, NULL, NULL, NULL}};

static void put_key(const struct vt_page *page, const struct vt_key *key)
{
    char left[160];
    char right[1000];

    (void)snprintf(left, sizeof left, "%s%s%s", key->name,
                   key->defval == NULL || key->defval[0] == '\0' ? "" : " = ",
                   key->defval == NULL ? "" : key->defval);
    (void)snprintf(
        right, sizeof right, "%s (%s%s%s%s%s)", key->doc,
        vt_value_type_name(key->type), key->range == NULL ? "" : ", ",
        key->range == NULL ? "" : key->range,
        (key->flags & VT_KF_CONSENSUS) != 0 ? ", consensus parameter" : "",
        (key->flags & VT_KF_REQUIRED) != 0 ? ", required" : "");
    vt_page_term(page, left, right);
}

static void put_section(const struct vt_page *page, const struct section *s)
{
    vt_page_subsection(page, s->name);
    if (s->text != NULL) {
        vt_page_paragraph(page, s->text);
    }
    if (s->keys != NULL && page->is_markdown) {
        (void)vt_buf_put_u8(page->out, '\n');
        (void)vt_options_markdown(*s->keys, page->out);
    }
    for (uint32_t k = 0;
         s->keys != NULL && !page->is_markdown && k < s->keys->count; k++) {
        put_key(page, VT_AT(struct vt_key, *s->keys, k));
    }
}

static void put_sections(const struct vt_page *page, const struct file *file)
{
    struct vt_tab table;
    char title[80];
    const char *name;

    for (uint32_t i = 0; (name = file->table(i, &table)) != NULL; i++) {
        (void)snprintf(title, sizeof title, "[%s]", name);
        put_section(page, &(struct section){title, NULL, &table});
    }
    for (const struct section *s = file->sections; s->name != NULL; s++) {
        put_section(page, s);
    }
}

int vt_help_man_file(const char *word, struct vt_buf *out)
{
    const struct vt_page page = {.out = out};
    const struct file *file = files;

    while (file->word != NULL && strcmp(file->word, word) != 0) {
        file++;
    }
    if (file->word == NULL) {
        return 0;
    }
    (void)vt_buf_printf(out,
                        ".\\\" made by `vtchain help --man %s` from the tables "
                        "of options\n"
                        ".TH %s 5 \"\" \"vtchain %s\" \"File Formats\"\n"
                        ".SH NAME\n%s \\- %s\n.SH DESCRIPTION\n",
                        file->word, file->name, PACKAGE_VERSION, file->name,
                        file->summary);
    vt_page_paragraph(&page, file->text);
    vt_page_section(&page, "Sections");
    put_sections(&page, file);
    (void)vt_buf_printf(out,
                        ".SH FILES\n.TP\n"
                        ".I %s/examples/configs/%s\nan example with comments\n"
                        ".SH SEE ALSO\n.BR vtchain (1),\n.BR vtchaind (8)\n",
                        VT_DOCDIR, file->example);
    return 1;
}

struct plugin_walk {
    struct vt_page page;
    const char *dir;
};

static int put_plugin(void *ctx, const char *path,
                      const struct vt_module *module, const struct vt_err *why)
{
    const struct plugin_walk *walk = ctx;
    char title[160];

    (void)why;
    if (module != NULL && module->desc.keys.count > 0 &&
        (module->is_builtin ||
         strncmp(path, walk->dir, strlen(walk->dir)) == 0)) {
        (void)snprintf(title, sizeof title, "%s (%s)", module->stem,
                       vt_cli_module_kind(module));
        put_section(&walk->page,
                    &(struct section){title, NULL, &module->desc.keys});
    }
    return 0;
}

void vt_help_ini_reference(struct vt_registry *registry, const char *dir,
                           struct vt_buf *out)
{
    struct plugin_walk walk = {{.out = out, .is_markdown = 1}, dir};

    (void)vt_buf_printf(out, "# INI reference\n");
    for (const struct file *file = files; file->word != NULL; file++) {
        vt_page_section(&walk.page, file->word);
        vt_page_paragraph(&walk.page, file->text);
        put_sections(&walk.page, file);
    }
    vt_page_section(&walk.page, "Plugin options");
    (void)vt_registry_list(registry, put_plugin, &walk, NULL);
}
