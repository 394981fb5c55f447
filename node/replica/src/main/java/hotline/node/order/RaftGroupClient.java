package hotline.node.order;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A client with which one machine of the group calls the others. This class is thread-safe. */
final class RaftGroupClient implements GroupStateMachine.Connection {
  private static final Logger LOG = LoggerFactory.getLogger(RaftGroupClient.class);
  private static final int REQUEST_ATTEMPTS_MAX = 30;
  private static final Duration RETRY_DELAY = Duration.ofMillis(100);

  private final RaftClient client;
  private final List<RaftPeer> peers;

  /** Creates a client that calls whichever of {@code peers} is the leader. */
  RaftGroupClient(List<RaftPeer> peers, RaftProperties properties, Parameters tlsParameters) {
    this.peers = peers;
    this.client =
        RaftClient.newBuilder()
            .setRaftGroup(RaftGroup.valueOf(RatisServer.GROUP_ID, peers))
            .setProperties(properties)
            .setParameters(tlsParameters)
            .setRetryPolicy(
                RetryPolicies.retryUpToMaximumCountWithFixedSleep(
                    REQUEST_ATTEMPTS_MAX, RatisSettings.toTimeDuration(RETRY_DELAY)))
            .build();
  }

  List<RaftPeer> peers() {
    return peers;
  }

  RaftClientReply send(Message message) throws IOException {
    return client.io().send(message);
  }

  @Override
  public byte[] sendQuery(byte[] query) throws IOException {
    RaftClientReply reply = client.io().sendReadOnly(Message.valueOf(ByteString.copyFrom(query)));
    if (!reply.isSuccess()) {
      throw new IOException("another machine of the host did not answer", reply.getException());
    }
    return reply.getMessage().getContent().toByteArray();
  }

  @Override
  public void close() {
    try {
      client.close();
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("a connection to another machine did not close cleanly");
    }
  }
}
