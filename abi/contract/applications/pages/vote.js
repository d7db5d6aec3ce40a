import { button, card, contract, facts, form, h, newest, page, t, tag, time } from './kit.js';

const polls = contract('vote');

async function show(id) {
  const { question, options, voters, end } = await polls.ask('get', id);
  const choice = vtchain.account && (await polls.ask('choiceOf', id, vtchain.account));
  const total = options.reduce((sum, { votes }) => sum + votes, 0);
  const isOpen = Date.now() < end;
  const row = ({ text, votes }, index) => {
    const vote = button(t('Vote', '投票'), () => polls.call('vote', id, index), 'link');
    vote.ariaLabel = t(`Vote for ${text}`, `投票给${text}`);
    return h('div', {},
      h('header', {}, h('span', {}, text), choice === index && tag(t('Your vote', '您的选择')),
        h('strong', {}, votes), isOpen && choice === null && vote),
      h('progress', { max: total || 1, value: votes, ariaLabel: text }));
  };
  return card(question, tag(isOpen ? t('Open', '进行中') : t('Ended', '已结束')), options.map(row),
    facts([t('Voters', '投票人'), voters.length || t('Anybody', '任何人')], [t('Deadline', '截止时间'), time(end)]));
}

page({
  heading: () => [
    vtchain.app.title,
    t('Each account has one vote, and everybody can check the count.', '每个账户一票，计票结果人人可查。'),
  ],
  actions: () => form(t('Start a poll', '发起投票'), [
    { label: t('Question', '问题') },
    { label: t('Options, one on each line', '选项，每行一个'), type: 'lines' },
    { label: t('Voters’ addresses, one on each line', '投票人地址，每行一个'), type: 'lines', optional: true },
    { label: t('Duration in hours', '时长（小时）'), type: 'integer', value: 24 },
  ], (question, options, voters, hours) => polls.call('create', question, options, voters ?? [], hours), 'main'),
  body: async () => newest(await polls.ask('count'), show, t('There are no polls yet.', '暂无投票。')),
  errors: () => ({
    AlreadyVoted: t('This account has voted already.', '该账户已经投过票。'),
    NotAVoter: t('This account is not on the list of voters.', '该账户不在投票人名单中。'),
    Closed: t('The poll has ended.', '投票已结束。'),
    BadPoll: t('A poll has 2 to 10 options of up to 140 characters, up to 100 voters, and lasts at least an hour.',
      '投票须有 2 至 10 个选项（每项最多 140 个字符），最多 100 位投票人，且至少持续一小时。'),
  }),
});
