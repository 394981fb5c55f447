package hotline.node.watch.feed;

import hotline.api.view.traffic.FeedKind;
import hotline.traffic.readsb.AircraftJson;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Successive JSON objects in one file, each on one line or on several. An object is a version of
 * {@code aircraft.json}, or one aircraft with its own timestamp, as readsb's JSON port sends it.
 */
final class RecordedJsonLines extends RecordedFeed {
  private static final Pattern FIRST_LINE = Pattern.compile("\\{\\s*\"(?:now|aircraft|ac|icao)\"");
  private static final Pattern LIST = Pattern.compile("\"(?:aircraft|ac|trace)\"\\s*:");

  private final Iterator<String> lines;
  private final Deque<RecordedInput> complete = new ArrayDeque<>();
  private final StringBuilder partial = new StringBuilder();
  private int depth;

  RecordedJsonLines(RecordingFile file) {
    super(file);
    lines = file.lines(AircraftJson.BYTES_MAX);
  }

  static RecordedInput toInput(byte[] json) {
    return new RecordedInput(FeedKind.AIRCRAFT_JSON, AircraftJson.writtenUs(json).orElse(0), json);
  }

  /** Returns a version of {@code aircraft.json} that lists one aircraft. */
  static RecordedInput ofOneAircraft(long timeUs, CharSequence aircraft) {
    String json = "{\"now\":" + BigDecimal.valueOf(timeUs, 6) + ",\"aircraft\":[" + aircraft + "]}";
    return new RecordedInput(FeedKind.AIRCRAFT_JSON, timeUs, json.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  @Nullable RecordedInput next() {
    while (complete.isEmpty() && lines.hasNext()) {
      append(lines.next());
    }
    if (complete.isEmpty()) {
      finishVersion();
    }
    return complete.poll();
  }

  private void append(String line) {
    // A download that was cut off must not swallow the ones after it.
    if (FIRST_LINE.matcher(line).lookingAt() || partial.length() > AircraftJson.BYTES_MAX) {
      finishVersion();
    }
    boolean isInString = false;
    boolean isEscaped = false;
    for (int i = 0; i < line.length(); i++) {
      char next = line.charAt(i);
      if (depth > 0 || next == '{') {
        partial.append(next);
      }
      isInString ^= next == '"' && !isEscaped;
      isEscaped = next == '\\' && !isEscaped;
      if (!isInString && next == '{') {
        depth++;
      } else if (!isInString && next == '}' && --depth <= 0) {
        finishVersion();
      }
    }
  }

  private void finishVersion() {
    if (!partial.isEmpty()) {
      RecordedInput object = toInput(partial.toString().getBytes(StandardCharsets.UTF_8));
      boolean isOneAircraft = object.timeUs() > 0 && !LIST.matcher(partial).find();
      if (partial.indexOf("\"seen") < 0 && partial.indexOf("\"lat\"") >= 0) {
        addNote("Positions without `seen` or `seen_pos` have no known age, so they are doubtful.");
      }
      complete.add(isOneAircraft ? ofOneAircraft(object.timeUs(), partial) : object);
    }
    partial.setLength(0);
    depth = 0;
  }
}
