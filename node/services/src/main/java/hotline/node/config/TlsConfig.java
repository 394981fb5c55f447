package hotline.node.config;

import hotline.node.site.ListenAddress;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The TLS settings of a node.
 *
 * @param pages whether the pages and the API use TLS, which is required on non-loopback addresses
 * @param peers the address at which other parties' nodes connect with mutual TLS; if null, they use
 *     the pages' port, on loopback and without TLS
 * @param addresses the host names and IP addresses at which others reach this machine; they appear
 *     in the certificate, and the pages are served under them
 * @param machines the settings for the host's other machines, or null if there are none
 */
public record TlsConfig(
    boolean pages,
    @Nullable ListenAddress peers,
    List<String> addresses,
    @Nullable HostGroupSettings machines) {
  /**
   * The settings of one machine of a party that hosts the line on several machines.
   *
   * @param listen the exact address and port at which the other machines reach this one
   * @param joins whether this machine waits to be added to an existing group of machines
   */
  public record HostGroupSettings(ListenAddress listen, boolean joins) {
    /** Rejects a wildcard address and port 0, because other machines cannot connect to them. */
    public HostGroupSettings {
      if (listen.port() == 0 || listen.host().equals("0.0.0.0") || listen.host().equals("::")) {
        throw new IllegalArgumentException(
            "machine-listen: give the one address and port by which the host's other machines"
                + " reach this one");
      }
    }
  }

  /** Creates the TLS settings of a node that runs on a single machine. */
  public TlsConfig(boolean pages, @Nullable ListenAddress peers, List<String> addresses) {
    this(pages, peers, addresses, null);
  }

  /** Settings without TLS: a single unencrypted port on loopback. */
  public static final TlsConfig NO_TLS = new TlsConfig(false, null, List.of());

  private static final int ADDRESSES_MAX = 16;
  private static final Pattern ADDRESS_PATTERN =
      Pattern.compile(
          "[a-zA-Z0-9]([a-zA-Z0-9.-]{0,251}[a-zA-Z0-9])?|[0-9a-fA-F]*:[0-9a-fA-F:.]{1,60}");

  public TlsConfig {
    if (pages && peers == null) {
      throw new IllegalArgumentException(
          "tls: also set peer-listen (--peer-listen HOST:PORT), because other parties' nodes cannot"
              + " use the pages' port");
    }
    if (addresses.size() > ADDRESSES_MAX) {
      throw new IllegalArgumentException("addresses: at most " + ADDRESSES_MAX);
    }
    for (String address : addresses) {
      if (!ADDRESS_PATTERN.matcher(address).matches()) {
        throw new IllegalArgumentException(
            "addresses: “" + address + "” is not a host name or IP address without a port");
      }
    }
    addresses = List.copyOf(addresses);
  }
}
