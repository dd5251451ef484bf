using System.Text.RegularExpressions;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Trading.Web.Tests.Architecture;

/// <summary>
/// Analyses the compiled call graph to check that file parsers (PDF, Office, ZIP and so on) are reached only through a
/// parser job delegate, which runs in an isolated worker process.
/// </summary>
public sealed partial class ParserIsolationTests
{
    private static readonly string[] Hosts = ["Trading.Web", "Trading.Application", "Trading.Silo", "Trading.Grains", "trading"];

    /// <summary>
    /// Types allowed to call a file parser directly instead of through a worker process, because they never parse an
    /// uploaded file.
    /// </summary>
    private static readonly string[] Exempt =
    [
        "BillTemplate", "DocumentRenderer", "DeterministicOfficePackage", // Reopen a file that they have just written.
        "ArchiveFiles", // Streams the centre's own archives through a checksum.
        "TenderTemplate", "TenderDocumentContent", // The operator installs these templates.
        "ArchiveZipReader", "DossierZipReader", // A verifier unpacks the outer zip; the documents in it go to workers.
    ];

    [Fact]
    public void The_server_and_the_cli_reach_parsers_only_through_workers()
    {
        var callers = ReadCalls().ToLookup(call => call.Callee);
        var parsers = callers.Select(one => one.Key)
            .Where(method => Parser().IsMatch($"{method.DeclaringType.Name}::{method.Name}({method.Parameters.Count})")).ToList();

        var paths = PathsToParsers(parsers, callers, withoutWorkers: null);
        Assert.True(paths.Count == 0, $"Use ParserQueue.Run in:\n{string.Join('\n', paths)}");

        // Check that the analysis can detect a violation: each of these types must be reported when its worker jobs are
        // treated as direct parser calls.
        Assert.All(
            ["TechnicalBidText", "ViewerPage", "ExpertPoolFileApi", "CreditListParser", "BidPackageInspector", "OcrEngine"],
            type => Assert.NotEmpty(PathsToParsers(parsers, callers, withoutWorkers: type)));
    }

    private static List<Call> ReadCalls()
    {
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(AppContext.BaseDirectory);
        var methods = Directory.GetFiles(AppContext.BaseDirectory, "?rading*.dll").Select(Path.GetFileNameWithoutExtension)
            .Where(name => name is not ("Trading.Web.Tests" or "Trading.Demo"))
            .SelectMany(name => resolver.Resolve(new AssemblyNameReference(name, new Version(1, 0, 0, 0))).MainModule.GetTypes())
            .SelectMany(type => type.Methods).Where(method => method.HasBody).ToList();
        return
        [
            .. from calls in methods.SelectMany(CallsOf).GroupBy(call => call.Callee)
               let isOurs = calls.Key.DeclaringType.Scope.Name.StartsWith("Trading", StringComparison.OrdinalIgnoreCase)
               let callee = isOurs ? calls.Key.Resolve() ?? calls.Key : calls.Key
               from call in calls
               select call with { Callee = callee },
        ];
    }

    private static List<string> PathsToParsers(List<MethodReference> parsers, ILookup<MethodReference, Call> callers, string? withoutWorkers)
    {
        var paths = parsers.ToDictionary(method => method, NameOf);
        for (var open = new Queue<MethodReference>(paths.Keys); open.TryDequeue(out var callee);)
        {
            foreach (var (caller, _, isJob) in callers[callee])
            {
                var owner = OwnerOf(caller.DeclaringType);
                if ((!isJob || owner == withoutWorkers) && !Exempt.Contains(owner)
                    && paths.TryAdd(caller, $"{NameOf(caller)} > {paths[callee]}"))
                {
                    open.Enqueue(caller);
                }
            }
        }

        // Report only entry points: methods with no caller in the compiled code (such as request handlers), overrides
        // and interface implementations.
        return
        [
            .. from method in paths.Keys.OfType<MethodDefinition>()
               where Hosts.Contains(method.Module.Assembly.Name.Name)
               where !callers.Contains(method) || (method.IsVirtual && !method.DeclaringType.Name.StartsWith('<'))
               select paths[method],
        ];
    }

    private static IEnumerable<Call> CallsOf(MethodDefinition method) =>
    [
        .. from instruction in method.Body.Instructions
           let callee = instruction.Operand as MethodReference
           where callee is not null
           select new Call(method, callee.GetElementMethod(), instruction.OpCode == OpCodes.Ldftn
               && instruction.Next.Operand is MethodReference { DeclaringType.Name: "ParserJob`2" or "WritingParserJob`2" }),
        .. from attribute in method.CustomAttributes
           where attribute.AttributeType.Name.EndsWith("StateMachineAttribute", StringComparison.Ordinal)
           from step in ((TypeReference)attribute.ConstructorArguments[0].Value).Resolve().Methods
           select new Call(method, step, false),
    ];

    private static string OwnerOf(TypeReference type) => type.IsNested ? OwnerOf(type.DeclaringType) : type.Name;

    private static string NameOf(MethodReference method) => $"{OwnerOf(method.DeclaringType)}.{method.Name}";

    [GeneratedRegex(@"(Document|PdfReader|^Package)::Open\(|ZipArchive::(get_Entries|GetEntry)|ZipFile::|XLWorkbook::\.ctor\([12]"
        + "|^(Conversion|Tiff|SKImage|TextDetector)::"
        + "|(ExcelReaderFactory|HtmlParser|OfdToSvgConverter|OfdReader|PictureMetadataCleaner|ExifReader|XImage)::")]
    private static partial Regex Parser();

    private sealed record Call(MethodDefinition Caller, MethodReference Callee, bool IsJob);
}
