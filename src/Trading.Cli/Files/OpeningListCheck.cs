using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Trading.Evaluation;
using Trading.Evaluation.PriceMethods;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tenders;

namespace Trading.Cli.Files;

/// <summary>
/// Validates an opening list (开标一览表) before sealing, because errors cannot be corrected after the opening.
/// </summary>
/// <param name="terms">The path of the sealing terms file downloaded from the tender's page.</param>
/// <param name="bill">The workbook or package with the priced bill, if given.</param>
internal sealed class OpeningListCheck(string terms, string? bill)
{
    /// <exception cref="CliException">
    /// The list would be unreadable at the opening, or its price is implausible.
    /// </exception>
    public async Task CheckAsync(string path, string lot, bool isPriceMeant, CancellationToken cancellation)
    {
        var lotTerms = await ReadTermsAsync(lot, cancellation);
        await using var file = InputFileReader.Open(path);
        if (file.Length > InputFileReader.TextBytes)
        {
            throw new CliException(
                $"{path} is too large for an opening list (bid summary form); check that it is the right file.");
        }

        var content = new byte[(int)file.Length];
        await file.ReadExactlyAsync(content, cancellation);
        var (list, fault) = OpeningListJsonParser.Read(lotTerms.OpeningList, content);
        if (list is not { } read)
        {
            throw new CliException(
                $"{path} would be unreadable at the opening ({fault}). For this lot it must be a JSON object such as {Example(lotTerms.OpeningList)}; prices are whole numbers of fen.");
        }

        if (OptionalTermsValidator.ErrorOf(lotTerms, read) is { } breach)
        {
            throw new CliException(
                $"{path} would cause the bid to be rejected under the lot's rules on price format or on small and "
                + $"medium-sized enterprises: {breach}");
        }

        if (CitizenIdNumber.FindAll(read.GetRawText()).Any())
        {
            throw new CliException(
                $"{path} contains a citizen's identity number. Remove it: this file is published at the bid opening.");
        }

        if (isPriceMeant || OpeningListReader.PriceOf(lotTerms.OpeningList, read) is not { } price)
        {
            return;
        }

        if (lotTerms.Ceiling is { } ceiling && PriceScale.IsOff(price, ceiling))
        {
            throw ImplausiblePrice($"the ceiling price is {ceiling}");
        }

        if (bill is not null && await ReadTotalAsync(bill, cancellation) is var total && PriceScale.IsOff(price, total))
        {
            throw ImplausiblePrice($"the total in {bill} is {total}");
        }

        CliException ImplausiblePrice(string other) => new(
            $"The price in {path} is {price} yuan, but {other}. Enter prices in fen (1 yuan = 100 fen). "
            + "If the price is correct, add --price-is-meant.");
    }

    private static async Task<Money> ReadTotalAsync(string bill, CancellationToken cancellation) =>
        (await BidPackageInspector.Inspect(bill, cancellation))?.Total
        ?? throw new CliException(
            $"{bill} contains no bill of quantities with a readable total; omit --bill, or check the bill's cover "
            + "sheet.");

    private async Task<LotTerms> ReadTermsAsync(string lot, CancellationToken cancellation)
    {
        try
        {
            var documents = JsonNode.Parse(await InputFileReader.ReadTextAsync(terms, cancellation))?["documents"]
                ?.Deserialize<TenderDocuments>(GrainJson.Options);
            return documents?.Lots.FirstOrDefault(one => one.Lot.Value == lot)
                ?? throw new CliException(
                    $"{terms} has no lot {lot}; check --lot, or download the --terms file again from the tender's "
                    + "page.");
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            throw new CliException(
                $"{terms} does not contain the tender's terms for sealing bids; download the --terms file from the "
                + "tender's page.");
        }
    }

    private static string Example(OpeningListSchema schema) => $"{{{string.Join(", ", schema.Fields.Select(field => string.Create(
        CultureInfo.InvariantCulture, $"\"{field.Name}\": {(field.Kind switch
        {
            OpeningListFieldKind.Price => "939988000",
            OpeningListFieldKind.Integer => "300",
            _ => $"\"{field.Label}\"",
        })}")))}}}";
}
