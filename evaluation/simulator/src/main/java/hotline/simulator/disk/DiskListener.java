package hotline.simulator.disk;

/** Receives notifications of the faults and syncs of a simulated disk. */
public interface DiskListener {
  /** The kinds of fault that a simulated disk can report. */
  enum FaultKind {
    /** A write that had not been synced was lost in a power cut or a failed sync. */
    DROPPED,
    /** A write reached the disk only in part. */
    TORN,
    /** A write failed because the disk was full. */
    NO_ROOM,
    /** A sync of a file or folder failed with an I/O error. */
    FORCE_FAILED
  }

  /** Called when a fault has occurred on the simulated disk. */
  void onFault(FaultKind fault);

  /**
   * Called when a sync begins, so that the simulation can advance its clock to model a slow disk.
   */
  void onSyncStart();
}
