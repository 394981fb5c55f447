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
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Point;

/**
 * Encodes the Cursor on Target (CoT) events that the node sends to a TAK server. Each is an XML
 * declaration, a line feed and one element, with nothing after it, because some servers misread a
 * trailing line feed. No event marks anything as hostile.
 *
 * <p>This class is immutable.
 */
final class CotEvents {
  /** The prefix of every uid that a node generates. It lets a node ignore Hotline's own events. */
  static final String UID_PREFIX = "hotline.";

  /** How long an event is valid unless it is renewed. */
  static final Duration LIFETIME = Duration.ofMinutes(5);

  private static final String UNKNOWN_VALUE = "9999999";
  private static final String SHAPE_TYPE = "u-d-f";
  private static final String SENDER_TYPE = "a-f-G";
  private static final String ALL_ROOMS = "All Chat Rooms";
  private static final DateTimeFormatter TIME_FORMAT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final String senderUid;
  private final String callsign;
  private final Position station;

  /**
   * Creates an encoder for the events of the given party.
   *
   * @param station the default position, for events that have none
   */
  CotEvents(String party, Position station) {
    this.senderUid = UID_PREFIX + party;
    this.callsign = "HOTLINE " + party;
    this.station = station;
  }

  /** Returns the CoT uid for this party's shape or emergency with the given name. */
  String uid(String name) {
    return senderUid + "." + name;
  }

  byte[] shape(TakItem.Shape shape, Instant now) {
    Instant renewBy = now.plus(LIFETIME);
    Instant stale =
        shape.end().isAfter(now) && shape.end().isBefore(renewBy) ? shape.end() : renewBy;
    Point centre = shape.outline().getInteriorPoint();
    XmlWriter xml =
        begin(
            shape.identity().uid(),
            SHAPE_TYPE,
            shape.identity().mode(),
            Position.ofDegrees(centre.getY(), centre.getX()),
            now,
            stale);
    // The ring repeats its first corner, which distinguishes an area from a line.
    for (Coordinate corner : shape.outline().getCoordinates()) {
      xml.empty("link", "point", ExportText.degrees(corner.y) + "," + ExportText.degrees(corner.x));
    }
    return xml.empty("contact", "callsign", shape.label())
        .empty("strokeColor", "value", Integer.toString(0xff000000 | shape.rgb()))
        .empty("strokeWeight", "value", "3.0")
        .empty("fillColor", "value", Integer.toString(0x40000000 | shape.rgb()))
        .empty("labels_on", "value", "true")
        .element("remarks", shape.remarks())
        .finish();
  }

  /** Encodes the removal of a shape. Clients would otherwise show it even after it is stale. */
  byte[] removal(TakItem.Identity shape, Instant now) {
    return begin(shape.uid() + ".delete", "t-x-d-d", shape.mode(), station, now)
        .empty("link", "uid", shape.uid(), "type", SHAPE_TYPE, "relation", "none")
        .empty("__forcedelete")
        .finish();
  }

  byte[] emergency(TakItem.Emergency emergency, Instant now) {
    TakItem.Identity identity = emergency.identity();
    Position position = Objects.requireNonNullElse(emergency.position(), station);
    return begin(identity.uid(), "b-a-o-tbl", identity.mode(), position, now)
        .empty("link", "uid", senderUid, "type", SENDER_TYPE, "relation", "p-p")
        .empty("contact", "callsign", identity.title())
        .element("emergency", identity.title(), "type", "911 Alert")
        .element("remarks", emergency.remarks())
        .finish();
  }

  byte[] cancellation(TakItem.Identity emergency, Instant now) {
    return begin(emergency.uid(), "b-a-o-can", emergency.mode(), station, now)
        .element("emergency", emergency.title(), "cancel", "true")
        .finish();
  }

  /**
   * Encodes a message to all chat rooms.
   *
   * @param id the id by which clients recognise a message that is sent again
   * @param text the text, which must already be marked with the mode
   */
  byte[] chat(String id, String text, LineMode mode, Instant now) {
    String uid = String.join(".", "GeoChat", senderUid, ALL_ROOMS, id);
    return begin(uid, "b-t-f", mode, station, now)
        .begin(
            "__chat",
            "id",
            ALL_ROOMS,
            "chatroom",
            ALL_ROOMS,
            "senderCallsign",
            callsign,
            "messageId",
            id,
            "groupOwner",
            "false")
        .empty("chatgrp", "id", ALL_ROOMS, "uid0", senderUid, "uid1", ALL_ROOMS)
        .end()
        .empty("link", "uid", senderUid, "type", SENDER_TYPE, "relation", "p-p")
        .element(
            "remarks", text, "source", senderUid, "to", ALL_ROOMS, "time", TIME_FORMAT.format(now))
        .finish();
  }

  byte[] ping(LineMode mode, Instant now) {
    return begin(senderUid + "-ping", "t-x-c-t", mode, station, now).finish();
  }

  private static XmlWriter begin(
      String uid, String type, LineMode mode, Position position, Instant now) {
    return begin(uid, type, mode, position, now, now.plus(LIFETIME));
  }

  /** Starts an event, and returns the writer with the {@code detail} element open. */
  private static XmlWriter begin(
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
            ExportText.degrees(position.latNanodegrees() / 1e9),
            "lon",
            ExportText.degrees(position.lngNanodegrees() / 1e9),
            "hae",
            UNKNOWN_VALUE,
            "ce",
            UNKNOWN_VALUE,
            "le",
            UNKNOWN_VALUE)
        .begin("detail");
  }
}
