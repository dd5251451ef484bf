using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.RegularExpressions;
using Trading.Grains.Cards;
using Trading.Grains.Complaints;
using Trading.Grains.Dossiers;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Tests.Projections;

/// <summary>Compares the index with the access rules, for every role of every party and key in the golden events.</summary>
public sealed partial class AudienceTermsTests
{
    private static readonly CentreId?[] Centres = [null, new CentreId("440305"), CentreId.All];

    [Fact]
    public void Alerts_are_listed_for_exactly_those_who_may_open_them()
    {
        var events = Events<CardEvent>("card");
        var (raised, shown) = (events.OfType<CardRaised>().First(), events.OfType<CardShown>().First());
        var variants =
            from side in Enum.GetValues<CardSide>()
            from matter in new[] { raised.Matter, raised.Matter with { Authority = null, Centre = Centres[1] } }
            from finding in new[] { raised.Finding, raised.Finding with { IsForAuthority = true, Person = raised.By.Certificate } }
            from author in new[] { raised.By, shown.By with { Role = Role.Organisation } }
            select raised with { Row = raised.Row with { To = side }, Matter = matter, Finding = finding, By = author };
        var cards = variants.Select(one => CardRules.Evolve(new Card(raised.Finding.Id), one))
            .SelectMany(card => new[] { card, CardRules.Evolve(card, shown) });

        AssertSame("card", cards, AudienceTerms.Of, (card, actor) => card.IsOpenTo(actor, raised.At));
    }

    [Fact]
    public void Complaints_are_listed_for_exactly_those_who_may_open_them()
    {
        var events = Events<ComplaintEvent>("complaint");
        var filed = events.Select(one => ComplaintRules.Evolve(ComplaintRules.Initial("C-1"), one)).Where(one => one.Matter is not null);

        AssertSame(
            "complaint", filed.SelectMany(_ => events, ComplaintRules.Evolve), AudienceTerms.Of, (one, actor) => one.IsOpenTo(actor));
    }

    [Fact]
    public void Access_cases_are_listed_for_exactly_those_who_may_know_them() => AssertSame(
        "case", Events<CaseEvent>("case").OfType<CaseOpened>().Select(one => CaseRules.Evolve(CaseRules.Initial("DY-1"), one)),
        AudienceTerms.Of, (one, actor) => one.IsKnownTo(actor));

    private static void AssertSame<T>(string kind, IEnumerable<T> rows, Func<T, IEnumerable<string>> termsOf, Func<T, Actor, bool> rule)
    {
        var words = Lines(kind).SelectMany(line => PartyOrKey().Matches(line)).Select(match => match.Value).Distinct()
            .ToLookup(word => Digest.TryParse(word, out _));
        var people = words[false].Select(party => (Party: party, Key: Digest.OfUtf8("other")))
            .Concat(words[true].Select(key => (Party: "OTHER", Key: Digest.Parse(key))));
        var actors = (
            from person in people
            from role in Enum.GetValues<Role>()
            from centre in Centres
            let actor = new Actor(new PartyId(person.Party), person.Key, role) { Centre = centre }
            select (Actor: actor, Terms: AudienceTerms.Of(actor).ToArray())).ToArray();

        Assert.Contains(rows, row => actors.Any(one => rule(row, one.Actor)));
        Assert.All(rows, row =>
        {
            var terms = termsOf(row).ToHashSet();
            Assert.DoesNotContain(actors, one => rule(row, one.Actor) != terms.Overlaps(one.Terms));
        });
    }

    /// <summary>A line without a type is the private part of an event, which the read models do not use.</summary>
    private static T[] Events<T>(string kind) =>
    [
        .. Lines(kind).Select(line => JsonElement.Parse(line)).Where(json => json.TryGetProperty("type", out _))
            .Select(json => json.Deserialize<T>(GrainJson.Options)!),
    ];

    private static IEnumerable<string> Lines(string kind, [CallerFilePath] string source = "") =>
        Directory.GetFiles(Path.GetFullPath($"../../../Trading.Grains.Tests/Golden/{kind}", source)).SelectMany(File.ReadLines);

    [GeneratedRegex("(?<=\")([0-9A-Z-]{2,18}|[0-9a-f]{64})(?=\")")]
    private static partial Regex PartyOrKey();
}
