import type { ComponentType } from 'preact'
import type { Area, ClusterInfo } from '../api/types'
import { Api } from '../pages/Api'
import { Changefeeds } from '../pages/Changefeeds'
import { Election } from '../pages/Election'
import { Entities } from '../pages/Entities'
import { Jobs } from '../pages/Jobs'
import { Journal } from '../pages/Journal'
import { Keys } from '../pages/Keys'
import { Locks } from '../pages/Locks'
import { Overview } from '../pages/Overview'
import { Schedules } from '../pages/Schedules'
import { Sources } from '../pages/Sources'
import { Store } from '../pages/Store'
import { Tasks } from '../pages/Tasks'
import { Trees } from '../pages/Trees'

export interface Page {
  name: string
  title: string
  /** Typed after g. */
  key: string
  view: ComponentType<{ info: ClusterInfo }>
  /** Its concerns are counted in the menu. */
  area?: Area
  /** Whether the cluster has anything of this kind. */
  applies?: (info: ClusterInfo) => boolean
}

const migrates = (info: ClusterInfo) => info.migration !== null

export const pages: Page[] = [
  { name: 'overview', title: 'Overview', key: 'o', view: Overview },
  { name: 'election', title: 'Election', key: 'e', view: Election, area: 'election' },
  { name: 'trees', title: 'Actor trees', key: 'r', view: Trees, area: 'member' },
  {
    name: 'entities',
    title: 'Entities',
    key: 'n',
    view: Entities,
    area: 'entity',
    applies: (info) => info.entityKinds > 0,
  },
  { name: 'jobs', title: 'Jobs', key: 'b', view: Jobs, area: 'job', applies: (info) => info.jobs > 0 },
  { name: 'schedules', title: 'Schedules', key: 'h', view: Schedules, applies: (info) => info.schedules > 0 },
  { name: 'keys', title: 'Keys', key: 'k', view: Keys },
  { name: 'sources', title: 'Sources', key: 's', view: Sources, area: 'source', applies: migrates },
  { name: 'tasks', title: 'Tasks', key: 't', view: Tasks, area: 'task', applies: migrates },
  { name: 'locks', title: 'Schema locks', key: 'l', view: Locks, area: 'lock', applies: migrates },
  {
    name: 'changefeeds',
    title: 'Changefeeds',
    key: 'c',
    view: Changefeeds,
    area: 'changefeed',
    applies: (info) => info.changefeeds !== null,
  },
  { name: 'store', title: 'Store', key: 'd', view: Store, area: 'store' },
  { name: 'journal', title: 'Journal', key: 'j', view: Journal },
  { name: 'api', title: 'API', key: 'a', view: Api },
]

export const pagesOf = (info?: ClusterInfo) => pages.filter((page) => !page.applies || (info && page.applies(info)))
