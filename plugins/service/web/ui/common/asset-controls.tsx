// SPDX-License-Identifier: Apache-2.0
// What an issuer can do to the holders of an asset, as the wallet and the explorer show it.
import type { ApiAssetGetResult, ApiBalance } from '@vtchain/client';
import { Badge } from './controls.js';
import { catalogue } from './language.js';
import { Facts, type Fact } from './tables.js';
import { Address, UserText } from './values.js';

export const controlText = catalogue({
  controls: ["The issuer's controls", '发行方的管控权限'],
  issuerCan: ['The issuer can: {controls}', '发行方有权：{controls}'],
  separator: [', ', '、'],
  freeze: ['freeze accounts', '冻结账户'],
  clawback: ['take funds back', '追回资金'],
  allowlist: ['choose the holders', '限定持有人'],
  pause: ['pause transfers', '暂停转账'],
  freezeRole: ['Freezes accounts', '冻结账户'],
  clawbackRole: ['Takes funds back', '追回资金'],
  allowlistRole: ['Keeps the allowlist', '管理许可名单'],
  pauseRole: ['Pauses transfers', '暂停转账'],
  frozen: ['Frozen', '已冻结'],
  paused: ['Paused', '已暂停'],
  not_allowed: ['Not on the allowlist', '不在许可名单中'],
  blocked: ['plus {amount} that cannot be spent', '另有 {amount} 无法动用'],
  transfers: ['Transfers', '转账'],
});

/** The lines below a balance. An asset without controls has none. */
export function BalanceControls({ controls = [], ...balance }: Partial<ApiBalance>) {
  const { restriction, restriction_reason: reason } = balance;
  const names = controls.map((name) => controlText(name)).join(controlText('separator'));
  return (
    <>
      {names && (
        <span class="muted small line">{controlText('issuerCan', { controls: names })}</span>
      )}
      {restriction && (
        <span class="small line">
          <Badge tone="danger">{controlText(restriction)}</Badge> <UserText text={reason ?? ''} />
        </span>
      )}
    </>
  );
}

/** Who may use each control, and whether the asset is paused. */
export function ControlFacts({ asset }: { asset: ApiAssetGetResult }) {
  const roles = (asset.controls ?? []).map((name): Fact => [
    controlText(`${name}Role`),
    <Address value={asset[`${name}_role`] ?? asset.issuer!} full />,
  ]);
  const pause = <BalanceControls restriction="paused" restriction_reason={asset.pause_reason} />;
  return <Facts items={[!!asset.paused && [controlText('transfers'), pause], ...roles]} />;
}
