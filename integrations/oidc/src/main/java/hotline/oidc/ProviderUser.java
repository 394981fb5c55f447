package hotline.oidc;

import hotline.api.auth.Role;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A user's identity and role, taken from the claims of a verified ID token and of UserInfo.
 *
 * @param subject the provider's permanent identifier for the user
 * @param name the value of the name claim without invisible characters, or an empty string. Unless
 *     the settings allow mail addresses, it ends before the first “@”.
 * @param role the role that the claims grant, or null if they grant none
 * @param claimNames the names of the claims that arrived, sorted, for the administrator's log
 */
public record ProviderUser(
    String issuer, String subject, String name, @Nullable Role role, List<String> claimNames) {
  /**
   * The order in which a role is chosen if the claims grant several. The roles that can send a STOP
   * come first, so that an additional group never takes that ability away.
   */
  public static final List<Role> ROLE_PRECEDENCE =
      List.of(
          Role.SUPERVISOR,
          Role.OFFICER,
          Role.ADMINISTRATOR,
          Role.WORKING_GROUP,
          Role.INVESTIGATOR,
          Role.INTERPRETER,
          Role.VIEWER);

  public ProviderUser {
    claimNames = List.copyOf(claimNames);
  }

  static ProviderUser fromClaims(Map<String, Object> claims, SsoConfig config) {
    List<?> values =
        switch (findClaim(claims, config.rolesClaim())) {
          case List<?> list -> list;
          case String single -> List.of(single);
          case null, default -> List.of();
        };
    List<Role> granted =
        config.roles().entrySet().stream()
            .filter(mapping -> values.contains(mapping.getKey()))
            .map(Map.Entry::getValue)
            .toList();
    return new ProviderUser(
        config.issuer().toString(),
        Objects.toString(claims.get("sub")),
        findClaim(claims, config.nameClaim()) instanceof String name
            ? toOfficerName(name, config)
            : "",
        ROLE_PRECEDENCE.stream().filter(granted::contains).findFirst().orElse(null),
        claims.keySet().stream().sorted().toList());
  }

  /**
   * Returns whether the provider says that it has left out the roles claim. Microsoft Entra does so
   * for a member of more than 200 groups.
   */
  static boolean areRolesOmitted(Map<String, Object> claims, SsoConfig config) {
    String name = config.rolesClaim();
    return findClaim(claims, name) == null
        && ((claims.get("_claim_names") instanceof Map<?, ?> elsewhere
                && elsewhere.containsKey(name))
            || (name.equals("groups") && claims.containsKey("hasgroups")));
  }

  private static String toOfficerName(String claim, SsoConfig config) {
    String name = removeInvisibleCharacters(claim);
    int at = name.indexOf('@');
    return at < 0 || config.shareMailAddresses() ? name : name.substring(0, at).strip();
  }

  /**
   * Returns the claim with this name. If there is none, the name is treated as a path to a nested
   * claim, such as {@code realm_access.roles}.
   */
  static @Nullable Object findClaim(Map<?, ?> claims, String name) {
    int dot = name.indexOf('.');
    if (dot < 0 || claims.containsKey(name)) {
      return claims.get(name);
    }
    return claims.get(name.substring(0, dot)) instanceof Map<?, ?> nested
        ? findClaim(nested, name.substring(dot + 1))
        : null;
  }

  private static String removeInvisibleCharacters(String name) {
    String visible = name.replaceAll("\\p{C}", "").replaceAll("\\p{Z}+", " ").strip();
    return Normalizer.normalize(visible, Normalizer.Form.NFC);
  }
}
