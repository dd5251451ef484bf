using System.Reflection;
using System.Reflection.Emit;
using Trading.Evaluation.Clearing;
using Trading.Grains.Experts;
using Trading.Parsing;

namespace Trading.Web.Tests.Architecture;

/// <summary>
/// Checks that every parser job's argument and result types can be serialised to and from a worker process. Otherwise
/// an unsupported type would fail only at run time, when a parsed file first produces a value of that type.
/// </summary>
[Trait(TestTier.Name, TestTier.Quick)]
public sealed class ParserJobTypesTests
{
    [Fact]
    public void Every_jobs_arguments_and_result_can_cross_the_process_boundary()
    {
        // Find the parser jobs through static fields, because the compiler caches each static lambda and method group
        // in a static field of its delegate type.
        var types =
            from name in new[] { "Trading.Web", "Trading.Application", "Trading.Silo", "Trading.Grains", "trading" }
            from owner in Assembly.Load(name).GetTypes()
            from cache in owner.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)
            where cache.FieldType.Name == typeof(ParserJob<,>).Name || cache.FieldType.Name == typeof(WritingParserJob<,>).Name
            from type in cache.FieldType.GenericTypeArguments
            select type;

        // Skip LotBid, which holds a delegate and so cannot be serialised. A lot is always sent to a worker without its
        // bids.
        var visited = new HashSet<Type> { typeof(LotBid) };

        Assert.All(types, type => Visit(type, visited));
        Assert.Contains(typeof(Expert), visited);
        Assert.Throws<NotSupportedException>(() => Visit(typeof(List<HashSet<int>>), visited));
    }

    private static void Visit(Type type, HashSet<Type> visited)
    {
        var inner = !visited.Add(type) ? [] : FieldVisitors.MethodFor(type) switch
        {
            DynamicMethod or { Name: nameof(FieldCodec.Instance) } => FieldVisitors.FieldsOf(type).Select(one => one.FieldType),
            var method => method.GetGenericArguments(),
        };
        inner.ToList().ForEach(one => Visit(one, visited));
    }
}
