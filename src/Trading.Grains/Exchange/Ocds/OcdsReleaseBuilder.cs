using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Trading.Evaluation;
using Trading.Evaluation.Scoring;
using Trading.Grains.Codes;
using Trading.Grains.Contracts;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Trades;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Ocds;

/// <summary>
/// Builds a lot's OCDS releases from its tender's visible events only. Each lot is one contracting process, because it
/// has one unified deal code. Land and asset sales have no releases, because OCDS covers only purchases.
/// </summary>
public sealed class OcdsReleaseBuilder
{
    private readonly TenderExportData _tender;
    private readonly LotId _lot;
    private readonly OcdsPublisher _publisher;
    private readonly string _ocid;
    private readonly List<OcdsRelease> _releases = [];

    /// <summary>
    /// The roles that each party has had so far. When OCDS releases are merged, a later list of roles overwrites the
    /// earlier one, so each release must repeat them all.
    /// </summary>
    private readonly Dictionary<PartyId, List<string>> _roles = [];

    private TenderRegistered? _registered;
    private TenderDocuments? _documents;
    private ScheduleRecord? _schedule;
    private BidsOpened? _opened;
    private LotAwarded? _award;
    private Money? _draftPrice;
    private ContractFacts? _contract;
    private ImmutableArray<(PartyId Candidate, Money Price)> _candidates = [];

    private OcdsReleaseBuilder(TenderExportData tender, LotId lot, DealCode code, OcdsPublisher publisher) =>
        (_tender, _lot, _publisher, _ocid) = (tender, lot, publisher, OcidOf(publisher, code));

    /// <summary>Whether a tender event produces an OCDS release.</summary>
    public static bool IsReleased(TenderEvent @event) => @event is TenderPublished or DocumentsAmended
        or AnswersPublished or OpeningConfirmed { IsComplete: true }
        or CandidatesPublished or ResultWithdrawn or LotAwarded or CandidatePassedOver or ContractNoted or LotFailed;

    public static string OcidOf(OcdsPublisher publisher, DealCode code) => $"{publisher.Prefix}-{code}";

    /// <summary>
    /// Returns a lot's OCDS (Open Contracting Data Standard) releases, oldest first. Empty until the lot has been
    /// assigned its unified deal code.
    /// </summary>
    public static ImmutableArray<OcdsRelease> Of(TenderExportData tender, LotId lot, OcdsPublisher publisher)
    {
        if (tender.CodeOf(lot) is not { } code || !publisher.IsRegistered)
        {
            return [];
        }

        var releases = new OcdsReleaseBuilder(tender, lot, code, publisher);
        var contracts = new Queue<ExportedContractEvent>(tender.Contracts.Where(one => one.Event.Facts.Lot == lot).OrderBy(one => one.Event.At));
        foreach (var tenderEvent in tender.Events.Where(one => one.Event is not LotEvent of || of.Lot == lot))
        {
            while (contracts.TryPeek(out var next) && next.Event.At < tenderEvent.Event.At)
            {
                releases.Apply(contracts.Dequeue());
            }

            releases.Apply(tenderEvent);
        }

        while (contracts.TryDequeue(out var contractEvent))
        {
            releases.Apply(contractEvent);
        }

        return [.. releases._releases];
    }

    private string PageUrl => $"{_publisher.Site.TrimEnd('/')}/tenders/{_tender.Id}";

    private LotTerms Terms => _documents!.Lots.First(terms => terms.Lot == _lot);

    private void Apply(ExportedTenderEvent tenderEvent)
    {
        switch (tenderEvent.Event)
        {
            case TenderRegistered e:
                _registered = e;
                break;
            case TenderPublished e:
                (_documents, _schedule) = (e.Documents, ScheduleRecord.Parse(e.Schedule.Text));
                AddRelease(tenderEvent, ["tender", "planning"], Buyer, new() { ["planning"] = Planning(), ["tender"] = Tender(e.At) });
                break;
            case DocumentsAmended e:
                _registered = _registered!.CorrectedBy(e.Documents);
                (_documents, _schedule) = (e.Documents, ScheduleRecord.Parse(e.Schedule.Text));
                var (changed, id) = (Tender(e.At), IdOf(tenderEvent));
                changed["amendments"] = new JsonArray(new JsonObject
                {
                    ["id"] = $"{_schedule.Number}", ["date"] = Time(e.At), ["description"] = e.Explanation,
                    ["amendsReleaseID"] = _releases[^1].Id, ["releaseID"] = id,
                });
                AddRelease(tenderEvent, ["tenderAmendment"], Buyer, new() { ["tender"] = changed });
                break;
            case AnswersPublished e:
                AddRelease(tenderEvent, ["tenderUpdate"], [], new()
                {
                    ["tender"] = Section(new()
                    {
                        ["hasEnquiries"] = true,
                        ["documents"] = new JsonArray(Document($"answers-{e.Number}", "clarifications", $"答疑书 {e.Number}", PageUrl, "text/html", e.At)),
                    }),
                });
                break;
            case BidsOpened e:
                _opened = e;
                break;
            case OpeningConfirmed { IsComplete: true } e when _opened is { } opened:
                var bidders = opened.Verdicts.Select(verdict => verdict.Bidder).ToArray();
                AddRelease(tenderEvent, ["tenderUpdate"], [.. bidders.Select(bidder => (bidder, "tenderer"))], new()
                {
                    ["tender"] = Section(new()
                    {
                        ["numberOfTenderers"] = bidders.Length,
                        ["tenderers"] = new JsonArray([.. bidders.Select(bidder => Reference(bidder, e.At))])
                    }),
                    ["bids"] = new JsonObject { ["details"] = new JsonArray([.. opened.Verdicts.Select(verdict => Bid(verdict, e.At))]) },
                });
                break;
            case CandidatesPublished e:
                var ranking = e.Result.Ranking.ToDictionary(ranked => ranked.Bid.Bidder, ranked => ranked.Bid.Price);
                _candidates = [.. e.Candidates.Select(candidate => (candidate, ranking[candidate.Value]))];
                AddAwardRelease(tenderEvent, ["award"], _ => "pending", new() { ["status"] = "complete" });
                break;
            case ResultWithdrawn:
                AddAwardRelease(tenderEvent, ["awardCancellation"], _ => "cancelled", new() { ["status"] = "active" });
                _candidates = [];
                break;
            case LotAwarded e:
                (_award, _draftPrice, _contract) = (e, null, null);
                AddAwardRelease(tenderEvent, ["awardUpdate"], candidate => candidate == e.Winner ? "active" : "unsuccessful");
                break;
            case CandidatePassedOver e:
                _award = null;
                AddAwardRelease(tenderEvent, ["awardCancellation"], candidate => candidate == e.Candidate ? "cancelled" : "pending");
                _candidates = _candidates.RemoveAll(one => one.Candidate == e.Candidate);
                break;
            case ContractDrafted e:
                _draftPrice = e.Terms.Price;
                break;
            case ContractNoted e when _award is { } award:
                AddRelease(tenderEvent, ["contract"], [], new()
                {
                    ["contracts"] = new JsonArray(new JsonObject
                    {
                        ["id"] = ContractId(award.Winner), ["awardID"] = AwardId(award.Winner), ["title"] = $"{Name} 合同", ["status"] = "active",
                        ["dateSigned"] = Time(BeijingDay.StartOf(e.Day)), ["value"] = Value(_draftPrice ?? award.Price),
                    }),
                });
                break;
            case LotFailed e:
                AddRelease(
                    tenderEvent,
                    ["tenderCancellation"],
                    [],
                    new()
                    {
                        ["tender"] = Section(new() { ["status"] = "unsuccessful", ["description"] = $"流标：{e.Article}" })
                    });
                break;
        }
    }

    /// <summary>
    /// Adds an OCDS release when a contract's price changes, a public service passes acceptance, or the contract ends.
    /// </summary>
    private void Apply(ExportedContractEvent contractEvent)
    {
        var (facts, before) = (contractEvent.Event.Facts, _contract);
        if (_award is not { } award || award.Winner != facts.Winner)
        {
            return;
        }

        _contract = facts;
        var (contract, tags) = (
            new JsonObject
            {
                ["id"] = ContractId(facts.Winner),
                ["awardID"] = AwardId(facts.Winner),
                ["value"] = Value(facts.Price)
            },
            new List<string>());
        if ((before?.Price ?? _draftPrice ?? award.Price) is var last && last != facts.Price)
        {
            tags.Add("contractAmendment");
            contract["amendments"] = new JsonArray(new JsonObject
            {
                ["id"] = $"{contractEvent.Digest}", ["date"] = Time(contractEvent.Event.At), ["description"] = $"合同价由 {last} 元变更为 {facts.Price} 元",
                ["amendsReleaseID"] = _releases[^1].Id, ["releaseID"] = OcdsRelease.IdOf(_ocid, contractEvent.Digest),
            });
        }

        if (facts.Accepted is { } accepted && accepted != before?.Accepted)
        {
            tags.Add("implementation");
            contract["implementation"] = new JsonObject
            {
                ["milestones"] = new JsonArray(new JsonObject
                {
                    ["id"] = "acceptance", ["title"] = "验收合格", ["type"] = "delivery", ["status"] = "met", ["dateMet"] = Time(BeijingDay.StartOf(accepted)),
                }),
            };
        }

        if (facts.Standing is ContractStanding.Ended or ContractStanding.Terminated)
        {
            tags.Add("contractTermination");
            contract["status"] = "terminated";
        }

        if (tags.Count > 0)
        {
            AddRelease(contractEvent.Event.At, contractEvent.Digest, [.. tags], [], new() { ["contracts"] = new JsonArray(contract) });
        }
    }

    /// <summary>Builds the planning section, which is published with the notice.</summary>
    private JsonObject Planning() => new()
    {
        ["budget"] = new JsonObject
        {
            ["description"] = _registered!.Approval,
            ["project"] = _registered.Name,
            ["amount"] = Value(_registered.Lots.First(plan => plan.Id == _lot).Estimate)
        },
    };

    private string ContractId(PartyId winner) => $"{_ocid}-contract-{winner}";

    private string Name => $"{_registered!.Name} {_registered.Lots.First(plan => plan.Id == _lot).Name}";

    private void AddAwardRelease(ExportedTenderEvent tenderEvent, string[] tags, Func<PartyId, string> statusOf, JsonObject? tender = null)
    {
        var at = tenderEvent.Event.At;
        var sections = new JsonObject
        {
            ["awards"] = new JsonArray(
            [
                .. _candidates.Select(one => new JsonObject
                {
                    ["id"] = AwardId(one.Candidate), ["title"] = Name, ["status"] = statusOf(one.Candidate), ["date"] = Time(at), ["value"] = Value(one.Price),
                    ["suppliers"] = new JsonArray(Reference(one.Candidate, at)),
                }),
            ]),
        };
        foreach (var (award, candidate) in sections["awards"]!.AsArray().Zip(_candidates))
        {
            if (BidPriceFormatter.Note(Terms, candidate.Price) is { } note)
            {
                award!["description"] = note;
            }
        }

        if (tender is not null)
        {
            sections["tender"] = Section(tender);
        }

        AddRelease(tenderEvent, tags, [.. _candidates.Select(one => (one.Candidate, "supplier"))], sections);
    }

    private JsonObject Tender(DateTimeOffset at) => Section(new JsonObject
    {
        ["title"] = Name,
        ["description"] = $"{_registered!.Approval}",
        ["status"] = "active",
        ["procuringEntity"] = Reference(_registered.Agency ?? _registered.Tenderee, at),
        ["value"] = Value(Terms.Ceiling),
        ["procurementMethod"] = ProcurementMethodCodes.Ocds(_registered, _lot),
        ["mainProcurementCategory"] = CategoryOf(),
        ["awardCriteria"] = Terms.Evaluation is LowestEvaluatedPrice or ReasonableLowPrice or StepMethod { Marks: null } ? "priceOnly" : "ratedCriteria",
        ["awardCriteriaDetails"] = EvaluationMethodNames.Of(Terms.Evaluation),
        ["submissionMethod"] = new JsonArray("electronicSubmission"),
        ["submissionMethodDetails"] = $"{PageUrl}/lots/{_lot}/bid",
        ["tenderPeriod"] = new JsonObject { ["startDate"] = Time(_schedule!.SaleFrom), ["endDate"] = Time(_schedule.Deadline) },
        ["documents"] = new JsonArray(
        [
            Document("notice", "tenderNotice", Name, PageUrl, "text/html", at),
            .. _documents!.Files.Select(file => Document(file.Digest.ToString(), "biddingDocuments", file.Name, $"{PageUrl}/documents", file.MediaType, at)),
        ]),
    });

    /// <summary>Adds the id that every tender section needs.</summary>
    private JsonObject Section(JsonObject section)
    {
        section.Insert(0, "id", $"{_tender.Id}/{_lot}");
        return section;
    }

    private ImmutableArray<(PartyId, string)> Buyer =>
        [(_registered!.Tenderee, "buyer"), (_registered.Agency ?? _registered.Tenderee, "procuringEntity")];

    private JsonObject Bid(BidVerdict verdict, DateTimeOffset at)
    {
        var bid = new JsonObject
        {
            ["id"] = $"{_ocid}-bid-{verdict.Bidder}", ["status"] = verdict.IsOpened ? "valid" : "disqualified",
            ["tenderers"] = new JsonArray(Reference(verdict.Bidder, at)),
        };
        var price = Terms.OpeningList.Fields.First(field => field.Kind == OpeningListFieldKind.Price);
        if (verdict.OpeningList is { } list && list.TryGetProperty(price.Name, out var fen))
        {
            bid["value"] = Value(new Money(fen.GetInt64()));
        }

        return bid;
    }

    private void AddRelease(ExportedTenderEvent tenderEvent, string[] tags, ImmutableArray<(PartyId Party, string Role)> parties, JsonObject sections) =>
        AddRelease(tenderEvent.Event.At, tenderEvent.Digest, tags, parties, sections);

    private void AddRelease(DateTimeOffset at, Digest digest, string[] tags, ImmutableArray<(PartyId Party, string Role)> parties, JsonObject sections)
    {
        var id = OcdsRelease.IdOf(_ocid, digest);
        var release = new JsonObject
        {
            ["ocid"] = _ocid, ["id"] = id, ["date"] = Time(at),
            ["tag"] = new JsonArray([.. tags.Select(tag => JsonValue.Create(tag))]), ["initiationType"] = "tender",
            ["language"] = "zh",
        };
        if (!parties.IsEmpty)
        {
            foreach (var (party, role) in parties)
            {
                var roles = _roles.TryGetValue(party, out var known) ? known : _roles[party] = [];
                roles.AddRange(roles.Contains(role) ? [] : [role]);
            }

            release["parties"] = new JsonArray([.. parties.Select(one => one.Party).Distinct().Select(party => Organisation(party, at))]);
        }

        if (parties.Any(one => one.Role == "buyer"))
        {
            release["buyer"] = Reference(_registered!.Tenderee, at);
        }

        foreach (var (name, section) in sections.ToArray())
        {
            sections.Remove(name);
            release[name] = section;
        }

        _releases.Add(new OcdsRelease(_ocid, id, at, release));
    }

    private string CategoryOf() => LotTransactionClass.Of(_registered!.Lots.First(plan => plan.Id == _lot), Terms) switch
    {
        "D01" => "goods",
        "D03" => "services",
        _ => "works",
    };

    private string AwardId(PartyId candidate) => $"{_ocid}-award-{candidate}";

    private string IdOf(ExportedTenderEvent tenderEvent) => OcdsRelease.IdOf(_ocid, tenderEvent.Digest);

    private JsonObject Organisation(PartyId party, DateTimeOffset at) => new()
    {
        ["id"] = party.Value, ["name"] = _tender.NameOf(party, at), ["identifier"] = Identifier(party, at),
        ["roles"] = new JsonArray([.. _roles[party].Select(role => JsonValue.Create(role))]),
    };

    /// <summary>
    /// Builds a party's OCDS identifier. A unified social credit code (统一社会信用代码) gets the org-id.guide scheme CN-USCI.
    /// A number assigned by the centre gets no scheme, because it is not in any public register.
    /// </summary>
    private JsonObject Identifier(PartyId party, DateTimeOffset at)
    {
        var identifier = new JsonObject { ["id"] = party.Value, ["legalName"] = _tender.NameOf(party, at) };
        if (CreditCode.IsValid(party.Value))
        {
            identifier["scheme"] = "CN-USCI";
        }

        return identifier;
    }

    private JsonObject Reference(PartyId party, DateTimeOffset at) => new() { ["id"] = party.Value, ["name"] = _tender.NameOf(party, at) };

    private static JsonObject Document(string id, string type, string title, string url, string format, DateTimeOffset at) => new()
    {
        ["id"] = id, ["documentType"] = type, ["title"] = title, ["url"] = url, ["datePublished"] = Time(at), ["format"] = format, ["language"] = "zh",
    };

    private static JsonObject Value(Money amount) => new() { ["amount"] = amount.Fen / 100m, ["currency"] = "CNY" };

    private static string Time(DateTimeOffset at) => UtcText.Of(at);
}
