'use strict';
const $ = id => document.getElementById(id);
const number = n => Math.round(n).toLocaleString('en');
const size = bytes => {
  const units = ['B', 'KiB', 'MiB', 'GiB'];
  let unit = 0;
  while (unit < 3 && bytes >= 1024) { bytes /= 1024; unit++; }
  return (unit ? bytes.toFixed(1) : bytes) + ' ' + units[unit];
};
const plural = (n, one, many) => n === 1 ? '1 ' + one : number(n) + ' ' + many;

const POLL_MILLIS = 100;
const RETRY_MILLIS = 1000;
const TIMEOUT_MILLIS = 5000;
const ENDED = 'the program has ended; start it again and open the address that it prints';
const NO_OPERATION = $('last-result').textContent;

let state = null;
let maxKeyBytes = 0;
let descriptions = {};
let seen = null;               // tables that were there before; at first nothing is known of them
let path = null;               // the read that is shown among the tables, for a while: they change
let pathUntil = 0;

function element(name, className, text) {
  const made = document.createElement(name);
  if (className) made.className = className;
  if (text !== undefined) made.textContent = text;
  return made;
}

function say(message) {
  $('message').textContent = message || '';
}

async function control(action, value) {
  const body = new URLSearchParams({action});
  if (value !== undefined) body.set('value', value);
  say('');
  try {
    const answer = await fetch('control', {method: 'POST', body});
    if (!answer.ok) say((await answer.json()).error);
  } catch (e) {
    showOffline(ENDED);
  }
}

function choose(select, value) {
  if (document.activeElement !== select && select.value !== value) select.value = value;
}

function showAbout() {
  $('about').textContent = state.engine + ', ' + state.description + ', in ' + state.directory
    + (state.temporary ? ' (removed at the end)' : '') + '; writes have durability ' + state.durability;
  choose($('engine'), state.engine);
  choose($('workload'), state.workload);
  choose($('pace'), state.pace);
  $('engine').disabled = !state.temporary;
  for (const id of ['play', 'step', 'flush', 'compact']) $(id).disabled = !state.mayWrite;
  $('compact').hidden = !state.compacts;
  $('play').textContent = state.playing ? 'Pause' : 'Play';
  $('play').classList.toggle('on', state.playing);
  $('hint').textContent = state.mayWrite
    ? state.workload + ' ' + descriptions[state.workload] + '; ' + descriptions[state.pace] + '.'
    : 'This store was there before. To have a workload write to it, start again with --write.';
  $('stopped').textContent = state.stopped ? 'Stopped: ' + state.stopped + '.' : '';
}

function showRate() {
  $('operations').textContent = number(state.operations);
  $('rate').textContent = number(state.rate);
  const most = Math.max(1, ...state.rates);
  const step = 320 / 79;
  const first = 80 - state.rates.length;
  $('rates').firstElementChild.setAttribute('points',
    state.rates.map((r, i) => ((first + i) * step).toFixed(1) + ',' + (46 - 44 * r / most).toFixed(1)).join(' '));
}

// A design of the student's own need not describe its log, memory and tables. Its files are shown instead.
const isDescribed = () => state.memtables.length > 0;
const isMap = () => isDescribed() && state.memtables[0].limit === 0;
const entries = n => n < 0 ? '– entries' : plural(n, 'entry', 'entries');

function showLog() {
  for (const id of ['log', 'memory-legend']) $(id).hidden = !isDescribed();
  $('undescribed').hidden = isDescribed();
  if (!isDescribed()) return;
  const log = state.log;
  const limit = Math.max(state.memtables[0].limit * 1.5, log.bytes, 1024);
  $('log-number').textContent = log.number;
  $('log-forced').style.width = 100 * log.forced / limit + '%';
  $('log-written').style.width = 100 * Math.max(0, log.bytes - log.forced) / limit + '%';
  $('log-frontier').style.left = 100 * log.forced / limit + '%';
  const behind = log.lastOperation - log.forcedOperation;
  $('log-words').textContent = size(log.bytes) + ', ' + (behind > 0
    ? 'forced up to ' + size(log.forced) + '; ' + plural(behind, 'operation', 'operations') + ' not yet'
    : 'all of it forced');
  $('log-bar').setAttribute('aria-label', $('log-words').textContent);
}

function showMemtables() {
  $('idle').hidden = state.engine !== 'leveled' || !state.mayWrite;
  const flushing = new Set(state.work.filter(w => w.kind === 'flush').map(w => w.log));
  $('memtables').replaceChildren(...state.memtables.map((memtable, i) => {
    const part = element('div', 'part memtable' + (flushing.has(memtable.log) && i > 0 ? ' busy' : ''));
    part.append(element('div', 'name', isMap() ? 'map' : i === 0 ? 'memtable' : 'full'));
    const bar = element('div', 'bar');
    const fill = element('i', 'memory');
    fill.style.width = (isMap() ? 100 : Math.min(100, 100 * memtable.bytes / memtable.limit)) + '%';
    bar.append(fill);
    part.append(bar);
    const words = size(memtable.bytes) + (isMap() ? '' : ' of ' + size(memtable.limit)) + ', '
      + (isMap() ? plural(memtable.entries, 'key', 'keys') : plural(memtable.entries, 'write', 'writes'))
      + (i === 0 ? '' : ', of log ' + memtable.log + (flushing.has(memtable.log) ? ': being written out' : ': waits'));
    part.append(element('div', 'words', words));
    return part;
  }));
}

function showTables() {
  if (Date.now() > pathUntil) path = null;
  const merging = new Set(state.work.flatMap(w => w.tables));
  const now = new Set();
  $('tables-title').textContent = isDescribed() ? 'Tables' : 'Files';
  $('tables-legend').hidden = state.levels.length === 0;
  $('work').textContent = state.work.map(w => w.text).join('; ');
  if (state.levels.length === 0) {
    const why = !isDescribed() ? 'None yet.' : isMap()
      ? 'This engine has none: all data are in the map, and the log keeps them safe.'
      : 'None yet: the first memtable is still filling.';
    $('levels').replaceChildren(element('p', 'dim', why));
    seen = now;
    return;
  }
  const biggest = Math.max(1, ...state.levels.flatMap(l => l.tables.map(t => t.bytes)));
  $('levels').replaceChildren(...state.levels.map(level => {
    const row = element('div', 'level');
    const head = element('div', '', !isDescribed() ? 'by name' : level.level < 0 ? 'newest first' : 'level ' + level.level);
    head.append(element('small', '', (isDescribed() ? plural(level.count, 'table', 'tables') : plural(level.count, 'file', 'files')) + ', ' + size(level.bytes)),
      element('small', '', entries(level.entries)));
    const run = element('div', 'run');
    for (const table of level.tables) {
      now.add(table.name);
      const box = element('span', 'table');
      box.style.width = Math.max(10, 56 * table.bytes / biggest) + 'px';
      box.title = table.name + ': ' + size(table.bytes)
        + (table.entries < 0 ? '' : ', ' + entries(table.entries) + ', ' + table.first + ' to ' + table.last);
      box.setAttribute('role', 'img');
      box.setAttribute('aria-label', box.title);
      if (seen && !seen.has(table.name)) box.classList.add('fresh');
      if (merging.has(table.name)) box.classList.add('merging');
      const look = path && path.get(table.name);
      if (look) box.classList.add(look);
      run.append(box);
    }
    if (level.count > level.tables.length) run.append(element('span', 'dim', 'and ' + (level.count - level.tables.length) + ' more'));
    row.append(head, run);
    return row;
  }));
  seen = now;
}

function showEvents() {
  const list = $('events');
  const newest = list.firstElementChild ? Number(list.firstElementChild.dataset.number) : 0;
  const last = state.events.length ? state.events[state.events.length - 1].number : 0;
  if (last < newest) list.replaceChildren();   // another store
  for (const event of state.events) {
    if (last >= newest && event.number <= newest) continue;
    const item = element('li', event.kind);
    item.dataset.number = event.number;
    item.append(element('time', '', (event.millis / 1000).toFixed(1) + ' s'), element('span', '', event.text));
    list.prepend(item);
  }
  while (list.children.length > 100) list.lastElementChild.remove();
}

const UNITS = {
  steps: ['step', 'steps'], versions: ['version', 'versions'],
  blocks_read: ['block read', 'blocks read'], blocks_cached: ['block from the cache', 'blocks from the cache'],
  bytes_read: ['byte', 'bytes'], value_bytes: ['byte of value', 'bytes of value'], entries: ['entry', 'entries'],
  batches: ['batch', 'batches'], log_bytes: ['byte', 'bytes'], forces: ['force', 'forces'],
};

function details(step) {
  const parts = [];
  if (step.block !== undefined) parts.push('block ' + number(step.block) + (step.blocks ? ' of ' + number(step.blocks) : ''));
  if (step.log_offset !== undefined) parts.push('offset ' + number(step.log_offset));
  if (step.memtable_bytes !== undefined) parts.push(size(step.memtable_bytes) + (step.memtable_limit ? ' of ' + size(step.memtable_limit) : '') + ' used');
  if (step.tables_skipped !== undefined) parts.push(number(step.tables_skipped) + ' of ' + plural(step.tables, 'table', 'tables') + ' skipped');
  for (const [name, [one, many]] of Object.entries(UNITS)) {
    if (step[name]) parts.push(plural(step[name], one, many));
  }
  if (step.why) parts.push(step.why);
  return parts.join(', ');
}

function showSteps(list, operation) {
  list.replaceChildren(...operation.steps.map(step => {
    const item = element('li', step.outcome);
    const head = element('span', 'place', (step.level !== undefined && step.kind === 'table' ? 'level ' + step.level + ' ' : '') + step.where + ': ' + step.step + ' ');
    head.append(element('span', 'outcome', step.outcome));
    item.append(head, element('span', 'time', (step.nanos / 1000).toFixed(1) + ' µs'));
    const detail = details(step);
    if (detail) item.append(element('span', 'detail', detail));
    return item;
  }));
}

function showLast() {
  if (!state.last) {
    $('last-result').textContent = NO_OPERATION;
    $('last').replaceChildren();
    return;
  }
  $('last-result').textContent = state.last.operation + ' ' + state.last.subject + ': ' + state.last.result
    + ', ' + (state.last.nanos / 1000).toFixed(1) + ' µs';
  showSteps($('last'), state.last);
}

function refuseKey(why) {
  $('path-result').textContent = why;
  $('path').replaceChildren();
  path = null;
}

async function lookUp(event) {
  event.preventDefault();
  const keyBytes = new TextEncoder().encode($('key').value).length;
  if (keyBytes === 0 || keyBytes > maxKeyBytes) {
    refuseKey(keyBytes === 0 ? 'a key has at least one byte' : 'a key has at most ' + number(maxKeyBytes) + ' bytes');
    return;
  }
  try {
    const answer = await fetch('explain?' + new URLSearchParams({key: $('key').value}));
    const operation = await answer.json();
    if (!answer.ok) {
      refuseKey(operation.error);
      return;
    }
    $('path-result').textContent = operation.subject + ': ' + operation.result + ', '
      + (operation.nanos / 1000).toFixed(1) + ' µs';
    showSteps($('path'), operation);
    path = new Map();
    for (const step of operation.steps) {
      if (step.kind !== 'table') continue;
      const look = step.outcome === 'found' || step.outcome === 'deleted' ? 'found'
        : step.step === 'block' || step.step === 'index' ? 'asked' : 'skipped';
      path.set(step.where, look);
    }
    // The weeks' engines are observed at the disk. A get stops at the table that has the key, so that is the last one read.
    const read = operation.steps.filter(step => step.kind === 'table');
    const end = operation.steps.at(-1);
    if (read.length > 0 && end.where === 'engine' && end.outcome === 'found') path.set(read.at(-1).where, 'found');
    pathUntil = Date.now() + 10000;
    if (state) showTables();
  } catch (e) {
    showOffline(ENDED);
  }
}

function forgetStore() {
  seen = null;
  path = null;
  for (const id of ['path-result', 'path', 'events', 'message']) $(id).replaceChildren();
}

function show(next) {
  if (state && next.directory !== state.directory) forgetStore();
  state = next;
  showAbout();
  showRate();
  showLog();
  showMemtables();
  showTables();
  showEvents();
  showLast();
  document.body.dataset.version = state.version;
}

function fill(select, choices, words) {
  select.replaceChildren(...choices.map(choice => {
    const option = element('option', '', words(choice));
    option.value = choice.id;
    descriptions[choice.id] = choice.description;
    return option;
  }));
}

async function begin() {
  const choices = await (await fetch('choices')).json();
  maxKeyBytes = choices.maxKeyBytes;
  fill($('engine'), choices.engines, c => c.id);
  fill($('workload'), choices.workloads, c => c.id);
  fill($('pace'), choices.paces, c => c.id);
  $('engine').onchange = () => control('engine', $('engine').value);
  $('workload').onchange = () => control('workload', $('workload').value);
  $('pace').onchange = () => control('pace', $('pace').value);
  $('play').onclick = () => control(state && state.playing ? 'pause' : 'play');
  for (const id of ['step', 'flush', 'compact']) $(id).onclick = () => control(id);
  $('lookup').onsubmit = lookUp;
  const keys = {p: 'play', s: 'step', f: 'flush', c: 'compact'};
  document.onkeydown = event => {
    if (event.ctrlKey || event.altKey || event.metaKey || event.target.tagName === 'INPUT' || !$('offline').hidden) return;
    if (keys[event.key]) { $(keys[event.key]).click(); event.preventDefault(); }
    if (/^[1-4]$/.test(event.key)) {
      $('pace').value = choices.paces[event.key - 1].id;   // a focused list does not follow the state
      $('pace').onchange();
    }
    if (event.key === '/') { $('key').focus(); $('key').select(); event.preventDefault(); }
  };
  watch();
}

/** Shows why the page is no longer live, or with null that it is again. */
function showOffline(why) {
  $('offline').hidden = why === null;
  $('offline').textContent = why === null ? '' : 'No connection: ' + why + '.';
  document.querySelector('main').inert = why !== null;
  if (why !== null) $('rate').textContent = '–';
}

async function watch() {
  let why = null;
  let next = null;
  try {
    const answer = await fetch('state', {signal: AbortSignal.timeout(TIMEOUT_MILLIS)});
    next = await answer.json();
    if (!answer.ok) why = next.error;
  } catch (e) {
    why = e.name === 'TimeoutError' ? 'the program does not respond' : ENDED;
  }
  setTimeout(watch, why === null ? POLL_MILLIS : RETRY_MILLIS);
  showOffline(why);
  if (why === null && (!state || next.version !== state.version)) show(next);
}

begin().catch(() => showOffline(ENDED));
