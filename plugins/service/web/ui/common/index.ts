// SPDX-License-Identifier: Apache-2.0
export * from './action.js';
export * from './assets.js';
export * from './contract-form.js';
export * from './controls.js';
export * from './frame.js';
export * from './icons.js';
export * from './language.js';
export * from './node.js';
export * from './notices.js';
export * from './query.js';
export * from './receipts.js';
export * from './router.js';
export * from './store.js';
export * from './tables.js';
export * from './terms.js';
export * from './trust.js';
export * from './values.js';
