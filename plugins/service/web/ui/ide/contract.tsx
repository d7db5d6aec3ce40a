// SPDX-License-Identifier: Apache-2.0
// The panel of the contract that the open file belongs to.
import { useState } from 'preact/hooks';
import {
  Address, Badge, Button, ContractForms, Dialog, formatNumber, isSolidity, MethodForm,
  UserText, useQuery, useStore, useTask, type FormCall, type FormMethod,
} from '../common/index.js';
import { build, deploymentOf, releases, test, type Deployed, type Package } from './actions.js';
import { chain } from './api.js';
import { callByForm, wordsOf } from './calls.js';
import { useShortcut } from './keys.js';
import { Failure, releaser } from './questions.js';
import { t } from './strings.js';
import { nameOf, problems } from './workspace.js';

type Release = 'deploy' | 'upgrade';

interface Props {
  dir: string;
  /** Such a contract is published with its application. */
  isInApplication?: boolean;
}

async function send(release: Release, dir: string, call?: FormCall): Promise<void> {
  const folders = release === 'deploy' ? [dir] : [dir, dir];
  const words = [...folders, ...wordsOf(call?.args ?? [])];
  await releaser(`contract ${release}`, words, { topic: 'publishAgain' }, call?.amount)();
  releases.set(releases.value + 1);
}

function Deployment({ dir, deployed, built }: Props & { deployed: Deployed; built?: Package }) {
  const isEvm = isSolidity(deployed.interface);
  const isBehind = built && !isEvm && built.package !== deployed.package;
  return (
    <>
      <div class="row">
        <h3>{t('onChain', { chain: chain.value })}</h3>
        {!isEvm && <Badge tone="good">{t('version', { version: deployed.version })}</Badge>}
        {isBehind && <Badge tone="warning">{t('sourceDiffers')}</Badge>}
      </div>
      <p class="small"><Address value={deployed.contract} full /></p>
      {isEvm && <p class="small"><Address value={deployed.ethereum_address!} full /></p>}
      <ContractForms key={deployed.contract + deployed.package} description={deployed.interface}
        chain={chain.value} address={deployed.contract}
        onCall={(call) => callByForm(isEvm ? dir : deployed.contract, call, !isEvm)} />
    </>
  );
}

export function ContractPanel({ dir, isInApplication }: Props) {
  const [built, setBuilt] = useState<Package>();
  const [asking, setAsking] = useState<{ release: Release; method: FormMethod }>();
  const query = useQuery(() => deploymentOf(dir), [useStore(chain)], useStore(releases));
  const deployed = query.data;

  const rebuild = async () => {
    const result = await build(dir);
    setBuilt(result);
    return result;
  };
  const builder = useTask(rebuild);
  const tester = useTask(() => test(dir));
  const publisher = useTask(async (release: Release) => {
    const result = await rebuild();
    const name = release === 'deploy' ? 'init' : 'migrate';
    const methods: readonly FormMethod[] = result?.interface.methods ?? [];
    const method = methods.find((candidate) => candidate.name === name);
    if (method?.params?.length || method?.payable) setAsking({ release, method });
    else if (result) await send(release, dir);
  });
  const canUpgrade = deployed && !isSolidity(deployed.interface);
  const publish = () => publisher.run(canUpgrade ? 'upgrade' : 'deploy');
  useShortcut('s', builder.run);
  useShortcut('Enter', tester.run);
  useShortcut('Shift+Enter', () => isInApplication || publish());

  return (
    <section class="stack" aria-label={t('contract')}>
      <h2>{t('contract')} {dir !== '.' && <UserText text={nameOf(dir)} />}</h2>
      <div class="row">
        <Button isBusy={builder.isBusy} onClick={builder.run} title="Ctrl+S">{t('build')}</Button>
        <Button isBusy={tester.isBusy} onClick={tester.run} title="Ctrl+Enter">{t('test')}</Button>
        {!isInApplication && (
          <Button variant="primary" isBusy={publisher.isBusy} onClick={publish}
            title="Ctrl+Shift+Enter">
            {t(canUpgrade ? 'upgrade' : deployed ? 'publishAgain' : 'publish')}
          </Button>
        )}
      </div>
      {useStore(problems).length === 0 && built && (
        <p class="muted small" role="status">
          {t('built', { size: formatNumber(built.size_bytes) })}
        </p>
      )}
      <Failure error={builder.error ?? tester.error ?? publisher.error ?? query.error} />
      {deployed && <Deployment dir={dir} deployed={deployed} built={built} />}
      {canUpgrade && !isInApplication && (
        <button type="button" class="link small" onClick={() => publisher.run('deploy')}>
          {t('publishAgain')}
        </button>
      )}
      {asking && built && (
        <Dialog title={t('arguments', { name: asking.method.name })}
          onClose={() => setAsking(undefined)}>
          <MethodForm description={built.interface} method={asking.method} sendLabel={t('publish')}
            chain={chain.value}
            onCall={(call) => send(asking.release, dir, call).then(() => setAsking(undefined))} />
        </Dialog>
      )}
    </section>
  );
}
