// The panel beside the diagram: the selected step, or all nodes at that moment.

const stepLink = (step, text = `step ${step.number}`) =>
  element("a", { href: addressOf(step) }, text);
const heading = (text) => element("h3", {}, text);
const lines = (
  title,
  items,
) => (items.length > 0
  ? [heading(title), element("ul", {}, items.map((item) => element("li", {}, item)))]
  : []);

// The paths that the reader has opened or closed. They stay so from step to step.
const openPaths = new Map();

/** The parts of a value. Each links to the step that last changed it. */
function tree(value, path, selected) {
  if (value.shape === SCALAR) return element("div", { className: "tree" }, readable(value.text));
  // A container with one part would only add a click.
  while (
    value.parts.length === 1 && value.shape !== LIST && value.parts[0].parts.length > 0 &&
    !path.includes("\n")
  ) {
    value = value.parts[0];
  }
  const parts = value.parts.map((part, index) => {
    const key = value.shape === LIST ? `${index}` : part.key;
    const [place, preview] = [`${path}\n${key}`, oneLine(part)];
    const className = part.writer && part.writer === selected ? "changed" : "";
    const content = [
      part.writer &&
      Object.assign(stepLink(part.writer, `#${part.writer.number}`), {
        title: "the step that last changed this",
      }),
      span("key", readable(key) + (preview ? ": " : "")),
      span("preview", preview),
    ];
    if (part.parts.length === 0) return element("div", { className }, content);
    const fold = element(
      "details",
      {},
      element("summary", { className, onclick: () => openPaths.set(place, !fold.open) }, content),
    );
    const fill = () =>
      fold.open && fold.children.length === 1 && fold.append(tree(part, place, selected));
    Object.assign(fold, { open: openPaths.get(place) ?? false, ontoggle: fill });
    fill();
    return fold;
  });
  return element("div", { className: "tree" }, parts.length > 0 ? parts : oneLine(value));
}

function changeTable(changes) {
  const cell = (value, absent) =>
    element("td", {}, value ? oneLine(value) || "present" : span("dim", absent));
  const breakable = (path) => path.split(/(?=[.[])/).flatMap((piece) => [piece, element("wbr")]);
  const rows = changes.map(({ path, before, after }) => {
    const looksEqual = before && after && oneLine(before) === oneLine(after);
    const second = looksEqual
      ? cell(undefined, "changed where this line is cut, or in its type")
      : cell(after, "removed");
    return element(
      "tr",
      {},
      element("td", {}, breakable(readable(path) || "the state")),
      cell(before, "absent"),
      second,
    );
  });
  const titles = ["field", "before", "after"].map((title) => element("th", {}, title));
  return element("table", { id: "changes" }, element("tr", {}, titles), rows);
}

function section(title, isOpen, build) {
  const fold = element(
    "details",
    {},
    element("summary", { onclick: () => openPaths.set(title, !fold.open) }, title),
  );
  const fill = () => fold.open && fold.children.length === 1 && fold.append(build());
  Object.assign(fold, { className: "part", open: openPaths.get(title) ?? isOpen, ontoggle: fill });
  fill();
  return fold;
}

const valueText = (reference) => oneLine(buildValue(reference), 300);

function sendText({ label, to, message, forged, original, withheld }) {
  const remark = withheld ? " (withheld)" : forged ? ` (forged or delayed by ${forged})` : "";
  return readable(`${label} to ${to.join(", ")}${remark}: `) + valueText(message) +
    (original === undefined || original === message ? "" : `\nhonest: ${valueText(original)}`);
}

function stepPanel(step) {
  const { value, changes, isDown } = stateAt(step.node, step.index);
  const message = buildValue(step.message);
  const before = step.action === "start" ? undefined : stateBefore(step);
  const effects = step.effects.slice(0, 20).map((
    effect,
  ) => [stepLink(effect), readable(` ${effect.node}: ${effect.input}`)]);
  const dropped = step.dropped.map(({ label, to, reason }) =>
    readable(`${label} to ${to} is dropped: ${reason}`)
  );
  return [
    element(
      "h2",
      {},
      readable(`Step ${step.number}: ${step.node}`),
      hasClock && span("dim", ` at ${timeText(step)}`),
    ),
    element("p", {}, readable(step.input), step.origin && [", caused by ", stepLink(step.origin)]),
    step.forgery &&
    element("p", { className: "bad" }, readable(`This message is ${step.forgery}.`)),
    lines("TLA+ actions", step.specActions.map(readable)),
    lines("Facts", step.facts.map(readable)),
    lines("Log", step.log.map(readable)),
    message && section("Message", true, () => tree(message, "message")),
    lines("Sends", step.sends.map(sendText)),
    lines(
      "Begins to write",
      step.writes.map(({ store, record }) => `${readable(store)}: ${valueText(record)}`),
    ),
    changes.length > 0 && section("Changes", true, () => changeTable(changes)),
    lines("Leads to", [...effects, ...dropped]),
    before && section("State before", false, () => tree(before, "state", step)),
    value && !isDown && section("State after", true, () => tree(value, "state", step)),
  ];
}

function nodesPanel(step) {
  const content = (node) => {
    const { value, isDown } = stateAt(node, step.index);
    return value && !isDown
      ? tree(value, "state", step)
      : span("dim", isDown ? "It is down." : "This page has no state of it yet.");
  };
  const folds = nodes.map((node) =>
    section(readable(node), nodes.length <= 12, () => content(node))
  );
  return [element("h2", {}, `All nodes after step ${step.number}`), folds];
}
