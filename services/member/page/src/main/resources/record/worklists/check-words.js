// The texts about payers' checks and their unmatched amounts, by language.

import { language } from '../words.js';

/** @typedef {(value: string) => string} Phrase */

const en = {
  noAmounts: 'No unmatched amounts.',
  paidFor: 'Paid for',
  amount: 'Amount',
  check: 'Check',
  /** @type {Phrase} */
  checkTitle: (number) => `Check ${number}`,
  /** @type {(payer: string, payee: string) => string} */
  fromTo: (payer, payee) => `From ${payer} to ${payee}`,
  /** @type {Phrase} */
  claimNumber: (number) => `Claim ${number}`,
  /** @type {Phrase} */
  memberId: (id) => `Member ID ${id}`,
  /** @type {Phrase} */
  billed: (amount) => `${amount} billed`,
  /** @type {Phrase} */
  open: (amount) => `${amount} open`,
  providerAdjustments: {
    72: 'Returned payment', B2: 'Rebate', BN: 'Bonus', CS: 'Adjustment', CT: 'Capitation', FB: 'Balance carried forward',
    IR: 'Tax withheld', L3: 'Penalty', L6: 'Interest', LE: 'Levy', WO: 'Recovery of an overpayment',
  },
  otherAdjustment: 'Provider-level adjustment',
  statuses: { matched: 'Posted to its claim', unmatched: 'Unmatched', assigned: 'Assigned to a claim', erased: 'Patient data erased' },
  postedElsewhere: 'Posted elsewhere',
  noLines: 'The check has no lines.',
  findCheck: 'Find a check',
  checkQuery: 'Check number or claim number',
  noCheck: 'No check was found.',

  assign: 'Assign',
  /** @type {Phrase} */
  claimsOf: (patient) => `Claims of ${patient}`,
  noClaims: 'This patient has no claims.',
  note: 'Note',
  assignToClaim: 'Assign to the claim',
  recordElsewhere: 'Record as posted elsewhere',
  showCheck: 'Show the whole check',
  chooseClaim: 'Find the patient, and choose one of the claims.',
  noteRequired: 'Enter a note that says where the amount was posted.',
  noLongerUnmatched: 'This amount has been matched or assigned in the meantime.',
  assigned: 'The amount was assigned.',
  undo: 'Undo assignment',
  undone: 'The assignment was undone.',
  notSaved: 'The assignment was not changed.',
  unknownOutcome: 'The service did not confirm the request. Try again: an amount is never assigned twice.',
};

/** @type {typeof en} */
const de = {
  noAmounts: 'Keine offenen Zahlungsbeträge.',
  paidFor: 'Verwendungszweck',
  amount: 'Betrag',
  check: 'Zahlung',
  checkTitle: (number) => `Zahlung ${number}`,
  fromTo: (payer, payee) => `Von ${payer} an ${payee}`,
  claimNumber: (number) => `Rechnung ${number}`,
  memberId: (id) => `Versichertennummer ${id}`,
  billed: (amount) => `${amount} abgerechnet`,
  open: (amount) => `${amount} offen`,
  providerAdjustments: {
    72: 'Rückzahlung', B2: 'Rabatt', BN: 'Bonus', CS: 'Korrektur', CT: 'Kopfpauschale', FB: 'Saldovortrag',
    IR: 'Einbehaltene Steuer', L3: 'Vertragsstrafe', L6: 'Zinsen', LE: 'Pfändung', WO: 'Rückforderung einer Überzahlung',
  },
  otherAdjustment: 'Korrektur ohne Rechnung',
  statuses: { matched: 'Auf die Rechnung gebucht', unmatched: 'Nicht zugeordnet', assigned: 'Einer Rechnung zugeordnet', erased: 'Patientendaten gelöscht' },
  postedElsewhere: 'Anderweitig gebucht',
  noLines: 'Die Zahlung hat keine Posten.',
  findCheck: 'Zahlung suchen',
  checkQuery: 'Nummer der Zahlung oder der Rechnung',
  noCheck: 'Es wurde keine Zahlung gefunden.',

  assign: 'Zuordnen',
  claimsOf: (patient) => `Rechnungen von ${patient}`,
  noClaims: 'Zu dieser Person gibt es keine Rechnungen.',
  note: 'Notiz',
  assignToClaim: 'Der Rechnung zuordnen',
  recordElsewhere: 'Als anderweitig gebucht vermerken',
  showCheck: 'Ganze Zahlung anzeigen',
  chooseClaim: 'Suchen Sie die Person und wählen Sie eine Rechnung.',
  noteRequired: 'Geben Sie in der Notiz an, wo der Betrag gebucht wurde.',
  noLongerUnmatched: 'Dieser Betrag wurde inzwischen zugeordnet.',
  assigned: 'Der Betrag wurde zugeordnet.',
  undo: 'Zuordnung aufheben',
  undone: 'Die Zuordnung wurde aufgehoben.',
  notSaved: 'Die Zuordnung wurde nicht geändert.',
  unknownOutcome: 'Der Dienst hat die Anfrage nicht bestätigt. Versuchen Sie es erneut: Ein Betrag wird nie doppelt zugeordnet.',
};

export const words = language === 'de' ? de : en;
