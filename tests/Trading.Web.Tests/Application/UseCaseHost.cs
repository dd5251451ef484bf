using System.Text.Json;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Mvc.Abstractions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Trading.Application.Pipeline;
using Trading.Client;
using Trading.Client.Messages;
using Trading.Grains.Journal;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Application;

/// <summary>
/// Runs commands through the real pipeline, handlers, grains and read models, without an HTTP listener or logins. The
/// test supplies the actor, so the role and request signature checks of the endpoints do not run.
/// </summary>
internal sealed class UseCaseHost(CentreHost centre, HeldSubscriptions subscriptions) : IAsyncDisposable
{
    private int _nextUnrelatedParty = 9999;

    public IServiceProvider Services => centre.App.Services;

    public IGrainFactory GrainFactory => Services.GetRequiredService<IGrainFactory>();

    public TestClock Clock => centre.Clock;

    /// <summary>Starts an empty centre.</summary>
    /// <param name="configure">Adds or replaces services.</param>
    public static async Task<UseCaseHost> Start(Action<IServiceCollection>? configure = null)
    {
        var held = new HeldSubscriptions();
        var started = await CentreHost.StartNew(builder =>
        {
            builder.Services.AddSingleton<IServer>(_ => new NullServer());

            // Skip the discovery of Razor pages, which is the slowest part of building the application.
            builder.Services.RemoveAll<IActionDescriptorProvider>();
            held.AddTo(builder);
            configure?.Invoke(builder.Services);
        });
        return new UseCaseHost(started, held);
    }

    /// <summary>Asserts that the handler or the grain refuses a command, and returns the refusal code.</summary>
    public static async Task<string> RefusalOf(Task command) => (await Assert.ThrowsAnyAsync<RefusedException>(() => command)).Refusal.Code;

    /// <summary>Sends a command that has no separate request type.</summary>
    public Task<CommandResult> Send<TCommand>(string key, Actor actor, TCommand command, CommandId? id = null)
        where TCommand : class => Send<TCommand, TCommand>(key, actor, command, id);

    /// <summary>Sends a request and returns without waiting for the read models.</summary>
    /// <exception cref="RefusedException">The handler or the grain refused the request.</exception>
    public Task<CommandResult> Send<TRequest, TCommand>(string key, Actor? actor, TRequest request, CommandId? id = null)
        where TRequest : class => SendThrough(
            actor, request, source => Services.GetRequiredService<CommandPipeline>().Execute<TRequest, TCommand>(key, source, CancellationToken.None), id);

    /// <summary>Sends a request through the given entry point, such as a service that chooses the target grain.</summary>
    /// <exception cref="RefusedException">The handler or the grain refused the request.</exception>
    public static async Task<CommandResult> SendThrough<TRequest>(
        Actor? actor, TRequest request, Func<ICommandSource<TRequest>, Task<CommandResult>> execute, CommandId? id = null)
        where TRequest : class
    {
        var commandId = id ?? CommandId.Create(Guid.NewGuid().ToString("N"));
        var json = JsonSerializer.SerializeToUtf8Bytes(new ActRequest<TRequest>(commandId, request), GrainJson.Options);
        var result = await execute(new Source<TRequest>(actor, new(commandId, request, json)));
        return result.Answer.Refusal is { } refusal ? throw new RefusedException(refusal) : result;
    }

    /// <summary>
    /// Returns the identity of a centre staff member with the given role. Its certificate digest is made up and is not
    /// registered.
    /// </summary>
    public Actor Staff(Role role) => new(centre.Keys.Party, Digest.OfUtf8(role.ToString()), role);

    /// <summary>Registers a party with one user, who acts in the first of the granted roles or else as a bidder.</summary>
    public async Task<UseCaseUser> NewParty(string name, int number, PartyKind kind, params Role[] roles)
    {
        var (code, now, ca) = (CentreHost.Code(number), centre.Clock.GetUtcNow(), centre.Keys.TestCa!);
        var key = Sm2PrivateKey.Generate(CentreHost.Entropy);
        var signing = ca.Issue(name, code, key.PublicKey, CertificateUsage.Sign, now);
        var encryption = ca.Issue(name, code, Sm2PrivateKey.Generate(CentreHost.Entropy).PublicKey, CertificateUsage.Encrypt, now);
        var identity = new ClientIdentity(key, signing, PartyId.Create(code));
        var (contact, salt) = (new PartyContact($"{name}联系人", $"000-{code[9..17]}"), Digest.OfUtf8(code));
        var statement = new RegisterRecord(kind, code, name, signing.Id, [encryption.Id], contact.Sm3(salt), now);
        await Send<RegisterPartyRequest, RegisterParty>(code, null, new(identity.Sign(statement), signing.ToPem(), [encryption.ToPem()], contact, salt));
        foreach (var role in roles)
        {
            await Grant(code, signing.Id, role);
        }

        return new UseCaseUser(new Actor(identity.Party, signing.Id, roles is [var first, ..] ? first : Role.Bidder), identity, encryption.Id);
    }

    /// <summary>Adds a user with the given role to an existing user's party.</summary>
    public async Task<Actor> NewPerson(UseCaseUser colleague, string name, Role role)
    {
        var (code, key) = (colleague.Party.Value, Sm2PrivateKey.Generate(CentreHost.Entropy));
        var signing = centre.Keys.TestCa!.Issue(name, code, key.PublicKey, CertificateUsage.Sign, centre.Clock.GetUtcNow());
        await Send<AddCertificateRequest, AddCertificate>(code, colleague.Actor, new(signing.ToPem()));
        await Grant(code, signing.Id, role);
        return new Actor(colleague.Party, signing.Id, role);
    }

    /// <summary>Pauses all subscriptions, appends an event so that every read model is behind, and runs the steps.</summary>
    public Task WhileReadModelsLag(Func<Task> steps) => subscriptions.RunWhileHeld(centre, name: null, async () =>
    {
        await NewParty("测试无关公司", _nextUnrelatedParty--, PartyKind.Bidder);
        await steps();
    });

    public Task WaitUntilIdle() => centre.WaitUntilIdle();

    public ValueTask DisposeAsync() => centre.DisposeAsync();

    private Task<CommandResult> Grant(string party, Digest certificate, Role role)
    {
        var security = centre.Keys.AdministratorPairs.Single(one => one.Role == Role.SecurityAdministrator).Pair.Signing;
        return Send(party, new Actor(centre.Keys.Party, security.Id, Role.SecurityAdministrator), new GrantRole(certificate, role));
    }

    private sealed record Source<TRequest>(Actor? Caller, CommandRequest<TRequest> Request) : ICommandSource<TRequest>
    {
        public Task<CommandRequest<TRequest>> Read(StreamId stream) => Task.FromResult(Request);
    }

    /// <summary>Replaces Kestrel and opens no port.</summary>
    private sealed class NullServer : IServer
    {
        public IFeatureCollection Features { get; } = new FeatureCollection();

        public Task StartAsync<TContext>(IHttpApplication<TContext> application, CancellationToken cancellationToken)
            where TContext : notnull => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public void Dispose()
        {
        }
    }
}

/// <summary>A registered user, with a signing key and the id of an encryption certificate.</summary>
internal sealed record UseCaseUser(Actor Actor, ClientIdentity Identity, Digest Encryption)
{
    public PartyId Party => Actor.Party;
}
