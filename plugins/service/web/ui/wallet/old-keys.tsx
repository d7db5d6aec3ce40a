// SPDX-License-Identifier: Apache-2.0
// Warns of a key that is replaced on one chain and still rules the account on another.
import { Notice, useQuery, useStore, type AnyAction } from '../common/index.js';
import { canonical, isSomebody } from './accounts.js';
import { addressOn, clock, lacksChain, type Chain } from './chains.js';
import { oldKeyRecipients } from './move-checks.js';
import { OutageWarning } from './outage.js';
import { fill, Party } from './parts.js';
import { recipientsOf } from './recipients.js';
import { loadKeys } from './signers.js';
import { t } from './strings.js';

const ROTATE_COMMAND = 'vtchain account rotate --all-chains';

interface Place {
  chain: Chain;
  chains: Chain[];
}

interface Owner {
  chain: string;
  /** Undefined if the node does not say. */
  key?: string;
}

async function loadOwner(chain: Chain, account: string): Promise<Owner> {
  try {
    const keys = await loadKeys(chain, account);
    return { chain: chain.name, key: canonical(keys.key) };
  } catch {
    return { chain: chain.name };
  }
}

const namesOf = (owners: Owner[]) => owners.map(({ chain }) => chain).join(', ');

/**
 * With `newKey`, which is about to take over on `chain`, it lists the other chains with another
 * key. Otherwise it lists all chains if their keys differ, since no record says which is newest.
 */
export function OldKeyWarning(props: Place & { account: string; newKey?: string | null }) {
  const { chain, chains, newKey } = props;
  const account = canonical(props.account);
  const all = useQuery(() => Promise.all(chains.map((one) => loadOwner(one, account))),
    [account, ...chains.map(({ id }) => id)], useStore(clock)).data ?? [];
  const owners = !newKey ? all
    : all.filter((owner) => owner.chain !== chain.name && owner.key !== canonical(newKey));
  const differ = new Set(owners.map(({ key = account }) => key)).size > 1;
  if (newKey ? owners.length === 0 : !differ) return null;
  const wordingOf = (key: string) =>
    (newKey ? 'oldKeyRules' : key === account ? 'originalKeyRules' : 'keyRules');
  const title = newKey ? t('replacedOnlyHere', { chain: chain.name }) : t('keysDiffer');
  return (
    <Notice tone="warning" title={title}>
      {[...new Set(owners.map(({ key }) => key))].map((key) => (
        <p>
          {fill(t(key ? wordingOf(key) : 'unknownKeyRules'), {
            chains: <b>{namesOf(owners.filter((owner) => owner.key === key))}</b>,
            key: key && <Party address={key} isKey />,
          })}
        </p>
      ))}
      <p>{fill(t('replaceEverywhere'), { command: <code>{ROTATE_COMMAND}</code> })}</p>
    </Notice>
  );
}

/** For the review of actions that replace the sender's key, or that pay to a replaced key. */
export function OldKeyWarnings(props: Place & { sender: string; actions: AnyAction[] }) {
  const { chain, chains, sender, actions } = props;
  const parent = chains.find(({ name }) => name === chain.parent);
  const recipients = [...new Set(actions.flatMap(recipientsOf)
    .flatMap(({ to, chainId }) => (chainId ? [] : [canonical(to)])))];
  const exposed = useQuery(async () => (parent ? oldKeyRecipients(parent, chain, recipients) : []),
    [chain.id, parent?.id, ...recipients]);
  const lacksParent = useStore(lacksChain) && chain.parent !== '' && !parent;
  const newKeys = actions.flatMap((action) =>
    action.kind === 'key_offer' || action.kind === 'key_accept' ? [action.payload.key] : []);
  return (
    <>
      {(exposed.error !== undefined || (lacksParent && recipients.length > 0)) && (
        <Notice tone="warning">{t('keysUnread', { parent: chain.parent })}</Notice>
      )}
      {exposed.data?.map((address) => (
        <Notice tone="warning">
          {fill(t('paysOldKey'), {
            recipient: <Party address={addressOn(chain, address)} />,
            parent: chain.parent,
            chain: chain.name,
          })}
        </Notice>
      ))}
      {newKeys.some(isSomebody) && <OutageWarning />}
      {newKeys.filter(isSomebody).map((newKey) => (
        <OldKeyWarning {...{ chain, chains, newKey }} account={sender} />
      ))}
    </>
  );
}
