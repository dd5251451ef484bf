using System.Collections.Immutable;
using System.Text;
using Trading.Grains.Cards;
using Trading.Grains.Draws;
using Trading.Grains.Law;
using Trading.Grains.Recordings;
using Trading.Grains.Shell;
using Trading.Grains.Venues;
using Trading.Grains.Workstations;

namespace Trading.Demo.Onsite;

/// <summary>An incident that the attestation officer saw in the recording of a committee member's seat.</summary>
/// <param name="Member">The member's number in the committee.</param>
internal sealed record DemoRecordedIncident(int Member, string Seat, DateTimeOffset At);

/// <summary>
/// Demonstrates evaluation seats, check-in and recording (工位, 签到, 录音录像). The simulated members have no camera, so each
/// seat's recording is a different test tone.
/// </summary>
internal sealed class DemoEvaluationSeats(DemoTenderContext tender, DoorId door, DateTimeOffset seated)
{
    private const string Room = "测试评标一室";

    /// <summary>
    /// The zero-based indexes of two committee members: the one whose video recording is reviewed, and the one who does
    /// not surrender their phone.
    /// </summary>
    private const int ReviewedMember = 2, MemberWithPhone = 1;

    private static readonly ImmutableArray<string> Seats = ["A-01", "A-02", "A-03", "A-04", "A-05"];

    private DemoParticipants Cast => tender.Cast;

    /// <summary>Books a room with five seats and appoints the recording key holders.</summary>
    public static async Task Prepare(DemoTenderContext tender, DemoSchedule schedule, DemoPerson security)
    {
        var (cast, staff) = (tender.Cast, tender.Cast.Organisation.Client);
        await staff.Execute(new AddVenue(Room));
        foreach (var seat in Seats)
        {
            await staff.Execute(new AddSeat(seat, Room, "评标区"));
        }

        await staff.Execute(new BookSeats(Seats, schedule.Evaluation, schedule.Evaluation.AddHours(3), tender.Id, DemoTenderContext.Lot));
        await security.Client.NameRecordingKeepers(cast.Attestation.Encryption, cast.Supervisor.Encryption, cast.Reception.Encryption);
        await tender.Story.Step(
            "组织科为评标预约五个工位。录音录像封给见证、监督、档案三名保管人：任意两人才能打开，服务器自己打不开。",
            "The organisation department books five seats. Recordings are encrypted to three key holders (attestation, authority and archive). Any two can decrypt them; the server alone cannot.");
    }

    /// <summary>
    /// Has the attestation officer check in each committee member. One member keeps a phone, receives a reminder, and
    /// surrenders the phone.
    /// </summary>
    public static async Task<DemoEvaluationSeats> CheckIn(DemoTenderContext tender)
    {
        var (officer, door) = (tender.Cast.Attestation.Client, new DoorId(null, BeijingDay.Of(tender.Now)));
        var booking = (await officer.Seats(door)).Bookings[0].Number;
        var seatedAt = tender.Now;
        foreach (var (at, member) in tender.Cast.Committee.Index())
        {
            await officer.Admit(
                door,
                new Arrival(
                    booking, member.Certificate.Id, CheckInKind.Seen, Seats[at],
                    at == MemberWithPhone ? null : LockerOf(at), at == MemberWithPhone ? true : null));
        }

        await tender.Story.Step("见证员逐一核对本人和身份证，五名评委签到入座。", "The attestation officer checks each person's identity card, and five members take their seats.");
        var reminded = tender.Cast.Committee[MemberWithPhone];
        var alertId = (await DemoSupervisionAlerts.WaitForAlert(tender, reminded, "device_kept")).Line.Id;
        await reminded.Client.Execute(alertId, new AnswerCard(CardReply.Explained, "忘在衣袋里了，现在就交（测试答复）。"));
        await officer.Execute(door, new LockDevice(MemberWithPhone + 1, LockerOf(MemberWithPhone)));
        await DemoSupervisionAlerts.WaitForAlert(tender, reminded, "device_kept", GrainJson.NameOf(typeof(CardCorrected)));
        await officer.Execute(alertId, new TakeCardToPool());
        await tender.Story.Step(
            "一名评委没有寄存手机，受到提醒，随即改正；提醒和改正都送达监督部门和专家库。",
            "One member keeps a phone and surrenders it after a reminder. The authority and the expert pool are notified of both events.");
        return new DemoEvaluationSeats(tender, door, seatedAt);
    }

    /// <summary>Encrypts and uploads each seat's recording, then checks out the member at that seat.</summary>
    public async Task CheckOut()
    {
        foreach (var (at, member) in Cast.Committee.Index())
        {
            await member.Client.SendRecording(Seats[at], seated, tender.Now, Tone(at));
            await Cast.Attestation.Client.Execute(door, new DischargePerson(at + 1));
        }

        await tender.Story.Step(
            "每个工位的录音录像在工位上加密好才上传，摘要记入日志（机器人没有摄像头，这里是一段测试音）。评委签退。",
            "Each seat encrypts its recording before uploading it, and the journal stores the digest. (The demo records a test tone.) The members leave.");
    }

    /// <summary>
    /// Shows that one key-share holder alone cannot view a recording, and that two holders together decrypt a segment
    /// to its original bytes.
    /// </summary>
    public async Task<DemoRecordedIncident> ViewRecording()
    {
        var (officer, key) = (Cast.Attestation.Client, Cast.Attestation.Locks[0].Key);
        var piece = (await officer.Recordings(tender.Id)).Tracks.First(track => track.Source.Seat == Seats[ReviewedMember]).Pieces[0];
        var request = await officer.AskToLook(tender.Id, "有人反映评委传递纸条（测试）");
        var refused = await DemoTenderContext.ExpectRefusal(
            nameof(RecordingRefusal.SecondKeeperNeeded),
            () => officer.OpenRecording(tender.Id, request, piece.Sm3, key));
        await tender.Story.Step(
            $"有人反映评委传递纸条。见证员独自调阅录像被拒绝：{refused}",
            "A member is alleged to have passed a note. The attestation officer cannot decrypt the recording alone.");
        await Cast.Supervisor.Client.AgreeToLook(tender.Id, request, Cast.Supervisor.Locks[0].Key);
        if (!(await officer.OpenRecording(tender.Id, request, piece.Sm3, key)).SequenceEqual(Tone(ReviewedMember)))
        {
            throw new DemoFailedException("the decrypted segment differs from the one that the seat recorded");
        }

        await tender.Story.Step(
            $"监督人员会同调阅，工位 {Seats[ReviewedMember]} 的片段打开，与工位所封的完全一致；这次查看有记录。",
            $"With the supervisor's key share, the segment from seat {Seats[ReviewedMember]} decrypts to exactly the recorded bytes. The access is logged.");
        return new DemoRecordedIncident(ReviewedMember + 1, Seats[ReviewedMember], piece.Until);
    }

    private static string LockerOf(int member) => FormattableString.Invariant($"{member + 11}");

    /// <summary>One second of sound as a WAV file: 8,000 samples of one byte.</summary>
    private static byte[] Tone(int seat)
    {
        const int Samples = 8_000;
        using var file = new MemoryStream();
        using var writer = new BinaryWriter(file, Encoding.ASCII);
        writer.Write("RIFF"u8);
        writer.Write(36 + Samples);
        writer.Write("WAVEfmt \u0010\0\0\0\u0001\0\u0001\0"u8);
        writer.Write(Samples);
        writer.Write(Samples);
        writer.Write("\u0001\0\u0008\0data"u8);
        writer.Write(Samples);
        writer.Write([.. Enumerable.Range(0, Samples).Select(at => (byte)(128 + 40 * Math.Sin(Math.Tau * (440 + 55 * seat) * at / Samples)))]);
        return file.ToArray();
    }
}
