using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Experts;
using Trading.Application.Experts.Draws;
using Trading.Application.Parties;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Experts.Draws;

/// <summary>
/// Shows the drawn experts' names after the list is unsealed, once the user has given a reason for viewing them. The
/// page serves as the experts' attendance sheet, and later as their fee list.
/// </summary>
internal sealed class DrawnNamesModel(
    IGrainFactory grains,
    IExpertDrawIndex draws,
    DrawnNamesAccess access,
    SeatedExpertResolver seats,
    CurrentUserAccessor visitors,
    IPartyNames names,
    TimeProvider clock)
    : DrawPage(grains, draws, clock)
{
    /// <summary>
    /// The experts who will attend, followed by the other drawn experts; null until the user has given a reason for
    /// viewing the names.
    /// </summary>
    public ImmutableArray<ExpertAttendanceRow>? People { get; private set; }

    /// <summary>Whether the current user may check experts in after verifying their identity cards.</summary>
    public bool MayCheckIn { get; private set; }

    public string? Reason { get; private set; }

    /// <summary>
    /// The refusal to display if viewing the names was denied, for example because the user gave no reason.
    /// </summary>
    public Refusal? Fault { get; private set; }

    public async Task<IActionResult> OnGetAsync(string draw) =>
        await Find(draw) && (await visitors.Find())!.Serves(Room.Centre) ? Page() : NotFound();

    public async Task<IActionResult> OnPostAsync(string draw, string? reason, CancellationToken cancellation)
    {
        if (!await Find(draw))
        {
            return NotFound();
        }

        Reason = reason?.Trim();
        var visitor = (await visitors.Find())!;
        MayCheckIn = visitor.Is(Role.Attestation);
        try
        {
            var dossier = await access.AuthorizeAndLog(
                HttpContext.ToReadContext(), visitor.Person, visitor.Roles.First(DrawnNamesAccess.Roles.Contains),
                Room.Id, DrawSupervisionIndicators.EndpointName, Reason);
            if (dossier?.Unsealed?.Names is { Names: var list })
            {
                var (seated, people) = (dossier.Seated.ToHashSet(), ImmutableArray.CreateBuilder<ExpertAttendanceRow>());
                var unbound = new HashSet<(string?, ExpertNumber)>();
                foreach (var one in await seats.Of(dossier))
                {
                    if (!await seats.CanLogIn(one, cancellation))
                    {
                        unbound.Add((one.LentBy, one.Number));
                    }
                }

                foreach (var name in list)
                {
                    var entry = ExpertEntry.Parse(name.Entry);
                    var workplace = await seats.WorkplaceOf(dossier, entry)
                        ?? (entry.Employer is { } employer ? await names.NameOf(employer, cancellation) : null);
                    people.Add(new ExpertAttendanceRow(
                        name.Index, entry, workplace, seated.Contains(name.Index),
                        dossier.Answers.GetValueOrDefault(name.Index)?.Answer,
                        dossier.CheckedIn.GetValueOrDefault(name.Index)?.At,
                        unbound.Contains((entry.LentBy, entry.Number))));
                }

                People = [.. people.OrderByDescending(one => one.Comes)];
            }
        }
        catch (RefusedException refused)
        {
            Fault = refused.Refusal;
        }

        return Page();
    }

    private async Task<bool> Find(string draw)
    {
        if (!await Load(draw))
        {
            return false;
        }

        await LoadTender();
        return true;
    }
}

/// <summary>A row of the attendance sheet.</summary>
/// <param name="Employer">The employer's name.</param>
/// <param name="Comes">Whether the expert has a seat on the evaluation committee.</param>
/// <param name="CheckedInAt">The time at which the expert checked in; null until then.</param>
/// <param name="IsUnbound">Whether the expert has a seat on the evaluation committee but cannot log in yet.</param>
internal sealed record ExpertAttendanceRow(
    int Place, ExpertEntry Entry, string? Employer, bool Comes, SeatAnswer? Answer, DateTimeOffset? CheckedInAt, bool IsUnbound);
