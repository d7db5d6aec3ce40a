// SPDX-License-Identifier: Apache-2.0
// The section of the wallet that trades, and moves assets to and from outside ledgers.
import type { FunctionComponent } from 'preact';
import { Heading, href, Tabs, useRoute } from '../../common/index.js';
import { ChainField, type ViewProps } from '../parts.js';
import { ConvertPage } from './convert.js';
import { DepositPage } from './deposit.js';
import { MarketPage } from './market.js';
import { OrdersPage } from './orders.js';
import { Signing, type PageProps } from './parts.js';
import { ReservesPage } from './reserves.js';
import { t } from './strings.js';
import { WithdrawPage } from './withdraw.js';
import './gateway.css';

const PAGES = {
  convert: ConvertPage,
  markets: MarketPage,
  orders: OrdersPage,
  deposit: DepositPage,
  withdraw: WithdrawPage,
  reserves: ReservesPage,
} satisfies Record<string, FunctionComponent<PageProps>>;
const NAMES = Object.keys(PAGES) as (keyof typeof PAGES)[];

export function GatewayView(props: ViewProps) {
  const { path, query } = useRoute();
  const name = NAMES.find((known) => known === path[1]) ?? 'convert';
  const Page: FunctionComponent<PageProps> = PAGES[name];
  const tabs = NAMES.map((item) => ({
    href: href(['exchange', item], { chain: query.get('chain') ?? undefined }),
    label: t(item),
    isCurrent: item === name,
  }));
  return (
    <>
      <Heading title={t('exchange')}>
        <ChainField chains={props.chains} />
      </Heading>
      <Tabs label={t('exchange')} items={tabs} />
      <Signing {...props}>{(page) => <Page key={page.chain.id} {...page} />}</Signing>
    </>
  );
}
