// The photographs of cars, which are hosted files.
import { h, t } from './kit.js';

/** @import { Car } from '../contracts/auction/model' */

const PHOTOS_MAX = 8;
const SIDE_MAX = 1600;
const JPEG_QUALITY = 0.85;
const RENT_DAYS = 365;

/** @type {Map<string, Promise<string>>} */
const urls = new Map();

/** @param {Uint8Array} id */
function urlOf(id) {
  const hex = Array.from(id, (byte) => byte.toString(16).padStart(2, '0')).join('');
  const url = urls.get(hex) ?? vtchain.file(hex).then((bytes) => {
    // Browsers recognise every format of image by themselves, except SVG.
    const type = bytes[0] === '<'.charCodeAt(0) ? 'image/svg+xml' : '';
    return URL.createObjectURL(new Blob([bytes], { type }));
  });
  urls.set(hex, url);
  url.catch(() => urls.delete(hex));
  return url;
}

function placeholder() {
  return h('div', { className: 'photo' }, t('No photograph', '暂无照片'));
}

/** The page does not wait for it: a slow or missing file must not keep anybody from bidding.
 * @param {Car} car */
export function photo({ model, photos }, index = 0) {
  const id = photos[index];
  if (!id) return placeholder();
  const giveUp = () => image.replaceWith(placeholder());
  const image = h('img', { className: 'photo', alt: model, onerror: giveUp });
  urlOf(id).then((url) => (image.src = url), giveUp);
  return image;
}

/** @param {Car} car */
export function gallery(car) {
  const count = Math.max(car.photos.length, 1);
  return h('div', { className: 'gallery' }, Array.from({ length: count }, (_, i) => photo(car, i)));
}

/** Drawing it anew also drops the place and the camera that a phone records in the file.
 * @param {File} file */
async function shrink(file) {
  const image = await createImageBitmap(file).catch(() => {
    throw new Error(t(
      `${file.name} is not a JPEG, PNG or WebP picture.`, `${file.name} 不是 JPEG、PNG 或 WebP 图片。`));
  });
  const scale = Math.min(1, SIDE_MAX / Math.max(image.width, image.height));
  const canvas =
    new OffscreenCanvas(Math.ceil(image.width * scale), Math.ceil(image.height * scale));
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  const blob = await canvas.convertToBlob({ type: 'image/jpeg', quality: JPEG_QUALITY });
  return new Uint8Array(await blob.arrayBuffer());
}

/** Stores photographs, and returns their ids. @param {File[]} files */
export async function upload(files) {
  if (files.length > PHOTOS_MAX) {
    throw new Error(t(`Choose at most ${PHOTOS_MAX} photographs.`, `最多选择 ${PHOTOS_MAX} 张照片。`));
  }
  const ids = await vtchain.upload(await Promise.all(files.map(shrink)), { days: RENT_DAYS });
  return ids.map((id) => Uint8Array.from(id.match(/../g) ?? [], (pair) => parseInt(pair, 16)));
}
