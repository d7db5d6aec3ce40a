// SPDX-License-Identifier: Apache-2.0
// The panel of the application that the open file belongs to.
import { Badge, Button, client, UserText, useQuery, useStore, useTask } from '../common/index.js';
import { publishApplication, readManifest, releases } from './actions.js';
import { chain } from './api.js';
import { ContractPanel } from './contract.js';
import { useShortcut } from './keys.js';
import { Preview } from './preview.js';
import { join } from './problems.js';
import { Failure } from './questions.js';
import { t } from './strings.js';
import { entries } from './workspace.js';

async function lookUp(dir: string) {
  const manifest = await readManifest(dir);
  const { version } = await client(chain.value).call('app.status', { name: manifest.name });
  return { manifest, version };
}

export function ApplicationPanel({ dir, contractDir }: { dir: string; contractDir?: string }) {
  const stamp = useStore(entries).find(({ path }) => path === join(dir, 'app.ini'))?.stamp;
  const query = useQuery(() => lookUp(dir), [useStore(chain)], `${stamp} ${useStore(releases)}`);
  const { manifest, version } = query.data ?? {};
  const publisher = useTask(() => publishApplication(dir));
  useShortcut('Shift+Enter', publisher.run);
  return (
    <>
      <section class="stack" aria-label={t('application')}>
        <div class="row between">
          <h2>
            <UserText text={manifest?.title || t('application')} />{' '}
            {version && <Badge tone="good"><UserText text={version.label} /></Badge>}
          </h2>
          <Button variant="primary" isBusy={publisher.isBusy} onClick={publisher.run}
            title="Ctrl+Shift+Enter">
            {t(version ? 'publishVersion' : 'publish')}
          </Button>
        </div>
        <Failure error={publisher.error ?? query.error} />
        {manifest && !version && <p class="muted">{t('notPublished', { chain: chain.value })}</p>}
        {manifest?.web && version && <Preview dir={dir} manifest={manifest} />}
      </section>
      {contractDir && <ContractPanel key={contractDir} dir={contractDir} isInApplication />}
    </>
  );
}
