/* SPDX-License-Identifier: Apache-2.0
 *
 * pack.c - makes the two archives of a release: its bundle and its source.
 */
#include "modules/applications/cli/release.h"

#define INDEX_MAX 65536u

void vt_release_put_contracts(const struct vt_release *r,
                              struct vt_json_maker *m)
{
    const struct vt_describe d = {.json = m, .rules = r->target->rules};

    vt_json_open_object(m, "contracts");
    for (size_t i = 0; i < r->manifest.contract_count; i++) {
        const struct vt_release_contract *c = &r->contracts[i];

        vt_json_open_object(m, c->row->name);
        vt_describe_address(&d, "address", c->address);
        vt_json_put_hash(m, "package", &c->package.id);
        vt_json_close(m);
    }
    vt_json_close(m);
}

static vt_status add_index(const struct vt_release *r, struct vt_bundle *bundle,
                           struct vt_err *err)
{
    SCOPED_BUF text = VT_BUF_INIT(INDEX_MAX);
    SCOPED_JSON index = NULL;
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_text(&m, "name", r->manifest.name);
    vt_json_put_text(&m, "version", r->manifest.version);
    vt_json_put_text(&m, "title", r->manifest.title);
    vt_json_put_text(&m, "chain", vt_cli_chain(r->cli));
    vt_json_put_text(&m, "chain_id", vt_json_text_or(r->chain, "chain_id", ""));
    vt_release_put_contracts(r, &m);
    vt_release_put_enrolment(r, &m);
    return vt_json_end(&m, &index) == VT_OK &&
                   vt_json_print(index, 1, &text) == VT_OK
               ? vt_bundle_add(bundle, VT_APP_INDEX, vt_buf_view(&text), err)
               : vt_err_set(err, VT_E_NOMEM, "out of memory");
}

/* People write "./web/" too. */
static vt_status add_tree(const struct vt_release *r, struct vt_bundle *bundle,
                          const char *typed, const char *as, struct vt_err *err)
{
    char inside[PATH_MAX];
    size_t len;

    typed += strncmp(typed, "./", 2) == 0 ? 2 : 0;
    len = strlen(typed);
    len -= len > 0 && typed[len - 1] == '/';
    (void)snprintf(inside, sizeof inside, "%.*s", (int)len, typed);
    return vt_bundle_add_tree(bundle, r->dir, inside, as == NULL ? inside : as,
                              err);
}

static vt_status fill_bundle(const struct vt_release *r,
                             struct vt_bundle *bundle, struct vt_err *err)
{
    vt_status status = add_index(r, bundle, err);

    for (size_t i = 0; i < r->manifest.contract_count && status == VT_OK; i++) {
        const struct vt_release_contract *c = &r->contracts[i];
        char path[VT_BUNDLE_PATH_MAX];

        vt_app_package_path(c->row->name, path);
        status =
            vt_bundle_add(bundle, path, vt_buf_view(&c->package.bytes), err);
    }
    return status == VT_OK && r->manifest.web[0] != '\0'
               ? add_tree(r, bundle, r->manifest.web, "web", err)
               : status;
}

static vt_status fill_source(const struct vt_release *r,
                             struct vt_bundle *bundle, struct vt_err *err)
{
    const char *list = r->manifest.source;
    char name[VT_BUNDLE_PATH_MAX + 1];
    vt_status status = VT_OK;

    while (status == VT_OK && vt_item_copy(&list, name, sizeof name) > 0) {
        if (strcmp(name, VT_MANIFEST_FILE) != 0) {
            status = add_tree(r, bundle, name, NULL, err);
        }
    }
    return status;
}

static int pack(const struct vt_release *r, const char *name,
                vt_status (*fill)(const struct vt_release *r,
                                  struct vt_bundle *bundle, struct vt_err *err),
                struct vt_release_file *out)
{
    struct vt_bundle bundle = {0};
    struct vt_err err = VT_ERR_INIT;
    int code;

    vt_chunk_list_fini(&out->chunks);
    vt_buf_fini(&out->archive);
    vt_buf_init(&out->archive, VT_BUNDLE_BYTES_MAX);
    if (add_tree(r, &bundle, VT_MANIFEST_FILE, NULL, &err) != VT_OK ||
        fill(r, &bundle, &err) != VT_OK ||
        vt_bundle_pack(&bundle, &out->archive, &err) != VT_OK) {
        code = vt_cli_fail(r->cli, VT_EXIT_BAD_INPUT, "bad_bundle",
                           "the %s of %s cannot be packed: %s", name, r->dir,
                           err.text);
    } else {
        struct vt_view bytes = vt_buf_view(&out->archive);
        const struct vt_file_source source = vt_file_source_of(&bytes);

        code = vt_cli_file_hash(r->cli, name, &source, &out->chunks);
        out->id = vt_file_id(&r->owner, &out->chunks.root, bytes.len);
    }
    vt_bundle_fini(&bundle);
    return code;
}

int vt_release_pack(struct vt_release *r)
{
    const int code = pack(r, "bundle", fill_bundle, &r->bundle);

    return code != 0 || r->manifest.source[0] == '\0'
               ? code
               : pack(r, "source", fill_source, &r->source);
}
