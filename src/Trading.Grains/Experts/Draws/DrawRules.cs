using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Draws;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;

namespace Trading.Grains.Draws;

/// <summary>
/// Rules for the random draw of experts (抽取专家): entering the terms, freezing the candidate pool, the three
/// commit-reveal rounds, and encrypting and decrypting the drawn list.
/// </summary>
public sealed class DrawRules : IDecider<Draw, DrawCommand, DrawEvent>
{
    /// <summary>
    /// Cause for voiding a draw: too few experts are eligible. A draw needs at least twice as many candidates as seats,
    /// and enough to fill all seats and reserve places.
    /// </summary>
    public const string PoolTooSmall = "POOL_TOO_SMALL";

    /// <summary>
    /// Cause for voiding a draw: it was widened to a parent specialty although the original specialty has enough
    /// candidates.
    /// </summary>
    public const string WideningNeedless = "WIDENING_NEEDLESS";

    /// <summary>Cause for voiding a draw: the centre's officer or the supervisor rejected its terms.</summary>
    public const string TermsRefused = "TERMS_REFUSED";

    /// <summary>
    /// Cause for voiding a draw: the server stopped before the list of drawn experts was encrypted, and lost its
    /// snapshot of the candidate pool.
    /// </summary>
    public const string SnapshotLost = "SNAPSHOT_LOST";

    /// <summary>
    /// Cause for voiding a draw: it requests experts from a region that has no expert-sharing agreement in force.
    /// </summary>
    public const string PoolNotLent = "POOL_NOT_LENT";

    /// <summary>
    /// The draw was voided because it could not exclude the experts selected by an earlier draw. The earlier list was
    /// still encrypted, and the names were no longer in memory. This cause occurs only in older data.
    /// </summary>
    public const string EarlierDrawForgotten = "EARLIER_DRAW_FORGOTTEN";

    /// <summary>
    /// Reason for voiding a draw: the supervisor agreed, on a statutory ground, to appoint the experts directly
    /// instead.
    /// </summary>
    public const string ExpertsAppointed = "EXPERTS_APPOINTED";

    /// <summary>
    /// The draw was voided because the centre and the supervisor both cancelled the evaluation meeting before the list
    /// of drawn experts was decrypted.
    /// </summary>
    public const string MeetingCancelled = "MEETING_CANCELLED";

    /// <summary>Void cause: the lot failed before its committee was formed, so there is nothing to evaluate.</summary>
    public const string LotFailed = "LOT_FAILED";

    /// <summary>How long before the evaluation the list of drawn experts may be decrypted.</summary>
    public static readonly TimeSpan UnsealingTime = TimeSpan.FromMinutes(30);

    /// <summary>
    /// 答复时限: the time that a notified expert has to reply before the seat goes to the next reserve.
    /// </summary>
    public static readonly TimeSpan AnswerTime = TimeSpan.FromMinutes(30);

    /// <summary>The number of unanswered calls after which an expert is skipped.</summary>
    public const int CallAttempts = 2;

    /// <summary>The time allowed for undoing an expert's reply that was recorded by mistake.</summary>
    public static readonly TimeSpan UndoTime = TimeSpan.FromMinutes(1);

    /// <summary>How long before the meeting the experts who accepted are reminded.</summary>
    public static readonly TimeSpan ReminderTime = TimeSpan.FromHours(1);

    private const int ReasonLimit = 500;

    private static readonly ImmutableArray<DrawStage> ActiveStages = [.. Enum.GetValues<DrawStage>().Except([DrawStage.Void])];

    public static Draw Initial(string key) => new(DrawId.Create(key));

    public static Draw Evolve(Draw state, DrawEvent @event) => Draw.Evolve(state, @event);

    public static Decision<DrawEvent> Decide(Draw state, CommandEnvelope<DrawCommand> act)
    {
        // Once the committee is formed, refuse to appoint experts without a draw. From then on, members are replaced
        // under the committee's own rules.
        if (act.Command is AskAppointment { HasCommittee: true } or AgreeToAppointment { HasCommittee: true })
        {
            return TenderRefusal.CommitteeNamed;
        }

        if (CheckActor(state, act) is { } refusal)
        {
            return refusal;
        }

        return act.Command switch
        {
            OpenDraw c => Open(act, c),
            CountersignDraw c => c.Terms != state.Terms!.ToDigest() ? DrawRefusal.DrawTermsOther
                : c.Signed?.Check(act.Actor, act.ReceivedAt, RecordSubject.Draw, state.Id.Value, c.Terms) is { } wrong ? wrong
                : new DrawCountersigned(c.Signed) { At = act.ReceivedAt, By = act.Actor },
            RefuseTerms c => IsReason(c.Reason)
                ? new DrawEnded(TermsRefused, Reason: c.Reason) { At = act.ReceivedAt, By = act.Actor }
                : DrawRefusal.DrawReasonNeeded,
            FreezePool c => Freeze(state, act, c),
            EscrowPool c => c.Decide(state, act),
            NotePoolLost => NotePoolLost.Decide(state, act),
            RecoverPool => RecoverPool.Decide(state, act, HolderOf(act.Actor)),
            JoinDraw c => Join(state, act, c.EncryptionCertificate),
            CommitSecret or HandInEnvelope or RevealSecret or RecoverSecret => DecideRoundStep(state, act),
            SealNames c => DrawKeyShareHolders.IsHeaderOf(state, c.Header) ? CreateSealingEvents(act, c) : DrawRefusal.DrawHeaderWrong,
            PassOver c => state.Terms!.OnePerEmployer == true && state.Contacts is null && state.PassedOver.IsEmpty
                ? new PlacesPassedOver(c.Places) { At = act.ReceivedAt, By = act.Actor }
                : DrawRefusal.DrawStageOther.With("stage", state.Stage),
            SealContacts c => new ContactsSealed(c.Envelope) { At = act.ReceivedAt, By = act.Actor },
            NoteTold c => ExpertCallRules.Notify(state, act, c.Place),
            NoteAnswer c => ExpertCallRules.RecordReply(state, act, c),
            PrintSheet c => Print(state, act, c.Reason),
            ReleaseHalf c => Release(state, act, c),
            UnsealNames c => Unseal(state, act, c.Names),
            SealLetter c =>
                state.Letter is null
                && KeyShareSealedFile.IsFor(
                    c.Letter.Header, SealPart.Names, Digest.OfUtf8(state.Rounds.Record!), DrawKeyShareHolders.Of(state))
                    ? new LetterSealed(c.Letter.File, c.Letter.Header) { At = act.ReceivedAt, By = act.Actor } : DrawRefusal.DrawHeaderWrong,
            SendToPrinter c => SealedPrintingRules.Send(state, act, c),
            NoteLetter { Step: LetterStep.Printing or LetterStep.Printed or LetterStep.Failed } c =>
                SealedPrintingRules.RecordStep(state, act, c.Number, c.Step, c.Text),
            NoteLetter => DrawRefusal.LetterStepOther,
            HandOverLetter c => SealedPrintingRules.RecordStep(state, act, c.Number, LetterStep.HandedOver, c.To),
            OpenLetter c => SealedPrintingRules.RecordStep(state, act, c.Number, LetterStep.Opened, null),
            NoteTry c => ExpertCallRules.RecordUnansweredCall(state, act, c.Place),
            UndoAnswer c => ExpertCallRules.Undo(state, act, c.Place),
            NoteReminded c => ExpertCallRules.Remind(state, act, c.Place),
            CheckIn c => !Enum.IsDefined(c.Kind) || !state.Seated.Contains(c.Place) ? DrawRefusal.SeatNotCalled
                : state.CheckedIn.ContainsKey(c.Place) ? DrawRefusal.CheckedInAlready
                : new ExpertCheckedIn(c.Place, c.Kind) { At = act.ReceivedAt, By = act.Actor },
            AskAppointment c => DirectAppointmentRules.Request(state, act, c),
            AgreeToAppointment c => DirectAppointmentRules.Approve(state, act, c),
            RefuseAppointment c => DirectAppointmentRules.Refuse(state, act, c.Reason),
            CancelMeeting c => Cancel(state, act, c),
            NoteDismissed c => ExpertCallRules.Dismiss(state, act, c.Place),
            HoldDraw c => new DrawHeld(c.Stop, c.Notice) { At = act.ReceivedAt, By = act.Actor },
            ResumeDraw c => Resume(state, act, c),
            InterruptDraw c => c.Decide(state, act),
            AnnounceDrawResumption c => c.Decide(state, act),
            MoveMeeting c => Move(state, act, c.Meeting),
            EndDraw c => new DrawEnded(c.Cause) { At = act.ReceivedAt, By = act.Actor },
            _ => throw new ArgumentOutOfRangeException(nameof(act), act.Command, "An unknown command of a draw."),
        };
    }

    /// <summary>Returns the stages in which a command is allowed and the roles that may send it.</summary>
    private static (ImmutableArray<DrawStage> Stages, ImmutableArray<Role> Roles) GetAllowedStagesAndRoles(DrawCommand command) => command switch
    {
        OpenDraw => ([], [Role.Organisation]),
        CountersignDraw => ([DrawStage.Countersigning], [Role.Supervisor]),
        RefuseTerms => ([DrawStage.Countersigning], DrawKeyShareHolders.Roles),
        FreezePool => ([DrawStage.Freezing], [Role.Platform]),
        JoinDraw => ([DrawStage.Countersigning, DrawStage.Freezing, DrawStage.Rounds], DrawParties.Roles),
        EscrowPool or NotePoolLost => ([DrawStage.Rounds, DrawStage.Sealing], [Role.Platform]),
        RecoverPool => ([DrawStage.Sealing], DrawKeyShareHolders.Roles),
        SealNames => ([DrawStage.Sealing], [Role.Platform]),
        PassOver or SealContacts => ([DrawStage.Sealed], [Role.Platform]),
        NoteTold => ([DrawStage.Sealed, DrawStage.Unsealed], [Role.Notifier]),
        NoteAnswer => ([DrawStage.Sealed, DrawStage.Unsealed], [Role.Notifier, Role.Platform]),
        PrintSheet => ([DrawStage.Sealed, DrawStage.Unsealed], DrawKeyShareHolders.Roles),
        ReleaseHalf => ([DrawStage.Sealed], DrawKeyShareHolders.Roles),
        UnsealNames => ([DrawStage.Sealed], [Role.Platform]),
        SealLetter => ([DrawStage.Sealed], [Role.Platform]),
        SendToPrinter => ([DrawStage.Sealed, DrawStage.Unsealed], DrawKeyShareHolders.Roles),
        NoteLetter => ([DrawStage.Sealed, DrawStage.Unsealed], SealedPrintingRules.Roles),
        HandOverLetter or OpenLetter => ([DrawStage.Sealed, DrawStage.Unsealed], [Role.Attestation]),
        NoteTry or UndoAnswer or NoteReminded => ([DrawStage.Sealed, DrawStage.Unsealed], [Role.Notifier]),
        CheckIn => ([DrawStage.Unsealed], [Role.Attestation]),
        AskAppointment => ([DrawStage.Sealed, DrawStage.Unsealed], [Role.Organisation]),
        AgreeToAppointment or RefuseAppointment => ([DrawStage.Sealed, DrawStage.Unsealed], [Role.Supervisor]),
        CancelMeeting => ([DrawStage.Rounds, DrawStage.Sealed], DrawKeyShareHolders.Roles),
        NoteDismissed => ([DrawStage.Sealed, DrawStage.Unsealed, DrawStage.Void], [Role.Notifier]),
        HoldDraw or ResumeDraw or InterruptDraw => (ActiveStages, [Role.Platform]),
        AnnounceDrawResumption => (ActiveStages, [Role.Organisation, Role.Supervisor]),
        MoveMeeting => (ActiveStages, [Role.Organisation]),
        EndDraw { Cause: LotFailed } => (ActiveStages, [Role.Platform]),
        EndDraw => ([DrawStage.Freezing, DrawStage.Rounds, DrawStage.Sealing], [Role.Platform]),
        _ => ([DrawStage.Rounds], DrawParties.Roles),
    };

    private static Decision<DrawEvent> Resume(Draw state, CommandEnvelope<DrawCommand> act, ResumeDraw command)
    {
        if (!state.Holds.TryGetValue(command.Stop, out var held))
        {
            return DrawRefusal.DrawStageOther.With("stage", state.Stage);
        }

        var pause = act.Law is { } law ? ProcedurePause.AfterSuspension(held.At, act.ReceivedAt, law) : command.Pause;
        return new DrawResumed(command.Stop) { At = act.ReceivedAt, By = act.Actor, Pause = pause };
    }

    private static Refusal? CheckActor(Draw state, CommandEnvelope<DrawCommand> act)
    {
        var (stages, roles) = GetAllowedStagesAndRoles(act.Command);
        if (act.Command is OpenDraw && state.Opened is not null)
        {
            return DrawRefusal.DrawOpenedAlready;
        }

        if (act.Command is not OpenDraw && state.Opened is null)
        {
            return DrawRefusal.DrawUnknown;
        }

        if (!roles.Contains(act.Actor.Role))
        {
            return DrawRefusal.DrawRoleOther.With("role", act.Actor.Role);
        }

        if (!BelongsToDrawParty(state, act.Actor))
        {
            return DrawRefusal.DrawPartyOther;
        }

        var centre = act.Command is OpenDraw open ? open.Centre : state.Opened!.Centre;
        if (CentreRefusal.Check(centre, act.Actor) is { } wrongCentre)
        {
            return wrongCentre;
        }

        if (act.Command is not OpenDraw && !stages.Contains(state.Stage))
        {
            return DrawRefusal.DrawStageOther.With("stage", state.Stage);
        }

        if (!state.Holds.IsEmpty && !IsAllowedWhileSuspended(act.Command))
        {
            return TenderRefusal.Stopped.With("notice", state.Holds.Values.First().Notice);
        }

        return null;
    }

    /// <summary>
    /// Whether a command is allowed during a suspension, such as cancelling the meeting and notifying the experts.
    /// </summary>
    private static bool IsAllowedWhileSuspended(DrawCommand command) =>
        command is HoldDraw or ResumeDraw or CancelMeeting or NoteDismissed or EndDraw { Cause: LotFailed };

    /// <summary>
    /// Whether the caller's organisation takes part in this draw. The draw's tenderee and agency are recognised by its
    /// list of excluded employers, which always includes them. An organising officer must belong to the centre that
    /// opened the draw.
    /// </summary>
    internal static bool BelongsToDrawParty(Draw state, Actor actor) => actor.Role switch
    {
        Role.Tenderee or Role.Agency => state.Terms!.Recused.Contains(actor.Party),
        Role.Supervisor => state.Opened!.Facts?.Authorities?.Contains(actor.Party) != false,
        Role.Notifier => DrawCalls.IsNotifier(state, actor),
        Role.Organisation => state.Opened is null || state.Opened.By.Party == actor.Party,
        _ => true,
    };

    private static Decision<DrawEvent> Open(CommandEnvelope<DrawCommand> act, OpenDraw c)
    {
        var terms = c.Terms;
        if (c.Facts is { } facts && DrawPreconditionRules.Check(terms, facts, act.ReceivedAt) is { } refusal)
        {
            return refusal;
        }

        var from = EvaluationRulePack.For(terms.Kind)
            .EarliestDrawTime(terms.Meeting, (act.Law ?? LawInForce.OfRelease).Calendar);
        if (terms.Fault() is { } field)
        {
            return DrawRefusal.DrawTermsMalformed.With("field", field);
        }

        if (terms.Recused.Any(one => !CreditCode.IsValid(one.Value)))
        {
            return DrawRefusal.RecusedIsPerson;
        }

        if (act.ReceivedAt >= terms.Meeting)
        {
            return DrawRefusal.DrawTooLate;
        }

        if (act.ReceivedAt < from && terms.IsForTalks != true)
        {
            return DrawRefusal.DrawTooEarly.With("from", UtcText.Of(from));
        }

        return new DrawOpened(terms, c.Centre) { At = act.ReceivedAt, By = act.Actor, Facts = c.Facts };
    }

    /// <summary>
    /// Reschedules the evaluation meeting. The limit on how far ahead the meeting may be is the same as for a new draw,
    /// so that experts are not selected long before they meet.
    /// </summary>
    private static Decision<DrawEvent> Move(Draw state, CommandEnvelope<DrawCommand> act, DateTimeOffset meeting)
    {
        if (!state.NeedsMeeting)
        {
            return DrawRefusal.MeetingStands;
        }

        if (act.ReceivedAt >= meeting)
        {
            return DrawRefusal.DrawTooLate;
        }

        var from = EvaluationRulePack.For(state.Terms!.Kind)
            .EarliestDrawTime(meeting, (act.Law ?? LawInForce.OfRelease).Calendar);
        if (act.ReceivedAt < from && state.Terms.IsForTalks != true)
        {
            return DrawRefusal.DrawTooEarly.With("from", UtcText.Of(from));
        }

        return new MeetingMoved(meeting) { At = act.ReceivedAt, By = act.Actor };
    }

    private static DrawEvent Freeze(Draw state, CommandEnvelope<DrawCommand> act, FreezePool c)
    {
        var terms = state.Terms!;
        if (terms.Widening is not null && c.Own >= terms.LeastPool())
        {
            return new DrawEnded(WideningNeedless, c.Own) { At = act.ReceivedAt, By = act.Actor };
        }

        if (terms.Parts is { } parts)
        {
            var counts = CountsOf(parts, c.Parts);
            var firstShortPart = parts.Select((part, i) => (Needed: terms.Of(part).LeastPool(), Count: counts[i]))
                .FirstOrDefault(one => one.Count < one.Needed);
            if (firstShortPart is { Needed: > 0, Count: var few })
            {
                return new DrawEnded(PoolTooSmall, few, Parts: counts) { At = act.ReceivedAt, By = act.Actor };
            }

            return new PoolFrozen(c.Size, c.Root, c.Excluded, c.ExcludedRoot, c.Unknown, Parts: c.Parts)
            {
                At = act.ReceivedAt,
                By = act.Actor,
            };
        }

        if (c.Size < terms.LeastPool())
        {
            return new DrawEnded(PoolTooSmall, c.Size) { At = act.ReceivedAt, By = act.Actor };
        }

        return new PoolFrozen(
            c.Size, c.Root, c.Excluded, c.ExcludedRoot, c.Unknown, c.Own) { At = act.ReceivedAt, By = act.Actor };
    }

    /// <summary>Counts the candidates in each part (specialty) of the draw.</summary>
    private static ImmutableArray<int> CountsOf(ImmutableArray<DrawPart> parts, string? places) =>
        [.. parts.Select((_, i) => places?.Count(digit => digit == '0' + i) ?? 0)];

    /// <summary>
    /// Adds a party's representative to the draw. The representative cannot be replaced once any party has committed to
    /// its secret, because data may already be encrypted to the representative's certificate.
    /// </summary>
    private static Decision<DrawEvent> Join(Draw state, CommandEnvelope<DrawCommand> act, string? certificate)
    {
        var party = DrawParties.NumberOf(act.Actor.Role);
        return state.Rounds.Commits.ContainsKey(party) || state.Joined.ContainsKey(party) && !state.Rounds.Commits.IsEmpty ? DrawRefusal.DrawJoinedAlready
            : DrawRoundRules.CheckEncryption(act.Actor, act.ReceivedAt, certificate) is { } refusal ? refusal
            : new PartyJoined(party, certificate!) { At = act.ReceivedAt, By = act.Actor };
    }

    private static ImmutableArray<DrawEvent> CreateSealingEvents(CommandEnvelope<DrawCommand> act, SealNames c) =>
    [
        new NamesSealed(c.File, c.Header) { At = act.ReceivedAt, By = act.Actor },
        .. c.PassedOver is { } places ? [new PlacesPassedOver(places) { At = act.ReceivedAt, By = act.Actor }] : Array.Empty<DrawEvent>(),
        .. c.Letter is { } letter ? [new LetterSealed(letter.File, letter.Header) { At = act.ReceivedAt, By = act.Actor }] : Array.Empty<DrawEvent>(),
        .. c.Contacts is { } contacts ? [new ContactsSealed(contacts) { At = act.ReceivedAt, By = act.Actor }] : Array.Empty<DrawEvent>(),
    ];

    private static Decision<DrawEvent> DecideRoundStep(Draw state, CommandEnvelope<DrawCommand> act)
    {
        // Require the certificate that the party joined with. The other parties encrypt their envelopes to that
        // certificate, so using a different one would void the draw.
        if (act.Command is CommitSecret commit && state.Joined.GetValueOrDefault(DrawParties.NumberOf(act.Actor.Role)) is { } joined
            && SignedStatementVerifier.ReadCertificate(commit.EncryptionCertificate)?.Id
                != SignedStatementVerifier.ReadCertificate(joined.EncryptionCertificate)!.Id)
        {
            return DrawRefusal.DrawCertificateOther;
        }

        var decision = DrawRoundRules.DecideStep(
            new DrawRoundCommandContext(state.Rounds, state.Id.Value, act.Actor, act.ReceivedAt) { Rules = act.Law?.Rules },
            act.Command, parties => RecordOf(state, parties)).Select(step => (DrawEvent)step);
        if (decision is not Decision<DrawEvent>.Accepted accepted
            || accepted.Events.Aggregate(state, Draw.Evolve) is not { Ended: null, Rounds: { IsDone: true } rounds })
        {
            return decision;
        }

        var record = DrawRecord.Parse(rounds.Record!);
        var outcome = DrawGroup.Places(state.Terms!, state.Pool!.Parts, DrawCore.Draw(record, rounds.Secrets));
        return accepted.Events.Add(new PlacesDrawn(DrawCore.Seed(record, rounds.Secrets), outcome.Indices, outcome.Reserves)
        {
            At = act.ReceivedAt, By = act.Actor,
        });
    }

    /// <summary>
    /// Builds the record that fixes the draw's inputs. A draw for one specialty picks just the required experts and
    /// reserves. A draw for several specialties instead puts the whole pool in random order.
    /// </summary>
    private static DrawRecord RecordOf(Draw state, ImmutableArray<DrawParty> parties) => new(
        state.Id.Value, state.Terms!.Tender.Value, state.Pool!.Size, state.Pool.Root, state.Pool.Parts is null ? state.Terms.Take : state.Pool.Size,
        state.Pool.Parts is null ? state.Terms.Reserve : 0, parties);

    /// <summary>
    /// Decides a request to print the result sheet. The centre prints the first copy. For a reprint, one key-share
    /// holder makes the request and the other prints it.
    /// </summary>
    private static Decision<DrawEvent> Print(Draw state, CommandEnvelope<DrawCommand> act, string? reason)
    {
        var holder = HolderOf(act.Actor);
        if (state.Sheet is not { Number: var printed })
        {
            if (act.Actor.Role == Role.Organisation)
            {
                return new SheetPrinted(1) { At = act.ReceivedAt, By = act.Actor };
            }

            return DrawRefusal.DrawRoleOther.With("role", act.Actor.Role);
        }

        if (state.Reprint is { } asked)
        {
            if (asked.Keeper == holder)
            {
                return DrawRefusal.ReprintNeedsOther;
            }

            return new SheetPrinted(printed + 1, asked.Reason) { At = act.ReceivedAt, By = act.Actor };
        }

        if (IsReason(reason))
        {
            return new ReprintAsked(holder, reason) { At = act.ReceivedAt, By = act.Actor };
        }

        return DrawRefusal.DrawReasonNeeded;
    }

    /// <summary>
    /// Requests or confirms cancellation of the evaluation meeting. This is allowed only before the names are
    /// decrypted, so that nobody can repeat a draw until preferred experts are selected.
    /// </summary>
    private static Decision<DrawEvent> Cancel(Draw state, CommandEnvelope<DrawCommand> act, CancelMeeting c)
    {
        var holder = HolderOf(act.Actor);
        if (state.Cancellation is { } asked)
        {
            if (asked.Keeper == holder)
            {
                return DrawRefusal.CancellationNeedsOther;
            }

            return new DrawEnded(MeetingCancelled, Reason: asked.Reason) { At = act.ReceivedAt, By = act.Actor };
        }

        if (IsReason(c.Reason))
        {
            return new CancellationAsked(holder, c.Reason) { At = act.ReceivedAt, By = act.Actor };
        }

        return DrawRefusal.DrawReasonNeeded;
    }

    /// <summary>Whether a reason is a single line of 1 to 500 characters.</summary>
    internal static bool IsReason([NotNullWhen(true)] string? reason) =>
        reason is { Length: > 0 and <= ReasonLimit } && !reason.Any(char.IsControl);

    private static int HolderOf(Actor actor) => DrawKeyShareHolders.Parties.IndexOf(DrawParties.NumberOf(actor.Role)) + 1;

    private static Decision<DrawEvent> Release(Draw state, CommandEnvelope<DrawCommand> act, ReleaseHalf c)
    {
        var holder = HolderOf(act.Actor);
        if (act.ReceivedAt < state.Terms!.Meeting - UnsealingTime)
        {
            return DrawRefusal.UnsealTooEarly.With("from", UtcText.Of(state.Terms.Meeting - UnsealingTime));
        }

        if (state.Halves.ContainsKey(holder))
        {
            return DrawRefusal.HalfReleasedAlready;
        }

        if (!StrictBase64.TryDecode(c.Half ?? "", out var keyShare)
            || !DrawKeyShareHolders.IsValidKeyShare(state, holder, keyShare))
        {
            return DrawRefusal.NamesHalfWrong;
        }

        return new HalfReleased(holder, c.Half) { At = act.ReceivedAt, By = act.Actor };
    }

    private static Decision<DrawEvent> Unseal(Draw state, CommandEnvelope<DrawCommand> act, DrawnNames names) =>
        names.Fault(DrawRecord.Parse(state.Rounds.Record!), state.Outcome) is { } fault
            ? DrawRefusal.NamesWrong.With("fault", fault)
            : !names.HasExcluded(state.Pool!.Excluded, state.Pool.ExcludedRoot)
            ? DrawRefusal.NamesWrong.With("fault", "who was left out is not as it was fixed")
            : new NamesUnsealed(Digest.Of(names.ToCanonicalJson()), names) { At = act.ReceivedAt, By = act.Actor };
}
