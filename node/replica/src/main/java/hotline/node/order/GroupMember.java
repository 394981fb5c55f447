package hotline.node.order;

import hotline.node.site.ListenAddress;
import hotline.node.tls.MachineTls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.apache.ratis.protocol.RaftPeer;

/**
 * A machine of the host's group.
 *
 * @param id its name in the group, which is generated when its storage is created; see {@link
 *     #loadOrCreateId}
 * @param listen the address at which it listens and the others reach it; neither port 0 nor 0.0.0.0
 * @param founds whether it may create a group by itself; otherwise it waits to be added to one
 * @param tls the certificates with which the machines authenticate each other
 */
public record GroupMember(
    String id, ListenAddress listen, boolean founds, MachineTls.Managers tls) {

  private static final String ID_FILE_NAME = "machine";

  /**
   * The ID under which a machine appears in a Raft log that it created while it was a standalone
   * host.
   */
  private static final String STANDALONE_ID = "self";

  private static final int ID_SUFFIX_BYTES = 4;
  private static final int ID_LENGTH_MAX = 64;

  /**
   * Returns the machine's ID in its Raft group, and generates the ID on first use. The ID is stored
   * with the Raft log, so a machine that loses its disk gets a new one. It must not vote under its
   * old ID, because it could then elect a leader that lacks entries which it had acknowledged.
   *
   * @param logFolder the folder of the group's log
   * @param idPrefix the human-readable prefix of a new ID
   */
  public static String loadOrCreateId(Path logFolder, String idPrefix, SecureRandom random)
      throws IOException {
    Path file = logFolder.resolve(ID_FILE_NAME);
    if (Files.exists(file)) {
      String id = Files.readString(file, StandardCharsets.US_ASCII).strip();
      if (id.isEmpty() || id.length() > ID_LENGTH_MAX || !id.matches("[a-z0-9-]+")) {
        throw new IOException(file + " is damaged. Replace this machine with a new one.");
      }
      return id;
    }
    if (RatisServer.containsRaftLog(logFolder)) {
      return STANDALONE_ID;
    }
    byte[] salt = new byte[ID_SUFFIX_BYTES];
    random.nextBytes(salt);
    String id = idPrefix + "-" + HexFormat.of().formatHex(salt);
    Files.createDirectories(logFolder);
    RatisStateMachine.writeDurably(file, (id + "\n").getBytes(StandardCharsets.US_ASCII));
    return id;
  }

  RaftPeer toRaftPeer() {
    return RaftPeer.newBuilder().setId(id).setAddress(formatAddress(listen)).build();
  }

  /** Formats an address as Ratis expects it. */
  static String formatAddress(ListenAddress address) {
    String host = address.host();
    return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + address.port();
  }
}
