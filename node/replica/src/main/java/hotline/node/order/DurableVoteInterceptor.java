package hotline.node.order;

import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Delays each reply to a vote request until this machine's vote is durable. Otherwise it could vote
 * for a second candidate in the same term after a power cut. If the sync fails, the candidate
 * receives an error instead of a vote.
 */
record DurableVoteInterceptor(RatisStateMachine machine) implements ServerInterceptor {
  private static final String VOTE_METHOD_NAME = "requestVote";

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    if (!VOTE_METHOD_NAME.equals(call.getMethodDescriptor().getBareMethodName())) {
      return next.startCall(call, headers);
    }
    return next.startCall(
        new ForwardingServerCall.SimpleForwardingServerCall<>(call) {
          @Override
          public void sendMessage(A answer) {
            machine.persistVote();
            super.sendMessage(answer);
          }
        },
        headers);
  }
}
