package hotline.api.query;

import hotline.api.RefusedException;
import hotline.api.auth.Visitor;
import hotline.api.view.CallViews;
import hotline.api.view.CallViews.VoiceCall;
import hotline.api.view.MessagingViews;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Queries for voice calls, and access to their audio. This feature remains available while the
 * node's record is closed.
 */
public interface CallApi {
  /**
   * Returns the calls that are ringing or connected, oldest first. For a party with no such call,
   * the list contains the latest call if it ended in the last 15 minutes. This method reads only
   * memory, and any change to its result wakes the callers of {@link LineApi#awaitChange}.
   */
  @Query(
      value = "/current-calls",
      summary = "Calls that are ringing, connected or have just ended, oldest first",
      urgent = true)
  List<VoiceCall> currentCalls();

  @Query(
      value = "/calls",
      summary = "Recent calls and all calls that have a recording, newest first",
      urgent = true)
  List<VoiceCall> latestCalls(
      @QueryParameter("Maximum number of results, from 1 to 1,000 (default 100)") int limit);

  /** Returns a current or past call of this party. Calls between other parties are not returned. */
  @Query(value = "/calls/{id}", summary = "One call of this party", urgent = true)
  Optional<VoiceCall> call(String id);

  @Query(
      value = "/calls/{id}/summaries",
      summary = "The written summaries of a call with their answers, oldest first")
  List<MessagingViews.Message> callSummaries(String id);

  @Query(
      value = "/calls/{id}/reception",
      summary = "The speech of a recorded call that was late, unconfirmed or lost",
      urgent = true)
  List<CallViews.CallReception> callReception(String id);

  /**
   * Returns the recording of a call in Ogg Opus format, and writes the access to the audit log.
   *
   * @param channel the index of one of the recording's channels; null for all channels in one file
   * @throws RefusedException if there is no such recording, or the listener may not hear it (see
   *     {@link hotline.api.access.Rights#mayListen})
   */
  byte[] exportCallAudio(String id, @Nullable Integer channel, Visitor listener) throws IOException;

  /**
   * Returns the file that {@code hotline proof verify} checks. It contains the audio, so access is
   * checked and audited as for {@link #exportCallAudio}.
   */
  byte[] exportCallProof(String id, Visitor listener) throws IOException;

  /**
   * Returns a ZIP archive with the result of {@link #exportCallProof}, the genesis, the terms and
   * the enrolments with which it is verified.
   *
   * @throws RefusedException also while the record is unavailable, or if there are no terms
   */
  byte[] exportCallProofPackage(String id, Visitor listener) throws IOException;

  /**
   * Connects a person's microphone and loudspeaker to a call that has been answered.
   *
   * @throws RefusedException if the call is not connected, the person may not join it, or all of
   *     this party's tracks are in use
   */
  CallConnection joinCall(String id, CallConnection.Joiner joiner);
}
