// The form in which a payer decides the services of a request.

import { choice, field } from '../billing/fields.js';
import { changeDialog, submission } from '../change.js';
import { PLANNED_DATE } from '../dialog/plausible-dates.js';
import { labeledControl, row } from '../editing/fields.js';
import { patientLine } from '../editing/forms.js';
import { localDateTime } from '../editing/resources.js';
import { el } from '../element.js';
import { button, quiet } from '../parts.js';
import { lookup } from '../format/json.js';
import { nextIds } from '../worklists/claim-responses.js';
import { requireUnchanged, serviceName } from './authorizations.js';
import { currentValues, decisionErrors, decisionResource, isApproval } from './decision.js';
import { describeDetails, describeRequested } from './timeline.js';
import { words } from './words.js';

/** @typedef {import('./authorizations.js').Authorization} Authorization */
/** @typedef {import('./authorizations.js').Item} Item */
/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */

const MAX_NOTE_LENGTH = 1000;
const PEND_REASONS = ['0U', '0V'];

/** @type {(item: Item) => boolean} */
const isOpen = ({ state }) => ['requested', 'pended'].includes(state);

/** Returns the fields that an action needs. @type {(item: Item, action: string) => HTMLElement[]} */
function actionFields(item, action) {
  if (['', 'approve'].includes(action)) return [];
  const reasons = Object.entries(words.reasons).filter(([code]) => PEND_REASONS.includes(code) === (action === 'pend'));
  const reason = choice(words.reason, `item-${item.sequence}-reason`, [['', ''], ...reasons], '', { required: true });
  const initial = currentValues(item);
  const inputs = /** @type {const} */ (['code', 'units', 'start', 'end']).map((name) => field(words.serviceFields[name], `item-${item.sequence}-${name}`, initial[name],
    { required: initial[name] !== '', ...['start', 'end'].includes(name) && PLANNED_DATE }));
  return action === 'modify' ? [reason, el('div', { class: 'fields' }, inputs)] : [reason];
}

/** @param {Item} item */
function itemFields(item) {
  const label = choice(words.steps.decision, `item-${item.sequence}-action`,
    [['', isOpen(item) ? '' : words.keep(lookup(words.states, item.state) ?? item.state)], ...Object.entries(words.actions)], '', { required: isOpen(item) });
  const select = /** @type {HTMLSelectElement} */ (label.querySelector('select'));
  const element = el('fieldset', { class: 'decided-item' }, el('legend', {}, serviceName(item)), el('small', {}, [describeRequested(item), ...describeDetails(item)].filter(Boolean).join('; ')), label);
  select.addEventListener('change', () => {
    while (label.nextSibling) label.nextSibling.remove();
    label.after(...actionFields(item, select.value));
  });
  return { element, select };
}

/**
 * Keeps an issued number, because bills may already refer to it.
 *
 * @param {Authorization} authorization
 */
const proposedNumber = ({ numbers }) => numbers.at(-1) ?? `PA${crypto.randomUUID().slice(-10).toUpperCase()}`;

/** @param {Authorization} authorization */
const extensionFields = ({ extended, overdue }) => (extended || overdue ? quiet(extended ? words.alreadyExtended : words.tooLateToExtend)
  : row(field(words.extensionDays, 'days', '', { inputmode: 'numeric' }), field(words.extensionReason, 'extensionReason', '', { maxlength: 200 })));

/** @type {(authorization: Authorization, items: Item[]) => HTMLElement} */
function decisionFields(authorization, items) {
  const lines = items.map(itemFields);
  // A disabled group is neither validated nor submitted.
  const [number, extension] = [field(words.number, 'number', proposedNumber(authorization), { required: true }), extensionFields(authorization)]
    .map((content) => el('fieldset', { class: 'form-part', hidden: true, disabled: true }, content));
  const onchange = () => {
    number.hidden = number.disabled = !lines.some(({ select }) => isApproval(select.value));
    extension.hidden = extension.disabled = !lines.some(({ select }) => select.value === 'pend');
  };
  const approveOpen = () => {
    lines.filter(({ select }) => select.required && !select.value).forEach(({ select }) => { select.value = 'approve'; });
    for (const type of ['input', 'change']) fields.dispatchEvent(new Event(type, { bubbles: true }));
  };
  const fields = el('div', { class: 'fields claim-form authorization-form', onchange },
    !items.every(isOpen) && quiet(words.changeHint),
    items.filter(isOpen).length > 1 && el('p', {}, button(words.approveAll, approveOpen)),
    el('div', { class: 'claim-rows' }, lines.map(({ element }) => element)), number, extension,
    labeledControl(words.note, {}, el('textarea', { name: 'note', rows: 2, maxlength: MAX_NOTE_LENGTH })), el('small', {}, words.noteReaders));
  return fields;
}

/** @type {(view: View, authorization: Authorization, request: Entry) => void} */
export function openDecisionForm(view, authorization, request) {
  const items = authorization.items.filter(({ state }) => state !== 'canceled');
  const fields = decisionFields(authorization, items);
  changeDialog(view, {
    title: items.some(isOpen) ? words.decide : words.changeDecision,
    submit: words.sendDecision,
    fields: [patientLine(view), fields],
    isEdited: () => [...fields.querySelectorAll('select')].some(({ value }) => value),
    check: (values) => decisionErrors(items, values),
    prepare: async (values) => {
      await requireUnchanged(authorization, view);
      const [id] = nextIds(request, new Set(authorization.timeline.map(({ entry }) => entry)), 1);
      const decision = decisionResource(request, items, values, { id, created: localDateTime(new Date()) });
      return submission(view, request.card, [decision], 'authorization decided', { areNew: true });
    },
  });
}
