package hotline.simulator.disk;

/** Listens to a disk's faults. */
public interface DiskWatch {
  /** The kinds of fault. */
  enum What {
    /** Something that was not forced is gone after a cut, or after a force that failed. */
    DROPPED,
    /** A write reached the disk in part. */
    TORN,
    /** A write found no room. */
    NO_ROOM,
    /** A force failed. */
    FORCE_FAILED
  }

  /** It did. */
  void happened(What what);

  /** A force begins; the simulation may let time pass. */
  void forcing();
}
