// SPDX-License-Identifier: Apache-2.0
import type { FunctionComponent } from 'preact';
import {
  brandName, config, ErrorNotice, Frame, Heading, href, isAway, isCustomer, Links, Loading,
  navigate, Notice, pick, SignInCard, StaffNotice, start, useAccess, useRoute, useStore,
  type Access,
} from '../common/index.js';
import { useSystemName } from '../common/chain-names.js';
import { Account, useAddress } from './account.js';
import { Application, Applications } from './applications.js';
import { Asset, Assets } from './assets.js';
import { Block, Blocks } from './blocks.js';
import { Charts } from './charts.js';
import { Contract, Contracts } from './contracts.js';
import { chains, follow, isPaused } from './live.js';
import { Monitor } from './monitor.js';
import { Overview } from './overview.js';
import type { ChainProps, ViewProps } from './parts.js';
import { Search, SearchBox } from './search.js';
import { t, type Key } from './strings.js';
import { Timeline } from './timeline.js';
import { Transaction } from './transaction.js';
import { Transactions } from './transactions.js';
import { Trust, WrongChain } from './trust.js';
import { Validators } from './validators.js';
import './explorer.css';

type View = FunctionComponent<ViewProps>;

/** The entries of the navigation, each with the view of a single item if it has one. */
const SECTIONS: [name: Key, view: View, item?: [string, View]][] = [
  ['overview', Overview],
  ['blocks', Blocks, ['block', Block]],
  ['transactions', Transactions, ['tx', Transaction]],
  ['assets', Assets, ['asset', Asset]],
  ['contracts', Contracts, ['contract', Contract]],
  ['applications', Applications, ['application', Application]],
  ['validators', Validators],
  ['monitor', Monitor],
  ['timeline', Timeline],
  ['charts', Charts],
  ['trust', Trust],
];

const VIEWS = new Map<string, View>([
  ...SECTIONS.flatMap(([name, view, item]): [string, View][] =>
    [[name, view], ...item ? [item] : []]),
  ['account', Account],
  ['search', Search],
]);

/** The views that need no more than the right `own`. A customer's overview is her account. */
const OWN_VIEWS = ['overview', 'account', 'tx', 'trust', 'search'];

function CustomerView({ name, account, ...props }: ViewProps & { name: string; account: string }) {
  const { chain } = props;
  const [own, asked] = [useAddress(chain, account), useAddress(chain, props.id)];
  const isOthers = name === 'account' && asked.address && asked.address !== own.address;
  if (name === 'overview') return <Account chain={chain} id={account} />;
  const Content = VIEWS.get(name) ?? NoSuchView;
  if (!VIEWS.has(name) || (OWN_VIEWS.includes(name) && !isOthers)) return <Content {...props} />;
  return (
    <>
      <Heading title={t('explorer')} />
      <StaffNotice><a href={href([chain])}>{t('myAccount')}</a></StaffNotice>
    </>
  );
}

function Explorer() {
  const { list, error } = useStore(chains);
  const first = list?.find(({ parent }) => !parent) ?? list?.[0];
  const { path } = useRoute();
  const [chain = first?.name ?? 'main', name = 'overview', id = '', tab] = path;
  const section = SECTIONS.find(([own, , item]) => name === own || name === item?.[0])?.[0];
  const { data: access, error: accessError } = useAccess(chain);
  const customer = isCustomer(access) && access!.account;
  const nav = SECTIONS.filter(([own]) => !customer || OWN_VIEWS.includes(own)).map(([own]) => ({
    href: href([chain, own]),
    label: t(customer && own === 'overview' ? 'myAccount' : own),
    isCurrent: own === section,
  }));
  const links = {
    address: (address: string) => href([chain, 'account', address]),
    asset: (asset: string) => href([chain, 'asset', asset]),
  };
  const away = useStore(isAway);
  const chainId = list?.find((one) => one.name === chain)?.id;
  const Content = VIEWS.get(name) ?? NoSuchView;
  const key = `${chainId}/${id}`;
  const tools = (
    <><ChainChoice chain={chain} section={section} /><SearchBox chain={chain} /><Live /></>
  );
  const systemName = useSystemName(name === 'account' ? id : '');
  const isRefused = !chainId && Boolean(list || (error && !away));
  if (isRefused && path.length === 0) return <Entrance access={access} error={error} />;
  return (
    <Frame name={t('explorer')} nav={nav} tools={tools} withToken>
      {chainId && !access && !accessError ? <Loading /> : chainId ? (
        <Links.Provider value={links}>
          <WrongChain chain={chain} />
          {systemName && <Notice title={pick(systemName)}>{t('systemAccount')}</Notice>}
          {customer
            ? <CustomerView key={key} {...{ name, chain, id, tab }} account={customer} />
            : <Content key={key} chain={chain} id={id} tab={tab} />}
        </Links.Provider>
      ) : isRefused ? <NoAccess {...{ chain, access, error }} /> : <Loading />}
    </Frame>
  );
}

function ChainChoice({ chain, section = 'overview' }: ChainProps & { section?: string }) {
  const names = new Set([...(useStore(chains).list ?? []).map(({ name }) => name), chain]);
  return (
    <select class="chain-choice" aria-label={t('chain')} value={chain}
      onChange={(event) => navigate(href([event.currentTarget.value, section]))}>
      {[...names].map((name) => <option key={name} value={name}>{name}</option>)}
    </select>
  );
}

function Live() {
  const [paused, away] = [useStore(isPaused), useStore(isAway)];
  return (
    <button type="button" class="button quiet" title={t(paused ? 'resume' : 'pause')}
      onClick={() => isPaused.set(!paused)}>
      <span class={paused || away ? 'dot' : 'dot on'} />
      {t(paused ? 'paused' : away ? 'offline' : 'live')}
    </button>
  );
}

/** The site's root address leads here if the visitor may see no chain yet. */
function Entrance({ access, error }: { access?: Access; error?: unknown }) {
  return (
    <Frame name={t('explorer')} width="narrow" withToken>
      <Heading title={t('welcome', { name: brandName() })} subtitle={t('welcomeHelp')} />
      <ErrorNotice error={error} />
      <SignInCard access={access} />
      <div class="row">
        <a class="button plain" href="/apps/">{t('applications')}</a>
        {config.wallet_origin &&
          <a class="button plain" href={`${config.wallet_origin}/wallet/`}>{t('openWallet')}</a>}
      </div>
    </Frame>
  );
}

/** To a caller without rights, a private chain looks like one that does not exist. */
function NoAccess({ chain, access, error }: ChainProps & { access?: Access; error?: unknown }) {
  return (
    <>
      <Heading title={t('noChain')} subtitle={chain} />
      <ErrorNotice error={error} />
      <Notice>{t('noChainHelp')}</Notice>
      <SignInCard access={access} />
    </>
  );
}

function NoSuchView({ chain }: ChainProps) {
  return <><Heading title={t('noView')} /><p><a href={href([chain])}>{t('overview')}</a></p></>;
}

start(Explorer);
void follow();
