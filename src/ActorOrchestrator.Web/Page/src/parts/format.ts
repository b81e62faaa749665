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

/** Qualifies a count of keys. The server keeps one above 1,000 for a while, because etcd walks all keys for it. */
export const about = (keys: number) => (keys > 1000 ? 'about ' : '')

/** sessionLost becomes "session lost". */
export const words = (name: string) => name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)

export const shortened = (text: string, length: number) =>
  text.length > length ? `${Array.from(text).slice(0, length).join('')}…` : text

export const sentence = (text: string) => `${text.replace(/\.$/, '')}.`

const invisible = /[\p{C}\p{Z}]/u

/** A name as it is; in quotation marks and with escapes, if HTML would hide some of its characters. */
export function exact(name: string) {
  // A joiner is part of many emoji and scripts.
  const isPlain = !/^ | $| {2}/.test(name) && !invisible.test(name.replace(/[ \u200c\u200d]/g, ''))
  const escaped = (letter: string) => (letter === ' ' ? '␣' : `\\u{${letter.codePointAt(0)?.toString(16)}}`)
  return isPlain ? name : `"${name.replace(new RegExp(invisible, 'gu'), escaped)}"`
}

/** JSON with the characters that its writer has escaped without need. Invisible ones stay escaped. */
export const unescaped = (json: string) =>
  json.replace(/\\ud[89ab][\da-f]{2}\\ud[c-f][\da-f]{2}|\\u[\da-f]{4}|\\./gi, (sequence) => {
    if (!/^\\u./.test(sequence)) return sequence
    const letter = String.fromCharCode(
      ...sequence
        .split(/\\u/i)
        .slice(1)
        .map((hex) => Number.parseInt(hex, 16)),
    )
    return invisible.test(letter) ? sequence : JSON.stringify(letter).slice(1, -1)
  })

/** JSON on several lines; other text stays as it is. Numbers keep all their digits, which parsing would lose. */
export function indented(text: string) {
  try {
    JSON.parse(text)
  } catch {
    return text
  }
  let depth = 0
  const line = () => `\n${'  '.repeat(Math.min(depth, 20))}`
  return unescaped(text).replace(/"(?:[^"\\]|\\.)*"|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g, (token) => {
    if (token === '{' || token === '[') depth++
    else if (token === '}' || token === ']') depth--
    else if (token !== ',') return token === ':' ? ': ' : token.trim()
    return token === '}' || token === ']' ? line() + token : token + line()
  })
}
