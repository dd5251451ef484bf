using System.Runtime.CompilerServices;
using Trading.Grains.Acts;

namespace Trading.Grains.Tests.Dossiers;

/// <summary>
/// Filed documents print event titles and are recognised by their digests. A changed title would make a complete
/// dossier ask for a supplement.
/// </summary>
public sealed class DossierTitleTests
{
    [Fact]
    public void Tender_and_on_site_events_keep_their_released_titles_in_dossiers()
    {
        var released = File.ReadAllLines(PathOf());

        Assert.NotEmpty(released);
        Assert.Empty(released.Except(AuditTrailTitles.Types.Select(type => $"{type} {AuditTrailTitles.InDossier(type)}")));
    }

    private static string PathOf([CallerFilePath] string file = "") => Path.Combine(Path.GetDirectoryName(file)!, "dossier-titles.txt");
}
