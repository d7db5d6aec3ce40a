/* SPDX-License-Identifier: Apache-2.0
 *
 * libcurl.h - libcurl, loaded on demand. With its thirty dependencies it would
 * double the time in which a command starts, and add 7 MiB to every node.
 *
 * After vt_libcurl_load, call the functions below by their usual names. The C
 * client library is linked with libcurl, and calls it directly.
 */
#ifndef VT_NET_LIBCURL_H
#define VT_NET_LIBCURL_H

#include <vt/status.h>

#include <curl/curl.h>

#define VT_LIBCURL_FILE "libcurl.so.4"

/* Loads and initialises the library, once for the life of the process. Returns
 * VT_OK, or VT_E_IO with the cure; err may be NULL. Thread: any. */
vt_status vt_libcurl_load(struct vt_err *err);

#ifndef VT_CLIENT_LIBRARY
#define VT_LIBCURL_FUNCTIONS(X)                                                \
    X(easy_cleanup)                                                            \
    X(easy_escape)                                                             \
    X(easy_getinfo)                                                            \
    X(easy_header)                                                             \
    X(easy_init)                                                               \
    X(easy_perform)                                                            \
    X(easy_reset)                                                              \
    X(easy_setopt)                                                             \
    X(easy_strerror)                                                           \
    X(free)                                                                    \
    X(getdate)                                                                 \
    X(global_init)                                                             \
    X(slist_append)                                                            \
    X(slist_free_all)                                                          \
    X(version_info)

struct vt_libcurl {
#define VT_LIBCURL_MEMBER(name) __typeof__(curl_##name) *fn_##name;
    VT_LIBCURL_FUNCTIONS(VT_LIBCURL_MEMBER)
#undef VT_LIBCURL_MEMBER
};
extern struct vt_libcurl vt_libcurl;

#undef curl_easy_getinfo
#undef curl_easy_setopt
#define curl_easy_cleanup vt_libcurl.fn_easy_cleanup
#define curl_easy_escape vt_libcurl.fn_easy_escape
#define curl_easy_getinfo vt_libcurl.fn_easy_getinfo
#define curl_easy_header vt_libcurl.fn_easy_header
#define curl_easy_init vt_libcurl.fn_easy_init
#define curl_easy_perform vt_libcurl.fn_easy_perform
#define curl_easy_reset vt_libcurl.fn_easy_reset
#define curl_easy_setopt vt_libcurl.fn_easy_setopt
#define curl_easy_strerror vt_libcurl.fn_easy_strerror
#define curl_free vt_libcurl.fn_free
#define curl_getdate vt_libcurl.fn_getdate
#define curl_global_init vt_libcurl.fn_global_init
#define curl_slist_append vt_libcurl.fn_slist_append
#define curl_slist_free_all vt_libcurl.fn_slist_free_all
#define curl_version_info vt_libcurl.fn_version_info
#endif

#endif
