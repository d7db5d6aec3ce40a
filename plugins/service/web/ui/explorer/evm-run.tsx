// SPDX-License-Identifier: Apache-2.0
// A transaction that ran in the EVM, decoded by the ABIs of its contracts.
import type { Abi } from '@solidity/interface.mjs';
import {
  decodeEthereum, ethereumAddress, formatAmount, fromHex, toHex,
  type ApiRun, type DecodedTransaction,
} from '@vtchain/client';
import {
  Bytes, Card, Facts, Hash, href, JsonValue, Loaded, Notice, Table, useQuery, UserText, type Column,
} from '../common/index.js';
import { loadContract, loadTools } from './evm.js';
import { Native, ProofMark, type ChainProps } from './parts.js';
import type { Tools } from './solidity.entry.js';
import { t } from './strings.js';

/** Further emitters get only the decoding of ERC-20. */
const CONTRACTS_MAX = 16;
const LOGS_SHOWN = 500;
const WEI_DECIMALS = 18;

interface Log {
  name?: string | null;
  fields?: unknown;
  topics: readonly string[];
  data: string;
}

type Props = ChainProps & { run: ApiRun; action?: DecodedTransaction['action'] };

export function logColumns<T extends Log>(tools: Tools, abiOf: (log: T) => Abi): Column<T>[] {
  const decode = (log: T) =>
    (log.fields ? log : tools.codec.decodeLog(abiOf(log), log.topics, log.data));
  return [
    { title: t('event'), cell: (log) => <strong><UserText text={decode(log)?.name} /></strong> },
    { title: t('fields'), cell: (log) => <JsonValue
      value={decode(log)?.fields ?? { topics: log.topics, data: fromHex(log.data) }} /> },
  ];
}

function callOf(action: Props['action']): { data?: string; wei?: bigint } {
  if (action?.kind === 'ethereum') {
    const { to, data, value } = decodeEthereum(action.payload.raw);
    return { data: to ? toHex(data) : undefined, wei: value };
  }
  if (action?.kind !== 'invoke') return {};
  const { input } = action.payload;
  return { data: toHex(typeof input === 'string' ? new TextEncoder().encode(input) : input) };
}

/** The page of an address finds out whose it is. */
function EthereumLink({ chain, address }: ChainProps & { address: string }) {
  const text = ethereumAddress(address);
  return <Hash value={text} href={href([chain, 'search'], { q: text })} full />;
}

export function EvmRun({ chain, run, action }: Props) {
  const query = useQuery(async (signal) => {
    const addresses = [...new Set([run, ...run.events].map(({ contract }) => contract))];
    const contracts = await Promise.all(addresses.slice(0, CONTRACTS_MAX)
      .map((address) => loadContract(chain, address, signal)));
    return { tools: await loadTools(), contracts };
  }, [chain, run.contract]);
  const { data, wei } = callOf(action);
  return (
    <Card title={t('resultAndEvents')} actions={<ProofMark chain={chain} />} flush>
      <Loaded query={query}>{({ tools, contracts }) => {
        const abiOf = ({ contract }: { contract: string }) =>
          contracts.find((one) => one?.address === contract)?.abi ?? [];
        const call = data ? tools.codec.decodeCall(abiOf(run), data) : undefined;
        const result = call && tools.codec.decodeResult(call.item, run.output);
        const error = run.outcome === 1 && !run.error
          && tools.codec.decodeError([abiOf(run)], run.output);
        const [event, fields] = logColumns<ApiRun['events'][number]>(tools, abiOf);
        return (
          <>
            <div class="inset stack">
              {error && <Notice tone="warning" title={t('revertReason')}>
                <UserText text={error.message === 'the contract gave no reason' ? t('noReason')
                  : [error.name, error.message].filter(Boolean).join(': ')} />
              </Notice>}
              <Facts items={[
                [t(contracts[0] ? 'contract' : 'account'),
                  <EthereumLink chain={chain} address={run.contract} />],
                !!wei && [t('sentAlong'),
                  <Native chain={chain} value={formatAmount(wei, WEI_DECIMALS)} gas />],
                call && [t('method'),
                  <code><UserText text={tools.signatureOf(call.item)} /></code>],
                !!data && [t('arguments'), <JsonValue value={call?.fields ?? fromHex(data)} />],
                run.outcome === 0 && !!run.output && [t('returned'), result === undefined
                  ? <Bytes bytes={fromHex(run.output)} /> : <JsonValue value={result} />],
                !!contracts[0] && ['ABI', contracts[0].asset ? 'ERC-20' : t(contracts[0].origin)],
              ]} />
            </div>
            <Table label={t('events')} rows={run.events.slice(0, LOGS_SHOWN)} empty={t('noEvents')}
              columns={[event!, { title: t('contract'), cell: ({ contract }) =>
                <Hash value={ethereumAddress(contract)}
                  href={href([chain, 'contract', contract])} />,
              }, fields!]} />
            {run.events.length > LOGS_SHOWN
              && <p class="inset muted">{t('cut', { count: LOGS_SHOWN })}</p>}
          </>
        );
      }}</Loaded>
    </Card>
  );
}
