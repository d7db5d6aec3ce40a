// SPDX-License-Identifier: Apache-2.0
// What the contracts' views return. Rates are in basis points, and times in milliseconds.
import type { AssetInfo } from './kit.js';

export interface Funds { asset: string; amount: bigint }
export interface Parts { principal: bigint; interest: bigint; fees: bigint }
export interface Cost { monthly: bigint; total: bigint; annualRate: number }
export interface Quote { lender: string; rate: number; feeRate: number; cost: Cost; funds: Funds }
export interface Instalment { due: bigint; unpaid: Parts; paid: bigint; isLate: boolean }

export interface Rules {
  rateCap: number; lateFee: number; month: bigint; grace: bigint; defaultAfter: bigint;
}

export interface Request {
  id: bigint; borrower: string; amount: bigint; months: number; maxRate: number; closes: bigint;
  points: number; grade: string; collateral: { funds: Funds; value: bigint } | null; rules: Rules;
}

export type State = 'ACTIVE' | 'REPAID' | 'DEFAULTED' | 'RECOVERED';

export interface Debt {
  loan: { quote: Quote; start: bigint; state: State; plan: Instalment[] };
  principal: bigint; overdue: bigint; payable: bigint; payoff: bigint;
}

export interface Deal { request: Request; quotes: Quote[] | null; debt: Debt | null }

export interface Terms {
  lender: string; name: string; maxAmount: bigint; maxMonths: number; minPoints: number;
  rate: number; feeRate: number;
}

export interface Reason { code: string; points: number; text: string }
export interface Score { points: number; grade: string; limit: bigint; reasons: Reason[] }
export interface Standing { score: Score | null; available: bigint }

export type Kind = 'PAYOUT' | 'PAYMENT' | 'LATE_FEE' | 'DEFAULT' | 'COLLATERAL' | 'REPAID';

export interface Entry {
  time: bigint; loan: bigint; kind: Kind; borrower: string; lender: string; parts: Parts;
}

export interface Totals {
  loans: number; repaid: number; late: number; defaults: number; paidOut: bigint; paidBack: Parts;
}

export interface Account { borrowed: Totals; lent: Totals; lines: bigint }

export interface Overview {
  setup: { operator: string; records: string; scoring: string; currency: string };
  rules: Rules;
  assets: { asset: string; held: bigint; balance: bigint }[];
  requests: bigint;
}

export interface Figures { income: number; employment: number; debt: number; missed: number }
export interface Provider { address: string; name: string }

export interface Consent {
  provider: string;
  since: bigint;
  attestation: { file: Uint8Array; figures: Figures; time: bigint; expires: bigint } | null;
}

export interface Status { consent: Consent | null; file: Uint8Array | null }

export type Shelf = 'OPEN' | 'BORROWED' | 'LENT' | 'QUOTED';

/** The methods that the pages call without funds. */
export interface Market {
  overview(): Overview;
  rolesOf(account: string): string[];
  member(account: string): { roles: string[]; isSuspended: boolean };
  borrowers(after: string | null): string[];
  suspensions(after: string | null): string[];
  standing(borrower: string): Standing;
  lenders(after: string | null): Terms[];
  deal(id: bigint, time: bigint): Deal;
  recordOf(id: bigint): Uint8Array | null;
  ids(shelf: Shelf, account: string, below: bigint | null): bigint[];
  account(account: string): Account;
  statement(account: string, skipped: bigint): Entry[];
  burnedOf(id: bigint): bigint;
  publishTerms(name: string, maxAmount: bigint, maxMonths: bigint, minPoints: bigint, rate: bigint,
    feeRate: bigint): null;
  withdrawTerms(): null;
  withdrawQuote(id: bigint): null;
  accept(id: bigint, maxRate: number): string;
  cancel(id: bigint): null;
  allowPayer(payer: string, isAllowed: boolean): null;
  setCurrency(currency: string, decimals: number): null;
  acceptAsset(asset: string): null;
  setRules(next: Rules): null;
  setScoring(scoring: string): null;
  suspend(account: string, isSuspended: boolean): null;
}

export interface Records {
  providers(): Provider[];
  consentOf(subject: string): Consent | null;
  consent(provider: string): null;
  withdrawConsent(): null;
  reader(): string | null;
  subjectsOf(provider: string, after: string | null): string[];
  status(provider: string, subject: string): Status;
  attest(subject: string, file: Uint8Array, figures: Figures): null;
  forget(subject: string): null;
  listProvider(provider: string, name: string): null;
  removeProvider(provider: string): null;
  setMarket(contract: string): null;
}

/** The contracts call a native asset by its symbol, and any other by its id. */
export interface Asset extends AssetInfo { name: string }

/** What every view needs; it is loaded once for each drawing. */
export interface World {
  overview: Overview;
  currency: Asset;
  assets: Asset[];
  lenders: Terms[];
  roles: string[];
}
