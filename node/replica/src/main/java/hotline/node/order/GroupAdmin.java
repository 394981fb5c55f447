package hotline.node.order;

import hotline.node.site.ListenAddress;
import hotline.node.tls.MachineTls;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;

/**
 * Lists and changes the members of the host's Raft group through any one of its machines. Access is
 * controlled only by the TLS certificate.
 */
public final class GroupAdmin {
  /**
   * The maximum number of machines in the host's Raft group. The group works while a majority is
   * available, and every additional machine slows replies.
   */
  private static final int MACHINE_COUNT_MAX = 5;

  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(20);

  /** How long to wait for a machine that is starting to accept connections. */
  private static final Duration MACHINE_START_TIMEOUT = Duration.ofSeconds(6);

  /** How long to wait for a removed machine to be restarted by {@link ServerSupervisor}. */
  private static final Duration MACHINE_RESTART_TIMEOUT = Duration.ofSeconds(40);

  /**
   * The timeout of one attempt to change the group's members. Adding a machine whose log is far
   * behind takes several attempts.
   */
  private static final Duration MEMBERSHIP_CHANGE_TIMEOUT = Duration.ofSeconds(30);

  /** How long to wait for an added machine to learn that it is a member. */
  private static final Duration JOIN_TIMEOUT = Duration.ofMinutes(2);

  private static final int REQUEST_ATTEMPTS_MAX = 40;
  private static final Duration RETRY_DELAY = Duration.ofMillis(500);

  private final ListenAddress contactAddress;
  private final MachineTls.Managers tls;

  /** Creates a client that contacts the machine at {@code contactAddress}. */
  public GroupAdmin(ListenAddress contactAddress, MachineTls.Managers tls) {
    this.contactAddress = contactAddress;
    this.tls = tls;
  }

  /**
   * A machine of the group.
   *
   * @param id its name in the group, which is generated when its storage is created
   * @param committed its last known commit index, or -1 if that is unknown
   */
  public record Machine(String id, String address, boolean leads, long committed) {}

  /**
   * Returns the machines sorted by name, or an empty list if the contacted one is not in a group
   * yet.
   */
  public List<Machine> listMachines() throws IOException {
    GroupInfoReply info = fetchGroupInfo(contactAddress);
    String leader = leaderId(info.getRoleInfoProto());
    Map<String, Long> committed = new HashMap<>();
    for (CommitInfoProto each : info.getCommitInfos()) {
      committed.merge(peerId(each.getServer()), each.getCommitIndex(), Math::max);
    }
    return peersWithRealAddresses(info.getGroup()).stream()
        .map(peer -> {
          String id = peer.getId().toString();
          return new Machine(
              id, peer.getAddress(), id.equals(leader), committed.getOrDefault(id, -1L));
        })
        .sorted(Comparator.comparing(Machine::id))
        .toList();
  }

  /** Adds a running machine that is waiting to join, and returns once it can vote. */
  public Machine addMachine(ListenAddress machineAddress) throws IOException {
    return addToMembers(ensurePeersHaveRealAddresses(), machineAddress);
  }

  /** Removes a machine from the group, whether or not it is running. */
  public void removeMachine(String machineId) throws IOException {
    setMembers(withoutMachine(ensurePeersHaveRealAddresses(), machineId));
  }

  /** Replaces a machine, which may be permanently lost, with another in a single step. */
  public Machine replaceMachine(String machineId, ListenAddress machineAddress) throws IOException {
    return addToMembers(withoutMachine(ensurePeersHaveRealAddresses(), machineId), machineAddress);
  }

  private Machine addToMembers(List<RaftPeer> existingMembers, ListenAddress machineAddress)
      throws IOException {
    RaftPeerProto self = fetchGroupInfo(machineAddress).getRoleInfoProto().getSelf();
    RaftPeer added =
        RaftPeer.newBuilder()
            .setId(peerId(self))
            .setAddress(GroupMember.formatAddress(machineAddress))
            .setPriority(existingMembers.getFirst().getPriority())
            .build();
    List<RaftPeer> all = new ArrayList<>(existingMembers);
    if (all.stream().anyMatch(peer -> peer.getId().equals(added.getId()))) {
      throw new IOException("The machine at " + added.getAddress() + " is in the group already.");
    }
    all.add(added);
    if (all.size() > MACHINE_COUNT_MAX) {
      throw new IOException("A group has at most " + MACHINE_COUNT_MAX + " machines.");
    }
    setMembers(all);
    awaitMembership(added, machineAddress);
    return new Machine(added.getId().toString(), added.getAddress(), false, -1);
  }

  /**
   * Waits until an added machine knows that it is a member. The other machines can commit the
   * change without it, and Ratis refuses to vote until a leader has told it of the change. If the
   * leader failed in the meantime, a group of three could not elect another.
   */
  private void awaitMembership(RaftPeer added, ListenAddress machineAddress) throws IOException {
    String message =
        "The machine at "
            + added.getAddress()
            + " was added, but has not confirmed it. Until it does, the group may stop if another"
            + " machine fails. Check that it is running and that the other machines can reach it.";
    long sinceNs = System.nanoTime();
    while (System.nanoTime() - sinceNs < JOIN_TIMEOUT.toNanos()) {
      try {
        if (isSettledMember(added, fetchGroupInfo(machineAddress))) {
          return;
        }
      } catch (IOException e) {
        throw new IOException(message, e);
      }
      LockSupport.parkNanos(RETRY_DELAY.toNanos());
    }
    throw new IOException(message);
  }

  /** Returns whether the reply lists the machine as a member, with no change in progress. */
  private static boolean isSettledMember(RaftPeer machine, GroupInfoReply info) {
    return info.getGroup().getPeer(machine.getId()) != null
        && info.getConf().filter(members -> members.getOldPeersCount() == 0).isPresent();
  }

  private static List<RaftPeer> withoutMachine(List<RaftPeer> peers, String machineId)
      throws IOException {
    List<RaftPeer> rest =
        peers.stream().filter(peer -> !peer.getId().toString().equals(machineId)).toList();
    if (rest.size() == peers.size()) {
      throw new IOException("There is no machine " + machineId + " in the group: list them first.");
    }
    if (rest.isEmpty()) {
      throw new IOException("The last machine of a group cannot be removed.");
    }
    return rest;
  }

  private void setMembers(List<RaftPeer> peers) throws IOException {
    List<RaftPeer> contacts = new ArrayList<>(peers);
    for (RaftPeer current : peersWithRealAddresses(fetchGroupInfo(contactAddress).getGroup())) {
      if (contacts.stream().noneMatch(peer -> peer.getId().equals(current.getId()))) {
        contacts.add(current);
      }
    }
    try (RaftClient client = newClient(contacts, MEMBERSHIP_CHANGE_TIMEOUT)) {
      RaftClientReply reply = client.admin().setConfiguration(peers);
      if (!reply.isSuccess()) {
        throw new IOException(
            "The group was not changed: " + reply.getException().getMessage(),
            reply.getException());
      }
    }
  }

  /**
   * Returns the group's machines, each with an address that the others can reach. A machine that
   * started as a standalone host has only a placeholder address in the group. Its real address is
   * stored first, because a joining machine must connect to it.
   */
  private List<RaftPeer> ensurePeersHaveRealAddresses() throws IOException {
    RaftGroup group = fetchGroupInfo(contactAddress).getGroup();
    List<RaftPeer> peers = peersWithRealAddresses(group);
    if (peers.isEmpty()) {
      throw new IOException(
          "That machine is still waiting to be added. Contact a member of the group instead.");
    }
    if (group.getPeers().stream().noneMatch(GroupAdmin::hasPlaceholderAddress)) {
      return peers;
    }
    // Ratis ignores a new configuration in which only an address differs, so change the machine's
    // priority too. Machines that are added later get the same priority.
    RaftPeer standalone = peers.getFirst();
    List<RaftPeer> updated =
        List.of(RaftPeer.newBuilder(standalone).setPriority(standalone.getPriority() + 1).build());
    setMembers(updated);
    return updated;
  }

  private List<RaftPeer> peersWithRealAddresses(RaftGroup group) {
    return group.getPeers().stream()
        .map(peer ->
            hasPlaceholderAddress(peer)
                ? RaftPeer.newBuilder(peer)
                    .setAddress(GroupMember.formatAddress(contactAddress))
                    .build()
                : peer)
        .toList();
  }

  /** Returns whether the peer has the placeholder address of a standalone host. */
  private static boolean hasPlaceholderAddress(RaftPeer peer) {
    return peer.getAddress().endsWith(":0");
  }

  private static String peerId(RaftPeerProto peer) {
    return RaftPeerId.valueOf(peer.getId()).toString();
  }

  private static String leaderId(RoleInfoProto role) {
    if (role.hasLeaderInfo()) {
      return peerId(role.getSelf());
    }
    RaftPeerProto leader = role.getFollowerInfo().getLeaderInfo().getId();
    return leader.getId().isEmpty() ? "" : peerId(leader);
  }

  /**
   * Asks the machine at the given address for its view of the Raft group. The request uses a dummy
   * peer ID, because the machine accepts any ID and reports its real one.
   */
  private GroupInfoReply fetchGroupInfo(ListenAddress machineAddress) throws IOException {
    RaftPeer target =
        RaftPeer.newBuilder()
            .setId("whoever")
            .setAddress(GroupMember.formatAddress(machineAddress))
            .build();
    try (RaftClient client = newClient(List.of(target), QUERY_TIMEOUT)) {
      GroupInfoReply reply = fetchGroupInfoWithRetry(client, target);
      if (!reply.isSuccess()) {
        throw new IOException(
            "The machine at " + target.getAddress() + " does not answer.", reply.getException());
      }
      return reply;
    }
  }

  /** Requests the group's state, and retries while the machine is starting or restarting. */
  private static GroupInfoReply fetchGroupInfoWithRetry(RaftClient client, RaftPeer target)
      throws IOException {
    long sinceNs = System.nanoTime();
    while (true) {
      try {
        return client.getGroupManagementApi(target.getId()).info(RatisServer.GROUP_ID);
      } catch (StatusRuntimeException e) {
        Status.Code code = e.getStatus().getCode();
        Duration timeout =
            switch (code) {
              case INTERNAL -> MACHINE_RESTART_TIMEOUT;
              case UNAVAILABLE -> MACHINE_START_TIMEOUT;
              default -> Duration.ZERO;
            };
        if (System.nanoTime() - sinceNs > timeout.toNanos()) {
          throw new IOException(
              ("No machine of the host answers at %s (%s). Check the address, and that the machine"
                      + " is running.")
                  .formatted(target.getAddress(), code),
              e);
        }
        LockSupport.parkNanos(RETRY_DELAY.toNanos());
      }
    }
  }

  private RaftClient newClient(List<RaftPeer> peers, Duration timeout) {
    return RaftClient.newBuilder()
        .setRaftGroup(RaftGroup.valueOf(RatisServer.GROUP_ID, peers))
        .setProperties(RatisSettings.setClientTimeout(new RaftProperties(), timeout))
        .setParameters(RatisSettings.tlsParameters(tls))
        .setRetryPolicy(
            RetryPolicies.retryUpToMaximumCountWithFixedSleep(
                REQUEST_ATTEMPTS_MAX, RatisSettings.toTimeDuration(RETRY_DELAY)))
        .build();
  }
}
