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
    struct vt_ad_args *a1,
    struct vt_ad_vault *a2,
    struct vt_ad_address *a3,
    struct vt_ad_coin *a4,
    struct vt_ad_payout *a5,
    struct vt_ad_scan *a6,
    struct vt_ad_scanned *a7,
    enum vt_ad_event_kind *a8,
    struct vt_ad_event *a9,
    struct vt_ad_audit *a10,
    struct vt_adapter *a11,
    struct vt_member *a12,
    struct vt_cs_epoch *a13,
    struct vt_cs_header *a14,
    struct vt_ev *a15,
    enum vt_ev_type *a16,
    struct vt_ev_timer *a17,
    struct vt_ev_recv *a18,
    struct vt_ev_done *a19,
    struct vt_ev_block *a20,
    struct vt_ev_applied *a21,
    struct vt_ev_peer *a22,
    struct vt_ev_txs *a23,
    struct vt_ev_seal *a24,
    struct vt_ev_bytes *a25,
    struct vt_ev_anchor *a26,
    struct vt_eff *a27,
    enum vt_eff_type *a28,
    struct vt_eff_persist *a29,
    enum vt_send_class *a30,
    struct vt_eff_send *a31,
    struct vt_eff_timer *a32,
    struct vt_eff_build *a33,
    struct vt_eff_batch *a34,
    struct vt_eff_lanes *a35,
    struct vt_eff_join *a36,
    struct vt_eff_block *a37,
    struct vt_eff_sign *a38,
    struct vt_eff_prove *a39,
    struct vt_verify_item *a40,
    struct vt_eff_verify *a41,
    struct vt_eff_commit *a42,
    struct vt_eff_fetch *a43,
    enum vt_cs_stage *a44,
    struct vt_eff_stage *a45,
    struct vt_eff_accuse *a46,
    struct vt_eff_evidence *a47,
    struct vt_eff_head *a48,
    struct vt_eff_work *a49,
    struct vt_eff_metric *a50,
    struct vt_eff_text *a51,
    struct vt_out *a52,
    struct vt_slot *a53,
    struct vt_cs_start *a54,
    enum vt_finality *a55,
    enum vt_quorum *a56,
    struct vt_consensus *a57,
    enum vt_sv_endpoint_kind *a58,
    enum vt_sv_right *a59,
    struct vt_sv_endpoint *a60,
    struct vt_sv_request *a61,
    struct vt_sv_response *a62,
    struct vt_sv_api *a63,
    struct vt_extension *a64,
    struct vt_host *a65,
    enum vt_log_level *a66,
    struct vt_svc_log *a67,
    struct vt_svc_metrics *a68,
    struct vt_svc_crypto *a69,
    struct vt_svc_clock *a70,
    struct vt_svc_native *a71,
    struct vt_cfg *a72,
    enum vt_key_type *a73,
    struct vt_key *a74,
    struct vt_iface *a75,
    struct vt_need *a76,
    struct vt_plugin *a77,
    struct vt_sv_event *a78,
    struct vt_sv_feed *a79,
    struct vt_service *a80,
    struct vt_net_request *a81,
    struct vt_svc_net *a82,
    enum vt_st_kind *a83,
    struct vt_st_request *a84,
    struct vt_st_note *a85,
    struct vt_settlement *a86,
    enum vt_scheme_code *a87,
    struct vt_sig_item *a88,
    struct vt_sig_group *a89,
    struct vt_signature *a90,
    enum vt_sign_purpose *a91,
    struct vt_signer_args *a92,
    struct vt_signer_info *a93,
    struct vt_sign_request *a94,
    struct vt_signer_table *a95,
    enum vt_status_code *a96,
    struct vt_err *a97,
    enum vt_verdict *a98,
    struct vt_storage *a99,
    struct vt_view *a100,
    struct vt_tab *a101,
    struct vt_sink *a102,
    enum vt_call_kind *a103,
    enum vt_outcome *a104,
    struct vt_vm_frame *a105,
    struct vt_vm_message *a106,
    enum vt_vm_hash *a107,
    struct vt_vm_host *a108,
    struct vt_vm_program *a109,
    struct vt_vm_loaded *a110,
    struct vt_vm_table *a111);
void vt_abi_witness(
    struct vt_ad_args *a1,
    struct vt_ad_vault *a2,
    struct vt_ad_address *a3,
    struct vt_ad_coin *a4,
    struct vt_ad_payout *a5,
    struct vt_ad_scan *a6,
    struct vt_ad_scanned *a7,
    enum vt_ad_event_kind *a8,
    struct vt_ad_event *a9,
    struct vt_ad_audit *a10,
    struct vt_adapter *a11,
    struct vt_member *a12,
    struct vt_cs_epoch *a13,
    struct vt_cs_header *a14,
    struct vt_ev *a15,
    enum vt_ev_type *a16,
    struct vt_ev_timer *a17,
    struct vt_ev_recv *a18,
    struct vt_ev_done *a19,
    struct vt_ev_block *a20,
    struct vt_ev_applied *a21,
    struct vt_ev_peer *a22,
    struct vt_ev_txs *a23,
    struct vt_ev_seal *a24,
    struct vt_ev_bytes *a25,
    struct vt_ev_anchor *a26,
    struct vt_eff *a27,
    enum vt_eff_type *a28,
    struct vt_eff_persist *a29,
    enum vt_send_class *a30,
    struct vt_eff_send *a31,
    struct vt_eff_timer *a32,
    struct vt_eff_build *a33,
    struct vt_eff_batch *a34,
    struct vt_eff_lanes *a35,
    struct vt_eff_join *a36,
    struct vt_eff_block *a37,
    struct vt_eff_sign *a38,
    struct vt_eff_prove *a39,
    struct vt_verify_item *a40,
    struct vt_eff_verify *a41,
    struct vt_eff_commit *a42,
    struct vt_eff_fetch *a43,
    enum vt_cs_stage *a44,
    struct vt_eff_stage *a45,
    struct vt_eff_accuse *a46,
    struct vt_eff_evidence *a47,
    struct vt_eff_head *a48,
    struct vt_eff_work *a49,
    struct vt_eff_metric *a50,
    struct vt_eff_text *a51,
    struct vt_out *a52,
    struct vt_slot *a53,
    struct vt_cs_start *a54,
    enum vt_finality *a55,
    enum vt_quorum *a56,
    struct vt_consensus *a57,
    enum vt_sv_endpoint_kind *a58,
    enum vt_sv_right *a59,
    struct vt_sv_endpoint *a60,
    struct vt_sv_request *a61,
    struct vt_sv_response *a62,
    struct vt_sv_api *a63,
    struct vt_extension *a64,
    struct vt_host *a65,
    enum vt_log_level *a66,
    struct vt_svc_log *a67,
    struct vt_svc_metrics *a68,
    struct vt_svc_crypto *a69,
    struct vt_svc_clock *a70,
    struct vt_svc_native *a71,
    struct vt_cfg *a72,
    enum vt_key_type *a73,
    struct vt_key *a74,
    struct vt_iface *a75,
    struct vt_need *a76,
    struct vt_plugin *a77,
    struct vt_sv_event *a78,
    struct vt_sv_feed *a79,
    struct vt_service *a80,
    struct vt_net_request *a81,
    struct vt_svc_net *a82,
    enum vt_st_kind *a83,
    struct vt_st_request *a84,
    struct vt_st_note *a85,
    struct vt_settlement *a86,
    enum vt_scheme_code *a87,
    struct vt_sig_item *a88,
    struct vt_sig_group *a89,
    struct vt_signature *a90,
    enum vt_sign_purpose *a91,
    struct vt_signer_args *a92,
    struct vt_signer_info *a93,
    struct vt_sign_request *a94,
    struct vt_signer_table *a95,
    enum vt_status_code *a96,
    struct vt_err *a97,
    enum vt_verdict *a98,
    struct vt_storage *a99,
    struct vt_view *a100,
    struct vt_tab *a101,
    struct vt_sink *a102,
    enum vt_call_kind *a103,
    enum vt_outcome *a104,
    struct vt_vm_frame *a105,
    struct vt_vm_message *a106,
    enum vt_vm_hash *a107,
    struct vt_vm_host *a108,
    struct vt_vm_program *a109,
    struct vt_vm_loaded *a110,
    struct vt_vm_table *a111)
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
}
