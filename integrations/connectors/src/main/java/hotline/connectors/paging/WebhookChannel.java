package hotline.connectors.paging;

import hotline.connectors.spi.Secret;
import hotline.connectors.spi.SettingsTable;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Posts events to a webhook, signed according to the Standard Webhooks specification (signature
 * scheme v1).
 */
final class WebhookChannel extends JsonPostChannel {
  private static final String SECRET_PREFIX = "whsec_";
  private static final String MAC_ALGORITHM = "HmacSHA256";
  private static final String INVALID_SECRET_HINT =
      "give whsec_ followed by 24 to 64 random bytes in base64, as printed by: echo"
          + " whsec_$(openssl rand -base64 32)";

  /**
   * The settings of a webhook.
   *
   * @param secrets the current secret and, while it is being replaced, the previous one
   */
  record Settings(HttpReceiver http, List<Secret> secrets) implements Receiver {
    static Settings parse(SettingsTable table) {
      HttpReceiver http = HttpReceiver.parse(table, "https://pager.example.org/hotline");
      List<Secret> secrets = new ArrayList<>();
      secrets.add(
          parseSecret(table, "secret")
              .orElseThrow(() -> SettingsTable.invalid("secret", INVALID_SECRET_HINT)));
      parseSecret(table, "previous-secret").ifPresent(secrets::add);
      return new Settings(http, List.copyOf(secrets));
    }

    private static Optional<Secret> parseSecret(SettingsTable table, String key) {
      Optional<Secret> secret = table.secret(key);
      if (secret.isPresent() && !isValidSigningSecret(secret.get())) {
        throw SettingsTable.invalid(key, INVALID_SECRET_HINT);
      }
      return secret;
    }

    private static boolean isValidSigningSecret(Secret secret) {
      try {
        int length = secret.value().startsWith(SECRET_PREFIX) ? decodeHmacKey(secret).length : 0;
        return length >= 24 && length <= 64;
      } catch (IllegalArgumentException _) {
        return false;
      }
    }

    @Override
    public ReceiverEndpoint endpoint() {
      return http.endpoint();
    }

    @Override
    public PagerChannel open(PagerText text) {
      return new WebhookChannel(this, text);
    }
  }

  private final Settings settings;
  private final PagerText text;

  private WebhookChannel(Settings settings, PagerText text) {
    super(settings.http());
    this.settings = settings;
    this.text = text;
  }

  @Override
  public void send(PagerMessage message) throws DeliveryFailure {
    byte[] body = toBytes(toJson(message));
    long attemptS = text.clock().instant().getEpochSecond();
    String signatures =
        settings.secrets().stream()
            .map(secret -> sign(secret, message.id(), attemptS, body))
            .collect(Collectors.joining(" "));
    post(
        settings.http().uri(),
        body,
        Map.of(
            "webhook-id", message.id(),
            "webhook-timestamp", Long.toString(attemptS),
            "webhook-signature", signatures));
  }

  private ObjectNode toJson(PagerMessage message) {
    ObjectNode event = JsonNodeFactory.instance.objectNode();
    event.put("type", message.type().externalName()).put("timestamp", message.created().toString());
    ObjectNode data = event.putObject("data");
    data.put("party", text.party()).put("node", text.node()).put("mode", text.modeNameOf(message));
    data.put("title", text.title(message)).put("text", text.body(message));
    text.link(message).ifPresent(link -> data.put("link", link));
    PagedAlarm alarm = message.alarm();
    if (alarm != null) {
      data.put("alarm", alarm.id())
          .put("kind", alarm.kind().externalName())
          .put("from", alarm.party());
      data.put("time", alarm.time().toString()).put("count", alarm.count());
      if (alarm.isGroupSummary()) {
        data.put("newest", alarm.source());
      }
    }
    List<String> details = text.details(message);
    if (!details.isEmpty()) {
      details.forEach(data.putArray("details")::add);
    }
    AlarmOutcome outcome = message.outcome();
    if (outcome != null) {
      Instant ended = Objects.requireNonNullElse(outcome.at(), message.created());
      data.put("outcome", outcome.cause().name().toLowerCase(Locale.ROOT));
      data.put("acknowledgedBy", outcome.by()).put("ended", ended.toString());
    }
    return event;
  }

  private static byte[] decodeHmacKey(Secret secret) {
    return Base64.getDecoder().decode(secret.value().substring(SECRET_PREFIX.length()));
  }

  /**
   * Returns the signature of a message with one secret, in the format of the {@code
   * webhook-signature} header.
   */
  static String sign(Secret secret, String id, long timestampS, byte[] body) {
    try {
      Mac mac = Mac.getInstance(MAC_ALGORITHM);
      mac.init(new SecretKeySpec(decodeHmacKey(secret), MAC_ALGORITHM));
      mac.update((id + "." + timestampS + ".").getBytes(StandardCharsets.UTF_8));
      return "v1," + Base64.getEncoder().encodeToString(mac.doFinal(body));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("HMAC-SHA-256 is not available", e);
    }
  }
}
