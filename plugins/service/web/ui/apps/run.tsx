// SPDX-License-Identifier: Apache-2.0
import { formatAmount, GAS, UnavailableError, type ApiAppStatusResult } from '@vtchain/client';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { Bell } from '../common/bell.js';
import {
  Address, Badge, Button, calmClock, Card, client, clock, ErrorNotice, Facts, Field, Hash, href,
  Icon, Loading, navigate, Notice, reloadAll, setTitle, Tabs, useAsset, useQuery, useRoute,
  UserText, useStore,
} from '../common/index.js';
import { Enrolment, EnrolmentCard } from '../enrol/form.js';
import { membershipOf } from '../enrol/membership.js';
import { withSponsor } from '../enrol/sponsor.js';
import { openRelease, proveRelease, type Application, type Release } from './application.js';
import { AccountNotice, Connection, Forms } from './forms.js';
import { useNotices } from './notices.js';
import { OwnerCard } from './owner.js';
import { Emblem, isRunning, PausedNotice, Price, StateBadge } from './parts.js';
import { PauseCard, useContracts } from './pause.js';
import { Sandbox } from './sandbox.js';
import { Signing, type Wallet } from './signing.js';
import { stateLabel, t } from './strings.js';

interface RunProps {
  chain: string;
  name: string;
  wallet: Wallet;
  showsDetails: boolean;
  isLive: boolean;
}

/** The state depends on the time, so no event tells of every change. */
function useStatus(chain: string, name: string, isLive: boolean): ApiAppStatusResult | undefined {
  const tick = useStore(isLive ? clock : calmClock);
  const load = (signal: AbortSignal) => client(chain).call('app.status', { name }, { signal });
  const { data, error } = useQuery(load, [chain, name], tick);
  // The chain may have become listed, and then the client must ask for a sign-in.
  const isRefused = error !== undefined && !(error instanceof UnavailableError);
  useEffect(() => void (isRefused && reloadAll()), [isRefused]);
  return useLatest(data);
}

/** Keeps a result while its query fails or loads again. */
function useLatest<T>(value: T | undefined): T | undefined {
  const latest = useMemo<{ value?: T }>(() => ({}), []);
  latest.value = value ?? latest.value;
  return latest.value;
}

export function Run({ chain, name, wallet, showsDetails, isLive }: RunProps) {
  const status = useStatus(chain, name, isLive);
  const current = Number(status?.application?.current);
  const [wanted, setWanted] = useState(0);
  const [chosen, setChosen] = useState<number>();
  const proof = useQuery(
    (signal) => proveRelease(chain, name, signal, chosen), [chain, name, chosen], wanted);
  const choose = (number: number) => {
    setChosen(number);
    setWanted(wanted + 1);
  };
  const latest = useLatest(proof.data);
  // A reconnection proves the version again, which must not restart the page.
  const release = useMemo(() => latest, [latest?.chainId, latest?.number, latest?.isPinned]);
  const isOutdated = release && current > 0 && current !== release.number;
  useEffect(() => void (isLive && isOutdated && setWanted(wanted + 1)), [current, isOutdated]);

  if (proof.error && !release) return <ErrorNotice error={proof.error} onRetry={proof.reload} />;
  if (!release || !status) return <Loading />;
  return (
    <>
      <ErrorNotice error={proof.error} onRetry={proof.reload} />
      {isOutdated && !isLive && (
        <Notice title={t('newVersion')}>
          <Button onClick={() => setWanted(wanted + 1)}>{t('reload')}</Button>
        </Notice>
      )}
      <Opened key={`${release.chainId}/${release.number}`} release={release} status={status}
        wallet={wallet} showsDetails={showsDetails} onChoose={choose} />
    </>
  );
}

/** The address of this application with the route of its page, whose slashes stay readable. */
function addressOf(path: string[], query: URLSearchParams, route: string): string {
  const live = query.has('live') ? '' : undefined;
  return href(path, { live, view: route.slice(1) || undefined }).replaceAll('%2F', '/');
}

/** Says why the application does not work as usual. `onOpen` runs the page of a retired one. */
function StateNotice(props: OpenedProps & { onOpen?: () => void }) {
  const { status: { state, application }, release: { number }, onChoose, onOpen } = props;
  if (isRunning(state)) return null;
  const versions = Array.from({ length: Number(application?.versions) }, (_, i) => String(i + 1));
  return (
    <Notice tone="warning" title={stateLabel(state)}>
      <p>{t(state === 'retired' ? 'retired' : 'formsOnly')}</p>
      {state === 'retired' && (
        <div class="stack">
          {versions.length > 1 && (
            <Field label={t('chooseVersion')} options={versions.map((one) => [one, one] as const)}
              value={String(number)} onValue={(value) => onChoose(Number(value))} />
          )}
          {onOpen && <div><Button onClick={onOpen}>{t('openVersion', { number })}</Button></div>}
        </div>
      )}
    </Notice>
  );
}

interface OpenedProps extends Pick<RunProps, 'wallet' | 'showsDetails'> {
  release: Release;
  status: ApiAppStatusResult;
  /** Chooses the version of a retired application. */
  onChoose: (number: number) => void;
}

function Opened(props: OpenedProps) {
  const { release, status, showsDetails } = props;
  const { state } = status;
  const { chain, name, version } = release;
  const loaded = useMemo<{ application?: Application }>(() => ({}), []);
  const wallet = useMemo(() => withSponsor(props.wallet, chain, loaded), []);
  const signing = useMemo(() => new Signing(wallet, chain, release), []);
  const { inboxes, ...listeners } = useNotices(release, useStore(signing.account));
  const { query } = useRoute();
  const route = query.get('view') ? `#${query.get('view')}` : '';
  const addressFor = (inner: string, withDetails: boolean) =>
    addressOf(withDetails ? [chain, name, 'about'] : [chain, name], query, inner);
  // The owner may have retired it for a fault, so its page runs only if the user asks for that.
  const [wantsLast, setWantsLast] = useState(false);
  const runs = isRunning(state) || (state === 'retired' && wantsLast);
  const bundle = useQuery(async (signal): Promise<Application | undefined> =>
    application ?? (runs ? openRelease(release, signal) : undefined), [runs]);
  const application: Application | undefined = useLatest(bundle.data);
  loaded.application = application;
  const membership = application && membershipOf(application);
  useQuery(async () => membership?.refresh(), [!membership], useStore(calmClock));
  // The status of a retired application leaves out its contracts.
  const detached = useContracts(chain, state === 'retired' ? version.contracts : []);
  const isPaused = status.paused || detached.some((one) => one.status.startsWith('paused'));
  const hasPage = runs && application?.files.has('index.html');
  const isWaiting = runs && !application && !bundle.error;
  useEffect(() => setTitle(String(version.title)), []);
  return (
    <>
      <div class="heading running">
        <div class="identity">
          <Emblem name={name} />
          <div>
            <h1><UserText text={version.title} /></h1>
            <p class="row muted small">
              {application && <Badge tone="good" icon="shield">{t('verified')}</Badge>}
              {(state !== 'active' || status.paused) && <StateBadge {...status} />}
              <span>{chain}/{name}</span>
              <span class="price">· <ReleasePrice release={release} /></span>
            </p>
          </div>
        </div>
        {hasPage && (
          <a class="icon-button view-switch" href={addressFor(route, !showsDetails)}
            aria-label={t(showsDetails ? 'page' : 'about')}>
            <Icon name={showsDetails ? 'close' : 'info'} />
          </a>
        )}
        {inboxes.length > 0 && <Bell inboxes={inboxes} />}
        <Connection signing={signing} />
      </div>
      <ErrorNotice error={bundle.error} onRetry={bundle.reload} />
      {isPaused && <PausedNotice />}
      <StateNotice {...props} onOpen={wantsLast ? undefined : () => setWantsLast(true)} />
      {!membership?.terms && <AccountNotice signing={signing} />}
      {application && <Enrolment application={application} />}
      {hasPage && (
        <>
          <Tabs label={t('views')} items={[
            { href: addressFor(route, false), label: t('page'), isCurrent: !showsDetails },
            { href: addressFor(route, true), label: t('about'), isCurrent: showsDetails },
          ]} />
          <div class="stage" hidden={showsDetails}>
            <Sandbox application={application!} wallet={wallet} route={route} {...listeners}
              onMoved={({ route: next, isNew }) =>
                navigate(addressFor(next, showsDetails), { replace: !isNew })} />
          </div>
        </>
      )}
      {isWaiting ? <Loading /> : (showsDetails || !hasPage) && (
        <>
          {application && <EnrolmentCard application={application} />}
          <OwnerCard {...{ release, signing }} owner={status.application?.owner}
            isRetired={state === 'retired'} />
          <PauseCard addresses={version.contracts} signing={signing} what="application" />
          <Details release={release} />
          {version.contracts.map((address) =>
            <Forms key={address} chain={chain} address={address} signing={signing} />)}
        </>
      )}
    </>
  );
}

function ReleasePrice({ release: { chain, version } }: { release: Release }) {
  const gas = useAsset(chain, GAS);
  if (!gas) return null;
  const amount = formatAmount(version.use_fee, gas.decimals);
  return <Price chain={chain} amount={amount} periodMs={Number(version.use_period_ms)} />;
}

function Details({ release }: { release: Release }) {
  const { owner, version, height, chainId, isPinned } = release;
  const exits = String(version.exit_methods).replaceAll(',', ', ');
  return (
    <Card title={t('details')}>
      <Facts items={[
        [t('publisher'), <Address value={owner} full />],
        [t('version'), <UserText text={version.label} />],
        [t('price'), <ReleasePrice release={release} />],
        exits !== '' && [t('exitMethods'), <code><UserText text={exits} /></code>],
        [t('bundle'), <Hash value={version.bundle} full />],
        [t('provenAt'), height],
        [t('chainId'), (
          <>
            <Hash value={chainId} full />
            {!isPinned && <p class="muted small">{t('unpinned')}</p>}
          </>
        )],
      ]} />
    </Card>
  );
}
