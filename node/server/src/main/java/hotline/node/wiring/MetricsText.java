package hotline.node.wiring;

import java.util.StringJoiner;

/** Builds a metrics page in the Prometheus text format, version 0.0.4. */
final class MetricsText {
  private final StringBuilder text = new StringBuilder();
  private String currentMetricName = "";

  /** Begins a metric: a counter if its name ends in {@code _total}, otherwise a gauge. */
  MetricsText beginMetric(String metricName, String helpText) {
    currentMetricName = metricName;
    String type = currentMetricName.endsWith("_total") ? "counter" : "gauge";
    text.append(
        "# HELP %s %s\n# TYPE %s %s\n"
            .formatted(currentMetricName, helpText, currentMetricName, type));
    return this;
  }

  /**
   * Adds a sample to the current metric. {@code labelNamesAndValues} alternates names and values.
   */
  void addSample(Number value, String... labelNamesAndValues) {
    StringJoiner pairs = new StringJoiner(",", "{", "}").setEmptyValue("");
    for (int i = 0; i < labelNamesAndValues.length; i += 2) {
      String escaped =
          labelNamesAndValues[i + 1]
              .replace("\\", "\\\\")
              .replace("\"", "\\\"")
              .replace("\n", "\\n");
      pairs.add(labelNamesAndValues[i] + "=\"" + escaped + "\"");
    }
    text.append(currentMetricName).append(pairs).append(' ').append(value).append('\n');
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
