import { change, go, href, html, useApi } from '../core.js';
import { Answer } from '../parts/findings.js';
import { byteRate, bytes, count, rate } from '../parts/format.js';
import { Field, Form, Opens } from '../parts/forms.js';
import { Messages } from '../parts/messages.js';
import { Plot } from '../parts/plot.js';
import { Produce } from '../parts/produce.js';
import { Settings } from '../parts/settings.js';
import { Head, LOAD, List, Loaded, Tabs, Tiles, badge, figure, health } from '../parts/widgets.js';

const TABS = { partitions: 'Partitions', messages: 'Messages', configs: 'Configs', explain: 'Explain' };

function Partitions({ at }) {
  const { topic } = at;
  const columns = [
    { title: 'Partition', cell: ({ partition }) => html`<a href=${href('topic', { topic, tab: 'messages', partition })}>${partition}</a>` },
    { title: 'Leader', cell: ({ leader, partition }) => leader ?? html`<a href=${href('explain', { about: 'topic', topic, partition })}>${badge('danger', 'None: why?')}</a>` },
    { title: 'Replicas', cell: ({ replicas, isr }) => replicas.map((id) => (isr.includes(id) ? badge('secondary', id) : badge('warning', `${id} out of sync`))) },
    figure('Start offset', 'start', 'wide'),
    figure('End offset', 'end'),
    LOAD.rate,
    LOAD.size,
  ];
  return html`
    <${Loaded} from=${useApi('topic', at)}>${(data) => html`
      <${Tiles} of=${{ State: health(data.topic), Partitions: count(data.total), 'Replication factor': data.topic.replicas, 'Size on leaders': bytes(data.topic.load.size) }} />
      <div class="pair">
        <${Plot} title="Messages per second" at=${data.sampledAt} value=${data.topic.load.rate} format=${rate} />
        <${Plot} title="Growth on leaders" at=${data.sampledAt} value=${data.topic.load.byteRate} format=${byteRate} />
      </div>
      <${List} stacked data=${data} columns=${columns} />
      <div class="soft small">Topic id ${data.id}</div>`}
    <//>`;
}

export default function Topic({ at }) {
  const { topic, tab = 'partitions' } = at;
  return html`
    <${Head} title=${topic} note="Topic">
      <${Opens} label="Delete" title="Delete ${topic}" look="btn quiet">${() => html`
        <${Form} danger action="Delete topic" submit=${(fields) => change('topic/delete', { topic, ...fields }, `Deleted ${topic}.`).then(() => go('topics'))}>
          <${Field} label="The topic's name" name="confirm" required hint="All its messages are deleted. This cannot be undone." />
        <//>`}
      <//>
      <${Opens} label="Produce" title="Produce to ${topic}">${(close) => html`<${Produce} topic=${topic} close=${close} />`}<//>
    <//>
    <${Tabs} of=${TABS} current=${tab} link=${(other) => href('topic', { topic, tab: other })} />
    ${tab === 'partitions' && html`<${Partitions} at=${at} />`}
    ${tab === 'messages' && html`<${Messages} at=${at} />`}
    ${tab === 'configs' && html`<${Settings} type="topic" name=${topic} at=${at} />`}
    ${tab === 'explain' && html`<${Answer} question=${{ about: 'topic', topic }} />`}`;
}
