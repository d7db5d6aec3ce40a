// Cars on their way into the register: a seller submits one, and the operator decides.
import { house, list, party } from './house.js';
import { button, card, facts, form, h, number, t, tag } from './kit.js';
import { gallery, upload } from './photos.js';

/** @import { Child } from './kit.js' */
/** @import { Car, Submission } from '../contracts/auction/model' */

/** @param {Car} [car] The description that the form replaces. */
export function carFields(car) {
  const hint = car ? t('They replace all present photographs.', '新照片将替换现有的全部照片。')
    : t('Storing them costs a deposit.', '存储照片需要支付押金。');
  return /** @type {const} */ ([
    { label: t('Make and model', '品牌型号'), value: car?.model },
    { label: t('Year', '年份'), type: 'integer', value: car?.year },
    { label: t('Kilometres', '里程（公里）'), type: 'integer', value: car?.kilometres },
    { label: t('Photographs', '照片'), type: 'images', optional: true, hint },
  ]);
}

/**
 * @param {[string, bigint, bigint, File[] | null]} values Those of `carFields`.
 * @param {Car['photos']} kept The photographs if none are chosen.
 */
export async function carFrom([model, year, kilometres, files], kept = []) {
  const photos = files ? await upload(files) : kept;
  return { model, year: Number(year), kilometres: Number(kilometres), photos };
}

export function submitButton() {
  const hint = t('The operator checks that the car is yours, and registers it.',
    '运营方核实车辆归属后将予以登记。');
  return form(t('Submit a car', '提交车辆'), [{ label: t('VIN', '车架号'), hint }, ...carFields()],
    async (vin, ...values) => house.call('submit', vin.toUpperCase(), await carFrom(values)),
    'main');
}

/** @param {Submission[]} submissions @param {(submission: Submission) => Child} actions */
function cards(submissions, actions) {
  return submissions.length > 0 && h('div', { className: 'cards' }, submissions.map((one) =>
    card(one.car.model, tag(t('Waits for the operator', '待运营方登记')), gallery(one.car),
      facts(
        [t('VIN', '车架号'), h('code', {}, one.vin)],
        [t('Year', '年份'), one.car.year],
        [t('Kilometres', '里程（公里）'), number(one.car.kilometres)],
        [t('Seller', '卖方'), party(one.owner, one.ownerName)]),
      h('footer', {}, actions(one)))));
}

/** @param {string} account */
export async function ownSubmissions(account) {
  return cards(await house.ask('listSubmissionsOf', account),
    ({ vin }) => button(t('Take it back', '撤回提交'), () => house.call('retract', vin)));
}

/** Registering sends the description that the operator has seen, which no later one can change. */
export async function allSubmissions() {
  const { rows, more } = await list('submissions', (/** @type {Submission[]} */ known) =>
    house.ask('listSubmissions', known.at(-1)?.owner, known.at(-1)?.vin));
  const hint = t('The seller reads it.', '卖方可以看到。');
  return [cards(rows, ({ vin, owner, car }) => [
    button(t('Register', '登记'), () => house.call('register', vin, owner, car), 'main'),
    form(t('Decline', '拒绝'), [{ label: t('Reason', '原因'), hint }],
      (reason) => house.call('decline', vin, owner, reason)),
  ]), more];
}
