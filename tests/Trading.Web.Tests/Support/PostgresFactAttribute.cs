using System.Runtime.CompilerServices;
using Trading.Silo.Tests.Storage;
using Xunit.v3;

namespace Trading.Web.Tests.Support;

/// <summary>A fact that needs a PostgreSQL server.</summary>
internal sealed class PostgresFactAttribute : FactAttribute, ITraitAttribute
{
    public PostgresFactAttribute([CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
        : base(sourceFilePath, sourceLineNumber) => Skip = PostgresServer.SkipReason;

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => TestTier.ExtendedTraits;
}
