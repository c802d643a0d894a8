// Builds the summary that a patient can read: one HTML file without scripts, which opens in any browser.

import { partyNames, workplaceName } from '../attribution.js';
import { ALERT_TYPES, alertEntries, alertGroups, currentAllergies, DEVICE_TYPES, differingValues } from '../chart/alerts.js';
import { GAP_FLAG } from '../chart/import-gaps.js';
import { describeGaps } from '../chart/notices.js';
import { upcoming } from '../chart/visits.js';
import { entryKey, requestWarnings } from '../clinical-warnings/rows.js';
import { mayRead } from '../permissions.js';
import { distinct, join, lookup } from '../format/json.js';
import { formatDeath, isDeceased, patientName } from '../format/patient.js';
import { formatDate } from '../format/time.js';
import { has, readRecord } from '../record.js';
import { createView } from '../view.js';
import { mayLackEntries } from '../warnings.js';
import { language, words as shared } from '../words.js';
import { htmlFile, tag } from './markup.js';
import { clinicalAlerts, typesToLoad, warningNotes } from './readable-alerts.js';
import { groupedList, item, plain, recentSeries, resultTables } from './readable-lines.js';
import { words } from './readable-words.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {import('../clinical-warnings/rows.js').RecordWarnings} RecordWarnings */

/**
 * @typedef {object} Section
 * @property {keyof typeof words.sections} name
 * @property {string[]} types the resource types that it lists
 * @property {(view: View, warnings: RecordWarnings) => unknown[]} content has only empty values if there is nothing to list
 */

/** These flags hide no entry, or have a notice of their own. */
const OTHER_FLAGS = ['reader-only', 'sharing-paused', 'link-contradictory', GAP_FLAG];

/** @type {(text: string) => unknown} */
const notice = (text) => tag('p.notice', text);

/** @type {(view: View, name: 'allergies' | 'problems' | 'medications', group: string) => Entry[]} */
const linesIn = ({ record }, name, group) => record.lines(name).filter((each) => record.read(each).group === group);

/** @type {(entries: Entry[], view: View, addition?: (entry: Entry) => unknown) => unknown} */
const list = (entries, view, addition) => entries.length > 0 && tag('ul', entries.map((each) => item([each], view, addition?.(each))));

/**
 * Lists statements such as "No known allergies". Such a statement never hides another entry.
 *
 * @type {(view: View, name: 'allergies' | 'problems' | 'medications', others: Entry[]) => unknown}
 */
function absences(view, name, others) {
  const statements = linesIn(view, name, 'absent');
  const isDoubtful = others.length === 0 && mayLackEntries(view.record);
  return statements.length > 0 && [others.length > 0 && tag('h3', words.otherStatements), list(statements, view), isDoubtful && notice(words.statementMayBeOutdated)];
}

/** @type {(view: View, warnings: RecordWarnings) => unknown[]} */
function medications(view, warnings) {
  const [current, uncertain] = ['current', 'uncertain'].map((group) => linesIn(view, 'medications', group));
  const missing = (/** @type {Entry} */ entry) => has(entry, 'without-instructions') && !entry.line?.variants.length && tag('div', words.noInstructions);
  const warned = (/** @type {Entry} */ entry) => warningNotes(entry, warnings);
  return [list(current, view, (entry) => [missing(entry), warned(entry)]), uncertain.length > 0 && [tag('h3', words.uncertainMedications), list(uncertain, view, warned)],
    absences(view, 'medications', [...current, ...uncertain])];
}

/**
 * A status that the alerts list, such as a pregnancy, is not repeated as a result.
 *
 * @type {(view: View, warnings: RecordWarnings) => unknown[]}
 */
function results(view, warnings) {
  const recent = recentSeries(view.record);
  const omitted = view.record.series().length - recent.length;
  const alerts = new Set(alertEntries(view).map(entryKey));
  const series = recent.filter(({ latest, concurrent }) => ![latest, ...concurrent].every((each) => alerts.has(entryKey(each))));
  return [warnings.hasFailed && notice(words.vitalSignsNotChecked), series.length > 0 && [tag('p.quiet', words.resultsHint), resultTables(series, view, warnings)],
    omitted > 0 && tag('p.quiet', words.omittedResults(omitted)), recent.length > 0 && series.length === 0 && tag('p', words.resultsInAlerts)];
}

/**
 * A Device is left out if a statement about its use is listed, which says more.
 *
 * @param {View} view
 */
function devices(view) {
  const { record } = view;
  const all = record.of(...DEVICE_TYPES).filter((/** @type {Entry} */ each) => has(each, 'in-use'));
  const stated = new Set(all.map((/** @type {Entry} */ each) => each.type === 'DeviceUseStatement' && record.target(each, each.resource.device)));
  return [groupedList(all.filter((/** @type {Entry} */ each) => !stated.has(each)), view)];
}

/** @type {Section[]} */
const SECTIONS = [
  { name: 'alerts', types: ALERT_TYPES, content: (view, warnings) => [groupedList(alertGroups(view).flat(), view), ...clinicalAlerts(view, warnings)] },
  { name: 'allergies', types: ['AllergyIntolerance'], content: (view) => [list(currentAllergies(view), view), absences(view, 'allergies', currentAllergies(view))] },
  { name: 'medications', types: ['MedicationRequest', 'MedicationStatement'], content: medications },
  { name: 'problems', types: ['Condition'], content: (view) => [list(linesIn(view, 'problems', 'current'), view), absences(view, 'problems', linesIn(view, 'problems', 'current'))] },
  { name: 'results', types: ['Observation'], content: results },
  { name: 'vaccinations', types: ['Immunization'], content: (view) => [groupedList(view.record.lines('immunizations'), view)] },
  { name: 'devices', types: DEVICE_TYPES, content: devices },
  { name: 'visits', types: ['Appointment', 'Encounter'], content: (view) => [!isDeceased(view.record.subject) && list(upcoming(view.record), view)] },
];

/** @type {(section: Section, view: View, isPartial: boolean, warnings: RecordWarnings) => unknown} */
function section({ name, types, content }, view, isPartial, warnings) {
  const readable = types.filter((type) => view.record.reads('medical') && mayRead(view.claims, type));
  const parts = readable.length > 0 ? content(view, warnings).filter(Boolean) : [];
  const empty = tag('p', isPartial ? words.nothingShown : words.nothingRecorded);
  return tag('section', tag('h2', words.sections[name]), parts,
    readable.length < types.length ? notice(readable.length > 0 ? words.partlyReadable : words.notReadable) : parts.length === 0 && empty);
}

/**
 * Returns the reasons why entries may be missing. The title of an entry that was not stored may be confidential, and is left out.
 *
 * @param {View} view
 */
function gapReasons({ record, isLimited }) {
  /** @type {string[]} */
  const codes = record.flags.filter((/** @type {{transaction?: string}} */ flag) => !flag.transaction).map((/** @type {{code: string}} */ flag) => flag.code);
  return distinct([...describeGaps([...codes.filter((code) => !OTHER_FLAGS.includes(code)), ...isLimited ? ['scope-limited'] : []]), codes.includes(GAP_FLAG) && words.notStored]);
}

/** @type {(view: View, restricted: boolean) => unknown[]} */
function notices(view, restricted) {
  const { record } = view;
  const reasons = gapReasons(view);
  const patients = record.of('Patient').filter((/** @type {Entry} */ { rivals }) => rivals);
  const conflicts = [
    ...patients,
    ...alertGroups(view).filter((entries) => entries[0].type === 'Observation' && differingValues(entries).length > 0).map(([newest]) => newest),
    .../** @type {const} */ (['allergies', 'medications', 'problems', 'immunizations']).flatMap((name) => record.lines(name))
      .filter((each) => each.line?.conflicts.length && record.read(each).group !== 'past'),
  ];
  return [
    reasons.length > 0 && notice(words.incomplete(reasons.join('; '))),
    record.cardsWithFlag('sharing-paused').length > 0 && notice(shared.paused),
    !record.isOnePerson && notice(shared.identityWarnings['link-contradictory']),
    conflicts.length > 0 && notice(words.disagreement(distinct(conflicts.map((each) => plain(record.title(each)))).join('; '))),
    list(patients, view),
    record.unconfirmed.length > 0 && notice(words.pendingChanges),
    !restricted && notice(words.withoutRestricted),
  ];
}

/**
 * Returns the summary of a view's record.
 *
 * @param {View} view
 * @param {boolean} restricted false if restricted entries have been removed from the record
 * @param {RecordWarnings} warnings
 */
function readableSummary(view, restricted, warnings) {
  const { record } = view;
  const patient = record.subject;
  const name = patientName(patient) || shared.nameless;
  const date = new Date(record.now).toLocaleString(language, { dateStyle: 'long', timeStyle: 'short' });
  const isPartial = !restricted || view.isLimited || mayLackEntries(record);
  return htmlFile(language, `${words.title}: ${name}`,
    tag('header', tag('p.quiet', words.title), tag('h1', name),
      tag('p', join(' · ', [patient.birthDate && shared.born(formatDate(patient.birthDate)), lookup(shared.gender, patient.gender), formatDeath(patient)])),
      tag('p.quiet', words.created(date, workplaceName(view)))),
    tag('main', notices(view, restricted), SECTIONS.map((each) => section(each, view, isPartial, warnings))),
    tag('footer', tag('p', words.scope(partyNames(view))), tag('p', words.advice), tag('p', shared.cardId(record.cards.map((/** @type {{card: string}} */ each) => each.card).join(', ')))));
}

/**
 * Reads the record again, so that the summary is current, the user's access is checked, and the access log has the read.
 *
 * @type {(view: View, restricted: boolean) => Promise<string>}
 */
export async function fetchReadableSummary(view, restricted) {
  const record = await readRecord(view.server, view.record.cards[0].card, restricted ? {} : { restricted: false });
  await record.load('immunizations');
  const current = createView({ ...view, record });
  const warnings = await requestWarnings(current, restricted);
  await record.load(...typesToLoad(record, warnings));
  return readableSummary(current, restricted, warnings);
}
