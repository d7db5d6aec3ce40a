// SPDX-License-Identifier: Apache-2.0
// A deposit on Ethereum, which is a call of the vault contract.
import { keccak_256 } from '@noble/hashes/sha3.js';
import { toHex } from '@vtchain/client';
import { utf8 } from '@vtchain/client/bytes';
import { useState } from 'preact/hooks';
import { Facts, Field, Hash, Notice } from '../../common/index.js';
import { QrCode } from '../receive.js';
import type { Outside } from './data.js';
import { typedUnits } from './quote.js';
import { t } from './strings.js';

type Argument = [type: string, name: string, value: string | bigint];

/** The call's data, and its request in the form of ERC-681. All arguments fit one word. */
function describeCall(target: string, method: string, args: Argument[], wei?: bigint) {
  const selector = keccak_256(utf8(`${method}(${args.map(([type]) => type)})`)).subarray(0, 4);
  const words = args.map(([, , value]) => BigInt(value).toString(16).padStart(64, '0'));
  const query = [...args.map(([type, , value]) => `${type}=${value}`), wei && `value=${wei}`];
  return {
    signature: `${method}(${args.map(([type, name]) => `${type} ${name}`).join(', ')})`,
    data: `0x${toHex(selector)}${words.join('')}`,
    request: `ethereum:${target}/${method}?${query.filter(Boolean).join('&')}`,
  };
}

export function VaultCall(props: { outside: Outside; vault: string; memo: string }) {
  const { outside, vault, memo } = props;
  const { token, decimals, amount_min } = outside.terms;
  const [amount, setAmount] = useState(amount_min);
  const typed = typedUnits(amount, Number(decimals));
  const units = typed && typed >= typedUnits(amount_min, Number(decimals))! ? typed : undefined;
  const target = `${vault}@${outside.network.ledger.identity?.split(':')[1]}`;
  const quoted: Argument = ['uint32', 'memo', memo];
  const funds: Argument[] = [
    ['address', 'token', token ?? ''],
    ['uint256', 'amount', units ?? 0n],
  ];
  const call = token
    ? describeCall(target, 'depositToken', [...funds, quoted])
    : describeCall(target, 'deposit', [quoted], units);
  return (
    <>
      <Notice tone="warning" title={t('notTransfer')}>
        {t(token ? 'callTokenHelp' : 'callHelp', { memo })}
      </Notice>
      <Field
        label={t('amountIn', { symbol: outside.symbol })}
        inputMode="decimal"
        maxLength={80}
        value={amount}
        onValue={setAmount}
        error={units ? undefined : t('badDeposit', { amount: amount_min, decimals })}
      />
      {units && (
        <div class="stack centre">
          <QrCode text={call.request} label={t('callCode')} />
        </div>
      )}
      <Facts
        items={[
          [t('vaultContract'), <Hash value={vault} full />],
          [t('function'), <code>{call.signature}</code>],
          [t('yourMemo'), <Hash value={memo} full />],
          units !== undefined && [t('callData'), <Hash value={call.data} full />],
        ]}
      />
    </>
  );
}
