// The texts of the download section.

import { language } from '../words.js';

const en = {
  title: 'Download',
  unencrypted: 'Downloaded files are not encrypted. They contain only what you are allowed to read.',
  summary: 'Patient summary',
  readableHint: 'To read or print: allergies, medications, problems, results and more, in one file that opens in any browser.',
  downloadReadable: 'Download readable summary',
  summaryHint: 'For another health system: the summary as an International Patient Summary (FHIR).',
  withRestricted: 'Include restricted entries in the summary',
  downloadSummary: 'Download summary',
  downloadSummaryProof: 'Download summary with proof',
  record: 'Whole record',
  recordHint: 'The current version of every entry that you can read (FHIR). Files that an entry only links to are not included.',
  recordHasRestricted: 'Restricted entries are included.',
  downloadRecord: 'Download record',
  downloadRecordProof: 'Download record with proof',
  about: 'What does the proof show?',
  proves: 'The proof shows which organization wrote each entry, which organizations countersigned it, and that the entry has not been altered. It is not a clinical review.',
  provesNot: 'It does not show that the download is complete or up to date, or that the entries were committed to the ledger. The readable text of the summary is not signed.',
  howToVerify: 'Anyone can check the proof offline, with the consortium file from an organization that they trust:',
  preparing: 'Preparing the download …',
  saved: (/** @type {string} */ name) => `Downloaded ${name}.`,
  failed: 'The download failed.',
  tooLarge: 'A proof can cover at most 256 MiB. Download the record without proof, and ask the organization for a full export.',
  unproven: (/** @type {number} */ count) => `No proof is available for ${count === 1 ? '1 entry' : `${count} entries`}. Reload the page and try again.`,
};

/** @type {typeof en} */
const de = {
  title: 'Herunterladen',
  unencrypted: 'Heruntergeladene Dateien sind nicht verschlüsselt. Sie enthalten nur, was Sie lesen dürfen.',
  summary: 'Patientenkurzakte',
  readableHint: 'Zum Lesen und Drucken: Allergien, Medikamente, Diagnosen, Befunde und mehr in einer Datei, die jeder Browser öffnet.',
  downloadReadable: 'Lesbare Übersicht herunterladen',
  summaryHint: 'Für ein anderes System: die Kurzakte als International Patient Summary (FHIR, auf Englisch).',
  withRestricted: 'Vertrauliche Einträge in die Kurzakte aufnehmen',
  downloadSummary: 'Kurzakte herunterladen',
  downloadSummaryProof: 'Kurzakte mit Nachweis herunterladen',
  record: 'Gesamte Akte',
  recordHint: 'Die aktuelle Fassung jedes Eintrags, den Sie lesen dürfen (FHIR). Dateien, auf die ein Eintrag nur verweist, sind nicht enthalten.',
  recordHasRestricted: 'Vertrauliche Einträge sind enthalten.',
  downloadRecord: 'Akte herunterladen',
  downloadRecordProof: 'Akte mit Nachweis herunterladen',
  about: 'Was belegt der Nachweis?',
  proves: 'Der Nachweis belegt, welche Einrichtung jeden Eintrag verfasst hat, welche Einrichtungen ihn gegengezeichnet haben und dass er nicht verändert wurde. Er ist keine medizinische Prüfung.',
  provesNot: 'Er belegt nicht, dass die Datei vollständig oder aktuell ist oder dass die Einträge im Ledger festgeschrieben wurden. Der lesbare Text der Kurzakte ist nicht signiert.',
  howToVerify: 'Der Nachweis lässt sich offline prüfen, mit der Konsortiumsdatei einer vertrauenswürdigen Einrichtung:',
  preparing: 'Der Download wird vorbereitet …',
  saved: (name) => `${name} wurde heruntergeladen.`,
  failed: 'Der Download ist fehlgeschlagen.',
  tooLarge: 'Ein Nachweis umfasst höchstens 256 MiB. Laden Sie die Akte ohne Nachweis herunter und bitten Sie die Einrichtung um einen vollständigen Export.',
  unproven: (count) => `Für ${count === 1 ? '1 Eintrag' : `${count} Einträge`} ist kein Nachweis verfügbar. Laden Sie die Seite neu und versuchen Sie es noch einmal.`,
};

export const words = language === 'de' ? de : en;
