using System.Diagnostics;
using System.Globalization;
using FirstBid.Generated;
using FirstBid.Generated.Models;

namespace FirstBid;

/// <summary>The first version of a company's bid on a lot.</summary>
internal sealed class Bid(CentreClient centre, Company company, string tender, string lot)
{
    private const string Version = "1";
    private const int ChunkBytes = 4 * 1024 * 1024;

    /// <summary>Encrypts and uploads the parts, then submits the bid.</summary>
    /// <returns>The verified receipt, which is also saved in the company's folder.</returns>
    public async Task<string> Submit(Dictionary<string, string> contents)
    {
        var terms = (await centre.Api.Tenders[tender].SealingTerms.GetAsync())!;
        var policy = terms.Policy!.Text!;
        await company.Save("policy.txt", policy);

        List<(string, object)> parts = [];
        foreach (var part in Statement.ValuesOf(policy, "part"))
        {
            var file = await Seal(part, contents[part]);
            await Upload(file);
            parts.AddRange(("part", part), ("file-sm3", Key.Sm3(file)), ("file-size", file.Length), ("header-sm3", Key.Sm3(HeaderOf(file))));
        }

        var text = Statement.Of(
            "submit/1",
            [
                ("tender", tender), ("lot", lot), ("bidder", company.Code), ("version", Version), ("opening", Key.Sm3(policy)),
                ("documents", Statement.ValuesOf(terms.Schedule!.Text!, "documents").Single()),
                .. parts,
                ("bidder-key", company.Encryption.Id), ("time", DateTimeOffset.UtcNow),
            ]);
        var answer = await centre.Api.Tenders[tender].Acts.Submit_bid.PostAsync(new()
        {
            CommandId = Guid.NewGuid().ToString(),
            Command = new()
            {
                Lot = lot,
                Statement = Statement.Signed(text, company.Signing),
                Certificate = company.SigningCertificate,
                EncryptionCertificates = [company.EncryptionCertificate],
            },
        });

        var receipt = answer!.Receipts!.Single();
        await company.Save("bid.receipt", receipt);
        VerifyReceipt(receipt, text, await CentreCertificate());
        return receipt;
    }

    /// <summary>Encrypts a part with the <c>trading</c> CLI, so that this program never handles the part's keys.</summary>
    private async Task<byte[]> Seal(string part, string content)
    {
        await company.Save(part, content);
        string[] arguments =
        [
            "seal", part, "--part", part, "--tender", tender, "--lot", lot, "--bidder", company.Code, "--version", Version,
            "--policy", "policy.txt", "--bidder-cert", "encrypt.crt", "--output", $"{part}.bidseal",
        ];
        using var tool = Process.Start(new ProcessStartInfo("trading", arguments) { WorkingDirectory = company.Folder })!;
        await tool.WaitForExitAsync();
        return tool.ExitCode == 0
            ? await File.ReadAllBytesAsync(Path.Combine(company.Folder, $"{part}.bidseal"))
            : throw new InvalidOperationException($"The part {part} was not sealed.");
    }

    /// <summary>Uploads a file in chunks. Each chunk starts at the offset that the server reports, so an interrupted upload resumes.</summary>
    private async Task Upload(byte[] file)
    {
        var state = await centre.Api.Uploads.PostAsync(
            new() { Digest = Convert.ToHexStringLower(Key.Sm3(file)), Size = file.Length, Class = DocumentClass.Sealed });
        var upload = centre.Api.Uploads[state!.Id];
        while (state!.IsWhole != true)
        {
            var offset = (int)state.Received!;
            using var chunk = new MemoryStream(file, offset, Math.Min(ChunkBytes, file.Length - offset));
            state = await upload.PatchAsync(chunk, request => request.Headers.Add("Upload-Offset", offset.ToString(CultureInfo.InvariantCulture)));
        }

        await upload.Complete.PostAsync();
    }

    /// <summary>Downloads the centre's certificate. In production, obtain it once from the centre's official publication and pin it.</summary>
    private async Task<byte[]> CentreCertificate()
    {
        await using var answer = await centre.Api.Centre.GetAsync();
        using var pem = new MemoryStream();
        await answer!.CopyToAsync(pem);
        return pem.ToArray();
    }

    /// <summary>Verifies that the centre signed the receipt and that it has the digest of this submission, which lists the files.</summary>
    private static void VerifyReceipt(string receipt, string submission, byte[] centreCertificate)
    {
        // A four-byte key id precedes the signature.
        if (receipt.Split("\n— centre ") is not [var text, var rest] || !text.StartsWith("receipt/1 SM\n", StringComparison.Ordinal)
            || !Key.IsSigned(text, Convert.FromBase64String(rest.Split('\n')[0])[4..], centreCertificate))
        {
            throw new InvalidOperationException("The centre did not sign this receipt.");
        }

        if (Statement.ValuesOf(text, "submission-sm3").Single() != Convert.ToBase64String(Key.Sm3(submission)))
        {
            throw new InvalidOperationException("The receipt belongs to another bid.");
        }
    }

    /// <summary>Returns a sealed file's header, which ends with the line that begins with three hyphens.</summary>
    private static byte[] HeaderOf(byte[] file) => file[..(Array.IndexOf(file, (byte)'\n', file.AsSpan().IndexOf("\n--- "u8) + 1) + 1)];
}
