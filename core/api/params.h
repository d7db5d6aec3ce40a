/* SPDX-License-Identifier: Apache-2.0
 *
 * params.h - the rows of the generated method table, and the reader of their
 * parameters. Thread: any.
 */
#ifndef VT_API_PARAMS_H
#define VT_API_PARAMS_H

#include "api/args.h"
#include "api/grants.h"

/* PARAM_TYPES in core/tools/generate/methods.py gives the C type of each. */
enum vt_param_type {
    VT_PARAM_JSON, /* the handler reads it from args->json */
    VT_PARAM_STRING,
    VT_PARAM_INTEGER,
    VT_PARAM_BOOL,
    VT_PARAM_HEX,
    VT_PARAM_HASH,
    VT_PARAM_ADDRESS,
    VT_PARAM_STAGE,
    VT_PARAM_PLACE
};

struct vt_param {
    const char *name;
    const char *form; /* what is allowed, for error messages */
    enum vt_param_type type;
    int is_required;
    size_t offset, given_offset; /* in struct vt_args */
    uint64_t min, max;           /* of an integer or a length in bytes */
    uint64_t fallback;           /* of an optional integer */
    int (*check)(struct vt_view text);
};

/* Who may call a method. One that declares nothing is refused to everybody. */
enum vt_method_access {
    /* a caller with this right on the chain in the parameter `chain` */
    VT_ACCESS_READ = VT_RIGHT_READ,
    VT_ACCESS_SUBMIT = VT_RIGHT_SUBMIT,
    VT_ACCESS_SUBSCRIBE = VT_RIGHT_SUBSCRIBE,
    VT_ACCESS_ADMINISTER = VT_RIGHT_ADMINISTER,
    /* a caller that may read all chains; others get an empty array */
    VT_ACCESS_ALL_CHAINS = 64,
    /* anybody: the method leaves out what the caller may not read */
    VT_ACCESS_PUBLIC = 32
};

/* Which proofs of the state a method gives. */
enum vt_own_proofs {
    VT_OWN_PROOFS_ON_REQUEST, /* with the parameter `proof` */
    VT_OWN_PROOFS_ALWAYS,
    VT_OWN_PROOFS_OF_ENTRIES, /* everybody may have those of entries that exist
                               */
    VT_OWN_PROOFS_NEVER       /* its `proof` is another kind */
};

struct vt_own;
/* Returns NULL, or a static text that says why the call is refused. */
typedef const char *vt_own_check(const struct vt_own *own,
                                 struct vt_args *args);
/* Adds "result" to a response, and may leave it open. Returns 0 to refuse. */
typedef int vt_own_trim(const struct vt_own *own, const struct vt_json *result,
                        struct vt_json_maker *m);

/* What the right `own` allows of a method; see README.md. Any may be NULL. */
struct vt_own_rule {
    const char *param;  /* it must be the caller's address */
    const char *member; /* or else this path in the result, unless it is null */
    int param_is_optional;
    enum vt_own_proofs proofs;
    vt_own_check *check;
    vt_own_trim *trim;
};

struct vt_call;
struct vt_method {
    const char *name;
    enum vt_method_access access;
    int reads_state;
    const struct vt_own_rule *own; /* NULL: that right does not allow it */
    void (*fn)(struct vt_call *call, struct vt_args *args);
    const struct vt_param
        *params; /* in positional order; the last has no name */
};

struct vt_param_error {
    char name[64]; /* empty if `params` as a whole is wrong */
    char allowed[256];
    char message[512];
};

/* Turns an array of positional parameters into an object, which the caller
 * frees. A null leaves its parameter out. Returns VT_OK, VT_E_NOMEM, or
 * VT_E_INVALID and fills error. */
vt_status vt_params_name(const struct vt_method *method,
                         const struct vt_json *array, struct vt_json **out,
                         struct vt_param_error *error);
/* Reads the object json, which may be NULL, into out, which borrows from it.
 * Returns VT_OK, or VT_E_INVALID and fills error. Call vt_args_fini in both
 * cases. */
vt_status vt_args_read(const struct vt_method *method,
                       const struct vt_json *json, struct vt_args *out,
                       struct vt_param_error *error);
void vt_args_fini(struct vt_args *args);

#endif
