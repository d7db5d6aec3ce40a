/* SPDX-License-Identifier: Apache-2.0
 *
 * man_files.c - manual pages of the INI files, made from the tables that read
 * them: vtchain-node.ini(5), vtchain-chain.ini(5).
 */
#include "config.h"

#include "cli/help.h"

#include "cli/roff.h"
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
static const struct section node_sections[] = {
    {"[peers]",
     "NAME = HOST:PORT for each node to dial; NAME is that of its "
     "certificate.",
     NULL},
    {"[chains]",
     "NAME = FILE for each chain this node takes part in; FILE is "
     "the chain's INI, relative to this one.",
     NULL},
    {"[services]",
     "NAME = PLUGIN for each plugin that carries this node's events to another "
     "system.",
     NULL},
    {"[service.NAME]",
     "Options of that plugin, which `vtchain config defaults PLUGIN` prints, "
     "and the node's own for it:",
     &vt_service_own_keys},
    {"[settlements]",
     "NAME = PLUGIN for each plugin that has another ledger keep the blocks of "
     "a chain.",
     NULL},
    {"[settlement.NAME]",
     "Options of that plugin, which `vtchain config defaults PLUGIN` prints, "
     "and the node's own for it:",
     &vt_settlement_own_keys},
    {NULL, NULL, NULL}};

static const struct section chain_sections[] = {
    {"[validators]",
     "NAME = PUBLIC KEY[, WEIGHT] for each member of the first epoch: the "
     "node's name and the key that signs its votes, in hexadecimal.",
     NULL},
    {"[governors]",
     "NAME = ADDRESS for each account that may end an epoch with `vtchain "
     "chain switch`. Without any the members decide.",
     NULL},
    {"[registrars]",
     "NAME = ADDRESS for each account that may record and revoke nodes' "
     "certificates with `vtchain tx certify` and `vtchain tx revoke`. Of a "
     "main "
     "chain; without any nobody may.",
     NULL},
    {"[publishers]",
     "PLUGIN ID = KEY PROTOCOL for each plugin the chain may run on: the key "
     "of "
     "the publisher who must have signed it, as `vtchain plugin trust list` "
     "shows it, or any; and a protocol version, or two as 1..2. Equal on all "
     "nodes. Without rows every plugin will do.",
     NULL},
    {"[genesis]",
     "ADDRESS = AMOUNT ASSET for each balance the chain begins "
     "with.",
     NULL},
    {"[consensus.STEM], [storage.STEM], [engine.STEM], [settlement.STEM]",
     "Options of a plugin that [chain] names. `vtchain config defaults STEM` "
     "prints them with their defaults.",
     NULL},
    {NULL, NULL, NULL}};

static const struct page {
    const char *word; /* as `vtchain help --man` takes it */
    const char *name, *summary, *text, *example;
    const char *(*table)(uint32_t index, struct vt_tab *out);
    const struct section *sections;
} pages[] = {
    {"node.ini", "vtchain-node.ini", "configuration of a VTChain node",
     "What vtchaind(8) reads: who the node is, where it listens, which chains "
     "it takes part in. Values that begin with a path are relative to the "
     "file. Unknown keys are errors. `vtchain config check FILE` tells all "
     "problems at once.",
     "devnet/node.ini", vt_node_config_table, node_sections},
    {"chain.ini", "vtchain-chain.ini", "configuration of one chain",
     "The rules of one chain and the plugins it runs on. Rows marked `equal "
     "on all nodes' are part of the chain's parameters: nodes that differ in "
     "one of them do not work together, and say which.",
     "chains/main.ini", vt_chain_config_table, chain_sections},
    {NULL, NULL, NULL, NULL, NULL, NULL, NULL}};

static void put_key(struct vt_buf *out, const struct vt_key *key)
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
        (key->flags & VT_KF_CONSENSUS) != 0 ? ", equal on all nodes" : "",
        (key->flags & VT_KF_REQUIRED) != 0 ? ", required" : "");
    vt_roff_term(out, left, right);
}

static void put_tables(const struct page *page, struct vt_buf *out)
{
    struct vt_tab table;
    const char *section;

    for (uint32_t i = 0; (section = page->table(i, &table)) != NULL; i++) {
        (void)vt_buf_printf(out, ".SS [%s]\n", section);
        for (uint32_t k = 0; k < table.count; k++) {
            put_key(out, VT_AT(struct vt_key, table, k));
        }
    }
    for (const struct section *s = page->sections; s->name != NULL; s++) {
        (void)vt_buf_printf(out, ".SS ");
        vt_roff_text(out, s->name);
        vt_roff_text(out, s->text);
        for (uint32_t k = 0; s->keys != NULL && k < s->keys->count; k++) {
            put_key(out, VT_AT(struct vt_key, *s->keys, k));
        }
    }
}

vt_status vt_help_man_file(const char *word, struct vt_buf *out)
{
    const struct page *page = pages;

    while (page->word != NULL && strcmp(page->word, word) != 0) {
        page++;
    }
    if (page->word == NULL) {
        return VT_E_NOTFOUND;
    }
    (void)vt_buf_printf(out,
                        ".\\\" made by `vtchain help --man %s` from the tables "
                        "of options\n"
                        ".TH %s 5 \"\" \"vtchain %s\" \"File Formats\"\n"
                        ".SH NAME\n%s \\- %s\n.SH DESCRIPTION\n",
                        page->word, page->name, PACKAGE_VERSION, page->name,
                        page->summary);
    vt_roff_text(out, page->text);
    (void)vt_buf_printf(out, ".SH SECTIONS\n");
    put_tables(page, out);
    (void)vt_buf_printf(out,
                        ".SH FILES\n.TP\n"
                        ".I %s/examples/configs/%s\nan example with comments\n"
                        ".SH SEE ALSO\n.BR vtchain (1),\n.BR vtchaind (8)\n",
                        VT_DOCDIR, page->example);
    return out->failed;
}
