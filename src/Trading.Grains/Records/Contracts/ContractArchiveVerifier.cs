using System.Collections.Immutable;
using System.Globalization;
using static Trading.Grains.Records.CommonArchiveChecks;

namespace Trading.Grains.Records;

/// <summary>
/// The checks of a contract's archive. The first twelve are the same as for a tender (<see cref="ArchiveVerifier"/>).
/// Check numbers are permanent.
/// </summary>
public static class ContractArchiveVerifier
{
    /// <summary>All checks of a contract's archive, in numerical order.</summary>
    public static ImmutableArray<ArchiveCheck<ContractArchive>> Checks { get; } =
    [
        .. Of<ContractArchive>(),
        CreateReplayCheck<ContractArchive>(
            13,
            "entered",
            "合同由系统从招标项目或者竞价中接续",
            "the contract record was created automatically from the result of a tender or auction"),
        CreateReplayCheck<ContractArchive>(14, "papers", "合同文书由其列明的各方就同一内容签字", "all parties to a contract document signed the same text"),
        CreateReplayCheck<ContractArchive>(
            15,
            "deliveries",
            "交付由一方登记，由另一方确认",
            "each delivery was recorded by one party to the contract and confirmed or disputed by the other"),
        CreateReplayCheck<ContractArchive>(16, "securities", "履约和质量保证金没有超过上限", "performance bonds and retention money do not exceed the permitted amounts"),
        CreateReplayCheck<ContractArchive>(
            17,
            "payments",
            "应付款与付款依规则登记，逾期欠款的数额可重算",
            "payments were recorded in accordance with the rules, and the published overdue amounts can be recomputed from them"),
        CreateReplayCheck<ContractArchive>(
            18,
            "end",
            "全部付清、退还并签完之后才终结，公开信息与之相符",
            "the contract was closed only after all payments, refunds and signatures were complete, and its published details are accurate"),
        new(19, "files", "文书和附件即所提交的", "the files match those submitted", CheckFilesPresent),
        new(20, "places", "档案中没有来历不明的文件", "the archive contains no unexpected files",
            record => ArchiveManifestChecks.ContainsOnly(record, record.Files.Select(file => ArchivePaths.Document(file.Digest)))),
        new(21, "calendars", CalendarChecks.Chinese, CalendarChecks.English, CalendarChecks.CompareWithBuiltIn),
    ];

    private static string CheckFilesPresent(ContractArchive record)
    {
        if (!record.Manifest.Restricted)
        {
            throw new CheckNotApplicableException("the public archive contains no contract files");
        }

        var listed = record.Manifest.Files.ToDictionary(file => file.Path, StringComparer.Ordinal);
        var files = record.Files.ToArray();
        foreach (var file in files)
        {
            ArchiveAssert.That(
                listed.GetValueOrDefault(ArchivePaths.Document(file.Digest)) is { } entry && entry.Sm3 == file.Digest && entry.Size == file.Size,
                () => $"the file {file.Name} is missing from the archive, or differs from the one submitted");
        }

        return string.Create(CultureInfo.InvariantCulture, $"{files.Length} files");
    }
}
