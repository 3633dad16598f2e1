<!-- Triage: what the team decided, with a reason that the next reader can judge. For one finding or for several. -->
<script lang="ts" module>
  // What was typed and not saved, by the findings that it is about. It outlives a change of the screen.
  const drafts = new Map<string, { choice?: string; reason: string; owner: string; expires: string }>();
</script>

<script lang="ts">
  import { tick } from 'svelte';
  import { api, decide, isSaved, type Triage } from '../api/answers';
  import Command from '../parts/command.svelte';
  import { answerOf } from '../state/answer.svelte';
  import { live } from '../state/live.svelte';
  import { toast } from '../state/toast.svelte';
  import { decisionOf, decisions as decisionWords } from '../words/phrases';
  import { plural } from '../words/units';

  interface Props { decisions: Record<string, Triage | undefined>; readOnly: boolean; done?: () => void }
  let { decisions, readOnly, done }: Props = $props();

  type State = Triage['state'];
  const meanings: Record<State, string> = {
    open: 'Nothing is decided.', accepted: 'It is real, and we live with it for now.', expected: 'It is how the system is meant to behave.',
    'false-positive': 'Something stops this loop that CSnake does not see.',
  };
  const states = Object.keys(meanings) as State[];
  const ids = $derived(Object.keys(decisions));
  const known = $derived(ids.length === 1 ? decisions[ids[0]!] : undefined);
  const decided = $derived(ids.filter((id) => (decisions[id]?.state ?? 'open') !== 'open').length);
  const overview = answerOf(api.overview);
  // Several findings get no preselection, so that one click cannot replace their decisions.
  // svelte-ignore state_referenced_locally (a form keeps what is typed)
  const key = ids.join(), stored = { choice: ids.length > 1 ? undefined : known?.state ?? 'open', reason: known?.reason ?? '', owner: known?.owner ?? remembered(), expires: known?.expires ?? '' };
  const first = drafts.get(key) ?? stored;
  let choice = $state(first.choice as State | undefined), reason = $state(first.reason), owner = $state(first.owner), expires = $state(first.expires);
  $effect(() => { if (reason === stored.reason) drafts.delete(key); else drafts.set(key, { choice, reason, owner, expires }); });
  let seen = $state.raw<Record<string, Triage | undefined>>({});  // Newer than `decisions`, after a refusal.
  let problem = $state('');
  let busy = $state(false);
  let text = $state<HTMLTextAreaElement>();
  const needsReason = $derived(choice !== undefined && choice !== 'open' && reason.trim() === '');

  function remembered(): string {
    try {
      return localStorage.getItem('csnake-owner') ?? '';
    } catch {
      return '';
    }
  }

  async function save(event: Event) {
    event.preventDefault();
    const state = choice;
    if (!state) return;
    busy = true;
    problem = '';
    try {
      const changes = ids.map((id) => ({
        id, revision: (seen[id] ?? decisions[id])?.revision ?? '', state,
        ...(state === 'open' ? {} : { reason: reason.trim(), ...(owner.trim() && { owner: owner.trim() }), ...(expires && { expires }) }),
      }));
      const answer = await decide(changes);
      if (answer.taken) {
        const other = Object.values(answer.decisions)[0];
        seen = answer.decisions;
        problem = `Someone else decided in the meantime: ${other?.state ?? 'open'}${other?.owner ? `, by ${other.owner}` : ''}${other?.reason ? ` (“${other.reason}”)` : ''}. Nothing was written. Save again to replace it.`;
      } else {
        try { localStorage.setItem('csnake-owner', owner.trim()); } catch { /* Not remembered then. */ }
        drafts.delete(key);
        toast.show(`Written to the triage file: ${plural(ids.length, 'finding')}. Commit it, and the baseline file.`);
        live.refreshAfterOwnChange(answer.written);
        done?.();
      }
    } catch (error) {
      problem = (error as Error).message;
    } finally {
      busy = false;
    }
  }
  // One who chose with the pointer goes on with the reason; the arrow keys may still be on their way to another choice.
  async function chosen(event: Event & { currentTarget: HTMLInputElement }) {
    if (event.currentTarget.matches(':focus-visible')) return;
    await tick();
    text?.focus();
  }
  const saveByKey = (event: KeyboardEvent) => { if (event.key === 'Enter' && (event.ctrlKey || event.metaKey) && !needsReason) void save(event); };
</script>

{#if overview.value?.triage_problem}
  <p role="alert" class="accent">The decisions cannot be read: {overview.value.triage_problem}</p>
{:else if readOnly}
  <p>{known && known.state !== 'open' ? `${decisionOf(known)}: ${known.reason ?? ''}` : 'Nothing is decided yet.'}
    {#if known?.owner}<span class="muted">{known.owner}{known.expires ? `, until ${known.expires}` : ''}</span>{/if}</p>
  <p class="muted">{isSaved ? 'This is a saved page.' : 'This explorer only reads.'} To decide:</p>
  <Command text="csnake triage set {ids[0]} accepted --reason …" />
{:else}
  <form onsubmit={save}>
    <fieldset>
      <legend class="hidden">Decision</legend>
      {#each states as one (one)}
        <label title={meanings[one]}><input type="radio" name="decision" value={one} bind:group={choice} class="hidden" onchange={chosen} onkeydown={saveByKey} /><span>{decisionWords[one]}</span></label>
      {/each}
    </fieldset>
    {#if known?.expired}<p class="accent">This decision expired after {known.expires}, so the gate counts the finding as new.</p>{/if}
    {#if ids.length > 1 && decided > 0}<p class="accent">{decided} of these {decided === 1 ? 'has' : 'have'} a decision. Saving replaces its reason and owner.</p>{/if}
    {#if choice}<p class="muted">{choice === 'open' && decided > 0 ? 'The decision is removed, and the gate counts the finding as new.' : meanings[choice]}</p>{/if}
    {#if choice && choice !== 'open'}
      <label>Reason <textarea rows="3" bind:this={text} bind:value={reason} maxlength="2000" placeholder="What stops it, or why we accept it" onkeydown={saveByKey}></textarea></label>
      <div class="two">
        <label>Owner <input bind:value={owner} maxlength="200" autocomplete="off" /></label>
        <label>Until <input type="date" bind:value={expires} /></label>
      </div>
    {/if}
    {#if problem}<p role="alert" class="accent">{problem}</p>{/if}
    <button class="strong" disabled={busy || !choice || needsReason || (choice === 'open' && decided === 0)}>
      {needsReason ? 'Give a reason' : ids.length > 1 ? `Save for ${plural(ids.length, 'finding')}` : 'Save'}</button>
  </form>
{/if}

<style>
  form { display: flex; flex-direction: column; gap: 8px; }
  fieldset { display: grid; grid-template-columns: repeat(4, auto); margin: 0; padding: 2px; border: 0; border-radius: 7px; background: var(--hover); }
  fieldset label span { display: block; padding: 3px 6px; border-radius: 5px; text-align: center; cursor: pointer; white-space: nowrap; }
  fieldset input:checked + span { background: var(--surface); box-shadow: 0 0 0 1px var(--edge); font-weight: 550; }
  fieldset input:focus-visible + span { outline: 2px solid var(--text); }
  textarea { resize: vertical; }
  .two { display: grid; grid-template-columns: 1fr 1fr; gap: 8px; }
  button { justify-content: center; }
  p + :global(.command) { margin-top: 6px; }
</style>
