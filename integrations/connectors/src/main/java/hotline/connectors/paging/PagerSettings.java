package hotline.connectors.paging;

import hotline.connectors.spi.Connector;
import hotline.connectors.spi.ConnectorContext;
import hotline.connectors.spi.ConnectorSettings;
import hotline.connectors.spi.SettingsTable;
import hotline.text.Languages;
import java.util.List;

/** Parses the settings of the paging connectors: webhook, mail, ntfy and Alertmanager. */
public final class PagerSettings {
  private PagerSettings() {}

  /**
   * The settings of one pager.
   *
   * @param details whether pages include texts, positions and call signs
   */
  record Parsed(
      PagerChannel.Receiver receiver, PagingPolicy policy, String language, boolean details)
      implements ConnectorSettings {
    @Override
    public String destination() {
      return receiver.endpoint().hostAndPort();
    }

    @Override
    public Connector create(ConnectorContext context) {
      return new Pager(this, context);
    }
  }

  public static ConnectorSettings webhook(SettingsTable table) {
    return withCommonSettings(
        table,
        WebhookChannel.Settings.parse(table),
        PagingPolicy.parse(table, null, PagingPolicy.parseHeartbeatInterval(table), 0));
  }

  public static ConnectorSettings mail(SettingsTable table) {
    return withCommonSettings(
        table, MailReceiver.parse(table), PagingPolicy.parse(table, null, null, 0));
  }

  public static ConnectorSettings ntfy(SettingsTable table) {
    return withCommonSettings(
        table,
        NtfyChannel.Settings.parse(table),
        PagingPolicy.parse(table, null, null, NtfyChannel.PUBLIC_SERVER_DAILY_LIMIT));
  }

  public static ConnectorSettings alertmanager(SettingsTable table) {
    var heartbeat = PagingPolicy.parseHeartbeatInterval(table);
    return withCommonSettings(
        table,
        AlertmanagerChannel.Settings.parse(table, heartbeat),
        PagingPolicy.parse(table, AlertmanagerChannel.RESEND_INTERVAL, heartbeat, 0));
  }

  private static ConnectorSettings withCommonSettings(
      SettingsTable table, PagerChannel.Receiver receiver, PagingPolicy policy) {
    String language = table.string("language").orElse("en");
    List<String> codes = Languages.BUILT_IN.codes();
    if (!codes.contains(language)) {
      throw SettingsTable.invalid("language", "give one of " + String.join(", ", codes));
    }
    return new Parsed(receiver, policy, language, table.flag("details", false));
  }
}
