// Builds the page into ../obj/page. If the tools cannot be had, it leaves no page and still succeeds: the rest of the
// project works without one. It is plain JavaScript, so that an old Node.js can read it.
// With --check it also checks types, lint and formatting; --fix repairs what it can.
import { spawnSync } from 'node:child_process'
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

const output = '../obj/page'
const lock = '../obj/page.lock'
const installed = 'node_modules/.installed-lock.json'
const lockAgeMax = 10 * 60 * 1000

const mode = process.argv[2]
const [major] = process.versions.node.split('.').map(Number)
const run = (command) => spawnSync(command, { shell: true, encoding: 'utf8' })

function withoutPage(why) {
  rmSync(output, { recursive: true, force: true })
  console.log(`build.mjs : warning : The web page is not built: ${why}`)
  return mode ? 1 : 0
}

function build() {
  if (major < 26) {
    return withoutPage(`Node.js is ${process.versions.node}; it needs 26 or later.`)
  }
  if (!existsSync(installed) || !readFileSync(installed).equals(readFileSync('package-lock.json'))) {
    const npm = run(
      'npm ci --include=dev --ignore-scripts --no-audit --no-fund --fetch-retries=1 --fetch-timeout=60000',
    )
    if (npm.status !== 0) {
      return withoutPage(`npm ci failed: ${npm.stderr.trim().split('\n').slice(0, 3).join(' ')}`)
    }
    copyFileSync('package-lock.json', installed)
  }
  const biome = `@biomejs/biome/bin/biome check --error-on-warnings ${mode === '--fix' ? '--write' : ''}`
  for (const tool of ['vite/bin/vite.js build --logLevel warn', ...(mode ? ['typescript/bin/tsc', biome] : [])]) {
    const { status, stdout, stderr } = run(`node node_modules/${tool}`)
    if (status !== 0) {
      process.stderr.write(stdout + stderr)
      return 1
    }
  }
  return 0
}

// Several builds of the project can run at once, as they do when ao is packed for several runtimes.
async function takeLock() {
  mkdirSync('../obj', { recursive: true })
  for (;;) {
    try {
      return mkdirSync(lock)
    } catch (failure) {
      if (failure.code !== 'EEXIST') throw failure
      if (Date.now() - (statSync(lock, { throwIfNoEntry: false })?.mtimeMs ?? Date.now()) > lockAgeMax) {
        rmSync(lock, { recursive: true, force: true })
      }
      await new Promise((resolve) => setTimeout(resolve, 200))
    }
  }
}

process.chdir(fileURLToPath(new URL('.', import.meta.url)))
await takeLock()
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1))
process.on('exit', () => rmSync(lock, { recursive: true, force: true }))
process.exitCode = build()
