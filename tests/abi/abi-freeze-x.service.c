/* SPDX-License-Identifier: Apache-2.0
 *
 * abi-freeze-x.service.c - the draft in vt/service.h, as assertions. Made by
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

MEMBER(vt_sv_event, size, 0, 4, 0, 4, 0, 4, uint32_t);
MEMBER(vt_sv_event, reserved, 4, 4, 4, 4, 4, 4, uint32_t);
MEMBER(vt_sv_event, number, 8, 8, 8, 8, 8, 8, uint64_t);
MEMBER(vt_sv_event, chain, 16, 8, 16, 4, 16, 4, const char *);
MEMBER(vt_sv_event, name, 24, 8, 20, 4, 20, 4, const char *);
MEMBER(vt_sv_event, id, 32, 8, 24, 4, 24, 4, const char *);
MEMBER(vt_sv_event, data, 40, 16, 28, 8, 28, 8, struct vt_view);
STRUCT(vt_sv_event, data, 56, 56, 36, 40, 36, 36);

MEMBER(vt_sv_feed, size, 0, 4, 0, 4, 0, 4, uint32_t);
MEMBER(vt_sv_feed, reserved, 4, 4, 4, 4, 4, 4, uint32_t);
MEMBER(vt_sv_feed, taken, 8, 8, 8, 4, 8, 4, void (*)(const struct vt_sv_feed *feed, uint64_t number));
MEMBER(vt_sv_feed, report, 16, 8, 12, 4, 12, 4, void (*)(const struct vt_sv_feed *feed, const char *failure));
MEMBER(vt_sv_feed, seek, 24, 8, 16, 4, 16, 4, void (*)(const struct vt_sv_feed *feed, uint64_t height));
MEMBER(vt_sv_feed, path, 32, 8, 20, 4, 20, 4, const char *);
STRUCT(vt_sv_feed, path, 40, 40, 24, 24, 24, 24);

MEMBER(vt_service, size, 0, 4, 0, 4, 0, 4, uint32_t);
MEMBER(vt_service, flags, 4, 4, 4, 4, 4, 4, uint32_t);
MEMBER(vt_service, create, 8, 8, 8, 4, 8, 4, vt_status (*)(const struct vt_host *host, const struct vt_cfg *cfg, const struct vt_sv_feed *feed, struct vt_sv **out, struct vt_err *err));
MEMBER(vt_service, destroy, 16, 8, 12, 4, 12, 4, void (*)(struct vt_sv *sv));
MEMBER(vt_service, put, 24, 8, 16, 4, 16, 4, vt_status (*)(struct vt_sv *sv, const struct vt_sv_event *event));
STRUCT(vt_service, put, 32, 32, 20, 20, 20, 20);

STRING(VT_IF_SERVICE, "x.service/1");
NUMBER(VT_SV_INDEX, 1);
/* NOLINTEND(bugprone-branch-clone,bugprone-sizeof-expression,misc-redundant-expression) */
