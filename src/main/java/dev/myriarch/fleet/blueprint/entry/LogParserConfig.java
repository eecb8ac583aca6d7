package dev.myriarch.fleet.blueprint.entry;

/**
 * What all parsers do around their own statements. The fields replace the line, so that a masked or
 * deleted field leaves no copy, and a line cannot overwrite the record's attributes.
 */
final class LogParserConfig {
    private LogParserConfig() {}

    /**
     * @param statements YAML list elements that turn the cache's {@code line} into {@code fields}
     */
    static String around(String statements) {
        return """
        processors:
          transform/<id>:
            # A line that does not parse is kept, and stays out of the collector's log.
            error_mode: silent
            log_statements:
              - context: log
                conditions: ['<limit>']
                statements:
                  - <in record>set(log.cache["line"], <field>) where <guard and>IsString(<field>)
        %s\
                  - <in record>set(<field>, log.cache["fields"]) where IsMap(log.cache["fields"]) and <guard and><field> == log.cache["line"]
                  # The usual names of levels. The entry parse-severity reads others.
                  - set(log.cache["level"], log.cache["fields"]["level_name"]) where IsString(log.cache["fields"]["level_name"])
                  - set(log.cache["level"], log.cache["fields"]["levelname"]) where IsString(log.cache["fields"]["levelname"])
                  - set(log.cache["level"], log.cache["fields"]["lvl"]) where IsString(log.cache["fields"]["lvl"])
                  - set(log.cache["level"], log.cache["fields"]["log"]["level"]) where IsMap(log.cache["fields"]["log"]) and IsString(log.cache["fields"]["log"]["level"])
                  - set(log.cache["level"], log.cache["fields"]["log.level"]) where IsString(log.cache["fields"]["log.level"])
                  - set(log.cache["level"], log.cache["fields"]["severity"]) where IsString(log.cache["fields"]["severity"])
                  - set(log.cache["level"], log.cache["fields"]["level"]) where IsString(log.cache["fields"]["level"])
                  - set(log.cache["number"], SEVERITY_NUMBER_TRACE) where IsMatch(log.cache["level"], "(?i)^(trace)$")
                  - set(log.cache["number"], SEVERITY_NUMBER_DEBUG) where IsMatch(log.cache["level"], "(?i)^(debug|dbg)$")
                  - set(log.cache["number"], SEVERITY_NUMBER_INFO) where IsMatch(log.cache["level"], "(?i)^(info|information|informational|notice)$")
                  - set(log.cache["number"], SEVERITY_NUMBER_WARN) where IsMatch(log.cache["level"], "(?i)^(warn|warning)$")
                  - set(log.cache["number"], SEVERITY_NUMBER_ERROR) where IsMatch(log.cache["level"], "(?i)^(error|err|severe)$")
                  - set(log.cache["number"], SEVERITY_NUMBER_FATAL) where IsMatch(log.cache["level"], "(?i)^(fatal|critical|crit|panic|dpanic|alert|emerg|emergency)$")
                  - set(log.severity_number, log.cache["number"]) where log.cache["number"] != nil
                  - set(log.severity_text, log.cache["level"]) where log.cache["number"] != nil
        """
                .formatted(statements.indent(10));
    }
}
