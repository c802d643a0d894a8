// The labels of reconciled lines, in English and German.

import { language } from '../words.js';

/** @type {(before: string) => (text: string) => string} */
const phrase = (before) => (text) => before + text;

const en = {
  conflicts: {
    status: 'conflict: entries disagree on whether it applies',
    dose: 'conflict: different doses',
    frequency: 'conflict: different frequencies',
    route: 'conflict: different routes',
  },
  settled: 'conflict settled by a clinician',
  separated: 'separated by a clinician',
  includesRestricted: 'includes a restricted entry',
  alsoNamed: phrase('also recorded as '),
  replacedBy: phrase('replaced by '),
  dispensed: 'dispensed',
  corrected: 'replaced by a correction',
  specimen: phrase('specimen: '),
  organism: phrase('organism: '),
  via: (/** @type {string} */ practice, /** @type {string} */ member) => `${practice} via ${member}`,
  inDocument: (/** @type {string} */ source, /** @type {string} */ day) => `${source} (document of ${day})`,
  changedBy: (/** @type {string} */ first, /** @type {string} */ current) => `${first} (changed by ${current})`,
  lastSaved: phrase('last saved '),

  roles: { earlier: 'earlier statement', overruled: 'overruled' },
  allEntries: (/** @type {number} */ count) => `All ${count} entries`,
  decision: 'Decision',
  settle: 'Settle conflict',
  settleQuestion: 'Which statement applies today? All entries stay in the record, and every organization sees your decision.',
  separate: 'List separately',
  separateQuestion: (/** @type {string} */ title, /** @type {string} */ source) => `List “${title}” (${source}) as a different fact? Every organization sees your decision.`,
  decisions: { settled: 'Conflict settled', separated: 'Entry listed separately' },
};

/** @type {typeof en} */
const de = {
  conflicts: {
    status: 'Widerspruch: Einträge sind uneins, ob dies zutrifft',
    dose: 'Widerspruch: verschiedene Dosen',
    frequency: 'Widerspruch: verschiedene Häufigkeiten',
    route: 'Widerspruch: verschiedene Applikationswege',
  },
  settled: 'Widerspruch klinisch geklärt',
  separated: 'klinisch als eigener Sachverhalt getrennt',
  includesRestricted: 'enthält einen vertraulichen Eintrag',
  alsoNamed: phrase('auch erfasst als '),
  replacedBy: phrase('ersetzt durch '),
  dispensed: 'abgegeben',
  corrected: 'durch eine Korrektur ersetzt',
  specimen: phrase('Material: '),
  organism: phrase('Erreger: '),
  via: (practice, member) => `${practice} über ${member}`,
  inDocument: (source, day) => `${source} (Dokument vom ${day})`,
  changedBy: (first, current) => `${first} (geändert von ${current})`,
  lastSaved: phrase('zuletzt gespeichert '),

  roles: { earlier: 'frühere Angabe', overruled: 'verworfen' },
  allEntries: (count) => `Alle ${count} Einträge`,
  decision: 'Entscheidung',
  settle: 'Widerspruch klären',
  settleQuestion: 'Welche Angabe gilt heute? Alle Einträge bleiben in der Akte, und jede Organisation sieht Ihre Entscheidung.',
  separate: 'Getrennt anzeigen',
  separateQuestion: (title, source) => `„${title}“ (${source}) als eigenen Sachverhalt anzeigen? Jede Organisation sieht Ihre Entscheidung.`,
  decisions: { settled: 'Widerspruch geklärt', separated: 'Eintrag getrennt angezeigt' },
};

export const languages = { en, de };
export const terms = language === 'de' ? de : en;
