// This is the only file that uses an experimental interface of Swift.
#if compiler(>=6.3) && !compiler(>=6.4) && !NOCTURNE_DEFAULT_EXECUTORS
  @_spi(ExperimentalCustomExecutors) @_spi(ExperimentalScheduling) import _Concurrency

  /// Runs all jobs on one thread, in an order that the seed decides.
  enum Executors: ExecutorFactory {
    static let arePausable: Bool = true
    static let mainExecutor: any MainExecutor = Main()
    static let defaultExecutor: any TaskExecutor = Pool()

    private static let queue: JobQueue = JobQueue()

    static func run(_ mailbox: Mailbox, seed: UInt64, _ main: @escaping @Sendable () async -> Void)
      -> Never
    {
      _createExecutors(factory: Self.self)
      // With a preference, each hop between actors is a job, even if the other actor is idle.
      Task(executorPreference: defaultExecutor, operation: main)
      let pool: UnownedTaskExecutor = defaultExecutor.asUnownedTaskExecutor()
      queue.runJobs(mailbox, seed: seed) { job in
        if job.isOnMainActor {
          job.work.runSynchronously(isolatedTo: MainActor.sharedUnownedExecutor, taskExecutor: pool)
        } else {
          job.work.runSynchronously(on: pool)
        }
      }
    }

    private final class Pool: TaskExecutor, SchedulingExecutor {
      func enqueue(_ job: consuming ExecutorJob) { queue.add(JobQueue.Job(UnownedJob(job))) }

      func enqueue<C: Clock>(
        _ job: consuming ExecutorJob, after delay: C.Duration, tolerance _: C.Duration?, clock _: C
      ) {
        guard let delay = delay as? Duration else { panic("'\(C.self)' has no 'Duration'") }
        queue.add(JobQueue.Job(UnownedJob(job)), after: delay)
      }
    }

    private final class Main: MainExecutor {
      func enqueue(_ job: consuming ExecutorJob) {
        queue.add(JobQueue.Job(UnownedJob(job), isOnMainActor: true))
      }

      func isIsolatingCurrentContext() -> Bool? { queue.isDrainingMainQueue }
      func run() { panic("'serve' runs the jobs") }
      func stop() {}
    }
  }
#else
  import Dispatch

  /// Leaves the jobs to Swift's own threads, whose order the kernel decides.
  enum Executors {
    static let arePausable: Bool = false

    static func run(
      _ mailbox: Mailbox, seed _: UInt64, _ main: @escaping @Sendable () async -> Void
    )
      -> Never
    {
      let lack: String =
        "an order of tasks for this release of Swift, so only threads were reordered"
      mailbox.channel.add(effect: "lacks", [Text.quoted(lack)])
      Task(operation: main)
      DispatchQueue(label: "inputs").async {
        _ = mailbox.takeEarlyInputs()
        while true { _ = mailbox.takeInputs() }
      }
      dispatchMain()
    }
  }
#endif
