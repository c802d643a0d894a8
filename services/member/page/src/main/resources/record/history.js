// Every version of every entry, the newest first, with what it changed; and the erasures and handovers.

import { authorName } from './attribution.js';
import { el } from './element.js';
import { entryName } from './entries.js';
import { loadStructures } from './format/elements.js';
import { formatInstant } from './format/time.js';
import { describeConsent, describeHandover } from './history-events.js';
import { HistoryLoader } from './history-loader.js';
import { button, failure, later, list, part, quiet } from './parts.js';
import { replaceKeepingState } from './redraw.js';
import { words } from './words.js';

/** Returns the loader of a history, with its first page. The view keeps the loaded pages for later redraws. */
async function open(view, entry) {
  const structures = await loadStructures();
  const key = entry ? entryName(entry) : '';
  view.histories ??= new Map();
  if (!view.histories.has(key)) {
    const cards = view.record.cards.map(({ card }) => card).filter((card) => !entry || card === entry.card);
    view.histories.set(key, new HistoryLoader(view.server, cards, structures, entry));
  }
  const loader = view.histories.get(key);
  if (loader.rows.length === 0) await loader.loadOlder();
  return loader;
}

const difference = ({ field, before, after }) => el('li', {}, `${field}: `, el('del', {}, before || words.nothing), ' → ', el('ins', {}, after || words.nothing));

/** The name of a change that erases. */
export const erasureOf = ({ erasure, section }) => (erasure.wholeCard ? words.erasureOfCard : words.erasureOf(words.sections[section]));

function heading(row, view) {
  if (row.linkChange) return el('strong', {}, words.linkChanges[row.linkChange]);
  const { title, action } = describeConsent(row, view.consortium) ?? { title: view.record.title(row), action: row.isNew ? words.added : words.changed };
  return [el('strong', {}, title), ' ', el('span', {}, action)];
}

function what(row, view) {
  if (row.erasure) return el('strong', {}, erasureOf(row));
  if (row.handover) {
    const { title, cause } = describeHandover(row, view.consortium);
    return [el('strong', {}, title), cause && el('div', {}, cause)];
  }
  return [heading(row, view), !row.isNew && el('ul', { class: 'differences' }, row.differences.length ? row.differences.map(difference) : el('li', {}, words.nothingVisible))];
}

const version = (view) => (each) => [
  what(each, view),
  el('small', {}, [authorName(each.author, each.entries?.[0]?.resource, view), each.at && formatInstant(each.at)].filter(Boolean).join(', ')),
  each.approvals?.length > 0 && el('small', {}, words.countersignedBy(view.consortium.names(each.approvals.map(({ organization }) => organization)))),
];

/** Lists the loaded rows, with a button that loads older ones. */
function loadedRows(view, loader) {
  const place = el('div', { tabindex: '-1' });
  const draw = (problem) => [
    list(loader.rows, version(view), words.noHistory),
    !loader.isComplete && el('div', { class: 'older' }, quiet(words.olderChanges), problem && failure(problem),
      button(words.loadOlderChanges, loadOlder, { class: 'screen' })),
  ].flat().filter(Boolean);
  async function loadOlder({ currentTarget }) {
    currentTarget.after(el('p', { class: 'quiet loading', role: 'status' }, words.wait));
    const problem = await loader.loadOlder().then(() => undefined, (error) => error);
    replaceKeepingState(place, draw(problem));
    if (!problem) place.querySelector('.more:not([hidden])')?.dispatchEvent(new Event('expand'));
    place.dispatchEvent(new Event('loaded', { bubbles: true }));
  }
  place.append(...draw());
  return place;
}

/** Shows the versions of an entry, or those of the whole record if no entry is given. */
export const history = (view, entry) => later(() => open(view, entry), (loader) => loadedRows(view, loader));

export const historyPart = (view) => part(words.history, quiet(words.countersignatureMeaning), history(view));
