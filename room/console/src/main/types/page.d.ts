// The globals that the classic scripts of the console offer to its modules.

interface Hotline {
  /** Is aborted when another page replaces the current one (navigate.js). */
  page: AbortSignal;
  /** Adds a listener to the document for as long as the current page is shown. */
  on<Type extends keyof DocumentEventMap>(
    type: Type,
    listener: (event: DocumentEventMap[Type]) => void,
    capture?: boolean,
  ): void;
  on(type: `hotline:${string}`, listener: (event: CustomEvent) => void): void;
  /** Shows another page in this document. With a body, the request is a POST. */
  open(address: string | URL, body?: URLSearchParams | FormData): Promise<void>;
  send(form: HTMLFormElement, button?: HTMLElement | null, fields?: FormData): Promise<void>;
  /** Runs those of the scripts that have not run in this document, in their order. */
  loadOnce(addresses: string[]): void;
  replaceAddress(address: string | URL): void;
  parse(html: string): Document;
  /** Returns a value that changes when the node serves other scripts. */
  version(page: Document): string | undefined;
  showResult(banner: Element | null): void;
  /** Tells the officer that the node has not answered. */
  unanswered(): void;

  /** Returns whether this press repeats the previous one by accident (urgent.js). */
  slips(what: string): boolean;
  /** Returns a name for a form, under which the node acts only once. */
  newName(): string;
  fetchNamed(address: string, options: RequestInit): Promise<Response>;

  /** Adds the officer's own signature to the fields, if the officer has a key (keys.js). */
  sign?(action: string, fields: URLSearchParams): Promise<void>;

  /** Submits a form without leaving the page. */
  sendInPlace(form: HTMLFormElement, button?: HTMLElement | null): Promise<Response>;
  refreshSoon(): void;

  /** The selection of the watch page (selection.js). */
  selection: {
    get(): string | null;
    set(key: string | null, origin?: Element | null): void;
    mark(): void;
  };
}

declare const hotline: Hotline;

/** Returns a text whose key begins with "script.", in the language of the page (text.js). */
declare const hotlineText: {
  (key: string, ...values: (string | number)[]): string;
  isolated(text: string): string;
};
