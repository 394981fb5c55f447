package hotline.api.view;

/**
 * The state of the line's sequencer, as this node sees it. If this node is the host, the sequencer
 * is {@code RUNNING}, {@code STOPPED}, or {@code WAITING} for the other parties' copies of the
 * record. If another party is the host, the state is {@code REACHED} or {@code UNREACHED},
 * depending on whether this node can contact it.
 */
public enum SequencerState {
  RUNNING,
  WAITING,
  STOPPED,
  REACHED,
  UNREACHED
}
