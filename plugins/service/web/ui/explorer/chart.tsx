// SPDX-License-Identifier: Apache-2.0
import { useEffect, useRef, useState } from 'preact/hooks';
import uPlot from 'uplot';
import 'uplot/dist/uPlot.min.css';
import { Card, locale, theme, Time } from '../common/index.js';
import { t } from './strings.js';

const HEIGHT = 210;

export type Point = readonly [timeMs: number, value: number];

function format(value: number, notation: 'standard' | 'compact' = 'standard'): string {
  return value.toLocaleString(locale(), { maximumSignificantDigits: 4, notation });
}

function formatTick(seconds: number, step: number): string {
  const parts: Intl.DateTimeFormatOptions = step >= 86_400 ? { month: 'short', day: 'numeric' }
    : { hour: '2-digit', minute: '2-digit', second: step < 60 ? '2-digit' : undefined };
  return new Date(seconds * 1000).toLocaleString(locale(), parts);
}

/** A canvas cannot use CSS variables, so a new theme needs a new plot. */
function optionsFor(element: HTMLElement, onCursor: (index?: number) => void): uPlot.Options {
  const style = getComputedStyle(element);
  const colour = (name: string) => style.getPropertyValue(`--${name}`).trim();
  const font = `12px ${style.fontFamily}`;
  const axis = { stroke: colour('muted'), font, ticks: { show: false } };
  return {
    width: element.clientWidth,
    height: HEIGHT,
    padding: [10, 28, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false } },
    hooks: { setCursor: [(plot) => onCursor(plot.cursor.idx ?? undefined)] },
    scales: { y: { range: (_, __, max) => [0, max > 0 ? max * 1.1 : 1] } },
    series: [{}, { stroke: colour('accent'), fill: `${colour('accent')}22`, width: 2 }],
    axes: [
      { ...axis, size: 28, space: 90, grid: { show: false },
        incrs: [1, 5, 15, 30, 60, 300, 900, 1800, 3600, 10_800, 21_600, 43_200, 86_400, 604_800],
        values: (_, ticks, __, ___, step) => ticks.map((tick) => formatTick(tick, step)) },
      { ...axis, size: 62, grid: { stroke: colour('line'), width: 1 },
        values: (_, ticks) => ticks.map((tick) => format(tick, 'compact')) },
    ],
  };
}

interface ChartProps {
  title: string;
  help: string;
  unit: string;
  points: readonly Point[];
}

export function Chart({ title, help, unit, points }: ChartProps) {
  const box = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot>(undefined);
  const [cursor, setCursor] = useState<number>();
  const hasLine = points.length > 1;
  useEffect(() => {
    if (!hasLine) return;
    const element = box.current!;
    const made = (plot.current = new uPlot(optionsFor(element, setCursor), [[], []], element));
    const observer = new ResizeObserver(() =>
      made.setSize({ width: element.clientWidth, height: HEIGHT }));
    observer.observe(element);
    return () => {
      observer.disconnect();
      made.destroy();
      plot.current = undefined;
    };
  }, [hasLine, theme.value, locale()]);
  useEffect(() => {
    plot.current?.setData([points.map(([ms]) => ms / 1000), points.map(([, value]) => value)]);
  }, [points, theme.value, locale()]);

  const shown = points[cursor ?? points.length - 1];
  const values = points.map(([, value]) => value);
  const range = { min: format(Math.min(...values)), max: format(Math.max(...values)), unit };
  const reading = shown && (
    <>
      <span class="muted small"><Time ms={shown[0]} brief /></span>
      <strong class="amount">{format(shown[1])} {unit}</strong>
    </>
  );
  return (
    <Card title={title} actions={reading}>
      {hasLine ? <div ref={box} class="chart" role="img" aria-label={t('chartRange', range)} />
        : <p class="chart empty">{t('tooFewBlocks')}</p>}
      <p class="muted small">{help}</p>
    </Card>
  );
}
