using Trading.Grains.Law;

namespace Trading.Silo.Calendars;

/// <summary>
/// Legal parameters that a centre may override (<see cref="LawParameterOverrides"/>). The defaults follow the legal texts consulted. A change applies to
/// notices published afterwards.
/// </summary>
public sealed record LawOptions
{
    public long BondCap { get; init; } = 800_000;

    public long BondCapBuildings { get; init; } = 500_000;

    public long BondCapSurveyDesign { get; init; } = 100_000;

    public long QuestionDays { get; init; } = 10;

    public long BuildingReportDays { get; init; } = 5;

    public long StateShareDays { get; init; } = 20;

    public long StateAssetDays { get; init; } = 20;

    public long StateAssetMinorDays { get; init; } = 10;

    public long LandNoticeDays { get; init; } = 20;

    public long LandListingDays { get; init; } = 10;

    public long ConsultationDays { get; init; } = 10;

    public long ConsultationSaleDays { get; init; } = 5;

    public long ConsultationChangeDays { get; init; } = 5;

    public long DomesticRivals { get; init; } = 1;

    public long ConsultationRescoring { get; init; } = 1;

    public long ConsultationForfeiture { get; init; } = 1;

    public long ConsultationMembers { get; init; } = 3;

    public long ConsultationResearchSuppliers { get; init; } = 2;

    public long ConsultationServiceSuppliers { get; init; } = 2;

    public long ConsultationGoodsPriceLeast { get; init; } = 30;

    public long ConsultationGoodsPriceMost { get; init; } = 60;

    public long ConsultationServicesPriceLeast { get; init; } = 10;

    public long ConsultationServicesPriceMost { get; init; } = 30;

    public long NonTenderNoticeDays { get; init; } = 3;

    public long NonTenderResultDays { get; init; } = 1;

    /// <summary>Formats the overridden legal parameters as text.</summary>
    /// <exception cref="InvalidDataException">A number is out of its bounds.</exception>
    internal string? ToParameters() => LawParameterOverrides.TextOf(
    [
        ("bond_cap", BondCap), ("bond_cap_buildings", BondCapBuildings), ("bond_cap_survey_design", BondCapSurveyDesign), ("question_days", QuestionDays),
        ("building_report_days", BuildingReportDays),
        ("state_share_days", StateShareDays), ("state_asset_days", StateAssetDays), ("state_asset_minor_days", StateAssetMinorDays),
        ("land_notice_days", LandNoticeDays), ("land_listing_days", LandListingDays),
        ("consultation_days", ConsultationDays), ("consultation_sale_days", ConsultationSaleDays), ("consultation_change_days", ConsultationChangeDays),
        ("domestic_rivals", DomesticRivals), ("consultation_rescoring", ConsultationRescoring),
        (DepositRulePack.ConsultationForfeiture, ConsultationForfeiture),
        ("consultation_members", ConsultationMembers),
        ("consultation_research_suppliers", ConsultationResearchSuppliers),
        ("consultation_service_suppliers", ConsultationServiceSuppliers),
        ("consultation_goods_price_least", ConsultationGoodsPriceLeast),
        ("consultation_goods_price_most", ConsultationGoodsPriceMost),
        ("consultation_services_price_least", ConsultationServicesPriceLeast),
        ("consultation_services_price_most", ConsultationServicesPriceMost),
        ("non_tender_notice_days", NonTenderNoticeDays), ("non_tender_result_days", NonTenderResultDays),
    ]);
}
