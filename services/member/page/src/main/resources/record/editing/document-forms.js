// The forms that add a note, upload a file and date a document.

import { PAST_DATE } from '../dialog/plausible-dates.js';
import { quiet } from '../parts.js';
import { textOf } from '../format/json.js';
import { addForm } from './add-forms.js';
import { input, row, select, textArea } from './fields.js';
import { scopeSummary } from './notices.js';
import { documentReference, FILE_TYPES, NOTE_TYPES } from './resources.js';
import { scopeOf } from './tasks.js';
import { fileSubmission, MAX_FILE_BYTES, noteAttachment } from './upload.js';
import { dated, newVersions } from './versions.js';
import { words } from './words.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {import('./forms.js').Form} Form */

const MAX_NOTE_CHARACTERS = 50_000;

/** The lower limit catches a year that was typed with two digits. @type {(value?: string) => HTMLElement} */
const writtenField = (value = '') => input('written', { ...PAST_DATE, value });

/** @type {(view: View, patient: Entry) => Form} */
export const noteForm = (_, patient) => addForm('note', patient, (values, context) => documentReference(values, context, noteAttachment(values.text)), {
  fields: [
    row(select('type', Object.keys(NOTE_TYPES)), select('docStatus', ['final', 'preliminary'])),
    input('title'),
    textArea('text', { rows: 10, required: true }),
  ],
  check: ({ text }) => ({ text: text.length > MAX_NOTE_CHARACTERS && words.errors.noteLength(MAX_NOTE_CHARACTERS) }),
});

/** @type {(view: View, patient: Entry) => Form} */
export function fileForm(view, patient) {
  const field = input('file', { type: 'file', required: true });
  const file = () => field.querySelector('input')?.files?.[0];
  const isInvalid = (/** @type {File | undefined} */ chosen) => chosen !== undefined && (chosen.size === 0 || chosen.size > MAX_FILE_BYTES);
  return addForm('file', patient, (values, context) => dated(documentReference(values, context, {}), values), {
    fields: [field, input('title', { required: true }), row(select('type', ['other', ...Object.keys(FILE_TYPES)]), writtenField())],
    check: () => ({ file: isInvalid(file()) && words.errors.fileSize }),
    send: ([{ resource }]) => fileSubmission(view, patient, /** @type {File} */ (file()), resource),
  });
}

/** @type {(entry: Entry, view: View) => Form} */
export function dateForm(entry, view) {
  const scope = scopeOf('date', entry, view);
  const day = /^\d{4}-\d\d-\d\d/.exec(textOf(entry.resource.content[0].attachment.creation))?.[0] ?? '';
  return {
    title: words.titles.date,
    reason: 'document dated',
    entries: scope.entries,
    fields: [scopeSummary(scope, view), writtenField(day), quiet(words.notices.documentDate)],
    check: ({ written }) => ({ written: written === day && (day ? words.errors.unchanged : words.errors.required) }),
    writes: newVersions(scope.entries, dated),
  };
}
