using System.Collections.Immutable;
using Trading.Grains.Frameworks;
using Trading.Proofs.Certificates;
using static Trading.Grains.Records.CommonArchiveChecks;

namespace Trading.Grains.Records;

/// <summary>
/// The checks of a framework agreement's archive. The first twelve are the same as for a tender
/// (<see cref="ArchiveVerifier"/>). Check numbers are permanent.
/// </summary>
public static class FrameworkArchiveVerifier
{
    /// <summary>All checks of a framework agreement's archive, in numerical order.</summary>
    public static ImmutableArray<ArchiveCheck<FrameworkArchive>> Checks { get; } =
    [
        .. Of<FrameworkArchive>(),
        CreateExtendedReplayCheck<FrameworkArchive>(
            13, "terms", "框架协议的条件合法，剩余不足法定比例才补充征集",
            "the framework agreement's terms are lawful, and suppliers were added only when too few remained",
            DescribeSourceTenders),
        CreateReplayCheck<FrameworkArchive>(
            14,
            "applications",
            "加入申请由供应商签署，由征集人答复",
            "suppliers signed their applications to join the framework agreement, and its organiser answered them"),
        CreateExtendedReplayCheck<FrameworkArchive>(
            15, "agreements", "双方就入围的采购包和价格签署同一份协议",
            "each supplier and the organiser signed the same framework agreement, at the prices accepted on admission",
            CheckSupplierCertificates),
        CreateReplayCheck<FrameworkArchive>(
            16,
            "exits",
            "退出和清退依规则办理",
            "suppliers withdrew or were removed from the framework agreement in accordance with the rules"),
        CreateReplayCheck<FrameworkArchive>(
            17,
            "offers",
            "二次竞价邀请了全部入围供应商，报价不高于各自的协议价格",
            "all admitted suppliers were invited to each second-stage competition, and no offer exceeds the supplier's framework price"),
        CreateReplayCheck<FrameworkArchive>(
            18,
            "call-offs",
            "成交供应商和价格依约定的方式产生",
            "each call-off's supplier and price were determined by the method in the framework agreement"),
        CreateReplayCheck<FrameworkArchive>(19, "orders", "采购人与成交供应商签署同一份合同", "the purchaser and the supplier signed the same contract"),
        CreateReplayCheck<FrameworkArchive>(
            20,
            "stops",
            "暂停由监督部门作出，不超过法定期限",
            "each suspension was ordered by the supervisory authority and stayed within the statutory time limit"),
        CreateReplayCheck<FrameworkArchive>(
            21,
            "summary",
            "汇总公告的笔数和金额可重算",
            "the counts and amounts in the published summary can be recomputed from the call-offs"),
        new(22, "text", "协议与合同文本即条件所载的", "the archived agreement and contract texts match the digest in the framework agreement's terms", CheckDocumentPresent),
        new(23, "places", "档案中没有来历不明的文件", "the archive contains no unexpected files",
            record => ArchiveManifestChecks.ContainsOnly(record, [ArchivePaths.Document(record.Begun.Terms.Document)])),
        new(24, "calendars", CalendarChecks.Chinese, CalendarChecks.English, CalendarChecks.CompareWithBuiltIn),
    ];

    /// <summary>
    /// Returns a note naming the tenders, if any, from which the agreement's shortlists and prices come. Only those
    /// tenders' own archives can prove them.
    /// </summary>
    private static string DescribeSourceTenders(FrameworkArchive record) =>
        record.Begun.Admission is not { } first ? "an open framework agreement, which is not based on a tender"
            : "not checked here: whether the shortlists and prices match those of "
                + string.Join(
                    ", ",
                    record.Acts.Select(act => act.Event)
                        .OfType<FrameworkSupplemented>()
                        .Select(one => one.Admission.Tender)
                        .Prepend(first.Tender)
                        .Distinct())
                + "; to check them, verify each tender's own archive";

    /// <summary>
    /// Checks that each supplier's certificate was valid when the supplier signed its application. That time is earlier
    /// than the admission event, which publishes the signature.
    /// </summary>
    private static string CheckSupplierCertificates(FrameworkArchive record)
    {
        var entries = record.Acts.Where(act => act.Event is EntrantAdmitted).ToArray();
        foreach (var (archived, admission) in entries)
        {
            var application = ((EntrantAdmitted)admission!).Asked;
            var fault = ArchiveManifestChecks.FindChainError(
                record, Certificate.FromPem(application.Signed.Certificate), application.At, CertificateUsage.Sign);
            ArchiveAssert.That(
                fault is null && application.At <= admission.At,
                () => $"event {archived.Line.Version}: the supplier's application has an invalid certificate or is dated after its admission: {fault}");
        }

        return FormattableString.Invariant($"{entries.Length} agreements, each with both signatures");
    }

    private static string CheckDocumentPresent(FrameworkArchive record)
    {
        var digest = record.Begun.Terms.Document;
        ArchiveAssert.That(
            record.Manifest.Files.Any(file => file.Path == ArchivePaths.Document(digest) && file.Sm3 == digest),
            () => $"the framework agreement's text (SM3 {digest}) is missing from the archive");
        return digest.ToString();
    }
}
