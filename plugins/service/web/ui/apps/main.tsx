// SPDX-License-Identifier: Apache-2.0
import { Frame, href, Loaded, start, useQuery, useRoute } from '../common/index.js';
import { WalletLink } from '../common/wallet-link.js';
import { Browse, isAddress } from './browse.js';
import { ContractView } from './forms.js';
import { Run } from './run.js';
import type { Wallet } from './signing.js';
import { t } from './strings.js';
import './apps.css';

let link: WalletLink | undefined;

async function findWallet(signal: AbortSignal): Promise<Wallet> {
  if (link) return link;
  const response = await fetch('/config.json', { signal });
  const config = await response.json() as { wallet_origin: string };
  return (link = new WalletLink(config.wallet_origin));
}

function View({ wallet }: { wallet: Wallet }) {
  const { path: [chain, name, view], query } = useRoute();
  if (!chain || !name) return <Browse />;
  if (isAddress(name)) return <ContractView chain={chain} address={name} wallet={wallet} />;
  return (
    <Run key={`${chain}/${name}`} chain={chain} name={name} wallet={wallet}
      showsDetails={view === 'about'} isLive={query.has('live')} />
  );
}

start(() => {
  const query = useQuery(findWallet, []);
  const back = useRoute().path.length > 1 &&
    <a class="button quiet" href={href([])}>← {t('all')}</a>;
  return (
    <Frame name={t('name')} tools={back} withToken>
      <Loaded query={query}>{(wallet) => <View wallet={wallet} />}</Loaded>
    </Frame>
  );
});
