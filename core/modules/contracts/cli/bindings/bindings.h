/* SPDX-License-Identifier: Apache-2.0
 *
 * bindings.h - writes a typed client from a contract's interface. README.md
 * describes the model and the templates.
 *
 * Arguments are borrowed. A function returns VT_OK; VT_E_INVALID if the
 * interface can have no bindings; VT_E_LIMIT or VT_E_NOMEM; or VT_E_INTERNAL
 * for a fault in a template. `err` has the cause. Thread: any.
 */
#ifndef VT_MODULES_CONTRACTS_CLI_BINDINGS_BINDINGS_H
#define VT_MODULES_CONTRACTS_CLI_BINDINGS_BINDINGS_H

#include "json/json.h"
#include "modules/contracts/interface.h"

#define VT_BINDING_LANGUAGES "typescript|python|java|csharp|go|c|solidity"

/* The build makes these from the files LANGUAGE.tmpl. */
extern const char vt_template_c_bindings[], vt_template_csharp_bindings[],
    vt_template_go_bindings[], vt_template_java_bindings[],
    vt_template_python_bindings[], vt_template_solidity_bindings[],
    vt_template_typescript_bindings[];

/* Describes an interface for the templates of all languages. `package` is names
 * with dots between them, or "" for the default. The caller frees *out, also
 * after an error. */
vt_status vt_bindings_model(const struct vt_interface *interface,
                            const char *package, struct vt_json **out,
                            struct vt_err *err);
/* Appends one part of a template, filled from the model. */
vt_status vt_bindings_render(const char *source, const char *part,
                             const struct vt_json *model, struct vt_buf *out,
                             struct vt_err *err);

#endif
