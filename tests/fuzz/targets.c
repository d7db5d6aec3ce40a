/* SPDX-License-Identifier: Apache-2.0
 *
 * targets.c - the list of fuzz targets and what they share.
 */
#include "fuzz/targets.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "ledger/module.h"
#include "support/codec.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void vt_fuzz_must(int holds, const char *law)
{
    if (!holds) {
        (void)fprintf(stderr, "broken: %s\n", law);
        abort();
    }
}

char *vt_fuzz_text(struct vt_view bytes)
{
    char *text = vt_alloc(bytes.len + 1);

    vt_fuzz_must(text != NULL, "memory is there");
    if (bytes.len > 0) {
        memcpy(text, bytes.ptr, bytes.len);
    }
    return text;
}

/* What a decoder accepts is what its encoder makes. */
static void run_codec(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    struct vt_buf out = VT_BUF_INIT(bytes.len + 65536u);

    if (vt_codec_again(vt_codec_find(self->name), bytes, &out) == VT_OK) {
        vt_fuzz_must(vt_view_eq(vt_buf_view(&out), bytes),
                     "accepted bytes are what is encoded");
    }
    vt_buf_fini(&out);
}

/* The same for every record of every schema, so new modules need no target. */
static void run_records(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    struct vt_buf out = VT_BUF_INIT(bytes.len + 65536u);

    for (size_t i = 0; vt_record_types[i] != NULL; i++) {
        const struct vt_codec codec = {self->name, NULL, vt_record_types[i]};

        vt_buf_clear(&out);
        vt_fuzz_must(vt_codec_again(&codec, bytes, &out) != VT_OK ||
                         vt_view_eq(vt_buf_view(&out), bytes),
                     "accepted bytes are what is encoded");
    }
    vt_buf_fini(&out);
}

const struct vt_fuzz_target vt_fuzz_targets[] = {
    {"records", run_records},
    {"tx", run_codec},
    {"transfer", run_codec},
    {"asset_register", run_codec},
    {"asset_issue", run_codec},
    {"switch", run_codec},
    {"ready", run_codec},
    {"candidate", run_codec},
    {"evidence", run_codec},
    {"handoff", run_codec},
    {"header", run_codec},
    {"block", run_codec},
    {"block_body", vt_fuzz_block_body},
    {"frame", run_codec},
    {"hello", run_codec},
    {"consensus_msg", run_codec},
    {"compact", run_codec},
    {"account_entry", run_codec},
    {"balance_entry", run_codec},
    {"asset_entry", run_codec},
    {"stake_entry", run_codec},
    {"nominee_entry", run_codec},
    {"state_proof", vt_fuzz_state_proof},
    {"address", vt_fuzz_address},
    {"amount", vt_fuzz_amount},
    {"hex", vt_fuzz_hex},
    {"log_quote", vt_fuzz_log_quote},
    {"switch_list", vt_fuzz_switch_list},
    {"json", vt_fuzz_json},
    {"trace", vt_fuzz_trace},
    {"http_head", vt_fuzz_http_head},
    {"backup", vt_fuzz_backup},
    {"grant", vt_fuzz_grant},
    {"token", vt_fuzz_token},
    {"page", vt_fuzz_page},
    {"postings", vt_fuzz_postings},
    {"statement", vt_fuzz_statement},
    {"vote_record", vt_fuzz_vote_record},
    {"ethereum_tx", vt_fuzz_ethereum_tx},
    {"manifest", vt_fuzz_manifest},
    {"plugins", vt_fuzz_plugins},
    {"crl", vt_fuzz_crl},
    {"chain", vt_fuzz_chain},
    {"net_host", vt_fuzz_net_host},
    {"ini", vt_fuzz_ini},
    {"chain_config", vt_fuzz_chain_config},
    {"option", vt_fuzz_option},
    {"text_file", vt_fuzz_text_file},
    {"typed", vt_fuzz_typed},
    {"effects", vt_fuzz_effects},
    {"client", vt_fuzz_client},
#ifdef VT_FUZZ_MULTISIG
    {"multisig", vt_fuzz_multisig},
#endif
    {"interface", vt_fuzz_interface},
#ifdef VT_FUZZ_SOLIDITY
    {"solidity", vt_fuzz_solidity},
#endif
    {"contract_test", vt_fuzz_contract_test},
    {"csv", vt_fuzz_csv},
    {"xlsx", vt_fuzz_xlsx},
    {"encrypted", vt_fuzz_encrypted},
    {"mnemonic", vt_fuzz_mnemonic},
    {"chunk_list", vt_fuzz_chunk_list},
    {"file_path", vt_fuzz_file_path},
    {"submit_batch", vt_fuzz_submit_batch},
    {"file_pass", vt_fuzz_file_pass},
    {"archive_object", vt_fuzz_archive_object},
    {"archive_record", vt_fuzz_archive_record},
    {"archive_note", vt_fuzz_archive_note},
    {"history_frame", vt_fuzz_history_frame},
    {"s3_credentials", vt_fuzz_s3_credentials},
    {"feed", vt_fuzz_feed},
    {"sim_step", vt_fuzz_sim_step},
    {"bundle", vt_fuzz_bundle},
    {"description", vt_fuzz_description},
};
const size_t vt_fuzz_target_count =
    sizeof vt_fuzz_targets / sizeof vt_fuzz_targets[0];

const struct vt_fuzz_target *vt_fuzz_find(const char *name)
{
    for (size_t i = 0; i < vt_fuzz_target_count; i++) {
        if (strcmp(vt_fuzz_targets[i].name, name) == 0) {
            return &vt_fuzz_targets[i];
        }
    }
    return NULL;
}
