using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Recordings;

/// <summary>Refusals concerning recordings, in order of precedence.</summary>
public static class RecordingRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal RecordingRoleOther = Declare.Forbidden(
        "Your role cannot perform this action on video recordings.", "该角色不能对录音录像办理此事。");

    public static readonly Refusal RecordingKeeperUnfit = Declare.Invalid(
        "To hold part of the decryption key for video recordings, a person needs a valid encryption certificate and "
        + "one of these roles at this centre: attestation, supervisor or reception.",
        "录音录像保管人须是本中心在任的见证、监督、受理人员，且有有效的加密证书。");

    public static readonly Refusal RecordingKeepersAlike = Declare.Invalid(
        "The decryption key for video recordings must be split among three different people, each with a different "
        + "personal key.",
        "三名保管人须是三个人、三把密钥。");

    public static readonly Refusal NothingRecorded = Declare.NotFound(
        "This tender has no video recordings.", "这个项目没有录音录像。");

    public static readonly Refusal NotRecordingKeeper = Declare.Forbidden(
        "Only the three people who each hold part of the decryption key for this centre's video recordings can "
        + "perform this action.",
        "您不是本中心的三名录音录像保管人之一。");

    public static readonly Refusal PlaybackUnexplained = Declare.Invalid(
        "Enter the reason for viewing the video recordings as one line of at most 200 characters.",
        "请用一行（不超过二百个字符）写明调阅事由。");

    public static readonly Refusal TooManyPlaybacks = Declare.Conflict(
        "This tender has reached its limit of 1,000 requests to view its video recordings.",
        "一个项目的录音录像最多申请调阅一千次。",
        advice: Next.LimitReached);

    public static readonly Refusal PlaybackUnknown = Declare.NotFound(
        "This request to view video recordings does not exist or was made by someone else.", "没有这次调阅申请，或者不是您提出的。");

    public static readonly Refusal PlaybackOver = Declare.Conflict(
        "This request to view video recordings has expired: 24 hours have passed, or the requester no longer holds "
        + "part of the decryption key. Make a new request.",
        "这次调阅已过二十四小时，或者申请人已不是保管人，请重新申请。");

    public static readonly Refusal SecondKeeperNeeded = Declare.Forbidden(
        "Viewing video recordings needs approval from a second person who holds part of the decryption key.",
        "一名保管人不能单独开启，须有另一名保管人会同。",
        advice: new("请另一名保管人用本人的证书登录办理。", "Ask another custodian to log in with their own certificate."),
        releasedStatus: 409);

    public static readonly Refusal PieceUnknown = Declare.NotFound(
        "This video segment was not found in the tender's recordings.", "这个项目没有这个片段。");

    public static readonly Refusal NothingToRenew = Declare.Conflict(
        "You have no pending step in transferring the decryption keys for this tender's video recordings to newly "
        + "appointed key holders.",
        "这个项目没有等您办理这一步的换封。",
        advice: Next.AwaitTask);

    public static readonly Refusal KeeperEnvelopeWrong = Declare.Invalid(
        "The partial decryption keys that you submitted are encrypted for the wrong person or belong to other video "
        + "recordings.",
        "信封不是做给应收的保管人的，或者不属于待换封的录像。");

    public static readonly Refusal PieceEmpty = Declare.Invalid("The video file is empty.", "文件是空的（0 字节）。");

    public static readonly Refusal CameraFileTooLarge = Declare.TooLarge(
        "A camera file can be at most 4 GB. Export shorter segments.", "摄像机的单个文件最大 4 GB，请分段导出。", releasedStatus: 409);

    public static readonly Refusal CameraFileMisnamed = Declare.Invalid(
        "Store camera files as ROOM/yyyyMMdd-HHmmss.mp4 or ROOM/CAMERA/yyyyMMdd-HHmmss.mp4, with a camera name of at "
        + "most 40 characters.",
        "摄像机的文件应存为 场地/yyyyMMdd-HHmmss.mp4 或 场地/摄像机/yyyyMMdd-HHmmss.mp4，摄像机名称不超过 40 个字符。",
        advice: Next.CheckCameraSettings, releasedStatus: 409);

    public static readonly Refusal CameraRoomUnknown = Declare.NotFound(
        "The name of the folder containing this camera file does not match any room at this centre.",
        "文件夹名称不是本中心任何场地的名称。",
        advice: Next.CheckCameraSettings, releasedStatus: 409);

    public static readonly Refusal CameraFileUnreadable = Declare.Invalid(
        "The recording's end time cannot be determined. The file must be a complete MP4 no longer than one day.",
        "文件不是完整的 MP4，或者长于一天，无法确定结束时间。",
        advice: Next.CheckCameraSettings, releasedStatus: 409);

    public static readonly Refusal PieceEndsFirst = Declare.Invalid(
        "The recording segment must end after it begins.", "片段的结束时间不晚于开始时间。");

    public static readonly Refusal RecorderClockOff = Declare.Invalid(
        "The video segment's timestamp does not match the time at which it was recorded. Correct the recording "
        + "device's clock.",
        "片段的时间与实际录制时间不符，请校准录制设备的时钟。");

    public static readonly Refusal RecordingUnbooked = Declare.Conflict(
        "The video was not stored, because the room or evaluation seat was not booked when it was recorded.",
        "这段时间该场地或工位没有预约，不予保存。",
        advice: Next.CheckBooking);

    public static readonly Refusal PieceBeyondBooking = Declare.Invalid(
        "The video segment extends more than ten minutes outside the period for which the room or seat was booked. "
        + "Trim it and submit it again.",
        "片段超出预约时段十分钟以上，请截短后再提交。");

    public static readonly Refusal NotAtThisSeat = Declare.Forbidden(
        "You can upload video from this evaluation seat only for the time during which you were checked in at it.",
        "这段时间您没有在该工位签到。");

    public static readonly Refusal RecordingKeepersMissing = Declare.Conflict(
        "Nobody has been appointed to hold the decryption keys for this centre's video recordings. Ask the security "
        + "administrator to appoint the key holders.",
        "本中心还没有录音录像保管人，请安全管理员指定。");

    public static readonly Refusal PieceNotSealed = Declare.Invalid(
        "The video recording was encrypted for another tender or with the wrong keys. Use the public keys of the "
        + "people appointed to decrypt this centre's recordings.",
        "文件不是为本项目、本中心及其保管人密封的。");

    public static readonly Refusal CamerasShareName = Declare.Conflict(
        "Another video file with this name covers the same period. Use a separate folder for each camera in a room.",
        "同一名称下已有这段时间的另一个文件，请给同一场地的每台摄像机单独建文件夹。");

    public static readonly Refusal TooManyPieces = Declare.Conflict(
        "No more video can be stored. The limits are 10,000 segments per camera or evaluation seat in one booking, "
        + "and 10,000 recordings per tender.",
        "一台摄像机或一个工位每次预约最多一万个片段，一个项目最多一万段录像。",
        advice: Next.LimitReached);

    public static readonly Refusal RecordingStoreFull = Declare.Unavailable(
        "Video storage is full. This video segment stays on the source device until it can be stored.",
        "录音录像存储已满，片段留在原处等待。");

    public static readonly Refusal RecordingStoreAway = Declare.Unavailable(
        "Video storage is unavailable. This video segment stays on the source device until it can be stored.",
        "录音录像存储暂时不可用，片段留在原处等待。");

    public static readonly Refusal PieceNotStored = Declare.NotFound(
        "This video segment's file is not in storage. Only its checksum remains.", "录音录像存储中现在没有这个片段，其摘要仍在日志中。");

    public static readonly Refusal CameraFileStuck = Declare.Conflict(
        "The system cannot read or delete this camera file. Give the service account read and delete "
        + "permissions on the camera folder.",
        "文件无法读取或删除，请给系统用户在摄像机文件夹中的读取和删除权限。");

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;
}
