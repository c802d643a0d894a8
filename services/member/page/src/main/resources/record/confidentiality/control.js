// The control with which every form sets or lifts a confidentiality label. It says who will be able to read the entry.

import { authorName } from '../attribution.js';
import { withLevel } from '../consent-terms.js';
import { words as editingWords } from '../editing/words.js';
import { el } from '../element.js';
import { distinct } from '../format/json.js';
import { choiceOf, CHOICES, guardianNames, holderNames, isHigher, isOwnVersion, readerNames } from './readers.js';
import { words } from './words.js';

/** @typedef {import('../view.js').View} View */
/** @typedef {import('./readers.js').Choice} Choice */
/** @typedef {import('../editing/forms.js').Form} Form */
/** @typedef {{card: string, author: string, site?: string, resource: any, restricted?: string}} Version */

/** The value that keeps the different levels of several entries. */
const MIXED = '';

const HINT_ID = 'confidentiality-hint';

/** @type {(text: string) => HTMLElement} */
const notice = (text) => el('p', { class: 'notice' }, text);

/** @type {(level: Choice, view: View) => string} */
function describeReaders(level, view) {
  const [readers, guardians] = [readerNames(level, view).join(', '), guardianNames(level, view).join(', ')];
  return level === 'N' ? words.shared(readers) : [words.restricted(readers), guardians && words.guardians(guardians), words.claims].filter(Boolean).join(' ');
}

/** Says who reads the new versions of entries that keep their levels. @type {(levels: string[], view: View) => HTMLElement[]} */
function describeUnchanged(levels, view) {
  const readers = levels.includes('N') ? describeReaders('N', view) : '';
  if (levels.length > 1) return [notice([words.differ, readers && `${words.levels.N}: ${readers}`].filter(Boolean).join(' '))];
  return readers ? [el('p', { class: 'quiet' }, readers)] : [];
}

/**
 * Names those who have the entries and lose them. The current readers appear at once, and the former ones when the
 * service has listed them.
 *
 * @type {(raised: Version[], level: Choice, view: View, loadHolders: () => Promise<string[]>) => HTMLElement}
 */
function receivedNotice(raised, level, view, loadHolders) {
  const place = el('div', {});
  const show = (/** @type {string[]} */ holders, more = '') => {
    const remaining = readerNames(level, view);
    const names = distinct([...raised.flatMap((each) => readerNames(choiceOf(each), view)), ...holders]).filter((name) => !remaining.includes(name));
    const text = [names.length > 0 && words.received(names.join(', ')), more].filter(Boolean).join(' ');
    place.replaceChildren(...text ? [notice(text)] : []);
  };
  show([]);
  if (raised.some((each) => choiceOf(each) === 'N')) loadHolders().then(show, () => show([], words.receivedUnknown));
  return place;
}

/**
 * Returns the sentence that names those who alone can label some versions, or false if the user can label all of them.
 *
 * @type {(versions: Version[], view: View) => HTMLElement | false}
 */
export function foreignNote(versions, view) {
  const authors = distinct(versions.filter((each) => !isOwnVersion(each, view)).map(({ author, resource }) => authorName(author, resource, view)));
  return authors.length > 0 && el('p', { class: 'quiet' }, words.foreign(authors.join(', ')));
}

/**
 * Returns the control for new entries, or for new versions of some entries. `apply` returns a resource with the chosen level.
 * It changes nothing unless the user has changed the level, so a label is never lifted by accident.
 *
 * @type {(view: View, versions: Version[]) => {element: HTMLElement, isChanged: () => boolean, apply: (resource: any) => any}}
 */
export function labelControl(view, versions) {
  const foreign = foreignNote(versions, view);
  const levels = distinct(versions.map(choiceOf));
  if (foreign) return { element: el('div', {}, foreign, describeUnchanged(levels, view)), isChanged: () => false, apply: (resource) => resource };
  const initial = levels.length > 1 ? MIXED : levels[0] ?? 'N';
  const hint = el('div', { id: HINT_ID, class: 'confidentiality-hint', 'aria-live': 'polite' });
  /** @type {Promise<string[]> | undefined} */
  let holders;
  const describe = (/** @type {Choice | typeof MIXED} */ level) => hint.replaceChildren(...level === MIXED ? describeUnchanged(levels, view) : [
    el('p', { class: 'quiet' }, describeReaders(level, view)),
    receivedNotice(versions.filter((each) => isHigher(level, choiceOf(each))), level, view, () => holders ??= holderNames(versions, view)),
    ...versions.some((each) => isHigher(choiceOf(each), level)) ? [notice(words.lowered)] : [],
  ]);
  const select = el('select', { name: 'confidentiality', 'aria-describedby': HINT_ID, onchange: () => describe(select.value) },
    initial === MIXED && el('option', { value: MIXED }, words.mixed), CHOICES.map((value) => el('option', { value, selected: value === initial }, words.levels[value])));
  describe(select.value);
  const isChanged = () => select.value !== initial;
  return {
    element: el('div', { class: 'confidentiality' }, el('label', {}, words.level, select), hint),
    isChanged,
    apply: (resource) => (isChanged() ? withLevel(resource, select.value === 'N' ? undefined : select.value) : resource),
  };
}

/**
 * Applies the chosen level to one of a form's resources. The decision that accompanies a dose change names other entries,
 * which keep their labels, so its level is never lowered.
 *
 * @type {(resource: any, apply: (resource: any) => any) => any}
 */
export function relabeled(resource, apply) {
  const next = apply(resource);
  return resource.resourceType === 'DetectedIssue' && isHigher(choiceOf({ resource }), choiceOf({ resource: next })) ? resource : next;
}

/**
 * Adds the control to a form for clinical entries. The chosen level applies to everything that the form writes.
 *
 * @type {(view: View, form: Form) => Form}
 */
export function withLabelControl(view, form) {
  if (form.setsLabel) return form;
  const { element, isChanged, apply } = labelControl(view, form.entries ?? []);
  const reworded = (/** @type {string | false} */ error) => (error === editingWords.errors.unchanged && isChanged() ? words.onlyLevel : error);
  return {
    ...form,
    fields: [...form.fields, element],
    check: (values) => Object.fromEntries(Object.entries(form.check?.(values) ?? {}).map(([name, error]) => [name, reworded(error)])),
    writes: async (values, context) => (await form.writes(values, context)).map((write) => ({ ...write, resource: relabeled(write.resource, apply) })),
  };
}
