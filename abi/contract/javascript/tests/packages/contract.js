// Each way to mistake a package for storage. sdk.sh installs those in modules/.
import { cell } from 'vtchain';
import { invariant, measure, nextId, Pattern, Schema, square, Store } from 'depot';
import * as depot from 'depot';
import Money from 'money';

const store = new Store();
const pattern = new Pattern('^a');
const schema = new Schema();
const tally = depot.makeTally();
Money.digits = 3;

// Depending on its version, esbuild turns this field into a variable.
class Tickets { static #last = 0; static next() { return ++Tickets.#last; } } // fails: private

export default class Packages {
  static methods = { use: '(how: string) -> int32', call: '(how: string)' };

  approved = cell('bool');
  log = new Store();

  use(how) { // fails: method
    if (how === 'setting') Money.digits = 4; // fails: setting
    if (how === 'held') store.append(1);
    if (how === 'field') this.log.append(1);
    if (how === 'counter') nextId(); // fails: counter
    if (how === 'serial') Money.serial(); // fails: serial
    if (how === 'tested') invariant(this.approved); // fails: tested
    if (how === 'local') new Store().append(1);
    if (how === 'caches') return pattern.test('a') + schema.parse(1) + square(2) + measure('abc');
    return store.size + Money.digits;
  }

  async call(how) {
    if (how === 'locale') await depot.locale('de'); // fails: locale
    if (how === 'closure') tally?.record(how); // fails: closure
    if (how === 'currency') Money.currency('EUR'); // fails: currency
    if (how === 'hidden') depot.limits.most = 2; // fails: hidden
    if (how === 'private') Tickets.next();
    if (how === 'used') return depot.locale('fr');
    if (how !== 'harmless') return;
    depot.check('a');
    depot.warmUp();
    square(2);
    measure('abc');
    depot.makeTally().record(how);
    depot.locale('de');
    depot.locale('en');
  }
}
