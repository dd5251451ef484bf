using System.Security.Cryptography;
using System.Text;
using FirstBid.Generated;

namespace FirstBid;

/// <param name="Code">The unified social credit code (统一社会信用代码).</param>
internal sealed record Company(string Name, string Code, Key Signing, string SigningCertificate, Key Encryption, string EncryptionCertificate)
{
    /// <summary>The folder for the company's keys, sealed files and receipt.</summary>
    public string Folder => $"bid-{Code}";

    /// <summary>Creates a company with TEST ONLY certificates.</summary>
    public static async Task<Company> Certify(CentreClient centre, string name)
    {
        var (code, signing, encryption) = (TestCode(), new Key(), new Key());
        var text = Statement.Of(
            "certify/1", ("subject", name), ("code", code), ("sign", signing.Spki), ("encrypt", encryption.Spki), ("time", DateTimeOffset.UtcNow));
        var pair = await centre.Api.TestCa.Certificates.PostAsync(new() { Statement = text, Signature = signing.Sign(text) });

        var company = new Company(name, code, signing, pair!.Signing!, encryption, pair.Encryption!);
        _ = OperatingSystem.IsWindows()
            ? Directory.CreateDirectory(company.Folder)
            : Directory.CreateDirectory(company.Folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        await company.Save("sign.key", signing.ToPem());
        await company.Save("sign.crt", company.SigningCertificate);
        await company.Save("encrypt.key", encryption.ToPem());
        await company.Save("encrypt.crt", company.EncryptionCertificate);
        return company;
    }

    public Task Register(CentreClient centre)
    {
        var (person, phone, salt) = ($"{Name}联系人", $"000-{Code[9..17]}", RandomNumberGenerator.GetBytes(32));
        var canonical = Encoding.UTF8.GetBytes($$"""{"person":"{{person}}","phone":"{{phone}}"}""");
        var text = Statement.Of(
            "register/1", ("kind", "bidder"), ("code", Code), ("name", Name), ("sign", Signing.Id), ("encrypt", Encryption.Id),
            ("contact", Key.Sm3([.. salt, .. canonical])), ("time", DateTimeOffset.UtcNow));
        return centre.Api.Parties[Code].Acts.Register_party.PostAsync(new()
        {
            CommandId = Guid.NewGuid().ToString(),
            Command = new()
            {
                Statement = Statement.Signed(text, Signing),
                SigningCertificate = SigningCertificate,
                EncryptionCertificates = [EncryptionCertificate],
                Contact = new() { Person = person, Phone = phone },
                ContactSalt = Convert.ToHexStringLower(salt),
            },
        });
    }

    /// <returns>The bearer token.</returns>
    public async Task<string> Login(CentreClient centre, Uri url)
    {
        var challenge = (await centre.Api.Login.Challenge.PostAsync())!;

        // A server could use a login signed for another origin to log in there as this company.
        if (challenge.Origin != url.GetLeftPart(UriPartial.Authority))
        {
            throw new InvalidOperationException($"{url} asks for a login at {challenge.Origin}.");
        }

        var text = Statement.Of(
            "login/1", ("origin", challenge.Origin), ("nonce", Convert.FromHexString(challenge.Nonce!)), ("certificate", Signing.Id),
            ("time", challenge.Time!));
        var login = await centre.Api.Login.PostAsync(new() { Text = text, Signature = Signing.Sign(text), Certificate = SigningCertificate, Cookie = false });
        return login!.Token!;
    }

    public Task Save(string file, string text) => File.WriteAllTextAsync(Path.Combine(Folder, file), text);

    /// <summary>Generates a credit code in the unassigned region 000000, with its check character (GB 32100).</summary>
    private static string TestCode()
    {
        var first = $"91000000{RandomNumberGenerator.GetInt32(100_000_000, 1_000_000_000)}";
        var sum = first.Select((digit, i) => (digit - '0') * (int)(Math.Pow(3, i) % 31)).Sum();
        return first + "0123456789ABCDEFGHJKLMNPQRTUWXY"[(31 - (sum % 31)) % 31];
    }
}
