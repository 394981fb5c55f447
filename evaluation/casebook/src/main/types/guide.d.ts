// The state that GuidePage sends to the guide page's scripts.

interface GuidePointer {
  party: string;
  selector: string;
  words: string;
  press: boolean;
}

interface GuideCaption {
  title: string;
  text: string;
  table: string[][];
  paths: Record<string, string>;
  typed: Record<string, string>;
  pointer?: GuidePointer | null;
}

interface GuideListEntry {
  text: string;
  done: boolean;
}

interface GuideRoom {
  party: string;
  name: string;
  origin: string;
}

interface GuideState {
  title: string;
  parts: string[];
  rooms: GuideRoom[];
  playback: {
    step: number;
    part: number;
    caption: GuideCaption;
    stage: "READY" | "WORKING" | "READING" | "ENDED" | "CLOSED";
    paused: boolean;
    progress: number;
    activity: string;
    tasks: GuideListEntry[];
    chapters: GuideListEntry[];
  };
}

/** A rectangle in a room, in the room's own pixels. */
interface GuideBox {
  left: number;
  top: number;
  width: number;
  height: number;
}
