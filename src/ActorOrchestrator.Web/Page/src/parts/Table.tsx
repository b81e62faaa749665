import type { ComponentChildren } from 'preact'
import { useContext, useState } from 'preact/hooks'
import { cluster } from '../api/cluster'
import { passes } from '../shell/route'
import { Empty } from './Card'
import { openDialog } from './Dialog'
import { FiltersRows } from './filter'
import { number } from './format'
import { Prose } from './Prose'

const rowsPerStep = 50

type Value = string | number | null | undefined

export interface Column<T> {
  name: string
  /** What is sorted, filtered and copied; and shown, unless there is a cell. */
  value: (row: T) => Value
  cell?: (row: T) => ComponentChildren
  /** A figure stands at the right; prose takes the room that is left. */
  kind?: 'figure' | 'prose'
}

interface TableProps<T> {
  label: string
  rows: T[]
  columns: Column<T>[]
  id: (row: T) => string | number
  empty: ComponentChildren
  commands?: (row: T) => ComponentChildren
  /** How many rows are shown at first. */
  pageSize?: number
}

const compare = (a: Value, b: Value) =>
  typeof a === 'number' && typeof b === 'number'
    ? a - b
    : `${a ?? ''}`.localeCompare(`${b ?? ''}`, 'en', { numeric: true })

// A spreadsheet would run a text that begins like a formula, and join lines behind a quotation mark.
const forSheet = (value: Value) =>
  typeof value === 'number' ? value : (value ?? '').replace(/[\t\r\n]+/g, ' ').replace(/^\s*[=+\-@"]/, "'$&")

/** Sortable, filtered by the page's filter, and copyable as TSV. On a phone each row is a block. */
export function Table<T>({ label, rows, columns, id, empty, commands, pageSize = rowsPerStep }: TableProps<T>) {
  const filters = useContext(FiltersRows)
  const [order, setOrder] = useState<{ name: string; sign: number }>()
  const [limit, setLimit] = useState(pageSize)
  const [isCopied, setCopied] = useState(false)
  const by = columns.find((column) => column.name === order?.name)
  const chosen = rows.filter((row) => !filters || passes(...columns.map((column) => column.value(row))))
  if (by && order) chosen.sort((a, b) => order.sign * compare(by.value(a), by.value(b)))
  if (!chosen.length) return <Empty>{rows.length ? 'Nothing here matches the filter.' : empty}</Empty>
  const commandsOf = cluster.value.data?.allowsCommands ? commands : undefined

  const copy = async () => {
    const lines = [columns.map((one) => one.name), ...chosen.map((row) => columns.map((one) => one.value(row)))]
    const text = lines.map((line) => line.map(forSheet).join('\t')).join('\n')
    try {
      await navigator.clipboard.writeText(text)
      setCopied(true)
    } catch {
      // Browsers give no clipboard to a page on plain HTTP.
      openDialog('Copy this text', <textarea readOnly rows={12} aria-label={label} value={text} />)
    }
  }

  return (
    <div class="table">
      <table aria-label={label}>
        <thead>
          <tr>
            {columns.map(({ name, kind }) => {
              const sign = order?.name === name ? order.sign : 0
              return (
                <th key={name} class={kind} aria-sort={sign ? (sign > 0 ? 'ascending' : 'descending') : undefined}>
                  <button type="button" onClick={() => setOrder({ name, sign: -sign || 1 })}>
                    {name}
                  </button>
                </th>
              )
            })}
            {commandsOf && (
              <th>
                <span class="unseen">Commands</span>
              </th>
            )}
          </tr>
        </thead>
        <tbody>
          {chosen.slice(0, limit).map((row) => (
            <tr key={id(row)}>
              {columns.map(({ name, kind, value, cell }) => {
                const plain = value(row)
                const shown = cell
                  ? cell(row)
                  : typeof plain === 'number'
                    ? number(plain)
                    : plain && <Prose text={plain} />
                return (
                  <td key={name} class={kind} data-label={name}>
                    {!!shown && <div>{shown}</div>}
                  </td>
                )
              })}
              {commandsOf && (
                <td class="commands">
                  <div class="actions">{commandsOf(row)}</div>
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
      <div class="foot">
        {chosen.length > limit && (
          <button type="button" onClick={() => setLimit(limit + 4 * rowsPerStep)}>
            Show more ({number(chosen.length)} in total)
          </button>
        )}
        <button type="button" class="quiet" onClick={copy} onBlur={() => setCopied(false)}>
          {isCopied ? 'Copied' : 'Copy as TSV'}
          <span class="unseen">: {label}</span>
        </button>
      </div>
    </div>
  )
}
