/* SPDX-License-Identifier: Apache-2.0
 *
 * certificates.c - fuzz targets for X.509 files and the input of `vtchain net`.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "base/utf8.h"
#include "cli/net/net_hosts.h"
#include "fuzz/targets.h"
#include "identity/pem_file.h"

#include <string.h>

/* The same text as a Windows editor might save it: indented UTF-16 with CRLF.
 */
static void resave(struct vt_view text, struct vt_buf *out)
{
    (void)vt_buf_put(out, "\xff\xfe", 2);
    for (size_t i = 0; i < text.len; i++) {
        if (text.ptr[i] == '\n') {
            (void)vt_buf_put(out, " \0\r\0\n\0\t\0", 8);
        } else {
            (void)vt_buf_put_u8(out, text.ptr[i]);
            (void)vt_buf_put_u8(out, 0);
        }
    }
}

static int count_crls(struct vt_view bytes)
{
    STACK_OF(X509_CRL) *crls = NULL;
    const int count = vt_x509_parse_crls("crl", bytes, &crls, NULL) == VT_OK
                          ? sk_X509_CRL_num(crls)
                          : 0;

    sk_X509_CRL_pop_free(crls, X509_CRL_free);
    return count;
}

void vt_fuzz_crl(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    struct vt_buf pem = VT_BUF_INIT(8 * VT_PEM_MAX);
    struct vt_buf resaved = VT_BUF_INIT(32 * VT_PEM_MAX);
    struct vt_err err = VT_ERR_INIT;
    STACK_OF(X509_CRL) *crls = NULL;
    size_t last = 0;
    size_t cut = 0;

    (void)self;
    if (vt_x509_parse_crls("crl", bytes, &crls, &err) != VT_OK) {
        vt_fuzz_must(strncmp(err.text, "crl:", 4) == 0,
                     "a refusal names the file");
        return;
    }
    vt_fuzz_must(sk_X509_CRL_num(crls) > 0, "an accepted file holds a CRL");
    for (int i = 0; i < sk_X509_CRL_num(crls); i++) {
        last = pem.len;
        (void)vt_pem_put_crl(&pem, sk_X509_CRL_value(crls, i), NULL);
    }
    resave(vt_buf_view(&pem), &resaved);
    vt_fuzz_must(count_crls(vt_buf_view(&resaved)) == sk_X509_CRL_num(crls),
                 "encoding and white space do not matter");
    for (size_t i = 0; i < bytes.len; i++) {
        cut = cut * 31 + bytes.ptr[i];
    }
    cut = last + 1 + cut % (pem.len - last - 2);
    vt_fuzz_must(count_crls(vt_view_of(pem.data, cut)) == 0,
                 "a file that ends inside a CRL is refused");
    sk_X509_CRL_pop_free(crls, X509_CRL_free);
    vt_buf_fini(&resaved);
    vt_buf_fini(&pem);
}

/* Certificates, bundles and requests share the parser of CRLs. */
void vt_fuzz_chain(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    STACK_OF(X509) *certs = NULL;
    STACK_OF(X509) *sorted = NULL;
    X509_REQ *request = NULL;

    (void)self;
    (void)vt_x509_parse_request("request", bytes, &request, NULL);
    X509_REQ_free(request);
    if (vt_x509_parse_certs("chain", bytes, &certs, NULL) != VT_OK) {
        return;
    }
    sorted = sk_X509_dup(certs);
    vt_x509_sort_chain(sorted);
    for (int i = 0; i < sk_X509_num(certs); i++) {
        X509 *cert = sk_X509_value(certs, i);
        struct vt_cert_info info;

        vt_cert_info_of(cert, &info);
        vt_fuzz_must(vt_utf8_is_plain(vt_view_str(info.organisation)) &&
                         vt_utf8_is_plain(vt_view_str(info.issuer)),
                     "names are safe to show");
        vt_fuzz_must(i > 0 || info.is_ca || sk_X509_value(sorted, 0) == cert,
                     "an end entity at the front stays there");
    }
    for (int i = 0; i < sk_X509_num(certs); i++) {
        vt_fuzz_must(sk_X509_delete_ptr(sorted, sk_X509_value(certs, i)) !=
                         NULL,
                     "sorting loses no certificate");
    }
    sk_X509_free(sorted);
    sk_X509_pop_free(certs, X509_free);
}

void vt_fuzz_net_host(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_net_host host;
    struct vt_net_host again;
    char text[VT_NET_HOST_TEXT];

    (void)self;
    if (vt_net_host_parse(bytes, &host, NULL) != VT_OK &&
        vt_net_request_parse(bytes, &host, &err) != VT_OK) {
        vt_fuzz_must(err.text[0] != '\0', "a refusal says why");
        return;
    }
    vt_fuzz_must(strpbrk(vt_net_host_format(&host, text), "/;#,' \r\n") ==
                         NULL &&
                     host.name[0] != '.',
                 "a host is safe in paths, INI files and commands");
    vt_fuzz_must(vt_net_host_parse(vt_view_str(text), &again, NULL) == VT_OK &&
                     strcmp(again.name, host.name) == 0 &&
                     strcmp(again.address, host.address) == 0 &&
                     again.port == host.port && again.api_port == host.api_port,
                 "a formatted host parses to the same host");
}
