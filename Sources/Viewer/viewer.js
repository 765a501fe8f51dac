// The controls, the keyboard and the address.

/** Turns "step 12" and "steps 3..9" in the verdict into links, and returns those steps. */
function linkSteps(root) {
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const [found, linked] = [[], []];
  while (walker.nextNode()) found.push(walker.currentNode);
  for (const text of found) {
    text.replaceWith(
      ...text.data.split(/(?<=\b(?:steps?|lines?) (?:\d+\.\.)?)(\d+(?:,\d{3})*)\b/).map(
        (piece, index) => {
          const step = index % 2 === 1 && stepByNumber.get(Number(piece.replaceAll(",", "")));
          if (step) linked.push(step);
          return step ? stepLink(step, piece) : piece;
        },
      ),
    );
  }
  return linked;
}

function menu(id, all, names) {
  const options = names.map((name) => element("option", { value: name }, readable(name)));
  return element("select", { id, ariaLabel: all }, element("option", { value: "" }, all), options);
}

function startViewer() {
  const linked = linkSteps(document.getElementById("answer"));
  // A stall opens where progress ended.
  const first = stepByNumber.get(data.opening ?? data.violating.at(-1)) ?? loopStart ?? linked[0] ??
    steps.at(-1);
  let selected = first;
  let [past, shown, matches] = [undefined, steps, []];

  const types = [
    ...new Set(
      steps.filter((step) => step.from || step.node === "model").map((step) => step.label),
    ),
  ].sort();
  const [node, type] = [menu("node", "all nodes", nodes), menu("type", "all types", types)];
  const search = element("input", {
    id: "search",
    type: "search",
    placeholder: "Search",
    ariaLabel: "Search",
  });
  const onlyPast = element("input", { id: "past", type: "checkbox" });
  const allNodes = element("input", { id: "all", type: "checkbox" });
  const [pastText, status] = [element("span"), element("span", { id: "status", role: "status" })];
  const panel = element("aside", { id: "panel" });
  const diagram = new Diagram(select);
  const button = (text, title, by) =>
    element("button", { title, ariaLabel: title, onclick: () => move(shown, by) }, text);
  const controls = element(
    "div",
    { id: "controls" },
    button("↑", "Previous step", -1),
    button("↓", "Next step", 1),
    node,
    type,
    search,
    element("label", {}, onlyPast, pastText),
    element("label", {}, allNodes, " state of all nodes"),
    status,
  );
  document.body.append(element("main", {}, controls, diagram.root, panel));

  function update() {
    const query = search.value.trim().toLowerCase();
    const passes = (step) =>
      (!past || past.steps.has(step)) && (!type.value || step.label === type.value) &&
      (!node.value || step.node === node.value || step.from === node.value);
    shown = steps.filter((step) => step === selected || passes(step));
    matches = query ? shown.filter((step) => searchText(step).includes(query)) : [];
    pastText.textContent = ` only the causal past of step ${(past?.last ?? selected).number}`;
    status.textContent = `${shown.length} of ${steps.length} steps` +
      (query ? `, ${matches.length} found; Enter selects the next` : "");
    panel.replaceChildren(
      ...(allNodes.checked ? nodesPanel : stepPanel)(selected).flat().filter(Boolean),
    );
    diagram.show(shown, selected, new Set(matches));
    diagram.reveal();
  }

  function select(step) {
    selected = step;
    history.replaceState(null, "", addressOf(step));
    update();
  }

  function move(among, by) {
    const next = by > 0
      ? among.find((step) => step.index > selected.index)
      : among.findLast((step) => step.index < selected.index);
    const wrapped = among === matches ? among.at(by > 0 ? 0 : -1) : undefined;
    if (next ?? wrapped) select(next ?? wrapped);
  }

  function followAddress() {
    const [, number, position] = /^#step=(\d+)(?:\.(\d+))?$/.exec(location.hash) ?? [];
    selected = steps[position] ?? stepByNumber.get(Number(number)) ?? first;
    update();
  }

  onlyPast.onchange = () => {
    past = onlyPast.checked ? { last: selected, steps: causalPast(selected) } : undefined;
    update();
  };
  node.onchange =
    type.onchange =
    allNodes.onchange =
    search.oninput =
      update;
  search.addEventListener(
    "keydown",
    (event) => event.key === "Enter" && move(matches, event.shiftKey ? -1 : 1),
  );
  addEventListener("keydown", (event) => {
    const by = { ArrowUp: -1, ArrowLeft: -1, ArrowDown: 1, ArrowRight: 1 }[event.key];
    if (!by || event.altKey || event.metaKey || [search, node, type].includes(event.target)) return;
    event.preventDefault();
    move(shown, by);
  });
  addEventListener("hashchange", followAddress);
  addEventListener("resize", () => diagram.layOut());
  followAddress();
}

if (steps.length > 0) startViewer();
