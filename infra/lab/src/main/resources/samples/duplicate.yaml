name: Jonathan Whitfield
topic: A possible duplicate
description: Hospital B registered him again as Jon, without his allergy. Compare the two records and link them.
organization: clinic
tab: summary
steps:
  - organization: clinic
    resources:
      - &person
        resourceType: Patient
        id: <patient>
        identifier: [{type: {text: Medical record number}, system: "urn:oid:2.999.50.3", value: C-90311, assigner: {display: Clinic}}]
        name: [{family: Whitfield, given: [Jonathan]}]
        gender: male
        birthDate: "1979-05-08"
        telecom: [{system: phone, value: 555-0138, use: mobile}]
        address: [{line: [9 Quarry Street], city: Stonebridge, state: OR, postalCode: "97304"}]
      - resourceType: AllergyIntolerance
        id: <latex>
        patient: {reference: Patient/<patient>}
        clinicalStatus: {coding: [{system: <hl7>/allergyintolerance-clinical, code: active}]}
        verificationStatus: {coding: [{system: <hl7>/allergyintolerance-verification, code: confirmed}]}
        code: {coding: [{system: <snomed>, code: "111088007"}], text: Latex}
        reaction: [{manifestation: [{text: Hives}, {text: Wheezing}], severity: moderate}]
        recordedDate: <today-820>
  - organization: hospital-b
    resources:
      - <<: *person
        id: <second-patient>
        identifier: [{type: {text: Medical record number}, system: "urn:oid:2.999.50.2", value: B-560447, assigner: {display: Hospital B}}]
        name: [{family: Whitfield, given: [Jon]}]
      - resourceType: Encounter
        id: <emergency-visit>
        subject: {reference: Patient/<second-patient>}
        status: finished
        class: {system: <hl7>/v3-ActCode, code: EMER, display: emergency}
        type: [{text: Emergency department visit}]
        reasonCode: [{text: Fall from a bicycle}]
        serviceProvider: {display: Hospital B}
        period: {start: <today-5 18:40>, end: <today-5 21:15>}
      - resourceType: Condition
        id: <fracture>
        subject: {reference: Patient/<second-patient>}
        clinicalStatus: {coding: [{system: <hl7>/condition-clinical, code: active}]}
        code: {text: Fracture of the right distal radius}
        onsetDateTime: <today-5>
