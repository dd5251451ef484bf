using System.Runtime.CompilerServices;

namespace Trading.Web.Tests.Client;

/// <summary>
/// An xUnit <c>[Fact]</c> that needs Node.js. The test is skipped with a reason if Node.js or the npm packages are
/// missing.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class NodeFactAttribute : FactAttribute
{
    public NodeFactAttribute([CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
        : base(sourceFilePath, sourceLineNumber) => Skip = NodeJsProcess.SkipReason();
}
