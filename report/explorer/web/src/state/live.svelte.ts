// live.svelte.ts — what another csnake does to this campaign right now. But for its clock nothing changes by itself: the reader asks for news.
import { forgetAnswers, isSaved, type Live } from '../api/answers';

class LiveState {
  now = $state.raw<Live>();
  shown = $state(0);  // How many times newer answers were asked for.
  #seen = $state('');  // Version of what is on the screen.
  #told = $state(0);  // When `now` came.
  #clock = $state(0);
  #stream?: EventSource;
  #written?: string;  // The triage file after the reader's own last change.

  constructor() {
    if (isSaved) return;
    this.#listen();
    // A browser has six connections for all tabs of a host, so a tab that is hidden gives its stream back.
    document.addEventListener('visibilitychange', () => {
      if (!document.hidden) this.#listen();
      else if (this.now) this.#stream?.close();
    });
    setInterval(() => { if (this.now?.running) this.#clock = performance.now(); }, 1000);
  }

  // The first event of a stream is the present state. A tab that is opened hidden needs it, too, to know what is new later.
  #listen(): void {
    this.#stream?.close();
    this.#stream = new EventSource('/api/live');
    this.#stream.onmessage = (event: MessageEvent<string>) => {
      this.now = JSON.parse(event.data) as Live;
      this.#told = this.#clock = performance.now();
      this.#seen ||= this.now.version;
      // A version has three parts: the campaign, the baseline file and the triage file. The reader's own change is no news.
      const [campaign, , triage] = this.now.version.split('-');
      if (this.hasNews && triage && triage === this.#written && campaign === this.#seen.split('-')[0]) this.refresh();
      if (document.hidden) this.#stream?.close();
    };
  }

  get hasNews(): boolean {
    return this.now !== undefined && this.now.version !== this.#seen;
  }

  // Milliseconds of the phase that runs. Absent: not known.
  get elapsed(): number | undefined {
    return this.now?.elapsed_ms === undefined ? undefined : this.now.elapsed_ms + this.#clock - this.#told;
  }
  get remaining(): number | undefined {
    return this.now?.remaining_ms === undefined ? undefined : Math.max(0, this.now.remaining_ms - (this.#clock - this.#told));
  }

  refreshAfterOwnChange(written: string | undefined): void {
    this.#written = written;
    this.refresh();
  }

  refresh(): void {
    forgetAnswers();
    this.#seen = this.now?.version ?? '';
    this.shown += 1;
  }
}

export const live = new LiveState();
