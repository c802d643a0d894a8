name: Miriam Castellano
topic: A lab trend
description: Her kidney function has declined for a year, and the latest potassium is high. Two laboratories contribute to one chart.
organization: hospital-a
tab: results
steps:
  - organization: hospital-a
    resources:
      - resourceType: Patient
        id: <patient>
        identifier: [{type: {text: Medical record number}, system: "urn:oid:2.999.50.1", value: A-204817, assigner: {display: Hospital A}}]
        name: [{family: Castellano, given: [Miriam]}]
        gender: female
        birthDate: "1961-03-14"
        telecom: [{system: phone, value: 555-0114, use: mobile}]
        address: [{line: [18 Alder Lane], city: Fairhaven, state: OR, postalCode: "97001"}]
      - resourceType: AllergyIntolerance
        id: <penicillin>
        patient: &patient {reference: Patient/<patient>}
        clinicalStatus: {coding: [{system: <hl7>/allergyintolerance-clinical, code: active}]}
        verificationStatus: {coding: [{system: <hl7>/allergyintolerance-verification, code: confirmed}]}
        category: [medication]
        criticality: high
        code: {coding: [{system: <rxnorm>, code: "7980", display: Penicillin G}], text: Penicillin G}
        reaction: [{manifestation: [{text: Anaphylaxis}], severity: severe}]
        recordedDate: <today-2400>
  - organization: clinic
    resources:
      - &condition
        resourceType: Condition
        id: <diabetes>
        subject: *patient
        clinicalStatus: {coding: [{system: <hl7>/condition-clinical, code: active}]}
        verificationStatus: {coding: [{system: <hl7>/condition-ver-status, code: confirmed}]}
        category: [{coding: [{system: <hl7>/condition-category, code: problem-list-item}]}]
        code: {coding: [{system: <snomed>, code: "44054006"}], text: Type 2 diabetes mellitus}
        onsetDateTime: <today-3300>
      - {<<: *condition, id: <hypertension>, onsetDateTime: <today-2100>,
         code: {coding: [{system: <snomed>, code: "59621000", display: Essential hypertension}], text: Essential hypertension}}
      - &order
        resourceType: MedicationRequest
        id: <metformin>
        subject: *patient
        status: active
        intent: order
        medicationCodeableConcept: {coding: [{system: <rxnorm>, code: "6809"}], text: Metformin}
        authoredOn: <today-95>
        dosageInstruction:
          - route: &oral {coding: [{system: <snomed>, code: "26643006"}], text: Oral}
            timing: {repeat: {frequency: 2, period: 1, periodUnit: d}}
            doseAndRate: [{doseQuantity: {value: 500, unit: mg, system: <ucum>, code: mg}}]
      - <<: *order
        id: <lisinopril>
        medicationCodeableConcept: {coding: [{system: <rxnorm>, code: "29046", display: Lisinopril}], text: Lisinopril}
        dosageInstruction:
          - route: *oral
            timing: &daily {repeat: {frequency: 1, period: 1, periodUnit: d}}
            doseAndRate: [{doseQuantity: &mg20 {value: 20, unit: mg, system: <ucum>, code: mg}}]
      - <<: *order
        id: <atorvastatin>
        medicationCodeableConcept: {coding: [{system: <rxnorm>, code: "83367"}], text: Atorvastatin}
        authoredOn: <today-370>
        dosageInstruction: [{route: *oral, timing: *daily, doseAndRate: [{doseQuantity: *mg20}]}]
      - &visit
        resourceType: Encounter
        id: <annual-review>
        subject: *patient
        status: finished
        class: {system: <hl7>/v3-ActCode, code: AMB, display: ambulatory}
        type: [{text: Annual diabetes review}]
        serviceProvider: {display: Clinic}
        period: {start: <today-370 08:00>, end: <today-370 08:40>}
      - {<<: *visit, id: <follow-up>, type: [{text: Diabetes follow-up}],
         period: {start: <today-95 08:00>, end: <today-95 08:30>}}
      - &creatinine
        resourceType: Observation
        subject: *patient
        status: final
        category: [{coding: [{system: <hl7>/observation-category, code: laboratory}]}]
        id: <creatinine-1>
        code: {coding: [{system: <loinc>, code: 2160-0}], text: Creatinine}
        effectiveDateTime: <today-370 08:15>
        valueQuantity: &creatinine-unit {value: 0.9, unit: mg/dL, system: <ucum>, code: mg/dL}
        referenceRange: [{low: {<<: *creatinine-unit, value: 0.6}, high: {<<: *creatinine-unit, value: 1.1}}]
        interpretation: &normal [{coding: [{system: <hl7>/v3-ObservationInterpretation, code: N}]}]
      - {<<: *creatinine, id: <creatinine-2>, effectiveDateTime: <today-280 08:15>,
         valueQuantity: {<<: *creatinine-unit, value: 1.0}, interpretation: *normal}
      - {<<: *creatinine, id: <creatinine-3>, effectiveDateTime: <today-185 08:15>,
         valueQuantity: {<<: *creatinine-unit, value: 1.1}, interpretation: *normal}
      - {<<: *creatinine, id: <creatinine-4>, effectiveDateTime: <today-95 08:15>,
         valueQuantity: {<<: *creatinine-unit, value: 1.3}, interpretation: &high [{coding: [{system: <hl7>/v3-ObservationInterpretation, code: H}]}]}
      - &potassium
        <<: *creatinine
        id: <potassium-1>
        code: {coding: [{system: <loinc>, code: 2823-3, display: "Potassium [Moles/volume] in Serum or Plasma"}], text: Potassium}
        effectiveDateTime: <today-370 08:15>
        valueQuantity: &potassium-unit {value: 4.2, unit: mmol/L, system: <ucum>, code: mmol/L}
        referenceRange: [{low: {<<: *potassium-unit, value: 3.5}, high: {<<: *potassium-unit, value: 5.1}}]
        interpretation: *normal
      - {<<: *potassium, id: <potassium-2>, effectiveDateTime: <today-280 08:15>,
         valueQuantity: {<<: *potassium-unit, value: 4.4}, interpretation: *normal}
      - {<<: *potassium, id: <potassium-3>, effectiveDateTime: <today-185 08:15>,
         valueQuantity: {<<: *potassium-unit, value: 4.6}, interpretation: *normal}
      - {<<: *potassium, id: <potassium-4>, effectiveDateTime: <today-95 08:15>,
         valueQuantity: {<<: *potassium-unit, value: 4.9}, interpretation: *normal}
      - &hba1c
        <<: *creatinine
        id: <hba1c-1>
        code: {coding: [{system: <loinc>, code: 4548-4}], text: Hemoglobin A1c}
        effectiveDateTime: <today-370 08:15>
        valueQuantity: &hba1c-unit {value: 8.4, unit: "%", system: <ucum>, code: "%"}
        referenceRange: [{low: {<<: *hba1c-unit, value: 4.0}, high: {<<: *hba1c-unit, value: 5.6}}]
        interpretation: *high
      - {<<: *hba1c, id: <hba1c-2>, effectiveDateTime: <today-280 08:15>,
         valueQuantity: {<<: *hba1c-unit, value: 8.1}, interpretation: *high}
      - {<<: *hba1c, id: <hba1c-3>, effectiveDateTime: <today-185 08:15>,
         valueQuantity: {<<: *hba1c-unit, value: 7.7}, interpretation: *high}
      - {<<: *hba1c, id: <hba1c-4>, effectiveDateTime: <today-95 08:15>,
         valueQuantity: {<<: *hba1c-unit, value: 7.4}, interpretation: *high}
      - &egfr
        <<: *creatinine
        id: <egfr-1>
        code: {coding: [{system: <loinc>, code: 98979-8}], text: eGFR}
        effectiveDateTime: <today-370 08:15>
        valueQuantity: &egfr-unit {value: 71, unit: mL/min/1.73 m², system: <ucum>, code: "mL/min/{1.73_m2}"}
        referenceRange: [{low: {<<: *egfr-unit, value: 60}}]
        interpretation: *normal
      - {<<: *egfr, id: <egfr-2>, effectiveDateTime: <today-280 08:15>,
         valueQuantity: {<<: *egfr-unit, value: 63}, interpretation: *normal}
      - {<<: *egfr, id: <egfr-3>, effectiveDateTime: <today-185 08:15>,
         valueQuantity: {<<: *egfr-unit, value: 56}, interpretation: &low [{coding: [{system: <hl7>/v3-ObservationInterpretation, code: L}]}]}
      - {<<: *egfr, id: <egfr-4>, effectiveDateTime: <today-95 08:15>,
         valueQuantity: {<<: *egfr-unit, value: 46}, interpretation: *low}
      - &pressure
        resourceType: Observation
        id: <pressure-1>
        subject: *patient
        status: final
        category: &vital [{coding: [{system: <hl7>/observation-category, code: vital-signs}]}]
        code: {coding: [{system: <loinc>, code: 85354-9}], text: Blood pressure}
        effectiveDateTime: <today-370 08:05>
        component:
          - code: &systolic {coding: [{system: <loinc>, code: 8480-6}], text: Systolic}
            valueQuantity: &mmHg {value: 146, unit: mmHg, system: <ucum>, code: "mm[Hg]"}
          - code: &diastolic {coding: [{system: <loinc>, code: 8462-4}], text: Diastolic}
            valueQuantity: {<<: *mmHg, value: 88}
      - <<: *pressure
        id: <pressure-2>
        effectiveDateTime: <today-95 08:05>
        component:
          - {code: *systolic, valueQuantity: {<<: *mmHg, value: 152}}
          - {code: *diastolic, valueQuantity: {<<: *mmHg, value: 92}}
  - organization: hospital-a
    resources:
      - {<<: *visit, id: <nephrology>, type: [{text: Nephrology consultation}], serviceProvider: {display: Hospital A},
         period: {start: <today-3 08:00>, end: <today-3 09:00>}}
      - {<<: *condition, id: <kidney-disease>, onsetDateTime: <today-3>,
         code: {coding: [{system: <snomed>, code: "433144002"}], text: Chronic kidney disease stage 3}}
      - {<<: *creatinine, id: <creatinine-5>, effectiveDateTime: <today-3 08:15>,
         valueQuantity: {<<: *creatinine-unit, value: 1.6}, interpretation: *high}
      - {<<: *potassium, id: <potassium-5>, effectiveDateTime: <today-3 08:15>,
         valueQuantity: {<<: *potassium-unit, value: 5.6}, interpretation: *high}
      - {<<: *hba1c, id: <hba1c-5>, effectiveDateTime: <today-3 08:15>,
         valueQuantity: {<<: *hba1c-unit, value: 7.2}, interpretation: *high}
      - {<<: *egfr, id: <egfr-5>, effectiveDateTime: <today-3 08:15>,
         valueQuantity: {<<: *egfr-unit, value: 36}, interpretation: *low}
      - <<: *pressure
        id: <pressure-3>
        effectiveDateTime: <today-3 08:05>
        component:
          - {code: *systolic, valueQuantity: {<<: *mmHg, value: 134}}
          - {code: *diastolic, valueQuantity: {<<: *mmHg, value: 82}}
      - resourceType: Observation
        id: <weight>
        subject: *patient
        status: final
        category: *vital
        code: {coding: [{system: <loinc>, code: 29463-7}], text: Body weight}
        effectiveDateTime: <today-3 08:05>
        valueQuantity: {value: 78.4, unit: kg, system: <ucum>, code: kg}
