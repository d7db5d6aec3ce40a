<abi-corpus version='2.1' architecture='elf-amd-x86_64'>
  <elf-function-symbols>
    <elf-symbol name='vt_abi_witness' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
  </elf-function-symbols>
  <abi-instr address-size='64' path='abi-witness-1.1.c' language='LANG_C11'>
    <type-decl name='char' size-in-bits='8' id='type-id-1'/>
    <array-type-def dimensions='1' type-id='type-id-1' size-in-bits='1984' id='type-id-2'>
      <subrange length='248' type-id='type-id-3' id='type-id-4'/>
    </array-type-def>
    <array-type-def dimensions='1' type-id='type-id-1' size-in-bits='64' id='type-id-5'>
      <subrange length='8' type-id='type-id-3' id='type-id-6'/>
    </array-type-def>
    <enum-decl name='vt_call_kind' id='type-id-7'>
      <underlying-type type-id='type-id-8'/>
      <enumerator name='VT_CALL_PLAIN' value='0'/>
      <enumerator name='VT_CALL_PUBLISH' value='1'/>
      <enumerator name='VT_CALL_UPGRADE' value='2'/>
    </enum-decl>
    <enum-decl name='vt_cs_stage' id='type-id-9'>
      <underlying-type type-id='type-id-8'/>
      <enumerator name='VT_CS_WITNESSED' value='1'/>
      <enumerator name='VT_CS_NOTARIZED' value='2'/>
    </enum-decl>
    <enum-decl name='vt_eff_type' id='type-id-10'>
      <underlying-type type-id='type-id-8'/>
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
    <enum-decl name='vt_ev_type' id='type-id-11'>
      <underlying-type type-id='type-id-8'/>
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
    <enum-decl name='vt_finality' id='type-id-12'>
      <underlying-type type-id='type-id-8'/>
      <enumerator name='VT_FIN_INSTANT' value='1'/>
      <enumerator name='VT_FIN_GADGET' value='2'/>
      <enumerator name='VT_FIN_DEPTH' value='3'/>
    </enum-decl>
    <enum-decl name='vt_key_type' id='type-id-13'>
      <underlying-type type-id='type-id-8'/>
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
    <enum-decl name='vt_log_level' id='type-id-14'>
      <underlying-type type-id='type-id-8'/>
      <enumerator name='VT_LOG_TRACE' value='0'/>
      <enumerator name='VT_LOG_DEBUG' value='1'/>
      <enumerator name='VT_LOG_INFO' value='2'/>
      <enumerator name='VT_LOG_WARN' value='3'/>
      <enumerator name='VT_LOG_ERROR' value='4'/>
      <enumerator name='VT_LOG_FATAL' value='5'/>
      <enumerator name='VT_LOG_HOST_MISBEHAVING' value='6'/>
      <enumerator name='VT_LOG_PLUGIN_MISBEHAVING' value='7'/>
    </enum-decl>
    <enum-decl name='vt_outcome' id='type-id-15'>
      <underlying-type type-id='type-id-8'/>
      <enumerator name='VT_OUT_DONE' value='0'/>
      <enumerator name='VT_OUT_REVERTED' value='1'/>
      <enumerator name='VT_OUT_NO_GAS' value='2'/>
      <enumerator name='VT_OUT_TRAP' value='3'/>
      <enumerator name='VT_OUT_NO_FUNDS' value='4'/>
      <enumerator name='VT_OUT_DEPTH' value='5'/>
      <enumerator name='VT_OUT_LIMIT' value='6'/>
    </enum-decl>
    <enum-decl name='vt_quorum' id='type-id-16'>
      <underlying-type type-id='type-id-8'/>
      <enumerator name='VT_QUORUM_NONE' value='1'/>
      <enumerator name='VT_QUORUM_MAJORITY' value='2'/>
      <enumerator name='VT_QUORUM_TWO_THIRDS' value='3'/>
      <enumerator name='VT_QUORUM_TWO_THIRDS_WEIGHT' value='4'/>
    </enum-decl>
    <enum-decl name='vt_scheme_code' id='type-id-17'>
      <underlying-type type-id='type-id-8'/>
      <enumerator name='VT_SCHEME_SCHNORR' value='1'/>
      <enumerator name='VT_SCHEME_ED25519' value='2'/>
      <enumerator name='VT_SCHEME_LISTED' value='3'/>
    </enum-decl>
    <enum-decl name='vt_send_class' id='type-id-18'>
      <underlying-type type-id='type-id-8'/>
      <enumerator name='VT_SEND_VOTE' value='0'/>
      <enumerator name='VT_SEND_CERT' value='1'/>
      <enumerator name='VT_SEND_PROP' value='2'/>
      <enumerator name='VT_SEND_BULK' value='3'/>
    </enum-decl>
    <enum-decl name='vt_status_code' id='type-id-19'>
      <underlying-type type-id='type-id-8'/>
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
    <enum-decl name='vt_verdict' id='type-id-20'>
      <underlying-type type-id='type-id-8'/>
      <enumerator name='VT_BAD' value='0'/>
      <enumerator name='VT_GOOD' value='1'/>
      <enumerator name='VT_LATER' value='2'/>
    </enum-decl>
    <enum-decl name='vt_vm_hash' id='type-id-21'>
      <underlying-type type-id='type-id-8'/>
      <enumerator name='VT_VM_SHA256' value='1'/>
      <enumerator name='VT_VM_KECCAK256' value='2'/>
    </enum-decl>
    <type-decl name='int' size-in-bits='32' id='type-id-22'/>
    <type-decl name='long int' size-in-bits='64' id='type-id-23'/>
    <class-decl name='vt_cfg' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-24'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='ctx' type-id='type-id-26' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='i64' type-id='type-id-27' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='u64' type-id='type-id-28' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='bytes' type-id='type-id-29' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_consensus' size-in-bits='1024' is-struct='yes' visibility='default' id='type-id-30'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='finality' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='members_min' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='96'>
        <var-decl name='members_max' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='create' type-id='type-id-31' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='destroy' type-id='type-id-32' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='step' type-id='type-id-33' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='digest' type-id='type-id-34' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='check_proof' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='check_header' type-id='type-id-36' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='check_evidence' type-id='type-id-37' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='compare' type-id='type-id-38' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='random' type-id='type-id-39' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='check_stage' type-id='type-id-40' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='shorten_proof' type-id='type-id-41' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='832'>
        <var-decl name='check_short' type-id='type-id-35' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='896'>
        <var-decl name='faults' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='928'>
        <var-decl name='quorum' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='960'>
        <var-decl name='exclusive_roles' type-id='type-id-42' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_cs_epoch' size-in-bits='1536' is-struct='yes' visibility='default' id='type-id-43'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='epoch' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='start_height' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='chain_id' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='parent' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='digest' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='960'>
        <var-decl name='beacon' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1216'>
        <var-decl name='scheme' type-id='type-id-45' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1280'>
        <var-decl name='members' type-id='type-id-46' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1408'>
        <var-decl name='cfg' type-id='type-id-47' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1472'>
        <var-decl name='end_height' type-id='type-id-42' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_cs_header' size-in-bits='896' is-struct='yes' visibility='default' id='type-id-48'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='proposer' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='epoch' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='height' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='time_ms' type-id='type-id-49' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='id' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='parent' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='payload' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_cs_start' size-in-bits='1088' is-struct='yes' visibility='default' id='type-id-51'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='self' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='epoch' type-id='type-id-52' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='seed' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='slots' type-id='type-id-46' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='final_height' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='final_id' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='832'>
        <var-decl name='final_proof' type-id='type-id-50' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='960'>
        <var-decl name='handoff' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff' size-in-bits='192' is-struct='yes' visibility='default' id='type-id-53'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='type' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='token' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='flags' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='160'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_accuse' size-in-bits='384' is-struct='yes' visibility='default' id='type-id-54'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-53' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='peer' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='reason' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_batch' size-in-bits='896' is-struct='yes' visibility='default' id='type-id-55'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-53' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='height' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='parent' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='max_bytes' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='lane_wait_ns' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='shard' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='672'>
        <var-decl name='shards' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='lane' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='736'>
        <var-decl name='lanes' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='payload' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_block' size-in-bits='448' is-struct='yes' visibility='default' id='type-id-56'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-53' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='id' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_build' size-in-bits='832' is-struct='yes' visibility='default' id='type-id-57'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-53' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='height' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='parent' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='max_bytes' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='view' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='shard' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='672'>
        <var-decl name='allow_empty' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='payload' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_commit' size-in-bits='640' is-struct='yes' visibility='default' id='type-id-58'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-53' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='height' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='id' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='proof' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_evidence' size-in-bits='512' is-struct='yes' visibility='default' id='type-id-59'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-53' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='kind' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='member' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='a' type-id='type-id-50' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='b' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_fetch' size-in-bits='576' is-struct='yes' visibility='default' id='type-id-60'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-53' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='id' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='holders' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_head' size-in-bits='512' is-struct='yes' visibility='default' id='type-id-61'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-53' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='height' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='id' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_join' size-in-bits='896' is-struct='yes' visibility='default' id='type-id-62'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-53' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='height' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='parent' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='time_ms' type-id='type-id-49' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='proposer' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='608'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='payload' type-id='type-id-50' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='batches' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_lanes' size-in-bits='448' is-struct='yes' visibility='default' id='type-id-63'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-53' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='lane_wait_ns' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='shards' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='288'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='seats' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_metric' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-64'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-53' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='handle' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='value' type-id='type-id-49' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_persist' size-in-bits='384' is-struct='yes' visibility='default' id='type-id-65'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-53' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='slot' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='bytes' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_prove' size-in-bits='384' is-struct='yes' visibility='default' id='type-id-66'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-53' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='role' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='msg' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_send' size-in-bits='704' is-struct='yes' visibility='default' id='type-id-67'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-53' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='to' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='proto' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='klass' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='288'>
        <var-decl name='has_attach' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='attach' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='msg' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_sign' size-in-bits='512' is-struct='yes' visibility='default' id='type-id-68'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-53' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='role' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='major' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='minor' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='msg' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_stage' size-in-bits='640' is-struct='yes' visibility='default' id='type-id-69'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-53' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='stage' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='id' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='proof' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_text' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-70'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-53' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='text' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_timer' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-71'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-53' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='timer' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='delay_ns' type-id='type-id-42' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_verify' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-72'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-53' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='items' type-id='type-id-46' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_eff_work' size-in-bits='576' is-struct='yes' visibility='default' id='type-id-73'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-53' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='target' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='header' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_err' size-in-bits='2048' is-struct='yes' visibility='default' id='type-id-74'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='code' type-id='type-id-75' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='text' type-id='type-id-2' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev' size-in-bits='192' is-struct='yes' visibility='default' id='type-id-76'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='type' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='now_ns' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='wall_ms' type-id='type-id-49' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev_anchor' size-in-bits='512' is-struct='yes' visibility='default' id='type-id-77'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-76' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='height' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='id' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev_applied' size-in-bits='768' is-struct='yes' visibility='default' id='type-id-78'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-76' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='height' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='id' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='state_root' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev_block' size-in-bits='1344' is-struct='yes' visibility='default' id='type-id-79'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-76' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='token' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='status' type-id='type-id-75' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='288'>
        <var-decl name='verdict' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='height' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='time_ms' type-id='type-id-49' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='id' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='parent' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='960'>
        <var-decl name='proposer' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='992'>
        <var-decl name='txs' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1024'>
        <var-decl name='size_bytes' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1088'>
        <var-decl name='payload' type-id='type-id-50' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1216'>
        <var-decl name='flaw' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev_bytes' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-80'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-76' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='data' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev_done' size-in-bits='448' is-struct='yes' visibility='default' id='type-id-81'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-76' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='token' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='status' type-id='type-id-75' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='288'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='data' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev_peer' size-in-bits='256' is-struct='yes' visibility='default' id='type-id-82'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-76' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='peer' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='up' type-id='type-id-25' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev_recv' size-in-bits='704' is-struct='yes' visibility='default' id='type-id-83'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-76' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='from' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='proto' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='has_attach' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='288'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='attach' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='msg' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev_seal' size-in-bits='512' is-struct='yes' visibility='default' id='type-id-84'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-76' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='height' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='successor' type-id='type-id-44' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev_timer' size-in-bits='256' is-struct='yes' visibility='default' id='type-id-85'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-76' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='timer' type-id='type-id-42' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_ev_txs' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-86'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='h' type-id='type-id-76' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='count' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='size_bytes' type-id='type-id-42' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_host' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-87'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='abi_major' type-id='type-id-88' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='48'>
        <var-decl name='abi_minor' type-id='type-id-88' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='name' type-id='type-id-45' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='version' type-id='type-id-45' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='ctx' type-id='type-id-26' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='service' type-id='type-id-89' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_iface' size-in-bits='128' is-struct='yes' visibility='default' id='type-id-90'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='id' type-id='type-id-45' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='table' type-id='type-id-26' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_key' size-in-bits='384' is-struct='yes' visibility='default' id='type-id-91'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='name' type-id='type-id-45' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='type' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='96'>
        <var-decl name='flags' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='defval' type-id='type-id-45' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='range' type-id='type-id-45' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='doc' type-id='type-id-45' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='since' type-id='type-id-45' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_member' size-in-bits='256' is-struct='yes' visibility='default' id='type-id-92'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='index' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='weight' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='pk' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_need' size-in-bits='128' is-struct='yes' visibility='default' id='type-id-93'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='id' type-id='type-id-45' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='min_size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='96'>
        <var-decl name='optional' type-id='type-id-25' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_out' size-in-bits='192' is-struct='yes' visibility='default' id='type-id-94'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='room' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='ctx' type-id='type-id-26' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='emit' type-id='type-id-95' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_plugin' size-in-bits='1088' is-struct='yes' visibility='default' id='type-id-96'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='magic' type-id='type-id-5' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='96'>
        <var-decl name='abi_major' type-id='type-id-88' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='112'>
        <var-decl name='abi_minor' type-id='type-id-88' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='flags' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='160'>
        <var-decl name='protocol' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='id' type-id='type-id-45' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='name' type-id='type-id-45' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='version' type-id='type-id-45' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='vendor' type-id='type-id-45' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='license' type-id='type-id-45' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='url' type-id='type-id-45' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='build' type-id='type-id-45' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='ifaces' type-id='type-id-46' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='needs' type-id='type-id-46' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='896'>
        <var-decl name='keys' type-id='type-id-46' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1024'>
        <var-decl name='self_test' type-id='type-id-97' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_sig_group' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-98'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='keys' type-id='type-id-46' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='msg' type-id='type-id-99' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='nonce' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_sig_item' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-100'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='pk' type-id='type-id-50' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='msg' type-id='type-id-99' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='sig' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_signature' size-in-bits='1600' is-struct='yes' visibility='default' id='type-id-101'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='flags' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='scheme' type-id='type-id-45' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='ruleset' type-id='type-id-45' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='code' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='security_bits' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='seed_len' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='288'>
        <var-decl name='sk_len' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='pk_len' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='352'>
        <var-decl name='sig_max' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='keypair' type-id='type-id-102' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='sign' type-id='type-id-103' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='verify' type-id='type-id-104' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='verify_many' type-id='type-id-105' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='pk_check' type-id='type-id-106' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='vrf_len' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='736'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='vrf_prove' type-id='type-id-107' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='832'>
        <var-decl name='vrf_verify' type-id='type-id-108' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='896'>
        <var-decl name='aggregate_head' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='928'>
        <var-decl name='aggregate_each' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='960'>
        <var-decl name='aggregate' type-id='type-id-109' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1024'>
        <var-decl name='verify_aggregate' type-id='type-id-110' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1088'>
        <var-decl name='group_max' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1120'>
        <var-decl name='nonce_len' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1152'>
        <var-decl name='nonce_secret_len' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1184'>
        <var-decl name='part_len' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1216'>
        <var-decl name='group_key' type-id='type-id-111' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1280'>
        <var-decl name='group_nonce' type-id='type-id-112' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1344'>
        <var-decl name='group_nonces' type-id='type-id-111' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1408'>
        <var-decl name='group_sign' type-id='type-id-113' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1472'>
        <var-decl name='group_check' type-id='type-id-114' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1536'>
        <var-decl name='group_finish' type-id='type-id-115' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_sink' size-in-bits='192' is-struct='yes' visibility='default' id='type-id-116'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='ctx' type-id='type-id-26' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='write' type-id='type-id-117' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_slot' size-in-bits='192' is-struct='yes' visibility='default' id='type-id-118'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='slot' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='bytes' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_storage' size-in-bits='1216' is-struct='yes' visibility='default' id='type-id-119'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='flags' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='key_max' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='96'>
        <var-decl name='spaces_max' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='value_max' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='batch_max' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='open' type-id='type-id-120' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='close' type-id='type-id-121' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='begin' type-id='type-id-122' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='get' type-id='type-id-123' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='put' type-id='type-id-124' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='del' type-id='type-id-125' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='cursor' type-id='type-id-126' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='seek' type-id='type-id-127' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='step' type-id='type-id-128' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='832'>
        <var-decl name='cursor_close' type-id='type-id-129' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='896'>
        <var-decl name='commit' type-id='type-id-130' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='960'>
        <var-decl name='abort' type-id='type-id-131' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1024'>
        <var-decl name='checkpoint' type-id='type-id-132' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1088'>
        <var-decl name='verify' type-id='type-id-133' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1152'>
        <var-decl name='stats' type-id='type-id-134' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_svc_clock' size-in-bits='192' is-struct='yes' visibility='default' id='type-id-135'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='mono_ns' type-id='type-id-136' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='wall_ms' type-id='type-id-137' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_svc_crypto' size-in-bits='448' is-struct='yes' visibility='default' id='type-id-138'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='hash' type-id='type-id-139' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='verify' type-id='type-id-140' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='vrf_verify' type-id='type-id-141' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='aggregate' type-id='type-id-142' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='verify_aggregate' type-id='type-id-143' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='check_flaw' type-id='type-id-144' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_svc_log' size-in-bits='192' is-struct='yes' visibility='default' id='type-id-145'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='put' type-id='type-id-146' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='enabled' type-id='type-id-147' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_svc_metrics' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-148'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='counter' type-id='type-id-149' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='gauge' type-id='type-id-149' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='add' type-id='type-id-150' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='set' type-id='type-id-151' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_svc_native' size-in-bits='384' is-struct='yes' visibility='default' id='type-id-152'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='folder' type-id='type-id-153' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='sha256' type-id='type-id-154' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='open' type-id='type-id-155' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='symbol' type-id='type-id-156' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='close' type-id='type-id-157' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_tab' size-in-bits='128' is-struct='yes' visibility='default' id='type-id-46'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='ptr' type-id='type-id-26' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='count' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='96'>
        <var-decl name='stride' type-id='type-id-25' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_verify_item' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-158'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='member' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='role' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='msg' type-id='type-id-50' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='sig' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_view' size-in-bits='128' is-struct='yes' visibility='default' id='type-id-50'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='ptr' type-id='type-id-99' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='len' type-id='type-id-159' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_vm_frame' size-in-bits='1984' is-struct='yes' visibility='default' id='type-id-160'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='kind' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='depth' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='96'>
        <var-decl name='flags' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='gas' type-id='type-id-49' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='height' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='time_ms' type-id='type-id-49' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='chain' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='proposer' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='832'>
        <var-decl name='self' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1088'>
        <var-decl name='caller' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1344'>
        <var-decl name='asset' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1600'>
        <var-decl name='amount_be' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='1856'>
        <var-decl name='input' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_vm_host' size-in-bits='960' is-struct='yes' visibility='default' id='type-id-161'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='reserved' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='finish' type-id='type-id-162' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='request' type-id='type-id-163' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='get' type-id='type-id-164' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='put' type-id='type-id-165' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='next' type-id='type-id-166' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='balance' type-id='type-id-167' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='code' type-id='type-id-168' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='call' type-id='type-id-169' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='event' type-id='type-id-170' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='schedule' type-id='type-id-171' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='cancel' type-id='type-id-172' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='hash' type-id='type-id-173' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='832'>
        <var-decl name='verify' type-id='type-id-174' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='896'>
        <var-decl name='roles' type-id='type-id-175' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_vm_loaded' size-in-bits='256' is-struct='yes' visibility='default' id='type-id-176'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='outcome' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='gas_used' type-id='type-id-49' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='footprint' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='code' type-id='type-id-177' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_vm_message' size-in-bits='1024' is-struct='yes' visibility='default' id='type-id-178'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='flags' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='gas' type-id='type-id-49' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='to' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='asset' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='amount_be' type-id='type-id-44' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='896'>
        <var-decl name='input' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_vm_program' size-in-bits='384' is-struct='yes' visibility='default' id='type-id-179'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='is_runtime' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='revision' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='gas' type-id='type-id-49' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='code' type-id='type-id-50' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='runtime' type-id='type-id-177' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='vt_vm_table' size-in-bits='896' is-struct='yes' visibility='default' id='type-id-180'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
        <var-decl name='flags' type-id='type-id-25' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='bytecode' type-id='type-id-45' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='revision_min' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='revision_max' type-id='type-id-42' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='create' type-id='type-id-181' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='destroy' type-id='type-id-182' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='load' type-id='type-id-183' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='release' type-id='type-id-184' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='execute' type-id='type-id-185' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='gas_table' type-id='type-id-186' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='sample' type-id='type-id-50' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='endless' type-id='type-id-50' visibility='default'/>
      </data-member>
    </class-decl>
    <typedef-decl name='__int32_t' type-id='type-id-22' id='type-id-187'/>
    <typedef-decl name='__int64_t' type-id='type-id-23' id='type-id-188'/>
    <typedef-decl name='__uint16_t' type-id='type-id-189' id='type-id-190'/>
    <typedef-decl name='__uint32_t' type-id='type-id-191' id='type-id-192'/>
    <typedef-decl name='__uint64_t' type-id='type-id-3' id='type-id-193'/>
    <typedef-decl name='__uint8_t' type-id='type-id-194' id='type-id-195'/>
    <typedef-decl name='int32_t' type-id='type-id-187' id='type-id-196'/>
    <typedef-decl name='int64_t' type-id='type-id-188' id='type-id-49'/>
    <typedef-decl name='size_t' type-id='type-id-3' id='type-id-159'/>
    <typedef-decl name='uint16_t' type-id='type-id-190' id='type-id-88'/>
    <typedef-decl name='uint32_t' type-id='type-id-192' id='type-id-25'/>
    <typedef-decl name='uint64_t' type-id='type-id-193' id='type-id-42'/>
    <typedef-decl name='uint8_t' type-id='type-id-195' id='type-id-197'/>
    <typedef-decl name='vt_status' type-id='type-id-196' id='type-id-75'/>
    <array-type-def dimensions='1' type-id='type-id-197' size-in-bits='256' id='type-id-44'>
      <subrange length='32' type-id='type-id-3' id='type-id-198'/>
    </array-type-def>
    <type-decl name='unnamed-enum-underlying-type-32' is-anonymous='yes' size-in-bits='32' alignment-in-bits='32' id='type-id-8'/>
    <type-decl name='unsigned char' size-in-bits='8' id='type-id-194'/>
    <type-decl name='unsigned int' size-in-bits='32' id='type-id-191'/>
    <type-decl name='unsigned long int' size-in-bits='64' id='type-id-3'/>
    <type-decl name='unsigned short int' size-in-bits='16' id='type-id-189'/>
    <qualified-type-def type-id='type-id-1' const='yes' id='type-id-199'/>
    <pointer-type-def type-id='type-id-199' size-in-bits='64' id='type-id-45'/>
    <pointer-type-def type-id='type-id-45' size-in-bits='64' id='type-id-200'/>
    <qualified-type-def type-id='type-id-197' const='yes' id='type-id-201'/>
    <pointer-type-def type-id='type-id-201' size-in-bits='64' id='type-id-99'/>
    <qualified-type-def type-id='type-id-24' const='yes' id='type-id-202'/>
    <pointer-type-def type-id='type-id-202' size-in-bits='64' id='type-id-47'/>
    <qualified-type-def type-id='type-id-203' const='yes' id='type-id-204'/>
    <pointer-type-def type-id='type-id-204' size-in-bits='64' id='type-id-205'/>
    <qualified-type-def type-id='type-id-43' const='yes' id='type-id-206'/>
    <pointer-type-def type-id='type-id-206' size-in-bits='64' id='type-id-52'/>
    <qualified-type-def type-id='type-id-48' const='yes' id='type-id-207'/>
    <pointer-type-def type-id='type-id-207' size-in-bits='64' id='type-id-208'/>
    <qualified-type-def type-id='type-id-51' const='yes' id='type-id-209'/>
    <pointer-type-def type-id='type-id-209' size-in-bits='64' id='type-id-210'/>
    <qualified-type-def type-id='type-id-53' const='yes' id='type-id-211'/>
    <pointer-type-def type-id='type-id-211' size-in-bits='64' id='type-id-212'/>
    <qualified-type-def type-id='type-id-76' const='yes' id='type-id-213'/>
    <pointer-type-def type-id='type-id-213' size-in-bits='64' id='type-id-214'/>
    <qualified-type-def type-id='type-id-87' const='yes' id='type-id-215'/>
    <pointer-type-def type-id='type-id-215' size-in-bits='64' id='type-id-216'/>
    <qualified-type-def type-id='type-id-98' const='yes' id='type-id-217'/>
    <pointer-type-def type-id='type-id-217' size-in-bits='64' id='type-id-218'/>
    <qualified-type-def type-id='type-id-100' const='yes' id='type-id-219'/>
    <pointer-type-def type-id='type-id-219' size-in-bits='64' id='type-id-220'/>
    <qualified-type-def type-id='type-id-50' const='yes' id='type-id-221'/>
    <pointer-type-def type-id='type-id-221' size-in-bits='64' id='type-id-222'/>
    <qualified-type-def type-id='type-id-161' const='yes' id='type-id-223'/>
    <pointer-type-def type-id='type-id-223' size-in-bits='64' id='type-id-224'/>
    <qualified-type-def type-id='type-id-178' const='yes' id='type-id-225'/>
    <pointer-type-def type-id='type-id-225' size-in-bits='64' id='type-id-226'/>
    <qualified-type-def type-id='type-id-179' const='yes' id='type-id-227'/>
    <pointer-type-def type-id='type-id-227' size-in-bits='64' id='type-id-228'/>
    <pointer-type-def type-id='type-id-196' size-in-bits='64' id='type-id-229'/>
    <pointer-type-def type-id='type-id-230' size-in-bits='64' id='type-id-29'/>
    <pointer-type-def type-id='type-id-231' size-in-bits='64' id='type-id-27'/>
    <pointer-type-def type-id='type-id-232' size-in-bits='64' id='type-id-137'/>
    <pointer-type-def type-id='type-id-233' size-in-bits='64' id='type-id-149'/>
    <pointer-type-def type-id='type-id-234' size-in-bits='64' id='type-id-147'/>
    <pointer-type-def type-id='type-id-235' size-in-bits='64' id='type-id-28'/>
    <pointer-type-def type-id='type-id-236' size-in-bits='64' id='type-id-136'/>
    <pointer-type-def type-id='type-id-237' size-in-bits='64' id='type-id-112'/>
    <pointer-type-def type-id='type-id-238' size-in-bits='64' id='type-id-103'/>
    <pointer-type-def type-id='type-id-239' size-in-bits='64' id='type-id-107'/>
    <pointer-type-def type-id='type-id-240' size-in-bits='64' id='type-id-113'/>
    <pointer-type-def type-id='type-id-241' size-in-bits='64' id='type-id-102'/>
    <pointer-type-def type-id='type-id-242' size-in-bits='64' id='type-id-34'/>
    <pointer-type-def type-id='type-id-243' size-in-bits='64' id='type-id-153'/>
    <pointer-type-def type-id='type-id-244' size-in-bits='64' id='type-id-139'/>
    <pointer-type-def type-id='type-id-245' size-in-bits='64' id='type-id-143'/>
    <pointer-type-def type-id='type-id-246' size-in-bits='64' id='type-id-142'/>
    <pointer-type-def type-id='type-id-247' size-in-bits='64' id='type-id-140'/>
    <pointer-type-def type-id='type-id-248' size-in-bits='64' id='type-id-141'/>
    <pointer-type-def type-id='type-id-249' size-in-bits='64' id='type-id-155'/>
    <pointer-type-def type-id='type-id-250' size-in-bits='64' id='type-id-144'/>
    <pointer-type-def type-id='type-id-251' size-in-bits='64' id='type-id-120'/>
    <pointer-type-def type-id='type-id-252' size-in-bits='64' id='type-id-31'/>
    <pointer-type-def type-id='type-id-253' size-in-bits='64' id='type-id-181'/>
    <pointer-type-def type-id='type-id-254' size-in-bits='64' id='type-id-38'/>
    <pointer-type-def type-id='type-id-255' size-in-bits='64' id='type-id-36'/>
    <pointer-type-def type-id='type-id-256' size-in-bits='64' id='type-id-39'/>
    <pointer-type-def type-id='type-id-257' size-in-bits='64' id='type-id-40'/>
    <pointer-type-def type-id='type-id-258' size-in-bits='64' id='type-id-37'/>
    <pointer-type-def type-id='type-id-259' size-in-bits='64' id='type-id-35'/>
    <pointer-type-def type-id='type-id-260' size-in-bits='64' id='type-id-41'/>
    <pointer-type-def type-id='type-id-261' size-in-bits='64' id='type-id-97'/>
    <pointer-type-def type-id='type-id-262' size-in-bits='64' id='type-id-115'/>
    <pointer-type-def type-id='type-id-263' size-in-bits='64' id='type-id-114'/>
    <pointer-type-def type-id='type-id-264' size-in-bits='64' id='type-id-110'/>
    <pointer-type-def type-id='type-id-265' size-in-bits='64' id='type-id-105'/>
    <pointer-type-def type-id='type-id-266' size-in-bits='64' id='type-id-109'/>
    <pointer-type-def type-id='type-id-267' size-in-bits='64' id='type-id-111'/>
    <pointer-type-def type-id='type-id-268' size-in-bits='64' id='type-id-104'/>
    <pointer-type-def type-id='type-id-269' size-in-bits='64' id='type-id-108'/>
    <pointer-type-def type-id='type-id-270' size-in-bits='64' id='type-id-106'/>
    <pointer-type-def type-id='type-id-271' size-in-bits='64' id='type-id-157'/>
    <pointer-type-def type-id='type-id-272' size-in-bits='64' id='type-id-33'/>
    <pointer-type-def type-id='type-id-273' size-in-bits='64' id='type-id-132'/>
    <pointer-type-def type-id='type-id-274' size-in-bits='64' id='type-id-122'/>
    <pointer-type-def type-id='type-id-275' size-in-bits='64' id='type-id-133'/>
    <pointer-type-def type-id='type-id-276' size-in-bits='64' id='type-id-134'/>
    <pointer-type-def type-id='type-id-277' size-in-bits='64' id='type-id-127'/>
    <pointer-type-def type-id='type-id-278' size-in-bits='64' id='type-id-128'/>
    <pointer-type-def type-id='type-id-279' size-in-bits='64' id='type-id-125'/>
    <pointer-type-def type-id='type-id-280' size-in-bits='64' id='type-id-124'/>
    <pointer-type-def type-id='type-id-281' size-in-bits='64' id='type-id-123'/>
    <pointer-type-def type-id='type-id-282' size-in-bits='64' id='type-id-126'/>
    <pointer-type-def type-id='type-id-283' size-in-bits='64' id='type-id-130'/>
    <pointer-type-def type-id='type-id-284' size-in-bits='64' id='type-id-95'/>
    <pointer-type-def type-id='type-id-285' size-in-bits='64' id='type-id-117'/>
    <pointer-type-def type-id='type-id-286' size-in-bits='64' id='type-id-183'/>
    <pointer-type-def type-id='type-id-287' size-in-bits='64' id='type-id-186'/>
    <pointer-type-def type-id='type-id-288' size-in-bits='64' id='type-id-185'/>
    <pointer-type-def type-id='type-id-289' size-in-bits='64' id='type-id-167'/>
    <pointer-type-def type-id='type-id-290' size-in-bits='64' id='type-id-168'/>
    <pointer-type-def type-id='type-id-291' size-in-bits='64' id='type-id-175'/>
    <pointer-type-def type-id='type-id-292' size-in-bits='64' id='type-id-169'/>
    <pointer-type-def type-id='type-id-293' size-in-bits='64' id='type-id-170'/>
    <pointer-type-def type-id='type-id-294' size-in-bits='64' id='type-id-165'/>
    <pointer-type-def type-id='type-id-295' size-in-bits='64' id='type-id-174'/>
    <pointer-type-def type-id='type-id-296' size-in-bits='64' id='type-id-166'/>
    <pointer-type-def type-id='type-id-297' size-in-bits='64' id='type-id-164'/>
    <pointer-type-def type-id='type-id-298' size-in-bits='64' id='type-id-171'/>
    <pointer-type-def type-id='type-id-299' size-in-bits='64' id='type-id-162'/>
    <pointer-type-def type-id='type-id-300' size-in-bits='64' id='type-id-163'/>
    <pointer-type-def type-id='type-id-301' size-in-bits='64' id='type-id-173'/>
    <pointer-type-def type-id='type-id-302' size-in-bits='64' id='type-id-172'/>
    <pointer-type-def type-id='type-id-25' size-in-bits='64' id='type-id-303'/>
    <pointer-type-def type-id='type-id-42' size-in-bits='64' id='type-id-304'/>
    <pointer-type-def type-id='type-id-197' size-in-bits='64' id='type-id-305'/>
    <pointer-type-def type-id='type-id-306' size-in-bits='64' id='type-id-146'/>
    <pointer-type-def type-id='type-id-307' size-in-bits='64' id='type-id-151'/>
    <pointer-type-def type-id='type-id-308' size-in-bits='64' id='type-id-150'/>
    <pointer-type-def type-id='type-id-309' size-in-bits='64' id='type-id-154'/>
    <pointer-type-def type-id='type-id-310' size-in-bits='64' id='type-id-32'/>
    <pointer-type-def type-id='type-id-311' size-in-bits='64' id='type-id-121'/>
    <pointer-type-def type-id='type-id-312' size-in-bits='64' id='type-id-129'/>
    <pointer-type-def type-id='type-id-313' size-in-bits='64' id='type-id-131'/>
    <pointer-type-def type-id='type-id-314' size-in-bits='64' id='type-id-182'/>
    <pointer-type-def type-id='type-id-315' size-in-bits='64' id='type-id-184'/>
    <pointer-type-def type-id='type-id-316' size-in-bits='64' id='type-id-26'/>
    <pointer-type-def type-id='type-id-317' size-in-bits='64' id='type-id-89'/>
    <pointer-type-def type-id='type-id-318' size-in-bits='64' id='type-id-156'/>
    <pointer-type-def type-id='type-id-26' size-in-bits='64' id='type-id-319'/>
    <pointer-type-def type-id='type-id-7' size-in-bits='64' id='type-id-320'/>
    <pointer-type-def type-id='type-id-24' size-in-bits='64' id='type-id-321'/>
    <pointer-type-def type-id='type-id-322' size-in-bits='64' id='type-id-177'/>
    <pointer-type-def type-id='type-id-30' size-in-bits='64' id='type-id-323'/>
    <pointer-type-def type-id='type-id-203' size-in-bits='64' id='type-id-324'/>
    <pointer-type-def type-id='type-id-324' size-in-bits='64' id='type-id-325'/>
    <pointer-type-def type-id='type-id-43' size-in-bits='64' id='type-id-326'/>
    <pointer-type-def type-id='type-id-48' size-in-bits='64' id='type-id-327'/>
    <pointer-type-def type-id='type-id-9' size-in-bits='64' id='type-id-328'/>
    <pointer-type-def type-id='type-id-51' size-in-bits='64' id='type-id-329'/>
    <pointer-type-def type-id='type-id-330' size-in-bits='64' id='type-id-331'/>
    <pointer-type-def type-id='type-id-331' size-in-bits='64' id='type-id-332'/>
    <pointer-type-def type-id='type-id-333' size-in-bits='64' id='type-id-334'/>
    <pointer-type-def type-id='type-id-334' size-in-bits='64' id='type-id-335'/>
    <pointer-type-def type-id='type-id-336' size-in-bits='64' id='type-id-337'/>
    <pointer-type-def type-id='type-id-337' size-in-bits='64' id='type-id-338'/>
    <pointer-type-def type-id='type-id-53' size-in-bits='64' id='type-id-339'/>
    <pointer-type-def type-id='type-id-54' size-in-bits='64' id='type-id-340'/>
    <pointer-type-def type-id='type-id-55' size-in-bits='64' id='type-id-341'/>
    <pointer-type-def type-id='type-id-56' size-in-bits='64' id='type-id-342'/>
    <pointer-type-def type-id='type-id-57' size-in-bits='64' id='type-id-343'/>
    <pointer-type-def type-id='type-id-58' size-in-bits='64' id='type-id-344'/>
    <pointer-type-def type-id='type-id-59' size-in-bits='64' id='type-id-345'/>
    <pointer-type-def type-id='type-id-60' size-in-bits='64' id='type-id-346'/>
    <pointer-type-def type-id='type-id-61' size-in-bits='64' id='type-id-347'/>
    <pointer-type-def type-id='type-id-62' size-in-bits='64' id='type-id-348'/>
    <pointer-type-def type-id='type-id-63' size-in-bits='64' id='type-id-349'/>
    <pointer-type-def type-id='type-id-64' size-in-bits='64' id='type-id-350'/>
    <pointer-type-def type-id='type-id-65' size-in-bits='64' id='type-id-351'/>
    <pointer-type-def type-id='type-id-66' size-in-bits='64' id='type-id-352'/>
    <pointer-type-def type-id='type-id-67' size-in-bits='64' id='type-id-353'/>
    <pointer-type-def type-id='type-id-68' size-in-bits='64' id='type-id-354'/>
    <pointer-type-def type-id='type-id-69' size-in-bits='64' id='type-id-355'/>
    <pointer-type-def type-id='type-id-70' size-in-bits='64' id='type-id-356'/>
    <pointer-type-def type-id='type-id-71' size-in-bits='64' id='type-id-357'/>
    <pointer-type-def type-id='type-id-10' size-in-bits='64' id='type-id-358'/>
    <pointer-type-def type-id='type-id-72' size-in-bits='64' id='type-id-359'/>
    <pointer-type-def type-id='type-id-73' size-in-bits='64' id='type-id-360'/>
    <pointer-type-def type-id='type-id-74' size-in-bits='64' id='type-id-361'/>
    <pointer-type-def type-id='type-id-76' size-in-bits='64' id='type-id-362'/>
    <pointer-type-def type-id='type-id-77' size-in-bits='64' id='type-id-363'/>
    <pointer-type-def type-id='type-id-78' size-in-bits='64' id='type-id-364'/>
    <pointer-type-def type-id='type-id-79' size-in-bits='64' id='type-id-365'/>
    <pointer-type-def type-id='type-id-80' size-in-bits='64' id='type-id-366'/>
    <pointer-type-def type-id='type-id-81' size-in-bits='64' id='type-id-367'/>
    <pointer-type-def type-id='type-id-82' size-in-bits='64' id='type-id-368'/>
    <pointer-type-def type-id='type-id-83' size-in-bits='64' id='type-id-369'/>
    <pointer-type-def type-id='type-id-84' size-in-bits='64' id='type-id-370'/>
    <pointer-type-def type-id='type-id-85' size-in-bits='64' id='type-id-371'/>
    <pointer-type-def type-id='type-id-86' size-in-bits='64' id='type-id-372'/>
    <pointer-type-def type-id='type-id-11' size-in-bits='64' id='type-id-373'/>
    <pointer-type-def type-id='type-id-12' size-in-bits='64' id='type-id-374'/>
    <pointer-type-def type-id='type-id-87' size-in-bits='64' id='type-id-375'/>
    <pointer-type-def type-id='type-id-90' size-in-bits='64' id='type-id-376'/>
    <pointer-type-def type-id='type-id-91' size-in-bits='64' id='type-id-377'/>
    <pointer-type-def type-id='type-id-13' size-in-bits='64' id='type-id-378'/>
    <pointer-type-def type-id='type-id-14' size-in-bits='64' id='type-id-379'/>
    <pointer-type-def type-id='type-id-92' size-in-bits='64' id='type-id-380'/>
    <pointer-type-def type-id='type-id-93' size-in-bits='64' id='type-id-381'/>
    <pointer-type-def type-id='type-id-94' size-in-bits='64' id='type-id-382'/>
    <pointer-type-def type-id='type-id-15' size-in-bits='64' id='type-id-383'/>
    <pointer-type-def type-id='type-id-96' size-in-bits='64' id='type-id-384'/>
    <pointer-type-def type-id='type-id-16' size-in-bits='64' id='type-id-385'/>
    <pointer-type-def type-id='type-id-17' size-in-bits='64' id='type-id-386'/>
    <pointer-type-def type-id='type-id-18' size-in-bits='64' id='type-id-387'/>
    <pointer-type-def type-id='type-id-98' size-in-bits='64' id='type-id-388'/>
    <pointer-type-def type-id='type-id-100' size-in-bits='64' id='type-id-389'/>
    <pointer-type-def type-id='type-id-101' size-in-bits='64' id='type-id-390'/>
    <pointer-type-def type-id='type-id-116' size-in-bits='64' id='type-id-391'/>
    <pointer-type-def type-id='type-id-118' size-in-bits='64' id='type-id-392'/>
    <pointer-type-def type-id='type-id-19' size-in-bits='64' id='type-id-393'/>
    <pointer-type-def type-id='type-id-119' size-in-bits='64' id='type-id-394'/>
    <pointer-type-def type-id='type-id-135' size-in-bits='64' id='type-id-395'/>
    <pointer-type-def type-id='type-id-138' size-in-bits='64' id='type-id-396'/>
    <pointer-type-def type-id='type-id-145' size-in-bits='64' id='type-id-397'/>
    <pointer-type-def type-id='type-id-148' size-in-bits='64' id='type-id-398'/>
    <pointer-type-def type-id='type-id-152' size-in-bits='64' id='type-id-399'/>
    <pointer-type-def type-id='type-id-46' size-in-bits='64' id='type-id-400'/>
    <pointer-type-def type-id='type-id-20' size-in-bits='64' id='type-id-401'/>
    <pointer-type-def type-id='type-id-158' size-in-bits='64' id='type-id-402'/>
    <pointer-type-def type-id='type-id-50' size-in-bits='64' id='type-id-403'/>
    <pointer-type-def type-id='type-id-404' size-in-bits='64' id='type-id-405'/>
    <pointer-type-def type-id='type-id-405' size-in-bits='64' id='type-id-406'/>
    <pointer-type-def type-id='type-id-160' size-in-bits='64' id='type-id-407'/>
    <pointer-type-def type-id='type-id-21' size-in-bits='64' id='type-id-408'/>
    <pointer-type-def type-id='type-id-161' size-in-bits='64' id='type-id-409'/>
    <pointer-type-def type-id='type-id-176' size-in-bits='64' id='type-id-410'/>
    <pointer-type-def type-id='type-id-178' size-in-bits='64' id='type-id-411'/>
    <pointer-type-def type-id='type-id-179' size-in-bits='64' id='type-id-412'/>
    <pointer-type-def type-id='type-id-180' size-in-bits='64' id='type-id-413'/>
    <class-decl name='vt_code' is-struct='yes' visibility='default' is-declaration-only='yes' id='type-id-322'/>
    <class-decl name='vt_cs' is-struct='yes' visibility='default' is-declaration-only='yes' id='type-id-203'/>
    <class-decl name='vt_db' is-struct='yes' visibility='default' is-declaration-only='yes' id='type-id-330'/>
    <class-decl name='vt_db_cursor' is-struct='yes' visibility='default' is-declaration-only='yes' id='type-id-333'/>
    <class-decl name='vt_db_tx' is-struct='yes' visibility='default' is-declaration-only='yes' id='type-id-336'/>
    <class-decl name='vt_vm' is-struct='yes' visibility='default' is-declaration-only='yes' id='type-id-404'/>
    <type-decl name='void' id='type-id-316'/>
    <function-decl name='vt_abi_witness' mangled-name='vt_abi_witness' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='vt_abi_witness'>
      <parameter type-id='type-id-380'/>
      <parameter type-id='type-id-326'/>
      <parameter type-id='type-id-327'/>
      <parameter type-id='type-id-362'/>
      <parameter type-id='type-id-373'/>
      <parameter type-id='type-id-371'/>
      <parameter type-id='type-id-369'/>
      <parameter type-id='type-id-367'/>
      <parameter type-id='type-id-365'/>
      <parameter type-id='type-id-364'/>
      <parameter type-id='type-id-368'/>
      <parameter type-id='type-id-372'/>
      <parameter type-id='type-id-370'/>
      <parameter type-id='type-id-366'/>
      <parameter type-id='type-id-363'/>
      <parameter type-id='type-id-339'/>
      <parameter type-id='type-id-358'/>
      <parameter type-id='type-id-351'/>
      <parameter type-id='type-id-387'/>
      <parameter type-id='type-id-353'/>
      <parameter type-id='type-id-357'/>
      <parameter type-id='type-id-343'/>
      <parameter type-id='type-id-341'/>
      <parameter type-id='type-id-349'/>
      <parameter type-id='type-id-348'/>
      <parameter type-id='type-id-342'/>
      <parameter type-id='type-id-354'/>
      <parameter type-id='type-id-352'/>
      <parameter type-id='type-id-402'/>
      <parameter type-id='type-id-359'/>
      <parameter type-id='type-id-344'/>
      <parameter type-id='type-id-346'/>
      <parameter type-id='type-id-328'/>
      <parameter type-id='type-id-355'/>
      <parameter type-id='type-id-340'/>
      <parameter type-id='type-id-345'/>
      <parameter type-id='type-id-347'/>
      <parameter type-id='type-id-360'/>
      <parameter type-id='type-id-350'/>
      <parameter type-id='type-id-356'/>
      <parameter type-id='type-id-382'/>
      <parameter type-id='type-id-392'/>
      <parameter type-id='type-id-329'/>
      <parameter type-id='type-id-374'/>
      <parameter type-id='type-id-385'/>
      <parameter type-id='type-id-323'/>
      <parameter type-id='type-id-375'/>
      <parameter type-id='type-id-379'/>
      <parameter type-id='type-id-397'/>
      <parameter type-id='type-id-398'/>
      <parameter type-id='type-id-396'/>
      <parameter type-id='type-id-395'/>
      <parameter type-id='type-id-399'/>
      <parameter type-id='type-id-321'/>
      <parameter type-id='type-id-378'/>
      <parameter type-id='type-id-377'/>
      <parameter type-id='type-id-376'/>
      <parameter type-id='type-id-381'/>
      <parameter type-id='type-id-384'/>
      <parameter type-id='type-id-386'/>
      <parameter type-id='type-id-389'/>
      <parameter type-id='type-id-388'/>
      <parameter type-id='type-id-390'/>
      <parameter type-id='type-id-393'/>
      <parameter type-id='type-id-361'/>
      <parameter type-id='type-id-401'/>
      <parameter type-id='type-id-394'/>
      <parameter type-id='type-id-403'/>
      <parameter type-id='type-id-400'/>
      <parameter type-id='type-id-391'/>
      <parameter type-id='type-id-320'/>
      <parameter type-id='type-id-383'/>
      <parameter type-id='type-id-407'/>
      <parameter type-id='type-id-411'/>
      <parameter type-id='type-id-408'/>
      <parameter type-id='type-id-409'/>
      <parameter type-id='type-id-412'/>
      <parameter type-id='type-id-410'/>
      <parameter type-id='type-id-413'/>
      <return type-id='type-id-316'/>
    </function-decl>
    <function-type size-in-bits='64' id='type-id-230'>
      <parameter type-id='type-id-47'/>
      <parameter type-id='type-id-25'/>
      <return type-id='type-id-50'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-264'>
      <parameter type-id='type-id-46'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-303'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-265'>
      <parameter type-id='type-id-46'/>
      <parameter type-id='type-id-305'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-267'>
      <parameter type-id='type-id-46'/>
      <parameter type-id='type-id-305'/>
      <parameter type-id='type-id-303'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-266'>
      <parameter type-id='type-id-46'/>
      <parameter type-id='type-id-305'/>
      <parameter type-id='type-id-25'/>
      <parameter type-id='type-id-303'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-269'>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-305'/>
      <parameter type-id='type-id-303'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-268'>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-99'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-303'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-270'>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-303'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-239'>
      <parameter type-id='type-id-99'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-305'/>
      <parameter type-id='type-id-305'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-237'>
      <parameter type-id='type-id-99'/>
      <parameter type-id='type-id-99'/>
      <parameter type-id='type-id-220'/>
      <parameter type-id='type-id-305'/>
      <parameter type-id='type-id-305'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-238'>
      <parameter type-id='type-id-99'/>
      <parameter type-id='type-id-99'/>
      <parameter type-id='type-id-305'/>
      <parameter type-id='type-id-303'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-240'>
      <parameter type-id='type-id-99'/>
      <parameter type-id='type-id-305'/>
      <parameter type-id='type-id-218'/>
      <parameter type-id='type-id-305'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-241'>
      <parameter type-id='type-id-99'/>
      <parameter type-id='type-id-305'/>
      <parameter type-id='type-id-305'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-231'>
      <parameter type-id='type-id-47'/>
      <parameter type-id='type-id-25'/>
      <return type-id='type-id-49'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-242'>
      <parameter type-id='type-id-205'/>
      <parameter type-id='type-id-305'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-232'>
      <parameter type-id='type-id-216'/>
      <return type-id='type-id-49'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-243'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-200'/>
      <parameter type-id='type-id-361'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-245'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-45'/>
      <parameter type-id='type-id-46'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-303'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-246'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-45'/>
      <parameter type-id='type-id-46'/>
      <parameter type-id='type-id-305'/>
      <parameter type-id='type-id-25'/>
      <parameter type-id='type-id-303'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-247'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-45'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-303'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-248'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-45'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-305'/>
      <parameter type-id='type-id-303'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-244'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-45'/>
      <parameter type-id='type-id-222'/>
      <parameter type-id='type-id-25'/>
      <parameter type-id='type-id-305'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-249'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-45'/>
      <parameter type-id='type-id-319'/>
      <parameter type-id='type-id-361'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-250'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-99'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-303'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-251'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-47'/>
      <parameter type-id='type-id-45'/>
      <parameter type-id='type-id-332'/>
      <parameter type-id='type-id-361'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-252'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-47'/>
      <parameter type-id='type-id-210'/>
      <parameter type-id='type-id-325'/>
      <parameter type-id='type-id-361'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-253'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-47'/>
      <parameter type-id='type-id-406'/>
      <parameter type-id='type-id-361'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-254'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-52'/>
      <parameter type-id='type-id-208'/>
      <parameter type-id='type-id-208'/>
      <parameter type-id='type-id-229'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-255'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-52'/>
      <parameter type-id='type-id-208'/>
      <parameter type-id='type-id-208'/>
      <parameter type-id='type-id-303'/>
      <parameter type-id='type-id-361'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-256'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-52'/>
      <parameter type-id='type-id-208'/>
      <parameter type-id='type-id-305'/>
      <parameter type-id='type-id-303'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-258'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-52'/>
      <parameter type-id='type-id-25'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-303'/>
      <parameter type-id='type-id-303'/>
      <parameter type-id='type-id-361'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-259'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-52'/>
      <parameter type-id='type-id-42'/>
      <parameter type-id='type-id-99'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-303'/>
      <parameter type-id='type-id-361'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-260'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-52'/>
      <parameter type-id='type-id-42'/>
      <parameter type-id='type-id-99'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-391'/>
      <parameter type-id='type-id-361'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-257'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-52'/>
      <parameter type-id='type-id-25'/>
      <parameter type-id='type-id-208'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-303'/>
      <parameter type-id='type-id-361'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-261'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-361'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-262'>
      <parameter type-id='type-id-218'/>
      <parameter type-id='type-id-46'/>
      <parameter type-id='type-id-305'/>
      <parameter type-id='type-id-303'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-263'>
      <parameter type-id='type-id-218'/>
      <parameter type-id='type-id-25'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-303'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-271'>
      <parameter type-id='type-id-26'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-272'>
      <parameter type-id='type-id-324'/>
      <parameter type-id='type-id-214'/>
      <parameter type-id='type-id-382'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-273'>
      <parameter type-id='type-id-331'/>
      <parameter type-id='type-id-45'/>
      <parameter type-id='type-id-361'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-274'>
      <parameter type-id='type-id-331'/>
      <parameter type-id='type-id-25'/>
      <parameter type-id='type-id-338'/>
      <parameter type-id='type-id-361'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-275'>
      <parameter type-id='type-id-331'/>
      <parameter type-id='type-id-25'/>
      <parameter type-id='type-id-361'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-276'>
      <parameter type-id='type-id-331'/>
      <parameter type-id='type-id-391'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-277'>
      <parameter type-id='type-id-334'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-403'/>
      <parameter type-id='type-id-403'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-278'>
      <parameter type-id='type-id-334'/>
      <parameter type-id='type-id-196'/>
      <parameter type-id='type-id-403'/>
      <parameter type-id='type-id-403'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-279'>
      <parameter type-id='type-id-337'/>
      <parameter type-id='type-id-25'/>
      <parameter type-id='type-id-50'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-280'>
      <parameter type-id='type-id-337'/>
      <parameter type-id='type-id-25'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-50'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-281'>
      <parameter type-id='type-id-337'/>
      <parameter type-id='type-id-25'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-403'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-282'>
      <parameter type-id='type-id-337'/>
      <parameter type-id='type-id-25'/>
      <parameter type-id='type-id-335'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-283'>
      <parameter type-id='type-id-337'/>
      <parameter type-id='type-id-25'/>
      <parameter type-id='type-id-361'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-284'>
      <parameter type-id='type-id-382'/>
      <parameter type-id='type-id-212'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-285'>
      <parameter type-id='type-id-391'/>
      <parameter type-id='type-id-26'/>
      <parameter type-id='type-id-159'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-286'>
      <parameter type-id='type-id-405'/>
      <parameter type-id='type-id-228'/>
      <parameter type-id='type-id-410'/>
      <parameter type-id='type-id-361'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-287'>
      <parameter type-id='type-id-405'/>
      <parameter type-id='type-id-42'/>
      <parameter type-id='type-id-391'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-288'>
      <parameter type-id='type-id-405'/>
      <parameter type-id='type-id-177'/>
      <parameter type-id='type-id-224'/>
      <parameter type-id='type-id-407'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-293'>
      <parameter type-id='type-id-407'/>
      <parameter type-id='type-id-46'/>
      <parameter type-id='type-id-50'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-294'>
      <parameter type-id='type-id-407'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-50'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-295'>
      <parameter type-id='type-id-407'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-305'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-296'>
      <parameter type-id='type-id-407'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-403'/>
      <parameter type-id='type-id-403'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-297'>
      <parameter type-id='type-id-407'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-403'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-289'>
      <parameter type-id='type-id-407'/>
      <parameter type-id='type-id-99'/>
      <parameter type-id='type-id-99'/>
      <parameter type-id='type-id-305'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-290'>
      <parameter type-id='type-id-407'/>
      <parameter type-id='type-id-99'/>
      <parameter type-id='type-id-305'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-291'>
      <parameter type-id='type-id-407'/>
      <parameter type-id='type-id-99'/>
      <parameter type-id='type-id-403'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-292'>
      <parameter type-id='type-id-407'/>
      <parameter type-id='type-id-226'/>
      <parameter type-id='type-id-303'/>
      <parameter type-id='type-id-403'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-298'>
      <parameter type-id='type-id-407'/>
      <parameter type-id='type-id-49'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-49'/>
      <parameter type-id='type-id-304'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-302'>
      <parameter type-id='type-id-407'/>
      <parameter type-id='type-id-42'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-299'>
      <parameter type-id='type-id-407'/>
      <parameter type-id='type-id-25'/>
      <parameter type-id='type-id-50'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-300'>
      <parameter type-id='type-id-407'/>
      <parameter type-id='type-id-25'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-303'/>
      <parameter type-id='type-id-403'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-301'>
      <parameter type-id='type-id-407'/>
      <parameter type-id='type-id-25'/>
      <parameter type-id='type-id-50'/>
      <parameter type-id='type-id-305'/>
      <return type-id='type-id-75'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-235'>
      <parameter type-id='type-id-47'/>
      <parameter type-id='type-id-25'/>
      <return type-id='type-id-42'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-236'>
      <parameter type-id='type-id-216'/>
      <return type-id='type-id-42'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-233'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-45'/>
      <parameter type-id='type-id-45'/>
      <parameter type-id='type-id-45'/>
      <return type-id='type-id-25'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-234'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-25'/>
      <return type-id='type-id-25'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-306'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-25'/>
      <parameter type-id='type-id-45'/>
      <parameter type-id='type-id-159'/>
      <return type-id='type-id-316'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-307'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-25'/>
      <parameter type-id='type-id-49'/>
      <return type-id='type-id-316'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-308'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-25'/>
      <parameter type-id='type-id-42'/>
      <return type-id='type-id-316'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-309'>
      <parameter type-id='type-id-26'/>
      <parameter type-id='type-id-159'/>
      <parameter type-id='type-id-305'/>
      <return type-id='type-id-316'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-310'>
      <parameter type-id='type-id-324'/>
      <return type-id='type-id-316'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-311'>
      <parameter type-id='type-id-331'/>
      <return type-id='type-id-316'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-312'>
      <parameter type-id='type-id-334'/>
      <return type-id='type-id-316'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-313'>
      <parameter type-id='type-id-337'/>
      <return type-id='type-id-316'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-314'>
      <parameter type-id='type-id-405'/>
      <return type-id='type-id-316'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-315'>
      <parameter type-id='type-id-405'/>
      <parameter type-id='type-id-177'/>
      <return type-id='type-id-316'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-317'>
      <parameter type-id='type-id-216'/>
      <parameter type-id='type-id-45'/>
      <parameter type-id='type-id-25'/>
      <return type-id='type-id-26'/>
    </function-type>
    <function-type size-in-bits='64' id='type-id-318'>
      <parameter type-id='type-id-26'/>
      <parameter type-id='type-id-45'/>
      <return type-id='type-id-26'/>
    </function-type>
  </abi-instr>
</abi-corpus>
