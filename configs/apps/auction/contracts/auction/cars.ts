// The register of cars. Each VIN has one title, which only a finished auction moves.
import { chain, event, map, type Address, type Int } from 'vtchain';
import { checkCar, checkVin } from './checks';
import { BadCar, CarExists, NoCar, OnSale } from './errors';
import type { Car, CarFile, NamedTitle, Sale, Title } from './model';
import { PAGE_SIZE, Participants } from './participants';

export class Cars extends Participants {
  protected cars = map<[string], Car>();
  protected titles = map<[string], Title>();
  /** The auction of each car that is on sale. */
  protected onSale = map<[string], Int>();
  /** By VIN and the negated number of the title, so that the newest comes first. */
  private history = map<[string, number], Title>();
  private garages = map<[Address, string], boolean>();

  private Described = event<{ vin: string; kilometres: number }>();
  private Titled = event<{ vin: string; owner: Address; number: number }>();

  /** Registers a car to a participant. For the operator. */
  register(vin: string, owner: Address, car: Car): void {
    this.requireOperator();
    checkVin(vin);
    if (this.cars.has(vin)) throw new CarExists(`${vin} is registered already`);
    this.admitted(owner);
    this.storeCar(vin, car);
    this.storeTitle(vin, { owner, since: chain.time, number: 1 });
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

function noCar(): never {
  throw new NoCar('no car with this VIN is registered');
}
