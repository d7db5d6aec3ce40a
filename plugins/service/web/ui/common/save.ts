// SPDX-License-Identifier: Apache-2.0

/** Offers a text as a download. */
export function saveFile(name: string, text: string, type = 'application/octet-stream'): void {
  const href = URL.createObjectURL(new Blob([text], { type }));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  // The browser reads the data after the click has returned.
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
