// SPDX-License-Identifier: Apache-2.0
//
// Finds programs and npm packages.
import { existsSync } from 'node:fs';
import path from 'node:path';

/** @type {(name: string) => string[]} */
export const foldersIn = (name) => (process.env[name] ?? '').split(path.delimiter).filter(Boolean);

/**
 * Looks in the node_modules of the folder and of those above it, and then in NODE_PATH.
 * @param {string} folder
 * @param {string} name a package, or a file in one
 * @returns {string | undefined}
 */
export function findModule(folder, name) {
  const places = [];
  for (let at = path.resolve(folder); ; at = path.dirname(at)) {
    places.push(path.join(at, 'node_modules'));
    if (at === path.dirname(at)) break;
  }
  return [...places, ...foldersIn('NODE_PATH')].map((place) => path.resolve(place, name)).find(existsSync);
}
