// The texts of the readable summary, in English and German. They address the patient.

import { language } from '../words.js';

/** @type {(before: string, after?: string) => (text: string | number) => string} */
const phrase = (before, after = '') => (text) => `${before}${text}${after}`;

const en = {
  title: 'Health summary',
  created: (/** @type {string} */ date, /** @type {string} */ organization) => `Created on ${date} from the shared record at ${organization}.`,
  sections: {
    alerts: 'Alerts', allergies: 'Allergies and intolerances', medications: 'Current medications', problems: 'Current health problems', results: 'Recent results',
    vaccinations: 'Vaccinations', devices: 'Implants and devices', visits: 'Upcoming visits',
  },
  nothingRecorded: 'No current entry is recorded. Tell your care team if something is missing.',
  nothingShown: 'Not known. This summary has no entry, but it may be incomplete.',
  notReadable: 'Not included. The account that created this summary may not read this part of the record.',
  partlyReadable: 'The account that created this summary may read only some of these entries.',
  incomplete: phrase('This summary may be incomplete: ', '. Ask your care team before you rely on it.'),
  notStored: 'entries from another system could not be stored',
  disagreement: phrase('The sources disagree about: ', '. Each statement is listed below. Ask your care team which one applies.'),
  pendingChanges: 'Some recent changes are still waiting for the other organizations’ countersignatures. Of these, only allergies and alerts are included.',
  withoutRestricted: 'Restricted entries, if there are any, were left out.',
  otherStatements: 'Also recorded',
  statementMayBeOutdated: 'This summary may be incomplete, so other entries may contradict this statement.',
  uncertainMedications: 'Paused, planned or uncertain: ask your care team whether to take these',
  noInstructions: 'How to take it is not recorded. Ask your doctor or pharmacist.',
  confidential: 'confidential',
  pending: 'new, not countersigned yet',
  comment: phrase('Comment: '),
  categories: { laboratory: 'Laboratory tests', 'vital-signs': 'Body measurements', other: 'Other findings' },
  test: 'Test',
  result: 'Result',
  referenceRange: 'Reference range',
  date: 'Date',
  undated: 'undated',
  noRange: 'not recorded',
  resultsInAlerts: 'See the alerts above.',
  vitalSignsNotChecked: 'The body measurements could not be checked for emergency values.',
  notChecked: 'The check for allergy conflicts and other clinical warnings failed, so warnings may be missing.',
  resultsHint: 'The latest result of each test. A reference range shows the values that are usually expected. A result without a mark is not necessarily normal. Ask your care team what a result means for you.',
  omittedResults: phrase('Older tests and questionnaires that are in the record, but not listed here: ', '.'),
  scope: phrase('This record is shared by ', '. Care elsewhere may be missing. Past medications and resolved problems are not listed.'),
  advice: 'This summary is not medical advice. Ask your care team before you change a treatment, and tell them about anything that is wrong. The file is not signed or encrypted.',
};

/** @type {typeof en} */
const de = {
  title: 'Gesundheitsübersicht',
  created: (date, organization) => `Erstellt am ${date} aus der gemeinsamen Akte bei ${organization}.`,
  sections: {
    alerts: 'Wichtige Hinweise', allergies: 'Allergien und Unverträglichkeiten', medications: 'Aktuelle Medikamente', problems: 'Aktuelle Erkrankungen und Beschwerden',
    results: 'Neueste Befunde', vaccinations: 'Impfungen', devices: 'Implantate und Hilfsmittel', visits: 'Anstehende Termine',
  },
  nothingRecorded: 'Es ist kein aktueller Eintrag erfasst. Sagen Sie Ihrem Behandlungsteam, wenn etwas fehlt.',
  nothingShown: 'Nicht bekannt. Diese Übersicht enthält keinen Eintrag, kann aber unvollständig sein.',
  notReadable: 'Nicht enthalten. Das Konto, mit dem diese Übersicht erstellt wurde, darf diesen Teil der Akte nicht lesen.',
  partlyReadable: 'Das Konto, mit dem diese Übersicht erstellt wurde, darf nur einen Teil dieser Einträge lesen.',
  incomplete: phrase('Diese Übersicht kann unvollständig sein: ', '. Fragen Sie Ihr Behandlungsteam, bevor Sie sich darauf verlassen.'),
  notStored: 'Einträge aus einem anderen System konnten nicht gespeichert werden',
  disagreement: phrase('Die Quellen widersprechen sich bei: ', '. Jede Angabe ist unten aufgeführt. Fragen Sie Ihr Behandlungsteam, welche gilt.'),
  pendingChanges: 'Einige neue Änderungen warten noch auf die Gegenzeichnung der anderen Einrichtungen. Davon sind nur Allergien und wichtige Hinweise enthalten.',
  withoutRestricted: 'Vertrauliche Einträge wurden, falls vorhanden, weggelassen.',
  otherStatements: 'Außerdem erfasst',
  statementMayBeOutdated: 'Diese Übersicht kann unvollständig sein. Andere Einträge können dieser Angabe daher widersprechen.',
  uncertainMedications: 'Pausiert, geplant oder unklar: Fragen Sie Ihr Behandlungsteam, ob Sie diese Mittel nehmen sollen',
  noInstructions: 'Die Anwendung ist nicht erfasst. Fragen Sie in Ihrer Praxis oder Apotheke.',
  confidential: 'vertraulich',
  pending: 'neu, noch nicht gegengezeichnet',
  comment: phrase('Anmerkung: '),
  categories: { laboratory: 'Laborwerte', 'vital-signs': 'Körpermesswerte', other: 'Weitere Befunde' },
  test: 'Untersuchung',
  result: 'Ergebnis',
  referenceRange: 'Referenzbereich',
  date: 'Datum',
  undated: 'ohne Datum',
  noRange: 'nicht erfasst',
  resultsInAlerts: 'Siehe die wichtigen Hinweise oben.',
  vitalSignsNotChecked: 'Die Körpermesswerte konnten nicht auf Notfallwerte geprüft werden.',
  notChecked: 'Die Prüfung auf Allergiekonflikte und andere klinische Warnungen ist fehlgeschlagen. Es können daher Warnungen fehlen.',
  resultsHint: 'Das neueste Ergebnis jeder Untersuchung. Der Referenzbereich nennt die üblicherweise erwarteten Werte. Ein Ergebnis ohne Markierung ist nicht unbedingt normal. Fragen Sie Ihr Behandlungsteam, was ein Ergebnis für Sie bedeutet.',
  omittedResults: phrase('Ältere Untersuchungen und Fragebögen, die in der Akte stehen, hier aber nicht aufgeführt sind: ', '.'),
  scope: phrase('Diese Akte wird gemeinsam geführt von: ', '. Behandlungen an anderen Stellen können fehlen. Frühere Medikamente und abgeschlossene Erkrankungen sind nicht aufgeführt.'),
  advice: 'Diese Übersicht ist keine ärztliche Beratung. Fragen Sie Ihr Behandlungsteam, bevor Sie eine Behandlung ändern, und melden Sie ihm falsche Angaben. Die Datei ist weder signiert noch verschlüsselt.',
};

export const words = language === 'de' ? de : en;
