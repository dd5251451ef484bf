using System.Runtime.CompilerServices;
using Xunit.v3;

namespace Trading.Silo.Tests.Storage;

/// <summary>The databases on which every store must work the same.</summary>
internal enum TestDatabaseKind
{
    Sqlite,
    Postgres,
}

/// <summary>Marks a test class that needs PostgreSQL, and moves it to the extended tier.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class OnPostgresAttribute : Attribute, ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => TestTier.ExtendedTraits;
}

/// <summary>Marks a test class that needs an S3-compatible server, and moves it to the extended tier.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class OnObjectStoreAttribute : Attribute, ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => TestTier.ExtendedTraits;
}

/// <summary>A fact that is skipped if it starts a server that is not installed.</summary>
internal sealed class StoreFactAttribute : FactAttribute
{
    public StoreFactAttribute([CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
        : base(sourceFilePath, sourceLineNumber) => SkipExceptions = [typeof(ServerNotInstalledException)];
}

/// <summary>A theory that is skipped if it starts a server that is not installed.</summary>
internal sealed class StoreTheoryAttribute : TheoryAttribute
{
    public StoreTheoryAttribute([CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
        : base(sourceFilePath, sourceLineNumber) => SkipExceptions = [typeof(ServerNotInstalledException)];
}
