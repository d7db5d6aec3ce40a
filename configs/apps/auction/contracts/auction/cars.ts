// The register of cars. Each VIN has one title, which only a finished auction moves.
import { chain, event, map, type Address, type Int } from 'vtchain';
import { checkCar, checkText, checkVin } from './checks';
import { BadCar, CarExists, NoCar, NoSubmission, OnSale, TooManySubmissions } from './errors';
import type { Car, CarFile, NamedTitle, Sale, Submission, Title } from './model';
import { PAGE_SIZE, Participants } from './participants';

export class Cars extends Participants {
  protected cars = map<[string], Car>();
  protected titles = map<[string], Title>();
  /** The auction of each car that is on sale. */
  protected onSale = map<[string], Int>();
  /** By VIN and the negated number of the title, so that the newest comes first. */
  private history = map<[string, number], Title>();
  private garages = map<[Address, string], boolean>();
  /** Also by owner, so that a false claim to a VIN does not shut out the true one. */
  private submissions = map<[Address, string], Car>();

  private Described = event<{ vin: string; kilometres: number }>();
  private Titled = event<{ vin: string; owner: Address; number: number }>();
  private Submitted = event<{ vin: string; owner: Address; operator: Address }>();
  private Retracted = event<{ vin: string; owner: Address; operator: Address }>();
  private Declined = event<{ vin: string; owner: Address; reason: string }>();
  private Registered = event<{ vin: string; owner: Address }>();

  /** Asks the operator to register a car to the caller, or corrects that request. For sellers. */
  submit(vin: string, car: Car): void {
    const owner = chain.caller;
    this.requireRole('seller');
    this.requireNew(vin);
    checkCar(car);
    if (!this.submissions.has(owner, vin) && this.listSubmissionsOf(owner).length >= PAGE_SIZE) {
      throw new TooManySubmissions(`${PAGE_SIZE} of your cars wait for the operator already`);
    }
    this.submissions.set(owner, vin, car);
    this.Submitted.emit({ vin, owner, operator: recipient() });
  }

  /** Takes back a submission of the caller. */
  retract(vin: string): void {
    this.dropSubmission(chain.caller, vin);
    this.Retracted.emit({ vin, owner: chain.caller, operator: recipient() });
  }

  /** Refuses a submission. For the operator. */
  decline(vin: string, owner: Address, reason: string): void {
    this.requireOperator();
    checkText(reason, 'reason');
    this.dropSubmission(owner, vin);
    this.Declined.emit({ vin, owner, reason });
  }

  /** Registers a car to a participant, which also settles her submission. For the operator. */
  register(vin: string, owner: Address, car: Car): void {
    this.requireOperator();
    this.requireNew(vin);
    this.admitted(owner);
    this.storeCar(vin, car);
    this.storeTitle(vin, { owner, since: chain.time, number: 1 });
    this.submissions.delete(owner, vin);
    this.Registered.emit({ vin, owner });
  }

  /** Updates the description of a car that is not on sale. For the operator. */
  describe(vin: string, car: Car): void {
    this.requireOperator();
    this.requireOffSale(vin);
    const { kilometres } = this.carOf(vin);
    if (car.kilometres < kilometres) {
      throw new BadCar(`the kilometres cannot go back from ${kilometres}`);
    }
    this.storeCar(vin, car);
  }

  /** @view */
  car(vin: string): CarFile {
    const car = this.carOf(vin);
    const title = this.titleOf(vin);
    return { vin, car, title, ownerName: this.nameOf(title.owner), auction: this.onSale.get(vin) };
  }

  /**
   * The present and the earlier titles, the newest first. `after` is the number of one.
   * @view
   */
  listTitles(vin: string, after?: number): NamedTitle[] {
    const rows = this.history.entries({
      prefix: [vin], after: after === undefined ? undefined : [vin, -after], limit: PAGE_SIZE,
    });
    return [...rows].map(([, , title]) => ({ title, name: this.nameOf(title.owner) }));
  }

  /** @view */
  listCars(after?: string): string[] {
    return [...this.titles.entries({ after, limit: PAGE_SIZE })].map(([vin]) => vin);
  }

  /** @view */
  listCarsOf(owner: Address, after?: string): string[] {
    const rows = this.garages.entries({
      prefix: [owner], after: after === undefined ? undefined : [owner, after], limit: PAGE_SIZE,
    });
    return [...rows].map(([, vin]) => vin);
  }

  /**
   * For the operator. A page starts after this owner's submission of this VIN.
   * @view
   */
  listSubmissions(owner?: Address, vin?: string): Submission[] {
    this.requireInsight();
    const rows = this.submissions.entries({
      after: owner === undefined ? undefined : [owner, vin ?? ''], limit: PAGE_SIZE,
    });
    return [...rows].map((row) => this.submissionOf(...row));
  }

  /**
   * For the owner and the operator.
   * @view
   */
  listSubmissionsOf(owner: Address): Submission[] {
    if (owner !== chain.caller) this.requireInsight();
    const rows = this.submissions.entries({ prefix: [owner], limit: PAGE_SIZE });
    return [...rows].map((row) => this.submissionOf(...row));
  }

  protected carOf(vin: string): Car {
    return this.cars.get(vin) ?? noCar();
  }

  protected titleOf(vin: string): Title {
    return this.titles.get(vin) ?? noCar();
  }

  protected requireOffSale(vin: string): void {
    const id = this.onSale.get(vin);
    if (id !== undefined) throw new OnSale(`${vin} is on sale in auction ${id}`);
  }

  protected moveTitle(vin: string, owner: Address, sale: Sale): void {
    const previous = this.titleOf(vin);
    this.garages.delete(previous.owner, vin);
    this.storeTitle(vin, { owner, since: chain.time, number: previous.number + 1, sale });
  }

  private requireNew(vin: string): void {
    checkVin(vin);
    if (this.cars.has(vin)) throw new CarExists(`${vin} is registered already`);
  }

  private submissionOf(owner: Address, vin: string, car: Car): Submission {
    return { owner, vin, car, ownerName: this.nameOf(owner) };
  }

  private dropSubmission(owner: Address, vin: string): void {
    if (!this.submissions.has(owner, vin)) {
      throw new NoSubmission('no such submission waits for the operator');
    }
    this.submissions.delete(owner, vin);
  }

  private storeCar(vin: string, car: Car): void {
    checkCar(car);
    this.cars.set(vin, car);
    this.Described.emit({ vin, kilometres: car.kilometres });
  }

  private storeTitle(vin: string, title: Title): void {
    this.titles.set(vin, title);
    this.history.set(vin, -title.number, title);
    this.garages.set(title.owner, vin, true);
    this.Titled.emit({ vin, owner: title.owner, number: title.number });
  }
}

/** Who is told of submissions. An immutable contract has no owner, and then nobody is. */
function recipient(): Address {
  return chain.owner ?? chain.address;
}

function noCar(): never {
  throw new NoCar('no car with this VIN is registered');
}
