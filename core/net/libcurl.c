/* SPDX-License-Identifier: Apache-2.0
 *
 * libcurl.c - see libcurl.h.
 */
#include "net/libcurl.h"

#include "base/status.h"

#include <dlfcn.h>
#include <pthread.h>
#include <string.h>

static int is_loaded;

#ifdef VT_CLIENT_LIBRARY
static int find_functions(void)
{
    return 1;
}
#else
struct vt_libcurl vt_libcurl;

static int find_functions(void)
{
#define SYMBOL(name) {"curl_" #name, (void *)&vt_libcurl.fn_##name},
    const struct {
        const char *name;
        void *to;
    } symbols[] = {VT_LIBCURL_FUNCTIONS(SYMBOL)};
    void *library = dlopen(VT_LIBCURL_FILE, RTLD_NOW | RTLD_LOCAL);

    for (size_t i = 0; i < sizeof symbols / sizeof symbols[0]; i++) {
        void *symbol = library == NULL ? NULL : dlsym(library, symbols[i].name);

        if (symbol == NULL) {
            return 0;
        }
        memcpy(symbols[i].to, (const void *)&symbol, sizeof symbol);
    }
    return 1;
}
#endif

static void load(void)
{
    is_loaded =
        find_functions() && curl_global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK;
}

vt_status vt_libcurl_load(struct vt_err *err)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    (void)pthread_once(&once, load);
    return is_loaded
               ? VT_OK
               : vt_err_set(err, VT_E_IO,
                            "cannot load " VT_LIBCURL_FILE "; install libcurl");
}
