using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Records;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tests.Draws;
using Trading.Grains.Tests.Experts;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Draws;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.SingleParticipant.Participant;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>
/// The draw of two experts from eight, from its terms to their check-in. Every expert can come, unless the first
/// <c>declines</c>. A <c>pause</c> is an outage in the rounds and a suspension that outlasts the meeting, and a
/// <c>restart</c> loses the pool before the names are sealed.
/// </summary>
internal sealed class ExpertDrawProcedure : SingleProcedure
{
    private const string Reason = "出差";

    private static readonly Type[] Catalogue = [.. GrainJson.MembersOf(typeof(DrawCommand))];
    private static readonly ConcurrentDictionary<string, (SealNames Command, byte[] File)> SealedNames = new();
    private static readonly ConcurrentDictionary<(Digest, Participant), ReleaseHalf> KeyShares = new();

    private readonly ScenarioTerms _terms;
    private readonly LawInForce _law;
    private Draw _draw = DrawRules.Initial("D1");
    private ImmutableList<DrawEvent> _events = [];

    public ExpertDrawProcedure(ScenarioTerms terms, LawInForce law)
    {
        (_terms, _law) = (terms, law);
        Assert.True(Send(Host.Actor, new OpenDraw(ExpertDrawFixture.Conditions)));
    }

    public override DateTimeOffset Now { get; protected set; } = ExpertDrawFixture.Meeting.AddHours(-23);

    public override IReadOnlyList<Participant> Cast { get; } = [Tenderee, Host, Witness, Notifier, Supervisor];

    public override IReadOnlyList<Participant> Present => IsSilent(Tenderee) ? [.. Cast, Agency] : Cast;

    public override IReadOnlyList<Type> Commands => Catalogue;

    public override bool IsFinished => _draw.Stage == DrawStage.Void
        || (_draw.Stage == DrawStage.Unsealed && !_draw.Waiting.Any() && _draw.Accepted.All(_draw.CheckedIn.ContainsKey));

    protected override TimeSpan TimePerStep => TimeSpan.FromSeconds(20);

    protected override DateTimeOffset? NextMoment => _draw.Stage == DrawStage.Sealed && _draw.Terms!.Meeting > Now
        ? _draw.Terms.Meeting : null;

    private int[] Order => _draw.Places is null ? [] : [.. _draw.Outcome.Indices, .. _draw.Outcome.Reserves];

    /// <summary>The experts who are recorded as not coming although they would have come.</summary>
    private IEnumerable<int> Displaced => _draw.Answers.Values
        .Where(one => one.Answer != SeatAnswer.Accepts && CanCome(one.Place)).Select(one => one.Place);

    public override IEnumerable<string> Alerts()
    {
        var tender = TenderStageFixture.Published.State with { Law = _law };
        var signs = DrawSupervisionIndicators.None with { DisputedAt = Displaced.Any(Disputes) ? Now : null };
        return TenderWarnings.Of(tender, Now, [DrawRoom.Of(_draw)!], _ => signs, [], default)
            .Where(warning => warning.Rule.IsRecorded || warning.Rule.Id == "expert_draw_voids")
            .Select(warning => warning.Rule.Id);
    }

    public override IEnumerable<string> VerifyArchives() =>
        new ArchiveCheck(new(RecordSubject.Draw, TestTenderTerms.Id.Value, "D1"), DrawGrain.Kind, [.. Cast, Agency])
        {
            Stream = "D1",
            Files = (_, restricted) => Files(restricted),
        }.Failures<DrawEvent>([.. _events]);

    public override object[]? PoolOf(Type type, string member) => member switch
    {
        "place" when type == typeof(int) => [.. Order.Cast<object>()],
        "case" => [ExpertAppointmentRulePack.For(_draw.Terms!.Kind).Cases[0].Id],
        "encryption_certificate" or "printer" => [Witness.Person.EncryptPem],
        _ when type == typeof(DrawTerms) => [],
        _ => null,
    };

    public override object? BuildSpecial(Participant sender, Type command, Choices choices) => command.Name switch
    {
        nameof(CountersignDraw) => new CountersignDraw(
            _draw.Terms!.ToDigest(), ExpertDrawFixture.SignTerms(_draw.Terms, signer: sender.Person)),
        nameof(JoinDraw) => new JoinDraw(sender.Person.EncryptPem),
        nameof(CommitSecret) or nameof(HandInEnvelope) or nameof(RevealSecret) =>
            Rounds(sender, CommandGenerator.NameOf(command)).FirstOrDefault(),
        nameof(RecoverSecret) => Rounds(sender, choices.Pick("step", "recover_secret", "void")).FirstOrDefault(),
        nameof(ReleaseHalf) when _draw.Sealed is not null && (sender == Host || sender == Supervisor) => KeyShares.GetOrAdd(
            (_draw.Sealed.File, sender), _ => KeyShareOf(sender)),
        nameof(AgreeToAppointment) when _draw.Appointment is { } asked => Agreement(sender, asked),
        _ => null,
    };

    protected override Facts ReadFacts() => new([])
    {
        List =
        [
            .. Order.Where(place => _draw.Accepted.Contains(place) || (CanCome(place) && !Displaced.Contains(place)))
                .Take(_draw.Terms!.Take).Select(NameOf),
        ],
    };

    protected override Outcome ReadOutcome() => new(null, null)
    {
        List = _draw.Stage == DrawStage.Unsealed && IsFinished ? [.. _draw.Accepted.Select(NameOf)] : null,
        Reportable = [.. Displaced.Select(place => $"{NameOf(place)} is recorded as not coming")],
    };

    protected override IEnumerable<object?> CommandsOf(Participant participant) => participant.Role switch
    {
        Role.Notifier => _draw.Contacts is null ? [] : _draw.Waiting.Select(place => CanCome(place)
            ? new NoteAnswer(place, SeatAnswer.Accepts) : new NoteAnswer(place, SeatAnswer.Declines, Reason)),
        Role.Attestation => _draw.Stage == DrawStage.Unsealed
            ? _draw.Accepted.Select(place => new CheckIn(place, Enum.GetValues<CheckInKind>()[0])) : [],
        _ => AvailableDrawActions.Of(_draw, participant.Actor, Now) is { } actions
            ? actions.Asked.Append(actions.Command).Append("announce").SelectMany(one => Perform(participant, one)) : [],
    };

    protected override bool SendCommand(Participant sender, object command) => Send(sender.Actor, (DrawCommand)command);

    protected override void RunPlatform()
    {
        while (AutomaticCommand() is { } command && Send(Actor.Platform, command))
        {
        }
    }

    private static string NameOf(int place) => ExpertEntry.Parse(ExpertDrawFixture.Pool.Entries[place].Entry).Number.Value;

    private IEnumerable<(string, byte[])> Files(bool restricted)
    {
        if (_draw.Sealed is not null)
        {
            yield return (ArchivePaths.SealedNames, Seal().File);
        }

        if (restricted && _draw.Unsealed?.Names is { } names)
        {
            yield return (ArchivePaths.Names, names.ToCanonicalJson());
        }

        foreach (var share in _draw.Halves.Values.Where(_ => restricted && _draw.Unsealed is not null))
        {
            yield return (ArchivePaths.KeySharePath(share.Keeper), Encoding.ASCII.GetBytes($"{share.Half}\n"));
        }
    }

    private bool CanCome(int place) => !(_terms.Has("declines") && place == Order[0]);

    private bool Has<TEvent>() => _events.Exists(one => one is TEvent);

    /// <summary>Whether the expert is told of the record and can dispute it. Earlier revisions told nobody.</summary>
    private bool Disputes(int place)
    {
        var (expert, terms) = (ExpertDrawFixture.Expert(1), _draw.Terms!);
        var refusal = new RecordedRefusal(expert.Number, expert.Party, "R1", terms.Tender, terms.Lot, terms.Meeting);
        var isTold = _law.Switches.ReportsRecordedRefusals && _draw.Refusals.Any(one => one.Place == place);
        var pool = ExpertPoolFixture.Entered.When(ExpertPoolFixture.By(Actor.Platform, new NoteRefusal(refusal))).State;
        return isTold && ExpertRules.Decide(pool, ExpertPoolFixture.ByExpert(1, new DisputeRefusal("R1")))
            is Decision<ExpertEvent>.Accepted;
    }

    private IEnumerable<object?> Perform(Participant participant, string? action) => action switch
    {
        "countersign_draw" or "release_half" or "recover_pool" => [Routine(participant, action)],
        "agree_to_appointment" => [new RefuseAppointment("没有法定理由")],
        "move_meeting" => [new MoveMeeting(OfficeHours.From(Now.AddHours(2), TimeSpan.FromHours(1)))],

        // Nobody else has the host's key share, so without it the meeting can only be cancelled.
        "announce" when _draw.Stage is DrawStage.Rounds or DrawStage.Sealed && IdleWaits >= 4 => [new CancelMeeting("无法继续")],
        "announce" when _draw.Paused is { AwaitsResumption: true } => [new AnnounceDrawResumption()],
        _ => _draw.Stage == DrawStage.Rounds ? Rounds(participant, action) : [],
    };

    private IEnumerable<DrawCommand> Rounds(Participant sender, string? step) =>
        new DrawRoundSteps(this, "D1", _draw.Rounds).Of(sender, step);

    private DrawCommand? AutomaticCommand()
    {
        var (pool, pauses) = (ExpertDrawFixture.Pool, _terms.Has("pause"));
        return _draw switch
        {
            { Stage: DrawStage.Freezing } => new FreezePool(pool.Size, pool.Root, 0, null),
            { Stage: DrawStage.Rounds, Rounds.Commits.Count: 1, Outages: null } when pauses => Outage(),
            { Stage: DrawStage.Sealing, Escrow: null } => new EscrowPool(pool.Root, Seal().Command.Header),
            { Stage: DrawStage.Sealing, PoolShares: null } when _terms.Has("restart") => new NotePoolLost(),
            { Stage: DrawStage.Sealing, PoolShares: null or { Count: 2 } } => Seal().Command with { Contacts = "AAAA" },
            { Stage: DrawStage.Sealed } when pauses && !Has<DrawHeld>() => new HoldDraw(1, "测监1号"),
            { Holds.Count: > 0 } when Now >= _draw.Terms!.Meeting => new ResumeDraw(1),
            { Stage: DrawStage.Sealed, Halves.Count: 2 } => new UnsealNames(DrawnNames.Of("D1", pool, _draw.Outcome)),
            _ => null,
        };
    }

    private InterruptDraw Outage()
    {
        var since = Now;
        Now = Now.AddMinutes(20);
        return new(new(OutageCause.Down, since, Now));
    }

    private (SealNames Command, byte[] File) Seal() => SealedNames.GetOrAdd(
        _draw.Rounds.Record + string.Concat(_draw.Rounds.Commits.Values.Select(one => one.EncryptionCertificate)),
        _ => ExpertDrawFixture.Seal(
            DrawKeyShareHolders.RequestOf(_draw, TestParticipants.CentreKey.Encrypt),
            DrawnNames.Of("D1", ExpertDrawFixture.Pool, _draw.Outcome)));

    private ReleaseHalf KeyShareOf(Participant holder) => new(Convert.ToBase64String(
        KeyShareSealedFile.DecryptKeyShare(_draw.Sealed!.Header, holder == Host ? 1 : 2, holder.Person.EncryptKey) ?? []));

    private AgreeToAppointment Agreement(Participant sender, AppointmentAsked asked)
    {
        var terms = DirectAppointmentTerms.Of(_draw.Id, asked).ToDigest();
        var record = new TermsRecord(RecordSubject.Draw, "D1", terms, Now);
        return new(terms, new(sender.Person.SignStatement(record), sender.Person.Pem));
    }

    private bool Send(Actor actor, DrawCommand command)
    {
        var decision = DrawRules.Decide(_draw, new(new CommandId("c"), actor, Now, command) { Law = _law });
        LastRefusal = (decision as Decision<DrawEvent>.Refused)?.Refusal.Code;
        if (decision is not Decision<DrawEvent>.Accepted { Events: [_, ..] events })
        {
            return false;
        }

        (_draw, _events) = (events.Aggregate(_draw, DrawRules.Evolve), _events.AddRange(events));
        return true;
    }
}
