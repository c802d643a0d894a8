// Tests the content of the summary that a patient can read.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chartOf } from './chart-service.mjs';
import { fetchReadableSummary } from './download/readable.js';

const RESTRICTED = { meta: { security: [{ system: 'http://terminology.hl7.org/CodeSystem/v3-Confidentiality', code: 'R' }] } };
const NO_WARNINGS = { entries: [], warnings: [] };
const subject = { reference: 'Patient/p' };

const entries = (resources) => resources.map(({ author = 'clinic', firstAuthor, restricted, ...resource }, index) => (
  { type: resource.resourceType, id: `e${index}`, version: 'v', author, firstAuthor, restricted, resource: { id: `e${index}`, subject, ...resource } }));

/** Stands for the service's response to `restricted=false`, which the tests of that route cover. */
function withoutRestricted(card) {
  const shareable = (all) => all.filter((each) => !each.restricted && !each.resource.meta);
  const medical = { readable: true, entries: shareable(card.sections.medical.entries), unconfirmed: shareable(card.sections.medical.unconfirmed) };
  return { ...card, sections: { ...card.sections, medical }, flags: card.flags.filter(({ code }) => code !== 'entries-withheld') };
}

function summary(resources, { flags = [], claims = {}, restricted = true, pending = [], name = 'Orr', warnings = NO_WARNINGS } = {}) {
  const card = {
    card: 'c',
    organization: 'clinic',
    parties: ['clinic'],
    flags: flags.map((code) => ({ code, title: 'Hidden title' })),
    sections: {
      identity: { readable: true, unconfirmed: [], entries: entries([{ resourceType: 'Patient', name: [{ family: name }], birthDate: '1980-02-03' }]) },
      medical: { readable: true, unconfirmed: entries(pending).map((each) => ({ ...each, id: 'new', awaiting: ['ward'] })), entries: entries(resources) },
    },
  };
  const consortium = { name: (id) => id.toUpperCase(), names: (ids) => ids.join() };
  const names = { clinic: 'CLINIC', ward: 'WARD' };
  const ask = async (path) => {
    if (path.includes('/warnings')) return path.endsWith('restricted=false') ? NO_WARNINGS : warnings;
    return chartOf([path.includes('restricted=false') ? withoutRestricted(card) : card], { names });
  };
  return fetchReadableSummary({ claims, consortium, server: { ask }, record: { cards: [card] } }, restricted);
}

const sectionOf = (html, title) => html.split(`<h2>${title}`)[1].split('</section>')[0].replace(/(<[^>]+>)+/g, ' ');

const allergy = (text, more) => ({ resourceType: 'AllergyIntolerance', code: { text }, ...more });
const order = (text, value, more) => ({
  resourceType: 'MedicationRequest', status: 'active', intent: 'order', medicationCodeableConcept: { text },
  ...value && { dosageInstruction: [{ doseAndRate: [{ doseQuantity: { value, unit: 'mg' } }], timing: { repeat: { frequency: 1, period: 1, periodUnit: 'd' } } }] }, ...more,
});
const result = (text, effectiveDateTime, value) => ({
  resourceType: 'Observation', status: 'final', code: { text }, effectiveDateTime, valueQuantity: { value, unit: 'mmol/L' },
  referenceRange: [{ low: { value: 3, unit: 'mmol/L' }, high: { value: 5, unit: 'mmol/L' } }],
});

test('every section lists its current entries with their source', async () => {
  const html = await summary([
    { resourceType: 'Flag', status: 'active', code: { text: 'Risk of falls' } }, allergy('Latex', { author: 'ward' }), order('Warfarin', 5), order('Aspirin'),
    order('Digoxin', 1, { status: 'stopped' }), order('Lithium', 1, { status: 'on-hold' }), { resourceType: 'Condition', code: { text: 'Gout (disorder)' } },
    ...['2020-01-01', '2021-01-01'].map((occurrenceDateTime) => ({ resourceType: 'Immunization', status: 'completed', vaccineCode: { text: 'Influenza' }, occurrenceDateTime })),
    ...['active', 'inactive'].map((status) => ({ resourceType: 'Device', status, patient: subject, type: { text: `Wheelchair ${status}` } })),
    { resourceType: 'Appointment', status: 'booked', description: 'Checkup', start: '2999-01-01T12:00:00Z' },
  ]);
  assert.match(html, /<h1>Orr<\/h1><p>born Feb 3, 1980/);
  assert.match(sectionOf(html, 'Alerts'), /Risk of falls/);
  assert.match(sectionOf(html, 'Allergies'), /Latex Recorded by WARD/);
  assert.match(sectionOf(html, 'Current medications'), /Warfarin 5 mg once daily.*Paused, planned or uncertain.*Lithium/);
  assert.match(sectionOf(html, 'Current medications'), /Aspirin How to take it is not recorded/);
  assert.match(sectionOf(html, 'Vaccinations'), /Influenza Jan 1, 2021; Jan 1, 2020/);
  assert.match(sectionOf(html, 'Implants'), /Wheelchair active/);
  assert.match(sectionOf(html, 'Upcoming'), /Checkup/);
  assert.doesNotMatch(html, /Digoxin|inactive|disorder|class="notice"/);
});

test('a changed entry names the organization that first recorded it', async () => {
  assert.match(sectionOf(await summary([allergy('Latex', { firstAuthor: 'ward' })]), 'Allergies'), /Latex Recorded by WARD \(changed by CLINIC\)/);
});

test('old normal results are counted, and old abnormal ones are listed', async () => {
  const text = sectionOf(await summary([result('Potassium', '2025-01-01', 4), result('Potassium', '2024-12-01', 4.4), result('Urea', '2020-01-01', 4), result('Lactate', '2020-01-01', 9)]), 'Recent');
  assert.match(text, /Lactate 9 mmol\/L above range.*Potassium 4 mmol\/L.*3–5 mmol\/L.*not listed here: 1\./);
  assert.doesNotMatch(text, /Urea|4\.4/);
});

test('text from the record never becomes markup', async () => {
  const attack = '</title></style><script>alert(1)</script><img src="x">';
  const html = await summary([allergy(attack, { note: [{ text: attack }] }), result(attack, '2025', 4)], { name: attack });
  assert.doesNotMatch(html, /<script|<img/);
  assert.equal(html.split('&lt;script&gt;').length - 1, 5);
});

test('nothing recorded, possibly missing and not readable are three different statements', async () => {
  assert.match(sectionOf(await summary([]), 'Allergies'), /No current entry is recorded/);
  for (const flag of ['content-unavailable', 'possibly-same-person', 'entry-not-stored']) {
    const html = await summary([], { flags: [flag] });
    assert.match(sectionOf(html, 'Allergies'), /Not known/);
    assert.match(html, /This summary may be incomplete: /);
    assert.doesNotMatch(html, /Hidden title/);
  }
  const limited = await summary([], { claims: { scope: 'patient/Patient.rs patient/MedicationRequest.rs' } });
  assert.match(sectionOf(limited, 'Allergies'), /Not included/);
  assert.match(sectionOf(limited, 'Current medications'), /only some/);
  assert.match(sectionOf(await summary([allergy('No known allergies')], { flags: ['view-behind'] }), 'Allergies'), /No known allergies.*may contradict/);
});

test('conflicting doses are both shown, and neither as the instruction', async () => {
  const html = await summary([order('Warfarin', 5), order('Warfarin', 2, { author: 'ward' })]);
  assert.match(html, /The sources disagree about: Warfarin/);
  assert.deepEqual(sectionOf(html, 'Current medications').match(/(\w+: Warfarin · )?\d mg/g).sort(), ['CLINIC: Warfarin · 5 mg', 'WARD: Warfarin · 2 mg']);
});

test('a conflict within an entry shows both values with their sources', async () => {
  const disputed = (group, rival) => ({
    extension: [{ url: 'https://countersign.health/uncertainty', valueString: 'Sources disagree about this entry.' }, {
      url: 'https://countersign.health/conflict',
      extension: Object.entries({ group, rival: JSON.stringify(rival), organization: 'ward', time: '2026-03-01T12:00:00Z' }).map(([url, valueString]) => ({ url, valueString })),
    }],
  });
  const html = await summary([
    order('Warfarin', 5, { status: 'stopped', ...disputed('status', { status: 'active' }) }),
    { ...result('Potassium', '2026-03-01', 7.2), ...disputed('result', { status: 'final', valueString: 'Hemolyzed' }) },
  ]);
  assert.match(html, /The sources disagree about: Warfarin/);
  assert.match(sectionOf(html, 'Current medications'), /CLINIC: Warfarin · conflict.* · stopped · 5 mg.*WARD, Mar \d, 2026: Warfarin · 5 mg/);
  assert.match(html, /7\.2.*WARD, Mar \d, 2026: Potassium · Hemolyzed/s);
});

test('a pending allergy is included and marked', async () => {
  assert.match(sectionOf(await summary([], { pending: [allergy('Latex')] }), 'Allergies'), /Latex +\(new, not countersigned yet\)/);
});

test('without restricted entries, the file does not show whether there are any', async () => {
  const secret = [allergy('Latex', { ...RESTRICTED, note: [{ text: 'Secret' }] }), order('Secret', 1, RESTRICTED)];
  const main = async (resources, options) => (await summary([allergy('Latex'), ...resources], { restricted: false, ...options })).split('<main>')[1];
  assert.equal(await main(secret, { pending: secret, flags: ['entries-withheld'] }), await main([]));
  assert.match(sectionOf(await summary(secret), 'Current medications'), /Secret +\(confidential\)/);
});

test('an entry without a label is left out if its change is restricted', async () => {
  const resources = [allergy('Peanut', { restricted: 'R' }), allergy('Latex')];
  assert.deepEqual((await summary(resources, { restricted: false })).match(/Peanut|Latex/g), ['Latex']);
});

test('a patient and a guardian get the entries that the service returns to them', async () => {
  for (const claims of [{ patient: 'p', fhirUser: 'Patient/p', scope: 'patient/*.rs' }, { guardian_of: [{ patient: 'p' }], scope: 'patient/*.rs' }]) {
    const html = await summary([allergy('Latex')], { claims });
    assert.match(sectionOf(html, 'Allergies'), /Latex/);
    assert.doesNotMatch(html, /restricted|class="notice"/i);
  }
});

test('a vital sign has the warning that the chart shows, or a notice that the check failed', async () => {
  const category = [{ coding: [{ system: 'http://terminology.hl7.org/CodeSystem/observation-category', code: 'vital-signs' }] }];
  const pulse = { resourceType: 'Observation', status: 'final', category, code: { text: 'Pulse' }, effectiveDateTime: '2025-01-01', valueQuantity: { value: 138, unit: '/min' } };
  const warnings = { entries: [{ card: 'c', type: 'Observation', id: 'e0', warnings: [{ kind: 'emergency-vital-sign', level: 'critical' }] }], warnings: [] };
  const text = sectionOf(await summary([pulse], { warnings }), 'Recent');
  assert.match(text, /138.*Critical: Vital sign at an emergency threshold/);
  assert.doesNotMatch(text, /not assessed|could not be checked/);
  assert.match(sectionOf(await summary([pulse], { warnings: null }), 'Recent'), /could not be checked/);
});

test('a pregnancy appears once, and a statement lacks no reference range', async () => {
  const status = (code, text, value) => (
    { resourceType: 'Observation', status: 'final', code: { text, coding: [{ system: 'http://loinc.org', code }] }, effectiveDateTime: new Date().toISOString(), valueCodeableConcept: value });
  const pregnant = { text: 'Pregnant', coding: [{ system: 'http://snomed.info/sct', code: '77386006' }] };
  const html = await summary([status('82810-3', 'Pregnancy status', pregnant), status('72166-2', 'Smoking', { text: 'Never smoked' })]);
  assert.match(sectionOf(html, 'Alerts'), /Pregnant/);
  assert.match(sectionOf(html, 'Recent'), /Never smoked/);
  assert.doesNotMatch(sectionOf(html, 'Recent'), /Pregnan|not recorded|not listed/);
});

test('the alerts have the critical results and the clinical warnings, which a medication repeats', async () => {
  const interpretation = [{ coding: [{ system: 'http://terminology.hl7.org/CodeSystem/v3-ObservationInterpretation', code: 'HH' }] }];
  const resources = [order('Ampicillin', 500), allergy('Penicillin'), { ...result('Potassium', '2025-01-01', 7.2), interpretation }];
  const evidence = [{ card: 'c', type: 'AllergyIntolerance', id: 'e1', title: 'Penicillin', details: 'Anaphylaxis', source: 'WARD' }];
  const warnings = { entries: [{ card: 'c', type: 'MedicationRequest', id: 'e0', warnings: [{ kind: 'allergy', level: 'critical', evidence }] }], warnings: [] };

  const html = await summary(resources, { warnings });
  assert.match(sectionOf(html, 'Alerts'), /Critical results Potassium 7\.2.*Ampicillin Critical: Recorded allergy Penicillin · Anaphylaxis Recorded by WARD Ask the care team/);
  assert.doesNotMatch(sectionOf(html, 'Alerts'), /No current entry/);
  assert.match(sectionOf(html, 'Current medications'), /Ampicillin.*Critical: Recorded allergy/);
  // Without restricted entries, the service must not use them for warnings either.
  assert.doesNotMatch(await summary(resources, { warnings, restricted: false }), /Recorded allergy/);
  assert.match(sectionOf(await summary([order('Ampicillin', 500)], { warnings: null }), 'Alerts'), /warnings may be missing/);
});
