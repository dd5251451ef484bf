using System.Diagnostics;

namespace Trading.Parsing;

/// <summary>The limits that a worker sets on its own process.</summary>
internal static class WorkerLimits
{
    /// <summary>The environment variable that tells a starting worker to enter the sandbox.</summary>
    public const string SandboxVariable = "TRADING_WORKER_SANDBOX";

    /// <summary>The environment variable that tells a starting worker that it has inherited a lowered priority.</summary>
    public const string InheritedPriorityVariable = "TRADING_WORKER_INHERITS_PRIORITY";

    public const string OomScoreFile = "/proc/self/oom_score_adj";

    private const int AddedNiceness = 5;
    private const int InputPipeBytes = 256 << 10;
    private const long RetainedBytes = 256L << 20;

    private static int _parentProcessId;

    /// <summary>Whether this process is a worker, whose own workers inherit its lowered priority.</summary>
    public static bool AreApplied { get; private set; }

    public static void ApplyToProcess()
    {
        AreApplied = true;
        using var process = Process.GetCurrentProcess();
        if (!OperatingSystem.IsLinux())
        {
            process.PriorityClass = ProcessPriorityClass.BelowNormal;
            return;
        }

        if (Environment.GetEnvironmentVariable(SandboxVariable) is not null)
        {
            var names = Environment.GetEnvironmentVariables().Keys.Cast<string>().Except([SandboxVariable]);
            Sandbox.Restart([.. names.Select(name => $"{name}={Environment.GetEnvironmentVariable(name)}")]);
        }

        // Lowering the priority twice would cut a parser's share of a busy processor from a third of a server thread's
        // to a ninth, and a lot's bid checking would take minutes.
        var hasInheritedPriority = Environment.GetEnvironmentVariable(InheritedPriorityVariable) is not null;
        if (!hasInheritedPriority)
        {
            LowerPriority(process);
        }

        try
        {
            // Make this worker the OOM killer's first choice, so that the kernel kills it rather than the server when
            // memory runs out.
            File.WriteAllText(OomScoreFile, "1000");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Ignore the failure, because some containers mount /proc read-only.
        }

        // The default pipe does not hold even one block with its header. If the kernel refuses, reading is only slower.
        LinuxNativeMethods.ControlFile(0, LinuxNativeMethods.SetPipeSize, InputPipeBytes);

        // Disable core dumps, because a dump would write the parsed file's plaintext to disk.
        LinuxNativeMethods.Control(LinuxNativeMethods.SetDumpable, 0, 0, 0, 0);
        LinuxNativeMethods.Control(LinuxNativeMethods.SetParentDeathSignal, LinuxNativeMethods.KillSignal, 0, 0, 0);
        _parentProcessId = LinuxNativeMethods.ParentId();
    }

    /// <summary>Lets the calling thread run only while a processor has nothing else to do.</summary>
    public static void UseIdlePriority()
    {
        Thread.CurrentThread.Priority = ThreadPriority.Lowest;
        if (OperatingSystem.IsLinux())
        {
            LinuxNativeMethods.SetScheduler(0, LinuxNativeMethods.IdlePolicy, [0]);
        }
    }

    /// <summary>Limits the managed heap. A 32-bit process has only the limit of its address space.</summary>
    public static void LimitMemory(long bytes)
    {
        if (Environment.Is64BitProcess)
        {
            // Add the current heap size to the limit, so that memory left over from earlier jobs does not count against
            // this job.
            AppContext.SetData("GCHeapHardLimit", (ulong)Math.Min(bytes + GC.GetTotalMemory(false), 128L << 30));
            GC.RefreshMemoryLimit();
        }
    }

    /// <summary>
    /// Releases memory to the operating system after a large job. This also allows a lower memory limit to be set for
    /// the next job.
    /// </summary>
    public static void ReleaseMemory()
    {
        if (Math.Max(GC.GetGCMemoryInfo().TotalCommittedBytes, GC.GetTotalMemory(false)) > RetainedBytes)
        {
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        }
    }

    /// <summary>
    /// Keeps the kernel from killing this process with its parent, so that <see cref="ExitIfOrphaned"/> can run its exit
    /// handlers. Call it on the main thread.
    /// </summary>
    public static void CancelParentDeathSignal()
    {
        if (OperatingSystem.IsLinux())
        {
            LinuxNativeMethods.Control(LinuxNativeMethods.SetParentDeathSignal, 0, 0, 0, 0);
        }
    }

    public static void ExitIfOrphaned()
    {
        if (OperatingSystem.IsLinux() && LinuxNativeMethods.ParentId() != _parentProcessId)
        {
            Environment.Exit(0);
        }
    }

    private static void LowerPriority(Process process)
    {
        // Lower the priority of every existing thread, because Linux sets priorities per thread. New threads inherit
        // the lower priority, so this thread goes first: listing the others can start one.
        var niceness = LinuxNativeMethods.GetPriority(0, 0) + AddedNiceness;
        LinuxNativeMethods.SetPriority(0, 0, niceness);
        foreach (ProcessThread thread in process.Threads)
        {
            LinuxNativeMethods.SetPriority(0, thread.Id, niceness);
        }
    }
}
