using Trading.Grains.Draws;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;

namespace Trading.Grains.Records;

/// <summary>Replays an expert draw's commands, including automatic ones.</summary>
internal sealed class DrawReplay(ExpertDrawArchive record)
    : CommandReplay<Draw, DrawEvent>(record, record.Acts, DrawRules.Initial(record.Id))
{
    /// <summary>The event that notifies an expert of a cancelled meeting; it can follow the end of the draw.</summary>
    private static readonly string DismissalEventType = GrainJson.NameOf(typeof(SeatDismissed));

    protected override Draw Evolve(Draw state, DrawEvent @event) => Draw.Evolve(state, @event);

    protected override Decision<DrawEvent>? Decide(Draw before, DrawEvent first, int at) =>
        ReconstructCommand(before, first) is { } command
            ? DrawRules.Decide(before, new CommandEnvelope<DrawCommand>(ReplayCommandId, first.By, first.At, command))
            : null;

    /// <summary>
    /// Checks an event whose body the archive omits. Such events are allowed only while the list of drawn experts is
    /// still encrypted. The exception is the event that tells an expert of a cancelled meeting, which may come later.
    /// </summary>
    protected override Step HandleWithheld(Draw state, ArchivedEventHeader line) =>
        new(
            state,
            1,
            state.Stage == DrawStage.Sealed || state.Sealed is not null && line.Type == DismissalEventType
                ? null
                : ArchiveAssert.StandsWhereItCannot);

    /// <summary>
    /// Reconstructs the command from its first event; returns null if no command begins with this event.
    /// </summary>
    private static DrawCommand? ReconstructCommand(Draw draw, DrawEvent @event) => @event switch
    {
        DrawOpened e => new OpenDraw(e.Terms, e.Centre) { Facts = e.Facts },
        DrawCountersigned e => new CountersignDraw(draw.Terms?.ToDigest() ?? default, e.Signed),
        PoolFrozen e => new FreezePool(e.Size, e.Root, e.Excluded, e.ExcludedRoot, e.Unknown, e.Own, e.Parts),
        DrawEnded { Cause: DrawRules.PoolTooSmall, Parts: { IsDefault: false } counts } => new FreezePool(
            counts.Sum(), default, 0, null, Parts: string.Concat(counts.SelectMany((count, part) => Enumerable.Repeat((char)('0' + part), count)))),
        DrawEnded { Cause: DrawRules.PoolTooSmall, Found: { } found } => new FreezePool(found, default, 0, null),
        DrawEnded { Cause: DrawRules.WideningNeedless, Found: { } found } => new FreezePool(found, default, 0, null, Own: found),
        DrawEnded { Cause: DrawRules.MeetingCancelled } => new CancelMeeting(),
        DrawEnded { Reason: { } reason } => new RefuseTerms(reason),
        DrawEnded e => new EndDraw(e.Cause),
        PoolEscrowed e => new EscrowPool(e.File, e.Header),
        PoolLost => new NotePoolLost(),
        PoolShareReleased => new RecoverPool(),
        PartyJoined e => new JoinDraw(e.EncryptionCertificate),
        RoundEvent e => e.ToCommand(),
        NamesSealed e => new SealNames(e.File, e.Header),
        PlacesPassedOver e => new PassOver(e.Places),

        // Archives omit telephone numbers and reasons. The rules require only that they are present, so placeholders
        // suffice.
        LetterSealed e => new SealLetter(new ClosedFile(e.File, e.Header)),
        LetterHalfSent e => new SendToPrinter(e.Printer, e.Envelope ?? "AAAA", e.Reason),
        LetterNoted { Step: LetterStep.HandedOver } e => new HandOverLetter(e.Number, e.Text ?? ""),
        LetterNoted { Step: LetterStep.Opened } e => new OpenLetter(e.Number),
        LetterNoted e => new NoteLetter(e.Number, e.Step, e.Text),
        SeatTried e => new NoteTry(e.Place),
        AnswerUndone e => new UndoAnswer(e.Place),
        SeatReminded e => new NoteReminded(e.Place),
        ExpertCheckedIn e => new CheckIn(e.Place, e.Kind),
        ContactsSealed e => new SealContacts(e.Envelope ?? ""),
        SeatTold e => new NoteTold(e.Place),
        SeatAnswered e => new NoteAnswer(e.Place, e.Answer, e.Answer == SeatAnswer.Declines ? e.Reason ?? "withheld" : null)
        {
            SitsElsewhere = e.SitsElsewhere,
        },
        SheetPrinted => new PrintSheet(),
        ReprintAsked e => new PrintSheet(e.Reason),
        AppointmentAsked e => new AskAppointment(e.Case, e.Reason),
        AppointmentAgreed e => new AgreeToAppointment(draw.Appointment is { } asked ? DirectAppointmentTerms.Of(draw.Id, asked).ToDigest() : default, e.Signed),
        AppointmentRefused e => new RefuseAppointment(e.Reason),
        CancellationAsked e => new CancelMeeting(e.Reason),
        SeatDismissed e => new NoteDismissed(e.Place),
        DrawHeld e => new HoldDraw(e.Stop, e.Notice),
        DrawResumed e => new ResumeDraw(e.Stop) { Pause = e.Pause },
        DrawInterrupted e => new InterruptDraw(e.Outage) { Pause = e.Pause },
        DrawResumptionAnnounced e => new AnnounceDrawResumption(e.From),
        MeetingMoved e => new MoveMeeting(e.Meeting),
        HalfReleased { Half: { } half } => new ReleaseHalf(half),
        NamesUnsealed { Names: { } names } => new UnsealNames(names),
        _ => null,
    };
}
