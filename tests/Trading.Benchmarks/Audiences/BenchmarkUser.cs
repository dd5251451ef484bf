using System.Text;
using Trading.Client.Messages;
using Trading.Demo;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Benchmarks.Audiences;

/// <summary>A person with a browser session. Commands go through the person's API client.</summary>
internal sealed class BenchmarkUser(DemoPerson person, Uri centre, SimulatedLoadBalancer network)
{
    public DemoPerson Person => person;

    public SimulatedLoadBalancer Network => network;

    public HttpClient Http { get; } = new(network, disposeHandler: false) { BaseAddress = centre, Timeout = TimeSpan.FromMinutes(5) };

    /// <summary>The session cookie as <c>name=value</c>.</summary>
    public string Cookie { get; private set; } = "";

    public async Task LogIn()
    {
        using var asked = await Http.PostAsync("api/login/challenge", null);
        var challenge = (await asked.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<ChallengeAnswer>(GrainJson.Options))!;
        var text = new LoginRecord(challenge.Origin, challenge.Nonce, person.Certificate.Id, challenge.Time).ToText();
        var request = new LoginRequest(text, person.Identity.Key.Sign(Encoding.UTF8.GetBytes(text)), person.Certificate.ToPem(), Cookie: true);
        using var answer = await Http.PostAsJsonAsync("api/login", request, GrainJson.Options);
        Cookie = answer.EnsureSuccessStatusCode().Headers.GetValues("Set-Cookie").Single().Split(';')[0];
        Http.DefaultRequestHeaders.Add("Cookie", Cookie);
        Http.DefaultRequestHeaders.Add("Trading-Viewer", "1");
    }
}
