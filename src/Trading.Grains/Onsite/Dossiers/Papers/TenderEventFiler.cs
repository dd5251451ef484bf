using Trading.Evaluation.Printing;
using Trading.Grains.Acts;
using Trading.Grains.Clearings;
using Trading.Grains.Evaluations;
using Trading.Grains.Issuing;
using Trading.Grains.Journal;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Dossiers;

/// <summary>
/// Files a tender's events in a lot's dossier, with the files that they reference. Some event types get a generated
/// document of their own, and the others are listed in one activity log per folder.
/// </summary>
public static class TenderEventFiler
{
    public static void Add(DossierDocumentCollector collector, IEnumerable<(RecordedEvent Recorded, TenderEvent Happened)> events)
    {
        var (tender, logged) = (Tender.Initial(collector.Tender.Id.Value), new List<(DossierFolder Folder, RecordedEvent Recorded, TenderEvent Happened)>());
        foreach (var (recorded, tenderEvent) in events)
        {
            var stage = tender.Lots.GetValueOrDefault(collector.Lot.Id)?.Stage ?? LotStage.Registered;
            tender = Tender.Evolve(tender, tenderEvent);
            if (!Belongs(collector, recorded, tenderEvent))
            {
                continue;
            }

            var folder = FolderOf(tenderEvent, stage);
            if (EventDocumentRenderer.Of(collector, tender, tenderEvent, AuditTrailTitles.InDossier(recorded.Type)) is var (title, tables))
            {
                var eventFacts = DossierDocumentCollector.Facts(
                    null,
                    ("时间", DossierDocumentCollector.Time(tenderEvent.At)),
                    ("办理", collector.DescribeActor(tenderEvent.By)),
                    ("事件摘要", EventHashChain.DigestOf(recorded).ToString()));
                collector.AddSheet(folder, title, tenderEvent.At, ResponsiblePartyOf(tenderEvent), tables.Prepend(eventFacts), recorded.Body);
            }
            else
            {
                logged.Add((folder, recorded, tenderEvent));
            }

            AddFiles(collector, folder, tenderEvent);
        }

        foreach (var log in logged.GroupBy(one => one.Folder))
        {
            var table = new TextTable(null, ["时间", "事项", "办理", "事件摘要"],
            [
                .. log.Select(one => new[]
                {
                    DossierDocumentCollector.Time(one.Happened.At), AuditTrailTitles.InDossier(one.Recorded.Type),
                    collector.DescribeActor(one.Happened.By), EventHashChain.DigestOf(one.Recorded).ToString()
                }),
            ]);
            collector.AddSheet(
                log.Key, ["办理记录", DossierFolders.TitleOf(log.Key)], log.Last().Happened.At,
                DossierDocumentCollector.Centre, [table], log.Select(one => one.Recorded.Body));
        }

        collector.AddGapIfMissing(
            DossierGaps.Credit,
            collector.Lot is { Evaluation: { Review: not null } evaluation, Credit.IsEmpty: true }
                && CreditCheckRules.RuleOn(collector.Tender, evaluation.Formed.At) is not null);
    }

    /// <summary>
    /// Adds an official document's sealed file unchanged, or reports it as missing if the file could not be generated.
    /// </summary>
    public static void AddIssued(DossierDocumentCollector collector, PlannedDocument document, string extension, Digest? file)
    {
        var (folder, maker) = document.Kind switch
        {
            IssuedKind.Notice => (DossierFolder.Notices, null),
            IssuedKind.TenderDocument or IssuedKind.KeyFacts or IssuedKind.Amendment => (DossierFolder.Documents, null),
            IssuedKind.OpeningRecord => (DossierFolder.Opening, DossierDocumentCollector.Centre),
            IssuedKind.CheckingReport => (DossierFolder.Evaluation, DossierDocumentCollector.Centre),
            IssuedKind.EvaluationReport => (DossierFolder.Evaluation, "评标委员会"),
            IssuedKind.ObjectionReply => (DossierFolder.Supervision, null),
            _ => (DossierFolder.Award, (string?)null),
        };
        collector.AddGapIfMissing(DossierGaps.Issued, file is null);
        if (file is { } issued)
        {
            collector.AddFile(
                folder, [document.Title], document.Id + extension, issued, document.At,
                maker ?? DossierDocumentCollector.RoleOf(Shell.Role.Tenderee));
        }
    }

    /// <summary>
    /// Whether an event belongs in this lot's dossier. Other lots' events do not. If the lot's bids were never opened,
    /// only public events belong, to keep the bidders secret (招标投标法 第二十二条).
    /// </summary>
    private static bool Belongs(DossierDocumentCollector collector, RecordedEvent recorded, TenderEvent tenderEvent)
    {
        var lot = tenderEvent switch
        {
            LotEvent e => e.Lot,
            WrittenObjectionStated e => e.Lot,
            WrittenObjectionLodged e => e.Lot,
            WrittenObjectionTakenBack e => e.Lot,
            RulingBound e => e.Lot,
            _ => (Shell.LotId?)null,
        };
        return (lot is null || lot == collector.Lot.Id) && tenderEvent is not (SecretsKept or QuestionAsked)
            && (recorded.Visibility == Visibility.Public || collector.Lot.Opening is not null);
    }

    /// <summary>Returns the dossier folder in which an event is filed.</summary>
    /// <param name="stage">The lot's stage before the event.</param>
    private static DossierFolder FolderOf(TenderEvent tenderEvent, LotStage stage) => tenderEvent switch
    {
        TenderRegistered or HandedOver or MandateSigned or MandateRevoked or SourceEvent or MethodChanged => DossierFolder.Plan,
        TenderPublished or InviteesListed or InviteeListClosed or InviteesDrawn or InvitationAnswered => DossierFolder.Notices,
        DocumentsAmended or AnswersPublished or SiteVisitAnnounced or SiteVisitRecorded or SiteAttendanceNoted => DossierFolder.Documents,
        AmendmentConfirmed or ClarificationAsked or ClarificationAnswered or RoundAnswered => DossierFolder.Bids,
        ContractDrafted or ContractSigned or ContractNoted or ContractPublished or ContractFilingNoted
            or ContractRefused or ContractEndNoted or ContractKept =>
            DossierFolder.Contract,
        RefundNoted => DossierFolder.Bonds,
        CreditLookedUp => DossierFolder.Credit,
        WrittenObjectionLodged or WrittenObjectionStated or WrittenObjectionTakenBack or WrittenObjectionWithdrawn
            or StopOrdered or StopLifted or RulingBound or LotAnnulled =>
            DossierFolder.Supervision,
        CommitteeEvent or BidsCleared or DrawRequested => DossierFolder.Evaluation,
        LotFailed or LotTerminated => DossierFolder.Award,
        not LotEvent => DossierFolder.Opening,
        _ => stage switch
        {
            LotStage.Registered => DossierFolder.Notices,
            LotStage.Bidding => DossierFolder.Bids,
            <= LotStage.Opened => DossierFolder.Opening,
            LotStage.Evaluating => DossierFolder.Evaluation,
            _ => DossierFolder.Award,
        },
    };

    /// <summary>
    /// Returns who the dossier's table of contents lists as responsible for an event. This is the centre or a role,
    /// never a committee member's name.
    /// </summary>
    private static string ResponsiblePartyOf(TenderEvent tenderEvent) =>
        tenderEvent.By.Role == Shell.Role.Platform
            ? DossierDocumentCollector.Centre
            : DossierDocumentCollector.RoleOf(tenderEvent.By.Role);

    private static void AddFiles(DossierDocumentCollector collector, DossierFolder folder, TenderEvent tenderEvent)
    {
        var (at, maker) = (tenderEvent.At, ResponsiblePartyOf(tenderEvent));
        foreach (var file in (tenderEvent as TenderPublished)?.Documents.Files ?? (tenderEvent as DocumentsAmended)?.Documents.Files ?? [])
        {
            collector.AddFile(DossierFolder.Documents, ["招标文件"], file.Name, file.Digest, at, DossierDocumentCollector.RoleOf(Shell.Role.Tenderee));
        }

        foreach (var file in ContractTerms.FilesIn(tenderEvent, restricted: true))
        {
            collector.AddFile(
                folder,
                [
                    tenderEvent is ContractDrafted draft
                        ? $"合同第{DossierDocumentCollector.Number(draft.Number)}稿"
                        : "合同公告"
                ],
                file.Name, file.Digest, at, maker);
        }

        if (((tenderEvent as ClarificationAnswered)?.Statement ?? (tenderEvent as RoundAnswered)?.Statement) is { } answer)
        {
            foreach (var file in AnswerFile.NamedIn(answer))
            {
                collector.AddFile(folder, ["答复附件", collector.NameOf(tenderEvent.By.Party)], file.Name, file.Sm3, at, collector.NameOf(tenderEvent.By.Party));
            }
        }

        switch (tenderEvent)
        {
            case BidsOpened opened:
                foreach (var (bidder, part) in opened.Verdicts.Where(verdict => verdict.IsOpened)
                    .SelectMany(verdict => verdict.Parts, (verdict, part) => (verdict.Bidder, part)))
                {
                    Add(DossierFolder.Bids, ["投标文件", collector.NameOf(bidder), PartOf(part.Part)], part.ContentSm3, collector.NameOf(bidder));
                }

                break;
            case CreditLookedUp lookup:
                foreach (var one in lookup.Answers)
                {
                    Add(folder, ["信用查询页面", collector.NameOf(one.Bidder)], one.Page, maker);
                }

                break;
            case BidsCleared cleared:
                Add(folder, ["清标数据"], cleared.Report, maker);
                break;
            case StopOrdered stop:
                Add(folder, ["暂停通知原件", stop.Notice], stop.File, maker);
                break;
        }

        void Add(DossierFolder into, string?[] title, Digest? document, string by)
        {
            if (document is { } stored)
            {
                collector.AddFile(into, title, name: null, stored, at, by);
            }
        }
    }

    private static string PartOf(string part) => part switch
    {
        "summary" => "开标一览表",
        "technical" => "技术标",
        "qualify" => "商务资格文件",
        "price" => "报价文件",
        "all" => "正本",
        _ => part,
    };
}
