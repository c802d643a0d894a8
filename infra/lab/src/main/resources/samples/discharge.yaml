name: Walter Lindqvist
topic: A discharge letter
description: Hospital B sent him home with a prednisone taper. Read its letter at the clinic, checked against the ledger.
organization: clinic
tab: documents
letter: |
  # Hospital B, Department of Pulmonary Medicine
  # Discharge summary

  Patient: Walter Lindqvist, born 1948-07-02, medical record number B-551902
  Admitted: <today-6>
  Discharged: <today-2>

  # Diagnoses
  Acute exacerbation of chronic obstructive pulmonary disease (COPD).
  Pulmonary embolism was ruled out by CT angiography.

  # Hospital course
  Mr. Lindqvist presented with three days of increasing dyspnea and cough. His oxygen
  saturation was 86% on room air. He improved with oxygen, nebulized bronchodilators and
  systemic corticosteroids. At discharge, his saturation was 93% on room air.

  # Medications at discharge
  Prednisone once daily: 40 mg for 3 days, then 20 mg for 3 days, then 10 mg for 3 days.
  Tiotropium 18 mcg inhaled once daily.
  Albuterol 2 puffs every 4 hours as needed for shortness of breath.

  # Allergies and alerts
  Sulfamethoxazole (rash). High risk of falls. Do not resuscitate.

  # Follow-up
  Please see him at the clinic within two weeks, and check his inhaler technique.

  Dr. Helen Marsh, attending physician

  This letter is sample data. All people in it are invented.
steps:
  - organization: hospital-b
    resources:
      - resourceType: Patient
        id: <patient>
        identifier: [{type: {text: Medical record number}, system: "urn:oid:2.999.50.2", value: B-551902, assigner: {display: Hospital B}}]
        name: [{family: Lindqvist, given: [Walter]}]
        gender: male
        birthDate: "1948-07-02"
        telecom: [{system: phone, value: 555-0127, use: home}]
        address: [{line: [402 Harbor Road], city: Port Ellery, state: OR, postalCode: "97102"}]
        contact:
          - {relationship: [{text: Daughter}], name: {text: Karin Lindqvist}, telecom: [{system: phone, value: 555-0163}]}
      - resourceType: Encounter
        id: <admission>
        subject: &patient {reference: Patient/<patient>}
        status: finished
        class: {system: <hl7>/v3-ActCode, code: IMP, display: inpatient encounter}
        type: [{text: Hospital admission}]
        reasonCode: [{text: Acute exacerbation of COPD}]
        serviceProvider: {display: Hospital B}
        period: {start: <today-6 14:20>, end: <today-2 11:00>}
      - resourceType: AllergyIntolerance
        id: <sulfamethoxazole>
        patient: *patient
        clinicalStatus: {coding: [{system: <hl7>/allergyintolerance-clinical, code: active}]}
        verificationStatus: {coding: [{system: <hl7>/allergyintolerance-verification, code: confirmed}]}
        category: [medication]
        code: {coding: [{system: <rxnorm>, code: "10180"}], text: Sulfamethoxazole}
        reaction: [{manifestation: [{text: Rash}], severity: moderate}]
        recordedDate: <today-6>
      - {resourceType: Flag, id: <falls>, subject: *patient, status: active, code: {text: High risk of falls},
         period: {start: <today-6>}}
      - resourceType: Consent
        id: <resuscitation>
        patient: *patient
        status: active
        scope: {coding: [{system: <hl7>/consentscope, code: adr}]}
        category: [{coding: [{system: <hl7>/consentcategorycodes, code: dnr, display: Do Not Resuscitate}]}]
        policyRule: {text: Advance directive}
        dateTime: <today-6>
      - resourceType: Condition
        id: <copd>
        subject: *patient
        clinicalStatus: {coding: [{system: <hl7>/condition-clinical, code: active}]}
        verificationStatus: {coding: [{system: <hl7>/condition-ver-status, code: confirmed}]}
        code: {coding: [{system: <snomed>, code: "13645005"}], text: Chronic obstructive pulmonary disease}
        onsetDateTime: <today-4100>
      - resourceType: Condition
        id: <embolism>
        subject: *patient
        encounter: &admission {reference: Encounter/<admission>}
        verificationStatus: {coding: [{system: <hl7>/condition-ver-status, code: refuted}]}
        code: {coding: [{system: <snomed>, code: "59282003"}], text: Pulmonary embolism}
        recordedDate: <today-5>
      - &order
        resourceType: MedicationRequest
        id: <prednisone>
        subject: *patient
        status: active
        intent: order
        medicationCodeableConcept: {coding: [{system: <rxnorm>, code: "8640"}], text: Prednisone}
        authoredOn: <today-2>
        requester: {display: Dr. Helen Marsh}
        dosageInstruction:
          - &step
            sequence: 1
            route: {coding: [{system: <snomed>, code: "26643006"}], text: Oral}
            timing:
              repeat: {frequency: 1, period: 1, periodUnit: d, boundsDuration: {value: 3, unit: days, system: <ucum>, code: d}}
            doseAndRate: [{doseQuantity: &mg {value: 40, unit: mg, system: <ucum>, code: mg}}]
          - {<<: *step, sequence: 2, doseAndRate: [{doseQuantity: {<<: *mg, value: 20}}]}
          - {<<: *step, sequence: 3, doseAndRate: [{doseQuantity: {<<: *mg, value: 10}}]}
      - <<: *order
        id: <tiotropium>
        medicationCodeableConcept: {coding: [{system: <rxnorm>, code: "69120"}], text: Tiotropium}
        dosageInstruction:
          - route: {text: Inhaled}
            timing: {repeat: {frequency: 1, period: 1, periodUnit: d}}
            doseAndRate: [{doseQuantity: {value: 18, unit: mcg, system: <ucum>, code: ug}}]
      - <<: *order
        id: <albuterol>
        medicationCodeableConcept: {coding: [{system: <rxnorm>, code: "435"}], text: Albuterol 90 mcg inhaler}
        dosageInstruction:
          - route: {text: Inhaled}
            timing: {repeat: {frequency: 1, period: 4, periodUnit: h}}
            asNeededCodeableConcept: {text: shortness of breath}
            doseAndRate: [{doseQuantity: {value: 2, unit: puffs}}]
      - &saturation
        resourceType: Observation
        id: <saturation-1>
        subject: *patient
        encounter: *admission
        status: final
        category: [{coding: [{system: <hl7>/observation-category, code: vital-signs}]}]
        code: {coding: [{system: <loinc>, code: 2708-6}], text: Oxygen saturation}
        effectiveDateTime: <today-6 14:30>
        valueQuantity: &percent {value: 86, unit: "%", system: <ucum>, code: "%"}
      - {<<: *saturation, id: <saturation-2>, effectiveDateTime: <today-4 08:00>, valueQuantity: {<<: *percent, value: 90}}
      - {<<: *saturation, id: <saturation-3>, effectiveDateTime: <today-2 08:00>, valueQuantity: {<<: *percent, value: 93}}
      - &pulse
        <<: *saturation
        id: <pulse-1>
        code: {coding: [{system: <loinc>, code: 8867-4}], text: Heart rate}
        valueQuantity: &rate {value: 112, unit: /min, system: <ucum>, code: /min}
      - {<<: *pulse, id: <pulse-2>, effectiveDateTime: <today-2 08:00>, valueQuantity: {<<: *rate, value: 78}}
      - resourceType: DocumentReference
        id: <letter>
        subject: *patient
        status: current
        docStatus: final
        type: {coding: [{system: <loinc>, code: 18842-5}], text: Discharge summary}
        date: <today-2 10:30>
        author: [{display: Dr. Helen Marsh}]
        content:
          - attachment: {contentType: application/pdf, title: Discharge summary (PDF), data: <letter-pdf>}
          - attachment: {contentType: text/plain; charset=utf-8, title: Discharge summary (text), data: <letter-text>}
        context: {encounter: [*admission]}
  - organization: clinic
    resources:
      - resourceType: Appointment
        id: <follow-up>
        status: booked
        description: Follow-up after discharge
        start: <today+8 10:00>
        end: <today+8 10:30>
        participant: [{actor: *patient, status: accepted}]
