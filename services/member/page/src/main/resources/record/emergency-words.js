// The texts with which a user ties an emergency to one patient and ends it, in English and German.

import { language } from './words.js';

const en = {
  needsWords: 'Describe the emergency in a few words, such as “unconscious after a fall”.',
  forOpenRecord: (/** @type {string | undefined} */ patient) => `The emergency concerns the open record${patient ? `: ${patient}` : ''}`,
  choosePatient: 'Emergency (open the patient from the search)',
  accessTo: (/** @type {string | undefined} */ patient) => `Emergency access${patient ? ` to ${patient}` : ''}`,
  notThisRecord: 'This record is open without emergency access. An emergency applies to one patient only.',
  endAsk: (/** @type {string} */ who, /** @type {string | undefined} */ patient) => `End the emergency access to ${patient ? `the record of ${patient}` : 'this record'} `
    + `for everyone at ${who}? Unless ${who} has other access to the record, its copy is locked.`,
  ending: 'Ending the access …',
  ended: 'The emergency access has ended.',
  endUnconfirmed: 'The end of the access could not be confirmed, so it may still be active. Try again.',
  endPending: 'The other organizations have not countersigned the end yet.',
};

/** @type {typeof en} */
const de = {
  needsWords: 'Beschreiben Sie den Notfall in wenigen Worten, etwa „bewusstlos nach Sturz“.',
  forOpenRecord: (patient) => `Der Notfall betrifft die geöffnete Akte${patient ? `: ${patient}` : ''}`,
  choosePatient: 'Notfall (Patienten über die Suche öffnen)',
  accessTo: (patient) => `Notfallzugriff${patient ? ` auf ${patient}` : ''}`,
  notThisRecord: 'Diese Akte ist ohne Notfallzugriff geöffnet. Ein Notfall gilt nur für einen Patienten.',
  endAsk: (who, patient) => `Den Notfallzugriff auf ${patient ? `die Akte von ${patient}` : 'diese Akte'} für alle bei ${who} beenden? `
    + `Hat ${who} keinen anderen Zugang zu der Akte, wird die Kopie gesperrt.`,
  ending: 'Der Zugriff wird beendet …',
  ended: 'Der Notfallzugriff ist beendet.',
  endUnconfirmed: 'Das Ende des Zugriffs ließ sich nicht bestätigen. Er besteht möglicherweise noch. Versuchen Sie es erneut.',
  endPending: 'Die anderen Organisationen haben das Ende noch nicht gegengezeichnet.',
};

export const words = language === 'de' ? de : en;
