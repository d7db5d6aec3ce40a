// SPDX-License-Identifier: Apache-2.0
export { checkAccessibility, screenshots } from './looks.js';
export { type Network, PATIENCE_MS, until } from './network.js';
export { appTests, test } from './runner.js';
export { CONNECTION_ERRORS, type Session } from './session.js';
