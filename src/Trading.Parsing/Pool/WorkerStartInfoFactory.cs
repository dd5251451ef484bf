using System.Diagnostics;
using System.Reflection;
using System.Runtime.InteropServices;

namespace Trading.Parsing;

/// <summary>
/// Starts the running application again with <see cref="StartupHook"/>, which takes over before its Main method. The server, the
/// single-file CLI, a test host and a program that uses the client library therefore need no second executable.
/// </summary>
internal static class WorkerStartInfoFactory
{
    private const string DependenciesSuffix = ".deps.json";

    /// <summary>
    /// The environment variables that a worker inherits. All others are removed, because settings with secrets arrive
    /// in the environment.
    /// </summary>
    private static readonly string[] InheritedVariables =
    [
        "PATH", "HOME", "TZ", "LD_LIBRARY_PATH", "SystemRoot", "TEMP", "TMP",
        "DOTNET_ROOT", "DOTNET_ROLL_FORWARD", "DOTNET_BUNDLE_EXTRACT_BASE_DIR", "DOTNET_EnableWriteXorExecute",
        "DOTNET_TC_CallCountThreshold",
    ];

    public static ProcessStartInfo Create() => Create(typeof(StartupHook).Assembly, "--parser-worker");

    /// <param name="hook">The assembly whose startup hook takes over.</param>
    /// <param name="label">An argument that only names the process for the operator.</param>
    public static ProcessStartInfo Create(Assembly hook, string label)
    {
        var start = CreateApplicationStartInfo();
        start.ArgumentList.Add(label);
        start.RedirectStandardInput = start.RedirectStandardOutput = start.RedirectStandardError = start.CreateNoWindow = true;
        start.WorkingDirectory = AppContext.BaseDirectory;
        foreach (var name in start.Environment.Keys.Except(InheritedVariables, StringComparer.OrdinalIgnoreCase).ToArray())
        {
            start.Environment.Remove(name);
        }

        if (WorkerLimits.AreApplied)
        {
            start.Environment[WorkerLimits.InheritedPriorityVariable] = "1";
        }

        start.Environment["DOTNET_STARTUP_HOOKS"] = hook.GetName().Name;
        start.Environment["DOTNET_EnableDiagnostics"] = "0";
        start.Environment["DOTNET_TieredPGO"] = "0";
        start.Environment["DOTNET_gcServer"] = "0";
        start.Environment["DOTNET_gcConcurrent"] = "0";

        // Set the gen-0 size to 32 MiB (the value is hexadecimal). A worker can collect garbage less often than the
        // server, because it frees its memory after each job.
        start.Environment["DOTNET_GCgen0size"] = "2000000";
        start.Environment["DOTNET_GCConserveMemory"] = "0";
        return start;
    }

    public static ProcessStartInfo CreateSandboxed()
    {
        var start = Create();
        start.Environment[WorkerLimits.SandboxVariable] = "1";

        // Otherwise ONNX Runtime stores a device id and reports to its maker.
        start.Environment["ORT_DISABLE_TELEMETRY"] = "1";
        return start;
    }

    /// <summary>
    /// Returns the start info for the running application. It uses the dependencies file, which names the application
    /// even when a test host is the entry assembly.
    /// </summary>
    private static ProcessStartInfo CreateApplicationStartInfo()
    {
        var host = Path.GetFullPath(Path.Combine(
            RuntimeEnvironment.GetRuntimeDirectory(), "../../..", OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet"));

        // A framework-dependent application lists at least two .deps.json files and is started with "dotnet exec". A
        // self-contained application lists only its own and is started directly.
        return (AppContext.GetData("APP_CONTEXT_DEPS_FILES") as string)?.Split(';') is [var own, _, ..]
            && own.EndsWith(DependenciesSuffix, StringComparison.Ordinal)
            && $"{own[..^DependenciesSuffix.Length]}.dll" is var application && File.Exists(application) && File.Exists(host)
                ? new ProcessStartInfo(host, ["exec", application])
                : new ProcessStartInfo(Environment.ProcessPath!);
    }
}
