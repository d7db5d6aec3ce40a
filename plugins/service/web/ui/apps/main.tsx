// SPDX-License-Identifier: Apache-2.0
import {
  client, Frame, Heading, href, loadAccess, Loaded, offersSignIn, SignInCard, start, token,
  useQuery, useRoute, useStore, type Parent,
} from '../common/index.js';
import { findWallet } from '../common/wallet-link.js';
import { Browse, isAddress } from './browse.js';
import { ContractView } from './forms.js';
import { Run } from './run.js';
import { t } from './strings.js';
import './apps.css';

/** Asks for a sign-in unless the node shows the route's chain, or without one any chain. */
function Gate({ children }: Parent) {
  const [chain] = useRoute().path;
  const query = useQuery(async (signal) => {
    const [access, chains] = await Promise.all([
      loadAccess(client(), signal), client().call('chain.list', {}, { signal }),
    ]);
    return { access, isOpen: chains.some(({ name }) => name === (chain ?? name)) };
  }, [chain]);
  return (
    <Loaded query={query}>{({ access, isOpen }) => {
      // The list of an open chain does not tell that there are others.
      const maySeeMore = !chain && !token.value && offersSignIn(access);
      return (
        <>
          {isOpen ? children
            : <Heading title={t('name')} subtitle={chain && t('hidden', { chain })} />}
          {(!isOpen || maySeeMore) && <SignInCard access={access} />}
        </>
      );
    }}</Loaded>
  );
}

function View() {
  const wallet = findWallet();
  const { path: [chain, name, view], query } = useRoute();
  if (!chain || !name) return <Browse />;
  if (isAddress(name)) return <ContractView chain={chain} address={name} wallet={wallet} />;
  return (
    <Run key={`${chain}/${name}`} chain={chain} name={name} wallet={wallet}
      showsDetails={view === 'about'} isLive={query.has('live')} />
  );
}

start(() => {
  // Nothing that one session has loaded may stay for the next.
  const session = useStore(token);
  const back = useRoute().path.length > 1 &&
    <a class="button quiet back" href={href([])}>← <span>{t('all')}</span></a>;
  return (
    <Frame name={t('name')} tools={back} withToken>
      <Gate key={session}><View /></Gate>
    </Frame>
  );
});
