package hotline.line.message;

import hotline.line.body.Address;
import hotline.line.party.PartyTerms;
import hotline.record.statement.Lane;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The posts to which a message is addressed. Both the rules and the urgent lane resolve addresses
 * with this class. The outcomes of recorded entries depend on the result, so the algorithm must
 * never change.
 *
 * @param posts the addressed posts, in the order in which the parties and posts were supplied
 * @param unknown the given addresses that match no post of another party
 */
public record Addressees(List<Address> posts, List<Address> unknown) {
  public Addressees {
    posts = List.copyOf(posts);
    unknown = List.copyOf(unknown);
  }

  /**
   * Resolves the addresses of a message to posts. A message without addresses goes to every post of
   * every other party. The same applies to an urgent message whose addresses are all unknown.
   *
   * @param postsOfParties the posts of each party
   */
  public static Addressees of(
      String sender, List<Address> to, Lane lane, Map<String, List<String>> postsOfParties) {
    List<Address> otherPosts = new ArrayList<>();
    postsOfParties.forEach((party, posts) -> {
      if (!party.equals(sender)) {
        posts.forEach(post -> otherPosts.add(new Address(party, Optional.of(post))));
      }
    });
    List<Address> matched =
        otherPosts.stream()
            .filter(post -> to.stream().anyMatch(each -> addressIncludesPost(each, post)))
            .toList();
    List<Address> unknown =
        to.stream()
            .filter(each -> matched.stream().noneMatch(post -> addressIncludesPost(each, post)))
            .toList();
    boolean goesToAllPosts = to.isEmpty() || (matched.isEmpty() && lane == Lane.URGENT);
    return new Addressees(goesToAllPosts ? otherPosts : matched, unknown);
  }

  static boolean addressIncludesPost(Address address, Address post) {
    return address.equals(post)
        || (address.post().isEmpty() && address.party().equals(post.party()));
  }

  /** Returns a map from each party's name to its duty posts, in the order of the given list. */
  public static Map<String, List<String>> postsByParty(List<PartyTerms> parties) {
    Map<String, List<String>> postsOfParties = new LinkedHashMap<>();
    parties.forEach(each -> postsOfParties.put(each.party(), each.posts()));
    return postsOfParties;
  }

  /** Returns the names of the parties to which the message is addressed. */
  public List<String> parties() {
    return posts.stream().map(Address::party).distinct().toList();
  }
}
