import type { Concern } from '../api/types'
import { linkTo } from './route'

const deadLetterCode = 'AO-JOB-0332'
const inboxCodes = ['AO-JOB-0331', deadLetterCode, 'AO-JOB-0333']
const fullInboxesCode = 'AO-JOB-0336'

/** Where the object of an alert is shown. Its link and its badge in the menu both come from here. */
export function targetOf({ area, subject, code, entity }: Concern) {
  const to = (page: string, parameters = {}, title = `${area} ${subject}`) => ({
    page,
    title,
    link: linkTo(page, parameters),
  })
  const schedule = /^ao\.schedules\/(.+)$/s.exec(subject)?.[1]
  if (area === 'election') return to(area, {}, subject)
  if (area === 'store') return to(area)
  if (area === 'member') return to('trees', { q: subject })
  if (area === 'entity') return to('entities', { kind: subject, id: entity })
  if (area !== 'job') return to(`${area}s`, { q: subject })
  if (code === fullInboxesCode) return to('jobs')
  if (schedule) return to('schedules', { schedule }, `schedule ${schedule}`)
  if (subject.includes('/')) return to('jobs', { job: subject })
  if (!inboxCodes.includes(code ?? '')) return to('jobs', { q: subject })
  return to('jobs', { kind: subject, inbox: code === deadLetterCode ? 'dead-letter' : undefined })
}
