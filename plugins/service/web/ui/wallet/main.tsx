// SPDX-License-Identifier: Apache-2.0
import type { FunctionComponent } from 'preact';
import {
  Button,
  Frame,
  href,
  Loaded,
  Loading,
  Notice,
  start,
  useQuery,
  useRoute,
  useStore,
} from '../common/index.js';
import { currentAccount } from './accounts.js';
import { clock, lacksChain, loadChainList, type Chain } from './chains.js';
import { ContactsView } from './contacts.js';
import { CosignView } from './cosign.js';
import { InvoicesView } from './gateway/invoices.js';
import { InvoiceHint, PayInvoiceView } from './gateway/pay-invoice.js';
import { GatewayView } from './gateway/view.js';
import { GovernanceView } from './governance.js';
import { HistoryView } from './history.js';
import { KeysView, RecoveryWarnings } from './keys.js';
import { asked, isLinked } from './link.js';
import { Notices } from './notices.js';
import { AvailableChains, LagWarning, OutageWarning, useChoiceIsUnavailable } from './outage.js';
import { Overview } from './overview.js';
import type { ViewProps } from './parts.js';
import { PendingList } from './pending.js';
import { ReceiveView } from './receive.js';
import { Asker, RequestsView } from './requests.js';
import { hasSection } from './sections.js';
import { SendView } from './send.js';
import { SettingsView } from './settings.js';
import { NeedsStaff, SignedIn, useReadable } from './sign-in.js';
import { StakingView } from './staking.js';
import { Standing } from './standing.js';
import { t } from './strings.js';
import { contents, hasWallet, lock, update, type Contents } from './vault.js';
import { Unlock, Welcome } from './welcome.js';
import './wallet.css';

const VIEWS = {
  overview: Overview,
  send: SendView,
  receive: ReceiveView,
  exchange: GatewayView,
  invoices: InvoicesView,
  history: HistoryView,
  staking: StakingView,
  governance: GovernanceView,
  cosign: CosignView,
  keys: KeysView,
  contacts: ContactsView,
  accounts: SettingsView,
} satisfies Record<string, FunctionComponent<ViewProps>>;
const NAMES = Object.keys(VIEWS) as (keyof typeof VIEWS)[];
/** The views that need the right `read`. */
const STAFF_VIEWS: FunctionComponent<ViewProps>[] = [GovernanceView];

function ChainView(props: ViewProps & { View: FunctionComponent<ViewProps>; readable?: Chain[] }) {
  const { View, account, chains, readable } = props;
  if (useChoiceIsUnavailable(chains)) return <AvailableChains chains={chains} />;
  if (chains.length === 0) return <Notice>{t('noChains')}</Notice>;
  if (!STAFF_VIEWS.includes(View)) return <View account={account} chains={chains} />;
  if (!readable) return <Loading />;
  return readable.length > 0 ? <View account={account} chains={readable} /> : <NeedsStaff />;
}

function Tools({ wallet, chains }: { wallet: Contents; chains: Chain[] }) {
  return (
    <>
      <select
        aria-label={t('account')}
        value={currentAccount(wallet).address}
        onChange={({ currentTarget: { value } }) => update(() => ({ current: value }))}>
        {wallet.accounts.map(({ name, address }) => (
          <option value={address}>{name}</option>
        ))}
      </select>
      <Notices account={currentAccount(wallet).address} chains={chains} />
      <Button variant="quiet" icon="lock" onClick={lock}>
        {t('lock')}
      </Button>
    </>
  );
}

async function loadShownChains(): Promise<Chain[]> {
  const { chains, isComplete } = await loadChainList();
  lacksChain.set(!isComplete);
  return chains;
}

function Unlocked({ wallet }: { wallet: Contents }) {
  const { path, query } = useRoute();
  const chains = useQuery(loadShownChains, [], useStore(clock) >> 2);
  const readable = useReadable(chains.data);
  const isShown = (item: keyof typeof VIEWS) =>
    readable?.length !== 0 || !STAFF_VIEWS.includes(VIEWS[item]);
  const names = NAMES.filter(hasSection);
  const name = names.find((known) => known === path[0]) ?? 'overview';
  const isInvoice = path[0] === 'pay';
  const account = currentAccount(wallet);
  const View: FunctionComponent<ViewProps> = isInvoice ? PayInvoiceView : VIEWS[name];
  const chain = query.get('chain') ?? undefined;
  const nav = names.filter(isShown).map((item) => ({
    href: href([item], { chain }),
    label: t(item),
    isCurrent: item === name && !isInvoice,
  }));
  if (isLinked) {
    return (
      <Frame name={t('wallet')} width="narrow" withToken>
        <OutageWarning />
        <LagWarning chains={chains.data ?? []} />
        <Loaded query={chains}>
          {(list) => <RequestsView chains={list} readable={readable} />}
        </Loaded>
      </Frame>
    );
  }
  return (
    <Frame name={t('wallet')} nav={nav} withToken
      tools={<Tools wallet={wallet} chains={chains.data ?? []} />}>
      <OutageWarning />
      <LagWarning chains={chains.data ?? []} />
      {chains.data && <Standing account={account} chains={chains.data} />}
      <RecoveryWarnings chains={chains.data ?? []} />
      <PendingList chains={chains.data ?? []} />
      {/* Keys can be backed up without a node. */}
      {name === 'accounts' || name === 'contacts' ? (
        <View account={account} chains={[]} />
      ) : (
        <SignedIn account={account} readable={readable}>
          <Loaded query={chains}>
            {(list) => (
              <ChainView key={account.address} chains={list} {...{ View, account, readable }} />
            )}
          </Loaded>
        </SignedIn>
      )}
    </Frame>
  );
}

start(() => {
  const [wallet, exists, request] = [useStore(contents), useStore(hasWallet), useStore(asked)];
  if (wallet) return <Unlocked wallet={wallet} />;
  return (
    <Frame name={t('wallet')}>
      <div class="stack column gate">
        <InvoiceHint />
        {exists ? <Unlock /> : <Welcome />}
        {request && <Asker {...request} />}
      </div>
    </Frame>
  );
});
