/* SPDX-License-Identifier: Apache-2.0
 *
 * abi-witness-1.3.c - all public types of ABI 1.3 as the parameters of one
 * function. Made by tests/abi/make-witness; compiled with today's headers and
 * compared with abi-witness-1.3.xml by abidiff. Until ABI 1.3 is released
 * `make abi-baseline` rewrites both, afterwards they are never edited.
 */
#include <vt/vt.h>

/* one parameter a line */
/* clang-format off */
VT_EXPORT void vt_abi_witness(
    struct vt_ad_signer *a1,
    struct vt_ad_args *a2,
    struct vt_ad_vault *a3,
    struct vt_ad_address *a4,
    struct vt_ad_coin *a5,
    struct vt_ad_output *a6,
    struct vt_ad_payout *a7,
    struct vt_ad_costs *a8,
    struct vt_ad_scan *a9,
    struct vt_ad_scanned *a10,
    enum vt_ad_event_kind *a11,
    enum vt_ad_wait *a12,
    struct vt_ad_event *a13,
    struct vt_ad_collection *a14,
    struct vt_ad_audit *a15,
    struct vt_adapter *a16,
    struct vt_member *a17,
    struct vt_cs_epoch *a18,
    struct vt_cs_header *a19,
    struct vt_ev *a20,
    enum vt_ev_type *a21,
    struct vt_ev_timer *a22,
    struct vt_ev_recv *a23,
    struct vt_ev_done *a24,
    struct vt_ev_block *a25,
    struct vt_ev_applied *a26,
    struct vt_ev_peer *a27,
    struct vt_ev_txs *a28,
    struct vt_ev_seal *a29,
    struct vt_ev_bytes *a30,
    struct vt_ev_anchor *a31,
    struct vt_eff *a32,
    enum vt_eff_type *a33,
    struct vt_eff_persist *a34,
    enum vt_send_class *a35,
    struct vt_eff_send *a36,
    struct vt_eff_timer *a37,
    struct vt_eff_build *a38,
    struct vt_eff_batch *a39,
    struct vt_eff_lanes *a40,
    struct vt_eff_join *a41,
    struct vt_eff_block *a42,
    struct vt_eff_sign *a43,
    struct vt_eff_prove *a44,
    struct vt_verify_item *a45,
    struct vt_eff_verify *a46,
    struct vt_eff_commit *a47,
    struct vt_eff_fetch *a48,
    enum vt_cs_stage *a49,
    struct vt_eff_stage *a50,
    struct vt_eff_accuse *a51,
    struct vt_eff_evidence *a52,
    struct vt_eff_head *a53,
    struct vt_eff_work *a54,
    struct vt_eff_metric *a55,
    struct vt_eff_text *a56,
    struct vt_out *a57,
    struct vt_slot *a58,
    struct vt_cs_start *a59,
    enum vt_finality *a60,
    enum vt_quorum *a61,
    struct vt_consensus *a62,
    enum vt_sv_endpoint_kind *a63,
    enum vt_sv_right *a64,
    struct vt_sv_endpoint *a65,
    struct vt_sv_request *a66,
    struct vt_sv_response *a67,
    struct vt_sv_api *a68,
    struct vt_extension *a69,
    struct vt_host *a70,
    enum vt_log_level *a71,
    struct vt_svc_log *a72,
    struct vt_svc_metrics *a73,
    struct vt_svc_crypto *a74,
    struct vt_svc_clock *a75,
    struct vt_svc_native *a76,
    struct vt_cfg *a77,
    enum vt_key_type *a78,
    struct vt_key *a79,
    struct vt_iface *a80,
    struct vt_need *a81,
    struct vt_plugin *a82,
    struct vt_sv_event *a83,
    struct vt_sv_feed *a84,
    struct vt_service *a85,
    struct vt_net_request *a86,
    struct vt_svc_net *a87,
    enum vt_st_kind *a88,
    struct vt_st_request *a89,
    struct vt_st_note *a90,
    struct vt_settlement *a91,
    enum vt_scheme_code *a92,
    struct vt_sig_item *a93,
    struct vt_sig_group *a94,
    struct vt_signature *a95,
    enum vt_sign_purpose *a96,
    struct vt_signer_args *a97,
    struct vt_signer_info *a98,
    struct vt_sign_request *a99,
    struct vt_signer_table *a100,
    enum vt_status_code *a101,
    struct vt_err *a102,
    enum vt_verdict *a103,
    struct vt_storage *a104,
    struct vt_view *a105,
    struct vt_tab *a106,
    struct vt_sink *a107,
    enum vt_call_kind *a108,
    enum vt_outcome *a109,
    struct vt_vm_frame *a110,
    struct vt_vm_message *a111,
    enum vt_vm_hash *a112,
    struct vt_vm_host *a113,
    struct vt_vm_program *a114,
    struct vt_vm_loaded *a115,
    struct vt_vm_table *a116);
void vt_abi_witness(
    struct vt_ad_signer *a1,
    struct vt_ad_args *a2,
    struct vt_ad_vault *a3,
    struct vt_ad_address *a4,
    struct vt_ad_coin *a5,
    struct vt_ad_output *a6,
    struct vt_ad_payout *a7,
    struct vt_ad_costs *a8,
    struct vt_ad_scan *a9,
    struct vt_ad_scanned *a10,
    enum vt_ad_event_kind *a11,
    enum vt_ad_wait *a12,
    struct vt_ad_event *a13,
    struct vt_ad_collection *a14,
    struct vt_ad_audit *a15,
    struct vt_adapter *a16,
    struct vt_member *a17,
    struct vt_cs_epoch *a18,
    struct vt_cs_header *a19,
    struct vt_ev *a20,
    enum vt_ev_type *a21,
    struct vt_ev_timer *a22,
    struct vt_ev_recv *a23,
    struct vt_ev_done *a24,
    struct vt_ev_block *a25,
    struct vt_ev_applied *a26,
    struct vt_ev_peer *a27,
    struct vt_ev_txs *a28,
    struct vt_ev_seal *a29,
    struct vt_ev_bytes *a30,
    struct vt_ev_anchor *a31,
    struct vt_eff *a32,
    enum vt_eff_type *a33,
    struct vt_eff_persist *a34,
    enum vt_send_class *a35,
    struct vt_eff_send *a36,
    struct vt_eff_timer *a37,
    struct vt_eff_build *a38,
    struct vt_eff_batch *a39,
    struct vt_eff_lanes *a40,
    struct vt_eff_join *a41,
    struct vt_eff_block *a42,
    struct vt_eff_sign *a43,
    struct vt_eff_prove *a44,
    struct vt_verify_item *a45,
    struct vt_eff_verify *a46,
    struct vt_eff_commit *a47,
    struct vt_eff_fetch *a48,
    enum vt_cs_stage *a49,
    struct vt_eff_stage *a50,
    struct vt_eff_accuse *a51,
    struct vt_eff_evidence *a52,
    struct vt_eff_head *a53,
    struct vt_eff_work *a54,
    struct vt_eff_metric *a55,
    struct vt_eff_text *a56,
    struct vt_out *a57,
    struct vt_slot *a58,
    struct vt_cs_start *a59,
    enum vt_finality *a60,
    enum vt_quorum *a61,
    struct vt_consensus *a62,
    enum vt_sv_endpoint_kind *a63,
    enum vt_sv_right *a64,
    struct vt_sv_endpoint *a65,
    struct vt_sv_request *a66,
    struct vt_sv_response *a67,
    struct vt_sv_api *a68,
    struct vt_extension *a69,
    struct vt_host *a70,
    enum vt_log_level *a71,
    struct vt_svc_log *a72,
    struct vt_svc_metrics *a73,
    struct vt_svc_crypto *a74,
    struct vt_svc_clock *a75,
    struct vt_svc_native *a76,
    struct vt_cfg *a77,
    enum vt_key_type *a78,
    struct vt_key *a79,
    struct vt_iface *a80,
    struct vt_need *a81,
    struct vt_plugin *a82,
    struct vt_sv_event *a83,
    struct vt_sv_feed *a84,
    struct vt_service *a85,
    struct vt_net_request *a86,
    struct vt_svc_net *a87,
    enum vt_st_kind *a88,
    struct vt_st_request *a89,
    struct vt_st_note *a90,
    struct vt_settlement *a91,
    enum vt_scheme_code *a92,
    struct vt_sig_item *a93,
    struct vt_sig_group *a94,
    struct vt_signature *a95,
    enum vt_sign_purpose *a96,
    struct vt_signer_args *a97,
    struct vt_signer_info *a98,
    struct vt_sign_request *a99,
    struct vt_signer_table *a100,
    enum vt_status_code *a101,
    struct vt_err *a102,
    enum vt_verdict *a103,
    struct vt_storage *a104,
    struct vt_view *a105,
    struct vt_tab *a106,
    struct vt_sink *a107,
    enum vt_call_kind *a108,
    enum vt_outcome *a109,
    struct vt_vm_frame *a110,
    struct vt_vm_message *a111,
    enum vt_vm_hash *a112,
    struct vt_vm_host *a113,
    struct vt_vm_program *a114,
    struct vt_vm_loaded *a115,
    struct vt_vm_table *a116)
{
    (void)a1;
    (void)a2;
    (void)a3;
    (void)a4;
    (void)a5;
    (void)a6;
    (void)a7;
    (void)a8;
    (void)a9;
    (void)a10;
    (void)a11;
    (void)a12;
    (void)a13;
    (void)a14;
    (void)a15;
    (void)a16;
    (void)a17;
    (void)a18;
    (void)a19;
    (void)a20;
    (void)a21;
    (void)a22;
    (void)a23;
    (void)a24;
    (void)a25;
    (void)a26;
    (void)a27;
    (void)a28;
    (void)a29;
    (void)a30;
    (void)a31;
    (void)a32;
    (void)a33;
    (void)a34;
    (void)a35;
    (void)a36;
    (void)a37;
    (void)a38;
    (void)a39;
    (void)a40;
    (void)a41;
    (void)a42;
    (void)a43;
    (void)a44;
    (void)a45;
    (void)a46;
    (void)a47;
    (void)a48;
    (void)a49;
    (void)a50;
    (void)a51;
    (void)a52;
    (void)a53;
    (void)a54;
    (void)a55;
    (void)a56;
    (void)a57;
    (void)a58;
    (void)a59;
    (void)a60;
    (void)a61;
    (void)a62;
    (void)a63;
    (void)a64;
    (void)a65;
    (void)a66;
    (void)a67;
    (void)a68;
    (void)a69;
    (void)a70;
    (void)a71;
    (void)a72;
    (void)a73;
    (void)a74;
    (void)a75;
    (void)a76;
    (void)a77;
    (void)a78;
    (void)a79;
    (void)a80;
    (void)a81;
    (void)a82;
    (void)a83;
    (void)a84;
    (void)a85;
    (void)a86;
    (void)a87;
    (void)a88;
    (void)a89;
    (void)a90;
    (void)a91;
    (void)a92;
    (void)a93;
    (void)a94;
    (void)a95;
    (void)a96;
    (void)a97;
    (void)a98;
    (void)a99;
    (void)a100;
    (void)a101;
    (void)a102;
    (void)a103;
    (void)a104;
    (void)a105;
    (void)a106;
    (void)a107;
    (void)a108;
    (void)a109;
    (void)a110;
    (void)a111;
    (void)a112;
    (void)a113;
    (void)a114;
    (void)a115;
    (void)a116;
}
