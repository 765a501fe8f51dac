// The layouts of the records. A test compares today's with the types.
extension RecordFormat {
  static let currentLayout = """
    struct CaseAccount runs:UInt64 exercised:[String] vacuous:[String] listed:[ListedFault]
      kinds:[String] refused:[Requirement] hasFailure:Bool hasRequest:Bool hasMissedRequest:Bool
      hasAnswer:Bool total:CaseAccount.Outcomes best:CaseAccount.Outcomes sightings:[Sighting]
      hasFault:Bool hasFaultInService:Bool
    struct CaseAccount.Outcomes answered:UInt64 unreached:UInt64
    struct CaseReport name:String values:[ScenarioFieldValue] point:SweepPoint position:Int
      samples:[SeedPerformance] seedGroupPercentiles:[[UInt64]] runs:UInt64
      endings:[CaseReport.EndReasonCount] properties:[PropertySummary] specs:[SpecResult]
      figures:[MetricCheckResult] paper:[PaperFigureResult] loadModel:String faultScope:FaultScope
      setup:CaseSetup? measured:Measurements drawn:[ScenarioFieldValue]
      computed:[ScenarioFieldValue] defaults:[ScenarioFieldValue] listedSeeds:[SeedSummary]
      distinctDigests:UInt64 digest:String replay:String traps:[RuntimeFailure]
      agreesWithRealSignatures:Bool? gaps:[Requirement] gapsOfFewSeeds:[String]
      unmatchedPatterns:[String] checksOnlySafety:Bool leadsWithMismatch:Bool isUnconfirmed:Bool
    struct CaseReport.EndReasonCount ending:RunRecord.EndReason runs:UInt64
    struct CaseSetup system:String nodes:[CaseSetup.Nodes] regions:[CaseSetup.Region] replicas:Int
      quorum:Int stake:[Int] clients:Int loads:[String] stages:[CaseSetup.Stage] hardware:String
      computesInNoTime:Bool network:String duration:Ticks warmup:Ticks
      faults:[CaseSetup.PlannedFault] stretches:[CaseSetup.Stretch] otherFaults:[String]
      drawn:[String]
    struct CaseSetup.Nodes singular:String plural:String count:Int stake:Int?
    struct CaseSetup.PlannedFault window:FaultWindow text:String
    struct CaseSetup.Region name:String nodes:[CaseSetup.Nodes]
    struct CaseSetup.Stage name:String from:Ticks until:Ticks first:UInt64 last:UInt64
    struct CaseSetup.Stretch from:Ticks until:Ticks connectedReplicas:Int
      faultsOfReplicas:[FaultWindow] isolatedClients:Int faultsOfClients:[FaultWindow]
    struct CaseTotals traps:[RuntimeFailure] agreesWithRealSignatures:Bool? measured:Measurements
      account:CaseAccount tallies:[VerdictAccumulator] specs:[SpecResult] seeds:[SeedSummary]
      excusedSeeds:[UInt64] missedCounts:[MissedCount] seedGroupLatencies:[Histogram]
    struct CausalHistory.DirectCauses previous:UInt64 origin:UInt64
    struct CausalPast steps:[TraceEntry] violating:[UInt64] events:UInt64 noEffectCount:UInt64
      truncatedCount:UInt64
    struct ChildFailure kind:ChildFailure.Kind summary:String details:[String]
    enum ChildFailure.Kind exited timedOut invalid undescribed nondeterministic
    struct DistinctFailure violation:Violation firstSeed:UInt64 count:UInt64 replay:String
    struct FaultScope assumes:String beyond:[String] untried:[String] causeOfStall:String?
      unseen:[String]
    struct FaultStatistics kind:String requested:UInt64 injected:UInt64 effective:UInt64
    struct FaultWindow kind:String nodes:String from:Ticks until:Ticks recovery:Ticks?
      longestGap:Ticks? isGapOpen:Bool
    struct FigureRange name:String lowest:UInt64 highest:UInt64 runs:UInt64
    struct FileDigests folder:String files:[FileDigests.File]
    struct FileDigests.File path:String digest:String
    struct HuntRecord settings:HuntRecord.Settings command:[String] part:Shard.Part? code:String
      loaded:FileDigests state:HuntState resumePoint:HuntState?
    struct HuntRecord.Settings seed:UInt64 words:[String] strategies:[String] budget:Int
      bugs:String?
    struct HuntReport scenario:String settings:[String] bugFolder:String?
      bugFiles:[HuntReport.BugFile] faultScopes:[FaultScope] specTexts:[String]
      strategies:[HuntReport.Strategy] skipped:[HuntReport.Skipped]
      violations:[HuntReport.Violation] unsavedFailures:UInt64 knownPanicRuns:UInt64
      lostProcesses:Int firstRefusal:String? coverage:HuntReport.Coverage continuedRuns:UInt64
      safetyRuns:UInt64 smallRuns:UInt64 replicasOfSmallRuns:Int? auditedRuns:UInt64 cpuUs:UInt64?
      isInterrupted:Bool casesOfOnlySafety:[String] excusedFaults:[String] gaps:[Requirement]
      ignoredFacts:String? taskPauseRuns:UInt64 spinPlaces:[String] lacks:[String]
      progress:ProgressBound? childFailure:RuntimeFailure?
    struct HuntReport.Bug symptom:Symptom needs:[String]
    struct HuntReport.BugFile path:String bug:HuntReport.Bug isKnown:Bool hasFailed:Bool
    struct HuntReport.Skipped name:String reason:String
    struct HuntReport.Strategy name:String runs:UInt64 failed:UInt64 reachedLimit:UInt64
      refused:UInt64
    struct HuntReport.Violation symptom:Symptom explanation:String meaning:String panic:TraceEntry?
      scenario:String? seed:UInt64? cause:String? needs:[String] keepsOwnFaults:Bool
      replayFailure:String? runs:UInt64 firstRun:UInt64 strategy:String caseName:String
      isInSmallWorld:Bool name:String file:String? isKnown:Bool saved:String? original:String?
      replay:String? steps:UInt64? shrinking:String
    struct HuntState report:HuntReport next:UInt64 milliseconds:UInt64 work:WorkShares.Counts
      failedRuns:UInt64 accounts:[CaseAccount] doubts:[Requirement] undecided:[String]
    struct LatencyRecord stage:String histogram:Histogram unfinished:Histogram
    struct LatencyTimeline name:String series:TimeSeries
    struct ListedFault name:String kind:String path:String isInjected:Bool hasActed:Bool runs:UInt64
    struct Measurements events:UInt64 virtualUs:UInt64 latencies:[LatencyRecord] load:RequestCounts
      faults:[FaultStatistics] ignoredNodes:[String] spinPlaces:[String] lacks:[String]
      excusedPanic:String? progress:ProgressBound? standstill:String? skippedSteps:String?
      messages:MessageStatistics crypto:SignatureCounts longestQueue:UInt64 memory:MemoryUsage
      series:TimeSeries throughput:Throughput idleFrom:Ticks activeUs:UInt64 completingStage:UInt64
      details:[LatencyRecord] decisionStage:String? phases:[NamedCount] decisions:UInt64
      refusals:[NamedCount] counters:[NamedCount] busy:[NamedCount] clientResources:[String]
      windows:[FaultWindow]? ranges:[FigureRange] modes:ModeHistory? history:MetricHistory?
      outage:Outage? endsInOutage:Bool parts:[RunPart] timelines:[LatencyTimeline]
    struct MemoryUsage peak:UInt64 quarters:[UInt64] history:UInt64 stores:OrderedMap<String+UInt64>
    struct MessageStatistics sent:UInt64 delivered:UInt64 drops:[UInt64] duplicated:UInt64
      bytes:UInt64 byType:[MessageStatistics.MessageTypeCounts]
    enum MessageStatistics.DropReason partition loss crash twin corruption schedule connection
    struct MessageStatistics.MessageTypeCounts label:String sent:UInt64 delivered:UInt64
      bytes:UInt64
    enum MetricBound equal:UInt64,UInt64 atLeast:UInt64 atMost:UInt64 above:UInt64 below:UInt64
    struct MetricCheckResult name:String unit:String value:UInt64? limit:MetricBound isMet:Bool
      isLowerBound:Bool isUndecided:Bool hasFewSamples:Bool seed:UInt64?
    struct MetricHistory seed:UInt64 until:Ticks counters:[MetricHistory.Curve]
      gauges:[MetricHistory.Curve]
    struct MetricHistory.Curve name:String widthUs:UInt64 windows:[MetricHistory.Extremes?]
      last:UInt64?
    struct MetricHistory.Extremes lowest:UInt64 highest:UInt64
    struct MissedCount name:String seed:UInt64 value:UInt64
    struct ModeHistory seed:UInt64 until:Ticks bands:[ModeHistory.Band]
    struct ModeHistory.Band node:String isByzantine:Bool spans:[ModeHistory.Span]
    struct ModeHistory.Span from:Ticks state:ModeHistory.State
    enum ModeHistory.State mode:String down unreported mixed
    struct MonitorResult verdict:Verdict violation:Violation? obligation:String?
      pendingSince:UInt64? isDoubt:Bool
    struct NamedCount name:String node:String value:UInt64
    struct NamedDigest hex:String noun:String symbol:String
    struct OrderedMap<String+UInt64> storage:[OrderedMap<String+UInt64>.Element]
    struct OrderedMap<String+UInt64>.Element key:String value:UInt64
    struct Outage from:Ticks until:Ticks isOpen:Bool
    enum OverallResult met inconclusive unmet
    struct PaperFigure name:String unit:String says:MetricBound source:String quote:String?
      mark:PaperFigure.Mark why:String
    enum PaperFigure.Mark chosen emerges contradicted
    struct PaperFigureResult figure:PaperFigure check:MetricCheckResult
    struct PlantedBugReport caseName:String overrides:String seed:UInt64? property:String?
      replay:String
    struct ProgressBound settle:UInt64 duration:Ticks base:Ticks needed:Ticks isMet:Bool
      steadyProperties:[String]
    struct PropertySummary name:String meaning:String tla:String? verdict:Verdict
      expectation:VerdictExpectation violations:UInt64 firstSeed:UInt64? result:MonitorResult
      failures:[DistinctFailure] past:CausalPast? replay:String?
    struct RequestCounts offered:UInt64 admitted:UInt64 completed:UInt64 rejected:UInt64
      unfinished:UInt64 missed:UInt64 errors:UInt64
    struct Requirement subject:String result:OverallResult reason:String path:String?
    struct ResultRecord content:ResultRecord.Content plan:RunPlan
    enum ResultRecord.Content plan:[String],[String]? result:RunReport shard:Shard hunt:HuntRecord
    struct RunPart name:String kind:RunPart.Kind from:Ticks until:Ticks runs:UInt64 time:Ticks
      completed:UInt64 rejected:UInt64 unfinished:UInt64 peak:Ticks busy:[NamedCount]
    enum RunPart.Kind before during after stage group region request
    struct RunPlan source:ScenarioSource outline:RunReport caseCount:Int
    enum RunRecord.EndReason quiet duration schedule eventLimit timeLimit memoryLimit nodeFailure
      violation
    struct RunReport scenario:String about:String reference:String scenarioDigest:String
      variant:String settings:[String] crypto:String seeds:SeedRange verified:UInt64
      mismatches:UInt64 cases:[CaseReport] canaries:[PlantedBugReport] scaling:[ScalingCurve]
      hasFailedFast:Bool isInterrupted:Bool missing:[String] gaps:[Requirement] furtherSeeds:Int?
    struct RuntimeFailure seed:UInt64 event:TraceEntry? replay:String child:ChildFailure?
      message:String? places:[String]
    struct ScalingCurve name:String against:String law:ScalingLaw points:[ScalingCurve.Point]
      replay:String
    struct ScalingCurve.Point size:UInt64 whole:UInt64? thousandths:UInt16 isUndecided:Bool
      caseName:String
    struct ScalingLaw figure:String unit:String lowest:Int64? highest:Int64?
      paper:ScalingLaw.Growth?
    enum ScalingLaw.Growth constant logarithmic linear linearithmic quadratic
    struct ScenarioFieldValue path:String value:String
    struct ScenarioSource reference:String text:[UInt8] tables:[ScenarioSource.ReferencedFile]
      settings:[Setting] caseName:String? crypto:String? checksSpecs:Bool
    struct ScenarioSource.ReferencedFile name:String bytes:[UInt8]
    struct SeedPerformance seed:UInt64 p50:UInt64? p99:UInt64? hasOpenTail:Bool
      perSecondMilli:UInt64? offeredMilli:UInt64?
    struct SeedRange first:UInt64 last:UInt64
    struct SeedSummary seed:UInt64 traceDigest:String shapeDigest:String events:UInt64
      virtualUs:UInt64 ending:RunRecord.EndReason isMet:Bool drawn:[ScenarioFieldValue]
      computed:[ScenarioFieldValue] sample:SeedPerformance?
    struct Setting key:String value:String
    struct Shard part:Shard.Part code:String loaded:FileDigests sums:[CaseTotals] isStopped:Bool
      replay:String? failure:String?
    struct Shard.Part number:Int count:Int
    struct Sighting kind:Sighting.Kind name:String path:String isSeen:Bool
    enum Sighting.Kind success stage log connection pattern
    struct SignatureCounts signs:UInt64 verifies:UInt64 distinct:UInt64
    struct SpecMismatch seed:UInt64? step:UInt64 action:String reason:String instance:Int
      nearest:String? conjunct:String? place:[String] values:[ScenarioFieldValue]
      changes:[StateChange]
    struct SpecResult name:String texts:[String] runs:UInt64 nodeSteps:UInt64 steps:UInt64
      actions:[SpecResult.Action] invariants:[String] firstMismatch:SpecMismatch? omissions:[String]
      refusals:[String] states:UInt64?
    struct SpecResult.Action name:String matched:UInt64
    struct StateChange path:String before:String? after:String? keys:[String] value:[ValuePart]
    struct SweepPoint coordinates:[SweepPoint.Coordinate] load:UInt64
    struct SweepPoint.Coordinate name:String dimension:String steps:UInt64 unit:String
      unitSteps:UInt64
    struct Symptom property:String verdict:Verdict signature:String?
    struct Throughput from:Ticks until:Ticks time:Ticks completed:UInt64 demanded:UInt64?
    struct Ticks microseconds:UInt64
    struct TimeSeries widthUs:UInt64 windows:[TimeSeries.Window]
    struct TimeSeries.Window offered:UInt64 latency:Histogram longestQueue:UInt64 dropped:UInt64
      faults:UInt64 unfinished:UInt64
    struct TraceEntry step:UInt64 microseconds:UInt64 action:String node:String from:String?
      label:String view:UInt32 slot:UInt64 length:UInt32 payload:UInt64 forged:String?
      facts:[String] changes:[StateChange] state:[ValuePart] message:[ValuePart]
      sends:[TraceEntry.SentMessage] writes:[TraceEntry.BegunWrite] timers:[String]
      cancelledTimers:[String] causes:CausalHistory.DirectCauses? isFromByzantineNode:Bool
      values:String namedDigest:NamedDigest? log:[String] specActions:[String] note:String
      isPartitioned:Bool isCorrupted:Bool dropped:[TraceEntry.DroppedMessage]
    struct TraceEntry.BegunWrite store:String record:[ValuePart]
    struct TraceEntry.DroppedMessage label:String to:String reason:MessageStatistics.DropReason
    struct TraceEntry.SentMessage label:String view:UInt32 slot:UInt64 to:[String]
      message:[ValuePart] forged:String? original:[ValuePart] isWithheld:Bool
    struct ValuePart depth:UInt8 key:String shape:ValuePart.Shape text:String
    enum ValuePart.Shape scalar list set map record
    struct VerdictAccumulator name:String tla:String? result:MonitorResult seed:UInt64
      violations:UInt64 failures:[DistinctFailure]
    struct VerdictExpectation verdicts:[Verdict] isExplicit:Bool steps:MetricBound?
    struct Violation step:UInt64 microseconds:UInt64 explanation:String against:[UInt64]
      headline:String? signature:String?
    struct WorkShares.Counts runs:[UInt64] work:[UInt64] weights:[UInt64] allRuns:UInt64
      runsUntilUpdate:UInt64
    """

  static let layout15 = """
    struct CaseAccount runs:UInt64 exercised:[String] vacuous:[String] listed:[ListedFault]
      kinds:[String] refused:[Requirement] hasFailure:Bool hasRequest:Bool hasMissedRequest:Bool
      hasAnswer:Bool total:CaseAccount.Outcomes best:CaseAccount.Outcomes
    struct CaseReport name:String values:[ScenarioFieldValue] point:SweepPoint position:Int
      samples:[SeedPerformance] seedGroupPercentiles:[[UInt64]] runs:UInt64
      endings:[CaseReport.EndReasonCount] properties:[PropertySummary] specs:[SpecResult]
      figures:[MetricCheckResult] paper:[PaperFigureResult] loadModel:String faultScope:FaultScope
      setup:CaseSetup? measured:Measurements drawn:[ScenarioFieldValue]
      computed:[ScenarioFieldValue] defaults:[ScenarioFieldValue] listedSeeds:[SeedSummary]
      distinctDigests:UInt64 digest:String replay:String traps:[RuntimeFailure]
      agreesWithRealSignatures:Bool? gaps:[Requirement] checksOnlySafety:Bool leadsWithMismatch:Bool
      isUnconfirmed:Bool
    struct CaseSetup system:String nodes:[CaseSetup.Nodes] regions:[CaseSetup.Region] replicas:Int
      quorum:Int clients:Int loads:[String] stages:[CaseSetup.Stage] hardware:String network:String
      duration:Ticks warmup:Ticks faults:[CaseSetup.PlannedFault] stretches:[CaseSetup.Stretch]
      otherFaults:[String] drawn:[String]
    struct CaseSetup.Nodes singular:String plural:String count:Int
    struct FaultScope assumes:String beyond:[String] untried:[String] causeOfStall:String?
    struct HuntRecord settings:HuntRecord.Settings command:[String] part:Shard.Part? code:String
      state:HuntState resumePoint:HuntState?
    struct HuntReport scenario:String settings:[String] bugFolder:String?
      bugFiles:[HuntReport.BugFile] faultScopes:[FaultScope] specTexts:[String]
      strategies:[HuntReport.Strategy] skipped:[HuntReport.Skipped]
      violations:[HuntReport.Violation] unsavedFailures:UInt64 knownPanicRuns:UInt64
      lostProcesses:Int firstRefusal:String? coverage:HuntReport.Coverage continuedRuns:UInt64
      safetyRuns:UInt64 smallRuns:UInt64 replicasOfSmallRuns:Int? auditedRuns:UInt64 cpuUs:UInt64?
      isInterrupted:Bool casesOfOnlySafety:[String] gaps:[Requirement] ignoredFacts:String?
      taskPauseRuns:UInt64 spinPlaces:[String] lacks:[String] progress:ProgressBound?
      childFailure:RuntimeFailure?
    struct MonitorResult verdict:Verdict violation:Violation? obligation:String?
      pendingSince:UInt64?
    struct RuntimeFailure seed:UInt64 event:TraceEntry? replay:String child:ChildFailure?
    struct Shard part:Shard.Part code:String sums:[CaseTotals] isStopped:Bool replay:String?
      failure:String?
    struct TraceEntry step:UInt64 microseconds:UInt64 action:String node:String from:String?
      label:String view:UInt32 slot:UInt64 length:UInt32 payload:UInt64 forged:String?
      facts:[String] changes:[StateChange] state:[ValuePart] message:[ValuePart]
      sends:[TraceEntry.SentMessage] writes:[TraceEntry.BegunWrite] timers:[String]
      causes:CausalHistory.DirectCauses? isFromByzantineNode:Bool values:String
      namedDigest:NamedDigest? log:[String] specActions:[String] note:String isPartitioned:Bool
      isCorrupted:Bool dropped:[TraceEntry.DroppedMessage]
    """

  static let layout12 = """
    struct CaseReport name:String values:[ScenarioFieldValue] point:SweepPoint position:Int
      samples:[SeedPerformance] seedGroupPercentiles:[[UInt64]] runs:UInt64
      endings:[CaseReport.EndReasonCount] properties:[PropertySummary] specs:[SpecResult]
      figures:[MetricCheckResult] paper:[PaperFigureResult] loadModel:String faultScope:FaultScope
      measured:Measurements drawn:[ScenarioFieldValue] computed:[ScenarioFieldValue]
      defaults:[ScenarioFieldValue] listedSeeds:[SeedSummary] distinctDigests:UInt64 digest:String
      replay:String traps:[RuntimeFailure] agreesWithRealSignatures:Bool? gaps:[Requirement]
      leadsWithMismatch:Bool isUnconfirmed:Bool
    struct CaseTotals traps:[RuntimeFailure] agreesWithRealSignatures:Bool? measured:Measurements
      tallies:[VerdictAccumulator] specs:[SpecResult] seeds:[SeedSummary] excusedSeeds:[UInt64]
      missedCounts:[MissedCount] seedGroupLatencies:[Histogram]
    struct HuntReport scenario:String settings:[String] bugFolder:String?
      bugFiles:[HuntReport.BugFile] faultScopes:[FaultScope] specTexts:[String]
      strategies:[HuntReport.Strategy] skipped:[HuntReport.Skipped]
      violations:[HuntReport.Violation] unsavedFailures:UInt64 knownPanicRuns:UInt64
      lostProcesses:Int firstRefusal:String? coverage:HuntReport.Coverage continuedRuns:UInt64
      safetyRuns:UInt64 smallRuns:UInt64 replicasOfSmallRuns:Int? auditedRuns:UInt64 cpuUs:UInt64?
      isInterrupted:Bool gaps:[Requirement] ignoredFacts:String? taskPauseRuns:UInt64
      spinPlaces:[String] lacks:[String] progress:ProgressBound? childFailure:RuntimeFailure?
    struct HuntReport.Violation symptom:Symptom explanation:String meaning:String panic:TraceEntry?
      scenario:String? seed:UInt64? cause:String? needs:[String] replayFailure:String? runs:UInt64
      firstRun:UInt64 strategy:String caseName:String isInSmallWorld:Bool name:String file:String?
      isKnown:Bool saved:String? original:String? replay:String? steps:UInt64? shrinking:String
    struct HuntState report:HuntReport next:UInt64 milliseconds:UInt64 work:WorkShares.Counts
      failedRuns:UInt64 listed:[HuntState.OwnFaults] doubts:[Requirement] undecided:[String]
      hasEndedWholeRun:Bool
    struct HuntState.OwnFaults runs:UInt64 faults:[ListedFault]
    struct ListedFault name:String kind:String path:String isInjected:Bool runs:UInt64
    struct Measurements events:UInt64 virtualUs:UInt64 latencies:[LatencyRecord] load:RequestCounts
      faults:[FaultStatistics] listedFaults:[ListedFault] unreachedEvents:UInt64
      ignoredNodes:[String] spinPlaces:[String] lacks:[String] excusedPanic:String?
      progress:ProgressBound? standstill:String? skippedSteps:String? messages:MessageStatistics
      crypto:SignatureCounts longestQueue:UInt64 memory:MemoryUsage series:TimeSeries
      throughput:Throughput idleFrom:Ticks activeUs:UInt64 completingStage:UInt64
      details:[LatencyRecord] decisionStage:String? phases:[NamedCount] decisions:UInt64
      refusals:[NamedCount] counters:[NamedCount] busy:[NamedCount] clientResources:[String]
      windows:[FaultWindow]? ranges:[FigureRange] modes:ModeHistory? history:MetricHistory?
    struct TimeSeries.Window offered:UInt64 latency:Histogram longestQueue:UInt64 dropped:UInt64
      faults:UInt64
    """

  static let layout11 = """
    struct HuntReport scenario:String settings:[String] bugFolder:String?
      bugFiles:[HuntReport.BugFile] faultScopes:[FaultScope] strategies:[HuntReport.Strategy]
      skipped:[HuntReport.Skipped] violations:[HuntReport.Violation] firstRefusal:String?
      coverage:HuntReport.Coverage continuedRuns:UInt64 reducedRuns:UInt64 reductions:[String]
      auditedRuns:UInt64 cpuUs:UInt64? isInterrupted:Bool gaps:[Requirement] ignoredFacts:String?
      taskPauseRuns:UInt64 spinPlaces:[String] progress:ProgressBound? childFailure:RuntimeFailure?
    struct HuntReport.BugFile path:String property:String signature:String needs:[String]
      isKnown:Bool
    struct HuntReport.Violation property:String verdict:Verdict signature:String?
      lastingSignature:String explanation:String meaning:String panic:TraceEntry? scenario:String?
      seed:UInt64? cause:String? needs:[String] replayFailure:String? runs:UInt64 firstRun:UInt64
      strategy:String caseName:String name:String file:String? saved:String? original:String?
      replay:String? steps:UInt64? shrinking:String
    struct Measurements events:UInt64 virtualUs:UInt64 latencies:[LatencyRecord] load:RequestCounts
      faults:[FaultStatistics] listedFaults:[ListedFault] unreachedEvents:UInt64
      ignoredNodes:[String] spinPlaces:[String] progress:ProgressBound? standstill:String?
      messages:MessageStatistics crypto:SignatureCounts longestQueue:UInt64 memory:MemoryUsage
      series:TimeSeries throughput:Throughput idleFrom:Ticks activeUs:UInt64 completingStage:UInt64
      details:[LatencyRecord] decisionStage:String? phases:[NamedCount] decisions:UInt64
      refusals:[NamedCount] counters:[NamedCount] busy:[NamedCount] clientResources:[String]
      windows:[FaultWindow]? ranges:[FigureRange] modes:ModeHistory? history:MetricHistory?
    struct Shard part:Shard.Part code:String sums:[CaseTotals] isStopped:Bool replay:String?
    struct SpecResult name:String runs:UInt64 nodeSteps:UInt64 steps:UInt64
      actions:[SpecResult.Action] invariants:[String] firstMismatch:SpecMismatch? omissions:[String]
      refusals:[String] states:UInt64?
    struct TraceEntry step:UInt64 microseconds:UInt64 action:String node:String from:String?
      label:String view:UInt32 slot:UInt64 length:UInt32 payload:UInt64 forged:String?
      facts:[String] changes:[StateChange] state:[ValuePart] message:[ValuePart]
      causes:CausalHistory.DirectCauses? isFromByzantineNode:Bool values:String
      namedDigest:NamedDigest? log:[String] specActions:[String] note:String isPartitioned:Bool
      isCorrupted:Bool dropped:[TraceEntry.DroppedMessage]
    """
}
