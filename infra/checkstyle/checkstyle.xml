<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
  "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!--
  Hard size limits. CONTRIBUTING.md recommends smaller sizes. The formatter checks layout, Error Prone finds bugs, and
  infra/architecture checks the dependencies between modules.
-->
<module name="Checker">
  <property name="charset" value="UTF-8"/>
  <property name="fileExtensions" value="java"/>
  <property name="severity" value="error"/>

  <module name="FileLength">
    <property name="max" value="500"/>
  </module>
  <module name="LineLength">
    <property name="max" value="120"/>
    <property name="ignorePattern" value="^(package|import) |https?://"/>
  </module>
  <module name="FileTabCharacter"/>

  <module name="TreeWalker">
    <module name="MethodLength">
      <property name="max" value="40"/>
    </module>
    <module name="ParameterNumber">
      <property name="max" value="6"/>
      <property name="ignoreOverriddenMethods" value="true"/>
    </module>
    <!-- A record may have more components, and may keep its old constructor when it gains one. -->
    <module name="SuppressionXpathSingleFilter">
      <property name="checks" value="ParameterNumber"/>
      <property name="query" value="//RECORD_DEF/OBJBLOCK/CTOR_DEF//*"/>
    </module>
    <module name="RecordComponentNumber">
      <property name="max" value="12"/>
    </module>
    <!-- A header has one component for each field that is signed. -->
    <module name="SuppressionXpathSingleFilter">
      <property name="checks" value="RecordComponentNumber"/>
      <property name="query" value="//RECORD_DEF[./IDENT[@text='Header']]/descendant-or-self::*"/>
    </module>
    <module name="NestedIfDepth">
      <property name="max" value="2"/>
    </module>
    <module name="NestedForDepth">
      <property name="max" value="2"/>
    </module>
    <module name="NestedTryDepth">
      <property name="max" value="2"/>
    </module>

    <module name="AvoidStarImport"/>
    <module name="EmptyCatchBlock">
      <property name="exceptionVariableName" value="expected"/>
    </module>
    <module name="TodoComment">
      <property name="format" value="\b(TODO|FIXME|XXX)\b"/>
    </module>
    <module name="MissingJavadocType">
      <property name="scope" value="public"/>
    </module>
    <!-- Each public top-level type needs a Javadoc sentence. Nested types may rely on that of their outer type. -->
    <module name="SuppressionXpathSingleFilter">
      <property name="checks" value="MissingJavadocType"/>
      <property name="query" value="//OBJBLOCK//*"/>
    </module>
  </module>
</module>
