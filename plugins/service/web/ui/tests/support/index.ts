// SPDX-License-Identifier: Apache-2.0
export { checkAccessibility, checkOnPhone, screenshots } from './looks.js';
export { type Network, ON_HOSTS, PATIENCE_MS, until } from './network.js';
export { appTests, test } from './runner.js';
export { CONNECTION_ERRORS, type Session } from './session.js';
