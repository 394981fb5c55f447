package hotline.node.config;

import static hotline.node.base.SettingChecks.require;

import hotline.api.auth.Role;
import hotline.oidc.SsoConfig;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The table {@code [sso]} of the settings file in its unparsed form; see {@link SsoConfig}. */
record SsoSection(
    @Setting(
            help = "The issuer URL of the provider. Setting it enables single sign-on.",
            example = "'https://id.example/realms/operations'")
        @Nullable String issuer,
    @Setting(help = "The id of this node's client at the provider.", example = "'hotline'")
        @Nullable String clientId,
    @Setting(
            help = "A file with the client's secret, which only its owner may read.",
            example = "'sso.secret'")
        @Nullable String clientSecretFile,
    @Setting(
            help = "A PEM file of the authorities to trust for the provider, if not public ones.",
            example = "'/etc/hotline/id-ca.pem'")
        @Nullable String caFile,
    @Setting(
            help = "The HTTP proxy through which the node reaches the provider.",
            example = "'http://proxy.example:3128'")
        @Nullable String proxy,
    @Setting(help = "The scopes to request.", defaultValue = "['openid', 'profile']")
        List<String> scopes,
    @Setting(
            help = "The claim that gives the name under which other parties see the user.",
            defaultValue = "'preferred_username'")
        String nameClaim,
    @Setting(
            help = "Show other parties a name that contains '@' in full, not only its first part.",
            defaultValue = "false")
        Boolean shareMailAddresses,
    @Setting(help = "The claim that lists the user's roles or groups.", defaultValue = "'roles'")
        String rolesClaim,
    @Setting(
            help = "Ask for credentials at every sign-in, because duty desks are shared.",
            defaultValue = "true")
        Boolean reauthenticate,
    @Setting(
            help = "The time after which a user must sign in again for all but urgent actions.",
            defaultValue = "'12h'")
        String signInLifetime,
    @Setting(
            help = "The authentication level (acr) that the provider must confirm.",
            example = "'mfa'")
        @Nullable String acr,
    @Setting(
            help = "The role for each value of the roles claim. Other values grant nothing.",
            example = "{hotline-officer = 'officer'}")
        Map<String, String> roles) {
  private static final int ISSUER_LENGTH_MAX = 200;
  private static final Pattern LIFETIME_PATTERN = Pattern.compile("([0-9]{1,3}) ?(min|h)");

  /** Validates the settings, and returns null if single sign-on is not configured. */
  @Nullable SsoConfig toSsoConfig(Path dataDirectory, @Nullable URI publicUrl) {
    if (issuer == null) {
      require(
          clientId == null && clientSecretFile == null && roles.isEmpty(),
          "sso: issuer: give the provider's issuer URL, or remove the other keys of [sso]");
      return null;
    }
    if (publicUrl == null) {
      throw new IllegalArgumentException(
          "sso: also set public-url, to which the provider sends users back");
    }
    require(
        scopes.contains("openid")
            && scopes.stream().allMatch(each -> each != null && each.matches("[!-~]+")),
        "sso: scopes: give a list of single words that includes 'openid'");
    return new SsoConfig(
        parseIssuer(issuer),
        requireText("client-id", clientId, "the id of this node's client at the provider"),
        dataDirectory.resolve(
            requireText("client-secret-file", clientSecretFile, "a file with the client's secret")),
        caFile == null ? null : dataDirectory.resolve(caFile),
        proxy == null ? null : parseProxy(proxy),
        publicUrl,
        scopes,
        requireText("name-claim", nameClaim, "the name of a claim, such as 'preferred_username'"),
        shareMailAddresses,
        requireText("roles-claim", rolesClaim, "the name of a claim, such as 'roles'"),
        parseRoles(),
        reauthenticate,
        parseSignInLifetime(),
        acr == null ? null : requireText("acr", acr, "one of the provider's levels, or omit it"));
  }

  private static String requireText(String key, @Nullable String value, String expected) {
    require(value != null && !value.isBlank(), "sso: " + key + ": give " + expected);
    return Objects.requireNonNull(value);
  }

  private Duration parseSignInLifetime() {
    String remedy = "sso: sign-in-lifetime: give a time from '10min' to '12h'";
    Matcher parts = LIFETIME_PATTERN.matcher(signInLifetime);
    require(parts.matches(), remedy);
    int minutes = Integer.parseInt(parts.group(1)) * (parts.group(2).equals("h") ? 60 : 1);
    require(minutes >= 10 && minutes <= 12 * 60, remedy);
    return Duration.ofMinutes(minutes);
  }

  private static URI parseProxy(String text) {
    String remedy = "sso: proxy: give a host and port like http://proxy.example:3128";
    try {
      URI uri = new URI(text);
      require(
          uri.getHost() != null
              && uri.getPort() > 0
              && uri.getPort() <= 65_535
              && text.replaceFirst("/$", "")
                  .equals("http://" + uri.getHost() + ":" + uri.getPort()),
          remedy);
      return uri;
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(remedy, e);
    }
  }

  private static URI parseIssuer(String text) {
    String remedy = "sso: issuer: give an https URL like https://id.example/realms/operations";
    try {
      URI uri = new URI(text);
      require(
          SsoConfig.isProtected(uri)
              && uri.getRawQuery() == null
              && uri.getRawFragment() == null
              && uri.getRawUserInfo() == null
              && text.length() <= ISSUER_LENGTH_MAX,
          remedy);
      require(!text.contains("/.well-known/"), "sso: issuer: remove the part from /.well-known on");
      return uri;
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(remedy, e);
    }
  }

  private Map<String, Role> parseRoles() {
    require(
        !roles.isEmpty(),
        "sso: roles: add a table [sso.roles] with lines like hotline-officer = 'officer'");
    List<String> known = Arrays.stream(Role.values()).map(Role::displayName).toList();
    Map<String, Role> parsed = new HashMap<>();
    roles.forEach((value, role) -> {
      require(
          known.contains(role),
          "sso: roles: %s: “%s” is not one of %s".formatted(value, role, String.join(", ", known)));
      parsed.put(value, Role.of(role).orElseThrow());
    });
    return parsed;
  }
}
