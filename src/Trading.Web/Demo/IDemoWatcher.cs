namespace Trading.Web.Demo;

/// <summary>Somebody who looks at a centre while a demo is played on it.</summary>
internal interface IDemoWatcher
{
    /// <summary>Replaces services before the centre starts.</summary>
    void Configure(IServiceCollection services);

    /// <summary>The line over which the people of the play reach this centre.</summary>
    HttpMessageHandler LineTo(IServiceProvider centre);

    /// <summary>The play is over, and the centre still runs.</summary>
    Task Ended();
}
