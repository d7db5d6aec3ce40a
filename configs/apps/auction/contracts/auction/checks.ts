// Checks of input that need no storage.
import { chain } from 'vtchain';
import { BadCar, BadTerms, BadText, BadVin } from './errors';
import type { Car, Terms } from './model';

const TEXT_MAX = 60;
const PHOTOS_MAX = 8;
const FILE_ID_BYTES = 32;
const FIRST_YEAR = 1900;
const SECONDS_MIN = 5;
const SECONDS_MAX = 90 * 86_400;
const EXTENSION_MAX = 3600;
/** Leaves room to add a step to any price. */
const PRICE_MAX = 10n ** 36n;

/** A character's value in the check digit is its place here, modulo 10. */
const VIN_VALUES = '0123456789.ABCDEFGH..JKLMN.P.R..STUVWXYZ';
const VIN_WEIGHTS = [8, 7, 6, 5, 4, 3, 2, 10, 0, 9, 8, 7, 6, 5, 4, 3, 2];

export function checkText(text: string, what: string): void {
  if (text.trim() === '' || [...text].length > TEXT_MAX || /[\p{Cc}\p{Cf}]/u.test(text)) {
    throw new BadText(`the ${what} must be one line of 1 to ${TEXT_MAX} visible characters`);
  }
}

/** Makers in North America (1 to 5) and China (L) must use the check digit; others need not. */
export function checkVin(vin: string): void {
  if (!/^[0-9A-HJ-NPR-Z]{17}$/.test(vin)) {
    throw new BadVin('a VIN has 17 digits and capital letters, without I, O and Q');
  }
  const sum = VIN_WEIGHTS.reduce(
    (total, weight, i) => total + weight * (VIN_VALUES.indexOf(vin.charAt(i)) % 10), 0);
  if (/^[1-5L]/.test(vin) && vin.charAt(8) !== '0123456789X'.charAt(sum % 11)) {
    throw new BadVin('the ninth character does not match the others; look for a typing error');
  }
}

export function checkCar({ model, year, kilometres, photos }: Car): void {
  const lastYear = new Date(Number(chain.time)).getUTCFullYear() + 1;
  checkText(model, 'model');
  if (year < FIRST_YEAR || year > lastYear) {
    throw new BadCar(`the year must be from ${FIRST_YEAR} to ${lastYear}`);
  }
  if (kilometres < 0) throw new BadCar('the kilometres cannot be negative');
  if (photos.length > PHOTOS_MAX || photos.some((id) => id.length !== FILE_ID_BYTES)) {
    throw new BadCar(`the photos are at most ${PHOTOS_MAX} ids from \`vtchain file put\``);
  }
}

export function checkTerms({ start, reserve, step, buyNow, seconds, extension }: Terms): void {
  if (start < 1n || step < 1n) throw new BadTerms('the start and the step must be above zero');
  if (reserve < start) throw new BadTerms('the reserve cannot be below the start');
  if (buyNow !== undefined && buyNow < reserve) {
    throw new BadTerms('the buy-now price cannot be below the reserve');
  }
  if ((buyNow ?? reserve) > PRICE_MAX || step > PRICE_MAX) {
    throw new BadTerms('a price can be at most 10^36 smallest units');
  }
  if (seconds < SECONDS_MIN || seconds > SECONDS_MAX) {
    throw new BadTerms('an auction lasts from 5 seconds to 90 days');
  }
  if (extension < 0 || extension > EXTENSION_MAX) {
    throw new BadTerms(`the extension is from 0 to ${EXTENSION_MAX} seconds`);
  }
}
