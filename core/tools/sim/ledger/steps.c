/* SPDX-License-Identifier: Apache-2.0
 *
 * steps.c - the arguments of steps, and the section [workload] of a scenario.
 *
 * A step reads `CHAIN: GENERATOR NAME=VALUE... [TWIST]`.
 */
#include "base/status.h"
#include "config/ini.h"
#include "sim/ledger/world.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define AMOUNT_DIGITS_MAX 9u

static const char *const twists[VT_TWISTS] = {"", "no-wait", "by-stranger",
                                              "truncated"};

int vt_lsim_take(struct vt_view *list, char separator, struct vt_view *out)
{
    const uint8_t *end;

    if (list->len == 0) {
        return 0;
    }
    end = memchr(list->ptr, separator, list->len);
    *out = vt_view_of(list->ptr,
                      end == NULL ? list->len : (size_t)(end - list->ptr));
    list->ptr += out->len + (end != NULL);
    list->len -= out->len + (end != NULL);
    return 1;
}

int vt_lsim_parameter_at(const struct vt_lsim_generator *generator,
                         uint32_t index, struct lsim_parameter *out)
{
    struct vt_view list = vt_view_str(generator->parameters);

    do {
        if (!vt_lsim_take(&list, ' ', &out->type)) {
            return 0;
        }
    } while (index-- > 0);
    return vt_lsim_take(&out->type, ':', &out->name);
}

/* Returns `count` if the word is not among the names. */
static uint32_t find_word(const char *const *names, uint32_t count,
                          struct vt_view word)
{
    uint32_t i = 0;

    while (i < count && !vt_view_eq(word, vt_view_str(names[i]))) {
        i++;
    }
    return i;
}

/* ---- arguments ----------------------------------------------------------- */

static const char *find_value(const struct vt_lsim_step *step, const char *name)
{
    struct lsim_parameter p;

    for (uint32_t i = 0; vt_lsim_parameter_at(step->generator, i, &p); i++) {
        if (vt_view_eq(p.name, vt_view_str(name))) {
            return step->values[i];
        }
    }
    return "";
}

const char *vt_lsim_word(struct vt_lsim_chain *c, const char *name)
{
    return find_value(vt_lsim_inside(c)->world->step, name);
}

int vt_lsim_is(struct vt_lsim_chain *c, const char *name, const char *word)
{
    return strcmp(vt_lsim_word(c, name), word) == 0;
}

uint32_t vt_lsim_number(struct vt_lsim_chain *c, const char *name)
{
    return (uint32_t)strtoul(vt_lsim_word(c, name), NULL, 10);
}

struct vt_amount vt_lsim_amount(struct vt_lsim_chain *c, const char *name)
{
    return vt_amount_u64(vt_lsim_number(c, name));
}

/* A step without this parameter is Alice's. */
enum vt_lsim_actor vt_lsim_user(struct vt_lsim_chain *c, const char *name)
{
    return (enum vt_lsim_actor)(find_word(vt_lsim_actor_names, VT_LSIM_ACTORS,
                                          vt_view_str(vt_lsim_word(c, name))) %
                                VT_LSIM_ACTORS);
}

struct vt_address vt_lsim_address(struct vt_lsim_chain *c, const char *name)
{
    return c->actors[vt_lsim_user(c, name)];
}

/* Several users may have registered one symbol. */
struct vt_hash vt_lsim_asset(struct vt_lsim_chain *c, const char *name)
{
    const struct vt_address user = vt_lsim_address(c, "by");
    struct vt_hash id = {{0xff}};

    for (uint32_t i = 0; i < c->asset_count; i++) {
        if (vt_lsim_is(c, name, c->assets[i].name)) {
            id = c->assets[i].id;
            if (vt_lsim_balance(c, &user, &id) > 0) {
                break;
            }
        }
    }
    return id;
}

/* ---- writing ------------------------------------------------------------- */

void vt_lsim_step_print(const struct vt_lsim_step *step, struct vt_buf *out)
{
    struct lsim_parameter p;

    (void)vt_buf_printf(out, "%s: %s", vt_lsim_chain_names[step->chain],
                        step->generator->name);
    for (uint32_t i = 0; vt_lsim_parameter_at(step->generator, i, &p); i++) {
        (void)vt_buf_printf(out, " %.*s=%s", (int)p.name.len,
                            (const char *)p.name.ptr, step->values[i]);
    }
    if (step->twist != VT_TWIST_NONE) {
        (void)vt_buf_printf(out, " %s", twists[step->twist]);
    }
}

void vt_lsim_scenario_print(const struct vt_lsim_scenario *s,
                            struct vt_buf *out)
{
    vt_sim_scenario_print(&s->sim, out);
    (void)vt_buf_printf(out, "\n[workload]\nsubchains = %u\n", s->subchains);
    if (s->late_subchains > 0) {
        (void)vt_buf_printf(out, "late = %u\n", s->late_subchains);
    }
    if (s->has_uninformed_node) {
        (void)vt_buf_printf(out, "uninformed = last\n");
    }
    for (uint32_t i = 0; i < s->step_count; i++) {
        (void)vt_buf_printf(out, "step = ");
        vt_lsim_step_print(&s->steps[i], out);
        (void)vt_buf_printf(out, "\n");
    }
}

/* ---- reading ------------------------------------------------------------- */

static int consists_of(struct vt_view text, uint8_t first, uint8_t last)
{
    for (size_t i = 0; i < text.len; i++) {
        if (text.ptr[i] < first || text.ptr[i] > last) {
            return 0;
        }
    }
    return text.len > 0 && text.len < VT_LSIM_WORD_MAX;
}

static int has_type(struct vt_view value, struct vt_view type)
{
    struct vt_view word;

    if (vt_view_eq(type, vt_view_str("user"))) {
        return find_word(vt_lsim_actor_names, VT_LSIM_USERS, value) <
               VT_LSIM_USERS;
    }
    if (vt_view_eq(type, vt_view_str("amount"))) {
        return consists_of(value, '0', '9') && value.len <= AMOUNT_DIGITS_MAX;
    }
    if (vt_view_eq(type, vt_view_str("asset")) ||
        vt_view_eq(type, vt_view_str("parent-asset"))) {
        return consists_of(value, 'A', 'Z');
    }
    while (vt_lsim_take(&type, '|', &word)) {
        if (vt_view_eq(word, value)) {
            return 1;
        }
    }
    return 0;
}

static const struct vt_lsim_generator *find_generator(struct vt_view name)
{
    for (uint32_t i = 0; i < VT_LSIM_KINDS; i++) {
        for (const struct vt_lsim_generator *g = vt_lsim_kinds[i].generators;
             g->name != NULL; g++) {
            if (vt_view_eq(name, vt_view_str(g->name))) {
                return g;
            }
        }
    }
    return NULL;
}

static vt_status read_arguments(struct vt_view text, struct vt_lsim_step *step,
                                struct vt_err *err)
{
    struct lsim_parameter p;
    struct vt_view value;
    struct vt_view name;

    for (uint32_t i = 0; vt_lsim_parameter_at(step->generator, i, &p); i++) {
        if (!vt_lsim_take(&text, ' ', &value) ||
            !vt_lsim_take(&value, '=', &name) || !vt_view_eq(name, p.name) ||
            !has_type(value, p.type)) {
            return vt_err_set(err, VT_E_INVALID,
                              "argument %u of %s must be %.*s=%.*s", i + 1,
                              step->generator->name, (int)p.name.len,
                              (const char *)p.name.ptr, (int)p.type.len,
                              (const char *)p.type.ptr);
        }
        memcpy(step->values[i], value.ptr, value.len);
    }
    step->twist = (enum vt_lsim_twist)find_word(twists, VT_TWISTS, text);
    return step->twist < VT_TWISTS
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "only no-wait, by-stranger or truncated may follow "
                            "the arguments");
}

vt_status vt_lsim_step_read(struct vt_view text, struct vt_lsim_step *step,
                            struct vt_err *err)
{
    struct vt_view word = {0};

    memset(step, 0, sizeof *step);
    (void)vt_lsim_take(&text, ':', &word);
    step->chain = find_word(vt_lsim_chain_names, VT_LSIM_CHAINS_MAX, word);
    if (step->chain == VT_LSIM_CHAINS_MAX || !vt_lsim_take(&text, ' ', &word) ||
        word.len > 0 || !vt_lsim_take(&text, ' ', &word)) {
        return vt_err_set(err, VT_E_INVALID,
                          "a step begins with `main: `, `gold: ` or `silver: ` "
                          "and a generator");
    }
    step->generator = find_generator(word);
    if (step->generator == NULL) {
        return vt_err_set(err, VT_E_INVALID,
                          "this build has no generator %.*s; `vtchain sim "
                          "--workload list` shows them",
                          (int)word.len, (const char *)word.ptr);
    }
    if (step->generator->scope ==
        (step->chain == 0 ? VT_ON_SUBCHAIN : VT_ON_PARENT)) {
        return vt_err_set(err, VT_E_INVALID, "%s runs only on %s",
                          step->generator->name,
                          step->chain == 0 ? "a subchain" : "main");
    }
    return read_arguments(text, step, err);
}

static vt_status read_workload_row(struct vt_lsim_scenario *s, const char *key,
                                   const char *value, struct vt_err *err)
{
    vt_status status;

    if (strcmp(key, "subchains") == 0 && s->step_count == 0 &&
        s->late_subchains == 0 && strlen(value) == 1 &&
        consists_of(vt_view_str(value), '0', '2')) {
        s->subchains = (uint32_t)(value[0] - '0');
        return VT_OK;
    }
    if (strcmp(key, "late") == 0 && strlen(value) == 1 &&
        consists_of(vt_view_str(value), '0', (uint8_t)('0' + s->subchains))) {
        s->late_subchains = (uint32_t)(value[0] - '0');
        return VT_OK;
    }
    if (strcmp(key, "uninformed") == 0 && strcmp(value, "last") == 0) {
        s->has_uninformed_node = 1;
        return VT_OK;
    }
    if (strcmp(key, "step") != 0 || s->step_count == VT_LSIM_STEPS_MAX) {
        return vt_err_set(err, VT_E_INVALID,
                          "[workload] has `subchains`, from 0 to 2, then "
                          "`late`, up to that number, and "
                          "at most %u rows `step`",
                          VT_LSIM_STEPS_MAX);
    }
    status =
        vt_lsim_step_read(vt_view_str(value), &s->steps[s->step_count], err);
    if (status == VT_OK && s->steps[s->step_count++].chain > s->subchains) {
        return vt_err_set(err, VT_E_INVALID,
                          "the run lacks this chain; raise `subchains`");
    }
    return status;
}

static vt_status read_row(void *ctx, const char *section, const char *key,
                          const char *value, const char *where,
                          struct vt_err *err)
{
    struct vt_lsim_scenario *s = ctx;

    if (strcmp(section, "workload") != 0) {
        return vt_sim_scenario_row(&s->sim, section, key, value, where, err);
    }
    return read_workload_row(s, key, value, err) == VT_OK
               ? VT_OK
               : vt_err_wrap(err, "%s", where);
}

vt_status vt_lsim_scenario_read(const char *path, struct vt_lsim_scenario *out,
                                struct vt_err *err)
{
    vt_sim_scenario_init(&out->sim);
    out->subchains = out->late_subchains = out->step_count = 0;
    out->has_uninformed_node = 0;
    return vt_ini_read(path, read_row, out, err);
}

static vt_status note_workload(void *ctx, const char *section, const char *key,
                               const char *value, const char *where,
                               struct vt_err *err)
{
    (void)key, (void)value, (void)where, (void)err;
    *(int *)ctx |= strcmp(section, "workload") == 0;
    return VT_OK;
}

int vt_lsim_is_scenario(const char *path)
{
    struct vt_err err = VT_ERR_INIT;
    struct stat info;
    int has_workload = 0;

    /* A pipe could not be read a second time. */
    if (stat(path, &info) == 0 && S_ISREG(info.st_mode)) {
        (void)vt_ini_read(path, note_workload, &has_workload, &err);
    }
    return has_workload;
}
