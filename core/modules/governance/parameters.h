/* SPDX-License-Identifier: Apache-2.0
 *
 * parameters.h - the meaning and the unit of each parameter that governors can
 * change, and its values as people read and type them.
 *
 * No rule depends on this. Arguments are borrowed. Thread: any.
 */
#ifndef VT_MODULES_GOVERNANCE_PARAMETERS_H
#define VT_MODULES_GOVERNANCE_PARAMETERS_H

#include "config/value.h"
#include "ledger/ledger.h"

struct vt_phrase {
    const char *en, *zh;
};

struct vt_native_assets {
    const char *token, *gas; /* the symbols */
    uint32_t token_decimals, gas_decimals;
};

/* Its strings are static, or borrowed from the assets. */
struct vt_parameter {
    const struct vt_key *key; /* NULL if its type is unknown */
    struct vt_phrase meaning; /* NULL for one that governors cannot change */
    /* NULL unless the value is a number in one unit. An INI file has such a
     * number times 10 to the power of `decimals`, unless its type is text. */
    struct vt_phrase unit;
    uint32_t decimals;
};

/* A value for people: a number and its unit, or else only words. */
struct vt_reading {
    char number[64]; /* empty if there is none */
    char en[VT_VALUE_SIZE], zh[VT_VALUE_SIZE];
};

struct vt_native_assets vt_native_assets_of(const struct vt_rules *rules);
/* `name` is SECTION.KEY in any letter case. If `assets` is all zeros, an amount
 * has no unit. */
struct vt_parameter vt_parameter_find(const struct vt_native_assets *assets,
                                      const char *name);
/* `value` is as in an amendment. One that a chain would not understand stays as
 * it is, without a unit. */
struct vt_reading vt_parameter_show(const struct vt_parameter *p,
                                    const char *value);
/* Whether the text ends with the parameter's unit, as "0.005 BVG" does. */
bool vt_parameter_names_unit(const struct vt_parameter *p, const char *typed);
/* Rewrites a value for an amendment. A number is in the parameter's unit,
 * whether or not it names it. On failure, `advice` says what to enter. */
bool vt_parameter_read(const struct vt_parameter *p, const char *typed,
                       char out[VT_VALUE_SIZE], struct vt_reading *advice);

#endif
