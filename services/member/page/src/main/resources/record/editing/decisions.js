// The decisions of clinicians on a reconciled line, and the form that separates a wrong merge.

import { sourceName } from '../attribution.js';
import { terms } from '../chart/line-words.js';
import { labeledLike } from '../consent-terms.js';
import { el } from '../element.js';
import { entryName, versionName } from '../entries.js';
import { many } from '../format/json.js';
import { input } from './fields.js';
import { about, decision, newEntry } from './resources.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {import('./forms.js').Form} Form */

const KINDS = 'https://countersign.health/reconciliation';

/** A FHIR reference cannot leave its card, so a decision names entries by this identifier. */
const ENTRIES = 'https://countersign.health/entry';

/** A settlement lapses when the values of a chosen entry no longer have the digest in this extension. */
const DIGEST = 'https://countersign.health/guarded-values';

/** @type {(value: string, digest?: string) => object} */
const reference = (value, digest) => ({ ...digest && { extension: [{ url: DIGEST, valueString: digest }] }, identifier: { system: ENTRIES, value } });

/** @type {(decision: Entry) => boolean} */
export const isSettlement = ({ resource }) => many(resource.code?.coding).some(({ system, code }) => system === KINDS && code === 'settled');

/**
 * Returns the elements of a DetectedIssue that state a decision. A decision reveals that its entries exist, so it is as
 * confidential as they are.
 *
 * @param {'settled' | 'separated'} kind
 * @param {(Entry & {digest?: string})[]} subjects the entries that apply, or that are separated
 * @param {Entry[]} overruled
 * @returns {Record<string, unknown>}
 */
export const decisionElements = (kind, subjects, overruled) => ({
  ...labeledLike([...subjects, ...overruled]),
  code: { coding: [{ system: KINDS, code: kind }], text: terms.decisions[kind] },
  evidence: [{ detail: subjects.map((each) => reference(entryName(each), each.digest)) }],
  ...overruled.length > 0 && { implicated: overruled.map((each) => reference(versionName(each))) },
});

/** @type {(entry: Entry, view: View, patient: Entry) => Form} */
export const separateForm = (entry, view, patient) => ({
  title: terms.separate,
  submit: terms.separate,
  reason: 'entries reconciled',
  setsLabel: true,
  fields: [el('p', {}, terms.separateQuestion(view.record.title(entry), sourceName(entry, view))), input('reason')],
  writes: (values, context) => [newEntry(patient.card, decision(decisionElements('separated', [entry], []), values, about(patient, context)))],
});
