package hotline.node.tls;

import hotline.record.cbor.Names;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The identity of a node in a certificate, where it is the only subject alternative name of the
 * form {@code hotline:PARTY/NODE}.
 */
public record NodeName(String party, String node) {
  /**
   * The URI scheme that identifies a node in its certificate. Such a certificate is used for
   * connections to other parties.
   */
  static final String NODE_SCHEME = "hotline:";

  /**
   * The URI scheme that identifies one of the host's machines in its certificate. Such a
   * certificate is used only between those machines.
   */
  static final String MACHINE_SCHEME = "hotline-machine:";

  private static final Integer SUBJECT_ALT_NAME_TYPE_URI = 6;

  /**
   * Creates a name, and throws {@link IllegalArgumentException} if the party or node name is
   * invalid.
   */
  public NodeName {
    if (!Names.isName(party) || !Names.isName(node)) {
      throw new IllegalArgumentException("invalid party or node name: " + party + ", " + node);
    }
  }

  /** Returns the URI that appears in the node's certificate. */
  String uri() {
    return uri(NODE_SCHEME);
  }

  /** Returns the URI that appears in a certificate with the given scheme. */
  String uri(String scheme) {
    return scheme + party + "/" + node;
  }

  /**
   * Returns the node name in a certificate, or empty if the certificate does not contain exactly
   * one.
   */
  static Optional<NodeName> fromCertificate(X509Certificate certificate) {
    return fromCertificate(certificate, NODE_SCHEME);
  }

  /**
   * Returns the name with the given URI scheme in a certificate, or empty if the certificate does
   * not contain exactly one.
   */
  static Optional<NodeName> fromCertificate(X509Certificate certificate, String scheme) {
    Collection<List<?>> names;
    try {
      names = certificate.getSubjectAlternativeNames();
    } catch (CertificateParsingException e) {
      return Optional.empty();
    }
    if (names == null) {
      return Optional.empty();
    }
    List<String> matching =
        names.stream()
            .filter(name -> name.getFirst().equals(SUBJECT_ALT_NAME_TYPE_URI))
            .map(name -> String.valueOf(name.get(1)))
            .filter(name -> name.startsWith(scheme))
            .toList();
    return matching.size() == 1
        ? parse(matching.getFirst().substring(scheme.length()))
        : Optional.empty();
  }

  private static Optional<NodeName> parse(String name) {
    String[] parts = name.split("/", -1);
    return parts.length == 2 && Names.isName(parts[0]) && Names.isName(parts[1])
        ? Optional.of(new NodeName(parts[0], parts[1]))
        : Optional.empty();
  }
}
