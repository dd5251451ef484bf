using System.Text;
using Trading.Proofs.Certificates;
using Trading.Proofs.Tests.Certificates;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Pilot;

/// <summary>
/// Holds the server and the participants of the end-to-end pilot test. Each participant has a separate browser profile.
/// </summary>
internal sealed class PilotCentreFixture(CentreHost host, SharedBrowserScope browser, PilotParticipant[] people, Credentials[] pool)
{
    public const string Specialty = "A080101";

    public const string NewClerk = "测试接替经办人";

    public const string SilentBidder = "测试投标人4公司";

    /// <summary>The participants without a fixed role, and those who were replaced.</summary>
    private readonly List<PilotParticipant> _others = [];

    public CentreHost Host => host;

    public PilotParticipant[] Everybody => [.. people, .. Experts, .. _others];

    public PilotParticipant SystemAdministrator => people[0];

    public PilotParticipant SecurityAdministrator => people[1];

    public PilotParticipant Reception => people[2];

    public PilotParticipant Organiser => people[3];

    public PilotParticipant Attestor => people[4];

    public PilotParticipant Supervisor => people[5];

    public PilotParticipant Tenderee => people[6];

    public PilotParticipant Agency => people[7];

    public PilotParticipant[] Bidders => people[8..11];

    public PilotParticipant AuditAdministrator => people[11];

    public PilotParticipant[] Experts { get; private set; } = [];

    /// <summary>The five experts whom the organiser appoints if none are drawn.</summary>
    public Credentials[] Appointees => pool[^5..];

    /// <summary>The tender number, assigned when reception staff accept the draft.</summary>
    public string Tender { get; set; } = "";

    /// <summary>
    /// True if the tender is a government procurement of goods; false if it is for construction works.
    /// </summary>
    public bool IsProcurement { get; set; }

    public string LotPath => $"/tenders/{Tender}/lots/001";

    /// <summary>The payments that the bidders made, as lines of the bank's statement.</summary>
    public List<string> Payments { get; } = [];

    public static Credentials[] Issue(OpenSslCa ca, string centre)
    {
        return
        [
            Of("system administrator", centre, ca.Administrators["system"]), Of("security administrator", centre, ca.Administrators["security"]),
            Of("测试受理员", centre), Of("测试组织员", centre), Of("测试见证员", centre),
            Of("测试县住建局", CentreHost.Code(5)), Of("测试县教育局", CentreHost.Code(1)), Of("测试招标代理公司", CentreHost.Code(2)),
            .. Enumerable.Range(1, 3).Select(n => Of($"测试投标人{n}公司", CentreHost.Code(100 + n))),
            Of("audit administrator", centre, ca.Administrators["audit"]),
            Of(NewClerk, CentreHost.Code(2)), Of(SilentBidder, CentreHost.Code(104)),
            .. Enumerable.Range(10, 12).Select(n => Of($"测试专家{n}", code: null)),
        ];

        Credentials Of(string name, string? code, IssuedKey? registered = null)
        {
            var sign = registered ?? ca.Issue(name, code, CertificateUsage.Sign);
            IssuedKey[] keys = code is null ? [sign] : [sign, ca.Issue(name, code, CertificateUsage.Encrypt)];
            return new Credentials(
                name, code, string.Concat(keys.Where(one => one != registered).Select(one => one.Certificate.ToPem())),
                string.Concat(keys.Select(one => one.Certificate.ToPem() + Protect(one))));
        }

        string Protect(IssuedKey key)
        {
            ca.OpenSsl.Run("pkcs8", "-topk8", "-in", key.KeyPath, "-passout", $"pass:{PilotParticipant.Passphrase}", "-out", "protected.key");
            return ca.OpenSsl.Text("protected.key");
        }
    }

    public static async Task<PilotCentreFixture> Open(CentreHost host, SharedBrowserScope browser, Credentials[] credentials) =>
        new(host, browser, await OpenBrowsers(host, browser, credentials[..12]), credentials[12..]);

    /// <summary>Opens a browser for each expert who was drawn.</summary>
    public async Task OpenExpertBrowsers(IEnumerable<string> names) =>
        Experts = await OpenBrowsers(host, browser, names.Select(name => pool.Single(one => one.Name == name)));

    /// <summary>Opens a new browser profile for a person, who may take over another participant's part.</summary>
    public async Task<PilotParticipant> Join(string name, PilotParticipant? replaced = null)
    {
        var person = (await OpenBrowsers(host, browser, pool.Concat(people.Select(one => one.Credentials)).Where(one => one.Name == name))).Single();
        _others.Add(replaced ?? person);
        if (replaced is not null)
        {
            await replaced.Leave();
            people[Array.IndexOf(people, replaced)] = person;
        }

        return person;
    }

    public static byte[] Pdf(string text) => Encoding.UTF8.GetBytes($"%PDF-1.4 {text}");

    /// <summary>
    /// Closes every participant's page, moves the clock to 09:30 on the given day of 2027, and logs in the given
    /// participants.
    /// </summary>
    public async Task BeginDay(int month, int day, params PilotParticipant[] present)
    {
        await Task.WhenAll(Everybody.Select(one => one.EndDay()));
        host.Clock.MoveTo(new DateTimeOffset(2027, month, day, 9, 30, 0, TimeSpan.FromHours(8)).ToUniversalTime());
        await Task.WhenAll(present.Select(one => one.LogIn()));
    }

    private static Task<PilotParticipant[]> OpenBrowsers(CentreHost host, SharedBrowserScope browser, IEnumerable<Credentials> people) =>
        Task.WhenAll(people.Select(async one => await PilotParticipant.Create(one, await UserBrowser.Open(browser, host, 1366), host.Url)));
}
