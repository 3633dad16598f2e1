<!-- A qualified name or a path, which breaks only between its parts. A line number stays with its file. -->
<script lang="ts">
  let { text }: { text: string } = $props();
</script>

{#each text.split(/(?<=::|\/)/) as part, i (i)}{#if i > 0}<wbr />{/if}{part}{/each}
