import { amend, change, go, href, html, useApi } from '../core.js';
import { bytes, several } from '../parts/format.js';
import { Field, Form, Opens, Switch } from '../parts/forms.js';
import { health } from '../parts/health.js';
import { Head, LOAD, List, Loaded, Tabs, figure, topicLink } from '../parts/widgets.js';

const COLUMNS = [
  { title: 'Topic', look: 'name whole', sort: 'name', cell: ({ name }) => topicLink(name) },
  { title: 'State', cell: health },
  { ...figure('Partitions', 'partitions'), sort: 'partitions' },
  figure('Replicas', 'replicas', 'wide'),
  { ...LOAD.rate, sort: 'rate' },
  LOAD.growth,
  { ...LOAD.size, sort: 'size' },
];
const TIERED_COLUMNS = [...COLUMNS, { title: 'Remote size', look: 'figure', cell: ({ remoteBytes }) => bytes(remoteBytes) }];

const TABS = { topics: 'All', reassignments: 'Reassignments', mirrors: 'Mirrors', tables: 'Tables', deleted: 'Deleted' };

export const TopicTabs = ({ current }) => html`<${Tabs} of=${TABS} current=${current} link=${href} />`;

async function create(fields) {
  const topic = fields.topic.trim();
  await change('topics', { ...fields, topic }, `Created ${topic}.`);
  go('topic', { topic });
}

export default function Topics({ at }) {
  const topics = useApi('topics', at);
  const toggle = (label, field) => html`<${Switch} label=${label} on=${at[field]} set=${(on) => amend({ [field]: on || null, page: null })} />`;
  return html`
    <${Head} title="Topics" note=${topics.data && several(topics.data.total, 'topic')}>
      <${Opens} label="Create topic">${() => html`
        <${Form} action="Create" submit=${create}>
          <${Field} label="Name" name="topic" required />
          <${Field} half label="Partitions" name="partitions" inputmode="numeric" placeholder="Default" />
          <${Field} half label="Replication factor" name="replicas" inputmode="numeric" placeholder="Default" />
          <${Field} label="Configs" name="configs" rows="3" placeholder="cleanup.policy=compact" hint="One name=value on each line." />
        <//>`}
      <//>
    <//>
    <${TopicTabs} current="topics" />
    <${Loaded} from=${topics}>${(data) => html`
      <${List} stacked data=${data} columns=${data.rows.some((row) => row.remoteBytes != null) ? TIERED_COLUMNS : COLUMNS} id=${(topic) => topic.name} filter="Filter topics">
        ${toggle('Only unhealthy', 'unhealthy')}${toggle('With internal', 'internal')}
      <//>`}
    <//>`;
}
