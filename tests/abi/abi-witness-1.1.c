/* SPDX-License-Identifier: Apache-2.0
 *
 * abi-witness-1.1.c - all public types of ABI 1.1 as the parameters of one
 * function. Made by tests/abi/make-witness; compiled with today's headers and
 * compared with abi-witness-1.1.xml by abidiff. Until ABI 1.1 is released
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
    struct vt_host *a58,
    enum vt_log_level *a59,
    struct vt_svc_log *a60,
    struct vt_svc_metrics *a61,
    struct vt_svc_crypto *a62,
    struct vt_svc_clock *a63,
    struct vt_svc_native *a64,
    struct vt_cfg *a65,
    enum vt_key_type *a66,
    struct vt_key *a67,
    struct vt_iface *a68,
    struct vt_need *a69,
    struct vt_plugin *a70,
    struct vt_net_request *a71,
    struct vt_svc_net *a72,
    enum vt_st_kind *a73,
    struct vt_st_request *a74,
    struct vt_st_note *a75,
    struct vt_settlement *a76,
    enum vt_scheme_code *a77,
    struct vt_sig_item *a78,
    struct vt_sig_group *a79,
    struct vt_signature *a80,
    enum vt_status_code *a81,
    struct vt_err *a82,
    enum vt_verdict *a83,
    struct vt_storage *a84,
    struct vt_view *a85,
    struct vt_tab *a86,
    struct vt_sink *a87,
    enum vt_call_kind *a88,
    enum vt_outcome *a89,
    struct vt_vm_frame *a90,
    struct vt_vm_message *a91,
    enum vt_vm_hash *a92,
    struct vt_vm_host *a93,
    struct vt_vm_program *a94,
    struct vt_vm_loaded *a95,
    struct vt_vm_table *a96);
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
    struct vt_host *a58,
    enum vt_log_level *a59,
    struct vt_svc_log *a60,
    struct vt_svc_metrics *a61,
    struct vt_svc_crypto *a62,
    struct vt_svc_clock *a63,
    struct vt_svc_native *a64,
    struct vt_cfg *a65,
    enum vt_key_type *a66,
    struct vt_key *a67,
    struct vt_iface *a68,
    struct vt_need *a69,
    struct vt_plugin *a70,
    struct vt_net_request *a71,
    struct vt_svc_net *a72,
    enum vt_st_kind *a73,
    struct vt_st_request *a74,
    struct vt_st_note *a75,
    struct vt_settlement *a76,
    enum vt_scheme_code *a77,
    struct vt_sig_item *a78,
    struct vt_sig_group *a79,
    struct vt_signature *a80,
    enum vt_status_code *a81,
    struct vt_err *a82,
    enum vt_verdict *a83,
    struct vt_storage *a84,
    struct vt_view *a85,
    struct vt_tab *a86,
    struct vt_sink *a87,
    enum vt_call_kind *a88,
    enum vt_outcome *a89,
    struct vt_vm_frame *a90,
    struct vt_vm_message *a91,
    enum vt_vm_hash *a92,
    struct vt_vm_host *a93,
    struct vt_vm_program *a94,
    struct vt_vm_loaded *a95,
    struct vt_vm_table *a96)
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
}
