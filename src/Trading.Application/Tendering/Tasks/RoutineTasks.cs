using Trading.Grains.Tenders;

namespace Trading.Application.Tendering.Tasks;

/// <summary>
/// Separates the tasks that a person may confirm together in one dialog from those that need a judgement of their own.
/// </summary>
internal static class RoutineTasks
{
    /// <summary>Whether the task is due, asks for no text or verdict, and has nothing to warn of.</summary>
    public static bool IsRoutine(DashboardTask task)
    {
        if (task.Wait is not null || task.IsOptional || WarningOf(task) is not null)
        {
            return false;
        }

        return task.Form switch
        {
            TaskInputKind.Sign or TaskInputKind.Keepers or TaskInputKind.Reopen => true,
            TaskInputKind.Close => !task.LacksContract,
            _ => task.Command is "close_window" or "commit_draw",
        };
    }

    /// <summary>The inbox only links to the tasks that automatic steps follow.</summary>
    public static bool IsRoutineInInbox(DashboardTask task) => !task.NeedsOpeningRoom && IsRoutine(task);

    /// <summary>Returns the resource key of the reason to decide the task separately; null if there is none.</summary>
    public static string? WarningOf(DashboardTask task) => task.Command switch
    {
        _ when task.Form == TaskInputKind.Failure => "有投标人没有解密",
        "close_window" or "sign_window_shut"
            when !AllRows(task, row => row.State is RowState.Released or RowState.Sealed) => "有投标人没有解密",
        "answer_objection" or "confirm_opening" when task.Opening is { Objections.IsEmpty: false } => "有投标人提出异议",
        "confirm_opening" when !AllRows(task, IsInOrder) => "有投标文件未开启或者无效",
        "confirm_opening" when task.Opening is { Restored: not null } => "有投标凭回执恢复",
        "confirm_opening" when task.Opening is { Draw.Voids: not null } => "此前的抽取已作废",
        "commit_draw" when task.Draw is { Voids.IsEmpty: false } => "此前的抽取已作废",
        "commit_draw" when task.Scope is null => "抽取决定名单或者先后",
        _ => null,
    };

    public static string SubjectOf(DashboardTask task) =>
        task.LotName is null ? task.TenderName : $"{task.TenderName} · {task.LotName}";

    private static bool IsInOrder(OpeningRow row) =>
        row is { State: RowState.Opened or RowState.Sealed, Invalid: null };

    private static bool AllRows(DashboardTask task, Func<OpeningRow, bool> condition) =>
        task.Opening?.Rows.All(condition) == true;
}
