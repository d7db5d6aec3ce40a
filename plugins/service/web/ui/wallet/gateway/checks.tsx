// SPDX-License-Identifier: Apache-2.0
// Vaults and assets that wait for the operators' checks.
import type { ApiOperatorCheck } from '@vtchain/client';
import { Address, Notice, UserText } from '../../common/index.js';
import { fill } from '../parts.js';
import type { Ledger, Outside } from './data.js';
import { t } from './strings.js';

interface Props {
  title: string;
  help: string;
  checks: ApiOperatorCheck[];
  needed: number;
}

function Checks({ title, help, checks, needed }: Props) {
  const objections = checks.filter(({ problem }) => problem);
  return (
    <Notice tone={objections.length > 0 ? 'warning' : 'info'} title={title}>
      <p>{t('checksSoFar', { count: checks.length - objections.length, needed })}</p>
      <p>{help}</p>
      {objections.map(({ account, problem }) => (
        <p key={account}>
          {fill(t('objection'), {
            operator: <Address value={account} />,
            problem: <UserText text={problem} />,
          })}
        </p>
      ))}
    </Notice>
  );
}

/** Shows nothing unless a vault is proposed. */
export function VaultChecks({ network, proposedVault, isUnproven }: Ledger) {
  if (!proposedVault) return null;
  const { number, checks, terms } = proposedVault;
  return (
    <Checks
      title={t('vaultUnproven', { number, network: network.ledger.name ?? '' })}
      help={t(isUnproven ? 'firstVaultHelp' : 'nextVaultHelp')}
      checks={checks}
      needed={terms.operators.length}
    />
  );
}

/** Shows nothing for an asset that is open. */
export function AssetChecks({ symbol, proposal, threshold }: Outside) {
  if (!proposal) return null;
  return (
    <Checks
      title={t('assetUnchecked', { symbol })}
      help={t('assetUncheckedHelp')}
      checks={proposal.checks}
      needed={threshold}
    />
  );
}
