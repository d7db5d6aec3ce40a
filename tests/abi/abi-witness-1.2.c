/* SPDX-License-Identifier: Apache-2.0
 *
 * abi-witness-1.2.c - all public types of ABI 1.2 as the parameters of one
 * function. Made by tests/abi/make-witness; compiled with today's headers and
 * compared with abi-witness-1.2.xml by abidiff. Until ABI 1.2 is released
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
    struct vt_ad_payout *a6,
    struct vt_ad_scan *a7,
    struct vt_ad_scanned *a8,
    enum vt_ad_event_kind *a9,
    struct vt_ad_event *a10,
    struct vt_ad_audit *a11,
    struct vt_adapter *a12,
    struct vt_member *a13,
    struct vt_cs_epoch *a14,
    struct vt_cs_header *a15,
    struct vt_ev *a16,
    enum vt_ev_type *a17,
    struct vt_ev_timer *a18,
    struct vt_ev_recv *a19,
    struct vt_ev_done *a20,
    struct vt_ev_block *a21,
    struct vt_ev_applied *a22,
    struct vt_ev_peer *a23,
    struct vt_ev_txs *a24,
    struct vt_ev_seal *a25,
    struct vt_ev_bytes *a26,
    struct vt_ev_anchor *a27,
    struct vt_eff *a28,
    enum vt_eff_type *a29,
    struct vt_eff_persist *a30,
    enum vt_send_class *a31,
    struct vt_eff_send *a32,
    struct vt_eff_timer *a33,
    struct vt_eff_build *a34,
    struct vt_eff_batch *a35,
    struct vt_eff_lanes *a36,
    struct vt_eff_join *a37,
    struct vt_eff_block *a38,
    struct vt_eff_sign *a39,
    struct vt_eff_prove *a40,
    struct vt_verify_item *a41,
    struct vt_eff_verify *a42,
    struct vt_eff_commit *a43,
    struct vt_eff_fetch *a44,
    enum vt_cs_stage *a45,
    struct vt_eff_stage *a46,
    struct vt_eff_accuse *a47,
    struct vt_eff_evidence *a48,
    struct vt_eff_head *a49,
    struct vt_eff_work *a50,
    struct vt_eff_metric *a51,
    struct vt_eff_text *a52,
    struct vt_out *a53,
    struct vt_slot *a54,
    struct vt_cs_start *a55,
    enum vt_finality *a56,
    enum vt_quorum *a57,
    struct vt_consensus *a58,
    enum vt_sv_endpoint_kind *a59,
    enum vt_sv_right *a60,
    struct vt_sv_endpoint *a61,
    struct vt_sv_request *a62,
    struct vt_sv_response *a63,
    struct vt_sv_api *a64,
    struct vt_extension *a65,
    struct vt_host *a66,
    enum vt_log_level *a67,
    struct vt_svc_log *a68,
    struct vt_svc_metrics *a69,
    struct vt_svc_crypto *a70,
    struct vt_svc_clock *a71,
    struct vt_svc_native *a72,
    struct vt_cfg *a73,
    enum vt_key_type *a74,
    struct vt_key *a75,
    struct vt_iface *a76,
    struct vt_need *a77,
    struct vt_plugin *a78,
    struct vt_sv_event *a79,
    struct vt_sv_feed *a80,
    struct vt_service *a81,
    struct vt_net_request *a82,
    struct vt_svc_net *a83,
    enum vt_st_kind *a84,
    struct vt_st_request *a85,
    struct vt_st_note *a86,
    struct vt_settlement *a87,
    enum vt_scheme_code *a88,
    struct vt_sig_item *a89,
    struct vt_sig_group *a90,
    struct vt_signature *a91,
    enum vt_sign_purpose *a92,
    struct vt_signer_args *a93,
    struct vt_signer_info *a94,
    struct vt_sign_request *a95,
    struct vt_signer_table *a96,
    enum vt_status_code *a97,
    struct vt_err *a98,
    enum vt_verdict *a99,
    struct vt_storage *a100,
    struct vt_view *a101,
    struct vt_tab *a102,
    struct vt_sink *a103,
    enum vt_call_kind *a104,
    enum vt_outcome *a105,
    struct vt_vm_frame *a106,
    struct vt_vm_message *a107,
    enum vt_vm_hash *a108,
    struct vt_vm_host *a109,
    struct vt_vm_program *a110,
    struct vt_vm_loaded *a111,
    struct vt_vm_table *a112);
void vt_abi_witness(
    struct vt_ad_signer *a1,
    struct vt_ad_args *a2,
    struct vt_ad_vault *a3,
    struct vt_ad_address *a4,
    struct vt_ad_coin *a5,
    struct vt_ad_payout *a6,
    struct vt_ad_scan *a7,
    struct vt_ad_scanned *a8,
    enum vt_ad_event_kind *a9,
    struct vt_ad_event *a10,
    struct vt_ad_audit *a11,
    struct vt_adapter *a12,
    struct vt_member *a13,
    struct vt_cs_epoch *a14,
    struct vt_cs_header *a15,
    struct vt_ev *a16,
    enum vt_ev_type *a17,
    struct vt_ev_timer *a18,
    struct vt_ev_recv *a19,
    struct vt_ev_done *a20,
    struct vt_ev_block *a21,
    struct vt_ev_applied *a22,
    struct vt_ev_peer *a23,
    struct vt_ev_txs *a24,
    struct vt_ev_seal *a25,
    struct vt_ev_bytes *a26,
    struct vt_ev_anchor *a27,
    struct vt_eff *a28,
    enum vt_eff_type *a29,
    struct vt_eff_persist *a30,
    enum vt_send_class *a31,
    struct vt_eff_send *a32,
    struct vt_eff_timer *a33,
    struct vt_eff_build *a34,
    struct vt_eff_batch *a35,
    struct vt_eff_lanes *a36,
    struct vt_eff_join *a37,
    struct vt_eff_block *a38,
    struct vt_eff_sign *a39,
    struct vt_eff_prove *a40,
    struct vt_verify_item *a41,
    struct vt_eff_verify *a42,
    struct vt_eff_commit *a43,
    struct vt_eff_fetch *a44,
    enum vt_cs_stage *a45,
    struct vt_eff_stage *a46,
    struct vt_eff_accuse *a47,
    struct vt_eff_evidence *a48,
    struct vt_eff_head *a49,
    struct vt_eff_work *a50,
    struct vt_eff_metric *a51,
    struct vt_eff_text *a52,
    struct vt_out *a53,
    struct vt_slot *a54,
    struct vt_cs_start *a55,
    enum vt_finality *a56,
    enum vt_quorum *a57,
    struct vt_consensus *a58,
    enum vt_sv_endpoint_kind *a59,
    enum vt_sv_right *a60,
    struct vt_sv_endpoint *a61,
    struct vt_sv_request *a62,
    struct vt_sv_response *a63,
    struct vt_sv_api *a64,
    struct vt_extension *a65,
    struct vt_host *a66,
    enum vt_log_level *a67,
    struct vt_svc_log *a68,
    struct vt_svc_metrics *a69,
    struct vt_svc_crypto *a70,
    struct vt_svc_clock *a71,
    struct vt_svc_native *a72,
    struct vt_cfg *a73,
    enum vt_key_type *a74,
    struct vt_key *a75,
    struct vt_iface *a76,
    struct vt_need *a77,
    struct vt_plugin *a78,
    struct vt_sv_event *a79,
    struct vt_sv_feed *a80,
    struct vt_service *a81,
    struct vt_net_request *a82,
    struct vt_svc_net *a83,
    enum vt_st_kind *a84,
    struct vt_st_request *a85,
    struct vt_st_note *a86,
    struct vt_settlement *a87,
    enum vt_scheme_code *a88,
    struct vt_sig_item *a89,
    struct vt_sig_group *a90,
    struct vt_signature *a91,
    enum vt_sign_purpose *a92,
    struct vt_signer_args *a93,
    struct vt_signer_info *a94,
    struct vt_sign_request *a95,
    struct vt_signer_table *a96,
    enum vt_status_code *a97,
    struct vt_err *a98,
    enum vt_verdict *a99,
    struct vt_storage *a100,
    struct vt_view *a101,
    struct vt_tab *a102,
    struct vt_sink *a103,
    enum vt_call_kind *a104,
    enum vt_outcome *a105,
    struct vt_vm_frame *a106,
    struct vt_vm_message *a107,
    enum vt_vm_hash *a108,
    struct vt_vm_host *a109,
    struct vt_vm_program *a110,
    struct vt_vm_loaded *a111,
    struct vt_vm_table *a112)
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
}
