// SPDX-License-Identifier: Apache-2.0
// The controls of an asset that moves between chains: whom they would stop on the destination, and
// the proof without which the asset cannot arrive there.
import {
  AccessError, fromHex, GAS, InputError, TOKEN, type ApiAssetControls, type ReceiptCode,
} from '@vtchain/client';
import { client, isNotFound, receiptLabel } from '../common/index.js';
import { canonical, isSomebody } from './accounts.js';
import { unlessRefused, voucherOf, type Chain } from './chains.js';
import type { Doubt } from './recipients.js';
import { ownerKey, replacedKey } from './signers.js';
import { t } from './strings.js';

type Controls = ApiAssetControls;

const CONTROL_BEHIND: Partial<Record<ReceiptCode, Controls['controls'][number]>> = {
  transfers_paused: 'pause',
  sender_frozen: 'freeze',
  recipient_not_allowed: 'allowlist',
};

interface Route {
  from: Chain;
  to: Chain;
  /** Its id on `from`. */
  asset: string;
}

/** Canonical addresses. */
interface Parties {
  sender: string;
  recipient: string;
}

/** The asset on the destination. */
interface Arrival {
  chain: Chain;
  asset: string;
  /** The controls that the chain has now, and those that will apply to the transfer. */
  present: Controls | undefined;
  next: Controls;
}

/** Undefined if the asset has never had controls on this chain. */
async function loadControls(chain: Chain, asset: string): Promise<Controls | undefined> {
  if (asset === TOKEN || asset === GAS) return;
  return (await client(chain.name).call('bank.controls', { asset })).value ?? undefined;
}

/** What the destination knows of the controls of an asset that moves away from its home. */
export function loadCopy({ from, to, asset }: Route): Promise<Controls | undefined> {
  return loadControls(to, voucherOf(from.id, asset));
}

/** Undefined if the node withholds it: a signed-in account learns only its own. */
async function loadStanding({ chain, asset, present, next }: Arrival, address: string) {
  // A chain that lacks the asset has made no decisions that it could withhold.
  const entry = !present ? { value: null }
    : await unlessRefused(client(chain.name).call('bank.holder', { asset, address }));
  if (!entry) return undefined;
  const isIssuerIn = (controls?: Controls) => controls && canonical(controls.issuer) === address;
  // The proof of the controls puts a new issuer on the allowlist.
  const isListed = entry.value?.listing === 'allowed' || (isIssuerIn(next) && !isIssuerIn(present));
  return {
    isFrozen: next.controls.includes('freeze') && entry.value?.frozen === true,
    isBarred: next.controls.includes('allowlist') && !isListed,
  };
}

async function checkArrival(arrival: Arrival, parties: Parties): Promise<Doubt[]> {
  const { chain: { name: chain }, present, next } = arrival;
  const refusal = (code: ReceiptCode) =>
    new InputError(t('controlsRefuse', { chain, reason: receiptLabel(code) }));
  if (next.controls.includes('pause') && present?.paused) throw refusal('transfers_paused');
  const [sender, recipient] = await Promise.all(
    [parties.sender, parties.recipient].map((address) => loadStanding(arrival, address)));
  if (recipient?.isFrozen) throw refusal('recipient_frozen');
  if (sender?.isFrozen) throw refusal('sender_frozen');
  if (recipient?.isBarred) {
    throw present ? refusal('recipient_not_allowed') : new InputError(t('noAllowlist', { chain }));
  }
  if (recipient || !next.controls.includes('allowlist')) return [];
  return [{ kind: 'hiddenAllowlist', address: parties.recipient, chain }];
}

/** The issuer and the officers who would gain a role in `copy` through a proof of `source`. */
function newOfficers(source: Controls, copy: Controls | undefined): string[] {
  const officersIn = (entry: Controls) =>
    [entry.issuer, ...source.controls.map((control) => entry[`${control}_role`] ?? entry.issuer)]
      .map(canonical);
  const known = copy ? officersIn(copy) : [];
  return [...new Set(officersIn(source).filter((officer, i) => officer !== known[i]))];
}

/** The destination gives no role to an account whose key it knows differently. */
async function checkOfficer({ from, to }: Route, officer: string): Promise<void> {
  const key = await replacedKey(from, officer);
  if (key && isSomebody(key) && key !== (await ownerKey(to, officer))) {
    throw new InputError(t('officerKey', { officer, from: from.name, to: to.name }));
  }
}

/**
 * The payload that brings the destination's controls up to date, or undefined if they are. It is
 * for the newest attested state, unless the destination has accepted one of at least `height`.
 */
export async function proveControls(route: Route, height?: number) {
  const { from, asset } = route;
  const [source, copy] = await Promise.all([loadControls(from, asset), loadCopy(route)]);
  return source && proveChange(route, source, copy, height);
}

async function proveChange(route: Route, source: Controls, copy?: Controls, height?: number) {
  const { from, to, asset } = route;
  const officers = newOfficers(source, copy);
  if (copy && officers.length === 0 && copy.controls.length <= source.controls.length) return;
  if (source.controls.length > 0) await Promise.all(officers.map((a) => checkOfficer(route, a)));
  const asked = { id: asset, destination: to.id, height };
  const proofs = await client(from.name).call('move.prove_controls', asked).catch((error) => {
    const isDenied = error instanceof AccessError;
    throw isDenied ? new InputError(t('controlsUnproven', { chain: to.name })) : error;
  });
  return {
    chain: from.id,
    asset,
    height: BigInt(proofs.height),
    asset_proof: fromHex(proofs.asset_proof),
    controls_proof: fromHex(proofs.controls_proof),
    key_proofs: fromHex(proofs.key_proofs),
    destination_proof: fromHex(proofs.destination_proof ?? ''),
  };
}

/** Whether the destination refused under a control that the source can prove to be renounced. */
export async function canLift(route: Route, refusal: ReceiptCode): Promise<boolean> {
  const control = CONTROL_BEHIND[refusal];
  if (!control) return false;
  const source = await loadControls(route.from, route.asset);
  if (!source || source.controls.includes(control)) return false;
  return proveChange(route, source, await loadCopy(route)).then(Boolean, isNotFound);
}

/** Throws if the transfer could leave but not arrive. The source enforces its own controls. */
export async function checkControls(route: Route, parties: Parties): Promise<Doubt[]> {
  const { from, to, asset } = route;
  const source = await loadControls(from, asset);
  if (!source) return [];
  const { source_chain, source_asset } = await client(from.name).call('asset.get', { asset });
  const isHome = source_chain === to.id;
  const there = isHome ? source_asset! : voucherOf(from.id, asset);
  const present = await loadControls(to, there);
  // Otherwise the destination's own controls apply, even those that were renounced since.
  const bringsControls = !isHome && source.controls.length > 0;
  if (bringsControls) {
    const { value } = await client(from.name).call('moves.destination', { asset, id: to.id });
    // The source refuses this itself, and its reason is the one that the sender needs.
    if (!value?.approved) return [];
    await proveChange(route, source, present).catch((error: unknown) => {
      // No state is attested yet, and the transfer itself asks for one.
      if (!isNotFound(error)) throw error;
    });
  }
  const next = bringsControls ? source : present;
  return next ? checkArrival({ chain: to, asset: there, present, next }, parties) : [];
}
