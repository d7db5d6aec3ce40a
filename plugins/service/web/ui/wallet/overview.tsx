// SPDX-License-Identifier: Apache-2.0
// All assets of one account on all chains.
import { GAS, TOKEN, UnavailableError, type Action } from '@vtchain/client';
import { useState } from 'preact/hooks';
import {
  Address,
  Amount,
  Badge,
  BalanceControls,
  Button,
  Card,
  controlText,
  ErrorNotice,
  formatNumber,
  Heading,
  heldOf,
  HoldList,
  holdText,
  href,
  labelOf,
  Loaded,
  loadHolds,
  useQuery,
  UserText,
  useStore,
} from '../common/index.js';
import { AppTokens } from './app-tokens.js';
import { clock, hasFaucet, loadBalances, type Chain } from './chains.js';
import { ExitList } from './exit-list.js';
import { loadExits, type Exit } from './exits.js';
import { AssetId, type ViewProps } from './parts.js';
import { Release } from './release.js';
import { ReviewDialog } from './review.js';
import { hasSection } from './sections.js';
import { t } from './strings.js';
import { TestFunds } from './test-funds.js';
import type { Account } from './vault.js';

function sendRoute(chain: Chain, asset: string): string | undefined {
  return hasSection('send') ? href(['send'], { chain: chain.name, asset }) : undefined;
}

export function useBalances(chain: Chain, address: string) {
  return useQuery(() => loadBalances(chain.name, address), [chain.name, address], useStore(clock));
}

export function AccountKind({ account }: { account: Account }) {
  if (account.kind === 'key')
    return <Badge>{t(account.index === undefined ? 'imported' : 'fromWords')}</Badge>;
  if (account.kind === 'passkey') return <Badge>{t('passkey')}</Badge>;
  if (account.kind === 'watch') return <Badge tone="warning">{t('watch')}</Badge>;
  const { threshold, keys } = account.policy;
  return <Badge tone="info">{t('someOf', { threshold, count: keys.length })}</Badge>;
}

/** Opens the review of an action. A watch-only account has none. */
export type Ask = ((chain: Chain, action: Action) => void) | undefined;

function Holdings(props: { chain: Chain; account: Account; exit?: Exit; ask: Ask }) {
  const { chain, account, exit, ask } = props;
  const balances = useBalances(chain, account.address);
  const holds = useQuery((signal) => loadHolds(chain.name, account.address, signal),
    [chain.name, account.address], useStore(clock)).data;
  const heldNote = (asset: string, held = heldOf(holds, asset)) =>
    held && <span class="muted small">{holdText('held', { amount: formatNumber(held) })}</span>;
  const kindOf = (asset: string) => t(asset === TOKEN ? 'token' : asset === GAS ? 'gas' : 'issued');
  const phase = !exit?.keeps_running && exit?.phase;
  const badge =
    phase === 'closing' || phase === 'closed' ? (
      <Badge tone="warning">{t(`${phase}Badge`)}</Badge>
    ) : (
      <Badge>{t(chain.parent ? 'subchain' : 'mainChain')}</Badge>
    );
  return (
    <Card flush title={chain.name} actions={badge}>
      <Loaded query={balances}>
        {(rows) => (
          <ul class="holdings" aria-label={t('assetsOn', { chain: chain.name })}>
            {rows.map(({ asset, amount, blocked, ...named }) => (
              <li key={asset}>
                <a href={sendRoute(chain, asset)}>
                  <span class="coin" aria-hidden="true">
                    {labelOf(named).slice(0, 1)}
                  </span>
                  <span>
                    <b>
                      <UserText text={labelOf(named)} />
                    </b>
                    <span class="muted small">
                      {kindOf(asset)}
                      <AssetId chain={chain} asset={asset} />
                    </span>
                  </span>
                  <span class="sums">
                    <Amount value={amount} />
                    {blocked && (
                      <span class="muted small">
                        {controlText('blocked', { amount: formatNumber(blocked) })}
                      </span>
                    )}
                    {heldNote(asset)}
                  </span>
                </a>
                <div class="terms"><BalanceControls {...named} /></div>
              </li>
            ))}
          </ul>
        )}
      </Loaded>
      <AppTokens chain={chain.name} owner={account.address} />
      {holds && (holds.items.length > 0 || !holds.isComplete) && (
        <>
          <h3 class="holds-title">{holdText('holds')}</h3>
          <HoldList chain={chain.name} holds={holds} release={(hold) => ask && (
            <Release {...{ chain, hold }} owner={account.address} ask={(one) => ask(chain, one)} />
          )} />
        </>
      )}
    </Card>
  );
}

export function Overview({ account, chains }: ViewProps) {
  const main = chains[0]!;
  const token = useBalances(main, account.address).data?.[0];
  const hasTestFunds = useStore(hasFaucet);
  const [isFunding, setFunding] = useState(false);
  const [asked, setAsked] = useState<{ chain: Chain; action: Action }>();
  const ask: Ask = account.kind === 'watch' ? undefined
    : (chain, action) => setAsked({ chain, action });
  // This takes a request for each subchain, so it follows the clock slowly.
  const { data: exits = [], error } = useQuery(
    (signal) => loadExits(chains, account.address, signal),
    [account.address],
    `${useStore(clock) >> 3} ${chains.length}`,
  );
  return (
    <>
      <Heading title={account.name}>
        <AccountKind account={account} />
      </Heading>
      <section class="hero">
        <div>
          <p>{t('balanceOn', { chain: main.name })}</p>
          <p class="total">{token ? <Amount value={token.amount} symbol={token.symbol} /> : '…'}</p>
          <Address value={account.address} full />
        </div>
        <div class="row">
          {hasTestFunds && <Button onClick={() => setFunding(true)}>{t('testFunds')}</Button>}
          {hasSection('receive') && (
            <a class="button plain" href={href(['receive'])}>
              {t('receive')}
            </a>
          )}
          {account.kind !== 'watch' && hasSection('send') && (
            <a class="button primary" href={href(['send'])}>
              {t('send')}
            </a>
          )}
        </div>
      </section>
      {!(error instanceof UnavailableError) && <ErrorNotice error={error} />}
      <ExitList exits={exits} address={account.address} ask={ask} />
      <div class="grid top chains">
        {chains.map((chain) => (
          <Holdings
            key={chain.id}
            chain={chain}
            account={account}
            ask={ask}
            exit={exits.find(({ id }) => id === chain.id)}
          />
        ))}
      </div>
      {asked && account.kind !== 'watch' && (
        <ReviewDialog {...asked} {...{ chains, account }} onClose={() => setAsked(undefined)} />
      )}
      {isFunding && (
        <TestFunds account={account} chains={chains} onClose={() => setFunding(false)} />
      )}
    </>
  );
}
