// Each way to mistake a package for storage. sdk.sh installs those in modules/.
import { cell } from 'vtchain';
import { invariant, measure, nextId, Pattern, Schema, settings, square, Store } from 'depot';
import Money from 'money';

const store = new Store(); // fails: held
const pattern = new Pattern('^a');
const schema = new Schema();
const configure = (options) => { options.digits = 4; };
Money.digits = 3;

export default class Packages {
  static methods = { use: '(how: string) -> int32' };

  approved = cell('bool');
  log = new Store(); // fails: field

  use(how) {
    if (how === 'setting') Money.digits = 4; // fails: setting
    if (how === 'alias') configure(settings); // fails: alias
    if (how === 'held') store.append(1);
    if (how === 'field') this.log.append(1);
    if (how === 'counter') nextId(); // fails: counter
    if (how === 'serial') Money.serial(); // fails: serial
    if (how === 'tested') invariant(this.approved); // fails: tested
    if (how === 'local') new Store().append(1);
    if (how === 'caches') return pattern.test('a') + schema.parse(1) + square(2) + measure('abc');
    return store.size + Money.digits;
  }
}
