// SPDX-License-Identifier: Apache-2.0
// Finds the places in the messages of compilers and tests, which all write `file:line`.

export interface Place {
  path: string;
  line: number;
}

export interface Problem {
  message: string;
  place?: Place;
  /** The arguments of the `npm install` that the message asks for: a folder, and packages. */
  install?: string[];
}

export function join(dir: string, name: string): string {
  return dir === '.' ? name : `${dir}/${name}`;
}

/**
 * A name may hold spaces, so it is matched against `paths`, the files that exist. A compiler names
 * them from the contract's folder `dir`, a test from the workspace, and a Java trace by their name.
 */
export function placesIn(text: string, dir: string, paths: readonly string[]) {
  const inside = paths.filter((path) => path.startsWith(join(dir, '')));
  const spellings = [
    ...inside.map((path) => [path, path]),
    ...inside.map((path) => [path.slice(join(dir, '').length), path]),
    ...inside.map((path) => [path.slice(path.lastIndexOf('/') + 1), path]),
  ].sort(([a], [b]) => b!.length - a!.length);
  return [...text.matchAll(/:(\d+)(?::\d+)?:? */g)].flatMap((match) => {
    const before = text.slice(0, match.index);
    const found = spellings.find(([name]) =>
      before.endsWith(name!) && /(^|[\s(]|\.\/)$/.test(before.slice(0, -name!.length)));
    const rest = text.slice(match.index + match[0].length);
    return found ? [{ place: { path: found[1]!, line: Number(match[1]) }, rest }] : [];
  });
}

/** One problem for each line that names a place; without any, one for the whole message. */
export function problemsOf(
  failure: { message: string; output?: string[] },
  dir: string,
  paths: readonly string[],
): Problem[] {
  const npm = /run: npm install((?: [@\w-][@\w./-]*(?<!\.))*)/i.exec(failure.message);
  const install = npm && [dir, ...npm[1]!.split(' ').filter((word) => /^[@\w]/.test(word))];
  const placed = (failure.output ?? [failure.message]).flatMap((line) => {
    const [first] = placesIn(line, dir, paths);
    if (!first) return [];
    const hasText = /^[^\s);]/.test(first.rest);
    return [{ place: first.place, message: hasText ? first.rest.replace(/^error: /, '') : line }];
  });
  const found: Problem[] = placed.length > 0 ? placed : [{ message: failure.message }];
  return install ? found.with(0, { ...found[0]!, install }) : found;
}
