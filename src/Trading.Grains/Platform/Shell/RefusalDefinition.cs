namespace Trading.Grains.Shell;

/// <summary>A declared refusal with what its code implies. Unlike the refusal, it is never stored or sent.</summary>
/// <param name="Status">The HTTP status: the kind's, unless the code was released with another.</param>
/// <param name="Advice">Who can do what next; null if the message or the general advice for the status says it.</param>
public sealed record RefusalDefinition(Refusal Refusal, RefusalKind Kind, int Status, Advice? Advice);

/// <summary>Who can do what after a refusal.</summary>
public sealed record Advice(string Chinese, string English);
