// SPDX-License-Identifier: Apache-2.0
import { useState } from 'preact/hooks';
import { Loaded, UserText, useQuery, useStore, type Parent } from '../common/index.js';
import type { Place } from './problems.js';
import { t } from './strings.js';
import { entries, open, report, textOf } from './workspace.js';

const HITS_MAX = 200;
const FILE_BYTES_MAX = 1 << 20;
const EXCERPT_CHARS = 120;

async function find(words: string, signal: AbortSignal) {
  const hits: (Place & { excerpt: string })[] = [];
  for (const entry of entries.value) {
    if (signal.aborted || hits.length >= HITS_MAX) break;
    if (entry.kind !== 'file' || entry.size! > FILE_BYTES_MAX) continue;
    // A file may be unreadable, or gone by now.
    (await textOf(entry).catch(() => '')).split('\n').forEach((text, index) => {
      const at = text.toLowerCase().indexOf(words.toLowerCase());
      if (at < 0 || hits.length >= HITS_MAX) return;
      const excerpt = text.slice(Math.max(0, at - 20)).trim().slice(0, EXCERPT_CHARS);
      hits.push({ path: entry.path, line: index + 1, excerpt });
    });
  }
  return hits;
}

/** A button that opens a file at a line. */
export function PlaceLink({ place: { path, line } }: { place: Place }) {
  return (
    <button type="button" class="link mono" onClick={() => report(open(path, line))}>
      <UserText text={`${path}:${line}`} />
    </button>
  );
}

function Hits({ words }: { words: string }) {
  const query = useQuery((signal) => find(words, signal), [words], useStore(entries));
  return (
    <Loaded query={query}>{(hits) => (
      <div class="hits">
        <p class="small muted" role="status">
          {t(hits.length < HITS_MAX ? 'hits' : 'firstHits', { count: hits.length })}
        </p>
        {hits.map((hit) => (
          <div><PlaceLink place={hit} /><code><UserText text={hit.excerpt} /></code></div>
        ))}
      </div>
    )}</Loaded>
  );
}

/** A search box. Its results take the place of the children. */
export function Search({ children }: Parent) {
  const [words, setWords] = useState('');
  return (
    <>
      <input id="search" type="search" aria-label={t('search')} placeholder={t('search')}
        value={words} onInput={(event) => setWords(event.currentTarget.value)} />
      {words.trim() ? <Hits words={words} /> : children}
    </>
  );
}
