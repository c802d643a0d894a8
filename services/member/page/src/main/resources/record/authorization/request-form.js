// The forms in which a provider requests, updates and cancels a prior authorization.

import { workplaceName } from '../attribution.js';
import { CPT, ICD_10_CM, LIMITS } from '../billing/draft.js';
import { choice, field, reasonBox } from '../billing/fields.js';
import { RowList } from '../billing/row-list.js';
import { words as billingWords } from '../billing/words.js';
import { changeDialog } from '../change.js';
import { PLANNED_DATE } from '../dialog/plausible-dates.js';
import { labeledControl, row } from '../editing/fields.js';
import { patientLine } from '../editing/forms.js';
import { localDateTime } from '../editing/resources.js';
import { fileAttachment, MAX_FILE_BYTES } from '../editing/upload.js';
import { el } from '../element.js';
import { formatPeriod } from '../format/datatypes.js';
import { join, lookup, many } from '../format/json.js';
import { currentClaim, payerStatements, requireUnchanged, titleOf } from './authorizations.js';
import { chosenParties, coveragesOf, latestProvider, memberIdOf, payerOf, payersOf, priorParties } from './parties.js';
import { requestBundle, requestSubmission } from './request-bundle.js';
import { canceledClaim, isNpi, readRows, requestedClaim, rowErrors } from './request.js';
import { words } from './words.js';

/** @typedef {import('./authorizations.js').Authorization} Authorization */
/** @typedef {import('./request.js').Service} Service */
/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */

const MAX_NOTE_LENGTH = 20_000;
const MAX_FILES = 20;

/** All attempts of one form have the same id, so that not even an edited retry can add a second request. */
const newIdentity = () => ({ id: crypto.randomUUID(), created: localDateTime(new Date()) });

/**
 * Names the Claim that a request writes, so that the form first shows a request that another user has just made.
 *
 * @type {(request: Parameters<typeof requestBundle>[0], parties: Parameters<typeof requestBundle>[1], view: View) => import('../change.js').Submission}
 */
const submissionOf = (request, parties, { server, record }) => Object.assign(requestSubmission(server, requestBundle(request, parties)),
  { writes: [{ card: record.cards[0].card, resource: { resourceType: 'Claim', id: request.id } }] });

/** @type {(name: string, label: string) => HTMLElement} */
const checkbox = (name, label) => el('label', { class: 'choice' }, el('input', { name, type: 'checkbox' }), ' ', label);

/** A request from another system can lack a value, which is then not required. @type {(service: Service, isAdded: boolean) => unknown[]} */
function serviceFields(service, isAdded) {
  /** @type {(name: Exclude<keyof Service, 'key' | 'system'>, attributes?: import('../editing/fields.js').Attributes) => HTMLElement} */
  const input = (name, attributes) => field(words.serviceFields[name], `line-${service.key}-${name}`, service[name], { required: isAdded || service[name] !== '', ...attributes });
  const categories = [...new Set([service.category, ...Object.keys(words.categories)])];
  return [
    input('code'), input('description', { required: false, maxlength: 100 }), input('modifiers', { required: false }),
    choice(words.serviceFields.category, `line-${service.key}-category`, categories.map((code) => [code, lookup(words.categories, code) ?? code]), service.category),
    input('units', { inputmode: 'decimal' }), input('start', PLANNED_DATE), input('end', { ...PLANNED_DATE, required: false }), input('place', { inputmode: 'numeric' }),
  ];
}

/** @param {import('../format/json.js').Json} prior the Claim of the prior request, or an empty object */
function rowFields(prior) {
  const before = readRows(prior);
  const itemCount = many(prior.item).length;
  const diagnosis = { code: '', system: ICD_10_CM };
  const service = { code: '', system: CPT, description: '', category: '1', modifiers: '', units: '1', start: '', end: '', place: '' };
  const diagnoses = new RowList(itemCount > 0 ? before.diagnoses : [{ key: 1, ...diagnosis }], {
    name: 'diagnosis', limit: LIMITS.professional.diagnoses, minimum: 0, blank: diagnosis, isFixed: () => false,
    fields: ({ key, code }) => field(billingWords.diagnosisCode, `diagnosis-${key}-code`, code, { required: key > before.diagnoses.length || code !== '' }),
  });
  const services = new RowList(itemCount > 0 ? before.services : [{ key: 1, ...service }], {
    name: 'line', limit: LIMITS.professional.lines, minimum: 1, blank: service, isFixed: () => false, lastKey: itemCount || 1,
    fields: (each) => serviceFields(each, each.key > itemCount),
  });
  const read = (/** @type {Record<string, string>} */ values) => ({ diagnoses: diagnoses.read(values), services: services.read(values) });
  return { elements: [diagnoses.element, services.element], read, check: (/** @type {Record<string, string>} */ values) => rowErrors(read(values), before) };
}

function evidenceFields() {
  const input = /** @type {HTMLInputElement} */ (el('input', { name: 'files', type: 'file', multiple: true }));
  const files = () => [...input.files ?? []];
  const isValid = () => files().length <= MAX_FILES && files().every(({ size }) => size > 0) && files().reduce((total, { size }) => total + size, 0) <= MAX_FILE_BYTES;
  return {
    elements: [
      el('h3', {}, words.evidence), el('small', {}, words.evidenceReaders),
      labeledControl(words.clinicalNote, {}, el('textarea', { name: 'note', rows: 4 })), labeledControl(words.files, {}, input),
    ],
    attachments: () => Promise.all(files().map(fileAttachment)),
    check: (/** @type {Record<string, string>} */ { note }) => ({
      note: note.length > MAX_NOTE_LENGTH && words.errors.noteLength(MAX_NOTE_LENGTH), files: !isValid() && words.errors.files(MAX_FILES),
    }),
  };
}

/** @type {(coverages: Entry[], view: View) => unknown[]} */
function partyFields(coverages, view) {
  const { consortium, record } = view;
  const names = coverages.map((each) => join(' · ', [record.title(each), memberIdOf(each.resource), formatPeriod(each.resource.period)]));
  const coverage = choice(words.coverage, 'coverage', [...names, words.noCoverage].map((name, index) => [String(index), name]));
  const payerFields = (/** @type {Entry | undefined} */ chosen) => [
    choice(words.payer, 'payer', ['', ...payersOf(view)].map((id) => [id, consortium.name(id)]), payerOf(chosen, view), { required: true }),
    field(billingWords.memberId, 'memberId', memberIdOf(chosen?.resource), { required: true, maxlength: 80 }),
  ];
  const payer = row(...payerFields(coverages[0]));
  coverage.addEventListener('change', ({ target }) => payer.replaceChildren(...payerFields(coverages[/** @type {HTMLSelectElement} */ (target).selectedIndex])));
  const provider = latestProvider(view);
  return [coverage, payer, row(field(words.provider, 'provider', provider?.display ?? workplaceName({ consortium, record }), { required: true, maxlength: 100 }),
    field(words.npi, 'npi', provider?.identifier.value ?? '', { required: true, inputmode: 'numeric' }))];
}

/**
 * @param {View} view
 * @param {Authorization} [authorization] the authorization to update
 */
export function openRequestForm(view, authorization) {
  const prior = authorization?.request;
  const current = authorization ? currentClaim(authorization) : {};
  const [identity, coverages, rows, evidence] = [newIdentity(), coveragesOf(view), rowFields(current), evidenceFields()];
  let isEdited = false;
  changeDialog(view, {
    title: prior ? words.update : words.request,
    submit: words.sendRequest,
    fields: el('div', { class: 'fields claim-form authorization-form', oninput: () => { isEdited = true; } }, patientLine(view),
      authorization ? [reasonBox(payerStatements(authorization)), el('p', {}, words.updateHint)] : partyFields(coverages, view),
      !authorization?.urgent && checkbox('urgent', words.markUrgent), !authorization?.confidential && checkbox('confidential', words.markConfidential),
      rows.elements, evidence.elements),
    isEdited: () => isEdited,
    check: (values) => ({ ...rows.check(values), ...evidence.check(values), npi: !prior && !isNpi(values.npi) && words.errors.npi }),
    prepare: async (values) => {
      if (authorization) await requireUnchanged(authorization, view);
      const claim = requestedClaim(rows.read(values), Boolean(values.urgent), current);
      const request = { ...identity, claim, prior, note: values.note, attachments: await evidence.attachments(), isConfidential: Boolean(values.confidential) };
      return submissionOf(request, prior ? priorParties(prior, view) : chosenParties(values, coverages[Number(values.coverage)], view), view);
    },
  });
}

/** @type {(view: View, authorization: Authorization, prior: Entry) => void} */
export function openCancelForm(view, authorization, prior) {
  const request = { ...newIdentity(), claim: canceledClaim(currentClaim(authorization)), prior };
  changeDialog(view, {
    title: words.cancel,
    submit: words.sendCancellation,
    fields: [patientLine(view), el('p', {}, el('strong', {}, titleOf(authorization))), el('p', {}, words.cancelHint)],
    prepare: async () => {
      await requireUnchanged(authorization, view);
      return submissionOf(request, priorParties(prior, view), view);
    },
  });
}
