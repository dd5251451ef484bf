using System.Collections.Immutable;
using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using Trading.Cli.Files;
using Trading.Cli.Help;
using Trading.Client;
using Trading.Client.Messages;
using Trading.Grains.Complaints;
using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Cli.Commands;

/// <summary><c>trading complaint …</c>: commands for complainants, respondents and the authority.</summary>
internal sealed class ComplaintCommand : Command
{
    private const string ExampleOptions = "--server https://bid.example.gov.cn --key sign.key --cert sign.crt";

    public ComplaintCommand(CliEnvironment host)
        : base("complaint", "Lodges, shows, replies to and decides complaints to the supervisory authority (投诉).")
    {
        Add(new LodgeSubcommand(host));
        Add(new ShowSubcommand(host));
        Add(new StatementSubcommand(host));
        Add(new AcceptComplaintSubcommand(host));
        Add(new DecideSubcommand(host));
        Add(new PublishDecisionSubcommand(host));
    }

    private static string FormatEnum<T>(T value) where T : struct, Enum => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());

    private static T ParseEnum<T>(string option, string word) where T : struct, Enum
    {
        var values = Enum.GetValues<T>();
        return values.Where(value => FormatEnum(value) == word).Select(value => (T?)value).FirstOrDefault()
            ?? throw new CliException($"{option} must be one of {string.Join(", ", values.Select(FormatEnum))}, not '{word}'.", ExitCodes.Usage);
    }

    /// <summary>A text file's paragraphs, without its empty lines.</summary>
    private static async Task<ImmutableArray<string>> ReadParagraphsAsync(string path, CancellationToken cancellation)
    {
        var lines = (await InputFileReader.ReadTextAsync(path, cancellation))
            .Normalize()
            .ReplaceLineEndings("\n")
            .Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return lines.Length > 0 ? [.. lines] : throw new CliException($"{path} is empty; write the text to submit into it.");
    }

    private abstract class CaseCommand(CliEnvironment host, string name, string description, string more)
        : ServerCommand(host, name, description, $"trading complaint {name} {ExampleOptions}{more}")
    {
        private readonly Option<string> _complaint = CommonOptions.Required("--complaint", "N", "the complaint's number, as printed when it was lodged");

        protected void AddCaseOptions(params Symbol[] more) => Configure([_complaint, .. more, .. Connection.All]);

        protected ComplaintId Complaint(ParseResult arguments) => ComplaintId.Create(arguments.GetRequiredValue(_complaint));

        protected static async Task<ImmutableArray<AttachedFile>> UploadAsync(CentreClient client, IEnumerable<string> paths, CancellationToken cancellation)
        {
            var files = ImmutableArray.CreateBuilder<AttachedFile>();
            foreach (var path in paths)
            {
                await using var file = InputFileReader.Open(path);
                files.Add(new AttachedFile(
                    await client.Upload(file, DocumentClass.Restricted, cancellation: cancellation),
                    Path.GetFileName(path).Normalize()));
            }

            return files.ToImmutable();
        }
    }

    private sealed class LodgeSubcommand : CaseCommand
    {
        private readonly Option<string> _tender = CommonOptions.Required("--tender", "T", "the tender's number");
        private readonly Option<string?> _lot = CommonOptions.Text("--lot", "L", "the lot concerned; at most one per complaint");
        private readonly Option<string> _subject = CommonOptions.Required("--subject", "S", "documents, opening, result, process or other");
        private readonly Option<long?> _objection = CommonOptions.Number("--objection", "the number of your earlier objection", 1, RecordLimits.Enquiries);
        private readonly Option<string[]> _accused = CommonOptions.Many("--accused", "CODE", "whom you accuse, by 统一社会信用代码");
        private readonly Option<string> _matter = CommonOptions.Required("--matter", "FILE",
            "a text file with the facts and grounds");
        private readonly Option<string> _request = CommonOptions.Required("--request", "FILE", "a text file with the remedy you request");
        private readonly Option<string[]> _files = CommonOptions.Many("--file", "FILE", "evidence");

        public LodgeSubcommand(CliEnvironment host)
            : base(
                host, "lodge", "Signs and submits a complaint; the complainant's identity is not published before the decision.",
                " --complaint TS-2026-1 \\\n  --tender E4403000001000123 --lot 1 --subject result --objection 3 --accused 91440300MA5EXAMPLE --matter facts.txt --request request.txt") =>
            AddCaseOptions(_tender, _lot, _subject, _objection, _accused, _matter, _request, _files);

        protected override async Task Execute(ParseResult arguments, CancellationToken cancellation)
        {
            var (complaint, tender) = (Complaint(arguments), TenderId.Create(arguments.GetRequiredValue(_tender)));
            var subject = ParseEnum<ComplaintSubject>("--subject", arguments.GetRequiredValue(_subject));
            var lot = arguments.GetValue(_lot) is { } named ? LotId.Create(named).Value : null;
            var (matters, requests) = (
                await ReadParagraphsAsync(arguments.GetRequiredValue(_matter), cancellation),
                await ReadParagraphsAsync(arguments.GetRequiredValue(_request), cancellation));
            var accused = arguments.GetValue(_accused)!;
            if (accused.Length == 0)
            {
                throw UsageError("--accused is missing; see: trading complaint lodge --help");
            }

            var identity = await Connection.IdentityAsync(arguments, cancellation);
            using var client = await Connection.OpenAsync(arguments, identity, Role.Bidder, cancellation);
            var letter = new ComplaintRecord(
                complaint.Value, tender.Value, subject, lot, (int?)arguments.GetValue(_objection), identity.Party.Value,
                [.. accused], matters, requests, Host.Time.GetUtcNow())
            {
                Files = await UploadAsync(client, arguments.GetValue(_files)!, cancellation),
            };
            PrintResponse(await client.Complain(complaint, letter, cancellation: cancellation));
        }
    }

    /// <summary>
    /// Base class of the complaint subcommands that can be run in several roles, selected with <c>--as</c>.
    /// </summary>
    private abstract class PartyCommand(CliEnvironment host, string name, string description, string more) : CaseCommand(host, name, description, more)
    {
        private static readonly ImmutableArray<Role> Roles = [Role.Bidder, Role.Tenderee, Role.Agency, Role.Supervisor];

        protected Option<string?> As { get; } = CommonOptions.Text("--as", "ROLE", "bidder, tenderee, agency or supervisor (default: bidder)");

        protected Role RoleOf(ParseResult arguments) => arguments.GetValue(As) is not { } word ? Role.Bidder
            : ParseEnum<Role>("--as", word) is var role && Roles.Contains(role) ? role
            : throw UsageError("--as must be one of bidder, tenderee, agency, supervisor.");
    }

    private sealed class ShowSubcommand : PartyCommand
    {
        public ShowSubcommand(CliEnvironment host)
            : base(
                host,
                "show",
                "Shows a complaint's stage, time limits, documents and available actions, as far as your role permits.",
                " --complaint TS-2026-1") =>
            AddCaseOptions(As);

        protected override async Task Execute(ParseResult arguments, CancellationToken cancellation)
        {
            var (complaint, role) = (Complaint(arguments), RoleOf(arguments));
            var identity = await Connection.IdentityAsync(arguments, cancellation);
            using var client = await Connection.OpenAsync(arguments, identity, role, cancellation);
            var view = await client.Complaint(complaint, cancellation);
            Host.Out.WriteLine($"{view.Id}: {FormatEnum(view.Stage)}, received {FormatTime(view.ReceivedAt)}");
            Host.Out.WriteLine($"tender {view.Matter.Tender}{(view.Matter.Lot is { } lot ? $", lot {lot}" : "")}, about: {FormatEnum(view.Matter.Subject)}");
            foreach (var note in view.Notes)
            {
                Host.Out.WriteLine($"note: {FormatEnum(note)}");
            }

            foreach (var timeLimit in view.Clocks)
            {
                Host.Out.WriteLine($"until {FormatTime(timeLimit.Due.At)}: {timeLimit.Clock} ({timeLimit.Due.Article})");
            }

            foreach (var document in view.Papers)
            {
                Host.Out.WriteLine($"{FormatTime(document.At)} {FormatEnum(document.Kind)}{(document.By is { } by ? $" of {by}" : "")}");
                foreach (var line in document.Paragraphs.Concat(document.Requests).Concat(document.Files.Select(file => $"{file.Name}  SM3 {file.Sm3}")))
                {
                    Host.Out.WriteLine($"  {line}");
                }
            }

            if (view.Correction is { } correction)
            {
                Host.Out.WriteLine($"to be corrected: {correction.Text}");
            }

            if (view.Ruling is { } ruling)
            {
                Host.Out.WriteLine(
                    $"decision {ruling.Number}: {FormatEnum(ruling.Outcome)}{string.Concat((ruling.Orders ?? []).Select(order => $", {FormatEnum(order)}"))}\n  {ruling.Text}");
            }

            Host.Out.WriteLine(
                view.Acts.IsEmpty ? "no action is available to you" : $"you can: {string.Join(", ", view.Acts)}");
        }

        /// <summary>Formats a time in Beijing time.</summary>
        private static string FormatTime(DateTimeOffset at) => at.ToOffset(TimeSpan.FromHours(8)).ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);
    }

    private sealed class StatementSubcommand : PartyCommand
    {
        private readonly Option<string> _kind = CommonOptions.Required("--kind", "K", "correction, reply or withdrawal");
        private readonly Option<string> _text = CommonOptions.Required("--text", "FILE", "a text file with your statement");
        private readonly Option<string[]> _files = CommonOptions.Many("--file", "FILE", "evidence");

        public StatementSubcommand(CliEnvironment host)
            : base(
                host, "state", "Signs and submits a document in a complaint case: a requested correction, a reply or a withdrawal.",
                " --complaint TS-2026-1 --as tenderee --kind reply --text reply.txt") =>
            AddCaseOptions(As, _kind, _text, _files);

        protected override async Task Execute(ParseResult arguments, CancellationToken cancellation)
        {
            var (complaint, role) = (Complaint(arguments), RoleOf(arguments));
            var kind = ParseEnum<CaseStatement>("--kind", arguments.GetRequiredValue(_kind));
            var text = await ReadParagraphsAsync(arguments.GetRequiredValue(_text), cancellation);
            var identity = await Connection.IdentityAsync(arguments, cancellation);
            using var client = await Connection.OpenAsync(arguments, identity, role, cancellation);
            PrintResponse(
                await client.State(
                    complaint, kind, text, await UploadAsync(client, arguments.GetValue(_files)!, cancellation),
                    cancellation: cancellation));
        }
    }

    private sealed class AcceptComplaintSubcommand : CaseCommand
    {
        public AcceptComplaintSubcommand(CliEnvironment host)
            : base(host, "accept", "Authority: accepts a complaint for review.", " --complaint TS-2026-1") => AddCaseOptions();

        protected override async Task Execute(ParseResult arguments, CancellationToken cancellation)
        {
            var complaint = Complaint(arguments);
            var identity = await Connection.IdentityAsync(arguments, cancellation);
            using var client = await Connection.OpenAsync(arguments, identity, Role.Supervisor, cancellation);
            PrintResponse(await client.Execute(complaint, new AcceptComplaint(), cancellation: cancellation));
        }
    }

    private sealed class PublishDecisionSubcommand : CaseCommand
    {
        private readonly Option<string> _text = CommonOptions.Required("--text", "FILE",
            "the public version of the decision, without confidential information");

        public PublishDecisionSubcommand(CliEnvironment host)
            : base(
                host,
                "publish",
                "Publishes a complaint decision, which makes the complainant's identity public (supervisory authority only).",
                " --complaint TS-2026-1 --text public.txt") =>
            AddCaseOptions(_text);

        protected override async Task Execute(ParseResult arguments, CancellationToken cancellation)
        {
            var (complaint, text) = (Complaint(arguments), string.Join("\n", await ReadParagraphsAsync(arguments.GetRequiredValue(_text), cancellation)));
            var identity = await Connection.IdentityAsync(arguments, cancellation);
            using var client = await Connection.OpenAsync(arguments, identity, Role.Supervisor, cancellation);
            PrintResponse(await client.Execute(complaint, new PublishRuling(text), cancellation: cancellation));
        }
    }

    private sealed class DecideSubcommand : CaseCommand
    {
        private readonly Option<string> _number = CommonOptions.Required("--number", "TEXT", "the number of the written decision");
        private readonly Option<string> _outcome = CommonOptions.Required("--outcome", "O", "rejected, upheld, partly-upheld or ended");
        private readonly Option<string> _text = CommonOptions.Required("--text", "FILE", "a text file with the decision");
        private readonly Option<string[]> _orders = CommonOptions.Many(
            "--order", "O", "the remedy ordered: amend-documents, evaluate-again, next-candidate or tender-again");
        private readonly Option<string?> _bidder = CommonOptions.Text("--bidder", "CODE", "the credit code of the bidder that next-candidate removes");
        private readonly Option<string?> _file = CommonOptions.Text("--file", "FILE",
            "the decision document bearing the official seal");

        public DecideSubcommand(CliEnvironment host)
            : base(
                host, "decide", "Decides a complaint and orders remedies (supervisory authority only).",
                " --complaint TS-2026-1 \\\n  --number 2026-7 --outcome upheld --text decision.txt --order evaluate-again") =>
            AddCaseOptions(_number, _outcome, _text, _orders, _bidder, _file);

        protected override async Task Execute(ParseResult arguments, CancellationToken cancellation)
        {
            var (complaint, outcome) = (Complaint(arguments), ParseEnum<RulingOutcome>("--outcome", arguments.GetRequiredValue(_outcome)));
            var orders = arguments.GetValue(_orders)!.Select(order => ParseEnum<RulingOrder>("--order", order)).ToImmutableArray();
            var text = string.Join("\n", await ReadParagraphsAsync(arguments.GetRequiredValue(_text), cancellation));
            var identity = await Connection.IdentityAsync(arguments, cancellation);
            using var client = await Connection.OpenAsync(arguments, identity, Role.Supervisor, cancellation);
            var files = await UploadAsync(client, arguments.GetValue(_file) is { } file ? [file] : [], cancellation);
            PrintResponse(await client.Rule(
                complaint,
                new IssueRulingRequest(
                    arguments.GetRequiredValue(_number), outcome, text, orders.IsEmpty ? null : orders,
                    files.IsEmpty ? null : files[0].Sm3)
                {
                    Bidder = arguments.GetValue(_bidder) is { } bidder ? new PartyId(bidder) : null,
                },
                cancellation: cancellation));
        }
    }
}
