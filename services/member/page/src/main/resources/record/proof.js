// Shows what the browser finds when it checks entries against the ledger. Nobody's word counts, this service's included.

import { arrivingChanges, isLocked } from './card-flags.js';
import { verifyDirectoryMedications } from './directory-proof.js';
import { el } from './element.js';
import { button, failure, quiet } from './parts.js';
import { ProofDisclosureTracker } from './proof-disclosure.js';
import { findOutdated, rereadingChart, withAllEntries } from './shown-cards.js';
import { mayLackEntries } from './warnings.js';
import { words } from './words.js';

/** Longer records are checked only when somebody asks for it. */
const SHORT = 1000;

/** The page stands before it comes. */
const checker = () => import('./verify.js');
const asker = (view) => (path) => view.server.ask(path);

export const isRight = (steps) => steps.every((step) => step.ok);

export const shown = (steps, consortium) => el('ul', { class: 'differences' }, steps.map(({ step, ok, who }) => el('li', {},
  `${ok ? '✓' : `✕ ${words.stepFailed}`} ${words.steps[step]}${who.length ? `: ${consortium.names(who)}` : ''}`)));

/**
 * A button that is replaced by the findings of its check. What could not be checked is never reported as correct.
 *
 * Each finding has a `data-finding` attribute (passed, failed, locked, arriving, unchecked or checking), and each change
 * sends a `finding` event. The verification badge is derived from both.
 *
 * @param begin returns the findings. It receives a function that reports progress, and one that repeats the check.
 * @param soon whether the check starts automatically when the browser is idle
 * @param isOptional whether the record counts as verified without this check
 */
export function check(text, begin, soon = false, isOptional = false) {
  const place = el('div', { class: 'proof' });
  const report = (...findings) => {
    const hadFocus = place.contains(document.activeElement);
    place.replaceChildren(...findings);
    if (hadFocus) place.focus();
    place.dispatchEvent(new Event('finding', { bubbles: true }));
  };
  const status = el('p', { class: 'quiet', role: 'status', 'data-finding': 'checking' }, words.checking);
  const start = async () => {
    report(status);
    try {
      report(...await begin((done, all) => { status.textContent = `${words.checking} ${done}${all ? ` / ${all}` : ''}`; }, start));
    } catch (problem) {
      report(unchecked(words.notChecked), failure(problem, start));
    }
  };
  place.tabIndex = -1;
  place.append(soon ? status : button(text, start, { 'data-finding': !isOptional && 'unchecked' }));
  if (soon) whenIdle(start);
  return place;
}

const whenIdle = (task) => (globalThis.requestIdleCallback ? requestIdleCallback(task, { timeout: 1000 }) : setTimeout(task));

export const verdict = (ok, text, ...more) => el('div', { class: ok ? 'right' : 'alarm', role: ok ? 'status' : 'alert', 'data-finding': ok ? 'passed' : 'failed' },
  el('p', {}, `${ok ? '✓' : '✕'} ${text}`), more);

const notice = (finding, ...text) => el('p', { class: 'notice', 'data-finding': finding }, text);

export const unchecked = (...text) => notice('unchecked', ...text);

const reloadButton = (view) => button(words.reload, () => view.refresh());

/** Reports the displayed entries that the service has replaced or stopped showing since. */
const outdatedNotice = (outdated, view) => outdated.count > 0
  && notice(outdated.isLocked ? 'locked' : 'unchecked', words.outdated(outdated.count), ' ', reloadButton(view));

export const checkEntry = (entry, view, soon = false) => check(words.check, async () => {
  const disclosure = new ProofDisclosureTracker(view);
  const steps = await (await checker()).verify(entry.card, entry, disclosure.ask);
  if (disclosure.cannotCheck(entry)) return [unchecked(words.notDisclosed(1))];
  const outdated = await findOutdated(view, disclosure.lacksOnlyContent({ entry, steps }) ? [{ card: entry.card, entry }] : []);
  if (outdated.count > 0) return [outdatedNotice(outdated, view)];
  return [verdict(isRight(steps), isRight(steps) ? words.right : words.wrong), shown(steps, view.consortium)];
}, soon);

const gap = (view) => ({ entry, section, author }) => el('li', {}, [entry, words.sections[section], view.consortium.name(author)].filter(Boolean).join(', '));

/**
 * Reports the changes that are missing on these cards. A partial view cannot prove that none is missing. It also does not
 * count the changes that were not shared, because a guardian must not learn that entries are hidden.
 */
function missing(found, view, isPartial = false) {
  const [hidden, newer, wrong, faults] = ['hidden', 'newer', 'wrong', 'faults'].map((kind) => found.flatMap((each) => each[kind]));
  const [gaps, closed] = ['gaps', 'closed'].map((kind) => found.reduce((sum, each) => sum + (each[kind] ?? 0), 0));
  const lacks = hidden.length + gaps;
  const isComplete = !isPartial && !lacks && !wrong.length && !newer.length && arrivingChanges(view.record).size === 0;
  return [
    lacks && verdict(false, words.missing(lacks), el('ul', {}, hidden.map(gap(view)), gaps > 0 && el('li', {}, words.withheld(gaps)))),
    wrong.length && verdict(false, words.neverCounted(wrong.length), el('ul', {}, wrong.map((each) => el('li', {}, each.reading ? view.record.title(each) : `${each.type}/${each.id}`)))),
    isComplete && verdict(true, view.record.cardsWithFlag('entries-withheld').length ? words.nothingElseMissing : words.nothingMissing),
    newer.length && notice('arriving', words.newer, ' ', reloadButton(view)),
    !isPartial && closed && quiet(words.notShared(closed)),
    faults.length && quiet(words.faults(faults.length)),
  ].flat().filter(Boolean);
}

/** What the ledger says of erasures on these cards. */
function erasures(found, view, outdated) {
  const invented = found.flatMap((each) => each.invented);
  const kept = found.flatMap((each) => each.kept).filter((entry) => !outdated.has(entry));
  return [
    invented.length && verdict(false, words.erasureInvented([...new Set(invented)].map((each) => words.sections[each]).join(', '))),
    kept.length && [verdict(false, words.erasedKept(kept.length)), reloadButton(view)],
    !invented.length && !kept.length && found.some((each) => each.signed) && verdict(true, words.erasureSigned),
  ].flat();
}

const heads = (text, found) => quiet(text, ' ', el('code', {}, [...new Set(found.map((each) => each.head))].join(' ')));

/**
 * Checks the cards against their whole lanes of the ledger. Only this check finds invalid changes, and hidden entries of
 * cards whose changes have no numbers.
 */
const checkLanes = (cards, view, isOptional = false) => check(isOptional ? words.checkInvalid : words.checkMissing, async (progress) => {
  const { complete } = await checker();
  const found = [];
  for (const card of cards) found.push(await complete(await withAllEntries(view, card), rereadingChart(view, asker(view)), (read) => progress(read)));
  const outdated = await findOutdated(view, found.flatMap(({ wrong }, at) => wrong.map((entry) => ({ card: cards[at].card, entry }))));
  const current = found.map((each) => ({ ...each, wrong: each.wrong.filter((entry) => !outdated.has(entry)) }));
  return [...missing(current, view), outdatedNotice(outdated, view), heads(words.head, found)].filter(Boolean);
}, false, isOptional);

/** What a good result does not tell: others' cards are on the lane, too, so patients do not read it. */
const unknown = (view, numbered, others, isPartial, marks) => el('details', { 'data-finding': (isPartial || (others.length > 0 && view.isPatient)) && 'unchecked' },
  el('summary', {}, others.length || isPartial ? words.unseen : words.unseenNewest),
  isPartial ? quiet(words.unseenInPartialView) : others.length > 0 && [quiet(view.isPatient ? words.unseenByPatients : words.unseenYet), !view.isPatient && checkLanes(others, view)],
  !isPartial && !others.length && !view.isPatient && checkLanes(view.record.cards, view, true),
  numbered.length > 0 && heads(words.lastChange, numbered),
  quiet(words.elsewhere, ' ', el('code', {}, marks[0])),
  marks.length > 1 && quiet(words.amended(marks.length), ' ', el('code', {}, marks.at(-1))));

/** Returns the loaded entries that a check of the record verifies. */
const verifiable = ({ entries, directory }) => [...entries, ...[...directory.values()].filter((each) => each.type === 'Medication')];

/** Returns a finding that is empty until the user loads entries that the check did not cover. */
function loadedSince({ record, signal }, covered, again) {
  const place = el('div', {});
  const update = () => {
    const count = verifiable(record).filter((each) => !covered.has(each)).length;
    if (count === 0) return;
    place.replaceChildren(unchecked(words.loadedSince(count), ' ', button(words.checkAll, again)));
    place.dispatchEvent(new Event('finding', { bubbles: true }));
  };
  record.addEventListener('load', update, { signal });
  update();
  return place;
}

/**
 * Verifies the loaded entries of all cards, checks that the cards lack nothing, and reports what remains unverified.
 *
 * @param isRequired whether a long record is also verified without a click
 */
export const checkRecord = (view, isRequired) => check(words.checkAll, async (progress, again) => {
  if (view.signal.aborted) return [];
  const { verifyAll, fingerprints } = await checker();
  const { cards, entries, isWhole } = view.record;
  const covered = new Set(verifiable(view.record));
  const disclosure = new ProofDisclosureTracker(view);
  const [results, erased, numbered, others] = [[], [], [], []];
  for (const card of cards) {
    const found = await verifyAll(await withAllEntries(view, card), entries.filter((each) => each.card === card.card), rereadingChart(view, disclosure.ask),
      (done) => progress(results.length + done, entries.length), disclosure.isPartial);
    results.push(...found.checked);
    erased.push(found.erased);
    if (found.missing) numbered.push(found.missing);
    else others.push(card);
  }
  const checkable = results.filter(({ entry }) => !disclosure.cannotCheck(entry));
  const outdated = await findOutdated(view, [
    ...checkable.filter((each) => disclosure.lacksOnlyContent(each)).map(({ entry }) => ({ card: entry.card, entry })),
    ...erased.flatMap(({ kept }, at) => kept.map((entry) => ({ card: cards[at].card, entry }))),
  ]);
  const directory = await verifyDirectoryMedications(view);
  const checked = [...checkable.filter(({ entry }) => !outdated.has(entry)), ...directory.checked];
  const undisclosed = results.length - checkable.length + directory.withheld;
  const arriving = arrivingChanges(view.record).size;
  const wrong = checked.filter(({ steps }) => !isRight(steps));
  // That nothing is missing is said only if it is known of all cards.
  const tells = !others.length || numbered.some((each) => each.gaps || each.hidden.length);
  return [
    checked.length > 0 && (wrong.length === 0 ? verdict(true, (isWhole ? words.allRight : words.allLoadedRight)(checked.length)) : verdict(false, words.someWrong(wrong.length, checked.length),
      el('ul', {}, wrong.map(({ entry, steps }) => el('li', {}, el('strong', {}, view.record.title(entry)), shown(steps, view.consortium)))))),
    outdatedNotice(outdated, view),
    isLocked(view.record) && notice('locked', words.lockedNotChecked),
    arriving > 0 && notice('arriving', words.arriving(arriving)),
    !isWhole && loadedSince(view, covered, again),
    undisclosed > 0 && unchecked(words.notDisclosed(undisclosed)),
    view.record.unconfirmed.length > 0 && unchecked(words.pendingNotChecked(view.record.unconfirmed.length)),
    mayLackEntries(view.record) && unchecked(words.incompleteNotChecked),
    ...erasures(erased, view, outdated),
    ...tells ? missing(numbered, view, disclosure.isPartial) : [],
    unknown(view, numbered, others, disclosure.isPartial, await fingerprints(asker(view))),
  ].filter(Boolean);
}, isRequired || (view.record.isWhole && view.record.entries.length <= SHORT));
