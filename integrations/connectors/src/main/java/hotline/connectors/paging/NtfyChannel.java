package hotline.connectors.paging;

import hotline.api.view.LineMode;
import hotline.connectors.spi.Secret;
import hotline.connectors.spi.SettingsTable;
import java.net.URI;
import java.util.Map;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Publishes to a topic of an ntfy server, which pushes the message to phones. */
final class NtfyChannel extends JsonPostChannel {
  /**
   * The daily quota of ntfy.sh. It is the default for every server, because other servers reach
   * iPhones through that one.
   */
  static final int PUBLIC_SERVER_DAILY_LIMIT = 250;

  private static final int PRIORITY_MAX = 5;
  private static final int PRIORITY_HIGH = 4;
  private static final int PRIORITY_DEFAULT = 3;

  /**
   * The settings for publishing to one ntfy topic.
   *
   * @param topic the topic's name; it is a secret, because anyone who knows it can use the topic on
   *     a server without access control
   */
  record Settings(HttpReceiver http, Secret topic) implements Receiver {
    static Settings parse(SettingsTable table) {
      HttpReceiver http = HttpReceiver.parse(table, "https://ntfy.example.org");
      URI uri = http.uri();
      // ntfy parses JSON only at the server's root URL. JSON that is posted to a topic's URL would
      // be shown on the phone as raw text.
      if (!uri.getRawPath().matches("/?") || uri.getRawQuery() != null) {
        throw SettingsTable.invalid(
            "url", "give the server's URL without a path, and put the topic's name in topic");
      }
      return new Settings(
          http,
          table
              .secret("topic")
              .filter(each -> each.value().matches("[-_A-Za-z0-9]{1,64}"))
              .orElseThrow(() ->
                  SettingsTable.invalid("topic", "give a name of 1 to 64 of A-Z a-z 0-9 - _")));
    }

    @Override
    public ReceiverEndpoint endpoint() {
      return http.endpoint();
    }

    @Override
    public PagerChannel open(PagerText text) {
      return new NtfyChannel(this, text);
    }
  }

  private final Settings settings;
  private final PagerText text;

  private NtfyChannel(Settings settings, PagerText text) {
    super(settings.http());
    this.settings = settings;
    this.text = text;
  }

  @Override
  public void send(PagerMessage message) throws DeliveryFailure {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("topic", settings.topic().value()).put("priority", priorityOf(message));
    json.put("title", text.title(message)).put("message", text.body(message));
    text.link(message).ifPresent(link -> json.put("click", link));
    if (text.modeOf(message) != LineMode.LIVE) {
      json.putArray("tags").add(text.modeNameOf(message));
    }
    post(settings.http().uri().resolve("/"), toBytes(json), Map.of());
  }

  /**
   * Returns a message's ntfy priority. A test message gets the highest priority, so that the phone
   * rings as it would for a STOP.
   */
  private static int priorityOf(PagerMessage message) {
    PagedAlarm alarm = message.alarm();
    if (message.outcome() != null) {
      return PRIORITY_DEFAULT;
    }
    return alarm == null || alarm.kind().isCritical() ? PRIORITY_MAX : PRIORITY_HIGH;
  }
}
