import { href, html, useApi } from '../core.js';
import { count, time, word } from '../parts/format.js';
import { Head, List, Loaded, badge, figure, topicLink } from '../parts/widgets.js';
import { TopicTabs } from './topics.js';

const TONES = { ACTIVE: 'success', FAILING: 'danger', STOPPED: 'danger' };

// An active table has a problem if no worker runs.
const tone = ({ state, problem }) => (problem && TONES[state] !== 'danger' ? 'warning' : TONES[state] ?? 'secondary');

const COLUMNS = [
  { title: 'Table', look: 'name whole', cell: ({ table, problem }) => html`${table}<div class="soft small">${problem}</div>` },
  { title: 'Topic', look: 'name roomy', cell: ({ topic }) => topicLink(topic) },
  { title: 'State', cell: (row) => badge(tone(row), word(row.state)) },
  figure('Lag', 'lag'),
  { title: 'Workers', look: 'figure', cell: ({ workers, group }) => (workers ? html`<a href=${href('group', { group })}>${count(workers)}</a>` : count(workers)) },
  { title: 'Last commit', look: 'figure', cell: ({ committedMs }) => time(committedMs ?? -1).slice(0, 19) },
];

export default ({ at }) => html`
  <${Head} title="Topics" note="Iceberg tables of topics, which workers write with kafka-iceberg.sh --run" />
  <${TopicTabs} current="tables" />
  <${Loaded} from=${useApi('tables', at, 5000)}>${(data) => html`
    <${List} stacked data=${data} columns=${COLUMNS} id=${(row) => `${row.table} ${row.topic} ${row.state}`} filter="Filter by table, topic or state" empty="No topic has a table. The topic config iceberg.mode creates one." />`}
  <//>`;
