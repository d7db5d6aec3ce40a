// SPDX-License-Identifier: Apache-2.0
import { Contract } from '@vtchain/client';
import {
  Address, Button, calmClock, Card, CertificateNotice, client, ContractForms, ErrorNotice, Heading,
  JsonValue, Loaded, Notice, refresh, signedIn, useQuery, useStore, useTask, UserText,
  type FormCall,
} from '../common/index.js';
import { proveRelease } from './application.js';
import { PauseCard } from './pause.js';
import { Signing, type Wallet } from './signing.js';
import { t } from './strings.js';

interface FormsProps {
  chain: string;
  address: string;
  signing: Signing;
}

/** A form for each method of a contract, or for its views while it takes no calls. */
export function Forms({ chain, address, signing }: FormsProps) {
  const query = useQuery(() => Contract.at(client(chain), address), [chain, address]);
  const { status = 'active' } = useQuery(
    (signal) => client(chain).call('contract.get', { address, count: 1 }, { signal }),
    [chain, address], useStore(calmClock)).data ?? {};
  const isPaused = status.startsWith('paused');
  const offered = ({ description }: Contract) => (!isPaused ? description
    : { ...description, methods: description.methods?.filter(({ view }) => view) });
  const account = useStore(signing.account);
  const send = async (contract: Contract, { method, args, amount }: FormCall) => {
    if (method.view) {
      return contract.view(method.name, args, { caller: signing.account.value || undefined });
    }
    const { height, result } =
      await signing.call(contract, method.name, args, { amount }).finally(refresh);
    return (
      <Notice tone="good" title={t('confirmed', { height })}>
        {method.returns && <JsonValue value={result} />}
      </Notice>
    );
  };
  const title = <>{t('contract')} <UserText text={query.data?.description.name} /></>;
  return (
    <Card title={title} actions={<Address value={address} full />}>
      {isPaused && <Notice tone="warning">{t('contractPaused')}</Notice>}
      <Loaded query={query}>{(contract) => (
        <ContractForms description={offered(contract)} sendLabel={t('sign')}
          chain={chain} address={address} caller={account || undefined}
          onCall={(call) => send(contract, call)} />
      )}</Loaded>
    </Card>
  );
}

export function Connection({ signing }: { signing: Signing }) {
  const account = useStore(signing.account);
  const task = useTask(async () => void await (account ? signing.disconnect() : signing.connect()));
  return (
    <div class="row">
      <ErrorNotice error={(!account || signedIn.value) && task.error} />
      {account && <Address value={account} />}
      <Button isBusy={task.isBusy} onClick={() => task.run()}>
        {t(account ? 'disconnect' : 'connect')}
      </Button>
    </div>
  );
}

export function AccountNotice({ signing }: { signing: Signing }) {
  const address = useStore(signing.account);
  return address ? <CertificateNotice chain={signing.chain} address={address} /> : null;
}

export function ContractView(props: { chain: string; address: string; wallet: Wallet }) {
  const { chain, address, wallet } = props;
  // A contract of an application may need its use fee.
  const query = useQuery(async (signal) => {
    const params = { contract: address };
    const { value } = await client(chain).call('applications.of_contract', params, { signal });
    const release = value?.name ? await proveRelease(chain, value.name, signal) : undefined;
    return new Signing(wallet, chain, release);
  }, [chain, address]);
  return (
    <>
      <Heading title={t('contract')} subtitle={<UserText text={t('onChain', { chain })} />}>
        {query.data && <Connection signing={query.data} />}
      </Heading>
      <Loaded query={query}>
        {(signing) => (
          <>
            <AccountNotice signing={signing} />
            <PauseCard addresses={[address]} signing={signing} what="contract" />
            <Forms chain={chain} address={address} signing={signing} />
          </>
        )}
      </Loaded>
    </>
  );
}
