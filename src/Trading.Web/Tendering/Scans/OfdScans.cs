using System.Xml.Linq;
using Trading.Documents.Ofd;
using Trading.Evaluation.Papers;
using Trading.Scans;
using Trading.Web.Tendering.Viewer.Ofd;

namespace Trading.Web.Tendering.Scans;

/// <summary>The parser jobs that find and read the scanned pages of an OFD file.</summary>
internal static class OfdScans
{
    /// <summary>A package limits the bytes that it unpacks, so it is reopened after this many pages.</summary>
    private const int PagesAtOnce = 20;

    public static PagedPaper Find(Stream file, int mostPages)
    {
        var pages = new List<PaperPage>();
        for (var first = 0; first == pages.Count && first < mostPages; first += PagesAtOnce)
        {
            using var package = new OfdPackage(file);
            pages.AddRange(package.Pages.Index().Skip(first).Take(PagesAtOnce)
                .Select(one => Describe(new OfdPage(package, one.Index), one.Index + 1)));
        }

        return new PagedPaper([.. pages], HasPages: true);
    }

    public static ScanLine[]? Read(Stream file, int number)
    {
        using var package = new OfdPackage(file);
        var page = new OfdPage(package, number - 1);
        var toOrigin = System.Numerics.Matrix3x2.CreateTranslation(-page.Box[0], -page.Box[1]);
        return ScanReader.ReadPictures(new(page.Box[2], page.Box[3]), PicturesOn(page).Select(one => new PlacedPicture(
            package.Bytes(page.Resource("MultiMedia", one.Get("ResourceID")).Child("MediaFile")) ?? [],
            one.Transform() * toOrigin)));
    }

    private static PaperPage Describe(OfdPage page, int number)
    {
        var lines = page.Runs.GroupBy(run => MathF.Round(run.Matrix[5]), run => run.Text)
            .Select(runs => string.Concat(runs));
        var pictureArea = PicturesOn(page).Sum(one => Math.Abs(one.Transform().GetDeterminant()));
        return PaperPage.Of(number, string.Join('\n', lines)) with
        {
            IsScan = pictureArea >= page.Box[2] * page.Box[3] * PaperPage.ScanShare,
        };
    }

    private static IEnumerable<XElement> PicturesOn(OfdPage page) =>
        page.Objects.Where(one => one.Name.LocalName == "ImageObject");
}
