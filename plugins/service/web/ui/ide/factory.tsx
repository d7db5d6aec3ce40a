// SPDX-License-Identifier: Apache-2.0
// The application factory: from a template or a description to a published application.
import { useRef, useState } from 'preact/hooks';
import {
  Button, Card, client, Field, Form, Heading, href, Loaded, navigate, pick, stored,
  useQuery, useStore, useTask,
} from '../common/index.js';
import { DEVELOPER, publishApplication, readManifest, releases } from './actions.js';
import { account, chain, run, write } from './api.js';
import { DescriptionForm, newDraft } from './describe.js';
import { toDescription, type Draft } from './description.js';
import { freeName } from './files.js';
import { confirm, Failure } from './questions.js';
import { t } from './strings.js';
import { entries, openProject, parentOf, refresh, remove } from './workspace.js';

type Label = { en: string; zh: string };

interface Template {
  name: string;
  title: Label;
  description: Label;
  /** A token has the decimal places of its supply, and an asset has controls too. */
  decimals?: number;
  controls?: string;
}

interface Order {
  template: string;
  draft: Draft;
  title: string;
  symbol?: string;
  supply?: string;
  dir: string;
  chain: string;
  /** Set for a new subchain. */
  consensus?: string;
}

type Stage = 'writingSource' | 'creatingChain' | 'publishing';

const DESCRIBED = '';
const NEW_CHAIN = '';
const NAME_PATTERN = '[a-z][a-z0-9\\-]{0,31}';
const PROTOCOLS = ['pbft', 'raft', 'universal', 'dpos', 'pos', 'pow'] as const;

/** The folder of a run that has failed, and what it was written from. It outlasts a reload. */
const unfinished = stored<string>('unfinished', '[]', 'sessionStorage');

const text = ({ en, zh }: Label) => pick([en, zh]);

async function writeSource({ template, draft, title, symbol, supply, dir }: Order): Promise<void> {
  if (template !== DESCRIBED) return run('app new', [dir], { template, title, symbol, supply });
  const describe = `.description-${crypto.randomUUID()}.json`;
  await write(describe, JSON.stringify(toDescription(title, draft)), '');
  await run('app new', [dir], { describe }).finally(() => remove(describe));
}

/** An earlier try may have registered the chain and failed afterwards. */
async function createChain({ chain, consensus, dir }: Order, done: Set<string>): Promise<void> {
  const exists = (await client().call('chain.list', {})).some(({ name }) => name === chain);
  if (!exists) done.add(chain);
  const creation = { consensus, ui: (await readManifest(dir)).name };
  await run('app prepare', [], { chain, ...(exists && done.has(chain) ? {} : creation) });
}

/** Goes on with the folder of a failed run, or writes it anew. */
async function provideSource(order: Order): Promise<void> {
  const { dir, template, draft, title, symbol, supply } = order;
  const source = JSON.stringify([dir, template, draft, title, symbol, supply]);
  // The records in `build` say what the failed run has left on the chain.
  const inside = entries.value.map(({ path }) => path)
    .filter((path) => parentOf(path) === dir && path !== `${dir}/build`);
  if (JSON.parse(unfinished.value)[0] === dir && inside.length > 0) {
    if (source === unfinished.value) return;
    await confirm({ topic: 'redo', values: { dir } });
    for (const path of inside) await remove(path);
  }
  await writeSource(order);
  unfinished.set(source);
  await refresh();
}

/** `done` holds the chains that earlier tries have begun to create. */
async function produce(order: Order, done: Set<string>, onStage: (stage: Stage) => void) {
  onStage('writingSource');
  await provideSource(order);
  if (order.consensus) {
    onStage('creatingChain');
    await createChain(order, done);
    account.set(DEVELOPER);
    releases.set(releases.value + 1);
  }
  chain.set(order.chain);
  onStage('publishing');
  await publishApplication(order.dir);
  unfinished.set('[]');
  await openProject(order.dir);
  navigate(href([]));
}

function Choice(props: { title: string; help: string; isChosen: boolean; onChoose: () => void }) {
  return (
    <label class="choice">
      <input type="radio" name="template" checked={props.isChosen} onChange={props.onChoose} />
      <span><strong>{props.title}</strong><span class="muted small">{props.help}</span></span>
    </label>
  );
}

function OrderForm({ templates, chains }: { templates: Template[]; chains: readonly string[] }) {
  const [template, setTemplate] = useState(templates[0]!.name);
  const [draft, setDraft] = useState(newDraft);
  const [typed, setTyped] = useState<Partial<Order>>({});
  const [target, setTarget] = useState(useStore(chain));
  const [stage, setStage] = useState<Stage>();
  const done = useRef(new Set<string>()).current;
  const task = useTask((order: Order) => produce(order, done, setStage));

  const chosen = templates.find(({ name }) => name === template);
  const existing = chains.map((name) => [name, name] as const);
  const isNew = target === NEW_CHAIN;
  const dir = typed.dir ?? freeName(chosen?.name ?? 'registry');
  const order: Order = {
    template, draft, dir,
    title: typed.title ?? (chosen ? text(chosen.title) : t('registry')),
    symbol: chosen?.controls
      && (typed.symbol ?? dir.replaceAll('-', '').slice(0, 16)).toUpperCase(),
    supply: chosen?.decimals === undefined ? undefined : typed.supply ?? '1000000',
    chain: isNew ? typed.chain ?? freeName(dir, chains) : target,
    consensus: isNew ? typed.consensus ?? PROTOCOLS[0] : undefined,
  };
  const input = (key: Exclude<keyof Order, 'draft'>) => ({
    value: order[key]!, required: true,
    onValue: (value: string) => setTyped((old) => ({ ...old, [key]: value })),
  });
  const submit = () => {
    // The proposed names would change as soon as they are taken.
    setTyped({ ...typed, dir, ...(isNew && { chain: order.chain }) });
    return task.run(order);
  };

  return (
    <Form onSubmit={submit}>
      <Card title={t('stepWhat')}>
        <div class="choices" role="radiogroup" aria-label={t('template')}>
          {templates.map(({ name, title, description }) => (
            <Choice title={text(title)} help={text(description)} isChosen={name === template}
              onChoose={() => setTemplate(name)} />
          ))}
          <Choice title={t('ownRecords')} help={t('ownRecordsHelp')} isChosen={!chosen}
            onChoose={() => setTemplate(DESCRIBED)} />
        </div>
        {!chosen && <DescriptionForm value={draft} onValue={setDraft} />}
      </Card>
      <Card title={t('stepWhere')}>
        <div class="grid">
          <Field label={t('title')} maxLength={40} {...input('title')} />
          <Field label={t('name')} help={t('nameHelp')} pattern={NAME_PATTERN} {...input('dir')} />
          {chosen?.controls && (
            <Field label={t('symbol')} help={t('symbolHelp')} {...input('symbol')} />
          )}
          {order.supply !== undefined && <Field label={t('supply')} {...input('supply')} />}
          <Field label={t('runsOn')} value={target} onValue={setTarget}
            options={[...existing, [NEW_CHAIN, t('newChain')]]} />
          {isNew && <Field label={t('chainName')} pattern={NAME_PATTERN} {...input('chain')} />}
          {isNew && (
            <Field label={t('consensus')} {...input('consensus')}
              options={PROTOCOLS.map((name) => [name, t(name)])} />
          )}
        </div>
      </Card>
      <Failure error={task.error} />
      <div class="row end">
        <span class="muted" role="status">{task.isBusy && stage && t(stage)}</span>
        <Button type="submit" variant="primary" isBusy={task.isBusy}>{t('produce')}</Button>
      </div>
    </Form>
  );
}

export function Factory({ chains }: { chains: readonly string[] }) {
  const query = useQuery(() => run<Template[]>('app new', [], { list: 'yes' }), []);
  return (
    <div class="factory stack">
      <Heading title={t('factory')} subtitle={t('factoryHelp')} />
      <Loaded query={query}>
        {(templates) => <OrderForm templates={templates} chains={chains} />}
      </Loaded>
    </div>
  );
}
