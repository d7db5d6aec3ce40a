/* SPDX-License-Identifier: Apache-2.0
 *
 * abi-freeze-x.dryrun.c - the draft in vt/dryrun.h, as assertions. Made by
 * tests/abi/make-freeze; compiled, never run. A draft may change, but then its
 * id gets the next number, so that hosts refuse what was built for the old one.
 * When this no longer compiles, change the id and call `make abi-drafts`.
 */
#include <vt/vt.h>

/* rows of a table */
/* clang-format off */
/* NOLINTBEGIN(bugprone-branch-clone,bugprone-sizeof-expression,misc-redundant-expression): generated comparisons of constants */

/* The values for 64 bit, 32 bit, and 32 bit with 64-bit integers on 4 bytes. */
struct vt_freeze_probe {
    char c;
    uint64_t v;
};
#define PICK(lp64, ilp32, i386)                                                \
    (sizeof(void *) == 8                               ? (lp64)                \
     : offsetof(struct vt_freeze_probe, v) == 8 ? (ilp32)               \
                                                : (i386))

#if defined(__GNUC__)
#define SAME_TYPE(have, ...) __builtin_types_compatible_p(have, __VA_ARGS__)
#define SAME_TEXT(have, want) (__builtin_strcmp(have, want) == 0)
#else
#define SAME_TYPE(have, ...) 1
#define SAME_TEXT(have, want) (sizeof(have) == sizeof(want))
#endif

/* offset and size of a member on each kind of machine, then its type */
#define MEMBER(s, m, o64, s64, o32, s32, o386, s386, ...)                      \
    _Static_assert(offsetof(struct s, m) == PICK(o64, o32, o386) &&            \
                       sizeof(((struct s *)0)->m) == PICK(s64, s32, s386) &&   \
                       SAME_TYPE(__typeof__(((struct s *)0)->m), __VA_ARGS__), \
                   #s "." #m)
/* what `size` says of version 1.0, and the least the struct takes */
#define STRUCT(s, last, u64, s64, u32, s32, u386, s386)                        \
    _Static_assert(VT_UPTO(struct s, last) == PICK(u64, u32, u386) &&          \
                       sizeof(struct s) >= PICK(s64, s32, s386),               \
                   #s)
/* passed by value, so it never grows */
#define FROZEN(s, s64, s32, s386)                                              \
    _Static_assert(sizeof(struct s) == PICK(s64, s32, s386), #s)
#define NUMBER(name, value) _Static_assert((name) == (value), #name)
#define STRING(name, text) _Static_assert(SAME_TEXT(name, text), #name)

#define STR_(x) #x
#define STR(x) STR_(x)
_Static_assert(SAME_TEXT(STR(VT_PLUGIN_SYMBOL(stem)), "stem_LTX_vt_plugin_v1"),
               "name of the exported symbol");
_Static_assert(sizeof(enum vt_status_code) == sizeof(vt_status), "status");

MEMBER(vt_svc_dry_run, size, 0, 4, 0, 4, 0, 4, uint32_t);
MEMBER(vt_svc_dry_run, reserved, 4, 4, 4, 4, 4, 4, uint32_t);
STRUCT(vt_svc_dry_run, reserved, 8, 8, 8, 8, 8, 8);

STRING(VT_SVC_DRY_RUN, "x.dryrun/1");
/* NOLINTEND(bugprone-branch-clone,bugprone-sizeof-expression,misc-redundant-expression) */
