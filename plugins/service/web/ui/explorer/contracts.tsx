// SPDX-License-Identifier: Apache-2.0
import {
  Contract as Callable, ContractError, ExecutionError, isAlias,
  type ApiContractGetResult, type ApiValue, type Interface,
} from '@vtchain/client';
import {
  Address, Badge, Card, client, ContractForms, ErrorNotice, Facts, Hash, Heading, href, JsonValue,
  Loaded, navigate, Notice, Table, Time, useQuery, useRoute, UserText, type FormCall,
} from '../common/index.js';
import { findWallet } from '../common/wallet-link.js';
import { AccountHistory, Balances, useAddress } from './account.js';
import { PAGE_SIZE, useIndex, useLive, usePage } from './data.js';
import { SolidityContract } from './evm-contract.js';
import { loadContract } from './evm.js';
import {
  BlockLink, ContractLink, PagedTable, ProofMark, Sections, TransactionLink, useFrom,
  type ChainProps, type ViewProps,
} from './parts.js';
import { recordedTools } from './package.js';
import { Source } from './source.js';
import { stateLabel, t } from './strings.js';

const VERSIONS_SHOWN = 50;

export type ContractProps = ChainProps & { contract: ApiContractGetResult };
type Described = Interface & { help?: string; storage?: { name: string }[] };

function interfaceOf(contract: ApiContractGetResult): Described | undefined {
  return contract.interface as unknown as Described | undefined;
}

export function Contracts({ chain }: ChainProps) {
  const query = useIndex(chain, 'contracts', { from: useFrom() });
  return (
    <>
      <Heading title={t('contracts')} />
      <Card flush>
        <PagedTable label={t('contracts')} query={query} columns={[
          { title: t('contract'), cell: (row) =>
            <ContractLink chain={chain} address={row.address} /> },
          { title: t('name'), cell: (row) => <Name chain={chain} address={row.address} /> },
          { title: t('deployer'), cell: (row) => <Address value={row.deployer} /> },
          { title: t('transaction'), cell: (row) => <TransactionLink chain={chain} id={row.tx} /> },
          { title: t('time'), cell: (row) => <Time ms={row.time_ms} /> },
        ]} />
      </Card>
    </>
  );
}

function Name({ chain, address }: ChainProps & { address: string }) {
  const { data } = useQuery(async (signal) => {
    if (isAlias(address)) {
      const found = await loadContract(chain, address, signal);
      return (found?.verified ?? found?.claim)?.name;
    }
    const found = await client(chain).call('contract.get', { address, count: 1 }, { signal });
    return interfaceOf(found)?.name;
  }, [chain, address]);
  return <UserText text={data} />;
}

export function Contract(props: ViewProps) {
  const { address } = useAddress(props.chain, props.id);
  return address && isAlias(address) ? <SolidityContract {...props} address={address} />
    : <PackageContract {...props} />;
}

function PackageContract({ chain, id, tab }: ViewProps) {
  const { address = id, error } = useAddress(chain, id);
  const query = useLive(chain, (signal) =>
    client(chain).call('contract.get', { address, count: VERSIONS_SHOWN }, { signal }), address);
  const name = query.data && interfaceOf(query.data)?.name;
  return (
    <>
      <Heading title={`${t('contract')} ${name ?? ''}`} subtitle={<Hash value={address} full />} />
      {error ? <ErrorNotice error={error} /> : (
        <Loaded query={query}>{(contract) => (
          <>
            <div class="grid">
              <Summary chain={chain} contract={contract} />
              <Balances chain={chain} address={address} />
            </div>
            <Sections path={[chain, 'contract', address]} tab={tab} views={{
              methods: () => <Methods chain={chain} contract={contract} />,
              source: () => <Source chain={chain} contract={contract} />,
              storage: () => <Storage chain={chain} contract={contract} />,
              events: () => <Events chain={chain} contract={contract} />,
              history: () => <AccountHistory chain={chain} address={address} />,
              versions: () => <Versions chain={chain} contract={contract} />,
            }} />
          </>
        )}</Loaded>
      )}
    </>
  );
}

/** The name of the application that a contract belongs to, if any. */
export function useApplicationOf(chain: string, contract: string): string | undefined {
  return useLive(chain, (signal) =>
    client(chain).call('applications.of_contract', { contract }, { signal }), contract)
    .data?.value?.name;
}

function Summary({ chain, contract }: ContractProps) {
  const { status, owner, since, version } = contract;
  const application = useApplicationOf(chain, contract.contract);
  const help = interfaceOf(contract)?.help;
  const tools = recordedTools(contract.interface).join(', ');
  return (
    <Card title={t('details')} actions={<ProofMark chain={chain} />}>
      <Facts items={[
        [t('state'),
          <Badge tone={status === 'active' ? 'good' : 'warning'}>{stateLabel(status)}</Badge>],
        !!help && [t('description'), <UserText text={help} />],
        [t('owner'), owner ? <Address value={owner} /> : t('immutable')],
        !!application && [t('application'),
          <a href={href([chain, 'application', application])}>{application}</a>],
        [t('deployedIn'), <BlockLink chain={chain} height={since} />],
        [t('version'), version],
        !!tools && [t('builtWith'), <UserText text={tools} />],
      ]} />
    </Card>
  );
}

function Methods({ chain, contract }: ContractProps) {
  const description = interfaceOf(contract);
  if (!description) return <Notice title={t('noInterface')} />;
  const address = contract.contract;
  const call = async ({ method: { name, view }, args, amount }: FormCall) => {
    if (view) {
      const params = { address, method: name, args: args as ApiValue[] };
      const run = await client(chain).call('contract.ask', params);
      if (run.error) throw new ContractError(run.error, 'run_reverted');
      if (run.outcome !== 0) throw new ExecutionError(run.text, 'run_failed');
      return 'result' in run ? run.result : run.output;
    }
    const callable = new Callable(client(chain), address, description);
    const action = await callable.action(name, args, { amount });
    const { id, run } = await findWallet().send(client(chain), { chain, action });
    return (
      <Notice tone="good" title={t('succeeded')}>
        <Facts items={[
          [t('transaction'), <TransactionLink chain={chain} id={id} />],
          [t('returned'), <JsonValue value={run?.result} />],
        ]} />
      </Notice>
    );
  };
  return (
    <Card>
      <ContractForms key={contract.version} description={description} onCall={call}
        chain={chain} address={address} sendLabel={t('signInWallet')} />
    </Card>
  );
}

function Storage({ chain, contract }: ContractProps) {
  const { path, query: search } = useRoute();
  const names = interfaceOf(contract)?.storage?.map(({ name }) => name) ?? [];
  const storage = search.get('name') ?? names[0];
  const params = { address: contract.contract, storage, after: useFrom(), count: PAGE_SIZE };
  const query = usePage(chain, async (signal) => {
    if (contract.interface && !storage) return { items: [], next: null };
    const { items, next } = await client(chain).call('contract.storage', params, { signal });
    return { items, next };
  }, params);
  const choice = names.length > 0 && (
    <select aria-label={t('storage')} value={storage}
      onChange={(event) => navigate(href(path, { name: event.currentTarget.value }))}>
      {names.map((name) => <option>{name}</option>)}
    </select>
  );
  const keyOf = (parts: unknown) => Array.isArray(parts) && parts.length === 1 ? parts[0] : parts;
  return (
    <Card title={t('storage')} actions={choice} flush>
      <PagedTable label={t('storage')} query={query} columns={[
        { title: t('key'), cell: (row) => <JsonValue value={keyOf(row.key) ?? row.key_hex} /> },
        { title: t('value'), cell: (row) => <JsonValue value={row.value ?? row.value_hex} /> },
      ]} />
    </Card>
  );
}

function Events({ chain, contract }: ContractProps) {
  const query = useIndex(chain, 'events', { contract: contract.contract, from: useFrom() });
  return (
    <Card flush>
      <PagedTable label={t('events')} query={query} columns={[
        { title: t('event'), cell: ({ name }) => <strong><UserText text={name} /></strong> },
        { title: t('fields'), cell: ({ fields, data }) => <JsonValue value={fields ?? data} /> },
        { title: t('transaction'), cell: ({ tx }) =>
          tx && <TransactionLink chain={chain} id={tx} /> },
        { title: t('time'), cell: (row) => <Time ms={row.time_ms} brief /> },
      ]} />
    </Card>
  );
}

function Versions({ chain, contract }: ContractProps) {
  return (
    <Card flush>
      <Table label={t('versions')} rows={[...contract.versions].reverse()} columns={[
        { title: t('version'), cell: (row) => row.number },
        { title: t('block'), cell: (row) => <BlockLink chain={chain} height={row.height} /> },
        { title: t('codeHash'), cell: (row) => <Hash value={row.code} full /> },
      ]} />
    </Card>
  );
}
