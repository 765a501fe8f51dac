// The run and the nodes' states. ViewerData.swift writes the data.
//
// The page joins the scripts of this folder in the order of their names.
"use strict";

const SCALAR = 0;
const LIST = 1;

const data = JSON.parse(document.getElementById("run").textContent);
const texts = (list) => data.lists[list].map((index) => data.texts[index]);

function groups(items, size = 3) {
  const found = [];
  for (let at = 0; at < items.length; at += size) found.push(items.slice(at, at + size));
  return found;
}

/** Names or shortens hashes, and escapes characters that could hide or reorder text. */
function readable(text) {
  const name = (hash) => (Object.hasOwn(data.names, hash) ? data.names[hash] : `${hash}…`);
  const isNumber = (digits) => /0{8}|^\d{24,}…?$/.test(digits);
  return text
    .replace(
      /(?<![0-9a-f])([0-9a-f]{12})(?:[0-9a-f]{12,}…?|…+)/g,
      (digits, hash) => (isNumber(digits) ? digits : name(hash)),
    )
    .replace(/(?<=: )[0-9a-f]{12}(?=[,)])/g, (hash) => data.names[hash] ?? hash)
    .replace(/[\p{Cc}\p{Cf}]/gu, (character) => `\\u{${character.codePointAt(0).toString(16)}}`);
}

/** Swift prints the types in a fact with their module. */
const withoutModules = (fact) => fact.replace(/(?<=\(|: )(?:[A-Z]\w*\.)+(?=[A-Z]\w*\()/g, "");

const steps = data.steps.map((fields, index) => {
  const [number, time, originNumber, round, isPartitioned] = fields;
  const [node, action, from, label, input, forgery] = fields.slice(5, 11).map((at) =>
    data.texts[at]
  );
  const [facts, log, dropped, changes, state, message, actions] = fields.slice(11);
  return {
    index,
    number,
    time,
    originNumber,
    round,
    isPartitioned,
    node,
    action,
    from,
    label,
    input,
    forgery,
    state,
    message,
    facts: texts(facts).map(withoutModules),
    log: texts(log),
    specActions: texts(actions),
    dropped: groups(texts(dropped)).map(([label, to, reason]) => ({ label, to, reason })),
    changes: groups(data.lists[changes], 4).map(([path, keys, value, isAddition]) => ({
      path: data.texts[path],
      keys,
      value,
      isAddition,
    })),
    isViolating: data.violating.includes(number),
    effects: [],
  };
});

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

/** Builds a value, or nothing for an empty list. `writer` is the last step that changed a part. */
function buildValue(reference, writer, key = "") {
  if (reference < 0) {
    return { key, text: data.texts[-1 - reference], shape: SCALAR, parts: [], writer };
  }
  const [shape, text, ...rest] = data.lists[reference];
  if (shape === undefined) return undefined;
  const parts = groups(rest, 2).map(([name, part]) => buildValue(part, writer, data.texts[name]));
  return { key, text: data.texts[text], shape, parts, writer };
}

const indexOfPart = (
  value,
  key,
) => (value.shape === LIST ? Number(key) : value.parts.findIndex((part) => part.key === key));

/** Applies one change to `holder.parts[0]`, and returns the old and the new value. */
function applyChange(holder, change, step) {
  const [keys, after] = [texts(change.keys), buildValue(change.value, step)];
  let [parent, index] = [holder, 0];
  for (const key of keys) {
    parent = parent.parts[index];
    if (!parent) return { after };
    parent.writer = step;
    index = indexOfPart(parent, key);
  }
  if (after) after.key = keys.at(-1) ?? "";
  if (index < 0 || (change.isAddition && parent.shape === LIST)) {
    if (after) parent.parts.splice(index < 0 ? parent.parts.length : index, 0, after);
    return { after };
  }
  const [before] = parent.parts.splice(index, 1, ...(after ? [after] : []));
  return { before, after };
}

/** A node's state after the steps up to this index, and the changes of its last step. */
function stateAt(node, index) {
  const own = (stepsOfNode.get(node) ?? []).filter((step) => step.index <= index);
  const first = own.findLastIndex((step) => data.lists[step.state].length > 0);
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
  return data.lists[step.state].length > 0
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
    ...step.changes.flatMap((change) => [change.path, ...words(change.value)]),
  ].join(" ")).toLowerCase();
  return step.searchText;
}
