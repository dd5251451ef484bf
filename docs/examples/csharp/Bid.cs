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

    /// <summary>Seals the parts, uploads them and hands them in.</summary>
    /// <returns>The receipt, which is checked and saved.</returns>
    public async Task<string> Submit(Dictionary<string, string> contents)
    {
        var terms = (await centre.Api.Tenders[tender].SealingTerms.GetAsync())!;
        var policy = terms.Policy!.Text!;
        await company.Keep("policy.txt", policy);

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
        await company.Keep("bid.receipt", receipt);
        Check(receipt, text, await CentreCertificate());
        return receipt;
    }

    /// <summary>The tool <c>trading</c> seals: a bid's secrets never pass through this program.</summary>
    private async Task<byte[]> Seal(string part, string content)
    {
        await company.Keep(part, content);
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

    /// <summary>The centre says how much it has, and the next chunk begins there: so an upload that broke off goes on.</summary>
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

    /// <summary>Against a real centre, take it once from where the centre publishes it, and keep it.</summary>
    private async Task<byte[]> CentreCertificate()
    {
        await using var answer = await centre.Api.Centre.GetAsync();
        using var pem = new MemoryStream();
        await answer!.CopyToAsync(pem);
        return pem.ToArray();
    }

    /// <summary>A receipt counts where the centre signed it, and it names this very statement, which names the files.</summary>
    private static void Check(string receipt, string submission, byte[] centreCertificate)
    {
        // Four bytes that name the key stand before the signature.
        if (receipt.Split("\n— centre ") is not [var text, var rest] || !text.StartsWith("receipt/1 SM\n", StringComparison.Ordinal)
            || !Key.IsSigned(text, Convert.FromBase64String(rest.Split('\n')[0])[4..], centreCertificate))
        {
            throw new InvalidOperationException("The centre did not sign this receipt.");
        }

        if (Statement.ValuesOf(text, "submission-sm3").Single() != Convert.ToBase64String(Key.Sm3(submission)))
        {
            throw new InvalidOperationException("The receipt is of another bid.");
        }
    }

    /// <summary>Up to the end of the line that begins with three hyphens.</summary>
    private static byte[] HeaderOf(byte[] file) => file[..(Array.IndexOf(file, (byte)'\n', file.AsSpan().IndexOf("\n--- "u8) + 1) + 1)];
}
