// SPDX-License-Identifier: Apache-2.0
import {
  Card, catalogue, client, Frame, Heading, Loaded, start, Table, useQuery,
} from '../common/index.js';

const t = catalogue({
  explorer: ['Explorer', '浏览器'],
  chains: ['Chains', '链'],
  name: ['Name', '名称'],
  height: ['Height', '高度'],
});

start(() => {
  const chains = useQuery((signal) => client().call('chain.list', {}, { signal }), []);
  return (
    <Frame name={t('explorer')} withToken>
      <Heading title={t('chains')} />
      <Card flush>
        <Loaded query={chains}>{(rows) => (
          <Table label={t('chains')} rows={rows} columns={[
            { title: t('name'), cell: (row) => row.name },
            { title: t('height'), cell: (row) => row.height, isNumeric: true },
          ]} />
        )}</Loaded>
      </Card>
    </Frame>
  );
});
