package hotline.node.config;

import hotline.api.view.traffic.FeedKind;
import hotline.record.cbor.Names;
import hotline.traffic.track.SilenceLimits;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one traffic feed.
 *
 * @param name the name of the feed within this node
 * @param kind the format of the feed
 * @param at {@code host:port} for {@code sbs} and {@code beast}; the address and port to listen on
 *     for {@code cat062} and {@code cat021}, which may be a multicast group; the URL for {@code
 *     aircraft-json}; the file for a recording; the connector for {@code tak}
 * @param network the interface on which to join a multicast group, or null to let the system choose
 * @param speed the replay speed of a recording relative to real time, from 1 to {@link
 *     #REPLAY_SPEED_MAX}
 * @param start whether the feed starts with the node
 * @param limits when the feed's tracks are coasting and lost
 * @param independent whether the feed's positions are measured from the ground, and so do not
 *     depend on the aircraft's satellite navigation
 * @param error why the feed's settings are invalid, so that it cannot start; null if they are valid
 */
public record FeedConfig(
    String name,
    FeedKind kind,
    String at,
    @Nullable String network,
    int speed,
    boolean start,
    SilenceLimits limits,
    boolean independent,
    @Nullable String error) {
  /** The highest replay speed. Traffic monitoring could not keep up with a faster replay. */
  public static final int REPLAY_SPEED_MAX = 20;

  /** The maximum number of feeds, which is more than an operations room needs. */
  public static final int FEED_COUNT_MAX = 16;

  private static final int ADDRESS_LENGTH_MAX = 500;

  /** Creates the settings of a feed that reports every few seconds. */
  public FeedConfig(
      String name, FeedKind kind, String at, @Nullable String network, int speed, boolean start) {
    this(name, kind, at, network, speed, start, SilenceLimits.DEFAULT, false);
  }

  /** Creates settings that must be valid. */
  public FeedConfig(
      String name,
      FeedKind kind,
      String at,
      @Nullable String network,
      int speed,
      boolean start,
      SilenceLimits limits,
      boolean independent) {
    this(name, kind, at, network, speed, start, limits, independent, null);
  }

  public FeedConfig {
    if (error == null) {
      validate(name, kind, at, speed);
    }
  }

  /** Returns a feed that is configured, but fails with the given error. */
  static FeedConfig invalid(String name, FeedKind kind, String error) {
    return new FeedConfig(name, kind, "", null, 1, true, SilenceLimits.DEFAULT, false, error);
  }

  /** Checks the settings. An error is shown to officers, so it never repeats a password. */
  private static void validate(String name, FeedKind kind, String at, int speed) {
    require(
        Names.isName(name), name, "the name must be a letter followed by up to 30 of a-z 0-9 -");
    require(
        !at.isBlank() && at.length() <= ADDRESS_LENGTH_MAX,
        name,
        "at: this setting must contain the address or the file name of the feed");
    require(
        speed >= 1 && speed <= REPLAY_SPEED_MAX,
        name,
        "speed: must be from 1 to " + REPLAY_SPEED_MAX);
    require(speed == 1 || kind.isRecorded(), name, "speed: can be set only for a recording");
    String shown = at.contains("@") ? "an address with a login" : at;
    switch (kind) {
      case SBS, BEAST, CAT062, CAT021 -> {
        Endpoint endpoint = Endpoint.parse(at);
        require(endpoint != null, name, "at: expected host:port, but found: " + shown);
      }
      case AIRCRAFT_JSON ->
          require(isHttpUrl(at), name, "at: not an http:// or https:// address: " + shown);
      case CSV, PCAP, RECORDING, TAK -> {}
    }
  }

  /**
   * A host and a port.
   *
   * @param host a host name or IP address, without brackets
   */
  public record Endpoint(String host, int port) {
    /** Parses {@code host:port}, or returns null if the text is invalid. */
    static @Nullable Endpoint parse(String text) {
      int colon = text.lastIndexOf(':');
      String host = colon < 1 ? "" : text.substring(0, colon);
      String port = text.substring(colon + 1);
      if (host.startsWith("[") && host.endsWith("]")) {
        host = host.substring(1, host.length() - 1);
      }
      boolean wellFormed = !host.isBlank() && port.matches("[0-9]{1,5}");
      return wellFormed && Integer.parseInt(port) <= 65_535
          ? new Endpoint(host, Integer.parseInt(port))
          : null;
    }
  }

  /** Returns the address that the feed connects to or listens on. */
  public Endpoint endpoint() {
    Endpoint endpoint = Endpoint.parse(at);
    if (endpoint == null) {
      throw new IllegalStateException("the feed's address is not of the form host:port");
    }
    return endpoint;
  }

  private static boolean isHttpUrl(String text) {
    try {
      URI uri = URI.create(text);
      return ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))
          && uri.getHost() != null
          && uri.getUserInfo() == null;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private static void require(boolean condition, String name, String message) {
    if (!condition) {
      throw new IllegalArgumentException("feeds: " + name + ": " + message);
    }
  }
}
