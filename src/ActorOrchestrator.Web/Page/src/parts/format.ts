const formats = [0, 1, 2].map((digits) => new Intl.NumberFormat('en-US', { maximumFractionDigits: digits }))

/** With about three digits, unless it has more before the point. */
export const number = (value: number) => formats[value >= 100 ? 0 : value >= 10 ? 1 : 2]?.format(value) ?? ''

export const count = (value: number, noun: string) => `${number(value)} ${noun}${value === 1 ? '' : 's'}`

/** In its two largest units. */
export function duration(seconds: number) {
  const whole = Math.floor(Math.max(0, seconds))
  const two = (large: number, unit: string, small: number, smallUnit: string) =>
    `${Math.floor(large)} ${unit}${small >= 1 ? ` ${Math.floor(small)} ${smallUnit}` : ''}`
  if (seconds > 0 && seconds < 1) return `${number(seconds * 1000)} ms`
  if (whole < 60) return `${whole} s`
  if (whole < 3600) return two(whole / 60, 'min', whole % 60, 's')
  if (whole < 86_400) return two(whole / 3600, 'h', (whole % 3600) / 60, 'min')
  return two(whole / 86_400, 'd', (whole % 86_400) / 3600, 'h')
}

export function bytes(size: number) {
  const power = Math.min(3, Math.floor(Math.log2(Math.max(1, size)) / 10))
  return `${number(size / 1024 ** power)} ${['B', 'KiB', 'MiB', 'GiB'][power]}`
}

export const clock = (time: string | number) => new Date(time).toLocaleTimeString('en-GB')

export const utc = (time: string | number) => `${new Date(time).toISOString().replace('T', ' ').slice(0, -1)} UTC`

/** sessionLost becomes "session lost". */
export const words = (name: string) => name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)

export const shortened = (text: string, length: number) =>
  text.length > length ? `${Array.from(text).slice(0, length).join('')}…` : text

export const sentence = (text: string) => `${text.replace(/\.$/, '')}.`

/** JSON on several lines; other text stays as it is. Numbers keep all their digits, which parsing would lose. */
export function indented(text: string) {
  try {
    JSON.parse(text)
  } catch {
    return text
  }
  let depth = 0
  const line = () => `\n${'  '.repeat(Math.min(depth, 20))}`
  return text.replace(/"(?:[^"\\]|\\.)*"|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g, (token) => {
    if (token === '{' || token === '[') depth++
    else if (token === '}' || token === ']') depth--
    else if (token !== ',') return token === ':' ? ': ' : token.trim()
    return token === '}' || token === ']' ? line() + token : token + line()
  })
}
