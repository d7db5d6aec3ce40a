// SPDX-License-Identifier: Apache-2.0
// The way in which an account's owner ends each kind of hold.
import type { Action, ApiHold } from '@vtchain/client';
import { Button, catalogue, href } from '../common/index.js';
import type { Chain } from './chains.js';
import { hasSection } from './sections.js';

const t = catalogue({
  order_cancel: ['Cancel the order', '撤销挂单'],
  file_erase: ['Erase the file', '删除文件'],
  app_refund: ['Take back what is unused', '退回未使用的部分'],
  withdraw_cancel: ['Cancel the withdrawal', '取消提现'],
  deposit_release: ['Credit the deposit', '将充值入账'],
  staking: ['Open Staking', '前往质押'],
  send: ['Show the transfer', '查看该转账'],
});

function actionOf({ kind, id }: ApiHold, owner: string) {
  switch (kind) {
    case 'order':
      return { kind: 'order_cancel', payload: { id: BigInt(id!) } } as const;
    case 'rent':
      return { kind: 'file_erase', payload: { file: id! } } as const;
    case 'prepaid_use':
      return { kind: 'app_refund', payload: { id: id! } } as const;
    case 'withdrawal':
      return { kind: 'withdraw_cancel', payload: { owner, number: BigInt(id!) } } as const;
    case 'deposit':
      return { kind: 'deposit_release', payload: { account: owner, number: BigInt(id!) } } as const;
    default:
      return undefined;
  }
}

const VIEWS = new Map<string, 'staking' | 'send'>(
  [['stake', 'staking'], ['unbonding', 'staking'], ['move', 'send']]);

export function Release(
  { chain, hold, owner, ask }: { chain: Chain; hold: ApiHold; owner: string; ask(a: Action): void },
) {
  const [action, view] = [actionOf(hold, owner), VIEWS.get(hold.kind)];
  if (action) return <Button onClick={() => ask(action)}>{t(action.kind)}</Button>;
  if (!view || !hasSection(view)) return null;
  return <a class="button plain" href={href([view], { chain: chain.name })}>{t(view)}</a>;
}
