<abi-corpus version='2.1' architecture='elf-amd-x86_64'>
  <elf-function-symbols>
    <elf-symbol name='vt_abi_witness' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
  </elf-function-symbols>
  <abi-instr address-size='64' path='abi-witness-1.3.c' language='LANG_C11'>
    <type-decl name='char' size-in-bits='8' id='type-id-1'/>
    <array-type-def dimensions='1' type-id='type-id-1' size-in-bits='1024' id='type-id-2'>
      <subrange length='128' type-id='type-id-3' id='type-id-4'/>
    </array-type-def>
    <array-type-def dimensions='1' type-id='type-id-1' size-in-bits='1984' id='type-id-5'>
      <subrange length='248' type-id='type-id-3' id='type-id-6'/>
    </array-type-def>
    <array-type-def dimensions='1' type-id='type-id-1' size-in-bits='288' id='type-id-7'>
      <subrange length='36' type-id='type-id-3' id='type-id-8'/>
    </array-type-def>
    <array-type-def dimensions='1' type-id='type-id-1' size-in-bits='64' id='type-id-9'>
      <subrange length='8' type-id='type-id-3' id='type-id-10'/>
    </array-type-def>
    <enum-decl name='vt_ad_event_kind' id='type-id-11'>
      <underlying-type type-id='type-id-12'/>
      <enumerator name='VT_AD_DEPOSIT' value='1'/>
      <enumerator name='VT_AD_PAID' value='2'/>
      <enumerator name='VT_AD_FAILED' value='3'/>
      <enumerator name='VT_AD_STRAY' value='4'/>
      <enumerator name='VT_AD_SPENT' value='5'/>
    </enum-decl>
    <enum-decl name='vt_ad_wait' id='type-id-13'>
      <underlying-type type-id='type-id-12'/>
      <enumerator name='VT_AD_IN_MEMPOOL' value='1'/>
      <enumerator name='VT_AD_UNCOLLECTED' value='2'/>
      <enumerator name='VT_AD_FEE_TOO_LOW' value='3'/>
      <enumerator name='VT_AD_NO_GAS' value='4'/>
    </enum-decl>
    <enum-decl name='vt_call_kind' id='type-id-14'>
      <underlying-type type-id='type-id-12'/>
      <enumerator name='VT_CALL_PLAIN' value='0'/>
      <enumerator name='VT_CALL_PUBLISH' value='1'/>
      <enumerator name='VT_CALL_UPGRADE' value='2'/>
    </enum-decl>
    <enum-decl name='vt_cs_stage' id='type-id-15'>
      <underlying-type type-id='type-id-12'/>
      <enumerator name='VT_CS_WITNESSED' value='1'/>
      <enumerator name='VT_CS_NOTARIZED' value='2'/>
    </enum-decl>
    <enum-decl name='vt_eff_type' id='type-id-16'>
      <underlying-type type-id='type-id-12'/>
      <enumerator name='VT_EFF_PERSIST' value='1'/>
      <enumerator name='VT_EFF_SEND' value='2'/>
      <enumerator name='VT_EFF_TIMER' value='3'/>
      <enumerator name='VT_EFF_BUILD' value='4'/>
      <enumerator name='VT_EFF_VALIDATE' value='5'/>
      <enumerator name='VT_EFF_SIGN' value='6'/>
      <enumerator name='VT_EFF_VERIFY' value='7'/>
      <enumerator name='VT_EFF_STORE' value='8'/>
      <enumerator name='VT_EFF_COMMIT' value='9'/>
      <enumerator name='VT_EFF_FETCH' value='10'/>
      <enumerator name='VT_EFF_PENALIZE' value='11'/>
      <enumerator name='VT_EFF_EVIDENCE' value='12'/>
      <enumerator name='VT_EFF_SEALED' value='13'/>
      <enumerator name='VT_EFF_HALT' value='14'/>
      <enumerator name='VT_EFF_HEAD' value='15'/>
      <enumerator name='VT_EFF_REQUEUE' value='16'/>
      <enumerator name='VT_EFF_SYNC' value='17'/>
      <enumerator name='VT_EFF_WORK' value='18'/>
      <enumerator name='VT_EFF_METRIC' value='19'/>
      <enumerator name='VT_EFF_TRACE' value='20'/>
      <enumerator name='VT_EFF_PROVE' value='21'/>
      <enumerator name='VT_EFF_BATCH' value='22'/>
      <enumerator name='VT_EFF_JOIN' value='23'/>
      <enumerator name='VT_EFF_PLACE' value='24'/>
      <enumerator name='VT_EFF_STAGE' value='25'/>
      <enumerator name='VT_EFF_LANES' value='26'/>
    </enum-decl>
    <enum-decl name='vt_ev_type' id='type-id-17'>
      <underlying-type type-id='type-id-12'/>
      <enumerator name='VT_EV_START' value='1'/>
      <enumerator name='VT_EV_TIMER' value='2'/>
      <enumerator name='VT_EV_RECV' value='3'/>
      <enumerator name='VT_EV_PERSISTED' value='4'/>
      <enumerator name='VT_EV_SIGNED' value='5'/>
      <enumerator name='VT_EV_VERIFIED' value='6'/>
      <enumerator name='VT_EV_BUILT' value='7'/>
      <enumerator name='VT_EV_VALIDATED' value='8'/>
      <enumerator name='VT_EV_FETCHED' value='9'/>
      <enumerator name='VT_EV_APPLIED' value='10'/>
      <enumerator name='VT_EV_PEER' value='11'/>
      <enumerator name='VT_EV_TXS' value='12'/>
      <enumerator name='VT_EV_MORE' value='13'/>
      <enumerator name='VT_EV_SEAL' value='14'/>
      <enumerator name='VT_EV_ADMIN' value='15'/>
      <enumerator name='VT_EV_WORKED' value='16'/>
      <enumerator name='VT_EV_ANCHOR' value='17'/>
      <enumerator name='VT_EV_PROVED' value='18'/>
    </enum-decl>
    <enum-decl name='vt_finality' id='type-id-18'>
      <underlying-type type-id='type-id-12'/>
      <enumerator name='VT_FIN_INSTANT' value='1'/>
      <enumerator name='VT_FIN_GADGET' value='2'/>
      <enumerator name='VT_FIN_DEPTH' value='3'/>
    </enum-decl>
    <enum-decl name='vt_key_type' id='type-id-19'>
      <underlying-type type-id='type-id-12'/>
      <enumerator name='VT_T_BOOL' value='1'/>
      <enumerator name='VT_T_INT' value='2'/>
      <enumerator name='VT_T_UINT' value='3'/>
      <enumerator name='VT_T_BYTES' value='4'/>
      <enumerator name='VT_T_DURATION_NS' value='5'/>
      <enumerator name='VT_T_ENUM' value='6'/>
      <enumerator name='VT_T_STRING' value='7'/>
      <enumerator name='VT_T_PATH' value='8'/>
      <enumerator name='VT_T_HEX' value='9'/>
    </enum-decl>
    <enum-decl name='vt_log_level' id='type-id-20'>
      <underlying-type type-id='type-id-12'/>
      <enumerator name='VT_LOG_TRACE' value='0'/>
      <enumerator name='VT_LOG_DEBUG' value='1'/>
      <enumerator name='VT_LOG_INFO' value='2'/>
      <enumerator name='VT_LOG_WARN' value='3'/>
      <enumerator name='VT_LOG_ERROR' value='4'/>
      <enumerator name='VT_LOG_FATAL' value='5'/>
      <enumerator name='VT_LOG_HOST_MISBEHAVING' value='6'/>
      <enumerator name='VT_LOG_PLUGIN_MISBEHAVING' value='7'/>
    </enum-decl>
    <enum-decl name='vt_outcome' id='type-id-21'>
      <underlying-type type-id='type-id-12'/>
      <enumerator name='VT_OUT_DONE' value='0'/>
      <enumerator name='VT_OUT_REVERTED' value='1'/>
      <enumerator name='VT_OUT_NO_GAS' value='2'/>
      <enumerator name='VT_OUT_TRAP' value='3'/>
      <enumerator name='VT_OUT_NO_FUNDS' value='4'/>
      <enumerator name='VT_OUT_DEPTH' value='5'/>
      <enumerator name='VT_OUT_LIMIT' value='6'/>
    </enum-decl>
    <enum-decl name='vt_quorum' id='type-id-22'>
      <underlying-type type-id='type-id-12'/>
      <enumerator name='VT_QUORUM_NONE' value='1'/>
      <enumerator name='VT_QUORUM_MAJORITY' value='2'/>
      <enumerator name='VT_QUORUM_TWO_THIRDS' value='3'/>
      <enumerator name='VT_QUORUM_TWO_THIRDS_WEIGHT' value='4'/>
    </enum-decl>
    <enum-decl name='vt_scheme_code' id='type-id-23'>
      <underlying-type type-id='type-id-12'/>
      <enumerator name='VT_SCHEME_SCHNORR' value='1'/>
      <enumerator name='VT_SCHEME_ED25519' value='2'/>
      <enumerator name='VT_SCHEME_LISTED' value='3'/>
      <enumerator name='VT_SCHEME_P256' value='4'/>
      <enumerator name='VT_SCHEME_SM2' value='5'/>
      <enumerator name='VT_SCHEME_MLDSA' value='6'/>
      <enumerator name='VT_SCHEME_PASSKEY' value='7'/>
      <enumerator name='VT_SCHEME_SECP256K1' value='8'/>
    </enum-decl>
    <enum-decl name='vt_send_class' id='type-id-24'>
      <underlying-type type-id='type-id-12'/>
      <enumerator name='VT_SEND_VOTE' value='0'/>
      <enumerator name='VT_SEND_CERT' value='1'/>
      <enumerator name='VT_SEND_PROP' value='2'/>
      <enumerator name='VT_SEND_BULK' value='3'/>
    </enum-decl>
    <enum-decl name='vt_sign_purpose' id='type-id-25'>
      <underlying-type type-id='type-id-12'/>
      <enumerator name='VT_SIGN_TRANSACTION' value='1'/>
      <enumerator name='VT_SIGN_VOTE' value='2'/>
      <enumerator name='VT_SIGN_VRF' value='3'/>
      <enumerator name='VT_SIGN_FILE_PASS' value='4'/>
      <enumerator name='VT_SIGN_DIGEST' value='5'/>
    </enum-decl>
    <enum-decl name='vt_st_kind' id='type-id-26'>
      <underlying-type type-id='type-id-12'/>
      <enumerator name='VT_ST_ANCHOR' value='1'/>
    </enum-decl>
    <enum-decl name='vt_status_code' id='type-id-27'>
      <underlying-type type-id='type-id-12'/>
      <enumerator name='VT_OK' value='0'/>
      <enumerator name='VT_E_INVALID' value='-1'/>
      <enumerator name='VT_E_NOMEM' value='-2'/>
      <enumerator name='VT_E_UNSUPPORTED' value='-3'/>
      <enumerator name='VT_E_LIMIT' value='-4'/>
      <enumerator name='VT_E_STATE' value='-5'/>
      <enumerator name='VT_E_IO' value='-6'/>
      <enumerator name='VT_E_CORRUPT' value='-7'/>
      <enumerator name='VT_E_DENIED' value='-8'/>
      <enumerator name='VT_E_NOTFOUND' value='-9'/>
      <enumerator name='VT_E_INTERNAL' value='-99'/>
    </enum-decl>
    <enum-decl name='vt_sv_endpoint_kind' id='type-id-28'>
      <underlying-type type-id='type-id-12'/>
      <enumerator name='VT_SV_METHOD' value='1'/>
      <enumerator name='VT_SV_GET' value='2'/>
      <enumerator name='VT_SV_POST' value='3'/>
    </enum-decl>
    <enum-decl name='vt_sv_right' id='type-id-29'>
      <underlying-type type-id='type-id-12'/>
      <enumerator name='VT_SV_READ' value='1'/>
      <enumerator name='VT_SV_SUBMIT' value='2'/>
      <enumerator name='VT_SV_SUBSCRIBE' value='4'/>
      <enumerator name='VT_SV_ADMINISTER' value='8'/>
    </enum-decl>
    <enum-decl name='vt_verdict' id='type-id-30'>
      <underlying-type type-id='type-id-12'/>
      <enumerator name='VT_BAD' value='0'/>
      <enumerator name='VT_GOOD' value='1'/>
      <enumerator name='VT_LATER' value='2'/>
    </enum-decl>
    <enum-decl name='vt_vm_hash' id='type-id-31'>
      <underlying-type type-id='type-id-12'/>
      <enumerator name='VT_VM_SHA256' value='1'/>
      <enumerator name='VT_VM_KECCAK256' value='2'/>
      <enumerator name='VT_VM_SM3' value='3'/>
    </enum-decl>
    <type-decl name='int' size-in-bits='32' id='type-id-32'/>
    <type-decl name='long int' size-in-bits='64' id='type-id-33'/>
    <class-decl name='vt_ad_address' size-in-bits='3136' is-struct='yes' visibility='default' id='type-id-34'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='address' type-id='type-id-2' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1088'>
        <var-decl name='memo' type-id='type-id-2' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='2112'>
        <var-decl name='plain' type-id='type-id-2' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ad_args' size-in-bits='448' is-struct='yes' visibility='default' id='type-id-36'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='network' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='secret' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='signer' type-id='type-id-39' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ad_audit' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-40'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='decimals' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='token' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='vault' type-id='type-id-41' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='coins' type-id='type-id-42' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ad_coin' size-in-bits='448' is-struct='yes' visibility='default' id='type-id-43'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='slot' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='amount_be' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='id' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ad_collection' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-45'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='token' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='vault' type-id='type-id-41' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='slots' type-id='type-id-42' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ad_costs' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-46'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='rate' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='base' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='input' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='output' type-id='type-id-47' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ad_event' size-in-bits='1216' is-struct='yes' visibility='default' id='type-id-48'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='kind' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='slot' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='96'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='number' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='amount_be' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='token' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='reference' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='id' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='height' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='change' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='896'>
        <var-decl name='spent' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1024'>
        <var-decl name='outputs' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1152'>
        <var-decl name='wait' type-id='type-id-35' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ad_output' size-in-bits='384' is-struct='yes' visibility='default' id='type-id-49'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='amount_be' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='address' type-id='type-id-37' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ad_payout' size-in-bits='1280' is-struct='yes' visibility='default' id='type-id-50'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='number' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='rate' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='amount_be' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='fee_max_be' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='token' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='address' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='832'>
        <var-decl name='vault' type-id='type-id-41' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='896'>
        <var-decl name='to_vault' type-id='type-id-41' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='960'>
        <var-decl name='coins' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1088'>
        <var-decl name='outputs' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1216'>
        <var-decl name='change_count' type-id='type-id-35' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ad_scan' size-in-bits='896' is-struct='yes' visibility='default' id='type-id-51'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='height' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='until' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='block' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='vaults' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='payouts' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='is_after_restore' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='tokens' type-id='type-id-42' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ad_scanned' size-in-bits='384' is-struct='yes' visibility='default' id='type-id-52'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='is_reorganised' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='height' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='block' type-id='type-id-38' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ad_signer' size-in-bits='192' is-struct='yes' visibility='default' id='type-id-53'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='public_key' type-id='type-id-54' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='sign' type-id='type-id-55' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ad_vault' size-in-bits='384' is-struct='yes' visibility='default' id='type-id-56'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='threshold' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='first_slot' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='96'>
        <var-decl name='slot_count' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='keys' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='locator' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_adapter' size-in-bits='1152' is-struct='yes' visibility='default' id='type-id-57'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='flags' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='anchors' type-id='type-id-58' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='open' type-id='type-id-59' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='close' type-id='type-id-60' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='public_key' type-id='type-id-61' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='deploy' type-id='type-id-62' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='tip' type-id='type-id-63' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='address' type-id='type-id-64' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='scan' type-id='type-id-65' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='quote' type-id='type-id-66' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='sign' type-id='type-id-67' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='send' type-id='type-id-68' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='audit' type-id='type-id-69' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='832'>
        <var-decl name='final_height' type-id='type-id-63' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='896'>
        <var-decl name='costs' type-id='type-id-70' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='960'>
        <var-decl name='pending' type-id='type-id-71' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1024'>
        <var-decl name='collect' type-id='type-id-72' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1088'>
        <var-decl name='unspent' type-id='type-id-73' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_cfg' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-74'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='ctx' type-id='type-id-75' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='i64' type-id='type-id-76' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='u64' type-id='type-id-77' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='bytes' type-id='type-id-78' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_consensus' size-in-bits='1024' is-struct='yes' visibility='default' id='type-id-79'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='finality' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='members_min' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='96'>
        <var-decl name='members_max' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='create' type-id='type-id-80' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='destroy' type-id='type-id-81' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='step' type-id='type-id-82' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='digest' type-id='type-id-83' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='check_proof' type-id='type-id-84' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='check_header' type-id='type-id-85' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='check_evidence' type-id='type-id-86' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='compare' type-id='type-id-87' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='random' type-id='type-id-88' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='check_stage' type-id='type-id-89' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='shorten_proof' type-id='type-id-90' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='832'>
        <var-decl name='check_short' type-id='type-id-84' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='896'>
        <var-decl name='faults' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='928'>
        <var-decl name='quorum' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='960'>
        <var-decl name='exclusive_roles' type-id='type-id-47' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_cs_epoch' size-in-bits='1600' is-struct='yes' visibility='default' id='type-id-91'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='epoch' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='start_height' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='chain_id' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='parent' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='digest' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='960'>
        <var-decl name='beacon' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1216'>
        <var-decl name='scheme' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1280'>
        <var-decl name='members' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1408'>
        <var-decl name='cfg' type-id='type-id-92' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1472'>
        <var-decl name='end_height' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1536'>
        <var-decl name='rules' type-id='type-id-35' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_cs_header' size-in-bits='896' is-struct='yes' visibility='default' id='type-id-93'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='proposer' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='epoch' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='height' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='time_ms' type-id='type-id-94' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='id' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='parent' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='payload' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_cs_start' size-in-bits='1152' is-struct='yes' visibility='default' id='type-id-95'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='self' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='epoch' type-id='type-id-96' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='seed' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='slots' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='final_height' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='final_id' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='832'>
        <var-decl name='final_proof' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='960'>
        <var-decl name='handoff' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1088'>
        <var-decl name='flags' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1120'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff' size-in-bits='192' is-struct='yes' visibility='default' id='type-id-97'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='type' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='token' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='flags' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='160'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_accuse' size-in-bits='384' is-struct='yes' visibility='default' id='type-id-98'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-97' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='peer' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='reason' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_batch' size-in-bits='896' is-struct='yes' visibility='default' id='type-id-99'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-97' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='height' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='parent' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='max_bytes' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='lane_wait_ns' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='shard' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='672'>
        <var-decl name='shards' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='lane' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='736'>
        <var-decl name='lanes' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='payload' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_block' size-in-bits='448' is-struct='yes' visibility='default' id='type-id-100'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-97' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='id' type-id='type-id-38' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_build' size-in-bits='832' is-struct='yes' visibility='default' id='type-id-101'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-97' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='height' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='parent' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='max_bytes' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='view' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='shard' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='672'>
        <var-decl name='allow_empty' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='payload' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_commit' size-in-bits='640' is-struct='yes' visibility='default' id='type-id-102'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-97' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='height' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='id' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='proof' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_evidence' size-in-bits='512' is-struct='yes' visibility='default' id='type-id-103'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-97' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='kind' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='member' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='a' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='b' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_fetch' size-in-bits='576' is-struct='yes' visibility='default' id='type-id-104'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-97' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='id' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='holders' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_head' size-in-bits='512' is-struct='yes' visibility='default' id='type-id-105'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-97' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='height' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='id' type-id='type-id-38' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_join' size-in-bits='896' is-struct='yes' visibility='default' id='type-id-106'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-97' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='height' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='parent' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='time_ms' type-id='type-id-94' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='proposer' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='608'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='payload' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='batches' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_lanes' size-in-bits='448' is-struct='yes' visibility='default' id='type-id-107'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-97' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='lane_wait_ns' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='shards' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='288'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='seats' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_metric' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-108'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-97' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='handle' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='value' type-id='type-id-94' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_persist' size-in-bits='384' is-struct='yes' visibility='default' id='type-id-109'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-97' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='slot' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='bytes' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_prove' size-in-bits='384' is-struct='yes' visibility='default' id='type-id-110'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-97' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='role' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='msg' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_send' size-in-bits='704' is-struct='yes' visibility='default' id='type-id-111'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-97' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='to' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='proto' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='klass' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='288'>
        <var-decl name='has_attach' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='attach' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='msg' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_sign' size-in-bits='512' is-struct='yes' visibility='default' id='type-id-112'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-97' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='role' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='major' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='minor' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='msg' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_stage' size-in-bits='640' is-struct='yes' visibility='default' id='type-id-113'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-97' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='stage' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='id' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='proof' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_text' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-114'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-97' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='text' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_timer' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-115'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-97' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='timer' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='delay_ns' type-id='type-id-47' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_verify' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-116'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-97' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='items' type-id='type-id-42' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_work' size-in-bits='576' is-struct='yes' visibility='default' id='type-id-117'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-97' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='target' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='header' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_err' size-in-bits='2048' is-struct='yes' visibility='default' id='type-id-118'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='code' type-id='type-id-119' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='text' type-id='type-id-5' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev' size-in-bits='192' is-struct='yes' visibility='default' id='type-id-120'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='type' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='now_ns' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='wall_ms' type-id='type-id-94' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev_anchor' size-in-bits='512' is-struct='yes' visibility='default' id='type-id-121'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-120' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='height' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='id' type-id='type-id-38' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev_applied' size-in-bits='768' is-struct='yes' visibility='default' id='type-id-122'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-120' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='height' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='id' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='state_root' type-id='type-id-38' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev_block' size-in-bits='1344' is-struct='yes' visibility='default' id='type-id-123'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-120' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='token' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='status' type-id='type-id-119' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='288'>
        <var-decl name='verdict' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='height' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='time_ms' type-id='type-id-94' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='id' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='parent' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='960'>
        <var-decl name='proposer' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='992'>
        <var-decl name='txs' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1024'>
        <var-decl name='size_bytes' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1088'>
        <var-decl name='payload' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1216'>
        <var-decl name='flaw' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev_bytes' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-124'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-120' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='data' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev_done' size-in-bits='448' is-struct='yes' visibility='default' id='type-id-125'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-120' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='token' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='status' type-id='type-id-119' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='288'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='data' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev_peer' size-in-bits='256' is-struct='yes' visibility='default' id='type-id-126'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-120' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='peer' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='up' type-id='type-id-35' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev_recv' size-in-bits='704' is-struct='yes' visibility='default' id='type-id-127'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-120' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='from' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='proto' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='has_attach' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='288'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='attach' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='msg' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev_seal' size-in-bits='512' is-struct='yes' visibility='default' id='type-id-128'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-120' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='height' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='successor' type-id='type-id-38' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev_timer' size-in-bits='256' is-struct='yes' visibility='default' id='type-id-129'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-120' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='timer' type-id='type-id-47' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev_txs' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-130'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-120' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='count' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='size_bytes' type-id='type-id-47' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_evm_account' size-in-bits='640' is-struct='yes' visibility='default' id='type-id-131'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='flags' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='nonce' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='balance' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='code_hash' type-id='type-id-38' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_evm_block' size-in-bits='1280' is-struct='yes' visibility='default' id='type-id-132'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='chain_id' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='number' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='time' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='gas_limit' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='random' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='base_fee' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='832'>
        <var-decl name='blob_base_fee' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1088'>
        <var-decl name='coinbase' type-id='type-id-133' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1248'>
        <var-decl name='reserved2' type-id='type-id-35' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_evm_ending' size-in-bits='256' is-struct='yes' visibility='default' id='type-id-134'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='outcome' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='gas_left' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='output' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_evm_host' size-in-bits='896' is-struct='yes' visibility='default' id='type-id-135'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='block' type-id='type-id-136' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='account' type-id='type-id-137' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='code' type-id='type-id-138' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='load' type-id='type-id-139' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='store' type-id='type-id-140' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='set_nonce' type-id='type-id-141' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='set_code' type-id='type-id-142' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='burn' type-id='type-id-143' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='log' type-id='type-id-144' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='block_hash' type-id='type-id-145' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='enter' type-id='type-id-146' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='leave' type-id='type-id-147' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='832'>
        <var-decl name='call' type-id='type-id-146' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_evm_message' size-in-bits='896' is-struct='yes' visibility='default' id='type-id-148'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='kind' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='flags' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='96'>
        <var-decl name='depth' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='gas' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='value' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='from' type-id='type-id-133' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='608'>
        <var-decl name='to' type-id='type-id-133' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='input' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_evm_result' size-in-bits='384' is-struct='yes' visibility='default' id='type-id-149'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='outcome' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='gas_used' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='gas_run' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='created' type-id='type-id-133' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='352'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_evm_transaction' size-in-bits='1664' is-struct='yes' visibility='default' id='type-id-150'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='flags' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='revision' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='gas_limit' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='nonce' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='value' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='gas_price' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='sender' type-id='type-id-133' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='928'>
        <var-decl name='to' type-id='type-id-133' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1088'>
        <var-decl name='origin' type-id='type-id-133' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1248'>
        <var-decl name='type' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1280'>
        <var-decl name='input' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1408'>
        <var-decl name='access_list' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1536'>
        <var-decl name='authorizations' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_extension' size-in-bits='512' is-struct='yes' visibility='default' id='type-id-151'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='base' type-id='type-id-152' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='endpoints' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='start' type-id='type-id-153' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='serve' type-id='type-id-154' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='complete' type-id='type-id-155' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='cancel' type-id='type-id-156' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_host' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-157'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='abi_major' type-id='type-id-158' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='48'>
        <var-decl name='abi_minor' type-id='type-id-158' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='name' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='version' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='ctx' type-id='type-id-75' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='service' type-id='type-id-159' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_iface' size-in-bits='128' is-struct='yes' visibility='default' id='type-id-160'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='id' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='table' type-id='type-id-75' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_key' size-in-bits='384' is-struct='yes' visibility='default' id='type-id-161'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='name' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='type' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='96'>
        <var-decl name='flags' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='defval' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='range' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='doc' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='since' type-id='type-id-37' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_member' size-in-bits='256' is-struct='yes' visibility='default' id='type-id-162'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='index' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='weight' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='pk' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_need' size-in-bits='128' is-struct='yes' visibility='default' id='type-id-163'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='id' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='min_size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='96'>
        <var-decl name='optional' type-id='type-id-35' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_net_request' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-164'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='answer_max' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='url' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='type' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='body' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_out' size-in-bits='192' is-struct='yes' visibility='default' id='type-id-165'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='room' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='ctx' type-id='type-id-75' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='emit' type-id='type-id-166' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_plugin' size-in-bits='1088' is-struct='yes' visibility='default' id='type-id-167'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='magic' type-id='type-id-9' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='96'>
        <var-decl name='abi_major' type-id='type-id-158' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='112'>
        <var-decl name='abi_minor' type-id='type-id-158' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='flags' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='160'>
        <var-decl name='protocol' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='id' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='name' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='version' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='vendor' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='license' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='url' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='build' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='ifaces' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='needs' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='896'>
        <var-decl name='keys' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1024'>
        <var-decl name='self_test' type-id='type-id-168' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_service' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-169'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='flags' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='create' type-id='type-id-170' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='destroy' type-id='type-id-171' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='put' type-id='type-id-172' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='check' type-id='type-id-173' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_settlement' size-in-bits='576' is-struct='yes' visibility='default' id='type-id-174'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='flags' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='decimals' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='96'>
        <var-decl name='finality_depth' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='retry_after_ns' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='create' type-id='type-id-175' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='destroy' type-id='type-id-176' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='submit' type-id='type-id-177' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='poll' type-id='type-id-178' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='check_proof' type-id='type-id-179' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='cost' type-id='type-id-180' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_sig_group' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-181'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='keys' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='msg' type-id='type-id-182' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='nonce' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_sig_item' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-183'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='pk' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='msg' type-id='type-id-182' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='sig' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_sign_request' size-in-bits='1344' is-struct='yes' visibility='default' id='type-id-184'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='purpose' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='timeout_ns' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='digest' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='message' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='chain_id' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='epoch_digest' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1024'>
        <var-decl name='epoch' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1088'>
        <var-decl name='major' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1152'>
        <var-decl name='minor' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1216'>
        <var-decl name='exclusive_roles' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1280'>
        <var-decl name='role' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1312'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_signature' size-in-bits='1600' is-struct='yes' visibility='default' id='type-id-185'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='flags' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='scheme' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='ruleset' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='code' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='security_bits' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='seed_len' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='288'>
        <var-decl name='sk_len' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='pk_len' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='352'>
        <var-decl name='sig_max' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='keypair' type-id='type-id-186' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='sign' type-id='type-id-187' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='verify' type-id='type-id-188' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='verify_many' type-id='type-id-189' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='pk_check' type-id='type-id-190' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='vrf_len' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='736'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='vrf_prove' type-id='type-id-191' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='832'>
        <var-decl name='vrf_verify' type-id='type-id-192' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='896'>
        <var-decl name='aggregate_head' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='928'>
        <var-decl name='aggregate_each' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='960'>
        <var-decl name='aggregate' type-id='type-id-193' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1024'>
        <var-decl name='verify_aggregate' type-id='type-id-194' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1088'>
        <var-decl name='group_max' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1120'>
        <var-decl name='nonce_len' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1152'>
        <var-decl name='nonce_secret_len' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1184'>
        <var-decl name='part_len' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1216'>
        <var-decl name='group_key' type-id='type-id-195' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1280'>
        <var-decl name='group_nonce' type-id='type-id-196' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1344'>
        <var-decl name='group_nonces' type-id='type-id-195' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1408'>
        <var-decl name='group_sign' type-id='type-id-197' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1472'>
        <var-decl name='group_check' type-id='type-id-198' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1536'>
        <var-decl name='group_finish' type-id='type-id-199' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_signer_args' size-in-bits='384' is-struct='yes' visibility='default' id='type-id-200'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='uri' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='scheme' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='folder' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='pin' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_signer_info' size-in-bits='33152' is-struct='yes' visibility='default' id='type-id-201'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='flags' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='scheme' type-id='type-id-7' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='352'>
        <var-decl name='pk_len' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='pk' type-id='type-id-202' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_signer_table' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-203'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='flags' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='open' type-id='type-id-204' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='close' type-id='type-id-205' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='public_key' type-id='type-id-206' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='sign' type-id='type-id-207' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_sink' size-in-bits='192' is-struct='yes' visibility='default' id='type-id-208'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='ctx' type-id='type-id-75' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='write' type-id='type-id-209' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_slot' size-in-bits='192' is-struct='yes' visibility='default' id='type-id-210'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='slot' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='bytes' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_st_note' size-in-bits='704' is-struct='yes' visibility='default' id='type-id-211'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='kind' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='idem' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='depth' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='352'>
        <var-decl name='is_final' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='status' type-id='type-id-119' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='416'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='ref' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='proof' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_st_request' size-in-bits='1344' is-struct='yes' visibility='default' id='type-id-212'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='kind' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='idem' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='epoch' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='first_height' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='last_height' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='state_root' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='amount_be' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1024'>
        <var-decl name='deadline_ms' type-id='type-id-94' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1088'>
        <var-decl name='proof' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1216'>
        <var-decl name='asset' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_storage' size-in-bits='1216' is-struct='yes' visibility='default' id='type-id-213'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='flags' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='key_max' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='96'>
        <var-decl name='spaces_max' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='value_max' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='batch_max' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='open' type-id='type-id-214' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='close' type-id='type-id-215' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='begin' type-id='type-id-216' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='get' type-id='type-id-217' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='put' type-id='type-id-218' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='del' type-id='type-id-219' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='cursor' type-id='type-id-220' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='seek' type-id='type-id-221' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='step' type-id='type-id-222' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='832'>
        <var-decl name='cursor_close' type-id='type-id-223' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='896'>
        <var-decl name='commit' type-id='type-id-224' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='960'>
        <var-decl name='abort' type-id='type-id-225' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1024'>
        <var-decl name='checkpoint' type-id='type-id-226' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1088'>
        <var-decl name='verify' type-id='type-id-227' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1152'>
        <var-decl name='stats' type-id='type-id-228' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_sv_api' size-in-bits='256' is-struct='yes' visibility='default' id='type-id-229'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='chain' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='call' type-id='type-id-230' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='respond' type-id='type-id-231' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_sv_endpoint' size-in-bits='256' is-struct='yes' visibility='default' id='type-id-232'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='name' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='openrpc' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='kind' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='160'>
        <var-decl name='right' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='timeout_ms' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_sv_event' size-in-bits='448' is-struct='yes' visibility='default' id='type-id-233'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='number' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='chain' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='name' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='id' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='data' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_sv_feed' size-in-bits='448' is-struct='yes' visibility='default' id='type-id-234'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='taken' type-id='type-id-235' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='report' type-id='type-id-236' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='seek' type-id='type-id-235' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='path' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='forked' type-id='type-id-237' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='stored' type-id='type-id-235' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_sv_request' size-in-bits='576' is-struct='yes' visibility='default' id='type-id-238'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='endpoint' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='id' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='principal' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='path' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='query' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='body' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_sv_response' size-in-bits='384' is-struct='yes' visibility='default' id='type-id-239'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='error' type-id='type-id-240' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='message' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='body' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='media_type' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='http_status' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='352'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_svc_clock' size-in-bits='192' is-struct='yes' visibility='default' id='type-id-241'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='mono_ns' type-id='type-id-242' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='wall_ms' type-id='type-id-243' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_svc_crypto' size-in-bits='448' is-struct='yes' visibility='default' id='type-id-244'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='hash' type-id='type-id-245' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='verify' type-id='type-id-246' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='vrf_verify' type-id='type-id-247' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='aggregate' type-id='type-id-248' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='verify_aggregate' type-id='type-id-249' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='check_flaw' type-id='type-id-250' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_svc_log' size-in-bits='192' is-struct='yes' visibility='default' id='type-id-251'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='put' type-id='type-id-252' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='enabled' type-id='type-id-253' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_svc_metrics' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-254'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='counter' type-id='type-id-255' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='gauge' type-id='type-id-255' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='add' type-id='type-id-256' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='set' type-id='type-id-257' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_svc_native' size-in-bits='384' is-struct='yes' visibility='default' id='type-id-258'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='folder' type-id='type-id-259' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='sha256' type-id='type-id-260' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='open' type-id='type-id-261' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='symbol' type-id='type-id-262' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='close' type-id='type-id-263' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_svc_net' size-in-bits='128' is-struct='yes' visibility='default' id='type-id-264'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='ask' type-id='type-id-265' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_tab' size-in-bits='128' is-struct='yes' visibility='default' id='type-id-42'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='ptr' type-id='type-id-75' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='count' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='96'>
        <var-decl name='stride' type-id='type-id-35' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_verify_item' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-266'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='member' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='role' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='msg' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='sig' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_view' size-in-bits='128' is-struct='yes' visibility='default' id='type-id-44'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='ptr' type-id='type-id-182' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='len' type-id='type-id-267' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_vm_frame' size-in-bits='1984' is-struct='yes' visibility='default' id='type-id-268'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='kind' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='depth' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='96'>
        <var-decl name='flags' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='gas' type-id='type-id-94' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='height' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='time_ms' type-id='type-id-94' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='chain' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='proposer' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='832'>
        <var-decl name='self' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1088'>
        <var-decl name='caller' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1344'>
        <var-decl name='asset' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1600'>
        <var-decl name='amount_be' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1856'>
        <var-decl name='input' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_vm_host' size-in-bits='960' is-struct='yes' visibility='default' id='type-id-269'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='finish' type-id='type-id-270' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='request' type-id='type-id-271' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='get' type-id='type-id-272' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='put' type-id='type-id-273' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='next' type-id='type-id-274' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='balance' type-id='type-id-275' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='code' type-id='type-id-276' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='call' type-id='type-id-277' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='event' type-id='type-id-278' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='schedule' type-id='type-id-279' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='cancel' type-id='type-id-280' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='hash' type-id='type-id-281' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='832'>
        <var-decl name='verify' type-id='type-id-282' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='896'>
        <var-decl name='roles' type-id='type-id-283' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_vm_loaded' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-284'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='outcome' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='gas_used' type-id='type-id-94' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='footprint' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='code' type-id='type-id-285' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='weight' type-id='type-id-47' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_vm_message' size-in-bits='1024' is-struct='yes' visibility='default' id='type-id-286'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='flags' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='gas' type-id='type-id-94' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='to' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='asset' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='amount_be' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='896'>
        <var-decl name='input' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_vm_program' size-in-bits='512' is-struct='yes' visibility='default' id='type-id-287'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='is_runtime' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='revision' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='gas' type-id='type-id-94' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='code' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='runtime' type-id='type-id-285' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='rules' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='image' type-id='type-id-288' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_vm_table' size-in-bits='1024' is-struct='yes' visibility='default' id='type-id-289'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='flags' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='bytecode' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='revision_min' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='revision_max' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='create' type-id='type-id-290' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='destroy' type-id='type-id-291' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='load' type-id='type-id-292' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='release' type-id='type-id-293' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='execute' type-id='type-id-294' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='gas_table' type-id='type-id-295' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='sample' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='endless' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='896'>
        <var-decl name='runtime_max' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='960'>
        <var-decl name='transact' type-id='type-id-296' visibility='default'/>
      </data-member>
    </class-decl>
    <typedef-decl name='__int32_t' type-id='type-id-32' id='type-id-297'/>
    <typedef-decl name='__int64_t' type-id='type-id-33' id='type-id-298'/>
    <typedef-decl name='__uint16_t' type-id='type-id-299' id='type-id-300'/>
    <typedef-decl name='__uint32_t' type-id='type-id-301' id='type-id-302'/>
    <typedef-decl name='__uint64_t' type-id='type-id-3' id='type-id-303'/>
    <typedef-decl name='__uint8_t' type-id='type-id-304' id='type-id-305'/>
    <typedef-decl name='int32_t' type-id='type-id-297' id='type-id-240'/>
    <typedef-decl name='int64_t' type-id='type-id-298' id='type-id-94'/>
    <typedef-decl name='size_t' type-id='type-id-3' id='type-id-267'/>
    <typedef-decl name='uint16_t' type-id='type-id-300' id='type-id-158'/>
    <typedef-decl name='uint32_t' type-id='type-id-302' id='type-id-35'/>
    <typedef-decl name='uint64_t' type-id='type-id-303' id='type-id-47'/>
    <typedef-decl name='uint8_t' type-id='type-id-305' id='type-id-306'/>
    <typedef-decl name='vt_status' type-id='type-id-240' id='type-id-119'/>
    <array-type-def dimensions='1' type-id='type-id-306' size-in-bits='160' id='type-id-133'>
      <subrange length='20' type-id='type-id-3' id='type-id-307'/>
    </array-type-def>
    <array-type-def dimensions='1' type-id='type-id-306' size-in-bits='256' id='type-id-38'>
      <subrange length='32' type-id='type-id-3' id='type-id-308'/>
    </array-type-def>
    <array-type-def dimensions='1' type-id='type-id-306' size-in-bits='32768' id='type-id-202'>
      <subrange length='4096' type-id='type-id-3' id='type-id-309'/>
    </array-type-def>
    <type-decl name='unnamed-enum-underlying-type-32' is-anonymous='yes' size-in-bits='32' alignment-in-bits='32' id='type-id-12'/>
    <type-decl name='unsigned char' size-in-bits='8' id='type-id-304'/>
    <type-decl name='unsigned int' size-in-bits='32' id='type-id-301'/>
    <type-decl name='unsigned long int' size-in-bits='64' id='type-id-3'/>
    <type-decl name='unsigned short int' size-in-bits='16' id='type-id-299'/>
    <qualified-type-def type-id='type-id-1' const='yes' id='type-id-310'/>
    <pointer-type-def type-id='type-id-310' size-in-bits='64' id='type-id-37'/>
    <pointer-type-def type-id='type-id-37' size-in-bits='64' id='type-id-311'/>
    <qualified-type-def type-id='type-id-306' const='yes' id='type-id-312'/>
    <pointer-type-def type-id='type-id-312' size-in-bits='64' id='type-id-182'/>
    <qualified-type-def type-id='type-id-36' const='yes' id='type-id-313'/>
    <pointer-type-def type-id='type-id-313' size-in-bits='64' id='type-id-314'/>
    <qualified-type-def type-id='type-id-40' const='yes' id='type-id-315'/>
    <pointer-type-def type-id='type-id-315' size-in-bits='64' id='type-id-316'/>
    <qualified-type-def type-id='type-id-45' const='yes' id='type-id-317'/>
    <pointer-type-def type-id='type-id-317' size-in-bits='64' id='type-id-318'/>
    <qualified-type-def type-id='type-id-48' const='yes' id='type-id-319'/>
    <pointer-type-def type-id='type-id-319' size-in-bits='64' id='type-id-320'/>
    <qualified-type-def type-id='type-id-50' const='yes' id='type-id-321'/>
    <pointer-type-def type-id='type-id-321' size-in-bits='64' id='type-id-322'/>
    <qualified-type-def type-id='type-id-51' const='yes' id='type-id-323'/>
    <pointer-type-def type-id='type-id-323' size-in-bits='64' id='type-id-324'/>
    <qualified-type-def type-id='type-id-53' const='yes' id='type-id-325'/>
    <pointer-type-def type-id='type-id-325' size-in-bits='64' id='type-id-39'/>
    <qualified-type-def type-id='type-id-56' const='yes' id='type-id-326'/>
    <pointer-type-def type-id='type-id-326' size-in-bits='64' id='type-id-41'/>
    <qualified-type-def type-id='type-id-74' const='yes' id='type-id-327'/>
    <pointer-type-def type-id='type-id-327' size-in-bits='64' id='type-id-92'/>
    <qualified-type-def type-id='type-id-328' const='yes' id='type-id-329'/>
    <pointer-type-def type-id='type-id-329' size-in-bits='64' id='type-id-330'/>
    <qualified-type-def type-id='type-id-91' const='yes' id='type-id-331'/>
    <pointer-type-def type-id='type-id-331' size-in-bits='64' id='type-id-96'/>
    <qualified-type-def type-id='type-id-93' const='yes' id='type-id-332'/>
    <pointer-type-def type-id='type-id-332' size-in-bits='64' id='type-id-333'/>
    <qualified-type-def type-id='type-id-95' const='yes' id='type-id-334'/>
    <pointer-type-def type-id='type-id-334' size-in-bits='64' id='type-id-335'/>
    <qualified-type-def type-id='type-id-97' const='yes' id='type-id-336'/>
    <pointer-type-def type-id='type-id-336' size-in-bits='64' id='type-id-337'/>
    <qualified-type-def type-id='type-id-120' const='yes' id='type-id-338'/>
    <pointer-type-def type-id='type-id-338' size-in-bits='64' id='type-id-339'/>
    <qualified-type-def type-id='type-id-132' const='yes' id='type-id-340'/>
    <pointer-type-def type-id='type-id-340' size-in-bits='64' id='type-id-136'/>
    <qualified-type-def type-id='type-id-134' const='yes' id='type-id-341'/>
    <pointer-type-def type-id='type-id-341' size-in-bits='64' id='type-id-342'/>
    <qualified-type-def type-id='type-id-148' const='yes' id='type-id-343'/>
    <pointer-type-def type-id='type-id-343' size-in-bits='64' id='type-id-344'/>
    <qualified-type-def type-id='type-id-150' const='yes' id='type-id-345'/>
    <pointer-type-def type-id='type-id-345' size-in-bits='64' id='type-id-346'/>
    <qualified-type-def type-id='type-id-157' const='yes' id='type-id-347'/>
    <pointer-type-def type-id='type-id-347' size-in-bits='64' id='type-id-348'/>
    <qualified-type-def type-id='type-id-164' const='yes' id='type-id-349'/>
    <pointer-type-def type-id='type-id-349' size-in-bits='64' id='type-id-350'/>
    <qualified-type-def type-id='type-id-169' const='yes' id='type-id-351'/>
    <pointer-type-def type-id='type-id-351' size-in-bits='64' id='type-id-152'/>
    <qualified-type-def type-id='type-id-174' const='yes' id='type-id-352'/>
    <pointer-type-def type-id='type-id-352' size-in-bits='64' id='type-id-58'/>
    <qualified-type-def type-id='type-id-181' const='yes' id='type-id-353'/>
    <pointer-type-def type-id='type-id-353' size-in-bits='64' id='type-id-354'/>
    <qualified-type-def type-id='type-id-183' const='yes' id='type-id-355'/>
    <pointer-type-def type-id='type-id-355' size-in-bits='64' id='type-id-356'/>
    <qualified-type-def type-id='type-id-184' const='yes' id='type-id-357'/>
    <pointer-type-def type-id='type-id-357' size-in-bits='64' id='type-id-358'/>
    <qualified-type-def type-id='type-id-200' const='yes' id='type-id-359'/>
    <pointer-type-def type-id='type-id-359' size-in-bits='64' id='type-id-360'/>
    <qualified-type-def type-id='type-id-211' const='yes' id='type-id-361'/>
    <pointer-type-def type-id='type-id-361' size-in-bits='64' id='type-id-362'/>
    <qualified-type-def type-id='type-id-212' const='yes' id='type-id-363'/>
    <pointer-type-def type-id='type-id-363' size-in-bits='64' id='type-id-364'/>
    <qualified-type-def type-id='type-id-229' const='yes' id='type-id-365'/>
    <pointer-type-def type-id='type-id-365' size-in-bits='64' id='type-id-366'/>
    <qualified-type-def type-id='type-id-233' const='yes' id='type-id-367'/>
    <pointer-type-def type-id='type-id-367' size-in-bits='64' id='type-id-368'/>
    <qualified-type-def type-id='type-id-234' const='yes' id='type-id-369'/>
    <pointer-type-def type-id='type-id-369' size-in-bits='64' id='type-id-370'/>
    <qualified-type-def type-id='type-id-238' const='yes' id='type-id-371'/>
    <pointer-type-def type-id='type-id-371' size-in-bits='64' id='type-id-372'/>
    <qualified-type-def type-id='type-id-239' const='yes' id='type-id-373'/>
    <pointer-type-def type-id='type-id-373' size-in-bits='64' id='type-id-374'/>
    <qualified-type-def type-id='type-id-44' const='yes' id='type-id-375'/>
    <pointer-type-def type-id='type-id-375' size-in-bits='64' id='type-id-376'/>
    <qualified-type-def type-id='type-id-269' const='yes' id='type-id-377'/>
    <pointer-type-def type-id='type-id-377' size-in-bits='64' id='type-id-378'/>
    <qualified-type-def type-id='type-id-286' const='yes' id='type-id-379'/>
    <pointer-type-def type-id='type-id-379' size-in-bits='64' id='type-id-380'/>
    <qualified-type-def type-id='type-id-287' const='yes' id='type-id-381'/>
    <pointer-type-def type-id='type-id-381' size-in-bits='64' id='type-id-382'/>
    <pointer-type-def type-id='type-id-240' size-in-bits='64' id='type-id-383'/>
    <pointer-type-def type-id='type-id-384' size-in-bits='64' id='type-id-78'/>
    <pointer-type-def type-id='type-id-385' size-in-bits='64' id='type-id-76'/>
    <pointer-type-def type-id='type-id-386' size-in-bits='64' id='type-id-243'/>
    <pointer-type-def type-id='type-id-387' size-in-bits='64' id='type-id-255'/>
    <pointer-type-def type-id='type-id-388' size-in-bits='64' id='type-id-253'/>
    <pointer-type-def type-id='type-id-389' size-in-bits='64' id='type-id-77'/>
    <pointer-type-def type-id='type-id-390' size-in-bits='64' id='type-id-242'/>
    <pointer-type-def type-id='type-id-391' size-in-bits='64' id='type-id-196'/>
    <pointer-type-def type-id='type-id-392' size-in-bits='64' id='type-id-187'/>
    <pointer-type-def type-id='type-id-393' size-in-bits='64' id='type-id-191'/>
    <pointer-type-def type-id='type-id-394' size-in-bits='64' id='type-id-197'/>
    <pointer-type-def type-id='type-id-395' size-in-bits='64' id='type-id-186'/>
    <pointer-type-def type-id='type-id-396' size-in-bits='64' id='type-id-55'/>
    <pointer-type-def type-id='type-id-397' size-in-bits='64' id='type-id-54'/>
    <pointer-type-def type-id='type-id-398' size-in-bits='64' id='type-id-173'/>
    <pointer-type-def type-id='type-id-399' size-in-bits='64' id='type-id-83'/>
    <pointer-type-def type-id='type-id-400' size-in-bits='64' id='type-id-259'/>
    <pointer-type-def type-id='type-id-401' size-in-bits='64' id='type-id-245'/>
    <pointer-type-def type-id='type-id-402' size-in-bits='64' id='type-id-249'/>
    <pointer-type-def type-id='type-id-403' size-in-bits='64' id='type-id-248'/>
    <pointer-type-def type-id='type-id-404' size-in-bits='64' id='type-id-246'/>
    <pointer-type-def type-id='type-id-405' size-in-bits='64' id='type-id-247'/>
    <pointer-type-def type-id='type-id-406' size-in-bits='64' id='type-id-261'/>
    <pointer-type-def type-id='type-id-407' size-in-bits='64' id='type-id-250'/>
    <pointer-type-def type-id='type-id-408' size-in-bits='64' id='type-id-214'/>
    <pointer-type-def type-id='type-id-409' size-in-bits='64' id='type-id-59'/>
    <pointer-type-def type-id='type-id-410' size-in-bits='64' id='type-id-80'/>
    <pointer-type-def type-id='type-id-411' size-in-bits='64' id='type-id-179'/>
    <pointer-type-def type-id='type-id-412' size-in-bits='64' id='type-id-170'/>
    <pointer-type-def type-id='type-id-413' size-in-bits='64' id='type-id-175'/>
    <pointer-type-def type-id='type-id-414' size-in-bits='64' id='type-id-290'/>
    <pointer-type-def type-id='type-id-415' size-in-bits='64' id='type-id-87'/>
    <pointer-type-def type-id='type-id-416' size-in-bits='64' id='type-id-85'/>
    <pointer-type-def type-id='type-id-417' size-in-bits='64' id='type-id-88'/>
    <pointer-type-def type-id='type-id-418' size-in-bits='64' id='type-id-89'/>
    <pointer-type-def type-id='type-id-419' size-in-bits='64' id='type-id-86'/>
    <pointer-type-def type-id='type-id-420' size-in-bits='64' id='type-id-84'/>
    <pointer-type-def type-id='type-id-421' size-in-bits='64' id='type-id-90'/>
    <pointer-type-def type-id='type-id-422' size-in-bits='64' id='type-id-265'/>
    <pointer-type-def type-id='type-id-423' size-in-bits='64' id='type-id-204'/>
    <pointer-type-def type-id='type-id-424' size-in-bits='64' id='type-id-168'/>
    <pointer-type-def type-id='type-id-425' size-in-bits='64' id='type-id-199'/>
    <pointer-type-def type-id='type-id-426' size-in-bits='64' id='type-id-198'/>
    <pointer-type-def type-id='type-id-427' size-in-bits='64' id='type-id-230'/>
    <pointer-type-def type-id='type-id-428' size-in-bits='64' id='type-id-231'/>
    <pointer-type-def type-id='type-id-429' size-in-bits='64' id='type-id-194'/>
    <pointer-type-def type-id='type-id-430' size-in-bits='64' id='type-id-189'/>
    <pointer-type-def type-id='type-id-431' size-in-bits='64' id='type-id-193'/>
    <pointer-type-def type-id='type-id-432' size-in-bits='64' id='type-id-195'/>
    <pointer-type-def type-id='type-id-433' size-in-bits='64' id='type-id-188'/>
    <pointer-type-def type-id='type-id-434' size-in-bits='64' id='type-id-192'/>
    <pointer-type-def type-id='type-id-435' size-in-bits='64' id='type-id-190'/>
    <pointer-type-def type-id='type-id-436' size-in-bits='64' id='type-id-263'/>
    <pointer-type-def type-id='type-id-437' size-in-bits='64' id='type-id-438'/>
    <pointer-type-def type-id='type-id-439' size-in-bits='64' id='type-id-440'/>
    <pointer-type-def type-id='type-id-441' size-in-bits='64' id='type-id-69'/>
    <pointer-type-def type-id='type-id-442' size-in-bits='64' id='type-id-72'/>
    <pointer-type-def type-id='type-id-443' size-in-bits='64' id='type-id-68'/>
    <pointer-type-def type-id='type-id-444' size-in-bits='64' id='type-id-66'/>
    <pointer-type-def type-id='type-id-445' size-in-bits='64' id='type-id-67'/>
    <pointer-type-def type-id='type-id-446' size-in-bits='64' id='type-id-65'/>
    <pointer-type-def type-id='type-id-447' size-in-bits='64' id='type-id-71'/>
    <pointer-type-def type-id='type-id-448' size-in-bits='64' id='type-id-64'/>
    <pointer-type-def type-id='type-id-449' size-in-bits='64' id='type-id-73'/>
    <pointer-type-def type-id='type-id-450' size-in-bits='64' id='type-id-70'/>
    <pointer-type-def type-id='type-id-451' size-in-bits='64' id='type-id-62'/>
    <pointer-type-def type-id='type-id-452' size-in-bits='64' id='type-id-63'/>
    <pointer-type-def type-id='type-id-453' size-in-bits='64' id='type-id-61'/>
    <pointer-type-def type-id='type-id-454' size-in-bits='64' id='type-id-82'/>
    <pointer-type-def type-id='type-id-455' size-in-bits='64' id='type-id-226'/>
    <pointer-type-def type-id='type-id-456' size-in-bits='64' id='type-id-216'/>
    <pointer-type-def type-id='type-id-457' size-in-bits='64' id='type-id-227'/>
    <pointer-type-def type-id='type-id-458' size-in-bits='64' id='type-id-228'/>
    <pointer-type-def type-id='type-id-459' size-in-bits='64' id='type-id-221'/>
    <pointer-type-def type-id='type-id-460' size-in-bits='64' id='type-id-222'/>
    <pointer-type-def type-id='type-id-461' size-in-bits='64' id='type-id-219'/>
    <pointer-type-def type-id='type-id-462' size-in-bits='64' id='type-id-218'/>
    <pointer-type-def type-id='type-id-463' size-in-bits='64' id='type-id-217'/>
    <pointer-type-def type-id='type-id-464' size-in-bits='64' id='type-id-220'/>
    <pointer-type-def type-id='type-id-465' size-in-bits='64' id='type-id-224'/>
    <pointer-type-def type-id='type-id-466' size-in-bits='64' id='type-id-143'/>
    <pointer-type-def type-id='type-id-467' size-in-bits='64' id='type-id-140'/>
    <pointer-type-def type-id='type-id-468' size-in-bits='64' id='type-id-139'/>
    <pointer-type-def type-id='type-id-469' size-in-bits='64' id='type-id-142'/>
    <pointer-type-def type-id='type-id-470' size-in-bits='64' id='type-id-144'/>
    <pointer-type-def type-id='type-id-471' size-in-bits='64' id='type-id-141'/>
    <pointer-type-def type-id='type-id-472' size-in-bits='64' id='type-id-137'/>
    <pointer-type-def type-id='type-id-473' size-in-bits='64' id='type-id-138'/>
    <pointer-type-def type-id='type-id-474' size-in-bits='64' id='type-id-147'/>
    <pointer-type-def type-id='type-id-475' size-in-bits='64' id='type-id-146'/>
    <pointer-type-def type-id='type-id-476' size-in-bits='64' id='type-id-145'/>
    <pointer-type-def type-id='type-id-477' size-in-bits='64' id='type-id-166'/>
    <pointer-type-def type-id='type-id-478' size-in-bits='64' id='type-id-207'/>
    <pointer-type-def type-id='type-id-479' size-in-bits='64' id='type-id-206'/>
    <pointer-type-def type-id='type-id-480' size-in-bits='64' id='type-id-209'/>
    <pointer-type-def type-id='type-id-481' size-in-bits='64' id='type-id-180'/>
    <pointer-type-def type-id='type-id-482' size-in-bits='64' id='type-id-177'/>
    <pointer-type-def type-id='type-id-483' size-in-bits='64' id='type-id-178'/>
    <pointer-type-def type-id='type-id-484' size-in-bits='64' id='type-id-153'/>
    <pointer-type-def type-id='type-id-485' size-in-bits='64' id='type-id-172'/>
    <pointer-type-def type-id='type-id-486' size-in-bits='64' id='type-id-154'/>
    <pointer-type-def type-id='type-id-487' size-in-bits='64' id='type-id-292'/>
    <pointer-type-def type-id='type-id-488' size-in-bits='64' id='type-id-295'/>
    <pointer-type-def type-id='type-id-489' size-in-bits='64' id='type-id-294'/>
    <pointer-type-def type-id='type-id-490' size-in-bits='64' id='type-id-296'/>
    <pointer-type-def type-id='type-id-491' size-in-bits='64' id='type-id-275'/>
    <pointer-type-def type-id='type-id-492' size-in-bits='64' id='type-id-276'/>
    <pointer-type-def type-id='type-id-493' size-in-bits='64' id='type-id-283'/>
    <pointer-type-def type-id='type-id-494' size-in-bits='64' id='type-id-277'/>
    <pointer-type-def type-id='type-id-495' size-in-bits='64' id='type-id-278'/>
    <pointer-type-def type-id='type-id-496' size-in-bits='64' id='type-id-273'/>
    <pointer-type-def type-id='type-id-497' size-in-bits='64' id='type-id-282'/>
    <pointer-type-def type-id='type-id-498' size-in-bits='64' id='type-id-274'/>
    <pointer-type-def type-id='type-id-499' size-in-bits='64' id='type-id-272'/>
    <pointer-type-def type-id='type-id-500' size-in-bits='64' id='type-id-279'/>
    <pointer-type-def type-id='type-id-501' size-in-bits='64' id='type-id-270'/>
    <pointer-type-def type-id='type-id-502' size-in-bits='64' id='type-id-271'/>
    <pointer-type-def type-id='type-id-503' size-in-bits='64' id='type-id-281'/>
    <pointer-type-def type-id='type-id-504' size-in-bits='64' id='type-id-280'/>
    <pointer-type-def type-id='type-id-35' size-in-bits='64' id='type-id-505'/>
    <pointer-type-def type-id='type-id-47' size-in-bits='64' id='type-id-506'/>
    <pointer-type-def type-id='type-id-306' size-in-bits='64' id='type-id-507'/>
    <pointer-type-def type-id='type-id-508' size-in-bits='64' id='type-id-252'/>
    <pointer-type-def type-id='type-id-509' size-in-bits='64' id='type-id-257'/>
    <pointer-type-def type-id='type-id-510' size-in-bits='64' id='type-id-256'/>
    <pointer-type-def type-id='type-id-511' size-in-bits='64' id='type-id-236'/>
    <pointer-type-def type-id='type-id-512' size-in-bits='64' id='type-id-235'/>
    <pointer-type-def type-id='type-id-513' size-in-bits='64' id='type-id-237'/>
    <pointer-type-def type-id='type-id-514' size-in-bits='64' id='type-id-260'/>
    <pointer-type-def type-id='type-id-515' size-in-bits='64' id='type-id-60'/>
    <pointer-type-def type-id='type-id-516' size-in-bits='64' id='type-id-81'/>
    <pointer-type-def type-id='type-id-517' size-in-bits='64' id='type-id-215'/>
    <pointer-type-def type-id='type-id-518' size-in-bits='64' id='type-id-223'/>
    <pointer-type-def type-id='type-id-519' size-in-bits='64' id='type-id-225'/>
    <pointer-type-def type-id='type-id-520' size-in-bits='64' id='type-id-205'/>
    <pointer-type-def type-id='type-id-521' size-in-bits='64' id='type-id-176'/>
    <pointer-type-def type-id='type-id-522' size-in-bits='64' id='type-id-171'/>
    <pointer-type-def type-id='type-id-523' size-in-bits='64' id='type-id-156'/>
    <pointer-type-def type-id='type-id-524' size-in-bits='64' id='type-id-155'/>
    <pointer-type-def type-id='type-id-525' size-in-bits='64' id='type-id-291'/>
    <pointer-type-def type-id='type-id-526' size-in-bits='64' id='type-id-293'/>
    <pointer-type-def type-id='type-id-527' size-in-bits='64' id='type-id-75'/>
    <pointer-type-def type-id='type-id-528' size-in-bits='64' id='type-id-159'/>
    <pointer-type-def type-id='type-id-529' size-in-bits='64' id='type-id-262'/>
    <pointer-type-def type-id='type-id-75' size-in-bits='64' id='type-id-530'/>
    <pointer-type-def type-id='type-id-531' size-in-bits='64' id='type-id-532'/>
    <pointer-type-def type-id='type-id-532' size-in-bits='64' id='type-id-533'/>
    <pointer-type-def type-id='type-id-34' size-in-bits='64' id='type-id-534'/>
    <pointer-type-def type-id='type-id-36' size-in-bits='64' id='type-id-535'/>
    <pointer-type-def type-id='type-id-40' size-in-bits='64' id='type-id-536'/>
    <pointer-type-def type-id='type-id-43' size-in-bits='64' id='type-id-537'/>
    <pointer-type-def type-id='type-id-45' size-in-bits='64' id='type-id-538'/>
    <pointer-type-def type-id='type-id-46' size-in-bits='64' id='type-id-539'/>
    <pointer-type-def type-id='type-id-48' size-in-bits='64' id='type-id-540'/>
    <pointer-type-def type-id='type-id-11' size-in-bits='64' id='type-id-541'/>
    <pointer-type-def type-id='type-id-49' size-in-bits='64' id='type-id-542'/>
    <pointer-type-def type-id='type-id-50' size-in-bits='64' id='type-id-543'/>
    <pointer-type-def type-id='type-id-51' size-in-bits='64' id='type-id-544'/>
    <pointer-type-def type-id='type-id-52' size-in-bits='64' id='type-id-545'/>
    <pointer-type-def type-id='type-id-53' size-in-bits='64' id='type-id-546'/>
    <pointer-type-def type-id='type-id-56' size-in-bits='64' id='type-id-547'/>
    <pointer-type-def type-id='type-id-13' size-in-bits='64' id='type-id-548'/>
    <pointer-type-def type-id='type-id-57' size-in-bits='64' id='type-id-549'/>
    <pointer-type-def type-id='type-id-14' size-in-bits='64' id='type-id-550'/>
    <pointer-type-def type-id='type-id-74' size-in-bits='64' id='type-id-551'/>
    <pointer-type-def type-id='type-id-552' size-in-bits='64' id='type-id-285'/>
    <pointer-type-def type-id='type-id-79' size-in-bits='64' id='type-id-553'/>
    <pointer-type-def type-id='type-id-328' size-in-bits='64' id='type-id-554'/>
    <pointer-type-def type-id='type-id-554' size-in-bits='64' id='type-id-555'/>
    <pointer-type-def type-id='type-id-91' size-in-bits='64' id='type-id-556'/>
    <pointer-type-def type-id='type-id-93' size-in-bits='64' id='type-id-557'/>
    <pointer-type-def type-id='type-id-15' size-in-bits='64' id='type-id-558'/>
    <pointer-type-def type-id='type-id-95' size-in-bits='64' id='type-id-559'/>
    <pointer-type-def type-id='type-id-560' size-in-bits='64' id='type-id-561'/>
    <pointer-type-def type-id='type-id-561' size-in-bits='64' id='type-id-562'/>
    <pointer-type-def type-id='type-id-563' size-in-bits='64' id='type-id-564'/>
    <pointer-type-def type-id='type-id-564' size-in-bits='64' id='type-id-565'/>
    <pointer-type-def type-id='type-id-566' size-in-bits='64' id='type-id-567'/>
    <pointer-type-def type-id='type-id-567' size-in-bits='64' id='type-id-568'/>
    <pointer-type-def type-id='type-id-97' size-in-bits='64' id='type-id-569'/>
    <pointer-type-def type-id='type-id-98' size-in-bits='64' id='type-id-570'/>
    <pointer-type-def type-id='type-id-99' size-in-bits='64' id='type-id-571'/>
    <pointer-type-def type-id='type-id-100' size-in-bits='64' id='type-id-572'/>
    <pointer-type-def type-id='type-id-101' size-in-bits='64' id='type-id-573'/>
    <pointer-type-def type-id='type-id-102' size-in-bits='64' id='type-id-574'/>
    <pointer-type-def type-id='type-id-103' size-in-bits='64' id='type-id-575'/>
    <pointer-type-def type-id='type-id-104' size-in-bits='64' id='type-id-576'/>
    <pointer-type-def type-id='type-id-105' size-in-bits='64' id='type-id-577'/>
    <pointer-type-def type-id='type-id-106' size-in-bits='64' id='type-id-578'/>
    <pointer-type-def type-id='type-id-107' size-in-bits='64' id='type-id-579'/>
    <pointer-type-def type-id='type-id-108' size-in-bits='64' id='type-id-580'/>
    <pointer-type-def type-id='type-id-109' size-in-bits='64' id='type-id-581'/>
    <pointer-type-def type-id='type-id-110' size-in-bits='64' id='type-id-582'/>
    <pointer-type-def type-id='type-id-111' size-in-bits='64' id='type-id-583'/>
    <pointer-type-def type-id='type-id-112' size-in-bits='64' id='type-id-584'/>
    <pointer-type-def type-id='type-id-113' size-in-bits='64' id='type-id-585'/>
    <pointer-type-def type-id='type-id-114' size-in-bits='64' id='type-id-586'/>
    <pointer-type-def type-id='type-id-115' size-in-bits='64' id='type-id-587'/>
    <pointer-type-def type-id='type-id-16' size-in-bits='64' id='type-id-588'/>
    <pointer-type-def type-id='type-id-116' size-in-bits='64' id='type-id-589'/>
    <pointer-type-def type-id='type-id-117' size-in-bits='64' id='type-id-590'/>
    <pointer-type-def type-id='type-id-118' size-in-bits='64' id='type-id-591'/>
    <pointer-type-def type-id='type-id-120' size-in-bits='64' id='type-id-592'/>
    <pointer-type-def type-id='type-id-121' size-in-bits='64' id='type-id-593'/>
    <pointer-type-def type-id='type-id-122' size-in-bits='64' id='type-id-594'/>
    <pointer-type-def type-id='type-id-123' size-in-bits='64' id='type-id-595'/>
    <pointer-type-def type-id='type-id-124' size-in-bits='64' id='type-id-596'/>
    <pointer-type-def type-id='type-id-125' size-in-bits='64' id='type-id-597'/>
    <pointer-type-def type-id='type-id-126' size-in-bits='64' id='type-id-598'/>
    <pointer-type-def type-id='type-id-127' size-in-bits='64' id='type-id-599'/>
    <pointer-type-def type-id='type-id-128' size-in-bits='64' id='type-id-600'/>
    <pointer-type-def type-id='type-id-129' size-in-bits='64' id='type-id-601'/>
    <pointer-type-def type-id='type-id-130' size-in-bits='64' id='type-id-602'/>
    <pointer-type-def type-id='type-id-17' size-in-bits='64' id='type-id-603'/>
    <pointer-type-def type-id='type-id-131' size-in-bits='64' id='type-id-604'/>
    <pointer-type-def type-id='type-id-134' size-in-bits='64' id='type-id-605'/>
    <pointer-type-def type-id='type-id-135' size-in-bits='64' id='type-id-606'/>
    <pointer-type-def type-id='type-id-149' size-in-bits='64' id='type-id-607'/>
    <pointer-type-def type-id='type-id-151' size-in-bits='64' id='type-id-608'/>
    <pointer-type-def type-id='type-id-18' size-in-bits='64' id='type-id-609'/>
    <pointer-type-def type-id='type-id-157' size-in-bits='64' id='type-id-610'/>
    <pointer-type-def type-id='type-id-160' size-in-bits='64' id='type-id-611'/>
    <pointer-type-def type-id='type-id-161' size-in-bits='64' id='type-id-612'/>
    <pointer-type-def type-id='type-id-19' size-in-bits='64' id='type-id-613'/>
    <pointer-type-def type-id='type-id-20' size-in-bits='64' id='type-id-614'/>
    <pointer-type-def type-id='type-id-162' size-in-bits='64' id='type-id-615'/>
    <pointer-type-def type-id='type-id-163' size-in-bits='64' id='type-id-616'/>
    <pointer-type-def type-id='type-id-164' size-in-bits='64' id='type-id-617'/>
    <pointer-type-def type-id='type-id-165' size-in-bits='64' id='type-id-618'/>
    <pointer-type-def type-id='type-id-21' size-in-bits='64' id='type-id-619'/>
    <pointer-type-def type-id='type-id-167' size-in-bits='64' id='type-id-620'/>
    <pointer-type-def type-id='type-id-22' size-in-bits='64' id='type-id-621'/>
    <pointer-type-def type-id='type-id-23' size-in-bits='64' id='type-id-622'/>
    <pointer-type-def type-id='type-id-24' size-in-bits='64' id='type-id-623'/>
    <pointer-type-def type-id='type-id-169' size-in-bits='64' id='type-id-624'/>
    <pointer-type-def type-id='type-id-174' size-in-bits='64' id='type-id-625'/>
    <pointer-type-def type-id='type-id-181' size-in-bits='64' id='type-id-626'/>
    <pointer-type-def type-id='type-id-183' size-in-bits='64' id='type-id-627'/>
    <pointer-type-def type-id='type-id-25' size-in-bits='64' id='type-id-628'/>
    <pointer-type-def type-id='type-id-184' size-in-bits='64' id='type-id-629'/>
    <pointer-type-def type-id='type-id-185' size-in-bits='64' id='type-id-630'/>
    <pointer-type-def type-id='type-id-200' size-in-bits='64' id='type-id-631'/>
    <pointer-type-def type-id='type-id-201' size-in-bits='64' id='type-id-632'/>
    <pointer-type-def type-id='type-id-633' size-in-bits='64' id='type-id-634'/>
    <pointer-type-def type-id='type-id-634' size-in-bits='64' id='type-id-635'/>
    <pointer-type-def type-id='type-id-203' size-in-bits='64' id='type-id-636'/>
    <pointer-type-def type-id='type-id-208' size-in-bits='64' id='type-id-288'/>
    <pointer-type-def type-id='type-id-210' size-in-bits='64' id='type-id-637'/>
    <pointer-type-def type-id='type-id-638' size-in-bits='64' id='type-id-639'/>
    <pointer-type-def type-id='type-id-639' size-in-bits='64' id='type-id-640'/>
    <pointer-type-def type-id='type-id-26' size-in-bits='64' id='type-id-641'/>
    <pointer-type-def type-id='type-id-211' size-in-bits='64' id='type-id-642'/>
    <pointer-type-def type-id='type-id-212' size-in-bits='64' id='type-id-643'/>
    <pointer-type-def type-id='type-id-27' size-in-bits='64' id='type-id-644'/>
    <pointer-type-def type-id='type-id-213' size-in-bits='64' id='type-id-645'/>
    <pointer-type-def type-id='type-id-646' size-in-bits='64' id='type-id-647'/>
    <pointer-type-def type-id='type-id-647' size-in-bits='64' id='type-id-648'/>
    <pointer-type-def type-id='type-id-229' size-in-bits='64' id='type-id-649'/>
    <pointer-type-def type-id='type-id-232' size-in-bits='64' id='type-id-650'/>
    <pointer-type-def type-id='type-id-28' size-in-bits='64' id='type-id-651'/>
    <pointer-type-def type-id='type-id-233' size-in-bits='64' id='type-id-652'/>
    <pointer-type-def type-id='type-id-234' size-in-bits='64' id='type-id-653'/>
    <pointer-type-def type-id='type-id-238' size-in-bits='64' id='type-id-654'/>
    <pointer-type-def type-id='type-id-239' size-in-bits='64' id='type-id-655'/>
    <pointer-type-def type-id='type-id-29' size-in-bits='64' id='type-id-656'/>
    <pointer-type-def type-id='type-id-241' size-in-bits='64' id='type-id-657'/>
    <pointer-type-def type-id='type-id-244' size-in-bits='64' id='type-id-658'/>
    <pointer-type-def type-id='type-id-251' size-in-bits='64' id='type-id-659'/>
    <pointer-type-def type-id='type-id-254' size-in-bits='64' id='type-id-660'/>
    <pointer-type-def type-id='type-id-258' size-in-bits='64' id='type-id-661'/>
    <pointer-type-def type-id='type-id-264' size-in-bits='64' id='type-id-662'/>
    <pointer-type-def type-id='type-id-42' size-in-bits='64' id='type-id-663'/>
    <pointer-type-def type-id='type-id-30' size-in-bits='64' id='type-id-664'/>
    <pointer-type-def type-id='type-id-266' size-in-bits='64' id='type-id-665'/>
    <pointer-type-def type-id='type-id-44' size-in-bits='64' id='type-id-666'/>
    <pointer-type-def type-id='type-id-667' size-in-bits='64' id='type-id-668'/>
    <pointer-type-def type-id='type-id-668' size-in-bits='64' id='type-id-669'/>
    <pointer-type-def type-id='type-id-268' size-in-bits='64' id='type-id-670'/>
    <pointer-type-def type-id='type-id-31' size-in-bits='64' id='type-id-671'/>
    <pointer-type-def type-id='type-id-269' size-in-bits='64' id='type-id-672'/>
    <pointer-type-def type-id='type-id-284' size-in-bits='64' id='type-id-673'/>
    <pointer-type-def type-id='type-id-286' size-in-bits='64' id='type-id-674'/>
    <pointer-type-def type-id='type-id-287' size-in-bits='64' id='type-id-675'/>
    <pointer-type-def type-id='type-id-289' size-in-bits='64' id='type-id-676'/>
    <class-decl name='vt_ad' is-struct='yes' visibility='default' is-declaration-only='yes' id='type-id-531'/>
    <class-decl name='vt_code' is-struct='yes' visibility='default' is-declaration-only='yes' id='type-id-552'/>
    <class-decl name='vt_cs' is-struct='yes' visibility='default' is-declaration-only='yes' id='type-id-328'/>
    <class-decl name='vt_db' is-struct='yes' visibility='default' is-declaration-only='yes' id='type-id-560'/>
    <class-decl name='vt_db_cursor' is-struct='yes' visibility='default' is-declaration-only='yes' id='type-id-563'/>
    <class-decl name='vt_db_tx' is-struct='yes' visibility='default' is-declaration-only='yes' id='type-id-566'/>
    <class-decl name='vt_signer_key' is-struct='yes' visibility='default' is-declaration-only='yes' id='type-id-633'/>
    <class-decl name='vt_st' is-struct='yes' visibility='default' is-declaration-only='yes' id='type-id-638'/>
    <class-decl name='vt_sv' is-struct='yes' visibility='default' is-declaration-only='yes' id='type-id-646'/>
    <class-decl name='vt_vm' is-struct='yes' visibility='default' is-declaration-only='yes' id='type-id-667'/>
    <type-decl name='void' id='type-id-527'/>
    <function-decl name='vt_abi_witness' mangled-name='vt_abi_witness' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='vt_abi_witness'>
      <parameter type-id='type-id-546'/>
      <parameter type-id='type-id-535'/>
      <parameter type-id='type-id-547'/>
      <parameter type-id='type-id-534'/>
      <parameter type-id='type-id-537'/>
      <parameter type-id='type-id-542'/>
      <parameter type-id='type-id-543'/>
      <parameter type-id='type-id-539'/>
      <parameter type-id='type-id-544'/>
      <parameter type-id='type-id-545'/>
      <parameter type-id='type-id-541'/>
      <parameter type-id='type-id-548'/>
      <parameter type-id='type-id-540'/>
      <parameter type-id='type-id-538'/>
      <parameter type-id='type-id-536'/>
      <parameter type-id='type-id-549'/>
      <parameter type-id='type-id-615'/>
      <parameter type-id='type-id-556'/>
      <parameter type-id='type-id-557'/>
      <parameter type-id='type-id-592'/>
      <parameter type-id='type-id-603'/>
      <parameter type-id='type-id-601'/>
      <parameter type-id='type-id-599'/>
      <parameter type-id='type-id-597'/>
      <parameter type-id='type-id-595'/>
      <parameter type-id='type-id-594'/>
      <parameter type-id='type-id-598'/>
      <parameter type-id='type-id-602'/>
      <parameter type-id='type-id-600'/>
      <parameter type-id='type-id-596'/>
      <parameter type-id='type-id-593'/>
      <parameter type-id='type-id-569'/>
      <parameter type-id='type-id-588'/>
      <parameter type-id='type-id-581'/>
      <parameter type-id='type-id-623'/>
      <parameter type-id='type-id-583'/>
      <parameter type-id='type-id-587'/>
      <parameter type-id='type-id-573'/>
      <parameter type-id='type-id-571'/>
      <parameter type-id='type-id-579'/>
      <parameter type-id='type-id-578'/>
      <parameter type-id='type-id-572'/>
      <parameter type-id='type-id-584'/>
      <parameter type-id='type-id-582'/>
      <parameter type-id='type-id-665'/>
      <parameter type-id='type-id-589'/>
      <parameter type-id='type-id-574'/>
      <parameter type-id='type-id-576'/>
      <parameter type-id='type-id-558'/>
      <parameter type-id='type-id-585'/>
      <parameter type-id='type-id-570'/>
      <parameter type-id='type-id-575'/>
      <parameter type-id='type-id-577'/>
      <parameter type-id='type-id-590'/>
      <parameter type-id='type-id-580'/>
      <parameter type-id='type-id-586'/>
      <parameter type-id='type-id-618'/>
      <parameter type-id='type-id-637'/>
      <parameter type-id='type-id-559'/>
      <parameter type-id='type-id-609'/>
      <parameter type-id='type-id-621'/>
      <parameter type-id='type-id-553'/>
      <parameter type-id='type-id-651'/>
      <parameter type-id='type-id-656'/>
      <parameter type-id='type-id-650'/>
      <parameter type-id='type-id-654'/>
      <parameter type-id='type-id-655'/>
      <parameter type-id='type-id-649'/>
      <parameter type-id='type-id-608'/>
      <parameter type-id='type-id-610'/>
      <parameter type-id='type-id-614'/>
      <parameter type-id='type-id-659'/>
      <parameter type-id='type-id-660'/>
      <parameter type-id='type-id-658'/>
      <parameter type-id='type-id-657'/>
      <parameter type-id='type-id-661'/>
      <parameter type-id='type-id-551'/>
      <parameter type-id='type-id-613'/>
      <parameter type-id='type-id-612'/>
      <parameter type-id='type-id-611'/>
      <parameter type-id='type-id-616'/>
      <parameter type-id='type-id-620'/>
      <parameter type-id='type-id-652'/>
      <parameter type-id='type-id-653'/>
      <parameter type-id='type-id-624'/>
      <parameter type-id='type-id-617'/>
      <parameter type-id='type-id-662'/>
      <parameter type-id='type-id-641'/>
      <parameter type-id='type-id-643'/>
      <parameter type-id='type-id-642'/>
      <parameter type-id='type-id-625'/>
      <parameter type-id='type-id-622'/>
      <parameter type-id='type-id-627'/>
      <parameter type-id='type-id-626'/>
      <parameter type-id='type-id-630'/>
      <parameter type-id='type-id-628'/>
      <parameter type-id='type-id-631'/>
      <parameter type-id='type-id-632'/>
      <parameter type-id='type-id-629'/>
      <parameter type-id='type-id-636'/>
      <parameter type-id='type-id-644'/>
      <parameter type-id='type-id-591'/>
      <parameter type-id='type-id-664'/>
      <parameter type-id='type-id-645'/>
      <parameter type-id='type-id-666'/>
      <parameter type-id='type-id-663'/>
      <parameter type-id='type-id-288'/>
      <parameter type-id='type-id-550'/>
      <parameter type-id='type-id-619'/>
      <parameter type-id='type-id-670'/>
      <parameter type-id='type-id-674'/>
      <parameter type-id='type-id-671'/>
      <parameter type-id='type-id-672'/>
      <parameter type-id='type-id-675'/>
      <parameter type-id='type-id-673'/>
      <parameter type-id='type-id-676'/>
      <return type-id='type-id-527'/>
    </function-decl>
    <function-type size-in-bits='64' id='type-id-384'>
      <parameter type-id='type-id-92'/>
      <parameter type-id='type-id-35'/>
      <return type-id='type-id-44'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-429'>
      <parameter type-id='type-id-42'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-505'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-430'>
      <parameter type-id='type-id-42'/>
      <parameter type-id='type-id-507'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-432'>
      <parameter type-id='type-id-42'/>
      <parameter type-id='type-id-507'/>
      <parameter type-id='type-id-505'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-431'>
      <parameter type-id='type-id-42'/>
      <parameter type-id='type-id-507'/>
      <parameter type-id='type-id-35'/>
      <parameter type-id='type-id-505'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-434'>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-507'/>
      <parameter type-id='type-id-505'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-433'>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-505'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-435'>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-505'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-393'>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-507'/>
      <parameter type-id='type-id-507'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-391'>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-356'/>
      <parameter type-id='type-id-507'/>
      <parameter type-id='type-id-507'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-392'>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-507'/>
      <parameter type-id='type-id-505'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-394'>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-507'/>
      <parameter type-id='type-id-354'/>
      <parameter type-id='type-id-507'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-395'>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-507'/>
      <parameter type-id='type-id-507'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-396'>
      <parameter type-id='type-id-39'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-507'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-397'>
      <parameter type-id='type-id-39'/>
      <parameter type-id='type-id-507'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-385'>
      <parameter type-id='type-id-92'/>
      <parameter type-id='type-id-35'/>
      <return type-id='type-id-94'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-398'>
      <parameter type-id='type-id-92'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-399'>
      <parameter type-id='type-id-330'/>
      <parameter type-id='type-id-507'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-386'>
      <parameter type-id='type-id-348'/>
      <return type-id='type-id-94'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-400'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-311'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-402'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-37'/>
      <parameter type-id='type-id-42'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-505'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-403'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-37'/>
      <parameter type-id='type-id-42'/>
      <parameter type-id='type-id-507'/>
      <parameter type-id='type-id-35'/>
      <parameter type-id='type-id-505'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-404'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-37'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-505'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-405'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-37'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-507'/>
      <parameter type-id='type-id-505'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-401'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-37'/>
      <parameter type-id='type-id-376'/>
      <parameter type-id='type-id-35'/>
      <parameter type-id='type-id-507'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-406'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-37'/>
      <parameter type-id='type-id-530'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-407'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-505'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-408'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-92'/>
      <parameter type-id='type-id-37'/>
      <parameter type-id='type-id-562'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-409'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-92'/>
      <parameter type-id='type-id-314'/>
      <parameter type-id='type-id-533'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-410'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-92'/>
      <parameter type-id='type-id-335'/>
      <parameter type-id='type-id-555'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-411'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-92'/>
      <parameter type-id='type-id-362'/>
      <parameter type-id='type-id-505'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-412'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-92'/>
      <parameter type-id='type-id-370'/>
      <parameter type-id='type-id-648'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-413'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-92'/>
      <parameter type-id='type-id-640'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-414'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-92'/>
      <parameter type-id='type-id-669'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-415'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-96'/>
      <parameter type-id='type-id-333'/>
      <parameter type-id='type-id-333'/>
      <parameter type-id='type-id-383'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-416'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-96'/>
      <parameter type-id='type-id-333'/>
      <parameter type-id='type-id-333'/>
      <parameter type-id='type-id-505'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-417'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-96'/>
      <parameter type-id='type-id-333'/>
      <parameter type-id='type-id-507'/>
      <parameter type-id='type-id-505'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-419'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-96'/>
      <parameter type-id='type-id-35'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-505'/>
      <parameter type-id='type-id-505'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-420'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-96'/>
      <parameter type-id='type-id-47'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-505'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-421'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-96'/>
      <parameter type-id='type-id-47'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-288'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-418'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-96'/>
      <parameter type-id='type-id-35'/>
      <parameter type-id='type-id-333'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-505'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-422'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-350'/>
      <parameter type-id='type-id-505'/>
      <parameter type-id='type-id-288'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-423'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-360'/>
      <parameter type-id='type-id-635'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-424'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-425'>
      <parameter type-id='type-id-354'/>
      <parameter type-id='type-id-42'/>
      <parameter type-id='type-id-507'/>
      <parameter type-id='type-id-505'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-426'>
      <parameter type-id='type-id-354'/>
      <parameter type-id='type-id-35'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-505'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-427'>
      <parameter type-id='type-id-366'/>
      <parameter type-id='type-id-47'/>
      <parameter type-id='type-id-37'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-47'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-428'>
      <parameter type-id='type-id-366'/>
      <parameter type-id='type-id-47'/>
      <parameter type-id='type-id-374'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-436'>
      <parameter type-id='type-id-75'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-437'>
      <parameter type-id='type-id-75'/>
      <parameter type-id='type-id-320'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-439'>
      <parameter type-id='type-id-75'/>
      <parameter type-id='type-id-362'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-441'>
      <parameter type-id='type-id-532'/>
      <parameter type-id='type-id-316'/>
      <parameter type-id='type-id-507'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-442'>
      <parameter type-id='type-id-532'/>
      <parameter type-id='type-id-318'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-443'>
      <parameter type-id='type-id-532'/>
      <parameter type-id='type-id-322'/>
      <parameter type-id='type-id-42'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-444'>
      <parameter type-id='type-id-532'/>
      <parameter type-id='type-id-322'/>
      <parameter type-id='type-id-506'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-445'>
      <parameter type-id='type-id-532'/>
      <parameter type-id='type-id-322'/>
      <parameter type-id='type-id-288'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-446'>
      <parameter type-id='type-id-532'/>
      <parameter type-id='type-id-324'/>
      <parameter type-id='type-id-438'/>
      <parameter type-id='type-id-75'/>
      <parameter type-id='type-id-545'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-447'>
      <parameter type-id='type-id-532'/>
      <parameter type-id='type-id-324'/>
      <parameter type-id='type-id-438'/>
      <parameter type-id='type-id-75'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-449'>
      <parameter type-id='type-id-532'/>
      <parameter type-id='type-id-41'/>
      <parameter type-id='type-id-438'/>
      <parameter type-id='type-id-75'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-448'>
      <parameter type-id='type-id-532'/>
      <parameter type-id='type-id-41'/>
      <parameter type-id='type-id-35'/>
      <parameter type-id='type-id-534'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-450'>
      <parameter type-id='type-id-532'/>
      <parameter type-id='type-id-41'/>
      <parameter type-id='type-id-539'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-451'>
      <parameter type-id='type-id-532'/>
      <parameter type-id='type-id-41'/>
      <parameter type-id='type-id-288'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-452'>
      <parameter type-id='type-id-532'/>
      <parameter type-id='type-id-506'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-453'>
      <parameter type-id='type-id-532'/>
      <parameter type-id='type-id-288'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-454'>
      <parameter type-id='type-id-554'/>
      <parameter type-id='type-id-339'/>
      <parameter type-id='type-id-618'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-455'>
      <parameter type-id='type-id-561'/>
      <parameter type-id='type-id-37'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-456'>
      <parameter type-id='type-id-561'/>
      <parameter type-id='type-id-35'/>
      <parameter type-id='type-id-568'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-457'>
      <parameter type-id='type-id-561'/>
      <parameter type-id='type-id-35'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-458'>
      <parameter type-id='type-id-561'/>
      <parameter type-id='type-id-288'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-459'>
      <parameter type-id='type-id-564'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-666'/>
      <parameter type-id='type-id-666'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-460'>
      <parameter type-id='type-id-564'/>
      <parameter type-id='type-id-240'/>
      <parameter type-id='type-id-666'/>
      <parameter type-id='type-id-666'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-461'>
      <parameter type-id='type-id-567'/>
      <parameter type-id='type-id-35'/>
      <parameter type-id='type-id-44'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-462'>
      <parameter type-id='type-id-567'/>
      <parameter type-id='type-id-35'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-44'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-463'>
      <parameter type-id='type-id-567'/>
      <parameter type-id='type-id-35'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-666'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-464'>
      <parameter type-id='type-id-567'/>
      <parameter type-id='type-id-35'/>
      <parameter type-id='type-id-565'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-465'>
      <parameter type-id='type-id-567'/>
      <parameter type-id='type-id-35'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-466'>
      <parameter type-id='type-id-606'/>
      <parameter type-id='type-id-182'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-469'>
      <parameter type-id='type-id-606'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-44'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-470'>
      <parameter type-id='type-id-606'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-605'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-467'>
      <parameter type-id='type-id-606'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-605'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-468'>
      <parameter type-id='type-id-606'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-507'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-471'>
      <parameter type-id='type-id-606'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-47'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-472'>
      <parameter type-id='type-id-606'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-604'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-473'>
      <parameter type-id='type-id-606'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-666'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-474'>
      <parameter type-id='type-id-606'/>
      <parameter type-id='type-id-342'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-475'>
      <parameter type-id='type-id-606'/>
      <parameter type-id='type-id-344'/>
      <parameter type-id='type-id-605'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-476'>
      <parameter type-id='type-id-606'/>
      <parameter type-id='type-id-47'/>
      <parameter type-id='type-id-507'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-477'>
      <parameter type-id='type-id-618'/>
      <parameter type-id='type-id-337'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-478'>
      <parameter type-id='type-id-634'/>
      <parameter type-id='type-id-358'/>
      <parameter type-id='type-id-507'/>
      <parameter type-id='type-id-505'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-479'>
      <parameter type-id='type-id-634'/>
      <parameter type-id='type-id-47'/>
      <parameter type-id='type-id-632'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-480'>
      <parameter type-id='type-id-288'/>
      <parameter type-id='type-id-75'/>
      <parameter type-id='type-id-267'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-481'>
      <parameter type-id='type-id-639'/>
      <parameter type-id='type-id-364'/>
      <parameter type-id='type-id-507'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-482'>
      <parameter type-id='type-id-639'/>
      <parameter type-id='type-id-364'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-483'>
      <parameter type-id='type-id-639'/>
      <parameter type-id='type-id-47'/>
      <parameter type-id='type-id-506'/>
      <parameter type-id='type-id-440'/>
      <parameter type-id='type-id-75'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-484'>
      <parameter type-id='type-id-647'/>
      <parameter type-id='type-id-366'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-485'>
      <parameter type-id='type-id-647'/>
      <parameter type-id='type-id-368'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-486'>
      <parameter type-id='type-id-647'/>
      <parameter type-id='type-id-372'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-487'>
      <parameter type-id='type-id-668'/>
      <parameter type-id='type-id-382'/>
      <parameter type-id='type-id-673'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-488'>
      <parameter type-id='type-id-668'/>
      <parameter type-id='type-id-47'/>
      <parameter type-id='type-id-288'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-489'>
      <parameter type-id='type-id-668'/>
      <parameter type-id='type-id-285'/>
      <parameter type-id='type-id-378'/>
      <parameter type-id='type-id-670'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-490'>
      <parameter type-id='type-id-668'/>
      <parameter type-id='type-id-606'/>
      <parameter type-id='type-id-346'/>
      <parameter type-id='type-id-607'/>
      <parameter type-id='type-id-288'/>
      <parameter type-id='type-id-591'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-495'>
      <parameter type-id='type-id-670'/>
      <parameter type-id='type-id-42'/>
      <parameter type-id='type-id-44'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-496'>
      <parameter type-id='type-id-670'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-44'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-497'>
      <parameter type-id='type-id-670'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-507'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-498'>
      <parameter type-id='type-id-670'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-666'/>
      <parameter type-id='type-id-666'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-499'>
      <parameter type-id='type-id-670'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-666'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-491'>
      <parameter type-id='type-id-670'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-507'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-492'>
      <parameter type-id='type-id-670'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-507'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-493'>
      <parameter type-id='type-id-670'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-666'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-494'>
      <parameter type-id='type-id-670'/>
      <parameter type-id='type-id-380'/>
      <parameter type-id='type-id-505'/>
      <parameter type-id='type-id-666'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-500'>
      <parameter type-id='type-id-670'/>
      <parameter type-id='type-id-94'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-94'/>
      <parameter type-id='type-id-506'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-504'>
      <parameter type-id='type-id-670'/>
      <parameter type-id='type-id-47'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-501'>
      <parameter type-id='type-id-670'/>
      <parameter type-id='type-id-35'/>
      <parameter type-id='type-id-44'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-502'>
      <parameter type-id='type-id-670'/>
      <parameter type-id='type-id-35'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-505'/>
      <parameter type-id='type-id-666'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-503'>
      <parameter type-id='type-id-670'/>
      <parameter type-id='type-id-35'/>
      <parameter type-id='type-id-44'/>
      <parameter type-id='type-id-507'/>
      <return type-id='type-id-119'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-389'>
      <parameter type-id='type-id-92'/>
      <parameter type-id='type-id-35'/>
      <return type-id='type-id-47'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-390'>
      <parameter type-id='type-id-348'/>
      <return type-id='type-id-47'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-387'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-37'/>
      <parameter type-id='type-id-37'/>
      <parameter type-id='type-id-37'/>
      <return type-id='type-id-35'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-388'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-35'/>
      <return type-id='type-id-35'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-508'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-35'/>
      <parameter type-id='type-id-37'/>
      <parameter type-id='type-id-267'/>
      <return type-id='type-id-527'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-509'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-35'/>
      <parameter type-id='type-id-94'/>
      <return type-id='type-id-527'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-510'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-35'/>
      <parameter type-id='type-id-47'/>
      <return type-id='type-id-527'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-511'>
      <parameter type-id='type-id-370'/>
      <parameter type-id='type-id-37'/>
      <return type-id='type-id-527'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-512'>
      <parameter type-id='type-id-370'/>
      <parameter type-id='type-id-47'/>
      <return type-id='type-id-527'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-513'>
      <parameter type-id='type-id-370'/>
      <parameter type-id='type-id-47'/>
      <parameter type-id='type-id-182'/>
      <parameter type-id='type-id-182'/>
      <return type-id='type-id-527'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-514'>
      <parameter type-id='type-id-75'/>
      <parameter type-id='type-id-267'/>
      <parameter type-id='type-id-507'/>
      <return type-id='type-id-527'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-515'>
      <parameter type-id='type-id-532'/>
      <return type-id='type-id-527'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-516'>
      <parameter type-id='type-id-554'/>
      <return type-id='type-id-527'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-517'>
      <parameter type-id='type-id-561'/>
      <return type-id='type-id-527'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-518'>
      <parameter type-id='type-id-564'/>
      <return type-id='type-id-527'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-519'>
      <parameter type-id='type-id-567'/>
      <return type-id='type-id-527'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-520'>
      <parameter type-id='type-id-634'/>
      <return type-id='type-id-527'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-521'>
      <parameter type-id='type-id-639'/>
      <return type-id='type-id-527'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-522'>
      <parameter type-id='type-id-647'/>
      <return type-id='type-id-527'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-523'>
      <parameter type-id='type-id-647'/>
      <parameter type-id='type-id-47'/>
      <return type-id='type-id-527'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-524'>
      <parameter type-id='type-id-647'/>
      <parameter type-id='type-id-47'/>
      <parameter type-id='type-id-374'/>
      <return type-id='type-id-527'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-525'>
      <parameter type-id='type-id-668'/>
      <return type-id='type-id-527'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-526'>
      <parameter type-id='type-id-668'/>
      <parameter type-id='type-id-285'/>
      <return type-id='type-id-527'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-528'>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-37'/>
      <parameter type-id='type-id-35'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-529'>
      <parameter type-id='type-id-75'/>
      <parameter type-id='type-id-37'/>
      <return type-id='type-id-75'/>
    </function-type>
  </abi-instr>
</abi-corpus>
