/* SPDX-License-Identifier: Apache-2.0
 *
 * generate.c - writes the JavaScript contract of a description, and its tests.
 *
 * Each kind of generated name has its own prefix or suffix, so that no choice
 * of names can make two kinds collide.
 */
#include "modules/applications/cli/description.h"

#include <stdio.h>
#include <string.h>

/* The place in a description that a piece of text is written for. */
struct writer {
    const struct vt_description *d;
    struct vt_buf *out;
    size_t record, field;
};

static const struct vt_described_record *record_of(const struct writer *w)
{
    return &w->d->records[w->record];
}

static const struct vt_described_field *field_of(const struct writer *w)
{
    return &record_of(w)->fields[w->field];
}

/* Appends text in which @r stands for the record's name and @f for the field's.
 * @R and @F begin them with a capital. */
static void put(const struct writer *w, const char *text)
{
    const char *mark;

    while ((mark = strchr(text, '@')) != NULL) {
        const struct vt_described_name *name =
            mark[1] == 'r' || mark[1] == 'R'
                ? &w->d->record_names.at[w->record]
                : &record_of(w)->field_names.at[w->field];

        (void)vt_buf_printf(w->out, "%.*s%s", (int)(mark - text), text,
                            mark[1] >= 'a' ? name->text : name->capital);
        text = mark + 2;
    }
    (void)vt_buf_put(w->out, text, strlen(text));
}

static void each_record(struct writer w, void (*write)(struct writer w))
{
    for (w.record = 0; w.record < w.d->record_names.count; w.record++) {
        write(w);
    }
}

static void each_field(struct writer w, void (*write)(struct writer w))
{
    for (w.field = 0; w.field < record_of(&w)->field_names.count; w.field++) {
        write(w);
    }
}

/* ---- the contract -------------------------------------------------------- */

static const char head[] =
    "import { cell, chain, ContractError, event, map } from 'vtchain';\n\n"
    "export class NotFound extends ContractError {}\n"
    "export class NotAllowed extends ContractError {}\n"
    "export class BadValue extends ContractError {}\n\n"
    "function checkText(field, text = '') {\n"
    "  if (text.length > 200 || [...text].some((letter) => letter < ' ')) {\n"
    "    throw new BadValue(`${field} is one line of at most 200 "
    "characters`);\n"
    "  }\n"
    "}\n\n"
    "function checkDate(field, date) {\n"
    "  if (date !== undefined && new Date(date).toJSON()?.slice(0, 10) !== "
    "date) {\n"
    "    throw new BadValue(`${field} is a date such as 2027-01-15`);\n"
    "  }\n"
    "}\n\n"
    "export default class Registry {\n";

static const char role_methods[] =
    "\n  hasRole(account, role) {\n"
    "    return this.members.has(account, role);\n"
    "  }\n\n"
    "  grantRole(account, role) {\n"
    "    this.#allow(['owner']);\n"
    "    this.members.set(account, role, true);\n"
    "    this.Membership.emit({ account, role, granted: true });\n"
    "  }\n\n"
    "  revokeRole(account, role) {\n"
    "    this.#allow(['owner']);\n"
    "    this.members.delete(account, role);\n"
    "    this.Membership.emit({ account, role, granted: false });\n"
    "  }\n";

static void put_names(const struct writer *w,
                      const struct vt_described_names *names)
{
    for (size_t i = 0; i < names->count; i++) {
        (void)vt_buf_printf(w->out, "%s'%s'", i == 0 ? "[" : ", ",
                            names->at[i].text);
    }
    put(w, "],\n");
}

static void put_type(const struct writer *w)
{
    const struct vt_described_field *field = field_of(w);

    put(w, field->type->abi != NULL ? field->type->abi : "@R@FChoice");
    put(w, field->is_optional ? "?" : "");
}

static void put_choices(struct writer w)
{
    if (field_of(&w)->choices.count > 0) {
        put(&w, "    @R@FChoice: ");
        put_names(&w, &field_of(&w)->choices);
    }
}

static void put_field(struct writer w)
{
    put(&w, "      @f: '");
    put_type(&w);
    put(&w, "',\n");
}

static void put_types(struct writer w)
{
    each_field(w, put_choices);
    put(&w, "    @RFields: {\n");
    each_field(w, put_field);
    put(&w, "    },\n    @REntry: { creator: 'address', time: 'int', "
            "fields: '@RFields' },\n");
}

static void put_setter_signature(struct writer w)
{
    if (field_of(&w)->change != 0) {
        put(&w, "    set@R@F: '(id: int32, value: ");
        put_type(&w);
        put(&w, ")',\n");
    }
}

static void put_signatures(struct writer w)
{
    put(&w, "    count@R: 'view () -> int32',\n"
            "    get@R: 'view (id: int32) -> @REntry',\n"
            "    create@R: '(fields: @RFields) -> int32',\n");
    each_field(w, put_setter_signature);
}

static void put_storage(struct writer w)
{
    put(&w, "\n  last@RId = cell('int32');\n"
            "  all@REntries = map('int32', '@REntry');\n"
            "  @RCreated = event({ id: 'int32', by: 'address' });\n"
            "  @RChanged = event({ id: 'int32', by: 'address', "
            "field: 'string' });\n");
}

static void put_rule(const struct writer *w, uint32_t rule)
{
    static const char *const built_in[] = {"anyone", "owner", "creator"};
    const char *before = "    this.#allow([";

    if ((rule & VT_RULE_ANYONE) != 0) {
        return;
    }
    for (uint32_t i = 0; rule >> i != 0; i++) {
        if ((rule >> i & 1) != 0) {
            (void)vt_buf_printf(w->out, "%s'%s'", before,
                                i < VT_DESCRIPTION_LIST_MAX
                                    ? w->d->roles.at[i].text
                                    : built_in[i - VT_DESCRIPTION_LIST_MAX]);
            before = ", ";
        }
    }
    put(w, (rule & VT_RULE_CREATOR) != 0 ? "], entry.creator);\n" : "]);\n");
}

static void put_check(const struct writer *w, const char *arguments)
{
    const char *check = field_of(w)->type->check;

    if (check != NULL) {
        (void)vt_buf_printf(w->out, "    %s", check);
        put(w, arguments);
    }
}

static void put_creation_check(struct writer w)
{
    put_check(&w, "('@f', fields.@f);\n");
}

static void put_setter(struct writer w)
{
    if (field_of(&w)->change == 0) {
        return;
    }
    put(&w, "\n  set@R@F(id, value) {\n    const entry = this.get@R(id);\n");
    put_rule(&w, field_of(&w)->change);
    put_check(&w, "('@f', value);\n");
    put(&w, "    entry.fields.@f = value;\n"
            "    this.all@REntries.set(id, entry);\n"
            "    this.@RChanged.emit({ id, by: chain.caller, field: '@f' });\n"
            "  }\n");
}

static void put_methods(struct writer w)
{
    put(&w, "\n  count@R() {\n"
            "    return this.last@RId.get() ?? 0;\n"
            "  }\n\n"
            "  get@R(id) {\n"
            "    const entry = this.all@REntries.get(id);\n"
            "    if (!entry) throw new NotFound(`there is no @r ${id}`);\n"
            "    return entry;\n"
            "  }\n\n"
            "  create@R(fields) {\n");
    put_rule(&w, record_of(&w)->create);
    each_field(w, put_creation_check);
    put(&w, "    const id = this.count@R() + 1;\n"
            "    this.last@RId.set(id);\n"
            "    this.all@REntries.set(id, { creator: chain.caller, "
            "time: chain.time, fields });\n"
            "    this.@RCreated.emit({ id, by: chain.caller });\n"
            "    return id;\n"
            "  }\n");
    each_field(w, put_setter);
}

static void put_allow(const struct writer *w)
{
    put(w, "\n  // Fails unless the caller is one of these.\n"
           "  #allow(names, creator) {\n"
           "    const isCaller = (name) => {\n"
           "      if (name === 'owner') return chain.caller === chain.owner;\n"
           "      return name === 'creator' ? chain.caller === creator : ");
    put(w,
        w->d->roles.count > 0 ? "this.hasRole(chain.caller, name)" : "false");
    put(w, ";\n    };\n"
           "    if (!names.some(isCaller)) throw new NotAllowed(`allowed only "
           "for: ${names.join(', ')}`);\n"
           "  }\n}\n");
}

void vt_description_put_contract(const struct vt_description *d,
                                 struct vt_buf *out)
{
    const struct writer w = {.d = d, .out = out};
    const int has_roles = d->roles.count > 0;

    put(&w, head);
    put(&w, "  static types = {\n");
    if (has_roles) {
        put(&w, "    Role: ");
        put_names(&w, &d->roles);
    }
    each_record(w, put_types);
    put(&w, "  };\n\n  static methods = {\n");
    each_record(w, put_signatures);
    if (has_roles) {
        put(&w, "    hasRole: 'view (account: address, role: Role) -> bool',\n"
                "    grantRole: '(account: address, role: Role)',\n"
                "    revokeRole: '(account: address, role: Role)',\n");
    }
    put(&w, "  };\n");
    each_record(w, put_storage);
    if (has_roles) {
        put(&w, "\n  members = map('address', 'Role', 'bool');\n"
                "  Membership = event({ account: 'address', role: 'Role', "
                "granted: 'bool' });\n");
    }
    each_record(w, put_methods);
    put(&w, has_roles ? role_methods : "");
    put_allow(&w);
}

/* ---- the wording --------------------------------------------------------- */

static void put_setter_wording(struct writer w)
{
    if (field_of(&w)->change != 0) {
        put(&w, "\n[method.set@R@F]\nen = Set @f of @r {id} to {value}.\n"
                "zh = 将 {id} 号 @r 的 @f 改为 {value}。\n");
    }
}

static void put_record_wording(struct writer w)
{
    put(&w, "\n[method.create@R]\nen = Add the @r {fields}.\n"
            "zh = 新增 @r {fields}。\n");
    each_field(w, put_setter_wording);
}

void vt_description_put_wording(const struct vt_description *d,
                                struct vt_buf *out)
{
    const struct writer w = {.d = d, .out = out};

    put(&w, "; What wallets say about each call. The manual's page "
            "contract-wording.md describes this file.\n");
    each_record(w, put_record_wording);
    if (d->roles.count > 0) {
        put(&w,
            "\n[method.grantRole]\nen = Give {account} the role {role}.\n"
            "zh = 授予 {account} 角色 {role}。\n"
            "\n[method.revokeRole]\nen = Take the role {role} from {account}.\n"
            "zh = 撤销 {account} 的角色 {role}。\n");
    }
}

/* ---- the tests ----------------------------------------------------------- */

static void put_sample(const struct writer *w, int is_changed)
{
    const struct vt_described_names *choices = &field_of(w)->choices;

    if (choices->count == 0) {
        put(w, field_of(w)->type->sample[is_changed]);
    } else {
        (void)vt_buf_printf(
            w->out, "\"%s\"",
            choices->at[is_changed ? choices->count - 1 : 0].text);
    }
}

/* `changed` is the field that gets its second sample, or SIZE_MAX. */
static void put_samples(struct writer w, size_t changed)
{
    for (w.field = 0; w.field < record_of(&w)->field_names.count; w.field++) {
        put(&w, w.field == 0 ? "{\"@f\": " : ", \"@f\": ");
        put_sample(&w, w.field == changed);
    }
    put(&w, "}");
}

static void put_entry_test(const struct writer *w, size_t changed)
{
    put(w, "ask registry get@R 1 => {\"creator\": \"alice\", "
           "\"time\": 1800000000000, \"fields\": ");
    put_samples(*w, changed);
    put(w, "}\n");
}

static void put_create(const struct writer *w)
{
    put(w, "call registry create@R ");
    put_samples(*w, SIZE_MAX);
}

static void put_change(const struct writer *w)
{
    put(w, "call registry set@R@F 1 ");
    put_sample(w, 1);
}

/* Tries a call as a stranger, as alice, and with each role of the rule. */
static void put_rule_test(const struct writer *w, uint32_t rule,
                          void (*put_call)(const struct writer *w))
{
    put_call(w);
    put(w, "\n");
    put_call(w);
    put(w, (rule & VT_RULE_ANYONE) != 0 ? " --as erin\n"
                                        : " --as erin => error NotAllowed\n");
    for (size_t i = 0; i < w->d->roles.count; i++) {
        const char *role = w->d->roles.at[i].text;

        if ((rule >> i & 1) != 0) {
            (void)vt_buf_printf(w->out, "call registry grantRole bob %s\n",
                                role);
            put_call(w);
            (void)vt_buf_printf(
                w->out, " --as bob\ncall registry revokeRole bob %s\n", role);
        }
    }
}

static void put_field_test(struct writer w)
{
    if (field_of(&w)->change != 0) {
        put(&w, "\ntest who may change the field @f of @r\n");
        put_create(&w);
        put(&w, "\n");
        put_rule_test(&w, field_of(&w)->change, put_change);
        put_entry_test(&w, w.field);
    }
}

static void put_record_test(struct writer w)
{
    put(&w, "\ntest who may create the record @r\n"
            "ask registry get@R 1 => error NotFound\n");
    put_rule_test(&w, record_of(&w)->create, put_create);
    put_entry_test(&w, SIZE_MAX);
    each_field(w, put_field_test);
}

void vt_description_put_tests(const struct vt_description *d,
                              struct vt_buf *out)
{
    const struct writer w = {.d = d, .out = out};

    put(&w, "# Run with `vtchain contract test`. The steps before the first "
            "test start every test.\ndeploy registry\n");
    for (size_t i = 0; i < d->roles.count; i++) {
        (void)vt_buf_printf(out, "call registry grantRole alice %s\n",
                            d->roles.at[i].text);
    }
    if (d->roles.count > 0) {
        (void)vt_buf_printf(
            out,
            "\ntest only the owner grants and revokes roles\n"
            "call registry grantRole bob %s --as bob => error NotAllowed\n"
            "call registry revokeRole alice %s --as bob => error NotAllowed\n"
            "call registry revokeRole alice %s\n"
            "ask registry hasRole alice %s => false\n",
            d->roles.at[0].text, d->roles.at[0].text, d->roles.at[0].text,
            d->roles.at[0].text);
    }
    each_record(w, put_record_test);
}
