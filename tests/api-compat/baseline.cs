// Writes a release's baseline from a checkout in which src/Trading.Client is built:
//   dotnet run tests/api-compat/baseline.cs CHECKOUT tests/api-compat/RELEASE.zip
#:package Mono.Cecil
#:property RestorePackagesWithLockFile=false
#:property PublishAot=false
using System.IO.Compression;
using Mono.Cecil;

using var resolver = new DefaultAssemblyResolver();
resolver.AddSearchDirectory(Path.Combine(args[0], "artifacts/bin/Trading.Client/debug"));
using var grains = ModuleDefinition.ReadModule(ReferenceAssembly("Trading.Grains"), new ReaderParameters { AssemblyResolver = resolver });

// Orleans generates public proxies and serializers that only its runtime calls.
foreach (var type in grains.Types.Where(type => type.Namespace.StartsWith("OrleansCodeGen", StringComparison.Ordinal)))
{
    type.IsNotPublic = true;
}

using var zip = new ZipArchive(File.Create(args[1]), ZipArchiveMode.Create);
foreach (var library in new[] { "Trading.Client", "Trading.Proofs", "Trading.Evaluation" })
{
    zip.CreateEntryFromFile(ReferenceAssembly(library), $"{library}.dll", CompressionLevel.SmallestSize);
}

using var reduced = new MemoryStream();
grains.Write(reduced);
using var entry = zip.CreateEntry("Trading.Grains.dll", CompressionLevel.SmallestSize).Open();
reduced.WriteTo(entry);
Console.WriteLine($"Trading.Grains has {grains.Types.Count(type => type.IsPublic)} public top-level types.");

string ReferenceAssembly(string library) => Path.Combine(args[0], $"artifacts/obj/{library}/debug/ref/{library}.dll");
