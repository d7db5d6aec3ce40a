// Each way to mistake a package for storage. sdk.sh installs those in modules/.
import { cell } from 'vtchain';
import { invariant, measure, nextId, Pattern, Schema, settings, square, Store } from 'depot';
import * as depot from 'depot';
import Money from 'money';

const store = new Store();
const pattern = new Pattern('^a');
const schema = new Schema();
const configure = (options) => { options.digits = 4; }; // fails: alias
const tally = depot.makeTally();
Money.digits = 3;
depot.config({ strict: true });

// Depending on its version, esbuild turns this field into a variable.
class Tickets { static #last = 0; static next() { return ++Tickets.#last; } } // fails: private

export default class Packages {
  static methods = { use: '(how: string) -> int32', call: '(how: string)' };

  approved = cell('bool');
  log = new Store();

  use(how) { // fails: method
    if (how === 'setting') Money.digits = 4; // fails: setting
    if (how === 'alias') configure(settings);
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
    if (how === 'config') depot.config({ digits: 1 }); // fails: config
    if (how === 'locale') await depot.locale('de'); // fails: locale
    if (how === 'handler') [() => {}].forEach(depot.onError); // fails: handler
    if (how === 'closure') tally?.record(how); // fails: closure
    if (how === 'currency') Money.currency('EUR'); // fails: currency
    if (how === 'bound') depot.append(1); // fails: bound
    if (how === 'static') depot.Rates.set(2); // fails: static
    if (how === 'hidden') depot.limits.most = 2; // fails: hidden
    if (how === 'private') Tickets.next();
    if (how === 'enrol') invariant(depot.enrol(how)); // fails: enrol
    if (how === 'register') depot.register(how); // fails: register
    if (how === 'callback') depot.config({ report() {} }); // fails: callback
    if (how === 'receiver') Money.set({ digits: 5 }); // fails: receiver
    if (how === 'used') return depot.locale('fr'); // fails: used
    if (how !== 'harmless') return;
    depot.check('a');
    depot.warmUp();
    depot.prepare();
    depot.parse(1);
    Money.clone().set({ digits: 5 });
    Money.set({ digits: 5 });
    Money.set({ digits: 3 });
    square(2);
    measure('abc');
    depot.Rates.standard();
    depot.makeTally().record(how);
    depot.config({ strict: true });
    depot.locale('de');
    depot.locale('en');
    void depot.enrol(how);
  }
}
