using System.Text.Json;
using Trading.Evaluation;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

// Forwarders for programs written against release 4ea24d56.

[Obsolete("Use StandardContractTerms.")]
public static class ContractItems
{
    public const string Subject = StandardContractTerms.Subject;

    public const string Payment = StandardContractTerms.Payment;
}

[Obsolete("Use OptionalTermsValidator.")]
public static class OptionalTerms
{
    public static LotTerms WithFields(LotTerms terms) => OptionalTermsValidator.WithFields(terms);
}

[Obsolete("Use BidPriceFormatter.")]
public static class PriceText
{
    public static string Of(LotTerms? terms, Money price) => BidPriceFormatter.Of(terms, price);
}

[Obsolete("Use SealedConsortiumAgreement.")]
public static class SealedAgreement
{
    public static byte[] Into(JsonElement list, string file) => SealedConsortiumAgreement.AddTo(list, file);
}

[Obsolete("Use SingleSourceRefusal.")]
public static class SourceRefusal
{
    public static Refusal SourceNotApproved => SingleSourceRefusal.SourceNotApproved;
}
