// SPDX-License-Identifier: Apache-2.0

const paths = {
  bell: 'M6 17v-6a6 6 0 0112 0v6l2 1H4zM10 21h4',
  check: 'M5 12.5l4.5 4.5L19 7.5',
  close: 'M6 6l12 12M18 6L6 18',
  copy: 'M9 9h11v11H9zM5 15H4V4h11v1',
  download: 'M12 4v11M7 11l5 5 5-5M5 20h14',
  info: 'M12 3a9 9 0 100 18 9 9 0 000-18M12 11v5M12 8v.01',
  key: 'M8 11a4 4 0 100 8 4 4 0 000-8M11 12l8-8M16 7l3 3',
  lock: 'M5 11h14v9H5zM8 11V8a4 4 0 018 0v3',
  moon: 'M20 14A8 8 0 1110 4a6.5 6.5 0 0010 10',
  person: 'M12 4a4 4 0 100 8 4 4 0 000-8M5 20a7 5.5 0 0114 0',
  plus: 'M12 5v14M5 12h14',
  search: 'M11 4a7 7 0 100 14 7 7 0 000-14M16 16l4 4',
  shield: 'M12 3l8 3v6c0 4-3 7.5-8 9-5-1.5-8-5-8-9V6zM8.5 12l2.5 2.5 4.5-5',
  signedIn: 'M9 4a4 4 0 100 8 4 4 0 000-8M2 20a7 5.5 0 0114 0M16 11l2 2 4-4',
  sun: 'M12 8a4 4 0 100 8 4 4 0 000-8M12 2v2M12 20v2M2 12h2M20 12h2M5 5l1 1M18 18l1 1'
    + 'M5 19l1-1M18 6l1-1',
  warning: 'M12 4l9 16H3zM12 10v4M12 17v.01',
};

export type IconName = keyof typeof paths;

/** A decoration; the text or the label beside it carries the meaning. */
export function Icon({ name }: { name: IconName }) {
  return <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d={paths[name]} /></svg>;
}
