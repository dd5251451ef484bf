using System.Reflection;
using System.Runtime.ExceptionServices;
using System.Text;

namespace Trading.Parsing;

/// <summary>Runs one job on its own thread, while the main thread enforces the budget.</summary>
internal sealed class WorkerJob(JobRequest request, ParentChannel parent)
{
    private const int MaxTraceLength = 4_000;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly TimeSpan _start = Environment.CpuUsage.TotalTime;
    private volatile bool _isOutOfMemory;
    private byte[] _value = [];
    private Exception? _exception;

    private TimeSpan CpuTimeUsed => Environment.CpuUsage.TotalTime - _start;

    public static void Run(JobRequest request, ParentChannel parent)
    {
        var job = new WorkerJob(request, parent);
        AppDomain.CurrentDomain.FirstChanceException += job.OnFirstChanceException;
        try
        {
            var outcome = job.Supervise();
            parent.Send(FrameKind.Done, FieldCodec.Encode(outcome));
            if (outcome.Failure is not null)
            {
                Environment.Exit(0);
            }
        }
        catch (Exception e)
        {
            parent.Send(FrameKind.Unavailable, Encoding.UTF8.GetBytes($"A parser worker failed: {e.GetBaseException().Message}"));
            Environment.Exit(1);
        }

        AppDomain.CurrentDomain.FirstChanceException -= job.OnFirstChanceException;
    }

    private static object? Call(MethodInfo method, params object?[] arguments) => method.Invoke(
        method.IsStatic ? null : Activator.CreateInstance(method.DeclaringType!), BindingFlags.DoNotWrapExceptions, null, arguments, null);

    private static MethodInfo Codec(string name, Type type) => typeof(FieldCodec).GetMethod(name)!.MakeGenericMethod(type);

    /// <summary>
    /// Notes an out-of-memory exception even if the parser catches it. Otherwise the parser's result would depend on
    /// the memory limit.
    /// </summary>
    private void OnFirstChanceException(object? sender, FirstChanceExceptionEventArgs thrown)
    {
        if (thrown.Exception is OutOfMemoryException && !request.Budget.IsReplay)
        {
            _isOutOfMemory = true;
        }
    }

    private JobOutcome Supervise()
    {
        var method = request.Method.Resolve();
        var arguments = Call(Codec(nameof(FieldCodec.Decode), method.GetParameters()[1].ParameterType), request.Arguments);
        var thread = new Thread(() => Parse(method, arguments), request.Budget.Stack) { IsBackground = true };
        WorkerLimits.LimitMemory(request.Budget.Memory);
        if (request.Budget.NeedsOwnWorker)
        {
            // Such a job leaves a program and plaintext behind, which only this worker can remove once its parent is dead.
            WorkerLimits.CancelParentDeathSignal();
        }

        parent.Send(FrameKind.Started);
        thread.Start();
        while (!thread.Join(PollInterval) && !_isOutOfMemory)
        {
            WorkerLimits.ExitIfOrphaned();
            if (CpuTimeUsed > request.Budget.Time)
            {
                return new(ParserFailure.TimeLimit, CpuTimeUsed);
            }

            if (request.Budget.CountsNativeMemory && Environment.WorkingSet > request.Budget.Memory)
            {
                return new(ParserFailure.MemoryLimit, CpuTimeUsed);
            }
        }

        if (_isOutOfMemory || _exception is OutOfMemoryException || _value.Length > request.MaximumResult)
        {
            return new(ParserFailure.MemoryLimit, CpuTimeUsed);
        }

        switch (_exception)
        {
            case null:
                parent.Send(FrameKind.Value, _value);
                return new(null, CpuTimeUsed);
            case ParserUnavailableException or FileNotFoundException or FileLoadException or TypeLoadException or BadImageFormatException:
                throw _exception;
            default:
                return new(ParserFailure.Crash, CpuTimeUsed, string.Concat($"{_exception.GetType()}\n{_exception.StackTrace}".Take(MaxTraceLength)));
        }
    }

    private void Parse(MethodInfo method, object? arguments)
    {
        if (request.Budget.HasIdlePriority)
        {
            WorkerLimits.UseIdlePriority();
        }

        try
        {
            var (file, output) = (new ParentInputStream(request, parent), new BufferedStream(new ParentOutputStream(parent), Frame.BlockSize));
            var result = method.GetParameters().Length == 2 ? Call(method, file, arguments) : Call(method, file, arguments, output);
            output.Dispose();
            try
            {
                _value = (byte[])Call(Codec(nameof(FieldCodec.Encode), method.ReturnType), [result])!;
            }
            catch (NotSupportedException e)
            {
                throw new ParserUnavailableException(e.Message);
            }
        }
        catch (Exception e)
        {
            _exception = e is AggregateException or TypeInitializationException ? e.GetBaseException() : e;
        }
    }
}
