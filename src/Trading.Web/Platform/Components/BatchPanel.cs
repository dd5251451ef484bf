namespace Trading.Web.Platform.Components;

/// <summary>
/// The panel that confirms a page's routine tasks together. <c>Client/acts/batch.ts</c> lists the cards that stand in
/// an element with <c>data-batch</c>, whose value names the task's subject.
/// </summary>
/// <param name="Keys">The keys that the page's tasks need: "sign", "encrypt" or "both".</param>
/// <param name="Fewest">The number of tasks from which the panel is shown.</param>
internal sealed record BatchPanel(string Keys, int Fewest);
