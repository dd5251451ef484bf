using Trading.Benchmarks.Kernel;
using Trading.Client;
using Trading.Demo;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Benchmarks.Centres;

/// <summary>A <see cref="BenchmarkCentre"/> in its own process, so that its CPU time and memory are measured apart from the bidders'.</summary>
internal sealed class OutOfProcessCentre : IDisposable
{
    public const string Step = "centre";

    private readonly string _data;
    private readonly Uri _url;

    private OutOfProcessCentre(ChildProcess process, string data, Uri url) => (Process, _data, _url) = (process, data, url);

    public ChildProcess Process { get; private set; }

    public DemoClock Clock { get; } = new(BenchmarkCentre.Days.LastBids, TimeProvider.System);

    /// <summary>Starts a centre in a child process.</summary>
    /// <param name="heapMegabytes">The managed heap limit, or null for none.</param>
    /// <param name="program">Another build of the benchmarks, or null for this one.</param>
    public static async Task<OutOfProcessCentre> Start(string data, int? heapMegabytes = null, string? program = null)
    {
        var process = program is null
            ? ChildProcess.StartInteractive(heapMegabytes, Step, data)
            : ChildProcess.StartInteractiveFrom(program, Step, data);
        return new OutOfProcessCentre(process, data, new Uri(await process.ReadLine()));
    }

    /// <summary>
    /// The child process's entry point. Starts a new centre, or restarts the existing one if a URL is given. Prints the
    /// URL and runs until standard input closes.
    /// </summary>
    public static async Task<int> Serve(string data, string? url)
    {
        var centre = url is null ? await BenchmarkCentre.Begin(data) : null;
        await using IAsyncDisposable node = centre
            ?? (IAsyncDisposable)await BenchmarkCentre.Start(data, url!, new DemoClock(BenchmarkCentre.Days.LastBids, TimeProvider.System));
        Console.WriteLine(url ?? centre!.Url.ToString());
        await Task.Factory.StartNew(Console.In.ReadToEnd, TaskCreationOptions.LongRunning);
        return 0;
    }

    public async Task<TenderView> Tender()
    {
        using var anonymousClient = new CentreClient(_url, BenchmarkCentre.Entropy, Clock);
        return await anonymousClient.Tender(DemoScenario.Tender);
    }

    public async Task<PolicyRecord> Policy() => PolicyRecord.Parse((await Tender()).Policy!);

    /// <summary>Registers the given number of bidders.</summary>
    /// <param name="handler">A handler that all bidders share, or null for one connection each.</param>
    public Task<DemoPerson[]> RegisterBidders(int count, HttpMessageHandler? handler = null) =>
        BenchmarkCentre.Register(new DemoUserFactory(_url, BenchmarkCentre.Entropy, Clock, Path.Combine(_data, "keys"), handler), count);

    /// <summary>Kills the centre's process, and restarts it at the same address.</summary>
    public async Task KillAndRestart()
    {
        Process.Dispose();
        Process = ChildProcess.StartInteractive(heapMegabytes: null, Step, _data, _url.ToString());
        await Process.ReadLine();
    }

    public void Dispose() => Process.Dispose();
}
