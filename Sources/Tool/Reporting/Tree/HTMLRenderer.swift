extension [Block] {
  /// The blocks as a self-contained page, for any screen width and for print.
  ///
  /// The first block is the answer. Links to the other chapters follow it.
  /// `policy` is a content security policy, and `end` follows the blocks.
  func html(title: String, policy: String? = nil, end: Markup = "") -> String {
    var links: Markup = ""
    for case .group(.chapter(let id, let title), _) in HTMLRenderer.expand(self).dropFirst() {
      links += "<a href='#\(id)'>\(title)</a>"
    }
    var html: Markup = "<!DOCTYPE html><html lang='en'><head><meta charset='utf-8'>"
    if let policy { html += "<meta http-equiv='Content-Security-Policy' content='\(policy)'>" }
    html += "<meta name='viewport' content='width=device-width'><link rel='icon' href='data:,'>"
    html += "<title>\(title)</title><style>\(HTMLRenderer.style)</style></head><body>"
    html += "\(HTMLRenderer.render(Self(prefix(1))))<nav>\(links)</nav>"
    html += "\(HTMLRenderer.render(Self(dropFirst())))\(end)</body></html>"
    return html.text
  }
}

/// Renders blocks as HTML. ``Markup`` escapes all their text.
private enum HTMLRenderer {
  /// Builds the blocks that only a page has.
  static func expand(_ blocks: [Block]) -> [Block] {
    blocks.flatMap { if case .onPage(let build) = $0 { expand(build()) } else { [$0] } }
  }

  static func render(_ blocks: [Block]) -> Markup {
    var html: Markup = ""
    var rows: [Markup] = []
    for block in expand(blocks) + [.gap] {
      // Rows that follow each other share one table.
      if case .row = block {
        rows.append(render(block))
        continue
      }
      if !rows.isEmpty { html += "<div class='scroll'><table class='rows'>\(rows)</table></div>" }
      rows = []
      html.append(render(block))
    }
    return html
  }

  private static func render(_ block: Block) -> Markup {
    switch block {
    case .title(let text): "<h1>\(text)</h1>\n"
    case .paragraph(let text, let emphasis, _):
      text.isEmpty ? "" : "<p class='\(emphasis.rawValue)'>\(text)</p>\n"
    case .lines(let lines): lines.isEmpty ? "" : "<pre>\(lines.map { "\($0)\n" as Markup })</pre>\n"
    case .row(let label, let text):
      text.isEmpty ? "" : "<tr><td>\(label)</td><td>\(text)</td></tr>\n"
    case .table(let table): render(table)
    case .trace(let trace, let height):
      render(
        .section("The steps", isOpen: false),
        [.lines(TracePrinter(trace, indent: 0).lines(fitting: height))])
    case .figure(let figure):
      figure is SpaceTimeDiagram ? "<div class='scroll'>\(figure.markup)</div>" : figure.markup
    case .gap: ""
    case .onPage: render([block])
    case .group(let group, let blocks): render(group, blocks)
    }
  }

  private static func render(_ group: Block.Group, _ blocks: [Block]) -> Markup {
    func fold(_ kind: String, _ title: String, _ isOpen: Bool) -> Markup {
      "<details class='\(kind)'\(isOpen ? " open" : "")><summary>\(title)</summary>\(render(blocks))</details>\n"
    }
    switch group {
    case .chapter(let id, let title):
      let heading: Markup = title.isEmpty ? "" : "<h2>\(title)</h2>"
      return "<section id='\(id)'>\(heading)\(render(blocks))</section>\n"
    case .section(let title, let isOpen): return fold("section", title, isOpen)
    case .item(let line, let isOpen, _): return fold("item", line, isOpen)
    case .indented, .clipped: return render(blocks)
    case .columns:
      return
        "<div class='pair'>\(expand(blocks).map { "<div>\(render($0))</div>" as Markup })</div>\n"
    }
  }

  private static func render(_ table: Table) -> Markup {
    if table.rows.isEmpty { return "" }
    let sides: [Markup] = table.header.map { $0.isRightAligned ? " class='right'" : "" }
    let titles = zip(sides, table.header).map { "<th\($0)>\($1.title)</th>" as Markup }
    let rows = table.rows.map { row -> Markup in
      "<tr>\(zip(sides, row).map { "<td\($0)>\(render($1))</td>" as Markup })</tr>\n"
    }
    let header: Markup = table.hasHeader ? "<thead><tr>\(titles)</tr></thead>" : ""
    return "<div class='scroll'><table>\(header)\(rows)</table></div>\n"
  }

  private static func render(_ cell: Table.Cell) -> Markup {
    if let bar = cell.bar { return "<span class='bar' style='width:\(Int(bar * 120))px'></span>" }
    var html: Markup = "\(cell.text)"
    if let path = cell.jsonPath { html = "<span data-json='\(path)'>\(html)</span>" }
    if let note = cell.note { html = "\(html) <small>\(note)</small>" }
    return cell.emphasis == .none ? html : "<span class='\(cell.emphasis.rawValue)'>\(html)</span>"
  }

  /// Uses the colour-blind-safe Okabe–Ito palette. No meaning depends on colour alone.
  static let style: Markup = """
    :root{color-scheme:light dark;--paper:#fff;--ink:#1b1f24;--dim:#5c6570;--rule:#dde1e6;--tint:#f3f5f7;--blue:#0072b2;--bad:#c24a00}
    @media screen and (prefers-color-scheme:dark){:root{--paper:#14171c;--ink:#e6e9ed;--dim:#9aa4b0;--rule:#333a44;--tint:#1e232b;--blue:#56b4e9;--bad:#ff8f4d}}
    body{font:15px/1.5 system-ui,sans-serif;color:var(--ink);background:var(--paper);max-width:1120px;margin:auto;padding:16px 16px 48px;overflow-wrap:break-word}
    h1{font-size:26px;margin:12px 0}h2{font-size:20px;margin:36px 0 8px;border-bottom:1px solid var(--rule)}
    a{color:var(--blue);margin-right:14px;white-space:nowrap}nav{margin-top:16px}p{margin:8px 0}.bad{color:var(--bad)}
    .met,.unmet{font-size:19px;padding:12px 16px;background:var(--tint);border-left:5px solid var(--blue)}.unmet{border-color:var(--bad)}
    .note{color:var(--dim);font-size:13px}pre{background:var(--tint);padding:10px;margin:8px 0;overflow-x:auto;font-size:13px}
    summary{cursor:pointer;font-weight:600;margin:10px 0}.strong{font-weight:600}
    details details>summary{font-weight:400;margin:4px 0;color:var(--dim)}.item>summary{font-weight:400;margin:2px 0}
    .item>:not(summary){margin:2px 0 2px 18px}details.item[open]>summary{font-weight:600;color:var(--ink)}
    .scroll{overflow-x:auto}.st{max-width:100%;min-width:760px;height:auto}
    table{border-collapse:collapse;margin:8px 0;font-size:14px;font-variant-numeric:tabular-nums}
    th,td{padding:3px 16px 3px 0;text-align:left;border-bottom:1px solid var(--rule)}th{color:var(--dim);font-weight:400}
    td{white-space:nowrap}.rows td+td{white-space:normal}.right{text-align:right}
    .bar{display:inline-block;height:11px;background:var(--blue);print-color-adjust:exact}
    .pair{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(420px,100%),1fr));gap:0 36px}.pair>*{min-width:0}
    figure{margin:8px 0;break-inside:avoid}figcaption{font-size:13px}figcaption span{margin-left:10px;display:inline-block}
    .plot{height:150px;padding:24px 22px 46px 52px}#latency>figure .plot{height:300px}
    #scaling .plot{height:240px}
    .plot>svg{width:100%;height:100%;display:block}figure svg{overflow:visible}
    figure text{font-size:12px;fill:var(--dim)}text.x{text-anchor:middle}text.y{text-anchor:end}.grid{stroke:var(--rule)}
    figure path{fill:none;stroke:currentColor;stroke-width:2;vector-effect:non-scaling-stroke;stroke-linejoin:round}
    figure circle{fill:currentColor}circle.ring{fill:none;stroke:currentColor;stroke-width:2;stroke-dasharray:none}
    .broken{stroke:var(--bad);stroke-width:3}.band{fill:#e69f00;opacity:.2}.whisker{stroke:var(--blue);stroke-width:9;opacity:.3}
    .s0{color:var(--blue)}.s1{color:var(--bad);stroke-dasharray:6 3}.s2{color:#009e73;stroke-dasharray:2 3}
    .s3{color:#cc79a7;stroke-dasharray:9 3 2 3}.s4{color:#e69f00;stroke-dasharray:12 4}.s5{color:var(--ink);stroke-dasharray:4 6}.s6{color:var(--dim)}
    #modes .plot{padding-left:76px}#modes .clip{overflow:hidden}#modes text.in{fill:#000;font-size:11px;pointer-events:none}
    .m0{fill:#56b4e9}.m1{fill:#f08040}.m2{fill:#3cc39b}.m3{fill:#dd9cc1}.m4{fill:#f0e442}.m5{fill:#b9a6f5}.down{fill:#a3abb5}.mixed{fill:#c9b08a}
    .bound{color:var(--ink)}.bound path{stroke-width:1}.bound text{fill:var(--ink);font-size:11px;paint-order:stroke;stroke:var(--paper);stroke-width:3px}.open{stroke-dasharray:none}
    .plot{position:relative}.tips{position:absolute;inset:24px 22px 46px 52px}#modes .tips{left:76px}.tips i{position:absolute;height:100%}
    .tips i:hover{background:#8883}.tips span{display:none;position:absolute;z-index:1;top:0;left:100%;padding:4px 8px;font:12px/1.4 system-ui,sans-serif;white-space:nowrap;background:var(--paper);border:1px solid var(--dim);pointer-events:none}
    .tips i:hover span{display:block}.tips .late span{left:auto;right:100%}
    small{font-size:12px;color:var(--dim)}.bad small{color:inherit;font-weight:600;display:block}.right small{display:block}
    .lane{font-size:13px;margin-top:4px}.track{position:relative;height:9px;background:var(--tint);print-color-adjust:exact}
    .track i{position:absolute;height:100%;background:#e69f00;box-sizing:border-box}.track.outage i{background:var(--bad)}.track.load{height:30px}.track.load i{background:var(--blue);border-right:1px solid var(--paper)}
    .ticks{position:relative;height:20px;font-size:12px;color:var(--dim)}.ticks i{position:absolute;font-style:normal;transform:translateX(-50%);white-space:nowrap}.lanes{padding:0 14px 0 8px}
    #answer h1{margin:0 0 8px}#answer p{margin:6px 0}#answer .rows td{padding-block:2px}.rows td:first-child{vertical-align:top;color:var(--dim)}
    @media (max-width:900px){.clip{display:none}}
    @media (max-width:600px){td:first-child{white-space:normal}th,td{padding-right:8px;font-size:13px}#answer small{display:block}.met,.unmet{font-size:17px}}
    @media print{body{font-size:13px;padding:0}pre{white-space:pre-wrap}nav,.tips{display:none}.scroll{overflow:visible}.st{min-width:0}h2,summary{break-after:avoid}
    table{font-size:11px}th,td{padding-right:8px}td:first-child{white-space:normal}small{font-size:10px;display:block}tr{break-inside:avoid}#diagram{break-before:page}.pair{grid-template-columns:1fr 1fr;gap:0 16px}.met,.unmet{font-size:16px;print-color-adjust:exact}}
    """
}
