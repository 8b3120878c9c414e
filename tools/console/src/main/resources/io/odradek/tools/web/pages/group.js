import { change, get, href, html, useApi, useRef, useState } from '../core.js';
import { Answer } from '../parts/findings.js';
import { count, fromField, several, toField } from '../parts/format.js';
import { Field, Form, Opens } from '../parts/forms.js';
import { Plot } from '../parts/plot.js';
import { Settings } from '../parts/settings.js';
import { Head, List, Loaded, Table, Tabs, Tiles, figure, topicLink } from '../parts/widgets.js';
import { groupState, totalLag } from './groups.js';

const TABS = { offsets: 'Offsets', configs: 'Configs', explain: 'Explain' };
const TARGETS = { earliest: 'Earliest', latest: 'Latest', time: 'A time', offset: 'An offset', shift: 'The current offset, shifted' };
const PLAN = [{ title: 'Partition', look: 'name', cell: (row) => `${row.topic}-${row.partition}` }, figure('Now', 'from'), figure('New', 'to')];

const nextMessage = ({ topic, partition, committed: offset }) => offset == null ? '–'
  : html`<a title="The messages it reads next" href=${href('topic', { topic, tab: 'messages', partition, from: 'offset', offset })}>${count(offset)}</a>`;

const COLUMNS = [
  { title: 'Topic', look: 'name whole', sort: 'name', cell: ({ topic }) => topicLink(topic) },
  figure('Partition', 'partition'),
  { title: 'Committed', look: 'figure', cell: nextMessage },
  figure('End offset', 'end'),
  { ...figure('Lag', 'lag'), sort: 'lag' },
  { title: 'Member', look: 'name wide soft', cell: (row) => row.member ?? '–' },
];

function Reset({ group, close }) {
  const [to, setTo] = useState();
  const [preview, setPreview] = useState();
  const edits = useRef(0);
  function edited() {
    edits.current++;
    setPreview(null);
  }
  async function plan(fields) {
    const before = edits.current;
    const answer = await get('group/reset', { group, ...fields, time: fromField(fields.time) });
    if (edits.current === before) setPreview(answer);
  }
  const reset = () => change('group/reset', { group, plan: preview.plan }, `Reset the offsets of ${group}.`).then(close);
  return html`
    <${Form} action="Preview" submit=${plan} onInput=${edited}>
      <${Field} label="Reset to" name="to" options=${TARGETS} onChange=${(event) => setTo(event.target.value)} />
      ${to === 'time' && html`<${Field} key=${to} label="Local time" name="time" type="datetime-local" step="1" initial=${toField(Date.now() - 3_600_000)} required />`}
      ${to === 'offset' && html`<${Field} key=${to} label="Offset" name="offset" inputmode="numeric" required />`}
      ${to === 'shift' && html`<${Field} key=${to} label="Shift by" name="shift" required hint="1 skips a message; -100 reads a hundred again." />`}
      <${Field} label="Topic" name="topic" placeholder="All that the group has offsets of" hint="A name, or a name and partitions, as in orders:0,2." />
    <//>
    ${preview && html`
      <${Form} danger action="Reset ${several(preview.total, 'partition')}" submit=${reset}>
        <section class="card mt-3"><${Table} columns=${PLAN} rows=${preview.rows} /></section>
        ${preview.total > preview.rows.length && html`<p class="soft">And ${count(preview.total - preview.rows.length)} more.</p>`}
      <//>`}`;
}

const Offsets = ({ at }) => html`
  <${Loaded} from=${useApi('group', at)}>${(data) => html`
    <${Tiles} of=${{ State: groupState(data), Lag: totalLag(data), Members: count(data.members), Coordinator: `Broker ${data.coordinator}` }} />
    <${Plot} title="Lag" at=${data.sampledAt} value=${data.partial ? null : data.lag} format=${count} />
    <${List} stacked data=${data} columns=${COLUMNS} filter="Filter by topic or member" empty="The group has no offsets and no assignment." />
    <div class="soft small">${data.type} protocol${data.assignor && `, assignor ${data.assignor}`}</div>`}
  <//>`;

export default function Group({ at }) {
  const { group, tab = 'offsets' } = at;
  return html`
    <${Head} title=${group} note="Group">
      <${Opens} label="Reset offsets">${(close) => html`<${Reset} group=${group} close=${close} />`}<//>
    <//>
    <${Tabs} of=${TABS} current=${tab} link=${(other) => href('group', { group, tab: other })} />
    ${tab === 'offsets' && html`<${Offsets} at=${at} />`}
    ${tab === 'configs' && html`<${Settings} type="group" name=${group} at=${at} />`}
    ${tab === 'explain' && html`<${Answer} question=${{ about: 'group', group }} />`}`;
}
