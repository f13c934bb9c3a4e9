"use strict";
const original = JSON.parse(document.getElementById("trace").textContent);
const variants = JSON.parse(document.getElementById("variants").textContent);
const byId = id => document.getElementById(id);
const SVG = "http://www.w3.org/2000/svg";
const ROW = 54, TOP = 34, LEFT = 34, COLUMN = 190, BOX = 20;
const COLOURS = ["#7a828a", "#1769aa", "#b45309", "#15803d", "#9333ea", "#be123c", "#0e7490", "#4d7c0f"];
let trace = original, now = original.frames.length - 1, outcome = "";

function svg(name, attributes, text) {
  const made = document.createElementNS(SVG, name);
  Object.entries(attributes).forEach(([key, value]) => made.setAttribute(key, value));
  if (text !== undefined) made.textContent = text;
  return made;
}

const x = node => LEFT + trace.nodes.indexOf(node) * COLUMN + 20;
const y = index => TOP + index * ROW + ROW / 2;
const colour = term => COLOURS[term % COLOURS.length];
const ROLES = {leader: "leads", candidate: "wants to lead", pre_candidate: "asks for votes, still in", follower: "follows in"};

function changed(index, place) {
  return index === 0 || JSON.stringify(trace.frames[index].nodes[place]) !== JSON.stringify(trace.frames[index - 1].nodes[place]);
}

/** A node where something has changed: its role, its term and its log. */
function drawnNode(node, index) {
  const group = svg("g", {});
  const left = x(node.name) + 8, middle = y(index);
  const role = node.role === "down" ? "down" : `${ROLES[node.role]} term ${node.term}`;
  const said = svg("text", {x: left, y: middle - 1, class: node.role === "down" ? "dim" : ""}, role);
  if (node.role === "leader") said.style.fontWeight = "600";
  group.append(svg("circle", {cx: x(node.name), cy: middle, r: 4, fill: colour(node.term)}), said);
  const shown = node.log.slice(-7);
  if (shown.length < node.log.length) group.append(svg("text", {x: left - 2, y: middle + 17, class: "dim"}, "…"));
  shown.forEach((box, i) => {
    const committed = box.index <= node.commit;
    const at = left + 8 + i * (BOX + 2);
    const drawn = svg("rect", {x: at, y: middle + 4, width: BOX, height: 16, rx: 2, stroke: colour(box.term),
      fill: committed ? colour(box.term) : "none"});
    drawn.append(svg("title", {}, `entry ${box.index}, term ${box.term}: ${box.text || "empty"}`));
    const number = svg("text", {x: at + BOX / 2, y: middle + 16, "text-anchor": "middle"}, box.term);
    if (committed) number.style.fill = "#fff";
    group.append(drawn, number);
  });
  return group;
}

function drawnMessage(frame, index) {
  const group = svg("g", {});
  const from = x(frame.from), to = x(frame.to), middle = y(index) - 21;
  const end = frame.lost ? (from + to) / 2 : to + (from < to ? -6 : 6);
  const tip = from < to ? -7 : 7;
  group.append(svg("path", {class: "arrow" + (frame.lost ? " lost" : ""),
    d: `M${from} ${middle - 8}L${end} ${middle + 6}m${tip} -5l${-tip} 5l${tip} 2`}));
  group.append(svg("text", {x: (from + end) / 2, y: middle - 6, "text-anchor": "middle", class: "dim"},
    frame.label + (frame.details ? ", " + frame.details : "") + (frame.lost ? ", lost" : "")));
  return group;
}

function draw() {
  const picture = byId("run");
  const width = LEFT + trace.nodes.length * COLUMN + 10, height = TOP + trace.frames.length * ROW + 6;
  picture.setAttribute("viewBox", `0 0 ${width} ${height}`);
  picture.replaceChildren();
  trace.nodes.forEach(node => picture.append(
    svg("line", {class: "life", x1: x(node), x2: x(node), y1: TOP, y2: height}),
    svg("text", {class: "name", x: x(node) - 8, y: 20}, node)));
  trace.frames.forEach((frame, index) => {
    const bad = trace === original && index === trace.frames.length - 1 ? " bad" : "";
    const row = svg("rect", {class: "row" + (index === now ? " now" : "") + bad, x: 2, y: TOP + index * ROW,
      width: width - 4, height: ROW - 1, rx: 4});
    row.addEventListener("click", () => go(index));
    picture.append(row);
    const group = svg("g", index > now ? {class: "later"} : {});
    group.append(svg("text", {class: "dim", x: 6, y: y(index) + 4}, index));
    if (frame.from) group.append(drawnMessage(frame, index));
    else if (frame.to) group.append(svg("text", {class: "dim", x: x(frame.to) + 8, y: y(index) - 14}, frame.label));
    else if (frame.label) group.append(svg("text", {x: LEFT + 20, y: y(index) + 4}, frame.label));
    if (frame.to || index === 0 || index === trace.frames.length - 1) {
      frame.nodes.forEach((node, place) => { if (changed(index, place)) group.append(drawnNode(node, index)); });
    }
    picture.append(group);
  });
}

function button(text, pressed, action) {
  const made = document.createElement("button");
  made.type = "button";
  made.textContent = text;
  made.setAttribute("aria-pressed", pressed);
  made.addEventListener("click", action);
  return made;
}

function tell() {
  const frame = trace.frames[now];
  byId("place").textContent = `step ${now} of ${trace.frames.length - 1}`;
  byId("said").textContent = frame.step || "All nodes have started.";
  byId("rules").replaceChildren(...frame.rules.map(rule => {
    const item = document.createElement("li");
    item.textContent = rule;
    return item;
  }));
  const choices = variants.filter(variant => variant.frame === now);
  const isOriginal = trace === original;
  byId("what-if").hidden = isOriginal && choices.length === 0;
  byId("choices").replaceChildren(...(isOriginal
    ? choices.map(variant => button(variant.difference, false, () => {
        trace = variant.trace;
        outcome = variant.outcome ? "Still broken. " + variant.outcome.split("\n")[0] : "Then nothing is broken.";
        now = Math.min(now, trace.frames.length - 1);
        show();
      }))
    : [button("Back to the run as it was", true, () => { trace = original; outcome = ""; now = trace.frames.length - 1; show(); })]));
  byId("outcome").textContent = outcome;
}

function show() {
  draw();
  tell();
}

function go(index) {
  now = Math.max(0, Math.min(trace.frames.length - 1, index));
  show();
}

byId("first").addEventListener("click", () => go(0));
byId("back").addEventListener("click", () => go(now - 1));
byId("on").addEventListener("click", () => go(now + 1));
byId("last").addEventListener("click", () => go(trace.frames.length - 1));
document.addEventListener("keydown", event => {
  const moves = {ArrowRight: now + 1, ArrowLeft: now - 1, Home: 0, End: trace.frames.length - 1};
  if (event.key in moves && !event.ctrlKey && !event.altKey && !event.metaKey) {
    event.preventDefault();
    go(moves[event.key]);
  }
});
byId("trace-player").hidden = false;
show();
