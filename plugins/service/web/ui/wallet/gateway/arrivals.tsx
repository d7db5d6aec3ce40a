// SPDX-License-Identifier: Apache-2.0
// Deposits that are not credited: those on their way, and stray ones to claim or return.
import { formatAmount, type Action } from '@vtchain/client';
import { useState } from 'preact/hooks';
import {
  Amount,
  Badge,
  Button,
  Card,
  Checkbox,
  Facts,
  Hash,
  Loaded,
  Time,
} from '../../common/index.js';
import { TaskForm } from '../parts.js';
import { assetsOfStray, useLive, type Outside } from './data.js';
import { quoteFee } from './fees.js';
import { DestinationField, readDestination, type PageProps } from './parts.js';
import { t } from './strings.js';
import { LateBadge, reasonOf, TokenUnits, waitFacts, type Wait } from './waits.js';

type Props = PageProps & { wait: Wait; assets: Outside[] };

function claimOf({ account, wait }: Props, destination = '', units = 0n, fee_max = 0n): Action {
  const stray = { network: Number(wait.network), number: BigInt(wait.number!) };
  const payload = { ...stray, account: account.address, destination, units, fee_max };
  return { kind: 'stray_claim', payload };
}

/** The fee comes out of the deposit if it can, and otherwise out of the balance. */
function ReturnForm(props: Props & { paying: Outside; isListed: boolean; onClose: () => void }) {
  const { chain, ask, wait, paying, isListed, onClose } = props;
  const [destination, setDestination] = useState('');
  const [wantsWhole, setWantsWhole] = useState(false);
  const whole = BigInt(wait.units!);
  const quote = useLive(
    () => quoteFee(chain, paying, isListed ? whole : undefined),
    [chain.name, paying.asset],
  );
  const money = (units: bigint) => (
    <Amount value={formatAmount(units, Number(paying.terms.decimals))} symbol={paying.symbol} />
  );
  const form = ({ limit }: { limit: bigint }) => {
    const canDeduct = isListed && whole > limit;
    const units = canDeduct && !wantsWhole ? whole - limit : whole;
    const review = () =>
      ask!(claimOf(props, readDestination(destination, paying), units, limit), onClose);
    const back = <Button onClick={onClose}>{t('back')}</Button>;
    return (
      <TaskForm submit={t('review')} onSubmit={review} others={back}>
        <DestinationField
          network={wait.network_name}
          help={t('returnHelp')}
          value={destination}
          onValue={setDestination}
        />
        {canDeduct ? (
          <Checkbox label={t('feeFromBalance')} value={wantsWhole} onValue={setWantsWhole} />
        ) : (
          <p class="muted small">{t('feeIsFromBalance')}</p>
        )}
        <Facts
          items={[
            [t('receives'), isListed ? money(units) : <TokenUnits units={units} />],
            [t('outsideFeeAtMost'), money(limit)],
          ]}
        />
      </TaskForm>
    );
  };
  return <Loaded query={quote}>{form}</Loaded>;
}

function StrayChoices(props: Props) {
  const { ask, wait, assets } = props;
  const [isReturning, setReturning] = useState(false);
  const { listed, paying } = assetsOfStray(assets, Number(wait.network), wait.token);
  if (!paying) return null;
  if (isReturning) {
    const close = () => setReturning(false);
    return <ReturnForm {...props} paying={paying} isListed={Boolean(listed)} onClose={close} />;
  }
  return (
    <div class="row end">
      <Button onClick={() => setReturning(true)}>{t('returnStray')}</Button>
      {listed && <Button onClick={() => ask!(claimOf(props))}>{t('claimStray')}</Button>}
    </div>
  );
}

function Arrival(props: Props) {
  const { account: { address: account }, ask, wait, assets } = props;
  const { amount, symbol, token, number, since_ms } = wait;
  const isStray = wait.kind === 'stray';
  const release = () =>
    ask!({ kind: 'deposit_release', payload: { account, number: BigInt(number!) } });
  return (
    <li class="stack">
      <div class="row between">
        <h3>
          {amount ? <Amount value={amount} symbol={symbol} /> : <TokenUnits units={wait.units!} />}
        </h3>
        <div class="row">
          <LateBadge wait={wait} />
          <Badge tone={isStray ? 'warning' : 'info'}>{t(isStray ? 'stray' : 'waiting')}</Badge>
        </div>
      </div>
      <p role="status">{reasonOf(wait, assets.find(({ asset }) => asset === wait.asset))}</p>
      {!isStray && wait.reason === 'below_minimum' && <p>{t('topUp')}</p>}
      <Facts
        items={[
          !!since_ms && [number ? t('number', { number }) : t('firstSeen'), <Time ms={since_ms} />],
          !amount && !!token && [t('tokenContract'), <Hash value={token} full />],
          ...waitFacts(wait),
        ]}
      />
      {wait.reporter && <p class="muted small">{t('notFinal')}</p>}
      {ask && isStray && <StrayChoices {...props} />}
      {ask && wait.reason === 'releasing' && (
        <div class="row end">
          <Button onClick={release}>{t('claimStray')}</Button>
        </div>
      )}
    </li>
  );
}

/** Shows nothing if every deposit is credited. */
export function Arrivals({ waits, ...page }: PageProps & { waits: Wait[]; assets: Outside[] }) {
  const shown = waits.filter(({ kind }) => kind === 'deposit' || kind === 'stray');
  if (shown.length === 0) return null;
  return (
    <Card flush title={t('notCredited')}>
      <ul class="payouts arrivals">
        {shown.map((wait, i) => (
          <Arrival key={wait.number ?? `seen ${i}`} {...page} wait={wait} />
        ))}
      </ul>
    </Card>
  );
}
