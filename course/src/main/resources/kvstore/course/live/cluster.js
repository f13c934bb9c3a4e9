'use strict';
const $ = id => document.getElementById(id);
const number = n => Math.round(n).toLocaleString('en');
const plural = (n, one, many) => n === 1 ? '1 ' + one : number(n) + ' ' + many;
const clock = () => new Date().toLocaleTimeString('en-GB');
const size = bytes => {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  let unit = 0;
  while (unit < 4 && bytes >= 1024) { bytes /= 1024; unit++; }
  return (unit ? bytes.toFixed(1) : bytes) + ' ' + units[unit];
};
const since = millis => millis >= 3600000 ? Math.floor(millis / 3600000) + ' h'
  : millis >= 60000 ? Math.floor(millis / 60000) + ' min' : Math.floor(millis / 1000) + ' s';
const PAUSE_MILLIS = 1000;
const TIMEOUT_MILLIS = 10000;
const MOST_EVENTS = 100;

let before = null;             // the last picture
let seen = true;               // whether the last look succeeded
let said = '';                 // the problems that are shown; they are left alone while they stay, so that a command can be copied

// Names, addresses and problems come from the nodes: they are only ever set as text.
function element(name, className, text) {
  const made = document.createElement(name);
  if (className) made.className = className;
  if (text !== undefined) made.textContent = text;
  return made;
}

function cell(name, className, title, ...details) {
  const made = element(name, className, title);
  made.append(...details.map(detail => element('small', '', detail)));
  return made;
}

// A leader that is cut off may not know yet that there is a newer one.
function leaderOf(picture, group) {
  const copy = group.copies.filter(one => one.role === 'leader').sort((a, b) => b.term - a.term)[0];
  return copy && picture.nodes[copy.node].name;
}

const nameOf = (picture, index) => picture.groups.length === 1 ? 'all data' : index === 0 ? 'first group' : 'group ' + index;

function showVerdict(verdict, problems, hints) {
  const all = JSON.stringify([verdict, problems, hints]);
  if (all === said) return;
  said = all;
  $('verdict').textContent = verdict;
  $('verdict').className = problems.length ? 'wrong' : '';
  $('problems').replaceChildren(...problems.map(text => element('li', '', text)), ...hints.map(text => element('li', 'hint', text)));
}

function nodeCell(node) {
  const made = node.answers
    ? cell('th', '', node.name, node.address, size(node.diskBytes) + ', up ' + since(node.upMillis), node.software)
    : cell('th', 'silent', node.name, node.address, 'does not answer');
  made.scope = 'col';
  return made;
}

function copyCell(copy) {
  if (!copy) return element('td');
  if (copy.role === 'silent') return cell('td', 'copy silent', 'silent', 'not known');
  return cell('td', 'copy ' + copy.role + (copy.behind ? ' lags' : ''), copy.role,
    copy.behind ? number(copy.behind) + ' behind' : copy.role === 'leader' ? 'term ' + number(copy.term) : 'up to date');
}

function groupRow(picture, group, index) {
  const slots = group.slots ? ['slots ' + group.firstSlot + ' to ' + (group.firstSlot + group.slots - 1)] : [];
  const led = leaderOf(picture, group) !== undefined;
  const head = cell('th', led ? '' : 'silent', nameOf(picture, index), ...slots, led ? 'log at ' + number(group.committed) : 'no leader');
  head.scope = 'row';
  const row = element('tr');
  row.append(head, ...picture.nodes.map((node, at) => copyCell(group.copies.find(copy => copy.node === at))));
  picture.nodes.forEach((node, at) => { row.children[at + 1].dataset.node = node.name; });
  return row;
}

function happened(className, text) {
  const line = element('li', className);
  line.append(element('time', '', clock()), element('span', '', text));
  $('events').prepend(line);
  if ($('events').children.length > MOST_EVENTS) $('events').lastChild.remove();
}

function showChanges(picture) {
  for (const node of picture.nodes) {
    const was = before.nodes.find(other => other.name === node.name);
    if (!was) happened('log', node.name + ' has joined');
    else if (was.answers && !node.answers) happened('trouble', node.name + ' does not answer');
    else if (!was.answers && node.answers) happened('log', node.name + ' answers again');
  }
  for (const was of before.nodes) {
    if (!picture.nodes.some(node => node.name === was.name)) happened('', was.name + ' has left');
  }
  picture.groups.forEach((group, index) => {
    const was = before.groups.find(other => other.id === group.id);
    const leader = leaderOf(picture, group);
    if (leader === (was && leaderOf(before, was))) return;
    if (leader === undefined) happened('trouble', 'no node leads ' + nameOf(picture, index));
    else happened('compaction', leader + ' leads ' + nameOf(picture, index));
  });
}

function show(picture) {
  $('about').textContent = plural(picture.nodes.length, 'node', 'nodes') + ', ' + plural(picture.groups.length, 'group', 'groups')
    + ', as of ' + clock();
  showVerdict(picture.problems.length ? 'What is wrong' : 'All nodes work', picture.problems, picture.hints);
  const heads = element('tr');
  heads.append(element('td'), ...picture.nodes.map(nodeCell));
  $('copies').replaceChildren(heads, ...picture.groups.map((group, index) => groupRow(picture, group, index)));
  $('drawing').classList.remove('old');
  if (!seen) happened('log', 'the cluster can be seen again');
  seen = true;
  if (before) showChanges(picture);
  before = picture;
}

function showNothing(verdict, why) {
  if (seen) happened('trouble', verdict.toLowerCase());
  seen = false;
  showVerdict(verdict, [why], []);
  $('drawing').classList.add('old');
}

async function look() {
  try {
    const answer = await fetch('cluster', {signal: AbortSignal.timeout(TIMEOUT_MILLIS)});
    const body = await answer.json();
    if (answer.ok) show(body); else showNothing('The cluster cannot be seen', body.error);
  } catch (e) {
    showNothing('No connection', e.name === 'TimeoutError'
      ? 'The program does not respond. It is suspended, or still waits for the nodes.'
      : 'The program has ended; start it again and open the address that it prints.');
  }
  setTimeout(look, PAUSE_MILLIS);
}

look();
