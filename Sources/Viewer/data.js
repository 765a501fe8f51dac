// The run and the nodes' states. ViewerData.swift writes the data.
//
// The page joins the scripts of this folder in the order of their names.
"use strict";

const SCALAR = 0;
const LIST = 1;

const data = JSON.parse(document.getElementById("run").textContent);

function groups(items, size = 3) {
  const found = [];
  for (let at = 0; at < items.length; at += size) found.push(items.slice(at, at + size));
  return found;
}

// A fact has only the first 12 digits of a digest.
const names = new Map([
  ...Object.entries(data.names).map(([hash, name]) => [hash.slice(0, 12), name]),
  ...Object.entries(data.names),
]);

/** Names or shortens hashes, and escapes characters that could hide or reorder text. */
function readable(text) {
  const isLongHash = (word) => /^[0-9a-f]{24,}$/.test(word) && !/0{8}|^\d+$/.test(word);
  const short = (word) =>
    names.get(word.replace(/^0x/, "")) ?? (isLongHash(word) ? `${word.slice(0, 12)}…` : word);
  return text
    .replace(/[\w+/]{20,}=*/g, (word) => names.get(word) ?? word)
    .replace(/[0-9A-Za-z]{8,}/g, short)
    .replace(/[\p{Cc}\p{Cf}]/gu, (character) => `\\u{${character.codePointAt(0).toString(16)}}`);
}

/** Swift prints the types in a fact with their module. */
const withoutModules = (fact) => fact.replace(/(?<=\(|: )(?:[A-Z]\w*\.)+(?=[A-Z]\w*\()/g, "");

const steps = data.steps.map((record, index) => ({
  log: [],
  specActions: [],
  dropped: [],
  changes: [],
  sends: [],
  writes: [],
  ...record,
  index,
  number: record.step,
  time: record.virtualUs,
  originNumber: record.origin,
  round: record.view,
  isPartitioned: record.partitioned,
  forgery: [
    record.byzantine && "from a Byzantine node",
    record.forged && `forged or delayed by ${record.forged}`,
    record.corrupted && "corrupted in transit",
  ].filter(Boolean).join(", "),
  facts: record.facts.map(withoutModules),
  isViolating: data.violating.includes(record.step),
  effects: [],
}));

// In a search, all starts have the number 0. The last one stands for them.
const stepByNumber = new Map(steps.map((step) => [step.number, step]));
// So the address of a start also has its position.
const addressOf = (step) =>
  `#step=${step.number}${stepByNumber.get(step.number) === step ? "" : `.${step.index}`}`;
const stepsOfNode = new Map();
{
  let highestRound = 0;
  for (const step of steps) {
    if (!stepsOfNode.has(step.node)) stepsOfNode.set(step.node, []);
    const own = stepsOfNode.get(step.node);
    step.previous = own.at(-1);
    own.push(step);
    // A search numbers all starts 0, which also stands for no cause.
    const start = stepsOfNode.get(step.from || step.node)?.[0];
    const followsStart = start?.number === 0 &&
      ["deliver", "drop", "timer", "stored"].includes(step.action) && !step.forgery;
    step.origin = step.originNumber
      ? stepByNumber.get(step.originNumber)
      : followsStart
      ? start
      : undefined;
    step.origin?.effects.push(step);
    // A forger can name any round.
    step.beginsRound = !step.forgery && step.round > highestRound;
    if (step.beginsRound) highestRound = step.round;
  }
}

const nodes = [
  ...new Set(steps.flatMap((step) => [step.node, step.from, ...step.dropped.map(({ to }) => to)])),
]
  .filter((name) => name && name !== "network")
  .sort((one, other) => one.localeCompare(other, "en", { numeric: true }));

/** The steps that happen before this one, and itself. */
function causalPast(last) {
  const past = new Set([last]);
  for (let index = last.index; index >= 0; index--) {
    if (past.has(steps[index])) past.add(steps[index].previous).add(steps[index].origin);
  }
  return past;
}

/** Builds a value, unless the record has none. `writer` is the last step that changed a part. */
function buildValue(reference, writer, key = "") {
  if (reference === undefined) return undefined;
  if (reference < 0) {
    return { key, text: data.texts[-1 - reference], shape: SCALAR, parts: [], writer };
  }
  const [shape, text, ...rest] = data.lists[reference];
  const parts = groups(rest, 2).map(([name, part]) => buildValue(part, writer, data.texts[name]));
  return { key, text: data.texts[text], shape, parts, writer };
}

const indexOfPart = (
  value,
  key,
) => (value.shape === LIST ? Number(key) : value.parts.findIndex((part) => part.key === key));

/** Applies one change to `holder.parts[0]`, and returns the old and the new value. */
function applyChange(holder, change, step) {
  const [keys, after] = [change.keys, buildValue(change.after, step)];
  let [parent, index] = [holder, 0];
  for (const key of keys) {
    parent = parent.parts[index];
    if (!parent) return { after };
    parent.writer = step;
    index = indexOfPart(parent, key);
  }
  if (after) after.key = keys.at(-1) ?? "";
  if (index < 0 || (change.before === undefined && parent.shape === LIST)) {
    if (after) parent.parts.splice(index < 0 ? parent.parts.length : index, 0, after);
    return { after };
  }
  const [before] = parent.parts.splice(index, 1, ...(after ? [after] : []));
  return { before, after };
}

/** A node's state after the steps up to this index, and the changes of its last step. */
function stateAt(node, index) {
  const own = (stepsOfNode.get(node) ?? []).filter((step) => step.index <= index);
  const first = own.findLastIndex((step) => step.state !== undefined);
  if (first < 0) return { changes: [] };
  const holder = { parts: [buildValue(own[first].state)] };
  let changes = [];
  for (const step of own.slice(first)) {
    changes = step.changes.map((change) => ({
      path: change.path,
      ...applyChange(holder, change, step),
    }));
  }
  const isDown = own.slice(first).some((step) => step.action === "crash");
  return { value: holder.parts[0], changes, isDown };
}

/** The state to which a step's changes apply. */
function stateBefore(step) {
  return step.state !== undefined
    ? buildValue(step.state)
    : stateAt(step.node, step.index - 1).value;
}

/** A value in one line, with about `room` characters at most. */
function oneLine(value, room = 120) {
  if (value.shape === SCALAR) return readable(value.text);
  const closing = { "(": ")", "[": "]" }[value.text.at(-1)] ?? "}";
  let line = "";
  for (const part of value.parts) {
    if (line) line += ", ";
    if (line.length >= room) return `${readable(value.text)}${line}…${closing}`;
    const content = oneLine(part, room - line.length);
    const separator = content ? (closing === ")" ? "=" : ": ") : "";
    line += value.shape === LIST ? content : readable(part.key) + separator + content;
  }
  return readable(value.text) + line + (value.text === "(" && value.parts.length === 1 ? "," : "") +
    closing;
}

/** Everything that a search looks at, in lower case. */
function searchText(step) {
  const wordsOf = (
    value,
  ) => (value ? [`${value.key}: ${value.text}`, ...value.parts.flatMap(wordsOf)] : []);
  const words = (list) => wordsOf(buildValue(list));
  step.searchText ??= readable([
    step.node,
    step.input,
    step.forgery,
    ...step.facts,
    ...step.log,
    ...step.specActions,
    ...words(step.message),
    ...step.changes.flatMap((change) => [change.path, ...words(change.after)]),
  ].join(" ")).toLowerCase();
  return step.searchText;
}
