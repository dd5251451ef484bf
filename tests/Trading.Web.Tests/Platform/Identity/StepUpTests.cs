using System.Net.Http.Headers;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Trading.Client;
using Trading.Client.Messages;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Web.Platform.Identity;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Platform.Identity;

/// <summary>
/// Tests step-up signatures, with which a user confirms an irreversible command. Covers the refusal codes, the order of
/// the checks, and that a refused command has no effect.
/// </summary>
public sealed class StepUpTests : IAsyncLifetime
{
    private CentreHost _host = null!;
    private TestUser _clerk = null!;
    private TestUser _security = null!;
    private HttpClient _http = null!;

    public async ValueTask InitializeAsync()
    {
        _host = await CentreHost.StartNew();
        _clerk = await _host.NewParty("测试招标人", CentreHost.Code(1), PartyKind.Tenderee);
        var pair = _host.Keys.AdministratorPairs.Single(a => a.Role == Role.SecurityAdministrator).Pair;
        var client = _host.Client();
        var identity = ClientIdentity.Of(pair.SigningKey, pair.Signing);
        _security = _clerk with { Client = client, Identity = identity };
        _http = new HttpClient { BaseAddress = _host.Url };
        _http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", (await client.Login(identity)).Token);
        _http.DefaultRequestHeaders.Add("Trading-Role", "SecurityAdministrator");
        _http.DefaultRequestHeaders.Accept.ParseAdd("*/*");
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _host.DisposeAsync();
    }

    [Fact]
    public async Task An_irreversible_command_without_a_step_up_signature_is_refused_with_no_effect()
    {
        var before = await Roles();
        Assert.Equal((428, "StepUpNeeded"), await Send(Grant() with { StepUp = null }));
        Assert.Equal(before, await Roles());

        var request = await Signed(Grant());
        Assert.Equal((200, null), await Send(request));
        Assert.NotEqual(before, await Roles());
    }

    [Fact]
    public async Task Step_up_errors_have_distinct_codes_and_a_fixed_order()
    {
        // Each case also contains the defects that the server checks for later, so the returned code reveals the order
        // of the checks.
        var right = Grant();
        Func<StepUpRecord, StepUpRecord> wrong = r => r with { Nonce = Digest.OfUtf8("mine") };
        var cases = new List<(int, string, Func<StepUpRecord, StepUpRecord>)>();
        Add(422, "StepUpContentDiffers", r => r with { Content = Digest.OfUtf8("other") });
        Add(422, "StepUpActDiffers", r => r with { Act = "revoke_role" });
        Add(403, "StepUpCertificateDiffers", r => r with { Certificate = _clerk.Identity.Certificate.Id });
        Add(403, "StepUpOriginDiffers", r => r with { Origin = "https://evil.example" });
        foreach (var (status, code, change) in cases)
        {
            Assert.Equal((status, code), await Send(await Signed(right, change, sign: s => s with { Value = [1] })));
        }

        var text = new SignedText("login/1 SM\n", []).With(_security.Identity.Key);
        Assert.Equal((400, "StepUpMalformed"), await Send(right with { StepUp = new StepUp(text, "") }));
        var unsigned = (await Signed(right)).StepUp!;
        Assert.Equal((400, "StepUpMalformed"), await Send(right with
        {
            StepUp = unsigned with { Statement = unsigned.Statement with { Signatures = [] } },
        }));
        var other = await Signed(right, r => r with { Nonce = Digest.OfUtf8("mine") }, sign: s => s with { Value = [1] });
        Assert.Equal(
            (403, "StepUpCertificateRefused"),
            await Send(other with { StepUp = other.StepUp! with { Certificate = _clerk.Identity.Certificate.ToPem() } }));
        Assert.Equal((422, "StepUpSignatureInvalid"), await Send(other));
        Assert.Equal((409, "StepUpChallengeUnknown"), await Send(await Signed(right, r => r with { Nonce = Digest.OfUtf8("mine") })));
        Assert.Equal((200, null), await Send(await Signed(right)));

        void Add(int status, string code, Func<StepUpRecord, StepUpRecord> change)
        {
            var before = wrong;
            wrong = r => change(before(r));
            cases.Add((status, code, wrong));
        }
    }

    [Fact]
    public async Task Every_signed_field_must_match_the_command()
    {
        var right = Grant();
        foreach (var change in new Func<StepUpRecord, StepUpRecord>[]
        {
            r => r with { Act = "revoke_role" },
            r => r with { Party = CentreHost.Code(7) },
            r => r with { Party = null },
            r => r with { Tender = "T1" },
            r => r with { Lot = "1" },
            r => r with { Command = "another" },
        })
        {
            Assert.Equal((422, "StepUpActDiffers"), await Send(await Signed(right, change)));
        }

        Assert.Equal((409, "StepUpChallengeUnknown"), await Send(await Signed(right, r => r with { Time = r.Time.AddMilliseconds(1) })));
        var signed = await Signed(right);
        var command = new GrantRole(_clerk.Identity.Certificate.Id, Role.Custodian);
        Assert.Equal((422, "StepUpContentDiffers"), await Send(signed with { Command = JsonOf(command) }));
    }

    [Fact]
    public async Task A_step_up_signature_is_valid_for_one_command_and_expires_after_two_minutes()
    {
        var first = await Signed(Grant());
        Assert.Equal((200, null), await Send(first));

        // A retry of an accepted command succeeds with the original step-up signature, without a signature, and after
        // the challenge has expired.
        Assert.Equal((200, null), await Send(first));
        Assert.Equal((200, null), await Send(first with { StepUp = null }));
        _host.Clock.Advance(StepUpChallenges.Lifetime);
        Assert.Equal((200, null), await Send(first));

        // Reusing the command id with other content is refused, and so is reusing the step-up signature with another
        // command id.
        var revoke = new GrantRole(_clerk.Identity.Certificate.Id, Role.Custodian);
        Assert.Equal((409, "CommandIdReused"), await Send(first with { Command = JsonOf(revoke) }));
        Assert.Equal((422, "StepUpActDiffers"), await Send(first with { CommandId = CommandId.Create("another") }));

        var late = await Signed(Grant(Role.Custodian));
        _host.Clock.Advance(StepUpChallenges.Lifetime - TimeSpan.FromMilliseconds(1));
        Assert.Equal((200, null), await Send(late));
        late = await Signed(Grant(Role.Expert));
        _host.Clock.Advance(StepUpChallenges.Lifetime);
        Assert.Equal((409, "StepUpChallengeUnknown"), await Send(late));
    }

    [Fact]
    public async Task A_challenge_is_valid_only_for_the_certificate_that_requested_it()
    {
        using var other = new HttpClient { BaseAddress = _host.Url };
        other.DefaultRequestHeaders.Authorization =
            new AuthenticationHeaderValue("Bearer", (await _clerk.Client.Login(_clerk.Identity)).Token);
        var stolen = await Challenge(other);
        Assert.Equal(
            (409, "StepUpChallengeUnknown"),
            await Send(await Signed(Grant(), r => r with { Nonce = stolen.Nonce, Time = stolen.Time })));

        // A challenge can be used for only one command.
        var one = await Challenge(_http);
        Assert.Equal((200, null), await Send(await Signed(Grant(), challenge: one)));
        Assert.Equal((409, "StepUpChallengeUnknown"), await Send(await Signed(Grant(Role.Custodian), challenge: one)));
    }

    [Fact]
    public async Task The_step_up_signature_is_stored_in_the_journal_and_verifies()
    {
        var signed = await Signed(Grant());
        Assert.Equal((200, null), await Send(signed));
        await Send(signed);

        var history = _host.App.Services.GetRequiredService<IAccessHistory>();
        var kept = (await history.Newest(_security.Identity.Party, 50)).OfType<AccessEvent.StepUpSigned>()
            .Where(e => e.Statement.Text.Contains($"command {signed.CommandId}\n", StringComparison.Ordinal)).ToArray();
        var one = Assert.Single(kept);
        Assert.Equal("grant_role", one.Door);
        Assert.Equal(Role.SecurityAdministrator, one.Role);
        Assert.Equal(_security.Identity.Certificate.Id, one.Certificate);
        Assert.Null(one.Statement.Check(_security.Identity.Certificate.PublicKey));
    }

    private ActRequest<JsonElement> Grant(Role role = Role.Tenderee) => new(
        _security.Client.NewCommandId(), JsonOf(new GrantRole(_clerk.Identity.Certificate.Id, role)));

    private static JsonElement JsonOf(PartyCommand command) =>
        JsonSerializer.SerializeToElement(command, command.GetType(), GrainJson.Options);

    private string Path => $"api/parties/{_clerk.Party}/acts/grant_role";

    private async Task<ActRequest<JsonElement>> Signed(
        ActRequest<JsonElement> request, Func<StepUpRecord, StepUpRecord>? change = null, ChallengeAnswer? challenge = null,
        Func<RecordSignature, RecordSignature>? sign = null)
    {
        var given = challenge ?? await Challenge(_http);
        var record = new StepUpRecord(
            given.Origin, "grant_role", null, null, _clerk.Party.Value, Digest.Of(CanonicalJson.Write(request.Command)),
            request.CommandId.Value, _security.Identity.Certificate.Id, given.Nonce, given.Time);
        var text = _security.Identity.Sign(change?.Invoke(record) ?? record);
        text = text with { Signatures = [.. text.Signatures.Select(s => sign?.Invoke(s) ?? s)] };
        return request with { StepUp = new StepUp(text, _security.Identity.Certificate.ToPem()) };
    }

    private static async Task<ChallengeAnswer> Challenge(HttpClient http)
    {
        using var response = await http.PostAsync("api/step-up/challenge", null);
        return (await response.Content.ReadFromJsonAsync<ChallengeAnswer>(GrainJson.Options))!;
    }

    private async Task<(int Status, string? Code)> Send(ActRequest<JsonElement> request)
    {
        using var response = await _http.PostAsJsonAsync(Path, request, GrainJson.Options);
        using var body = JsonDocument.Parse(await response.Content.ReadAsStringAsync());
        return ((int)response.StatusCode, response.IsSuccessStatusCode ? null : body.RootElement.GetProperty("code").GetString());
    }

    private async Task<Role[]> Roles() => [.. (await _clerk.Client.Me()).Roles];
}
