// Who may take part. The chain's registrar certifies an account with its roles, and the operator
// admits it under a name. Either of them can end that at any time.
import { chain, event, map, type Address } from 'vtchain';
import { checkText } from './checks';
import { NotAdmitted, NotCertified, NotOperator, Suspended } from './errors';
import type { Participant, Role, Standing } from './model';

/** The rows that a list returns at a time. The next page starts `after` the last of them. */
export const PAGE_SIZE = 24;

/** An account may have roles in other applications, which are not the auction's to show. */
const ROLES = ['operator', 'seller', 'bidder'];
/** A node runs a query as nobody only for those with the right `read`, who see all storage. */
const NOBODY = /^v[ts]1q{34}/;

export class Participants {
  private participants = map<[Address], Participant>();

  private Admitted = event<{ account: Address; name: string }>();
  private Suspension = event<{ account: Address; isSuspended: boolean }>();

  /** Admits a certified seller or bidder, or renames one. For the operator. */
  admit(account: Address, name: string): void {
    this.requireOperator();
    checkText(name, 'name');
    if (!chain.roles(account).some((role) => role === 'seller' || role === 'bidder')) {
      throw new NotCertified(`${account} has no valid certificate as a seller or a bidder`);
    }
    const isSuspended = this.participants.get(account)?.isSuspended ?? false;
    this.participants.set(account, { name, isSuspended });
    this.Admitted.emit({ account, name });
  }

  /** Suspends a participant, or ends that. For the operator. */
  suspend(account: Address, isSuspended: boolean): void {
    this.requireOperator();
    this.admitted(account).isSuspended = isSuspended;
    this.Suspension.emit({ account, isSuspended });
  }

  /**
   * For the account itself and the operator.
   * @view
   */
  standing(account: Address): Standing {
    if (account !== chain.caller) this.requireInsight();
    const { name, isSuspended = false } = this.participants.get(account) ?? {};
    const isOperator = this.isOperator(account);
    const roles = chain.roles(account).filter((role) => ROLES.includes(role));
    return { account, name, isSuspended, isOperator, roles };
  }

  /**
   * For the operator.
   * @view
   */
  listParticipants(after?: Address): Address[] {
    this.requireInsight();
    return [...this.participants.entries({ after, limit: PAGE_SIZE })].map(([account]) => account);
  }

  protected nameOf(account: Address): string | undefined {
    return this.participants.get(account)?.name;
  }

  protected admitted(account: Address): Participant {
    const participant = this.participants.get(account);
    if (!participant) throw new NotAdmitted(`the operator has not admitted ${account}`);
    return participant;
  }

  protected isEligible(account: Address, role: Role): boolean {
    return chain.roles(account).includes(role) && !this.admitted(account).isSuspended;
  }

  protected requireRole(role: Role): Participant {
    if (!chain.roles(chain.caller).includes(role)) {
      throw new NotCertified(
        `you have no valid certificate as a ${role}; it may have expired or been revoked`);
    }
    const participant = this.admitted(chain.caller);
    if (participant.isSuspended) throw new Suspended('the operator has suspended you');
    return participant;
  }

  protected requireOperator(): void {
    if (!this.isOperator(chain.caller)) throw new NotOperator('only the operator may do this');
  }

  protected requireInsight(): void {
    if (!NOBODY.test(chain.caller)) this.requireOperator();
  }

  private isOperator(account: Address): boolean {
    return account === chain.owner || chain.roles(account).includes('operator');
  }
}
