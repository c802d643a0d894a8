<ClinicalDocument xmlns="urn:hl7-org:v3" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
  <typeId root="2.16.840.1.113883.1.3" extension="POCD_HD000040"/>
  <templateId root="2.16.840.1.113883.10.20.22.1.1"/>
  <id root="${id}"/>
  <code code="34133-9" codeSystem="2.16.840.1.113883.6.1"/>
  <title>Summary</title>
  <effectiveTime value="${day}120000-0500"/>
  <confidentialityCode code="${confidentiality}" codeSystem="2.16.840.1.113883.5.25"/>
  <recordTarget>
    <patientRole>
      <id root="2.999.77.1" extension="${recordNumber}"/>
      <patient>
        <name><given>${given}</given><family>${family}</family></name>
        <administrativeGenderCode code="F" codeSystem="2.16.840.1.113883.5.1"/>
        <birthTime value="${birthDate}"/>
      </patient>
    </patientRole>
  </recordTarget>
  <component><structuredBody><component>
    <section>
      <templateId root="2.16.840.1.113883.10.20.22.2.5.1"/>
      <code code="11450-4" codeSystem="2.16.840.1.113883.6.1"/>
      <title>Problems</title>
      <text>${marker}</text>
      <entry>
        <act classCode="ACT" moodCode="EVN">
          <templateId root="2.16.840.1.113883.10.20.22.4.3"/>
          <id root="2.999.77.2" extension="${id}"/>
          <code code="CONC" codeSystem="2.16.840.1.113883.5.6"/>
          <statusCode code="active"/>
          <entryRelationship typeCode="SUBJ">
            <observation classCode="OBS" moodCode="EVN">
              <templateId root="2.16.840.1.113883.10.20.22.4.4"/>
              <id root="2.999.77.3" extension="${id}"/>
              <code code="55607006" codeSystem="2.16.840.1.113883.6.96"/>
              <statusCode code="completed"/>
              <effectiveTime><low value="${day}"/></effectiveTime>
              <value xsi:type="CD" code="${marker}" codeSystem="2.999.77.9" displayName="${marker}"/>
            </observation>
          </entryRelationship>
        </act>
      </entry>
    </section>
  </component></structuredBody></component>
</ClinicalDocument>
