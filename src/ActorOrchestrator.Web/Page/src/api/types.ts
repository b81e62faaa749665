// Printed from openapi/v1.json by ContractTests; AO_REWRITE=1 writes it again.

export type OrchestratorPhase = 'starting' | 'running' | 'restarting' | 'draining' | 'stopped'

export interface NodeLeader {
  member: string
  address: string
  term: number
}

export type ReactorScope = 'owner' | 'member' | 'standalone'

export type TreePhase = 'idle' | 'gating' | 'starting' | 'ready' | 'finishing' | 'finished' | 'failed'

export type WaitReason = 'none' | 'fenced' | 'finished' | 'loading' | 'resyncing' | 'tickRunning' | 'pendingGroups' | 'barrier' | 'paused' | 'faultBackoff' | 'notDue' | 'rateLimited'

export interface Trouble {
  code: string
  reason: string
  isFatal: boolean
  since: number
}

export interface TreeStatus {
  reactor: string
  scope: ReactorScope
  phase: TreePhase
  revision: number
  lag: number
  keys: number
  unknownKeys: number
  ticks: number
  commits: number
  pending: number
  quarantined: number
  restarts: number
  isOff: boolean
  waits: WaitReason
  waitsFor: string
  waitsSince: number
  troubles: Trouble[]
}

export interface NodeStatus {
  orchestrator: string
  member: string
  processId: number
  phase: OrchestratorPhase
  sessionRemaining: number
  isLeader: boolean
  isEvicted: boolean
  leader: NodeLeader | null
  conflicts: number
  trees: TreeStatus[]
  troubles: Trouble[]
}

export interface NodeProblem {
  type: string
  title: string
  status: number
  code: string
  cause: string
  workaround: string
}

export interface NodeExplanation {
  reactor: string
  reason: WaitReason
  text: string
  since: number
  until: number | null
}

export interface NodeMember {
  member: string
  address: string
  version: string
  startedAt: string
  isLeaving: boolean
}

export interface NodeEvent {
  id: number
  at: string
  member: string
  kind: string
  text: string
  reactor: string | null
  code: string | null
  leader: NodeLeader | null
}

export interface NodeAnswer {
  outcome: string
  text: string
  asOf: number | null
}

export interface NodeQuarantine {
  reactor: string
  kind: string
  name: string
  code: string
  reason: string
}

export type TenureEnding = 'unknown' | 'resigned' | 'sessionLost' | 'keyDeleted'

export interface Tenure {
  term: number
  member: string
  since: string | null
  until: string | null
  ending: TenureEnding | null
}

export type HealthState = 'failed' | 'noWorker' | 'retrying' | 'paused' | 'waiting' | 'normal' | 'finished'

export interface ClusterMember {
  member: string
  address: string
  version: string
  startedAt: string
  place: number | null
  lease: string
  root: string
  health: HealthState
  leaseRemaining: number | null
  leaseTtl: number | null
  status: NodeStatus | null
  statusAt: string | null
  silence: string | null
  quarantine: NodeQuarantine[]
}

export type Severity = 'error' | 'warning'

export type Area = 'store' | 'election' | 'member' | 'source' | 'task' | 'lock' | 'changefeed' | 'job' | 'entity'

export interface Concern {
  severity: Severity
  area: Area
  subject: string
  text: string
  code: string | null
  since: string | null
  deadline: string | null
  entity: string | null
}

export interface MigrationCounts {
  sources: number
  workers: number
  tasks: number
  locks: number
}

export interface LostMember {
  member: string
  root: string
  address: string
  startedAt: string
}

export interface ClusterInfo {
  root: string
  servedBy: string | null
  now: string
  readAt: string | null
  failure: string | null
  interval: number
  revision: number
  allowsCommands: boolean
  leader: Tenure | null
  members: ClusterMember[]
  concerns: Concern[]
  migration: MigrationCounts | null
  changefeeds: number | null
  jobs: number
  lost: LostMember[]
  schedules: number
  entityKinds: number
}

export interface Sample {
  at: string
  ticks: number | null
  commits: number | null
  lag: number | null
  writes: number | null
  rows: number | null
  taskDelay: number | null
  changes: number | null
  feedDelay: number | null
}

export interface AoError {
  code: string
  message: string
  cause: string
  workaround: string
}

export interface KeyFolder {
  prefix: string
  keys: number
}

export interface KeyEntry {
  key: string
  modRevision: number
  version: number
  lease: string | null
}

export interface KeyList {
  prefix: string
  revision: number
  folders: KeyFolder[]
  keys: KeyEntry[]
  next: string | null
}

export interface KeyRevision {
  revision: number
  version: number
  sizeBytes: number
  value: string
  isBinary: boolean
  isCut: boolean
  isMasked: boolean
}

export interface KeyHistory {
  key: string
  createRevision: number
  lease: string | null
  leaseRemaining: number | null
  isReserved: boolean
  revisions: KeyRevision[]
  older: number | null
  isCompacted: boolean
}

export type JobState = 'waiting' | 'running' | 'retrying' | 'stopping' | 'stuck' | 'paused' | 'finished' | 'failed'

export interface InboxCounts {
  commands: number
  oldestCommandAt: string | null
  reminders: number
  nextReminderAt: string | null
  deadLetters: number
}

export interface JobInfo {
  kind: string
  id: string
  state: JobState
  member: string | null
  since: string | null
  token: number
  reason: string
  restarts: number
  lastError: string | null
  failedAt: string | null
  nextTry: string | null
  pinnedTo: string | null
  weight: number
  health: HealthState
  inbox: InboxCounts | null
}

export interface JobCount {
  name: string
  jobs: number
}

export interface JobList {
  jobs: JobInfo[]
  matches: number
  states: JobCount[]
  kinds: JobCount[]
  members: JobCount[]
  inboxes: JobCount[]
}

export interface JobText {
  text: string
  isCut: boolean
  isMasked: boolean
}

export interface FailedAttempt {
  at: string
  member: string
  error: string
}

export interface ExceptionDetail {
  type: string
  message: string
  stackTrace: string
}

export interface FailureHistory {
  attempts: FailedAttempt[]
  exceptions: ExceptionDetail[]
}

export interface JobDetail {
  job: JobInfo
  value: JobText | null
  checkpoint: JobText | null
  members: string[]
  failures: FailureHistory
  isPartition: boolean
}

export type InboxEntryState = 'command' | 'reminder' | 'deadLetter'

export interface InboxEntryInfo {
  key: string
  state: InboxEntryState
  type: string
  id: string | null
  name: string | null
  storedAt: string | null
  dueAt: string | null
  attempts: number
  retryAt: string | null
  runningSince: string | null
  lastError: string | null
  isSaved: boolean
  body: JobText
  stackTrace: string | null
}

export interface InboxInfo {
  counts: InboxCounts
  entries: InboxEntryInfo[]
}

export interface EntityExample {
  id: string
  since: string
  lastError: string | null
}

export interface EntityKindInfo {
  kind: string
  partitions: number
  commands: number
  deadLetters: number
  examples: EntityExample[]
}

export interface EntityPage {
  ids: string[]
  remaining: number
}

export interface EntityDetail {
  state: JobText | null
  partition: JobInfo | null
  exists: boolean
}

export type SchedulePhase = 'scheduled' | 'running' | 'waiting' | 'retrying' | 'stopping' | 'stuck' | 'paused' | 'failed'

export type ScheduleRunOutcome = 'succeeded' | 'failed' | 'skipped'

export interface ScheduleRunInfo {
  dueAt: string
  outcome: ScheduleRunOutcome
  startedAt: string | null
  endedAt: string | null
  member: string | null
  attempts: number
  skipped: number
  isManual: boolean
  error: string | null
}

export interface ScheduleInfo {
  name: string
  state: SchedulePhase
  expression: string | null
  timeZone: string | null
  member: string | null
  reason: string
  nextRunAt: string | null
  runningSince: string | null
  runDueAt: string | null
  attempt: number | null
  failingSince: string | null
  unsentCommands: number
  history: ScheduleRunInfo[]
  stackTrace: string | null
}

export type SourceState = 'disabled' | 'unbound' | 'bound' | 'served'

export type Stage = 'invalid' | 'new' | 'running' | 'paused' | 'stopped' | 'finished' | 'pausing' | 'resuming' | 'stopping'

export interface JournalEntry {
  id: string
  at: string
  term: number
  subject: string
  cause: string
  explain: string[]
}

export interface SourceInfo {
  source: string
  flavor: string
  from: string
  state: SourceState
  reason: string | null
  worker: string | null
  tasks: string[]
  relay: Stage | null
  lastMove: JournalEntry | null
}

export interface PlacementInfo {
  worker: string
  mayServe: boolean
  reason: string
}

export type WorkerStage = 'offline' | 'free' | 'relay' | 'bound'

export interface WorkerInfo {
  worker: string
  stage: WorkerStage
  sources: string[]
  used: number
  capacity: number
  isCordoned: boolean
  isDraining: boolean
  relay: string | null
}

export interface MoveInfo {
  source: string
  from: string
  to: string
}

export type ShardMode = 'none' | 'pessimistic' | 'optimistic'

export interface LockWait {
  source: string | null
  table: string | null
  ddls: string[]
  reason: string
  advice: string | null
  command: string | null
}

export type StepState = 'done' | 'now' | 'later'

export interface LockStep {
  text: string
  state: StepState
  at: string | null
}

export interface LockSource {
  source: string
  hasArrived: boolean
  since: string | null
}

export interface GridForm {
  tables: string[]
  isWaiting: boolean
}

export type CellMark = 'none' | 'changed' | 'conflict'

export interface GridCell {
  definition: string | null
  before: string | null
  mark: CellMark
}

export interface GridRow {
  column: string
  cells: GridCell[]
  downstream: string | null
}

export interface LockGrid {
  forms: GridForm[]
  rows: GridRow[]
}

export interface LockInfo {
  lock: string
  task: string
  mode: ShardMode
  state: string
  since: string | null
  isStuck: boolean
  hasConflict: boolean
  waitsFor: string[]
  waits: LockWait[]
  steps: LockStep[]
  sources: LockSource[]
  grid: LockGrid | null
  status: string
}

export type OperationState = 'running' | 'done' | 'failed'

export interface OperationInfo {
  operation: string
  kind: string
  state: OperationState
  step: string
  on: string[]
  startedAt: string
  endedAt: string | null
  notes: string[]
  code: string | null
  result: string | null
}

export type TaskState = 'adding' | 'ready' | 'removing'

export type TaskMode = 'all' | 'full' | 'incremental' | 'dump'

export interface SubtaskInfo {
  task: string
  source: string
  worker: string | null
  stage: Stage
  unit: string | null
  position: string | null
  percent: number | null
  delay: number | null
  rows: number
  rowsPerSecond: number
  code: string | null
  reason: string | null
  lock: string | null
  warnings: string[]
  health: HealthState
  since: string | null
  nextTry: string | null
  status: string
}

export type Verdict = 'differs' | 'incomplete' | 'equal'

export interface VerifyInfo {
  result: Verdict
  at: string
  rows: number
  tables: number
  isWhole: boolean
  differing: string[]
  incomplete: string[]
}

export interface TaskInfo {
  task: string
  state: TaskState
  summary: string
  hasError: boolean
  mode: TaskMode
  shardMode: ShardMode
  target: string
  subtasks: SubtaskInfo[]
  health: HealthState
  sources: number
  percent: number | null
  delay: number | null
  rows: number
  rowsPerSecond: number
  verify: VerifyInfo | null
  status: string
  canPause: boolean
  canResume: boolean
}

export interface TaskDetail {
  file: string
  errors: JournalEntry[]
}

export interface TaskTables {
  lines: string[]
}

export type FeedState = 'pending' | 'normal' | 'warning' | 'stopped' | 'failed'

export interface SnapshotProgress {
  table: string | null
  rows: number
  tablesLeft: number
}

export interface ChangefeedInfo {
  feed: string
  state: FeedState
  since: string | null
  code: string | null
  reason: string | null
  nextTry: string | null
  capture: string | null
  delay: number
  changes: number
  changesPerSecond: number
  position: string | null
  checkpointTs: string
  resolvedTs: string
  snapshot: SnapshotProgress | null
  notes: string[]
  host: string | null
  health: HealthState
  status: string
}

export type StoreRole = 'leader' | 'follower' | 'learner'

export interface StoreMember {
  id: string
  name: string
  role: StoreRole
  clientUrls: string[]
}

export interface StoreStatus {
  member: string
  leader: string | null
  version: string
  revision: number
  term: number
  index: number
  appliedIndex: number
  sizeBytes: number
  sizeInUseBytes: number
  took: number
  errors: string[]
  quotaBytes: number | null
}

export interface StoreEndpoint {
  endpoint: string
  status: StoreStatus | null
  failure: string | null
}

export interface StoreInfo {
  members: StoreMember[]
  endpoints: StoreEndpoint[]
  fullAt: string | null
}
