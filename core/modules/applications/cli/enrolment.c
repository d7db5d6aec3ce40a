/* SPDX-License-Identifier: Apache-2.0
 *
 * enrolment.c - checks the manifest's section [enrolment], and writes it to a
 * bundle's index. The pages carry it out; see docs/enrolment.md.
 */
#include "modules/applications/cli/release.h"

#include "base/typed.h"
#include "cli/tx.h"
#include "modules/sponsor/sponsor.h"

#define PLACE VT_MANIFEST_FILE ": [enrolment] "
#define WORD_SIZE 200u
#define ROLES_MAX 7u /* of one list, so that they fit a certificate */

static const struct {
    const char *word;
    enum vt_type_kind type;
} arguments[] = {{"{account}", VT_TYPE_ADDRESS},
                 {"{alias}", VT_TYPE_STRING},
                 {"{roles}", VT_TYPE_STRING}};

static int check_roles(struct vt_cli *cli, const char *key, const char *list,
                       size_t *count)
{
    char role[WORD_SIZE];

    for (*count = 0; vt_item_copy(&list, role, sizeof role) > 0; ++*count) {
        if (*count == ROLES_MAX || strlen(role) > VT_SPONSOR_ROLE_MAX ||
            !vt_role_is_good(vt_view_str(role))) {
            return vt_cli_bad_input(cli,
                                    PLACE "%s: '%.70s': give at most %u names "
                                          "of up to %u characters in a-z, 0-9, "
                                          "_ and -",
                                    key, role, ROLES_MAX, VT_SPONSOR_ROLE_MAX);
        }
    }
    return 0;
}

/* A label may have spaces, so only a comma ends it. */
static int next_label(const char **list, struct vt_view *out)
{
    const char *start = *list + strspn(*list, ", ");
    size_t len = strcspn(start, ",");

    *list = start + len;
    while (len > 0 && start[len - 1] == ' ') {
        len--;
    }
    *out = vt_view_of(start, len);
    return len > 0;
}

static int check_labels(struct vt_cli *cli, const char *key, const char *list,
                        size_t role_count)
{
    struct vt_view label;
    size_t count = 0;

    while (next_label(&list, &label)) {
        count++;
    }
    return count == 0 || count == role_count
               ? 0
               : vt_cli_bad_input(cli,
                                  PLACE "%s: give one label for each of the "
                                        "%zu roles, separated by commas",
                                  key, role_count);
}

static const struct vt_declaration *find_method(const struct vt_release *r,
                                                const char **words)
{
    char contract[WORD_SIZE];
    char method[WORD_SIZE];

    if (vt_item_copy(words, contract, sizeof contract) == 0 ||
        vt_item_copy(words, method, sizeof method) == 0) {
        return NULL;
    }
    for (size_t i = 0; i < r->manifest.contract_count; i++) {
        const struct vt_release_contract *c = &r->contracts[i];

        if (strcmp(c->row->name, contract) == 0 &&
            c->package.interface != NULL) {
            return vt_declaration_find(&c->package.interface->methods,
                                       vt_view_str(method));
        }
    }
    return NULL;
}

static int fits(const char *word, const struct vt_type *type)
{
    for (size_t i = 0; i < sizeof arguments / sizeof *arguments; i++) {
        if (strcmp(word, arguments[i].word) == 0) {
            return arguments[i].type == type->kind;
        }
    }
    return 0;
}

static int check_call(const struct vt_release *r)
{
    const char *words = r->manifest.enrolment.call;
    const struct vt_declaration *method = find_method(r, &words);
    char word[WORD_SIZE];
    int is_good = 1;

    if (method == NULL ||
        (method->flags & (VT_METHOD_VIEW | VT_METHOD_INTERNAL)) != 0) {
        return vt_cli_bad_input(r->cli,
                                PLACE "call: begin with the name of a contract "
                                      "of this file, and one of its methods "
                                      "that is neither a view nor internal");
    }
    for (uint32_t i = 0; i < method->count && is_good; i++) {
        is_good = vt_item_copy(&words, word, sizeof word) > 0 &&
                  fits(word, method->members[i].type);
    }
    return is_good && vt_item_copy(&words, word, sizeof word) == 0
               ? 0
               : vt_cli_bad_input(r->cli,
                                  PLACE "call: the method has %u parameters; "
                                        "give {account} for an address, and "
                                        "{alias} or {roles} for a string",
                                  method->count);
}

static int check_status(const struct vt_release *r)
{
    const char *words = r->manifest.enrolment.status;
    const struct vt_declaration *view = find_method(r, &words);
    char word[WORD_SIZE];

    return view != nullptr && (view->flags & VT_METHOD_VIEW) != 0 &&
                   view->count == 1 &&
                   view->members[0].type->kind == VT_TYPE_ADDRESS &&
                   view->result != nullptr &&
                   view->result->kind == VT_TYPE_RECORD &&
                   vt_item_copy(&words, word, sizeof word) == 0
               ? 0
               : vt_cli_bad_input(r->cli,
                                  PLACE "status: give a contract of this file, "
                                        "and one of its views that takes an "
                                        "address and returns a record");
}

static int find_sponsor(struct vt_release *r)
{
    const char *name = r->manifest.enrolment.sponsor;

    r->sponsor = r->owner;
    return name[0] == '\0' || strcmp(name, "publisher") == 0 ||
                   vt_cli_key_or_address(r->cli, name, &r->sponsor) == 0
               ? 0
               : vt_cli_bad_input(r->cli,
                                  PLACE "sponsor: '%.70s' is not publisher, an "
                                        "address or the name of a key",
                                  name);
}

int vt_release_plan_enrolment(struct vt_release *r)
{
    const struct vt_manifest_enrolment *e = &r->manifest.enrolment;
    size_t roles;
    size_t grants;

    if (check_roles(r->cli, "roles", e->roles, &roles) != 0 ||
        check_roles(r->cli, "grants", e->grants, &grants) != 0) {
        return r->cli->exit_code;
    }
    if (roles == 0 && (grants > 0 || e->sponsor[0] != '\0' ||
                       e->call[0] != '\0' || e->status[0] != '\0')) {
        return vt_cli_bad_input(r->cli, PLACE "needs roles, the list of those "
                                              "for which a person can apply");
    }
    if (check_labels(r->cli, "labels", e->labels, roles) != 0 ||
        check_labels(r->cli, "labels_zh", e->labels_zh, roles) != 0 ||
        find_sponsor(r) != 0 ||
        (e->status[0] != '\0' && check_status(r) != 0)) {
        return r->cli->exit_code;
    }
    return e->call[0] == '\0' ? 0 : check_call(r);
}

static void put_words(struct vt_json_maker *m, const char *key,
                      const char *list)
{
    char word[WORD_SIZE];

    vt_json_open_array(m, key);
    while (vt_item_copy(&list, word, sizeof word) > 0) {
        vt_json_put_text(m, NULL, word);
    }
    vt_json_close(m);
}

static void put_labels(struct vt_json_maker *m, const char *key,
                       const char *list)
{
    struct vt_view label;

    vt_json_open_array(m, key);
    while (next_label(&list, &label)) {
        vt_json_put_view(m, NULL, label);
    }
    vt_json_close(m);
}

void vt_release_put_enrolment(const struct vt_release *r,
                              struct vt_json_maker *m)
{
    const struct vt_describe d = {.json = m, .rules = r->target->rules};
    const struct vt_manifest_enrolment *e = &r->manifest.enrolment;

    if (e->roles[0] == '\0') {
        return;
    }
    vt_json_open_object(m, "enrolment");
    put_words(m, "roles", e->roles);
    put_labels(m, "labels", e->labels);
    put_labels(m, "labels_zh", e->labels_zh);
    put_words(m, "grants", e->grants);
    vt_json_put_u64(m, "days", e->days);
    if (e->sponsor[0] != '\0') {
        vt_describe_address(&d, "sponsor", r->sponsor);
    }
    put_words(m, "call", e->call);
    put_words(m, "status", e->status);
    vt_json_close(m);
}
