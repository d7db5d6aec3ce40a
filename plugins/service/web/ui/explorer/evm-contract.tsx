// SPDX-License-Identifier: Apache-2.0
// The page of a Solidity contract.
import {
  ContractError, ethereumAddress, ExecutionError, InputError, type Interface,
} from '@vtchain/client';
import { useState } from 'preact/hooks';
import {
  AssetName, Badge, Button, Card, client, ContractForms, ErrorNotice, Facts, Form, formatNumber,
  Hash, Heading, Loaded, Notice, Time, useQuery, UserText, useTask, type FormCall,
} from '../common/index.js';
import { AccountHistory, Balances } from './account.js';
import { useIndex } from './data.js';
import { logColumns } from './evm-run.js';
import { loadContract, remember, type EvmContract } from './evm.js';
import {
  PagedTable, ProofMark, Sections, TransactionLink, useFrom, type ChainProps,
} from './parts.js';
import { Files } from './source.js';
import { t } from './strings.js';

type Props = ChainProps & { contract: EvmContract };

export function SolidityContract(props: ChainProps & { address: string; tab?: string }) {
  const { chain, address, tab } = props;
  const query = useQuery((signal) => loadContract(chain, address, signal), [chain, address]);
  const name = (query.data?.verified ?? query.data?.claim)?.name;
  return (
    <>
      <Heading title={`${t('contract')} ${name ?? ''}`} subtitle={<Hash value={address} full />} />
      <Loaded query={query}>{(contract) => !contract ? <Notice title={t('noMatch')} /> : (
        <>
          <div class="grid">
            <Summary chain={chain} contract={contract} />
            <Balances chain={chain} address={address} />
          </div>
          <Sections path={[chain, 'contract', address]} tab={tab} views={{
            methods: () => <Methods chain={chain} contract={contract} />,
            ...!contract.asset && {
              source: () => <Source chain={chain} contract={contract} onVerified={query.reload} />,
            },
            events: () => <Events chain={chain} contract={contract} />,
            history: () => <AccountHistory chain={chain} address={address} />,
          }} />
        </>
      )}</Loaded>
    </>
  );
}

function Summary({ chain, contract: { tools, address, asset, code, origin } }: Props) {
  return (
    <Card title={t('details')} actions={<ProofMark chain={chain} />}>
      <Facts items={[
        [t('ethereumAddress'), <Hash value={ethereumAddress(address)} full />],
        !!asset && [t('asset'), <AssetName chain={chain} asset={asset} />],
        !!code && [t('codeSize'), t('byteCount', { count: formatNumber(code.length / 2) })],
        !!code && [t('codeHash'), <Hash value={tools.hashOf(code)} full />],
        ['ABI', asset ? 'ERC-20' : t(origin)],
      ]} />
    </Card>
  );
}

/** The wallet could show a call to Solidity only as bytes, so there are forms only for views. */
function Methods({ chain, contract: { tools, address, abi } }: Props) {
  const { codec } = tools;
  const all = tools.interfaceOf('contract', abi) as Interface;
  const description = { ...all, methods: all.methods?.filter(({ view }) => view) };
  const call = async ({ method, args }: FormCall) => {
    const item = tools.itemsOf(abi, 'function').get(method.name)!;
    const input = codec.selectorOf(item) + codec.encodeArguments(item, args);
    const { outcome, output, text } = await client(chain).call('contract.ask', { address, input });
    if (outcome === 1) {
      const error = { ...codec.decodeError([abi], output), location: '' };
      throw new ContractError(error, 'run_reverted');
    }
    if (outcome !== 0) throw new ExecutionError(text, 'run_failed');
    const result = codec.decodeResult(item, output);
    return result === undefined ? `0x${output}` : result;
  };
  return (
    <Card>
      <ContractForms description={description} onCall={call} chain={chain} address={address} />
      <p class="muted small">{t('onlyViews')}</p>
    </Card>
  );
}

function Events({ chain, contract }: Props) {
  const query = useIndex(chain, 'events', { contract: contract.address, from: useFrom() });
  return (
    <Card flush>
      <PagedTable label={t('events')} query={query} columns={[
        ...logColumns(contract.tools, () => contract.abi),
        { title: t('transaction'), cell: ({ tx }) =>
          tx && <TransactionLink chain={chain} id={tx} /> },
        { title: t('time'), cell: (row) => <Time ms={row.time_ms} brief /> },
      ]} />
    </Card>
  );
}

function Source({ contract, onVerified }: Props & { onVerified: () => void }) {
  const { tools, code, claim, verified } = contract;
  const sources = Object.entries((verified ?? claim)?.input?.sources ?? {});
  const version = (verified ?? claim)?.solcLongVersion ?? tools.compilerOf(code!);
  const mark = verified && <Badge tone="good" icon="check">{t(`${verified.match}Match`)}</Badge>;
  return (
    <Card title={t('source')} actions={mark}>
      <div class="stack">
        <Facts items={[
          !!version && [t(verified ? 'compiler' : 'builtWith'),
            <UserText text={`solc ${version}`} />],
          !!verified?.immutables.length && [t('immutables'),
            verified.immutables.map((value) => <div><Hash value={value} full /></div>)],
        ]} />
        {verified ? <p class="muted">{t('verifiedHelp')} {t(`${verified.match}Help`)}</p> : (
          <>
            <Notice title={t(claim?.input ? 'claimedSource' : 'compiled')}>
              {t('verifyHelp')}
            </Notice>
            <Verification contract={contract} onVerified={onVerified} />
          </>
        )}
        <Files files={sources.map(([path, { content }]) =>
          ({ path, bytes: new TextEncoder().encode(content) }))} />
      </div>
    </Card>
  );
}

function Verification(props: { contract: EvmContract; onVerified: () => void }) {
  const { tools, code, claim } = props.contract;
  const [files, setFiles] = useState<{ buildInfo?: File; compilerFile?: File }>({});
  const task = useTask(async () => {
    const source = files.buildInfo ?? claim;
    if (!source) throw new InputError(t('badBuildInfo'));
    if (!files.compilerFile) throw new InputError(t('badCompiler'));
    const result = await tools.verify(code!, source, files.compilerFile);
    if ('reason' in result) throw new InputError(t(result.reason, { detail: result.detail }));
    remember(props.contract, result);
    props.onVerified();
  });
  const chooser = (key: keyof typeof files, accept: string) => (
    <div class="field">
      <label for={key}>{t(key)}</label>
      <input id={key} type="file" accept={accept}
        onChange={(event) => setFiles({ ...files, [key]: event.currentTarget.files?.[0] })} />
      <p class="muted small">{t(`${key}Help`)}</p>
    </div>
  );
  return (
    <Form onSubmit={task.run}>
      {chooser('compilerFile', '.js')}
      {chooser('buildInfo', '.json')}
      <div class="row">
        <Button type="submit" variant="primary" isBusy={task.isBusy}>{t('verify')}</Button>
      </div>
      <ErrorNotice error={task.error} />
    </Form>
  );
}
