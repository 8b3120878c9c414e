import { html, useApi } from '../core.js';
import { duration, word } from '../parts/format.js';
import { Head, List, Loaded, badge, figure, topicLink } from '../parts/widgets.js';
import { TopicTabs } from './topics.js';

const TONES = { MIRRORING: 'success', PAUSED: 'warning', FAILED: 'danger' };

const COLUMNS = [
  { title: 'Topic', look: 'name whole', cell: ({ topic, message }) => html`${topicLink(topic)}<div class="soft small">${message}</div>` },
  { title: 'Mirror', cell: ({ mirror }) => mirror },
  { title: 'State', cell: ({ state }) => badge(TONES[state] ?? 'secondary', word(state)) },
  figure('Partitions', 'partitions'),
  figure('Lag', 'lag'),
  { title: 'Behind for', look: 'figure', cell: ({ lagMs }) => duration(lagMs) },
  { title: 'Recovery point', look: 'figure', cell: ({ recoveryMs }) => duration(recoveryMs) },
];

export default ({ at }) => html`
  <${Head} title="Topics" note="Copies of other clusters' topics, which are read-only until stopped with kafka-cluster-mirrors.sh" />
  <${TopicTabs} current="mirrors" />
  <${Loaded} from=${useApi('mirrors', at, 5000)}>${(data) => html`
    ${data.problems.map(({ mirror, text }) => html`<div class="alert alert-warning">Mirror ${mirror}: ${text}</div>`)}
    ${data.fenced > 0 && html`<div class="alert alert-info">Topics that have moved to another cluster and refuse writes here: ${data.fenced}. kafka-cluster-mirrors.sh --describe lists them.</div>`}
    <${List} stacked data=${data} columns=${COLUMNS} id=${(row) => row.topic} filter="Filter by topic, mirror or state" empty="No topic is mirrored." />`}
  <//>`;
