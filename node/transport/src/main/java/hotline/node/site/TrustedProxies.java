package hotline.node.site;

import static hotline.node.base.SettingChecks.require;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * The reverse proxies whose {@code X-Forwarded-For} header is trusted. Any client can send this
 * header, so it is ignored in a request from any other address. No method performs a DNS lookup.
 */
public record TrustedProxies(List<Network> networks) {
  /** The header to which each proxy appends the address of its client. */
  public static final String HEADER = "X-Forwarded-For";

  /** An instance that trusts no proxy. */
  public static final TrustedProxies NONE = new TrustedProxies(List.of());

  private static final int NETWORKS_MAX = 64;

  /** The addresses that have the same first {@code prefixBits} bits as {@code address}. */
  public record Network(InetAddress address, int prefixBits) {
    private boolean contains(InetAddress other) {
      int bits = bitCount(address);
      return bits == bitCount(other)
          && new BigInteger(1, address.getAddress())
              .xor(new BigInteger(1, other.getAddress()))
              .shiftRight(bits - prefixBits)
              .equals(BigInteger.ZERO);
    }
  }

  public TrustedProxies {
    require(networks.size() <= NETWORKS_MAX, "trusted-proxies: at most " + NETWORKS_MAX);
    networks = List.copyOf(networks);
  }

  /** Parses IP addresses, and networks in CIDR notation. */
  public static TrustedProxies parse(List<String> entries) {
    return new TrustedProxies(entries.stream().map(TrustedProxies::parseNetwork).toList());
  }

  private static Network parseNetwork(String text) {
    String error =
        "trusted-proxies: “"
            + text
            + "” is not valid; give the proxy's IP address or network, such as 127.0.0.1 or"
            + " 192.0.2.0/28";
    String[] parts = text.split("/", 2);
    InetAddress address =
        parseAddress(parts[0]).orElseThrow(() -> new IllegalArgumentException(error));
    if (parts.length == 1) {
      return new Network(address, bitCount(address));
    }
    require(parts[1].matches("[0-9]{1,3}"), error);
    int prefixBits = Integer.parseInt(parts[1]);
    require(prefixBits <= bitCount(address), error);
    require(
        prefixBits > 0,
        "trusted-proxies: “"
            + text
            + "” would let every client choose its own address; list only your proxies");
    return new Network(address, prefixBits);
  }

  /**
   * Returns the address of the client that made a request. The header is read from right to left,
   * and only as far as trusted proxies have written it.
   *
   * @param connectedAddress the IP address from which the connection comes
   * @param forwardedFor the values of all {@value #HEADER} headers, separated by commas
   */
  public String clientAddress(String connectedAddress, String forwardedFor) {
    String client = connectedAddress;
    for (String hop : List.of(forwardedFor.split(",", -1)).reversed()) {
      Optional<InetAddress> forwarded = parseAddress(withoutPort(hop.strip()));
      if (!isTrusted(client) || forwarded.isEmpty()) {
        break;
      }
      client = forwarded.get().getHostAddress();
    }
    return client;
  }

  private boolean isTrusted(String address) {
    return parseAddress(address)
        .filter(parsed -> networks.stream().anyMatch(network -> network.contains(parsed)))
        .isPresent();
  }

  /** Removes the port that some load balancers append to an address. */
  private static String withoutPort(String hop) {
    return hop.replaceFirst("^(\\[.*]|[0-9.]+):[0-9]+$", "$1");
  }

  /** Parses an IP address. Java's short forms of IPv4, such as {@code 10.1}, are not accepted. */
  private static Optional<InetAddress> parseAddress(String text) {
    if (!text.matches("[0-9]{1,3}(\\.[0-9]{1,3}){3}") && !text.contains(":")) {
      return Optional.empty();
    }
    try {
      return Optional.of(InetAddress.ofLiteral(text.replaceFirst("%[^]]*", "")));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static int bitCount(InetAddress address) {
    return address.getAddress().length * Byte.SIZE;
  }
}
