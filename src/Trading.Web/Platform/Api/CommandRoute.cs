using Trading.Application.Pipeline;
using Trading.Client.Messages;
using Trading.Grains.Acts;

namespace Trading.Web.Api;

/// <summary>Declares the command endpoints of one resource. A request's type comes from the command's handler.</summary>
/// <param name="Path">The path before the command's name.</param>
/// <param name="Key">Reads the resource's key from the request.</param>
internal sealed record CommandRoute(string Path, Func<ApiCall, string> Key)
{
    /// <summary>Declares every command of a family that users can send.</summary>
    /// <param name="special">The endpoints that differ from the default.</param>
    public IEnumerable<ApiEndpoint> ForAll<TFamily>(params IEnumerable<ApiEndpoint> special) =>
        ForAll(ActDefinition.AllOf(typeof(TFamily)), special);

    public IEnumerable<ApiEndpoint> ForAll(IEnumerable<ActDefinition> commands, params IEnumerable<ApiEndpoint> special)
    {
        var byName = special.ToDictionary(endpoint => endpoint.Name, StringComparer.Ordinal);
        return commands.Where(one => !one.Words.IsAutomatic).Select(one => byName.GetValueOrDefault(one.Name) ?? For(one));
    }

    /// <summary>Declares a command whose attributes give its labels, roles and finality.</summary>
    public ApiEndpoint For<TCommand>() => For(ActDefinition.Of(typeof(TCommand)));

    /// <summary>Declares a command without such attributes.</summary>
    public ApiEndpoint For<TCommand>(Access access, string chinese, string english) =>
        For(UseCases.RequestTypesOf(typeof(TCommand)).Single(), typeof(TCommand), access, chinese, english);

    public ApiEndpoint For(Type request, Type command, Access access, string chinese, string english)
    {
        // Binding on first use keeps several hundred generic instantiations out of startup.
        var serve = new Lazy<Func<HttpCommands, ApiCall, string, Task<IResult>>>(() => typeof(HttpCommands)
            .GetMethod(nameof(HttpCommands.Serve))!.MakeGenericMethod(request, command)
            .CreateDelegate<Func<HttpCommands, ApiCall, string, Task<IResult>>>());
        var name = UseCases.NameOf(request, command);
        var handle = ApiEndpoint.Use<HttpCommands>(commands => call => serve.Value(commands, call, Key(call)));
        return ApiEndpoint.Post(name, Path + name, access, chinese, english, handle)
            with { Content = typeof(ActRequest<>).MakeGenericType(request), Answer = typeof(ActAnswer) };
    }

    private ApiEndpoint For(ActDefinition act) =>
        For(UseCases.RequestTypesOf(act.Command).Single(), act.Command, Access.Of(act.By), act.Words.Chinese, act.Words.English)
            with { IsFinal = act.Words.IsFinal };
}
