import { announce, change, go, html, post, useApi, useEvent, useState } from '../core.js';
import { bytes, duration, several, time } from '../parts/format.js';
import { Field, Form, Opens } from '../parts/forms.js';
import { Head, List, Loaded, badge, figure } from '../parts/widgets.js';
import { TopicTabs } from './topics.js';

function Restore({ name, address, lost }) {
  async function restore(fields) {
    const topic = fields.topic.trim();
    await change('deleted/restore', { ...fields, address, topic }, `Restored ${topic}.`);
    go('topic', { topic });
  }
  return html`
    <${Form} action="Restore topic" submit=${restore}>
      <${Field} label="Name" name="topic" initial=${name} required hint="If the name is in use again, choose another." />
      <${Field} label="Configs to override" name="configs" rows="2" placeholder="retention.ms=-1"
        hint="The topic returns with its records, configs and group offsets. Its retention applies again at once." />
      ${lost > 0 && html`
        <label class="alert alert-warning">
          <input class="form-check-input me-2" type="checkbox" name="acceptDataLoss" value="true" required />
          Accept the loss of records in ${several(lost, 'partition')} without a complete replica
        </label>`}
    <//>`;
}

async function purge(name, fields) {
  const { pending } = await post('deleted/purge', fields);
  announce('changed', `Purged ${name}.`);
  announce('purged', { name, pending });
}

const Purge = ({ name, address, partitions, deletedMs, close }) => html`
  <${Form} danger action="Purge topic" submit=${({ confirm }) => purge(name, { address, confirm }).then(close)}>
    <p>All records in the ${several(partitions, 'partition')} of the topic that was deleted at ${time(deletedMs).slice(0, 19)} will be lost. This cannot be undone.</p>
    <${Field} label="The topic's name" name="confirm" required hint="A live topic with this name is not affected." />
  <//>`;

const COLUMNS = [
  { title: 'Topic', look: 'name whole', cell: ({ name }) => name },
  { title: 'State', cell: ({ status, lost, offline }) => badge(lost ? 'danger' : offline ? 'warning' : 'secondary', status) },
  figure('Partitions', 'partitions'),
  { title: 'Size', look: 'figure', cell: ({ size }) => bytes(size) },
  { title: 'Deleted', look: 'figure', cell: ({ deletedMs }) => time(deletedMs).slice(0, 19) },
  { title: 'Expires in', look: 'figure', cell: ({ remainingMs }) => duration(remainingMs) },
  {
    look: 'figure',
    cell: (topic) => html`
      <${Opens} label="Restore" title="Restore ${topic.name}" look="plain link me-3">${() => html`<${Restore} ...${topic} />`}<//>
      <${Opens} label="Purge" title="Purge ${topic.name}" look="plain link">${(close) => html`<${Purge} ...${topic} close=${close} />`}<//>`,
  },
];

const policy = ({ retentionMs }) => (retentionMs > 0
  ? `A deleted topic can be restored for ${duration(retentionMs)}, unless a broker needs the disk space`
  : 'Deleted topics are not retained: see deleted.topic.retention.ms');

export default function Deleted({ at }) {
  const deleted = useApi('deleted', at, 5000);
  const [purged, setPurged] = useState();
  useEvent('purged', ({ detail }) => setPurged(detail));
  return html`
    <${Head} title="Topics" note=${deleted.data && policy(deleted.data)} />
    <${TopicTabs} current="deleted" />
    ${purged && html`<div class="alert alert-warning">Copies of ${purged.name} remain for now:<ul class="mb-0">${purged.pending.map((line) => html`<li>${line}</li>`)}</ul></div>`}
    <${Loaded} from=${deleted}>${(data) => html`
      ${data.warning && html`<div class="alert alert-warning">${data.warning}</div>`}
      <${List} stacked data=${data} columns=${COLUMNS} id=${(topic) => topic.address} filter="Filter deleted topics" empty="There is no topic to restore." />`}
    <//>`;
}
