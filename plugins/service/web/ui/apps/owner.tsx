// SPDX-License-Identifier: Apache-2.0
// What an application's owner can do with it.
import { isSameAddress } from '../common/emissions.js';
import {
  Button, Card, catalogue, client, ErrorNotice, refresh, useStore, useTask,
} from '../common/index.js';
import type { Release } from './application.js';
import type { Signing } from './signing.js';

const t = catalogue({
  title: ['You own this application', '您是该应用的所有者'],
  retire: ['Retire the application', '下线应用'],
  retireHelp: [
    'Retiring stops its page and ends its use fee. Its contracts keep running, and '
      + 'their users can still finish on its page. You can restore it later, unless one of '
      + 'its contracts is immutable.',
    '下线后，应用页面不再自动运行，也不再收取使用费。合约继续运行，用户仍可在其页面办完未了事项。除非其中有不可变合约，否则日后可以恢复。',
  ],
  restore: ['Restore version {number}', '恢复第 {number} 版'],
  restoreHelp: [
    'Restoring runs version {number} ({label}) again, with its use fee. The contracts keep their '
      + 'code.',
    '恢复后将重新运行第 {number} 版（{label}）并收取其使用费，合约保持现有代码不变。',
  ],
});

interface OwnerProps {
  release: Release;
  /** The present one, who may not be the one that the page has started with. */
  owner?: string;
  isRetired: boolean;
  signing: Signing;
}

export function OwnerCard({ release, owner, isRetired, signing }: OwnerProps) {
  const { chain, name, number, version: { label } } = release;
  const step = isRetired ? 'restore' : 'retire';
  const task = useTask(async () => {
    const payload = { name, version: isRetired ? number : 0 };
    const action = { kind: 'app_select', payload } as const;
    await signing.wallet.send(client(chain), { ...(await signing.request()), action })
      .finally(refresh);
  });
  return !isSameAddress(owner, useStore(signing.account)) ? null : (
    <Card title={t('title')}>
      <div class="stack">
        <p>{t(`${step}Help`, { number, label: String(label) })}</p>
        <ErrorNotice error={task.error} />
        <div class="row">
          <Button variant={isRetired ? 'primary' : 'danger'} isBusy={task.isBusy}
            onClick={() => task.run()}>{t(step, { number })}</Button>
        </div>
      </div>
    </Card>
  );
}
