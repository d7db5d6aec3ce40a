// SPDX-License-Identifier: Apache-2.0
// Collects the signatures of a multi-signature transaction, from files and from own keys.
import {
  addressOf,
  formatMultisigFile,
  fromHex,
  InputError,
  parseMultisigFile,
  schemeCodes,
  type MultisigFile,
} from '@vtchain/client';
import { useRef } from 'preact/hooks';
import {
  Badge,
  Button,
  Card,
  Heading,
  Loaded,
  Notice,
  saveFile,
  Table,
  useQuery,
  useStore,
  useTask,
} from '../common/index.js';
import { keyAccounts, secretOf } from './accounts.js';
import { clock, type Chain } from './chains.js';
import { cosigning, startCosigning } from './cosign-session.js';
import { send } from './delivery.js';
import { draftOf } from './draft.js';
import { loadEffects } from './effects.js';
import { readText } from './input.js';
import { useRepeated } from './live-review.js';
import type { Collection } from './multisig.js';
import { explain, FileField, Party, Problem, type ViewProps } from './parts.js';
import { Progress, useSending } from './pending.js';
import { t } from './strings.js';
import { Summary } from './summary.js';
import { useContents } from './vault.js';

const FILES_MAX = 64;
const ORDER = ['transaction', 'nonce', 'signature', 'part', 'account'];

/** A collection changes in place, and this tells the views. */
const changed = () => cosigning.set(cosigning.value && { ...cosigning.value });

function naming<T>(file: File, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof InputError ? new InputError(`${file.name}: ${explain(error)}`) : error;
  }
}

function take(content: MultisigFile): void {
  if (content.what === 'account') throw new InputError(t('accountFileHere'));
  if (content.what === 'transaction') startCosigning(content.account, fromHex(content.unsigned));
  else if (cosigning.value) cosigning.value.collection.add(content);
  else throw new InputError(t('requestFirst'));
  changed();
}

async function addFiles(files: File[]): Promise<void> {
  if (files.length > FILES_MAX) throw new InputError(t('full', { max: FILES_MAX }));
  const read = await Promise.all(
    files.map(async (file) => {
      const text = await readText(file);
      return { file, content: naming(file, () => parseMultisigFile(text)) };
    }),
  );
  read.sort((a, b) => ORDER.indexOf(a.content.what) - ORDER.indexOf(b.content.what));
  for (const { file, content } of read) naming(file, () => take(content));
}

function Signers({ collection, canSign }: { collection: Collection; canSign: boolean }) {
  const { account: { policy }, id } = collection;
  const own = keyAccounts(useContents()).filter(({ scheme }) => scheme === policy.scheme);
  const rows = policy.keys.map((key) => ({
    key,
    address: addressOf(schemeCodes[policy.scheme], fromHex(key)),
    given: collection.from(key),
  }));
  const signing = useTask(async (address: string) => {
    await collection.contribute(secretOf(address));
    changed();
  });
  const status = ({ key, given }: (typeof rows)[0]) =>
    collection.signers().includes(key) ? (
      <Badge tone="good" icon="check">
        {t('signed')}
      </Badge>
    ) : (
      <Badge tone={given ? 'info' : 'neutral'}>{t(given ? 'firstRoundDone' : 'waiting')}</Badge>
    );
  const buttons = ({ key, given }: (typeof rows)[0]) => {
    const holder = own.find(({ publicKey }) => publicKey === key);
    const step = holder && canSign ? collection.nextStep(key) : undefined;
    const name = `${id.slice(0, 8)}-${key.slice(0, 8)}.${given?.what}`;
    if (!given && !step) return null;
    return (
      <div class="row end">
        {given && (
          <Button icon="download" onClick={() => saveFile(name, formatMultisigFile(given))}>
            {t('save')}
          </Button>
        )}
        {step && (
          <Button variant="primary" onClick={() => signing.run(holder!.address)}>
            {t(step === 'nonce' ? 'firstRound' : 'sign')}
          </Button>
        )}
      </div>
    );
  };
  return (
    <>
      <Table
        label={t('signers')}
        rows={rows}
        rowKey={({ key }) => key}
        columns={[
          { title: t('signer'), cell: ({ address }) => <Party address={address} /> },
          { title: t('status'), cell: status },
          { title: t('actions'), cell: buttons, isNumeric: true },
        ]}
      />
      <Problem error={signing.error} />
    </>
  );
}

function Request(props: { collection: Collection; chain: Chain; chains: Chain[] }) {
  const { collection, chain, chains } = props;
  const { account: { policy }, id } = collection;
  const drafts = [draftOf(collection.unsigned, chain)];
  const sending = useSending(id);
  // Once it is sent, a new trial would show the effects of sending it a second time.
  const [beat, unsentBeat] = [useStore(clock), useRef(0)];
  if (!sending.entry && !sending.isBusy) unsentBeat.current = beat;
  const effects = useQuery(() => loadEffects(chain, drafts), [id], unsentBeat.current);
  const repeated = useRepeated(chain, drafts);
  const save = () => saveFile(`${id.slice(0, 8)}.tx`, collection.export());
  const submit = () => sending.run(() => send(chain, collection.signed(), effects.data));
  const { entry } = sending;
  const progress = { count: collection.signers().length, needed: policy.threshold };
  return (
    <div class="grid top">
      <Card title={t('review')}>
        <Loaded query={effects}>
          {(data) => <Summary {...{ chain, chains, drafts, repeated }} effects={data} />}
        </Loaded>
      </Card>
      <Card title={t('signatures', progress)}>
        <div class="stack">
          {policy.all && <Notice>{t('twoRounds')}</Notice>}
          <Signers collection={collection} canSign={effects.data !== undefined} />
          <Problem error={sending.error} />
          {entry && <Progress entry={entry} />}
          {(!entry || entry.state === 'rejected') && (
            <div class="row end">
              <Button icon="download" onClick={save}>
                {t('saveRequest')}
              </Button>
              <Button
                variant="primary"
                disabled={!collection.isComplete || effects.error instanceof InputError}
                isBusy={sending.isBusy}
                onClick={submit}>
                {t('send')}
              </Button>
            </div>
          )}
        </div>
      </Card>
    </div>
  );
}

export function CosignView({ chains }: ViewProps) {
  const session = useStore(cosigning);
  const adding = useTask(addFiles);
  const chainId = session?.collection.transaction.chainId;
  const chain = chains.find(({ id }) => id === chainId);
  return (
    <>
      <Heading title={t('cosign')} subtitle={t('cosignHelp')}>
        {session && <Button onClick={() => cosigning.set(null)}>{t('close')}</Button>}
        <FileField label={t('openFiles')} multiple onFiles={adding.run} />
      </Heading>
      <Problem error={adding.error} />
      {!session ? (
        <Card>
          <p class="empty">{t('cosignEmpty')}</p>
        </Card>
      ) : chain ? (
        <Request key={session.collection.id} {...session} chain={chain} chains={chains} />
      ) : (
        <Notice tone="danger">{t('unknownChain', { name: chainId! })}</Notice>
      )}
    </>
  );
}
