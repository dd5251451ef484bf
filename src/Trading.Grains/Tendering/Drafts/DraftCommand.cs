using System.Collections.Immutable;
using Trading.Evaluation.Bills;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Drafts;

/// <summary>What can be asked of a draft; its key is the draft's id.</summary>
public abstract record DraftCommand
{
    private DraftCommand()
    {
    }

    /// <summary>新建草稿 from a template, by the tenderee or its agency.</summary>
    /// <param name="Centre">To which centre it goes; null for the first one.</param>
    /// <param name="Follows">重新招标: the lot that failed, whose documents it begins with; null for a first tender.</param>
    /// <param name="Copies">The published tender that it is copied from; null where it begins with the template alone, or follows a lot.</param>
    public sealed record StartDraft(
        PartyId Tenderee, PartyId? Agency, string Template, CentreId? Centre = null, FollowedLot? Follows = null, CopiedTender? Copies = null) : DraftCommand
    {
        /// <summary>Put in by the platform from that tender's public record; null for a first tender.</summary>
        public DraftBasis? Former { get; init; }

        /// <summary>Put in by the platform: that tender's policy/1; null for a first tender.</summary>
        public string? FormerPolicy { get; init; }

        /// <summary>Put in by the platform: those of that tender's custodians who still hold their role and keys; null for a first tender.</summary>
        public ImmutableArray<DraftCustodian>? FormerCustodians { get; init; }

        /// <summary>Whether the tender's notices and results must have their statutory content. The pages set it.</summary>
        public bool? RequiresCompleteNotices { get; init; }
    }

    /// <summary>新建澄清修改 of a published tender.</summary>
    /// <param name="Basis">Put in by the platform from the tender's public record.</param>
    public sealed record StartAmendment(TenderId Tender, DraftBasis Basis) : DraftCommand;

    /// <summary>填写: each field as it was seen and as it is to be; one that somebody else changed meanwhile is told.</summary>
    public sealed record ChangeFields(ImmutableArray<FieldChange> Changes) : DraftCommand;

    /// <summary>选定保管人.</summary>
    /// <param name="Before">The ids of the signing keys of the list as it was seen.</param>
    /// <param name="Custodians">Certificates put in by the platform from the parties' registrations.</param>
    public sealed record NameCustodians(ImmutableArray<Digest> Before, ImmutableArray<DraftCustodian> Custodians) : DraftCommand;

    /// <summary>上传文件 as the next version under its name.</summary>
    /// <param name="Unread">What the platform could not read in a bill of quantities, each with its cell; null where nothing.</param>
    /// <param name="Excluding">Conditions that the platform found doubtful in its text; null where none.</param>
    public sealed record PutFile(
        string Name, int Version, Digest Digest, long Size, string MediaType, ImmutableArray<string>? Unread = null, ImmutableArray<ExcludingWords>? Excluding = null) : DraftCommand
    {
        /// <summary>The column mapping confirmed with this file; null leaves the draft's mapping unchanged.</summary>
        public BillColumns? Columns { get; init; }

        /// <summary>True if the platform read the file's text and found no technical requirements; otherwise null.</summary>
        public bool? LacksTechnicalDemands { get; init; }
    }

    /// <summary>撤下文件: its versions stay in the history.</summary>
    public sealed record DropFile(string Name, int Version) : DraftCommand;

    /// <summary>提交受理.</summary>
    /// <param name="Revision">The revision that was looked at.</param>
    public sealed record HandInDraft(long Revision) : DraftCommand;

    /// <summary>退回 with remarks: by reception what was handed in, by organisation what was signed.</summary>
    public sealed record ReturnDraft(string Remarks) : DraftCommand;

    /// <summary>受理登记: the tender that reception registered from this draft.</summary>
    /// <param name="Registered">What was registered, put in by the platform from the tender itself.</param>
    public sealed record AcceptDraft(TenderId Tender, long Revision, RegisterTender Registered) : DraftCommand;

    /// <summary>招标人签名 of policy/1 and schedule/1; of a change, of its schedule/1 alone.</summary>
    public sealed record SignDraft(SignedText? Policy, SignedText Schedule, string Certificate) : DraftCommand
    {
        /// <summary>Set by the platform: true if the sender is an agency whose mandate covers the notice; otherwise null.</summary>
        public bool? IsMandated { get; init; }
    }

    /// <summary>列为中心范本: organisation offers the terms of a notice that was published to all who begin a draft; again, under another name.</summary>
    public sealed record OfferTemplate(string Name) : DraftCommand;

    /// <summary>撤下中心范本; drafts that began with it stay as they are.</summary>
    public sealed record WithdrawTemplate : DraftCommand;

    /// <summary>作废.</summary>
    public sealed record DiscardDraft(string Reason) : DraftCommand;
}
