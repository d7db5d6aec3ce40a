// SPDX-License-Identifier: Apache-2.0
import type { ApiAppVersion } from '@vtchain/client';
import { useState } from 'preact/hooks';
import { unpack } from '../apps/application.js';
import { download } from '../common/hosted.js';
import {
  Badge, Card, client, Facts, formatNumber, Hash, href, Loaded, Notice, useQuery, UserText,
} from '../common/index.js';
import { useApplicationOf, type ContractProps } from './contracts.js';
import { fetchPackage, sourceFiles, sourceOfImage, type SourceFile } from './package.js';
import type { ChainProps } from './parts.js';
import { t } from './strings.js';

const LINES_MAX = 5000;
const FILES_MAX = 500;

export function Source({ chain, contract }: ContractProps) {
  const { contract: address, package: id, runtime } = contract;
  const application = useApplicationOf(chain, address);
  const query = useQuery(async (signal) => {
    if (!id || !runtime || contract.status === 'retired') return null;
    const { code } = await fetchPackage(client(chain), address, id, signal);
    const claimed = sourceOfImage(code);
    const files = sourceFiles(claimed ?? code);
    return files?.length ? { files, isImage: claimed !== null } : null;
  }, [chain, address, id]);
  const mark = query.data && !query.data.isImage
    && <Badge tone="good" icon="check">{t('sourceVerified')}</Badge>;
  return (
    <Card title={t('source')} actions={mark}>
      <div class="stack">
        <Facts items={[
          [t('bytecode'), contract.bytecode],
          !!id && [t('packageHash'), <Hash value={id} full />],
          !!runtime && [t('runtimeHash'), <Hash value={runtime} full />],
        ]} />
        <Loaded query={query}>{(source) => source ? (
          <>
            {source.isImage
              ? <Notice title={t('image')}>{t('imageHelp')} {t('buildHelp')}</Notice>
              : <p class="muted">{t('sourceHelp')}</p>}
            <Files files={source.files} />
          </>
        ) : (
          <Notice title={t('compiled')}>
            <p>{t('buildHelp')}</p>
            {application && (
              <a href={href([chain, 'application', application, 'source'])}>{t('appSource')}</a>
            )}
          </Notice>
        )}</Loaded>
      </div>
    </Card>
  );
}

/** The archive that an application's publisher has stored beside its bundle. */
export function PublishedSource({ chain, version }: ChainProps & { version?: ApiAppVersion }) {
  const id = version?.source ?? '';
  const query = useQuery(async (signal) => !/[^0]/.test(id) ? null
    : [...unpack(await download(chain, id, signal), '')].map(([path, bytes]) => ({ path, bytes })),
  [chain, id]);
  const mark = query.data && <Badge tone="good" icon="check">{t('archiveVerified')}</Badge>;
  return (
    <Card title={t('source')} actions={mark}>
      <Loaded query={query}>{(files) => files
        ? <><p class="muted">{t('archiveHelp')}</p><Files files={files} /></>
        : <p class="empty">{t('noSource')}</p>}
      </Loaded>
    </Card>
  );
}

/** The contract's own file comes first, and is open. */
export function Files({ files }: { files: readonly SourceFile[] }) {
  const isMain = ({ path }: SourceFile) => /(^|\/)contract\.(?!ini$)\w+$/.test(path);
  const sorted = [...files.filter(isMain), ...files.filter((file) => !isMain(file))];
  return (
    <div>
      {sorted.slice(0, FILES_MAX).map((file, i) => <File file={file} isFirst={i === 0} />)}
      {files.length > FILES_MAX && <p class="muted">{t('cut', { count: FILES_MAX })}</p>}
    </div>
  );
}

function File({ file: { path, bytes }, isFirst }: { file: SourceFile; isFirst: boolean }) {
  const [isOpen, setOpen] = useState(isFirst);
  return (
    <details class="method" open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        <code><UserText text={path} /></code>{' '}
        <span class="muted small">{t('byteCount', { count: formatNumber(bytes.length) })}</span>
      </summary>
      {isOpen && <Listing bytes={bytes} />}
    </details>
  );
}

function Listing({ bytes }: { bytes: Uint8Array }) {
  if (bytes.includes(0)) return <p class="empty">{t('binaryFile')}</p>;
  const lines = new TextDecoder().decode(bytes).replace(/\n$/, '').split(/\r?\n/);
  return (
    <>
      <ol class="listing mono">
        {lines.slice(0, LINES_MAX).map((line) => <li><UserText text={line} /></li>)}
      </ol>
      {lines.length > LINES_MAX && <p class="muted">{t('cut', { count: LINES_MAX })}</p>}
    </>
  );
}
