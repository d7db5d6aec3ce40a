/* SPDX-License-Identifier: Apache-2.0
 *
 * man.c - the table as a manual page: vtchain(1) and reference/cli.md.
 */
#include "config.h"

#include "cli/help/help.h"

#include <ctype.h>

static void put_options(const struct vt_page *page,
                        const struct vt_cli_option *options)
{
    SCOPED_BUF right = VT_BUF_INIT(VT_HELP_TEXT_MAX);
    char left[80];

    for (; options->key.name != NULL; options++) {
        vt_help_option_left(options, left);
        vt_help_option_right(options, &right);
        vt_page_term(page, left, vt_buf_text(&right));
    }
}

static void put_command(const struct vt_page *page,
                        const struct vt_cli_command *c)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_HELP_TEXT_MAX);

    vt_help_usage(c, &text);
    vt_page_subsection(page, vt_buf_text(&text));
    vt_buf_clear(&text);
    (void)vt_buf_printf(&text, "%c%s.", toupper((unsigned char)c->summary[0]),
                        c->summary + 1);
    vt_page_paragraph(page, vt_buf_text(&text));
    if (c->details != NULL) {
        vt_page_paragraph(page, c->details);
    }
    for (size_t i = 0; c->args[i].name != NULL; i++) {
        vt_page_term(page, c->args[i].name, c->args[i].help);
    }
    put_options(page, c->options);
    vt_page_example(page, c->example);
}

static void put_terms(const struct vt_page *page, const char *title,
                      const char *const terms[][2])
{
    vt_page_section(page, title);
    for (size_t i = 0; terms[i][0] != NULL; i++) {
        vt_page_term(page, terms[i][0], terms[i][1]);
    }
}

void vt_help_man(const struct vt_page *page)
{
    static const char *const files[][2] = {
        {"$XDG_DATA_HOME/vtchain/keys",
         "key files, mode 0600; $HOME/.local/share/vtchain/keys by default"},
        {"$XDG_CONFIG_HOME/vtchain/contexts.ini",
         "saved contexts; in $HOME/.config/vtchain by default"},
        {NULL, NULL}};

    (void)vt_buf_printf(
        page->out, "%s",
        page->is_markdown
            ? "# Command-line reference\n"
            : ".\\\" made by `vtchain help --man` from the table of commands\n"
              ".TH VTCHAIN 1 \"\" \"vtchain " PACKAGE_VERSION
              "\" \"User Commands\"\n"
              ".SH NAME\nvtchain \\- make, run and use chains\n"
              ".SH SYNOPSIS\n.B vtchain\n.I COMMAND\n[arguments] [options]\n"
              ".SH DESCRIPTION\n");
    vt_page_paragraph(
        page, "vtchain manages keys, checks plugins and configurations, "
              "queries nodes and sends transactions. With --json, standard "
              "output holds exactly one JSON value, even when the command "
              "fails: `{\"error\": {\"code\", \"message\"}}`.");
    vt_page_section(page, "Options");
    vt_page_paragraph(page,
                      "Every command takes these. Defaults are in brackets.");
    put_options(page, vt_cli_globals);
    vt_page_section(page, "Commands");
    for (const struct vt_cli_command *c = NULL;
         (c = vt_help_next(c)) != NULL;) {
        put_command(page, c);
    }
    put_terms(page, "Exit status", vt_help_exit_codes);
    put_terms(page, "Environment", vt_help_environment);
    put_terms(page, "Files", files);
    if (!page->is_markdown) {
        (void)vt_buf_printf(
            page->out,
            ".SH SEE ALSO\n.BR vtchaind (8),\n.BR vtchain-key (5),\n"
            ".BR vtchain-node.ini (5),\n.BR vtchain-chain.ini (5)\n");
    }
}
