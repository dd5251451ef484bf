namespace Trading.Silo.Documents;

/// <summary>So many at a time for each name. Nobody waits for another name: a turn may last as long as a bidder's slow line takes.</summary>
internal sealed class Turns(int atOnce = 1)
{
    private readonly Dictionary<string, Gate> _gates = new(StringComparer.Ordinal);

    /// <summary>Names that somebody holds or waits for.</summary>
    public int Count
    {
        get
        {
            lock (_gates)
            {
                return _gates.Count;
            }
        }
    }

    public async Task<Turn> Take(string name, CancellationToken cancellation)
    {
        Gate? gate;
        lock (_gates)
        {
            if (!_gates.TryGetValue(name, out gate))
            {
                _gates[name] = gate = new Gate(name, new SemaphoreSlim(atOnce));
            }

            gate.Users++;
        }

        try
        {
            await gate.Places.WaitAsync(cancellation).ConfigureAwait(false);
            return new Turn(this, gate);
        }
        catch
        {
            Leave(gate);
            throw;
        }
    }

    private void Leave(Gate gate)
    {
        lock (_gates)
        {
            if (--gate.Users == 0)
            {
                _gates.Remove(gate.Name);
            }
        }
    }

    internal readonly struct Turn(Turns turns, Gate gate) : IDisposable
    {
        public void Dispose()
        {
            gate.Places.Release();
            turns.Leave(gate);
        }
    }

    internal sealed record Gate(string Name, SemaphoreSlim Places)
    {
        public int Users { get; set; }
    }
}
