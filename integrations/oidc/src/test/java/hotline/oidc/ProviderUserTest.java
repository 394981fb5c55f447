package hotline.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.Role;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how the claims of an ID token determine a user's role and name. */
class ProviderUserTest {
  @Test
  void onlyAnExactlyMatchingValueGrantsARole() {
    assertThat(user("roles", Map.of("roles", "duty")).role()).isEqualTo(Role.OFFICER);
    List<Object> others = List.of("Duty", "duty admins", List.of(), Map.of("duty", true), 7);
    for (Object value : others) {
      assertThat(user("roles", Map.of("roles", value)).role()).as("%s", value).isNull();
    }
    assertThat(user("roles", Map.of("groups", "duty")).role()).isNull();
  }

  @Test
  void additionalGroupDoesNotTakeAwayTheRoleThatSendsStop() {
    assertThat(user("roles", Map.of("roles", List.of("admins", "other", "duty"))).role())
        .isEqualTo(Role.OFFICER);
  }

  @Test
  void claimNameWithFullStopsIsEitherALiteralNameOrAPath() {
    Map<String, Object> nested = Map.of("realm_access", Map.of("roles", List.of("duty")));
    assertThat(user("realm_access.roles", nested).role()).isEqualTo(Role.OFFICER);
    assertThat(user("realm_access.roles.more", nested).role()).isNull();
    String url = "https://id.example/roles";
    assertThat(user(url, Map.of(url, List.of("admins"))).role()).isEqualTo(Role.ADMINISTRATOR);
  }

  @Test
  void invisibleCharactersAreRemovedFromTheName() {
    String rightToLeftOverride = Character.toString(0x202e);
    String noBreakSpace = Character.toString(0xa0);
    String name = " Duty" + rightToLeftOverride + noBreakSpace + " officer\n";
    assertThat(user("roles", Map.of("name", name)).name()).isEqualTo("Duty officer");
    assertThat(user("roles", Map.of("name", 7)).name()).isEmpty();
  }

  private static ProviderUser user(String rolesClaim, Map<String, Object> claims) {
    var config =
        new SsoConfig(
            URI.create("https://id.example"),
            "hotline",
            Path.of("client-secret"),
            null,
            null,
            URI.create("https://hotline.example"),
            List.of("openid"),
            "name",
            false,
            rolesClaim,
            Map.of("duty", Role.OFFICER, "admins", Role.ADMINISTRATOR),
            true,
            Duration.ofHours(12),
            null);
    return ProviderUser.fromClaims(claims, config);
  }
}
