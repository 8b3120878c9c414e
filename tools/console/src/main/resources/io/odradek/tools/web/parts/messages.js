// The message browser. The node reads for a moment and says what is left; a search goes on from here until it has a page.
import { amend, html, pause, post, useApi, useEvent, useLayoutEffect, useState } from '../core.js';
import { bytes, count, fromField, several, time, toField } from './format.js';
import { Dialog, Field, Form, Switch } from './forms.js';
import { Payload, glimpse } from './payload.js';
import { Loaded, Problem, Table } from './widgets.js';

const PAGE = 50;
const TAIL_ROWS = 200;
const FROM = { newest: 'Newest', oldest: 'Oldest', offset: 'Offset', time: 'Time' };

const Record = ({ topic, row: { partition, offset }, close }) => html`
  <${Dialog} large title="Partition ${partition}, offset ${count(offset)}" close=${close}>
    <${Loaded} from=${useApi('message', { topic, partition, offset }, 0)}>${(record) => record.unread ?? html`
      <div class="soft">
        ${time(record.timestamp)} · compression ${record.compression}${record.transactional && ' · of a transaction, which may be open or aborted'}
      </div>
      <${Payload} title="Key" part=${record.key} />
      <${Payload} title="Value" part=${record.value} />
      ${record.headers.length > 0 && html`
        <h3>Headers${record.moreHeaders && ` (the first ${record.headers.length})`}</h3>
        <dl class="facts code">${record.headers.map(({ name, value }) => html`<dt>${name}</dt><dd>${glimpse(value)}</dd>`)}</dl>`}`}
    <//>
  <//>`;

async function search(query, spans, show) {
  let found = { rows: [], scanned: 0, unreachable: [], rest: spans };
  do {
    const page = await post('messages', { ...query, spans: found.rest });
    const rows = [...found.rows, ...page.rows];
    const unreachable = [...found.unreachable, ...page.unreachable];
    found = { rows, unreachable, scanned: found.scanned + page.scanned, rest: page.rest, busy: page.rest !== '' && rows.length < PAGE };
  } while (show(found) && found.busy);
}

async function tail(query, _, show) {
  let found = { rows: [], scanned: 0 };
  do {
    try {
      const page = await post('messages', { ...query, from: 'newest', spans: found.tail });
      const skipped = found.skipped || Boolean(found.tail && page.rest);
      found = { ...page, rows: [...page.rows, ...found.rows].slice(0, TAIL_ROWS), scanned: found.scanned + page.scanned, skipped, rest: '', error: null };
      show(found);
    } catch (error) {
      if (error.status < 429) throw error;
      show({ error });
    }
    await pause(1000);
  } while (show({}));
}

function Query({ at, submit }) {
  const [from, setFrom] = useState(at.from);
  return html`
    <${Form} inline action="Search" submit=${(fields) => submit({ offset: null, ...fields, time: fromField(fields.time) })}>
      <${Field} half label="From" name="from" options=${FROM} initial=${from} onChange=${(event) => setFrom(event.target.value)} />
      ${from === 'offset' && html`<${Field} key="offset" half label="Offset" name="offset" inputmode="numeric" initial=${at.offset} required />`}
      ${from === 'time' && html`
        <${Field} key="time" label="Local time" name="time" type="datetime-local" step="1" initial=${toField(at.time ?? Date.now() - 3_600_000)} required />`}
      <${Field} half label="Partition" name="partition" inputmode="numeric" placeholder="All" initial=${at.partition} />
      <${Field} label="Key" name="key" type="search" placeholder="The whole key" initial=${at.key} />
      <${Field} half label="Key as" name="keyAs" options=${{ text: 'Text', hex: 'Hex' }} initial=${at.keyAs} />
      <${Field} label="Contains" name="contains" type="search" placeholder="Text in key or value" initial=${at.contains} />
    <//>`;
}

export function Messages({ at }) {
  // `pages` holds the spans at which each page after the first began.
  const [wish, setWish] = useState({ pages: [] });
  const [found, setFound] = useState({ rows: [] });
  const [opened, open] = useState();
  const { pages, live, stopped } = wish;
  const busy = found.busy && !stopped;
  useEvent('changed', () => live || setWish({ pages: [] }));
  useEvent('hashchange', () => setWish({ pages: [], live: live && !stopped }));
  useLayoutEffect(() => {
    if (stopped) return;
    let wanted = true;
    const show = (news) => {
      if (wanted) setFound((last) => ({ ...last, ...news }));
      return wanted;
    };
    setFound({ rows: [], scanned: 0, busy: !live });
    (live ? tail : search)(at, pages.at(-1), show).catch((error) => show({ error, busy: false }));
    return () => (wanted = false);
  }, [wish]);
  const columns = [
    { title: 'Offset', look: 'figure', cell: (row) => html`<button class="plain link" onClick=${() => open(row)}>${count(row.offset)}</button>` },
    { title: 'Partition', look: 'figure', cell: (row) => row.partition },
    { title: 'Local time', look: 'text-nowrap soft', cell: (row) => time(row.timestamp) },
    { title: 'Key', look: 'code clipped key', cell: (row) => !row.unread && glimpse(row.key) },
    { title: 'Value', look: 'code clipped value', cell: (row) => (row.unread ? html`<i class="text-warning-emphasis">${row.unread}</i>` : glimpse(row.value)) },
    { title: 'Size', look: 'figure wide soft', cell: (row) => bytes(row.value?.size) },
  ];
  return html`
    <section class="card p-3"><${Query} at=${at} submit=${amend} /></section>
    <${Problem} error=${found.error} />
    ${found.unreachable?.length > 0 && html`<div class="alert alert-warning">Not searched, for no leader answers: partition ${found.unreachable.join(', ')}.</div>`}
    <section class="card" aria-busy=${busy}>
      <div class="bar">
        <${Switch} label="Live tail" on=${live} set=${(on) => setWish({ pages: [], live: on, stopped: !on })} />
        <span class="soft me-auto">
          ${several(found.rows.length, 'message')} of ${count(found.scanned)} read${found.skipped && '; some were skipped to keep up'}
        </span>
        ${busy && html`<button class="btn quiet" onClick=${() => setWish({ pages, stopped: true })}>Stop</button>`}
        <div class="actions">
          <button class="btn quiet" disabled=${pages.length === 0} onClick=${() => setWish({ pages: pages.slice(0, -1) })}>Previous</button>
          <button class="btn quiet" disabled=${busy || !found.rest} onClick=${() => setWish({ pages: [...pages, found.rest] })}>Next</button>
        </div>
      </div>
      <${Table} stacked columns=${columns} rows=${found.rows} id=${(row) => `${row.partition}:${row.offset}`}
        empty=${live ? 'Waiting for messages…' : busy ? 'Searching…' : stopped || found.error ? 'The search was not finished.' : 'No message was found.'} />
    </section>
    ${opened && html`<${Record} topic=${at.topic} row=${opened} close=${() => open(null)} />`}`;
}
