// plot.ts — a row, or the time axis above all rows, as a uPlot. The plots of a page share their cursor and their margins, so they line up.
import uPlot from 'uplot';
import 'uplot/dist/uPlot.min.css';
import { coloursOf, css } from '../state/colours';
import { rate } from '../words/units';
import type { Points, Row, Span } from './rows';

export const gutter = 48;  // Pixels left of every plot, for its scale.
const font = '11px Inter, system-ui, sans-serif';
const tickSeconds = [0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1800, 3600, 7200, 21600];

export interface Handlers {
  point: (values: { trial?: number; control?: number } | undefined) => void;
  zoom: (span: Span) => void;
  choose: (seconds: number) => void;
}

// A value is the mean of the time before its point, so the first point beyond the span still belongs to it.
export const highest = (points: Points, { from, to }: Span): number =>
  Math.max(0, ...points.filter(([at = 0], i) => at >= from && (points[i - 1]?.[0] ?? at) <= to).map(([, value = 0]) => value));

// A value covers the usual step before its point. The line is broken where values are missing, because a line there would look like a measurement.
function tableOf(points: Points, missing: number): uPlot.AlignedData {
  const times = points.map(([at = 0]) => at), steps = times.slice(1).map((at, i) => at - times[i]!).filter((step) => step > 0).sort((a, b) => a - b);
  const step = steps[steps.length >> 1] ?? 1;
  const broken = points.flatMap(([at = 0, value = 0], i): [number, number | null][] => {
    const last = times[i - 1];
    if (last === undefined) return [[at - step, value], [at, value]];
    return at - last > missing * step ? [[last + step / 100, null], [at - step, value], [at, value]] : [[at, value]];
  });
  return [broken.map(([at]) => at), broken.map(([, value]) => value)];
}

// The two lines have their own times, so a joined column is undefined where only the other line has a point.
function valueAt(column: ArrayLike<number | null | undefined>, index: number): number | undefined {
  let at = index;
  while (at < column.length && column[at] === undefined) ++at;
  return column[at] ?? undefined;
}

function base(width: number, height: number, { from, to }: Span) {
  return { width, height, legend: { show: false }, scales: { x: { time: false, range: [from, to] as uPlot.Range.MinMax } } };
}

export function plotAxis(element: HTMLElement, width: number, span: Span): uPlot {
  const colours = coloursOf(element);
  const values = (_: uPlot, ticks: number[]) => {
    const labels = ticks.map((at) => `${Number(at.toFixed(1))} s`);
    element.ariaLabel = `Time axis: ${labels.join(', ')}`;
    return labels;
  };
  return new uPlot({
    ...base(width, 26, span), padding: [0, 0, 0, gutter], cursor: { show: false }, series: [{}, {}],
    axes: [{ side: 0, size: 24, gap: 2, space: 70, incrs: tickSeconds, values, font, stroke: css(colours.muted), grid: { show: false }, ticks: { size: 5, width: 1, stroke: css(colours.edge) } }, { show: false }],
  }, [[span.from, span.to], [null, null]], element);
}

export function plotRow(element: HTMLElement, width: number, height: number, row: Row, span: Span, handlers: Handlers): uPlot {
  const colours = coloursOf(element), ink = row.lasting ? colours.accent : colours.text, most = Math.max(highest(row.trial, span), highest(row.control, span)), top = most || 1;
  const frame = base(width, height, span), paths = uPlot.paths.stepped!({ align: -1 });  // A value is the mean of the time before its point.
  const plot = new uPlot({
    ...frame, padding: [6, 0, 3, 0], scales: { ...frame.scales, y: { range: [0, top] } },
    cursor: { y: false, points: { show: false }, sync: { key: 'time', filters: { pub: (type) => type === 'mousemove' || type === 'mouseleave' } }, drag: { setScale: false, dist: 6 } },
    series: [{}, { paths, stroke: css(colours.muted), dash: [3, 3], points: { show: false } }, { paths, stroke: css(ink), fill: css(ink, 0.1), width: 1.3, points: { show: false } }],
    axes: [
      { size: 0, space: 70, incrs: tickSeconds, values: () => [], ticks: { show: false }, grid: { width: 1, stroke: css(colours.line) } },
      { size: gutter, gap: 4, font, stroke: css(colours.muted), splits: () => [top], values: () => [most > 0 ? rate(top) : ''], ticks: { show: false }, grid: { show: false } },
    ],
    hooks: {
      setCursor: [({ cursor: { idx }, data }) => handlers.point(idx === null || idx === undefined ? undefined : { control: valueAt(data[1]!, idx), trial: valueAt(data[2]!, idx) })],
      setSelect: [(self) => { if (self.select.width > 0) handlers.zoom({ from: self.posToVal(self.select.left, 'x'), to: self.posToVal(self.select.left + self.select.width, 'x') }); }],
    },
  }, uPlot.join([row.control, row.trial].map((points) => tableOf(points, row.punctual ? 1.7 : 2.5))), element);
  plot.over.onclick = (click) => handlers.choose(plot.posToVal(click.clientX - plot.over.getBoundingClientRect().left, 'x'));
  return plot;
}
