<!-- The frame around every screen. -->
<script lang="ts">
  import { api, isSaved } from './api/answers';
  import Help from './parts/help.svelte';
  import Compare from './screens/compare.svelte';
  import Failure from './screens/failure.svelte';
  import Finding from './screens/finding.svelte';
  import Findings from './screens/findings.svelte';
  import Health from './screens/health.svelte';
  import MapScreen from './screens/map.svelte';
  import Overview from './screens/overview.svelte';
  import Run from './screens/run.svelte';
  import Runs from './screens/runs.svelte';
  import SiteScreen from './screens/site.svelte';
  import Trial from './screens/trial.svelte';
  import { answerOf } from './state/answer.svelte';
  import { useKeys } from './state/keys.svelte';
  import { live } from './state/live.svelte';
  import { href, route } from './state/route.svelte';
  import { theme } from './state/theme.svelte';
  import { toast } from './state/toast.svelte';
  import { clock } from './words/units';

  const places = [
    { path: '', word: 'Overview', key: 'o' }, { path: 'findings', word: 'Findings', key: 'f' }, { path: 'map', word: 'Map', key: 'm' },
    { path: 'runs', word: 'Runs', key: 'r' }, { path: 'health', word: 'Left out', key: 'h' }, { path: 'compare', word: 'Compare', key: 'c' },
  ];
  const overview = answerOf(api.overview);
  const [place, id] = $derived([route.path[0] ?? '', route.path[1]]);
  const section = $derived(place === 'trials' ? 'runs' : place === 'sites' ? 'map' : place === 'failures' ? '' : place);
  let help = $state<Help>();
  const themes = { system: 'Theme: system', light: 'Theme: light', dark: 'Theme: dark' };

  useKeys('Everywhere', [
    ...places.map((one) => ({ keys: [`g ${one.key}`], text: one.word, run: () => route.go(href(one.path)) })),
    { keys: ['r'], text: 'Show new results', run: () => live.refresh() },
    { keys: ['d'], text: 'Light or dark', run: () => theme.change() },
    { keys: ['?'], text: 'Keys', run: () => help?.show() },
  ]);
</script>

<header>
  <a class="home" href={href('')}>
    <svg width="18" height="18" viewBox="0 0 16 16" aria-hidden="true"><path d="M13 8a5 5 0 1 1-2-4" /><circle cx="11.5" cy="3.8" r="1.9" /></svg>
    <strong class="cut">{overview.value?.project ?? 'CSnake'}</strong>
  </a>
  <nav aria-label="Screens">
    {#each places as one (one.path)}<a href={href(one.path)} aria-current={section === one.path ? 'page' : undefined}>{one.word}</a>{/each}
  </nav>
  <div class="right">
    {#if live.hasNews}<button onclick={() => live.refresh()}>New results <kbd>r</kbd></button>{/if}
    {#if live.now?.running}
      <a class="running cut" href={href('')} title={live.now.trying}><i></i>Running{live.now.phase ? `: ${live.now.phase}` : ''}{live.remaining === undefined ? '' : `, ${clock(live.remaining)} left`}</a>
    {:else if isSaved}<span class="muted">Saved page</span>{/if}
    <button class="quiet" onclick={() => theme.change()}>{themes[theme.theme]}</button>
    <button class="quiet" onclick={() => help?.show()} aria-label="Keys"><kbd>?</kbd></button>
  </div>
</header>

<main>
  {#if place === ''}<Overview />
  {:else if place === 'findings' && id}{#key id}<Finding {id} />{/key}
  {:else if place === 'findings'}<Findings />
  {:else if place === 'failures' && id}{#key id}<Failure {id} />{/key}
  {:else if place === 'map'}<MapScreen />
  {:else if place === 'sites' && id}{#key id}<SiteScreen {id} />{/key}
  {:else if place === 'runs' && id}{#key id}<Run {id} />{/key}
  {:else if place === 'runs'}<Runs />
  {:else if place === 'trials' && id}{#key id}<Trial {id} />{/key}
  {:else if place === 'health'}<Health />
  {:else if place === 'compare'}<Compare />
  {:else}<p class="problem">There is no such screen. <a href={href('')}>Overview</a></p>{/if}
</main>

<Help bind:this={help} />
<div class="toast" role="status">{#if toast.text}<span>{toast.text}</span>{/if}</div>

<style>
  header { position: sticky; top: 0; z-index: 5; display: flex; align-items: center; gap: 20px; height: 48px; padding: 0 16px 0 24px; border-bottom: 1px solid var(--line); background: var(--paper); }
  .home { display: flex; align-items: center; gap: 8px; text-decoration: none; max-width: 200px; }
  .home svg { flex: none; }
  .home path { fill: none; stroke: var(--accent); stroke-width: 2.2; stroke-linecap: round; }
  .home circle { fill: var(--accent); }
  nav { display: flex; gap: 2px; }
  nav a { padding: 4px 10px; border-radius: 6px; color: var(--muted); text-decoration: none; white-space: nowrap; }
  nav a:hover { background: var(--hover); }
  nav a[aria-current] { color: var(--text); background: var(--hover); font-weight: 550; }
  .right { display: flex; align-items: center; gap: 8px; margin-left: auto; min-width: 0; }
  .running { max-width: 420px; text-decoration: none; }
  .running i { display: inline-block; width: 7px; height: 7px; margin-right: 7px; border-radius: 50%; background: var(--text); animation: pulse 2s infinite; }
  @keyframes pulse { 50% { opacity: 0.25; } }
  @media (prefers-reduced-motion: reduce) { .running i { animation: none; } }
  .toast { position: fixed; bottom: 20px; left: 50%; transform: translateX(-50%); z-index: 9; }
  .toast span { display: block; padding: 8px 14px; border-radius: 8px; background: var(--text); color: var(--paper); }
  :global(dialog) { padding: 20px; border: 1px solid var(--edge); border-radius: 12px; background: var(--paper); color: inherit; box-shadow: 0 16px 50px rgb(0 0 0 / 0.25); }
  :global(dialog::backdrop) { background: rgb(0 0 0 / 0.28); }
</style>
