<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Rules of form that the formatter does not cover; see docs/contribute/STYLE.md. -->
<module name="Checker">
  <property name="charset" value="UTF-8" />

  <module name="FileLength">
    <property name="fileExtensions" value="java" />
    <property name="max" value="500" />
  </module>

  <module name="RegexpSingleline">
    <property name="fileExtensions" value="java" />
    <property name="format" value="\b(TODO|FIXME|XXX)\b" />
    <property name="message" value="Finish this, or delete the note." />
  </module>

  <!-- Digits and upper case differ in some locales. -->
  <module name="RegexpMultiline">
    <property name="id" value="locale" />
    <property name="fileExtensions" value="java" />
    <property name="format" value="String\.format\(\s*+(?!Locale)|\.formatted\(|\.printf\(\s*+(?!Locale)|\.to(Lower|Upper)Case\(\)" />
    <property name="message" value="The result depends on the language of the machine; pass Locale.ROOT." />
  </module>
  <module name="SuppressionSingleFilter">
    <property name="id" value="locale" />
    <property name="files" value="^(?!.*[\\/]src[\\/]main[\\/])" />
  </module>

  <!-- Integration tests print concurrently. -->
  <module name="RegexpSingleline">
    <property name="id" value="atomicOutput" />
    <property name="fileExtensions" value="java" />
    <property name="format" value="System\.out\.printf" />
    <property name="message" value="Use println, which is atomic." />
  </module>
  <module name="SuppressionSingleFilter">
    <property name="id" value="atomicOutput" />
    <property name="files" value="^(?!.*[\\/]integration-tests[\\/])" />
  </module>

  <!-- Only prose counts: no tables, headings, HTML, images, code blocks or targets of links. -->
  <module name="RegexpSingleline">
    <property name="id" value="pageWidth" />
    <property name="fileExtensions" value="md" />
    <property name="format" value="^(?! *([|#&lt;]|!\[))(?>\]\([^)]*\)|.){141}" />
    <property name="message" value="Wrap this line at 140 characters." />
  </module>
  <module name="SuppressWithPlainTextCommentFilter">
    <property name="idFormat" value="pageWidth" />
    <property name="offCommentFormat" value="^[ >]*```\w" />
    <property name="onCommentFormat" value="^[ >]*```$" />
  </module>
</module>
