import { useState } from 'preact/hooks'
import type { Sample } from '../api/types'
import { clock, duration, number } from './format'

const spanMax = 15 * 60_000
const spanMin = 10_000
const gapMax = 90_000

type Figure = Exclude<keyof Sample, 'at'>

const figures: Record<Figure, [title: string, unit: string]> = {
  ticks: ['Ticks', '/s'],
  commits: ['Commits', '/s'],
  lag: ['Watch lag', 'revisions'],
  writes: ['etcd writes', '/s'],
  rows: ['Rows migrated', '/s'],
  taskDelay: ['Task delay', 's'],
  changes: ['Changes sent', '/s'],
  feedDelay: ['Feed delay', 's'],
}

export const Charts = ({ samples = [], show }: { samples?: Sample[]; show: Figure[] }) => (
  <div class="charts">
    {show.map((figure) => (
      <Chart key={figure} samples={samples} figure={figure} />
    ))}
  </div>
)

/** The next of 1, 2, 5, 10, 20 … */
function ceiling(value: number) {
  const scale = 10 ** Math.floor(Math.log10(value))
  return scale * ([1, 2, 5].find((step) => step * scale >= value) ?? 10)
}

function Chart({ samples, figure }: { samples: Sample[]; figure: Figure }) {
  const [pointer, setPointer] = useState<number>()
  const [title, unit] = figures[figure]
  const all = samples.map((sample) => ({ at: Date.parse(sample.at), value: sample[figure] }))
  const end = all.at(-1)?.at ?? 0
  const points = all.filter((point) => end - point.at <= spanMax)
  const span = Math.max(spanMin, end - (points[0]?.at ?? 0))
  const peak = Math.max(0, ...points.map((point) => point.value ?? 0))
  const top = ceiling(Math.max(5, peak))
  const x = (at: number) => 100 - (100 * (end - at)) / span

  // What was not measured is a gap, not a zero.
  const runs: string[][] = [[]]
  points.forEach(({ at, value }, index) => {
    if (value === null || at - (points[index - 1]?.at ?? at) > gapMax) runs.push([])
    if (value !== null) runs.at(-1)?.push(`${x(at).toFixed(2)},${(100 - (100 * value) / top).toFixed(1)}`)
  })
  const lines = runs.filter((run) => run.length)
  const floor = (point = '') => `${point.split(',')[0]},100`
  const shown = (pointer !== undefined && points.find((point) => x(point.at) >= pointer)) || points.at(-1)
  const point = (event: PointerEvent) => {
    const box = (event.currentTarget as Element).getBoundingClientRect()
    setPointer((100 * (event.clientX - box.left)) / box.width)
  }

  return (
    <figure class="chart">
      <figcaption>
        <span>{title}</span>
        <span>
          <b>{shown?.value == null ? '–' : number(shown.value)}</b> {unit}
        </span>
      </figcaption>
      <svg
        viewBox="0 0 100 100"
        preserveAspectRatio="none"
        role="img"
        aria-label={`${title}: at most ${number(peak)} ${unit} in the last ${duration(span / 1000)}`}
        onPointerMove={point}
        onPointerLeave={() => setPointer(undefined)}
      >
        <path class="grid" d="M0,0H100M0,50H100M0,100H100" />
        <path
          class="area"
          d={lines.map((run) => `M${floor(run[0])} ${run.join(' ')} ${floor(run.at(-1))}Z`).join('')}
        />
        <path class="line" d={lines.map((run) => `M${run.join(' ')}`).join('')} />
        {pointer !== undefined && shown && <path class="cursor" d={`M${x(shown.at)},0V100`} />}
      </svg>
      <div class="axis">
        <span>{pointer !== undefined && shown ? `at ${clock(shown.at)}` : `last ${duration(span / 1000)}`}</span>
        <span>scale 0 to {number(top)}</span>
      </div>
    </figure>
  )
}
