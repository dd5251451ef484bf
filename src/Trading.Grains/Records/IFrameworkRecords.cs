using Trading.Grains.Frameworks;

namespace Trading.Grains.Records;

/// <summary>The records of framework agreements: made again and again during the term, and at its end.</summary>
public interface IFrameworkRecords
{
    /// <summary>The newest public record as a zip; null while there is none.</summary>
    Stream? Open(FrameworkId framework);

    /// <summary>The same with applications and their refusals.</summary>
    ValueTask<Stream?> OpenRestricted(FrameworkId framework, CancellationToken cancellation = default);
}
