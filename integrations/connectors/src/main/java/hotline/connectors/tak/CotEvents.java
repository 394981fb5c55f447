package hotline.connectors.tak;

import hotline.airspace.Position;
import hotline.api.view.LineMode;
import hotline.connectors.picture.ExportText;
import hotline.connectors.picture.XmlWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Point;

/**
 * Encodes the Cursor on Target (CoT) events that the node sends to a TAK server. Each is an XML
 * declaration, a line feed and one element, with nothing after it, because some servers misread a
 * trailing line feed. No event uses the CoT affiliation "hostile".
 *
 * <p>Texts are shortened so that no event exceeds {@link #EVENT_BYTES_MAX}.
 *
 * <p>This class is immutable.
 */
final class CotEvents {
  /**
   * The prefix of the uid (unique identifier) of the events that Hotline generates. A node uses it
   * to recognise and ignore such events when the TAK server relays them.
   */
  static final String UID_PREFIX = "hotline.";

  /** How long a CoT event remains valid unless it is sent again. */
  static final Duration EVENT_LIFETIME = Duration.ofMinutes(5);

  /** The size limit of an event. GoATAK closes the connection on one of over 2,048 bytes. */
  static final int EVENT_BYTES_MAX = 2_000;

  /** The position that a TAK client reports when it has no fix. */
  private static final Position NO_POSITION = new Position(0, 0);

  private static final String TRUNCATION_MARK = "… (shortened; see Hotline)";
  private static final String UNKNOWN_NUMBER_PLACEHOLDER = "9999999";
  private static final String POLYGON_COT_TYPE = "u-d-f";
  private static final String SENDER_COT_TYPE = "a-f-G";
  private static final String ALL_CHAT_ROOMS = "All Chat Rooms";
  private static final DateTimeFormatter TIME_FORMAT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final String senderUid;
  private final String senderCallsign;
  private final Position defaultPosition;

  /**
   * Creates an encoder for the events of the given party.
   *
   * @param defaultPosition the position to use for events that have no position
   */
  CotEvents(String party, Position defaultPosition) {
    this.senderUid = UID_PREFIX + party;
    this.senderCallsign = "HOTLINE " + party;
    this.defaultPosition = defaultPosition;
  }

  /** Returns the CoT uid for this party's shape or emergency with the given name. */
  String uid(String name) {
    return senderUid + "." + name;
  }

  /**
   * Encodes an event with the longest beginning of a text that fits the size limit. If even the
   * event without the text is too large, returns that event.
   */
  private static byte[] encodeShortened(String text, Function<String, byte[]> encoder) {
    byte[] whole = encoder.apply(text);
    if (whole.length <= EVENT_BYTES_MAX) {
      return whole;
    }
    byte[] best = encoder.apply("");
    int low = 0;
    int high = Math.min(text.codePointCount(0, text.length()), EVENT_BYTES_MAX);
    while (low <= high) {
      int length = (low + high) >>> 1;
      byte[] event =
          encoder.apply(text.substring(0, text.offsetByCodePoints(0, length)) + TRUNCATION_MARK);
      if (event.length <= EVENT_BYTES_MAX) {
        best = event;
        low = length + 1;
      } else {
        high = length - 1;
      }
    }
    return best;
  }

  /** Encodes a shape, whose outline has at most {@link CompactOutline#CORNERS_MAX} corners. */
  byte[] encodeShape(TakItem.Shape shape, Instant now) {
    byte[] event =
        encodeShortened(
            shape.remarks(), remarks -> encodeShape(shape, shape.label(), remarks, now));
    return event.length <= EVENT_BYTES_MAX
        ? event
        : encodeShortened(shape.label(), label -> encodeShape(shape, label, "", now));
  }

  private static byte[] encodeShape(
      TakItem.Shape shape, String label, String remarks, Instant now) {
    Instant renewBy = now.plus(EVENT_LIFETIME);
    Instant stale =
        shape.end().isAfter(now) && shape.end().isBefore(renewBy) ? shape.end() : renewBy;
    Point centre = shape.outline().getInteriorPoint();
    XmlWriter xml =
        beginEvent(
            shape.identity().uid(),
            POLYGON_COT_TYPE,
            shape.identity().mode(),
            Position.ofDegrees(centre.getY(), centre.getX()),
            now,
            stale);
    // The outline repeats its first corner at the end, so that TAK clients draw a closed area
    // instead of a line.
    for (Coordinate corner : shape.outline().getCoordinates()) {
      xml.empty("link", "point", formatToMetre(corner.y) + "," + formatToMetre(corner.x));
    }
    return xml.empty("contact", "callsign", label)
        .empty("strokeColor", "value", Integer.toString(0xff000000 | shape.rgb()))
        .empty("strokeWeight", "value", "3.0")
        .empty("fillColor", "value", Integer.toString(0x40000000 | shape.rgb()))
        .empty("labels_on", "value", "true")
        .element("remarks", remarks)
        .finish();
  }

  private static String formatToMetre(double degrees) {
    return ExportText.formatDegrees(Math.rint(degrees * 1e5) / 1e5);
  }

  /**
   * Encodes an event that deletes a shape. Without this event, TAK clients would continue to show
   * the shape even after it has expired.
   */
  byte[] encodeShapeRemoval(TakItem.Identity shape, Instant now) {
    return beginEvent(shape.uid() + ".delete", "t-x-d-d", shape.mode(), defaultPosition, now)
        .empty("link", "uid", shape.uid(), "type", POLYGON_COT_TYPE, "relation", "none")
        .empty("__forcedelete")
        .finish();
  }

  byte[] encodeEmergency(TakItem.Emergency emergency, Instant now) {
    return encodeShortened(
        emergency.remarks(), remarks -> encodeEmergency(emergency, remarks, now));
  }

  private byte[] encodeEmergency(TakItem.Emergency emergency, String remarks, Instant now) {
    TakItem.Identity identity = emergency.identity();
    Position position = Objects.requireNonNullElse(emergency.position(), defaultPosition);
    // ATAK cuts an alert's call sign at its last hyphen. Without the suffix, that hyphen could be
    // one in a party's name.
    String callsign = identity.title() + "-Alert";
    return beginEvent(identity.uid(), "b-a-o-tbl", identity.mode(), position, now)
        .empty("link", "uid", senderUid, "type", SENDER_COT_TYPE, "relation", "p-p")
        .empty("contact", "callsign", callsign)
        .element("emergency", identity.title(), "type", "911 Alert")
        .element("remarks", remarks)
        .finish();
  }

  byte[] encodeEmergencyCancellation(TakItem.Identity emergency, Instant now) {
    return beginEvent(emergency.uid(), "b-a-o-can", emergency.mode(), defaultPosition, now)
        .element("emergency", emergency.title(), "cancel", "true")
        .finish();
  }

  /**
   * Encodes a chat message that is addressed to all TAK chat rooms.
   *
   * @param id the id by which clients recognise a message that is sent again
   * @param text the message's text; outside live mode, the caller must already have prefixed it
   *     with {@code EXERCISE} or {@code TEST}
   */
  byte[] encodeChat(String id, String text, LineMode mode, Instant now) {
    return encodeShortened(text, shortened -> encodeWholeChat(id, shortened, mode, now));
  }

  private byte[] encodeWholeChat(String id, String text, LineMode mode, Instant now) {
    String uid = String.join(".", "GeoChat", senderUid, ALL_CHAT_ROOMS, id);
    return beginEvent(uid, "b-t-f", mode, defaultPosition, now)
        .begin(
            "__chat",
            "id",
            ALL_CHAT_ROOMS,
            "chatroom",
            ALL_CHAT_ROOMS,
            "senderCallsign",
            senderCallsign,
            "messageId",
            id,
            "groupOwner",
            "false")
        .empty("chatgrp", "id", ALL_CHAT_ROOMS, "uid0", senderUid, "uid1", ALL_CHAT_ROOMS)
        .end()
        .empty("link", "uid", senderUid, "type", SENDER_COT_TYPE, "relation", "p-p")
        .element(
            "remarks",
            text,
            "source",
            senderUid,
            "to",
            ALL_CHAT_ROOMS,
            "time",
            TIME_FORMAT.format(now))
        .finish();
  }

  /**
   * Encodes the self-report by which a server identifies this client. OpenTAKServer takes the first
   * event with a {@code contact} element as the client's identity, and binds the call sign to that
   * uid permanently, so both are fixed.
   */
  byte[] encodeIntroduction(LineMode mode, Instant now) {
    return beginEvent(senderUid, SENDER_COT_TYPE, mode, NO_POSITION, now)
        .empty("contact", "callsign", senderCallsign)
        .finish();
  }

  String pingUid() {
    return senderUid + "-ping";
  }

  byte[] encodePing(LineMode mode, Instant now) {
    return beginEvent(pingUid(), "t-x-c-t", mode, NO_POSITION, now).finish();
  }

  private static XmlWriter beginEvent(
      String uid, String type, LineMode mode, Position position, Instant now) {
    return beginEvent(uid, type, mode, position, now, now.plus(EVENT_LIFETIME));
  }

  /**
   * Starts the XML of a Cursor on Target event, and returns the writer with the {@code detail}
   * element open.
   */
  private static XmlWriter beginEvent(
      String uid, String type, LineMode mode, Position position, Instant now, Instant stale) {
    String opex =
        switch (mode) {
          case LIVE -> "o";
          case EXERCISE -> "e";
          case TEST -> "s";
        };
    return new XmlWriter()
        .begin(
            "event",
            "version",
            "2.0",
            "uid",
            uid,
            "type",
            type,
            "how",
            "h-e",
            "opex",
            opex,
            "time",
            TIME_FORMAT.format(now),
            "start",
            TIME_FORMAT.format(now),
            "stale",
            TIME_FORMAT.format(stale))
        .empty(
            "point",
            "lat",
            ExportText.formatDegrees(position.latNanodegrees() / 1e9),
            "lon",
            ExportText.formatDegrees(position.lngNanodegrees() / 1e9),
            "hae",
            UNKNOWN_NUMBER_PLACEHOLDER,
            "ce",
            UNKNOWN_NUMBER_PLACEHOLDER,
            "le",
            UNKNOWN_NUMBER_PLACEHOLDER)
        .begin("detail");
  }
}
