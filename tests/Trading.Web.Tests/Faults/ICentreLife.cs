namespace Trading.Web.Tests.Faults;

/// <summary>Begins a life of a centre at a time; it dies by itself where its start comes to the place named.</summary>
internal delegate ICentreLife CentreBirth(string url, string data, DateTimeOffset now, string killAt);

/// <summary>A centre from one start to its death. Once it is disposed, another may begin on its data.</summary>
internal interface ICentreLife : IAsyncDisposable
{
    /// <summary>Whether it came to serve; false where it died before.</summary>
    Task<bool> Started { get; }

    /// <summary>Until it is dead or stopped. Fails where it ended by a fault of its own.</summary>
    Task Ended { get; }

    Task Move(DateTimeOffset at);

    /// <summary>It will die at a place, after it has passed it so many times.</summary>
    Task Arm(string place, int skip);

    /// <summary>Tells it to end in order.</summary>
    void Stop();
}
