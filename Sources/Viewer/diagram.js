// The space-time diagram. Time runs down, and each step has a row. Only the rows in view exist.

const ROW = 22;
const FAULTS = new Set([
  "crash",
  "cut",
  "heal",
  "heal core",
  "pause",
  "resume",
  "pause a task",
  "resume a task",
  "reset",
  "drop",
  "failed",
]);

/** Makes an element. Strings become text, so nothing from a node is ever parsed as HTML. */
function element(tag, properties, ...children) {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children.flat().filter(Boolean));
  return made;
}

function shape(tag, attributes) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  return made;
}

const span = (className, text) => element("span", { className }, text);
const hasClock = steps.some((step) => step.time > 0);
const timeText = (step) =>
  `${(step.time / 1000).toLocaleString("en", { minimumFractionDigits: 3 })} ms`;
const loopStart = data.stem === null ? undefined : steps.find((step) => step.number > data.stem);

/** Whether a step is a tick or an acknowledged write that emits nothing. */
function isRoutine(step) {
  const isMarked = step.isViolating || step.beginsRound ||
    (loopStart && step.index >= loopStart.index);
  return ["timer", "stored", "tick"].includes(step.action) && !isMarked &&
    step.facts.length + step.log.length === 0;
}

class Diagram {
  constructor(onSelect) {
    this.onSelect = onSelect;
    this.unfolded = new Set();
    this.heading = element("div", { className: "heading" });
    this.canvas = element("div", { className: "canvas" });
    this.root = element(
      "div",
      { id: "diagram", tabIndex: 0, onscroll: () => this.draw() },
      this.heading,
      this.canvas,
    );
  }

  /** Shows these steps. A row is one step, or a folded run of routine steps. */
  show(shown, selected, matches) {
    Object.assign(this, { shown, selected, matches, rows: [] });
    const folds = (step) =>
      isRoutine(step) && step !== selected && !this.unfolded.has(step) && !matches.has(step);
    for (let at = 0; at < shown.length;) {
      let end = at;
      while (end < shown.length && folds(shown[end])) end++;
      this.rows.push(shown.slice(at, at = end - at >= 3 ? end : at + 1));
    }
    this.rowOf = new Map(this.rows.flatMap((row, position) => row.map((step) => [step, position])));
    // A message whose sending is hidden starts between the rows around it.
    let last = -1;
    this.heights = steps.map((step) =>
      (this.rowOf.has(step) ? (last = this.rowOf.get(step)) + 0.5 : last + 1) * ROW
    );
    this.canvas.style.height = `${(this.rows.length + 1) * ROW}px`;
    this.layOut();
  }

  layOut() {
    const width = this.root.clientWidth;
    this.left = hasClock && width > 600 ? 164 : 56;
    this.spacing = Math.max(
      16,
      Math.min(70, Math.floor((width * (width > 600 ? 0.24 : 0.32)) / Math.max(nodes.length, 1))),
    );
    this.lanes = new Map(
      nodes.map((node, index) => [node, this.left + (index + 0.5) * this.spacing]),
    );
    this.right = this.left + nodes.length * this.spacing + 8;
    this.root.style.setProperty("--labels", `${this.right}px`);
    this.root.style.setProperty("--time", this.left > 56 ? "block" : "none");
    this.heading.replaceChildren(...nodes.map((node) => {
      const short = node.length * 7 > this.spacing ? node.replace(/^(\S)\S* /, "$1") : node;
      const name = element("span", { title: readable(node) }, readable(short));
      Object.assign(name.style, {
        left: `${this.lanes.get(node) - this.spacing / 2}px`,
        width: `${this.spacing}px`,
      });
      return name;
    }));
    this.draw();
  }

  /** Scrolls only if the selected step is out of view. */
  reveal() {
    const top = this.heights[this.selected.index];
    const { scrollTop, clientHeight } = this.root;
    if (top < scrollTop + ROW || top > scrollTop + clientHeight - 2 * ROW) {
      this.root.scrollTop = top - clientHeight / 2;
    }
    this.draw();
  }

  draw() {
    const first = Math.max(0, Math.floor(this.root.scrollTop / ROW) - 4);
    const rows = this.rows.slice(first, first + Math.ceil(this.root.clientHeight / ROW) + 8);
    const [top, height] = [first * ROW, rows.length * ROW];
    const picture = shape("svg", {
      width: this.right,
      height,
      viewBox: `0 ${top} ${this.right} ${height}`,
      "aria-hidden": true,
    });
    picture.style.top = `${top}px`;
    for (const x of this.lanes.values()) {
      picture.append(shape("path", { class: "life", d: `M${x} ${top}v${height}` }));
    }
    for (const step of this.shown) {
      const start = step.origin
        ? this.heights[step.origin.index]
        : this.heights[step.index] - ROW / 2;
      if (start <= top + height && this.heights[step.index] >= top) {
        picture.append(...this.arrows(step, start));
      }
    }
    picture.append(...rows.flat().flatMap((step) => this.mark(step)));
    this.canvas.replaceChildren(
      ...rows.map((row, offset) => this.row(row, first + offset)),
      picture,
    );
  }

  arrows(step, start) {
    const [x, y] = [this.lanes.get(step.node), this.heights[step.index]];
    if (x === undefined) return [];
    const lost = step.dropped.map(({ to }) => {
      const end = x + (this.lanes.get(to) - x) * 0.8;
      return shape("path", { class: "lost", d: `M${x} ${y}L${end} ${y + 9}m-2 -2l4 4m0 -4l-4 4` });
    });
    if (step.action === "return") {
      return [shape("path", { class: "operation", d: `M${x} ${start}V${y}` })];
    }
    if (!step.from) return lost;
    // Under Twins, only the sending step identifies which copy of the node was the sender.
    const from = this.lanes.get(step.origin?.node ?? step.from) ?? x;
    const isActive = step === this.selected || step.origin === this.selected;
    const kind = `${step.action === "drop" ? "lost" : step.forgery ? "forged" : "message"} ${
      isActive ? "active" : ""
    }`;
    const line = from === x
      ? `M${x} ${start}Q${x + 12} ${(start + y) / 2} ${x} ${y}`
      : `M${from} ${start}L${x} ${y}`;
    return [...lost, shape("path", { class: kind, d: line })];
  }

  mark(step) {
    const [x, y] = [this.lanes.get(step.node), this.heights[step.index]];
    if (x === undefined) return [];
    if (step.action === "crash") {
      return shape("path", { class: "crash", d: `M${x - 5} ${y - 5}l10 10m0 -10l-10 10` });
    }
    const radius = step.isViolating ? 6 : step.facts.length > 0 ? 4 : 2.5;
    return shape("circle", { class: step.isViolating ? "violating" : "", cx: x, cy: y, r: radius });
  }

  row(own, position) {
    const step = own[0];
    const states = {
      selected: step === this.selected,
      violating: step.isViolating,
      match: this.matches.has(step),
      partitioned: step.isPartitioned,
      loop: loopStart && step.index >= loopStart.index,
      fold: own.length > 1,
    };
    const row = element(
      "div",
      {
        className: `row ${Object.keys(states).filter((name) => states[name]).join(" ")}`,
        onclick: () => this.click(own),
      },
      span("number", `${step.number}`),
      hasClock && span("time", timeText(step)),
      element(
        "span",
        { className: "label" },
        own.length > 1 ? `▸ ${own.length} timers and writes` : this.label(step),
      ),
    );
    row.style.top = `${position * ROW}px`;
    return row;
  }

  label(step) {
    const changes = step.node === "model"
      ? []
      : step.changes.slice(0, 4).map(({ path }) => path.split(".").slice(-2).join("."));
    const details = [...step.facts, ...step.log];
    // The arrow shows the sender, and the panel the whole path.
    const input = step.from ? step.input.replace(` from ${step.from}`, "") : step.input;
    return [
      step === loopStart && span("badge", "loop starts"),
      step.index > 0 && step.number > steps[step.index - 1].number + 1 && step.node !== "model" &&
      hasClock &&
      span("badge", `${step.number - steps[step.index - 1].number - 1} left out`),
      step.beginsRound && span("badge", "new view"),
      step.forgery &&
      span(
        "badge bad",
        step.forgery.includes("corrupted")
          ? "corrupted"
          : step.forgery.includes("forged")
          ? "forged"
          : "Byzantine",
      ),
      span(FAULTS.has(step.action) ? "input fault" : "input", readable(input)),
      span(
        details.length > 0 ? "facts" : "changes",
        readable((details.length > 0 ? details : changes).join("; ")),
      ),
    ];
  }

  click(own) {
    if (own.length > 1) { for (const step of own) this.unfolded.add(step); }
    this.onSelect(own[0]);
  }
}
