package hotline.line.evidence.bundle;

import hotline.line.base.UtcText;
import hotline.line.body.Kind;
import hotline.line.message.MessageMeaning;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** Lists the entries of a bundle in the order of the times at which they were signed. */
final class Timeline {
  private static final Comparator<BundleEntry> BY_SIGNING_TIME =
      Comparator.comparingLong(BundleEntry::signedAtUs).thenComparingLong(BundleEntry::index);

  private Timeline() {}

  static List<BundleEntry> entriesBySigningTime(CheckedBundle bundle) {
    return bundle.entries().stream().sorted(BY_SIGNING_TIME).toList();
  }

  /** Writes the timeline as CSV (RFC 4180), with one row for each entry. */
  static void writeCsv(CheckedBundle bundle, Consumer<String> out) {
    out.accept("signed,entry,id,party,kind,outcome,words\r\n");
    StatementNameFormatter names = new StatementNameFormatter(bundle);
    for (BundleEntry each : entriesBySigningTime(bundle)) {
      out.accept(
          String.join(
                  ",",
                  UtcText.format(each.signedAtUs()),
                  Long.toString(each.index()),
                  each.id().toString(),
                  each.party(),
                  csvKindColumn(each, names),
                  each.outcomeCode(),
                  quoteCsvField(bundle.index().version().toDisplayText(describeEntry(each, names))))
              + "\r\n");
    }
  }

  private static String csvKindColumn(BundleEntry entry, StatementNameFormatter names) {
    if (names.callSignal(entry).isPresent()) {
      return "CALL";
    }
    return names.liftedMessageId(entry).isPresent() ? "LIFTING" : kindName(entry);
  }

  static String kindName(BundleEntry entry) {
    return entry.kind().map(Kind::displayName).orElse("kind " + entry.header().kind());
  }

  static String describeEntry(BundleEntry entry, StatementNameFormatter names) {
    String summary =
        entry.body().map(body -> body.summary(names)).orElse("(this version cannot read it)");
    MessageMeaning call = names.callSignal(entry).orElse(null);
    if (call instanceof MessageMeaning.CallRing(String party)) {
      return "calls " + party;
    }
    if (call instanceof MessageMeaning.CallEnd end) {
      return "ends call " + names.formatStatementId(end.call()) + ": " + end.reason();
    }
    return names
        .liftedMessageId(entry)
        .map(id -> "lifts " + names.formatStatementId(id) + ", sent as " + summary)
        .orElse(summary);
  }

  /**
   * Quotes a CSV field. Text that a spreadsheet would run as a formula is prefixed with an
   * apostrophe.
   */
  private static String quoteCsvField(String text) {
    String escaped = text.replace("\"", "\"\"");
    boolean isFormula = !escaped.isEmpty() && "=+-@\t\r".indexOf(escaped.charAt(0)) >= 0;
    return "\"" + (isFormula ? "'" : "") + escaped + "\"";
  }
}
