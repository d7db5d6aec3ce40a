/* SPDX-License-Identifier: Apache-2.0
 *
 * targets.h - the fuzz targets: each takes any bytes and aborts when a law of
 * its decoder is broken. The same functions run over the committed corpora in
 * check_fuzz and without end in libfuzzer.c.
 */
#ifndef VT_TESTS_FUZZ_TARGETS_H
#define VT_TESTS_FUZZ_TARGETS_H

#include "base/buf.h"

struct vt_fuzz_target {
    const char *name; /* folder in tests/fuzz/corpus */
    void (*run)(const struct vt_fuzz_target *self, struct vt_view bytes);
};

extern const struct vt_fuzz_target vt_fuzz_targets[];
extern const size_t vt_fuzz_target_count;

/* By name; NULL when there is none. */
const struct vt_fuzz_target *vt_fuzz_find(const char *name);

/* Abort with the law's text when it does not hold. */
void vt_fuzz_must(int holds, const char *law);

/* Bytes as text: cut at the first NUL and ended by one; vt_free it. */
char *vt_fuzz_text(struct vt_view bytes);

/* client.c */
void vt_fuzz_client(const struct vt_fuzz_target *self, struct vt_view bytes);

/* multisig.c */
void vt_fuzz_multisig(const struct vt_fuzz_target *self, struct vt_view bytes);

/* interface.c */
void vt_fuzz_interface(const struct vt_fuzz_target *self, struct vt_view bytes);

/* solidity.c */
void vt_fuzz_solidity(const struct vt_fuzz_target *self, struct vt_view bytes);

/* contract_test.c */
void vt_fuzz_contract_test(const struct vt_fuzz_target *self,
                           struct vt_view bytes);

/* input.c */
void vt_fuzz_text_file(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_typed(const struct vt_fuzz_target *self, struct vt_view bytes);

/* bundle.c */
void vt_fuzz_bundle(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_sim_step(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_feed(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_description(const struct vt_fuzz_target *self,
                         struct vt_view bytes);

/* csv.c */
void vt_fuzz_csv(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_xlsx(const struct vt_fuzz_target *self, struct vt_view bytes);

/* files.c */
void vt_fuzz_chunk_list(const struct vt_fuzz_target *self,
                        struct vt_view bytes);
void vt_fuzz_file_pass(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_submit_batch(const struct vt_fuzz_target *self,
                          struct vt_view bytes);
void vt_fuzz_file_path(const struct vt_fuzz_target *self, struct vt_view bytes);

/* archive.c */
void vt_fuzz_archive_object(const struct vt_fuzz_target *self,
                            struct vt_view bytes);
void vt_fuzz_archive_record(const struct vt_fuzz_target *self,
                            struct vt_view bytes);
void vt_fuzz_archive_note(const struct vt_fuzz_target *self,
                          struct vt_view bytes);
void vt_fuzz_history_frame(const struct vt_fuzz_target *self,
                           struct vt_view bytes);
void vt_fuzz_s3_credentials(const struct vt_fuzz_target *self,
                            struct vt_view bytes);

/* encrypted.c */
void vt_fuzz_encrypted(const struct vt_fuzz_target *self, struct vt_view bytes);

/* ethereum.c */
void vt_fuzz_ethereum_tx(const struct vt_fuzz_target *self,
                         struct vt_view bytes);

/* mnemonic.c */
void vt_fuzz_mnemonic(const struct vt_fuzz_target *self, struct vt_view bytes);

/* page.c */
void vt_fuzz_page(const struct vt_fuzz_target *self, struct vt_view bytes);

/* trace.c */
void vt_fuzz_trace(const struct vt_fuzz_target *self, struct vt_view bytes);

/* certificates.c */
void vt_fuzz_chain(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_crl(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_net_host(const struct vt_fuzz_target *self, struct vt_view bytes);

/* text.c, http.c, proof.c, plugin.c, effects.c */
void vt_fuzz_effects(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_address(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_amount(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_hex(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_log_quote(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_switch_list(const struct vt_fuzz_target *self,
                         struct vt_view bytes);
void vt_fuzz_json(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_http_head(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_backup(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_token(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_grant(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_postings(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_statement(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_vote_record(const struct vt_fuzz_target *self,
                         struct vt_view bytes);
void vt_fuzz_ini(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_chain_config(const struct vt_fuzz_target *self,
                          struct vt_view bytes);
void vt_fuzz_option(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_manifest(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_plugins(const struct vt_fuzz_target *self, struct vt_view bytes);
void vt_fuzz_block_body(const struct vt_fuzz_target *self,
                        struct vt_view bytes);
void vt_fuzz_state_proof(const struct vt_fuzz_target *self,
                         struct vt_view bytes);

#endif
