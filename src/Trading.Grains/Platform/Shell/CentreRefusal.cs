using System.Collections.Immutable;

namespace Trading.Grains.Shell;

/// <summary>Shared refusals of an installation with several centres.</summary>
public static class CentreRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal CentreUnknown = Declare.Invalid(
        "The requested trading centre does not exist on this platform.", "本系统没有这个交易中心。");

    public static readonly Refusal CentreElsewhere = Declare.Forbidden(
        "This item belongs to another trading centre, where you do not have the required role.",
        "该事项属于另一交易中心，您的岗位不在该中心。");

    public static readonly Refusal RoleOfNoCentre = Declare.Invalid(
        "This role applies across the whole platform. Grant it without selecting a trading centre.", "该角色不分交易中心。");

    public static readonly ImmutableArray<Refusal> All = [CentreUnknown, CentreElsewhere, RoleOfNoCentre];

    /// <summary>Returns a refusal unless the caller's role applies at the given centre; null if it does.</summary>
    public static Refusal? Check(CentreId? centre, Actor actor) =>
        centre == CentreId.All ? CentreUnknown : actor.Serves(centre) ? null : CentreElsewhere.With("centre", centre?.Value ?? "").With("role", actor.Role);
}
