using System.Collections.Immutable;

namespace Trading.Grains.Records;

/// <summary>
/// Defines checks 1 to 12, which every kind of archive shares, and helpers to define and run the checks specific to
/// each kind.
/// </summary>
internal static class CommonArchiveChecks
{
    /// <summary>
    /// Returns checks 1 to 12, which cover the zip's files, the certificates, the events' hash chain and the public
    /// log.
    /// </summary>
    public static ImmutableArray<ArchiveCheck<TRecord>> Of<TRecord>() where TRecord : PublishedRecord =>
    [
        new(1, "files-listed", "清单列明全部文件，不多不少", "the manifest lists exactly the files that the archive contains", ArchiveManifestChecks.ManifestListsTheFiles),
        new(2, "files-digests", "每个文件的大小与摘要与清单一致", "each file's size and SM3 digest match the manifest", ArchiveManifestChecks.FilesAreAsListed),
        new(3, "manifest-signed", "清单由交易中心签名", "the centre signed the manifest", ArchiveManifestChecks.ManifestIsSignedByTheCentre),
        new(
            4, "certificates", "行为与封标所用证书可追溯至签发机构",
            "every certificate used for a command or a sealed bid has a valid chain to a CA certificate",
            CertificateChecks.CertificatesChain),
        new(5, "versions", "事件版本连续", "the events are numbered consecutively", HashChainChecks.VersionsHaveNoGap),
        new(6, "chain", "每个事件记有前一事件的摘要", "each event contains the digest of the previous event", HashChainChecks.VerifyLinks),
        new(7, "bodies", "公开的内容与事件摘要一致", "the published content of each event matches its recorded digest", HashChainChecks.BodiesMatchDigests),
        new(8, "withheld", "仅依法保密的内容未公开", "only legally confidential content is withheld from the archive", HashChainChecks.OnlySecretsAreWithheld),
        new(9, "last-event", "清单记有最后一个事件", "the archive's last event matches the digest in the manifest", HashChainChecks.LastEventMatchesManifest),
        new(10, "log-leaves", "每个事件都在透明日志中", "every event is included in the centre's public audit log", HashChainChecks.LeavesAreInTheLog),
        new(
            11, "log-checkpoint", "检查点由中心的日志密钥签名",
            "the checkpoint (summary) of the audit log is signed with the centre's log key",
            HashChainChecks.CheckpointIsSigned),
        new(12, "times", "时间不倒流", "recorded times never run backwards", HashChainChecks.TimesNeverRunBackwards),
    ];

    /// <summary>Creates a check that replays the commands behind the events that name its id.</summary>
    public static ArchiveCheck<TRecord> CreateReplayCheck<TRecord>(
        int number, string id, string chinese, string english)
        where TRecord : PublishedRecord
    {
        var types = ReplayedEventTypes.Of<TRecord>(id);
        return new(number, id, chinese, english, (TRecord record) => record.CheckReplay(types.AsSpan()))
        {
            Types = types,
        };
    }

    /// <summary>Creates a check that replays the commands and then runs an additional check.</summary>
    public static ArchiveCheck<TRecord> CreateExtendedReplayCheck<TRecord>(
        int number, string id, string chinese, string english, Func<TRecord, string> run)
        where TRecord : PublishedRecord
    {
        var replay = CreateReplayCheck<TRecord>(number, id, chinese, english);
        return replay with
        {
            Run = async record =>
            {
                // The replay throws if it fails or does not apply.
                await replay.Run(record);
                return run(record);
            },
        };
    }

    public static async IAsyncEnumerable<ArchiveCheckResult> RunAsync<TRecord>(TRecord record, ImmutableArray<ArchiveCheck<TRecord>> checks)
        where TRecord : PublishedRecord
    {
        foreach (var check in checks)
        {
            yield return await check.Execute(record);
        }
    }
}
