// The step of a form that shows the clinical warnings before saving. A warning never prevents saving.

import { labeledControl } from '../editing/fields.js';
import { el } from '../element.js';
import { summarize } from '../entries.js';
import { typeName } from '../format/type-name.js';
import { button, quiet } from '../parts.js';
import { readDrafts } from '../readings.js';
import { words as shared } from '../words.js';
import { checkDrafts, hasNewWarning, isRestricted, loadEvidence, withoutReplaced, withOverride } from './drafts.js';
import { failureBox, isFinding, warningBox } from './warning.js';
import { words } from './words.js';

/** @typedef {import('../editing/writes.js').Write} Write */
/** @typedef {import('../editing/resources.js').Values} Values */
/** @typedef {import('./warning.js').Warning} Warning */

const MAX_REASON_CHARACTERS = 500;

/**
 * Replaces the fields of a form with the warnings about their values. The user can edit the values only by going back,
 * which discards the check and the reason.
 */
export class WarningReview {
  element = el('div', { class: 'warning-review', tabindex: '-1', role: 'group', 'aria-label': words.title, hidden: true });

  backButton = button(words.back, () => this.#goBack(), { class: 'back', hidden: true });

  saveButton = el('button', { type: 'submit' }, shared.save);

  /** The drafts that were last checked. @type {Write[]} */
  drafts = [];

  /** @type {Warning[][]} */
  #warnings = [];
  #hasFailed = false;
  #view;
  #fields;
  #build;
  #replaced;

  /**
   * @param {import('../view.js').View} view
   * @param {HTMLElement} fields
   * @param {(values: Values) => Write[] | Promise<Write[]>} build returns the drafts for the form's values. The record of the first one is checked.
   * @param {import('../view.js').Entry[]} replaced the entries that the drafts replace without a new version
   */
  constructor(view, fields, build, replaced) {
    this.#view = view;
    this.#fields = fields;
    this.#build = build;
    this.#replaced = replaced;
  }

  /**
   * Returns true if the values have no warning, or if the user has seen their warnings. Otherwise shows the warnings.
   *
   * @param {Values} values
   * @param {HTMLElement} status displays the progress
   * @param {import('../record.js').Record} [changedRecord] is given if the displayed warnings may be out of date
   */
  async confirm(values, status, changedRecord) {
    const isShown = !this.element.hidden;
    if (isShown && !changedRecord) return true;
    // Evidence that the record lacks would count as restricted.
    if (changedRecord) this.#view = { ...this.#view, record: changedRecord };
    status.replaceChildren(el('p', { role: 'status' }, words.checking));
    const drafts = await this.#build(values);
    const warnings = await checkDrafts(this.#view.server, drafts[0].card, drafts.map(({ resource }) => resource));
    const [seen, hadFailed] = [isShown ? this.#warnings : [], isShown && this.#hasFailed];
    [this.drafts, this.#hasFailed] = [drafts, !warnings];
    this.#warnings = warnings?.map((each) => withoutReplaced(each, this.#replaced)) ?? seen;
    if (warnings ? !hasNewWarning(this.#warnings, seen) : hadFailed) return true;
    // A warning must be shown even if the service cannot read its draft.
    const [described] = await Promise.all([readDrafts(this.#view, drafts).catch(() => []), loadEvidence(this.#warnings.flat(), this.#view.record)]);
    status.replaceChildren();
    this.#show(el('h3', {}, words.notSavedYet), this.#draftList(drafts, described), !warnings && failureBox(), quiet(words.limits), this.#reasonField());
    return false;
  }

  /**
   * Adds the user's reason to each draft that has a warning.
   *
   * @param {Write[]} drafts the drafts for the confirmed values
   * @param {Values} values
   */
  withOverrides(drafts, { overrideReason }) {
    return drafts.map(({ card, resource }, index) => ({ card, resource: withOverride(resource, this.#warnings[index] ?? [], overrideReason, this.#view.record) }));
  }

  /**
   * @param {Write[]} drafts
   * @param {import('../view.js').Entry[]} described the drafts with their readings, or an empty list
   */
  #draftList(drafts, described) {
    /** A notice about the record comes with every draft, and is shown once. @type {Set<string>} */
    const shown = new Set();
    return drafts.map(({ resource }, index) => {
      const reading = described[index]?.reading;
      const warnings = (this.#warnings[index] ?? []).filter(({ detail }) => !shown.has(detail));
      warnings.forEach(({ detail }) => shown.add(detail));
      // A dose change also writes the stopped entries and a decision, which are not what the user has entered.
      if (warnings.length === 0 && index > 0 && (!reading || reading.group === 'past' || resource.resourceType === 'DetectedIssue')) return false;
      return [el('p', {}, el('strong', {}, reading?.title ?? typeName(resource)), ' ', reading && summarize(reading)), warnings.map(warningBox)];
    });
  }

  #reasonField() {
    const findings = this.#warnings.flat().filter(isFinding);
    const attributes = { name: 'overrideReason', type: 'text', autocomplete: 'off', required: true, maxlength: MAX_REASON_CHARACTERS };
    return findings.length > 0 && [labeledControl(words.reason, attributes, el('input', attributes)), quiet(words.reasonHint),
      findings.some((each) => isRestricted(each, this.#view.record)) && el('p', { class: 'notice' }, words.restrictedHint)];
  }

  /** @param {unknown[]} content is empty to show the fields again */
  #show(...content) {
    const isShown = content.length > 0;
    this.element.replaceChildren(...content.flat(Infinity).filter(Boolean));
    [this.element.hidden, this.backButton.hidden, this.#fields.hidden] = [!isShown, !isShown, isShown];
    this.saveButton.textContent = isShown ? words.saveAnyway : shared.save;
  }

  #goBack() {
    this.#show();
    this.#fields.querySelector('input')?.focus();
  }
}
