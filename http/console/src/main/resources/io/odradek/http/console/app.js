// The frame around the pages: session, navigation, keys.
import { announce, go, href, html, render, route, useApi, useEffect, useEvent, useLayoutEffect, useState } from './core.js';
import { Dialog } from './parts/forms.js';
import { ClusterHealth } from './parts/health.js';
import { SignInForm, signOut } from './parts/sign-in.js';
import { Problem } from './parts/widgets.js';
import './pages/cluster.js';

const MENU = [
  { page: 'cluster', title: 'Cluster', key: 'c', icon: 'M2 10h4l2-6 4 12 2-6h4' },
  { page: 'brokers', title: 'Brokers', key: 'b', icon: 'M3 3h14v5H3zM3 12h14v5H3zM6 5.5h.1M6 14.5h.1', below: ['broker'] },
  { page: 'quorum', title: 'Quorum', key: 'r', icon: 'M8 3h4v4H8zM2 13h4v4H2zM14 13h4v4h-4zM8 7l-4 6M12 7l4 6M6 15h8' },
  { page: 'topics', title: 'Topics', key: 't', icon: 'M2 6l8-4 8 4-8 4zM2 10l8 4 8-4M2 14l8 4 8-4', below: ['topic', 'reassignments', 'mirrors', 'tables', 'deleted'] },
  { page: 'schemas', title: 'Schemas', key: 's', icon: 'M8 3H7a2 2 0 00-2 2v3l-2 2 2 2v3a2 2 0 002 2h1M12 3h1a2 2 0 012 2v3l2 2-2 2v3a2 2 0 01-2 2h-1', below: ['subject'], needs: 'schemas' },
  { page: 'groups', title: 'Groups', key: 'g', icon: 'M2 10h15M7 10V4h10M7 10v6h10M15 2l2 2-2 2M15 8l2 2-2 2M15 14l2 2-2 2', below: ['group'] },
  { page: 'transactions', title: 'Transactions', key: 'x', icon: 'M3 7h13M13 4l3 3-3 3M17 13H4M7 10l-3 3 3 3' },
  { page: 'configs', title: 'Configs', key: 'o', icon: 'M3 5h14M3 10h14M3 15h14M7 3v4M13 8v4M8 13v4' },
  { page: 'users', title: 'Users', key: 'u', icon: 'M7 6a3 3 0 106 0 3 3 0 10-6 0M4 17a6 5 0 0112 0' },
  { page: 'acls', title: 'ACLs', key: 'a', icon: 'M4 9h12v8H4zM7 9V6a3 3 0 016 0v3' },
  { page: 'quotas', title: 'Quotas', key: 'q', icon: 'M3 16a8 8 0 1114 0zM10 13l3-5' },
  { page: 'history', title: 'History', key: 'h', icon: 'M3 10a7 7 0 1014 0 7 7 0 10-14 0M10 6v4l3 2' },
  { page: 'explain', title: 'Explain', key: 'e', icon: 'M3 3h14v11H9l-4 4v-4H3zM7 7h6M7 10h4' },
];
const KEYS = [['/', 'Filter or search'], ['j k', 'Next and previous row'], ['Enter', 'Open'], ['Esc', 'Leave a field or a dialog']];

let afterG = false;

function onKey(event, menu, help) {
  if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector('dialog[open]')) return;
  if (event.target.matches('input:not([type=checkbox]), select, textarea')) {
    if (event.key !== 'Escape') return;
    event.preventDefault();
    return event.target.blur();
  }
  const target = afterG && menu.find((entry) => entry.key === event.key);
  afterG = !afterG && event.key === 'g';
  if (target) go(target.page);
  else if (event.key === '/') document.querySelector('main [type=search]')?.focus();
  else if (event.key === '?') help();
  else if (event.key === 'j' || event.key === 'k') {
    const rows = [...document.querySelectorAll('main tbody tr')].map((row) => row.querySelector('a, button')).filter(Boolean);
    rows[rows.indexOf(document.activeElement) + (event.key === 'j' ? 1 : -1)]?.focus();
  } else return;
  event.preventDefault();
}

function Page({ page, at, session }) {
  const [{ View, error }, setLoaded] = useState({});
  useLayoutEffect(() => {
    import(`./pages/${page}.js`).then(
      (module) => setLoaded({ View: module.default }),
      () => setLoaded({ error: new Error('This page could not be loaded: see whether the node runs, and reload.') }));
  }, []);
  return View ? html`<${View} at=${at} session=${session} />` : html`<${Problem} error=${error} />`;
}

function Toast() {
  const [said, say] = useState();
  useEvent('changed', say);
  useEffect(() => {
    const timer = setTimeout(say, 8000);
    return () => clearTimeout(timer);
  }, [said]);
  return html`<div role="status">${said && html`<div class="said">${said.detail}</div>`}</div>`;
}

const Brand = () => html`<a class="brand" href="#/"><img src=${import.meta.resolve('./logo.svg')} alt="" width="28" height="28" />Odradek</a>`;

function Console({ session }) {
  const [{ page, at }, setRoute] = useState(route);
  const [help, setHelp] = useState(false);
  const menu = MENU.filter((entry) => !entry.needs || session[entry.needs]);
  const current = menu.find((entry) => entry.page === page || entry.below?.includes(page));
  const place = JSON.stringify([page, at[page]]);
  useEvent('hashchange', () => setRoute(route()));
  useEvent('keydown', (event) => onKey(event, menu, () => setHelp(true)));
  useLayoutEffect(() => {
    document.title = `${(page === 'broker' ? `Broker ${at.broker}` : at[page]) ?? current?.title ?? 'No such page'} · Odradek`;
    document.querySelector('main').focus({ preventScroll: true });
    scrollTo(0, 0);
  }, [place]);
  return html`
    <aside>
      <${Brand} />
      <${ClusterHealth} />
      <nav aria-label="Pages">${menu.map((entry) => html`
        <a href=${href(entry.page)} aria-current=${entry === current ? 'page' : null}>
          <svg viewBox="0 0 20 20" aria-hidden="true"><path d=${entry.icon} /></svg>${entry.title}
        </a>`)}
      </nav>
      <footer>
        <span class="who">${session.user ? `${session.user} on node` : 'Node'} ${session.node}</span>
        <button class="plain" onClick=${() => announce('switch-theme')}>Theme</button>
        <button class="plain wide" onClick=${() => setHelp(true)}>Keys</button>
        ${session.user && html`<button class="plain" onClick=${signOut}>Sign out</button>`}
        <span class="build wide">${session.build}</span>
      </footer>
    </aside>
    <main tabindex="-1">
      ${current ? html`<${Page} key=${place} page=${page} at=${at} session=${session} />` : html`<h1>No such page</h1>`}
    </main>
    <${Toast} />
    ${help && html`
      <${Dialog} title="Keys" close=${() => setHelp(false)}>
        <dl class="facts">${[...KEYS, ...menu.map((entry) => [`g ${entry.key}`, entry.title])].map(([keys, what]) => html`
          <dt>${keys.split(' ').map((key) => html`<kbd class="me-1">${key}</kbd>`)}</dt><dd>${what}</dd>`)}
        </dl>
      <//>`}`;
}

const SignIn = ({ session }) => html`
  <main class="sign-in card">
    <${Brand} />
    <h1>Sign in</h1>
    <${SignInForm} session=${session} />
  </main>`;

function App() {
  const [turn, setTurn] = useState(0);
  const { data, error } = useApi('session', { turn }, 0);
  useEvent('session', () => setTurn(turn + 1));
  if (!data) return html`<${Problem} error=${error} />`;
  return data.signIn && !data.user ? html`<${SignIn} session=${data} />` : html`<${Console} session=${data} />`;
}

render(html`<${App} />`, document.getElementById('app'));
