// Sends the changes that users make on this page, and shows how the other organizations decide on them.

import { isAuthorizationEntry } from './authorization/pas.js';
import { withLevelOf } from './consent-terms.js';
import { ChangeReview, ignoreSecondClick } from './dialog/change-review.js';
import { birthAttribute } from './dialog/plausible-dates.js';
import { noteOwnChange } from './dialog/seen-record.js';
import { newRestriction, withNames } from './dialog/service-messages.js';
import { confirmDiscard } from './dialog/unsaved-input.js';
import { SignatureList } from './editing/signatures.js';
import { words as editingWords } from './editing/words.js';
import { el } from './element.js';
import { button, dialog, quiet } from './parts.js';
import { group } from './record.js';
import { parseExactly, Problem, sleep } from './server.js';
import { words } from './words.js';

/**
 * A function that submits one change and returns its id. Calling it again does not create a second change. `writes`
 * decides which changes by others the user must see first.
 *
 * @typedef {(() => Promise<string>) & {writes?: import('./editing/writes.js').Write[]}} Submission
 */

/**
 * The warnings that the service returned for submitted changes, such as the limits of a label.
 *
 * @type {Map<string, import('./dialog/service-messages.js').Warning[]>}
 */
const warningsByChange = new Map();

/** The report of a decided change is requested this often, so that one lost response does not hide a refusal. */
const REPORT_ATTEMPTS = 5;
const REPORT_PAUSE_MILLIS = 2000;

/**
 * Returns the submission of new entries or new versions. A new version replaces the version that the user has seen.
 *
 * @param {Pick<import('./view.js').View, 'server' | 'record'>} view
 * @param {string} card
 * @param {any[]} resources
 * @param {string} reason
 * @param {{areNew?: boolean, shown?: import('./view.js').Entry[]}} options `areNew` makes the change fail if another change has
 *     written one of the entries. `shown` has the versions that a form shows, because a further page can bring newer ones.
 * @returns {Submission}
 */
export function submission({ server, record }, card, resources, reason, { areNew = false, shown = record.entries } = {}) {
  const known = resources.flatMap(({ resourceType, id }) => shown.filter((each) => each.card === card && each.type === resourceType && each.id === id));
  const bases = Object.fromEntries(areNew ? resources.map(({ resourceType, id }) => [`${resourceType}/${id}`, null])
    : known.map((each) => [`${each.type}/${each.id}`, each.version]));
  const request = { method: 'POST', body: { reason, bases, entries: resources.map((resource) => ({ resource })) }, headers: { 'idempotency-key': crypto.randomUUID() } };
  const send = async () => {
    const { change, warnings = [] } = await server.ask(`/v1/cards/${card}/changes`, request);
    if (warnings.length > 0) warningsByChange.set(change, warnings);
    noteOwnChange(change);
    return change;
  };
  return Object.assign(send, { writes: resources.map((resource) => ({ card, resource })) });
}

export const hasNumbers = (tree) => typeof tree === 'number' || (tree instanceof Object && Object.values(tree).some(hasNumbers));

/**
 * Returns the newest committed version of an entry that the user may read, or undefined for a new entry.
 *
 * @param {{card: string, type: string, id: string}} entry
 * @param {{parse?: (text: string) => any}} [options]
 */
export async function latestVersion(server, { card, type, id }, options) {
  const { changes } = await server.ask(`/v1/cards/${card}/chart/history?${new URLSearchParams({ entry: `${type}/${id}` })}`, options);
  return changes.flatMap(({ change, entries }) => (entries ?? []).map(({ resource }) => ({ card, type, id, version: change, resource })))[0];
}

/**
 * Returns the resources of entries with their numbers as they were signed. The displayed record has lost their trailing zeros.
 *
 * @returns {Promise<Map<import('./view.js').Entry, any>>}
 */
export async function signedResources(server, entries) {
  const resources = new Map(entries.map((entry) => [entry, entry.resource]));
  for (const entry of entries.filter(({ resource }) => hasNumbers(resource))) {
    const current = await latestVersion(server, entry, { parse: parseExactly });
    if (current?.version !== entry.version) throw Object.assign(new Problem(409), { message: editingWords.stale, writes: [entry] });
    resources.set(entry, current.resource);
  }
  return resources;
}

/** Returns the submission of the version that `update` derives from an entry's resource. */
export const newVersion = async (view, entry, reason, update) => submission(view, entry.card, [update((await signedResources(view.server, [entry])).get(entry))], reason, { shown: [entry] });

/** Why the others did not agree; those with the same reasons together. */
export function reasons(report, consortium) {
  const why = group(report.refusals, (refusal) => refusal.reasons.map((each) => each.sentence || each.code).join(' '));
  return el('ul', {}, [...why].map(([text, by]) => el('li', {}, words.refusedBy(consortium.names(by.map((each) => each.organization)), text))));
}

const alarm = (...content) => el('div', { class: 'alarm', role: 'alert' }, content);

/** The findings with which organizations countersigned a change. */
const remarks = ({ approvals }, consortium) => approvals.flatMap(({ organization, remarks: findings }) => findings
  .map((finding) => el('p', { class: 'remark review-remark' }, words.remark(consortium.name(organization), finding.sentence || finding.code))));

/**
 * Shows in `place` each signature of a submitted change as it arrives, and then the outcome. A change that is still
 * pending after twenty seconds is followed for as long as `place` is displayed.
 *
 * @param {object} [options]
 * @param {() => void} [options.onPending] is called if the change is still pending after twenty seconds
 * @param {boolean} [options.untilDecided] follows the change even if `place` is no longer displayed
 * @returns {Promise<'committed' | 'pending' | 'refused'>}
 */
export async function follow(place, view, change, { onPending = () => {}, untilDecided = false } = {}) {
  noteOwnChange(change);
  const { server, consortium } = view;
  const signatures = new SignatureList(view, change);
  const status = el('p', { role: 'status' }, words.saving);
  const warnings = warningsByChange.get(change) ?? [];
  const notices = await Promise.all(warnings.map(async (warning) => el('p', { class: 'notice warning', lang: 'en' }, await withNames(warning, view))));
  place.replaceChildren(signatures.element, status, quiet(words.countersignatureMeaning), ...notices);
  const decided = signatures.watch(untilDecided);
  // The change has been submitted, so a failure to read its report must not look like a failure to save.
  const readReport = () => server.ask(`/v1/proposals/${change}`, { headers: { prefer: 'wait=20' } }).catch(() => null);
  let report = await readReport();
  if (!report?.final) {
    status.textContent = words.savedWaits;
    onPending();
    for (let attempt = 0; await decided && !report?.final && attempt < REPORT_ATTEMPTS; attempt += 1) {
      await sleep(attempt * REPORT_PAUSE_MILLIS);
      report = await readReport();
    }
  }
  if (!report?.final) return 'pending';
  if (report.replacedBy) {
    warningsByChange.set(report.replacedBy, warnings);
    return follow(place, view, report.replacedBy, { onPending, untilDecided });
  }
  signatures.show(report);
  if (report.state === 'committed') {
    status.textContent = words.saved;
    status.className = 'right';
    place.append(...remarks(report, consortium));
    return 'committed';
  }
  notices.forEach((notice) => notice.remove());
  status.replaceWith(alarm(el('p', {}, words.refusedNow), el('p', {}, words.outcomes[report.outcome?.code]), reasons(report, consortium)));
  return 'refused';
}

/** Whether a failed request may have reached the service, and may have created the change. */
export const isUncertain = (problem) => problem.status === 0 || [500, 502, 504].includes(problem.status) || problem.code === 'idempotency-running';

function notSaved(problem, isUnknown) {
  if (!(problem instanceof Problem)) console.error(problem);
  const cause = problem.detail ? el('p', { lang: 'en' }, problem.detail) : el('p', {}, problem instanceof Problem ? problem.message : words.failed.other);
  return alarm(el('p', {}, isUnknown ? editingWords.unknownOutcome : editingWords.notSaved), cause);
}

/** Describes a failed write that has no form of its own, and that is safe to repeat. */
export const writeFailure = (problem) => notSaved(problem, isUncertain(problem));

/** Returns the trimmed values of a form by name, or null after it has pointed out an invalid one. */
function validValues(form, check) {
  const texts = [...new FormData(form)].filter(([, value]) => typeof value === 'string');
  const values = Object.fromEntries(texts.map(([name, value]) => [name, value.trim()]));
  const errors = check(values);
  for (const control of form.querySelectorAll('[name]')) {
    control.setCustomValidity(control.required && values[control.name] === '' ? editingWords.errors.required : errors[control.name] || '');
  }
  return form.reportValidity() ? values : null;
}

/**
 * Opens a form that submits one change. Before anything is stored, the user sees the changes to the record that concern it.
 * The form keeps its input if the change is refused. Closing the form after a submission refreshes the record.
 *
 * @param {Pick<import('./view.js').View, 'server' | 'consortium' | 'refresh'>} view
 * @param {object} options
 * @param {string} options.title
 * @param {unknown} options.fields
 * @param {(values: Record<string, string>) => Submission | Promise<Submission>} options.prepare must not store anything
 * @param {(values: Record<string, string>) => Record<string, string | false>} [options.check] returns a message for each invalid field
 * @param {() => boolean} [options.isEdited] returns whether the form has so much work that even its Close button must ask
 * @param {string} [options.submit] the label of the submit button
 * @param {Pick<import('./clinical-warnings/review.js').WarningReview, 'element' | 'backButton' | 'saveButton' | 'confirm'> & {drafts?: any[]}} [options.review]
 *     shows clinical warnings or possible duplicates before the change is sent
 * @param {(outcome: 'committed' | 'pending' | 'refused', place: HTMLElement) => void} [options.onOutcome] may append to the displayed outcome
 */
export function changeDialog(view, { title, fields, prepare, check = () => ({}), isEdited = () => false, submit = words.save, review, onOutcome }) {
  const changes = new ChangeReview(view);
  const controls = el('fieldset', {}, fields, review?.element);
  const place = el('div', { class: 'outcome' });
  const save = review?.saveButton ?? el('button', { type: 'submit' }, submit);
  const close = button(words.close, () => { if (mayClose()) box.close(); });
  /** The submission whose outcome is open or unknown. Its fields stay locked, so that a retry sends the same change. */
  let current = null;
  let isSent = false;

  const hasLongText = () => [...form.querySelectorAll('textarea')].some((each) => each.value.trim() && each.value !== each.defaultValue);
  const mayClose = () => controls.disabled || !(isEdited() || hasLongText()) || confirmDiscard(box);

  /** A review explains itself, unless the user has closed the form. */
  const interrupt = () => place.replaceChildren(...box.open ? [] : [alarm(el('p', {}, editingWords.notSaved))]);

  /** Returns the submission, or null if the user must first see a warning or a change. */
  async function confirmedSubmission(values) {
    const changedRecord = await changes.update();
    const prepared = !review || await review.confirm(values, place, changedRecord) ? await prepare(values) : null;
    if (changes.confirm(prepared?.writes ?? review?.drafts ?? []) && prepared) return prepared;
    interrupt();
    return null;
  }

  async function send(values) {
    try {
      current ??= await confirmedSubmission(values);
      if (!current) return false;
      isSent = true;
      const outcome = await follow(place, view, await current(), { untilDecided: true });
      onOutcome?.(outcome, place);
      if (outcome === 'refused') current = null;
      return outcome !== 'refused';
    } catch (problem) {
      if (!isUncertain(problem)) current = null;
      const restriction = problem.status === 403 && newRestriction(view, changes.latest);
      if (problem.writes && !changes.confirm(problem.writes)) interrupt();
      else if (restriction) place.replaceChildren(alarm(el('p', {}, editingWords.notSaved), el('p', {}, restriction)));
      else place.replaceChildren(notSaved(problem, current !== null));
      return false;
    }
  }

  async function onsubmit(event) {
    event.preventDefault();
    const values = save.disabled ? null : current ? {} : validValues(form, check);
    if (!values) return;
    [controls.disabled, save.disabled] = [true, true];
    place.replaceChildren(el('p', { role: 'status' }, words.saving));
    close.focus();
    if (!await send(values)) [controls.disabled, save.disabled] = [current !== null, false];
    // The outcome is empty only if a review has interrupted the submission.
    if (place.hasChildNodes()) close.scrollIntoView({ block: 'nearest' });
    else (changes.element.hidden ? review : changes).element.focus();
  }

  const oninput = () => form.querySelectorAll('[name]').forEach((control) => control.setCustomValidity(''));
  const form = el('form', { class: 'change', onsubmit, oninput, ...birthAttribute(view.record) }, controls, changes.element, place, el('p', { class: 'buttons' }, review?.backButton, save, close));
  save.addEventListener('click', ignoreSecondClick);
  const box = dialog(title, form);
  box.addEventListener('cancel', (event) => { if (event.target === box && !event.defaultPrevented && !mayClose()) event.preventDefault(); });
  box.addEventListener('close', () => { if (isSent) view.refresh(); });
}

const CERTAINTY = { Condition: 'condition-ver-status', AllergyIntolerance: 'allergyintolerance-verification' };

/** The same entry, marked as entered in error in the way of its type. */
export function mistaken(resource) {
  const system = CERTAINTY[resource.resourceType];
  if (!system) return { ...resource, status: 'entered-in-error' };
  const { clinicalStatus, ...rest } = resource; // FHIR allows none beside a mistake
  return { ...rest, verificationStatus: { coding: [{ system: `http://terminology.hl7.org/CodeSystem/${system}`, code: 'entered-in-error' }] } };
}

/** A button that marks an entry as entered in error, after a question. A person cannot be. A result and a current allergy have a form of their own. */
export function correctMistake(entry, view) {
  const hasOwnForm = entry.type === 'Observation' || (entry.type === 'AllergyIntolerance' && view.record.read(entry).group === 'current');
  if (entry.type === 'Patient' || hasOwnForm || isAuthorizationEntry(entry, view.record) || !(entry.resource.status || CERTAINTY[entry.type])) return null;
  return button(words.mistake, () => changeDialog(view, {
    title: words.mistake,
    fields: el('p', {}, words.mistakeAsk(view.record.title(entry))),
    submit: words.mistakeYes,
    prepare: () => newVersion(view, entry, 'entered in error', (resource) => mistaken(entry.section === 'medical' ? withLevelOf(entry, resource) : resource)),
  }));
}
