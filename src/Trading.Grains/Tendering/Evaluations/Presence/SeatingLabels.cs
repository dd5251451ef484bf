namespace Trading.Grains.Evaluations;

/// <summary>Names a <see cref="Seating"/> for pages, warnings and the dossier.</summary>
public static class SeatingLabels
{
    public static (string Chinese, string English) Of(Seating? seating) => seating switch
    {
        Seating.NotCheckedIn => ("尚未签到", "Not checked in"),
        Seating.Seated => ("已签到", "Checked in"),
        Seating.CameraLost => ("工位没有画面", "No picture from the seat"),
        Seating.LeftSeat => ("已离开工位", "Left the seat"),
        Seating.CheckedOut => ("已签退", "Checked out"),
        _ => ("未预约工位", "No seats booked"),
    };
}
