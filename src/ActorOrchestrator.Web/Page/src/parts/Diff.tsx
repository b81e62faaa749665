/** Beyond so many pairs of lines, the differing middle is shown as removed and added, without alignment. */
const pairsMax = 1_000_000

export type Line = [sign: ' ' | '-' | '+', text: string]

/** The lines of two texts, aligned by their longest common subsequence. */
export function difference(before: string, after: string): Line[] {
  const [a, b] = [before.split('\n'), after.split('\n')]
  const width = b.length + 1
  const common = new Uint32Array(a.length * b.length > pairsMax ? 0 : (a.length + 1) * width)
  const at = (i: number, j: number) => common[i * width + j] ?? 0
  for (let i = common.length ? a.length - 1 : -1; i >= 0; i--) {
    for (let j = b.length - 1; j >= 0; j--) {
      common[i * width + j] = a[i] === b[j] ? at(i + 1, j + 1) + 1 : Math.max(at(i + 1, j), at(i, j + 1))
    }
  }
  const lines: Line[] = []
  for (let i = 0, j = 0; i < a.length || j < b.length;) {
    if (a[i] === b[j]) {
      lines.push([' ', a[i++] ?? ''])
      j++
    } else if (i < a.length && (j === b.length || at(i + 1, j) >= at(i, j + 1))) lines.push(['-', a[i++] ?? ''])
    else lines.push(['+', b[j++] ?? ''])
  }
  return lines
}

export const Diff = ({ lines }: { lines: Line[] }) => (
  <pre class="diff">
    {lines.map(([sign, text], index) => {
      const Tag = sign === '+' ? 'ins' : sign === '-' ? 'del' : 'span'
      return <Tag key={index}>{`${sign} ${text}`}</Tag>
    })}
  </pre>
)
