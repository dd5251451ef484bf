using System.Text;
using Trading.Client.Messages;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Parties.Login;

/// <summary>Serves the certificates of the centre and its trusted CAs, and issues test certificates if the test CA is on.</summary>
internal sealed class TestCaApi(CentreKeys keys, TimeProvider clock) : IApiService
{
    private static readonly RefusalList Declare = new();

    private static readonly Refusal TestCaOff = Declare.Forbidden("This centre has no test CA.", "本平台未启用测试 CA。");

    private static readonly Refusal CertifyMalformed = Declare.Invalid(
        "The certificate request is not in the required format (certify/1).",
        "声明不是 certify/1 记录。",
        "docs/spec/sealing.md certify/1");

    private static readonly Refusal CertifySignatureInvalid = Declare.Invalid(
        "The statement is not signed by the key to be certified.", "声明未由所申请的密钥签名。");

    private static readonly Refusal CodeNotYours = Declare.Forbidden(
        "Enter a valid credit code other than the trading centre's own.", "统一社会信用代码无效，或为交易中心自身代码。");

    public async Task<IResult> Issue(ApiRequestContext call)
    {
        var ca = keys.TestCa ?? throw new RefusedException(TestCaOff);
        var request = await call.Body<CertifyRequest>();
        var (record, signing, encryption) = Read(request.Statement);
        if (!signing.Verify(Encoding.UTF8.GetBytes(request.Statement), request.Signature))
        {
            throw new RefusedException(CertifySignatureInvalid);
        }

        // A code starting with P is an individual's platform-assigned number, so it is not validated as a credit code.
        // Only the centre's staff may request a certificate with the centre's credit code, so that outsiders cannot
        // impersonate them.
        var isNatural = record.Code.StartsWith('P');
        var isOwn = record.Code == keys.Party.Value;
        if ((!isNatural && !CreditCode.IsValid(record.Code)) || (isOwn && call.Caller?.Party != keys.Party))
        {
            throw new RefusedException(CodeNotYours);
        }

        var code = isNatural ? null : record.Code;

        var now = clock.GetUtcNow();
        return ApiResults.Json(new CertifyAnswer(
            ca.Issue(record.Subject, code, signing, CertificateUsage.Sign, now).ToPem(),
            ca.Issue(record.Subject, code, encryption, CertificateUsage.Encrypt, now).ToPem()));
    }

    public Task<IResult> Issuers(ApiRequestContext call) => Pem(keys.Issuers);

    public Task<IResult> Centre(ApiRequestContext call)
    {
        var centre = keys.Centre;
        return Pem([centre.Signing, centre.Encryption]);
    }

    public Task<IResult> ListFormerCertificates(ApiRequestContext call) => Pem(keys.Former);

    private static Task<IResult> Pem(IEnumerable<Certificate> certificates) =>
        Task.FromResult(Results.Text(string.Concat(certificates.Select(c => c.ToPem())), "application/x-pem-file"));

    private static (CertifyRecord Record, Sm2PublicKey Signing, Sm2PublicKey Encryption) Read(string text)
    {
        try
        {
            var record = CertifyRecord.Parse(text);
            return record.Subject.Length <= 64
                ? (record, Sm2PublicKey.FromSpki(record.Sign.AsSpan()), Sm2PublicKey.FromSpki(record.Encrypt.AsSpan()))
                : throw new FormatException("a common name has at most 64 characters");
        }
        catch (FormatException e)
        {
            throw new RefusedException(CertifyMalformed.With("cause", e.Message));
        }
    }
}
