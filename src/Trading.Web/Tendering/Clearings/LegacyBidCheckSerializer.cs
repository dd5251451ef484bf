using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Trading.Evaluation.Clearing;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;

namespace Trading.Web.Tendering.Clearings;

/// <summary>
/// Serializes bid checking reports for client libraries before version 1.4, which throw on any unknown JSON member or
/// enum value. The libraries of the second and third releases need different formats but send identical requests, so a
/// setting chooses the format.
/// </summary>
internal static class LegacyBidCheckSerializer
{
    /// <summary>Returns the reports in the form that the requesting client can read.</summary>
    public static byte[] ToJson(ClearedLot lot, HttpRequest request, bool servesSecondRelease)
    {
        if (ClientRelease.Of(request, servesSecondRelease) is not { } release)
        {
            return lot.ToCanonicalJson();
        }

        var json = release switch
        {
            { Major: 1, Minor: < 3 } => BeforeThirdRelease(lot, request),
            { Major: 1, Minor: 3 } => WithLegacyMapping(WithoutOutcomes(lot)).ToCanonicalJson(),
            _ => lot.ToCanonicalJson(),
        };
        var filter = new AddedValueFilter(release);
        if (!filter.Affects(typeof(ClearedLot)))
        {
            return json;
        }

        var filtered = JsonNode.Parse(json);
        return filter.Apply(filtered, typeof(ClearedLot))
            ? JsonSerializer.SerializeToUtf8Bytes(filtered, GrainJson.Options)
            : json;
    }

    /// <summary>Removes the results of the checks. An unconfirmed finding still says so in its text.</summary>
    private static ClearedLot WithoutOutcomes(ClearedLot lot) => lot with
    {
        Bids = [.. lot.Bids.Select(bid => bid with
        {
            Checks = null, Findings = [.. bid.Findings.Select(finding => finding with { IsUnconfirmed = null })],
        })],
    };

    private static ClearedLot WithLegacyMapping(ClearedLot lot) => lot.Report.Method.Columns is not { } columns ? lot : lot with
    {
        Report = lot.Report with { Method = lot.Report.Method with { Columns = columns with { Tax = null, Forms = null } } },
    };

    /// <summary>
    /// Serializes the reports for clients before the third release. Checks that did not run become yellow (warning)
    /// findings, so that they never appear to have passed.
    /// </summary>
    private static byte[] BeforeThirdRelease(ClearedLot lot, HttpRequest request)
    {
        var notices = lot.Report.Bidders.Select((bidder, i) => NoticesOf(lot, bidder.Bidder, lot.Bids[i])).ToArray();
        var json = JsonNode.Parse((lot with
        {
            Report = lot.Report with
            {
                Bidders = [.. lot.Report.Bidders.Select((bidder, i) => bidder with { Yellows = bidder.Yellows + notices[i].Length })],
            },
            Bids = [.. lot.Bids.Select((bid, i) => bid with { Findings = bid.Findings.AddRange(notices[i]) })],
        }).ToCanonicalJson())!;
        var contradictory = json["contradictory"]!.DeepClone();
        LegacyCliCompatibility.RemoveUnknown(json, nameof(ClearedLot));
        if (!LegacyCliCompatibility.IsLegacyCli(request))
        {
            // Put back the unfiltered "contradictory" JSON property, which lists inconsistent prices. Unlike the legacy
            // CLI, clients of the second release can read its cell references.
            json["contradictory"] = contradictory;
        }

        return JsonSerializer.SerializeToUtf8Bytes(json, GrainJson.Options);
    }

    /// <summary>
    /// Returns a finding for each of a bid's checks that was skipped and each file that could not be read. Tender
    /// documents and anonymous bid files are not attributed to a bidder, so a failure to read one is listed for every
    /// bid.
    /// </summary>
    private static ImmutableArray<Finding> NoticesOf(ClearedLot lot, string bidder, ClearingReport bid) =>
    [
        .. (bid.Skipped ?? []).Select(check => Notice("not_checked", check.Rules, (check.Zh, check.En))),
        .. from file in lot.Report.UnreadFiles ?? []
           where file.Bidder is null || file.Bidder == bidder
           select Notice("not_read", file.Bidder is null ? $"{file.Origin().Zh} {file.File}" : file.File, file.Explain()),
    ];

    private static Finding Notice(string @case, string subject, (string Zh, string En) text) =>
        new("R1", @case, Severity.Yellow, "清标", null, null, null, subject, null, null, null, null, text.Zh, text.En);
}
